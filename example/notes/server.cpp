// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The network layer, which is the same with and without replication.
#include "server.hpp"
#include <uv.h>
#include <charconv>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <iostream>
#include <stdexcept>

namespace notes {
namespace {

/// Reads a request, has a worker answer it, writes the reply, and repeats. It deletes itself.
class connection {
public:
    static void accept(uv_stream_t* listener, int status) {
        if (status < 0) return;
        auto* const c = new connection{*listener};
        if (uv_accept(listener, &c->socket_.stream) < 0) c->close();
        else c->read();
    }

private:
    static constexpr std::size_t length_bytes = 4;
    static constexpr std::uint32_t request_bytes_max = 1U << 20U;

    explicit connection(uv_stream_t& listener) : handle_{*static_cast<handler*>(listener.data)} {
        uv_tcp_init(listener.loop, &socket_.tcp);
        socket_.tcp.data = work_.data = write_.data = this;
    }
    template <class HandleOrRequest>
    static connection& of(HandleOrRequest* h) {
        return *static_cast<connection*>(h->data);
    }
    uv_buf_t buffer_from(std::size_t at) {
        return uv_buf_init(buffer_.data() + at, static_cast<unsigned>(buffer_.size() - at));
    }

    void read() {
        buffer_.resize(length_bytes);
        received_ = 0;
        auto const lend = [](uv_handle_t* h, std::size_t, uv_buf_t* out) {
            *out = of(h).buffer_from(of(h).received_);
        };
        auto const done = [](uv_stream_t* s, ssize_t n, uv_buf_t const*) { of(s).on_read(n); };
        if (uv_read_start(&socket_.stream, lend, done) < 0) close();
    }
    void on_read(ssize_t count) {
        if (count < 0) return close();
        received_ += static_cast<std::size_t>(count);
        if (received_ == length_bytes) {
            std::uint32_t length = 0;
            std::memcpy(&length, buffer_.data(), length_bytes);
            is_too_long_ = ntohl(length) > request_bytes_max;
            if (!is_too_long_) buffer_.resize(length_bytes + ntohl(length));
        }
        if (received_ < buffer_.size()) return;
        uv_read_stop(&socket_.stream);
        uv_queue_work(
            socket_.tcp.loop, &work_, [](uv_work_t* w) { of(w).answer(); },
            [](uv_work_t* w, int) { of(w).write(); });
    }
    void answer() {
        Reply reply;
        try {
            Request request;
            if (is_too_long_) reply.set_error("a request may have at most 1 MiB");
            else if (request.ParseFromString(buffer_.substr(length_bytes)))
                reply = handle_(request);
            else reply.set_error("the request is invalid; see notes.proto");
        } catch (std::exception const& e) {
            reply.set_error(e.what());
        }
        std::uint32_t const length = htonl(static_cast<std::uint32_t>(reply.ByteSizeLong()));
        buffer_.assign(reinterpret_cast<char const*>(&length), length_bytes);
        reply.AppendToString(&buffer_);
    }
    void write() {
        auto const bytes = buffer_from(0);
        auto const done = [](uv_write_t* w, int status) {
            if (status < 0 || of(w).is_too_long_) of(w).close();
            else of(w).read();
        };
        if (uv_write(&write_, &socket_.stream, &bytes, 1, done) < 0) close();
    }
    void close() {
        uv_close(&socket_.handle, [](uv_handle_t* h) { delete &of(h); });
    }

    handler const& handle_;
    uv_any_handle socket_{};
    uv_work_t work_{};
    uv_write_t write_{};
    std::string buffer_;  ///< the request, and then its reply
    std::size_t received_ = 0;
    bool is_too_long_ = false;
};

}  // namespace

void serve(std::string const& port, handler handle) {
    auto const check = [&](int status) {
        if (status < 0) throw std::runtime_error{"port " + port + ": " + uv_strerror(status)};
    };
    std::uint16_t number = 0;
    auto const* const end = port.data() + port.size();
    if (std::from_chars(port.data(), end, number).ptr != end || number == 0) check(UV_EINVAL);
    sockaddr_in address{};
    check(uv_ip4_addr("127.0.0.1", number, &address));

    std::signal(SIGPIPE, SIG_IGN);
    uv_any_handle listener{};
    check(uv_tcp_init(uv_default_loop(), &listener.tcp));
    listener.tcp.data = &handle;
    check(uv_tcp_bind(&listener.tcp, reinterpret_cast<sockaddr const*>(&address), 0));
    check(uv_listen(&listener.stream, SOMAXCONN, connection::accept));
    std::cout << "listening on 127.0.0.1:" << port << '\n' << std::flush;
    uv_run(uv_default_loop(), UV_RUN_DEFAULT);
}

}  // namespace notes
