// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_BACKUP_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_BACKUP_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <quorate/backups/host_backup.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/detail/offline/progress_line.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>
#include <vector>
#include "../common/backup.hpp"
#include "../common/ending.hpp"
#include "../http_backup.hpp"
#include "report.hpp"
#include "rounds.hpp"
#include "sender.hpp"

/// The commands `backup` and `verify` for a directory with all groups.
namespace quoratectl {

/// Downloads groups into the directory of a backup. Several hosts may save states at once, and one
/// file is written at a time.
class group_fetcher {
public:
    /// The writer must be open, and outlive this object.
    group_fetcher(quorate::backups::host_backup_writer& writer, std::uint64_t bytes_per_second)
        : writer_{writer}, bytes_per_second_{bytes_per_second} {}

    /// Tries the step's hosts in turn. Any thread.
    answer fetch(step_sender& sender, step const& s) {
        answer result{answer::kind::refused};
        for (auto const host : s.at) {
            if (auto why = disk_error(); !why.empty()) return {answer::kind::refused, why};
            auto a = fetch_from(host, sender, s.group);
            if (a.what == answer::kind::done) return a;
            if (result.what <= a.what) result = std::move(a);
        }
        return result;
    }

private:
    answer fetch_from(node_id host, step_sender& sender, group_id group) {
        using enum answer::kind;
        auto& round = sender.round();
        if (auto why = round.why_silent(host); !why.empty()) return {try_again, std::move(why)};
        auto& client = sender.client_for(host, group);
        http_backup from{client, round.seen.groups.at(group).on(host)->cluster};
        if (auto const refusal = from.open("0")) {
            if (from.is_cut_off()) round.note_silence(host, refusal->why.text);
            bool const is_final = client.connection().status() == 403 ||
                                  refusal->why.code == quorate::errc::store_corrupt;
            return {is_final ? refused : try_again, refusal->why.text};
        }
        paced_backup paced{offer_of(&from), bytes_per_second_};
        quorate::work_progress unused;
        std::lock_guard const lock{guard_};
        auto const bad = writer_.add(group, paced, unused);
        if (!bad) return {done};
        if (!is_of_server(bad)) disk_error_ = bad.text;
        return {bad.code == quorate::errc::not_running ? try_again : refused, bad.text};
    }
    std::string disk_error() {
        std::lock_guard const lock{guard_};
        return disk_error_;
    }

    quorate::backups::host_backup_writer& writer_;
    std::uint64_t bytes_per_second_;
    std::mutex guard_;
    std::string disk_error_;  ///< after it, no more groups are fetched
};

inline std::string contents_text(std::vector<quorate::backups::listed_group> const& groups) {
    std::uint64_t bytes = 0;
    for (auto const& g : groups) bytes += g.state.digest.bytes;
    return count_text(groups.size()) + ", " + std::to_string(bytes) + " bytes of state";
}

/// The backup is complete only if no group has failed. Precondition: this is no dry run.
inline ending back_up_hosts(options const& o, credentials const& own, host_request const& request,
                            std::size_t parallel) {
    // More would only wait for the file of another group, while their hosts hold their states.
    constexpr std::size_t parallel_max = 8;
    quorate::backups::host_backup_writer writer;
    if (auto const bad = writer.open(request.directory)) return fail(exit_code::refused, bad.text);
    group_fetcher fetcher{writer, o.rate};
    auto run = rounds{o, own, request, std::min(parallel, parallel_max)}.run(
        [&](step_sender& sender, step const& s) { return fetcher.fetch(sender, s); });
    if (run.is_complete()) run.refusal = writer.finish().text;
    auto e = report_of(request, run);
    e.text = "";
    if (run.is_complete())
        e.text =
            request.directory + ": " + contents_text(writer.groups()) + missing_lines(run.missing);
    else if (run.refusal.empty())
        e.error +=
            "\nthe backup is incomplete: repeat it, or leave groups out with 'except GROUPS'";
    return e;
}

/// Reads and checks the list of groups, and each file that it names.
inline ending verify_directory(std::string const& directory) {
    auto const [listed, bad] = quorate::backups::read_groups(directory);
    if (bad) return fail(exit_code::refused, bad.text);
    groups_by_text failed;
    quorate::work_progress progress;
    service::progress_line const line{progress};
    for (auto const& g : listed) {
        quorate::backups::file file;
        auto f = quorate::backups::open_group(directory, g, file);
        if (!f) f = quorate::backups::read_all(file, progress);
        if (f) failed.add(f.text, g.group);
    }
    auto const fields = [failed, count = listed.size()](service::json_writer& out) {
        failed.write(out.field("groups", count), "failed");
    };
    if (failed.empty())
        return {.text = directory + ": the backup is intact: " + contents_text(listed),
                .fields = fields};
    return {exit_code::refused, "", directory + ": these groups are damaged:" + failed.lines(),
            fields};
}

}  // namespace quoratectl

#endif
