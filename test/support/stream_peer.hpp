// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_STREAM_PEER_HPP
#define QUORATE_TEST_SUPPORT_STREAM_PEER_HPP

#include <cstdint>
#include <optional>
#include <quorate/service/detail/stream/frames.hpp>
#include <quorate/service/detail/stream/messages.hpp>
#include <string>
#include <string_view>

namespace client_test {

inline constexpr std::string_view switching =
    "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: quorate/1\r\n\r\n";

template <class Message>
std::string frame_of(std::uint64_t request, Message const& m, std::uint64_t group = 0) {
    std::string out;
    quorate::service::frame_writer{}.append(out, request, m, group);
    return out;
}

/// Cuts what a client sends into its HTTP request and its frames.
class stream_peer {
public:
    struct frame {
        quorate::service::frame_kind kind{};
        std::uint64_t request = 0;
        std::string body;
        std::uint64_t group = 0;

        template <class Message>
        Message as() const {
            return quorate::service::parse_message<Message>(quorate::service::bytes_of(body))
                .value();
        }
    };

    void receive(std::string_view bytes) {
        for (; !bytes.empty() && !request_.ends_with("\r\n\r\n"); bytes.remove_prefix(1))
            request_ += bytes.front();
        frames_.receive(bytes);
    }
    std::string const& request() const { return request_; }
    std::optional<frame> next() {
        auto const head = frames_.head();
        auto const body = head ? frames_.body(*head) : std::nullopt;
        if (!body) return std::nullopt;
        frames_.pop(*head);
        return frame{head->kind, head->request, std::string{quorate::service::chars_of(*body)},
                     head->group};
    }

private:
    std::string request_;
    quorate::service::frame_reader frames_;
};

}  // namespace client_test

#endif
