// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_KEY_SWEEPER_HPP
#define QUORATE_EXAMPLE_KV_KEY_SWEEPER_HPP

#include <utility>
#include "../machine/operations.hpp"
#include "../store.hpp"
#include "backend.hpp"

namespace kv {

/// Brings back the memory of keys that have ended or were flushed: the leader proposes to drop
/// them, some at a time, so that no command waits long. It also keeps the clock of the keys going,
/// and notes their time for monitors.
class key_sweeper {
public:
    explicit key_sweeper(backend& b) : node_{b.node}, clock_{b.clock}, numbers_{b.numbers} {}

    /// To be called now and then.
    void look() {
        clock_.look();
        if (!clock_.is_known()) return;
        auto const now = clock_.now();
        numbers_.time_of_keys = (now - clock_.shift()) / 1000;
        numbers_.clock_differs = clock_.differs_by();
        if (is_busy_ || !is_in_office()) return;
        is_busy_ = true;
        // The machine runs in the thread of the connections (server.hpp).
        auto question = [now](store const& s) { return s.keys().can_free(now); };
        node_.async_read(std::move(question), [this](boost::system::error_code ec, bool can_free) {
            is_busy_ = false;
            if (!ec && can_free) drop();
        });
    }

private:
    /// Only the leader sweeps, and not before it has applied what others have swept.
    bool is_in_office() {
        if (node_.holds(office_)) return true;
        if (std::exchange(waits_, true)) return false;
        node_.async_lead([this](boost::system::error_code ec, quorate::office o) {
            waits_ = false;
            if (!ec) office_ = o;
        });
        return false;
    }
    void drop() {
        is_busy_ = true;
        log_command c = timed{clock_.now(), drop_ended{}};
        node_.async_propose(std::move(c), [this](boost::system::error_code ec, result const&) {
            is_busy_ = false;
            if (!ec) look();  // there may be more
        });
    }

    kv_node& node_;
    clock_keeper& clock_;
    client_numbers& numbers_;
    quorate::office office_;
    bool waits_ = false;  ///< for the next one
    bool is_busy_ = false;
};

}  // namespace kv

#endif
