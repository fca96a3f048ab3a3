// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_CATALOG_OPERATOR_HPP
#define QUORATE_TEST_SIM_CATALOG_OPERATOR_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <set>
#include <string>
#include <tools/simulate/fleet_operator.hpp>
#include <utility>
#include <vector>
#include "catalog_fleet.hpp"

namespace quorate_test::cataloged {

/// A fleet with clients, a supervisor that restarts hosts, and an operator who repeats each request
/// at any host until it has succeeded.
class operated_fleet : public catalog_fleet {
public:
    using handler = std::function<void(error_code)>;

    /// What the operator has asked of a group.
    struct wish {
        std::uint32_t replicas = 0;
        bool is_exact = false;
        bool is_created = false;  ///< the call has succeeded
        bool must_end = false;
        bool has_ended = false;  ///< the call has succeeded, and no rebuild has forgotten it
    };
    struct backup {
        std::vector<std::byte> bytes;
        std::map<std::uint64_t, wish> wishes;  ///< from before it was taken
    };

    operated_fleet(std::uint64_t seed, layout l)
        : catalog_fleet{seed, std::move(l)}, dice{world().dice().split()} {
        world().after({}, nullptr, [this] { tick(); });
    }

    sim::random dice;
    std::array<instant, sim::nodes_max + 1> starts_at{};
    std::map<std::uint64_t, wish> wishes;
    std::vector<backup> backups{1};  ///< the first is empty
    bool has_clients = true;

    template <class Done>
    bool await(std::string const& what, Done done) {
        if (!poll(seconds{90}, done)) oracle().fail("O38: waits in vain for " + what);
        return !failed();
    }
    bool is_idle() const { return requests_.empty(); }
    bool await_requests() {
        if (!poll(seconds{90}, [this] { return is_idle(); }) && !failed())
            oracle().fail("O38: never succeeds: " + requests_.front().what);
        return !failed();
    }
    /// Whether every host that runs obeys the newest catalog, which has ended its survey.
    bool has_catalog() {
        return !serving().empty() && std::ranges::all_of(serving(), [this](std::size_t n) {
            auto const s = catalog(n).status();
            return s.uuid == newest_catalog().uuid && catalog_phase::surveying < s.phase;
        });
    }

    // ---- faults

    void crash(std::size_t n, sim::crash kind, duration lasts) {
        note("host " + std::to_string(n) +
             (kind == sim::crash::power ? " loses power" : " is killed"));
        disturb();
        crash_now(n, kind);
        starts_at[n] = now() + lasts;
    }
    /// Returns the old disk.
    unmounted_disk wipe(std::size_t n) {
        note("host " + std::to_string(n) + " loses its disk");
        unmounted_disk old;
        replace_disk(n, old);
        return old;
    }
    void lose(std::size_t n) {
        wipe(n);
        fates[n].is_lost = true;
    }
    /// Cuts all links between these hosts and the others, for that long or until `calm`.
    void split(slot_set side, duration lasts) {
        note("the hosts with the bits " + std::to_string(side.bits()) + " are cut off");
        disturb(lasts);
        world().after(lasts, nullptr, [this] { net().calm(); });
        for (std::size_t a = 1; a <= size(); ++a)
            for (std::size_t b = 1; b <= size(); ++b)
                if (side.contains(a - 1) != side.contains(b - 1)) net().cut(a, b);
    }

    // ---- requests

    void create(std::uint64_t number, std::uint32_t replicas = 0) {
        while (groups().size() < number) next_group();
        wishes[number].replicas = replicas;
        ask("create " + std::to_string(number), [=, this](std::size_t n, handler const& done) {
            catalog(n).async_create(group_set::only({number}), replicas, on_created(number, done));
        });
    }
    /// Creates a new group by `host::async_create`, at its first member.
    void create_on(sim::fleet_quorum const& q) {
        auto const id = next_group().id();
        wishes[id.value].replicas = static_cast<std::uint32_t>(q.members().size());
        auto const call = [=, this](std::size_t n, handler const& done) {
            at(n).node->async_create(id, sim::members_of<first_member>(id, q, plan.witnesses), q,
                                     on_created(id.value, done));
        };
        ask("create on named hosts " + std::to_string(id.value), call, q.members()[0].value);
    }
    void destroy(std::uint64_t number) {
        wishes[number].must_end = group(number).oracle().may_lose_voters = true;
        ask("destroy " + std::to_string(number), [=, this](std::size_t n, handler const& done) {
            bool const is_known = wishes[number].is_created && catalogs_allowed == 1;
            catalog(n).async_destroy(group_set::only({number}), handler{[=, this](error_code ec) {
                                         if (!ec && is_known && catalogs_allowed == 1)
                                             wishes[number].has_ended = true;
                                         done(ec);
                                     }});
        });
    }
    void set_replicas(std::uint64_t number, std::uint32_t count) {
        wishes[number].replicas = count;
        wishes[number].is_exact = numbers.at({number}).may_shrink = true;
        ask("set the replicas of " + std::to_string(number) + " to " + std::to_string(count),
            [=, this](std::size_t n, handler const& done) {
                if (wishes[number].must_end) return done({});
                catalog(n).async_set_replicas(group_set::only({number}), count, done);
            });
    }
    /// The catalog may refuse that, because it does not know the host, or the host has returned.
    void set_host(std::size_t host, host_state state) {
        fates[host].state = state;
        fates[host].was_gone |= state == host_state::gone;
        ask("host " + std::to_string(host) + " is " + to_string(state),
            [=, this](std::size_t n, handler const& done) {
                catalog(n).async_set_host(
                    {host}, state, handler{[=, this](error_code ec) {
                        bool const is_refused =
                            ec == errc::unknown_node || ec == errc::configuration_invalid;
                        // A new disk ends the state `gone`, so that host counts as active.
                        fates[host].state =
                            is_refused || state == host_state::gone ? host_state::active : state;
                        done(is_refused ? error_code{} : ec);
                    }});
            });
    }
    void pause(bool pauses) {
        ask(pauses ? "pause" : "resume", [=, this](std::size_t n, handler const& done) {
            is_paused = pauses;
            catalog(n).async_pause(pauses, done);
        });
    }
    void take_backup() {
        ask("backup", [this](std::size_t n, handler const& done) {
            catalog(n).async_backup([this, done, before = wishes](error_code ec, auto bytes) {
                if (!ec) backups.push_back({std::move(bytes), before});
                done(ec);
            });
        });
    }
    /// `where`: the host to ask, as long as it is not lost; 0: any.
    void adopt(std::size_t where = 0) {
        auto const call = [this](std::size_t n, handler const& done) {
            std::vector<first_member> all;
            for (std::size_t k = 1; k <= size(); ++k)
                all.push_back({{k}, sim::network::address_of(k)});
            catalog(n).async_adopt(all, gone_hosts({}), done);
        };
        ask("adopt", call, where);
    }
    /// The operator stops once a new catalog exists. The lost hosts are gone too.
    void rebuild(slot_set gone, backup const& from, bool force = false, std::size_t where = 0) {
        forget_intent(from);
        unanswered_rebuilds = 0;
        for (auto const id : gone_hosts(gone)) fates[id.value].was_gone = true;
        auto const call = [=, this, before = catalogs.size()](std::size_t n, handler const& done) {
            if (before < catalogs.size()) return done({});
            forget_intent(from);  // other requests may have ended meanwhile
            ++catalogs_allowed;
            ++unanswered_rebuilds;
            for (auto& [id, w] : numbers)
                w.oracle->may_lose_voters |= w.uuid && !w.oracle->has_ledger;
            catalog(n).handle().submit({.what = cataloging::verb::rebuild,
                                        .hosts = gone_hosts(gone),
                                        .bytes = from.bytes,
                                        .force = force},
                                       [this, done](cataloging::reply const& r) {
                                           --unanswered_rebuilds;
                                           done(driver::as_error_code(r.error.code, r.error.text));
                                       });
        };
        ask(from.bytes.empty() ? "rebuild" : "rebuild from a backup", call, where);
    }
    void give_up_requests() {
        for (auto& r : requests_) r.is_done = true;
    }

private:
    struct request {
        std::string what;
        std::function<void(std::size_t, handler const&)> call;
        std::size_t host = 0;
        sim::process const* at = nullptr;  ///< while it is in flight
        bool is_done = false;
        error_code last{};
    };

    void ask(std::string what, decltype(request::call) call, std::size_t where = 0) {
        note("request: " + what);
        note_request();
        requests_.push_back({std::move(what), std::move(call), where});
    }
    handler on_created(std::uint64_t number, handler const& done) {
        return [=, this, had_ended = wishes[number].has_ended](error_code ec) {
            auto& w = wishes[number];
            if (!ec && had_ended)
                group(number).oracle().fail("O36: is created after its destruction");
            w.is_created = w.is_created || !ec;
            done(w.must_end ? error_code{} : ec);
        };
    }
    std::vector<node_id> gone_hosts(slot_set others) const {
        std::vector<node_id> all;
        for (std::size_t n = 1; n <= size(); ++n)
            if (fates[n].is_lost || others.contains(n - 1)) all.push_back({n});
        return all;
    }
    void forget_intent(backup const& kept) {
        for (auto& [number, w] : wishes) {
            w.has_ended = kept.wishes.contains(number) && kept.wishes.at(number).has_ended;
            if (!w.is_exact) w.replicas = 1;
        }
    }

    void tick() {
        for (std::size_t n = 1; n <= size(); ++n) {
            if (at(n).process || fates[n].is_lost || now() < starts_at[n]) continue;
            note("host " + std::to_string(n) + " starts");
            disturb();
            start(n);
        }
        check();
        for (auto& r : requests_) send(r);
        requests_.remove_if([](request const& r) { return r.is_done && !r.at; });
        if (has_clients && !groups().empty()) use(group(1 + dice.below(groups().size())));
        world().after(dice.between(milliseconds{20}, milliseconds{120}), nullptr,
                      [this] { tick(); });
    }
    void send(request& r) {
        note_request();
        if (r.at && r.at->dead) r.at = nullptr;
        auto const n = r.host != 0 && !fates[r.host].is_lost ? r.host : 1 + dice.below(size());
        if (r.at || r.is_done || !is_serving(n)) return;
        r.at = at(n).process;
        r.call(n, [this, &r, n](error_code ec) {
            if (!ec || std::exchange(r.last, ec) != ec)
                note(r.what + ", at host " + std::to_string(n) + ": " +
                     (ec ? message_of(ec) : "done"));
            r.at = nullptr;
            r.is_done = r.is_done || !ec;
        });
    }
    void use(sim::fleet_group& g) {
        auto const all = g.replicas();
        if (all.empty()) return;
        auto const n = all[dice.below(all.size())];
        if (dice.chance(1, 4)) g.read(n);
        else g.write(n, dice.below(200), [](error_code) {});
    }

    std::list<request> requests_;
};

}  // namespace quorate_test::cataloged

#endif
