// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The decisions of several clients, and the bytes that they send, against simulated nodes that
// crash, pause and lose their links. QUORATE_SEED replays one run.
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <quorate/machines/sessions.hpp>
#include <quorate/service/admin/readiness.hpp>
#include <quorate/service/client/protocol.hpp>
#include <quorate/sim/cluster.hpp>
#include <set>
#include <string>
#include <support/order_book.hpp>
#include <support/seeds.hpp>
#include <support/stream_peer.hpp>
#include <utility>
#include "scene.hpp"

BOOST_AUTO_TEST_SUITE(sim_clients)

using namespace std::chrono_literals;
using client_test::order_book;
using quorate::errc;
using quorate::error_code;
using quorate::instant;
namespace service = quorate::service;
namespace sim = quorate::sim;

namespace {

using machine = quorate::sessions<order_book>;
struct subject : sim::default_subject {
    using machine = sim_clients::machine;
    struct workload {  // the clients below make the commands
        static machine::command command(sim::random&, std::uint64_t, std::size_t) { return {}; }
    };
};

struct totals {
    std::uint64_t applied = 0, rejected = 0, unknown = 0, reads = 0, watches = 0, connections = 0;
};

class client_world {
public:
    explicit client_world(std::uint64_t seed)
        : cluster_{seed, quorate_test::options(3 + seed % 2 * 2)}, dice_{~seed} {
        cluster_.start_all();
        for (std::uint32_t id = 0; id != 4; ++id) {
            quorate::client_options o{.servers = {address_of(any_node())}};
            if (dice_.chance(1, 2)) o.servers.push_back(address_of(any_node()));
            o.use_sessions = id != 0;
            o.writes_in_flight = 1U << dice_.below(7);
            users_.push_back({id, {o, {}, dice_()}, o.use_sessions || o.writes_in_flight == 1});
        }
    }

    /// Returns what was wrong.
    std::string run(totals& sum) {
        for (int tick = 0; tick != 400; ++tick) {
            if (dice_.chance(1, 12)) strike();
            act(users_[dice_.below(users_.size())]);
            cluster_.run_for(dice_.between(0ms, 80ms));
        }
        cluster_.calm();
        cluster_.start_all();
        is_calm_ = true;
        for (auto& u : users_) write(u, 60s);
        cluster_.run_while(61s, [&] { return pending_writes_ == 0; });
        write(users_[0], 60s);  // for the watches
        auto const is_idle = [](user const& u) { return u.calls.empty(); };
        check_.require(
            cluster_.run_while(61s, [&] { return std::ranges::all_of(users_, is_idle); }),
            "a call never ends");
        for (auto& u : users_) u.protocol.close(now()), step(u);
        cluster_.run_for(5s);

        auto const& book = cluster_.clients().final_machine().machine();
        for (auto const& u : users_) {
            check_.require(u.effects.is_closed && u.links.empty(), "a client stays open", u.id);
            // Without a session, a write whose outcome is unknown may run after later ones.
            bool const in_order = u.keeps_order && (u.id != 0 || !u.has_unknown);
            check_.check_end(u.id, book.runs[u.id], in_order);
        }
        sum.applied += check_.writes(quorate::outcome::applied);
        sum.rejected += check_.writes(quorate::outcome::rejected);
        sum.unknown += check_.writes(quorate::outcome::unknown);
        sum.reads += reads_;
        sum.watches += watches_;
        sum.connections += wires_.size();
        return cluster_.oracle().violation() + check_.violation();
    }

private:
    struct call {
        service::call_kind kind{};
        instant deadline{};
        client_test::order_checker::write write{};
        std::uint64_t floor = 0;    ///< of a read or watch
        std::uint64_t unlike = 0;   ///< of a watch
        bool must_succeed = false;  ///< it began after the faults
    };
    struct wire;
    struct user {
        std::uint32_t id = 0;
        service::client_protocol protocol;
        bool keeps_order = false;
        bool has_unknown = false;
        service::client_effects effects{};
        std::map<service::call_id, call> calls{};
        std::map<service::link_id, wire*> links{};
        instant timer = instant::max();
        std::uint64_t known = 0;  ///< the highest place that this client was told
    };
    /// A connection. What the client has sent may still arrive after it has given up.
    struct wire {
        user* from = nullptr;
        service::link_id link = 0;
        std::size_t node = 0;
        sim::process const* server = nullptr;
        std::string to_server{}, to_client{};
        client_test::stream_peer peer{};
        std::set<std::uint64_t> watches{};
        instant stalled_until{};
    };

    static std::string address_of(std::size_t node) { return "n" + std::to_string(node) + ":2"; }
    std::size_t any_node() { return 1 + dice_.below(cluster_.size()); }
    instant now() { return cluster_.world().now(); }
    template <class F>
    void after(quorate::duration delay, F f) {
        cluster_.world().after(delay, nullptr, std::move(f));
    }
    quorate::duration lag() { return dice_.between(50us, dice_.chance(1, 50) ? 100ms : 2ms); }

    // ---- faults

    void strike() {
        auto const leader = cluster_.leader();
        auto const n = leader != 0 && dice_.chance(2, 3) ? leader : any_node();
        auto const lasts = dice_.between(0s, 4s);
        switch (dice_.below(7)) {
            case 0:
                cluster_.crash_now(n, dice_.chance(1, 2) ? sim::crash::power : sim::crash::process);
                return after(lasts / 2, [this, n] {
                    if (!cluster_.alive(n)) cluster_.start(n);
                });
            case 1: return cluster_.pause(n, lasts);
            case 2: return isolate(n, lasts);
            case 3:
                if (leader != 0) cluster_.transfer(leader, any_node());
                return;
            default:
                for (auto const& [id, w] : std::map{users_[dice_.below(users_.size())].links}) {
                    w->stalled_until = now() + lasts;
                    if (dice_.chance(1, 2)) reset(*w);
                }
        }
    }
    void isolate(std::size_t n, quorate::duration lasts) {
        for (std::size_t other = 1; other <= cluster_.size(); ++other) {
            if (other == n) continue;
            cluster_.net().cut(n, other), cluster_.net().cut(other, n);
            after(lasts, [this, n, other] {
                cluster_.net().heal(n, other), cluster_.net().heal(other, n);
            });
        }
    }

    // ---- the clients

    void act(user& u) {
        auto const timeout = dice_.chance(1, 3) ? dice_.between(0s, 2s) : quorate::duration{30s};
        auto const what = dice_.below(10);
        if (what < 5)
            for (auto count = 1 + dice_.below(10); count != 0; --count) write(u, timeout);
        else if (what < 7) ask(u, {service::call_kind::read, now() + timeout, {}, check_.known()});
        else if (what == 7)
            ask(u, {service::call_kind::read, now() + timeout, {}, u.known},
                {service::read_mode::kind::at_least, u.protocol.seen()});
        else if (what == 8)
            ask(u, {service::call_kind::watch, instant::max(), {}, check_.known(), u.known});
        else if (!u.calls.empty()) {
            auto const skipped = static_cast<std::ptrdiff_t>(dice_.below(u.calls.size()));
            u.protocol.cancel(std::next(u.calls.begin(), skipped)->first, dice_.chance(1, 2));
            step(u);
        }
    }
    void write(user& u, quorate::duration timeout) {
        call c{service::call_kind::write, now() + timeout, check_.begin_write(u.id)};
        c.must_succeed = is_calm_;
        ++pending_writes_;
        auto const bytes = quorate::encode_value(c.write.step);
        u.calls[u.protocol.begin({.payload = bytes, .deadline = c.deadline})] = c;
        step(u);
    }
    void ask(user& u, call const& c, service::read_mode const& mode = {}) {
        auto const tag = service::tag_of(quorate::encode_value(c.unlike));
        u.calls[u.protocol.begin({c.kind, service::bytes_of("total"), mode, tag, c.deadline})] = c;
        step(u);
    }
    void step(user& u) {
        u.protocol.advance(now(), u.effects);
        for (auto const& r : u.effects.results.all())
            end_call(u, r.call, r.error, u.effects.results.value_of(r));
        for (auto const& order : u.effects.orders) {
            if (order.address.empty()) u.links.erase(order.link);
            else dial(u, order.link, static_cast<std::size_t>(order.address[1] - '0'));
        }
        for (auto const& [id, w] : u.links) {
            auto const before = w->to_server.size();
            u.protocol.take_output(id, w->to_server, 1U << 20U, now());
            if (w->to_server.size() != before) after(lag(), [this, w = w] { reach_server(*w); });
        }
        if (u.timer <= u.effects.wake_at) return;
        check_.require(now() < u.effects.wake_at, "a client asks to be woken in the past", u.id);
        after((u.timer = u.effects.wake_at) - now(), [this, &u] {
            if (u.timer <= now()) u.timer = instant::max(), step(u);
        });
    }
    void end_call(user& u, service::call_id id, error_code const& ec, quorate::bytes_view value) {
        auto const c = u.calls.at(id);
        u.calls.erase(id);
        check_.require(now() - 5ms <= c.deadline, "a call outlives its deadline", u.id);
        bool const is_unknown = ec == errc::outcome_unknown;
        bool const is_late = c.deadline <= now();
        check_.require(
            !ec || ec == errc::cancelled || is_unknown || (is_late && ec == errc::timed_out),
            "a call fails early", static_cast<std::uint64_t>(ec.value()));
        check_.require(!ec || !c.must_succeed || (is_unknown && !is_late && u.id == 0),
                       "a write fails after the faults have ended", u.id);
        auto const place = quorate::decode_value<std::uint64_t>(value).value_or(0);
        u.known = std::max(u.known, place);
        if (c.kind == service::call_kind::write) {
            --pending_writes_;
            u.has_unknown |= is_unknown;
            return check_.end_write(c.write, ec, place);
        }
        check_.require(!is_unknown, "a read has an unknown outcome", u.id);
        if (ec) return;
        check_.end_read(c.floor, place);
        bool const is_watch = c.kind == service::call_kind::watch;
        check_.require(!is_watch || place != c.unlike, "a watch reports no change", place);
        ++(is_watch ? watches_ : reads_);
    }

    // ---- the network

    void dial(user& u, service::link_id link, std::size_t n) {
        auto const* const server = cluster_.alive(n) ? &cluster_.run_of(n) : nullptr;
        u.links[link] = &wires_.emplace_back(wire{&u, link, n, server});
    }
    void reset(wire& w) {
        w.from->protocol.lost(w.link, {errc::not_running, "reset"}, now());
        step(*w.from);
    }
    void reach_server(wire& w) {
        if (!w.server || w.server->dead) {
            if (dice_.chance(2, 3)) reset(w);  // a host without power does not answer
            return;
        }
        if (auto const wait = std::max(w.stalled_until, w.server->paused_until) - now(); 0s < wait)
            return after(wait, [this, &w] { reach_server(w); });
        w.peer.receive(std::exchange(w.to_server, {}));
        while (auto const frame = w.peer.next()) serve(w, *frame);
    }
    void send(wire& w, std::string const& bytes) {
        bool const is_under_way = !w.to_client.empty();
        w.to_client += bytes;
        if (!is_under_way) after(lag(), [this, &w] { reach_client(w); });
    }
    /// Bytes arrive in pieces of any size.
    void reach_client(wire& w) {
        if (now() < w.stalled_until)
            return after(w.stalled_until - now(), [this, &w] { reach_client(w); });
        auto const piece = w.to_client.substr(0, dice_.chance(1, 4) ? dice_.below(100) : 4096);
        w.to_client.erase(0, piece.size());
        if (!w.to_client.empty()) after(lag(), [this, &w] { reach_client(w); });
        w.from->protocol.received(w.link, piece, now());
        step(*w.from);
    }

    // ---- the servers

    void serve(wire& w, client_test::stream_peer::frame const& f) {
        using enum service::frame_kind;
        switch (f.kind) {
            case hello: send(w, std::string{client_test::switching}); [[fallthrough]];
            case ping: return send(w, client_test::frame_of(f.request, view_of(w.node)));
            case open_session: return propose(w, f.request, quorate::open_session{1});
            case close_session:
                return propose(
                    w, f.request,
                    quorate::close_session{f.as<service::close_session_message>().session});
            case write: return propose(w, f.request, command_of(f.as<service::write_message>()));
            case read: return look(w, f.request, {f.as<service::read_message>().mode.seen}, {});
            case watch:
                w.watches.insert(f.request);
                return look(w, f.request, {}, f.as<service::watch_message>().unlike);
            default: w.watches.erase(f.request);
        }
    }
    service::view_message view_of(std::size_t n) {
        auto const s = cluster_.status(n);
        service::view_message view{
            {n}, s.cluster, s.leader, service::why_not_ready(s).empty(), true};
        for (std::size_t m = 1; m <= cluster_.size(); ++m)
            view.members.push_back({{m}, address_of(m)});
        return view;
    }
    static machine::command command_of(service::write_message const& m) {
        auto const own = quorate::decode_value<order_book::step>(m.command);
        if (!m.session) return own.value();
        return quorate::once_in_window<order_book::step>{m.session, m.number, m.lowest, own, {}, 1};
    }
    void propose(wire& w, std::uint64_t request, machine::command const& command) {
        cluster_.write_command(w.node, command,
                               [this, &w, request](error_code ec, machine::result const& r) {
                                   answer(w, request, ec, r.what, r.outcome, r.session);
                               });
    }
    void look(wire& w, std::uint64_t request, quorate::at_least state,
              std::optional<std::uint64_t> unlike) {
        if (w.server->dead) return;
        if (unlike && !w.watches.contains(request)) return answer(w, request, errc::cancelled, 0);
        auto const total = [](sim::ledger<machine> const& l) {
            return l.machine().machine().count;
        };
        cluster_.node(w.node).async_read(
            total, state, [=, this, &w](error_code ec, std::uint64_t n) {
                if (ec || unlike != service::tag_of(quorate::encode_value(n)))
                    return answer(w, request, ec, n);
                if (w.from->links.contains(w.link))
                    after(50ms, [=, this, &w] { look(w, request, state, unlike); });
            });
    }
    void answer(wire& w, std::uint64_t request, error_code const& ec, std::uint64_t value,
                quorate::session_outcome outcome = {}, quorate::session_id const& session = {}) {
        if (w.server->dead) return;
        auto const bytes = quorate::encode_value(value);
        service::reply_message const reply{errc::ok, outcome, session, cluster_.node(w.node).seen(),
                                           bytes};
        auto const error = service::error_reply(static_cast<errc>(ec.value()), "");
        send(w, client_test::frame_of(request, ec ? error : reply));
    }

    std::deque<user> users_;
    std::deque<wire> wires_;
    client_test::order_checker check_;
    sim::basic_cluster<subject> cluster_;
    sim::random dice_;
    bool is_calm_ = false;
    std::uint64_t pending_writes_ = 0;
    std::uint64_t reads_ = 0;
    std::uint64_t watches_ = 0;
};

}  // namespace

// (rule: sent-is-unknown) (rule: unknown-needs-a-session) (rule: silence-ends-a-connection)
BOOST_AUTO_TEST_CASE(writes_run_once_and_in_order_and_reads_are_linearizable) {
    auto const only = test::from_environment("QUORATE_SEED", 0);
    auto const first = only != 0 ? only : test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const seeds = test::from_environment("QUORATE_SEEDS", test::seeds_by_default) / 20;
    totals sum;
    for (auto seed = first; seed <= first + (only != 0 ? 0 : seeds); ++seed) {
        auto const wrong = client_world{seed}.run(sum);
        BOOST_REQUIRE_MESSAGE(wrong.empty(), "seed " << seed << ": " << wrong);
    }
    BOOST_TEST_MESSAGE("applied " << sum.applied << ", rejected " << sum.rejected << ", unknown "
                                  << sum.unknown << ", reads " << sum.reads << ", watches "
                                  << sum.watches << ", connections " << sum.connections);
    if (only == 0)
        BOOST_TEST(std::min({sum.applied, sum.rejected, sum.unknown, sum.reads, sum.watches}) !=
                   0U);
}

BOOST_AUTO_TEST_SUITE_END()
