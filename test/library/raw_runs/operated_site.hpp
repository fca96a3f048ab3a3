// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_LIBRARY_RAW_RUNS_OPERATED_SITE_HPP
#define QUORATE_TEST_LIBRARY_RAW_RUNS_OPERATED_SITE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <support/routine.hpp>
#include <vector>
#include "site.hpp"

namespace raw_runs {

/// A site that has recovered, as `quorate_test::routine` operates it.
template <class Terms>
class operated_site {
public:
    static constexpr duration timeout = election_timeout;

    operated_site(world& w, site<Terms>& s) : w_{w}, site_{s} {}

    std::size_t size() const { return site_.hosts().size(); }
    instant now() const { return w_.now; }
    void run_for(duration time, std::function<void()> const& look) { w_.run_for(time, look); }

    std::vector<quorate_test::routine_laws::node> nodes() const {
        std::vector<quorate_test::routine_laws::node> all;
        for (auto const& h : site_.hosts()) {
            auto& n = all.emplace_back();
            if (!h.node) continue;
            auto const& raft = h.protocol().raft();
            auto const s = h.node->status();
            n = {.runs = true,
                 .leads_in = h.protocol().leads() ? s.term.value : 0,
                 .says_removed = s.is_removed,
                 .replays = s.applied < h.slow_until,
                 .last_write = h.last_write};
            if (auto const* const c = raft.configuration())
                c->for_each_member([&](auto const& m) {
                    if (!site_.exists(m.who)) return;
                    n.members.insert(m.who.id.value - 1);
                    if (c->is_voter(m.who)) n.voters.insert(m.who.id.value - 1);
                    if (auto const p = raft.progress_of(m.who); p && p->left_alone)
                        n.drops_slow_receiver = true;
                });
        }
        return all;
    }

    void write(std::size_t n) { at(n).write(); }
    void crash(std::size_t n) { at(n).crash(); }
    void stop(std::size_t n) { transfer(n, 0); }
    void start(std::size_t n, auto time_per_entry) {
        auto& h = at(n);
        for (auto const& other : site_.hosts())
            if (other.node) h.slow_until = std::max(h.slow_until, other.node->status().commit);
        h.start();
        h.slow_apply =
            time_per_entry(h.slow_until - std::min(h.slow_until, h.node->status().applied));
    }
    void set_fetch_fault(std::size_t n, quorate_test::fetch_fault f) { at(n).fetch_fault = f; }
    void transfer(std::size_t n, std::size_t to) {
        at(n).ask(call::transfer,
                  [&](auto tag) { return at(n).node->transfer_leadership({to}, tag, w_.now); });
    }

    raw_membership<any_quorum> draw_members() { return site_.draw_members(); }
    void change(std::size_t n, raw_membership<any_quorum> const& members) {
        change_ = w_.requests.size();
        at(n).ask(call::change,
                  [&](auto tag) { return at(n).node->change_membership(members, tag, w_.now); });
    }
    std::optional<errc> change_result() const { return w_.requests[change_].outcome; }

private:
    random_host<Terms>& at(std::size_t n) { return site_.hosts()[n - 1]; }

    world& w_;
    site<Terms>& site_;
    std::uint64_t change_ = 0;  // its tag
};

}  // namespace raw_runs

#endif
