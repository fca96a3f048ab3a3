// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Three servers of cowsql/raft, the fastest durable peer in Debian, each a process of its own on
// loopback. bench and bench_open_loop call this program through peer.hpp:
//
//     bench_cowsql DIRECTORY ADDRESS ADDRESS ADDRESS PAYLOAD MILLISECONDS closed WIDTH
//     bench_cowsql DIRECTORY ADDRESS ADDRESS ADDRESS PAYLOAD MILLISECONDS open RATE SNAPSHOT_BYTES
//
// The leader writes the bytes of a `point` or an `offered_point` to the standard output.
#include <signal.h>
#include <sys/prctl.h>
#include <sys/timerfd.h>
#include <sys/wait.h>
#include <unistd.h>
#include <uv.h>
#include <algorithm>
#include <array>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>
#include "measure.hpp"
#include "schedule.hpp"

extern "C" {  // its headers are for C only
#include <raft.h>
#include <raft/uv.h>
}

namespace {

using namespace quorate_bench;

struct settings {
    std::string directory;
    std::array<std::string, 3> addresses{};
    std::size_t payload_bytes = 256;
    std::chrono::milliseconds lasts{500};
    std::uint32_t width = 0;  ///< of a closed loop
    std::uint32_t rate = 0;   ///< of an open loop, as is the next one
    std::size_t snapshot_bytes = 0;
};

template <class Point>
[[noreturn]] void report(Point const& measured) {
    ::_exit(::write(STDOUT_FILENO, &measured, sizeof measured) == sizeof measured ? 0 : 1);
}

/// A server, which also is the client if it leads.
class server {
public:
    server(settings const& how, unsigned id) : how_{how}, address_{how.addresses[id - 1]} {
        check(uv_loop_init(&loop_) == 0, "cowsql: no loop");
        auto const place = how.directory + "/" + std::to_string(id);
        std::filesystem::create_directory(place);
        transport_.data = nullptr;
        check(raft_uv_tcp_init(&transport_, &loop_) == 0, "cowsql: no transport");
        check(raft_uv_init(&io_, &loop_, place.c_str(), &transport_) == 0, "cowsql: no store");
        if (how.rate != 0)  // as in open_loop.cpp; the default is 8 MiB
            raft_uv_set_segment_size(&io_, std::min<std::size_t>(how.snapshot_bytes, 8U << 20U));
        machine_.version = 1;
        machine_.data = this;
        machine_.apply = [](raft_fsm* f, raft_buffer const*, void** result) {
            ++static_cast<server*>(f->data)->applied_;
            *result = nullptr;
            return 0;
        };
        machine_.snapshot = [](raft_fsm* f, raft_buffer* out[], unsigned* count) {
            *count = 1;
            *out = static_cast<raft_buffer*>(raft_malloc(sizeof(raft_buffer)));
            **out = {raft_malloc(8), 8};
            std::memcpy((*out)->base, &static_cast<server*>(f->data)->applied_, 8);
            return 0;
        };
        machine_.restore = [](raft_fsm* f, raft_buffer* in) {
            std::memcpy(&static_cast<server*>(f->data)->applied_, in->base, 8);
            raft_free(in->base);
            return 0;
        };
        check(raft_init(&raft_, &io_, &machine_, id, address_.c_str()) == 0, "cowsql: no server");
        raft_configuration all;
        raft_configuration_init(&all);
        for (unsigned i = 1; i <= 3; ++i)
            raft_configuration_add(&all, i, how.addresses[i - 1].c_str(), RAFT_VOTER);
        check(raft_bootstrap(&raft_, &all) == 0, "cowsql: no cluster");
        raft_configuration_close(&all);
        // As for quorate. In an open loop, the log reaches back to the previous snapshot.
        auto const interval =
            static_cast<unsigned>(how.snapshot_bytes / std::max<std::size_t>(how.payload_bytes, 1));
        raft_set_snapshot_threshold(&raft_, how.rate != 0 ? interval : 200'000);
        raft_set_snapshot_trailing(&raft_, how.rate != 0 ? interval : 50'000);
        raft_set_pre_vote(&raft_, true);
        check(raft_start(&raft_) == 0, std::string{"cowsql: "} + raft_errmsg(&raft_));
    }

    /// Runs until it has measured as leader, or for ever.
    void run() {
        uv_timer_t timer;
        uv_timer_init(&loop_, &timer);
        timer.data = this;
        uv_timer_start(
            &timer, [](uv_timer_t* t) { static_cast<server*>(t->data)->look(); }, 100, 20);
        uv_run(&loop_, UV_RUN_DEFAULT);
    }

private:
    struct write {
        struct raft_apply request;
        steady::time_point sent;  ///< in a closed loop
        std::uint64_t number;     ///< in an open loop
    };

    void look() {
        if (schedule_)
            return schedule_->observe(raft_.log.snapshot.last_index, raft_.log.offset, elapsed());
        if (raft_state(&raft_) != RAFT_LEADER) return;
        if (how_.rate != 0) return begin_open_loop();
        auto const now = steady::now();
        if (begin_ == steady::time_point{}) {
            begin_ = now + std::chrono::milliseconds{500};  // the writes until then do not count
            for (std::uint32_t i = 0; i < how_.width; ++i) send_next();
        } else if (begin_ + how_.lasts <= now) {
            // As in nodes.hpp, the rate counts every completion, whether it was timed or not.
            auto measured = summary(how_.width, latencies_, 1);
            measured.per_second =
                static_cast<double>(completed_) / (microseconds(now - begin_) / 1e6);
            report(measured);
        }
    }
    /// Returns false if the write is refused. Otherwise `done` must delete it.
    bool send(steady::time_point sent, std::uint64_t number, raft_apply_cb done) {
        auto* const w = new write{{}, sent, number};
        w->request.data = this;
        raft_buffer b{raft_malloc(how_.payload_bytes), how_.payload_bytes};
        std::memset(b.base, 'x', b.len);
        if (raft_apply(&raft_, &w->request, &b, 1, done) == 0) return true;
        raft_free(b.base);
        delete w;
        return false;
    }

    void send_next() {
        auto const done = [](struct raft_apply* r, int status, void*) {
            check(status == 0, "cowsql: a write failed");
            auto* const ended = reinterpret_cast<write*>(r);
            auto* const me = static_cast<server*>(r->data);
            auto const now = steady::now();
            if (me->begin_ <= now) ++me->completed_;
            if (me->begin_ <= ended->sent)
                me->latencies_.push_back(microseconds(now - ended->sent));
            delete ended;
            me->send_next();
        };
        check(send(steady::now(), 0, done), "cowsql: a write was refused");
    }

    /// libuv's timers count milliseconds, so this uses a timerfd, as Asio does.
    void begin_open_loop() {
        schedule_.emplace(offered_load{.per_second = how_.rate, .measured = how_.lasts});
        timer_ = ::timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK);
        check(timer_ >= 0 && uv_poll_init(&loop_, &timer_poll_, timer_) == 0, "cowsql: no timer");
        timer_poll_.data = this;
        uv_poll_start(&timer_poll_, UV_READABLE,
                      [](uv_poll_t* p, int, int) { static_cast<server*>(p->data)->send_due(); });
        begin_ = steady::now();
        send_due();
    }
    void send_due() {
        auto const now = elapsed();
        if (schedule_->is_over(now)) report(schedule_->result());
        auto const done = [](struct raft_apply* r, int status, void*) {
            auto* const ended = reinterpret_cast<write*>(r);
            auto* const me = static_cast<server*>(r->data);
            me->schedule_->complete(ended->number, status == 0, me->elapsed());
            delete ended;
        };
        while (auto const request = schedule_->take_due(now))
            if (!send({}, *request, done)) schedule_->complete(*request, false, now);
        auto const wake = (begin_ + schedule_->next_wake(now)).time_since_epoch().count();
        ::itimerspec const at{{}, {wake / 1'000'000'000, wake % 1'000'000'000}};
        ::timerfd_settime(timer_, TFD_TIMER_ABSTIME, &at, nullptr);  // also clears the expiry
    }
    schedule::duration elapsed() const { return steady::now() - begin_; }

    settings how_;
    std::string address_;
    uv_loop_t loop_{};
    raft_uv_transport transport_{};
    raft_io io_{};
    raft_fsm machine_{};
    struct raft raft_ {};
    std::uint64_t applied_ = 0;
    steady::time_point begin_;
    std::uint64_t completed_ = 0;  ///< since `begin_`, in a closed loop
    std::vector<double> latencies_;
    std::optional<schedule> schedule_;
    int timer_ = -1;
    uv_poll_t timer_poll_{};
};

}  // namespace

int main(int argc, char** argv) {
    bool const is_open = argc == 10 && std::string_view{argv[7]} == "open";
    if (argc != 9 && !is_open) return std::fputs("bench calls this program\n", stderr), 2;
    settings how{argv[1],
                 {argv[2], argv[3], argv[4]},
                 std::strtoul(argv[5], nullptr, 10),
                 std::chrono::milliseconds{std::atoi(argv[6])}};
    (is_open ? how.rate : how.width) = static_cast<std::uint32_t>(std::atoi(argv[8]));
    if (is_open) how.snapshot_bytes = std::strtoul(argv[9], nullptr, 10);
    ::alarm(60 + static_cast<unsigned>(how.lasts / std::chrono::seconds{1}));  // ends the servers
    std::array<::pid_t, 3> servers{};
    for (unsigned id = 1; id <= 3; ++id)
        if (servers[id - 1] = ::fork(); servers[id - 1] == 0) {
            ::prctl(PR_SET_PDEATHSIG, SIGKILL);
            server{how, id}.run();
        }
    auto const first = ::wait(nullptr);
    for (auto const s : servers)
        if (s != first) ::kill(s, SIGKILL), ::waitpid(s, nullptr, 0);
}
