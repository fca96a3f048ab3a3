// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The decisions of several clients, and the bytes that they send, against simulated nodes that
// crash, pause and lose their links. QUORATE_SEED replays one run.
//
// For the clients of groups, each node poses as a host. All groups are served by the one cluster,
// but each only at some of the hosts, which keep changing.
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <quorate/machines/sessions.hpp>
#include <quorate/service/detail/admin/readiness.hpp>
#include <quorate/service/detail/client/protocol.hpp>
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
    std::uint64_t misdirected = 0;
};

class client_world {
public:
    client_world(std::uint64_t seed, bool has_hosts)
        : cluster_{seed, quorate_test::options(3 + seed % 2 * 2)},
          dice_{~seed},
          has_hosts_{has_hosts} {
        cluster_.start_all();
        for (int p = 0; p != (has_hosts ? 2 : 4); ++p) {
            quorate::client_options o{.servers = {address_of(any_node())}};
            if (dice_.chance(1, 2)) o.servers.push_back(address_of(any_node()));
            o.use_sessions = p != 0;
            o.read_nearby = dice_.chance(1, 2);
            o.writes_in_flight = 1U << dice_.below(7);
            programs_.push_back({{o, {}, dice_()}, o.use_sessions, o.writes_in_flight == 1});
            for (int i = 0; i != (has_hosts ? 4 : 1); ++i) add_user(programs_.back());
        }
    }

    /// Returns what was wrong.
    std::string run(totals& sum) {
        for (int tick = 0; tick != 400; ++tick) {
            if (dice_.chance(1, 12)) strike();
            if (has_hosts_ && dice_.chance(1, 6)) move_replica();
            act(users_[dice_.below(users_.size())]);
            cluster_.run_for(dice_.between(0ms, 80ms));
        }
        cluster_.calm();
        cluster_.start_all();
        if (has_hosts_) cluster_.run_for(12s);  // hosts count as unreachable for a while
        is_calm_ = true;
        for (auto& u : users_) write(u, 60s);
        cluster_.run_while(61s, [&] { return pending_writes_ == 0; });
        write(users_[0], 60s);  // for the watches
        auto const is_idle = [](program const& p) { return p.calls.empty(); };
        check_.require(
            cluster_.run_while(61s, [&] { return std::ranges::all_of(programs_, is_idle); }),
            "a call never ends");
        for (auto& p : programs_) p.protocol.close(now()), step(p);
        cluster_.run_for(5s);

        auto const& book = cluster_.clients().final_machine().machine();
        for (auto const& u : users_) {
            check_.require(u.in->effects.is_closed && u.in->links.empty(), "a client stays open",
                           u.id);
            // Without a session, a write whose outcome is unknown may run after later ones.
            bool const in_order = u.in->has_sessions || (u.in->is_serial && !u.has_unknown);
            check_.check_end(u.id, book.runs[u.id], in_order);
        }
        sum.applied += check_.writes(quorate::outcome::applied);
        sum.rejected += check_.writes(quorate::outcome::rejected);
        sum.unknown += check_.writes(quorate::outcome::unknown);
        sum.reads += reads_;
        sum.watches += watches_;
        sum.misdirected += misdirected_;
        sum.connections += wires_.size();
        return cluster_.oracle().violation() + check_.violation();
    }

private:
    struct user;
    struct call {
        service::call_kind kind{};
        instant deadline{};
        client_test::order_checker::write write{};
        std::uint64_t floor = 0;    ///< of a read or watch
        std::uint64_t unlike = 0;   ///< of a watch
        bool must_succeed = false;  ///< it began after the faults
        user* from = nullptr;
    };
    struct wire;
    /// A client with its connections.
    struct program {
        service::client_protocol protocol;
        bool has_sessions = false;
        bool is_serial = false;
        service::client_effects effects{};
        std::map<service::call_id, call> calls{};
        std::map<service::link_id, wire*> links{};
        instant timer = instant::max();
    };
    /// That client, or one of its groups' clients.
    struct user {
        std::uint32_t id = 0;
        program* in = nullptr;
        service::client_handle handle = service::parent_client;
        bool has_unknown = false;
        std::uint64_t known = 0;  ///< the highest place that this client was told
    };
    /// A connection. What the client has sent may still arrive after it has given up.
    struct wire {
        program* from = nullptr;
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

    /// Each program has two clients of one of its groups.
    std::uint64_t group_of(std::uint32_t id) const { return has_hosts_ ? 1 + id % 3 : 0; }
    void add_user(program& p) {
        auto const id = static_cast<std::uint32_t>(users_.size());
        users_.push_back({id, &p});
        if (!has_hosts_) return;
        users_.back().handle = p.protocol.add_group({group_of(id)});
        hosts_of_[group_of(id)].insert(any_node());
    }

    // ---- faults

    void move_replica() {
        auto& hosts = hosts_of_[1 + dice_.below(3)];
        hosts.insert(any_node());
        if (auto const from = any_node(); 1 < hosts.size()) hosts.erase(from);
    }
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
                for (auto const& [id, w] : std::map{users_[dice_.below(users_.size())].in->links}) {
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
                {service::read_mode::kind::at_least, u.in->protocol.seen(u.handle)});
        else if (what == 8)
            ask(u, {service::call_kind::watch, instant::max(), {}, check_.known(), u.known});
        else if (auto& p = *u.in; !p.calls.empty()) {
            auto const skipped = static_cast<std::ptrdiff_t>(dice_.below(p.calls.size()));
            p.protocol.cancel(std::next(p.calls.begin(), skipped)->first, dice_.chance(1, 2));
            step(p);
        }
    }
    void write(user& u, quorate::duration timeout) {
        call c{service::call_kind::write, now() + timeout, check_.begin_write(u.id)};
        c.must_succeed = is_calm_;
        ++pending_writes_;
        auto const bytes = quorate::encode_value(c.write.step);
        begin(u, c, {.payload = bytes});
    }
    void ask(user& u, call const& c, service::read_mode const& mode = {}) {
        auto const tag = service::tag_of(quorate::encode_value(c.unlike));
        begin(u, c, {c.kind, service::bytes_of("total"), mode, tag});
    }
    void begin(user& u, call c, service::client_call what) {
        c.from = &u;
        what.deadline = c.deadline;
        what.client = u.handle;
        u.in->calls[u.in->protocol.begin(what)] = c;
        step(*u.in);
    }
    void step(program& p) {
        p.protocol.advance(now(), p.effects);
        for (auto const& r : p.effects.results.all())
            end_call(p, r.call, r.error, p.effects.results.value_of(r));
        for (auto const& order : p.effects.orders) {
            if (order.address.empty()) p.links.erase(order.link);
            else dial(p, order.link, static_cast<std::size_t>(order.address[1] - '0'));
        }
        check_.require(!has_hosts_ || p.links.size() <= cluster_.size(), "a host has two streams");
        for (auto const& [id, w] : p.links) {
            auto const before = w->to_server.size();
            p.protocol.take_output(id, w->to_server, 1U << 20U, now());
            if (w->to_server.size() != before) after(lag(), [this, w = w] { reach_server(*w); });
        }
        if (p.timer <= p.effects.wake_at) return;
        check_.require(now() < p.effects.wake_at, "a client asks to be woken in the past");
        after((p.timer = p.effects.wake_at) - now(), [this, &p] {
            if (p.timer <= now()) p.timer = instant::max(), step(p);
        });
    }
    void end_call(program& p, service::call_id id, error_code const& ec,
                  quorate::bytes_view value) {
        auto const c = p.calls.at(id);
        auto& u = *c.from;
        p.calls.erase(id);
        check_.require(now() - 5ms <= c.deadline, "a call outlives its deadline", u.id);
        bool const is_unknown = ec == errc::outcome_unknown;
        bool const is_late = c.deadline <= now();
        // All hosts of a group may be down.
        bool const is_missing = ec == errc::wrong_group && has_hosts_ && !is_calm_;
        check_.require(!ec || ec == errc::cancelled || is_unknown || is_missing ||
                           (is_late && ec == errc::timed_out),
                       "a call fails early", static_cast<std::uint64_t>(ec.value()));
        check_.require(!ec || !c.must_succeed || (is_unknown && !is_late && !p.has_sessions),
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

    void dial(program& p, service::link_id link, std::size_t n) {
        auto const* const server = cluster_.alive(n) ? &cluster_.run_of(n) : nullptr;
        p.links[link] = &wires_.emplace_back(wire{&p, link, n, server});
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
        while (auto const frame = w.peer.next())
            has_hosts_ ? serve_group(w, *frame) : serve(w, *frame);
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

    void serve_group(wire& w, client_test::stream_peer::frame const& f) {
        using enum service::frame_kind;
        if (f.group == 0 || f.kind == cancel) return serve(w, f);
        if (!hosts_of_.at(f.group).contains(w.node)) {
            misdirected_ += f.kind == write;
            return answer(w, f.request, errc::wrong_group, 0);
        }
        if (f.kind != write) return serve(w, f);
        auto const m = f.as<service::write_message>();
        auto const own = quorate::decode_value<order_book::step>(m.command);
        check_.require(!own || group_of(own->client) == f.group, "a write names another group");
        if (!m.session || !dice_.chance(1, 10)) return serve(w, f);
        // Later writes overtake this one, or it arrives twice and its first answer is lost.
        bool const is_doubled = dice_.chance(1, 2);
        if (is_doubled) cluster_.write_command(w.node, command_of(m), [](auto&&...) {});
        after(dice_.between(0ms, 300ms), [this, &w, f, is_doubled] {
            if (w.server->dead) return;
            if (!is_doubled) return serve(w, f);
            cluster_.write_command(w.node, command_of(f.as<service::write_message>()),
                                   [this, &w, f](error_code ec, machine::result const& r) {
                                       if (ec) ec = errc::outcome_unknown;
                                       answer(w, f.request, ec, r.what, r.outcome, r.session);
                                   });
        });
    }
    void serve(wire& w, client_test::stream_peer::frame const& f) {
        using enum service::frame_kind;
        switch (f.kind) {
            case hello: send(w, std::string{client_test::switching}); [[fallthrough]];
            case ping:
                return send(w, client_test::frame_of(f.request, view_of(w.node, f.group), f.group));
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
    service::view_message view_of(std::size_t n, std::uint64_t group) {
        auto const s = cluster_.status(n);
        service::view_message view{
            {n}, s.cluster, s.leader, service::why_not_ready(s).empty(), true};
        if (has_hosts_ && group == 0) view = {{n}, {9, 9}, {}, true, true};
        for (std::size_t m = 1; m <= cluster_.size(); ++m)
            if (group == 0 || hosts_of_.at(group).contains(m))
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

    std::deque<program> programs_;
    std::deque<user> users_;
    std::deque<wire> wires_;
    client_test::order_checker check_;
    sim::basic_cluster<subject> cluster_;
    sim::random dice_;
    bool has_hosts_;
    std::map<std::uint64_t, std::set<std::size_t>> hosts_of_;
    std::uint64_t misdirected_ = 0;  ///< writes that came to a host without their group
    bool is_calm_ = false;
    std::uint64_t pending_writes_ = 0;
    std::uint64_t reads_ = 0;
    std::uint64_t watches_ = 0;
};

void run_seeds(bool has_hosts) {
    auto const only = test::from_environment("QUORATE_SEED", 0);
    auto const first = only != 0 ? only : test::from_environment("QUORATE_FIRST_SEED", 1);
    auto const seeds = test::from_environment("QUORATE_SEEDS", test::seeds_by_default) / 20;
    totals sum;
    for (auto seed = first; seed <= first + (only != 0 ? 0 : seeds); ++seed) {
        auto const wrong = client_world{seed, has_hosts}.run(sum);
        BOOST_REQUIRE_MESSAGE(wrong.empty(), "seed " << seed << ": " << wrong);
    }
    BOOST_TEST_MESSAGE("applied " << sum.applied << ", rejected " << sum.rejected << ", unknown "
                                  << sum.unknown << ", reads " << sum.reads << ", watches "
                                  << sum.watches << ", connections " << sum.connections);
    if (only != 0) return;
    BOOST_TEST(std::min({sum.applied, sum.rejected, sum.unknown, sum.reads, sum.watches}) != 0U);
    BOOST_TEST((sum.misdirected != 0) == has_hosts);
}

}  // namespace

// (rule: sent-is-unknown) (rule: unknown-needs-a-session) (rule: silence-ends-a-connection)
BOOST_AUTO_TEST_CASE(writes_run_once_and_in_order_and_reads_are_linearizable) { run_seeds(false); }

BOOST_AUTO_TEST_CASE(so_do_those_of_moving_groups_on_shared_streams) { run_seeds(true); }

BOOST_AUTO_TEST_SUITE_END()
