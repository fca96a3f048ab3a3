// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_START_BOOTSTRAPPING_HPP
#define QUORATE_DRIVER_DETAIL_START_BOOTSTRAPPING_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/codecs/uuid_text.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/autopilot/affiliation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/members/rule_keeper.hpp>
#include <quorate/driver/detail/start/lifecycle.hpp>
#include <quorate/driver/detail/start/waiting_news.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/log_store.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/configuration_text.hpp>
#include <quorate/membership/detail/laws.hpp>
#include <quorate/membership/detail/rule_check.hpp>
#include <quorate/node/start.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/term_policy.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

/// How a node comes to belong to a cluster, as decisions on values: bootstrap, join, open
/// (rule: one-first-configuration).
namespace quorate::inline v1::driver {

/// The cluster that the node of this store bootstraps, if it bootstraps one. The cluster's UUID
/// follows from the store's own random identity. So a store that is bound to a cluster but has an
/// empty log shows how it came to that. If it is bound to its own cluster, it crashed before it
/// wrote the first configuration. That cluster has decided nothing, so the store counts as unbound.
inline cluster_id cluster_of(incarnation store) {
    return {store.high ^ 0x71756F7261746521U, store.low ^ 0x666F756E64657221U};
}

/// The first members and the quorum system that a bootstrapping node begins with.
template <class Quorum>
struct bootstrap_plan {
    std::vector<first_member> members;  ///< ascending by id
    Quorum quorum;
    /// Every server has this list at every start, also one that is not in it
    /// (rule: one-command-one-cluster).
    bool is_automatic = false;
    /// The same without an autopilot: a node that finds a cluster, or is not listed, waits for it.
    bool waits_for_cluster = false;
    node_id importer;  ///< see `node_options::import_from`
    /// If it is set, restored or recovered data that has not served is refused with this text. Once
    /// such a node has led, it is a cluster of its own (rule: restored-servers-ask-first).
    char const* if_restored = nullptr;
    ruling::shared_rule<Quorum> rule;  ///< if there is one, `quorum` only names the voters

    bootstrap_plan() = default;
    [[gnu::cold]] bootstrap_plan(std::vector<first_member> list, Quorum q)
        : members{std::move(list)}, quorum{std::move(q)} {
        // std::sort would add 7 KB of code to every program. `check` refuses a longer list.
        for (std::size_t i = 1; i < members.size() && i < membership::members_max; ++i)
            for (auto j = i; j != 0 && members[j].id < members[j - 1].id; --j)
                std::swap(members[j], members[j - 1]);
    }

    /// Checks, before anything is opened, that the members are a lawful configuration, that their
    /// quorum system is lawful with such terms, and that this node is one of them. The failure
    /// names what is wrong.
    template <term_policy Terms>
    [[gnu::cold]] failure check(node_id self, bool is_witness = false) const {
        if (std::ranges::empty(quorum.members()) && quorum_members_max < members.size())
            return {errc::configuration_invalid,
                    codecs::concat({"bootstrap: ", members.size(),
                                    " members are listed, but at most ", quorum_members_max,
                                    " can vote; give a quorum system that names the voters"})};
        if (auto bad = membership::check_members<Terms>("bootstrap", members, quorum)) return bad;
        std::vector<membership::placement> places;
        for (auto const& m : members) places.push_back({m.id, m.zone, m.spare});
        if (auto bad = membership::check_placements("bootstrap", places, quorum.members()))
            return bad;
        if (!find(self) && !is_automatic && !waits_for_cluster)
            return {errc::configuration_invalid,
                    codecs::concat(
                        {"bootstrap: this node, ", self.value, ", is not in the list of members"})};
        if (importer && founder() != importer)
            return {errc::option_invalid,
                    codecs::concat({"import_from: node ", importer.value,
                                    " must be one of the first voters, and no witness"})};
        return check_role(self, is_witness);
    }
    /// Fails if the list gives this node another role than it was started in.
    [[gnu::cold]] failure check_role(node_id id, bool is_witness) const {
        auto const* const listed = find(id);
        if (!listed || listed->witness == is_witness) return {};
        return {errc::configuration_invalid,
                codecs::concat({"bootstrap: node ", id.value,
                                is_witness ? " was started as a witness, but is listed as a server"
                                           : " is listed as a witness, but was started as a server",
                                "; correct the list (ID=ADDRESS/witness), or start that node in "
                                "the other role (--witness) with an empty directory"})};
    }

    /// Whether this is `node::async_start`, and no autopilot asks the listed servers.
    bool is_unpiloted() const { return waits_for_cluster && !is_automatic; }
    bool has_vote(node_id id) const { return std::ranges::count(quorum.members(), id) != 0; }
    /// The only node that may bootstrap if all nodes have the list: the importer, or else the first
    /// voter that stores data.
    node_id founder() const {
        for (auto const& m : members)
            if (!m.witness && (!importer || m.id == importer) && has_vote(m.id)) return m.id;
        return {};
    }

    /// Says which members have no vote; empty if all have one. A quorum system counts ids, and not
    /// members: `majority::of(1)` of three members is node 1 alone.
    [[gnu::cold]] std::string without_vote() const {
        std::vector<node_id> learners;
        for (auto const& m : members)
            if (!m.spare && !has_vote(m.id)) learners.push_back(m.id);
        if (learners.empty()) return "";
        return codecs::concat({"members without a vote: ", membership::ids_text(learners),
                               ": writes do not wait for these learners; the quorum is ",
                               membership::rule_text(quorum)});
    }

    /// One line that is the same at all nodes with the same list. Two nodes that bootstrap compare
    /// it, and an error shows it. A handshake has room for `text_size_max`; behind that a checksum
    /// stands for the rest.
    [[gnu::cold]] std::string text() const {
        std::string out;
        for (auto const& m : members)
            out += codecs::concat({m.id.value, "=", m.address, m.witness ? "/witness" : "",
                                   m.spare ? "/spare, " : ", "});
        out += membership::handshake_text(quorum);
        if (is_automatic) out += ", with the autopilot";
        if (is_unpiloted()) out += ", by async_start";  // they choose the founder differently
        if (importer) out += codecs::concat({", importing from ", importer.value});
        // As the others show it.
        std::ranges::replace_if(
            out, [](char c) { return c < ' ' || '~' < c; }, '?');
        if (out.size() <= text_size_max) return out;
        auto const sum = codecs::crc32c(0, std::as_bytes(std::span{out}));
        out.resize(text_size_max);
        return codecs::concat({out, "... ", sum});
    }

    first_member const* find(node_id id) const {
        auto const at = std::ranges::find(members, id, &first_member::id);
        return at == members.end() ? nullptr : &*at;
    }

private:
    static constexpr std::size_t text_size_max = 1000;
};

/// Whether the node was stopped after it had bound its store to its own cluster, and before it had
/// a log. A log that was lost is empty, too, but its node was a member
/// (rule: lost-log-has-no-vote).
inline bool was_cut_off(recovered_log const& log) {
    auto const& id = log.identity;
    bool const has_log = log.base.index < log.last || log.base.index;
    return !has_log && log.joined != in_repair && id.cluster && id.cluster == cluster_of(id.store);
}

struct start_decision {
    event on;  ///< what the opening of the store means to the lifecycle
    start_report report;
};

/// Decides what a call does on a store with this log. On a store that belongs to a cluster every
/// call goes on with that cluster, and the report says so: a command that runs twice must not begin
/// a second cluster.
[[gnu::cold]] inline start_decision decide_start(start_call call, recovered_log const& log,
                                                 bool is_founder = false) {
    auto const& id = log.identity;
    if (id.cluster && !was_cut_off(log)) {
        std::string text = codecs::concat({"opened: this store already belongs to cluster ",
                                           to_text(id.cluster), " as member ", id.node.value});
        if (call == start_call::bootstrap) text += "; nothing was bootstrapped";
        if (call == start_call::join) text += "; the request to join is ignored";
        return {event::opened_as_member, {start_kind::opened, std::move(text)}};
    }
    if (call == start_call::automatic)
        return {is_founder ? event::opened_to_bootstrap : event::opened_to_join,
                {is_founder ? start_kind::bootstrapped : start_kind::joined,
                 codecs::concat({"this node's store ", to_text(id.store),
                                 " is empty; looking for its cluster at the listed servers"})}};
    if (call == start_call::bootstrap)
        return {event::opened_to_bootstrap,
                {start_kind::bootstrapped,
                 codecs::concat({"bootstrapping cluster ", to_text(cluster_of(id.store)),
                                 "; waiting for all its members to answer"})}};
    if (call == start_call::join)
        return {event::opened_to_join,
                {start_kind::joined, codecs::concat({"this node's empty store ", to_text(id.store),
                                                     " is waiting to be added to a cluster"})}};
    std::string text = "opened: this node is waiting to be added to a cluster";
    if (was_cut_off(log)) text += "; it was stopped during a bootstrap: bootstrap it again";
    return {event::opened_to_join, {start_kind::opened, std::move(text)}};
}

/// One line that says where the list given to bootstrap differs from the configuration in the log;
/// empty if they agree.
template <class Quorum>
[[gnu::cold]] std::string differences(bootstrap_plan<Quorum> const& plan,
                                      membership::configuration<Quorum> const& c) {
    std::string out;
    auto const add = [&](std::string text) { out += (out.empty() ? "" : ", ") + std::move(text); };
    for (auto const& m : c.current.members) {
        auto const* listed = plan.find(m.who.id);
        auto const name = std::to_string(m.who.id.value);
        if (!listed) add(codecs::concat({"member ", name, " is not in the list"}));
        else if (listed->address != m.address && !listed->address.ends_with(":0"))
            add(codecs::concat({"member ", name, " is at ", m.address}));
        else if (listed->witness != is_witness(m.who.store))
            add(codecs::concat(
                {"member ", name, listed->witness ? " is a server" : " is a witness"}));
    }
    for (auto const& m : plan.members)
        if (!c.current.find(m.id)) add(codecs::concat({m.id.value, " is not a member"}));
    if (!plan.rule && !(plan.quorum == c.current.quorum)) add("the quorum system differs");
    return out;
}

/// What a bootstrapping node does about a peer that it meets.
enum class encounter : std::uint8_t {
    goes_on,
    gives_way,  ///< it becomes a joiner: the peer bootstraps the same cluster, and goes first
    must_end,   ///< another cluster knows this node, or one of the listed members
};

/// The way of a node from `async_bootstrap` to the first configuration. It writes that one only
/// when each listed member has answered at its address and belongs to no cluster. Otherwise a node
/// that lost its disk, and is started by the same command as the first time, would begin a second
/// cluster beside the one that it was a member of (rule: one-first-configuration; Z79).
template <class Quorum>
class bootstrap_attempt {
public:
    /// `level_most`: the highest level that this program knows.
    void begin(bootstrap_plan<Quorum> plan, std::uint32_t level_most = 0) {
        level_most_ = level_most;
        plan_ = std::move(plan);
        text_ = plan_.text();
    }
    bootstrap_plan<Quorum> const& plan() const { return plan_; }
    /// What handshakes say of it; empty if this node bootstraps no cluster, and has begun none
    /// since it was started. Another node with the same list may hear of it late.
    std::string const& text() const { return text_; }
    void end() { text_.clear(); }
    void mark_restored() { text_.insert(0, restored_prefix); }

    /// A list of one has nobody to ask. So the node listens for so long whether a member of an
    /// older cluster calls it, unless there surely is none. An automatic start also waits for so
    /// long after it has met all listed servers.
    void listen(instant now, duration patience, bool nobody_else) {
        patience_ = patience;
        if (plan_.members.size() == 1 && !nobody_else) listens_until_ = now + patience;
    }
    /// Why this node must end, once the other one has had the time to hear it, too.
    failure quarrel(instant now) const { return now < listens_until_ ? failure{} : quarrel_; }
    /// When `first_configuration` must be asked again, unless it is asked before.
    instant deadline(instant now) const {
        auto at = now < listens_until_ ? listens_until_ : instant::max();
        for (auto const& [id, met] : met_)
            if (may_ask(id)) at = std::min(at, met.ask_at);
        return at;
    }

    /// Asks the members that it has met again, each with one question at a time. A connection does
    /// not show that its peer has joined a cluster since the handshake.
    template <class Network>
    [[gnu::cold]] void ask_again(Network& network, instant now) {
        for (auto& [id, met] : met_) {
            if (!may_ask(id) || now < met.ask_at) continue;
            met.ask_at = now + ask_pause;
            asked_.push_back(id);
            network.ask(id, plan_.find(id)->address);
        }
    }
    /// Ends the question of `ask_again` to this member. False if the answer is of no use.
    bool end_question(node_id id) { return std::erase(asked_, id) != 0 && met_.contains(id); }

    /// A handshake with this peer succeeded. `own` is this node's store. The text says why it must
    /// end or give way.
    [[gnu::cold]] std::pair<encounter, failure> meet(incarnation own, peer_identity const& peer,
                                                     instant now) {
        auto const name =
            codecs::concat({"node ", peer.who.id.value, " at ",
                            peer.answered_at.empty() ? peer.address : peer.answered_at});
        bool const same_list = peer.first_members == text_;
        // A peer may be bound to this node's own cluster: this node lost power before its first
        // configuration was durable, and its first questions had left.
        bool const has_cluster = peer.cluster && peer.cluster != cluster_of(own);
        if ((plan_.is_automatic || plan_.waits_for_cluster) && has_cluster)
            return {encounter::gives_way,
                    {errc::ok, codecs::concat({name, " belongs to cluster ", to_text(peer.cluster),
                                               ", so this node waits to be admitted"})}};
        if (plan_.is_automatic && waits_with_data(peer))
            return {encounter::gives_way,
                    {errc::ok, name + " has restored data, so this node waits to be admitted"}};
        bool const began = peer.cluster && peer.cluster == cluster_of(peer.who.store);
        bool const goes_first =
            plan_.is_unpiloted()
                ? peer.who.id == plan_.founder()
                : !plan_.is_automatic && (began || (!peer.cluster && peer.who.store < own));
        // A caller may be anybody, and would leave this node waiting for ever. The real one answers
        // at its address, too.
        if (same_list && goes_first && peer.answered_at.empty()) {
            note_caller(peer);
            return {encounter::goes_on, {}};
        }
        if (same_list && goes_first)
            return {
                encounter::gives_way,
                {errc::ok, name + " bootstraps the same cluster, so this node waits to be added"}};
        // On a slow link, the caller can found the cluster before it has answered this node.
        if (first_caller_ && peer.cluster == cluster_of(*first_caller_))
            return {encounter::gives_way,
                    {errc::ok, name + " is in the new cluster, so this node waits to be added"}};
        if (has_cluster)
            return {
                encounter::must_end,
                {errc::wrong_cluster,
                 codecs::concat(
                     {"bootstrap: ", name, " belongs to cluster ", to_text(peer.cluster),
                      peer.answered_at.empty() ? " and lists this node as a member" : " already",
                      ", so no cluster was created; if this node lost its disk, start it in join "
                      "mode (--join or async_join), and replace the member in that cluster",
                      peer.announced.autopilot ? ", or start it with --autopilot like that node"
                                               : ""})}};
        if (!peer.cluster && !peer.first_members.empty() && !same_list && !quarrel_) {
            // If this node ended at once, the other one would wait for it for ever.
            listens_until_ = now + patience_;
            quarrel_ = {
                errc::configuration_invalid,
                codecs::concat(
                    {"bootstrap: ", name, " is bootstrapping with the members [",
                     peer.first_members, "], but this node with [", text_,
                     waits_with_data(peer)
                         ? "]; that node has restored data, so start this one like it, with "
                           "--autopilot --found"
                     : plan_.is_automatic || peer.announced.autopilot
                         ? "]; give all servers the same list, and --autopilot to all or none"
                     : plan_.waits_for_cluster
                         ? "]; give all nodes the same call and list"
                         : "]; bootstrap only one node, and let the others join"})};
        }
        if (!peer.answered_at.empty() && plan_.find(peer.who.id)) {
            if (auto why = plan_.check_role(peer.who.id, is_witness(peer.who.store)))
                return {encounter::must_end, std::move(why)};
            count_answer(peer, now);
        }
        return {encounter::goes_on, {}};
    }

    /// Who answered there has gone, and another store may come back.
    void lose(node_id id) { met_.erase(id); }

    /// The first members that have not answered at their addresses yet.
    places_text missing(node_id self) const {
        places_text out;
        for (auto const& m : plan_.members)
            if (m.id != self && !met_.contains(m.id)) out.add(m.id, m.address);
        return out;
    }

    /// The first configuration, once the store of every first member is known; nothing before that.
    [[gnu::cold]] std::optional<membership::configuration<Quorum>> first_configuration(
        member_id self, std::string const& own_address, instant now,
        announced_addresses const& announced = {}) const {
        if (now < listens_until_ || quarrel_) return std::nullopt;
        if (plan_.is_unpiloted() && self.id != plan_.founder()) return std::nullopt;
        membership::electorate<Quorum> e{plan_.quorum, {}};
        e.members.reserve(plan_.members.size());
        auto level = level_most_;  // that all know; 0 if a transport does not report one
        for (auto const& m : plan_.members) {
            bool const own = m.id == self.id;
            auto const met = met_.find(m.id);
            if (!own && met == met_.end()) return std::nullopt;
            if (!own && plan_.is_automatic && !is_confirmed(met->second)) return std::nullopt;
            if (!own && plan_.is_unpiloted() && met->second.answers < 2) return std::nullopt;
            auto const& zone = !m.zone.empty() ? m.zone : own ? announced.zone : met->second.zone;
            if (m.spare || !zone.empty()) e.placements.push_back({m.id, zone, m.spare});
            if (!own && !m.witness) level = levels::common(level, met->second.level_most);
            else if (!own) level &= met->second.level_most | ~membership::rule_level<Quorum>;
            e.members.push_back({{m.id, own ? self.store : met->second.store},
                                 own ? own_address : m.address,
                                 {},
                                 m.priority});
        }
        if (level == 0) e.placements.clear();
        else if (e.has_placements() || announced.autopilot) level |= levels::with_zones;
        if (plan_.rule)
            driver::found_by_rule(plan_.rule, e, e.is_voter(self) ? self.id : plan_.founder());
        membership::configuration<Quorum> c{std::move(e), std::nullopt};
        if (level != 0) c.era = {cluster_of(self.store), level};
        membership::number_members(c);
        return c;
    }

private:
    static constexpr duration ask_pause = std::chrono::milliseconds{300};

    struct first_peer {
        incarnation store;
        std::uint32_t level_most = 0;
        std::string zone{};
        int answers = 0;  ///< since `met_last_`
        instant answered_at{};
        instant ask_at{};  ///< see `ask_again`
    };

    bool may_ask(node_id id) const {
        return plan_.is_unpiloted() && std::ranges::count(asked_, id) == 0;
    }

    void note_caller(peer_identity const& peer) {
        if (!peer.cluster && (!first_caller_ || peer.who.store < *first_caller_))
            first_caller_ = peer.who.store;
    }
    [[gnu::cold]] void count_answer(peer_identity const& peer, instant now) {
        auto& met = met_[peer.who.id];
        int const answers = met.store == peer.who.store ? met.answers + 1 : 0;
        if (answers == 0) {
            met_last_ = now;
            for (auto& [id, other] : met_) {
                other.answers = 0;
                other.ask_at = now;
            }
        }
        auto const& zone = peer.announced.zone;
        met = {peer.who.store, peer.level_most, membership::is_valid_zone(zone) ? zone : "",
               std::min(answers, 2), now};
        met.ask_at = answers < 2 ? now : now + ask_pause;
    }
    /// Its second answer is to a question that was asked after `met_last_`. If that holds for all
    /// listed servers, they were all empty at that one moment (rule: one-command-one-cluster).
    bool is_confirmed(first_peer const& p) const {
        return p.answers == 2 && met_last_ + patience_ <= p.answered_at;
    }

    bootstrap_plan<Quorum> plan_;
    std::string text_;
    std::uint32_t level_most_ = 0;
    std::map<node_id, first_peer> met_;
    std::vector<node_id> asked_;  ///< the members whose answers `ask_again` awaits
    instant met_last_{};          ///< when the newest store in `met_` first answered
    duration patience_{};
    instant listens_until_{};
    failure quarrel_;
    /// The smallest store without a cluster that has called with the same list, and goes first.
    std::optional<incarnation> first_caller_;
};

}  // namespace quorate::inline v1::driver

#endif
