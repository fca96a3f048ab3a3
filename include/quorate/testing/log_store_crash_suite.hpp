// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_LOG_STORE_CRASH_SUITE_HPP
#define QUORATE_TESTING_LOG_STORE_CRASH_SUITE_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/log_store.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/crash_script.hpp>
#include <quorate/testing/detail/crash_strikes.hpp>
#include <quorate/testing/detail/finding_list.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <quorate/testing/detail/restarting_store.hpp>
#include <quorate/testing/detail/scenario.hpp>
#include <quorate/testing/log_store_suite.hpp>
#include <span>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

/// Checks what every log store must survive. The result is a list of findings; an empty list is
/// good. For a store over the file policy (log_stores/files.hpp), `template <class Files> class
/// my_store`:
///
///     auto findings = quorate::testing::log_store_crash_suite(
///         [](crash_files files) { return my_store<crash_files>{"directory", files}; });
///
/// The callable gives a store on what the disk holds. It is called once per start of the store. A
/// small log is written: once to its end, which must work; and then again and again, while
///
///  - power is lost in each file operation that changes something (a write is half done), with
///    every subset of the unsynced sectors and names kept;
///  - the process is killed there instead: everything written is kept, and the next start must make
///    it durable;
///  - that operation fails instead: a failed sync loses its sectors and leaves them clean, as
///    kernels do; of a failed write nothing has happened, or half;
///  - power is lost there, and once more in each operation of the opening that follows;
///  - that operation gets no file descriptor: after `store_shortage`, the call is repeated.
///
/// A store that has `submit_sync` and passes goes through the first three once more with it. There
/// a direct write is also refused, short, or failed by the device.
///
/// Each time the store is opened again. It must hold all that a sync covered and, of the rest, the
/// first records in the order of staging. It must hold the same after another power loss, and it
/// must take and keep new entries.
///
/// A store over something else brings its own crash: `log_store_restart_suite`, below.
namespace quorate::inline v1::testing {

struct crash_scope : strike_scope {
    std::span<crash_step const> script = crash_steps::everything;
    /// Also flips bits of a synced log. The store must then fail, or lose at most its last sync.
    bool bit_rot = false;
};

/// Judges what one crash left. `make` gives the store on it; `cut` takes away what is not durable.
template <class Make, class Cut>
class crash_judge {
public:
    crash_judge(Make& make, Cut& cut, crash_history const& h, std::string where,
                crash_findings& findings)
        : make_{make}, cut_{cut}, start_{h.start}, where_{std::move(where)}, findings_{findings} {
        if (h.start != start_number{}) store_ = h.store;
    }

    void judge(crash_history const& h) {
        if (h.forgot) complain("open: the log differs from what was synced before a clean close");
        if (h.went_on)
            complain(
                "sync: succeeded after a failed sync; it must keep failing until the store is "
                "reopened");
        auto const k = recover(h, "synced data was lost in the crash");
        if (!k) return;
        crash_history found;
        found.states = {h.states[*k]};
        cut_();
        if (!recover(found,
                     "open reported data that was not durable, and a second power loss took it; "
                     "open must sync what it finds"))
            return;
        go_on(found, *k < h.records.size() ? h.records[*k] : crash_steps::append(9, 1, 100));
    }

private:
    /// Writes new entries in the place of the first lost ones. They have the same shape, so that
    /// whatever stood behind the lost ones could come back.
    void go_on(crash_history& h, crash_step lost) {
        if (lost.what != crash_step::kind::append) lost = crash_steps::append(9, 1, 100);
        lost.term = 9;
        {
            auto&& store = make_();
            auto const [r, f] = store.open(crash_request_again);
            if (f)
                return complain("open: succeeds after the crash, but fails when it is repeated",
                                f.text);
            start_ = r.start;
            if (r.last != h.states.back().last())
                return complain("open: two opens in a row after the crash must return the same log",
                                "the last index was " +
                                    std::to_string(h.states.back().last().value) + ", and then " +
                                    std::to_string(r.last.value));
            stage(store, lost, h);
            stage(store, crash_steps::ballot(9), h);
            if (!sync_all(store, h, [] { return true; }))
                return complain("sync: fails after the store was reopened following a crash");
        }
        cut_();
        for (int again = 0; again < 2; ++again)
            if (!recover(h,
                         "data that was synced after recovering from a crash is lost or damaged"))
                return;
    }
    /// Opens the store and says how many records of the history its log holds.
    std::optional<std::size_t> recover(crash_history const& h, char const* if_lost) {
        auto&& store = make_();
        auto const [r, f] = store.open(crash_request_again);
        if (f) return refuse("open: fails", f.text);
        if (!(r.start > start_))
            complain("open: `start`, the count of opens, did not increase after a crash");
        if (store_ && *store_ != r.identity.store)
            complain("open: the stored node, store or cluster ID changed after a crash");
        start_ = r.start;
        store_ = r.identity.store;
        failure error;
        auto const facts = facts_of(store, r, error);
        if (error)
            return refuse("read: after a crash, must return the entries that open reported",
                          error.text);
        for (auto k = h.states.size(); k-- > h.promised;)
            if (h.states[k] == facts) return k;
        auto const was = std::ranges::find(h.states, facts) != h.states.end();
        return refuse(was || h.states.size() == 1
                          ? if_lost
                          : "open: must recover all synced writes and a prefix of the later ones, "
                            "but returned a log that never existed",
                      std::string{"it differs from the last sync in "} +
                          first_difference(facts, h.states[h.promised]));
    }
    void complain(char const* rule, std::string const& more = {}) {
        findings_.add(rule, more.empty() ? where_ : where_ + ": " + more);
    }
    std::nullopt_t refuse(char const* rule, std::string const& more = {}) {
        complain(rule, more);
        return std::nullopt;
    }

    Make& make_;
    Cut& cut_;
    start_number start_;
    std::optional<incarnation> store_;
    std::string where_;
    crash_findings& findings_;
};

/// Without any crash the script must come to its end, and must write something.
inline void judge_script(bool ended, crash_history const& h, crash_findings& findings) {
    if (!ended)
        findings.add("script: the store failed the suite's ordinary calls",
                     no_crash + (h.stopped ? ": " + h.stopped.text : ""));
    else if (h.records.empty())
        findings.add("script: the steps that you passed write nothing", no_crash);
    else if (h.promised != h.records.size())
        findings.add("script: the steps that you passed must end with a sync", no_crash);
}

/// The script and its judge, for crash_strikes.
template <class Make>
class log_trial {
public:
    log_trial(Make& make, std::span<crash_step const> script) : make_{make}, script_{script} {}

    crash_history play(crash_disk& d) {
        crash_history h;
        h.submits = submits;
        auto make = [&]() -> decltype(auto) { return make_(crash_files{d}); };
        ended_ = testing::play(
            make, [&d] { return !d.dead; }, script_, h);
        return h;
    }
    void judge_undisturbed(crash_disk const&, crash_history const& h) {
        judge_script(ended_, h, findings);
    }
    void judge(crash_disk& d, crash_history const& h, std::string const& where) {
        auto make = [&]() -> decltype(auto) { return make_(crash_files{d}); };
        auto cut = [&] { d.lose_power([](std::size_t) { return false; }); };
        crash_judge<decltype(make), decltype(cut)>{make, cut, h, where, findings}.judge(h);
    }
    void open(crash_disk& d) {
        auto&& store = make_(crash_files{d});
        static_cast<void>(store.open(crash_request_again));
    }
    void shortages() {
        for (std::uint64_t n = 0;; ++n) {
            crash_disk d;
            d.shortage_at = n;
            auto const h = play(d);
            if (d.changes <= n) return;
            if (!h.was_short) continue;
            auto const where = "no descriptor for file operation #" + std::to_string(n);
            if (h.stopped.code == errc::store_shortage)
                findings.add("sync, maintain: store_shortage must not be final", where);
            d.lose_power([](std::size_t) { return false; });
            judge(d, h, where);
        }
    }
    void bit_rot() {
        namespace step = crash_steps;
        static constexpr crash_step script[] = {
            step::bind, step::append(1, 2, 20), step::sync, step::ballot(2),
            step::sync, step::append(2, 1, 20), step::sync, step::sync};
        crash_disk whole;
        auto const h = log_trial{make_, script}.play(whole);
        if (h.stopped) return;
        whole.kill();
        for (auto const& path : whole.paths())
            for (std::size_t at = 0; at < whole.bytes(path).size(); ++at) {
                if (whole.bytes(path)[at] == std::byte{}) continue;  // mostly unused space
                auto d = whole.with_flipped_bit(path, at);
                auto&& store = make_(crash_files{d});
                auto [r, error] = store.open(crash_request_again);
                if (error) continue;
                auto const facts = facts_of(store, r, error);
                if (!error && facts != h.states.back() && facts != h.states[h.states.size() - 2])
                    findings.add("open: must report damage as store_corrupt, not as another log",
                                 path + ": the suite flipped a bit of byte " + std::to_string(at));
            }
    }

    crash_findings findings;
    bool submits = false;  ///< see crash_history

private:
    Make& make_;
    std::span<crash_step const> script_;
    bool ended_ = false;  // the last play came to its end
};

template <class Make>
std::vector<std::string> log_store_crash_suite(Make make, crash_scope const& scope = {},
                                               crash_counts* counts = nullptr) {
    using store = std::remove_cvref_t<decltype(make(std::declval<crash_files>()))>;
    static_assert(log_stores::check_operations<store>());
    log_trial<Make> trial{make, scope.script};
    crash_counts done;
    auto const thrown = testing::run_scenario([&] {
        done = strike_everywhere(trial, scope);
        if (trial.findings.list().empty()) trial.shortages();
        if (scope.bit_rot) trial.bit_rot();
        if constexpr (log_stores::log_submitter<store>) {
            auto once = scope;
            once.second_crashes = false;  // an opening submits nothing
            trial.submits = true;
            if (trial.findings.list().empty()) done += strike_everywhere(trial, once);
        }
    });
    if (!thrown.empty()) trial.findings.add("the store " + thrown, "the suite ends here");
    if (counts) *counts = done;
    return trial.findings.list();
}

/// The scenarios of `log_store_suite` with a crash at each `close`, and a second opener.
template <class MakeWorld>
std::vector<std::string> scenarios_with_restarts(MakeWorld& make_world) {
    using world_type = std::remove_reference_t<decltype(make_world())>;
    using probe = log_store_probe<restarting_store<world_type>>;
    finding_list found;
    log_store_cases::for_each<probe>([&](char const* name, void (*scenario)(probe)) {
        auto&& world = make_world();
        restarting_store<world_type> store{world};
        log_store_cases::run_on(probe{store, name + std::string{", with crashes"}, found},
                                scenario);
    });
    if constexpr (!std::is_reference_v<decltype(std::declval<world_type&>().store())>) {
        auto&& world = make_world();
        auto const thrown = testing::run_scenario([&] {
            auto first = world.store();
            if (first.open(crash_request).second) return;
            auto second = world.store();
            found.expect(second.open(crash_request).second.code == errc::store_locked,
                         "open: must fail with store_locked while another store has the data open");
        });
        found.expect(thrown.empty(), "open of data that another store has open: " + thrown);
    }
    return found.findings;
}

/// For a store over something else than `files`: a database, a device, another machine. Crashes
/// fall between any two calls. What a crash takes away is yours to say:
///
///     struct my_world {
///         my_store store();  // on what is there, at each start; or a reference to one that stays
///         void crash();      // no store is open: lose what a power cut could take
///     };
///     auto findings = quorate::testing::log_store_restart_suite(
///         [] { return my_world{fresh_directory()}; });
///
/// It also runs the scenarios of `log_store_suite` across crashes, and checks that a second store
/// cannot open the same data.
template <class MakeWorld>
std::vector<std::string> log_store_restart_suite(
    MakeWorld make_world, std::span<crash_step const> script = crash_steps::everything,
    crash_counts* counts = nullptr) {
    crash_findings findings;
    for (std::size_t steps = 0; steps <= script.size(); ++steps) {
        auto&& world = make_world();
        auto make = [&]() -> decltype(auto) { return world.store(); };
        auto cut = [&] { world.crash(); };
        static_assert(log_stores::check_operations<std::remove_cvref_t<decltype(make())>>());
        auto const where = "a crash after step " + std::to_string(steps);
        auto const thrown = testing::run_scenario([&] {
            crash_history h;
            h.submits = steps % 2 == 1;
            auto const ended = play(
                make, [] { return true; }, script, h, steps);
            if (steps == script.size()) judge_script(ended, h, findings);
            cut();
            crash_judge<decltype(make), decltype(cut)>{make, cut, h, where, findings}.judge(h);
        });
        if (!thrown.empty()) findings.add("the store " + thrown, where);
        if (counts) ++counts->changes, ++counts->power_losses;
    }
    auto all = testing::scenarios_with_restarts(make_world);
    for (auto& finding : findings.list()) all.push_back(std::move(finding));
    return all;
}

}  // namespace quorate::inline v1::testing

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
