// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_ADMIN_CLUSTER_WORDS_HPP
#define QUORATE_SERVICE_DETAIL_ADMIN_CLUSTER_WORDS_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/admin/cluster_request.hpp>
#include <quorate/service/detail/admin/hints.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

/// Parses an operator's request from words, such as `ADD 4 10.0.0.4:7479`: the arguments of
/// `quoratectl`, or of a command in a program's own protocol. Pure.
namespace quorate::inline v1::service {

/// The request, or what is wrong with the words.
using parsed_cluster = std::variant<cluster_request, std::string>;

struct cluster_syntax {
    std::string_view word;
    cluster_verb verb;
    std::string_view arguments;
    std::string_view what;
};

inline constexpr cluster_syntax cluster_words[] = {
    {"MEMBERS", cluster_verb::members, "", "list the members, their roles and their lag"},
    {"ADD", cluster_verb::add, "id host:port [LEARNER | SPARE] [PRIORITY n] [WITNESS]",
     "add a server or a witness that was started with --join"},
    {"REMOVE", cluster_verb::remove, "id", "remove a member"},
    {"REPLACE", cluster_verb::replace, "id host:port [STORE uuid] [WITNESS | SERVER]",
     "give a member's place to a server with an empty directory"},
    {"PROMOTE", cluster_verb::promote, "id", "make a learner or a spare a voter"},
    {"DEMOTE", cluster_verb::demote, "id", "make a voter or a spare a learner"},
    {"SPARE", cluster_verb::spare, "id", "make a learner a spare, which the autopilot may promote"},
    {"ZONE", cluster_verb::zone, "id (name | NONE)", "store a member's zone, or remove it"},
    {"AUTOPILOT", cluster_verb::autopilot, "[PAUSE | RESUME]",
     "show what the leader's autopilot sees and will do, or pause or resume it"},
    {"SYSTEM", cluster_verb::system, "text",
     "set the quorum system, such as 'majority of (1,2,3)'"},
    {"RULE", cluster_verb::rule, "[id]...",
     "adopt the program's quorum rule, for the present voters or for these"},
    {"FALL-BACK", cluster_verb::fall_back, "text",
     "set the quorum system although only an election quorum answers"},
    {"ADDRESS", cluster_verb::address, "id host:port",
     "change where the other members reach a member"},
    {"PRIORITY", cluster_verb::priority, "id n",
     "prefer a member as the leader: 0 to 255, the highest first"},
    {"UPGRADE", cluster_verb::upgrade, "",
     "enable the new version's features once all servers have it; irreversible"},
    {"TRANSFER", cluster_verb::transfer, "[id]",
     "hand the leadership to a voter; one of higher priority takes it back"},
};
inline constexpr std::string_view plan_arguments = "[ZONE name id,id,...]... change";

/// Reads one request, word by word. Of several errors it reports the first.
class cluster_parser {
public:
    cluster_parser(std::span<std::string const> words, admin_hints const& hints)
        : words_{words}, hints_{hints} {}

    parsed_cluster parse() {
        cluster_request r;
        r.plan = take("PLAN");
        if (r.plan) zones(r);
        if (ok()) command(r);
        if (ok() && at_ != words_.size())
            fail(in_quotes(words_[at_]) + " is an unexpected argument");
        if (ok()) return r;
        return usage_.empty() ? error_ : error_ + "; usage: " + usage_;
    }
    /// The error of `parse` without the usage.
    std::string const& problem() const { return error_; }
    /// The syntax of the command that `parse` has read last; empty if it has recognized no command.
    std::string const& usage() const { return usage_; }
    /// Whether the error of `parse` is that it does not know the command.
    bool met_unknown_command() const { return is_unknown_; }

private:
    void command(cluster_request& r) {
        auto const named = [&](cluster_syntax const& c) { return take(c.word); };
        auto const* const c = std::ranges::find_if(cluster_words, named);
        if (c == std::end(cluster_words)) {
            bool const none = at_ == words_.size();
            if (r.plan) usage_ = std::string{"PLAN "}.append(plan_arguments);
            is_unknown_ = !none;
            if (!none) return fail("unknown command " + in_quotes(words_[at_]));
            return fail(r.plan ? "the change to plan is missing" : "a command is missing");
        }
        usage_ = std::string{c->word}.append(c->arguments.empty() ? "" : " ").append(c->arguments);
        r.verb = c->verb;
        if (r.verb == cluster_verb::autopilot)
            r.verb = take("PAUSE")    ? cluster_verb::pause
                     : take("RESUME") ? cluster_verb::resume
                                      : r.verb;
        bool const changes = changes_membership(r.verb);
        if (r.plan && !changes)
            return fail("this command does not change the membership, so there is nothing to plan");
        arguments(r);
        r.force = ok() && changes && take("FORCE");
        if (r.force && r.verb == cluster_verb::fall_back) fail("a fallback cannot be forced");
    }
    void arguments(cluster_request& r) {
        using enum cluster_verb;
        if (r.verb == members || r.verb == upgrade || r.verb == autopilot) return;
        if (pauses_or_resumes(r.verb)) return;
        if (r.verb == system || r.verb == fall_back) return system_text(r);
        if (r.verb == rule) return voters(r);
        if (r.verb == transfer && at_ == words_.size()) return;
        r.id = id();
        if (r.verb == add || r.verb == replace || r.verb == address) r.address = place();
        if (r.verb == priority) r.priority = level();
        if (r.verb == cluster_verb::zone && !take("NONE")) r.zone = zone_name();
        while (r.verb == replace && ok()) {
            if (!r.store && take("STORE")) r.store = store();
            else if (!r.witness && take("WITNESS")) r.witness = true;
            else if (!r.witness && take("SERVER")) r.witness = false;
            else break;
        }
        while (r.verb == add && ok()) {
            bool const has_role = r.learner || r.spare;
            if (!has_role && take("LEARNER")) r.learner = true;
            else if (!has_role && take("SPARE")) r.spare = true;
            else if (!r.priority && take("PRIORITY")) r.priority = level();
            else if (!r.witness && take("WITNESS")) r.witness = true;
            else break;
        }
    }
    void system_text(cluster_request& r) {
        while (at_ < words_.size() && !same_word(words_[at_], "FORCE"))
            r.system.append(r.system.empty() ? "" : " ").append(words_[at_++]);
        r.system = with_plain_blanks(r.system);  // it may come from a file
        if (r.system.empty()) return fail("the quorum system is missing");
        if (auto const bad = refuse_system_syntax(r.system); !bad.empty()) fail(bad);
    }
    void voters(cluster_request& r) {
        while (ok() && at_ < words_.size() && !same_word(words_[at_], "FORCE")) {
            auto const one = id();
            if (std::ranges::find(r.voters, one) != r.voters.end())
                fail(in_quotes(words_[at_ - 1]) + " is listed twice");
            r.voters.push_back(one);
        }
    }

    std::string zone_name() {
        auto const& text = word("a zone");
        if (text.empty()) fail("a zone needs a name");
        if (auto const bad = refuse_zone(text); !bad.empty()) fail(bad);
        return text;
    }
    /// Whether the rest is the change `ZONE id name`. A zone of a plan is followed by a change.
    bool is_at_zone_change() const {
        auto const rest = words_.subspan(at_);
        return (rest.size() == 3 || (rest.size() == 4 && same_word(rest[3], "FORCE"))) &&
               parse_id(rest[1]);
    }
    named_zone plan_zone() {
        usage_ = std::string{"PLAN "}.append(plan_arguments);
        named_zone z{word("a name"), {}};
        if (z.name.empty()) fail("a zone needs a name");
        for (auto const item : split_list(word("a list of ids"))) {
            auto const one = parse_id(item);
            if (!one)
                fail(in_quotes(item) + " is not an ID (a number from 1), in zone " +
                     in_quotes(z.name));
            else if (std::ranges::find(z.nodes, *one) != z.nodes.end())
                fail(in_quotes(item) + " is listed twice in a zone");
            else z.nodes.push_back(*one);
        }
        return z;
    }
    void zones(cluster_request& r) {
        while (ok() && !is_at_zone_change() && take("ZONE")) {
            auto z = plan_zone();
            auto const same = std::ranges::find(r.zones, z.name, &named_zone::name);
            if (same != r.zones.end()) fail("two zones are named " + in_quotes(z.name));
            r.zones.push_back(std::move(z));
        }
    }
    node_id id() {
        auto const& text = word("an id");
        auto const value = parse_id(text);
        if (!value) fail(in_quotes(text) + " is not an ID, which is a number from 1");
        return value.value_or(node_id{});
    }
    std::string place() {
        auto const& text = word("an address");
        if (auto const bad = refuse_member_address(text); !bad.empty()) fail(bad);
        return text;
    }
    std::uint8_t level() {
        auto const& text = word("a number");
        auto const value = parse_integer(text);
        bool const good = value && 0 <= *value && *value <= 255;
        if (!good) fail(in_quotes(text) + " is not a number from 0 to 255");
        return good ? static_cast<std::uint8_t>(*value) : std::uint8_t{0};
    }
    incarnation store() {
        auto const& text = word("a store");
        auto const value = parse_store(text);
        if (!value)
            fail(in_quotes(text) + " is not a store ID: give 32 hexadecimal digits, as " +
                 hints_.status + " of its server shows them");
        return value.value_or(incarnation{});
    }

    std::string const& word(char const* what) {
        static std::string const none;
        if (at_ < words_.size()) return words_[at_++];
        fail(std::string{what} + " is missing");
        return none;
    }
    bool take(std::string_view w) {
        if (at_ == words_.size() || !same_word(words_[at_], w)) return false;
        ++at_;
        return true;
    }
    bool ok() const { return error_.empty(); }
    void fail(std::string const& what) {
        if (ok()) error_ = what;
    }

    std::span<std::string const> words_;
    admin_hints const& hints_;
    std::size_t at_ = 0;
    std::string usage_;
    std::string error_;
    bool is_unknown_ = false;
};

inline parsed_cluster parse_cluster(std::span<std::string const> words,
                                    admin_hints const& hints = {}) {
    return cluster_parser{words, hints}.parse();
}

}  // namespace quorate::inline v1::service

#endif
