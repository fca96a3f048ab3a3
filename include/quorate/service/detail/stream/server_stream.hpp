// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_STREAM_SERVER_STREAM_HPP
#define QUORATE_SERVICE_DETAIL_STREAM_SERVER_STREAM_HPP

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <quorate/machines/session_table.hpp>
#include <quorate/service/detail/http/connection.hpp>
#include <quorate/service/detail/machine/call_desk.hpp>
#include <quorate/service/detail/machine/refusals.hpp>
#include <quorate/service/detail/machine/service_metrics.hpp>
#include <quorate/service/detail/machine/watch_desk.hpp>
#include <quorate/service/detail/port/client_memory.hpp>
#include <quorate/service/detail/port/drain.hpp>
#include <quorate/service/detail/stream/conversation.hpp>
#include <quorate/service/detail/stream/result_forecast.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

namespace quorate::inline v1::service {

/// What the connections of a port share.
struct machine_desks {
    machine_table const& machine;
    server_limits limits;
    std::shared_ptr<client_memory> memory;
    std::shared_ptr<call_desk> calls;
    std::shared_ptr<watch_desk> watches;
    std::shared_ptr<service_metrics> metrics;
    std::shared_ptr<drain_progress> drain{};
};

/// Asks for the view of a group, and calls back on the port's strand, unless it returns an error.
using view_source = std::function<failure(group_id, std::function<void(view_message)>)>;

/// Executes the requests of one stream. For the port's strand. Its connection and its requests in
/// flight keep it alive.
class server_stream : public std::enable_shared_from_this<server_stream> {
public:
    /// `desks` and `views` are used until the connection is closed. The desks own this object while
    /// it has requests there, so it must not own them.
    server_stream(machine_desks const& desks, view_source views, http_request const& upgrade,
                  http_responder connection)
        : desks_{desks},
          views_{std::move(views)},
          connection_{std::move(connection)},
          may_{upgrade.may},
          caller_{upgrade.caller},
          owner_{session_owner::named(upgrade.caller)},
          conversation_{std::in_place, may_, desks_.machine.types, desks_.limits},
          memory_{desks_.memory},
          receiver_{[this](auto const& request, auto const& reply) { deliver(request, reply); },
                    [this] { flush(); }} {}

    void start() {
        conversation_->on_refusal = [this](errc why) {
            desks_.metrics->count(service_metrics::other, error_reply(why, {}), {});
        };
        // The connection calls nothing after `close`, whose function owns this object.
        connection_.upgrade(
            stream_protocol,
            {.receive = [this](std::string_view bytes) { conversation_->receive(bytes), run(); },
             .room = [this] { return conversation_->room(); },
             .commit = [this](std::size_t size) { commit(size); },
             .take = [this](std::string& out, std::size_t most) { take(out, most); },
             .state =
                 [this] {
                     auto const& c = *conversation_;
                     return upgrade_state{c.wants_input(), c.excuses_silence(), c.has_ended()};
                 },
             .finish = [this] { conversation_->finish(); },
             .close = [self = shared_from_this()] { self->close(); }});
    }

private:
    receiver_pointer receiver() { return {shared_from_this(), &receiver_}; }

    void run() {
        auto const has_room = [this](std::size_t bytes) {
            return memory_.may_expect_body(bytes) && may_add(bytes);
        };
        auto const now = service_metrics::clock::now();
        while (auto const request = conversation_->next(has_room))
            std::visit(
                [&, &to = request->label](auto const& m) {
                    on({to.number, to.group, desks_.metrics->route_of(m), now, to.release}, m);
                },
                request->what);
        memory_.expect_body(conversation_->expected_bytes());
        memory_.hold(conversation_->bytes());
    }
    void commit(std::size_t size) {
        conversation_->commit(size);
        run();
    }
    void take(std::string& out, std::size_t bytes_max) {
        conversation_->take(out, bytes_max);
        auto const is_empty = out.empty();
        run();  // frames may have waited for the output to shrink
        if (is_empty) conversation_->take(out, bytes_max);
    }
    bool may_add(std::size_t bytes) {
        memory_.hold(conversation_->bytes());
        return conversation_->bytes() < desks_.limits.memory_bytes_max && memory_.may_add(bytes);
    }

    void on(request_label const& label, write_message const& m) {
        write(label,
              {.session = m.session, .number = m.number, .lowest = m.lowest, .command = m.command});
    }
    void on(request_label const& label, open_session_message) {
        write(label, {client_write::kind::open_session});
    }
    void on(request_label const& label, close_session_message const& m) {
        write(label, {client_write::kind::close_session, m.session});
    }
    void write(request_label const& label, client_write w) {
        if (!desks_.drain->admit()) return refuse(label, shutting_down());
        // A write that is refused now is harmless, unlike a result that is dropped later.
        if (auto const expected = results_.with_another_write();
            expected != 0 && (desks_.limits.memory_bytes_max / 4 < expected || !may_add(expected)))
            return refuse(label, lack_of_memory());
        results_.begin_write();
        w.may = may_;
        w.owner = owner_;
        w.caller = caller_;
        desks_.calls->write(w, receiver(), label);
    }
    void on(request_label const& label, read_message const& m) {
        if (!desks_.drain->admit()) return refuse(label, shutting_down());
        desks_.calls->read(m, receiver(), label);
    }
    void on(request_label const& label, watch_message const& m) {
        if (auto const bad = desks_.watches->add(m, receiver(), label)) refuse(label, bad, true);
    }
    void on(request_label const& label, cancel_message) {
        call_desk::cancel_reads(receiver_, label.number);
        desks_.watches->cancel(receiver_, label.number);
    }
    /// One view answers all pings of its group that arrive while the node is asked.
    void on(request_label const& label, ping_message) {
        // The node's thread may destroy this function last, and must not destroy the stream.
        auto const viewed = [weak = weak_from_this(), group = label.group](auto const& view) {
            if (auto const self = weak.lock()) self->answer_pings(group, view);
        };
        if (auto const bad = pings_.contains(label.group) ? failure{} : views_(label.group, viewed))
            return refuse(label, bad);
        pings_.emplace(label.group, label.number);
    }
    void answer_pings(group_id group, view_message view) {
        if (!conversation_) return;
        if (desks_.drain->has_begun()) view.is_ready = false;
        for (auto [at, end] = pings_.equal_range(group); at != end; at = pings_.erase(at))
            conversation_->answer({at->second, group}, view);
        has_news_ = true;
        flush();
    }

    void deliver(pending_request const& request, reply_message const& reply) {
        if (!conversation_) return;
        has_news_ = true;
        bool const is_watch = request.kind == request_kind::watch;
        bool const is_write = request.kind == request_kind::write;
        bool const has_value =
            reply.error == errc::ok && reply.outcome == session_outcome::executed;
        auto const size = reply.value.size();
        if (is_write) results_.end_write(has_value ? std::optional{size} : std::nullopt);
        // The error of a write is never replaced, because it tells the outcome.
        if ((is_write && !has_value) || size <= result_forecast::small_bytes || may_add(size))
            return answer(request.label, reply, is_watch);
        refuse(request.label, is_write ? dropped_result() : lack_of_memory(), is_watch);
    }
    void refuse(request_label const& label, failure const& why, bool is_watch = false) {
        answer(label, error_reply(why.code, why.text), is_watch);
    }
    void answer(request_label const& to, reply_message const& reply, bool is_watch) {
        desks_.metrics->count(to.route, reply, service_metrics::clock::now() - to.received_at);
        conversation_->answer(to, reply, is_watch);
    }
    void flush() {
        if (!conversation_ || !std::exchange(has_news_, false)) return;
        run();
        connection_.wake();
    }
    /// Writes go on, since they may have been appended.
    void close() {
        conversation_.reset();
        memory_.expect_body(0);
        memory_.hold(0);
        call_desk::cancel_reads(receiver_);
        desks_.watches->cancel(receiver_);
    }

    machine_desks const& desks_;
    view_source views_;
    http_responder connection_;
    right may_;
    std::string caller_;
    session_owner owner_;
    std::optional<stream_conversation> conversation_;  ///< empty once the connection is closed
    memory_share memory_;
    result_forecast results_;
    reply_receiver receiver_;
    std::multimap<group_id, std::uint64_t> pings_;  ///< the numbers of those that wait
    bool has_news_ = false;
};

}  // namespace quorate::inline v1::service

#endif
