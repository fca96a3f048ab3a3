// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SIM_DETAIL_HISTORY_HPP
#define QUORATE_SIM_DETAIL_HISTORY_HPP

#include <algorithm>
#include <concepts>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <quorate/codec.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/error_category.hpp>
#include <quorate/machines/detail/time/access.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/sim/detail/ledger.hpp>
#include <quorate/sim/detail/oracles.hpp>
#include <quorate/sim/detail/time_law.hpp>
#include <quorate/sim/detail/workload.hpp>
#include <quorate/testing/detail/laws/commits.hpp>
#include <quorate/testing/detail/linearizability.hpp>
#include <quorate/testing/detail/time_stamps.hpp>
#include <string>
#include <utility>
#include <vector>

namespace quorate::inline v1::sim {

/// How an operation of a client ended. An operation whose process died stays open for ever: it may
/// take effect or not.
enum class ending : std::uint8_t { open, applied, rejected, unknown };

struct client_totals {
    std::uint64_t acknowledged = 0;
    std::uint64_t rejected = 0;
    std::uint64_t unknown = 0;
    std::uint64_t reads = 0;
    std::uint64_t reads_failed = 0;
};

/// What clients did and were told (O10). Each answer names a place in the log, so no search is
/// needed: real time must agree with the order of the log. If a write or read begins after another
/// one has ended, it must stand at a later place, or see that one. And its result must be the one
/// that the machine of the oracles gives at that place.
template <class Machine, class Workload>
class history {
public:
    using command = typename Machine::command;
    using result = typename ledger<Machine>::result;
    using question = question_of<Workload>;
    using answer = answer_of<Workload, Machine>;
    static constexpr bool is_timed = timing::access<ledger<Machine>>::is_timed;

    explicit history(witness& oracle) : oracle_{oracle} {}

    /// Begins an operation at a node. Gives its number, which is also the number of the command.
    std::uint64_t begin_write(command c, process const& where) {
        if constexpr (is_timed) oracle_.on_propose(next_number());
        return begin({.write = true, .floor = known_, .where = &where, .asked = std::move(c)});
    }
    /// A read that need not see all that was acknowledged: so many commands.
    std::uint64_t begin_read(question q, process const& where, std::uint64_t floor) {
        return begin({.write = false,
                      .is_weak = true,
                      .floor = floor,
                      .where = &where,
                      .asked = {},
                      .read = std::move(q)});
    }
    /// How many commands any client knows, and those who were told at this node.
    std::uint64_t known() const { return known_; }
    std::uint64_t told_at(process const& where) const {
        auto const at = told_.find(&where);
        return at == told_.end() ? 0 : at->second;
    }
    std::uint64_t next_number() const { return operations_.size() + 1; }
    std::uint64_t begin_read(question q, process const& where) {
        return begin(
            {.write = false, .floor = known_, .where = &where, .asked = {}, .read = std::move(q)});
    }
    void end_write(std::uint64_t number, error_code const& ec, result const& told) {
        auto& o = operations_[number - 1];
        if (o.end != ending::open) return fail(number, "completed twice");
        switch (outcome_of(ec)) {
            case outcome::rejected:
                o.end = ending::rejected;
                ++totals_.rejected;
                break;
            case outcome::unknown:
                o.end = ending::unknown;
                ++totals_.unknown;
                break;
            case outcome::applied:
                o.end = ending::applied;
                o.ret = now();
                o.told = told;
                ++totals_.acknowledged;
                check_place(number, o, told);
                break;
        }
    }
    void end_read(std::uint64_t number, error_code const& ec, place told, answer a) {
        auto& o = operations_[number - 1];
        if (o.end != ending::open) return fail(number, "completed twice");
        o.end = ec ? ending::rejected : ending::applied;
        if (ec) {
            ++totals_.reads_failed;
            return;
        }
        o.ret = now();
        o.seen = std::move(a);
        ++totals_.reads;
        if (auto const why = testing::laws::read_is_fresh(told.count, o.floor); !why.empty())
            return fail(number, why);
        check_chain(number, told);
        note(o, told.count);
    }

    /// At the end: no write that was rejected is in the log, and every operation of a living
    /// process has ended. Only a read from a position waits, where no leader comes any more:
    /// `is_apart(node)`.
    template <class IsApart>
    void check_end(IsApart is_apart) {
        oracle_.check_commands([&](std::uint64_t c) {
            return c <= operations_.size() && operations_[c - 1].end == ending::rejected;
        });
        for (std::size_t i = 0; i < operations_.size(); ++i) {
            auto const& o = operations_[i];
            if (o.end != ending::open || o.where->dead) continue;
            if (o.is_weak && is_apart(o.where->node)) continue;
            fail(i + 1, std::string{o.write ? "(a write" : "(a read"} + " at node " +
                            std::to_string(o.where->node) +
                            ") never completed, although its node is running");
        }
    }
    /// How many reads from a position wait there.
    std::uint64_t waiting_at(process const& where) const {
        return static_cast<std::uint64_t>(std::ranges::count_if(operations_, [&](auto const& o) {
            return o.is_weak && o.end == ending::open && o.where == &where;
        }));
    }
    /// A second opinion, by a search that does not know the order of the log: could one machine
    /// have told the clients what they were told? Only for workloads that say what their operations
    /// mean (`judged_workload`). A write without an outcome is taken to have happened before the
    /// moment at which it was committed, since every read that begins later must see it; if it was
    /// not committed, it did not happen. A result that no client was told comes from the machine of
    /// the oracles: with many writes without a result the search would take too long.
    void judge() {
        if constexpr (judged_workload<Workload, Machine>) {
            using model = typename Workload::model;
            now();
            follow();
            std::vector<testing::timed<typename model::operation>> asked;
            std::vector<std::size_t> numbers;
            for (std::size_t i = 0; i < operations_.size(); ++i) {
                auto const& o = operations_[i];
                if (o.is_weak) continue;
                auto const ret = o.end == ending::applied ? o.ret : o.committed;
                if (ret == testing::never) continue;
                auto const& told =
                    o.end == ending::applied ? o.told.told : results_[o.place - 1].told;
                asked.push_back(
                    {o.write ? Workload::written(o.asked, told) : Workload::seen(o.read, o.seen),
                     o.call, ret});
                numbers.push_back(i + 1);
            }
            auto const r = testing::check_linearizable<model>(asked);
            if (r.is == testing::verdict::not_linearizable)
                fail(r.culprits.empty() ? 0 : numbers[r.culprits.front()],
                     "is not linearizable according to the workload's model");
            if (r.is == testing::verdict::unknown)
                oracle_.fail(
                    "O10: the check for linearizability gave up, because too many operations on "
                    "one key overlap; spread the workload over more keys");
        }
    }
    /// The state that every node must have at the end, as its machine saves it.
    shared_bytes final_state() {
        follow();
        writer out;
        model_.save_comparable(out);
        return shared_bytes::copy_of(out.view());
    }
    /// Whether a ledger saves these bytes after as many committed commands as they count. Time
    /// stamps may never end, so a timed machine may have no final state.
    bool is_committed_state(bytes_view saved) {
        auto const count = reader{saved}.u64();
        if (oracle_.committed_commands().size() < count) return false;
        ledger<Machine> replayed;
        for (std::size_t i = 0; i < count; ++i) apply_committed(replayed, i);
        writer out;
        replayed.save_comparable(out);
        return std::ranges::equal(out.view(), saved);
    }
    /// The time and the next deadline of a timed machine, after all that is committed.
    timing::machine_time final_time() {
        follow();
        return timing::access<ledger<Machine>>::status(model_);
    }
    client_totals const& counts() const { return totals_; }
    /// The machine behind all that is committed.
    Machine const& final_machine() {
        follow();
        return model_.machine();
    }
    ending end_of(std::uint64_t number) const { return operations_[number - 1].end; }

private:
    struct operation {
        bool write = false;
        bool is_weak = false;  ///< may see an older state than others have seen
        ending end = ending::open;
        std::uint64_t floor = 0;  ///< the largest place that was told when it began
        process const* where = nullptr;
        command asked;    ///< a write's
        question read{};  ///< a read's
        result told{};
        answer seen{};
        testing::moment call = 0;
        testing::moment ret = testing::never;
        /// A write's: the moment before which it was committed, and where it stands.
        testing::moment committed = testing::never;
        std::size_t place = 0;
    };

    std::uint64_t begin(operation o) {
        o.call = now();
        operations_.push_back(std::move(o));
        return operations_.size();
    }
    /// The next moment. Commands that were committed since the last one get a moment just before
    /// this one.
    testing::moment now() {
        auto const& all = oracle_.committed_commands();
        for (; dated_ < all.size(); ++dated_) {
            // No client asked for this command. It is a time stamp, or `follow` reports it.
            if (operations_.size() < all[dated_]) continue;
            auto& o = operations_[all[dated_] - 1];
            o.committed = moments_ + 1;
            o.place = dated_ + 1;
        }
        return moments_ += 2;
    }

    void fail(std::uint64_t number, std::string const& what) {
        oracle_.fail("O10: client operation #" + std::to_string(number) + " " + what);
    }
    /// Applies to the machine of the oracles what is committed by now.
    void follow() {
        while (results_.size() < oracle_.committed_commands().size())
            results_.push_back(apply_committed(model_, results_.size()));
    }
    result apply_committed(ledger<Machine>& to, std::size_t position) {
        auto const number = oracle_.committed_commands()[position];
        auto const at = oracle_.place_of(position);
        if constexpr (is_timed)
            if (auto const time = time_in(number))
                return to.apply(testing::time_stamp<ledger<Machine>>(*time), at);
        if (number != 0 && number <= operations_.size())
            return to.apply({number, operations_[number - 1].asked}, at);
        oracle_.fail("O10: command " + std::to_string(number) +
                     " is committed, but no client proposed it");
        return {to.at().after(number), {}};
    }
    void check_chain(std::uint64_t number, place told) {
        follow();
        if (told.count > results_.size())
            return fail(number, "saw " + std::to_string(told.count) + " commands, but only " +
                                    std::to_string(results_.size()) + " are committed");
        if (told.count != 0 && !(results_[told.count - 1].at == told))
            fail(number, "saw " + std::to_string(told.count) +
                             " commands that differ from the committed ones");
    }
    /// Results that have no == are compared by their encoding.
    template <class T>
    static bool same(T const& a, T const& b) {
        if constexpr (std::equality_comparable<T>) return a == b;
        else return quorate::encode_value(a) == quorate::encode_value(b);
    }
    void check_place(std::uint64_t number, operation const& o, result const& r) {
        auto const place = r.at.count;
        check_chain(number, r.at);
        auto const& all = oracle_.committed_commands();
        if (place == 0 || place > all.size() || all[place - 1] != number)
            return fail(number, "was acknowledged as command " + std::to_string(place) +
                                    " of the log, but is not committed there");
        if (place <= o.floor)
            fail(number, "is command " + std::to_string(place) + " of the log, although command " +
                             std::to_string(o.floor) + " had completed before it began");
        if (!same(results_[place - 1].told, r.told))
            fail(number,
                 "returned a result that differs from that of a separate copy of the state "
                 "machine: apply must be deterministic");
        note(o, place);
    }
    /// A client was told of this place.
    void note(operation const& o, std::uint64_t place) {
        if (oracle_.is_witness_node(o.where->node))
            oracle_.fail_at(o.where->node, "O31: is a witness, but answers a client");
        known_ = std::max(known_, place);
        auto& told = told_[o.where];
        told = std::max(told, place);
    }

    witness& oracle_;
    std::deque<operation> operations_;
    ledger<Machine> model_;
    std::vector<result> results_;  ///< of each committed command
    /// The newest call or return; the odd ones between are for commits.
    testing::moment moments_ = 0;
    std::size_t dated_ = 0;    ///< committed commands that have their moment
    std::uint64_t known_ = 0;  ///< the largest place that any client was told
    std::map<process const*, std::uint64_t> told_;
    client_totals totals_;
};

}  // namespace quorate::inline v1::sim

#endif
