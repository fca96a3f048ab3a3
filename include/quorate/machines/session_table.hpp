// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_SESSION_TABLE_HPP
#define QUORATE_MACHINES_SESSION_TABLE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <numeric>
#include <optional>
#include <quorate/codec.hpp>
#include <quorate/codecs/detail/fingerprint.hpp>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/machines/detail/earlier_answers.hpp>
#include <quorate/types.hpp>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1 {

/// Identifies a session. An ID is never reused (rule: unknown-sessions-run-nothing). It includes
/// the cluster's ID, because after a restore two clusters assign the same numbers
/// (rule: sessions-name-their-cluster).
struct session_id {
    cluster_id cluster;
    std::uint64_t number = 0;
    friend constexpr bool operator==(session_id const&, session_id const&) = default;
    constexpr explicit operator bool() const { return number != 0; }
};

/// Identifies the owner of a session by a 64-bit hash of a name, or is 0 if there is no owner. The
/// server that has authenticated a client sets it; the client itself must not choose it.
struct session_owner {
    std::uint64_t value = 0;

    /// Returns the owner with this name, which is the same on every platform and in every release.
    /// The empty name gives no owner.
    static constexpr session_owner named(std::string_view name) {
        codecs::fnv hash;
        hash.text(name);
        return {name.empty() ? 0 : hash.value() | 1U};
    }
    friend constexpr bool operator==(session_owner, session_owner) = default;
    constexpr explicit operator bool() const { return value != 0; }
};

/// What happened to a command of a session (machines/sessions.hpp).
enum class session_outcome : std::uint8_t {
    executed,  ///< now or before: the answer has the result
    opened,    ///< the answer has the session
    /// Nothing was opened or executed. Either all sessions that the cluster may have were used
    /// within a minute, or no further answer can be kept (machines::window_limits).
    busy,
    /// There is no such session, and nothing was executed. If an earlier try of this write had an
    /// unknown outcome, that stays unknown.
    ended,
    passed,         ///< a later number came before: this one was executed, or given up
    too_early,      ///< nothing was executed: the number before this one is missing
    other_command,  ///< nothing was executed: this number was used with another command
    given_up,       ///< it was not executed, and never will be
};
/// A further outcome: nothing was executed or closed, because the session has another owner. Only
/// sessions that were opened with an owner give it. It is not an enumerator, so that a `switch` in
/// a program without owners needs no case for it.
inline constexpr session_outcome session_not_owner{8};
static_assert(session_outcome::given_up < session_not_owner);
constexpr bool is_known(session_outcome o) { return o <= session_not_owner; }

}  // namespace quorate::inline v1

namespace quorate::inline v1::machines {

/// The layout of a saved session_table (doc/contributing/formats/sessions.md). `plain` has no room
/// for owners and earlier answers, so it suits only a table that has none.
enum class table_form : std::uint8_t { plain, windowed };

/// The last sequence number and result of each session, for a state machine that stores its
/// sessions itself. Each session has the number, digest and answer of its last command, and the
/// earlier answers that its client may still lack. Deterministic, and a part of the state
/// (rule: sessions-are-state).
template <class Answer>
class session_table {
public:
    /// What is to be done with a command.
    struct verdict {
        session_outcome outcome;
        Answer* answer = nullptr;  ///< the one that is known, or, if `runs`, where it belongs
        bool runs = false;         ///< execute it now
    };

    /// Opens a session. Times are those of the nodes that proposed, in milliseconds of Unix time.
    /// They decide only who has to wait while there are too many sessions, so clocks may differ by
    /// some seconds.
    session_outcome open(cluster_id const& cluster, std::int64_t time, session_id& given,
                         session_owner owner = {}) {
        while (most_ <= in_use())
            if (!end_idle_session(open_, time)) return session_outcome::busy;
        if (free_.empty()) {
            has_grown_ = true;
            free_.push_back(static_cast<std::uint32_t>(rows_.size()));
            rows_.push_back({.id = {{}, rows_.size()}});
        }
        auto const slot = free_.back();
        free_.pop_back();
        auto& r = rows_[slot];
        given = r.id = {cluster, r.id.number + slots_max};
        r.owner = owner;
        join(slot, time);
        return session_outcome::opened;
    }

    /// Decides what to do with the command that has this number, from 1 on
    /// (rule: a-number-counts-once). Digest 0: it is given up, unless it was executed
    /// (rule: given-up-never-runs). The client may still lack the answers to the `keep` numbers
    /// before this one, and acknowledges all answers before those.
    verdict take(session_id const& id, std::uint64_t number, std::uint64_t digest,
                 std::int64_t time, std::uint32_t keep = 0, session_owner caller = {}) {
        auto const slot = slot_of(id);
        if (slot == none) return {session_outcome::ended};
        if (!rows_[slot].admits(caller)) return {session_not_owner};
        leave(slot);
        join(slot, time);
        auto const v = take_number(rows_[slot], number, digest, time, keep);
        if (rows_[slot].earlier.count != 0) append(keeping_, slot);
        return v;
    }

    /// Ends a session and frees its place. Returns `ended`, also if there is no such session, or
    /// `session_not_owner`.
    session_outcome close(session_id const& id, session_owner caller = {}) {
        auto const slot = slot_of(id);
        if (slot == none) return session_outcome::ended;
        if (!rows_[slot].admits(caller)) return session_not_owner;
        end(slot);
        return session_outcome::ended;
    }

    /// Sets the maximum number of sessions, at least 1. Excess sessions end as others are opened.
    void limit(std::uint32_t most) {
        most_ = std::clamp<std::uint32_t>(most, 1, slots_max);
        is_limit_changed_ = true;
    }
    std::uint32_t limit() const { return most_; }
    std::size_t in_use() const { return rows_.size() - free_.size(); }
    /// The plain form, unless a session has an owner or earlier answers. Takes linear time.
    table_form smallest_form() const {
        auto const is_plain = [](row const& r) { return !r.owner && r.earlier.count == 0; };
        return std::ranges::all_of(rows_, is_plain) ? table_form::plain : table_form::windowed;
    }

    void save(writer& out, table_form form = table_form::plain) const {
        save_head(out, form);
        for (auto const& r : rows_) save_row(out, r, form);
    }
    /// Reads either form. The reader fails at bytes that `save` did not write.
    void load(reader& in) {
        *this = {};
        in(most_);
        auto const form = (most_ & windowed_mark) != 0 ? table_form::windowed : table_form::plain;
        most_ &= ~windowed_mark;
        auto const count = in.u32();
        if (most_ == 0 || slots_max < most_ || in.remaining() / row::bytes_min < count) in.fail();
        if (in.ok()) rows_.resize(count);
        for (std::uint32_t i = 0; i != count && in.ok(); ++i)
            if (!load_row(in, i, form)) in.fail();
        if (in.ok()) return put_in_order();
        *this = {};
    }

    /// For a machine that keeps its state in a database: put(place, bytes) gets each part that has
    /// changed since the last call. These parts, in the order of their places, are what `save`
    /// writes; in the plain form, the first part lacks the number of rows that follow it.
    template <class Put>
    void save_changes(Put put, table_form form = table_form::plain) {
        writer out;
        auto const flush = [&](std::uint32_t place) {
            put(place, out.view());
            out.clear();
        };
        if (form == table_form::plain) {
            if (is_limit_changed_) out(most_), flush(0);
        } else if (is_limit_changed_ || has_grown_) save_head(out, form), flush(0);
        is_limit_changed_ = has_grown_ = false;
        for (auto const slot : changed_) {
            rows_[slot].is_changed = false;
            save_row(out, rows_[slot], form);
            flush(slot + 1);
        }
        changed_.clear();
    }
    /// Marks all parts as changed, for a new database that has none of them.
    void change_all() {
        is_limit_changed_ = true;
        for (std::uint32_t slot = 0; slot != rows_.size(); ++slot) note(slot);
    }

private:
    static constexpr std::uint32_t slots_max = 1U << 20U;
    /// The state of a new machine has it, so it is a part of what commands mean.
    static constexpr std::uint32_t most_at_first = 10'000;
    static constexpr std::uint64_t idle_after = 60'000;
    static constexpr std::uint32_t none = ~0U;
    static constexpr std::uint32_t windowed_mark = 1U << 31U;  ///< in the saved limit

    struct neighbors {
        std::uint32_t newer = none;
        std::uint32_t older = none;
    };
    struct row {
        static constexpr std::size_t bytes_min = 57;

        session_id id;  ///< with no cluster: free; its number modulo slots_max is where it stands
        std::uint64_t last = 0;
        std::uint64_t digest = 0;
        std::int64_t used_at = 0;
        std::uint64_t use = 0;  ///< uses are counted: the larger, the later
        std::optional<Answer> answer{};
        session_owner owner{};
        typename earlier_answers<Answer>::queue earlier{};  ///< to the numbers just before `last`
        neighbors among_open{};
        neighbors among_keeping{};
        bool is_changed = false;

        bool is_open() const { return static_cast<bool>(id.cluster); }
        bool admits(session_owner caller) const { return !owner || owner == caller; }
    };

    /// A list of rows in the order of their last use, which `row::use` records for `load`.
    struct use_order {
        neighbors row::*links;
        std::uint32_t oldest = none;
        std::uint32_t newest = none;
    };

    /// `none` if there is no such session.
    std::uint32_t slot_of(session_id const& id) const {
        auto const slot = static_cast<std::uint32_t>(id.number % slots_max);
        return slot < rows_.size() && rows_[slot].is_open() && rows_[slot].id == id ? slot : none;
    }
    /// The part of `take` that may change the earlier answers. Precondition: `r` is not in
    /// `keeping_`.
    verdict take_number(row& r, std::uint64_t number, std::uint64_t digest, std::int64_t time,
                        std::uint32_t keep) {
        if (number == 0) return {session_outcome::passed};
        // (rule: numbers-have-no-gaps)
        if (r.last + 1 < number) return {session_outcome::too_early};
        // (rule: answers-stay-until-acknowledged)
        auto const lowest = number - std::min<std::uint64_t>(keep, number - 1);
        earlier_.trim(r.earlier, r.last - std::min(lowest, r.last));
        if (number < r.last) {
            auto const first = r.last - r.earlier.count;
            if (number < first) return {session_outcome::passed};
            return repeat(earlier_.at(r.earlier, number - first), digest);
        }
        if (number == r.last) return repeat(r, digest);
        if (lowest < number && !keep_last_answer(r, time)) return {session_outcome::busy};
        r.last = number;
        r.digest = digest;
        r.answer.reset();
        if (digest == 0) return {session_outcome::given_up};
        return {session_outcome::executed, &r.answer.emplace(), true};
    }
    /// Answers a number again. `r` is a row or an earlier answer.
    template <class Kept>
    static verdict repeat(Kept& r, std::uint64_t digest) {
        if (!r.answer) return {session_outcome::given_up};
        // (rule: a-number-names-its-command)
        if (digest != 0 && digest != r.digest) return {session_outcome::other_command};
        return {session_outcome::executed, &*r.answer};
    }
    /// Moves the last answer to the earlier ones; false if there is no room. To make room, it
    /// ends only idle sessions that keep earlier answers.
    bool keep_last_answer(row& r, std::int64_t time) {
        auto const bytes = earlier_.encoded_size(r.answer);
        if (!earlier_.session_has_room(r.earlier, bytes)) return false;
        while (!earlier_.pool_has_room(bytes))
            if (!end_idle_session(keeping_, time)) return false;
        earlier_.push(r.earlier, r.digest, std::move(r.answer), bytes);
        return true;
    }
    /// Ends the least recently used session of a list, if it is idle (rule: busy-sessions-stay).
    bool end_idle_session(use_order const& list, std::int64_t time) {
        if (list.oldest == none || !is_idle(rows_[list.oldest], time)) return false;
        end(list.oldest);
        return true;
    }

    void save_head(writer& out, table_form form) const {
        out.u32(form == table_form::windowed ? most_ | windowed_mark : most_);
        out.u32(static_cast<std::uint32_t>(rows_.size()));
    }
    void save_row(writer& out, row const& r, table_form form) const {
        out(r.id.cluster, r.id.number, r.last, r.digest, r.used_at, r.use);
        machines::save_answer(out, r.answer);
        if (form == table_form::plain) return;
        out(r.owner.value);
        earlier_.save(out, r.earlier);
    }
    bool load_row(reader& in, std::uint32_t slot, table_form form) {
        auto& r = rows_[slot];
        in(r.id.cluster, r.id.number, r.last, r.digest, r.used_at, r.use);
        machines::load_answer(in, r.answer);
        if (form == table_form::windowed) {
            in(r.owner.value);
            earlier_.load(in, r.earlier);
        }
        bool const fits = r.earlier.count == 0 || (r.is_open() && r.earlier.count < r.last);
        return fits && r.id.number % slots_max == slot;
    }

    /// A clock that was wrong, and was set right, must not keep a session for years.
    static bool is_idle(row const& r, std::int64_t time) {
        auto const a = static_cast<std::uint64_t>(r.used_at);
        auto const b = static_cast<std::uint64_t>(time);
        return idle_after <= (r.used_at < time ? b - a : a - b);
    }
    void note(std::uint32_t slot) {
        if (!std::exchange(rows_[slot].is_changed, true)) changed_.push_back(slot);
    }
    void end(std::uint32_t slot) {
        leave(slot);
        auto& r = rows_[slot];
        earlier_.trim(r.earlier, 0);
        bool const is_changed = r.is_changed;
        r = {.id = {{}, r.id.number}, .use = ++uses_, .is_changed = is_changed};
        note(slot);
        free_.push_back(slot);
    }
    void leave(std::uint32_t slot) {
        detach(open_, slot);
        if (rows_[slot].earlier.count != 0) detach(keeping_, slot);
    }
    /// As the newest one.
    void join(std::uint32_t slot, std::int64_t time) {
        rows_[slot].used_at = time;
        rows_[slot].use = ++uses_;
        append(open_, slot);
        note(slot);
    }
    void append(use_order& list, std::uint32_t slot) {
        auto const older = std::exchange(list.newest, slot);
        rows_[slot].*list.links = {none, older};
        (older == none ? list.oldest : (rows_[older].*list.links).newer) = slot;
    }
    void detach(use_order& list, std::uint32_t slot) {
        auto const [newer, older] = rows_[slot].*list.links;
        (older == none ? list.oldest : (rows_[older].*list.links).newer) = newer;
        (newer == none ? list.newest : (rows_[newer].*list.links).older) = older;
    }
    void put_in_order() {
        std::vector<std::uint32_t> all(rows_.size());
        std::iota(all.begin(), all.end(), 0U);
        std::ranges::sort(all, {}, [this](auto slot) { return std::pair{rows_[slot].use, slot}; });
        for (auto const slot : all) {
            if (rows_[slot].is_open()) append(open_, slot);
            else free_.push_back(slot);
            if (rows_[slot].earlier.count != 0) append(keeping_, slot);
        }
        uses_ = all.empty() ? 0 : rows_[all.back()].use;
    }

    std::vector<row> rows_;
    earlier_answers<Answer> earlier_;
    std::vector<std::uint32_t> free_;  ///< rows of ended sessions; the next one to be used is last
    std::vector<std::uint32_t> changed_;
    std::uint64_t uses_ = 0;
    use_order open_{&row::among_open};
    use_order keeping_{&row::among_keeping};  ///< the sessions that have earlier answers
    std::uint32_t most_ = most_at_first;
    bool is_limit_changed_ = true;
    bool has_grown_ = false;  ///< rows were added since `save_changes`
};

}  // namespace quorate::inline v1::machines

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
