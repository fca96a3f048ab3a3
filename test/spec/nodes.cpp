// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// spec_nodes FIRST COUNT: prints a trace of the simulator's whole nodes for each of these seeds
// (trace.hpp). They have sequential terms, and change between quorum systems of every kind. Every
// third run may have witnesses.
//
// The simulator sees stores, messages and state machines, but no core. So the leader of a term is
// the node that first stages an entry of it, commits show only in their effects, and reads are not
// traced.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <quorate/sim/detail/simulation.hpp>
#include <set>
#include <sim/drawn_kinds.hpp>
#include <spec/trace.hpp>
#include <support/kinds.hpp>
#include <utility>
#include <vector>

namespace spec {

struct any_system_subject : quorate::sim::default_subject {
    using quorum = quorate_test::any_kind<quorate::sequential_terms>;
    static std::optional<quorum> draw_system(quorate::sim::random& dice,
                                             std::vector<quorate::node_id> const& ids) {
        return quorate_test::draw_kind<quorate::sequential_terms>(dice, ids);
    }
};

class traced_nodes {
public:
    explicit traced_nodes(std::uint64_t seed) : out{seed, true, false} {}

    trace out;

    /// Precondition: this object outlives the simulation.
    void listen_to(quorate::sim::witness& oracle) {
        oracle_ = &oracle;
        oracle.listen([](void* self, event const& e) { static_cast<traced_nodes*>(self)->on(e); },
                      this);
    }

private:
    using event = quorate::sim::witness::event;

    struct disk {
        quorate::ballot ballot;
        std::uint64_t log = 0;
        bool is_damaged = false;
        friend bool operator==(disk const&, disk const&) = default;
    };
    struct write {
        disk after;
        bool is_snapshot = false;
    };
    struct store {
        disk durable;
        std::deque<write> pending;
        quorate::term leads;  ///< in this run of the node
    };

    store& store_of(std::size_t n) { return stores_[oracle_->identity(n)]; }
    std::uint64_t number_of(std::size_t n) { return out.node(oracle_->identity(n)); }
    std::uint64_t name(std::size_t n, quorate::sim::shadow_state const& state, std::size_t size) {
        using quorate::sim::stamp;
        auto const facts = [](stamp const& e) {
            return entry_facts{e.term, e.crc, e.configuration != 0};
        };
        return out.log(oracle_->identity(n), state.log, size, facts, [&](stamp const& e) {
            auto const& rule = oracle_->configurations()[e.configuration].now;
            std::map<quorate::member_id, quorate::member_number> members;
            for (auto const who : rule.members) members[who] = {};
            out.configuration(
                members, [&](auto has) { return rule.commits(has); },
                [&](auto has) { return rule.elects(has); });
        });
    }
    disk disk_of(std::size_t n, quorate::sim::shadow_state const& state) {
        return {state.ballot, name(n, state, state.log.size()), state.repairs()};
    }

    void on(event const& e) {
        switch (e.what) {
            case event::kind::staged: return staged(e.node, false);
            case event::kind::staged_snapshot: return staged(e.node, true);
            case event::kind::synced: return synced(e.node);
            case event::kind::opened: return opened(e.node);
            case event::kind::damaged: return damaged(e.node);
            case event::kind::sent: return out.sent(*e.sent);
            case event::kind::committed: return committed(e.node, e.upto);
        }
    }
    void staged(std::size_t n, bool is_snapshot) {
        auto const& state = oracle_->at(n).staged();
        auto const known = out.entries();
        auto const after = disk_of(n, state);
        store_of(n).pending.push_back({after, is_snapshot});
        if (after.log == 0 || after.log < known) return;
        auto const term = state.ballot.term;
        if (std::exchange(store_of(n).leads, term) != term) {
            auto const own = std::ranges::find(state.log, term, &quorate::sim::stamp::term);
            auto const before = name(n, state, static_cast<std::size_t>(own - state.log.begin()));
            out.line("win", {number_of(n), term.value, before});
        }
        out.line("append", {term.value, after.log});
    }
    void make_durable(std::size_t n, write const& w) {
        auto const& d = store_of(n).durable = w.after;
        out.line("disk", {number_of(n), d.ballot.term.value, out.node(d.ballot.voted_for), d.log,
                          d.is_damaged, w.is_snapshot});
    }
    /// Traces the pending writes of a node one by one, until its disk satisfies `is_reached`.
    template <class Pred>
    void write_until(std::size_t n, Pred is_reached) {
        for (auto& s = store_of(n); !is_reached(s.durable) && !s.pending.empty();
             s.pending.pop_front())
            make_durable(n, s.pending.front());
    }
    void synced(std::size_t n) {
        auto const found = disk_of(n, oracle_->at(n).durable());
        write_until(n, [&](disk const& d) { return d == found; });
        if (store_of(n).durable != found) make_durable(n, {found});
    }
    void opened(std::size_t n) {
        synced(n);
        store_of(n).pending.clear();
        store_of(n).leads = {};
    }
    void committed(std::size_t n, quorate::log_index upto) {
        auto const log = name(n, oracle_->at(n).staged(), upto.value);
        if (applied_.insert(log).second) out.line("apply", {log});
    }
    /// The ballot survives the damage, so the writes up to that ballot were durable.
    void damaged(std::size_t n) {
        auto const found = disk_of(n, oracle_->at(n).durable());
        auto& s = store_of(n);
        auto const has_ballot = [&](disk const& d) { return d.ballot == found.ballot; };
        if (std::ranges::any_of(s.pending, has_ballot, &write::after)) write_until(n, has_ballot);
        s.pending.clear();
        out.line("loss", {number_of(n), found.log});
        make_durable(n, {found});
    }

    quorate::sim::witness* oracle_ = nullptr;
    std::map<quorate::member_id, store> stores_;
    std::set<std::uint64_t> applied_;
};

}  // namespace spec

int main(int argc, char** argv) {
    auto const kinds = quorate_test::kinds<quorate::sequential_terms>();
    return spec::for_each_seed({argv + 1, argv + argc}, [&](std::uint64_t seed) {
        spec::traced_nodes nodes{seed};
        quorate::sim::basic_simulation<spec::any_system_subject> simulation{
            {.seed = seed, .with_witnesses = seed % 3 == 0}, kinds[seed / 3 % kinds.size()].quorum};
        nodes.listen_to(simulation.world().oracle());
        return nodes.out.end(simulation.run().violation);
    });
}
