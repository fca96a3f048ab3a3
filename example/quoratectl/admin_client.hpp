// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_ADMIN_CLIENT_HPP
#define QUORATE_EXAMPLE_QUORATECTL_ADMIN_CLIENT_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <memory>
#include <quorate/service/client/outcome.hpp>
#include <quorate/service/client/trust.hpp>
#include <quorate/service/text/escape.hpp>
#include <string>
#include <utility>
#include "common/link.hpp"
#include "http_connection.hpp"
#include "json.hpp"
#include "settings.hpp"

namespace quoratectl {

struct http_answer {
    bool was_sent = false;  ///< the server may have received the request
    unsigned status = 0;    ///< 0 if no complete answer came
    std::string body{};
    json::value value{};  ///< null if the body is not JSON

    service::request_outcome outcome() const {
        return service::outcome_of(status, text_in(value, "outcome"));
    }
    bool is_denied() const { return status == 401 || status == 403; }
};

/// Sends requests to one admin port, each at most once.
class admin_client {
public:
    /// The credentials must outlive this object. `patience` is for all requests together.
    admin_client(credentials const& own, service::server_address at, steady::duration patience)
        : own_{own}, at_{std::move(at)}, deadline_{steady::now() + patience} {
        auto const named = std::ranges::find(own.learned, at_.text, &service::server_address::text);
        if (named != own.learned.end()) at_ = *named;  // rule: credentials-need-trust
    }

    std::string const& address() const { return at_.text; }
    /// From now on, a path `/v1/REST` is that of this group. Initially it is that of --group.
    void set_group(group_id group) { group_ = group; }
    void set_patience(steady::duration patience) {
        deadline_ = steady::now() + patience;
        if (connection_) connection_->set_deadline(deadline_);
    }

    http_answer get(std::string const& path) { return finish(begin("GET", path, "\r\n")); }
    /// `fields` are further header fields, each with its line end.
    http_answer post(std::string const& path, std::string const& body,
                     std::string const& fields = "") {
        return finish(begin("POST", path,
                            fields + "Content-Type: application/json\r\nContent-Length: " +
                                std::to_string(body.size()) + "\r\n\r\n" + body));
    }
    /// Reads only the head of the answer; `connection()` has the rest. `rest` is the request after
    /// the common header fields.
    http_answer begin(std::string const& method, std::string path, std::string const& rest) {
        if (!(connection_ && connection_->is_reusable()) && !connect()) return {};
        if (group_ && path.starts_with("/v1/"))
            path.insert(3, "/groups/" + std::to_string(group_.value));
        auto head = method + " " + path + " HTTP/1.1\r\nHost: " + host() + "\r\n";
        if (!own_.token.empty() && service::may_send_credentials(at_, own_.trust))
            head += "Authorization: Bearer " + own_.token + "\r\n";
        return {true, connection_->request(head + rest) ? connection_->status() : 0};
    }
    /// Reads the body of an answer that `begin` has returned.
    http_answer finish(http_answer a) {
        if (a.status == 0 || !connection_->read_rest(a.body, body_bytes_max)) return {a.was_sent};
        a.value = parse_body(a.body);
        return a;
    }
    /// Precondition: a request was made.
    http_connection& connection() { return *connection_; }

    /// One line, which begins with the address, for an answer that is not the expected one.
    std::string complaint(http_answer const& a) const {
        if (a.status == 0) return at_.text + trouble_text(connection_->why());
        if (a.status == 401 && own_.token.empty() && own_.tls.certificate.empty())
            return at_.text + " needs a token: set QUORATE_TOKEN, or give --token-file";
        if (a.status == 401 && !service::may_send_credentials(at_, own_.trust))
            return at_.text +
                   " needs a token, which was not sent because this address was learned from a "
                   "server and the connection has no TLS: add the address to --at, use --cacert, "
                   "or allow it with --trust-network";
        if (auto const text = text_in(a.value, "text"); !text.empty())
            return at_.text + " refuses: " + service::terminal_text(text);
        return at_.text + " answers with HTTP status " + std::to_string(a.status) +
               ", but not as an admin port does";
    }
    /// The server's own explanation of a failure, escaped, or else the `complaint`.
    std::string reason(http_answer const& a) const {
        auto const text = text_in(a.value, "text");
        return a.is_denied() || text.empty() ? complaint(a) : service::terminal_text(text);
    }

private:
    static constexpr std::size_t body_bytes_max = 4U << 20U;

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
            case trouble::refused: return " is not there: nothing listens at this port";
            case trouble::unreachable: return " cannot be reached from this host";
            case trouble::silence: return " did not answer in time";
            case trouble::too_large: return " sent an answer that is too large";
            case trouble::untrusted:
                return " has no TLS, or no certificate for this host name from an authority in "
                       "--cacert";
            case trouble::none:
            case trouble::closed:
            case trouble::not_http: break;
        }
        std::string const what = why == trouble::not_http
                                     ? " does not answer in HTTP: it is not an admin port"
                                     : " closed the connection: it has ended, is not an admin port";
        if (why != trouble::not_http && !own_.tls.certificate.empty())
            return what + ", or does not trust the authority of --cert";
        return what + (own_.trust.verifies_tls ? ", or needs a client certificate (--cert, --key)"
                                               : ", or needs TLS (--cacert)");
    }

    credentials const& own_;
    service::server_address at_;
    group_id group_ = own_.group;
    steady::time_point deadline_;
    std::unique_ptr<http_connection> connection_;
};

}  // namespace quoratectl

#endif
