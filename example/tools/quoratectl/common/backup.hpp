// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_BACKUP_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_BACKUP_HPP

#include <fcntl.h>
#include <unistd.h>
#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <quorate/backups/file.hpp>
#include <quorate/backups/stream.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/service/detail/offline/piped_backup.hpp>
#include <quorate/service/detail/offline/progress_line.hpp>
#include <quorate/snapshot_stores/detail/file_source.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <system_error>
#include <thread>
#include <utility>
#include <variant>
#include "backup_text.hpp"
#include "ending.hpp"
#include "link.hpp"
#include "servers.hpp"

/// The commands `backup` and `verify`.
namespace quoratectl {

/// Takes the standard output away from the rest of the program: what is printed from now on goes to
/// the standard error, and only the backup to the pipe.
class output_pipe {
public:
    output_pipe() : descriptor_{::fcntl(STDOUT_FILENO, F_DUPFD_CLOEXEC, 3)} {
        ::dup2(STDERR_FILENO, STDOUT_FILENO);
        std::signal(SIGPIPE, SIG_IGN);  // a reader that ends is an error with a sentence
    }
    output_pipe(output_pipe const&) = delete;
    output_pipe& operator=(output_pipe const&) = delete;
    ~output_pipe() { ::close(descriptor_); }
    int descriptor() const { return descriptor_; }

private:
    int descriptor_;
};

inline bool is_standard_output(std::string const& path) {
    return path == "-" || path == "/dev/stdout" || path == "/dev/fd/1";
}

/// Why no backup can go to this file; empty if one can. To a file that is there already, the last
/// step would fail, after hours.
inline std::string refuse_file(std::string const& path) {
    namespace fs = std::filesystem;
    std::error_code ignored;
    auto const there = fs::status(path, ignored);
    if (path.empty()) return "name the file of the backup";
    if (is_standard_output(path))
        return ::isatty(STDOUT_FILENO) == 0
                   ? ""
                   : "the backup would go to your terminal: name a file, or pipe it to a program";
    auto const above = fs::path{path}.parent_path();
    if (fs::is_directory(there) || path.ends_with('/'))
        return path + " is a directory: name a file in it";
    if (fs::is_regular_file(there)) return path + ": exists already; name a new file";
    if (fs::exists(there))
        return path + " is not a regular file: name a new one, or - for the standard output";
    if (!above.empty() && !fs::is_directory(above, ignored))
        return above.string() + " is not a directory: create it first";
    return "";
}

/// The key by which a server finds a backup that it still holds.
inline std::string resume_key_of(quorate::snapshot_head const& head) {
    return std::to_string(head.base.at.index.value) + "-" + std::to_string(head.taken_at);
}
/// The key of the backup that was begun in this file; "0" if none was.
inline std::string resume_key_of(std::string const& path) {
    quorate::log_stores::system_files files;
    quorate::log_stores::system_files::file file;
    quorate::snapshot_head head;
    quorate::snapshot_stores::file_layout layout;
    if (files.open(path, quorate::log_stores::file_mode::read, file)) return "0";
    if (quorate::snapshot_stores::read_head(files, file, path, head, layout)) return "0";
    return resume_key_of(head);
}

/// The failures of a server, and of what it sends, have other codes than those of a disk.
inline bool is_of_server(quorate::failure const& f) {
    return f.code == quorate::errc::not_running || f.code == quorate::errc::store_corrupt;
}

/// A server's backup as a source for `backups::write`, which is read at a limited rate.
struct paced_backup {
    offered_backup from{};
    std::uint64_t bytes_per_second = 0;  ///< 0 is no limit
    steady::time_point next{};

    quorate::snapshot_id const& id() const { return from.id; }
    quorate::snapshot_head const& head() const { return from.head; }
    quorate::failure read(std::uint32_t number, quorate::snapshot_chunk& out) {
        if (auto f = from.read(number, out)) return f;
        if (bytes_per_second == 0) return {};
        next = std::max(next, steady::now()) +
               std::chrono::nanoseconds{out.bytes.size() * 1'000'000'000 / bytes_per_second};
        std::this_thread::sleep_until(next);
        return {};
    }
};

/// Fetches backups until one is complete. A partial file is continued or begun again; what was
/// written to a pipe cannot be taken back.
///
/// Unless `resumes` is set, the first request names no key, so the backup has every write that was
/// acknowledged before it. If nothing was written since an earlier command, the server offers the
/// same backup again, and that command's partial file is still continued.
class backup_taker {
public:
    backup_taker(server_link const& link, std::string path, std::uint64_t bytes_per_second,
                 bool resumes)
        : link_{link}, path_{std::move(path)}, bytes_per_second_{bytes_per_second} {
        if (is_standard_output(path_)) pipe_.emplace();
        else if (resumes) key_ = earlier_key_ = resume_key_of(path_ + ".part");
    }
    /// True if this server has delivered the backup, or if no other one could do better.
    bool take_from(seen_server const& server) {
        // After a broken connection, the same server can resume.
        for (int tries = 0; tries < 3; ++tries) {
            auto offer = link_.open_backup(server, key_);
            if (auto const* const refusal = std::get_if<refused_backup>(&offer)) {
                if (refusal->why) last_ = *refusal;
                return false;
            }
            paced_backup from{std::get<offered_backup>(std::move(offer)), bytes_per_second_};
            key_ = resume_key_of(from.head());
            last_ = {write(from)};
            if (!last_.why)
                text_ = (pipe_ ? "standard output" : path_) + ": " +
                        backup_text(from.head(), from.id()) + ", from " + node_name(server.id);
            if (pipe_ || !is_of_server(last_.why)) return true;
            ++times_cut_;
            retry_until_ = steady::now() + std::chrono::seconds{20};
            if (!from.from.is_cut_off()) return false;
        }
        return false;
    }
    /// Whether to ask the servers again. One that began to deliver may be restarting.
    bool may_try_again(steady::time_point deadline) const {
        auto const now = steady::now();
        return (last_.is_temporary && now < deadline) || (times_cut_ < 8 && now < retry_until_);
    }
    /// Has neither a text nor an error if no server was reached.
    ending result() const {
        if (last_.why) return fail(exit_code::refused, last_.why.text);
        if (text_.empty() || key_ != earlier_key_) return {.text = text_};
        return {.text = text_ + "\nit continues an earlier backup, and lacks all later writes"};
    }

private:
    quorate::failure write(paced_backup& from) const {
        quorate::work_progress progress;
        service::progress_line const line{progress};
        if (!pipe_) return quorate::backups::write(from, path_, progress);
        return quorate::backups::write(from, {pipe_->descriptor(), "standard output"}, progress);
    }

    server_link const& link_;
    std::string path_;
    std::uint64_t bytes_per_second_;
    std::optional<output_pipe> pipe_;
    std::string key_ = "0";    ///< of the backup that is being fetched
    std::string earlier_key_;  ///< of the earlier command's backup, if the operator resumes that
    int times_cut_ = 0;
    steady::time_point retry_until_{};
    std::string text_;
    refused_backup last_;
};

/// Asks one server after the other, and the leader last, but no witness. During an election it
/// tries again.
inline ending take_backup(servers& all, std::string const& path, std::uint64_t bytes_per_second,
                          bool resumes) {
    if (auto why = refuse_file(path); !why.empty()) return fail(exit_code::refused, why);
    backup_taker taker{all.link(), path, bytes_per_second, resumes};
    for (;;) {
        auto seen = all.look(reach::all);
        if (!seen.conflict.empty()) return fail(exit_code::refused, seen.conflict);
        drop_witnesses(seen);
        for (bool const leads : {false, true})
            for (auto const& server : seen.servers)
                if (server.leads() == leads && taker.take_from(server)) return taker.result();
        if (!taker.may_try_again(all.deadline())) {
            if (auto last = taker.result(); last.code != exit_code::done) return last;
            auto const why = joined(seen.missing, "; ");
            return fail(exit_code::refused, why.empty() ? "no server answers: check --at" : why);
        }
        std::this_thread::sleep_for(std::chrono::milliseconds{200});
    }
}

/// Reads and checks all of a backup.
template <class Source>
ending verify(std::string const& name, Source& from) {
    if (auto f = from.open()) return fail(exit_code::refused, f.text);
    quorate::work_progress progress;
    service::progress_line const line{progress};
    if (auto f = quorate::backups::read_all(from, progress))
        return fail(exit_code::refused, f.text);
    return {.text = name + ": the backup is intact: " + backup_text(from.head(), from.id())};
}
inline ending verify_backup(std::string const& path) {
    if (auto pipe = service::piped_backup(path)) return verify(path, *pipe);
    std::error_code ignored;
    quorate::backups::file file{{}, std::filesystem::weakly_canonical(path, ignored).string()};
    return verify(path, file);
}

}  // namespace quoratectl

#endif
