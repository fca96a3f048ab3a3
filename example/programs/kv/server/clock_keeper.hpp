// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CLOCK_KEEPER_HPP
#define QUORATE_EXAMPLE_KV_CLOCK_KEEPER_HPP

#include <boost/asio/post.hpp>
#include <boost/system/error_code.hpp>
#include <cstdint>
#include <cstdlib>
#include <quorate.hpp>
#include <quorate/service/detail/process/log_line.hpp>
#include <utility>
#include <vector>
#include "../machine/server_clock.hpp"
#include "../quorum.hpp"
#include "../store.hpp"
#include "clock_watch.hpp"

namespace kv {

/// The time of the keys for this server's clients, and what the server writes into the log to know
/// it (key_clock.hpp). All of it runs on the node's executor, as the store does.
class clock_keeper {
public:
    using node_type = quorate::node<store, policies>;

    /// `clock`: that of the node's store.
    clock_keeper(node_type& node, server_clock& clock, server_log& log)
        : node_{node}, clock_{clock}, log_{log} {
        clock_.heard = [this] { boost::asio::post(node_.get_executor(), [this] { look(); }); };
    }
    clock_keeper(clock_keeper const&) = delete;
    clock_keeper& operator=(clock_keeper const&) = delete;
    ~clock_keeper() { clock_.heard = nullptr; }

    /// False for a moment after the start. No client can be served then.
    bool is_known() const { return clock_.estimate.is_known(); }
    /// In milliseconds.
    std::int64_t now() const { return clock_.estimate.now(steady_milliseconds()); }
    /// By how much that is ahead of the wall-clock time.
    std::int64_t shift() const { return clock_.estimate.shift(); }

    /// By how many seconds this machine's clock differs from the time on which the servers agree.
    std::uint64_t differs_by() const {
        auto const here = read_clocks();
        auto const ahead = here.wall - clock_.estimate.wall(here.steady);
        return static_cast<std::uint64_t>(std::abs(ahead) / 1000);
    }

    /// To be called now and then, and while a client waits for the time.
    void look() {
        auto const here = read_clocks();
        if (is_known()) warn(here);
        if (clock_.is_saved.exchange(false)) clock_.estimate.repeat();
        if (is_busy_) return;
        auto const status = node_.status();
        if (status.state != quorate::run_state::running || !status.leader || status.witness) return;
        std::vector<std::uint64_t> members;
        members.reserve(status.members.size());
        for (auto const& m : status.members)  // a witness never reports its clock
            if (!quorate::is_witness(m.who.store)) members.push_back(m.who.id.value);
        auto const statement = clock_.estimate.next(here, members);
        if (!statement) return;
        is_busy_ = true;
        node_.async_propose(to_command(*statement),
                            [this](boost::system::error_code ec, result const& r) {
                                is_busy_ = false;
                                if (ec) clock_.estimate.refused();
                                else clock_.learn(r.text);
                            });
    }

private:
    void warn(clock_reading here) {
        auto const wrong = watch_.look(here.wall, clock_.estimate.wall(here.steady));
        if (!wrong.empty()) log_.warn(wrong);
    }

    node_type& node_;
    server_clock& clock_;
    server_log& log_;
    clock_watch watch_;
    bool is_busy_ = false;  // a statement is on its way
};

}  // namespace kv

#endif
