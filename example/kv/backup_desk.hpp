// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_BACKUP_DESK_HPP
#define QUORATE_EXAMPLE_KV_BACKUP_DESK_HPP

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/strand.hpp>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <quorate.hpp>
#include <quorate/backups/take.hpp>
#include <quorate/snapshot_stores/file_format.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "quorum.hpp"
#include "resp.hpp"
#include "store.hpp"

namespace kv {

/// The backups that clients fetch, as `kv_ctl backup` does:
///
///   CLUSTER.BACKUP [INDEX-TIME]    the name of a backup: that of this entry and time, if it is
///                                  still here, otherwise a new one
///   CLUSTER.BACKUP NAME NUMBER     a chunk of it, behind its checksum; behind the last chunk the
///                                  head
///
/// The client asks for one chunk after the other. So it sets the pace, and after a broken
/// connection it goes on where it was. Used in the thread of the connections; chunks are read where
/// the disk is.
class backup_desk {
public:
    using node_type = quorate::node<store, policies>;
    using answer = std::function<void(std::string)>;

    backup_desk(node_type& node, boost::asio::io_context& network, policies::blocking_executor disk)
        : node_{node}, network_{network}, reading_{std::move(disk)}, timer_{network} {}

    /// What one request may take of the memory, with its reply.
    static constexpr std::size_t bytes_max = quorate::snapshot_stores::chunk_bytes_default + 1024;

    void take(request const& r, answer done) {
        if (r.size() == 3) {
            auto const number = parse_integer(r[2]);
            if (number && 0 <= *number)
                return read(r[1], static_cast<std::uint64_t>(*number), std::move(done));
        }
        if (2 < r.size())
            return done(
                error_reply("ERR CLUSTER.BACKUP [index-time], or name and number of a chunk"));
        auto const known = std::ranges::find_if(
            held_, [&](auto const& b) { return r.size() == 2 && b->key() == r[1]; });
        if (known != held_.end()) return give(**known, {std::move(done)});
        waiting_.push_back(std::move(done));
        begin();
    }

private:
    struct held {
        held(node_type::backup b, std::int64_t now)
            : from{std::move(b)},
              name{quorate::snapshot_stores::to_file_name(from.id())},
              taken_at{static_cast<std::uint64_t>(now)} {}
        std::string key() const {
            return std::to_string(from.id().at.index.value) + "-" + std::to_string(taken_at);
        }
        node_type::backup from;  ///< used by `reading_` only, but for its id
        std::string name;
        std::uint64_t taken_at;  ///< so that all of its heads are the same
        std::chrono::steady_clock::time_point used = std::chrono::steady_clock::now();
        bool is_fetched = false;  ///< its last chunk was asked for, and nothing since
    };
    /// Makes one backup for all who wait. Who comes meanwhile waits for the next one: this one need
    /// not have what was acknowledged to him.
    void begin() {
        if (is_making_ || waiting_.empty()) return;
        auto const oldest = std::ranges::min_element(held_, {}, [](auto const& b) {
            return std::pair{!b->is_fetched, b->used};
        });
        if (held_max <= held_.size()) {
            if (!(*oldest)->is_fetched &&
                std::chrono::steady_clock::now() < (*oldest)->used + std::chrono::seconds{20})
                return refuse(std::exchange(waiting_, {}),
                              "TRYAGAIN others fetch backups from this server");
            held_.erase(oldest);
        }
        is_making_ = true;
        quorate::backups::async_take(
            node_, [this, callers = std::exchange(waiting_, {})](boost::system::error_code ec,
                                                                 node_type::backup from) {
                is_making_ = false;
                if (ec) refuse(callers, "TRYAGAIN no backup now: " + quorate::message_of(ec));
                else give(keep(std::move(from)), callers);
                begin();
            });
    }
    held& keep(node_type::backup from) {
        auto fresh = std::make_shared<held>(std::move(from), node_log::unix_time());
        auto const known =
            std::ranges::find_if(held_, [&](auto const& b) { return b->name == fresh->name; });
        if (known != held_.end()) {
            // Nothing was written since, so a client may go on with what it has. But the older file
            // may be damaged, and this one have taken its place.
            fresh->taken_at = (*known)->taken_at;
            *known = std::move(fresh);
            return **known;
        }
        held_.push_back(std::move(fresh));
        if (held_.size() == 1) close_unused();
        return *held_.back();
    }
    static void refuse(std::vector<answer> const& callers, std::string const& why) {
        for (auto const& done : callers) done(error_reply(why));
    }
    static void give(held& b, std::vector<answer> const& callers) {
        b.used = std::chrono::steady_clock::now();
        b.is_fetched = false;
        std::string out;
        reply::bulk(out, b.name);
        for (auto const& done : callers) done(out);
    }

    static constexpr std::size_t held_max = 4;
    /// A backup that nobody asks for takes its space for so long.
    static constexpr std::chrono::minutes patience{10};

    void read(std::string_view name, std::uint64_t number, answer done) {
        auto const known =
            std::ranges::find_if(held_, [&](auto const& b) { return b->name == name; });
        if (known == held_.end() || (*known)->from.id().digest.chunks < number)
            return done(error_reply("ERR this server has no such backup any more: begin anew"));
        auto const chunks = (*known)->from.id().digest.chunks;
        (*known)->used = std::chrono::steady_clock::now();
        (*known)->is_fetched = chunks == 0 || number + 1 == chunks;
        boost::asio::post(reading_, [this, &network = network_, b = *known, number,
                                     done = std::move(done)]() mutable {
            std::string text;
            bool const is_read = read_chunk(*b, static_cast<std::uint32_t>(number), text);
            boost::asio::post(network, [this, b = std::move(b), is_read, text = std::move(text),
                                        done = std::move(done)]() mutable {
                if (!is_read) replace(b);
                done(std::move(text));
            });
        });
    }
    /// The file was whole when it was opened. The next backup reads the node's snapshot anew, so
    /// the node finds the damage and makes another one. That does not wait until somebody asks.
    void replace(std::shared_ptr<held> const& damaged) {
        if (std::erase(held_, damaged) != 0)
            quorate::backups::async_take(
                node_, [](boost::system::error_code, node_type::backup const&) {});
    }
    /// Gives the reply. False if the chunk cannot be read. Blocks.
    static bool read_chunk(held& b, std::uint32_t number, std::string& out) {
        quorate::writer head;
        quorate::snapshot_chunk c;
        if (number == b.from.id().digest.chunks) {
            auto h = b.from.head();
            h.taken_at = b.taken_at;
            h.encode(head);
            c.bytes = head.view();
            c.checksum = quorate::codecs::crc32c(0, c.bytes);
        } else if (auto const bad = b.from.read(number, c)) {
            out = error_reply("ERR " + bad.text + ": begin anew");
            return bad.code == quorate::errc::store_shortage;
        }
        reply::array(out, 2);
        reply::integer(out, c.checksum);
        reply::bulk(out, {reinterpret_cast<char const*>(c.bytes.data()), c.bytes.size()});
        return true;
    }
    void close_unused() {
        auto const since = std::chrono::steady_clock::now() - patience;
        std::erase_if(held_, [&](auto const& b) { return b->used <= since; });
        if (held_.empty()) return;
        timer_.expires_after(patience / 10);
        timer_.async_wait([this](boost::system::error_code ec) {
            if (!ec) close_unused();
        });
    }

    node_type& node_;
    boost::asio::io_context& network_;
    boost::asio::strand<policies::blocking_executor> reading_;
    boost::asio::steady_timer timer_;
    std::vector<std::shared_ptr<held>> held_;
    std::vector<answer> waiting_;  ///< for the next backup
    bool is_making_ = false;
};

}  // namespace kv

#endif
