// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_OWN_STORE_RESULT_CHECKER_HPP
#define QUORATE_DRIVER_DETAIL_OWN_STORE_RESULT_CHECKER_HPP

#include <chrono>
#include <cstdint>
#include <memory>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/detail/on_demand.hpp>
#include <quorate/driver/detail/machine/turn_results.hpp>
#include <quorate/driver/detail/own_store/result_exchange.hpp>
#include <quorate/driver/detail/peers/driver_messages.hpp>
#include <quorate/message.hpp>
#include <quorate/node/status.hpp>
#include <quorate/observer.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/time.hpp>
#include <quorate/transport.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <utility>
#include <variant>

namespace quorate::inline v1::driver {

/// Connects a `result_exchange` to the network, the observer and the status. Does nothing if the
/// machine's results are not compared. Used on the node's strand.
class result_checker {
public:
    explicit result_checker(result_functions const* call)
        : call_{call}, exchange_{call ? call->make() : nullptr, call ? call->destroy : nullptr} {}

    explicit operator bool() const { return call_ != nullptr; }

    /// Call it before the callers take these results.
    void record(turn_results const& results) {
        if (call_) call_->record(exchange_.get(), results, &codecs::crc32c);
    }
    /// False if the parcel is about something else.
    template <class Raft, class Network>
    bool receive(parcel const& p, Raft const& raft, Network& network) {
        if (!call_ || !is_driver_message(p.message, driver_message::results)) return false;
        link<Raft, Network> to{raft, network};
        call_->receive(exchange_.get(), p.message.from, p.message.start, p.body.view(),
                       to.sender());
        return true;
    }
    /// When a batch is due after one at `now`. Usually a heartbeat starts one much sooner.
    instant deadline(instant now) const {
        return call_ ? now + std::chrono::seconds{1} : instant::max();
    }
    /// Call it in each batch.
    template <class Raft, class Network, class Announcer>
    void poll(instant now, Raft const& raft, Network& network, Announcer& announcer) {
        if (!call_) return;
        // Any message would bind a spare (rule: spares-join-after-the-commit).
        if (members_of_ != raft.configuration_id() && raft.is_configuration_committed()) {
            members_of_ = raft.configuration_id();
            call_->set_members(exchange_.get(), raft.self(), raft.state().voters.members());
        }
        link<Raft, Network> to{raft, network};
        if (auto const* const report = call_->poll(exchange_.get(), now, to.sender())) {
            report_ = report;
            announce(*report, announcer);
        }
    }
    /// The members whose results are outvoted. Valid until the next `poll`.
    std::span<node_id const> odd_members() const {
        return report_ ? report_->odd : std::span<node_id const>{};
    }
    /// Call it before the network closes.
    template <class Raft, class Network>
    void send_newest(Raft const& raft, Network& network) {
        link<Raft, Network> to{raft, network};
        if (call_) call_->send_newest(exchange_.get(), to.sender());
    }

private:
    template <class Raft, class Network>
    struct link {
        Raft const& raft;
        Network& network;

        result_sender sender() { return {this, &send}; }
        static void send(void* context, member_id to, bytes_view bytes) {
            auto& [raft, network] = *static_cast<link*>(context);
            if (!network.reaches(to)) return;
            network.send(driver::driver_parcel(raft, to, driver_message::results,
                                               shared_bytes::copy_of(bytes)));
        }
    };

    template <class Announcer>
    [[gnu::cold]] static void announce(result_report const& report, Announcer& announcer) {
        core::on_demand<std::string> shown;
        if (!report.text.empty()) shown.get_or_make(report.text);
        announcer.board().set(&node_status::result_difference, std::move(shown));
        if (report.text.empty()) return;
        announcer.tell(events::states_differ{report.first, report.text});
        announcer.notice(report.text);
    }

    result_functions const* call_;
    std::unique_ptr<void, void (*)(void*)> exchange_;
    result_report const* report_ = nullptr;  ///< belongs to the exchange
    log_id members_of_;                      ///< the configuration whose members the exchange has
};

/// Takes the place of `result_checker` on a host, which refuses machines that load in place.
struct no_result_checker {
    explicit no_result_checker(result_functions const* /*call*/) {}

    explicit operator bool() const { return false; }
    static void record(turn_results const& /*results*/) {}
    static bool receive(auto&... /*arguments*/) { return false; }
    static instant deadline(instant /*now*/) { return instant::max(); }
    static void poll(instant /*now*/, auto&... /*arguments*/) {}
    static std::span<node_id const> odd_members() { return {}; }
    static void send_newest(auto&... /*arguments*/) {}
};

}  // namespace quorate::inline v1::driver

#endif
