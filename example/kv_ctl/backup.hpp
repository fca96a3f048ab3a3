// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CTL_BACKUP_HPP
#define QUORATE_EXAMPLE_KV_CTL_BACKUP_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <filesystem>
#include <kv_client/redis_connection.hpp>
#include <optional>
#include <quorate/backups/file.hpp>
#include <quorate/backups/stream.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/posix_files.hpp>
#include <quorate/service/process/piped_backup.hpp>
#include <quorate/service/process/progress_line.hpp>
#include <quorate/snapshot_stores/file_source.hpp>
#include <quorate/types.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <system_error>
#include <thread>
#include <utility>
#include "backup_target.hpp"
#include "backup_text.hpp"
#include "remote_backup.hpp"
#include "servers.hpp"

/// `kv_ctl backup` and `kv_ctl verify`. Each gives a line for people, or what is wrong.
namespace kv_ctl {

/// The backup that was begun in this file, as remote_backup names it; "0" if none was.
inline std::string begun_in(std::string const& path) {
    quorate::log_stores::posix_files files;
    quorate::log_stores::posix_files::file file;
    quorate::snapshot_head head;
    quorate::snapshot_stores::file_layout layout;
    if (files.open(path, quorate::log_stores::file_mode::read, file)) return "0";
    if (quorate::snapshot_stores::read_head(files, file, path, head, layout)) return "0";
    return std::to_string(head.base.at.index.value) + "-" + std::to_string(head.taken_at);
}

/// Fetches backups until one is whole. A backup that was begun in a file goes on there; one that
/// was begun in a pipe cannot be begun anew.
class backup_taker {
public:
    /// `bytes_per_second`: 0: as fast as they come.
    backup_taker(std::string path, std::uint64_t bytes_per_second)
        : path_{std::move(path)}, bytes_per_second_{bytes_per_second} {
        if (is_standard_output(path_)) pipe_.emplace();
    }
    /// True if this server has given it, or if no other one could do better.
    bool take_from(seen_server const& server) {
        // A server answers when its state is saved, which takes minutes if that is large.
        constexpr std::chrono::minutes patience{30};
        // After a broken connection, the same server need not begin anew.
        for (int tries = 0; tries < 3; ++tries) {
            kv_client::redis_connection c;
            if (!c.connect(server.client, patience)) return false;
            remote_backup from{std::move(c), bytes_per_second_};
            why_not_ = from.open(pipe_ ? "0" : begun_in(path_ + ".part"));
            if (why_not_) return false;
            quorate::work_progress progress;
            quorate::service::progress_line const line{progress};
            why_not_ = pipe_ ? quorate::backups::write(
                                   from, {pipe_->descriptor(), "standard output"}, progress)
                             : quorate::backups::write(from, path_, progress);
            if (!why_not_)
                text_ = (pipe_ ? "standard output" : path_) + ": " +
                        backup_text(from.head(), from.id()) + ", from node " + server.field("id");
            if (pipe_ || !is_of_server(why_not_)) return true;
            ++times_cut_;
            retry_until_ = steady::now() + std::chrono::seconds{20};
            if (!from.is_cut_off()) return false;
        }
        return false;
    }
    /// A server that began to give one may be starting again, or making another one. So it is asked
    /// once more, unless that goes on and on.
    bool may_go_on() const { return times_cut_ < 8 && steady::now() < retry_until_; }
    std::string const& text() const { return text_; }
    quorate::failure const& why_not() const { return why_not_; }

private:
    std::string path_;
    std::uint64_t bytes_per_second_;
    std::optional<output_pipe> pipe_;
    int times_cut_ = 0;
    steady::time_point retry_until_{};
    std::string text_;
    quorate::failure why_not_;
};

/// Fetches a backup from a server, of which the leader is the last one to be asked. If a server
/// cannot give it, the next one is asked. During an election this tries again.
inline std::pair<std::string, quorate::failure> take_backup(servers const& all,
                                                            std::string const& path,
                                                            std::uint64_t bytes_per_second) {
    if (auto why = refuse_file(path); !why.empty())
        return {"", {quorate::errc::option_invalid, std::move(why)}};
    backup_taker taker{path, bytes_per_second};
    for (;;) {
        auto seen = all.look();
        if (auto text = servers::apart(seen.servers); !text.empty())
            return {"", {quorate::errc::wrong_cluster, std::move(text)}};
        std::ranges::stable_partition(seen.servers, [](auto const& s) { return !s.leads(); });
        for (auto const& server : seen.servers)
            if (taker.take_from(server)) return {taker.text(), taker.why_not()};
        auto const& last = taker.why_not();
        bool const may_pass = last.text.starts_with("TRYAGAIN") && steady::now() < all.deadline();
        if (!may_pass && !taker.may_go_on())
            return {"", last ? last : quorate::failure{quorate::errc::not_running, seen.missing}};
        std::this_thread::sleep_for(std::chrono::milliseconds{200});
    }
}

/// Reads all of it, and says what it is.
template <class Source>
std::pair<std::string, quorate::failure> verify(std::string const& name, Source& from) {
    if (auto f = from.open()) return {"", std::move(f)};
    quorate::work_progress progress;
    quorate::service::progress_line const line{progress};
    if (auto f = quorate::backups::read_all(from, progress)) return {"", f};
    return {name + ": whole: " + backup_text(from.head(), from.id()), {}};
}
inline std::pair<std::string, quorate::failure> verify_backup(std::string const& path) {
    if (auto pipe = quorate::service::piped_backup(path)) return verify(path, *pipe);
    std::error_code ignored;
    quorate::backups::file file{{}, std::filesystem::weakly_canonical(path, ignored).string()};
    return verify(path, file);
}

}  // namespace kv_ctl

#endif
