// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_PROCESS_MAIN_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_PROCESS_MAIN_HPP

#include <algorithm>
#include <cstdio>
#include <exception>
#include <filesystem>
#include <functional>
#include <new>
#include <quorate/backups/restore.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/node/detail/text/members.hpp>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <quorate/node/detail/text/text_file.hpp>
#include <quorate/service/detail/flags/related_limits.hpp>
#include <quorate/service/detail/flags/server_settings.hpp>
#include <quorate/service/detail/offline/recover.hpp>
#include <quorate/service/detail/offline/restore.hpp>
#include <quorate/service/detail/process/first_quorum.hpp>
#include <quorate/service/detail/process/log_line.hpp>
#include <quorate/service/detail/process/own_process.hpp>
#include <quorate/service/process/options.hpp>
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Adds the file `peers` of the data directory, if it exists, to `o.peers`. An operator who moves a
/// cluster writes it: one id=host:port a line, and comments after '#'. `--peers` takes precedence.
/// Blocks. Returns one line that says what is wrong, or an empty string.
inline std::string read_peers(process_options& o) {
    auto const name = o.directory + "/peers";
    std::error_code ec;
    if (!std::filesystem::exists(codecs::to_path(name), ec) && !ec) return "";
    std::string text;
    if (auto error = read_text(name, text); !error.empty()) return error;
    std::vector<first_member> found;
    for (auto const& line : lines_of(text))
        for (std::string_view word : line.words) {
            if (word.ends_with(',')) word.remove_suffix(1);  // as in the list of --peers
            if (auto error =
                    parse_members(name + ", line " + std::to_string(line.number), word, found);
                !error.empty())
                return error;
        }
    for (auto& m : found)
        if (std::ranges::find(o.peers, m.id, &first_member::id) == o.peers.end())
            o.peers.push_back(std::move(m));
    return "";
}

/// What `process_main` needs of a program. Nothing here has the type of the state machine, so
/// `process_main` can be compiled once for a set of policies.
struct server_program {
    program_names names;
    std::string help;                  ///< the whole text of `--help`
    backups::state_versions versions;  ///< of the state machine, for `--restore`
    /// Runs the server, and returns the exit code. The log lives until this returns.
    std::function<int(server_log&)> run;
    /// If it is given, `--restore` refuses a backup that this machine cannot load.
    offline_machine_maker make_machine{};

    /// Reads the options from all sources. Must not be null.
    server_settings* settings = nullptr;
    /// Completes the options that `settings` has read. Returns one line that says what is wrong,
    /// or an empty string.
    std::function<std::string()> complete{};
    std::function<std::string()> check{};     ///< likewise, the further checks of `--check-config`
    std::string version{};                    ///< the whole text of `--version`
    std::span<std::string const> defaults{};  ///< arguments of the lowest precedence
    bool has_rule = false;                    ///< it names a `serve_options::rule`
};

/// What `--version` prints for a user's program, whose `version` may be empty.
inline std::string service_version_line(std::string_view program, std::string_view version) {
    return codecs::concat({program, version.empty() ? "" : " ", version, " (quorate ",
                           QUORATE_VERSION_STRING, ")\n"});
}

/// Adds the limits, addresses and times that were not given to the report of `--check-config`.
[[gnu::cold]] inline void note_defaults(server_settings& s) {
    for (auto const& f : s.flags().rows())
        if (f.name != "--client" || !s.is_given("--listen"))  // two names of one setting
            s.note_default(f.name, f.completed ? f.completed() : f.usual);
}

/// Why the program must not use `--dir`. A server that only joined would still count as an empty
/// first member, with which another server creates an empty cluster. Blocks.
[[gnu::cold]] inline failure check_directory(process_options const& o) {
    if (o.mode == start_mode::restore) return {};
    return backups::check_no_unfinished_restore(o.directory);
}

/// Returns one line that says what is wrong, or an empty string. Sets `output` if the program must
/// print that instead of running.
[[gnu::cold]] inline std::string read_options(std::vector<std::string> const& arguments,
                                              process_options& o, server_program const& program,
                                              std::string& output) {
    auto* const s = program.settings;
    auto error = s->read(arguments, process_environment(), program.defaults);
    o.help = s->wants_help;
    if (o.help || s->wants_version) {
        output = o.help ? program.help : program.version;
        return "";
    }
    if (error.empty()) error = s->with_sources(program.complete());
    if (error.empty()) error = read_peers(o);
    if (!error.empty()) return error;
    warn_of_idle_flags(*s, o);
    if (!s->wants_check) return "";
    error = s->with_sources(program.check());
    if (auto bad = check_directory(o)) s->warnings.push_back(std::move(bad.text));
    note_defaults(*s);
    output = s->report() + "# The settings are valid.\n";
    return error;
}

/// The `main` of a program that cannot restore or recover. It takes over the signals and standard
/// streams, parses the arguments into `options`, and prints the help or runs. Returns the exit code
/// that `usage_text` describes; an exception becomes one line and the code 1.
inline int run_program(int argc, char** argv, process_options& options,
                       server_program const& program) {
    keep_standard_streams();
    outlive_signals();
    server_log log{program.names.program};
    std::string output;
    auto const error = read_options(words_as_typed(argc, argv), options, program, output);
    log.use_json(options.logs_json);
    for (auto const& warning : program.settings->warnings) log.warn(warning);
    if (!error.empty()) {
        if (options.logs_json) log.error(error);
        else print_error(program.names.program, error);
        return 2;
    }
    if (options.help || !output.empty()) {
        std::fwrite(output.data(), 1, output.size(), stdout);
        return 0;
    }
    try {
        auto const bad = check_directory(options);
        if (!bad) return program.run(log);
        log.error(bad.text);
    } catch (std::bad_alloc const&) {
        log.error("the process is out of memory: raise ulimit -v, or the container's memory limit");
    } catch (std::exception const& e) {
        log.error(e.what());
    }
    return 1;
}

/// The `main` of a server: `run_program`, which restores or recovers if the options say so.
template <class Policies>
int process_main(int argc, char** argv, process_options& options, server_program const& program,
                 quorum_choice<quorum_of<Policies>> const& choice = {}) {
    auto whole = program;
    whole.run = [&](server_log& log) {
        if (options.mode != start_mode::recover && options.mode != start_mode::restore)
            return program.run(log);
        auto const start = service::lone_start_of(options, choice, program.has_rule);
        if (options.mode == start_mode::recover)
            return recover_command<Policies>(options, program.names, start);
        return restore_command<Policies>(options, program.names, program.versions, start,
                                         program.make_machine);
    };
    return run_program(argc, argv, options, whole);
}

}  // namespace quorate::inline v1::service

#endif
