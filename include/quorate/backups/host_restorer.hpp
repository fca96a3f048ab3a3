// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_HOST_RESTORER_HPP
#define QUORATE_BACKUPS_HOST_RESTORER_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <quorate/backups/host_backup.hpp>
#include <quorate/backups/restore.hpp>
#include <quorate/hosting/detail/check_options.hpp>
#include <quorate/hosting/detail/replica_directories.hpp>
#include <quorate/hosting/detail/restore_manifest.hpp>
#include <quorate/hosting/detail/stopped_log.hpp>
#include <quorate/hosting/options.hpp>
#include <quorate/membership/detail/successor.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/snapshot_stores/memory.hpp>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

namespace quorate::inline v1::backups {

/// The steps of one call of `restore_host`.
template <class Policies>
class host_restorer {
public:
    host_restorer(std::string const& backup, host_options<Policies> o, work_progress& progress,
                  restore_host_options how, trial_load const& trial)
        : backup_{log_stores::system_files::resolve(backup)},
          options_{std::move(o)},
          progress_{progress},
          how_{std::move(how)},
          trial_{trial} {}

    failure run(state_versions versions, driver::lone_start<quorum_of<Policies>> const& start,
                std::string const& address) {
        if (auto f = hosting::check_options(options_)) return f;
        if (options_.witness)
            return {errc::option_invalid,
                    "restore: a witness stores no data; restore the backup on a server, and add "
                    "the witness to its groups afterwards"};
        auto const directory = target_of(options_.directory);
        if (directory.empty()) return {errc::option_invalid, "restore: no directory was given"};
        bool exists = false;
        if (auto f = check_empty(codecs::from_path(directory), exists)) return f;
        auto [listed, bad] = read_groups(backup_);
        if (!bad) bad = select(listed);
        if (!bad) bad = keep_own_share(listed);
        if (bad) return bad;
        if (options_.groups_max < listed.size())
            return {errc::option_invalid, codecs::concat({"restore: the backup has ", listed.size(),
                                                          " groups; raise groups_max"})};
        for (auto const& g : listed)
            if (auto f = check(g, versions, start, address)) return of_group(g.group, f);
        if (auto f = check_room(directory, file_bytes_ + log_bytes_)) return f;
        return write_directory(codecs::from_path(directory), exists,
                               [&](std::string const& path, bool as_one_file) {
                                   options_.directory = path;
                                   if (as_one_file) fit_in_one_file(options_.store, log_bytes_);
                                   return write();
                               });
    }

    std::map<group_id, restored> const& report() const { return report_; }

private:
    using files_type = decltype(std::declval<host_options<Policies>>().store.files);

    static failure of_group(group_id group, failure const& f) {
        return {f.code, codecs::concat({"group ", group.value, ": ", f.text})};
    }

    /// Removes the groups that are not wanted. Precondition: `listed` ascends.
    failure select(std::vector<listed_group>& listed) {
        auto& wanted = how_.groups;
        if (wanted.empty()) return {};
        std::ranges::sort(wanted);
        for (group_id const group : wanted)
            if (!std::ranges::binary_search(listed, group, {}, &listed_group::group))
                return {errc::wrong_group,
                        codecs::concat({"restore: ", backup_, " has no group ", group.value,
                                        "; select only groups that the backup contains"})};
        std::erase_if(listed, [&](listed_group const& g) {
            return !std::ranges::binary_search(wanted, g.group);
        });
        return {};
    }

    hosting::restore_manifest manifest_of(std::vector<listed_group> const& listed) const {
        group_set all;
        for (auto const& g : listed) all.add(g.group);
        auto const list = group_list::encode(listed);  // it ends with its checksum
        hosting::restore_manifest m{reader{list.view().last(4)}.u32(), how_.hosts, all.ranges()};
        std::ranges::sort(m.hosts);
        return m;
    }
    failure keep_own_share(std::vector<listed_group>& listed) {
        if (how_.hosts.empty()) return {};
        if (std::ranges::count(how_.hosts, options_.id) == 0)
            return {errc::option_invalid, codecs::concat({"restore: host ", options_.id.value,
                                                          " is not among the hosts that share the "
                                                          "restore; check its ID and their list"})};
        manifest_ = manifest_of(listed);
        std::erase_if(listed, [&](listed_group const& g) {
            return restoring_host(g.group, how_.hosts) != options_.id;
        });
        return {};
    }

    /// Plans the replica of a group, and reads its whole file unless a trial will.
    failure check(listed_group const& g, state_versions versions,
                  driver::lone_start<quorum_of<Policies>> const& start,
                  std::string const& address) {
        file from;
        if (auto f = open_group(backup_, g, from)) return f;
        if (auto f = check_version(versions, from.head(), group_file(backup_, g.group))) return f;
        auto& entropy = options_.entropy;
        member_id const self{options_.id, {entropy(), entropy() | 1U}};
        auto const fresh =
            membership::successor_of(from.head().cluster, {entropy(), entropy() | 1U});
        auto [replica, refused] = plan<typename Policies::terms>(from.head(), self, fresh, start,
                                                                 address, how_.skip_ahead);
        if (refused) return std::move(refused);
        if (auto f = trial_ ? failure{} : read_all(from, progress_)) return f;
        report_[g.group] = report_of<quorum_of<Policies>>(g.state, from.head(), replica);
        constexpr std::uint64_t fixed_records = 512;
        log_bytes_ += fixed_records + 2 * replica.head.base.configurations.front().payload.size();
        (is_small(g) ? log_bytes_ : file_bytes_) += g.state.digest.bytes;
        plans_.emplace_back(g, std::move(replica));
        return {};
    }

    /// It runs in the unfinished directory, so that a durable machine has room on the same disk.
    failure load_on_trial(listed_group const& g) {
        file from;
        if (auto f = open_group(backup_, g, from)) return f;
        auto const scratch = options_.directory + "/trial";
        auto bad =
            check_loads(trial_, from, group_file(backup_, g.group), g.group, scratch, progress_);
        std::error_code ignored;
        std::filesystem::remove_all(codecs::to_path(scratch), ignored);
        return bad;
    }

    failure write() {
        for (auto const& each : plans_)
            if (auto f = trial_ ? load_on_trial(each.first) : failure{})
                return of_group(each.first.group, f);
        for (std::uint32_t i = 0; i < options_.thread.count; ++i)
            if (auto f = write_log(hosting::options_of_thread(options_, i))) return f;
        if (how_.hosts.empty()) return {};
        return hosting::write_manifest(options_.store.files, options_.directory, manifest_);
    }
    failure write_log(host_options<Policies> o) {
        hosting::stopped_log<Policies> log{o};
        if (auto f = log.open(open_mode::create_if_missing)) return f;
        for (auto const& [g, replica] : plans_) {
            if (hosting::thread_of(g.group, o.thread.count) != o.thread.index) continue;
            auto store = log.create(g.group, replica.self.store);
            if (auto f = copy_state(g, replica, o.directory, store)) return of_group(g.group, f);
            stage_restored(replica, store);
        }
        return log.commit();
    }
    /// A small state goes to the log, because a replica with one snapshot file keeps using files.
    failure copy_state(listed_group const& g, restored_node const& replica,
                       std::string const& directory,
                       typename hosting::stopped_log<Policies>::group_store& store) {
        file from;
        if (auto f = open_group(backup_, g, from)) return f;
        if (is_small(g)) {
            snapshot_stores::memory small_states;
            if (auto f = write_state(replica, from, small_states, progress_)) return f;
            return small_states.pin(small_states.list().back(), store.state.emplace());
        }
        hosting::replica_directories const directories{options_.store.files, directory};
        snapshot_stores::files<files_type> snapshots{
            {directories.snapshots_of(store.image), options_.store.files}};
        return write_state(replica, from, snapshots, progress_);
    }
    bool is_small(listed_group const& g) const {
        auto const most = options_.small_state_bytes_max;
        return most != 0 && g.state.digest.bytes <= most;
    }

    std::string backup_;
    host_options<Policies> options_;
    work_progress& progress_;
    restore_host_options how_;
    trial_load trial_;
    hosting::restore_manifest manifest_;
    std::map<group_id, restored> report_;
    std::vector<std::pair<listed_group, restored_node>> plans_;
    std::uint64_t file_bytes_ = 0;
    std::uint64_t log_bytes_ = 0;  ///< an upper bound
};

/// See restore_host.hpp.
template <class Policies>
[[gnu::abi_tag("if_undefined_include_host_restorer_hpp")]] auto restore_groups(
    state_versions versions, std::string const& backup, host_options<Policies> options,
    driver::lone_start<quorum_of<Policies>> const& start, std::string const& address,
    work_progress& progress, restore_host_options const& how, trial_load const& trial)
    -> std::pair<std::map<group_id, restored>, failure> {
    host_restorer<Policies> restorer{backup, std::move(options), progress, how, trial};
    if (auto f = restorer.run(versions, start, address)) return {{}, std::move(f)};
    return {restorer.report(), failure{}};
}

}  // namespace quorate::inline v1::backups

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
