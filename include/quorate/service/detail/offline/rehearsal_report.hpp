// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_OFFLINE_REHEARSAL_REPORT_HPP
#define QUORATE_SERVICE_DETAIL_OFFLINE_REHEARSAL_REPORT_HPP

#include <algorithm>
#include <cstdint>
#include <initializer_list>
#include <quorate/detail/concat.hpp>
#include <quorate/node/rehearsal.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1::service {

/// What `--rehearse` prints, and whether it has passed. Pure. A rehearsal that has compared
/// nothing does not pass (rule: rehearsal-needs-evidence).
class rehearsal_report {
public:
    void add(std::initializer_list<codecs::text_part> line) {
        lines_ += codecs::concat(line) + "\n";
    }

    /// `snapshot` is the index of the snapshot that the replay has reached, if any.
    void compare_with_snapshot(rehearsal const& now, log_index snapshot) {
        auto const commands =
            std::ranges::count_if(now.results, [&](auto const& s) { return s.at <= snapshot; });
        if (now.unlike_saved) {
            is_different_ = true;
            add({"DIFFERENT: the state after index ", snapshot.value,
                 " is not that of the snapshot at that index"});
        } else if (commands != 0) {
            has_compared_ = true;
            add({"same: the state after ", commands, " commands, and the snapshot at index ",
                 snapshot.value});
        } else {
            add({"not compared: a snapshot, because none follows a replayed command"});
        }
    }
    /// `before` is what another program has saved in `file`.
    void compare_with_results(rehearsal const& now, rehearsal const& before,
                              std::string const& file) {
        auto const results = rehearsals::compare(before.results, now.results);
        is_file_useless_ = results.is_empty();
        if (is_file_useless_)
            return add({"not compared: ", file, ", which has none of the replayed commands"});
        has_compared_ = has_compared_results_ = true;
        is_different_ = is_different_ || results.different;
        if (results.different)
            add({"DIFFERENT: the result of the command at index ", results.different.value,
                 " is not that in ", file});
        else add({"same: the results of ", results.equal, " commands, and those in ", file});
        compare_states(now, before, file);
    }
    void omit_results() {
        add(
            {"not compared: the results of commands; that needs a file from the old program's "
             "--save-results"});
    }
    /// Saving is all that was asked for, so it needs no comparison.
    void note_saved(std::uint64_t commands, std::string const& file) {
        has_saved_ = commands != 0;
        add({"saved: the results of ", commands, " commands in ", file});
    }

    /// Adds the findings for one group of a host, and its lines only if they show a difference.
    /// Returns whether that group has compared anything.
    bool add_group(group_id group, rehearsal_report const& own) {
        if (own.is_different_) lines_ += codecs::concat({"group ", group.value, ":\n", own.lines_});
        is_different_ = is_different_ || own.is_different_;
        has_compared_ = has_compared_ || own.has_compared_;
        has_compared_results_ = has_compared_results_ || own.has_compared_results_;
        return own.has_compared_;
    }
    /// Call it after the last group. `has_file`: the results should have been compared.
    void end_groups(bool has_file) {
        is_file_useless_ = has_file && !has_compared_results_;
        is_of_host_ = true;
    }

    bool has_passed() const {
        return !is_different_ && !is_file_useless_ && (has_compared_ || has_saved_);
    }
    /// All lines. The last one is the verdict.
    std::string text() const { return lines_ + verdict() + "\n"; }

private:
    void compare_states(rehearsal const& now, rehearsal const& before, std::string const& file) {
        auto const states = rehearsals::compare(before.states, now.states);
        if (before.snapshot_version != now.snapshot_version)
            return add({"not compared: the states in ", file,
                        ", because the programs save different snapshot versions"});
        if (states.is_empty())
            return add({"not compared: the states in ", file, ", which are at other indexes"});
        if (!states.different)
            return add({"same: the states up to index ", states.last_equal.value, ", and those in ",
                        file});
        is_different_ = true;
        add({"DIFFERENT: the state after index ", states.different.value, " is not that in ", file,
             states.last_equal
                 ? codecs::concat({"; it was the same after index ", states.last_equal.value})
                 : ""});
    }
    char const* verdict() const {
        if (is_different_)
            return "FAILED: do not deploy this program. Its apply, save or load has changed, or "
                   "depends on a setting, a clock or hash order. Pass the server's own flags, "
                   "declare new fields of the state with quorate::since, and append a command "
                   "instead of changing one (doc/upgrading.md)";
        if (is_file_useless_)
            return "FAILED: the results could not be compared. Run the old program with "
                   "--save-results again, on this directory";
        if (has_saved_ && !has_compared_results_)
            return "PASSED: now run the new program with --rehearse --compare-results";
        if (has_compared_) return "PASSED: this program can take over the directory";
        if (is_of_host_)  // the newest snapshot of a small state is only in the host's memory
            return "FAILED: this program can start on the directory, but nothing was compared. "
                   "After "
                   "some writes, run the old program with --save-results, and this one with "
                   "--compare-results";
        return "FAILED: this program can start on the directory, but nothing was compared. Let the "
               "old server apply some writes, run quoratectl snapshot on it, and rehearse again";
    }

    std::string lines_;
    bool has_compared_ = false;
    bool has_compared_results_ = false;
    bool has_saved_ = false;
    bool is_different_ = false;
    bool is_file_useless_ = false;
    bool is_of_host_ = false;
};

}  // namespace quorate::inline v1::service

#endif
