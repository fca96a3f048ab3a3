// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Loses each zone of random systems at the worst moment, tries the remedies from the mildest to the
// harshest, and compares the one that works with the prediction (rule: one-failure-margin).
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <quorate/membership/detail/site_loss.hpp>
#include <quorate/node/lost_quorum.hpp>
#include <quorate/quorums/obligations.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <random>
#include <set>
#include <string>
#include <support/kinds.hpp>
#include <utility>
#include <vector>
#include "witness_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_site_loss)

using namespace quorate_test;
using quorate::slot_set;
using quorate::threshold_tree;
using quorate::membership::site_outcome;

namespace {

using id_set = std::set<std::uint64_t>;

struct layout {
    std::string text;
    threshold_tree system;
    std::vector<id_set> zones;
    id_set witnesses;

    std::uint64_t size() const { return system.members().size(); }
    slot_set slots(id_set const& ids) const {
        return quorate::slots_where(system, [&](auto id) { return ids.contains(id.value); });
    }
    bool commits(slot_set s) const { return quorate::commits(system, s); }
    bool elects(slot_set s) const { return quorate::elects(system, s); }
};

/// A threshold of all nodes, or of a threshold in each zone. Majorities are preferred, because few
/// other systems go on without a zone.
std::string random_rule(std::vector<id_set> const& zones, std::mt19937_64& random) {
    auto const some_of = [&](std::vector<std::string> const& parts) {
        auto const count = random() % 2 == 0 ? parts.size() / 2 : random() % parts.size();
        auto text = std::to_string(count + 1) + " of (";
        for (auto const& part : parts) text += part + ",";
        text.back() = ')';
        return text;
    };
    std::vector<std::string> nodes;
    std::vector<std::string> gates;
    for (auto const& zone : zones) {
        std::vector<std::string> own;
        own.reserve(zone.size());
        for (auto const id : zone) own.push_back(nodes.emplace_back(std::to_string(id)));
        gates.push_back(some_of(own));
    }
    return some_of(random() % 2 == 0 ? nodes : gates);
}

/// Two or three zones of up to two or three nodes. The last node may be a witness.
template <class Terms>
layout random_layout(std::mt19937_64& random) {
    for (;;) {
        layout l;
        l.zones.resize(2 + random() % 2);
        std::uint64_t count = 0;
        for (auto& zone : l.zones)
            for (auto more = 1 + random() % (5 - l.zones.size()); more != 0; --more)
                zone.insert(++count);
        if (random() % 2 == 0) l.witnesses = {count};
        l.text = "commit " + random_rule(l.zones, random);
        l.text += " elect " + random_rule(l.zones, random);
        quorate::letter_names names;
        if (threshold_tree::parse(l.text, names, l.system)) continue;
        auto const servers = slot_set::first(count) - l.slots(l.witnesses);
        if (servers.size() > 1 && l.commits(servers) && l.elects(servers) &&
            quorate::broken_laws<Terms>(l.system).empty())
            return l;
    }
}

/// A cluster that loses one zone. It judges only by what the nodes do.
template <class Terms>
class trial : basic_witness_cluster<policies_of<any_kind<Terms>, Terms>> {
    using policies = policies_of<any_kind<Terms>, Terms>;

public:
    trial(layout const& l, id_set const& lost)
        : basic_witness_cluster<policies>{l.size(), l.system}, lost_{lost} {
        this->witnesses = l.witnesses;
        for (std::uint64_t id = 1; id <= l.size(); ++id) {
            this->construct(id);
            if (!lost.contains(id)) survivors_.insert(id);
            if (!lost.contains(id) && !l.witnesses.contains(id)) servers_.push_back({id});
        }
        auto const ignore = [](error_code, quorate::start_report const&) {};
        (*this)[1].async_bootstrap(this->first_members(l.size()), l.system, ignore);
        for (std::uint64_t id = 2; id <= l.size(); ++id) (*this)[id].async_join(ignore);
        BOOST_REQUIRE(this->until([&] { return this->all_know_leader(); }));
        if (auto const doomed = *lost.begin(); !l.witnesses.contains(doomed)) {
            BOOST_REQUIRE(add(this->leader()));
            (*this)[this->leader()].async_transfer_leadership({doomed}, [](error_code) {});
            BOOST_REQUIRE(this->until([&] { return this->leader() == doomed; }));
        }
        leader_ = this->leader();
        BOOST_REQUIRE(add(leader_));
        this->pass(300ms);
    }

    /// The zone's links fail first, so that it may acknowledge writes that only it has. If
    /// `may_expose`, the witnesses stay connected to it for that write.
    void lose_zone(std::uint64_t lagging, bool may_expose) {
        if (lagging != leader_) this->isolate(lagging);
        add(leader_, 100ms);
        this->reconnect(lagging);
        for (auto const a : lost_)
            for (auto const b : survivors_)
                if (!may_expose || !this->witnesses.contains(b)) this->hub.cut({a}, {b});
        if (lost_.contains(leader_)) add(leader_);
        for (auto const id : lost_) this->stop(id);
    }

    /// The mildest remedy that works, or `may_lose_writes` if an acknowledged write is gone.
    site_outcome repair() {
        if (servers_.empty()) return site_outcome::may_lose_writes;
        auto remedy = site_outcome::goes_on;
        if (!serves()) remedy = falls_back() ? site_outcome::can_fall_back : recover();
        BOOST_REQUIRE(serves());
        return (sum_ & acknowledged_) == acknowledged_ ? remedy : site_outcome::may_lose_writes;
    }

    /// Whether the report of the recovery has named a set of survivors; nothing without a recovery.
    std::optional<bool> was_promised;

private:
    /// Each write adds another bit, so the sum shows which writes the state has.
    bool add(std::uint64_t at, quorate::duration patience = 3000ms) {
        auto const bit = std::int64_t{1} << writes_++;
        auto const call = std::make_shared<outcome_of_call<std::int64_t>>();
        (*this)[at].async_propose(
            bit, [call](error_code ec, std::int64_t sum) { call->handler()(ec, sum); });
        for (; call->calls == 0 && patience > 0ms; patience -= 10ms) this->pass(10ms);
        if (call->calls == 0 || call->ec) return false;
        acknowledged_ |= bit;
        sum_ = call->value;
        return true;
    }
    bool serves() {
        for (int i = 0; i < 80 && this->leader() == 0; ++i) this->pass(100ms);
        return this->leader() != 0 && add(this->leader());
    }
    bool falls_back() {
        return std::ranges::any_of(servers_, [&](quorate::node_id id) {
            outcome_of_call<quorate::change_report> call;
            (*this)[id.value].async_fall_back(quorate::majority{servers_}, call.handler());
            return !this->await(call).ec;
        });
    }
    site_outcome recover() {
        for (auto const id : survivors_) this->stop(id);
        auto const store = [&](quorate::node_id id) { return this->options_of(id.value).store; };
        auto const alone = [](quorate::node_id id) {
            return any_kind<Terms>{quorate::majority::of(id.value)};
        };
        auto const last = [&](std::uint64_t id) {
            auto const at =
                quorate::look_at_lost_quorum<policies>(store({id}), {id}, alone({id})).first.last;
            return std::pair{at.term.value, at.index.value};
        };
        auto const best = std::ranges::max(servers_, {}, [&](auto id) { return last(id.value); });
        auto const best_log = last(best.value);
        auto const [report, bad] =
            quorate::recover_from_lost_quorum<policies>(store(best), best, alone(best), {7, 7});
        BOOST_REQUIRE_MESSAGE(!bad, bad.text);
        was_promised = std::ranges::any_of(*report.compare, [&](auto const& set) {
            return std::ranges::all_of(set, [&](quorate::node_id id) {
                return id == best || (survivors_.contains(id.value) && last(id.value) <= best_log);
            });
        });
        this->open(best.value);
        return site_outcome::can_be_recovered;
    }

    id_set lost_;
    id_set survivors_;
    std::vector<quorate::node_id> servers_;  ///< the survivors that are not witnesses
    std::uint64_t leader_ = 0;
    int writes_ = 0;
    std::int64_t acknowledged_ = 0;
    std::int64_t sum_ = 0;
};

/// Returns how often each outcome has occurred.
template <class Terms>
std::map<site_outcome, int> lose_each_zone(std::uint64_t seeds) {
    std::map<site_outcome, int> seen;
    for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
        std::mt19937_64 random{seed};
        auto const l = random_layout<Terms>(random);
        auto const all = slot_set::first(l.size());
        for (auto const& zone : l.zones) {
            BOOST_TEST_INFO_SCOPE("seed " << seed << ", " << l.text << ", " << l.witnesses.size()
                                          << " witness, zone of node " << *zone.begin());
            auto const said = quorate::membership::site_loss_of(
                l, {all, all, l.slots(l.witnesses)}, l.slots(zone), Terms::elections_must_meet);
            trial<Terms> t{l, zone};
            t.lose_zone(1 + random() % l.size(), !said.needs_protection);
            auto const found = t.repair();
            BOOST_TEST(to_text(found) == to_text(said.outcome));
            if (t.was_promised)
                BOOST_TEST(*t.was_promised == (found == site_outcome::can_be_recovered));
            ++seen[found];
            if (!said.needs_protection) continue;
            trial<Terms> exposed{l, zone};
            exposed.lose_zone(*zone.begin(), true);
            BOOST_TEST(to_text(exposed.repair()) == to_text(site_outcome::may_lose_writes));
            BOOST_TEST(!exposed.was_promised.value_or(false));
            BOOST_TEST_MESSAGE("exposed, it has lost writes");
        }
    }
    for (auto const& [outcome, count] : seen) BOOST_TEST_MESSAGE(to_text(outcome) << ": " << count);
    return seen;
}

}  // namespace

BOOST_AUTO_TEST_CASE(with_sequential_terms_all_four_outcomes_are_as_predicted) {
    BOOST_TEST(lose_each_zone<quorate::sequential_terms>(25).size() == 4U);
}

BOOST_AUTO_TEST_CASE(with_distinct_terms_nothing_falls_back) {
    BOOST_TEST(lose_each_zone<quorate::distinct_terms>(25).size() == 3U);
}

BOOST_AUTO_TEST_SUITE_END()
