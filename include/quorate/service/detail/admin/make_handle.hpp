// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_MAKE_HANDLE_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_MAKE_HANDLE_HPP

#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/compose.hpp>
#include <boost/asio/post.hpp>
#include <boost/smart_ptr/intrusive_ptr.hpp>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <quorate/driver/detail/calls/backup_steps.hpp>
#include <quorate/driver/detail/calls/engine.hpp>
#include <quorate/driver/detail/calls/initiations.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/node.hpp>
#include <quorate/node/detail/announced_address.hpp>
#include <quorate/node/detail/program_version.hpp>
#include <quorate/service/detail/admin/change_decision.hpp>
#include <quorate/service/detail/admin/fallback_decision.hpp>
#include <quorate/service/detail/admin/make_view.hpp>
#include <quorate/service/detail/admin/node_handle.hpp>
#include <quorate/snapshot_stores/files_or_memory.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

/// Fills a `node_handle` for one set of policies. This is all that the service layer compiles for
/// a program's own types.
namespace quorate::inline v1::service {

/// Asks the engine for a request, as the function of `node` with the same name does.
template <class Request, class Engine, class Handler, class... Arguments>
void ask_engine(boost::intrusive_ptr<Engine> const& engine, Handler handler, Arguments... all) {
    driver::initiate_request<Engine, Request>{engine}(std::move(handler), std::move(all)...);
}

/// Carries out one request of an operator: it gets the membership, decides, and asks the node.
template <class Policies>
class cluster_call : public std::enable_shared_from_this<cluster_call<Policies>> {
    using engine_pointer = typename driver::engine<Policies>::pointer;
    using quorum = quorum_of<Policies>;
    using report = membership_report<quorum>;

public:
    cluster_call(engine_pointer engine, admin_hints hints, program_rule<quorum> program,
                 cluster_request request, std::function<void(cluster_answer)> done)
        : engine_{std::move(engine)},
          hints_{std::move(hints)},
          program_{std::move(program)},
          request_{std::move(request)},
          done_{std::move(done)} {}

    void start() { ask_for_report(&cluster_call::decide); }

private:
    void ask_for_report(void (cluster_call::*next)(error_code const&, report const&)) {
        auto reported = [self = this->shared_from_this(), next](error_code ec, report const& now) {
            (*self.*next)(ec, now);
        };
        ask_engine<driver::requests::report<quorum>>(engine_, std::move(reported));
    }
    void decide(error_code const& ec, report const& now) {
        auto const status = engine_->status();
        if (status.state == run_state::waiting)
            return finish({answer_kind::try_again, errc::no_configuration,
                           "this node belongs to no cluster yet: send the request to a member, or "
                           "add this node there"});
        if (ec) return finish({answer_kind::try_again, code_of(ec), message_of(ec)});
        view_ = service::view_of(now, status);
        view_->has_sequential_terms = Policies::terms::elections_must_meet;
        service::describe_rule(*view_, piloting::rule_follower{program_.rule, now});
        if (request_.verb == cluster_verb::members) return finish({});
        if (request_.verb == cluster_verb::autopilot)
            return finish(now.leads ? cluster_answer{} : service::not_leader(status, hints_));
        if (request_.verb == cluster_verb::transfer)
            return transfer(status.state == run_state::running);
        if (request_.verb == cluster_verb::fall_back) return fall_back(now);
        auto decision =
            decide_change<typename Policies::terms>(request_, now, status, hints_, program_);
        if (auto* const answer = std::get_if<cluster_answer>(&decision))
            return finish(std::move(*answer));
        change(std::get<approved_change<quorum>>(std::move(decision)));
    }
    void change(approved_change<quorum> c) {
        auto ended = [self = this->shared_from_this(), note = std::move(c.note),
                      only_asks = bool{c.zone_of},
                      newcomer = std::move(c.newcomer)](error_code ec, change_report const& r) {
            if (ec)
                return self->finish(
                    change_error(ec, r, self->engine_->status(), self->hints_, newcomer));
            if (only_asks) {
                self->request_.announced_zone = r.text;
                return self->start();
            }
            auto const text = keeps_roles(self->request_.verb)
                                  ? note
                                  : r.text + (note.empty() ? "" : "; ") + note;
            self->finish({answer_kind::done, errc::ok, text, r.index});
        };
        ask_engine<driver::requests::change<quorum>>(engine_, std::move(ended), std::move(c.wanted),
                                                     c.zone_of);
    }
    [[gnu::cold]] void fall_back(report const& now) {
        auto decision =
            decide_fallback<typename Policies::terms>(request_, now, *view_, hints_, program_.rule);
        if (auto* const answer = std::get_if<cluster_answer>(&decision))
            return finish(std::move(*answer));
        auto& order = std::get<approved_fallback<quorum>>(decision);
        auto ended = [self = this->shared_from_this(), way_back = std::move(order.way_back)](
                         error_code ec, change_report const& r) {
            self->finish(fallback_answer(ec, r, way_back));
        };
        ask_engine<driver::requests::change<quorum>>(
            engine_, std::move(ended), wanted_membership<quorum>{{}, std::move(order.system)},
            node_id{}, true);
    }
    void transfer(bool is_running) {
        auto ended = [self = this->shared_from_this(), is_running](error_code ec) {
            auto const to = self->request_.id;
            if (ec)
                return self->finish(
                    transfer_error(ec, to, is_running, self->engine_->status(), self->hints_));
            if (to) return self->finish_transfer(to);
            // The status is published at the end of each batch, so it names the new leader once
            // another request has been answered.
            self->ask_for_report(&cluster_call::name_new_leader);
        };
        ask_engine<driver::requests::transfer>(engine_, std::move(ended), request_.id);
    }
    void name_new_leader(error_code const&, report const&) {
        auto const status = engine_->status();
        finish_transfer(status.leader == status.id ? node_id{} : status.leader);
    }
    void finish_transfer(node_id leader) {
        finish({answer_kind::done, errc::ok, transferred(leader, view_->members)});
    }
    void finish(cluster_answer answer) {
        answer.view = std::move(view_);
        explain_conflict(answer, request_);
        done_(std::move(answer));
    }

    engine_pointer engine_;
    admin_hints hints_;
    program_rule<quorum> program_;
    cluster_request request_;
    std::function<void(cluster_answer)> done_;
    std::optional<cluster_view> view_;
};

/// `backups::async_take` for any state machine.
template <class Policies>
void take_backup(boost::intrusive_ptr<driver::engine<Policies>> const& engine,
                 std::function<void(error_code, open_backup)> done) {
    using source = typename source_of<typename Policies::snapshot_store>::type;
    auto opened = [done = std::move(done)](error_code ec, source taken) {
        if (ec) return done(ec, {});
        auto const from = std::make_shared<source>(std::move(taken));
        done({}, {from->id(), from->head(), [from](std::uint32_t number, snapshot_chunk& out) {
                      return from->read(number, out);
                  }});
    };
    // The read that precedes a backup does not look at the state machine.
    boost::asio::async_compose<decltype(opened), void(error_code, source)>(
        driver::backup_steps<driver::engine<Policies>, std::byte, source>{engine}, opened,
        engine->executor());
}

/// Runs jobs on `disk`, or on `executor` if there is none.
template <class Disk>
std::function<void(std::function<void()>)> blocking_runner(boost::asio::any_io_executor executor,
                                                           std::optional<Disk> disk) {
    return [executor = std::move(executor), disk = std::move(disk)](std::function<void()> job) {
        if (disk) boost::asio::post(*disk, std::move(job));
        else boost::asio::post(executor, std::move(job));
    };
}

/// Errors: option_invalid.
inline failure check_announcement(std::string announced_addresses::*which, std::string_view text) {
    if (which == &announced_addresses::version) return announcements::validate_version(text);
    bool const is_admin = which == &announced_addresses::admin;
    return announcements::validate(is_admin ? "admin_address" : "client_address", text);
}

template <class Policies>
node_handle make_handle(boost::intrusive_ptr<driver::engine<Policies>> const& engine,
                        admin_hints const& hints, program_rule<quorum_of<Policies>> program = {}) {
    static_assert(
        std::constructible_from<boost::asio::any_io_executor, typename Policies::executor>,
        "admin_server: the node's executor must be convertible to asio::any_io_executor");
    program.rule = engine->rule();
    node_handle h;
    h.executor = engine->executor();
    h.group = engine->group();
    h.has_unprotected_peer_port = engine->has_unprotected_port();
    h.status = [engine] { return engine->status(); };
    h.run = [engine, hints, program](cluster_request r, std::function<void(cluster_answer)> done) {
        std::make_shared<cluster_call<Policies>>(engine, hints, program, std::move(r),
                                                 std::move(done))
            ->start();
    };
    h.take_snapshot = [engine](std::function<void(error_code, snapshot_report)> done) {
        ask_engine<driver::requests::snapshot>(engine, std::move(done));
    };
    h.take_backup = [engine](std::function<void(error_code, open_backup)> done) {
        service::take_backup<Policies>(engine, std::move(done));
    };
    h.when_stopped = [engine](std::function<void()> done) -> std::function<void()> {
        auto ended = [done = std::move(done)](error_code ec, node_status const&) {
            if (!ec || ec == errc::not_running) done();
        };
        // A cancellation slot would be used by two strands.
        driver::requests::wait request{until::stopped};
        auto const id = request.id = engine->next_id();
        request.op =
            driver::make_operation<error_code, node_status>(std::move(ended), engine->executor());
        engine->ask(std::move(request));
        return [engine, id] { engine->cancel_request({id, false}); };
    };
    h.run_blocking = service::blocking_runner(h.executor, engine->disk());
    h.announce = [engine](std::string announced_addresses::*which, std::string text) {
        auto bad = check_announcement(which, text);
        if (!bad) engine->ask(driver::requests::announce{which, std::move(text)});
        return bad;
    };
    return h;
}

/// The table of functions for this node. Answers use the names in `hints`.
template <class Machine, class Policies>
node_handle handle_of(node<Machine, Policies> const& n, admin_hints const& hints = {}) {
    return service::make_handle(driver::engine_access::of(n), hints);
}

}  // namespace quorate::inline v1::service

#endif
