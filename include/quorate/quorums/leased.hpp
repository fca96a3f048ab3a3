// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_QUORUMS_LEASED_HPP
#define QUORATE_QUORUMS_LEASED_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/commit_index.hpp>
#include <quorate/quorums/detail/composed_name.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <quorate/quorums/detail/other_kind.hpp>
#include <quorate/quorums/detail/refuse.hpp>
#include <quorate/quorums/gate_tree.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/time.hpp>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>

namespace quorate::inline v1::quorums {

struct leased_head {
    static constexpr std::string_view head = "leased";
};

}  // namespace quorate::inline v1::quorums

namespace quorate::inline v1 {

/// Adds a leader lease to a quorum system, so that the leader serves reads without contacting other
/// nodes. It has the quorums of `Rule`. The lease lasts for a fixed time after the leader created
/// its newest committed entry. The next leader commits nothing until that time, plus a quarter of
/// it, has passed (doc/applications.md).
///
/// This relies on clocks: none may run 10 % too fast or too slow, or stop while the host is
/// suspended. So the node needs a clock that counts suspended time, such as `clocks::boottime`.
///
/// The lease also covers reads that followers forward. The first write after the whole cluster
/// restarts waits for it too. For a lease above 4 s, raise `forward_timeout`. A cluster that serves
/// only reads needs two small log syncs per lease period.
///
/// To add a lease to a running cluster, migrate to the type `one_of<majority, leased<majority>>`
/// (doc/quorums.md), and set a leased system. In your next release, use `leased<majority>` alone,
/// so that nobody drops the lease by setting a plain `majority`.
template <encodable_quorum Rule>
class leased : public quorums::composed_name<quorums::leased_head, Rule> {
    static_assert(!quorums::lease_holder<Rule>, "leased: the inner system already has a lease");

public:
    using ignores_unused_slots = leased;

    /// A longer one would keep the next leader from committing for as long.
    static constexpr duration lease_max = std::chrono::seconds{10};

    constexpr leased() = default;
    /// Creates a value, and throws or fails to compile if the arguments are invalid. `lease` must
    /// be between 0, which means no lease, and 10 s. Otherwise a constant expression does not
    /// compile, and a call at run time throws std::invalid_argument. There is no conversion from a
    /// rule alone: it would end the lease unnoticed.
    constexpr leased(Rule rule, duration lease) : rule_{std::move(rule)}, lease_{lease} {
        if (!is_lawful(lease))
            quorums::refuse(std::invalid_argument{"leased: a lease must be 0 to 10 seconds"});
    }
    /// Creates a system from its members. For example, `leased<majority>::of(members, 750ms)`.
    template <quorums::member_list R = quorums::braced_ids>
        requires quorums::made_of<Rule, R>
    static constexpr leased of(R const& members, duration lease) {
        return leased{Rule::of(members), lease};
    }
    /// Creates a system from unchecked input, or returns nothing if that is invalid. The arguments
    /// must meet the constructor's precondition.
    static constexpr std::optional<leased> make(Rule rule, duration lease) {
        if (!is_lawful(lease)) return std::nullopt;
        return leased{std::move(rule), lease};
    }

    constexpr Rule const& rule() const { return rule_; }
    constexpr duration lease() const { return lease_; }

    /// Does not compile, and says what to do.
    template <quorums::other_kind_than<leased> Other>
    constexpr leased& operator=(Other const&) {
        quorums::refuse_kind<Other>(*this);
        return *this;
    }

    constexpr auto members() const { return rule_.members(); }
    constexpr bool commits(slot_set acked) const { return quorate::commits(rule_, acked); }
    constexpr bool elects(slot_set votes) const { return quorate::elects(rule_, votes); }
    constexpr bool symmetric() const { return quorums::is_symmetric(rule_); }
    /// Returns the highest log index that a commit quorum has stored.
    template <quorums::held_by_slot Held>
    constexpr std::uint64_t commit_index(Held const& held) const {
        return quorums::commit_index(rule_, held);
    }
    constexpr std::optional<gate_tree> gates(question which) const {
        return quorums::gates_of(rule_, which);
    }

    friend constexpr bool operator==(leased const& x, leased const& y) {
        return x.rule_ == y.rule_ && x.lease_ == y.lease_;
    }

    /// Returns the name of the type, including the names of its parts. For example,
    /// `leased(majority)`.
    std::string kind() const { return "leased(" + kind_of(rule_) + ')'; }
    void encode(writer& out) const {
        quorums::encode_quorum(out, rule_);
        out.u64(static_cast<std::uint64_t>(lease_.count()));
    }
    /// Reads what `encode` wrote, or returns nothing if the bytes are invalid.
    static std::optional<leased> decode(reader& in) {
        auto rule = quorums::decode_quorum<Rule>(in);
        auto const lease = in.u64();
        if (!rule || !in.ok() || static_cast<std::uint64_t>(lease_max.count()) < lease)
            return std::nullopt;
        return leased{std::move(*rule), duration{static_cast<duration::rep>(lease)}};
    }

private:
    static constexpr bool is_lawful(duration lease) {
        return duration{} <= lease && lease <= lease_max;
    }

    Rule rule_{};
    duration lease_{};
};

}  // namespace quorate::inline v1

// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
