// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_KV_CONSOLE_HPP
#define QUORATE_TEST_SUPPORT_KV_CONSOLE_HPP

#include <cstdint>
#include <programs/kv/protocol/conversation.hpp>
#include <programs/kv/protocol/pipeline.hpp>
#include <programs/kv/store.hpp>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace support {

/// Answers requests as a server with one client would, one after the other.
class kv_console {
public:
    std::string operator()(kv::request r) {
        return std::visit([&](auto&& next) { return reply_to(std::move(next)); },
                          conversation.take(std::move(r), now));
    }

    kv::store store;
    kv::conversation conversation;
    std::int64_t now = 1'800'000'000'000;  ///< in milliseconds of Unix time

private:
    static std::string reply_to(std::string&& text) { return std::move(text); }
    std::string reply_to(kv::key_write&& w) {
        if (w.watched) kv::transaction_of(w.command)->watched = std::move(*w.watched);
        return kv::to_reply(store.apply(std::move(w.command), {{1, 2}, {}}),
                            conversation.client().version);
    }
    std::string reply_to(kv::key_read&& r) {
        kv::read_batch batch;
        batch.reads.push_back({{0, 1, conversation.client().version},
                               r.what,
                               std::move(r.words),
                               r.now,
                               std::move(r.watched)});
        batch.run(store.keys(), 1);
        if (batch.missing_time != 0) {
            store.apply(kv::timed{batch.missing_time, kv::drop_ended{}});
            batch.run(store.keys(), 1);
        }
        std::string text;
        batch.replies.at(0).take(text, batch.replies[0].size());
        return text;
    }
    static std::string reply_to(kv::node_request&&) { return "+node\r\n"; }
    static std::string reply_to(kv::login&&) { return kv::error_reply(kv::no_users); }
    static std::string reply_to(kv::disconnect&&) { return "+left\r\n"; }
};

}  // namespace support

#endif
