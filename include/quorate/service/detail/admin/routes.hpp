// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_ROUTES_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_ROUTES_HPP

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/service/detail/admin/group_path.hpp>
#include <quorate/service/detail/admin/message_json.hpp>
#include <quorate/service/detail/http/guard.hpp>
#include <quorate/service/detail/http/message.hpp>
#include <quorate/service/detail/http/route_match.hpp>
#include <quorate/service/detail/port/right.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// A port is a list of route sets, and each set is a table of rows. Matching, rights, the errors
/// 404 and 405, OpenAPI and doc/reference/routes.md all follow from those rows. Pure.
namespace quorate::inline v1::service {

enum class route_scope : std::uint8_t {
    port,         ///< the path is absolute
    node,         ///< the path follows /v1/groups/ID/, or `route_layout::node_prefix`
    single_node,  ///< the same, for requests that a host refuses
    group,        ///< the path follows /v1/groups/ID/
};

enum class route_method : std::uint8_t {
    get,  ///< also HEAD
    post,
    probe,    ///< GET, HEAD and OPTIONS
    upgrade,  ///< only GET
    any,      ///< GET, HEAD and POST, for a route that only explains its absence
};

/// The fields of a POST's body, or the parameters in the query of a GET.
struct request_fields {
    std::string_view names{};  ///< separated by commas
    std::size_t required = 0;  ///< how many of the first names must be given
    /// The struct that has the fields, or the type of each parameter.
    json_type const* type = &json_type_of<payloads::request>;
    std::string_view shared_names{};  ///< more optional fields, which similar routes have too

    std::vector<std::string_view> list() const {
        std::vector<std::string_view> all;
        for (auto const text : {names, shared_names})
            for (auto const name : split_list(text))
                if (!name.empty()) all.push_back(name);
        return all;
    }
};

struct route_call;

struct route_row {
    route_scope scope = route_scope::port;
    route_method method = route_method::get;
    std::string_view path;  ///< a final "/{name}" matches any rest, or none
    right needs = right::admin;
    void (*run)(route_call const&) = nullptr;
    std::string_view summary;
    std::string_view id{};              ///< in OpenAPI, which omits a route that has none
    json_type const* result = nullptr;  ///< null for a file, and for a POST without a result
    request_fields fields{};
    std::uint8_t verb = 0;  ///< an enumerator, for a handler that several rows share
    std::optional<std::size_t> body_bytes_max{};  ///< in place of the port's limit
    bool takes_range = false;

    bool is_post() const { return method == route_method::post; }
};

/// The functions are optional. They get `object`, and run on the port's strand.
struct route_set {
    using hook = void (*)(void*);

    std::span<route_row const> rows;
    std::shared_ptr<void> object{};  ///< what the handlers share
    hook start = nullptr;
    hook drain = nullptr;   ///< at a planned stop; the set then gets no more requests
    hook finish = nullptr;  ///< answers the requests that would wait without a limit
    hook close = nullptr;
    /// Replaces the rules for operators' requests. Such a set has its own OpenAPI document.
    http_verdict (*judge)(void*, route_match const&, http_head const&, http_client const&,
                          http_policy const&) = nullptr;
    bool (*lacks)(void*, route_row const&) = nullptr;  ///< such a row is not listed
};

/// Where a port has the routes of nodes, and how it describes them. The defaults suit one node.
struct route_layout {
    std::string_view node_prefix = "/v1/";
    route_scope unlisted = route_scope::group;
    std::string_view description =
        "A replicated state machine; every member of the cluster serves these routes.";
    std::string_view not_found = "Rejected: this server has no such route. Check the path.";
    std::string_view redirect{};  ///< empty if the port never sends status 307

    std::string path_of(route_row const& row) const {
        return codecs::concat({row.scope == route_scope::port ? "" : node_prefix, row.path});
    }
};

/// HAProxy probes with the options of "/" unless it is configured otherwise.
inline std::string_view routed_path(http_head const& head) {
    std::string_view const path = head.path;
    return (path == "/" || path == "*") && head.method == "OPTIONS" ? "/ready" : path;
}

/// The rest that the pattern's "{name}" stands for. Nothing if the path does not match.
inline std::optional<std::string_view> match_path(std::string_view pattern, std::string_view path) {
    constexpr std::string_view name = "/{name}";
    bool const has_name = pattern.ends_with(name);
    if (has_name) pattern.remove_suffix(name.size());
    if (!path.starts_with(pattern)) return std::nullopt;
    path.remove_prefix(pattern.size());
    if (path.empty()) return path;
    return has_name && path.starts_with('/') ? std::optional{path.substr(1)} : std::nullopt;
}

/// A GET must change nothing, since any web page can cause one (rule: browsers-only-read).
inline std::optional<http_response> refuse_method(route_row const& row, http_head const& head) {
    bool is_allowed = head.is_get();
    char const* allowed = "GET, HEAD";
    switch (row.method) {
        case route_method::get: break;
        case route_method::probe: is_allowed = is_allowed || head.method == "OPTIONS"; break;
        case route_method::any: is_allowed = is_allowed || head.method == "POST"; break;
        case route_method::post:
        case route_method::upgrade:
            allowed = row.is_post() ? "POST" : "GET";
            is_allowed = head.method == allowed;
    }
    if (is_allowed) return std::nullopt;
    return rejection(405,
                     {errc::request_invalid, codecs::concat({head.path, " takes only ", allowed})},
                     codecs::concat({"Allow: ", allowed, "\r\n"}));
}

struct route_list {
    route_layout layout{};
    std::vector<route_set> sets{};

    /// The first row that has the path.
    route_match match(http_head const& head) const {
        auto const path = routed_path(head);
        auto const split = split_group_path(path);
        if (split && !split->group) return {.has_bad_group = true};
        bool const is_for_node = split || path.starts_with(layout.node_prefix);
        auto const below =
            split ? *split
                  : group_path{{}, path.substr(is_for_node ? layout.node_prefix.size() : 0)};
        for (auto const& set : sets)
            for (auto const& row : set.rows) {
                bool const is_absolute = row.scope == route_scope::port;
                if (row.scope == route_scope::group ? !split : !is_absolute && !is_for_node)
                    continue;
                if (auto const name = match_path(row.path, is_absolute ? path : below.rest))
                    return {&set, &row, below.group, *name};
            }
        return {};
    }

    http_verdict judge(http_head const& head, http_client const& client,
                       http_policy const& policy) const {
        auto const found = match(head);
        auto verdict = found.set && found.set->judge
                           ? found.set->judge(found.set->object.get(), found, head, client, policy)
                           : judge_for_operator(found, head, client, policy);
        verdict.match = found;
        return verdict;
    }

    bool lists(route_set const& set, route_row const& row) const {
        return row.scope != layout.unlisted && !row.summary.empty() &&
               !(set.lacks && set.lacks(set.object.get(), row));
    }
    void notify(route_set::hook route_set::*event) const {
        for (auto const& set : sets)
            if (set.*event) (set.*event)(set.object.get());
    }

private:
    http_verdict judge_for_operator(route_match const& found, http_head const& head,
                                    http_client const& client, http_policy const& policy) const {
        auto verdict =
            check_request(head, found.row ? found.row->needs : right::read, client, policy);
        if (found.row) verdict.body_bytes_max = found.row->body_bytes_max;
        if (!verdict.answer) verdict.answer = refuse(found, head);
        return verdict;
    }
    [[gnu::cold]] std::optional<http_response> refuse(route_match const& found,
                                                      http_head const& head) const {
        if (found.has_bad_group) return rejection(400, bad_group_id(head.path));
        if (!found.row)
            return bad_request(
                codecs::concat({in_quotes(head.path), " is not a route; the routes are ",
                                paths(true), ", and below ", layout.node_prefix, ": ",
                                paths(false)}),
                404);
        if (auto refusal = refuse_method(*found.row, head)) return refusal;
        if (head.method != "POST" || head.query.empty()) return std::nullopt;
        // Otherwise "?plan=true" would make the change.
        return bad_request("this route takes no query: put its fields into the body");
    }
    [[gnu::cold]] std::string paths(bool are_absolute) const {
        std::string all;
        for (auto const& set : sets)
            for (auto const& row : set.rows)
                if ((row.scope == route_scope::port) == are_absolute && lists(set, row) &&
                    !row.path.empty())
                    all.append(all.empty() ? "" : ", ").append(row.path);
        return all;
    }
};

}  // namespace quorate::inline v1::service

#endif
