// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_MEMBERSHIP_OPERATOR_HPP
#define QUORATE_SIM_DETAIL_MEMBERSHIP_OPERATOR_HPP

#include <algorithm>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/cancellation_type.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <quorate/codecs/writer.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/wanted.hpp>
#include <quorate/node/status.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/sim/detail/decision_rule.hpp>
#include <quorate/sim/detail/network.hpp>
#include <quorate/sim/detail/report.hpp>
#include <quorate/sim/detail/witness_laws.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <utility>

namespace quorate::inline v1::sim {

/// The operator that changes the membership of a simulated cluster, and knows which nodes the
/// cluster cannot do without. A cluster can only keep what a commit quorum keeps. The operator
/// never asks for the impossible, so every loss and every standstill is a bug.
template <class Cluster>
class membership_operator {
public:
    explicit membership_operator(Cluster& c) : c_{c} {}

    /// Whether the cluster could go on for ever with these nodes only (slot n - 1), whatever change
    /// is in progress. If it needs a witness among them, it must also be protected.
    bool can_do_with(slot_set among) const {
        return in_every_rule([&](decision_rule const& r) { return decides(r, sound(among)); });
    }
    /// Whether node n may lose what its disk holds. If the other servers cannot decide alone, one
    /// of them must have all that this server has: a witness may have helped to commit it.
    bool may_lose(std::size_t n) const {
        slot_set one;
        one.insert(n - 1);
        auto const others = slot_set::first(c_.size()) - one;
        auto const& oracle = c_.oracle();
        auto const has_copy = [&](decision_rule const& r) {
            return oracle.is_witness_node(n) || decides(r, sound(others & servers())) ||
                   oracle.at(n).durable().last() <= newest_data(oracle, r, sound(others));
        };
        return oracle.committed() >= log_index{2} && can_do_with(others) && in_every_rule(has_copy);
    }
    /// The nodes that are not witnesses (slot n - 1).
    slot_set servers() const {
        slot_set all;
        for (std::size_t n = 1; n <= c_.size(); ++n)
            if (!c_.oracle().is_witness_node(n)) all.insert(n - 1);
        return all;
    }

    /// Asks node n for another membership: these voters, named by their stores, and these learners.
    /// With dice, some have a priority, some are named by their address only, and some changes are
    /// cancelled. False if some of the voters cannot vote; then nothing was asked for.
    template <class Quorum>
    bool change(std::size_t n, Quorum const& q, slot_set learners, random* dice = nullptr) {
        wanted_membership<Quorum> w{{}, q};
        membership::configuration<Quorum> leads_to{{q, {}}, std::nullopt};
        bool exact = true;
        for (std::size_t i = 1; i <= c_.size(); ++i) {
            bool const votes = std::ranges::find(q.members(), node_id{i}) != q.members().end();
            auto const who = c_.oracle().identity(i);
            if (votes && (c_.rotten(i) || !who.store)) return false;
            if (!votes && (!learners.contains(i - 1) || !who.store)) continue;
            bool const by_address = dice && dice->chance(1, 2) && !is_another(n, who);
            exact = exact && !by_address;
            bool const is_preferred = dice && dice->chance(1, 6) && is_server(who);
            w.members.push_back({who.id, network::address_of(i),
                                 by_address ? incarnation{} : who.store,
                                 static_cast<std::uint8_t>(is_preferred), !is_server(who)});
            leads_to.current.members.push_back({who, network::address_of(i)});
        }
        w.force = exact;  // a new voter may be down, and the change must come to an end
        auto const number = ++last_;
        auto stop = std::make_unique<boost::asio::cancellation_signal>();
        auto const slot = stop->slot();
        asked_.emplace(number, asked{n, rule_of(leads_to), exact, std::move(stop)});
        if (dice && dice->chance(1, 8))
            cancel_after(dice->between(duration{0}, std::chrono::seconds{2}), number);
        auto const ended = [this, number](error_code ec, change_report const& told) {
            c_.world().fold(number + static_cast<std::uint64_t>(ec.value()));
            on_end(number, ec, told);
        };
        c_.node(n).async_change_membership(std::move(w),
                                           boost::asio::bind_cancellation_slot(slot, ended));
        return true;
    }
    /// Orders node n, which must be alive, to fall back to `q`. Then `told(ec, report)` is called,
    /// unless the process dies first. False if that node has an order already, or if some of the
    /// voters cannot vote; then nothing was ordered.
    template <class System, class Told>
    bool fall_back(std::size_t n, System const& system, Told told) {
        using quorum = typename Cluster::quorum_type;
        quorum const q = system;
        if (c_.oracle().fallbacks.has_order(n)) return false;
        membership::configuration<quorum> leads_to{{q, {}}, std::nullopt};
        for (std::size_t i = 1; i <= c_.size(); ++i) {
            if (std::ranges::find(q.members(), node_id{i}) == q.members().end()) continue;
            auto const who = c_.oracle().identity(i);
            if (c_.rotten(i) || !who.store || is_another(n, who)) return false;
            leads_to.current.members.push_back({who, network::address_of(i)});
        }
        auto const number = ++last_;
        asked_.emplace(number, asked{n, rule_of(leads_to), false, nullptr});
        c_.oracle().fallbacks.on_order(n, {encoded(q), &system_of<quorum>});
        c_.node(n).async_fall_back(
            q, [this, n, number, told](error_code ec, change_report const& report) {
                c_.world().fold(number + static_cast<std::uint64_t>(ec.value()));
                end_order(n);
                on_end(number, ec, report);
                told(ec, report);
            });
        return true;
    }
    /// The process of node n ended. What it had appended stands in its log; what it had not
    /// appended never will.
    void on_end_of_run(std::size_t n) {
        end_order(n);
        counts_.unknown += std::erase_if(asked_, [n](auto const& a) { return a.second.node == n; });
    }
    /// Asks node n by which configuration it decides.
    void look(std::size_t n) {
        using told = membership_report<typename Cluster::quorum_type>;
        auto const version = c_.oracle().reconfigured(n);
        c_.node(n).async_membership([this, n, version](error_code ec, told const& r) {
            if (!ec)
                return c_.oracle().check_configuration(n, version, r.at.index,
                                                       known_of(r.configuration));
            if (c_.status(n).state == run_state::running)
                c_.oracle().check_configuration(n, version, {}, {});
        });
    }
    change_counts const& counts() const { return counts_; }

private:
    /// A question to a member: is it one of these nodes, with an undamaged disk?
    auto sound(slot_set among) const {
        return [this, among](member_id m) {
            auto const n = m.id.value;
            return among.contains(n - 1) && !c_.rotten(n) && c_.oracle().identity(n) == m;
        };
    }
    /// Whether `pred` is true of each rule that decides, may decide later, or was asked for.
    template <class Pred>
    bool in_every_rule(Pred pred) const {
        bool is_true = true;
        c_.oracle().for_each_effective_rule(
            [&](decision_rule const& r) { is_true = is_true && pred(r); });
        for (auto const& [number, a] : asked_) is_true = is_true && pred(a.rule);
        return is_true;
    }
    /// Whether the configuration of node n means another store by this id.
    bool is_another(std::size_t n, member_id who) const {
        auto const* c = c_.oracle().configuration_at(n);
        auto const means = [&](decision_rule const& r) {
            return std::ranges::any_of(
                r.members, [&](member_id m) { return m.id == who.id && m.store != who.store; });
        };
        return !c || means(c->now) || (c->goal && means(*c->goal));
    }

    struct asked {
        std::size_t node;
        decision_rule rule;  ///< what it may lead to
        bool exact;          ///< all its members are named by their stores
        std::unique_ptr<boost::asio::cancellation_signal> stop;
    };

    template <class Quorum>
    static shared_bytes encoded(Quorum const& q) {
        writer out;
        quorums::encode_quorum(out, q);
        return shared_bytes::copy_of(out.view());
    }
    template <class Quorum>
    static shared_bytes system_of(bytes_view configuration) {
        auto const c = membership::decode_configuration<Quorum>(
            configuration, Cluster::policies_type::terms::name);
        return c && !c->target ? encoded(c->current.quorum) : shared_bytes{};
    }
    void end_order(std::size_t n) {
        c_.oracle().fallbacks.on_order_ended(n, c_.oracle().at(n).staged().log.size());
    }
    void cancel_after(duration d, std::uint64_t number) {
        c_.world().after(d, nullptr, [this, number] {
            auto const a = asked_.find(number);
            if (a != asked_.end()) a->second.stop->emit(boost::asio::cancellation_type::terminal);
        });
    }
    /// A change has ended. Whatever it has appended stands in a log by now, where the oracles see
    /// what it may lead to.
    void on_end(std::uint64_t number, error_code ec, change_report const& told) {
        auto const a = asked_.extract(number);
        if (!ec && a.mapped().exact)
            c_.oracle().check_changed(a.mapped().node, told.index, a.mapped().rule);
        if (!ec && !decides(a.mapped().rule, is_server))
            c_.oracle().fail_at(a.mapped().node,
                                "O28: accepts a membership whose servers cannot decide alone");
        ++(!ec                           ? counts_.done
           : ec == errc::catch_up_failed ? counts_.given_up
           : ec == errc::outcome_unknown ? counts_.unknown
                                         : counts_.refused);
    }

    Cluster& c_;
    std::map<std::uint64_t, asked> asked_;  ///< changes that have not ended
    std::uint64_t last_ = 0;
    change_counts counts_;
};

}  // namespace quorate::inline v1::sim

#endif
