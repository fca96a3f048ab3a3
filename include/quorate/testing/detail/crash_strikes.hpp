// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DETAIL_CRASH_STRIKES_HPP
#define QUORATE_TESTING_DETAIL_CRASH_STRIKES_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::testing {

/// How much the crash kits try.
struct strike_scope {
    /// Up to this many unsynced sectors and names, every subset is tried. Beyond: none, all, each
    /// one alone, all but each one, each prefix, and `draws` subsets from `seed`.
    std::size_t exhaustive_up_to = 8;
    std::size_t draws = 64;
    std::uint64_t seed = 1;
    bool second_crashes = true;  ///< also in each operation of the opening after a crash
};

/// What the kit did.
struct crash_counts {
    /// File operations of the script in which a crash or a failure struck; for restarts: steps.
    std::uint64_t changes = 0;
    /// States checked: a point and a subset of what was unsynced there.
    std::uint64_t power_losses = 0;
    std::uint64_t sampled_points = 0;  ///< where there were too many subsets to try them all
    std::uint64_t kills = 0;
    /// Ways in which operations failed, with three ways to go on each.
    std::uint64_t failures = 0;
    std::uint64_t second_crashes = 0;

    std::uint64_t states() const { return power_losses + kills + 3 * failures + second_crashes; }
    crash_counts& operator+=(crash_counts const& more) {
        changes += more.changes;
        power_losses += more.power_losses;
        sampled_points += more.sampled_points;
        kills += more.kills;
        failures += more.failures;
        second_crashes += more.second_crashes;
        return *this;
    }
};

/// Findings of thousands of states. Each rule is listed once, with the first state that broke it
/// and the number of further ones.
class crash_findings {
public:
    void add(std::string const& rule, std::string_view where) {
        for (auto& b : broken_)
            if (b.rule == rule) {
                ++b.count;
                return;
            }
        broken_.push_back({rule, std::string{where}, 1});
    }
    std::vector<std::string> list() const {
        std::vector<std::string> all;
        for (auto const& b : broken_) {
            auto const more = b.count == 1 ? ""
                                           : " (and in " + std::to_string(b.count - 1) +
                                                 " more simulated crashes)";
            all.push_back(b.rule + ": " + b.where + more);
        }
        return all;
    }

private:
    struct broken {
        std::string rule;
        std::string where;
        std::uint64_t count;
    };
    std::vector<broken> broken_;
};

/// Calls f(kept) with subsets of n things. True if all subsets were tried.
template <class F>
bool for_subsets(std::size_t n, strike_scope const& scope, std::uint64_t& dice, F f) {
    std::vector<bool> kept(n);
    auto const where = [&](auto condition) {
        for (std::size_t i = 0; i < n; ++i) kept[i] = condition(i);
        f(std::as_const(kept));
    };
    if (n <= std::min<std::size_t>(scope.exhaustive_up_to, 30)) {
        for (std::uint64_t mask = 0; mask < (std::uint64_t{1} << n); ++mask)
            where([mask](std::size_t i) { return ((mask >> i) & 1U) != 0; });
        return true;
    }
    for (std::size_t k = 0; k <= n; ++k) where([k](std::size_t i) { return i < k; });
    for (std::size_t k = 0; k < n; ++k) {
        where([k](std::size_t i) { return i == k; });
        where([k](std::size_t i) { return i != k; });
    }
    for (std::size_t k = 0; k < scope.draws; ++k)
        where([&](std::size_t) { return (codecs::splitmix64(dice) & 1U) != 0; });
    return false;
}

inline constexpr char const* no_crash = "without a crash";

/// Runs a script again and again, each time on a new disk, and strikes in one change of the disk
/// after the other. `Trial` says what the script is, and what must hold afterwards:
///
///     auto play(crash_disk&);       // as far as it comes; gives what the judge needs to know
///     void judge(crash_disk&, auto const& played, std::string const& where);
///     void open(crash_disk&);       // what a start of the store does
///     void judge_undisturbed(crash_disk const&, auto const& played);  // did it work at all?
///     crash_findings findings;
template <class Trial>
class crash_strikes {
public:
    crash_strikes(Trial& trial, strike_scope const& scope)
        : trial_{trial}, scope_{scope}, dice_{scope.seed} {}

    /// The script without any crash: crashes in a script that does not work would prove nothing.
    void undisturbed() {
        crash_disk d;
        auto const played = trial_.play(d);
        trial_.judge_undisturbed(d, played);
        if (d.changes == 0)
            trial_.findings.add(
                "files: the store never wrote to the disk that the suite passed to it", no_crash);
        end(d, played, no_crash);
    }
    /// Power is lost, and every subset of what was not synced is kept in turn.
    void power_losses() {
        strike(&crash_disk::crash_at, [&](crash_disk const& d, auto const& played, auto const& in) {
            auto const all =
                for_subsets(d.unsynced(), scope_, dice_, [&](std::vector<bool> const& kept) {
                    lose_power(d, played, "power lost in " + in, kept);
                    ++counts.power_losses;
                });
            counts.sampled_points += all ? 0 : 1;
            ++counts.changes;
        });
    }
    /// The process is killed: everything written is kept, and need not be durable.
    void kills() {
        strike(&crash_disk::crash_at, [&](crash_disk const& d, auto const& played, auto const& in) {
            kill(d, played, "process killed in " + in);
            ++counts.kills;
        });
    }
    /// The operation fails. The process goes on, and ends later in one way or the other.
    void failures() {
        for (bool halfway : {false, true})
            strike(
                &crash_disk::fail_at,
                [&](crash_disk const& d, auto const& played, auto const& in) {
                    if (halfway && !d.torn) return;  // no write: this failure was tried before
                    end(d, played, "failure of " + in + (halfway ? ", half done" : ""));
                    ++counts.failures;
                },
                halfway);
    }
    /// Power is lost, and once more in each operation of the opening that follows.
    void second_crashes() {
        strike(&crash_disk::crash_at, [&](crash_disk const& d, auto const& played, auto const& in) {
            for (bool keep : {false, true}) {
                auto base = d.clone();
                base.lose_power([keep](std::size_t) { return keep; });
                for (std::uint64_t n = 0; strike_opening(base, n, played, "power lost in " + in);)
                    ++n;
            }
        });
    }

    crash_counts counts;

private:
    template <class F>
    void strike(std::uint64_t crash_disk::*where, F f, bool halfway = false) {
        for (std::uint64_t n = 0;; ++n) {
            crash_disk d;
            d.*where = n;
            d.fail_halfway = halfway;
            auto const played = trial_.play(d);
            if (d.changes <= n) return;
            f(d, played, "file operation #" + std::to_string(n));
        }
    }
    /// False if the opening has fewer changes than that.
    template <class Played>
    bool strike_opening(crash_disk const& base, std::uint64_t n, Played const& played,
                        std::string const& where) {
        auto d = base.clone();
        d.changes = 0;
        d.crash_at = n;
        trial_.open(d);
        if (!d.dead) return false;
        for (bool keep : {false, true}) {
            lose_power(
                d, played,
                where + " and again in operation #" + std::to_string(n) + " of the next open",
                all_of(d, keep));
            ++counts.second_crashes;
        }
        return true;
    }
    /// Judges what is left after each way in which the process may end.
    template <class Played>
    void end(crash_disk const& d, Played const& played, std::string const& where) {
        kill(d, played, where + ", then killed");
        for (bool keep : {false, true})
            lose_power(d, played, where + ", then power lost", all_of(d, keep));
    }
    static std::vector<bool> all_of(crash_disk const& d, bool keep) {
        return std::vector<bool>(d.unsynced(), keep);
    }
    template <class Played>
    void kill(crash_disk const& d, Played const& played, std::string const& where) {
        auto after = d.clone();
        after.kill();
        trial_.judge(after, played, where);
    }
    template <class Played>
    void lose_power(crash_disk const& d, Played const& played, std::string const& where,
                    std::vector<bool> const& kept) {
        auto after = d.clone();
        after.lose_power([&](std::size_t i) { return kept[i]; });
        std::string list;
        for (std::size_t i = 0; i < kept.size(); ++i)
            if (kept[i]) list += (list.empty() ? "#" : " and #") + std::to_string(i);
        trial_.judge(after, played,
                     where + "; of " + std::to_string(kept.size()) +
                         " unsynced sectors and file names, " + (list.empty() ? "none" : list) +
                         " survived");
    }

    Trial& trial_;
    strike_scope scope_;
    std::uint64_t dice_;
};

/// All of it.
template <class Trial>
crash_counts strike_everywhere(Trial& trial, strike_scope const& scope) {
    crash_strikes<Trial> strikes{trial, scope};
    strikes.undisturbed();
    strikes.power_losses();
    strikes.kills();
    strikes.failures();
    if (scope.second_crashes) strikes.second_crashes();
    return strikes.counts;
}

}  // namespace quorate::inline v1::testing

#endif
