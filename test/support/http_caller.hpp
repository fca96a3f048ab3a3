// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_HTTP_CALLER_HPP
#define QUORATE_TEST_SUPPORT_HTTP_CALLER_HPP

#include <boost/asio/buffer.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <chrono>
#include <cstddef>
#include <quorate/transports/detail/address.hpp>
#include <quorate/transports/detail/tcp_socket.hpp>
#include <string>
#include <thread>

namespace http_test {

/// A blocking client of a server that runs on other threads. No wait takes more than 10 s.
class caller {
public:
    explicit caller(std::string const& address) {
        using namespace quorate::transports;
        socket_.connect(*numeric_endpoint(*parse_address(address)), error_);
    }
    bool is_connected() const { return !error_; }
    bool send(std::string const& bytes) {
        boost::asio::write(socket_, boost::asio::buffer(bytes), error_);
        return !error_;
    }
    /// The next bytes; empty if the connection has ended, and "timeout" if nothing happens.
    std::string read_some() {
        std::string bytes(65536, '\0');
        std::size_t size = 0;
        socket_.async_read_some(boost::asio::buffer(bytes),
                                [&](auto, std::size_t got) { size = got; });
        context_.restart();
        if (context_.run_for(std::chrono::seconds{10}) != 0) return bytes.substr(0, size);
        socket_.close();
        context_.restart();
        context_.run();
        return "timeout";
    }
    /// All bytes until the connection ends; "timeout" if it does not.
    std::string read_all() {
        std::string all;
        for (auto more = read_some(); !more.empty(); more = read_some()) {
            if (more == "timeout") return more;
            all += more;
        }
        return all;
    }

private:
    boost::asio::io_context context_;
    boost::asio::ip::tcp::socket socket_{context_};
    boost::system::error_code error_;
};

inline std::string request(std::string const& method, std::string const& path,
                           std::string const& body = "", std::string const& fields = "") {
    return method + " " + path +
           " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n" + fields +
           "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
}

struct response {
    explicit response(std::string const& bytes) {
        auto const end = bytes.find("\r\n\r\n");
        if (end == std::string::npos) return;
        status = std::stoi(bytes.substr(9, 3));
        body = bytes.substr(end + 4);
    }
    bool has(std::string const& part) const { return body.find(part) != std::string::npos; }

    int status = 0;  ///< 0 if there was no response
    std::string body;
};

/// One request on a connection of its own.
inline response ask(std::string const& address, std::string const& method, std::string const& path,
                    std::string const& body = "", std::string const& fields = "") {
    caller c{address};
    c.send(request(method, path, body, fields + "Connection: close\r\n"));
    return response{c.read_all()};
}

/// Polls for at most 10 s.
template <class Condition>
bool eventually(Condition holds) {
    auto const end = std::chrono::steady_clock::now() + std::chrono::seconds{10};
    while (!holds()) {
        if (std::chrono::steady_clock::now() > end) return false;
        std::this_thread::sleep_for(std::chrono::milliseconds{1});
    }
    return true;
}

}  // namespace http_test

#endif
