// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_CLIENT_CLIENT_ENGINE_HPP
#define QUORATE_SERVICE_DETAIL_CLIENT_CLIENT_ENGINE_HPP

#include <atomic>
#include <boost/asio/any_io_executor.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <cstddef>
#include <optional>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/error_category.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/detail/client/call.hpp>
#include <quorate/service/detail/machine/interface.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>

// Becomes part of a function's symbol, so that the linker's error says what is missing.
#define QUORATE_OF_CLIENT [[gnu::abi_tag("if_undefined_link_quorate_client_or_client_src_hpp")]]

namespace quorate::inline v1::service {

/// The functions of a `client_runner` that a `client` calls. They are defined in runner.hpp, so a
/// program can compile the protocol and the sockets in one file (client_src.hpp). The class is a
/// template only so that the same definitions serve header-only programs and that file.
///
/// Every function may be called from any thread, and none waits for the network. The clients, their
/// deferred calls and the runner's own handlers share the ownership of the object.
template <class Unused = void>
class basic_client_engine {
public:
    using executor_type = boost::asio::any_io_executor;
    using pointer = boost::intrusive_ptr<basic_client_engine>;
    using call_operation = driver::operation_ptr<error_code, bytes_view>;
    using close_operation = driver::operation_ptr<error_code>;

    /// Never returns null. After a failure in `why_not`, every call fails with it.
    QUORATE_OF_CLIENT static pointer make(executor_type const& executor,
                                          client_options const& options,
                                          interface_types const& types, failure& why_not);
    basic_client_engine(basic_client_engine const&) = delete;
    basic_client_engine& operator=(basic_client_engine const&) = delete;

    QUORATE_OF_CLIENT executor_type const& executor() const;
    QUORATE_OF_CLIENT duration default_timeout() const;
    QUORATE_OF_CLIENT log_position seen(client_handle client) const;
    /// Makes a client of a group, which exists until `release`.
    QUORATE_OF_CLIENT client_handle add_group(group_id group);
    /// Closes a client that is being destroyed.
    QUORATE_OF_CLIENT void release(client_handle client);

    /// Copies the payload, and completes `op` exactly once, unless the execution context is
    /// destroyed first. Stores the id of the call in `*id`, unless that is null, before the call
    /// can complete. A `timeout` sets the call's deadline, counted from now.
    QUORATE_OF_CLIENT void begin(client_call call, std::optional<duration> timeout,
                                 call_operation op, call_id* id);
    /// Does nothing if the call has completed.
    QUORATE_OF_CLIENT void cancel(call_id id, bool only_if_unsent);
    /// Completes `op`, which may be null, when the client is closed.
    QUORATE_OF_CLIENT void close(client_handle client, close_operation op);

protected:
    basic_client_engine() = default;
    ~basic_client_engine() = default;

private:
    friend void intrusive_ptr_add_ref(basic_client_engine const* e) noexcept {
        e->owners_.fetch_add(1, std::memory_order_relaxed);
    }
    friend void intrusive_ptr_release(basic_client_engine const* e) noexcept {
        if (e->owners_.fetch_sub(1, std::memory_order_acq_rel) == 1) destroy(e);
    }
    QUORATE_OF_CLIENT static void destroy(basic_client_engine const* e) noexcept;

    mutable std::atomic<std::size_t> owners_{0};
};

using client_engine = basic_client_engine<>;

}  // namespace quorate::inline v1::service

#undef QUORATE_OF_CLIENT

#endif
