// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SCRIPTS_COMMANDS_HPP
#define QUORATE_TEST_SCRIPTS_COMMANDS_HPP

#include <protocol/scripts/expectations.hpp>
#include <protocol/scripts/steps.hpp>
#include <protocol/scripts/systems.hpp>

/// The commands of a script over a world of cores (test/protocol/scripts/README.md).
namespace script {

template <class Terms>
class commands {
public:
    using node = scripted_node<Terms>;

    commands(quorate::core_options const& o, any_system q, std::uint64_t count,
             std::vector<std::uint64_t> witnesses = {})
        : world_{o, std::move(q), count, std::move(witnesses)} {}

    void bootstrapped_before() { world_.bootstrapped_before(); }
    void add_spares(std::uint64_t count) { world_.add_spares(count); }
    void start_all() {
        for (auto& [id, n] : world_.nodes) world_.start(n);
    }

    /// Runs one command; what happened stands in `lines()`, also if it throws.
    void run(std::string const& line) {
        words w{line};
        bool const quiet = w.accept("quiet");
        auto const kept = world_.lines.size();
        dispatch(w.next(), w);
        w.finish();
        if (quiet) world_.lines.resize(kept);
    }
    std::vector<std::string>& lines() { return world_.lines; }
    core_world<Terms> const& world() const { return world_; }

private:
    core_world<Terms> world_;
    std::map<std::string, packet> kept_;
    struct disk_copy {
        image disk;
        quorate::start_number start;
    };
    std::map<quorate::node_id, disk_copy> copies_;

    using handler = void (commands::*)(words&);
    struct entry {
        std::string_view name;
        handler run;
    };

    void dispatch(std::string const& name, words& w) {
        static constexpr std::array table{
            entry{"log", &commands::log},
            entry{"ballot", &commands::ballot},
            entry{"committed", &commands::declare_committed},
            entry{"sound", &commands::sound},
            entry{"bootstrap", &commands::bootstrap},
            entry{"propose", &commands::propose},
            entry{"read", &commands::read},
            entry{"transfer", &commands::transfer},
            entry{"change", &commands::change},
            entry{"fall-back", &commands::fall_back},
            entry{"unreachable", &commands::unreachable},
            entry{"hung-up", &commands::hung_up},
            entry{"down", &commands::down},
            entry{"answered", &commands::answered},
            entry{"suspect", &commands::suspect},
            entry{"hang", &commands::hang},
            entry{"apply", &commands::apply},
            entry{"compact", &commands::compact},
            entry{"install", &commands::install},
            entry{"fetched", &commands::fetched},
            entry{"sent", &commands::sent},
            entry{"full", &commands::full},
            entry{"full-disks", &commands::full_disks},
            entry{"decline", &commands::decline},
            entry{"clock", &commands::clock},
            entry{"alone", &commands::alone},
            entry{"tick", &commands::tick},
            entry{"timeout", &commands::timeout},
            entry{"beat", &commands::beat},
            entry{"wait", &commands::wait},
            entry{"run", &commands::run_time},
            entry{"sync", &commands::sync},
            entry{"freeze", &commands::freeze},
            entry{"thaw", &commands::thaw},
            entry{"crash", &commands::crash},
            entry{"restart", &commands::restart},
            entry{"lose", &commands::lose},
            entry{"spoil", &commands::spoil},
            entry{"copy", &commands::copy_disk},
            entry{"restore", &commands::restore_disk},
            entry{"wipe", &commands::wipe},
            entry{"deliver", &commands::deliver},
            entry{"drop", &commands::drop},
            entry{"duplicate", &commands::duplicate},
            entry{"keep", &commands::keep},
            entry{"inject", &commands::inject},
            entry{"hold", &commands::hold},
            entry{"release", &commands::release},
            entry{"cut", &commands::cut},
            entry{"isolate", &commands::isolate},
            entry{"heal", &commands::heal},
            entry{"stabilize", &commands::stabilize},
            entry{"elect", &commands::elect},
            entry{"catch-up", &commands::catch_up},
            entry{"status", &commands::status},
            entry{"transit", &commands::transit},
            entry{"expect", &commands::expect_that},
        };
        auto const at = std::ranges::find(table, name, &entry::name);
        if (at == table.end()) throw error{"there is no command '" + name + "'"};
        (this->*(at->run))(w);
    }

    node& next_node(words& w) { return world_.at({w.number()}); }
    node& next_running(words& w) { return world_.running({w.number()}); }
    void report_refusal(quorate::errc why) {
        if (why != quorate::errc::ok) world_.report("  refused: " + text(why));
    }

    // What a node starts from.

    std::vector<model_entry> first_entries(std::vector<std::uint64_t> const& terms) {
        std::vector<model_entry> log;
        for (auto t : terms) log.push_back({{t}, 0, {}});
        if (!log.empty()) log.front().configuration = world_.configuration();
        return log;
    }
    /// log 2 1,1,3: the node starts again, from this disk. Its term is that of its last entry
    /// unless it is higher.
    void log(words& w) {
        auto& n = next_node(w);
        n.durable.log = first_entries(number_list(w.next()));
        auto const term = n.durable.last_id().term;
        if (n.durable.ballot.term < term) n.durable.ballot = {term, {}};
        start_anew(n);
    }
    /// ballot 2 5 [vote 3]
    void ballot(words& w) {
        auto& n = next_node(w);
        n.durable.ballot = {{w.number()}, {}};
        if (w.accept("vote")) n.durable.ballot.voted_for = next_node(w).self;
        start_anew(n);
    }
    void start_anew(node& n) { world_.start(n); }
    /// committed 3 as 1: the first three entries of 1 count as committed by an earlier leader.
    void declare_committed(words& w) {
        auto const count = w.number();
        if (!w.accept("as")) throw error{"committed COUNT as NODE"};
        auto const& log = next_node(w).durable.log;
        if (log.size() < count) throw error{"that log is shorter"};
        world_.law.committed = laws::committed_before<model_entry>(
            {log.begin(), log.begin() + static_cast<std::ptrdiff_t>(count)});
    }

    /// sound: no disk loses what it said to hold, and no message is made by hand. More laws hold
    /// then.
    void sound(words&) { world_.law.sound = true; }

    // Inputs of a core.

    void bootstrap(words& w) { world_.bootstrap(next_running(w)); }
    void propose(words& w) {
        auto& n = next_running(w);
        report_refusal(world_.propose(n, w.empty() ? 1 : static_cast<std::uint32_t>(w.number())));
    }
    void read(words& w) {
        auto& n = next_running(w);
        world_.read(n, w.number());
    }
    void transfer(words& w) {
        auto& n = next_running(w);
        report_refusal(world_.transfer(n, {w.number()}));
    }
    /// change 1 2,3,4 learners 5: the quorum system in the words of its kind (systems.hpp).
    void change(words& w) {
        auto& n = next_running(w);
        auto const q =
            read_lease(w, read_system(w, world_.configuration()->current.quorum), world_.options);
        if (!q) throw error{"that is no quorum system of this kind"};
        std::multiset<quorate::node_id> learners;
        if (w.accept("learners"))
            for (auto id : number_list(w.next())) learners.insert({id});
        auto next = world_.electorate(*q, std::move(learners));
        if (w.accept("prefer")) {
            std::uint8_t priority = 9;
            for (auto id : number_list(w.next()))
                for (auto& m : next.members)
                    if (m.who.id.value == id) m.priority = priority--;
        }
        auto const bad = world_.change(n, next);
        if (bad) world_.report("  refused: " + text(bad.code) + ": " + bad.text);
    }
    void fall_back(words& w) {
        auto& n = next_running(w);
        auto const q =
            read_lease(w, read_system(w, world_.configuration()->current.quorum), world_.options);
        if (!q) throw error{"that is no quorum system of this kind"};
        if (auto const bad = world_.fall_back(n, *q)) world_.report("  refused: " + text(bad.code));
    }
    void unreachable(words& w) {
        auto& n = next_running(w);
        world_.unreachable(n, next_node(w).self.id);
    }

    /// hung-up 2 1: the connection on which 1 sends to 2 ends.
    void hung_up(words& w) {
        auto& n = next_running(w);
        world_.peer_hung_up(n, next_node(w).self.id);
    }
    /// down 2 1: 2 dials 1, and finds no process there.
    void down(words& w) {
        auto& n = next_running(w);
        world_.peer_down(n, next_node(w).self.id);
    }
    /// answered 2 1: 2 dials 1, whose current run answers.
    void answered(words& w) {
        auto& n = next_running(w);
        world_.peer_answered(n, next_running(w));
    }
    /// suspect 2 3: `hung-up` and `down` at each of these nodes, for its leader.
    void suspect(words& w) {
        do world_.suspect(next_running(w));
        while (!w.empty());
    }

    /// alone 1: asks 1 until when no other node leads, which it then keeps to.
    void alone(words& w) {
        auto& n = next_running(w);
        auto const until = world_.ask_alone(n);
        auto const left = until ? *until - world_.time_of(n) : quorate::duration{};
        world_.report("  " + n.name() +
                      (until ? " leads alone for " +
                                   text(static_cast<std::uint64_t>(left.count() / 1'000'000)) + "ms"
                             : " cannot say how long it leads alone"));
    }

    /// hang 2: the machine of node 2 applies nothing more.
    void hang(words& w) { next_running(w).machine_hangs = true; }
    /// apply 2 5: a machine that hangs has applied up to entry 5. apply 2: it works again.
    void apply(words& w) {
        auto& n = next_running(w);
        if (w.empty()) n.machine_hangs = false;
        else n.core->applied({w.number()});
    }

    // Snapshots. Their files are durable at once.

    /// compact 1 [5]: takes a snapshot, and cuts the log up to it or to entry 5.
    void compact(words& w) {
        auto& n = next_running(w);
        if (w.empty()) world_.compact(n);
        else world_.compact(n, quorate::log_index{w.number()});
    }
    /// install 3: the snapshot that 3 fetches has come.
    void install(words& w) { world_.install(next_running(w)); }
    /// fetched 3 100: so many bytes of it have come.
    void fetched(words& w) {
        auto& n = next_running(w);
        if (!n.wanted) throw error{"node " + n.name() + " fetches no snapshot"};
        n.core->fetched(w.number(), n.wanted->asked.what.digest.bytes, world_.time_of(n));
    }
    /// sent 1 3 5 [failed]: 1 has sent the snapshot of entry 5 to 3, or gives that up.
    void sent(words& w) {
        auto& n = next_running(w);
        auto const to = next_node(w).self;
        auto const at = n.written.id_at({w.number()});
        world_.sent(n, to, at);
    }

    /// full 1: the log of 1 has reached its bound.
    void full(words& w) {
        auto& n = next_running(w);
        auto const slow = n.core->leave_slowest(world_.time_of(n));
        if (!slow) return world_.report("  it waits for nobody");
        auto const in_ms = [](quorate::duration d) {
            return text(static_cast<std::uint64_t>(d / std::chrono::milliseconds{1})) + "ms";
        };
        world_.report("  it waits no longer for " + text(slow->who) + ", which got " +
                      text(slow->done) + " of " + text(slow->of) + " in " + in_ms(slow->took) +
                      "; pause: " + in_ms(slow->pause));
    }

    /// full-disks 1 2,3: the leader 1 hears that these disks are full; `-`: that none is.
    void full_disks(words& w) {
        auto& n = next_running(w);
        world_.note_full_disks(n, number_list(w.next()));
    }

    /// decline 1 yes: 1 had better not lead, for a reason outside of the protocol. `no`: it may.
    void decline(words& w) {
        auto& n = next_running(w);
        n.core->decline_office(w.next() == "yes");
    }

    // Time stands still unless a command moves it.

    /// clock 1 slow 10% | fast 10% | stops | right | leaps 2s: the clock of 1 runs otherwise from
    /// now on, or has gone forward.
    void clock(words& w) {
        auto& n = next_node(w);
        auto const how = w.next();
        auto const percent = [&] {
            auto const word = w.next();
            if (!word.ends_with('%')) throw error{"not a part (10%): '" + word + "'"};
            return 10 * static_cast<std::int64_t>(
                            words::to_number(std::string_view{word}.substr(0, word.size() - 1)));
        };
        if (how == "slow") world_.set_clock(n, 1000 - percent());
        else if (how == "fast") world_.set_clock(n, 1000 + percent());
        else if (how == "stops") world_.set_clock(n, 0);
        else if (how == "right") world_.set_clock(n, 1000);
        else if (how == "leaps")
            world_.set_clock(n, world_.clock_of(n).per_mille,
                             to_duration(w.next(), world_.options));
        else throw error{"clock: slow, fast, stops, right or leaps"};
    }

    /// wait 1s: time passes, and nobody gets to act.
    void wait(words& w) { world_.now += to_duration(w.next(), world_.options); }
    /// tick 2 [100ms]: time passes, and only this node acts.
    void tick(words& w) {
        auto& n = next_running(w);
        if (!w.empty()) wait(w);
        world_.tick(n);
    }
    /// beat 1: to the next deadline of this node, which acts.
    void beat(words& w) { tick_at_deadline(world_, next_running(w)); }
    /// timeout 2: time passes until this node campaigns; nobody else acts.
    void timeout(words& w) {
        auto& n = next_running(w);
        auto const role = n.core->current_role();
        if (role == quorate::role::leader) throw error{"node " + n.name() + " leads"};
        auto const sent = world_.transit.size() + world_.lines.size();
        for (int i = 0; i < ticks_max; ++i) {
            // Not at each deadline: a candidate would only repeat its requests there.
            world_.now = std::max(world_.now, world_.clock_of(n).when(n.core->state().election_at));
            world_.tick(n);
            if (n.core->current_role() != role ||
                world_.transit.size() + world_.lines.size() != sent)
                return;
        }
        throw error{"node " + n.name() + " does not campaign"};
    }
    /// run 5s: time passes, deadlines are met, messages and disks take none. Only changes are
    /// reported.
    void run_time(words& w) {
        run_until(world_, world_.now + to_duration(w.next(), world_.options));
    }

    // Disks and processes.

    /// sync | sync 2 | sync 2 up-to 5
    void sync(words& w) {
        if (w.empty()) {
            sync_all(world_);
            return;
        }
        auto& n = next_node(w);
        if (w.accept("up-to")) world_.sync(n, quorate::core::sequence{w.number()});
        else world_.sync(n);
    }
    /// freeze 2: the disk of 2 syncs only if a command names it, until `thaw 2`.
    void freeze(words& w) { world_.frozen.insert(next_node(w).self.id); }
    void thaw(words& w) { world_.frozen.erase(next_node(w).self.id); }
    /// crash 2 [keep 1]: the first staged writes may have reached the disk.
    void crash(words& w) {
        auto& n = next_running(w);
        world_.crash(n, w.accept("keep") ? w.number() : 0);
    }
    void restart(words& w) { world_.restart(next_node(w)); }
    /// lose 2 3: the disk of a node that is down has lost its last three entries, though it had
    /// said otherwise.
    void lose(words& w) {
        auto& n = next_node(w);
        auto const count = w.number();
        if (n.core || n.durable.log.size() < n.durable.base.at.index.value + count)
            throw error{"node " + n.name() + " is up, or has fewer entries"};
        n.durable.log.resize(n.durable.log.size() - count);
        n.written = n.durable;
    }
    /// spoil 2 3: the same, and its store knows it. So the node repairs its log.
    void spoil(words& w) {
        auto copy = w;
        lose(w);
        auto& n = next_node(copy);
        n.durable.joined = n.written.joined = quorate::in_repair;
    }
    /// copy 2: keeps what the disk of a node holds, and its start number.
    void copy_disk(words& w) {
        auto const& n = next_node(w);
        copies_.insert_or_assign(n.self.id, disk_copy{n.durable, n.start});
    }
    /// restore 2: a node that is down gets that copy back.
    void restore_disk(words& w) {
        auto& n = next_node(w);
        auto const at = copies_.find(n.self.id);
        if (n.core || at == copies_.end())
            throw error{"node " + n.name() + " is up, or has no copy"};
        n.durable = n.written = at->second.disk;
        n.start = at->second.start;
    }
    /// wipe 2 [server | witness]: the new store has this role, or else that of the old one.
    void wipe(words& w) {
        auto& n = next_node(w);
        if (w.accept("server")) world_.wipe(n, false);
        else if (w.accept("witness")) world_.wipe(n, true);
        else world_.wipe(n);
    }

    // Messages.

    /// deliver [selection] | deliver kept NAME
    void deliver(words& w) {
        if (w.accept("kept")) {
            auto const at = kept_.find(w.next());
            if (at == kept_.end()) throw error{"nothing is kept under that name"};
            world_.deliver(at->second);
            return;
        }
        for (auto id : selected(w)) world_.deliver(take(world_, id));
    }
    void drop(words& w) {
        for (auto id : selected(w)) world_.report("dropped " + text(take(world_, id).message));
    }
    void duplicate(words& w) {
        for (auto id : selected(w)) {
            auto const at =
                std::ranges::find(world_.transit, id, [](auto const& p) { return p.id; });
            auto const copy = *at;
            world_.post(copy.message, copy.entries);
        }
    }
    /// keep NAME selection: takes a message off its link, for later.
    void keep(words& w) {
        auto name = w.next();
        auto const ids = selected(w);
        if (ids.size() != 1) throw error{"keep takes one message, not " + text(ids.size())};
        auto p = take(world_, ids.front());
        world_.report("kept " + text(p.message));
        kept_[std::move(name)] = std::move(p);
    }
    /// inject 1->2 kind field value ...: delivers a message made by hand.
    void inject(words& w) { world_.deliver(read_packet(world_, w)); }

    std::vector<std::uint64_t> selected(words& w) {
        auto const s = read_selection(w);
        w.finish();
        auto ids = select(world_, s);
        if (ids.empty()) throw error{"no such message is on its way"};
        return ids;
    }

    // Links.

    void hold(words& w) { world_.held.insert(to_link(w.next())); }
    void release(words& w) { world_.held.erase(to_link(w.next())); }
    /// cut 1->2: from now on what is sent there is lost.
    void cut(words& w) { world_.cut.insert(to_link(w.next())); }
    /// isolate 2: all its links, both ways; what is on its way is lost too.
    void isolate(words& w) {
        auto const id = next_node(w).self.id;
        for (auto const& [other, n] : world_.nodes) {
            if (other == id) continue;
            world_.cut.insert({id, other});
            world_.cut.insert({other, id});
        }
        std::erase_if(world_.transit, [&](auto const& p) {
            return p.message.from.id == id || p.message.to.id == id;
        });
    }
    /// heal | heal 1->2
    void heal(words& w) {
        if (w.empty()) world_.cut.clear();
        else world_.cut.erase(to_link(w.next()));
    }

    // Several steps at once.

    /// stabilize: deliver and sync until nothing moves, with each delivery in the trace; stabilize
    /// brief: only news.
    void stabilize(words& w) {
        if (w.accept("brief")) {
            quietly(world_, [&] { settle(world_); });
            return;
        }
        world_.print_sends = false;
        settle(world_);
        world_.print_sends = true;
    }
    /// elect 1: it times out and everything settles; it must lead then.
    void elect(words& w) {
        auto copy = w;
        auto& n = next_running(copy);
        quietly(world_, [&] {
            timeout(w);
            settle(world_);
        });
        demand(n.core && n.core->current_role() == quorate::role::leader,
               n.name() + " does not lead");
    }
    /// catch-up 1 2 within 4: round trips between two nodes until the logs are the same; says how
    /// many it took.
    void catch_up(words& w) {
        auto& leader = next_running(w);
        auto& follower = next_running(w);
        auto const limit = w.accept("within") ? w.number() : stabilize_rounds_max;
        std::uint64_t rounds = 0;
        for (; leader.written.log != follower.written.log && rounds < stabilize_rounds_max;
             ++rounds) {
            deliver_all({leader.self.id, follower.self.id});
            if (!follower.staged.empty()) world_.sync(follower);
            deliver_all({follower.self.id, leader.self.id});
        }
        world_.report("round trips: " + text(rounds));
        demand(rounds <= limit, text(rounds) + " round trips");
    }
    void deliver_all(directed_link link) {
        selection s;
        s.from = link.first, s.to = link.second;
        for (auto id : select(world_, s)) world_.deliver(take(world_, id));
    }

    // Looking.

    void status(words&) {
        for (auto const& [id, n] : world_.nodes) {
            auto const& d = n.durable;
            auto const disk = "disk t" + text(d.ballot.term) + " vote " + text(d.ballot.voted_for) +
                              " log " + terms_of(d);
            auto const& c = n.core;
            world_.report(n.name() + " " +
                          (c ? std::string{text(c->current_role())} + " t" +
                                   text(c->current_term()) + " commit " + text(c->commit()) +
                                   " log " + terms_of(n.written) + base_of(n.written)
                             : "down") +
                          " | " + disk);
        }
    }
    static std::string base_of(image const& disk) {
        return disk.base.at.index ? " behind " + text(disk.base.at) : "";
    }
    void transit(words&) {
        for (auto const& p : world_.transit) world_.report(text(p.message));
    }
    void expect_that(words& w) { expect(world_, w); }
};

}  // namespace script

#endif
