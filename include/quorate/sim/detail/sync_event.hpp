// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_SYNC_EVENT_HPP
#define QUORATE_SIM_DETAIL_SYNC_EVENT_HPP

#include <boost/asio/post.hpp>
#include <boost/asio/strand.hpp>
#include <boost/system/errc.hpp>
#include <boost/system/error_code.hpp>
#include <cassert>
#include <cstddef>
#include <quorate/sim/detail/disk.hpp>
#include <quorate/sim/detail/executor.hpp>
#include <quorate/sim/detail/world.hpp>
#include <utility>

namespace quorate::inline v1::sim {

/// The eventfd of a simulated node, under the production driver::sync_signal. It cannot be opened
/// while the process is short of descriptors, and in one of sixteen other tries.
class sync_event {
public:
    /// Precondition: the process of the strand has a disk.
    explicit sync_event(boost::asio::strand<executor> const& strand)
        : strand_{strand},
          world_{*strand.get_inner_executor().world_},
          process_{*strand.get_inner_executor().process_} {
        assert(process_.disk);
    }
    sync_event(sync_event const&) = delete;
    sync_event& operator=(sync_event const&) = delete;
    /// Destroys a waiting handler uncalled.
    ~sync_event() {
        auto& counter = process_.signal;
        counter.descriptor = -1;
        counter.is_raised = false;
        if (auto* const r = std::exchange(counter.reader, nullptr)) r->act(r, task::fate::drop);
    }

    bool open() {
        if (process_.disk->faults.short_of_files || world_.dice().chance(1, 16)) {
            ++process_.disk->direct.refused_signals;
            return false;
        }
        auto& counter = process_.signal;
        counter.descriptor = event_counter::first_descriptor + counter.opened++ % 64;
        return true;
    }
    int descriptor() const { return process_.signal.descriptor; }

    /// Calls `handler(error_code, size_t)` on the strand after the next signal, or soon if signals
    /// have come since the last read.
    template <class Handler>
    void async_read(Handler handler) {
        boost::system::error_code result;
        if (std::exchange(process_.disk->faults.next_wait_fails, false)) {
            ++process_.disk->direct.failed_waits;
            result = make_error_code(boost::system::errc::not_enough_memory);
        }
        auto complete = [strand = strand_, result, h = std::move(handler)]() mutable {
            boost::asio::post(strand,
                              [result, f = std::move(h)]() mutable { f(result, std::size_t{0}); });
        };
        if (result || std::exchange(process_.signal.is_raised, false)) return complete();
        assert(!process_.signal.reader);
        process_.signal.reader = make_task(std::move(complete));
    }

private:
    boost::asio::strand<executor> strand_;
    world& world_;
    process& process_;
};

}  // namespace quorate::inline v1::sim

#endif
