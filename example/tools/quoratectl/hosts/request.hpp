// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_REQUEST_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_REQUEST_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <quorate/node/detail/text/addresses.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>
#include "planning.hpp"
#include "word_reader.hpp"

/// The commands for hosts of many groups, and their arguments. Pure.
namespace quoratectl {

struct host_syntax {
    std::string_view word;
    std::string_view participle;  ///< what has happened to a group
};

/// In the order of `host_verb`.
inline constexpr host_syntax host_words[] = {
    {"hosts", ""},
    {"groups", ""},
    {"create", "created"},
    {"destroy", "destroyed"},
    {"drop", "dropped"},
    {"add", "extended"},
    {"move", "moved"},
    {"drain", "moved"},
    {"replace", "moved"},
    {"upgrade", "upgraded"},
    {"backup", "backed up"},
    {"address", "updated"},
    {"remove", "reduced"},
    {"priority", "updated"},
    {"transfer", "transferred"},
    {"open", "opened"},
};
inline host_syntax const& syntax_of(host_verb verb) {
    return host_words[static_cast<std::size_t>(verb)];
}

/// What to do instead of replacing a host under its own ID.
inline std::string new_id_advice(std::string const& lost) {
    return "a lost host is replaced by one with a new ID: start that with an empty directory, add "
           "it to --at, and run 'replace " +
           lost + " NEW'; with a catalog, just start it again under its own ID";
}

/// Why hosts do not take this command of a node.
inline std::string not_for_hosts_text(std::span<std::string const> words) {
    if (!words.empty() && service::same_word(words.front(), "plan")) words = words.subspan(1);
    auto const is = [&](char const* verb) {
        return !words.empty() && service::same_word(words.front(), verb);
    };
    if (is("advise")) return "'advise' does not support hosts of many groups";
    if (is("autopilot") || is("spare") || (is("zone") && words.size() == 3))
        return service::no_autopilot_for_hosts;
    std::string const text = "--at names hosts of many groups: ";
    if (is("replace") && words.size() > 1) return text + new_id_advice(words[1]);
    auto const* const for_many = is("add")        ? "use 'add GROUPS HOST,...', or "
                                 : is("remove")   ? "use 'remove GROUPS HOST', or "
                                 : is("priority") ? "use 'priority GROUPS HOST N', or "
                                 : is("transfer") ? "use 'transfer GROUPS to HOST', or "
                                                  : "";
    return text + for_many + "name a group with --group";
}

/// Whom a command is for, judging by its words.
enum class addressee : std::uint8_t { node, host, either };

/// Reads one request, word by word. Of several errors it reports the first.
class host_parser : word_reader {
public:
    explicit host_parser(std::span<std::string const> words) : word_reader{words} {
        request_.plan = take("plan");
        auto const* const found =
            std::ranges::find_if(host_words, [&](host_syntax const& s) { return take(s.word); });
        is_known_ = found != std::end(host_words);
        if (is_known_) request_.verb = static_cast<host_verb>(found - std::begin(host_words));
    }

    /// Nodes have commands of the same names, from `add` on, except `move` and `drain`.
    /// Precondition: `parse` was not called.
    addressee meant_for() const {
        using enum addressee;
        auto const is_number = [&](std::size_t i) {
            return i < rest().size() && group_set::parse(rest()[i]);
        };
        if (!is_known_) return node;
        if (request_.verb == host_verb::add) {
            // `add 4 7479` may also be a node's command with a mistyped address.
            auto const is_list = [&](std::size_t i) {
                return is_number(i) && !parse_group(rest()[i]);
            };
            return is_list(0) || is_list(1) ? host : is_number(1) ? either : node;
        }
        if (request_.verb == host_verb::remove) return is_number(1) ? either : node;
        if (request_.verb == host_verb::transfer) return rest().size() > 1 ? either : node;
        if (request_.verb == host_verb::priority) {
            bool const spreads = rest().size() > 1 && service::same_word(rest()[1], "spread");
            return spreads || (rest().size() > 2 && !service::same_word(rest()[2], "force"))
                       ? either
                       : node;
        }
        if (request_.verb == host_verb::replace) return is_number(1) ? host : node;
        if (request_.verb == host_verb::upgrade) return is_number(0) ? host : either;
        if (request_.verb == host_verb::address) {
            bool const is_forced = rest().size() == 2 && service::same_word(rest().back(), "force");
            return rest().size() == 1 || is_forced ? either : node;
        }
        return request_.verb == host_verb::backup ? either : host;
    }

    /// The request, or what is wrong with the words. Precondition: they are not only for a node.
    std::variant<host_request, std::string> parse() {
        bool const only_lists = request_.verb <= host_verb::groups;
        if (request_.plan && only_lists) fail("this changes nothing, so there is nothing to plan");
        arguments(request_);
        request_.force = !only_lists && take("force");
        if (request_.even_working && !request_.force) fail("'working' needs 'force'");
        if (std::ranges::count(request_.hosts, request_.from) != 0)
            fail(request_.verb == host_verb::replace
                     ? new_id_advice(std::to_string(request_.from.value))
                     : "replicas cannot move to the host that they leave");
        if (auto bad = error(syntax_of(request_.verb).word); !bad.empty()) return bad;
        return request_;
    }

private:
    void arguments(host_request& r) {
        constexpr std::uint64_t created_max = 1'000'000;
        using enum host_verb;
        auto const is = [&](auto... verbs) { return ((r.verb == verbs) || ...); };
        bool const has_more = !rest().empty() && !is_next("trouble") && !is_next("force");
        if (is(create, destroy, drop, add, move, remove, priority, transfer) ||
            (is(groups, upgrade, open) && has_more))
            r.groups = read_groups();
        if (is(create) && r.groups.count() > created_max)
            fail("create at most " + count_text(created_max) + " at a time");
        if (is(move, drain, replace, remove)) r.from = read_host(word("a host"));
        if (is(move, replace)) r.hosts = {read_host(word("the new host"))};
        if (is(address)) r.hosts = {read_host(word("a host"))};
        if (is(add) || (is(create, drop) && take("on")) || (is(drain) && take("to")))
            r.hosts = read_hosts();
        if (is(drop) && !r.hosts.empty()) r.even_working = take("working");
        if (is(priority, transfer)) leader_arguments(r);
        if (is(groups)) r.only_trouble = take("trouble");
        if (!is(backup)) return;
        r.directory = word("the directory");
        if (r.directory.empty() || r.directory == "-")
            fail("the backup of hosts needs a directory; --group ID backs up one group");
        if (take("except")) r.except = read_groups();
    }
    void leader_arguments(host_request& r) {
        bool const transfers = r.verb == host_verb::transfer;
        if (!transfers && take("spread")) return;
        r.is_away = transfers && take("from");
        if (transfers && !r.is_away && !take("to")) fail("'to' or 'from' is missing");
        r.hosts = {read_host(word("a host"))};
        if (!transfers) r.priority = read_number("the priority", 0, 255);
    }
    host_request request_;
    bool is_known_ = false;
};

}  // namespace quoratectl

#endif
