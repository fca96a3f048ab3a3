// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_FLAGS_AUTOPILOT_FLAGS_HPP
#define QUORATE_SERVICE_DETAIL_FLAGS_AUTOPILOT_FLAGS_HPP

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <quorate/membership/configuration.hpp>
#include <quorate/membership/detail/placement.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/piloting/options.hpp>
#include <quorate/service/detail/flags/flag_headings.hpp>
#include <quorate/service/detail/flags/port_flags.hpp>
#include <quorate/service/process/flags.hpp>
#include <quorate/service/process/options.hpp>
#include <string>
#include <utility>

/// The flags of a server's autopilot (doc/autopilot.md). Pure.
namespace quorate::inline v1::service {

/// Adds `--name`, unless the program has its own. The table refers to `o`, which must outlive it.
[[gnu::cold]] inline void add_name_flag(flag_table& t, process_options& o) {
    if (t.has("--name")) return;
    t.add("--name", "NAME",
          "the name of the cluster. Servers with different names refuse each other, and a server "
          "without a name accepts any",
          [&o](std::string const& name, std::string const& value) {
              if (127 < value.size()) return name + ": must have at most 127 bytes";
              return text_into(o.cluster_name)(name, value);
          });
}

struct placement_help {
    char const* autopilot;
    char const* zone;
    char const* stable_after;
    char const* dead_after;
    char const* remove_after;
};

/// What the autopilots of nodes and hosts share. The table refers to `o`, which must outlive it.
[[gnu::cold]] inline void add_placement_flags(flag_table& t, process_options& o,
                                              placement_help const& help) {
    constexpr std::uint64_t hour = 3'600'000;
    constexpr std::uint64_t year = hour * 24 * 365;
    auto const read_zone = [&o](std::string const& name, std::string const& value) {
        o.zone = value;
        // An unset variable in a start script must not leave the server without a zone.
        if (value.empty()) return name + " needs a value";
        if (value == "none") return name + ": 'none' means no zone; omit the flag instead";
        if (membership::is_valid_zone(value)) return std::string{};
        return name + ": " + in_quotes(value) + " " + membership::zone_rule;
    };
    t.group(flag_headings::basics);
    t.add("--autopilot", "", help.autopilot, assign_to(o.autopilot, true));
    t.group(flag_headings::placement);
    t.add("--zone", "NAME", help.zone, read_zone);
    t.add("--stable-after", "TIME", help.stable_after, duration_into(o.stable_after, 100, hour))
        .completed = completed_time(o.stable_after);
    t.add("--dead-after", "TIME", help.dead_after, duration_into(o.dead_after, 100, year))
        .completed = completed_time(o.dead_after);
    t.add("--remove-after", "TIME", help.remove_after, duration_into(o.remove_after, 0, year));
}

/// Those of a node or a witness.
[[gnu::cold]] inline void add_autopilot_flags(flag_table& t, process_options& o) {
    add_placement_flags(
        t, o,
        {.autopilot = "lets the cluster readmit members that lost their disks, give the places of "
                      "dead voters to spares, and admit new servers as spares (doc/autopilot.md). "
                      "Give it to all servers. With --found, all servers use the same list at "
                      "every start, also those that are not in it. A peer port that other hosts "
                      "can reach requires --peer-tls or --trust-network",
         .zone =
             "the zone in which this server runs, such as a data center or a rack. The cluster "
             "stores it when this server becomes a member, and the autopilot stores later changes",
         .stable_after =
             "how long a server must be steady before the autopilot relies on it, and the shortest "
             "pause between two changes. It must be longer than --election-timeout; default: 10s, "
             "or three election timeouts if that is longer",
         .dead_after =
             "how long a voter must fail before the autopilot gives its place to a spare. Choose "
             "more than a restart takes; default: 5m, or --stable-after if that is longer",
         .remove_after = "how long a spare must be silent before the autopilot removes it; at "
                         "least --dead-after. Default 0: never"});
    t.add("--max-members", "N",
          "the autopilot admits no server while the cluster has N members; default " +
              std::to_string(autopilot_options{}.members_max),
          bounded_into(o.members_max, 1, membership::members_max));
    add_name_flag(t, o);
}

/// Fills in the autopilot's defaults, and checks its flags against each other. Returns one line
/// that says what is wrong, or an empty string.
[[gnu::cold]] inline std::string complete_autopilot(process_options& o) {
    using std::chrono::milliseconds;
    if (!o.autopilot) {
        for (auto const& [option, is_given] : {std::pair{"--stable-after", o.stable_after.count()},
                                               {"--dead-after", o.dead_after.count()},
                                               {"--remove-after", o.remove_after.count()},
                                               {"--max-members", o.members_max}})
            if (is_given != 0) return std::string{option} + " needs --autopilot";
        return "";
    }
    autopilot_options const defaults;
    milliseconds const election{o.election_timeout};
    if (o.stable_after == milliseconds{})
        o.stable_after = std::chrono::duration_cast<milliseconds>(
            std::clamp<duration>(3 * election, defaults.stable_after, std::chrono::hours{1}));
    if (o.dead_after == milliseconds{})
        o.dead_after =
            std::max(o.stable_after, std::chrono::duration_cast<milliseconds>(defaults.dead_after));
    if (o.members_max == 0) o.members_max = defaults.members_max;

    auto const flag_text = [](char const* name, milliseconds time) {
        return name + (" " + std::to_string(time.count()));
    };
    auto const stable = flag_text("--stable-after", o.stable_after);
    auto const dead = flag_text("--dead-after", o.dead_after);
    if (o.stable_after <= election)
        return stable + " must be longer than " + flag_text("--election-timeout", election) +
               ": otherwise the autopilot would act before a silent server can be noticed";
    if (o.dead_after < o.stable_after) return dead + " must be at least " + stable;
    if (o.remove_after != milliseconds{} && o.remove_after < o.dead_after)
        return flag_text("--remove-after", o.remove_after) + " must be at least " + dead +
               ", or 0 for never";
    return "";
}

/// The settings that the flags describe, after `complete_autopilot`.
inline autopilot_options autopilot_options_of(process_options const& o) {
    return {.stable_after = o.stable_after,
            .dead_after = o.dead_after,
            .remove_after = o.remove_after,
            .members_max = o.members_max,
            .zone = o.zone};
}

}  // namespace quorate::inline v1::service

#endif
