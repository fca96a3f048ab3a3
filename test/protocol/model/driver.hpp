// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_MODEL_DRIVER_HPP
#define QUORATE_TEST_MODEL_DRIVER_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <protocol/laws/cores.hpp>
#include <protocol/model/judge.hpp>
#include <quorate/membership/survival.hpp>
#include <utility>
#include <variant>
#include <vector>

/// What one node does upon an input: its core decides, its writes are staged, its messages leave.
/// It is the same in a world that a script moves and in a search; what is outside of the node is
/// its host.
namespace model {

/// Where the entries of the writes that an input causes come from.
struct input_entries {
    // A proposal's; they get their term from the write.
    std::vector<model_entry> own = {};
    std::vector<model_entry> received = {};  // beside an append
};

/// A host has `payload(node)`, a number for a new entry; `shared(configuration)`, one that stays;
/// `check(node)`, called when the writes of an input are staged; `post(node, message, entries)`;
/// `answer(node, read)`; `changed(node)`; `cuts(node, last)`, before a truncation reaches the disk;
/// `stopped(node, why)`; and `report(f)`, where f() is a line of the trace.
template <class Terms, class Host>
class acting {
public:
    using node = scripted_node<Terms>;

    acting(Host& host, node& n) : host_{host}, n_{n} {}

    template <class F>
    void input(input_entries w, F&& f) {
        quorate::core::effects out;
        if (!n_.machine_hangs) n_.core->applied(n_.core->commit());
        f(*n_.core, out);
        obey(w, out);
        for (int i = 0; n_.core && i < replications_max; ++i) {
            out.clear();
            n_.core->replicate(out);
            obey(w, out);
            if (out.loads.empty()) return;
        }
        if (n_.core) broken(n_.name() + " asks for loads without end");
    }
    void tick(quorate::instant now) {
        input({}, [&](auto& core, auto& out) { core.tick(now, out); });
    }
    quorate::errc propose(std::uint32_t count, quorate::instant now) {
        auto why = quorate::errc::ok;
        input_entries w;
        for (std::uint32_t i = 0; i < count; ++i)
            w.own.push_back({{}, host_.payload(n_), {}, held_command::present});
        input(std::move(w),
              [&](auto& core, auto& out) { why = core.propose(count, now, out).second; });
        return why;
    }
    void read(std::uint64_t token, quorate::instant now) {
        input({}, [&](auto& core, auto& out) { core.read(token, now, out); });
    }
    quorate::errc transfer(quorate::node_id to, quorate::instant now) {
        auto why = quorate::errc::ok;
        input({}, [&](auto& core, auto& out) { why = core.transfer(to, now, out); });
        return why;
    }
    quorate::failure change(electorate const& next, quorate::instant now) {
        quorate::failure bad;
        n_.change_result.reset();
        input({}, [&](auto& core, auto& out) { bad = core.change(next, now, out); });
        if (bad) n_.change_result = bad.code;
        return bad;
    }
    void receive(packet const& p, quorate::instant now) {
        auto const* a = std::get_if<quorate::messages::append>(&p.message.body);
        auto const seen =
            seen_by_core(p.entries, a ? quorate::next(a->prev.index) : quorate::log_index{1});
        input({.received = p.entries},
              [&](auto& core, auto& out) { core.receive(p.message, seen, now, out); });
    }

    /// Takes a snapshot of all that one may be of, and cuts the log up to `upto` or to the
    /// snapshot.
    void compact(std::optional<quorate::log_index> upto, quorate::instant now) {
        auto const at = n_.core->stable_index();
        auto const newest = snapshot_of(n_.written.id_at(at));
        if (!n_.snapshots.empty() && n_.snapshots.back().at == newest.at) n_.snapshots.pop_back();
        n_.snapshots.push_back(newest);
        input({}, [&](auto& core, auto& out) {
            core.snapshot_taken(newest, upto.value_or(at), now, out);
        });
    }
    /// The snapshot that its core wants is here, whole and durable. Precondition: it wants one.
    void install(quorate::instant now) {
        auto const wanted = *std::exchange(n_.wanted, std::nullopt);
        auto const what = wanted.asked.what;
        n_.snapshots.push_back(what);
        std::vector<quorate::core::logged_configuration<any_system>> there;
        for (auto at : laws::kept_configurations(wanted.entries, what.at.index)) {
            auto const& e = wanted.entries[at.value - 1];
            there.push_back({{e.term, at}, *e.configuration});
        }
        input({.received = wanted.entries}, [&](auto& core, auto& out) {
            auto const end = core.installed(what, std::move(there), now, out);
            host_.report([&] {
                return "  " + n_.name() + " gets snapshot " + text(what.at) + ", which " +
                       std::string{text(end)};
            });
        });
    }

    void start(quorate::core_options const& options, quorate::instant now) {
        n_.reopen();
        n_.wanted.reset();
        n_.core.emplace(options, start_from(n_), n_.self.id.value * 1000 + n_.start.value, now);
        n_.role = n_.core->current_role();
        n_.term = n_.core->current_term();
        n_.leader = n_.core->leader();
        n_.commit = n_.core->commit();
        host_.check(n_);
    }
    void restart(quorate::core_options const& options, quorate::instant now) {
        n_.start = {n_.start.value + 1};
        start(options, now);
    }
    /// The first `keep` staged writes reach the disk, the others are lost with the process.
    void crash(std::size_t keep) {
        for (; keep > 0; --keep) make_durable();
        n_.reopen();
        n_.wanted.reset();
        n_.core.reset();
    }
    /// The first staged write reaches the disk; its core does not know yet.
    quorate::core::sequence make_durable() {
        auto const first = n_.staged.front().asked;
        if (auto const* t = std::get_if<quorate::core::writes::truncate_after>(&first.what))
            host_.cuts(n_, t->last);
        bool const cuts_front = takes_the_beginning(first);
        auto const before = cuts_front ? n_.durable : image{};
        hold(n_, n_.sync_first());
        if (cuts_front) judge<Terms>::check_arrival(n_, before);
        return first.number;
    }
    void tell_durable(quorate::core::sequence done, quorate::instant now) {
        if (n_.core) input({}, [&](auto& core, auto& out) { core.durable(done, now, out); });
    }

private:
    static constexpr std::uint64_t entry_bytes = 100;  // all entries of the model are this large
    static constexpr int replications_max = 1000;

    void obey(input_entries& w, quorate::core::effects const& out) {
        if (out.fatal != quorate::errc::ok) {
            host_.report([&] { return "  " + n_.name() + " STOPS: " + text(out.fatal); });
            n_.core.reset();
            host_.stopped(n_, out.fatal);
            return;
        }
        for (auto const& asked : out.writes) stage(w, asked);
        host_.check(n_);
        for (auto const& m : out.messages) judge<Terms>::check_promise(n_, m);
        host_.changed(n_);
        for (auto const& m : out.messages) post(m, beside(m));
        if (out.fetch) {
            n_.wanted = wanted_snapshot{*out.fetch, w.received};
            host_.report([&] {
                return "  " + n_.name() + " fetches snapshot " + text(out.fetch->what.at) +
                       " from " + text(out.fetch->from);
            });
        }
        for (auto const& load : out.loads) send_loaded(load);
        for (auto const& r : out.reads) host_.answer(n_, r);
        if (out.transfer_ended)
            host_.report(
                [&] { return "  " + n_.name() + " transfer ends: " + text(*out.transfer_ended); });
        if (out.change_ended) n_.change_result = out.change_ended->why;
        if (out.change_ended)
            host_.report([&] {
                return "  " + n_.name() + " change ends: " + text(out.change_ended->why) +
                       (out.change_ended->who ? " of " + text(out.change_ended->who) : "");
            });
    }

    static quorate::snapshot_id snapshot_of(quorate::log_id at) {
        return {at, {at.index.value * entry_bytes, 1, 0}};
    }
    static bool takes_the_beginning(quorate::core::numbered_write const& w) {
        return std::holds_alternative<quorate::core::writes::compact_to>(w.what) ||
               std::holds_alternative<quorate::core::writes::reset_to>(w.what);
    }
    /// With the offer of a snapshot go the entries that it stands for.
    std::vector<model_entry> beside(quorate::message const& m) const {
        auto const* offer = std::get_if<quorate::messages::snapshot_offer>(&m.body);
        if (!offer) return {};
        auto const upto = static_cast<std::ptrdiff_t>(offer->snapshot.at.index.value);
        return {n_.written.log.begin(), n_.written.log.begin() + upto};
    }

    void stage(input_entries& w, quorate::core::numbered_write const& asked) {
        hold(n_, n_.stage(asked, entries_of(w, asked)));
        if (auto const* c = std::get_if<quorate::core::writes::compact_to>(&asked.what))
            judge<Terms>::check_base(n_, c->base);
        if (auto const* r = std::get_if<quorate::core::writes::reset_to>(&asked.what))
            judge<Terms>::check_base(n_, r->base);
        host_.report([&] { return "  " + n_.name() + " writes " + text(asked); });
    }

    std::vector<model_entry> entries_of(input_entries& w,
                                        quorate::core::numbered_write const& asked) {
        if (auto const* b = std::get_if<quorate::core::writes::append_blank>(&asked.what))
            return {model_entry{b->id.term, host_.payload(n_), {}}};
        if (auto const* c = std::get_if<quorate::core::writes::append_configuration>(&asked.what)) {
            auto const now = quorate::membership::decode_configuration<any_system>(
                c->payload.view(), Terms::name);
            if (now != *n_.core->configuration())
                broken(n_.name() + " writes another configuration than it decides by");
            if (quorate::log_index{1} < c->id.index) judge<Terms>::check_change(n_, *now);
            host_.report([&] {
                return "  " + n_.name() + " decides by " +
                       to_text(*now, quorate::membership::handshake_text<any_system>);
            });
            return {{c->id.term, host_.payload(n_), host_.shared(*now)}};
        }
        if (std::holds_alternative<quorate::core::writes::reset_to>(asked.what)) return w.received;
        auto const* a = std::get_if<quorate::core::writes::append_entries>(&asked.what);
        if (!a) return {};
        if (!w.own.empty()) {
            for (auto& e : w.own) e.term = a->term;
            return std::exchange(w.own, {});
        }
        if (w.received.size() < a->count)
            broken(n_.name() + " appends more entries than it received");
        return {w.received.end() - a->count, w.received.end()};
    }

    void send_loaded(quorate::core::load_request const& load) {
        hold(n_, laws::load_is_there(load, n_.written.last(), n_.written.base.at.index));
        auto const room = std::max<std::uint64_t>(1, load.bytes_max / entry_bytes);
        auto const there = n_.written.last() - load.first + 1;
        auto const count = std::min({std::uint64_t{load.entries_max}, room, there});
        auto m = n_.core->loaded(load, static_cast<std::uint32_t>(count), count * entry_bytes);
        if (!m) return;
        hold(n_, laws::load_is_sent(load, count, *m));
        judge<Terms>::check_promise(n_, *m);
        auto const from =
            n_.written.log.begin() + static_cast<std::ptrdiff_t>(load.first.value - 1);
        post(*m, {from, from + static_cast<std::ptrdiff_t>(count)});
    }
    /// A witness gets no command, neither in an append nor in a snapshot.
    void post(quorate::message const& m, std::vector<model_entry> entries) {
        if (quorate::is_witness(m.to.store))
            for (auto& e : entries)
                if (e.command == held_command::present) e.command = held_command::removed;
        host_.post(n_, m, std::move(entries));
    }

    Host& host_;
    node& n_;
};

}  // namespace model

#endif
