// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_CLIENT_CALLS_HPP
#define QUORATE_SIM_DETAIL_CLIENT_CALLS_HPP

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <quorate/error_category.hpp>
#include <quorate/node/position.hpp>
#include <quorate/sim/detail/history.hpp>
#include <quorate/sim/detail/ledger.hpp>
#include <quorate/sim/detail/workload.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/time.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::sim {

/// The clients of one cluster or group. They call its nodes, and keep the history of the calls.
/// `where` is the run of the node that is called. Each call returns the number of its operation.
template <class Machine, class Workload>
class client_calls : public history<Machine, Workload> {
    using base = history<Machine, Workload>;

public:
    client_calls(world& w, witness& oracle) : base{oracle}, world_{w} {}

    /// Calls `told(ec, result)` afterwards, unless the process dies first.
    template <class Node, class Told>
    std::uint64_t write(Node& node, process const& where, typename Machine::command order,
                        Told told) {
        auto const number = this->begin_write(order, where);
        node.async_propose({number, std::move(order)},
                           [this, number, told = std::move(told)](
                               error_code ec, typename base::result const& r) mutable {
                               world_.fold(number + static_cast<std::uint64_t>(ec.value()));
                               this->end_write(number, ec, r);
                               note_known();
                               told(ec, r.told);
                           });
        return number;
    }
    /// A linearizable read.
    template <class Node>
    std::uint64_t read(Node& node, process const& where) {
        auto const asked = ask<Workload, Machine>(world_.dice());
        return send_read(node, asked, this->begin_read(asked, where), at_least{});
    }
    /// A read `at_least` from a position, or `within` a time, that must see `floor` commands.
    template <class Node, class Condition>
    std::uint64_t read(Node& node, process const& where, Condition const& c, std::uint64_t floor) {
        auto const asked = ask<Workload, Machine>(world_.dice());
        return send_read(node, asked, this->begin_read(asked, where, floor), c);
    }
    /// How many commands any client had been told of at that time.
    std::uint64_t known_at(instant when) const {
        auto const after = std::ranges::partition_point(
            rises_, [when](auto const& rise) { return rise.first <= when; });
        return after == rises_.begin() ? 0 : std::prev(after)->second;
    }

private:
    template <class Node, class Condition>
    std::uint64_t send_read(Node& node, typename base::question const& asked, std::uint64_t number,
                            Condition const& c) {
        using seen = std::pair<place, typename base::answer>;
        auto const look = [asked](ledger<Machine> const& l) {
            return seen{l.at(), sim::answer<Workload>(l.machine(), asked)};
        };
        node.async_read(look, c, [this, number](error_code ec, seen const& told) {
            world_.fold(number + static_cast<std::uint64_t>(ec.value()));
            this->end_read(number, ec, told.first, told.second);
            note_known();
        });
        return number;
    }
    void note_known() {
        if (this->known() != (rises_.empty() ? 0 : rises_.back().second))
            rises_.emplace_back(world_.now(), this->known());
    }

    world& world_;
    std::vector<std::pair<instant, std::uint64_t>> rises_;  ///< of `known()`
};

}  // namespace quorate::inline v1::sim

#endif
