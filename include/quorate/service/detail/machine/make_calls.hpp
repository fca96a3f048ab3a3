// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_MACHINE_MAKE_CALLS_HPP
#define QUORATE_SERVICE_DETAIL_MACHINE_MAKE_CALLS_HPP

#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <quorate/driver/detail/calls/engine.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/error_category.hpp>
#include <quorate/service/detail/machine/node_calls.hpp>
#include <quorate/transport.hpp>
#include <utility>

namespace quorate::inline v1::service {

/// The functions of `node_calls` for one set of policies.
template <class Policies>
class engine_calls {
    using engine = driver::engine<Policies>;
    using pointer = typename engine::pointer;

    /// A question to the leader would wake a resting group, and is not needed there: the transport
    /// reports a silent peer, the node then loses its leader, and the wait fails
    /// (rule: watches-need-a-leader).
    static constexpr duration confirm_after = transports::peer_watcher<typename Policies::transport>
                                                  ? duration::max()
                                                  : std::chrono::seconds{1};

    static engine& of(void* e) { return *static_cast<engine*>(e); }

    static std::uint64_t write(void* e, writer& entry, driver::write_operation op) {
        auto const id = of(e).next_id();
        of(e).submit(entry, std::move(op), id);
        return id;
    }
    static std::uint64_t read(void* e, driver::read_operation op,
                              node_calls::condition_pointer state) {
        auto const id = of(e).next_id();
        of(e).submit({std::move(op), id, {}, std::move(state)});
        return id;
    }
    static void cancel(void* e, std::uint64_t id) { of(e).cancel({id, false}); }
    static log_position seen(void* e) { return of(e).seen(); }
    static std::uint32_t level(void* e) { return of(e).level(); }
    static std::function<void()> await_change(void* e, log_position after,
                                              node_calls::change_callback done) {
        pointer const at{&of(e)};
        driver::requests::changes request{after};
        request.confirm_after = confirm_after;
        request.wants_configurations = true;
        auto const id = request.id = at->next_id();
        request.op = driver::make_operation<error_code, driver::applied_entries>(std::move(done),
                                                                                 at->executor());
        at->ask(std::move(request));
        return [at, id] { at->cancel_request({id, false}); };
    }

public:
    static constexpr node_calls::functions table{&write, &read,         &cancel,
                                                 &seen,  &await_change, &level};
};

/// The calls of an engine that the caller keeps alive. Copies of the result count no references.
template <class Policies>
node_calls calls_of(boost::intrusive_ptr<driver::engine<Policies>> const& engine) {
    return {{std::shared_ptr<void>{}, engine.get()}, engine_calls<Policies>::table};
}
/// The calls of an engine that the result keeps alive.
template <class Policies>
node_calls calls_of(std::shared_ptr<driver::engine<Policies>> engine) {
    return {std::move(engine), engine_calls<Policies>::table};
}

}  // namespace quorate::inline v1::service

#endif
