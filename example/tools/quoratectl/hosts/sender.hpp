// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_SENDER_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_SENDER_HPP

#include <algorithm>
#include <chrono>
#include <map>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include "../admin_client.hpp"
#include "../http_link.hpp"
#include "host_json.hpp"
#include "planning.hpp"

namespace quoratectl {

/// What the threads of one round share.
class round_context {
public:
    round_context(credentials const& c, survey const& all, steady::duration wait)
        : own{c}, seen{all}, patience{wait} {}

    credentials const& own;
    survey const& seen;
    steady::duration const patience;  ///< for one request

    /// A host that fails to answer gets no more requests in this round, since each would wait.
    void note_silence(node_id host, std::string const& why) {
        std::lock_guard const lock{guard_};
        silent_.emplace(host, why);
    }
    /// Empty if the host may be asked.
    std::string why_silent(node_id host) {
        std::lock_guard const lock{guard_};
        auto const at = silent_.find(host);
        return at == silent_.end() ? "" : at->second;
    }

private:
    std::mutex guard_;
    std::map<node_id, std::string> silent_;
};

/// Sends the steps of one thread, over one connection for each host.
class step_sender {
public:
    explicit step_sender(round_context& round) : round_{round} {}

    round_context& round() const { return round_; }

    /// Precondition: the survey has this host.
    admin_client& client_for(node_id host, group_id group) {
        auto const& at = round_.seen.hosts.at(host).at;
        auto& client = clients_.try_emplace(host, round_.own, at, round_.patience).first->second;
        client.set_group(group);
        client.set_patience(round_.patience);
        return client;
    }

    /// Precondition: a backup is a dry run, which needs no request.
    answer send(step const& s, bool is_dry_run) {
        if (s.kind == step_kind::backup || (s.kind == step_kind::transfer && is_dry_run))
            return {answer::kind::done};
        if (!s.edits.empty()) return send_edits(s, is_dry_run);
        auto const body = body_of(s, round_.seen, is_dry_run);
        answer worst{answer::kind::done};
        for (auto host : s.at) {
            auto a = s.outdated.contains(host)
                         ? drop_outdated(host, s, is_dry_run)
                         : send_to(host, s.group, path_of(s.kind), body, is_dry_run);
            if (worst.what <= a.what) worst = std::move(a);
        }
        return worst;
    }

private:
    /// Only `force` drops such a replica. It may have been added again since the survey, so it is
    /// checked first (rule: drop-spares-members).
    answer drop_outdated(node_id host, step s, bool is_dry_run) {
        if (is_dry_run) return {answer::kind::done};
        if (auto why = round_.why_silent(host); !why.empty())
            return {answer::kind::try_again, std::move(why)};
        auto& client = client_for(host, s.group);
        auto const a = client.get("/v1/status");
        if (a.status == 0) round_.note_silence(host, client.complaint(a));
        if (a.status != 200) return {answer::kind::try_again, client.reason(a)};
        auto const now = read_response<payloads::status>(a.tokens);
        if (!now || now->leader || now->commit != s.outdated.at(host))
            return {
                answer::kind::try_again,
                host_name(host) +
                    " keeps its replica, which has heard from a leader again and may be a member"};
        s.force = true;
        return send_to(host, s.group, path_of(s.kind), body_of(s, round_.seen, false), false);
    }
    /// Stops at the first edit that fails. A dry run checks each edit against the present members,
    /// so the hosts' texts would mislead, except for a removal.
    answer send_edits(step const& s, bool is_dry_run) {
        auto host = s.at.front();
        if (auto a = check_edits(host, s); a.what != answer::kind::done) return a;
        answer result{answer::kind::done};
        for (auto edit : s.edits) {
            // A priority may be that of a host that an earlier edit would have added.
            if (is_dry_run && s.kind == step_kind::add &&
                edit.verb == service::cluster_verb::priority)
                continue;
            edit.plan = is_dry_run;
            auto a = send_to(host, s.group, path_of(edit.verb), body_of(edit), is_dry_run);
            // A request of an interrupted run may have taken effect since the survey.
            if (a.what == answer::kind::refused && is_obsolete(edit, host, s.group))
                a.what = answer::kind::try_again;
            if (a.what != answer::kind::done) return a;
            if (s.kind == step_kind::remove) result = std::move(a);
        }
        return result;
    }

    /// A removal that will be refused must not leave a changed priority behind.
    answer check_edits(node_id& host, step const& s) {
        if (s.kind == step_kind::add) return check_majority(host, s);
        if (s.kind != step_kind::remove || s.edits.size() == 1) return {answer::kind::done};
        auto trial = s.edits.back();
        trial.plan = true;
        return send_to(host, s.group, path_of(trial.verb), body_of(trial), true);
    }
    bool is_obsolete(service::cluster_request const& edit, node_id host, group_id group) {
        using enum service::cluster_verb;
        if (edit.verb == priority || edit.verb == transfer) return false;
        auto const view = ask_members(client_for(host, group)).members;
        if (edit.verb == remove) return view && !view->find(edit.id);
        return view && std::ranges::any_of(view->members, [&](auto const& m) {
                   return m.id == edit.id && (m.votes || edit.verb == service::cluster_verb::add);
               });
    }
    /// Under any other quorum system, the leader would add a learner and report success.
    answer check_majority(node_id host, step const& s) {
        if (auto why = round_.why_silent(host); !why.empty())
            return {answer::kind::try_again, std::move(why)};
        auto& client = client_for(host, s.group);
        auto const a = client.get("/v1/members");
        if (a.status == 0) round_.note_silence(host, client.complaint(a));
        auto const view = a.status == 200 ? read_members(a.tokens) : std::nullopt;
        if (!view) return {answer::kind::try_again, client.reason(a)};
        if (is_plain_majority(view->system)) return {answer::kind::done};
        return {answer::kind::refused,
                "its quorum system is not a plain majority: run 'quoratectl --group GROUP add ID "
                "HOST:PORT', and then make that host a voter with 'quoratectl --group GROUP system "
                "TEXT'"};
    }

    /// Follows a redirection, which changes `host`, and waits a little for a busy host. Whatever
    /// else may pass is left to the next round, which knows more.
    answer send_to(node_id& host, group_id group, std::string const& path, std::string const& body,
                   bool is_dry_run) {
        constexpr int tries_max = 4;
        for (int tries = 1;; ++tries) {
            if (auto why = round_.why_silent(host); !why.empty())
                return {answer::kind::try_again, std::move(why)};
            auto& client = client_for(host, group);
            auto const a = client.post(path, body);
            if (a.status == 0) round_.note_silence(host, client.complaint(a));
            auto const code = a.fields.error;
            auto what = answer_of(client, a, is_dry_run).what;
            // Another change came first, or the replica has gone since the survey.
            if (what == answer::kind::refused && (a.status == 409 || code == "wrong_group"))
                return {answer::kind::try_again, client.reason(a)};
            if (what == answer::kind::done) return {what, a.text()};
            node_id const leader{a.fields.leader.value_or(0)};
            // The new leader may be the one that a transfer was meant to make.
            bool const is_redirected =
                code == "not_leader" && path != "/v1/leader" && round_.seen.hosts.contains(leader);
            if (what != answer::kind::try_again || tries == tries_max ||
                !(is_redirected || code == "queue_full"))
                return {what, client.reason(a)};
            if (is_redirected) host = leader;
            else std::this_thread::sleep_for(std::chrono::milliseconds{25 << tries});
        }
    }

    round_context& round_;
    std::map<node_id, admin_client> clients_;
};

}  // namespace quoratectl

#endif
