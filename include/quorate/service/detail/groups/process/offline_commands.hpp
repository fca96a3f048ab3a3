// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_OFFLINE_COMMANDS_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_OFFLINE_COMMANDS_HPP

#include <algorithm>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <initializer_list>
#include <map>
#include <quorate/backups/group_salvage.hpp>
#include <quorate/backups/host_restorer.hpp>
#include <quorate/hosting/group_recovery.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/detail/site_loss.hpp>
#include <quorate/service/detail/groups/process/flags.hpp>
#include <quorate/service/detail/groups/process/name_file.hpp>
#include <quorate/service/detail/groups/process/program.hpp>
#include <quorate/service/detail/offline/restore.hpp>
#include <quorate/service/detail/offline/salvage.hpp>
#include <quorate/service/detail/process/first_quorum.hpp>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

/// The commands of `serve_groups` that work on a directory. Each blocks, prints its result, and
/// returns the exit code: 0, or 1 after an error.
namespace quorate::inline v1::service {

/// What a command on the directory of a stopped host needs.
template <class Policies>
struct offline_host {
    host_program<Policies> const& program;
    program_names const& names;
    host_flags const& flags;
    host_options<Policies> options;

    offline_machine_maker maker_of(group_id group) const {
        return [this, group](process_options const& o) {
            return program.make_machine({group, o.directory});
        };
    }
    driver::lone_start<quorum_of<Policies>> start(driver::awaits_voters when) const {
        driver::lone_start<quorum_of<Policies>> first{
            service::quorum_of_one<quorum_of<Policies>>({options.id, {}}, {})};
        first.awaits = when;
        return first;
    }
    int fail(std::string const& why) const {
        return print_error(names.program,
                           why + host_name_advice(options.directory, options.name, false));
    }
};

inline void print_line(std::initializer_list<codecs::text_part> parts) {
    std::puts(codecs::concat(parts).c_str());
}

/// `find_groups_without_quorum` for the logs of all threads.
template <class Policies>
std::pair<std::vector<group_id>, failure> find_lost_on_threads(offline_host<Policies> const& h) {
    std::vector<group_id> all;
    for (std::uint32_t i = 0; i < h.flags.threads; ++i) {
        auto own = hosting::options_of_thread(h.options, i);
        auto [groups, bad] = hosting::find_groups_without_quorum(own, h.flags.lost);
        if (bad) return {{}, std::move(bad)};
        all.insert(all.end(), groups.begin(), groups.end());
    }
    return {std::move(all), failure{}};
}

/// `recover_groups` for the logs of all threads. A witness refuses, but reports its logs.
template <class Policies>
std::pair<std::map<group_id, lost_quorum_report>, failure> recover_on_threads(
    offline_host<Policies> const& h, std::vector<group_id> const& groups, bool writes) {
    std::map<group_id, lost_quorum_report> all;
    failure first;
    for (std::uint32_t i = 0; i < h.flags.threads && (!first || h.options.witness); ++i) {
        auto own = hosting::options_of_thread(h.options, i);
        auto share = groups;
        std::erase_if(share,
                      [&](group_id g) { return hosting::thread_of(g, h.flags.threads) != i; });
        auto [reports, bad] =
            hosting::recover_groups(own, share, h.start(driver::awaits_voters::always), writes);
        if (bad && writes && !all.empty())
            bad.text += codecs::concat(
                {"; ", all.size(),
                 " groups of other threads were recovered, so repeat the command on this host"});
        all.merge(reports);
        if (!first) first = std::move(bad);
    }
    return {std::move(all), std::move(first)};
}

/// Names the survivors to compare for each group, and the groups that may lose writes.
inline std::string groups_advice(std::map<group_id, lost_quorum_report> const& reports,
                                 std::vector<node_id> const& lost) {
    std::string text;
    bool has_promise = false;
    for (auto const& [group, report] : reports) {
        auto const set = std::ranges::find_if(*report.compare, [&](auto const& ids) {
            return std::ranges::find_first_of(ids, lost) == ids.end();
        });
        bool const is_found = set != report.compare->end();
        has_promise = has_promise || is_found;
        text += codecs::concat({"group ", group.value,
                                is_found ? " can keep all writes: compare " : " may lose writes",
                                is_found ? membership::ids_text(*set) : "", "\n"});
    }
    return text + membership::recovery_advice(has_promise ? "that are named for a group" : "");
}

/// `--lost`, with or without `--recover`.
template <class Policies>
int recover_groups_command(offline_host<Policies>& h) {
    auto const& f = h.flags;
    auto [groups, not_found] = service::find_lost_on_threads(h);
    if (not_found.code == errc::store_locked) not_found.text += "; stop the host first";
    if (not_found) return h.fail(not_found.text);
    for (auto const group : f.except)  // a mistyped number must not let the intended group through
        if (std::erase(groups, group) == 0)
            return h.fail("--except " + std::to_string(group.value) +
                          ": this group is named twice, or is not lost on this host; --lost alone "
                          "lists the lost groups");
    if (f.recovers && groups.empty())
        return h.fail("there is no group to recover: check that --lost names every lost host");
    // No log may change if a later thread refuses one of its groups.
    bool const writes =
        f.recovers && (f.threads == 1 || !service::recover_on_threads(h, groups, false).second);
    auto const [reports, bad] = service::recover_on_threads(h, groups, writes);
    for (auto const& [group, report] : reports)
        if (!bad || h.options.witness)
            print_line({"group ", group.value, ": the log ends at index ", report.last.index.value,
                        " of term ", report.last.term.value});
    if (bad) return h.fail(bad.text);
    if (!writes && !reports.empty())
        print_line({groups_advice(reports, f.lost),
                    "Nothing was changed. Run this on each surviving host, and add --recover only "
                    "on the one whose log\nends in the highest term, and then at the highest "
                    "index. Read doc/groups_operation.md first."});
    if (writes)
        print_line(
            {"These groups serve no clients until they have their replicas. To accept "
             "fewer, run quoratectl open."});
    print_line({reports.size(), writes ? " groups recovered" : " groups to recover"});
    return 0;
}

inline backups::restore_host_options restore_options_of(host_flags const& f) {
    backups::restore_host_options how{f.process.skip_ahead, f.groups};
    for (auto const& m : f.process.members)
        if (!m.witness && is_listed(f.process)) how.hosts.push_back(m.id);
    return how;
}

inline char const* after_restore_text(process_options const& o) {
    if (o.members.empty())
        return "A group that had several voters serves no clients until quoratectl add GROUPS "
               "HOSTS "
               "has added them.\nTo accept other voters or fewer, run quoratectl open.";
    if (!is_listed(o))
        return "next: start this host without --restore. If the catalog knows these groups, choose "
               "this host's\ncopies (doc/groups_operation.md).";
    return "next: run the same restore on every other server of --found, and then start all hosts "
           "without\n--restore. Their catalog adopts the groups, and each serves clients once it "
           "has "
           "its replicas.";
}

/// `--restore`.
template <class Policies>
int restore_groups_command(offline_host<Policies>& h) {
    auto const& o = h.flags.process;
    // Without --found this process serves the directory itself, so its owner does not matter.
    if (auto const error = refuse_restore(o); !error.empty())
        if (!o.members.empty() || is_everywhere(restored_address(o))) return h.fail(error);
    if (h.program.is_durable)
        h.options.small_state_bytes_max = 0;  // rule: durable-machines-use-files
    auto const load = [&](backups::trial_state const& s) {
        return load_on_trial(h.maker_of(s.group), o, s);
    };
    auto const [groups, bad] = [&] {
        work_progress progress;
        progress_line const line{progress};
        return backups::restore_groups(h.program.versions, o.backup, h.options,
                                       h.start(driver::awaits_voters::if_there_were_several),
                                       restored_address(o), progress, restore_options_of(h.flags),
                                       backups::trial_load::by(load));
    }();
    if (bad) return h.fail(bad.text);
    for (auto const& [group, report] : groups)
        print_line({"group ", group.value, ": restored as of entry ", report.from.at.index.value,
                    "; its quorum system was ", report.old_quorum_system});
    print_line({groups.size(), " groups restored\n", after_restore_text(o)});
    std::fflush(stdout);
    return 0;
}

/// Copies the database of a replica into an empty directory. Throws if that fails.
template <class Policies>
void copy_database(host_options<Policies>& o, group_id group, std::string const& to) {
    namespace fs = std::filesystem;
    hosting::stopped_log<Policies> log{o};
    if (auto const f = log.open(open_mode::must_exist)) throw std::runtime_error{f.text};
    auto const image = log.find(group);
    if (!image) return;
    auto const from = codecs::to_path(
        hosting::replica_directories{o.store.files, o.directory}.machine_of(group, image->store));
    // A machine that ignores its directory would open the original, which the salvage changes.
    if (!fs::exists(from))
        throw std::runtime_error{"salvage: there is no database in " + codecs::from_path(from) +
                                 "; use another host"};
    fs::copy(from, codecs::to_path(to), fs::copy_options::recursive);
}

/// `--salvage`.
template <class Policies>
int salvage_group_command(offline_host<Policies>& h) {
    auto o = h.flags.process;
    while (o.salvage.size() > 1 && o.salvage.ends_with('/')) o.salvage.pop_back();
    auto const group = h.flags.groups.front();
    auto own = hosting::options_of_thread(h.options, hosting::thread_of(group, h.flags.threads));
    auto const next = "start this host again, and restore " + o.salvage +
                      " on a new host (doc/groups_operation.md)";
    auto const make = [&](process_options const& in_scratch) {
        if (h.program.syncs) service::copy_database(own, group, in_scratch.directory);
        return h.maker_of(group)(in_scratch);
    };
    return run_salvage(o, h.names, make, next, [&](auto& machine, work_progress& progress) {
        return backups::salvage_replica(machine, own, group, o.salvage, o.skipped_commands,
                                        progress);
    });
}

}  // namespace quorate::inline v1::service

#endif
