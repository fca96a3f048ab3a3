// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_OFFLINE_SALVAGE_HPP
#define QUORATE_SERVICE_DETAIL_OFFLINE_SALVAGE_HPP

#include <cstdio>
#include <filesystem>
#include <quorate/backups/salvage.hpp>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/node/options.hpp>
#include <quorate/service/detail/offline/progress_line.hpp>
#include <quorate/service/detail/offline/restore.hpp>
#include <quorate/service/detail/process/log_line.hpp>
#include <quorate/service/process/options.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <system_error>
#include <utility>

namespace quorate::inline v1::service {

/// A new, private directory that is removed with its contents. An existing one is left alone.
class scratch_directory {
public:
    explicit scratch_directory(std::string const& path) : path_{codecs::to_path(path)} {
        if (!std::filesystem::create_directory(path_, error_) && !error_)
            error_ = std::make_error_code(std::errc::file_exists);
        if (!error_) std::filesystem::permissions(path_, std::filesystem::perms::owner_all, error_);
    }
    scratch_directory(scratch_directory const&) = delete;
    scratch_directory& operator=(scratch_directory const&) = delete;
    ~scratch_directory() {
        if (!error_) std::filesystem::remove_all(path_, error_);
    }
    /// Why it was not created.
    std::error_code error() const { return error_; }

private:
    std::filesystem::path path_;
    std::error_code error_;
};

/// Executes `--salvage`, prints the result, and returns the exit code: 0, or 1 after an error.
/// `salvage(machine, progress)` does the work, and `next` is the last line. Blocks, and throws what
/// `make_machine` throws.
template <class Salvage>
int run_salvage(process_options const& o, program_names const& names,
                offline_machine_maker const& make_machine, std::string const& next,
                Salvage salvage) {
    if (o.salvage == "-")
        return print_error(names.program, "--salvage cannot write to a pipe: name a file");
    // Opening the log creates a file, which the server must be able to read.
    if (auto const error = refuse_other_owner(o.directory); !error.empty())
        return print_error(names.program, error);
    auto const scratch_path = o.salvage + ".salvaging";
    scratch_directory const scratch{scratch_path};
    if (scratch.error())
        return print_error(names.program, "cannot create the temporary directory " + scratch_path +
                                              ": " + scratch.error().message() +
                                              "; name another file");
    auto machine = make_offline_machine(make_machine, o, scratch_path);
    work_progress progress;
    auto const [report, bad] = [&] {
        progress_line const line{progress};
        return salvage(machine, progress);
    }();
    if (bad) return print_error(names.program, bad.text);
    std::printf("%snext: %s\n", backups::to_text(report).c_str(), next.c_str());
    return 0;
}

/// `run_salvage` for a node.
template <class Policies>
int salvage_command(process_options const& o, program_names const& names,
                    offline_machine_maker const& make_machine) {
    node_options<Policies> options;
    options.id = o.id;
    options.store.directory = o.directory;
    auto const next = "stop all members, and restore " + o.salvage + " into a new directory with " +
                      names.program + " --restore";
    return run_salvage(o, names, make_machine, next, [&](auto& machine, work_progress& progress) {
        return backups::salvage_node(machine, options, o.salvage, o.skipped_commands, progress);
    });
}

}  // namespace quorate::inline v1::service

#endif
