// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_HOST_THREADS_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_HOST_THREADS_HPP

#include <algorithm>
#include <boost/asio/post.hpp>
#include <cstdint>
#include <functional>
#include <optional>
#include <quorate/hosting/detail/shared_port.hpp>
#include <quorate/hosting/detail/stopped_log.hpp>
#include <quorate/hosting/detail/thread_team.hpp>
#include <quorate/log_stores/detail/store_directory.hpp>
#include <quorate/service/detail/process/pausable_threads.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// The threads of `--threads`, of which the first is the process's own, and their team. Handlers
/// refer to it, so it must outlive the process's io_context. For the first thread only.
class host_threads {
public:
    using executor_type = pausable_threads::executor_type;

    explicit host_threads(std::uint32_t count)
        : team_{count}, others_{count - 1}, openings_(count) {}

    /// Starts the threads. `open_others` is called when the first engine has opened its log, which
    /// shows that the directory has this number of threads.
    hosting::thread_team& start(executor_type const& first, std::function<void()> open_others) {
        first_ = first;
        open_others_ = std::move(open_others);
        team_.port = &port_;
        team_.post = [this](std::uint32_t thread, std::function<void()> f) {
            boost::asio::post(executor(thread), std::move(f));
        };
        team_.pause = [this] { others_.pause(); };
        team_.resume = [this] { others_.resume(); };
        team_.on_log_open = [this](std::uint32_t thread, opening rest) {
            openings_[thread] = std::move(rest);
            if (thread == 0) open_others_();
            if (++open_logs_ == openings_.size()) finish_opening();
        };
        others_.start(first);
        return team_;
    }
    /// After `start`, any thread may call it.
    executor_type executor(std::uint32_t thread) {
        return thread == 0 ? *first_ : others_.executor(thread - 1);
    }
    pausable_threads& others() { return others_; }

private:
    using opening = hosting::thread_team::opening;

    /// The first engine listens first, because it has the port. It starts last, because its catalog
    /// needs the replicas of the others.
    void finish_opening() {
        hosting::paused_threads const paused{&team_};
        auto const& all = openings_;
        if (std::all_of(all.begin(), all.end(), [](auto const& o) { return o.open_links(); }) &&
            std::all_of(all.rbegin(), all.rend(), [](auto const& o) { return o.start_replicas(); }))
            return;
        for (auto const& o : all) o.close();
    }

    hosting::shared_port port_;
    hosting::thread_team team_;
    pausable_threads others_;
    std::optional<executor_type> first_;
    std::function<void()> open_others_;
    std::vector<opening> openings_;
    std::uint32_t open_logs_ = 0;
};

/// Gives each thread an equal part of the limits that protect the disk and the network. The team
/// sums the groups and live bytes, and the other limits protect one thread.
template <class Policies>
void divide_limits(host_options<Policies>& o) {
    auto const divide = [&](auto& limit) {
        if (limit != 0) limit = (limit - 1) / o.thread.count + 1;
    };
    divide(o.snapshot_transfers_max);
    divide(o.log_slack_bytes);
    divide(o.check_bytes_per_second);
}

/// In a new directory, creates the logs of all threads but the first. That one comes last, so a log
/// that is missing beside it has been lost (rule: threads-agree). Blocks.
template <class Policies>
failure create_thread_logs(host_options<Policies> o) {
    if (hosting::check_options(o)) return {};  // the engine reports it, and the next error too
    std::vector<std::string> names;
    if (auto bad = o.store.files.list(o.directory, names); bad && bad.code != errc::store_not_found)
        return {};
    auto const is_log = [](auto const& name) {
        return log_stores::parse_file_name(name).has_value();
    };
    if (std::ranges::any_of(names, is_log) || log_stores::is_host_backup(names)) return {};
    if (std::ranges::count(names, hosting::folder_of_thread(o.thread.count)) != 0)
        return hosting::missing_thread_log(o.directory);
    for (std::uint32_t i = 1; i < o.thread.count; ++i) {
        auto own = hosting::options_of_thread(o, i);
        hosting::stopped_log<Policies> log{own};
        if (auto bad = log.open(open_mode::create_if_missing)) return bad;
        if (!log.images().empty()) return hosting::missing_thread_log(o.directory);
        if (auto bad = log.commit()) return bad;
    }
    return {};
}

}  // namespace quorate::inline v1::service

#endif
