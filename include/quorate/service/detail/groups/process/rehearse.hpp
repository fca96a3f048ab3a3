// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_REHEARSE_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_PROCESS_REHEARSE_HPP

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/hosting/detail/stopped_log.hpp>
#include <quorate/service/detail/groups/process/offline_commands.hpp>
#include <quorate/service/detail/offline/rehearse.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::service {

/// The body of a host's file of results (doc/contributing/formats/results.md).
struct saved_group_results {
    std::map<std::uint64_t, saved_results> groups;

    static constexpr std::string_view magic = "quorate grouped\n";
    std::uint64_t commands() const {
        std::uint64_t sum = 0;
        for (auto const& each : groups) sum += each.second.commands();
        return sum;
    }
    bool is_sorted() const {
        return std::ranges::all_of(groups,
                                   [](auto const& each) { return each.second.is_sorted(); });
    }
};

/// Runs a `rehearser` for each group of a host. All calls block, and the arguments must outlive
/// this object.
template <class Policies>
class host_rehearser {
public:
    host_rehearser(offline_host<Policies>& h, std::optional<saved_group_results> const& before,
                   rehearsal_report& report, saved_group_results& now)
        : host_{h}, before_{before}, report_{report}, now_{now} {}

    failure run() {
        return rehearse_on_copy(
            host_.flags.process, folders_to_copy(),
            [this](auto const& data, auto const& scratch) { return run_on(data, scratch); });
    }

private:
    struct group_policies : Policies {
        using log_store = log_stores::memory;
        using snapshot_store = hosting::group_snapshot_store<Policies>;
    };

    bool is_selected(group_id group) const {
        return host_.flags.groups.empty() || std::ranges::binary_search(host_.flags.groups, group);
    }
    std::vector<std::string> folders_to_copy() const {
        std::vector<std::string> folders;
        for (std::uint32_t i = 0; i < host_.flags.threads; ++i) {
            if (i != 0) folders.push_back(hosting::folder_of_thread(i));
            add_snapshots(i == 0 ? "snapshots" : folders.back() + "/snapshots", folders);
        }
        return folders;
    }
    void add_snapshots(std::string const& parent, std::vector<std::string>& folders) const {
        std::vector<std::string> names;
        static_cast<void>(
            log_stores::system_files{}.list(host_.options.directory + "/" + parent, names));
        folders.push_back(parent);
        for (auto const& name : names)
            if (auto const group = hosting::group_of_directory(name); group && is_selected(group))
                folders.push_back(codecs::concat({parent, "/", name}));
    }
    failure run_on(std::string const& data, std::string const& scratch) {
        host_.options.directory = data;
        for (std::uint32_t i = 0; i < host_.flags.threads; ++i) {
            auto own = hosting::options_of_thread(host_.options, i);
            if (auto f = run_thread(own, scratch)) return f;
        }
        report_.add(
            {"replayed: ", now_.commands(), " commands in ", now_.groups.size(), " groups"});
        list_groups("compared: ", compared_);
        list_groups("not compared: ", not_compared_);
        report_.end_groups(before_.has_value());
        return {};
    }
    /// The groups ascend only within each thread.
    void list_groups(char const* heading, std::vector<group_id>& groups) {
        std::ranges::sort(groups);
        group_set all;
        for (group_id const group : groups) all.add(group);
        if (!groups.empty()) report_.add({heading, all.name()});
    }
    failure run_thread(host_options<Policies>& own, std::string const& scratch) {
        hosting::stopped_log<Policies> log{own};
        if (auto f = log.open(open_mode::must_exist)) return f;
        for (group_id const group : host_.flags.groups)
            if (hosting::thread_of(group, host_.flags.threads) == own.thread.index &&
                !log.find(group))
                return {errc::wrong_group,
                        codecs::concat({"this host has no replica of group ", group.value,
                                        "; correct --groups, or use another host"})};
        for (group_id const group : log.images().groups())
            if (auto const image = log.find(group); image && is_selected(group))
                if (auto f = rehearse(own, log, *image, scratch + "/group"))
                    return {f.code, codecs::concat({"group ", group.value, ": ", f.text})};
        return {};
    }
    failure rehearse(host_options<Policies>& of_thread, hosting::stopped_log<Policies> const& log,
                     hosting::group_image& image, std::string const& scratch) {
        auto const& o = host_.flags.process;
        auto const group = image.group;
        auto const contents = log.contents_of(image);
        rehearsal_report own;
        if (contents.joined != in_repair && !contents.configurations.empty()) {
            scratch_directory const removed{scratch};
            auto machine = make_offline_machine(host_.maker_of(group), o, scratch);
            std::optional<saved_results> before;
            if (before_ && before_->groups.contains(group.value))
                before = before_->groups.at(group.value);
            rehearser<group_policies> steps{o,       image.log, contents, log.snapshots_of(image),
                                            machine, own};
            auto types = driver::type_record_in(of_thread.directory, of_thread.store.files,
                                                machine.traits());
            if (auto f = steps.run(std::move(types), log.store(), before, now_.groups[group.value]))
                return f;
        }
        (report_.add_group(group, own) ? compared_ : not_compared_).push_back(group);
        return {};
    }

    offline_host<Policies>& host_;
    std::optional<saved_group_results> const& before_;
    rehearsal_report& report_;
    saved_group_results& now_;
    std::vector<group_id> compared_;
    std::vector<group_id> not_compared_;
};

/// `run_rehearsal` for a host. Throws what the program's function for state machines throws.
template <class Policies>
int rehearse_groups_command(offline_host<Policies>& h) {
    if (h.program.syncs)
        return h.fail(
            "--rehearse: a state machine with sync_commits keeps no old state to replay the log "
            "from; try this program on a restored backup instead");
    return run_rehearsal<saved_group_results>(
        h.flags.process, h.names, [&](auto const& before, auto& report, auto& now) {
            return host_rehearser<Policies>{h, before, report, now}.run();
        });
}

}  // namespace quorate::inline v1::service

#endif
