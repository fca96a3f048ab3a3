// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_HTTP_GUARD_HPP
#define QUORATE_SERVICE_DETAIL_HTTP_GUARD_HPP

#include <algorithm>
#include <boost/asio/ip/address.hpp>
#include <boost/system/error_code.hpp>
#include <cstddef>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/http/conversation.hpp>
#include <quorate/service/detail/http/message.hpp>
#include <quorate/service/detail/port/access.hpp>
#include <quorate/service/detail/port/local_user.hpp>
#include <quorate/service/detail/port/right.hpp>
#include <quorate/service/detail/text/base64.hpp>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Decides from the head of a request whether it may be executed. Pure.
namespace quorate::inline v1::service {

/// What the connection tells about a client.
struct http_client {
    boost::asio::ip::address from{};
    std::vector<std::string> certificate_names{};  ///< of a verified certificate
    connection_ends ends{};
};

struct http_policy {
    /// Null: no request needs credentials.
    access_list const* access = nullptr;
    /// The server's names, without ports. They matter only without an access list.
    std::span<std::string const> hosts{};
    /// The origins of the web pages that may use the route.
    std::span<std::string const> origins{};
};

/// The name or address in the value of a Host header.
inline std::string_view bare_host(std::string_view host) {
    auto const port = host.rfind(':');
    if (port != std::string_view::npos && !host.ends_with(']')) host = host.substr(0, port);
    if (host.starts_with('[') && host.ends_with(']')) host = host.substr(1, host.size() - 2);
    return host;
}
inline bool is_listed_host(std::string_view host, std::span<std::string const> names) {
    host = bare_host(host);
    if (host.ends_with('.')) host.remove_suffix(1);
    return std::ranges::any_of(names, [&](auto const& name) { return same_word(host, name); });
}

/// Whether "host[:port]" names this server. A web page can point its own name at a loopback
/// address, and then counts as the same origin as the server; but its requests still carry that
/// name (rule: host-is-ours). An IP address and "localhost" cannot be taken over in this way.
inline bool is_own_host(std::string_view host, std::span<std::string const> names) {
    boost::system::error_code ec;
    boost::asio::ip::make_address(std::string{bare_host(host)}, ec);
    std::string const localhost = "localhost";
    return !ec || is_listed_host(host, {&localhost, 1}) || is_listed_host(host, names);
}

/// What shows that a proxy has forwarded the request; empty if nothing does. `aliases` are the
/// names that the operator has allowed besides the server's own.
inline std::string sign_of_proxy(http_head const& head, std::span<std::string const> aliases) {
    for (auto const& [name, value] : head.fields)
        if (same_word(name, "Forwarded") || same_word(name, "Via") ||
            same_word(name, "X-Real-IP") ||
            same_word(std::string_view{name}.substr(0, 12), "X-Forwarded-"))
            return "the header " + in_quotes(name);
    if (is_listed_host(head.field("Host"), aliases))
        return "the Host " + in_quotes(head.field("Host"));
    return head.is_http_1_0 ? "HTTP/1.0" : "";  // the default of nginx, which adds no header
}

/// The answer to an admin request at a port without credentials, unless the server's own user or
/// root has sent it directly (rule: only-the-owner-administers). A proxy may run as one of them.
inline std::optional<http_response> refuse_unless_owner(http_head const& head, local_user who,
                                                        std::span<std::string const> aliases) {
    auto why = refuse_local_user(who, "--access");
    if (auto const sign = sign_of_proxy(head, aliases); !sign.empty())
        why = "without --access, no admin request may pass a proxy, and this one has " + sign +
              ": send it to the server's loopback address, or start the server with --access";
    if (why.empty()) return std::nullopt;
    return rejection(403, {errc::access_denied, std::move(why)});
}

/// The line of the access file that the request proves, or else why there is none.
inline access_entry const* identify(http_head const& head, http_client const& client,
                                    access_list const& access, std::string& why_not) {
    auto const given = head.field("Authorization");
    if (given.empty()) {
        auto const& names = client.certificate_names;
        why_not = names.empty()
                      ? "this port needs a token: send Authorization: Bearer TOKEN"
                      : "the server's access file has no line for the certificate of " +
                            in_quotes(names.front()) + ": have one added, or send a token";
        return access.find_certificate(names);
    }
    auto const scheme = given.substr(0, given.find(' '));
    auto const secret = trimmed(given.substr(scheme.size()));
    why_not =
        "the server's access file has no such token: check the token, or have it added; a new one "
        "may take a few seconds";
    if (same_word(scheme, "Bearer")) return access.find_token(secret);
    // A browser repeats a password by itself, also for requests that other sites cause
    // (rule: browsers-only-read).
    if (!same_word(scheme, "Basic") || !head.is_get()) {
        why_not =
            "send the token as Authorization: Bearer TOKEN; Basic authentication works only for "
            "GET";
        return nullptr;
    }
    auto const pair = from_base64(secret).value_or("");
    auto const colon = pair.find(':');
    return colon == std::string::npos ? nullptr : access.find_token(pair.substr(colon + 1));
}

inline std::optional<http_response> refuse_foreign_host(http_head const& head, right needed,
                                                        std::span<std::string const> names) {
    // Load balancers probe without a Host, which no browser does.
    if (head.count("Host") == 0 && needed == right::none) return std::nullopt;
    if (head.count("Host") == 0) return bad_request("the request has no Host header: add one");
    for (auto const host : {head.field("Host"), std::string_view{head.authority}})
        if (!host.empty() && !is_own_host(host, names))
            return rejection(403, {errc::access_denied,
                                   "the server does not accept the Host " + in_quotes(host) +
                                       ": use its IP address, or start it with --host NAME or "
                                       "with an access file"});
    return std::nullopt;
}

inline bool has_json_body(http_head const& head) {
    auto const type = head.field("Content-Type");
    return same_word(trimmed(type.substr(0, type.find(';'))), "application/json");
}

/// `is_page_allowed`: the request comes from a web page of one of `policy.origins`.
inline http_verdict authorize(http_head const& head, right needed, http_client const& client,
                              http_policy const& policy, bool is_page_allowed) {
    if (!policy.access)
        if (auto refusal = refuse_foreign_host(head, needed, policy.hosts))
            return {std::move(refusal)};
    if (needed == right::none) return {};
    // A browser sends no credentials with its preflight request.
    if (is_page_allowed && head.method == "OPTIONS")
        return {http_response{.status = 204,
                              .fields = "Access-Control-Allow-Methods: GET, POST\r\n"
                                        "Access-Control-Allow-Headers: Authorization, *\r\n"
                                        "Access-Control-Max-Age: 600\r\n"}};
    // Every site can make a browser post a form or plain text. For JSON the browser would ask for
    // permission first, and it names the site in Origin (rule: browsers-only-read).
    if (!head.is_get() && head.count("Origin") != 0 && !is_page_allowed)
        return {rejection(403, {errc::access_denied,
                                "web pages of the Origin " + in_quotes(head.field("Origin")) +
                                    " may not use this route; a service's --allow-origin permits "
                                    "commands and queries, but no admin requests"})};
    http_verdict verdict{.may = right::admin};
    if (policy.access) {
        std::string why_not;
        auto const* const caller = identify(head, client, *policy.access, why_not);
        if (!caller)
            return {rejection(401, {errc::not_authenticated, why_not},
                              head.is_get() ? "WWW-Authenticate: Basic realm=\"quorate\"\r\n"
                                            : "WWW-Authenticate: Bearer realm=\"quorate\"\r\n")};
        if (caller->may < needed)
            return {rejection(403, {errc::access_denied,
                                    caller->name + " has the right " + to_string(caller->may) +
                                        ", and this request needs " + to_string(needed) +
                                        ": use a token or certificate with that right"})};
        verdict.caller = caller->name;
        verdict.may = caller->may;
    }
    if (head.method == "POST" && !has_json_body(head))
        return {bad_request(
            "a POST needs the header Content-Type: application/json; with curl, use --json", 415)};
    // The client expects a conditional write, and must not get an unconditional one.
    if (head.method == "POST" && head.count("If-Match") != 0 && head.field("If-Match") != "*")
        verdict.answer = bad_request("this route has no ETag: remove the header If-Match", 412);
    return verdict;
}

/// The verdict on a request for a route that needs this right.
inline http_verdict check_request(http_head const& head, right needed, http_client const& client,
                                  http_policy const& policy) {
    auto const origin = std::ranges::find(policy.origins, head.field("Origin"));
    bool const is_page_allowed = origin != policy.origins.end() && head.count("Origin") == 1;
    auto verdict = authorize(head, needed, client, policy, is_page_allowed);
    if (is_page_allowed)
        verdict.fields = "Access-Control-Allow-Origin: " + *origin + "\r\nVary: Origin\r\n";
    return verdict;
}

}  // namespace quorate::inline v1::service

#endif
