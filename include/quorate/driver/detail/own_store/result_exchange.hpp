// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_OWN_STORE_RESULT_EXCHANGE_HPP
#define QUORATE_DRIVER_DETAIL_OWN_STORE_RESULT_EXCHANGE_HPP

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/driver/detail/machine/turn_results.hpp>
#include <quorate/driver/detail/own_store/result_comparison.hpp>
#include <quorate/driver/detail/own_store/result_history.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// Takes the messages of a `result_exchange`. It may lose, repeat and reorder them.
struct result_sender {
    void* context = nullptr;
    void (*send)(void* context, member_id to, bytes_view bytes) = nullptr;
};

/// What a node reports about differing results.
struct result_report {
    log_index first;             ///< the first entry whose results differ
    std::string text;            ///< empty if no difference is known
    std::vector<node_id> odd{};  ///< the nodes that this node has seen outvoted
};

/// Asks each peer for the checksums of the results that this node has too, and compares them. All
/// members do that, so a difference is found whichever node leads or has restarted. It has no I/O;
/// doc/contributing/formats/wire.md describes its messages.
///
/// A node remembers `Capacity` checksums, and a message has at most `RunMax`.
template <std::size_t Capacity, std::size_t RunMax>
class result_exchange {
public:
    /// Results are compared with all these members, except the witnesses.
    void set_members(member_id self, std::span<member_id const> members) {
        self_ = self.id;
        auto const is_peer = [&](member_id m) {
            return m != self && !is_witness(m.store) &&
                   std::ranges::find(members, m) != members.end();
        };
        for (auto const& p : peers_)
            if (!is_peer(p.who)) {
                comparison_.forget(self_, p.who.id);
                std::erase(report_.odd, p.who.id);
            }
        std::erase_if(peers_, [&](peer const& p) { return !is_peer(p.who); });
        for (auto const m : members)
            if (is_peer(m) && !find(m)) peers_.push_back({m});
        may_have_news_ = true;
    }
    template <class Result>
    void record(turn_results const& results, checksum_function crc) {
        if (results.at.empty()) return;
        history_.template record<Result>(results, crc);
        has_new_results_ = true;
    }

    /// `start` is the sender's. Ignores what it does not understand, so later releases can add
    /// other kinds of messages.
    void receive(member_id from, start_number start, bytes_view bytes, result_sender out) {
        auto* const p = find(from);
        if (!p || start < p->start) return;
        // A peer that has restarted may apply entries again, with other results.
        if (std::exchange(p->start, start) != start) p->next = {};
        reader in{bytes};
        auto const kind = in.u8();
        if (kind == question_kind) on_question(*p, in, out);
        if (kind == answer_kind) on_answer(*p, in, out);
    }
    /// Asks the peers if that is due. Returns the report if it has changed, and otherwise null.
    result_report const* poll(instant now, result_sender out) {
        if (!asked_at_ || *asked_at_ + (has_new_results_ ? pause_ : idle_pause) <= now)
            ask_all(now, out);
        return may_have_news_ && update_report(now) ? &report_ : nullptr;
    }
    /// Sends the newest checksums unasked. Call it when the node stops, because it may never apply
    /// these entries again.
    void send_newest(result_sender out) {
        auto const end = next(history_.last());
        auto const first = end - std::min<std::uint64_t>(end - history_.first(), RunMax);
        for (auto const& p : peers_) answer(p.who, first, history_.last(), out);
    }

private:
    static constexpr std::uint8_t question_kind = 1;
    static constexpr std::uint8_t answer_kind = 2;

    /// The pause between two rounds of questions doubles while results keep coming. So a burst of
    /// writes is compared at once, and a steady load needs few messages.
    static constexpr duration pause_min = std::chrono::milliseconds{4};
    static constexpr duration pause_max = std::chrono::milliseconds{250};
    static constexpr duration idle_pause = std::chrono::seconds{1};
    /// How long a report waits for the nodes whose side is unknown.
    static constexpr duration sides_wait = std::chrono::seconds{1};
    /// A full disk makes each result differ, so a report is replaced only this often.
    static constexpr duration report_pause = std::chrono::seconds{5};

    struct peer {
        member_id who;
        start_number start{};
        log_index next{};        ///< the first entry that remains to be compared
        result_report report{};  ///< what that peer has found itself
        /// Checksums from `early_first` on, which came before this node had applied their entries.
        std::vector<std::byte> early{};
        log_index early_first{};
    };
    using history = result_history<Capacity>;

    peer* find(member_id who) {
        auto const found = std::ranges::find(peers_, who, &peer::who);
        return found == peers_.end() ? nullptr : &*found;
    }

    void ask_all(instant now, result_sender out) {
        pause_ =
            std::exchange(has_new_results_, false) ? std::min(2 * pause_, pause_max) : pause_min;
        asked_at_ = now;
        for (auto& p : peers_) {
            if (!p.early.empty()) {
                auto const early = std::exchange(p.early, {});
                compare(p, {p.early_first, early}, out);
            }
            ask(p, out);
        }
    }
    void ask(peer& p, result_sender out) {
        p.next = std::max(p.next, history_.first());
        message_.clear();
        message_.u8(question_kind);
        message_.number(p.next);
        message_.number(history_.last());
        out.send(out.context, p.who, message_.view());
    }
    void on_question(peer const& p, reader& in, result_sender out) {
        log_index const first{in.u64()};
        log_index const last{in.u64()};
        if (in.done()) answer(p.who, first, last, out);
    }
    void answer(member_id to, log_index asked, log_index last, result_sender out) {
        auto const first = std::max(asked, history_.first());
        last = std::min({last, history_.last(), first + (RunMax - 1)});
        message_.clear();
        message_.u8(answer_kind);
        // Passing on another node's report would keep it alive for ever.
        message_.number(is_own_report_ ? report_.first : log_index{});
        message_.text(is_own_report_ ? report_.text : std::string{});
        message_.number(asked);
        message_.number(first);
        for (auto from = first; from <= last;) {
            checksum_run const part{from, history_.view(from, last)};
            message_.bytes(part.bytes);
            from = part.end();
        }
        out.send(out.context, to, message_.view());
    }
    void on_answer(peer& p, reader& in, result_sender out) {
        log_index const reported{in.u64()};
        auto const text = in.text();
        log_index const asked{in.u64()};
        checksum_run const run{{in.u64()}, in.rest()};
        if (!in.ok() || RunMax < run.size() || run.end() < run.first) return;
        if (!text.empty() || !p.report.text.empty()) {
            p.report = {reported, std::string{text}};
            may_have_news_ = true;
        }
        if (run.size() == 0) return;
        compare(p, run, out);
        if (p.next < asked || run.end() <= p.next) return;  // it answers an outdated question
        p.next = std::min(run.end(), next(history_.last()));
        if (run.size() == RunMax && p.next <= history_.last()) ask(p, out);
    }
    void compare(peer& p, checksum_run const& run, result_sender out) {
        if (next(history_.last()) < run.end()) {
            p.early.assign(run.bytes.begin(), run.bytes.end());
            p.early_first = run.first;
        }
        auto const listed = comparison_.compare(self_, history_, p.who.id, run);
        if (comparison_.first() || is_own_report_) may_have_news_ = true;
        if (!listed) return;
        for (auto& other : peers_) {
            if (&other == &p) continue;
            other.next = std::min(other.next, listed);
            ask(other, out);
        }
    }

    /// A node that has found nothing shows what a peer has found, because it may have restarted
    /// since, and operators ask only the leader.
    result_report current_report() const {
        if (comparison_.first())
            return {comparison_.first(), comparison_.text(), comparison_.odd_nodes()};
        for (auto const& p : peers_)
            if (!p.report.text.empty()) return p.report;
        return {};
    }
    bool update_report(instant now) {
        if (!report_.text.empty() && now < reported_at_ + report_pause) return false;
        if (report_.text.empty() && !comparison_.is_complete(peers_.size() + 1)) {
            if (!waits_since_) waits_since_ = now;
            if (now < waits_since_.value_or(now) + sides_wait) return false;
        }
        waits_since_.reset();
        may_have_news_ = false;
        is_own_report_ = static_cast<bool>(comparison_.first());
        auto report = current_report();
        if (report.text == report_.text && report.odd == report_.odd) return false;
        report_ = std::move(report);
        reported_at_ = now;
        return true;
    }

    history history_;
    result_comparison<history> comparison_;
    std::vector<peer> peers_;
    node_id self_;
    writer message_;
    std::optional<instant> asked_at_;
    duration pause_ = pause_min;
    result_report report_;
    instant reported_at_;
    std::optional<instant> waits_since_;  ///< for the sides of the first report
    bool has_new_results_ = false;        ///< since `asked_at_`
    bool may_have_news_ = false;          ///< `report_` may be outdated
    bool is_own_report_ = false;
};

/// A `result_exchange` without its type. The engine calls it only through this table, so a program
/// whose results are not compared compiles none of it.
struct result_functions {
    void* (*make)();
    void (*destroy)(void*);
    void (*set_members)(void*, member_id, std::span<member_id const>);
    void (*record)(void*, turn_results const&, checksum_function);
    void (*receive)(void*, member_id, start_number, bytes_view, result_sender);
    result_report const* (*poll)(void*, instant, result_sender);
    void (*send_newest)(void*, result_sender);
};

template <class Exchange, class Result>
inline constexpr result_functions result_functions_for{
    []() -> void* { return new Exchange; },
    [](void* e) { delete static_cast<Exchange*>(e); },
    [](void* e, member_id self, std::span<member_id const> members) {
        static_cast<Exchange*>(e)->set_members(self, members);
    },
    [](void* e, turn_results const& results, checksum_function crc) {
        static_cast<Exchange*>(e)->template record<Result>(results, crc);
    },
    [](void* e, member_id from, start_number start, bytes_view bytes, result_sender out) {
        static_cast<Exchange*>(e)->receive(from, start, bytes, out);
    },
    [](void* e, instant now, result_sender out) {
        return static_cast<Exchange*>(e)->poll(now, out);
    },
    [](void* e, result_sender out) { static_cast<Exchange*>(e)->send_newest(out); }};

/// Whether the results of the program's machine `Own`, in its plain form `Machine`, are compared.
template <class Machine, class Own>
concept has_compared_results = in_place_machine<Own> && !std::is_void_v<typename Machine::result> &&
                               !requires { requires !Own::compares_results; };

/// Null unless the results are compared. A node keeps 4 MiB of checksums, for members that lag.
template <class Machine, class Own, std::size_t Capacity = std::size_t{1} << 20U>
constexpr result_functions const* result_functions_of() {
    if constexpr (has_compared_results<Machine, Own>)
        return &result_functions_for<result_exchange<Capacity, Capacity / 64>,
                                     typename Machine::result>;
    else return nullptr;
}

}  // namespace quorate::inline v1::driver

#endif
