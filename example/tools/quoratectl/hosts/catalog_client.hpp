// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_CATALOG_CLIENT_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_CATALOG_CLIENT_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <optional>
#include <quorate/service/detail/groups/catalog/payloads.hpp>
#include <string>
#include <thread>
#include <tuple>
#include <utility>
#include "../admin_client.hpp"
#include "../http_link.hpp"
#include "surveyor.hpp"

namespace quoratectl {

using payloads::catalog_overview;

inline bool hears_catalog_leader(seen_host const& h) {
    return !h.catalog.empty() && h.catalog != "joining" && h.catalog != "leaderless";
}

/// Asks the hosts in turn, those that hear the catalog's leader first. Nothing if none answers.
template <class Message>
std::optional<Message> read_catalog(credentials const& own, survey const& seen,
                                    std::string const& path, bool needs_leader) {
    constexpr int tries_max = 2;
    int tries = 0;
    for (bool const hears : {true, false})
        for (auto const& [id, h] : seen.hosts) {
            if (h.catalog.empty() || hears_catalog_leader(h) != hears || (needs_leader && !hears) ||
                tries_max < ++tries)
                continue;
            admin_client client{own, h.at, std::chrono::seconds{5}};
            if (auto const a = client.get(path); a.status == 200)
                return read_response<Message>(a.tokens);
        }
    return std::nullopt;
}

/// The leader's status, or else what a host remembers, which then counts as incomplete.
inline std::optional<catalog_overview> overview_of(credentials const& own, survey const& seen) {
    if (auto fresh = read_catalog<catalog_overview>(own, seen, "/v1/catalog?from=leader", true))
        return fresh;
    auto old = read_catalog<catalog_overview>(own, seen, "/v1/catalog", false);
    if (old) old->complete = false;
    return old;
}

inline std::optional<group_set> live_groups(credentials const& own, survey const& seen) {
    constexpr std::uint64_t groups_max = 1U << 25U;  // the planner visits each one
    if (seen.reports("surveying")) return std::nullopt;
    auto const m = read_catalog<payloads::catalog_groups>(own, seen, "/v1/catalog/groups", true);
    if (!m) return std::nullopt;
    auto live = m->groups.empty() ? group_set{} : group_set::parse(m->groups);
    return live && live->count() <= groups_max ? live : std::nullopt;
}

inline std::string body_of(payloads::catalog_request const& m) {
    service::json_writer out;
    return service::write_fields(out.begin_object(), m, service::omit_nulls).end_object().take();
}

struct catalog_answer {
    answer meaning;
    http_answer response{};

    bool is_done() const { return meaning.what == answer::kind::done; }
};

/// Sends requests to any host with a catalog. They are all safe to repeat, so after a failure it
/// tries the next host, for at most --wait.
class catalog_client {
public:
    /// The credentials and the surveyor must outlive this object. Precondition:
    /// `seen.has_catalog()`.
    catalog_client(options const& o, credentials const& own, surveyor& finder, survey const& seen)
        : own_{own}, finder_{finder}, wait_{o.wait} {
        choose_host(seen);
    }

    /// An empty body makes it a GET.
    catalog_answer ask(std::string const& path, std::string const& body = "",
                       bool is_change = false) {
        using enum answer::kind;
        auto const deadline = steady::now() + wait_;
        for (bool may_have_run = false;;) {
            auto a = ask_once(path, body, is_change);
            auto& what = a.meaning.what;
            may_have_run = may_have_run || what == unknown;
            if (what == done || what == refused || deadline <= steady::now()) {
                if (what != done && may_have_run)
                    what = unknown;  // (rule: no-outcome-means-unknown)
                return a;
            }
            std::this_thread::sleep_for(std::chrono::milliseconds{200});
            choose_host(finder_.look({}));
        }
    }

private:
    /// Longer than a host waits for the catalog's leader, whose error says more than a timeout.
    static constexpr std::chrono::seconds patience{25};

    catalog_answer ask_once(std::string const& path, std::string const& body, bool is_change) {
        auto& client = client_.value();
        client.set_patience(patience);
        auto a = body.empty() ? client.get(path) : client.post(path, body);
        if (body.empty() && a.status == 200) return {{answer::kind::done}, std::move(a)};
        auto meaning = answer_of(client, a, !is_change);
        if (meaning.what == answer::kind::unknown) meaning.text = client.reason(a);
        return {std::move(meaning), std::move(a)};
    }

    void choose_host(survey const& seen) {
        if (!seen.has_catalog()) return;
        auto const best = std::ranges::max_element(seen.hosts, {}, [&](auto const& each) {
            return std::tuple{hears_catalog_leader(each.second), !each.second.catalog.empty(),
                              current_ < each.first};
        });
        current_ = best->first;
        client_.emplace(own_, best->second.at, patience)
            .allow_bodies_up_to(payloads::catalog_backup_bytes_max);
    }

    credentials const& own_;
    surveyor& finder_;
    std::chrono::seconds wait_;
    node_id current_{};
    std::optional<admin_client> client_;
};

}  // namespace quoratectl

#endif
