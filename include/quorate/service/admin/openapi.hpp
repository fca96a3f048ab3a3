// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_ADMIN_OPENAPI_HPP
#define QUORATE_SERVICE_ADMIN_OPENAPI_HPP

#include <algorithm>
#include <cstddef>
#include <quorate/service/admin/group_requests.hpp>
#include <quorate/service/admin/message_json.hpp>
#include <quorate/service/admin/request_json.hpp>
#include <quorate/service/json/schema.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace quorate::inline v1::service {

/// Describes the operators' routes of a node or a host in OpenAPI 3.1. Pure.
class admin_openapi {
public:
    /// `needs_token`: the port has an access file. `write_more` adds routes below /v1/.
    static std::string text(bool is_host, bool needs_token,
                            void (*write_more)(admin_openapi&) = nullptr) {
        admin_openapi api;
        auto& out = api.out_;
        out.begin_object().field("openapi", "3.1.0").key("info").begin_object();
        out.field("title", "quorate admin API").field("version", "1").end_object();
        if (needs_token) out.key("security").literal(R"([{"bearer":[]}])");
        out.key("paths").begin_object();
        if (write_more) write_more(api);
        if (is_host) api.write_host_routes();
        api.write_node_routes();
        if (!is_host) api.write_autopilot_routes();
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

    /// `query` names an optional parameter of text.
    void get(std::string const& path, char const* id, char const* summary, json_type const& type,
             char const* query = nullptr) {
        begin(path, "get", id, summary, query);
        end("application/json", describe(type));
    }
    void get_file(std::string const& path, char const* id, char const* summary) {
        begin(path, "get", id, summary);
        end(backup_media, "{}");
    }
    void post(std::string const& path, char const* summary, request_fields const& fields,
              json_type const* result = nullptr, std::string const& id_prefix = {}) {
        begin(path, "post", id_prefix + path.substr(path.find('/') + 1), summary);
        out_.key("requestBody").begin_object().field("required", true);
        write_content("application/json", request_schema(fields));
        end("application/json", describe(json_type_of<payloads::answer>, result),
            {409, 412, 415, 422, 500});
    }

private:
    static constexpr std::string_view backup_media = "application/octet-stream";

    /// Also sets the prefix of the routes of a group.
    void write_host_routes() {
        get("status", "host_status", "The host's status.", json_type_of<payloads::host_status>);
        get("groups", "groups",
            "Lists up to 1,000 replicas of this host. To get more, pass the result's `next` as "
            "`after`.",
            json_type_of<payloads::replica_page>);
        prefix_ = "/v1/groups/{group}/";
        post("create", "Creates the group.", creation_fields());
        post("destroy", "Deletes the group on all hosts. Send it to the group's leader.",
             removal_fields(false));
        post("drop", "Deletes this host's replica.", removal_fields(true));
        post_change(cluster_verb::move);
    }
    void write_node_routes() {
        get("status", "status", "The node's status.", json_type_of<payloads::status>);
        get("members", "members", "Lists the members of the cluster or group.",
            json_type_of<payloads::member_list>);
        for (auto const verb : membership_verbs) post_change(verb);
        post("leader", "Transfers leadership to the voter `id`. Send it to the leader.",
             fields_of(cluster_verb::transfer));
        post("snapshots", "Takes a snapshot.", {}, &json_type_of<payloads::snapshot_result>);
        post("backups", "Takes a backup.", backup_fields(), &json_type_of<payloads::backup_result>);
        begin("backups/{name}", "get", "download_backup", "Downloads a backup, or a Range of it.");
        end(backup_media, "{}", {409, 412, 416});
    }
    void write_autopilot_routes() {
        get("autopilot", "autopilot",
            "What the autopilot sees, and what it will do. Send it to the leader.",
            json_type_of<payloads::autopilot>);
        for (auto const verb : autopilot_verbs) post_change(verb);
    }

    void post_change(cluster_verb verb) {
        post(verb_path(verb),
             "Changes the membership, like the quoratectl command of this name. Send it to the "
             "leader, unless `plan` asks for a dry run.",
             fields_of(verb), &json_type_of<payloads::change_result>);
    }

    void begin(std::string const& path, char const* method, std::string const& id,
               char const* summary, char const* query = nullptr) {
        out_.key(prefix_ + path).begin_object().key(method).begin_object();
        out_.field("operationId", id).field("summary", summary).key("parameters").begin_array();
        if (prefix_.ends_with("}/")) write_parameter("group", "path", "integer");
        if (path.ends_with('}')) write_parameter("name", "path", "string");
        if (path == "groups")
            for (auto const* name : {"after", "limit"}) write_parameter(name, "query", "integer");
        if (query) write_parameter(query, "query", "string");
        write_parameter(server_field, "header", "integer");
        out_.end_array();
    }
    /// `statuses` are the errors that the route has in addition to those of every route.
    void end(std::string_view media, std::string const& schema,
             std::vector<unsigned> statuses = {}) {
        out_.key("responses").begin_object();
        write_response("200", "The request succeeded, or this is a dry run's result.", media,
                       schema);
        if (std::ranges::count(statuses, 416U) != 0) {
            write_response("206", "The requested Range of the backup.", media, schema);
            out_.key("304").literal(R"({"description":"The backup's ETag is in If-None-Match."})");
        }
        constexpr auto failed = R"({"$ref":"#/components/responses/failed"})";
        statuses.insert(statuses.end(), {400, 401, 403, 404, 405, 408, 411, 413, 421, 431, 503});
        for (auto const status : statuses) out_.key(std::to_string(status)).literal(failed);
        // The status of an unknown outcome is the operator's choice.
        out_.key("default").literal(failed).end_object().end_object().end_object();
    }
    void write_response(char const* key, char const* description, std::string_view media,
                        std::string const& schema) {
        out_.key(key).begin_object().field("description", description);
        write_content(media, schema);
    }
    void write_parameter(char const* name, std::string_view in, char const* type) {
        out_.begin_object().field("name", name).field("in", in).field("required", in == "path");
        out_.key("schema").begin_object().field("type", type).end_object().end_object();
    }
    /// Also ends the object that has the content.
    void write_content(std::string_view media, std::string const& schema) {
        out_.key("content").begin_object().key(media).begin_object().key("schema").literal(schema);
        out_.end_object().end_object().end_object();
    }

    std::string request_schema(request_fields const& fields) {
        auto const& type = *fields.type;
        json_writer out;
        out.begin_object().field("type", "object").key("properties").begin_object();
        for (std::size_t k = 0; k < fields.names.size(); ++k)
            for (std::size_t i = 0; i < type.names.size(); ++i) {
                if (type.names[i] != fields.names[k]) continue;
                auto const& part = k < fields.required ? *type.parts[i]->parts[0] : *type.parts[i];
                out.key(type.names[i]).literal(schemas_.schema(part, json_schema_for::input));
            }
        out.end_object().key("required").begin_array();
        for (std::size_t k = 0; k < fields.required; ++k) out.value(fields.names[k]);
        return out.end_array().field("additionalProperties", false).end_object().take_value();
    }

    /// The schema of a response. Unlike that of `to_json`, it allows absent optional fields, and
    /// the further fields of later releases. `result` is the type of one more, optional field.
    // NOLINTNEXTLINE(misc-no-recursion): the type bounds the depth
    std::string describe(json_type const& type, json_type const* result = nullptr) {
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

    std::string prefix_ = "/v1/";
    json_writer out_;
    json_components schemas_{"#/components/schemas/"};
};

}  // namespace quorate::inline v1::service

#endif
