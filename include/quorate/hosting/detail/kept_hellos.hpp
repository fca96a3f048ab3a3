// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_KEPT_HELLOS_HPP
#define QUORATE_HOSTING_DETAIL_KEPT_HELLOS_HPP

#include <cassert>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/hosting/detail/link_table.hpp>
#include <quorate/transports/detail/handshake_format.hpp>
#include <quorate/types.hpp>
#include <utility>
#include <vector>

namespace quorate::inline v1::hosting {

/// The hellos and questions that have arrived for groups whose nodes are about to start. Of each
/// host it keeps the newest hello and the newest question, for as long as the link stays up.
class kept_hellos {
public:
    /// For one group. A host whose hello finds no room repeats it.
    static constexpr std::size_t hellos_max = 64;

    bool has(group_id group) const { return groups_.contains(group); }

    /// Precondition: the link with the sender is up.
    void keep(group_id group, transports::hello hello, link_table const& links) {
        auto const from = hello.sender.self.id;
        assert(links.find(from) && links.find(from)->is_up());
        auto& all = groups_[group];
        std::erase_if(all, [&](kept const& k) {
            return !k.is_current(links) ||
                   (k.from() == from && k.hello.only_asks == hello.only_asks);
        });
        if (all.size() < hellos_max) all.push_back({std::move(hello), links.find(from)->epoch});
    }
    /// That host no longer waits for a reply.
    void drop(group_id group, node_id from) {
        if (auto const at = groups_.find(group); at != groups_.end())
            std::erase_if(at->second, [from](kept const& k) { return k.from() == from; });
    }
    /// Forgets the group. Returns its hellos in the order of their arrival.
    std::vector<transports::hello> take(group_id group, link_table const& links) {
        std::vector<transports::hello> current;
        if (auto found = groups_.extract(group))
            for (kept& k : found.mapped())
                if (k.is_current(links)) current.push_back(std::move(k.hello));
        return current;
    }

private:
    struct kept {
        transports::hello hello;
        std::uint64_t epoch;  ///< of the link that it came over

        node_id from() const { return hello.sender.self.id; }
        bool is_current(link_table const& links) const {
            auto const* const l = links.find(from());
            return l && l->epoch == epoch;
        }
    };

    std::map<group_id, std::vector<kept>> groups_;
};

}  // namespace quorate::inline v1::hosting

#endif
