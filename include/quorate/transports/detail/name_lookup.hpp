// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_DETAIL_NAME_LOOKUP_HPP
#define QUORATE_TRANSPORTS_DETAIL_NAME_LOOKUP_HPP

#include <atomic>
#include <boost/asio/basic_waitable_timer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/core/no_exceptions_support.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <boost/system/error_code.hpp>
#include <chrono>
#include <cstdint>
#include <mutex>
#include <optional>
#include <quorate/transports/detail/address.hpp>
#include <quorate/transports/detail/pin_module.hpp>
#include <string>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

namespace quorate::inline v1::transports {

using endpoints = std::vector<boost::asio::ip::tcp::endpoint>;

/// Looks up the names of one peer, one at a time, in a thread that ends when there is no more to
/// look up. The system's look-up may take half a minute, and nothing can end it. So it shares its
/// thread with nobody: Asio's resolver has one thread for all names of a context, and the disk's
/// executor may have one, too. And nobody waits for the thread, or a stop could take as long
/// (rule: look-ups-block-nobody).
///
/// The thread never touches the executor, whose context may have no locks or be gone. A timer
/// fetches the answer instead. Call `start` and `drop` on the executor.
///
/// `Handler` is called as handler(endpoints, std::string): with the addresses, and with why there
/// may be more of them.
template <class Executor, class Handler>
class name_lookup {
public:
    name_lookup() = default;
    name_lookup(name_lookup const&) = delete;
    name_lookup& operator=(name_lookup const&) = delete;
    ~name_lookup() {
        forget_caller();
        work_->is_starting.wait(true);  // the program may unload this code next
    }

    /// Calls the handler on the executor when the look-up has ended. One of the same name that is
    /// still under way is used; behind one of another name this one waits. The handler of an
    /// earlier call is dropped. Precondition: all calls pass equal executors.
    void start(Executor const& executor, std::vector<host_and_port> const& name, Handler handler) {
        if (!timer_) timer_.emplace(executor);
        std::lock_guard const lock{work_->guard};
        // An answer to the same name stays, or frequent calls could discard each one unfetched.
        if (work_->name != name) work_->found.reset();
        work_->name = name;
        work_->is_wanted = !work_->found;
        if (work_->is_wanted && !work_->is_running) start_thread();
        fetch_after(first_wait, ++work_->caller, std::move(handler));
    }
    /// From now on no handler is called.
    void drop() {
        forget_caller();
        timer_.reset();
    }
    bool is_running() const {
        std::lock_guard const lock{work_->guard};
        return work_->is_running;
    }

private:
    using clock = std::chrono::steady_clock;
    static constexpr std::chrono::milliseconds first_wait{1};
    static constexpr std::chrono::milliseconds longest_wait{32};

    struct answer {
        endpoints addresses;
        std::string error;
    };
    /// Shared with the thread, which may outlive everything else, the execution context too. The
    /// lock protects all members that are not atomic.
    struct work : boost::intrusive_ref_counter<work> {
        std::mutex guard;
        std::vector<host_and_port> name;  ///< of all places where the peer may be
        std::optional<answer> found;
        std::uint64_t caller = 0;  ///< a wait with another number was replaced or dropped
        bool is_wanted = false;
        bool is_running = false;
        std::atomic<bool> is_starting = false;  ///< the thread has not called `pin_module` yet

        void finish(answer result) {
            found = std::move(result);
            is_wanted = false;
        }
    };

    void forget_caller() {
        std::lock_guard const lock{work_->guard};
        ++work_->caller;
        work_->is_wanted = false;
        work_->found.reset();
    }
    /// Precondition: the lock is held.
    void start_thread() {
        BOOST_TRY {
            std::thread{[work = work_] { run(*work); }}.detach();
            work_->is_running = true;
            work_->is_starting = true;
        }
#ifndef BOOST_NO_EXCEPTIONS
        BOOST_CATCH(std::system_error const& e) { work_->finish({{}, e.what()}); }
#endif
        BOOST_CATCH_END
    }
    void fetch_after(std::chrono::milliseconds wait, std::uint64_t caller, Handler handler) {
        timer_->expires_after(wait);
        timer_->async_wait([this, work = work_, wait, caller, handler = std::move(handler)](
                               boost::system::error_code const&) mutable {
            std::unique_lock lock{work->guard};
            if (work->caller != caller) return;  // and `this` may be gone
            auto found = std::exchange(work->found, std::nullopt);
            lock.unlock();
            if (found) handler(std::move(found->addresses), std::move(found->error));
            else fetch_after(wait < longest_wait ? 2 * wait : wait, caller, std::move(handler));
        });
    }

    static void run(work& w) {
        transports::pin_module();
        std::unique_lock lock{w.guard};
        w.is_starting = false;
        w.is_starting.notify_all();
        while (w.is_wanted) {
            auto const name = w.name;
            lock.unlock();
            boost::system::error_code ec;
            auto found = look_up(name, ec);
            lock.lock();
            if (w.is_wanted && w.name == name)
                w.finish({std::move(found), ec ? ec.message() : std::string{}});
        }
        w.is_running = false;
    }
    static endpoints look_up(std::vector<host_and_port> const& name,
                             boost::system::error_code& ec) {
        boost::asio::io_context here;
        boost::asio::ip::tcp::resolver resolver{here};
        endpoints found;
        for (auto const& place : name) {
            boost::system::error_code failed;
            for (auto const& result :
                 resolver.resolve(place.host, std::to_string(place.port),
                                  boost::asio::ip::resolver_base::numeric_service, failed))
                found.push_back(result.endpoint());
            if (failed) ec = failed;
        }
        return found;
    }

    boost::intrusive_ptr<work> work_{new work};
    std::optional<
        boost::asio::basic_waitable_timer<clock, boost::asio::wait_traits<clock>, Executor>>
        timer_;
};

}  // namespace quorate::inline v1::transports

#endif
