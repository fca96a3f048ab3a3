// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_DOWNLOAD_DESK_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_DOWNLOAD_DESK_HPP

#include <functional>
#include <memory>
#include <optional>
#include <quorate/errc.hpp>
#include <quorate/service/detail/admin/backup_desk.hpp>
#include <quorate/service/detail/admin/backup_download.hpp>
#include <quorate/service/detail/admin/desk.hpp>
#include <quorate/service/detail/admin/request_json.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::service {

/// Executes the routes of backups, for a single node or for all replicas of a host. It runs on the
/// port's strand.
class download_desk {
public:
    explicit download_desk(port_context const& port)
        : port_{port}, backups_{port.owner, port.strand} {}

    void take(route_call const& call) {
        if (node_handle node; !call.find_node(node)) return;
        payloads::request asked;
        if (auto bad = read_request(call.request.body, call.route.row->fields, asked))
            return call.respond(rejection(400, bad));
        // `backups_` is a member, and drops its callbacks when the port closes.
        auto opened = [this, caller = caller_text(call.request, call.client),
                       subject = call.subject("backup "), prefix = route_prefix(call.route.group),
                       respond = call.respond](failure const& bad, backup_pointer const& b) {
            if (!bad) log(caller, subject + b->name);
            respond(bad ? storage_rejection(bad) : backup_response(*b, prefix));
        };
        backups_.open(asked.resume.value_or(""), std::move(opened), call.group_key());
    }

    void send(route_call const& call) {
        if (node_handle node; !call.find_node(node)) return;
        std::string const name{call.route.name};
        auto const b = backups_.find(name, call.group_key());
        if (!b)
            return call.respond(rejection(
                404, {errc::store_not_found, "this server has no backup " + in_quotes(name) +
                                                 ": POST " + route_prefix(call.route.group) +
                                                 "backups takes a new one"}));
        if (!backups_.was_requested(b) && resumes_unchecked(call.request.head))
            return call.respond(
                rejection(409, {errc::request_invalid,
                                "no download of this backup has begun, so the file that this "
                                "request continues is another backup: download to a new file"}));
        auto const d = std::make_shared<download>(download{name, b->group, backup_image{b->from}});
        auto response = download_response(call.request.head, *b, d->image.size(), d->left);
        if (response.source_size == 0) return call.respond(std::move(response));
        log(caller_text(call.request, call.client),
            call.subject("download " + name + " from byte " + std::to_string(d->left.begin)));
        backups_.note_download(*b);
        d->share = b->downloads;
        // The connection drops its source when the port closes.
        response.source = [this, d](auto const& take) { read(d, take); };
        call.respond(std::move(response));
    }

    /// No function may be called afterwards.
    void close() { backups_.close(); }

private:
    struct download {
        std::string name;  ///< another request may replace the backup by an equal one
        group_id group;
        backup_image image;
        byte_range left{};
        std::shared_ptr<char> share{};  ///< of `held_backup::downloads`
    };

    void read(std::shared_ptr<download> const& d,
              std::function<void(std::optional<std::string>)> const& take) {
        auto const give = [d, take](failure const& bad, backup_chunk const& c) {
            if (bad) return take(std::nullopt);
            auto piece = d->image.first_piece(d->left, c.checksum, c.bytes);
            d->left.begin += piece.size();
            take(std::move(piece));
        };
        auto const number = d->image.chunk_at(d->left.begin);
        if (!number) return give({}, {});
        auto const held = backups_.find(d->name, d->group);
        if (!held) return take(std::nullopt);
        if (*number + 1 == held->from.id.digest.chunks) d->share.reset();
        backups_.read(held, *number, give);
    }

    void log(std::string const& caller, std::string const& line) const {
        if (!port_.logs_backup || port_.logs_backup(caller)) port_.hooks->log(line);
    }

    port_context const& port_;  ///< owns this object
    backup_desk backups_;
};

inline constexpr route_row backup_routes[] = {
    {route_scope::node, route_method::post, "backups", right::admin,
     on_object<&download_desk::take>, "Takes a backup.", "backups",
     &json_type_of<payloads::backup_result>, request_fields{"resume"}},
    {.scope = route_scope::node,
     .path = "backups/{name}",
     .needs = right::admin,
     .run = on_object<&download_desk::send>,
     .summary = "Downloads a backup, or a Range of it.",
     .id = "download_backup",
     .takes_range = true},
};

inline route_set backup_route_set(port_context const& port) {
    return {.rows = backup_routes,
            .object = std::make_shared<download_desk>(port),
            .close = object_hook<&download_desk::close>};
}

}  // namespace quorate::inline v1::service

#endif
