// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_BACKUP_STEPS_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_BACKUP_STEPS_HPP

#include <boost/asio/cancellation_type.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <quorate/driver/detail/calls/initiations.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/errc.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node/status.hpp>
#include <quorate/types.hpp>
#include <tuple>
#include <utility>

namespace quorate::inline v1::driver {

/// Moves the source out of the lender, which does not know whose operation this is.
template <class Source>
struct lend_map {
    auto operator()(std::tuple<error_code, void*> in) const {
        auto const [why, given] = in;
        return std::tuple<error_code, Source>{
            why, given ? std::move(*static_cast<Source*>(given)) : Source{}};
    }
};

/// A backup, as an operation that is composed of three. The read comes first: behind it, this node
/// has applied all that was acknowledged before. So a snapshot that begins then has it, whoever
/// leads and whichever node this is (rule: backup-behind-a-read).
template <class Engine, class Machine, class Source>
struct backup_steps {
    boost::intrusive_ptr<Engine> engine;
    /// A disk that damages each snapshot ends the operation.
    int tries_left = 3;

    // Each step gives `self` away, and with it this object, so it keeps a share for its own time.
    template <class Self>
    void operator()(Self& self) {
        auto const keep = engine;
        initiate_read<Engine, Machine>{keep}(
            std::move(self), [](Machine const&) {}, {}, true);
    }
    template <class Self>
    void operator()(Self& self, error_code ec) {
        if (is_over(self, ec)) return self.complete(ec, Source{});
        ask_for_snapshot(self);
    }
    template <class Self>
    void operator()(Self& self, error_code ec, snapshot_report const& newest) {
        if (is_over(self, ec)) return self.complete(ec, Source{});
        auto const keep = engine;
        initiate_request<Engine, requests::lend, lend_map<Source>>{keep}(std::move(self),
                                                                         newest.at.index);
    }
    template <class Self>
    void operator()(Self& self, error_code ec, Source source) {
        // The node has lost this snapshot, and makes another one
        // (rule: damaged-snapshot-is-replaced).
        bool const is_lost =
            ec == errc::store_corrupt || ec == errc::store_io || ec == errc::store_not_found;
        if (!is_lost || --tries_left == 0) return self.complete(ec, std::move(source));
        if (is_over(self, ec = {})) return self.complete(ec, Source{});
        ask_for_snapshot(self);
    }

private:
    template <class Self>
    void ask_for_snapshot(Self& self) const {
        auto const keep = engine;
        initiate_request<Engine, requests::snapshot>{keep}(std::move(self));
    }
    /// A cancellation between two steps finds no operation that it could end.
    template <class Self>
    static bool is_over(Self const& self, error_code& ec) {
        if (!ec && self.cancelled() != boost::asio::cancellation_type::none) ec = errc::cancelled;
        return static_cast<bool>(ec);
    }
};

}  // namespace quorate::inline v1::driver

#endif
