// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_GROUPS_CATALOG_CATALOG_SERVICE_HPP
#define QUORATE_SERVICE_DETAIL_GROUPS_CATALOG_CATALOG_SERVICE_HPP

#include <algorithm>
#include <boost/asio/steady_timer.hpp>
#include <boost/assert.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <iterator>
#include <map>
#include <memory>
#include <quorate/cataloging/detail/locate.hpp>
#include <quorate/cataloging/detail/request.hpp>
#include <quorate/observers/catalog_metrics.hpp>
#include <quorate/service/detail/groups/catalog/page.hpp>
#include <quorate/service/detail/groups/catalog/requests.hpp>
#include <quorate/service/detail/groups/catalog/responses.hpp>
#include <quorate/service/detail/groups/routes/catalog_port.hpp>
#include <quorate/service/detail/groups/routes/group_creation.hpp>
#include <quorate/service/detail/groups/routes/group_requests.hpp>
#include <string>
#include <string_view>
#include <utility>

namespace quorate::inline v1::service {

inline void run_catalog_route(route_call const& call);

constexpr route_row catalog_get(cataloging::verb what, std::string_view path, std::string_view id,
                                right needs, std::string_view summary,
                                json_type const* result = nullptr, request_fields query = {}) {
    route_row row{route_scope::port, route_method::get, path, needs, run_catalog_route, summary};
    row.id = id;
    row.result = result;
    row.fields = {query.names, query.required, &json_type_of<std::string>};
    row.verb = static_cast<std::uint8_t>(what);
    return row;
}
constexpr route_row catalog_post(cataloging::verb what, std::string_view path, std::string_view id,
                                 request_fields body, std::string_view summary,
                                 right needs = right::admin,
                                 json_type const* result = &json_type_of<payloads::catalog_change>,
                                 std::size_t file_bytes_max = 0) {
    constexpr std::size_t lists_bytes_max = 256U << 10U;  // scattered groups make a long list
    auto row = catalog_get(what, path, id, needs, summary, result);
    row.method = route_method::post;
    row.fields = {body.names, body.required, &json_type_of<payloads::catalog_request>};
    row.body_bytes_max = std::optional{lists_bytes_max + file_bytes_max / 3 * 4};
    return row;
}

/// One row for each `cataloging::verb`.
inline constexpr route_row catalog_route_table[] = {
    catalog_get(cataloging::verb::status, "/v1/catalog", "catalog", right::read,
                "What the catalog's leader last told this host. `from=leader` asks the leader now.",
                &json_type_of<payloads::catalog_overview>, {"from"}),
    catalog_get(cataloging::verb::list, "/v1/catalog/groups", "catalog_groups", right::read,
                "Lists the live groups.", &json_type_of<payloads::catalog_groups>),
    catalog_get(cataloging::verb::backup, "/v1/catalog/backup", "catalog_backup", right::admin,
                "Downloads the catalog's records, without the data of any group."),
    catalog_post(cataloging::verb::create, "/v1/catalog/create", "catalog_create",
                 {"groups,replicas,hosts,plan", 1}, "Records that the groups are to be created."),
    catalog_post(cataloging::verb::destroy, "/v1/catalog/destroy", "catalog_destroy",
                 {"groups,force,plan", 1},
                 "Records that the groups are destroyed. Several groups need `force`."),
    catalog_post(cataloging::verb::progress, "/v1/catalog/progress", "catalog_progress",
                 {"groups", 1},
                 "Counts those of the groups that are still being created or destroyed.",
                 right::read, &json_type_of<payloads::catalog_progress>),
    catalog_post(cataloging::verb::set_replicas, "/v1/catalog/replicas", "catalog_replicas",
                 {"groups,replicas,plan", 2},
                 "Sets the groups' exact number of replicas; 0 stands for at least the default."),
    catalog_post(cataloging::verb::set_hosts, "/v1/catalog/hosts", "catalog_hosts",
                 {"hosts,state,force,plan", 2},
                 "Sets the state of hosts: active, draining or gone."),
    catalog_post(cataloging::verb::pause, "/v1/catalog/pause", "catalog_pause", {"plan", 0},
                 "Pauses all moves and repairs."),
    catalog_post(cataloging::verb::resume, "/v1/catalog/resume", "catalog_resume", {"plan", 0},
                 "Ends a pause."),
    catalog_post(
        cataloging::verb::choose_copy, "/v1/catalog/choose", "catalog_choose",
        {"groups,host,force,plan", 2},
        "Keeps that host's restored or recovered copies of the groups, and deletes all others."),
    catalog_post(cataloging::verb::adopt, "/v1/catalog/adopt", "catalog_adopt",
                 {"others,gone,plan", 0}, "Creates a catalog for hosts that have none."),
    catalog_post(cataloging::verb::rebuild, "/v1/catalog/rebuild", "catalog_rebuild",
                 {"others,gone,backup,force,plan", 0},
                 "Replaces a catalog that has lost its quorum.", right::admin,
                 &json_type_of<payloads::catalog_change>, payloads::catalog_backup_bytes_max),
    catalog_get(
        cataloging::verb::locate, "/v1/catalog/locate", "catalog_locate", right::read,
        "Finds another host that has a replica of `group`, even without a quorum of the catalog.",
        &json_type_of<payloads::group_location>, {"group", 1}),
};

inline route_row const& route_of(cataloging::verb what) {
    auto const* const row =
        std::ranges::find(catalog_route_table, static_cast<std::uint8_t>(what), &route_row::verb);
    BOOST_ASSERT(row != std::end(catalog_route_table));
    return *row;
}

/// Executes the requests of one port that concern the catalog. It runs on the port's strand.
class catalog_service : public std::enable_shared_from_this<catalog_service> {
    using verb = cataloging::verb;
    using reply = cataloging::reply;

public:
    /// Requests outlive their connections, so those do not bound them. Only changes may use the
    /// second half, so that clients cannot lock an operator out.
    static constexpr std::size_t waits_max = 4096;

    catalog_service(cataloging::catalog_handle handle, catalog_port_options port)
        : catalog_{std::move(handle)}, port_{std::move(port)} {}

    port_executor const& strand() const { return port_.strand; }

    catalog_port functions() {
        auto const end_waits = object_hook<&catalog_service::finish>;
        return {
            {.rows = catalog_route_table,
             .object = shared_from_this(),
             .finish = end_waits,
             .close = end_waits},
            [this](route_call const& call) { create(call); },
            [this](route_call const& call) { destroy(call); },
            [this](route_call const& call, bool is_for_machine) {
                return refer(call, is_for_machine);
            },
            [this] {
                return text_or_null(is_in_charge() ? to_string(catalog_.status().phase) : "");
            },
            [this](observers::exposition& out) { observers::put_catalog(out, catalog_.status()); },
            [this](host_status const& own, bool is_local) { return page(own, is_local); },
            [this](group_id g, std::function<void(bool)> const& done) { find_leader(g, done); }};
    }

    void run(route_call const& call) {
        auto const& head = call.request.head;
        auto const& route = *call.route.row;
        cataloging::request r;
        if (auto bad = read_catalog_request(route, head.query, call.request.body, r))
            return call.respond(rejection(bad.code == errc::request_too_large ? 413 : 400, bad));
        if (is_change(route)) return change(call, std::move(r));
        auto const done = [this, what = r.what, is_local = call.is_local(),
                           respond = call.respond](reply const& result) {
            respond(catalog_read_response(what, result, port_.host.status(), is_local));
        };
        if (r.what == verb::backup)
            call.port.hooks->log(call.subject(catalog_request_text(*call.route.row, r)));
        if (r.what == verb::status && head.query.empty()) done({.status = catalog_.status()});
        else submit(std::move(r), done);
    }

private:
    static bool is_change(route_row const& row) {
        return row.is_post() && row.needs == right::admin;
    }
    bool is_in_charge() const { return catalog_.status().phase != catalog_phase::none; }

    void change(route_call const& call, cataloging::request r) {
        auto done = [what = r.what, is_plan = r.plan, respond = call.respond,
                     log = log_change(call, r.plan, catalog_request_text(*call.route.row, r))](
                        reply const& result) {
            auto const a =
                result.error
                    ? catalog_refusal(result.error, !is_plan)
                    : cluster_answer{is_plan ? answer_kind::planned : answer_kind::done, errc::ok,
                                     catalog_change_text(what, is_plan, result.changed)};
            log(a);
            respond(catalog_change_response(a, result.changed));
        };
        submit(std::move(r), std::move(done));
    }

    // ---- the routes of one group. Each begins with a dry run, whose errors are certain.

    void create(route_call const& call) {
        auto const group = call.route.group;
        creation_request r;
        if (auto bad = read_creation_request(call.request.body, r))
            return call.respond(rejection(400, bad));
        cataloging::request trial{.what = verb::create,
                                  .groups = group_set::only(group).ranges(),
                                  .replicas = 1,
                                  .plan = true};
        if (r.system.empty()) trial.members = r.members;  // only the host can encode a system
        submit(std::move(trial),
               [this, group, r, done = begin_change(call, r.plan, to_text(r))](reply const& found) {
                   if (!found.error) return create_at_host(group, r, found.changed == 0, done);
                   auto a = catalog_refusal(found.error, false);
                   // Released tools take wrong_group for a replica that has moved, and keep trying.
                   if (a.error == errc::wrong_group) a.error = errc::configuration_invalid;
                   done(a);
               });
    }
    void create_at_host(group_id group, creation_request const& r, bool existed,
                        std::function<void(cluster_answer const&)> const& done) {
        auto const id = ++last_wait_;
        auto ended = [id, group, existed, done](catalog_service& self, cluster_answer& a) {
            self.waits_.erase(id);
            if (existed && a.error == errc::ok)
                a.text = creation_answer(group, {}, true, false).text;
            done(a);
        };
        await(id, port_.host.create(group, r, on_strand<cluster_answer>(*this, std::move(ended))),
              true);
    }

    void destroy(route_call const& call) {
        auto const group = call.route.group;
        removal_request asked;
        if (auto bad = read_removal_request(call.request.body, false, asked))
            return call.respond(rejection(400, bad));
        auto const log = log_change(call, asked.plan, "destroy");
        auto const done = [log, respond = call.respond](cluster_answer const& a) {
            log(a);
            respond(a.error == errc::wrong_group ? missing_group_response({a.error, a.text})
                                                 : catalog_error_response(a));
        };
        auto const groups = group_set::only(group).ranges();
        submit({.what = verb::destroy, .groups = groups, .plan = true}, [=,
                                                                         this](reply const& found) {
            auto const name = group_name(group);
            if (found.error) return done(catalog_refusal(found.error, false));
            if (found.changed == 0)
                return done({answer_kind::refused, errc::wrong_group,
                             name + " does not exist, or was destroyed already"});
            if (asked.plan)
                return done({answer_kind::planned, errc::ok,
                             "delete " + name + " and its data from all hosts\n"});
            submit({.what = verb::destroy, .groups = groups, .waits = true}, [=](reply const& r) {
                done(r.error ? catalog_refusal(r.error, true) : destruction_answer(group, {}, {}));
            });
        });
    }

    void find_leader(group_id group, std::function<void(bool)> const& done) {
        submit(cataloging::locate_request{group, port_.host.status().id}.to_request(),
               [done](reply const& found) { done(static_cast<bool>(found.host)); });
    }

    bool refer(route_call const& call, bool is_for_machine) {
        auto const group = call.route.group;
        if (hosting::group_number_max < group.value ||
            port_.host.why_missing(group).code != errc::wrong_group || !is_in_charge())
            return false;
        group_referral to{group, "", port_.has_tls};
        // An operator's request may mean something else at another host, except that for a page.
        if (is_for_machine || call.route.row->path.empty())
            to.target = redirect_target(call.request.head, port_.has_tls || port_.trusts_network);
        auto const address =
            is_for_machine ? &link_status::client_address : &link_status::admin_address;
        submit(cataloging::locate_request{group}.to_request(),
               [this, to, address, respond = call.respond,
                is_local = call.is_local()](reply const& found) mutable {
                   if (found.error)
                       return respond(answer_response(catalog_refusal(found.error, false)));
                   auto const own = port_.host.status();
                   to.asked = own.id;
                   to.is_disk_hung = own.is_disk_hung;
                   to.host = found.host;
                   to.address = visible_link(own, found.host, is_local).*address;
                   respond(referral_response(to));
               });
        return true;
    }

    http_response page(host_status const& own, bool is_local_client) const {
        return catalog_page(own, visible_part(catalog_.status(), own.address, is_local_client),
                            port_.host.name, port_.host.groups_max, port_.has_tls, port_.program);
    }

    // ---- waiting

    /// Calls `done` on the strand, unless this object is gone by then.
    void submit(cataloging::request r, std::function<void(reply const&)> done) {
        if (waits_max / (is_change(route_of(r.what)) ? 1 : 2) <= waits_.size())
            return done(
                {{errc::queue_full, "too many requests are waiting for the catalog; try again"}});
        auto const id = ++last_wait_;
        bool const needs_limit = r.waits;
        auto ended = [id, done = std::move(done)](catalog_service& self, reply const& result) {
            self.waits_.erase(id);
            done(result);
        };
        await(id, catalog_.submit(std::move(r), on_strand<reply>(*this, std::move(ended))),
              needs_limit);
    }
    /// Calls `give_up` when the timer ends in any way. After the answer, that changes nothing.
    void await(std::uint64_t id, std::function<void()> give_up, bool needs_limit) {
        auto& timer = waits_.try_emplace(id, strand()).first->second;
        if (is_finished_) return give_up();
        timer.expires_after(needs_limit ? port_.host.creation_wait : std::chrono::hours{1});
        timer.async_wait([give_up = std::move(give_up)](error_code) { give_up(); });
    }
    void finish() {
        is_finished_ = true;
        waits_.clear();
    }

    cataloging::catalog_handle catalog_;
    catalog_port_options port_;
    std::map<std::uint64_t, boost::asio::steady_timer> waits_;
    std::uint64_t last_wait_ = 0;
    bool is_finished_ = false;
};

inline void run_catalog_route(route_call const& call) { on_object<&catalog_service::run>(call); }

}  // namespace quorate::inline v1::service

#endif
