// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_KEY_CLOCK_HPP
#define QUORATE_EXAMPLE_KV_KEY_CLOCK_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <limits>
#include <map>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace kv {

/// What the clocks of one machine show, in milliseconds.
struct clock_reading {
    std::int64_t steady = 0;  ///< since the machine was started; it never leaps
    std::int64_t wall = 0;    ///< Unix time, or what this machine takes for it
};

/// What one server tells the others about time, through the log.
struct clock_statement {
    std::uint64_t node = 0;
    std::uint64_t run = 0;   ///< a number of its own for each start of a server
    std::uint64_t boot = 0;  ///< and one for each start of a machine; 0: not known
    clock_reading read;      ///< of its machine, when it wrote this
    std::int64_t keys = 0;   ///< the time of the keys then; 0: it does not know it, and asks
    std::int64_t shift = 0;  ///< see key_clock::shift
};

/// One server's estimate of the time of the keys, by which they end. Pure: it gets the commands
/// that are applied and the machine's clocks, and gives what to write into the log.
///
/// The time of the keys goes on with the steady clocks of all servers that live, so a wall clock
/// that is wrong, or leaps, shortens no lifetime and prolongs none. Only the wall-clock times that
/// clients name are converted, by a difference on which the servers agree.
///
/// A server that has just started asks for the time. Those that know it answer. If nobody does, all
/// have restarted, and the median of their wall clocks says how long they were away.
class key_clock {
public:
    /// `run` and `boot`: see clock_statement.
    key_clock(std::uint64_t node, std::uint64_t run, std::uint64_t boot)
        : node_{node}, run_{run}, boot_{boot} {}

    bool is_known() const { return is_known_; }
    /// The time of the keys in milliseconds. It never goes back. Before it is known, it is at least
    /// this.
    std::int64_t now(std::int64_t steady) const { return ahead_ + steady + correction(steady); }
    /// By how much the time of the keys is ahead of the wall-clock time. Mostly 0. It is not if a
    /// clock was wrong when nobody knew better.
    std::int64_t shift() const { return shift_; }
    /// The wall-clock time on which the servers agree.
    std::int64_t wall(std::int64_t steady) const { return now(steady) - shift_; }

    /// A command was applied, and the state has this time now. An old command only says too little.
    void note(std::int64_t keys, std::int64_t steady) {
        ahead_ += std::max<std::int64_t>(keys - now(steady), 0);
    }

    /// A statement was applied, maybe an old one that is read from the log at the start.
    void hear(clock_statement const& s, clock_reading here) {
        bool const is_own = s.run == run_;
        if (s.keys != 0 && s.boot != 0 && s.boot == boot_) {
            // The steady clock of this machine has gone on since, whatever was restarted.
            note(s.keys + here.steady - s.read.steady, here.steady);
            is_continued_ = true;
        }
        if (is_known_ && !is_live_ && !is_own) return;  // it was written before the leader replied
        if (is_own) {
            if (!std::exchange(is_live_, true)) walls_.clear();  // those were of earlier days
            // An answer takes about as long as the question did.
            answer_due_ = here.steady + std::max(pause_min, 2 * (here.steady - s.read.steady));
            said_until_ = never;
        }
        walls_[s.node] = s.read.wall - (is_own ? s.read.steady : here.steady);
        if (s.keys == 0) {
            owes_answer_ = is_known_ && !is_own;
            return;
        }
        owes_answer_ = false;
        shift_ = s.shift;
        is_known_ = is_live_;
    }
    /// A leader that knows the time replies to a question. So a server that has much of the log to
    /// catch up with can serve its clients at once.
    void learn(std::int64_t keys, std::int64_t shift, clock_reading here) {
        note(keys, here.steady);
        if (std::exchange(is_known_, true)) return;
        shift_ = shift;
        // It asks again if a snapshot takes the place of its question.
        if (!is_live_) said_until_ = here.steady + catching_up;
    }

    /// What this server should write into the log now, if anything. `members`: of the cluster.
    std::optional<clock_statement> next(clock_reading here,
                                        std::span<std::uint64_t const> members) {
        if (is_known_) follow(here);
        if (here.steady < said_until_) return std::nullopt;
        if (!is_known_) return ask(here, members);
        return is_live_ ? report(here, members) : say(here, 0, 0);
    }
    /// The state is saved as it is now, and the log up to here may go. A restarted server needs to
    /// hear the time behind that: it then knows how long it was away.
    void repeat() { owes_answer_ = true; }
    /// What `next` gave did not get into the log.
    void refused() { said_until_ = never; }

private:
    static constexpr std::int64_t never = std::numeric_limits<std::int64_t>::min() / 4;
    static constexpr std::int64_t pause_min = 200;
    static constexpr std::int64_t catching_up = 60'000;
    static constexpr int questions_max = 3;
    /// Wall clocks that differ by more have leapt, or are wrong. Nobody follows them.
    static constexpr std::int64_t leap = 1'000;
    /// A leap counts if it lasts so long.
    static constexpr std::int64_t leap_lasts = 1'500;
    /// What was written and not heard of for so long may never come.
    static constexpr std::int64_t patience = 3'000;
    /// By how much the time of the keys may be faster or slower than the steady clock: one part of
    /// so many.
    static constexpr std::int64_t slowness = 2'000;

    clock_statement say(clock_reading here, std::int64_t keys, std::int64_t shift) {
        said_until_ = here.steady + patience;
        return {node_, run_, boot_, here, keys, shift};
    }

    // --- while the time is not known

    std::optional<clock_statement> ask(clock_reading here, std::span<std::uint64_t const> members) {
        if (is_live_) {
            auto const known = walls(here.steady, members);
            bool const is_late = answer_due_ <= here.steady;
            bool const are_most = 2 * known.size() > members.size() || questions_ >= questions_max;
            if (known.size() == members.size() || (is_late && are_most)) return decide(here, known);
            if (!is_late) return std::nullopt;
        }
        ++questions_;
        return say(here, 0, 0);
    }
    /// What the wall clocks of these members show, in order.
    std::vector<std::int64_t> walls(std::int64_t steady,
                                    std::span<std::uint64_t const> members) const {
        std::vector<std::int64_t> all;
        for (auto const id : members)
            if (auto const at = walls_.find(id); at != walls_.end())
                all.push_back(at->second + steady);
        std::ranges::sort(all);
        return all;
    }
    /// All servers have restarted. The time of the keys goes on behind that of the state.
    clock_statement decide(clock_reading here, std::vector<std::int64_t> const& walls) {
        auto const least = now(here.steady);
        auto wall = here.wall;
        if (!walls.empty()) {
            wall = walls[(walls.size() - 1) / 2];
            // Of two clocks that differ, one that is behind the state is wrong.
            if (wall + shift_ < least - leap) wall = walls[walls.size() / 2];
        }
        auto keys = std::max({least, wall + shift_, std::int64_t{1}});
        if (is_continued_ && keys > least + leap) keys = least;  // wall clocks have leapt since
        return say(here, keys, shift_for(keys, wall));
    }
    std::int64_t shift_for(std::int64_t keys, std::int64_t wall) const {
        for (auto const usual : {shift_, std::int64_t{0}})
            if (std::abs(keys - wall - usual) <= leap) return usual;
        return keys - wall;
    }

    // --- once it is known

    /// Steady clocks are a little fast or slow, and time services correct the wall clock.
    void follow(clock_reading here) {
        if (here.steady - followed_at_ < 5 * slowness) return;
        ahead_ += correction(here.steady);
        followed_at_ = here.steady;
        auto const missing = here.wall - wall(here.steady);
        missing_ = std::abs(missing) <= leap ? missing : 0;
    }
    std::int64_t correction(std::int64_t steady) const {
        auto const most = std::max<std::int64_t>(steady - followed_at_, 0) / slowness;
        return std::clamp(missing_, -most, most);
    }

    std::optional<clock_statement> report(clock_reading here,
                                          std::span<std::uint64_t const> members) {
        auto const keys = now(here.steady);
        if (owes_answer_) return say(here, keys, shift_);
        auto const own = here.wall - wall(here.steady);
        auto const agreed = median_of_differences(here.steady, members);
        // Most wall clocks have leapt, this one among them.
        if (std::abs(agreed) > leap && std::abs(own - agreed) <= leap)
            return say(here, keys, shift_for(keys, here.wall));
        if (std::abs(own - difference(node_, here.steady)) <= leap) told_at_ = here.steady;
        if (here.steady - told_at_ < leap_lasts) return std::nullopt;
        // A question tells it. If this server has missed that the others did the same, it hears so.
        return say(here, 0, 0);
    }
    /// By how much a server's wall clock is ahead of the agreed one, as far as it has told.
    std::int64_t difference(std::uint64_t node, std::int64_t steady) const {
        auto const at = walls_.find(node);
        return at == walls_.end() ? 0 : at->second + steady - wall(steady);
    }
    /// Of an even number, the one of the two in the middle that changes less.
    std::int64_t median_of_differences(std::int64_t steady,
                                       std::span<std::uint64_t const> members) const {
        if (members.empty()) return 0;
        std::vector<std::int64_t> all;
        for (auto const id : members) all.push_back(difference(id, steady));
        std::ranges::sort(all);
        auto const low = all[(all.size() - 1) / 2];
        auto const high = all[all.size() / 2];
        return std::abs(low) < std::abs(high) ? low : high;
    }

    std::uint64_t node_;
    std::uint64_t run_;
    std::uint64_t boot_;
    std::int64_t ahead_ = never;    // of the steady clock, without the correction
    std::int64_t missing_ = 0;      // by which the wall clock is ahead; corrected little by little
    std::int64_t followed_at_ = 0;  // when that was seen
    std::int64_t shift_ = 0;
    std::map<std::uint64_t, std::int64_t> walls_;  // ahead of this machine's steady clock
    bool is_live_ = false;  // what is applied now was written since the start of this server
    bool is_known_ = false;
    bool is_continued_ = false;  // the log has a statement since the start of this machine
    bool owes_answer_ = false;   // the time has to stand in the log once more
    int questions_ = 0;
    std::int64_t answer_due_ = 0;
    std::int64_t said_until_ = never;  // what was said last is on its way until then, at most
    std::int64_t told_at_ = never;     // this server's wall clock was last as the others know it
};

}  // namespace kv

#endif
