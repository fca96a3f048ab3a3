// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_DETAIL_LEADER_SUPERVISOR_HPP
#define QUORATE_NODE_DETAIL_LEADER_SUPERVISOR_HPP

#include <algorithm>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/bind_executor.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/strand.hpp>
#include <boost/core/no_exceptions_support.hpp>
#include <chrono>
#include <cstdint>
#include <exception>
#include <memory>
#include <quorate/driver/detail/calls/engine_access.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/machine/machine_state.hpp>
#include <quorate/error_category.hpp>
#include <quorate/node/office.hpp>
#include <quorate/node/status.hpp>
#include <string>
#include <utility>

namespace quorate::inline v1::service {

/// Implements `async_while_leading`. Its handlers own it, and run on its strand.
template <class Node, class Work>
class leader_supervisor : public std::enable_shared_from_this<leader_supervisor<Node, Work>> {
    using clock = std::chrono::steady_clock;
    using strand = boost::asio::strand<typename Node::executor_type>;
    static constexpr clock::duration pause_min = std::chrono::milliseconds{100};
    static constexpr clock::duration pause_max = std::chrono::seconds{5};

public:
    leader_supervisor(Node& node, Work work, driver::operation_ptr<error_code> stopped)
        : node_{node},
          work_{std::move(work)},
          stopped_{std::move(stopped)},
          strand_{boost::asio::make_strand(node.get_executor())},
          timer_{strand_} {}

    void await_leadership() {
        node_.async_lead(boost::asio::bind_executor(
            strand_, [self = this->shared_from_this()](error_code ec, office const& o) {
                self->on_leadership(ec, o);
            }));
    }

private:
    void on_leadership(error_code const& ec, office const& o) {
        if (ec == errc::not_running) return driver::complete(stopped_, error_code{});
        if (ec) return retry_wait(ec);
        office_ = o;
        is_leading_ = true;
        pause_ = pause_min;
        node_.async_wait(until::over(o), boost::asio::bind_executor(
                                             strand_, [self = this->shared_from_this()](
                                                          error_code why, node_status const&) {
                                                 self->on_leadership_ended(why);
                                             }));
        start_run();
    }
    /// After an error, nothing would report the end of the leadership, so the run must end too.
    void on_leadership_ended(error_code const& ec) {
        is_leading_ = false;
        wait_error_ = ec == errc::not_running ? error_code{} : ec;
        if (stage_ == stage::running) cancel_.emit(boost::asio::cancellation_type::terminal);
        else if (stage_ == stage::pausing) timer_.cancel();
        else await_next_leadership();
    }
    /// Precondition: the leadership and its last run have both ended.
    void await_next_leadership() {
        if (wait_error_) retry_wait(wait_error_);
        else await_leadership();
    }
    void retry_wait(error_code const& why) {
        warn("while_leading cannot wait for the node, and will try again: " + message_of(why));
        timer_.expires_after(pause_min);
        timer_.async_wait(
            [self = this->shared_from_this()](error_code) { self->await_leadership(); });
    }

    void start_run() {
        stage_ = stage::running;
        started_at_ = clock::now();
        // The handler has no executor of its own. Boost 1.81 would otherwise dispatch the
        // cancellation to an object that may be gone by then.
        boost::asio::co_spawn(
            strand_, [this] { return work_(node_, std::as_const(office_)); },
            boost::asio::bind_cancellation_slot(
                cancel_.slot(), [self = this->shared_from_this()](std::exception_ptr const& e) {
                    self->on_run_ended(e);
                }));
    }
    void on_run_ended(std::exception_ptr const& thrown) {
        stage_ = stage::idle;
        if (!is_leading_) return await_next_leadership();
        // A call of the coroutine may fail before `on_leadership_ended` is called.
        if (!thrown || !node_.holds(office_)) return;
        BOOST_TRY { std::rethrow_exception(thrown); }
        BOOST_CATCH(...) {
            warn("the coroutine of while_leading threw an exception, and will be restarted: " +
                 driver::what_was_thrown());
        }
        BOOST_CATCH_END
        restart_later();
    }
    void restart_later() {
        stage_ = stage::pausing;
        if (pause_max <= clock::now() - started_at_) pause_ = pause_min;
        timer_.expires_after(std::exchange(pause_, std::min(2 * pause_, pause_max)));
        timer_.async_wait([self = this->shared_from_this()](error_code) {
            self->stage_ = stage::idle;
            if (self->is_leading_) self->start_run();
            else self->await_next_leadership();
        });
    }
    void warn(std::string text) const {
        driver::engine_access::of(node_)->ask(driver::requests::warn{std::move(text)});
    }

    enum class stage : std::uint8_t { idle, running, pausing };

    Node& node_;
    Work work_;
    driver::operation_ptr<error_code> stopped_;
    strand strand_;
    typename boost::asio::steady_timer::rebind_executor<strand>::other timer_;
    boost::asio::cancellation_signal cancel_;
    office office_;            ///< it does not change during a run
    bool is_leading_ = false;  ///< the wait for the end of `office_` is pending
    error_code wait_error_;    ///< of that wait
    stage stage_ = stage::idle;
    clock::time_point started_at_;       ///< of the last run
    clock::duration pause_ = pause_min;  ///< before the next restart
};

}  // namespace quorate::inline v1::service

#endif
