// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_STRIKE_EFFECTS_HPP
#define QUORATE_SIM_DETAIL_STRIKE_EFFECTS_HPP

#include <cstddef>
#include <quorate/sim/detail/disk.hpp>
#include <quorate/sim/detail/network.hpp>
#include <quorate/sim/detail/strike.hpp>
#include <quorate/sim/detail/world.hpp>

namespace quorate::inline v1::sim {

constexpr bool is_network_fault(fault f) {
    return f <= fault::slow_name || f == fault::expire || f == fault::reject_link;
}

/// Carries out a fault for which `is_network_fault` is true, and returns whether it hit anything.
/// A cut heals by itself, unless `is_over` is true by then. `s` must live that long.
inline bool hit_network(strike const& s, world& w, network& net, std::size_t nodes,
                        bool const& is_over) {
    auto const cut = [&](bool (*cuts)(std::size_t from, std::size_t to, strike const&)) {
        auto const each = [&net, nodes, cuts, &s](void (network::*act)(std::size_t, std::size_t)) {
            for (std::size_t a = 1; a <= nodes; ++a)
                for (std::size_t b = 1; b <= nodes; ++b)
                    if (a != b && cuts(a, b, s)) (net.*act)(a, b);
        };
        each(&network::cut);
        w.after(s.lasts, &w.fate(), [&is_over, each] {
            if (!is_over) each(&network::heal);
        });
        return true;
    };
    switch (s.what) {
        case fault::disconnect:
            if (!net.connected(s.a, s.b)) return false;
            net.disconnect(s.a, s.b);
            return true;
        case fault::stall: net.stall(s.a, s.b, w.now() + s.lasts); return s.a != s.b;
        case fault::slow_name:
            if (s.a == s.b) return false;
            net.look_up(s.a, s.b, w.now() + s.lasts);
            return true;
        case fault::reject_link:
            if (s.a != s.b) net.reject(s.a, s.b, w.now() + s.lasts);
            return s.a != s.b;
        case fault::expire: net.expire(s.a, w.now() + s.lasts); return true;
        case fault::isolate:
            return cut([](auto a, auto b, strike const& t) { return a == t.a || b == t.a; });
        case fault::mute: return cut([](auto a, auto, strike const& t) { return a == t.a; });
        case fault::deafen: return cut([](auto, auto b, strike const& t) { return b == t.a; });
        case fault::halve:
            cut([](auto a, auto b, strike const& t) { return (a < t.a) != (b < t.a); });
            return s.a != 1;
        default:  // scatter
            return cut([](auto a, auto b, strike const& t) {
                return (t.amount >> (8 * (a % 8) + b % 8) & 1U) != 0;
            });
    }
}

/// Calls `end(faults)` when the strike is over.
inline void end_later(strike const& s, world& w, disk_faults& faults, void (*end)(disk_faults&)) {
    w.after(s.lasts, &w.fate(), [end, &faults] { end(faults); });
}

/// Makes a disk report errors for a while: `fill_disk`, `break_sync`, `run_short` or `break_reads`.
inline void break_disk(strike const& s, world& w, disk& d) {
    auto const until = [&](void (*end)(disk_faults&)) { end_later(s, w, d.faults, end); };
    switch (s.what) {
        case fault::fill_disk:
            d.faults.bytes_max = d.bytes() + s.amount % 4096;
            return until([](disk_faults& f) { f.bytes_max = disk_faults::never; });
        case fault::break_sync:
            d.faults.syncs_until_error = s.amount % 8;
            return until([](disk_faults& f) { f.syncs_until_error = disk_faults::never; });
        case fault::run_short:
            d.faults.short_of_files = true;
            return until([](disk_faults& f) { f.short_of_files = false; });
        default:  // break_reads
            d.faults.reads_fail = true;
            return until([](disk_faults& f) { f.reads_fail = false; });
    }
}

}  // namespace quorate::inline v1::sim

#endif
