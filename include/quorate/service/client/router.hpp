// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_CLIENT_ROUTER_HPP
#define QUORATE_SERVICE_CLIENT_ROUTER_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <quorate/codecs/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/service/client/options.hpp>
#include <quorate/service/client/server_link.hpp>
#include <quorate/service/client/server_list.hpp>
#include <quorate/service/client/wake_time.hpp>
#include <quorate/service/stream/messages.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>
#include <vector>

// Hides macros of other libraries from this header.
#include <quorate/macros/push.hpp>

namespace quorate::inline v1::service {

/// Tells the owner of the sockets to open or to close a connection.
struct link_order {
    link_id link = 0;
    std::string address{};   ///< to dial; empty: close the connection
    std::uint32_t turn = 0;  ///< if the host has several IP addresses: which one to try first
};

/// Decides which servers a client connects to, and which connection carries its requests: the
/// current one. It prefers the leader to another ready server, and that to one that is not ready or
/// keeps rejecting. While it uses one, it looks for a better one. Pure; not thread-safe.
class client_router {
public:
    client_router(client_options const& o, hello_message hello, std::uint64_t seed)
        : servers_{o, seed},
          hello_{std::move(hello)},
          token_{o.token},
          silence_{o.silence.value},
          connect_timeout_{o.connect_timeout.value},
          wants_sessions_{o.use_sessions} {}

    /// Null if it has ended. Valid until a connection is added or ends.
    server_link* find(link_id id) {
        auto const found = std::ranges::find(links_, id, &server_link::id);
        return found == links_.end() ? nullptr : &*found;
    }
    /// 0 if there is none. A connection stays current until it ends.
    link_id current() const { return current_; }
    /// A better connection waits until the writes on the current one are answered, so no further
    /// write may be sent. Otherwise writes could overtake each other.
    bool is_moving() const { return moving_since_.has_value(); }
    /// The first current server decides this.
    bool uses_sessions() const { return uses_sessions_.value_or(false); }
    std::vector<link_order>& orders() { return orders_; }

    /// Ends the connection if the server is not the expected one.
    void take_view(server_link& link, view_message view, instant now) {
        if (auto bad = servers_.accept(link.address(), view)) end(link.id(), std::move(bad), now);
        else link.take_view(std::move(view), now);
    }
    /// The current server has executed a request.
    void served() { rejections_ = 0; }
    /// The current server could not execute a request for now.
    void rejected(instant now) {
        if (rejections_++ == 0) rejecting_since_ = now;
        doubted_until_ = now + doubt;
        if (rejections_ < 3 || now < rejecting_since_ + rejecting_max) return;
        std::erase_if(avoided_until_, [now](auto const& a) { return a.second <= now; });
        avoided_until_[find(current_)->view()->node] = now + avoidance;
    }
    /// Ends a connection, unless it has ended. `why` is empty if the server is not to blame.
    void end(link_id id, failure why, instant now) {
        auto const* const link = find(id);
        if (!link) return;
        bool const was_useful = id == current_ && link->began() + useful_after <= now;
        servers_.ended(link->address(), std::move(why), was_useful, now);
        std::erase_if(links_, [id](server_link const& l) { return l.id() == id; });
        orders_.push_back({id});
        if (id == last_dialled_) next_dial_ = now;
        if (id != current_) return;
        current_ = 0;
        rejections_ = 0;
        moving_since_.reset();
    }
    void end_all(instant now) {
        while (!links_.empty()) end(links_.back().id(), {}, now);
    }

    /// Ends the connections that are dead or not needed, and chooses the current one.
    void choose(wake_time& time, bool has_writes_in_flight) {
        end_each(time.now(), [&](server_link const& link) { return verdict_on(link, time); });
        server_link const* best = nullptr;
        for (auto const& link : links_)
            if (link.id() != current_ && rank_of(best, time) < rank_of(&link, time)) best = &link;
        if (best && should_use(*best, time, has_writes_in_flight)) use(*best, time.now());
        else if (rank_of(best, time) < rank::ready) moving_since_.reset();
        end_each(time.now(), [&](server_link const& link) {
            return is_spare(link, time) ? std::optional{failure{}} : std::nullopt;
        });
    }
    /// Why no server will accept this client, if that has become clear. It is returned once.
    failure take_refusal(bool has_calls) {
        bool const is_searching = has_calls && current_ == 0;
        auto why = is_searching ? servers_.refusal() : failure{};
        if (why || !is_searching) servers_.begin_round();
        return why;
    }
    /// Dials and pings. A client without calls only keeps the connection that it has.
    void probe(wake_time& time, bool has_calls) {
        if (has_calls) dial(time);
        for (auto& link : links_) {
            if (!link.view() || link.silent_since()) continue;
            bool const has_rejected = rejections_ != 0 && time.now() < doubted_until_;
            bool const is_doubtful = rank_of(&link, time) < rank::ready || has_rejected;
            // A new connection often follows a leader's death, and that election is short.
            auto const soon = std::clamp(link.answered() - link.began(), first_ping, doubtful_ping);
            auto const pause = !has_calls ? idle_ping : is_doubtful ? soon : busy_ping;
            if (!time.has_come(link.answered() + pause)) continue;
            link.ping(time.now());
            time.has_come(time.now() + silence_);
        }
    }

    /// One line about why calls may be waiting.
    std::string trouble() const {
        auto const link = std::ranges::find_if(links_, [this](server_link const& l) {
            return current_ == 0 ? l.view().has_value() : l.id() == current_;
        });
        if (link == links_.end()) return servers_.trouble();
        auto const& view = *link->view();
        return link->address().text + (!view.cluster    ? ": it belongs to no cluster yet"
                                       : !view.leader   ? ": it knows no leader"
                                       : !view.is_ready ? ": it is not ready"
                                                        : ": it is ready, but gave no result");
    }

private:
    using milliseconds = std::chrono::milliseconds;
    enum class rank : std::uint8_t { unusable, unfit, ready, leader };

    /// The head start of a dial over the next one, and of ready servers over an unfit one.
    static constexpr duration head_start = milliseconds{250};
    static constexpr duration redial_pause_max = milliseconds{1000};
    static constexpr duration leader_redial_pause_max = milliseconds{8000};
    static constexpr duration useful_after = milliseconds{1000};
    /// After this long an unfit server's address is dialled again: a load balancer may be there.
    static constexpr duration unfit_kept = milliseconds{2000};
    static constexpr duration rejecting_max = milliseconds{1000};
    static constexpr duration avoidance = milliseconds{5000};
    /// How long a rejection makes pings frequent. A repeated watch may get no answer for days.
    static constexpr duration doubt = milliseconds{2000};
    static constexpr duration first_ping = milliseconds{4};
    static constexpr duration doubtful_ping = milliseconds{100};
    static constexpr duration busy_ping = milliseconds{500};
    static constexpr duration idle_ping = milliseconds{10'000};  ///< a server waits for 30 s

    rank rank_of(server_link const* link, wake_time& time) const {
        if (!link || !link->view() || !link->view()->cluster) return rank::unusable;
        auto const& view = *link->view();
        auto const avoided = avoided_until_.find(view.node);
        if (!view.is_ready || (avoided != avoided_until_.end() && !time.has_come(avoided->second)))
            return rank::unfit;
        return view.node == view.leader ? rank::leader : rank::ready;
    }

    /// Ends each connection for which `why(link)` returns a value.
    template <class Why>
    void end_each(instant now, Why why) {
        for (auto i = links_.size(); i-- != 0;)
            if (auto reason = why(links_[i])) end(links_[i].id(), std::move(*reason), now);
    }
    /// (rule: silence-ends-a-connection)
    std::optional<failure> verdict_on(server_link const& link, wake_time& time) const {
        if (!link.view() && time.has_come(link.began() + connect_timeout_))
            return failure{errc::not_running, "no answer within connect_timeout"};
        if (link.silent_since() && time.has_come(*link.silent_since() + silence_))
            return failure{errc::not_running, "no answer to a ping"};
        if (link.view() && uses_sessions() && !link.view()->has_sessions)
            return failure{errc::wrong_version, "it has no sessions, unlike an earlier server"};
        return std::nullopt;
    }
    bool should_use(server_link const& other, wake_time& time, bool has_writes_in_flight) {
        auto const offered = rank_of(&other, time);
        if (current_ == 0)
            return rank::ready <= offered || time.has_come(other.began() + head_start);
        auto const present = rank_of(find(current_), time);
        if (offered < rank::ready || offered <= present) return moving_since_.reset(), false;
        if (!moving_since_) moving_since_ = time.now();
        // A session repeats its writes, so it need not wait for a server that may never answer.
        if (!has_writes_in_flight || (uses_sessions() && present < rank::ready)) return true;
        return time.has_come(*moving_since_ + silence_);
    }
    void use(server_link const& link, instant now) {
        auto const id = link.id();
        if (!uses_sessions_) uses_sessions_ = wants_sessions_ && link.view()->has_sessions;
        end(current_, {}, now);
        current_ = id;
    }
    bool is_spare(server_link const& link, wake_time& time) {
        if (link.id() == current_) return false;
        auto const present = rank_of(find(current_), time);
        auto const offered = rank_of(&link, time);
        if (!link.view()) return present == rank::leader;
        if (rank::ready <= present) return offered <= present;
        return offered < rank::ready && time.has_come(link.began() + unfit_kept);
    }

    void dial(wake_time& time) {
        auto const* const e = next_to_dial(time);
        if (!e || !time.has_come(next_dial_)) return;
        links_.emplace_back(++last_dialled_, e->at, token_, hello_, time.now());
        orders_.push_back({last_dialled_, e->at.text, e->endings});
        next_dial_ = time.now() + head_start;
        time.has_come(next_dial_);
        time.has_come(time.now() + connect_timeout_);
    }
    server_list::entry const* next_to_dial(wake_time& time) {
        auto const* const used = find(current_);
        auto const present = rank_of(used, time);
        if (present == rank::leader) return nullptr;
        auto const is_free = [&](server_list::entry const& e) {
            return std::ranges::none_of(links_, [&](server_link const& link) {
                if (link.address() != e.at) return false;
                bool const is_stale = &link == used && present < rank::ready &&
                                      time.has_come(link.began() + unfit_kept);
                return !is_stale;
            });
        };
        if (present < rank::ready) return servers_.next(time, redial_pause_max, is_free);
        if (is_moving()) return nullptr;
        auto const& view = *used->view();
        auto const avoided = avoided_until_.find(view.leader);
        if (avoided != avoided_until_.end() && !time.has_come(avoided->second)) return nullptr;
        auto const* const known = servers_.next(time, leader_redial_pause_max, [&](auto const& e) {
            return is_leader_at(e, view) && is_free(e);
        });
        if (known) return known;
        // The leader may be at a given address that differs from the one that it announces.
        return servers_.next(time, leader_redial_pause_max, [&](auto const& e) {
            return !e.at.is_learned() && !e.answered && is_free(e);
        });
    }
    static bool is_leader_at(server_list::entry const& e, view_message const& view) {
        if (!view.leader) return false;
        return e.at.node == view.leader || e.answered == view.leader ||
               std::ranges::any_of(view.members, [&](view_message::member const& m) {
                   return m.id == view.leader && m.address == e.at.text;
               });
    }

    server_list servers_;
    hello_message hello_;
    std::string token_;
    duration silence_;
    duration connect_timeout_;
    bool wants_sessions_;
    std::optional<bool> uses_sessions_;

    std::vector<server_link> links_;  ///< at most one for each address, beside the current one
    std::vector<link_order> orders_;
    link_id current_ = 0;
    link_id last_dialled_ = 0;
    instant next_dial_ = instant::min();
    std::optional<instant> moving_since_;
    std::uint64_t rejections_ = 0;  ///< by the current server, since it last executed a request
    instant rejecting_since_{};
    instant doubted_until_{};
    std::map<node_id, instant> avoided_until_;  ///< the servers that kept rejecting
};

}  // namespace quorate::inline v1::service

#include <quorate/macros/pop.hpp>

#endif
