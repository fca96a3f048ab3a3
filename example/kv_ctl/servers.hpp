// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_CTL_SERVERS_HPP
#define QUORATE_EXAMPLE_KV_CTL_SERVERS_HPP

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <future>
#include <kv_client/redis_connection.hpp>
#include <quorate/service/text/odd_characters.hpp>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <variant>
#include <vector>

namespace kv_ctl {

using kv_client::reply;
using steady = std::chrono::steady_clock;

/// What a server says of itself.
struct seen_server {
    std::string client;  ///< where it was asked
    std::string info;
    std::string members;  ///< these two only if it was looked at closely
    std::string metrics;
    std::string field(std::string_view name) const { return kv_client::info_field(info, name); }
    bool leads() const { return field("role") == "leader"; }
};

/// What the servers of --at said.
struct sight {
    std::vector<seen_server> servers;
    std::string missing;  ///< the addresses where none was seen, and why; empty if there are none
};

/// What an operator has to look at: the machine, the server on it, or the address. `none`: it sent
/// what no kv server sends.
inline std::string absence(kv_client::trouble why) {
    using enum kv_client::trouble;
    auto const& how = kv_client::redis_connection::how;
    switch (why) {
        case unknown_name: return " has a name that nobody knows";
        case refused: return " is not there: nothing listens at this port";
        case silence: return " did not answer";
        case no_trust: return " has no certificate that --cacert vouches for, or no TLS";
        case no_login: {
            auto const odd = quorate::service::name_odd_character(how.user + how.password);
            return " refuses the user or the password: --user, and REDISCLI_AUTH" +
                   (odd.empty() ? "" : "; there is " + odd + " in them");
        }
        case none:
        case closed: break;
    }
    std::string const what = why == none
                                 ? " is no kv server"
                                 : " closed the connection without an answer: it was killed";
    // A server that wants more closes the connection without a word.
    if (how.authorities.empty())
        return what + ", or wants TLS (--cacert), or is the --peer of one: give its --client";
    return what + ", or wants a certificate of yours (--cert, --key)";
}

/// How a command ended.
struct answer {
    enum class kind { done, refused, no_leader, unknown } what = kind::no_leader;
    reply said{};
    std::string text{};  ///< one line: why it is not done; or, if done, why no leader answered
};

/// The servers that an operator named, by the addresses for clients. Each try asks anew which of
/// them leads. An error that names the leader says which node to look for, and not where: nodes
/// know each other by other addresses.
class servers {
public:
    /// A leader is looked for as long as an election may take. A command waits at most
    /// `wait_max` for its end.
    servers(std::vector<std::string> at, std::chrono::seconds wait_max)
        : at_{std::move(at)},
          deadline_{steady::now() + wait_max},
          look_until_{std::min(deadline_, steady::now() + std::chrono::seconds{10})} {}

    /// Asks all servers at once, so that servers that are down cost 2 s together, however many they
    /// are. `closely`: asks for more than INFO, and waits for less than a second.
    sight look(bool closely = false) const {
        // If the system grants no thread, one is asked after the other.
        constexpr auto how = std::launch::async | std::launch::deferred;
        std::vector<std::future<std::variant<seen_server, std::string>>> asked;
        for (auto const& address : at_)
            asked.push_back(std::async(how, &servers::look_at, address, closely));
        sight all;
        for (auto& one : asked) {
            auto seen = one.get();
            if (auto* const server = std::get_if<seen_server>(&seen))
                all.servers.push_back(std::move(*server));
            else all.missing += (all.missing.empty() ? "" : "; ") + std::get<std::string>(seen);
        }
        return all;
    }

    /// Asks the leader. If there is none for as long as two elections take, or if it dies over the
    /// answer, asks any server that answers: to read twice does no harm.
    template <class Words>
    answer read(Words words) const {
        auto const leader =
            at_leader(words, std::min(look_until_, steady::now() + std::chrono::seconds{3}));
        using enum answer::kind;
        if (leader.what != no_leader && leader.what != unknown) return leader;
        auto const seen = look().servers;
        for (auto const& server : seen) {
            auto other = at(server, words(seen));
            if (other.what != done) continue;
            other.text = leader.text;
            return other;
        }
        return at_leader(words);
    }

    /// Runs what `words(seen)` gives at the leader. A request that was certainly not executed is
    /// tried again for a while. A request that may have been executed is never tried again.
    template <class Words>
    answer at_leader(Words words) const {
        return at_leader(words, look_until_);
    }

    template <class Words>
    answer at_leader(Words words, steady::time_point until) const {
        // Where there is no server at all, the address is wrong more often than that all restart.
        auto const somebody_until = steady::now() + std::chrono::seconds{2};
        for (;;) {
            auto const seen = look();
            if (auto text = apart(seen.servers); !text.empty())
                return {answer::kind::refused, {}, std::move(text)};
            auto const* leader = leader_of(seen.servers);
            auto last = leader ? at(*leader, words(seen.servers))
                               : answer{answer::kind::no_leader, {}, why_none(seen)};
            // Once a server is up, it may need as long as an election takes.
            auto const end = seen.servers.empty() ? std::min(until, somebody_until) : until;
            if (last.what != answer::kind::no_leader || end <= steady::now()) return last;
            std::this_thread::sleep_for(std::chrono::milliseconds{100});
        }
    }

    answer at(seen_server const& server, std::vector<std::string> const& words) const {
        using enum answer::kind;
        auto const left =
            std::chrono::duration_cast<std::chrono::milliseconds>(deadline_ - steady::now());
        kv_client::redis_connection c;
        if (!c.connect(server.client, std::max(left, answer_wait_min)))
            return {no_leader, {}, server.client + absence(c.why())};
        auto said = c.call(words);
        if (!said) {
            bool const is_late = c.why() == kv_client::trouble::silence;
            return {unknown,
                    {},
                    server.client +
                        (is_late ? " gave no answer in time"
                                 : " was killed, or closed the connection, before it answered") +
                        ": whether it does it is not known; look at members"};
        }
        auto const line = said->text.substr(said->text.find(' ') + 1);  // without the code
        if (said->is_error("NOTLEADER") || said->is_error("TRYAGAIN"))
            return {no_leader, *said, line};
        if (said->is_error("UNKNOWN")) return {unknown, *said, line};
        if (said->type == '-') return {refused, *said, line};
        return {done, std::move(*said), ""};
    }

    /// Says that these servers belong to more than one cluster; empty if they do not. Whichever of
    /// them is asked, it might be the wrong one.
    static std::string apart(std::vector<seen_server> const& seen) {
        seen_server const* first = nullptr;
        for (auto const& s : seen) {
            auto const cluster = s.field("cluster");
            if (cluster == "none" || cluster.empty()) continue;
            if (!first) first = &s;
            else if (cluster != first->field("cluster"))
                return first->client + " and " + s.client +
                       " belong to different clusters: ask them one by one. If one of them began a "
                       "cluster by mistake, start it with --join and an empty directory";
        }
        return "";
    }
    /// The server that says that it leads, in the newest term: a leader that was deposed and has
    /// not heard of it still says so, too.
    static seen_server const* leader_of(std::vector<seen_server> const& seen) {
        seen_server const* best = nullptr;
        for (auto const& s : seen)
            if (s.leads() && (!best || term(*best) < term(s))) best = &s;
        return best;
    }
    /// Until when the end of a command is waited for.
    steady::time_point deadline() const { return deadline_; }

private:
    /// A server itself waits 5 s for a new one to answer. This waits longer, since the server's
    /// refusal says more than a missing answer.
    static constexpr std::chrono::milliseconds answer_wait_min{10'000};

    /// What the server there says of itself, or why there is none.
    static std::variant<seen_server, std::string> look_at(std::string const& address,
                                                          bool closely) {
        kv_client::redis_connection c;
        std::chrono::milliseconds const patience{closely ? 900 : 2000};
        auto const info = c.connect(address, patience) ? c.call({"INFO"}) : std::nullopt;
        if (info) {
            seen_server server{address, info->text, "", ""};
            if (server.field("server_name") == "quorate-kv")
                return closely ? look_closely(c, std::move(server)) : std::move(server);
            if (info->is_error("NOAUTH"))
                return address + " wants a password: export REDISCLI_AUTH, and --user if need be";
            if (info->type == '-') return address + " says: " + info->text;  // it may be full
        }
        return address + absence(info ? kv_client::trouble::none : c.why());
    }

    static std::variant<seen_server, std::string> look_closely(kv_client::redis_connection& c,
                                                               seen_server server) {
        auto const members = c.call({"CLUSTER.MEMBERS"});
        if (members && members->is_error("NOPERM")) return server.client + ": " + members->text;
        auto const metrics = c.call({"CLUSTER.METRICS"});
        if (members && members->type == '$') server.members = members->text;
        if (metrics && metrics->type == '$') server.metrics = metrics->text;
        return server;
    }

    static unsigned long long term(seen_server const& s) {
        return std::strtoull(s.field("term").c_str(), nullptr, 10);
    }
    static std::string why_none(sight const& seen) {
        auto const missing = seen.missing.empty() ? "" : "; " + seen.missing;
        if (seen.servers.empty())
            return seen.missing + "; --at wants the addresses that the servers have as --client";
        for (auto const& s : seen.servers)
            if (auto const leader = s.field("leader"); leader != "0" && !leader.empty())
                return "node " + leader + " leads, says node " + s.field("id") +
                       ", and --at has not its server" + missing;
        auto const waits = [](seen_server const& s) { return s.field("state") == "waiting"; };
        std::string notes;
        for (auto const& s : seen.servers)
            if (auto const note = s.field("note"); !note.empty())
                notes += "\n  node " + s.field("id") + " says: " + note;
        if (std::ranges::all_of(seen.servers, waits))
            return "these servers belong to no cluster yet: one must be started with --bootstrap, "
                   "and all members of its list must run" +
                   missing + notes;
        return "no leader is known to " + std::to_string(seen.servers.size()) +
               " of these servers; a quorum of the members must run, and reach each other" +
               missing + notes;
    }

    std::vector<std::string> at_;
    steady::time_point deadline_;
    steady::time_point look_until_;
};

}  // namespace kv_ctl

#endif
