// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_ADDRESS_BOOK_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_ADDRESS_BOOK_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <utility>
#include <vector>

/// Which addresses a client tries, and which servers it accepts there. Pure.
namespace quorate::inline v1::service {

/// An address that the user gave, or that a server named as that of a member.
struct server_address {
    std::string text;  ///< host:port
    node_id node{};    ///< the member that is expected there; none if the user gave the address
    node_id pinned{};  ///< the server to use, if a balancer leads to several; none for any

    bool is_learned() const { return static_cast<bool>(node); }
    friend bool operator==(server_address const&, server_address const&) = default;
};

enum class server_check : std::uint8_t {
    accepted,
    other_cluster,  ///< or, at a learned address, no cluster at all
    other_node,
};

/// The addresses of one cluster. Learned addresses are added to the given ones and never replace
/// them, because a given address may be the only one that works, as that of a tunnel is
/// (rule: given-addresses-stay). Not thread-safe.
class address_book {
public:
    /// Further addresses are ignored, so that no server can make the book grow without bound.
    /// A catalog has at most 256 hosts, and those that have left are forgotten only later.
    static constexpr std::size_t learned_max = 512;

    explicit address_book(std::span<std::string const> given) {
        for (auto const& text : given) given_.push_back({text});
    }

    /// The addresses to try first, in the user's order.
    std::vector<server_address> const& given() const { return given_; }
    /// The addresses to try next: one for each member that is not among `reached`. Those that the
    /// user gave are left out.
    std::vector<server_address> learned_except(std::span<node_id const> reached) const {
        std::vector<server_address> out;
        for (auto const& a : learned_) {
            bool const is_given = std::ranges::count(given_, a.text, &server_address::text) != 0;
            if (!is_given && std::ranges::count(reached, a.node) == 0) out.push_back(a);
        }
        return out;
    }
    /// The first cluster that a server at a given address has named; none until then.
    cluster_id cluster() const { return cluster_; }

    /// Whether the server that answers at this address may be used. At a given address it may be a
    /// new server, which belongs to no cluster yet.
    server_check check(server_address const& at, node_id node, cluster_id cluster) {
        if (!at.is_learned() && !cluster) return server_check::accepted;
        if (!at.is_learned() && !cluster_) cluster_ = cluster;
        if (!cluster || cluster != cluster_) return server_check::other_cluster;
        if (at.is_learned() && node != at.node) return server_check::other_node;
        return server_check::accepted;
    }

    /// Records the members that a server of the cluster `from` lists; other clusters are ignored.
    /// A member keeps its earlier address if the list has no valid one. If the list is the
    /// leader's, the members that it lacks are forgotten.
    void learn(cluster_id from, std::span<server_address const> members, bool is_of_leader) {
        if (!from || from != cluster_) return;
        std::erase_if(learned_, [&](server_address const& a) {
            return is_of_leader && std::ranges::count(members, a.node, &server_address::node) == 0;
        });
        for (auto const& m : members)
            if (m.is_learned() && is_dialable(m.text)) note(m);
    }
    /// Accepts only servers of this cluster from now on, and drops all learned addresses.
    void follow(cluster_id successor) {
        cluster_ = successor;
        learned_.clear();
    }
    /// Drops the learned address of this member.
    void forget(node_id node) {
        std::erase_if(learned_, [node](server_address const& a) { return a.node == node; });
    }

private:
    void note(server_address const& member) {
        auto const known = std::ranges::find(learned_, member.node, &server_address::node);
        if (known != learned_.end()) known->text = member.text;
        else if (learned_.size() < learned_max) learned_.push_back(member);
    }

    std::vector<server_address> given_;
    std::vector<server_address> learned_;
    cluster_id cluster_{};
};

}  // namespace quorate::inline v1::service

#endif
