// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MEMBERSHIP_DETAIL_RULE_CHECK_HPP
#define QUORATE_MEMBERSHIP_DETAIL_RULE_CHECK_HPP

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/membership/configuration.hpp>
#include <quorate/quorum_system.hpp>
#include <quorate/quorums/detail/answers.hpp>
#include <quorate/quorums/detail/is_shipped.hpp>
#include <quorate/quorums/id_list.hpp>
#include <quorate/quorums/obligations.hpp>
#include <quorate/term_policy.hpp>
#include <span>
#include <string>
#include <string_view>

/// Checks the values of a quorum type that has code of the program's own. The log stores only such
/// a value's fields, so another build can make it unsafe, or give it other answers
/// (rule: rules-keep-their-answers). The library's types compile none of this.
namespace quorate::inline v1::membership {

/// The bit of a level that a program with this quorum type asks for.
template <class Quorum>
inline constexpr std::uint32_t rule_level =
    quorums::is_shipped<Quorum> ? 0U : levels::with_rule_digests;

/// The digests of the encodings that have passed `check_encoding`, by the encodings' own digests.
/// Any thread may use it. Once it is nearly full, it remembers nothing more.
class passed_rules {
public:
    /// 0 if this encoding has not passed yet.
    std::uint64_t find(std::uint64_t encoding) {
        auto const* const found = slot_for(encoding);
        return found ? found->answers.load() : 0;
    }
    void add(std::uint64_t encoding, std::uint64_t answers) {
        if (auto* const found = slot_for(encoding)) found->answers = answers;
    }

private:
    struct slot {
        std::atomic<std::uint64_t> encoding{0};  ///< 0: the slot is free
        std::atomic<std::uint64_t> answers{0};
    };

    slot* slot_for(std::uint64_t encoding) {
        encoding += encoding == 0 ? 1 : 0;
        for (std::uint64_t step = 0; step < 64; ++step) {
            auto& s = slots_[static_cast<std::size_t>((encoding + step) % slots_.size())];
            std::uint64_t held = 0;
            if (s.encoding.compare_exchange_strong(held, encoding) || held == encoding) return &s;
        }
        return nullptr;
    }

    std::array<slot, 16384> slots_{};
};

/// What this program makes of an encoded system.
struct checked_rule {
    std::uint64_t digest = 0;  ///< `quorums::digest_of_answers`; 0 if there is a problem
    std::string problem{};     ///< why no node may decide by it; empty if one may
};

/// Checks the value that a node decodes from the encoding of `q`. Each encoding that passes is
/// checked once in a process. May be called from any thread.
template <term_policy Terms, class Quorum>
[[gnu::cold]] checked_rule check_encoding(Quorum const& q) {
    static constinit passed_rules passed;
    writer out;
    quorums::encode_quorum(out, q);
    std::uint64_t encoding = 0;
    for (std::byte const b : out.view()) quorums::add_to_digest(encoding, std::uint64_t(b));
    if (auto const digest = passed.find(encoding)) return {digest};
    reader in{out.view()};
    auto const back = quorums::decode_quorum<Quorum>(in);
    if (!back || !in.done()) return {0, "decode does not accept exactly what encode has written"};
    if (!id_list::make(back->members()))
        return {0, "it does not have 1 to 32 members with unique nonzero IDs"};
    if (auto const laws = broken_laws<Terms>(*back); !laws.empty()) return {0, to_text(laws)};
    auto const digest = quorums::digest_of_answers(*back);
    passed.add(encoding, digest);
    return {digest};
}

/// Why `q` must not be stored; empty if it comes back from its encoding with the same members and
/// answers. Precondition: its members form an `id_list`.
template <term_policy Terms, class Quorum>
[[gnu::cold]] std::string check_round_trip([[maybe_unused]] Quorum const& q) {
    if constexpr (quorums::is_shipped<Quorum> || !encodable_quorum<Quorum>) return {};
    else {
        auto const back = check_encoding<Terms>(q);
        if (back.digest == quorums::digest_of_answers(q)) return {};
        return codecs::concat(
            {"the quorum system \"", kind_of(q), "\" does not come back from its own encoding: ",
             back.problem.empty() ? "it then has other members or answers" : back.problem,
             "; encode and decode must cover every field that the rule uses"});
    }
}

/// Sets `e.rule_digest` to what this program answers.
template <term_policy Terms, class Quorum>
void record_rule(electorate<Quorum>& e) {
    e.rule_digest = 0;
    if constexpr (!quorums::is_shipped<Quorum>)
        if (!*e.sole_voter) e.rule_digest = check_encoding<Terms>(e.quorum).digest;
}
/// Does that for the current half, if the configuration's level allows it.
template <term_policy Terms, class Quorum>
void record_rule(configuration<Quorum>& c) {
    if ((c.era.level & rule_level<Quorum>) != 0) record_rule<Terms>(c.current);
}

/// The error for two builds whose code for this kind of system answers differently.
[[gnu::cold]] inline failure edited_rule(std::string_view kind) {
    return {errc::wrong_quorum,
            codecs::concat(
                {"the rule of the quorum type \"", kind,
                 "\" has been edited, which could lose acknowledged writes; run the unedited "
                 "program on every node. "
                 "To change the rule, keep the old type, give the new rule another name, set the "
                 "policy to one_of<Old, New>, and then change the membership to the new value "
                 "(doc/quorums.md)"})};
}

/// What this program answers for `q`, for another program to compare: the digest, and then the
/// encoding. Empty if no node may decide by `q`.
template <term_policy Terms, class Quorum>
[[gnu::cold]] std::string announce_rule(Quorum const& q) {
    auto const digest = check_encoding<Terms>(q).digest;
    if (digest == 0) return {};
    writer out;
    out.u64(digest);
    quorums::encode_quorum(out, q);
    return {reinterpret_cast<char const*>(out.view().data()), out.size()};
}

/// Fails with wrong_quorum if this program answers differently than the one whose `announce_rule`
/// has returned these bytes. Accepts any bytes, and succeeds if they do not decode.
template <term_policy Terms, class Quorum>
[[gnu::cold]] failure check_announced_rule(std::string_view rule) {
    reader in{std::as_bytes(std::span{rule})};
    auto const digest = in.u64();
    auto const q = quorums::decode_quorum<Quorum>(in);
    if (!q || !in.done() || check_encoding<Terms>(*q).digest == digest) return {};
    return edited_rule(kind_of(*q));
}

/// Fails with wrong_quorum if a system of `c` is unsafe in this program, or answers differently
/// than in the program that recorded it.
template <term_policy Terms, class Quorum>
[[gnu::cold]] failure check_rules([[maybe_unused]] configuration<Quorum> const& c) {
    if constexpr (!quorums::is_shipped<Quorum>)
        for (auto const* const e : {&c.current, c.target ? &*c.target : nullptr}) {
            if (!e || *e->sole_voter) continue;
            auto now = check_encoding<Terms>(e->quorum);
            if (now.digest != 0 && e->rule_digest != 0 && now.digest != e->rule_digest)
                return edited_rule(kind_of(e->quorum));
            if (now.digest != 0 && !e->decides())
                now.problem = "the voters that are members do not form a quorum";
            if (now.problem.empty()) continue;
            auto const* const remedy =
                "; if its rule has been edited, run the unedited program; otherwise correct the "
                "type, and recover the cluster or restore a backup (doc/quorums.md)";
            return {errc::wrong_quorum,
                    codecs::concat({"the stored quorum system \"", kind_of(e->quorum),
                                    "\" is unsafe in this program: ", now.problem, remedy})};
        }
    return {};
}

}  // namespace quorate::inline v1::membership

#endif
