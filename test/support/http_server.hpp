// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_HTTP_SERVER_HPP
#define QUORATE_TEST_SUPPORT_HTTP_SERVER_HPP

#include <atomic>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <memory>
#include <quorate/service/detail/http/port.hpp>
#include <string>
#include <thread>
#include <utility>

namespace http_test {

/// A port on a thread of its own. /hang never answers, nor do /watch and /stream if there is room
/// for them. /endless sends a body of a terabyte, and any other path gives the names in the
/// client's certificate.
class server {
public:
    explicit server(quorate::service::http_limits const& limits,
                    quorate::service::any_tls tls = {}) {
        using namespace quorate::service;
        auto const judge = [this](http_head const&, http_client const&) {
            return is_refusing ? http_verdict{text_response(403, "")}
                               : http_verdict{.may = right::read};
        };
        auto const run = [this](http_request const& r, http_client const& from,
                                http_responder const& respond) {
            ++requests;
            if (r.head.path == "/hang") return;
            if (bool const is_watch = r.head.path == "/watch";
                is_watch || r.head.path == "/stream") {
                auto const full =
                    respond.begin(is_watch ? long_request::watch : long_request::stream);
                if (full) respond(rejection(503, full));
                return;
            }
            auto answer = text_response(200, "names:");
            for (auto const& name : from.certificate_names) answer.body += " " + name;
            if (r.head.path == "/endless") {
                answer.body.clear();
                answer.source_size = std::uint64_t{1} << 40U;
                answer.source = [share = download_](auto const& take) {
                    take(std::string(65536, 'x'));
                };
            }
            respond(std::move(answer));
        };
        port_ = std::make_shared<http_port>(
            strand_, http_service{judge, run, limits, http_style::persistent, std::move(tls)});
        endpoints const at{{boost::asio::ip::address_v4::loopback(), 0}};
        BOOST_REQUIRE(!port_->listen(at, "127.0.0.1:0", "tests"));
        address = port_->address();
        boost::asio::post(strand_, [this] { port_->start(); });
        thread_ = std::thread{[this] { context_.run(); }};
    }
    /// It returns only if a closed port leaves no work in the context.
    ~server() {
        boost::asio::post(strand_, [this] { port_->close(); });
        thread_.join();
    }
    void check_rights() {
        boost::asio::post(strand_, [this] { port_->check_rights(); });
    }
    long downloads() const { return download_.use_count() - 1; }

    std::string address;
    std::atomic<int> requests = 0;
    std::atomic<bool> is_refusing = false;

private:
    std::shared_ptr<int> download_ = std::make_shared<int>();  ///< each download has a share
    boost::asio::io_context context_;
    quorate::service::port_executor strand_{context_.get_executor()};
    std::shared_ptr<quorate::service::http_port> port_;
    std::thread thread_;
};

}  // namespace http_test

#endif
