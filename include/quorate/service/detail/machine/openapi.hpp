// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_OPENAPI_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_OPENAPI_HPP

#include <algorithm>
#include <array>
#include <cstdint>
#include <initializer_list>
#include <quorate/detail/concat.hpp>
#include <quorate/service/detail/http/options.hpp>
#include <quorate/service/detail/json/names.hpp>
#include <quorate/service/detail/json/schema.hpp>
#include <quorate/service/detail/json/type.hpp>
#include <quorate/service/detail/json/value_writer.hpp>
#include <quorate/service/detail/json/writer.hpp>
#include <quorate/service/detail/machine/operation.hpp>
#include <quorate/service/detail/machine/routes.hpp>
#include <quorate/service/json/options.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// Describes the routes of a service's clients (doc/http.md) in OpenAPI 3.1.
namespace quorate::inline v1::service {

/// The kinds of routes. Each can fail with all statuses of those before it.
enum class openapi_route : std::uint8_t { ready, query, write, command };

/// A status that is not a success.
struct openapi_error {
    unsigned status;
    openapi_route from;            ///< the first kind of route that has it
    std::string_view description;  ///< empty if `route_layout` has it
};

inline constexpr auto openapi_errors = [] {
    using enum openapi_route;
    return std::to_array<openapi_error>({
        {307, query, {}},
        {400, ready, "Rejected: the request is malformed. Correct the field that `text` names."},
        {401, query, "Rejected: send a token or certificate that is in the server's access file."},
        {403, ready,
         "Rejected: the caller lacks the right or does not own the session, or the request has a "
         "Host or an Origin that the server does not allow. `text` says which."},
        {404, query, {}},
        {405, ready, "Rejected: use a method that the header Allow names."},
        {408, ready, "Rejected: the request did not arrive in time. Send it again."},
        {409, query,
         "Rejected: the position or session does not belong to this cluster's history, "
         "Quorate-Number is out of order, or the command needs `quoratectl upgrade`. `text` says "
         "which."},
        {411, ready, "Rejected: send either a Content-Length or Transfer-Encoding: chunked."},
        {412, query, "Rejected: this route has no ETag. Remove the header If-Match."},
        {413, ready, "Rejected: the body, or the value that it describes, is too large."},
        {415, query, "Rejected: send uncompressed application/json."},
        {421, ready, "Rejected: the header Target-Node-ID names another server than this one."},
        {422, command, "Rejected: the service considers this command invalid. Check its values."},
        {431, ready, "Rejected: the header fields are too large. Send fewer or shorter ones."},
        {500, query, "Rejected: the service has thrown an exception. Report it to its developers."},
        {503, query, "Rejected for now: try again, here or at another server."},
        {507, write, "Rejected: a disk or host is full, until an operator makes room."},
        {unknown_outcome_status, write,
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
    openapi_writer(machine_operations const& machine, bool needs_credentials,
                   route_layout const& layout, unsigned unknown_status)
        : machine_{machine},
          needs_credentials_{needs_credentials},
          layout_{layout},
          unknown_status_{unknown_status} {}

    /// Call it once.
    [[gnu::cold]] std::string write(std::span<route_row const> rows) {
        out_.begin_object().field("openapi", "3.1.0").key("info").begin_object();
        out_.field("title", machine_.name).field("version", "1");
        out_.field(
            "description",
            codecs::concat(
                {layout_.description,
                 " A write is applied, rejected or unknown, as the field `outcome` of its answer "
                 "shows. An answer without that field, or no answer, means unknown. Only a "
                 "session prevents a write from being applied twice."}));
        out_.end_object();
        if (needs_credentials_) out_.key("security").literal(R"([{"bearer":[]}])");
        out_.key("paths").begin_object();
        for (auto const& row : rows)
            if (!why_machine_lacks(row, machine_)) write_route(row);
        auto const rejected = error_schema(
            "rejected", R"({"type":"string","enum":["busy","too_early","other_command",)"
                        R"("given_up","not_owner"]})");
        write_ready(rejected);
        out_.end_object();
        write_components(rejected);
        return out_.end_object().take();
    }

private:
    struct property {
        std::string_view name;
        std::string_view schema;
        bool is_required = true;
    };
    struct parameter {
        std::string_view name;
        std::string_view in;
        std::string_view schema;
        std::string_view description;
        bool is_required = false;
    };
    struct post_route {
        openapi_route is;
        std::string path;  ///< below /v1/ or a group; its first segment is the route's tag
        std::string id;
        std::string description;
        std::span<parameter const> parameters;
        std::string body;
        std::string result;
    };

    static constexpr char const* null_schema = R"({"type":"null"})";
    static constexpr char const* text_schema = R"({"type":"string"})";
    static constexpr char const* empty_schema = R"({"type":"object","additionalProperties":false})";
    static constexpr char const* tag_schema = R"({"type":"string","pattern":"^[0-9a-f]{16}$"})";
    /// A position or a session: a cluster and a number.
    static constexpr char const* id_schema =
        R"({"type":"string","pattern":"^[0-9a-f]{32}-(0|[1-9][0-9]{0,19})$"})";

    static constexpr parameter group_number{
        "group", "path", R"({"type":"integer","minimum":1,"maximum":18446744073709551614})",
        "The number of the group.", true};
    static constexpr parameter integers_field{
        "Quorate-Integers", "header",
        R"({"type":"string","enum":["numbers","text"],"default":"numbers"})",
        "`text` writes the 64-bit integers of the result as strings, for JavaScript.", false};

    static std::string describe(route_row const& row, char const* end = ".") {
        return codecs::concat({row.summary, " Needs the right `", to_string(row.needs), "`", end});
    }
    [[gnu::cold]] void write_route(route_row const& row) {
        using kind = machine_route::kind;
        parameter const closed[] = {
            {"Quorate-Session", "header", id_schema, "The session to close.", true}};
        post_route r{openapi_route::write,
                     std::string{row.path},
                     std::string{row.id},
                     describe(row),
                     {},
                     empty_schema,
                     null_schema};
        switch (kind{row.verb}) {
            case kind::command:
                for (auto const& command : machine_.commands) write_command(row, command);
                return;
            case kind::query:
                for (auto const& query : machine_.queries) write_query(row, query);
                return;
            case kind::time: return write_time(row);
            case kind::stream:
            case kind::openapi: return;
            case kind::open_session: r.result = object({{"session", id_schema}}); break;
            case kind::close_session: r.parameters = closed; break;
            case kind::set_session_limit:
                r.body =
                    R"({"type":"object","required":["limit"],"additionalProperties":false,)"
                    R"("properties":{"limit":{"type":"integer","minimum":1,"maximum":1048576}}})";
        }
        write_post(r);
    }

    [[gnu::cold]] void write_command(route_row const& row, machine_operation const& command) {
        parameter const all[] = {
            {"Quorate-Session", "header", id_schema, "A session that this caller has opened."},
            {"Quorate-Number", "header",
             R"({"type":"integer","minimum":1,"maximum":18446744073709551615})",
             "Needed with Quorate-Session: 1 for the first write, and then one more after each "
             "applied write. A repeated write has the same number, and gets the first result."},
            integers_field};
        write_post({openapi_route::command, command.path("commands"), id_of(row, command),
                    describe(row, ", unless the state machine asks for another."),
                    std::span{all}.subspan(machine_.has_sessions ? 0 : 2),
                    schemas_.schema(*command.input, json_schema_for::input),
                    result_schema(command.output)});
    }

    [[gnu::cold]] void write_query(route_row const& row, machine_operation const& query) {
        parameter const all[] = {
            {"at_least", "query", id_schema,
             "The `position` of an earlier response. The server reads its own state as soon as "
             "that is at least as new."},
            {"within", "query", R"({"type":"integer","minimum":0,"maximum":4294967295})",
             "The answer may be this many milliseconds old."},
            {"unlike", "query", tag_schema,
             "The `tag` of an earlier response. The server waits until the answer has changed, or "
             "until the time limit of `Prefer` has passed."},
            {"Prefer", "header", R"({"type":"string","default":"wait=25"})",
             "`wait=SECONDS` is the time limit of a query with `unlike`. After that time, the "
             "answer may be unchanged."},
            integers_field};
        write_post({openapi_route::query, query.path("queries"), id_of(row, query), describe(row),
                    all, schemas_.schema(*query.input, json_schema_for::input),
                    result_schema(query.output)});
    }

    [[gnu::cold]] void write_time(route_row const& row) {
        begin_path(row.path);
        out_.key("get").begin_object().field("operationId", row.id);
        out_.field("description", describe(row));
        write_parameters({&integers_field, 1});
        out_.key("responses").begin_object();
        auto const time = any_of(R"({"type":"integer","format":"int64","minimum":0})",
                                 R"({"type":"string","pattern":"^[0-9]+$"})");
        write_response("200", "This server's estimate of the time.", "application/json",
                       object({{"result", time}, {"position", id_schema}}));
        write_errors(openapi_route::query);
        out_.end_object().end_object().end_object();
    }

    [[gnu::cold]] void write_ready(std::string_view rejected) {
        out_.key("/ready").begin_object().key("get").begin_object().field("operationId", "ready");
        out_.field("description", "Reports whether this server takes requests.");
        out_.key("security").literal("[]").key("responses").begin_object();
        write_response("200", "The server is ready.", "text/plain", text_schema);
        out_.key("503").begin_object();
        out_.field("description",
                   "The server is not ready (text), or is at a limit (JSON). The "
                   "body gives the reason.");
        out_.key("content").begin_object();
        write_media("text/plain", text_schema);
        write_media("application/json", rejected);
        out_.end_object().end_object();
        write_errors(openapi_route::ready);
        out_.end_object().end_object().end_object();
    }

    std::string error_schema(std::string_view outcome, std::string_view sessions) {
        return schemas_.add(outcome, object({{"outcome", constant(outcome)},
                                             {"error", text_schema},
                                             {"text", text_schema},
                                             {"session", sessions, false},
                                             {"leader_address", text_schema, false},
                                             {"host_id", R"({"type":"integer"})", false},
                                             {"host_address", text_schema, false}}));
    }
    [[gnu::cold]] void write_components(std::string const& rejected) {
        auto unknown = error_schema("unknown", R"({"type":"string","enum":["ended","passed"]})");
        if (unknown_status_ == 500) unknown = any_of(unknown, rejected);  // rejections have it too
        out_.key("components").begin_object().key("responses").begin_object();
        for (auto const& e : openapi_errors)
            if (applies(e))
                write_response(name_of(e), description_of(e), "application/json",
                               e.status == unknown_outcome_status ? unknown : rejected);
        out_.end_object();
        if (needs_credentials_)
            out_.key("securitySchemes").literal(R"({"bearer":{"type":"http","scheme":"bearer"}})");
        schemas_.write(out_.key("schemas"));
        out_.end_object();
    }

    bool applies(openapi_error const& e) const {
        return (e.status != 401 || needs_credentials_) && !description_of(e).empty();
    }
    unsigned status_of(openapi_error const& e) const {
        return e.status == unknown_outcome_status ? unknown_status_ : e.status;
    }
    std::string name_of(openapi_error const& e) const {
        return status_of(e) == e.status ? codecs::concat({"status-", e.status}) : "status-unknown";
    }
    std::string_view description_of(openapi_error const& e) const {
        if (e.status == 307) return layout_.redirect;
        return e.status == 404 ? layout_.not_found : e.description;
    }

    /// `path` is below /v1/ or a group.
    void begin_path(std::string_view path) {
        out_.key(codecs::concat({layout_.node_prefix, path})).begin_object();
        if (split_group_path(layout_.node_prefix)) write_parameters({&group_number, 1});
    }
    [[gnu::cold]] void write_post(post_route const& r) {
        begin_path(r.path);
        out_.key("post").begin_object().field("operationId", r.id);
        out_.key("tags").begin_array().value(r.path.substr(0, r.path.find('/'))).end_array();
        out_.field("description", r.description);
        if (!r.parameters.empty()) write_parameters(r.parameters);
        // An empty body counts as {}. It is still required, because clients that send no body send
        // no Content-Type either.
        out_.key("requestBody").begin_object().field("required", true);
        write_content("application/json", r.body);
        out_.end_object().key("responses").begin_object();
        if (r.is == openapi_route::query)
            write_response(
                "200", "The answer to the query.", "application/json",
                object({{"result", r.result}, {"position", id_schema}, {"tag", tag_schema}}));
        else
            write_response("200", "The write was applied, and `result` is what it returned.",
                           "application/json",
                           object({{"outcome", constant("applied")},
                                   {"result", r.result},
                                   {"position", id_schema}}));
        write_errors(r.is);
        out_.end_object().end_object().end_object();
    }
    void write_errors(openapi_route route) {
        for (auto const& e : openapi_errors) {
            bool const is_replaced =
                e.status == 500 && unknown_status_ == 500 && openapi_route::write <= route;
            if (route < e.from || !applies(e) || is_replaced) continue;
            out_.key(std::to_string(status_of(e))).begin_object();
            out_.field("$ref", "#/components/responses/" + name_of(e)).end_object();
        }
    }
    void write_response(std::string_view key, std::string_view description, std::string_view media,
                        std::string_view schema) {
        out_.key(key).begin_object().field("description", description);
        write_content(media, schema);
        out_.end_object();
    }
    void write_content(std::string_view media, std::string_view schema) {
        out_.key("content").begin_object();
        write_media(media, schema);
        out_.end_object();
    }
    void write_media(std::string_view media, std::string_view schema) {
        out_.key(media).begin_object().key("schema").literal(schema).end_object();
    }
    void write_parameters(std::span<parameter const> all) {
        out_.key("parameters").begin_array();
        for (auto const& p : all) {
            out_.begin_object()
                .field("name", p.name)
                .field("in", p.in)
                .field("required", p.is_required);
            out_.field("description", p.description).key("schema").literal(p.schema).end_object();
        }
        out_.end_array();
    }

    std::string result_schema(json_type const* type) {
        if (!type) return null_schema;
        auto numbers = schemas_.schema(*type, json_schema_for::output);
        if (!has_wide_integers(*type)) return numbers;
        return any_of(numbers, schemas_.schema(*type, json_schema_for::output_text_integers));
    }
    static std::string any_of(std::string_view a, std::string_view b) {
        return codecs::concat({R"({"anyOf":[)", a, ",", b, "]}"});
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

    /// "command_add". Generators make function names of these, so they are identifiers in ASCII.
    std::string id_of(route_row const& row, machine_operation const& operation) {
        std::string stem{row.id};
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
    route_layout layout_;
    unsigned unknown_status_;
    json_writer out_;
    json_components schemas_{"#/components/schemas/"};
    std::vector<std::string> ids_;
};

/// The OpenAPI 3.1 description of a service. `needs_credentials`: it has an access file. Pure.
inline std::string openapi_text(std::span<route_row const> rows, machine_operations const& machine,
                                bool needs_credentials, route_layout const& layout = {},
                                unsigned unknown_status = unknown_outcome_status) {
    return openapi_writer{machine, needs_credentials, layout, unknown_status}.write(rows);
}

}  // namespace quorate::inline v1::service

#endif
