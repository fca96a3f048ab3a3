// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_CALLS_ENGINE_HPP
#define QUORATE_DRIVER_DETAIL_CALLS_ENGINE_HPP

#include <atomic>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <cassert>
#include <cstdint>
#include <memory>
#include <optional>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/detail/calls/engine_access.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/fwd.hpp>
#include <quorate/node/detail/rule.hpp>
#include <quorate/node/quorum_of.hpp>
#include <quorate/quorums/detail/lease.hpp>
#include <quorate/shared_bytes.hpp>
#include <string_view>
#include <utility>

// Becomes part of a function's symbol, so that a linker which misses the engine says what to do.
#define QUORATE_OF_ENGINE [[gnu::abi_tag("if_undefined_call_quorate_add_engine")]]

namespace quorate::inline v1::driver {

/// The engine of a node, as its callers know it: from any thread. What is declared here and not
/// defined stands in driver/engine.hpp, with all that a node is made of. So a program can compile
/// that in one file, and others need not see it (doc/vendoring.md).
///
/// The node's handle and each handler in flight own a share, so that no handler touches a node that
/// is gone.
template <class Policies>
class engine {
public:
    using executor_type = typename Policies::executor;
    using quorum = quorum_of<Policies>;
    using pointer = boost::intrusive_ptr<engine>;

    QUORATE_OF_ENGINE static pointer make(executor_type const&, node_options<Policies>,
                                          hosted_machine);
    engine(engine const&) = delete;
    engine& operator=(engine const&) = delete;

    executor_type const& executor() const { return executor_; }
    /// A number that names an operation, so that it can be cancelled.
    std::uint64_t next_id() { return last_id_.fetch_add(1, std::memory_order_relaxed) + 1; }
    QUORATE_OF_ENGINE node_status status() const;
    /// `node_status::level`, without a copy of the status.
    QUORATE_OF_ENGINE std::uint32_t level() const;
    QUORATE_OF_ENGINE log_position seen() const;
    /// `node_options::disk`, for blocking work that is done on behalf of this node.
    QUORATE_OF_ENGINE std::optional<typename Policies::blocking_executor> disk() const;
    /// `node_options::rule`.
    QUORATE_OF_ENGINE ruling::shared_rule<quorum> rule() const;
    /// The `group` option of its transport; 1 if the transport has no such number.
    QUORATE_OF_ENGINE group_id group() const;
    /// `transports::is_unprotected` for the options of its transport.
    QUORATE_OF_ENGINE bool has_unprotected_port() const;

    /// Takes a write. Its encoded command is copied, or moved if it is large.
    QUORATE_OF_ENGINE void submit(writer& command, write_operation op, std::uint64_t id);
    QUORATE_OF_ENGINE void submit(pending_read read);
    /// Ends a write or a read. They go through the inbox, and so does this; otherwise the
    /// cancellation could overtake what it ends.
    QUORATE_OF_ENGINE void cancel(cancellation c);

    /// These hand a request to the strand, or drop it if the context is gone. Requests are obeyed
    /// in the order in which they came. They complete even after the node was destroyed.
    QUORATE_OF_ENGINE void ask(requests::start<quorum> r);
    QUORATE_OF_ENGINE void ask(requests::transfer r);
    QUORATE_OF_ENGINE void ask(requests::change<quorum> r);
    QUORATE_OF_ENGINE void ask(requests::edit r);
    QUORATE_OF_ENGINE void ask(requests::report<quorum> r);
    QUORATE_OF_ENGINE void ask(requests::snapshot r);
    QUORATE_OF_ENGINE void ask(requests::lend r);
    QUORATE_OF_ENGINE void ask(requests::changes r);
    QUORATE_OF_ENGINE void ask(requests::sole_office r)
        requires quorums::lease_holder<quorum>;
    QUORATE_OF_ENGINE void ask(requests::stop r);
    QUORATE_OF_ENGINE void ask(requests::wait r);
    QUORATE_OF_ENGINE void ask(requests::announce r);
    QUORATE_OF_ENGINE void ask(requests::warn r);
    QUORATE_OF_ENGINE void ask(requests::tick r);
    QUORATE_OF_ENGINE void ask(requests::abandon r);
    QUORATE_OF_ENGINE void cancel_request(cancellation c);

    /// Keeps `share` until all else of this engine is destroyed. A node that owns its execution
    /// context uses it to keep that context for its servers and deferred calls. Call it before any
    /// other thread uses the engine. Precondition: it was not called before.
    template <class Share>
    void keep_alive(Share share) {
        assert(!context_share_);
        context_share_ = {new Share{std::move(share)},
                          [](void* s) { delete static_cast<Share*>(s); }};
    }

    /// The error of a read whose query threw this.
    QUORATE_OF_ENGINE static error_code query_threw(std::string_view what);

protected:
    explicit engine(executor_type const& executor) : executor_{executor} {}
    ~engine() = default;

private:
    friend void intrusive_ptr_add_ref(engine const* e) noexcept {
        e->shares_.fetch_add(1, std::memory_order_relaxed);
    }
    friend void intrusive_ptr_release(engine const* e) noexcept {
        if (e->shares_.fetch_sub(1, std::memory_order_acq_rel) == 1) destroy(e);
    }
    QUORATE_OF_ENGINE static void destroy(engine const*) noexcept;

    std::unique_ptr<void, void (*)(void*)> context_share_{nullptr, nullptr};
    executor_type executor_;
    std::atomic<std::uint64_t> last_id_{0};
    mutable std::atomic<std::uint32_t> shares_{0};
};

}  // namespace quorate::inline v1::driver

#undef QUORATE_OF_ENGINE

#endif
