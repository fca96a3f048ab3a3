// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Designs a quorum system on paper: what it is worth, how it compares with others, how a cluster
// gets there from another one, and a picture. It also chooses one (doc/choosing.md).
#include <algorithm>
#include <fstream>
#include <iostream>
#include <optional>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <quorate/quorums/threshold_tree.hpp>
#include <sstream>
#include <string>
#include <string_view>
#include <tools/quoratectl/common/unused_flags.hpp>
#include <variant>
#include <vector>
#include "choosing.hpp"
#include "known_systems.hpp"
#include "names.hpp"
#include "options.hpp"
#include "plots.hpp"
#include "report.hpp"
#include "svg.hpp"

namespace {

namespace analysis = quorate::analysis;

constexpr std::string_view usage =
    R"usage(quorum_lab: analyzes quorum systems and finds the best one for your nodes

Example:
  quorum_lab leaders "majority of (a,b,c)" --latency a:b=2ms,a:c=80ms,b:c=75ms

Commands:
  show SYSTEM                      Print a quorum system's quorums, fault tolerance and safety.
                                   With --zone, also print what the loss of each zone means.
  compare SYSTEM...                Compare systems side by side.
  change SYSTEM SYSTEM             Check whether a cluster can change from the first system to
                                   the second in one step.
  table [SYSTEM...]                Print a Markdown table (default: well-known systems).
  leaders SYSTEM                   Print the latencies under Raft for each possible leader.
  search                           Find the best system for the nodes.
  advise SYSTEM                    Recommend keeping the system, or print steps to a better one.
  strategy SYSTEM                  Compute how often a client should pick each quorum (a strategy),
                                   and the resulting throughput and latency. Not for Raft.
  picture FILE.svg SYSTEM...       Draw the availability and the failures survived.
  plot load FILE.svg SYSTEM...     Plot the busiest node's work against the fraction of reads.
  plot latency FILE.svg SYSTEM...  Plot the mean latency against the request rate.

Write each SYSTEM in quotes. A prefix such as "zones=" gives it a name in tables and plots.
  2 of (a, b, c)                               Any two nodes. Also: all of, any of, majority of.
  3 of (a:2, b, c, d)                          Node a has the weight 2.
  2 of (2 of (a,b,c), 2 of (d,e,f), g)         Rules can be nested.
  any of ({a,b}, {b,c}, {a,c})                 The quorums are listed explicitly.
  commit 3 of (a,b,c,d) elect 2 of (a,b,c,d)   Commits and elections have separate rules.
A node name consists of letters, digits, '_', '-' and '.', as in 1, db1.example.com or 10.0.0.1.
Put a name that contains a colon in brackets: [::1], [10.0.0.1:7479]. A name means the same node
in every SYSTEM of a command.

Options may appear anywhere on the command line.
  --terms sequential|distinct   The cluster's term policy: sequential (default) as in Raft, or
                                distinct, where no two candidates use the same term.
  --down P                      The probability that a node is down (default: 0.01).
  --digits N                    Significant digits of latencies and rates (default: 4).
  --version                     Print the version.
Durations (MS, and --seconds) may have a unit, as in 500us or 2m.

Options that describe the nodes:
  --nodes a,b,c                 Nodes in addition to those of the systems; at most 16 in total.
  --zone eu=a,b,c               Nodes that may fail together. Repeat it for each zone. If you use
                                zones, every node must be in one.
  --witness NAME,...            Nodes that are witnesses, or too small to be servers. They vote,
                                but store no data, never lead and serve no client.
  --capacity NAME=N,...         The requests per second that a node can serve. To set reads and
                                writes separately, use --read-capacity and --write-capacity.
  --latency NAME:NAME=MS,...    Round-trip times between nodes, for Raft (default in a zone: 0).
  --latency NAME=MS,...         The latency from a client to each node; not for Raft.
  --clients NAME=WEIGHT,...     Where requests arrive under Raft (default: equally at all nodes).
                                A zone's nodes share its weight. Nodes not named have no clients.
  --reads 0.9                   The fraction of requests that are reads (default: 0.5), or several
                                fractions with weights: 0.9:3,0.5:1.
  --lease                       Assume that the leader serves lease reads.
A NAME is a node, a zone or "all". A value for a node overrides one for its zone, which overrides
one for "all". For round trips the less specific end is compared first, so eu:us overrides a:all.
Of two equally specific values, the later one applies.

Options that set the goal:
  --minimize raft|load|latency|network
                                The mean latency under Raft; or, if clients contact one quorum, the
                                busiest node's work, the mean latency or the nodes contacted.
                                The default is raft if round trips are given, latency if client
                                latencies but no capacities are given, and otherwise load.
  --survive N, --survive-zones N
                                How many nodes or zones may fail. The default for search is 1 if
                                there are at least three, and for advise what SYSTEM survives,
                                or more if a new witness makes that possible.
  --capacity-min N, --latency-max MS, --network-max NODES
                                Limits on requests a second, mean latency and nodes per request.
  --resilience F                Clients contact only sets that remain quorums if F nodes fail.
  --seed N                      The random seed of a search (default: 1).
  --effort N                    Stop a search after N billion steps, which take about N seconds
                                (default: 5).
  --seconds N                   Also stop it after N seconds. The answer may then vary by run.
)usage";

int wrong(std::string const& text) {
    std::cerr << "quorum_lab: " << text << "\nTry: quorum_lab --help\n";
    return 2;
}

/// Reads "name=system"; says what is wrong, with the place in the text.
std::optional<lab::design> read(std::string_view text, lab::node_names& names, std::size_t number) {
    lab::design d;
    auto const equals = text.find('=');
    bool const named = equals != std::string_view::npos;
    d.name = named ? std::string{text.substr(0, equals)} : "system " + std::to_string(number);
    auto const system = named ? text.substr(equals + 1) : text;
    auto const error = quorate::threshold_tree::parse(system, names, d.system);
    if (!error) return d;
    std::cerr << "quorum_lab: " << system << "\nquorum_lab: ";
    if (error.fault == quorate::tree_fault::unlawful)
        std::cerr
            << names.text(error.shown.nodes(), error.shown.first()) << " commits and "
            << names.text(error.shown.nodes(), error.shown.second())
            << " elects, but they share no node: a new leader would miss what was committed\n";
    else std::cerr << quorate::to_text(error, system) << '\n';
    bool const is_near_name = error.fault == quorate::tree_fault::expected_part ||
                              error.fault == quorate::tree_fault::expected_name ||
                              error.fault == quorate::tree_fault::expected_separator;
    if (is_near_name && system.find_first_of(",(){}", error.position) != error.position &&
        error.position < system.size())
        std::cerr << "quorum_lab: " << lab::node_names::rule << '\n';
    return std::nullopt;
}

/// The exit code: 1 if nothing meets the demands, 2 if the line is wrong.
int ending(lab::outcome const& bad) {
    if (!bad) return 0;
    if (bad->why == analysis::fault::bad_input) return wrong(bad->text);
    std::cerr << "quorum_lab: " << bad->text << '\n';
    return 1;
}

int write(std::string const& file, std::ostringstream const& svg) {
    std::ofstream out{file, std::ios::binary};
    out << svg.str();
    out.close();
    if (!out)
        return wrong("cannot write " + file + "; check that its directory exists and is writable");
    std::cout << "wrote " << file << '\n';
    return 0;
}

/// A command line without its options.
struct command {
    std::string verb;  ///< of a plot with its kind: "plot load"
    std::string file;
    lab::node_names names;
    std::vector<lab::design> designs;
};

int draw(command const& c) {
    std::ostringstream svg;
    if (!lab::picture{svg, c.designs}.draw())
        return wrong(
            "one of these systems is too large to analyze: use at most 16 members, or list each "
            "only once");
    return write(c.file, svg);
}

int plot(command const& c, lab::options const& o, lab::described_nodes const& nodes) {
    if (auto const bad = lab::check_goal(o, nodes)) return ending(bad);
    if (o.goal.load_max) return wrong("a plot covers all request rates: leave out --capacity-min");
    if (c.verb == "plot latency" && !nodes.has_latencies)
        return wrong("plot latency needs the latency of each node: --latency a=1,b=20,...");
    auto const made = c.verb == "plot load"
                          ? lab::load_chart(c.designs, nodes.where, o.goal, nodes.has_capacities)
                          : lab::latency_chart(c.designs, nodes.where, o.goal);
    if (auto const* bad = std::get_if<analysis::error>(&made)) return ending(*bad);
    std::ostringstream svg;
    {
        lab::canvas page{svg, std::max(350.0, 60 + 24 * static_cast<double>(c.designs.size()))};
        lab::draw_chart(page, std::get<lab::chart>(made));
    }
    return write(c.file, svg);
}

/// The commands that need to know about the nodes.
int choose(command& c, lab::options const& o) {
    auto const read = lab::node_reader{c.names}.read(o, c.designs);
    if (auto const* bad = std::get_if<analysis::error>(&read)) return ending(*bad);
    auto const& nodes = std::get<lab::described_nodes>(read);
    if (c.verb.starts_with("plot")) return plot(c, o, nodes);
    lab::chooser const chooser{std::cout, std::cerr, o, nodes};
    if (c.verb == "search") return ending(chooser.search());
    auto const& system = c.designs.front().system;
    auto const placed = chooser.placed(system);
    if (c.verb == "strategy") return ending(chooser.strategy(placed));
    return ending(c.verb == "leaders" ? chooser.leaders(system, placed)
                                      : chooser.advise(system, placed));
}

/// Zones that cannot be read cost only their own lines, because the rest does not need them.
int show(command& c, lab::options const& o) {
    if (!lab::show(std::cout, c.designs[0], c.names, o.down)) return 1;
    if (!o.describes("--zone")) return 0;
    auto const read = lab::node_reader{c.names}.read(o, c.designs);
    if (auto const* bad = std::get_if<analysis::error>(&read))
        std::cerr << "quorum_lab: warning: --zone has no effect: " << bad->text << '\n';
    else
        lab::chooser{std::cout, std::cerr, o, std::get<lab::described_nodes>(read)}.zone_outcomes(
            c.designs[0].system);
    return 0;
}

int tabulate(command const& c, lab::options const& o) {
    auto const made = lab::figures_table(c.designs, o.down);
    if (auto const* bad = std::get_if<analysis::error>(&made)) return ending(*bad);
    std::cout << std::get<std::string>(made);
    return 0;
}

int change(command const& c, lab::options const& o) {
    auto const explain = o.distinct ? lab::explain_change<quorate::distinct_terms>
                                    : lab::explain_change<quorate::sequential_terms>;
    explain(std::cout, c.designs[0], c.designs[1], c.names, o.down);
    return 0;
}

/// What is wrong with the number of systems that the command was given; empty if nothing is.
std::string check_count(std::string const& verb, std::size_t count) {
    auto const unless = [&](bool fits, char const* wanted) -> std::string {
        if (fits) return "";
        return verb + " takes " + wanted + ", but got " +
               (count == 0 ? "none" : std::to_string(count)) +
               ": write a system in quotes, such as \"majority of (a,b,c)\"";
    };
    if (verb == "show" || verb == "strategy" || verb == "leaders" || verb == "advise")
        return unless(count == 1, "one system");
    if (verb == "change") return unless(count == 2, "two systems");
    if (verb == "compare" || verb == "table" || verb == "picture" || verb == "plot load" ||
        verb == "plot latency")
        return unless(count != 0, "at least one system");
    if (verb != "search") return "unknown command " + verb;
    return count == 0
               ? ""
               : "search takes no system: name the nodes with --nodes or --zone, or use advise";
}

/// Tells each system its witnesses, and refuses one whose servers cannot decide alone.
lab::outcome add_witnesses(command& c, lab::options const& o) {
    auto const read = lab::node_reader{c.names}.read(o, c.designs);
    if (auto const* bad = std::get_if<analysis::error>(&read)) return *bad;
    for (auto& d : c.designs)
        if (auto bad = d.place_on(std::get<lab::described_nodes>(read).where)) {
            if (c.designs.size() > 1) bad->text = d.name + ": " + bad->text;
            return bad;
        }
    return std::nullopt;
}

void warn_of_unused_flags(std::string const& verb, lab::options const& o,
                          quoratectl::unused_flags const& unused) {
    auto const only_if = [&](bool is_used, std::string_view flags) {
        if (!is_used) unused.warn(flags, "on " + verb);
    };
    bool const searches = verb == "search" || verb == "advise";
    bool const rates_raft = searches || verb == "leaders";
    bool const has_goal = searches || verb == "strategy" || verb.starts_with("plot");
    bool const uses_nodes = rates_raft || has_goal;
    only_if(searches, "--survive,--survive-zones,--seed,--effort,--seconds");
    bool const rates_zones = (rates_raft || verb == "show") && o.describes("--zone");
    only_if(searches || rates_zones || verb == "change", "--terms");
    only_if(rates_raft, "--clients,--lease");
    only_if(rates_raft || verb == "strategy", "--digits");
    only_if(has_goal, "--minimize,--capacity-min,--latency-max,--network-max,--resilience");
    only_if(uses_nodes, "--capacity,--read-capacity,--write-capacity,--latency");
    only_if(uses_nodes && verb != "plot load", "--reads");
    only_if(uses_nodes || rates_zones || o.describes("--witness"), "--nodes,--zone");
    only_if(verb == "advise" || (!uses_nodes && verb != "picture"), "--down");
}

int run(command& c, lab::options const& o) {
    if (auto const bad = check_count(c.verb, c.designs.size()); !bad.empty()) return wrong(bad);
    if (auto const bad = o.describes("--witness") ? add_witnesses(c, o) : std::nullopt)
        return ending(bad);
    if (c.verb == "show") return show(c, o);
    if (c.verb == "compare") return lab::compare(std::cout, c.designs, o.down) ? 0 : 1;
    if (c.verb == "change") return change(c, o);
    if (c.verb == "table") return tabulate(c, o);
    return c.verb == "picture" ? draw(c) : choose(c, o);
}

}  // namespace

int main(int argc, char** argv) {
    lab::options o;
    std::vector<std::string> const arguments(argv + 1, argv + argc);
    if (auto const bad = lab::parse(arguments, o); !bad.empty()) return wrong(bad);
    if (o.help) std::cout << usage;
    if (o.version) std::cout << quorate::service::version_line("quorum_lab");
    if (o.help || o.version) return 0;
    if (o.words.empty()) return std::cerr << usage, 2;
    auto word = o.words.begin();
    command c{*word++, {}, {}, {}};
    if (c.verb == "plot") {
        if (word == o.words.end() || (*word != "load" && *word != "latency"))
            return wrong("expected plot load or plot latency");
        c.verb += " " + *word++;
    }
    if (c.verb == "picture" || c.verb.starts_with("plot ")) {
        if (word == o.words.end()) return wrong(c.verb + " needs a file to write");
        c.file = *word++;
    }
    for (auto at = static_cast<std::size_t>(word - o.words.begin()); at < o.words.size(); ++at)
        if (auto const bad = lab::stray_word(o, at); !bad.empty()) return wrong(bad);
    std::vector<std::string> texts{word, o.words.end()};
    if (c.verb == "table" && texts.empty())
        for (auto const& [name, text] : lab::known_systems)
            texts.push_back(std::string{name}.append("=").append(text));
    for (auto const& text : texts) {
        auto d = read(quorate::service::with_plain_blanks(text), c.names, c.designs.size() + 1);
        if (!d) return 1;
        c.designs.push_back(std::move(*d));
    }
    auto const code = run(c, o);
    if (code == 0) warn_of_unused_flags(c.verb, o, {"quorum_lab", arguments});
    return code;
}
