// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_QUEUE_HPP
#define QUORATE_DRIVER_DETAIL_SNAPSHOTS_SNAPSHOT_QUEUE_HPP

#include <algorithm>
#include <cassert>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <quorate/driver/detail/snapshots/chunk_window.hpp>
#include <quorate/errc.hpp>
#include <quorate/message.hpp>
#include <quorate/time.hpp>
#include <quorate/types.hpp>
#include <variant>
#include <vector>

namespace quorate::inline v1::driver {

/// Who fetches snapshots from this node, in the order in which they came. The first few have their
/// turn. The others get no answer, and need none: a member that gets nothing asks again after a
/// while, and so it keeps its place. A value: time comes in.
///
/// A witness gets only the head (rule: witness-keeps-positions). It neither waits for a turn nor
/// takes one: writes may depend on it while a returning server receives the whole state.
class snapshot_queue {
public:
    struct place {
        member_id who;
        snapshot_id what;
        instant until;           ///< then it is given up, unless something happens before
        std::uint64_t sent = 0;  ///< bytes, with those of earlier tries
        instant retry_at = instant::max();  ///< set while it waits for room in the transport
        duration pause{};                   ///< the length of that wait; 0 after an answer
    };

    /// `turns_max`: see node_options::snapshot_receivers_max.
    explicit snapshot_queue(std::uint32_t turns_max) : turns_max_{turns_max} {}

    std::vector<place> const& places() const { return places_; }
    /// Precondition: that member has a place.
    bool has_turn(member_id who) const {
        assert(std::ranges::find(places_, who, &place::who) != places_.end());
        std::int64_t ahead = 0;
        for (auto p = places_.begin(); p->who != who; ++p)
            if (!is_witness(p->who.store)) ++ahead;
        return ahead < turns_max_ || is_witness(who.store);
    }
    bool is_fetched(snapshot_id const& what) const {
        return std::ranges::find(places_, what, &place::what) != places_.end();
    }

    /// A member asks for a chunk. False if it must wait for its turn. If there are too many it is
    /// not even heard, and asks again later.
    bool take(message const& m, instant until) {
        auto const& asked = std::get<messages::chunk_request>(m.body);
        if (is_witness(m.from.store) && asked.number != asked.snapshot.digest.chunks) return false;
        auto at = std::ranges::find(places_, m.from, &place::who);
        if (at == places_.end()) {
            if (places_.size() == places_max) return false;
            at = places_.insert(at, {m.from, asked.snapshot, until});
        } else if (at->what != asked.snapshot) {
            drop_questions(m.from);  // that one is not received any more
            *at = {m.from, asked.snapshot, until};
        }
        at->until = until;
        auto const same = find_question(m);
        // It may have been started anew, and then hears only the answer to the new question.
        if (same != questions_.end()) *same = m;
        else if (std::ranges::count(questions_, m.from, &message::from) < questions_max)
            questions_.push_back(m);
        return has_turn(m.from);
    }
    /// Is there a question of a member whose turn it is?
    bool has_question() const { return next() != questions_.end(); }
    /// Takes the oldest of these. Precondition: has_question().
    message take_question() {
        assert(has_question());
        auto const at = next();
        auto const m = *at;
        questions_.erase(at);
        return m;
    }
    /// The transport has refused the answer to this question. The member's questions wait for a
    /// pause, which doubles with each refusal in a row. Other members do not wait.
    void postpone(message const& question, instant now) {
        using namespace std::chrono_literals;
        auto const at = std::ranges::find(places_, question.from, &place::who);
        auto const& asked = std::get<messages::chunk_request>(question.body);
        if (at == places_.end() || at->what != asked.snapshot) return;
        at->pause = std::clamp<duration>(2 * at->pause, 2ms, 64ms);
        at->retry_at = now + at->pause;
        auto const repeated = find_question(question);
        auto const newest = repeated == questions_.end() ? question : *repeated;
        if (repeated != questions_.end()) questions_.erase(repeated);
        questions_.insert(questions_.begin(), newest);
    }
    /// This answer went to a member, with so many bytes. Behind the last chunk its place is free.
    void answered(member_id who, messages::chunk_reply const& answer, std::uint64_t bytes,
                  instant until) {
        auto const at = std::ranges::find(places_, who, &place::who);
        auto const& what = answer.snapshot;
        if (at == places_.end() || at->what != what) return;
        at->until = until;
        at->pause = {};
        if (!is_witness(who.store)) {
            if (answer.error != errc::ok || what.digest.chunks <= answer.number) return;
            auto const chunks = answer.number + 1;
            at->sent = std::max(at->sent, chunks * bytes);  // all but the last have the same size
            if (chunks < what.digest.chunks) return;
        }
        drop_questions(who);
        places_.erase(at);
    }

    /// Who has been silent for too long gives its place to the next one. Also ends the pauses.
    void expire(instant now) {
        for (auto& p : places_) {
            if (p.until <= now) drop_questions(p.who);
            if (p.retry_at <= now) p.retry_at = instant::max();
        }
        std::erase_if(places_, [&](place const& p) { return p.until <= now; });
    }
    /// When the next place may be given up, or a pause ends; instant::max() if never.
    instant deadline() const {
        auto first = instant::max();
        for (auto const& p : places_) first = std::min({first, p.until, p.retry_at});
        return first;
    }

private:
    static constexpr std::size_t places_max = 64;
    /// A member asks for a window of chunks, and for the head.
    static constexpr std::ptrdiff_t questions_max = chunk_window::ahead_max + 1;

    std::vector<message>::const_iterator next() const {
        return std::ranges::find_if(questions_, [&](message const& m) {
            return has_turn(m.from) &&
                   std::ranges::find(places_, m.from, &place::who)->retry_at == instant::max();
        });
    }
    std::vector<message>::iterator find_question(message const& m) {
        auto const& asked = std::get<messages::chunk_request>(m.body);
        return std::ranges::find_if(questions_, [&](message const& other) {
            return other.from == m.from && std::get<messages::chunk_request>(other.body) == asked;
        });
    }
    void drop_questions(member_id who) {
        std::erase_if(questions_, [&](message const& m) { return m.from == who; });
    }

    std::int64_t turns_max_;
    std::vector<place> places_;
    std::vector<message> questions_;  ///< each of a member that has a place
};

}  // namespace quorate::inline v1::driver

#endif
