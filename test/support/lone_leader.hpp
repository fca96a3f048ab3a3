// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_LONE_LEADER_HPP
#define QUORATE_TEST_SUPPORT_LONE_LEADER_HPP

#include <cstdint>
#include <optional>
#include <quorate/core/detail/raft.hpp>
#include <quorate/quorums/majority.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

namespace quorate_test {

/// The ids 1 to `last`.
inline std::vector<quorate::node_id> ids_up_to(std::uint64_t last) {
    std::vector<quorate::node_id> ids;
    for (std::uint64_t id = 1; id <= last; ++id) ids.push_back({id});
    return ids;
}

/// A majority as a user would write it: without a `commit_index` of its own.
struct own_majority {
    static constexpr std::string_view name = "own_majority";
    static inline std::uint64_t questions = 0;  ///< calls of `is_quorum`, on all values
    quorate::majority rule;

    std::span<quorate::node_id const> members() const { return rule.members(); }
    bool is_quorum(quorate::slot_set s) const { return ++questions, rule.is_quorum(s); }
    void encode(quorate::writer& out) const { rule.encode(out); }
    static std::optional<own_majority> decode(quorate::reader& in) {
        auto const rule = quorate::majority::decode(in);
        return rule ? std::optional{own_majority{*rule}} : std::nullopt;
    }
    friend bool operator==(own_majority const&, own_majority const&) = default;
};

/// The core of node 1 as a leader. Its disk and its followers agree to everything, but the caller
/// decides when the leader gets their replies.
template <class Quorum>
class lone_leader {
public:
    /// The reply of a follower, or a finished write.
    using input = std::variant<quorate::message, quorate::core::sequence>;

    static quorate::membership::electorate<Quorum> electorate_of(Quorum const& q) {
        quorate::membership::electorate<Quorum> e{q, {}};
        for (auto const id : q.members())
            e.members.push_back({{id, {id.value, 1}}, std::to_string(id.value), {id.value}});
        return e;
    }

    explicit lone_leader(Quorum const& q) : raft{{}, first_state(q), 1, {}}, now{raft.deadline()} {
        raft.tick(now, out);
        while (raft.commit().value < 2)
            for (auto const& each : take_inputs()) give(each);
    }

    /// Ends a batch, and returns the inputs that its effects lead to.
    std::vector<input> take_inputs() {
        raft.replicate(out);
        for (auto const& load : std::exchange(out.loads, {})) {
            auto const count = static_cast<std::uint32_t>(raft.last_index() - load.first) + 1;
            if (auto m = raft.loaded(load, count, 32)) out.messages.push_back(*m);
        }
        std::vector<input> inputs;
        for (auto const& w : std::exchange(out.writes, {})) inputs.emplace_back(w.number);
        for (auto const& m : std::exchange(out.messages, {}))
            if (auto reply = reply_to(m)) inputs.emplace_back(*reply);
        return inputs;
    }
    /// Precondition: writes finish in order.
    void give(input const& i) {
        if (auto const* m = std::get_if<quorate::message>(&i))
            raft.receive(*m, no_entries_, now, out);
        else raft.durable(std::get<quorate::core::sequence>(i), now, out);
    }

    quorate::core::raft<Quorum> raft;
    quorate::instant now;
    quorate::core::effects out;

private:
    static quorate::core::start_state<Quorum> first_state(Quorum const& q) {
        quorate::membership::configuration<Quorum> const c{
            .current = electorate_of(q), .target = {}, .next_number = {q.members().size() + 1}};
        return {.self = c.current.members.front().who,
                .start = {1},
                .ballot = {{1}, {}},
                .base = {},
                .last = {1},
                .terms = {{{1}, {1}}},
                .configurations = {{{{1}, {1}}, c}}};
    }
    static std::optional<quorate::message> reply_to(quorate::message const& m) {
        using namespace quorate::messages;
        auto const reply = [&](auto body) {
            return quorate::message{m.to, m.from, m.term, m.start, body};
        };
        if (auto const* v = std::get_if<pre_vote>(&m.body))
            return reply(vote_reply{{1}, v->round, true, true});
        if (auto const* v = std::get_if<vote>(&m.body))
            return reply(vote_reply{m.term, v->round, false, true});
        if (auto const* h = std::get_if<heartbeat>(&m.body))
            return reply(heartbeat_reply{h->session, h->round, m.term, {}});
        auto const* a = std::get_if<append>(&m.body);
        if (!a) return std::nullopt;
        auto const matched = a->prev.index + a->count;
        return reply(append_reply{a->session, a->number, m.term, true, matched, {}, true});
    }

    quorate::core::received_entries<Quorum> no_entries_;
};

}  // namespace quorate_test

#endif
