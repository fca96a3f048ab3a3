// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_SNAPSHOT_STORE_CRASH_SUITE_HPP
#define QUORATE_TESTING_SNAPSHOT_STORE_CRASH_SUITE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/failure.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/crash_strikes.hpp>
#include <quorate/testing/detail/scenario.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <quorate/types.hpp>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

/// Checks what every snapshot store must survive. The result is a list of findings; an empty list
/// is good. For a store over the file policy, `template <class Files> class my_store`:
///
///     auto findings = quorate::testing::snapshot_store_crash_suite(
///         [](crash_files files) { return my_store<crash_files>{"directory", files}; });
///
/// The callable gives a store on what the disk holds. It is called once per start of the store.
/// Small snapshots are saved, received in two runs, removed and abandoned: once to the end, and
/// then again and again, while in each file operation that changes something
///
///  - power is lost, with every subset of the unsynced sectors and names kept;
///  - the process is killed, and everything written is kept;
///  - that operation fails: the same store must do the same step at the second try;
///  - power is lost, and once more in each operation of the opening that follows.
///
/// Then the store is opened again. It must have each snapshot that it said was finished, and
/// nothing that is not whole. It must have the same after another power loss, save and receive new
/// ones, and keep no bytes of what is gone. Files are also damaged at each byte and cut at each
/// length, which must not go unnoticed.
namespace quorate::inline v1::testing {

/// What was done to a store, and so what it may hold.
struct snapshot_history {
    std::vector<snapshot_sample> certain;   ///< the store said that they were finished
    std::vector<snapshot_sample> possible;  ///< they were begun, or their removal was
    std::string stopped;                    ///< the step that failed twice, and why
};

/// Leads one start of a store after the other through the steps. `alive` says whether the process
/// still is: what a store says after its process died was told to nobody.
template <class Make, class Alive>
class snapshot_script {
public:
    snapshot_script(Make& make, Alive alive, snapshot_history& h)
        : make_{make}, alive_{alive}, history_{h} {}

    /// True if it came to its end.
    bool play() {
        auto const sent = make_sample(30, 1400, 400);
        return first_run(sent) && second_run(sent);
    }

private:
    bool first_run(snapshot_sample const& sent) {
        auto&& store = make_();
        typename std::remove_cvref_t<decltype(store)>::draft part;
        return step("open", [&] { return store.open().second; }) &&
               save(store, make_sample(10, 1000, 400)) && save(store, make_sample(20, 90)) &&
               step("save the same again",
                    [&] { return save_sample(store, make_sample(20, 90)).second; }) &&
               step("receive", [&] { return receive(store, sent, 2, part); });
    }
    bool second_run(snapshot_sample const& sent) {
        auto&& store = make_();
        typename std::remove_cvref_t<decltype(store)>::draft d;
        history_.possible.push_back(sent);
        if (!step("open", [&] { return store.open().second; }) || !step("receive", [&] {
                auto f = receive(store, sent, sent.chunks(), d);
                return f ? f : store.finish(d).second;
            }))
            return false;
        history_.certain.push_back(sent);
        history_.possible.push_back(history_.certain.front());
        history_.certain.erase(history_.certain.begin());
        auto const gone = history_.possible.back().id();
        return step("remove", [&] { return store.remove(gone); }) && step("begin", [&] {
                   auto const s = make_sample(40, 1000, 400);
                   auto f = store.begin(s.head, d);
                   if (!f) f = write_chunks(d, s, 2);
                   store.abandon(d);
                   return f;
               });
    }
    template <class Store>
    bool save(Store& store, snapshot_sample const& s) {
        history_.possible.push_back(s);
        if (!step("save", [&] { return save_sample(store, s).second; })) return false;
        history_.certain.push_back(s);
        return true;
    }
    template <class Store, class Draft>
    static failure receive(Store& store, snapshot_sample const& s, std::uint32_t chunks, Draft& d) {
        if (auto f = store.receive(s.head, s.id().digest, d)) return f;
        return write_chunks(d, s, chunks);
    }
    /// A failure is not the end of the node, so the same store gets a second try.
    template <class F>
    bool step(char const* name, F f) {
        if (!f() && alive_()) return true;
        if (!alive_()) return false;
        auto const again = f();
        if (again && alive_()) history_.stopped = std::string{name} + ": " + again.text;
        return !again && alive_();
    }

    Make& make_;
    Alive alive_;
    snapshot_history& history_;
};

/// Judges what one crash left. `make` gives the store on it; `cut` takes away what is not durable.
template <class Make, class Cut>
class snapshot_judge {
public:
    snapshot_judge(Make& make, Cut& cut, std::string where, crash_findings& findings)
        : make_{make}, cut_{cut}, where_{std::move(where)}, findings_{findings} {}

    void judge(snapshot_history const& h) {
        if (!h.stopped.empty())
            complain(
                "after one failed file operation, the same call must succeed when it is retried",
                h.stopped);
        auto const found = look(h, "a finished snapshot is gone after the crash");
        cut_();
        snapshot_history now;
        for (auto const* list : {&h.certain, &h.possible})
            for (auto const& s : *list)
                (std::ranges::find(found, s.id()) == found.end() ? now.possible : now.certain)
                    .push_back(s);
        if (look(now,
                 "what open reported was not durable, and a second power loss took it; open must "
                 "sync what it finds") != found)
            complain("open: two opens in a row after the crash must list the same snapshots");
        go_on(now);
    }

private:
    /// Opens the store and compares. Gives the list of the whole ones.
    std::vector<snapshot_id> look(snapshot_history const& h, char const* if_lost) {
        auto&& store = make_();
        auto const [found, f] = store.open();
        if (f) {
            complain("open: fails", f.text);
            return {};
        }
        std::size_t known = 0;
        for (auto const& s : h.certain)
            if (std::ranges::count(found.whole, s.id()) == 0) complain(if_lost);
        for (auto const& id : found.whole)
            for (auto const* list : {&h.certain, &h.possible}) {
                auto const s = std::ranges::find(*list, id, &snapshot_sample::id);
                if (s == list->end()) continue;
                auto const wrong = compare(store, *s);
                if (!wrong.empty()) complain("open: lists an incomplete snapshot", wrong);
                ++known;
                break;
            }
        if (known != found.whole.size()) complain("open: lists a snapshot that was never written");
        return found.whole;
    }
    /// The store takes a new snapshot and the rest of the one that was sent. Then all are removed,
    /// and nothing may be left.
    void go_on(snapshot_history& h) {
        auto const sent = make_sample(30, 1400, 400);
        auto const fresh = make_sample(50, 900, 400);
        {
            auto&& store = make_();
            typename std::remove_cvref_t<decltype(store)>::draft d;
            auto f = store.open().second;
            if (!f) f = save_sample(store, fresh).second;
            if (!f) f = store.receive(sent.head, sent.id().digest, d);
            if (!f) f = write_chunks(d, sent, sent.chunks());
            if (!f) f = store.finish(d).second;
            if (f)
                return complain("saving a new snapshot fails after recovering from a crash",
                                f.text);
        }
        cut_();
        h.certain.push_back(fresh);
        h.certain.push_back(sent);
        static_cast<void>(
            look(h, "a snapshot that was saved after recovering from a crash is gone"));
        auto&& store = make_();
        auto const [found, refused] = store.open();
        if (refused) return complain("open: fails", refused.text);
        for (auto const* list : {&found.whole, &found.parts})
            for (auto const& id : *list) static_cast<void>(store.remove(id));
        auto const left = store.open().first;
        if (!left.whole.empty() || !left.parts.empty())
            complain("remove: a removed snapshot is still listed");
    }
    void complain(char const* rule, std::string const& more = {}) {
        findings_.add(rule, more.empty() ? where_ : where_ + ": " + more);
    }

    Make& make_;
    Cut& cut_;
    std::string where_;
    crash_findings& findings_;
};

/// The script and its judge, for crash_strikes.
template <class Make>
class snapshot_trial {
public:
    explicit snapshot_trial(Make& make) : make_{make} {}

    snapshot_history play(crash_disk& d) {
        snapshot_history h;
        auto make = [&]() -> decltype(auto) { return make_(crash_files{d}); };
        auto alive = [&d] { return !d.dead; };
        snapshot_script<decltype(make), decltype(alive)>{make, alive, h}.play();
        return h;
    }
    void judge(crash_disk& d, snapshot_history const& h, std::string const& where) {
        auto make = [&]() -> decltype(auto) { return make_(crash_files{d}); };
        auto cut = [&] { d.lose_power([](std::size_t) { return false; }); };
        snapshot_judge<decltype(make), decltype(cut)>{make, cut, where, findings}.judge(h);
        if (bytes_left_ < bytes_on(d))
            findings.add("remove: files still take disk space when all snapshots are removed",
                         where);
    }
    void open(crash_disk& d) {
        auto&& store = make_(crash_files{d});
        static_cast<void>(store.open());
    }

    void judge_undisturbed(crash_disk const& d, snapshot_history const& h) {
        if (h.certain.size() != 2)
            findings.add("script: the store failed the suite's ordinary calls",
                         no_crash + (": " + h.stopped));
        auto after = d.clone();
        judge(after, h, no_crash);
        bytes_left_ = bytes_on(after);
    }
    /// One bit of each byte of each file is wrong in turn, and each file is cut at each length. The
    /// store may refuse the snapshot, but must not give other bytes than were written.
    void damages() {
        crash_disk whole;
        auto const s = make_sample(10, 250);
        {
            auto&& store = make_(crash_files{whole});
            if (store.open().second || save_sample(store, s).second) return;
        }
        whole.kill();
        for (auto const& path : whole.paths())
            for (std::size_t at = 0; at < whole.bytes(path).size(); ++at) {
                auto flipped = whole.with_flipped_bit(path, at);
                judge_damage(flipped, s,
                             path + ": the suite flipped a bit of byte " + std::to_string(at));
                if (at % 32 == 0)
                    judge_repair(flipped, s,
                                 path + ": byte " + std::to_string(at) + " was damaged");
                auto cut = whole.clone();
                static_cast<void>(cut.remove(path));
                cut.open_or_create(path)->write(0, bytes_view{whole.bytes(path)}.first(at));
                judge_damage(cut, s,
                             path + ": the suite truncated it at byte " + std::to_string(at));
            }
    }
    /// Each file operation of a save gets no descriptor in turn.
    void shortages() {
        auto const s = make_sample(10, 250);
        for (std::uint64_t n = 0;; ++n) {
            crash_disk disk;
            auto&& store = make_(crash_files{disk});
            if (store.open().second) return;
            disk.shortage_at = disk.changes + n;
            typename std::remove_cvref_t<decltype(store)>::draft d;
            bool const is_short = !store.begin(s.head, d) && !write_chunks(d, s, s.chunks()) &&
                                  store.finish(d).second.code == errc::store_shortage;
            if (is_short && (store.finish(d).second || !compare(store, s).empty()))
                findings.add("finish: must succeed when it is repeated after store_shortage",
                             "no descriptor for file operation #" + std::to_string(n));
            if (disk.changes <= disk.shortage_at) return;
        }
    }

    crash_findings findings;

private:
    static std::uint64_t bytes_on(memory_disk const& d) { return d.bytes(); }
    void judge_damage(crash_disk& d, snapshot_sample const& s, std::string const& where) {
        auto&& store = make_(crash_files{d});
        auto const [found, refused] = store.open();
        if (refused) return;
        if (found.whole.empty() && !found.is_damaged && found.note.empty())
            findings.add("open: must set is_damaged if it leaves out a damaged snapshot", where);
        auto const wrong = compare(store, s);
        if (wrong.starts_with(silently_wrong))
            findings.add("read: returned damaged data instead of failing", where + ": " + wrong);
    }
    void judge_repair(crash_disk& d, snapshot_sample const& s, std::string const& where) {
        auto&& store = make_(crash_files{d});
        if (!store.open().second && (save_sample(store, s).second || !compare(store, s).empty()))
            findings.add("finish: must replace a damaged copy of the same snapshot", where);
    }

    Make& make_;
    std::uint64_t bytes_left_ = crash_disk::never;  // by an undisturbed run
};

template <class Make>
std::vector<std::string> snapshot_store_crash_suite(Make make, strike_scope const& scope = {},
                                                    crash_counts* counts = nullptr) {
    using store = std::remove_cvref_t<decltype(make(std::declval<crash_files>()))>;
    static_assert(check_snapshot_store<store>());
    snapshot_trial<Make> trial{make};
    crash_counts done;
    auto const thrown = testing::run_scenario([&] {
        trial.damages();
        trial.shortages();
        done = strike_everywhere(trial, scope);
    });
    if (!thrown.empty()) trial.findings.add("the store " + thrown, "the suite ends here");
    if (counts) *counts = done;
    return trial.findings.list();
}

}  // namespace quorate::inline v1::testing

#endif
