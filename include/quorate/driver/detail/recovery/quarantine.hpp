// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_RECOVERY_QUARANTINE_HPP
#define QUORATE_DRIVER_DETAIL_RECOVERY_QUARANTINE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/detail/waiters/told_error.hpp>
#include <quorate/errc.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/types.hpp>
#include <span>

/// Decides which replicas serve no clients, because they differ from the others
/// (rule: odd-replicas-serve-nothing). Only the leader judges, so that the replicas in quarantine
/// are never more than the cluster can spare. Pure.
namespace quorate::inline v1::driver {

/// What the comparison of snapshots has shown about a member.
struct state_finding {
    member_id who;
    log_index at{};  ///< of the snapshots; none if nothing is known
    bool is_odd = false;
};

/// What a leader tells a member, and what the member keeps of all that it was told.
struct quarantine_verdict {
    log_index compared_at{};  ///< `has_odd_state` is outdated by a verdict with a later index
    bool has_odd_state = false;
    bool has_odd_results = false;
    bool is_needed = false;  ///< the other members cannot do without this one

    bool is_quarantined() const { return (has_odd_state || has_odd_results) && !is_needed; }
    /// A new leader may know nothing about the member's state, which then stays in doubt.
    void update(quarantine_verdict const& newer) {
        if (compared_at <= newer.compared_at) *this = newer;
        has_odd_results = newer.has_odd_results;
        is_needed = newer.is_needed;
    }

    shared_bytes encode() const {
        writer out;
        out.number(compared_at);
        for (bool const flag : {has_odd_state, has_odd_results, is_needed}) out.u8(flag ? 1 : 0);
        return shared_bytes::copy_of(out.view());
    }
    /// Nothing if the bytes are too few. Later releases may append fields.
    static std::optional<quarantine_verdict> decode(bytes_view bytes) {
        reader in{bytes};
        quarantine_verdict const v{in.number<log_index>(), in.u8() != 0, in.u8() != 0,
                                   in.u8() != 0};
        return in.ok() ? std::optional{v} : std::nullopt;
    }
};

/// What a leader has found out about the members.
struct replica_evidence {
    std::span<state_finding const> states;
    std::span<node_id const> odd_results;

    bool is_odd(member_id who) const { return state_of(who).is_odd || has_odd_results(who); }
    bool has_odd_results(member_id who) const {
        return std::ranges::find(odd_results, who.id) != odd_results.end();
    }
    template <class Voters>
    [[gnu::cold]] quarantine_verdict verdict_on(member_id who, Voters const& voters) const {
        auto const remains = [&](std::size_t at) {
            auto const member = voters.members()[at];
            return member != who && !is_odd(member);
        };
        bool has_successor = false;
        for (std::size_t at = 0; at < voters.members().size(); ++at)
            has_successor = has_successor || (voters.is_data_voter(at) && remains(at));
        auto const state = state_of(who);
        return {state.at, state.is_odd, has_odd_results(who),
                !has_successor || !voters.commits(remains) || !voters.elects(remains)};
    }

private:
    state_finding state_of(member_id who) const {
        auto const found = std::ranges::find(states, who, &state_finding::who);
        return found == states.end() ? state_finding{who} : *found;
    }
};

inline constexpr char const* quarantine_text =
    "this replica differs from the others, and serves no clients: use another node; keep its "
    "data, and see doc/repair.md";

/// Clients try another node after this error, as at a witness.
[[gnu::cold]] inline error_code quarantine_error() {
    return as_error_code(errc::not_leader, quarantine_text);
}

}  // namespace quorate::inline v1::driver

#endif
