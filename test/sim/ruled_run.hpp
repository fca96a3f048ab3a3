// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_RULED_RUN_HPP
#define QUORATE_TEST_SIM_RULED_RUN_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/driver/detail/recovery/lone_survivor.hpp>
#include <quorate/driver/detail/recovery/stage_survival.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/rule_policies.hpp>
#include <string>
#include <vector>
#include "piloted_restore.hpp"
#include "piloted_servers.hpp"

namespace quorate_test::piloted {

/// Clients that write all the time, and judge each acknowledgement by the servers that have the
/// write (O45), and by its position (O46). They read no configuration, and nothing of the rule.
class judging_clients {
public:
    /// What the owner has asked for.
    struct demand {
        std::size_t copies = 0;
        bool needs_both_sites = false;
    };

    demand usual;
    std::optional<demand> ordered;  ///< while an operator's order may be in effect
    std::string last_rejection;     ///< of a pending cluster
    std::uint64_t acknowledged = 0;
    std::uint64_t count = 0;  ///< the highest that a result has named

    explicit judging_clients(piloted_servers& p) : p_{p} {}

    /// Notes how far each log is. Call it before a process ends.
    void look() {
        for (auto const n : nodes_in(p_.own()))
            if (auto const s = p_.c.status(n); p_.c.alive(n) && s.last_index)
                logs_[n] = {s.cluster, s.last_index, p_.servers.zones[n]};
    }
    void write(std::size_t n) {
        if (!p_.c.alive(n) || !p_.c.started(n)) return;
        auto const before = p_.c.status(n);
        p_.c.node(n).async_propose({++writes_, {}}, [this, n, before, earlier = ordered](
                                                        quorate::error_code ec, auto const& r) {
            if (ec == quorate::errc::voters_pending) last_rejection = line_of(ec, n);
            if (ec) return;
            ++acknowledged;
            count = std::max(count, r.at.count);
            judge(p_.c.status(n), before.commit, earlier ? earlier : ordered);
        });
    }

private:
    struct log {
        quorate::cluster_id cluster;
        quorate::log_index last;
        std::string zone;
    };

    /// Thousands of runs use up the lines that a process keeps. Then errors refer to the status.
    std::string line_of(quorate::error_code const& ec, std::size_t n) const {
        auto const pending = p_.c.status(n).pending;
        auto const is_kept = [](std::string const& line) {
            return quorate::message_of(
                       quorate::driver::as_error_code(quorate::errc::voters_pending, line)) == line;
        };
        return !pending || is_kept(*pending) ? quorate::message_of(ec) : *pending;
    }
    /// The write stands after `floor`.
    void judge(quorate::node_status const& at, quorate::log_index floor,
               std::optional<demand> const& order) {
        look();
        std::vector<std::string> zones;
        auto last = at.last_index;  // a follower that forwarded the write may not have it yet
        for (log const& each : logs_) {
            if (each.cluster != at.cluster) continue;
            if (floor < each.last) zones.push_back(each.zone);
            last = std::max(last, each.last);
        }
        auto const meets = [&](demand const& d) {
            return d.copies <= zones.size() &&
                   (!d.needs_both_sites || (contains(zones, "east") && contains(zones, "west")));
        };
        if (!meets(usual) && !(order && meets(*order)))
            p_.fail(concat({"O45: a write is acknowledged with ", zones.size(), " copies, under ",
                            at.configuration}));
        if (at.cluster != cluster_) {
            if (last <= highest_.index || at.term <= highest_.term)
                p_.fail("O46: a new cluster repeats an index or a term");
            cluster_ = at.cluster;
        }
        highest_ = {std::max(highest_.term, at.term), std::max(highest_.index, last)};
    }

    piloted_servers& p_;
    by_node<log> logs_{};
    quorate::cluster_id cluster_;
    quorate::log_id highest_;
    std::uint64_t writes_ = 0;
};

/// Takes a cluster in two sites through a first start, repairs, fallbacks, restores and recoveries.
/// The oracles of logs know only one cluster, so they do not see these servers.
class ruled_run {
public:
    /// Returns the story of a failure, or an empty string.
    static std::string run(std::uint64_t seed, tally& sum) {
        ruled_run r{seed};
        r.first_start();
        for (int events = 0; events < 4 && !r.c_.failed(); ++events) {
            auto const event =
                sim::pick(r.dice_, &ruled_run::return_in_other_site, &ruled_run::lose_server,
                          &ruled_run::fall_back, &ruled_run::restore, &ruled_run::recover);
            (r.*event)();
        }
        for (auto const& [what, count] : r.p_.counts) sum[what] += count;
        sum["acknowledgements"] += r.clients_.acknowledged;
        return r.p_.failure();
    }

private:
    explicit ruled_run(std::uint64_t seed) : dice_{seed}, p_{seed, draw_layout(dice_)} {
        clients_.usual = {p_.servers.listed / 2 + 1, dice_.chance(3, 4)};
        auto const elects = [](quorate::votes v) { return 2 * v.count() > v.total(); };
        auto const commits = [=](quorate::votes v) {
            return elects(v) && v.in_zone("east") >= 1 && v.in_zone("west") >= 1;
        };
        if (has_rule()) c_.rule() = {commits, elects};
        for (auto const n : all()) c_.wipe_for_other_cluster(n);
    }
    /// The east has a majority of the listed servers. The last server is an unlisted spare.
    static layout draw_layout(sim::random& dice) {
        std::size_t const voters = dice.chance(1, 2) ? 3 : 5;
        layout l{quorum{quorate::majority{sim::first_ids(voters)}}, voters, voters + 1};
        for (std::size_t n = 1; n <= voters; ++n)
            l.zones[n] = n <= voters / 2 + 1 ? "east" : "west";
        l.zones[voters + 1] = dice.chance(1, 2) ? "east" : "west";
        return l;
    }
    bool has_rule() const { return clients_.usual.needs_both_sites; }
    std::vector<std::size_t> all() const { return nodes_in(p_.own()); }
    std::vector<std::size_t> in(std::string const& zone) const {
        auto found = all();
        std::erase_if(found, [&](std::size_t n) { return p_.servers.zones[n] != zone; });
        return found;
    }
    std::size_t any_node() { return 1 + dice_.below(p_.servers.nodes); }
    void tell(char const* what) {
        p_.note(what);
        ++p_.counts[what];
    }

    // ---- time and faults

    template <class Done>
    bool pass_until(duration limit, Done done) {
        for (auto const end = p_.now() + limit; p_.now() < end && !c_.failed();) {
            if (done()) return true;
            clients_.write(dice_.chance(1, 2) && p_.leader() != 0 ? p_.leader() : any_node());
            c_.run_for(dice_.between(milliseconds{1}, milliseconds{40}));
            clients_.look();
        }
        return c_.failed();
    }
    void pass(duration d) {
        pass_until(d, [] { return false; });
    }
    void crash(std::size_t n) {
        clients_.look();
        c_.crash_now(n, sim::pick(dice_, sim::crash::process, sim::crash::power));
    }
    void cut_sites() {
        for (auto const a : in("east"))
            for (auto const b : in("west")) p_.cut(a, b);
    }
    /// Short faults of the servers that run.
    void disturb() {
        for (auto faults = dice_.below(4); faults != 0; --faults) {
            auto const n = any_node();
            bool const restarts = c_.alive(n) && dice_.chance(1, 2);
            if (restarts) crash(n);
            else cut_sites();
            pass(dice_.between(duration{}, dead_after));
            p_.calm();
            if (restarts) p_.start(n);
            pass(dice_.between(duration{}, stable_after));
        }
    }
    void await_write(char const* when) {
        p_.calm();
        auto const before = clients_.acknowledged;
        if (!pass_until(seconds{30}, [&] { return before + 3 < clients_.acknowledged; }))
            p_.fail(concat({"O47: no write succeeds ", when, "; ", clients_.last_rejection}));
    }
    /// Waits until all servers are working members, and the autopilot has nothing to do.
    void await_calm(char const* when) {
        p_.start_all();
        await_write(when);
        auto const is_calm = [&] {
            auto const report = c_.status(p_.leader()).autopilot;
            return p_.leader() != 0 && report && !report->next &&
                   report->servers.size() == p_.servers.nodes &&
                   std::ranges::all_of(report->servers, [](auto const& s) {
                       return s.role != quorate::server_role::applicant && stable_after < s.since &&
                              s.health == quorate::server_health::working;
                   });
        };
        if (!pass_until(seconds{30}, is_calm)) p_.fail(concat({"O47: no calm ", when}));
    }

    // ---- the operator

    /// Repeats a call at the node that `where` names until it succeeds. `call(n, handler)`.
    template <class Where, class Call>
    void insist(char const* what, Where where, Call call) {
        auto const result = std::make_shared<quorate::failure>(quorate::errc::cancelled, "");
        for (int tries = 0; *result && tries < 40 && !c_.failed(); ++tries) {
            if (auto const n = where(); n != 0 && c_.alive(n))
                call(n, [result](quorate::error_code ec, quorate::change_report const& r) {
                    if (!ec || *result)
                        *result = {ec ? quorate::errc::cancelled : quorate::errc::ok, r.text};
                });
            pass_until(stable_after, [&] { return !*result; });
        }
        if (*result) p_.fail(concat({"O47: ", what, " fails: ", result->text}));
    }
    void order(id_range const& voters, quorate::system_source source) {
        insist(
            "an order", [&] { return p_.leader(); },
            [&](std::size_t n, auto done) {
                c_.node(n).async_membership([=, this](quorate::error_code ec, auto const& report) {
                    if (ec) return;
                    auto wanted = report.wanted();
                    wanted.quorum = quorum{quorate::majority{voters}};
                    wanted.source = source;
                    c_.node(n).async_change_membership(wanted, done);
                });
            });
    }
    /// Runs the command that the error of a pending cluster prints.
    void accept_less() {
        pass(dead_after);
        clients_.last_rejection.clear();
        pass_until(seconds{10}, [&] { return clients_.last_rejection.ends_with(")'`"); });
        auto const& text = clients_.last_rejection;
        auto const from = text.find("system 'majority of (");
        if (from == std::string::npos) return p_.fail("O47: no command is printed: " + text);
        id_range voters;
        for (char const digit : text.substr(from))
            if ('0' < digit && digit <= '9')
                voters.push_back({static_cast<std::uint64_t>(digit - '0')});
        tell("printed commands followed");
        clients_.ordered = {voters.size() / 2 + 1, false};
        order(voters, quorate::system_source::given);
        await_write("after the printed command");
    }
    void return_to_listed_voters() {
        await_calm("under an ordered system");
        order(sim::first_ids(p_.servers.listed), quorate::system_source::rule);
        clients_.ordered.reset();
    }
    /// The east starts first, and may have to do without the west.
    void start_east_then_west(char const* when) {
        for (auto const n : in("east")) p_.start(n);
        pass(2 * dead_after);
        disturb();
        if (has_rule() && dice_.chance(1, 3) && p_.leader() != 0) {
            accept_less();
            return_to_listed_voters();
        }
        p_.start_all();
        disturb();
        await_calm(when);
    }

    // ---- events

    void first_start() {
        auto const last = p_.servers.listed;
        bool const lacks_zone = has_rule() && dice_.chance(1, 3);
        if (lacks_zone) p_.servers.zones[last].clear();
        p_.start_all();
        c_.run_while(seconds{10}, [&] { return bool{c_.status(1).configured_at}; });
        cut_sites();
        pass(dead_after);
        p_.calm();
        disturb();
        if (lacks_zone) {
            tell("zones corrected");
            if (clients_.acknowledged != 0) p_.fail("O45: a rule without a value serves");
            crash(last);
            p_.servers.zones[last] = "west";
        }
        await_calm("after the first start");
    }
    void return_in_other_site() {
        auto const n = in("west").front();
        tell("servers returned in the other site");
        clients_.look();
        c_.wipe(n);
        p_.servers.zones[n] = "east";
        p_.start(n);
        pass(2 * dead_after);
        cut_sites();
        pass(dead_after);
        p_.calm();
        clients_.look();
        c_.wipe(n);
        p_.servers.zones[n] = "west";
        p_.start(n);
        repair_or_recover();
    }
    /// If the cluster has needed the lost disk, only a recovery helps.
    void repair_or_recover() {
        auto const before = clients_.acknowledged;
        if (pass_until(4 * dead_after, [&] { return before + 3 < clients_.acknowledged; }))
            return await_calm("after a repair");
        recover_from(1);
    }
    void lose_server() {
        auto const n = 1 + dice_.below(p_.servers.listed);
        tell("servers lost");
        crash(n);
        pass(3 * dead_after);
        disturb();
        await_calm("after the return of a server");
    }
    void fall_back() {
        if (!has_rule()) return;
        order(sim::first_ids(p_.servers.listed), quorate::system_source::rule);
        tell("fallbacks");
        for (auto const n : in("west")) crash(n);
        auto const east = sim::first_ids(p_.servers.listed / 2 + 1);
        clients_.ordered = {east.size() / 2 + 1, false};
        insist(
            "a fallback", [&] { return 1 + dice_.below(east.size()); },
            [&](std::size_t n, auto done) {
                c_.node(n).async_fall_back(quorum{quorate::majority{east}}, done);
            });
        await_write("after a fallback");
        if (dice_.chance(1, 2)) return return_to_listed_voters();
        tell("backups of a fallback restored");
        restore();
    }
    void restore() {
        restored_.forget_backup();
        pass_until(seconds{10}, [&] {
            if (!restored_.has_backup() && p_.leader() != 0) restored_.take_backup(p_.leader());
            return restored_.has_backup();
        });
        pass(stable_after);
        if (c_.failed()) return;
        tell("restores");
        for (auto const n : all()) c_.wipe(n);
        clients_.ordered.reset();
        clients_.count = 0;
        restored_.restore(1);
        if (dice_.chance(1, 3)) {
            c_.run_for(stable_after);
            restored_.restore(2);
        }
        start_east_then_west("after a restore");
    }
    void recover() {
        c_.run_for(stable_after);  // without writes, so that each server has all of them
        recover_from(1 + dice_.below(p_.servers.listed / 2 + 1), clients_.count);
    }
    /// The survivor has at least `kept` writes.
    void recover_from(std::size_t n, std::uint64_t kept = 0) {
        tell("recoveries");
        for (auto const each : all())
            if (each == n) crash(n);
            else c_.wipe(each);
        clients_.count = 0;
        write_recovery(n);
        // It dies while it applies its log, saves the snapshot, or replaces the log by that.
        for (auto crashes = dice_.below(3); crashes != 0; --crashes) {
            p_.start(n);
            c_.crash_in_disk_job(n, 1 + dice_.below(40),
                                 sim::pick(dice_, sim::crash::process, sim::crash::power));
            pass_until(2 * dead_after, [&] { return !c_.alive(n); });
            if (!c_.alive(n)) tell("crashes after a recovery");
            p_.calm();
        }
        start_east_then_west("after a recovery");
        if (clients_.count <= kept) p_.fail("O46: a recovery has lost writes of its survivor");
    }
    void write_recovery(std::size_t n) {
        namespace driver = quorate::driver;
        using terms = quorate::sequential_terms;
        sim::assembly<any_subject<terms>> const parts{c_.options(), c_.world(), c_.net(),
                                                      c_.oracle()};
        auto& process = c_.world().spawn(static_cast<std::uint32_t>(n));
        quorate::log_stores::wal<sim::files> store{parts.store_on(c_.disk(n), process).inner};
        auto [log, bad] = store.open({quorate::open_mode::must_exist, node_id{n}, {}});
        auto [survivor, refused] =
            driver::plan_survival<terms>(log, lone_start(p_, n, awaits_voters::always));
        if (!bad) bad = refused;
        if (!bad) bad = driver::stage_survival<terms>(store, survivor, {dice_(), dice_() | 1U});
        if (!bad) bad = driver::sync_and_close(store);
        if (bad) p_.fail("O47: a recovery fails: " + bad.text);
    }

    sim::random dice_;
    piloted_servers p_;
    piloted_servers::cluster& c_ = p_.c;
    judging_clients clients_{p_};
    restored_cluster restored_{p_};
};

}  // namespace quorate_test::piloted

#endif
