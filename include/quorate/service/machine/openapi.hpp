// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_MACHINE_OPENAPI_HPP
#define QUORATE_SERVICE_MACHINE_OPENAPI_HPP

#include <algorithm>
#include <array>
#include <cstdint>
#include <initializer_list>
#include <quorate/codecs/concat.hpp>
#include <quorate/service/http/options.hpp>
#include <quorate/service/json/names.hpp>
#include <quorate/service/json/options.hpp>
#include <quorate/service/json/schema.hpp>
#include <quorate/service/json/type.hpp>
#include <quorate/service/json/value_writer.hpp>
#include <quorate/service/json/writer.hpp>
#include <quorate/service/machine/operation.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Describes the routes of a service's clients (doc/http.md) in OpenAPI 3.1.
namespace quorate::inline v1::service {

/// A status that is not a success.
struct openapi_error {
    enum class scope : std::uint8_t { all, posts, credentials, operations, commands, writes };
    std::string_view status;
    scope of;
    std::string_view description;
};

inline constexpr auto openapi_errors = [] {
    using enum openapi_error::scope;
    return std::to_array<openapi_error>({
        {"400", all, "Rejected: the request is malformed. The text names the field."},
        {"401", credentials, "Rejected: the token or certificate is missing or not known."},
        {"403", all,
         "Rejected: the caller lacks the right or does not own the session, or the request has a "
         "Host or an Origin that the server does not allow."},
        {"404", posts, "Rejected: this server has no such route."},
        {"405", all, "Rejected: the route takes another method."},
        {"408", all, "Rejected: the request did not arrive in time."},
        {"409", posts,
         "Rejected: the position or session does not belong to this cluster's history, the number "
         "is out of order, or the command needs an upgrade of the cluster."},
        {"411", all, "Rejected: send either a Content-Length or Transfer-Encoding: chunked."},
        {"413", all, "Rejected: the body, or the value that it describes, is too large."},
        {"415", posts, "Rejected: send uncompressed application/json."},
        {"422", commands, "Rejected: the service considers this command invalid."},
        {"431", all, "Rejected: the header fields are too large."},
        {"500", operations, "Rejected: the program has thrown an exception."},
        {"503", posts, "Rejected for now: try again, here or at another server."},
        {"507", writes, "Rejected: a disk or host is full, until an operator makes room."},
        {"520", writes,
         "Unknown: the write may have been applied, or may be applied later. Repeat it only with "
         "the same session and number."},
    });
}();

/// Whether `Quorate-Integers` changes how a value of this type is written.
// NOLINTNEXTLINE(misc-no-recursion): the type bounds the depth
inline bool has_wide_integers(json_type const& type) {
    if (type.form == json_form::integer || type.form == json_form::enumeration)
        return is_written_as_text(type, json_integers::text);
    return type.form != json_form::uuid &&
           std::ranges::any_of(type.parts, [](auto* part) { return has_wide_integers(*part); });
}

class openapi_writer {
public:
    /// `machine` must outlive this.
    openapi_writer(machine_operations const& machine, bool needs_credentials, bool is_host,
                   unsigned unknown_status = unknown_outcome_status)
        : machine_{machine},
          needs_credentials_{needs_credentials},
          is_host_{is_host},
          unknown_status_{std::to_string(unknown_status)} {}

    /// Call it once.
    std::string write() {
        out_.begin_object().field("openapi", "3.1.0").key("info").begin_object();
        out_.field("title", machine_.name).field("version", "1");
        auto const subject =
            is_host_
                ? "Many groups of a replicated state machine; every host that has a replica of "
                  "a group serves its routes. Sessions and positions belong to one group."
                : "A replicated state machine; every member of the cluster serves these routes.";
        out_.field(
            "description",
            codecs::concat(
                {subject,
                 " A write is applied, rejected or unknown, as the field `outcome` of its answer "
                 "shows. An answer without that field, or no answer, means unknown. Only a "
                 "session prevents a write from being applied twice."}));
        out_.end_object();
        if (needs_credentials_) out_.key("security").literal(R"([{"bearer":[]}])");
        out_.key("paths").begin_object();
        for (auto const& command : machine_.commands) write_command(command);
        for (auto const& query : machine_.queries) write_query(query);
        if (machine_.has_sessions) write_session_routes();
        write_ready();
        out_.end_object();
        write_components();
        return out_.end_object().take();
    }

private:
    using enum openapi_error::scope;
    struct property {
        std::string_view name;
        std::string schema;
        bool is_required = true;
    };
    struct parameter {
        std::string_view name;
        std::string_view in;
        std::string schema;
        std::string_view description;
    };
    static constexpr std::string_view null_schema = R"({"type":"null"})";

    void write_command(machine_operation const& command) {
        begin_post(command.path("commands"), "commands", id_of("command", command),
                   "Proposes a command. Needs the right `write`, unless the state machine asks "
                   "for another.");
        out_.key("parameters").begin_array();
        if (machine_.has_sessions) {
            write_parameter(session_field(), false);
            write_parameter(
                {"Quorate-Number", "header",
                 R"({"type":"integer","minimum":1,"maximum":18446744073709551615})",
                 "Needed with Quorate-Session: 1 for the first write, and then one more "
                 "after each applied write. A repeated write has the same number, and "
                 "gets the first result."},
                false);
        }
        write_integers_field();
        out_.end_array();
        write_body(*command.input);
        write_applied(result_schema(command.output), {commands, operations, writes});
    }

    void write_query(machine_operation const& query) {
        begin_post(query.path("queries"), "queries", id_of("query", query),
                   "Reads the state, linearizably unless one of the query parameters is given. "
                   "They exclude each other. Needs the right `read`.");
        out_.key("parameters").begin_array();
        write_parameter({"at_least", "query", id_schema(),
                         "A position of an earlier answer. The server reads its own state as soon "
                         "as that is at least as new."},
                        false);
        write_parameter(
            {"within", "query", R"({"type":"integer","minimum":0,"maximum":4294967295})",
             "The answer may be this many milliseconds old."},
            false);
        write_parameter({"unlike", "query", tag_schema(),
                         "A tag of an earlier answer. The server waits until the answer has "
                         "another tag, or until the time limit of `Prefer` has passed."},
                        false);
        write_parameter({"Prefer", "header", R"({"type":"string","default":"wait=25"})",
                         "`wait=SECONDS` is the time limit of a query with `unlike`. After that "
                         "time, the answer may have the same tag."},
                        false);
        write_integers_field();
        out_.end_array();
        write_body(*query.input);
        end_post("The answer.",
                 object({{"result", result_schema(query.output)},
                         {"position", id_schema()},
                         {"tag", tag_schema()}}),
                 {operations});
    }

    void write_session_routes() {
        begin_post("sessions", "sessions", "open_session",
                   "Opens a session, in which each write is applied at most once. Needs the right "
                   "`write`.");
        write_empty_body();
        write_applied(object({{"session", id_schema()}}), {writes});
        begin_post("sessions/close", "sessions", "close_session",
                   "Closes a session. Needs the right `write`.");
        out_.key("parameters").begin_array();
        write_parameter(session_field(), true);
        out_.end_array();
        write_empty_body();
        write_applied(std::string{null_schema}, {writes});
        begin_post("sessions/limit", "sessions", "limit_sessions",
                   "Sets the maximum number of sessions. Needs the right `admin`.");
        write_body(R"({"type":"object","required":["limit"],"additionalProperties":false,)"
                   R"("properties":{"limit":{"type":"integer","minimum":1,"maximum":1048576}}})");
        write_applied(std::string{null_schema}, {writes});
    }

    void write_ready() {
        out_.key("/ready").begin_object().key("get").begin_object().field("operationId", "ready");
        out_.field("description", "Reports whether this server takes requests.");
        out_.key("security").literal("[]").key("responses").begin_object();
        write_response("200", "The server is ready.", "text/plain", R"({"type":"string"})");
        write_response("503", "The server is not ready. The text gives the reason.", "text/plain",
                       R"({"type":"string"})");
        write_errors({all});
        out_.end_object().end_object().end_object();
    }

    void write_components() {
        auto const text = R"({"type":"string"})";
        auto const error = [&](std::string_view outcome, std::string_view sessions) {
            return schemas_.add(outcome, object({{"outcome", constant(outcome)},
                                                 {"error", text},
                                                 {"text", text},
                                                 {"session", std::string{sessions}, false},
                                                 {"leader_address", text, false}}));
        };
        auto const rejected =
            error("rejected", R"({"type":"string","enum":["busy","too_early","other_command",)"
                              R"("given_up","not_owner"]})");
        auto unknown = error("unknown", R"({"type":"string","enum":["ended","passed"]})");
        if (unknown_status_ == "500")  // rejections have this status too
            unknown = codecs::concat({R"({"anyOf":[)", unknown, ",", rejected, "]}"});
        out_.key("components").begin_object().key("responses").begin_object();
        for (auto const& e : openapi_errors)
            if (applies(e))
                write_response(name_of(e), description_of(e), "application/json",
                               e.status == "520" ? unknown : rejected);
        out_.end_object();
        if (needs_credentials_)
            out_.key("securitySchemes").literal(R"({"bearer":{"type":"http","scheme":"bearer"}})");
        schemas_.write(out_.key("schemas"));
        out_.end_object();
    }

    bool applies(openapi_error const& e) const { return e.of != credentials || needs_credentials_; }
    std::string_view status_of(openapi_error const& e) const {
        return e.status == "520" ? unknown_status_ : e.status;
    }
    std::string name_of(openapi_error const& e) const {
        return codecs::concat({"status-", status_of(e) == e.status ? e.status : "unknown"});
    }
    std::string_view description_of(openapi_error const& e) const {
        return is_host_ && e.status == "404" ? "Rejected: this host has no replica of the group "
                                               "(`wrong_group`), or no such route."
                                             : e.description;
    }

    void begin_post(std::string const& path, std::string_view tag, std::string const& id,
                    std::string_view description) {
        out_.key((is_host_ ? "/v1/groups/{group}/" : "/v1/") + path).begin_object();
        if (is_host_) {
            out_.key("parameters").begin_array();
            write_parameter({"group", "path",
                             R"({"type":"integer","minimum":1,"maximum":18446744073709551614})",
                             "The number of the group."},
                            true);
            out_.end_array();
        }
        out_.key("post").begin_object().field("operationId", id);
        out_.key("tags").begin_array().value(tag).end_array().field("description", description);
    }
    void end_post(std::string_view description, std::string const& schema,
                  std::initializer_list<openapi_error::scope> errors) {
        out_.key("responses").begin_object();
        write_response("200", description, "application/json", schema);
        write_errors({all, posts});
        write_errors({credentials});
        write_errors(errors);
        out_.end_object().end_object().end_object();
    }
    void write_applied(std::string result, std::initializer_list<openapi_error::scope> errors) {
        end_post("Applied, whatever the result is.",
                 object({{"outcome", constant("applied")},
                         {"result", std::move(result)},
                         {"position", id_schema()}}),
                 errors);
    }
    void write_errors(std::initializer_list<openapi_error::scope> scopes) {
        for (auto const& e : openapi_errors) {
            if (std::ranges::count(scopes, e.of) == 0 || !applies(e)) continue;
            bool const is_replaced = e.status == "500" && e.status == unknown_status_;
            if (is_replaced && std::ranges::count(scopes, writes) != 0) continue;
            out_.key(status_of(e)).begin_object();
            out_.field("$ref", "#/components/responses/" + name_of(e));
            out_.end_object();
        }
    }
    void write_response(std::string_view key, std::string_view description, std::string_view media,
                        std::string_view schema) {
        out_.key(key).begin_object().field("description", description);
        write_content(media, schema);
        out_.end_object();
    }
    void write_content(std::string_view media, std::string_view schema) {
        out_.key("content").begin_object().key(media).begin_object().key("schema").literal(schema);
        out_.end_object().end_object();
    }
    /// An empty body counts as {}. It is still required, because clients that send no body send no
    /// Content-Type either.
    void write_body(std::string_view schema) {
        out_.key("requestBody").begin_object().field("required", true);
        write_content("application/json", schema);
        out_.end_object();
    }
    void write_body(json_type const& type) {
        write_body(schemas_.schema(type, json_schema_for::input));
    }
    void write_empty_body() { write_body(R"({"type":"object","additionalProperties":false})"); }

    void write_parameter(parameter const& p, bool is_required) {
        out_.begin_object().field("name", p.name).field("in", p.in).field("required", is_required);
        out_.field("description", p.description).key("schema").literal(p.schema).end_object();
    }
    void write_integers_field() {
        write_parameter({"Quorate-Integers", "header",
                         R"({"type":"string","enum":["numbers","text"],"default":"numbers"})",
                         "`text` writes the 64-bit integers of the result as strings, for "
                         "JavaScript."},
                        false);
    }
    static parameter session_field() {
        return {"Quorate-Session", "header", id_schema(), "A session that this caller has opened."};
    }

    std::string result_schema(json_type const* type) {
        if (!type) return std::string{null_schema};
        auto numbers = schemas_.schema(*type, json_schema_for::output);
        if (!has_wide_integers(*type)) return numbers;
        return codecs::concat({R"({"anyOf":[)", numbers, ",",
                               schemas_.schema(*type, json_schema_for::output_text_integers),
                               "]}"});
    }
    /// Further fields are allowed, so that a generated client can read a later server's answers.
    static std::string object(std::initializer_list<property> properties) {
        json_writer out;
        out.begin_object().field("type", "object").key("properties").begin_object();
        for (auto const& p : properties) out.key(p.name).literal(p.schema);
        out.end_object().key("required").begin_array();
        for (auto const& p : properties)
            if (p.is_required) out.value(p.name);
        return out.end_array().end_object().take_value();
    }
    static std::string constant(std::string_view word) {
        return codecs::concat({R"({"type":"string","enum":[")", word, R"("]})"});
    }
    static std::string tag_schema() { return R"({"type":"string","pattern":"^[0-9a-f]{16}$"})"; }
    /// A position or a session: a cluster and a number.
    static std::string id_schema() {
        return R"({"type":"string","pattern":"^[0-9a-f]{32}-(0|[1-9][0-9]{0,19})$"})";
    }

    /// "command_add". Generators make function names of these, so they are identifiers in ASCII.
    std::string id_of(std::string stem, machine_operation const& operation) {
        if (!operation.name.empty()) stem += '_';
        for (char const c : operation.name)
            stem += is_json_name_character(c) && is_identifier_character(c) ? c : '_';
        auto id = stem;
        for (int number = 2; std::ranges::count(ids_, id) != 0; ++number)
            id = codecs::concat({stem, "_", number});
        return ids_.emplace_back(std::move(id));
    }

    machine_operations const& machine_;
    bool needs_credentials_;
    bool is_host_;
    std::string unknown_status_;
    json_writer out_;
    json_components schemas_{"#/components/schemas/"};
    std::vector<std::string> ids_;
};

/// The OpenAPI 3.1 description of a service. `needs_credentials`: it has an access file. `is_host`:
/// its routes name a group. Pure.
inline std::string openapi_text(machine_operations const& machine, bool needs_credentials,
                                bool is_host = false,
                                unsigned unknown_status = unknown_outcome_status) {
    return openapi_writer{machine, needs_credentials, is_host, unknown_status}.write();
}

}  // namespace quorate::inline v1::service

#endif
