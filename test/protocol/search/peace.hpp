// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SEARCH_PEACE_HPP
#define QUORATE_TEST_SEARCH_PEACE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <protocol/model/outage.hpp>
#include <protocol/scripts/expectations.hpp>
#include <protocol/scripts/steps.hpp>
#include <protocol/search/digest_set.hpp>
#include <protocol/search/flat_world.hpp>
#include <protocol/search/histories.hpp>
#include <string>
#include <utility>
#include <vector>

/// Does a world get somewhere once it is left in peace? From then on every message arrives and
/// every write reaches its disk: in the end somebody leads, and no change is half done (Z38, Z60,
/// Z67). This must hold with all nodes up, and without each set of nodes that the configuration
/// tolerates.
namespace search {

/// As long as this, in election timeouts, it may take.
inline constexpr int peace_most = 60;

/// Says what is done, as commands, and what is wrong in the end, or nothing: then the last command
/// fails.
template <class Terms>
told_history leave_in_peace(core_world<Terms>& w, outage const& o) {
    told_history out;
    try {
        suffer(w, o, out.lines);
        out.lines.push_back("run " + std::to_string(peace_most) + "T");
        for (int i = 0; i < peace_most; ++i) {
            run_until(w, w.now + w.options.election_timeout);
            if (unsettled(w).empty()) return out;
        }
        out.lines.emplace_back("expect settled");
        demand(false, unsettled(w));
    } catch (error const& e) {
        out.broken = e.what();
    }
    return out;
}

/// Asks this of the worlds of a search, of each once: of those in which nothing is on its way, and
/// of all of them if the power is lost there. What matters then is only what stands on the disks.
template <class Terms>
class peace_check {
public:
    /// Without a seed, it tries each set of nodes that may stay down. To save time, half of all
    /// seeds select one such set, and the others none. The empty set is always tried.
    peace_check(core_world<Terms> const& start, parts<Terms> const& p,
                std::optional<std::uint64_t> seed)
        : start_{start}, parts_{p}, sets_{proper_subsets(start.nodes.size())} {
        start_.silent = start_.payload_by_run = true;
        if (seed && *seed % 2 == 0) sets_.clear();
        if (seed && !sets_.empty()) sets_ = {sets_[*seed / 2 % sets_.size()]};
        sets_.insert(sets_.begin(), quorate::slot_set{});
    }

    /// What is wrong, or nothing.
    std::string broken_in(flat_world const& w) {
        for (bool const cuts_power : {false, true})
            for (auto const down : sets_)
                if (outage const o{cuts_power, down}; is_due(w, o))
                    if (auto why = run(w, o); !why.empty()) return why;
        return {};
    }
    /// The outage after which `broken_in` found something wrong.
    outage const& last_outage() const { return outage_; }
    std::size_t runs() const { return seen_.size(); }

private:
    /// The digest of all that the outage leaves of a world.
    digest remains(flat_world const& w, outage const& o) const {
        digest sum{0, 0};
        for (std::size_t i = 0; i < start_.nodes.size(); ++i) {
            if (o.down.contains(i)) continue;
            auto const n = w.nodes[i];
            auto const& d = o.cuts_power ? parts_.disk_digest(n) : *parts_.of_node(n);
            sum.a += d.a;
            sum.b += d.b;
        }
        return sum;
    }

    /// Whether no write or message is in flight among the nodes that stay up.
    bool rests(flat_world const& w, outage const& o) const {
        for (std::size_t i = 0; i < w.count; ++i)
            if (auto const on = parts_.on(w.packets[i]);
                !o.is_down({on.from}) && !o.is_down({on.to}))
                return false;
        for (std::size_t i = 0; i < start_.nodes.size(); ++i)
            if (auto const n = parts_.facts(w.nodes[i]);
                !o.down.contains(i) && (!n.up || n.staged != 0))
                return false;
        return true;
    }
    /// Whether the world must recover from this outage, and no earlier run has shown that it does.
    bool is_due(flat_world const& w, outage const& o) {
        if (!o.cuts_power && !rests(w, o)) return false;
        auto const left = remains(w, o);
        if (o.down.empty()) return seen_.insert(left);
        auto const& law = parts_.history_at(w.past).law;
        auto facts = left;
        facts.add(law.committed.size());  // is_tolerated also depends on this
        if (!examined_.insert(facts.finished())) return false;
        typename judge<Terms>::nodes all;
        for (std::size_t i = 0; i < start_.nodes.size(); ++i)
            all.push_back(&parts_.node_at(w.nodes[i]).state);
        return is_tolerated(o, law, all) && seen_.insert(left);
    }

    std::string run(flat_world const& w, outage const& o) {
        outage_ = o;
        auto world = start_;
        auto const& past = parts_.history_at(w.past);
        world.law = past.law;
        for (auto const& r : past.reads) {
            auto& asked = world.reads[{quorate::node_id{r.node}, r.token}];
            asked.committed = r.committed;
            if (r.answered) asked.answer.emplace();
        }
        for (auto& [id, n] : world.nodes) {
            auto const& kept = parts_.node_at(w.nodes[id.value - 1]);
            n = kept.state;
            world.now = std::max(world.now, kept.now);
        }
        return leave_in_peace(world, o).broken;
    }

    core_world<Terms> start_;
    parts<Terms> const& parts_;
    std::vector<quorate::slot_set> sets_;  ///< of nodes that stay down; the first is empty
    digest_set examined_;                  ///< the arguments for which is_tolerated has been asked
    digest_set seen_;                      ///< what remained after each outage that has been run
    outage outage_;
};

}  // namespace search

#endif
