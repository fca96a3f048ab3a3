// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_ADMIN_CLIENT_HPP
#define QUORATE_EXAMPLE_QUORATECTL_ADMIN_CLIENT_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <memory>
#include <quorate/service/detail/client/trust.hpp>
#include <quorate/service/detail/text/loopback.hpp>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "common/link.hpp"
#include "http_connection.hpp"
#include "json.hpp"
#include "planning/outcome.hpp"
#include "settings.hpp"

namespace quoratectl {

struct http_answer {
    bool was_sent = false;  ///< the server may have received the request
    unsigned status = 0;    ///< 0 if no complete answer came
    std::string body{};
    service::json_token_list tokens{};  ///< empty if the body is not JSON
    payloads::answer fields{};          ///< as far as the body has them

    service::request_outcome outcome() const { return service::outcome_of(status, fields.outcome); }
    std::string text() const { return fields.text.value_or(""); }
    bool is_denied() const { return status == 401 || status == 403; }
};

/// So many responses in a row from one server show that no load balancer leads to other servers.
inline constexpr std::size_t same_server_max = 8;

/// Sends requests to one admin port, each so that it is executed at most once. If the address is
/// pinned, a request is repeated until a load balancer passes it to that server.
class admin_client {
public:
    /// The credentials must outlive this object. `patience` is for all requests together.
    admin_client(credentials const& own, service::server_address at, steady::duration patience)
        : own_{own}, at_{std::move(at)}, deadline_{steady::now() + patience} {
        auto const named = std::ranges::find(own.learned, at_.text, &service::server_address::text);
        if (named != own.learned.end()) at_.node = named->node;  // rule: credentials-need-trust
    }

    std::string const& address() const { return at_.text; }
    void pin(node_id server) { at_.pinned = server; }
    /// From now on, a path `/v1/REST` is that of this group. Initially it is that of --group.
    void set_group(group_id group) { group_ = group; }
    void allow_bodies_up_to(std::size_t bytes) { body_bytes_max_ = bytes; }
    void set_patience(steady::duration patience) {
        deadline_ = steady::now() + patience;
        if (connection_) connection_->set_deadline(deadline_);
    }

    http_answer get(std::string const& path) { return send("GET", path, "\r\n"); }
    /// `fields` are further header fields, each with its line end.
    http_answer post(std::string const& path, std::string const& body,
                     std::string const& fields = "") {
        return send("POST", path,
                    fields + "Content-Type: application/json\r\nContent-Length: " +
                        std::to_string(body.size()) + "\r\n\r\n" + body);
    }
    /// After success, it reads only the head of the answer; `connection()` has the rest.
    http_answer download(std::string const& path, std::string const& fields) {
        return send("GET", path, fields + "\r\n", true);
    }
    /// The ID of the server that a new connection reaches; none if that fails.
    node_id probe() {
        pin({UINT64_MAX});  // no server has this ID, so each one rejects the request at little cost
        connection_.reset();
        return {send_once("GET", "/v1/status", "\r\n", false).fields.id.value_or(0)};
    }
    /// Precondition: a request was made.
    http_connection& connection() { return *connection_; }

    /// One line, which begins with the address, for an answer that is not the expected one.
    std::string complaint(http_answer const& a) const {
        if (a.status == 0 && is_lost_)
            return at_.text + " does not lead to the server with ID " +
                   std::to_string(at_.pinned.value) + " now: check that it runs and is ready";
        if (a.status == 0) return at_.text + trouble_text(connection_->why());
        if (a.status == 401 && own_.token.empty() && !own_.has_certificate)
            return at_.text + " needs a token: set QUORATE_TOKEN, or give --token-file";
        if (a.status == 401 && !service::may_send_credentials(at_, own_.trust))
            return at_.text + " needs a token, which was not sent because " +
                   (service::is_loopback(at_.text)
                        ? "this address was learned from a server and the connection has no TLS: "
                          "add the address to --at, "
                        : "the connection to another host has no TLS: ") +
                   "use --cacert, or allow it with --trust-network";
        if (auto const text = a.text(); !text.empty())
            return at_.text + " refuses: " + printable_utf8(text);
        return at_.text + " answers with HTTP status " + std::to_string(a.status) +
               ", but not as an admin port does: check the address";
    }
    /// The server's own explanation of a failure, escaped, or else the `complaint`.
    std::string reason(http_answer const& a) const {
        auto const text = a.text();
        return a.is_denied() || text.empty() ? complaint(a) : printable_utf8(text);
    }

private:
    /// `rest` is the request after the common header fields.
    http_answer send(char const* method, std::string const& path, std::string const& rest,
                     bool is_download = false) {
        constexpr int tries_max = 200;
        is_lost_ = false;
        std::string last;
        std::size_t same = 0;
        for (int tries = 1;; ++tries) {
            auto a = send_once(method, path, rest, is_download);
            bool const is_other = is_misdirected(a);
            if (!is_other && !may_succeed_elsewhere(a)) return a;
            auto const sender = a.fields.id ? std::to_string(*a.fields.id) : a.text();
            same = std::exchange(last, sender) == sender ? same + 1 : 1;
            if (same == same_server_max || tries == tries_max) {
                is_lost_ = is_other;
                return is_other ? http_answer{} : a;
            }
            connection_.reset();  // a balancer may choose a server for each connection
        }
    }
    /// Whether another server than the pinned one has rejected the request.
    bool is_misdirected(http_answer const& a) const {
        return at_.pinned && a.fields.outcome == "rejected" && a.fields.id &&
               *a.fields.id != at_.pinned.value;
    }
    /// Any host with the group will do until one is pinned.
    bool may_succeed_elsewhere(http_answer const& a) const {
        return !at_.pinned && !at_.is_learned() && a.fields.outcome == "rejected" &&
               a.fields.error == "wrong_group";
    }
    http_answer send_once(std::string const& method, std::string path, std::string const& rest,
                          bool is_download) {
        if (!(connection_ && connection_->is_reusable()) && !connect()) return {};
        if (group_ && path.starts_with("/v1/"))
            path.insert(3, "/groups/" + std::to_string(group_.value));
        auto head = method + " " + path + " HTTP/1.1\r\nHost: " + host() + "\r\n";
        if (!own_.token.empty() && service::may_send_credentials(at_, own_.trust))
            head += "Authorization: Bearer " + own_.token + "\r\n";
        if (at_.pinned)
            head += service::server_field + (": " + std::to_string(at_.pinned.value)) + "\r\n";
        http_answer a{true, connection_->request(head + rest) ? connection_->status() : 0};
        if (is_download && a.status / 100 == 2) return a;
        if (a.status == 0 || !connection_->read_rest(a.body, body_bytes_max_)) return {true};
        a.tokens = parse_body(a.body);
        a.fields = read_response<payloads::answer>(a.tokens).value_or(payloads::answer{});
        return a;
    }

    bool connect() {
        constexpr std::chrono::seconds connect_time_max{5};
        connection_ = std::make_unique<http_connection>(
            std::min(deadline_, steady::now() + connect_time_max));
        if (!connection_->connect(at_.text, own_.tls)) return false;
        connection_->set_deadline(deadline_);
        return true;
    }
    /// The address without the zone of an IPv6 host, which means nothing to the server.
    std::string host() const {
        auto const zone = at_.text.find('%');
        if (zone == std::string::npos) return at_.text;
        return at_.text.substr(0, zone) + at_.text.substr(at_.text.find(']'));
    }
    std::string trouble_text(trouble why) const {
        switch (why) {
            case trouble::unknown_name: return " has a host name that cannot be resolved";
            case trouble::refused: return " refuses the connection: nothing listens at this port";
            case trouble::unreachable: return " cannot be reached from this host";
            case trouble::silence: return " did not answer in time";
            case trouble::too_large:
                return " sent an answer that is too large: check that it is an admin port";
            case trouble::untrusted:
                return " has no TLS, or no certificate for this host name from an authority in "
                       "--cacert";
            case trouble::none:
            case trouble::closed:
            case trouble::not_http: break;
        }
        std::string const what =
            why == trouble::not_http
                ? " does not answer in HTTP: it is not an admin port"
                : " closed the connection: it has stopped, is not an admin port";
        if (why != trouble::not_http && own_.has_certificate)
            return what + ", or does not trust the authority of --cert";
        return what + (own_.trust.verifies_tls ? ", or needs a client certificate (--cert, --key)"
                                               : ", or needs TLS (--cacert)");
    }

    credentials const& own_;
    service::server_address at_;
    group_id group_ = own_.group;
    steady::time_point deadline_;
    std::size_t body_bytes_max_ = 4U << 20U;
    std::unique_ptr<http_connection> connection_;
    bool is_lost_ = false;  ///< the last request reached only other servers than the pinned one
};

/// The servers to which this address leads, ascending. The credentials must allow reading.
inline std::vector<node_id> servers_behind(credentials const& own,
                                           service::server_address const& at) {
    admin_client client{own, at, {}};
    std::set<node_id> found;
    // A balancer that others use too chooses as if at random.
    for (std::size_t repeats = 0;
         repeats < same_server_max * std::max<std::size_t>(found.size(), 1) &&
         found.size() < service::address_book::learned_max;) {
        client.set_patience(std::chrono::seconds{2});
        auto const id = client.probe();
        if (!id && found.size() < 2) break;
        repeats = id && found.insert(id).second ? 0 : repeats + 1;
    }
    return {found.begin(), found.end()};
}

}  // namespace quoratectl

#endif
