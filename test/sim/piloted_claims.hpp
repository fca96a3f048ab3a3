// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_PILOTED_CLAIMS_HPP
#define QUORATE_TEST_SIM_PILOTED_CLAIMS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/node/autopilot_status.hpp>
#include <quorate/sim/random.hpp>
#include <string>
#include <utility>
#include <vector>
#include "piloted_cluster.hpp"

namespace quorate_test::piloted {

/// A report says that these servers may be destroyed.
struct claim {
    std::string source;  ///< the field of the report
    slot_set lost;
    bool keeps_serving = true;  ///< otherwise it only keeps every acknowledged write
};

/// All that a leader's report promises.
inline std::vector<claim> claims_of(quorate::autopilot_status const& report) {
    auto const those = [&](auto is_meant) {
        slot_set set;
        for (auto const& s : report.servers)
            if (s.role != quorate::server_role::applicant && is_meant(s))
                set.insert(s.id.value - 1);
        return set;
    };
    auto const voters = those([](auto const& s) { return s.role == quorate::server_role::voter; });
    std::vector<claim> all;
    for (auto bits = voters.bits(); bits != 0; bits = (bits - 1) & voters.bits()) {
        slot_set const lost{bits};
        if (std::cmp_equal(lost.size(), report.failures_survived))
            all.push_back({"failures_survived", lost});
        if (std::cmp_equal(lost.size(), *report.disk_losses_survived))
            all.push_back({"disk_losses_survived", lost, false});
    }
    for (std::size_t z = 0; z < zone_count; ++z) {
        auto const zone = zone_name(z);
        auto const lost = those([&](auto const& s) { return s.zone == zone; });
        if (contains(report.zones_survived, zone)) all.push_back({"zones_survived", lost});
        if (!lost.empty() && !contains(*report.zones_with_only_copy, zone))
            all.push_back({"zones_with_only_copy", lost, false});
    }
    return all;
}

/// A claim, and the moment of a run at which it was made.
struct experiment {
    claim claimed;
    std::uint64_t moment = 0;
    std::uint64_t trace = 0;  ///< of the world, at that moment
};

/// Reads the leader's report at each moment of a run, and draws one claim for an experiment. It
/// strongly prefers a claim that looks false, but judges none, and does not change the run.
class claim_sampler {
public:
    claim_sampler(piloted_cluster& p, std::uint64_t seed) : p_{p}, dice_{~seed} {}

    std::optional<experiment> const& drawn() const { return drawn_; }

    void read_report(std::uint64_t moment) {
        auto const leader = p_.leader();
        if (leader == 0 || !p_.has_cluster()) return;
        auto const status = p_.c.status(leader);
        if (!status.autopilot) return;
        if (std::exchange(term_, status.term) != status.term) elected_at_ = p_.now();
        auto const& known = *p_.c.oracle().configuration_at(leader);
        bool const is_informed =
            can_know(leader, known.now) && (!known.goal || can_know(leader, *known.goal));
        ++p_.counts[is_informed ? "reports read" : "reports too soon after a fault"];
        if (!is_informed) return;
        bool const is_calm = !known.goal && std::ranges::all_of(known.now.voters, [&](member_id m) {
            return works(leader, m) && !p_.has_just_changed(leader, m.id.value);
        });
        auto const holders = p_.holders() - p_.gone;
        for (auto& each : claims_of(*status.autopilot)) {
            std::uint64_t weight = is_calm ? 1 : 50;
            if (each.keeps_serving) weight *= 10;
            if (each.keeps_serving && leaves_refusing_pair(known.now, each.lost))
                weight *= each.lost.contains(leader - 1) ? 10'000U : 100U;
            if ((holders - each.lost).empty() ||
                (each.keeps_serving && looks_fatal(leader, known.now, each.lost)))
                weight = 1'000'000'000;
            weights_ += weight;
            if (dice_() % weights_ < weight)
                drawn_ = experiment{std::move(each), moment, p_.c.world().trace()};
        }
    }

private:
    /// A server that recovers excuses nothing, and neither does a recent election, except that the
    /// leader must first hear which servers refuse each other.
    bool can_know(std::size_t leader, sim::decision_rule const& rule) {
        auto const& self = p_.seen_from(leader, leader);
        return self.answers && self.since + silence_notice <= p_.now() &&
               p_.reconfigured_at() + report_age <= p_.now() &&
               std::ranges::all_of(rule.voters, [&](member_id m) {
                   auto const& v = p_.seen_from(leader, m.id.value);
                   return v.noticed_at <= p_.now() &&
                          (p_.refused_by(m.id.value).empty() ||
                           std::max(v.since, elected_at_) + silence_notice <= p_.now());
               });
    }
    bool leaves_refusing_pair(sim::decision_rule const& rule, slot_set lost) {
        slot_set survivors;
        for (member_id const m : rule.voters) survivors.insert(m.id.value - 1);
        survivors = survivors - lost;
        return std::ranges::any_of(nodes_in(survivors), [&](std::size_t n) {
            return !(p_.refused_by(n) & survivors).empty();
        });
    }
    bool works(std::size_t leader, member_id m) const {
        auto const& v = p_.seen_from(leader, m.id.value);
        return v.works && v.store == m;
    }
    bool looks_fatal(std::size_t leader, sim::decision_rule const& rule, slot_set lost) {
        auto const stays = [&](member_id m) {
            auto const& v = p_.seen_from(leader, m.id.value);
            return v.answers && v.store == m && !lost.contains(m.id.value - 1);
        };
        auto const data = sim::newest_data(p_.c.oracle(), rule, stays);
        return !rule.commits([&](member_id m) { return stays(m) && works(leader, m); }) ||
               !rule.elects([&](member_id m) {
                   return stays(m) && p_.c.oracle().at(m.id.value).durable().last() <= data;
               });
    }

    piloted_cluster& p_;
    sim::random dice_;
    quorate::term term_;
    instant elected_at_{};
    std::uint64_t weights_ = 0;
    std::optional<experiment> drawn_;
};

/// O40: destroys what the claim names. Servers that the leader cannot reach stay down, and full
/// disks stay full. Servers that refuse each other go on doing so. The other links heal, because
/// a server cannot tell an idle link from one that loses all messages.
inline void test_claim(piloted_cluster& p, claim const& claimed) {
    auto const leader = p.leader();
    p.note_reports();
    auto what = concat({"O40: ", claimed.source, " of node ", leader, " allows the loss of"});
    for (auto const n : nodes_in(claimed.lost)) what += concat({" ", n});
    for (auto const n : nodes_in(p.own())) {
        if (claimed.lost.contains(n - 1)) p.destroy(n);
        else if (!p.seen_from(leader, n).answers) p.c.crash_now(n, sim::crash::power);
    }
    p.c.net().calm();
    for (auto const n : nodes_in(p.own()))
        for (auto const other : nodes_in(p.refused_by(n))) p.refuse(n, other, seconds{60});
    auto const holders = nodes_in(p.holders() - p.gone);
    if (holders.empty()) return p.fail(what + ", but that loses an acknowledged write");
    p.c.inspect(holders.front());
    if (!claimed.keeps_serving) return;
    // O10 checks that the result of this write follows from all acknowledged ones.
    for (auto const end = p.now() + seconds{10}; p.now() < end && !p.c.failed();) {
        p.c.run_for(election_timeout);
        auto const n = p.leader();
        if (n != 0 && p.c.outcome(p.c.write(n), seconds{1}) == sim::ending::applied) return;
    }
    p.fail(what + ", but then no write succeeds");
}

}  // namespace quorate_test::piloted

#endif
