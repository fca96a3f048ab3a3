// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_STORED_RULES_HPP
#define QUORATE_DRIVER_DETAIL_START_STORED_RULES_HPP

#include <algorithm>
#include <quorate/codecs/writer.hpp>
#include <quorate/core/detail/rule_guard.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/autopilot/affiliation.hpp>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/driver/detail/start/type_record.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_store.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/rule_check.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/is_shipped.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

/// Compares a program's own quorum type with what a data directory has recorded of it
/// (rule: rules-keep-their-answers). Until the cluster has `levels::with_rule_digests`, that record
/// is the `rule_file`, which earlier releases ignore. `Types` is a `type_record`, or a substitute
/// that has no such file.
namespace quorate::inline v1::driver {

template <class Rules, class Types>
concept has_rule_file =
    !quorums::is_shipped<typename Rules::quorum> && requires(Types& types) { types.rules(); };

/// Calls `f(system, row)` for each system of `c` that is in effect and has no digest in the log.
template <class Rules, class F>
void for_each_unrecorded(membership::configuration<typename Rules::quorum> const& c, F f) {
    for (auto const* const e : {&c.current, c.target ? &*c.target : nullptr}) {
        if (!e || *e->sole_voter || e->rule_digest != 0) continue;
        writer out;
        quorums::encode_quorum(out, e->quorum);
        f(e->quorum, recorded_types::alternative{
                         membership::check_encoding<typename Rules::terms>(e->quorum).digest,
                         string_of(out.view())});
    }
}

/// Blocks, and calls no function of the quorum type.
template <class Rules, class Types>
failure read_rules([[maybe_unused]] Types& types, [[maybe_unused]] incarnation store) {
    if constexpr (has_rule_file<Rules, Types>)
        return types.rules().file.read(store, types.rules().rows);
    else return {};
}

/// After `read_rules`: fails with wrong_quorum if this program must not decide by the log's newest
/// configuration. It leaves an entry that does not decode to `decode_configurations`.
template <class Rules, class Types>
[[gnu::cold]] failure check_stored_rules([[maybe_unused]] recovered_log const& log,
                                         [[maybe_unused]] Types& types) {
    failure bad;
    if constexpr (!quorums::is_shipped<typename Rules::quorum>) {
        if (log.configurations.empty()) return {};
        auto const c = membership::decode_configuration<typename Rules::quorum>(
            log.configurations.back().payload.view(), Rules::terms::name);
        if (!c || !may_decide_by(*c, {log.identity.node, log.identity.store})) return {};
        bad = membership::check_rules<typename Rules::terms>(*c);
        if constexpr (has_rule_file<Rules, Types>)
            for_each_unrecorded<Rules>(*c, [&](auto const& system, auto const& now) {
                for (auto const& row : types.rules().rows)
                    if (!bad && row.text == now.text && row.fingerprint != now.fingerprint) {
                        bad = membership::edited_rule(kind_of(system));
                        bad.text += codecs::concat(
                            {". Only if the other members run this very rule, delete ",
                             types.rules().file.path()});
                    }
            });
    }
    return bad;
}

/// Both of the above, for a program that has stopped. It also fails for a pending cluster, which
/// quorate 0.4 serves and this release does not.
template <class Rules, class Types>
failure rehearse_rules(recovered_log const& log, Types& types) {
    auto bad = read_rules<Rules>(types, log.identity.store);
    if (!bad) bad = check_stored_rules<Rules>(log, types);
    if (bad || log.configurations.empty()) return bad;
    auto const c = membership::decode_configuration<typename Rules::quorum>(
        log.configurations.back().payload.view(), Rules::terms::name);
    if (!c || !driver::is_pending(&*c)) return {};
    return {errc::voters_pending,
            codecs::concat({"node ", c->current.sole_voter->value,
                            " votes alone, so this program would serve no clients; first add the "
                            "cluster's voters, or order another quorum system"})};
}

/// Takes note of the core's newest configuration. True if `types.write()` must follow.
/// Call it only for a core that `check_rules_after` has accepted, and never during that write.
template <class Rules, class Types, class Raft>
bool must_record_rules([[maybe_unused]] Types& types, [[maybe_unused]] Raft const& raft) {
    if constexpr (has_rule_file<Rules, Types>) {
        auto& rules = types.rules();
        // Peers with other answers refuse a node, which must then not record its own.
        if (rules.configuration == raft.configuration_id() || !raft.leader()) return rules.is_due;
        rules.configuration = raft.configuration_id();
        auto const* const c = raft.configuration();
        if (!c || !may_decide_by(*c, raft.self()) || !rules.file.is_used()) return rules.is_due;
        std::vector<recorded_types::alternative> rows;
        auto const add = [&](auto const&, auto row) {
            if (std::ranges::count(rows, row) == 0) rows.push_back(std::move(row));
        };
        for_each_unrecorded<Rules>(*c, add);
        // A crash or another leader can still take the newest configuration back.
        if (auto const* const before = raft.state().log.configuration_before())
            for_each_unrecorded<Rules>(before->value, add);
        rules.is_due = rules.is_due || rows != rules.rows;
        rules.rows = std::move(rows);
        return rules.is_due;
    } else return false;
}

}  // namespace quorate::inline v1::driver

#endif
