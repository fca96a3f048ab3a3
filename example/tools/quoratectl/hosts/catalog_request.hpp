// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_HOSTS_CATALOG_REQUEST_HPP
#define QUORATE_EXAMPLE_QUORATECTL_HOSTS_CATALOG_REQUEST_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/service/detail/groups/catalog/payloads.hpp>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>
#include "request.hpp"
#include "word_reader.hpp"

/// The commands for hosts with a catalog, and their arguments. Pure.
namespace quoratectl {

enum class catalog_verb : std::uint8_t {
    replicas,
    gone,
    activate,
    pause,
    resume,
    wait,
    show,
    adopt,
    backup,
    rebuild,
    choose,
    // Hosts without a catalog have these too.
    create,
    destroy,
    drain,
    replace,
};

struct catalog_command {
    catalog_verb verb = catalog_verb::show;
    bool plan = false;
    bool force = false;
    group_set groups{};
    std::vector<node_id> hosts{};  ///< for `adopt` and `rebuild`: those that are gone
    std::uint32_t replicas = 0;    ///< 0 for the default
    node_id new_host{};            ///< for `replace`
    std::optional<std::string> file{};

    bool is(auto... verbs) const { return ((verb == verbs) || ...); }
    bool changes() const {
        return !is(catalog_verb::wait, catalog_verb::show, catalog_verb::backup);
    }
};

struct catalog_syntax {
    std::string_view words;
    char const* route;  ///< below /v1/catalog/
};
/// In the order of `catalog_verb`.
inline constexpr catalog_syntax catalog_words[] = {
    {"replicas", "replicas"},
    {"gone", "hosts"},
    {"activate", "hosts"},
    {"autopilot pause", "pause"},
    {"autopilot resume", "resume"},
    {"autopilot wait", ""},
    {"autopilot", ""},
    {"catalog adopt", "adopt"},
    {"catalog backup", "backup"},
    {"catalog rebuild", "rebuild"},
    {"catalog choose", "choose"},
    {"", "create"},
    {"", "destroy"},
    {"", "hosts"},
    {"", "hosts"},
};
inline std::string path_of(catalog_verb verb) {
    return std::string{"/v1/catalog/"} + catalog_words[static_cast<std::size_t>(verb)].route;
}

/// `node` if these are not the words of a command that needs a catalog.
inline addressee catalog_addressee(std::span<std::string const> words) {
    word_reader in{words};
    in.take("plan");
    if (in.take("autopilot")) return addressee::either;
    return in.take("catalog") || in.take("replicas") || in.take("gone") || in.take("activate")
               ? addressee::host
               : addressee::node;
}

inline void read_arguments(word_reader& in, catalog_command& c) {
    using enum catalog_verb;
    if (c.plan && !c.changes()) in.fail("this changes nothing, so there is nothing to plan");
    if (c.is(replicas, choose)) c.groups = in.read_groups();
    if (c.is(replicas) && !in.take("default"))
        c.replicas = in.read_number("the number of replicas", 1, 9);
    if (c.is(choose) && !in.take("on")) in.fail("'on' is missing");
    if (c.is(choose)) c.hosts = {in.read_host(in.word("a host"))};
    bool const names_file = !in.rest().empty() && !in.is_next("gone") && !in.is_next("force");
    if (c.is(backup) || (c.is(rebuild) && names_file)) c.file = in.word("the file");
    if (c.file == "" || c.file == "-") in.fail("name the file of the catalog's backup");
    if (c.is(gone, activate) || (c.is(adopt, rebuild) && in.take("gone")))
        c.hosts = in.read_hosts();
    c.force = c.is(gone, rebuild, choose) && in.take("force");
}

/// The command, or what is wrong with the words.
inline std::variant<catalog_command, std::string> parse_catalog_command(
    std::span<std::string const> words) {
    for (std::size_t i = 0; !catalog_words[i].words.empty(); ++i) {
        word_reader in{words};
        catalog_command c{static_cast<catalog_verb>(i), in.take("plan")};
        auto const name = catalog_words[i].words;
        auto const blank = name.find(' ');
        if (!in.take(name.substr(0, blank)) ||
            (blank != name.npos && !in.take(name.substr(blank + 1))))
            continue;
        read_arguments(in, c);
        if (auto bad = in.error(name); !bad.empty()) return bad;
        return c;
    }
    return "usage: catalog adopt|backup|rebuild|choose; 'autopilot' shows the catalog's status";
}

/// Nothing if the request works in the same way with and without a catalog.
inline std::optional<catalog_command> catalog_command_for(host_request const& r) {
    using enum catalog_verb;
    switch (r.verb) {
        case host_verb::create: return catalog_command{create, r.plan, false, r.groups, r.hosts};
        case host_verb::destroy: return catalog_command{destroy, r.plan, r.force, r.groups};
        case host_verb::drain: return catalog_command{drain, r.plan, false, {}, {r.from}};
        case host_verb::replace:
            return catalog_command{replace, r.plan, r.force, {}, {r.from}, 0, r.hosts.front()};
        default: return std::nullopt;
    }
}

/// The body of a change, without the other hosts and the backup.
inline service::payloads::catalog_request request_of(catalog_command const& c) {
    using enum catalog_verb;
    service::payloads::catalog_request m;
    if (c.groups.count() != 0) m.groups = c.groups.text();
    if (c.is(replicas)) m.replicas = c.replicas;
    if (c.is(gone, replace, drain, activate))
        m.state = c.is(drain) ? "draining" : c.is(activate) ? "active" : "gone";
    if (c.force) m.force = true;
    if (c.plan) m.plan = true;
    if (c.is(choose)) {
        m.host = c.hosts.front().value;
    } else if (!c.hosts.empty()) {
        auto& ids = (c.is(adopt, rebuild) ? m.gone : m.hosts).emplace();
        for (auto const id : c.hosts) ids.push_back(id.value);
    }
    return m;
}

}  // namespace quoratectl

#endif
