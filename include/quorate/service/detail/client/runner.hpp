// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_RUNNER_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_RUNNER_HPP

#include <algorithm>
#include <boost/asio/any_io_executor.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <quorate/clocks/steady.hpp>
#include <quorate/driver/detail/alarm.hpp>
#include <quorate/driver/detail/calls/due_handlers.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/context_link.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/detail/client/client_engine.hpp>
#include <quorate/service/detail/client/connection.hpp>
#include <quorate/service/detail/client/protocol.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace quorate::inline v1::service {

/// Runs a `client_protocol` with sockets, a timer and handlers. It does not know the user's types.
///
/// The public functions are described in client_engine.hpp. They change the protocol under a lock,
/// and post one step for all changes until then, so the frames of a batch leave in one write.
/// Sockets, the timer and the decoding of results belong to the strand, and are used without the
/// lock.
class client_runner : public client_engine {
public:
    static boost::intrusive_ptr<client_runner> make(executor_type const& executor,
                                                    client_options const& o,
                                                    interface_types const& types,
                                                    failure& why_not) {
        why_not = check_client_options(o);
        boost::intrusive_ptr<client_runner> self{new client_runner{executor, o, types}};
        self->invalid_ = driver::as_error_code(why_not.code, why_not.text);
        self->is_finished_ = static_cast<bool>(why_not);
        if (why_not) return self->link_.cut(), self;
        self->alarm_.open(self->clock_, self->link_.strand());
        self->link_.park(driver::context_watch{self});
        return self;
    }

    executor_type const& executor() const { return link_.executor(); }
    duration default_timeout() const { return timeout_; }
    log_position seen(client_handle client) const {
        std::lock_guard const lock{guard_};
        return protocol_.seen(client);
    }
    client_handle add_group(group_id group) {
        std::lock_guard const lock{guard_};
        return protocol_.add_group(group);
    }
    void release(client_handle client) {
        if (client == parent_client) return close(client, {});
        std::unique_lock lock{guard_};
        if (protocol_.release(client, clock_.now())) post_step(lock);
    }

    void begin(client_call call, std::optional<duration> timeout, call_operation op, call_id* id) {
        if (timeout) call.deadline = clock_.now() + *timeout;
        std::unique_lock lock{guard_};
        if (is_context_gone_) return lock.unlock();
        if (auto const why = invalid_ ? invalid_ : protocol_.refusal(call)) {
            lock.unlock();
            return driver::complete(op, why, bytes_view{});
        }
        auto const given = protocol_.begin(call);
        if (id) *id = given;
        auto const index = call_table::index_of(given);
        if (operations_.size() <= index) operations_.resize(index + 1);
        operations_[index] = std::move(op);
        post_step(lock);
    }
    void cancel(call_id id, bool only_if_unsent) {
        std::unique_lock lock{guard_};
        protocol_.cancel(id, only_if_unsent);
        post_step(lock);
    }
    void close(client_handle client, close_operation op) {
        std::unique_lock lock{guard_};
        if (is_finished_ || !protocol_.close(clock_.now(), client)) {
            bool const may_complete = op && !is_context_gone_;
            lock.unlock();
            if (may_complete) driver::complete(op, error_code{});
            return;
        }
        if (op) closers_.emplace(client, std::move(op));
        post_step(lock);
    }

private:
    using link_type = driver::context_link<executor_type>;
    using connection = client_connection<client_runner, link_type::strand_type>;
    using pointer = boost::intrusive_ptr<client_runner>;
    using closer_map = std::multimap<client_handle, close_operation>;
    friend connection;
    friend driver::context_watch<pointer>;

    client_runner(executor_type const& executor, client_options const& o,
                  interface_types const& types)
        : link_{executor},
          tls_{o.tls},
          timeout_{o.timeout.value},
          protocol_{o, types, static_cast<std::uint64_t>(clock_.now().time_since_epoch().count())} {
    }

    /// Releases the lock. From then on another thread may complete the call, and its handler may
    /// destroy the client, so this object is not used without a share of it.
    void post_step(std::unique_lock<std::mutex>& lock) {
        if (is_finished_ || std::exchange(is_step_posted_, true)) return lock.unlock();
        pointer self{this};
        lock.unlock();
        link_.post([self = std::move(self)] { self->step(true); });
    }

    void take_output(link_id id, std::string& out, std::size_t bytes_max) {
        std::lock_guard const lock{guard_};
        protocol_.take_output(id, out, bytes_max, clock_.now());
    }
    void received(link_id id, std::string_view bytes) {
        std::lock_guard const lock{guard_};
        protocol_.received(id, bytes, clock_.now());
    }
    void lost(link_id id, failure why) {
        std::lock_guard const lock{guard_};
        protocol_.lost(id, std::move(why), clock_.now());
    }

    void step(bool was_posted = false) {
        if (!advance(was_posted)) return;
        for (auto const& order : effects_.orders) carry_out(order);
        for (auto const& c : connections_) c->flush();
        alarm_.set(effects_.wake_at, [self = pointer{this}] {
            self->alarm_.fired();
            self->step();
        });
        driver::due_handlers due;
        auto op = ended_.begin();
        for (auto const& r : effects_.results.all())
            driver::complete_with(due, *op++, r.error, effects_.results.value_of(r));
        due.post();
        for (auto& closer : std::exchange(closed_, {})) driver::complete(closer, error_code{});
        if (effects_.is_closed) finish();
    }
    /// False if the client has finished.
    bool advance(bool was_posted) {
        ended_.clear();
        std::lock_guard const lock{guard_};
        if (was_posted) is_step_posted_ = false;
        if (is_finished_) return false;
        protocol_.advance(clock_.now(), effects_);
        for (auto const& r : effects_.results.all())
            ended_.push_back(std::move(operations_[call_table::index_of(r.call)]));
        for (auto const client : effects_.closed)
            while (auto closer = closers_.extract(client))
                closed_.push_back(std::move(closer.mapped()));
        return true;
    }
    void carry_out(link_order const& order) {
        if (order.address.empty()) {
            auto const c = std::ranges::find(connections_, order.link, &connection::link);
            (*c)->close();
            connections_.erase(c);
            return;
        }
        connections_.push_back(std::make_shared<connection>(*this, link_.strand(), order, tls_));
        connections_.back()->start();
    }

    void finish() {
        closer_map closers;
        {
            std::lock_guard const lock{guard_};
            is_finished_ = true;
            closers.swap(closers_);
        }
        for (auto& [client, op] : closers) driver::complete(op, error_code{});
        link_.release();
    }
    /// Called when the execution context shuts down, and by `finish`. Drops everything that belongs
    /// to the context. Handlers are destroyed without the lock, since one may own the client.
    void on_context_gone() {
        std::vector<call_operation> operations;
        closer_map closers;
        {
            std::lock_guard const lock{guard_};
            if (!std::exchange(is_finished_, true)) is_context_gone_ = true;
            operations.swap(operations_);
            closers.swap(closers_);
        }
        link_.cut();
        link_.release();
        alarm_.close();
        for (auto const& c : connections_) c->close();
        connections_.clear();
        ended_.clear();
        closed_.clear();
    }

    link_type link_;
    clocks::steady clock_;
    any_client_tls tls_;
    duration timeout_;
    error_code invalid_;  ///< what is wrong with the options

    mutable std::mutex guard_;  ///< protects this group of members
    client_protocol protocol_;
    std::vector<call_operation> operations_;  ///< by `call_table::index_of`
    closer_map closers_;
    bool is_step_posted_ = false;
    bool is_finished_ = false;
    bool is_context_gone_ = false;

    client_effects effects_;
    std::vector<call_operation> ended_;    ///< those of `effects_.results`
    std::vector<close_operation> closed_;  ///< those of `effects_.closed`
    std::vector<std::shared_ptr<connection>> connections_;
    driver::alarm<clocks::steady::timer<link_type::strand_type>> alarm_;
};

// The same tag as in client_engine.hpp. Clang needs it at the definitions, too.
#define QUORATE_OF_CLIENT [[gnu::abi_tag("if_undefined_link_quorate_client_or_client_src_hpp")]]

template <class Unused>
QUORATE_OF_CLIENT auto basic_client_engine<Unused>::make(executor_type const& executor,
                                                         client_options const& options,
                                                         interface_types const& types,
                                                         failure& why_not) -> pointer {
    return client_runner::make(executor, options, types, why_not);
}
template <class Unused>
QUORATE_OF_CLIENT void basic_client_engine<Unused>::destroy(basic_client_engine const* e) noexcept {
    delete static_cast<client_runner const*>(e);
}
template <class Unused>
QUORATE_OF_CLIENT auto basic_client_engine<Unused>::executor() const -> executor_type const& {
    return static_cast<client_runner const*>(this)->executor();
}
template <class Unused>
QUORATE_OF_CLIENT duration basic_client_engine<Unused>::default_timeout() const {
    return static_cast<client_runner const*>(this)->default_timeout();
}
template <class Unused>
QUORATE_OF_CLIENT log_position basic_client_engine<Unused>::seen(client_handle client) const {
    return static_cast<client_runner const*>(this)->seen(client);
}
template <class Unused>
QUORATE_OF_CLIENT client_handle basic_client_engine<Unused>::add_group(group_id group) {
    return static_cast<client_runner*>(this)->add_group(group);
}
template <class Unused>
QUORATE_OF_CLIENT void basic_client_engine<Unused>::release(client_handle client) {
    static_cast<client_runner*>(this)->release(client);
}
template <class Unused>
QUORATE_OF_CLIENT void basic_client_engine<Unused>::begin(client_call call,
                                                          std::optional<duration> timeout,
                                                          call_operation op, call_id* id) {
    static_cast<client_runner*>(this)->begin(call, timeout, std::move(op), id);
}
template <class Unused>
QUORATE_OF_CLIENT void basic_client_engine<Unused>::cancel(call_id id, bool only_if_unsent) {
    static_cast<client_runner*>(this)->cancel(id, only_if_unsent);
}
template <class Unused>
QUORATE_OF_CLIENT void basic_client_engine<Unused>::close(client_handle client,
                                                          close_operation op) {
    static_cast<client_runner*>(this)->close(client, std::move(op));
}

#undef QUORATE_OF_CLIENT

}  // namespace quorate::inline v1::service

#endif
