// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_REQUEST_TABLE_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_REQUEST_TABLE_HPP

#include <cstdint>
#include <quorate/node/session_window.hpp>
#include <quorate/service/detail/client/call_table.hpp>
#include <quorate/service/detail/client/server_link.hpp>
#include <quorate/service/detail/client/slot_table.hpp>
#include <quorate/service/detail/client/stream_share.hpp>

namespace quorate::inline v1::service {

struct sent_request {
    client_handle client = parent_client;
    link_id link = 0;
    request_use use = request_use::write;
    bool is_doubtful = false;           ///< as `stream_share` counts it
    bool is_loose = false;              ///< no call waits for it, and it is in no client's list
    call_id call = 0;                   ///< it may have ended
    session_window::attempt attempt{};  ///< its serial is 0 outside the session
    call_lane lane = call_lane::current;
};

/// The requests in flight of all clients that share their connections, by request number. A request
/// stays until it is answered or its connection ends, even if its client has gone to another
/// server, since it counts against the stream's limit until then. Pure; not thread-safe.
class request_table : slot_table<sent_request> {
public:
    using slot_table::at;
    using slot_table::find;
    using slot_table::for_each;
    using slot_table::remove;

    /// Returns its number. The receiver of its answer removes it from the link's share.
    std::uint64_t add(slot_list& own, server_link& link, sent_request const& r) {
        auto const number = slot_table::add(own);
        at(number) = r;
        link.share().add(r.use, r.is_doubtful);
        return number;
    }
    std::uint64_t add_loose(client_handle client, server_link& link, request_use use) {
        return add(loose_, link,
                   {.client = client, .link = link.id(), .use = use, .is_loose = true});
    }
    void remove_loose(std::uint64_t number) { remove(loose_, number); }
    /// Its client no longer waits for it.
    void abandon(slot_list& own, std::uint64_t number, bool is_link_open) {
        if (!is_link_open) return remove(own, number);
        at(number).is_loose = true;
        move(own, number, loose_);
    }
    /// Removes the loose requests for which `has_ended(link)` holds.
    template <class HasEnded>
    void sweep(HasEnded has_ended) {
        for_each(loose_, [&](std::uint64_t number, sent_request const& r) {
            if (has_ended(r.link)) remove_loose(number);
        });
    }

private:
    slot_list loose_;
};

}  // namespace quorate::inline v1::service

#endif
