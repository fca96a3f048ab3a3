// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_BACKUPS_DETAIL_LOG_SALVAGER_HPP
#define QUORATE_BACKUPS_DETAIL_LOG_SALVAGER_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <optional>
#include <quorate/backups/detail/salvaged.hpp>
#include <quorate/backups/file.hpp>
#include <quorate/codec.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/core/detail/entry_batch.hpp>
#include <quorate/core/detail/log_view.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/disk/store_checks.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/driver/detail/machine/witness_turn.hpp>
#include <quorate/driver/detail/snapshots/saved_state.hpp>
#include <quorate/driver/detail/snapshots/state_types.hpp>
#include <quorate/entry.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/log_store.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/membership/detail/era.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/detail/file_draft.hpp>
#include <quorate/time.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::backups {

/// The steps of a salvage, for the open stores of a node or of a host's replica. It only reads
/// them. All calls block, and the arguments must outlive this object.
template <class Log, class Snapshots>
class log_salvager {
public:
    log_salvager(driver::hosted_machine& machine, Log& store, recovered_log const& log,
                 Snapshots& snapshots, work_progress& progress)
        : machine_{machine}, store_{store}, log_{log}, snapshots_{snapshots}, progress_{progress} {}

    /// Writes the backup file `path`, if `skip` lists exactly the commands that fail.
    failure run(std::vector<log_index> const& skip, std::string const& path) {
        if (auto f = prepare()) return f;
        // A failed command may have changed the machine, so each one causes a new replay.
        for (bool has_failed = true; has_failed;) {
            if (skip.size() + unlisted_max < report_.skipped.size()) break;
            auto const known = report_.skipped.size();
            auto f = replay();
            has_failed = report_.skipped.size() != known;
            if (f && !has_failed) return f;
        }
        if (auto f = compare_with(skip)) return f;
        return save(path, {report_.state.at, {log_.configurations.back()}});
    }
    /// The same with a machine whose database has the state that the log continues. That state is
    /// first saved to a temporary file, because each failed command needs a new replay.
    failure run_from_database(std::vector<log_index> const& skip, std::string const& path,
                              std::string const& temporary) {
        auto const& found = machine_.position();
        if (found.store != log_.identity.store ||
            !core::term_view{log_.base, log_.last, log_.terms}.holds(found.at))
            return {errc::store_foreign,
                    "salvage: this log does not continue the state machine's database; use another "
                    "member"};
        stored_configuration const* then = &log_.configurations.front();
        for (auto const& c : log_.configurations)
            if (c.at.index <= found.at.index) then = &c;
        turn_.past.era = membership::era_of(then->payload.view());
        machine_.use_level(turn_.past.era.level);
        auto bad = save(temporary, {found.at, {*then}});
        if (!bad) bad = database_.emplace(log_stores::system_files{}, temporary).open();
        if (!bad) bad = run(skip, path);
        database_.reset();
        static_cast<void>(log_stores::system_files{}.remove(temporary));
        return bad;
    }
    salvaged const& report() const { return report_; }

private:
    /// Limits the replays for a program that fails on every command.
    static constexpr std::size_t unlisted_max = 16;

    failure prepare() {
        if (auto f = driver::check_has_data("salvage", log_.identity.store, false)) return f;
        if (log_.joined == in_repair)
            return {errc::store_corrupt, "salvage: this log has lost entries; use another member"};
        if (log_.configurations.empty())
            return {errc::configuration_invalid,
                    "salvage: this node has not joined a cluster yet; use another member"};
        // An older program would offer to skip the acknowledged writes that it does not know.
        auto const level = membership::era_of(log_.configurations.back().payload.view()).level;
        if (auto const known = machine_.traits().commands.level; !levels::supports(known, level))
            return {errc::wrong_policies,
                    levels::too_old_text("salvage: this program", known, level)};
        // No node has this store, so none accepts what a durable machine commits here.
        if (auto f = machine_.open({~log_.identity.store.high, ~log_.identity.store.low})) return f;
        if (machine_.position().at.index && !database_)
            return {errc::option_invalid,
                    "salvage: the state machine's database already contains data; give it an empty "
                    "one"};
        if (auto f = machine_.check_is_scratch("salvage")) return f;
        auto [found, bad] = snapshots_.open();
        usable_ = std::move(found.whole);
        core::term_view const held{log_.base, log_.last, log_.terms};
        std::erase_if(usable_, [&](snapshot_id const& id) { return !held.holds(id.at); });
        if (database_) usable_ = {database_->id()};
        report_.state.at = held.last_id();
        report_.cluster = log_.identity.cluster;
        return std::move(bad);
    }

    /// Replaces the machine by one with the newest state that loads. Sets `turn_.applied`.
    failure load() {
        failure why;
        for (; !usable_.empty(); usable_.pop_back()) {
            typename Snapshots::source from;
            progress_.of += usable_.back().digest.bytes;
            why = database_ ? driver::load(machine_, *database_, progress_)
                            : snapshots_.pin(usable_.back(), from);
            if (!why && !database_) why = driver::load(machine_, from, progress_);
            if (!why) break;
            if (why.code == errc::wrong_policies) return {why.code, "salvage: " + why.text};
        }
        if (usable_.empty() && (log_.base.index || machine_.traits().loads_in_place))
            return {why ? why.code : errc::store_corrupt,
                    codecs::concat({"salvage: no snapshot covers the compacted log",
                                    why ? ": " : "", why.text, "; use another member"})};
        turn_.applied = usable_.empty() ? log_index{} : usable_.back().at.index;
        turn_.past = {};
        for (auto const& c : log_.configurations)
            if (c.at.index <= turn_.applied) turn_.past.era = membership::era_of(c.payload.view());
        return driver::call_machine([] { return "was being prepared to replay the log"; },
                                    [&] {
                                        if (usable_.empty()) machine_.renew();
                                        machine_.replace();
                                        machine_.discard();
                                        machine_.use_level(turn_.past.era.level);
                                    });
    }

    /// Applies the whole log, up to the first failure.
    failure replay() {
        auto bad = load();
        while (!bad && turn_.applied < log_.last) {
            entry_runs runs;
            bad = driver::checked_read(store_, next(turn_.applied), 1024, 1U << 20U, runs);
            if (!bad && runs.empty())
                bad = {errc::store_corrupt, "salvage: the log is incomplete; use another member"};
            for (auto const& entries : runs)
                for_each_entry(entries, [&](entry_view const& e) {
                    if (!bad) bad = progress_.pass(0);
                    if (!bad && e.header.index == next(turn_.applied)) bad = apply(e);
                });
        }
        return bad;
    }

    /// Each entry has a turn of its own, so that a failure names one command even if the machine
    /// takes batches. A command that fails is added to the report.
    failure apply(entry_view const& e) {
        auto const at = e.header.index;
        bool const is_skipped = has_failed(at);
        writer replacement;
        auto kind = e.header.kind;
        if (is_skipped && !give_up(e.payload, replacement)) kind = entry_kind::blank;
        bytes_view const payload[] = {is_skipped ? replacement.view() : e.payload};
        entry_run const single = driver::seal_run(e.header.id(), kind, payload);
        turn_.runs = {&single, 1};
        turn_.last = at;
        turn_.until = instant::max();
        turn_.has_callers = false;
        machine_.run(turn_, {nullptr, [](void*) { return instant{}; }});
        machine_.forget_results();
        turn_.runs = {};
        auto bad = std::exchange(turn_.bad, {});
        // If the entry counts as applied, then a durable machine has failed to commit.
        if (bad && !is_skipped && kind == entry_kind::command && turn_.applied < at)
            report_.skipped.push_back({at, bad.text});
        return bad;
    }
    /// A write of a session gives up its number. Otherwise the session's later writes would be too
    /// early, and its client's retry would stop the restored cluster.
    bool give_up(bytes_view payload, writer& out) const {
        if ((machine_.traits().commands.level & levels::with_sessions) == 0 || payload.empty())
            return false;
        writer command;
        if (!machines::session_command<bool>::give_up(payload.subspan(1), command)) return false;
        out.u8(codecs::codec_version);  // without its command, the write has no later field
        out.bytes(command.view());
        return true;
    }
    bool has_failed(log_index at) const {
        return std::ranges::count(report_.skipped, at, &skipped_command::at) != 0;
    }

    failure compare_with(std::vector<log_index> const& skip) const {
        std::string all;
        skipped_command const* unlisted = nullptr;
        for (auto const& c : report_.skipped) {
            all += codecs::concat({all.empty() ? "" : ",", c.at.value});
            if (!unlisted && std::ranges::count(skip, c.at) == 0) unlisted = &c;
        }
        if (unlisted)
            return {errc::machine_failed, codecs::concat({"salvage: ", unlisted->why,
                                                          "; list the commands to skip: ", all})};
        for (log_index const at : skip)
            if (!has_failed(at))
                return {errc::option_invalid,
                        codecs::concat({"salvage: entry ", at.value,
                                        " is not a command that fails; this log ends at entry ",
                                        log_.last.value, ", and the commands that fail are: ",
                                        all.empty() ? "none" : all})};
        return {};
    }

    failure save(std::string const& path, log_base base) {
        auto const& traits = machine_.traits();
        snapshot_head head;
        head.base = std::move(base);
        head.cluster = report_.cluster;
        head.taken_at = static_cast<std::uint64_t>(std::time(nullptr));
        driver::describe_state(traits, turn_.past.era.level, head);
        log_stores::system_files files;
        static_cast<void>(files.remove(path));  // a crash may have left one
        snapshot_stores::file_draft<log_stores::system_files> out{files, path, head, std::nullopt};
        auto f = traits.freezes ? machine_.freeze() : failure{};
        if (!f) f = out.create();
        if (!f) f = driver::save(machine_, out, progress_);
        if (!f) f = out.seal();
        report_.state = out.id();
        return f;
    }

    driver::hosted_machine& machine_;
    Log& store_;
    recovered_log const& log_;
    Snapshots& snapshots_;
    work_progress& progress_;
    std::vector<snapshot_id> usable_;  ///< the snapshots that the log reaches, the newest last
    std::optional<file> database_;     ///< the saved state of `run_from_database`
    driver::machine_turn turn_;
    salvaged report_;
};

}  // namespace quorate::inline v1::backups

#endif
