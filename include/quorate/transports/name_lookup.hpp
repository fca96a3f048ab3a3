// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TRANSPORTS_NAME_LOOKUP_HPP
#define QUORATE_TRANSPORTS_NAME_LOOKUP_HPP

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/core/no_exceptions_support.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <boost/smart_ptr/intrusive_ref_counter.hpp>
#include <boost/system/error_code.hpp>
#include <mutex>
#include <optional>
#include <quorate/transports/address.hpp>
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
/// `Handler` is called as handler(endpoints, std::string): with the addresses, and with why there
/// may be more of them.
template <class Executor, class Handler>
class name_lookup {
public:
    name_lookup() = default;
    name_lookup(name_lookup const&) = delete;
    name_lookup& operator=(name_lookup const&) = delete;
    ~name_lookup() { drop(); }

    /// Posts the handler to the executor when the look-up has ended. One of the same name that is
    /// still under way is used; behind one of another name this one waits. The handler of an
    /// earlier call is dropped.
    void start(Executor const& executor, std::vector<host_and_port> const& name, Handler handler) {
        std::optional<caller> mine{caller{executor, std::move(handler)}};
        std::lock_guard const lock{work_->guard};
        work_->name = name;
        work_->waits.swap(mine);
        if (work_->is_running) return;
        BOOST_TRY {
            std::thread{[work = work_] { run(*work); }}.detach();
            work_->is_running = true;
        }
#ifndef BOOST_NO_EXCEPTIONS
        BOOST_CATCH(std::system_error const& e) { tell(*work_, {}, e.what()); }
#endif
        BOOST_CATCH_END
    }
    /// From now on no handler is posted, and the executor is not touched.
    void drop() {
        std::optional<caller> dropped;  // destroyed when the lock is free
        std::lock_guard const lock{work_->guard};
        work_->waits.swap(dropped);
    }
    bool is_running() const {
        std::lock_guard const lock{work_->guard};
        return work_->is_running;
    }

private:
    struct caller {
        Executor executor;
        Handler handler;
    };
    /// Shared with the thread, which may outlive everything else, the execution context too. The
    /// lock protects all members.
    struct work : boost::intrusive_ref_counter<work> {
        std::mutex guard;
        std::vector<host_and_port> name;  ///< of all places where the peer may be
        std::optional<caller> waits;
        bool is_running = false;
    };

    static void run(work& w) {
        std::unique_lock lock{w.guard};
        while (w.waits) {
            auto const name = w.name;
            lock.unlock();
            boost::system::error_code ec;
            auto found = look_up(name, ec);
            lock.lock();
            if (w.waits && w.name == name)
                tell(w, std::move(found), ec ? ec.message() : std::string{});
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
    /// Precondition: the lock is held, and somebody waits. The lock is what lets `drop` promise
    /// that the executor is not touched afterwards.
    static void tell(work& w, endpoints found, std::string error) {
        auto c = std::move(*w.waits);
        w.waits.reset();
        boost::asio::post(c.executor, [handler = std::move(c.handler), found = std::move(found),
                                       error = std::move(error)]() mutable {
            handler(std::move(found), std::move(error));
        });
    }

    boost::intrusive_ptr<work> work_{new work};
};

}  // namespace quorate::inline v1::transports

#endif
