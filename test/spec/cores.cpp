// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// spec_cores FIRST COUNT: prints a trace of bare cores for each of these seeds (trace.hpp).
//
// Three to nine nodes, some of them witnesses, meet lost, repeated and reordered messages,
// partitions, crashes, damaged logs and lost disks. Meanwhile they write, read, take snapshots and
// change between random quorum systems. Odd seeds use sequential terms, and even ones distinct
// terms. Three seeds in ten have a second run, in which operators order fallbacks. The laws of
// test/protocol/model are switched off, so that only the specification judges a run.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <exception>
#include <map>
#include <memory>
#include <optional>
#include <protocol/model/driver.hpp>
#include <quorate/sim/random.hpp>
#include <spec/trace.hpp>
#include <string>
#include <support/drawn_systems.hpp>
#include <utility>
#include <variant>
#include <vector>

namespace spec {

/// The host of `model::acting`: it carries messages, and traces what the nodes do.
template <class Terms>
class traced_cores {
public:
    using node = model::scripted_node<Terms>;

    explicit traced_cores(std::uint64_t seed) : out{seed, Terms::elections_must_meet, true} {}

    trace out;
    std::vector<model::packet> transit;

    std::uint64_t name(node const& n, model::image const& disk, std::size_t size) {
        auto const facts = [](model::model_entry const& e) {
            bool const is_blanked = e.command == model::held_command::removed;
            return entry_facts{e.term, is_blanked ? 0 : e.payload, e.configuration != nullptr};
        };
        return out.log(n.self, disk.log, size, facts,
                       [&](model::model_entry const& e) { out.configuration(*e.configuration); });
    }
    std::uint64_t name(node const& n, model::image const& disk) {
        return name(n, disk, disk.log.size());
    }
    void note_disk(node const& n, bool is_snapshot) {
        auto const& disk = n.durable;
        out.line("disk", {out.node(n.self), disk.ballot.term.value, out.node(disk.ballot.voted_for),
                          name(n, disk), disk.joined == quorate::in_repair, is_snapshot});
    }

    // What `acting` asks of its host.
    std::uint64_t payload(node const&) { return ++payloads_; }
    auto shared(model::configuration const& c) const {
        return std::make_shared<model::configuration const>(c);
    }
    /// An input commits before it appends, so its commit is traced first.
    void check(node const& n) {
        bool const leads = n.core->current_role() == quorate::role::leader;
        auto const term = n.core->current_term().value;
        auto& seen = seen_[n.self];
        if (seen.start != n.start) seen = {.start = n.start};
        if (leads && seen.leads != term) {
            auto const before = n.core->office_began() - 1;
            out.line("win", {out.node(n.self), term, name(n, n.written, before.value)});
        }
        if (auto const commit = n.core->commit(); commit != seen.commit) {
            auto const log = name(n, n.written, commit.value);
            if (leads) out.line("commit", {term, log});
            out.line("apply", {log});
        }
        auto const log = leads ? name(n, n.written) : 0;
        if (leads && log != seen.log) out.line("append", {term, log});
        seen = {n.start, leads ? term : 0, log, n.core->commit()};
    }
    void post(node const&, quorate::message const& m, std::vector<model::model_entry> entries) {
        out.sent(m);
        auto const* const beat = std::get_if<quorate::messages::heartbeat_reply>(&m.body);
        if (beat && beat->follower_term <= m.term)
            out.line("confirm", {out.node(m.from), m.term.value});
        if (auto const* const ask = std::get_if<quorate::messages::read_index>(&m.body))
            out.line("request", {ask->number, out.node(m.from)});
        auto const* const read = std::get_if<quorate::messages::read_index_reply>(&m.body);
        if (read && read->error == quorate::errc::ok)
            out.line("answer", {read->number, read->index.value});
        transit.push_back({0, m, std::move(entries)});
    }
    void answer(node const&, quorate::core::read_released const& r) {
        if (r.error == quorate::errc::ok) out.line("answer", {r.token, r.index.value});
    }
    void stopped(node const& n, quorate::errc why) const {
        throw model::error{n.name() + " stops: " + model::text(why)};
    }
    void changed(node const&) const {}
    void cuts(node const&, quorate::log_index) const {}
    template <class F>
    void report(F) const {}

private:
    struct traced_state {
        quorate::start_number start{};
        std::uint64_t leads = 0;  ///< the term, or 0 if the node is not the leader
        std::uint64_t log = 0;
        quorate::log_index commit{};
    };

    std::map<quorate::member_id, traced_state> seen_;
    std::uint64_t payloads_ = 0;
};

template <class Terms>
class random_cores {
public:
    explicit random_cores(std::uint64_t seed) : dice_{seed}, host_{seed} {
        options_.inflight_entries_max = 5;
        options_.message_entries_max = 1 + static_cast<std::uint32_t>(dice_.below(3));
    }

    /// Returns false if the output is closed.
    bool print_run(bool with_fallbacks) {
        try {
            bootstrap();
            if (with_fallbacks)
                for (int round = 0; round < 2; ++round) lose_a_node();
            for (auto i = (with_fallbacks ? 100 : 1000) * nodes_.size(); i != 0; --i) {
                step();
                end_orders();
            }
        } catch (std::exception const& e) {
            return host_.out.end(e.what());
        }
        return host_.out.end("");
    }

private:
    using node = model::scripted_node<Terms>;
    using ids = std::vector<quorate::node_id>;

    model::acting<Terms, traced_cores<Terms>> act(node& n) { return {host_, n}; }
    node& at(quorate::node_id id) { return nodes_[id.value - 1]; }
    node& any() { return nodes_[dice_.below(nodes_.size())]; }

    /// Gives a node an empty disk. Node 1 must bootstrap, so it is never a witness.
    void install_disk(quorate::node_id id, bool may_be_witness) {
        bool const is_witness = may_be_witness && id.value != 1 && dice_.chance(1, 6);
        at(id) = node{};
        at(id).self = {id, {.high = is_witness ? quorate::witness_mark : 1, .low = ++stores_}};
        act(at(id)).start(options_, now_);
    }
    void bootstrap() {
        ids voters;
        for (std::uint64_t id = 1; id <= nodes_.size(); ++id) {
            install_disk({id}, 2 < id);
            bool const is_witness = quorate::is_witness(at({id}).self.store);
            if (id <= 3 || (!is_witness && dice_.chance(2, 3))) voters.push_back({id});
        }
        model::configuration first;
        first.current = electorate(quorate::majority{voters});
        quorate::membership::number_members(first);
        act(at({1})).input({}, [&](auto& core, auto& out) { core.bootstrap(first, now_, out); });
        sync(at({1}), at({1}).staged.size());
    }

    void step() {
        auto& n = any();
        bool const is_busy = 2 * nodes_.size() < host_.transit.size();
        if (!host_.transit.empty() && dice_.chance(is_busy ? 3 : 2, 4)) return deliver();
        if (!n.core) return dice_.chance(1, 4) ? act(n).restart(options_, now_) : void();
        if (!n.staged.empty() && dice_.chance(2, 3))
            return sync(n, 1 + dice_.below(n.staged.size()));
        if (n.wanted && dice_.chance(1, 4)) return act(n).install(now_);
        if (dice_.below(100) < trouble_) return disturb(n);
        if (dice_.chance(1, is_busy || !host_.transit.empty() ? 16 : 2)) return tick_earliest();
        serve(n);
    }
    void deliver() {
        auto& transit = host_.transit;
        auto const which = dice_.chance(1, 3) ? dice_.below(transit.size()) : 0;
        auto const packet = transit[which];
        auto const fate = dice_.below(30);  // 0 repeats the message, and 1 loses it
        if (fate != 0) transit.erase(transit.begin() + static_cast<std::ptrdiff_t>(which));
        auto const side = [&](quorate::member_id m) { return partition_ >> m.id.value & 1U; };
        auto& to = at(packet.message.to.id);
        if (fate == 1 || !to.core || side(packet.message.from) != side(to.self)) return;
        if (auto const* const ask =
                std::get_if<quorate::messages::read_index>(&packet.message.body))
            host_.out.line("arrive", {ask->number});
        act(to).receive(packet, now_);
    }
    quorate::core::sequence make_durable(node& n, std::size_t writes) {
        quorate::core::sequence done;
        for (; writes != 0; --writes) {
            bool const is_snapshot = std::holds_alternative<quorate::core::writes::reset_to>(
                n.staged.front().asked.what);
            done = act(n).make_durable();
            host_.note_disk(n, is_snapshot);
        }
        return done;
    }
    void sync(node& n, std::size_t writes) { act(n).tell_durable(make_durable(n, writes), now_); }
    void tick(node& n) {
        now_ = std::max(now_, n.core->deadline());
        act(n).tick(now_);
    }
    void tick_earliest() {
        auto const due = [](node const& n) {
            return n.core ? n.core->deadline() : quorate::instant::max();
        };
        tick(*std::ranges::min_element(nodes_, {}, due));
    }

    void serve(node& n) {
        bool const leads = n.core->current_role() == quorate::role::leader;
        auto const what = dice_.below(16);
        if (what < 2) {
            host_.out.line("read", {++reads_, n.core->current_term().value});
            if (leads) host_.out.line("arrive", {reads_});
            act(n).read(reads_, now_);
        } else if (what < 3) {
            act(n).compact(std::nullopt, now_);
        } else if (leads && what < 10) {
            act(n).propose(1 + static_cast<std::uint32_t>(dice_.below(2)), now_);
        } else if (leads && what < 15) {
            if (auto const system = quorate_test::draw_system<Terms>(dice_, nodes_.size()))
                act(n).change(electorate(*system), now_);
        } else if (leads) {
            act(n).transfer(any().self.id, now_);
        }
    }
    void disturb(node& n) {
        auto const what = dice_.below(32);
        if (what < 8) tick(n);
        else if (what < 10) partition_ = dice_();
        else if (what < 13) isolate_a_leader();
        else if (what < 20) partition_ = 0;
        else if (what < 23) suspect_leader(n);
        else if (what < 29) crash(n);
        else if (what < 31) damage(n);
        else if (may_forget(n) && dice_.chance(1, 2)) install_disk(n.self.id, true);
    }
    /// Its new entries then conflict with those of its successor.
    void isolate_a_leader() {
        for (auto const& n : nodes_) {
            if (!n.core || n.core->current_role() != quorate::role::leader) continue;
            auto const companion = std::uint64_t{1} << any().self.id.value;
            partition_ = (std::uint64_t{1} << n.self.id.value) | companion * dice_.below(2);
        }
    }
    void suspect_leader(node& n) {
        auto const leader = n.core->leader().id;
        act(n).input({}, [&](auto& core, auto& out) {
            core.peer_hung_up(leader);
            core.peer_down(leader, now_, out);
        });
    }
    void crash(node& n) {
        make_durable(n, dice_.below(n.staged.size() + 1));
        act(n).crash(0);
    }
    /// Safety needs no limit, but a cluster that has lost too much does nothing more.
    bool may_forget(node const& n) const {
        return std::ranges::none_of(nodes_, [&](node const& other) {
            return &other != &n && other.durable.joined == quorate::in_repair;
        });
    }
    void damage(node& n) {
        crash(n);
        auto& disk = n.durable;
        auto const least = std::max<std::uint64_t>(disk.base.at.index.value, 1);
        if (!may_forget(n) || disk.log.size() <= least) return;
        disk.log.resize(least + dice_.below(disk.log.size() - least));
        disk.joined = quorate::in_repair;
        host_.out.line("loss", {host_.out.node(n.self), host_.name(n, disk)});
    }

    /// The cluster changes to committing on all nodes. Then one is cut off, and orders follow.
    void lose_a_node() {
        ids voters;
        for (auto const& n : nodes_)
            if (!quorate::is_witness(n.self.store)) voters.push_back(n.self.id);
        auto const count = static_cast<std::uint32_t>(voters.size());
        auto const strict = *quorate::flexible::make(voters, {count, count / 2 + 1});
        auto const lost = voters[dice_.below(count)];
        if (1 < count) std::erase(voters, lost);
        partition_ = 0;
        run_calmly(3, [&](node& n) {
            if (n.core->current_role() == quorate::role::leader)
                act(n).change(electorate(strict), now_);
        });
        partition_ = std::uint64_t{1} << lost.value;
        run_calmly(4, [&](node& n) { order(n, quorate::majority{voters}); });
    }
    /// Lets election timeouts pass with few faults, and calls `f` now and then for a running node.
    template <class F>
    void run_calmly(int timeouts, F f) {
        for (auto const end = now_ + timeouts * options_.election_timeout; now_ < end;
             end_orders()) {
            auto& n = any();
            auto const unsynced = std::ranges::find_if(
                nodes_, [](node const& other) { return other.core && !other.staged.empty(); });
            if (!n.core) act(n).restart(options_, now_);
            else if (dice_.chance(1, 40)) step();
            else if (!host_.transit.empty()) deliver();
            else if (unsynced != nodes_.end()) sync(*unsynced, unsynced->staged.size());
            else if (dice_.chance(1, 4)) f(n);
            else tick_earliest();
        }
    }
    void order(node& n, model::any_system const& system) {
        act(n).input({}, [&](auto& core, auto& out) {
            if (core.fall_back(system, now_, out)) return;
            host_.out.line("order", {host_.out.node(n.self)});
            ordered_.push_back(n.self);
        });
    }
    void end_orders() {
        std::erase_if(ordered_, [&](quorate::member_id who) {
            auto& n = at(who.id);
            if (n.self == who && n.core && !n.core->take_fallback_result()) return false;
            host_.out.line("order_ended", {host_.out.node(who)});
            return true;
        });
    }

    /// The voters of a system with their present stores, and now and then a learner.
    model::electorate electorate(model::any_system const& system) {
        model::electorate e{system, {}};
        for (auto const& n : nodes_)
            if (std::ranges::count(system.members(), n.self.id) != 0 || dice_.chance(1, 4))
                e.members.push_back({n.self, "node-" + model::text(n.self.id) + ":1", {}});
        return e;
    }

    quorate::sim::random dice_;
    traced_cores<Terms> host_;
    std::vector<node> nodes_{3 + dice_.below(dice_.chance(1, 2) ? 3 : 7)};
    std::uint64_t trouble_ = 2 + dice_.below(14);  ///< percent of the idle steps
    quorate::core_options options_;
    quorate::instant now_{};
    std::uint64_t partition_ = 0;              ///< bit n is the side of node n
    std::vector<quorate::member_id> ordered_;  ///< whose fallback order lasts
    std::uint64_t stores_ = 0;
    std::uint64_t reads_ = 0;
};

}  // namespace spec

int main(int argc, char** argv) {
    model::laws_left_out::of_each_change = true;
    model::laws_left_out::of_one_node = true;
    return spec::for_each_seed({argv + 1, argv + argc}, [](std::uint64_t seed) {
        auto const print = [seed](bool with_fallbacks) {
            return seed % 2 != 0 ? spec::random_cores<quorate::sequential_terms>{seed}.print_run(
                                       with_fallbacks)
                                 : spec::random_cores<quorate::distinct_terms>{seed}.print_run(
                                       with_fallbacks);
        };
        bool const falls_back = seed % 4 == 1 || seed % 20 == 0;
        return print(false) && (!falls_back || print(true));
    });
}
