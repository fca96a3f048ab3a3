// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Three servers of cowsql/raft, the fastest durable peer in Debian, each a process of its own on
// loopback: `bench_cowsql WIDTH MILLISECONDS PAYLOAD DIRECTORY ADDRESS ADDRESS ADDRESS` keeps so
// many writes under way at the leader, and prints how many were committed in a second, and p50,
// p99, p99.9 and the longest in microseconds. `bench` calls it, so that both are measured in one
// run.
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>
#include <uv.h>
#include <array>
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <string>
#include <vector>
#include "measure.hpp"

extern "C" {  // its headers are for C only
#include <raft.h>
#include <raft/uv.h>
}

namespace {

using namespace quorate_bench;

struct settings {
    std::uint32_t width = 1;
    std::chrono::milliseconds lasts{500};
    std::size_t payload_bytes = 256;
    std::string directory;
    std::array<std::string, 3> addresses{};
};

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
        // As quorate's: rarely a snapshot, and a log that reaches back.
        raft_set_snapshot_threshold(&raft_, 200'000);
        raft_set_snapshot_trailing(&raft_, 50'000);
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
        steady::time_point sent;
    };

    /// Half a second of writes goes before, and does not count.
    void look() {
        if (raft_state(&raft_) != RAFT_LEADER) return;
        auto const now = steady::now();
        if (begin_ == steady::time_point{}) {
            begin_ = now + std::chrono::milliseconds{500};
            for (std::uint32_t i = 0; i < how_.width; ++i) send();
        } else if (begin_ + how_.lasts <= now) {
            auto const p = summary(how_.width, latencies_, microseconds(now - begin_) / 1e6);
            std::printf("%.1f %.2f %.2f %.2f %.2f\n", p.per_second, p.p50, p.p99, p.p999, p.most);
            std::fflush(stdout);
            ::_exit(0);
        }
    }
    void send() {
        auto* const w = new write{};
        w->request.data = this;
        w->sent = steady::now();
        raft_buffer b{raft_malloc(how_.payload_bytes), how_.payload_bytes};
        std::memset(b.base, 'x', b.len);
        auto const done = [](struct raft_apply* r, int status, void*) {
            check(status == 0, "cowsql: a write failed");
            auto* const ended = reinterpret_cast<write*>(r);
            auto* const me = static_cast<server*>(r->data);
            auto const now = steady::now();
            if (me->begin_ <= ended->sent)
                me->latencies_.push_back(microseconds(now - ended->sent));
            delete ended;
            me->send();
        };
        check(raft_apply(&raft_, &w->request, &b, 1, done) == 0, "cowsql: a write was refused");
    }

    settings how_;
    std::string address_;
    uv_loop_t loop_{};
    raft_uv_transport transport_{};
    raft_io io_{};
    raft_fsm machine_{};
    struct raft raft_ {};
    std::uint64_t applied_ = 0;
    steady::time_point begin_;
    std::vector<double> latencies_;
};

}  // namespace

int main(int argc, char** argv) {
    if (argc != 8) return std::fputs("bench calls this program\n", stderr), 2;
    settings const how{static_cast<std::uint32_t>(std::atoi(argv[1])),
                       std::chrono::milliseconds{std::atoi(argv[2])},
                       std::strtoul(argv[3], nullptr, 10),
                       argv[4],
                       {argv[5], argv[6], argv[7]}};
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
