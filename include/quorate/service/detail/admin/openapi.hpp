// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_OPENAPI_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_OPENAPI_HPP

#include <cstddef>
#include <initializer_list>
#include <quorate/service/detail/admin/message_json.hpp>
#include <quorate/service/detail/admin/routes.hpp>
#include <quorate/service/detail/json/schema.hpp>
#include <string>
#include <string_view>

namespace quorate::inline v1::service {

/// Describes the operators' routes of a node or a host in OpenAPI 3.1. Pure.
class admin_openapi {
public:
    /// `needs_token`: the port has an access file.
    [[gnu::cold]] static std::string text(route_list const& routes, bool needs_token) {
        admin_openapi api;
        auto& out = api.out_;
        out.begin_object().field("openapi", "3.1.0").key("info").begin_object();
        out.field("title", "quorate admin API").field("version", "1").end_object();
        if (needs_token) out.key("security").literal(R"([{"bearer":[]}])");
        out.key("paths").begin_object();
        for (auto const& set : routes.sets)
            for (auto const& row : set.rows)
                if (!set.judge && !row.id.empty() && routes.lists(set, row))
                    api.write_route(routes.layout.path_of(row), row);
        out.end_object().key("components").begin_object();
        out.key("securitySchemes").literal(R"({"bearer":{"type":"http","scheme":"bearer"}})");
        out.key("responses").begin_object();
        api.write_response(
            "failed",
            "The request was rejected, or its outcome is unknown: see `outcome` and `text`.",
            "application/json", api.describe(json_type_of<payloads::answer>));
        api.schemas_.write(out.end_object().key("schemas"));
        return out.end_object().end_object().take();
    }

private:
    static constexpr char const* failed = R"({"$ref":"#/components/responses/failed"})";

    [[gnu::cold]] void write_route(std::string const& path, route_row const& row) {
        out_.key(path).begin_object().key(row.is_post() ? "post" : "get").begin_object();
        out_.field("operationId", row.id).field("summary", row.summary);
        out_.key("parameters").begin_array();
        if (split_group_path(path)) write_parameter("group", "path", "integer");
        if (path.ends_with('}')) write_parameter("name", "path", "string");
        if (!row.is_post())
            for (auto const name : row.fields.list())
                write_parameter(name, "query",
                                row.fields.type->form == json_form::integer ? "integer" : "string");
        write_parameter(server_field, "header", "integer");
        out_.end_array();
        if (row.is_post()) {
            out_.key("requestBody").begin_object().field("required", true);
            write_content("application/json", request_schema(row.fields));
        }
        write_responses(row);
        out_.end_object().end_object();
    }
    [[gnu::cold]] void write_responses(route_row const& row) {
        bool const is_file = !row.is_post() && !row.result;
        auto const* const media = is_file ? "application/octet-stream" : "application/json";
        auto const schema = is_file         ? "{}"
                            : row.is_post() ? describe(json_type_of<payloads::answer>, row.result)
                                            : describe(*row.result);
        out_.key("responses").begin_object();
        write_response("200", "The request succeeded, or this is a dry run's result.", media,
                       schema);
        if (row.takes_range) {
            write_response("206", "The requested Range of the backup.", media, schema);
            out_.key("304").literal(R"({"description":"The backup's ETag is in If-None-Match."})");
            write_errors({409, 412, 416});
        }
        if (row.is_post()) write_errors({409, 412, 415, 422, 500});
        write_errors({400, 401, 403, 404, 405, 408, 411, 413, 421, 431, 503});
        // The status of an unknown outcome is the operator's choice.
        out_.key("default").literal(failed).end_object();
    }
    void write_errors(std::initializer_list<unsigned> statuses) {
        for (auto const status : statuses) out_.key(std::to_string(status)).literal(failed);
    }
    void write_response(char const* key, char const* description, std::string_view media,
                        std::string const& schema) {
        out_.key(key).begin_object().field("description", description);
        write_content(media, schema);
    }
    void write_parameter(std::string_view name, std::string_view in, char const* type) {
        out_.begin_object().field("name", name).field("in", in).field("required", in == "path");
        out_.key("schema").begin_object().field("type", type).end_object().end_object();
    }
    /// Also ends the object that has the content.
    void write_content(std::string_view media, std::string const& schema) {
        out_.key("content").begin_object().key(media).begin_object().key("schema").literal(schema);
        out_.end_object().end_object().end_object();
    }

    [[gnu::cold]] std::string request_schema(request_fields const& fields) {
        auto const& type = *fields.type;
        auto const names = fields.list();
        json_writer out;
        out.begin_object().field("type", "object").key("properties").begin_object();
        for (std::size_t k = 0; k < names.size(); ++k)
            for (std::size_t i = 0; i < type.names.size(); ++i) {
                if (type.names[i] != names[k]) continue;
                auto const& part = k < fields.required ? *type.parts[i]->parts[0] : *type.parts[i];
                out.key(type.names[i]).literal(schemas_.schema(part, json_schema_for::input));
            }
        out.end_object().key("required").begin_array();
        for (std::size_t k = 0; k < fields.required; ++k) out.value(names[k]);
        return out.end_array().field("additionalProperties", false).end_object().take_value();
    }

    /// The schema of a response. Unlike that of `to_json`, it allows absent optional fields, and
    /// the further fields of later releases. `result` is the type of one more, optional field.
    // NOLINTNEXTLINE(misc-no-recursion): the type bounds the depth
    [[gnu::cold]] std::string describe(json_type const& type, json_type const* result = nullptr) {
        if (type.form == json_form::text) return R"({"type":"string"})";
        if (type.form == json_form::list)
            return R"({"type":"array","items":)" + describe(*type.parts[0]) + "}";
        if (type.form == json_form::optional)
            return R"({"anyOf":[{"type":"null"},)" + describe(*type.parts[0]) + "]}";
        if (type.form != json_form::object) return schemas_.schema(type, json_schema_for::output);
        json_writer out;
        out.begin_object().field("type", "object").key("properties").begin_object();
        for (std::size_t i = 0; i < type.names.size(); ++i)
            out.key(type.names[i]).literal(describe(*type.parts[i]));
        if (result) out.key("result").literal(describe(*result));
        out.end_object().key("required").begin_array();
        for (std::size_t i = 0; i < type.names.size(); ++i)
            if (type.parts[i]->form != json_form::optional) out.value(type.names[i]);
        auto name = std::string{type.name};
        if (result) name.append("_with_").append(result->name);
        return schemas_.add(name, out.end_array().end_object().take_value());
    }

    json_writer out_;
    json_components schemas_{"#/components/schemas/"};
};

}  // namespace quorate::inline v1::service

#endif
