// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_OWN_STORE_STORE_HISTORY_HPP
#define QUORATE_DRIVER_DETAIL_OWN_STORE_STORE_HISTORY_HPP

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/core/detail/log_view.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/blocking_job.hpp>
#include <quorate/driver/detail/hosted/hosting_traits.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/own_store/run_file.hpp>
#include <quorate/driver/detail/own_store/run_record.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/fwd.hpp>
#include <quorate/log_store.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <utility>

namespace quorate::inline v1::driver {

inline void add_note(recovered_log& log, std::string const& text) {
    log.note += (log.note.empty() ? "" : "; ") + text;
}

/// Where a start finds the machine.
struct found_state {
    machine_position position;
    std::uint64_t payload_bytes = 0;
};

/// Keeps the `run_record` of a machine whose store outlives the node, and obeys it
/// (rule: stores-have-a-history). Functions that block belong to jobs, of any lanes. The others
/// belong to the node's strand.
///
/// Apart from `on_received`, a failed write stops nothing. The next start then sees that the record
/// is outdated, or that it belongs to a run which has not ended.
class store_history {
public:
    /// `machine` must outlive it.
    store_history(run_file file, machine_traits const& machine)
        : file_{std::move(file)}, machine_{machine} {}

    // ---- an opening of the log; these block

    /// Call it first. `random` is new for each opening.
    void begin_start(incarnation random) {
        static std::uint64_t const first_in_process = random.low | 1U;
        process_ = file_.is_simulated() ? random.low | 1U : first_in_process;
        random_ = random;
    }
    /// Corrects `found`: removes a position that may be false, or adds that of a clean stop.
    /// `snapshots` ascend. Changes no data of the store.
    [[gnu::cold]] failure review(hosted_machine& machine, recovered_log& log,
                                 std::span<snapshot_id const> snapshots, bool replace_data,
                                 found_state& found) {
        if (auto f = read(log)) return f;
        core::term_view const held{log.base, log.last, log.terms};
        if (!machine_.is_durable) {
            if (held.holds(record_.stopped_at) && resume(machine))
                found = {{log.identity.store, record_.stopped_at}, record_.payload_bytes};
            else if (machine_.resumes && log.last)
                add_note(log, std::string{"a snapshot replaces the store, because "} +
                                  (record_.token.empty() ? "this version has not stopped cleanly"
                                                         : "it lacks the token of the last stop"));
            return {};
        }
        auto& own = found.position;
        if (!own.at.index) return replace_data || !log.last ? failure{} : check_is_empty(machine);
        bool const is_held = own.store == log.identity.store && held.holds(own.at);
        // The files of a snapshot may have brought the position of another node.
        if (!is_held && !(machine_.loads_in_place && record_.state == store_state::untracked))
            return {};
        log_index newest;
        for (auto const& id : snapshots)
            if (held.holds(id.at)) newest = id.at.index;
        bool const can_rebuild =
            machine_.loads_in_place ? newest && !check_loadable(newest) : newest || !log.base.index;
        if (record_.process == process_ && has_unrecorded_failure && record_.is_positioned())
            record_.state = store_state::uncommitted;
        auto const verdict =
            judge_position(record_, {own.at, machine_.loads_in_place, can_rebuild, process_});
        if (verdict == position_verdict::refuse)
            return refusal(
                "the last node of this process stopped before it had committed its changes, and no "
                "snapshot can replace them; restart the program, or roll the store back to its "
                "last commit and delete ");
        if (verdict == position_verdict::trust) return {};
        add_note(log, "the store may have changed since its last commit, so its state is rebuilt");
        found = {};
        return {};
    }
    /// Fails if a start must not load this snapshot over the store.
    [[gnu::cold]] failure check_loadable(log_index snapshot) const {
        if (record_.refuted < snapshot || is_unchecked(snapshot)) return {};
        return refusal(
            "another node has loaded a snapshot of this one and got another state_digest, so this "
            "store may be the only complete copy, and was not overwritten; copy it, correct save "
            "or load, and import it into a new cluster; to load the snapshot anyway, delete ");
    }
    /// Whether this snapshot is from another node, and has never matched its digest here.
    bool is_unchecked(log_index snapshot) const { return record_.unchecked == snapshot; }
    /// Whether a member has rejected a snapshot that a program of this version has saved here.
    bool is_refuted() const { return record_.refuted == run_record::all; }
    /// Call it last. `runs`: the machine may get commands now. `is_empty`: it has no data.
    [[gnu::cold]] void end_start(recovered_log& log, bool runs, bool is_empty) {
        bool const is_known = !read(log);
        is_read_ = false;
        is_running_ = runs && is_known;
        if (!is_known || (!runs && !record_.start)) return;
        start_ = log.start;
        auto const bad = change([&](run_record& r) {
            if (!runs) return;
            r.forget_stop();
            r.process = machine_.is_durable ? process_ : 0;
            if (!machine_.is_durable) r.state = store_state::untracked;
            if (r.is_doubtful()) return;
            bool const is_positioned = is_empty || (r.is_positioned() && log.last);
            r.state = is_positioned ? store_state::positioned : store_state::unknown;
        });
        awaits_commit_ = is_running_ && machine_.is_durable && !record_.is_positioned();
        if (bad) add_note(log, warning(bad));
    }
    /// After that: whether the first commit must be synced, since a crash could otherwise leave
    /// data without a position. Only a machine that loads in place certainly can.
    bool needs_sync() const { return awaits_commit_ && machine_.loads_in_place; }

    // ---- loads in place; these block

    /// A snapshot with a digest has arrived, and may replace the log.
    [[gnu::cold]] failure on_received(log_index snapshot) {
        return change([&](run_record& r) { r.unchecked = snapshot; });
    }
    [[gnu::cold]] void before_load() {
        static_cast<void>(change([&](run_record& r) {
            r.forget_stop();
            r.state = machine_.is_durable ? store_state::loading : store_state::untracked;
        }));
    }
    /// The store has the state of this snapshot.
    [[gnu::cold]] void after_load(log_index snapshot) {
        static_cast<void>(change([&](run_record& r) {
            if (r.unchecked == snapshot) r.unchecked = r.refuted = {};
            if (machine_.is_durable) r.state = store_state::positioned;
        }));
    }

    // ---- the run

    /// `is_whole`: it has neither failed nor been abandoned. `has_applied`: any entry.
    void on_turn(bool is_whole, bool has_applied) {
        has_broken_turn_ = has_broken_turn_ || !is_whole;
        if (is_whole && has_applied && std::exchange(awaits_commit_, false)) due_.position = true;
    }
    /// A member has loaded a snapshot of this node, and got another digest.
    void on_refuted() { due_.refutation = true; }
    /// The node stops, and no job runs. `at`: the machine's last entry, if it has that state.
    void on_stop(log_id at, std::uint64_t payload_bytes) {
        if (!std::exchange(is_running_, false)) return;
        due_.stop = true;
        due_.at = has_broken_turn_ ? log_id{} : at;
        due_.is_broken = has_broken_turn_;
        due_.payload_bytes = payload_bytes;
    }

    /// True if `run_job` must follow.
    bool begin_job() {
        if (!due_.position && !due_.refutation && !due_.stop) return false;
        job_ = std::exchange(due_, {});
        return true;
    }
    /// Whether that job calls the machine.
    bool uses_machine() const { return job_.at.index && machine_.resumes; }
    /// Blocks.
    [[gnu::cold]] void run_job(hosted_machine& machine) {
        auto token = uses_machine() ? to_text(random_) : std::string{};
        writer wrappers;
        failed_ = uses_machine() ? machine.sync_with_token(token, wrappers) : failure{};
        if (failed_ || wrappers_bytes_max < wrappers.size()) token.clear();
        bool const is_open = job_.is_broken && machine_.is_durable && machine_.loads_in_place;
        auto bad = change([&](run_record& r) {
            if (job_.position && r.state != store_state::loading)
                r.state = machine_.loads_in_place ? store_state::positioned : store_state::unknown;
            if (job_.refutation) r.refuted = run_record::all;
            if (!job_.stop) return;
            if (!is_open) r.process = 0;
            else r.state = r.is_positioned() ? store_state::uncommitted : store_state::loading;
            r.stopped_at = job_.at;
            if (token.empty()) return;
            r.token = std::move(token);
            r.payload_bytes = job_.payload_bytes;
            r.wrappers.assign(reinterpret_cast<char const*>(wrappers.view().data()),
                              wrappers.size());
        });
        if (bad && is_open) has_unrecorded_failure = true;
        if (!failed_) failed_ = std::move(bad);
    }
    /// Returns a warning if the job has failed.
    std::string end_job() { return warning(std::exchange(failed_, {})); }

private:
    /// A larger record would not be read.
    static constexpr std::size_t wrappers_bytes_max = 15U << 20U;

    /// In this process. A full disk fails both a commit and the record of that.
    static inline std::atomic<bool> has_unrecorded_failure{false};

    struct changes {
        bool position = false;
        bool refutation = false;
        bool stop = false;
        bool is_broken = false;
        log_id at;
        std::uint64_t payload_bytes = 0;
    };

    static std::string warning(failure const& bad) {
        if (!bad) return {};
        return "cannot record the state of the store, so the next start may load a snapshot: " +
               bad.text;
    }
    failure read(recovered_log const& log) {
        if (is_read_) return {};
        std::optional<run_record> found;
        if (auto f = file_.read(log.identity.store, found)) return f;
        record_ =
            found ? carried_over(std::move(*found), log.start, log.last, machine_.newest_version())
                  : run_record{};
        start_ = log.start;
        is_read_ = true;
        return {};
    }
    template <class Edit>
    failure change(Edit edit) {
        std::lock_guard const lock{guard_};
        edit(record_);
        record_.start = start_;
        record_.version = machine_.newest_version();
        return file_.write(record_);
    }
    bool resume(hosted_machine& machine) const {
        if (!machine_.resumes || record_.token.empty()) return false;
        reader in{std::as_bytes(std::span{record_.wrappers})};
        return machine.resume(record_.token, in);
    }
    /// A store that has lost its position was deleted, or replaced by data that the log lacks.
    failure check_is_empty(hosted_machine& machine) const {
        if (!record_.is_positioned()) return {};
        std::optional<state_summary> summary;
        auto found = data_presence::none;
        if (machine.find_data(summary, true, found) || found != data_presence::certain) return {};
        return {errc::store_foreign,
                "the state machine's store has data but no position, although this node has "
                "committed one, so it was replaced, and a start would erase it; put the earlier "
                "store back, or import this one into a new cluster with empty directories; to "
                "give it up, set replace_data (--replace-data)"};
    }
    failure refusal(char const* text) const { return {errc::store_foreign, text + file_.path()}; }

    run_file file_;
    machine_traits const& machine_;
    std::mutex guard_;  ///< protects `record_` and `file_` once the node runs
    run_record record_;
    start_number start_;
    incarnation random_;
    std::uint64_t process_ = 0;
    changes due_;
    changes job_;
    failure failed_;  ///< belongs to the job
    bool is_read_ = false;
    bool is_running_ = false;
    bool awaits_commit_ = false;
    bool has_broken_turn_ = false;
};

/// Empty unless the machine's store and the log outlive the node, and the node has a directory.
template <class Policies>
core::on_demand<store_history> make_history([[maybe_unused]] node_options<Policies> const& options,
                                            [[maybe_unused]] machine_traits const& machine) {
    core::on_demand<store_history> made;
    if constexpr (!is_hosted<Policies> && !log_stores::volatile_log<typename Policies::log_store>)
        if (machine.is_durable || machine.loads_in_place)
            if (auto file = run_file::of(options)) made.get_or_make(std::move(*file), machine);
    return made;
}

}  // namespace quorate::inline v1::driver

#endif
