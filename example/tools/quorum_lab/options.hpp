// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORUM_LAB_OPTIONS_HPP
#define QUORATE_EXAMPLE_QUORUM_LAB_OPTIONS_HPP

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <functional>
#include <optional>
#include <quorate/analysis/search.hpp>
#include <quorate/node/detail/text/odd_characters.hpp>
#include <quorate/node/detail/text/words.hpp>
#include <quorate/service/detail/text/units.hpp>
#include <quorate/service/process/flags.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

/// The command line of quorum_lab. Each function that reads gives what is wrong, or an empty text.
namespace lab {

struct option {
    std::string name;
    std::string value;
};

struct options {
    std::vector<std::string> words;  ///< the command, and what it takes
    /// For each word the option that stands right before it; empty if none does.
    std::vector<std::string> option_before;
    /// What describes the nodes, in the order of the line; it is read when the nodes are known
    /// (described_nodes.hpp).
    std::vector<option> of_nodes;
    std::vector<quorate::analysis::read_mix> reads{{0.5, 1}};
    quorate::analysis::strategy_goal goal;
    std::string minimize;  ///< empty: it follows from what is known of the nodes
    std::optional<std::size_t> survive;
    std::optional<std::size_t> survive_zones;
    quorate::analysis::search_options search;
    std::optional<double> seconds;
    double down = 0.01;
    int digits = 4;
    bool has_reads = false;
    bool distinct = false;
    bool lease = false;
    bool help = false;
    bool version = false;

    bool describes(std::string_view name) const {
        return std::ranges::count(of_nodes, name, &option::name) != 0;
    }
};

/// A finite number that is not negative, with a point and without a unit.
inline std::optional<double> number_of(std::string_view text) {
    std::string const terminated{text};
    char* end = nullptr;
    auto const value = std::strtod(terminated.c_str(), &end);
    if (text.empty() || *end != '\0' || !std::isfinite(value) || value < 0) return std::nullopt;
    return value;
}

inline constexpr double millisecond = 1e6;  ///< in nanoseconds

/// A bare number, or a duration such as "80ms" in multiples of `unit` nanoseconds.
inline std::optional<double> time_of(std::string_view text, double unit) {
    if (auto const bare = number_of(text)) return bare;
    auto const time =
        quorate::service::parse_amount(text, quorate::service::dimension::nanoseconds, 1);
    if (!time) return std::nullopt;
    return static_cast<double>(*time) / unit;
}

/// The text before the first separator and behind it, without blanks; nothing if there is none.
inline std::optional<std::pair<std::string_view, std::string_view>> split_at(
    char separator, std::string_view text) {
    // A name in brackets may have colons.
    bool const has_brackets = text.find('[') < text.find(separator) && text.find(']') != text.npos;
    auto const at = text.find(separator, has_brackets ? text.find(']') : 0);
    if (at == std::string_view::npos) return std::nullopt;
    auto const trimmed = [](std::string_view part) {
        part.remove_prefix(std::min(part.find_first_not_of(' '), part.size()));
        return part.substr(0, part.find_last_not_of(' ') + 1);
    };
    return std::pair{trimmed(text.substr(0, at)), trimmed(text.substr(at + 1))};
}

/// "0.9", or fractions with weights: "0.9:3,0.5:1". In a list the weights must be there, lest the
/// decimal comma of "0,1" be read as two fractions.
inline std::string read_mixes(std::string_view text, options& o) {
    auto const items = quorate::service::split_list(text);
    o.reads.clear();
    o.has_reads = true;
    for (auto const item : items) {
        auto const parts = split_at(':', item);
        auto const fraction = number_of(parts ? parts->first : item);
        auto const weight = parts ? number_of(parts->second) : 1.0;
        if (!fraction || *fraction > 1 || !weight || (!parts && items.size() > 1))
            return "--reads: " + quorate::service::in_quotes(text) +
                   " is neither a fraction of reads such as 0.9 nor fractions with weights: "
                   "0.9:3,0.5:1";
        o.reads.push_back({*fraction, *weight});
    }
    return "";
}

/// An option whose value is one number.
struct number_option {
    std::string_view name;
    double least;
    double most;
    bool is_whole;
    std::string_view bounds;
    void (*set)(options&, double);
    double time_unit = 0;  ///< of a duration, in nanoseconds
};

inline constexpr number_option number_options[] = {
    {"--down", 0, 1, false, "from 0 to 1", [](options& o, double v) { o.down = v; }},
    {"--capacity-min", 1e-3, 1e15, false, "requests a second, from 0.001 to 1e15",
     [](options& o, double v) { o.goal.load_max = 1 / v; }},
    {"--latency-max", 0, 1e9, false, "milliseconds, from 0 to 1e9",
     [](options& o, double v) { o.goal.latency_max = v; }, millisecond},
    {"--network-max", 1, 32, false, "a number of nodes, from 1 to 32",
     [](options& o, double v) { o.goal.network_max = v; }},
    {"--resilience", 0, 32, true, "a whole number from 0 to 32",
     [](options& o, double v) { o.goal.resilience = static_cast<std::size_t>(v); }},
    {"--survive", 0, 32, true, "a whole number from 0 to 32",
     [](options& o, double v) { o.survive = static_cast<std::size_t>(v); }},
    {"--survive-zones", 0, 32, true, "a whole number from 0 to 32",
     [](options& o, double v) { o.survive_zones = static_cast<std::size_t>(v); }},
    {"--seed", 0, 1e15, true, "a whole number from 0 to 1e15",
     [](options& o, double v) { o.search.seed = static_cast<std::uint64_t>(v); }},
    {"--effort", 1e-3, 1e6, false, "from 0.001 to 1000000",
     [](options& o, double v) { o.search.steps_max = static_cast<std::uint64_t>(v * 1e9); }},
    {"--seconds", 0, 1e6, false, "from 0 to 1000000", [](options& o, double v) { o.seconds = v; },
     1000 * millisecond},
    {"--digits", 1, 15, true, "a whole number from 1 to 15",
     [](options& o, double v) { o.digits = static_cast<int>(v); }},
};

inline std::string read_number(number_option const& known, std::string const& value, options& o) {
    auto const v = known.time_unit > 0 ? time_of(value, known.time_unit) : number_of(value);
    if (!v || *v < known.least || *v > known.most || (known.is_whole && *v != std::floor(*v)))
        return std::string{known.name} + " must be " + std::string{known.bounds};
    known.set(o, *v);
    return "";
}

inline constexpr std::string_view lease_has_no_value =
    "--lease takes no value, as the length of a lease changes no figure: write --lease alone";

/// Options may appear anywhere; the other arguments are the command.
inline std::string parse(std::vector<std::string> const& words, options& o) {
    namespace service = quorate::service;
    using text = std::string const&;
    service::flag_table t;
    auto const add = [&t](std::string_view name, std::function<std::string(text)> const& read) {
        t.add({std::string{name}, "VALUE", "", [read](text flag, text given) {
                   auto const value = service::with_plain_blanks(given);
                   if (!value.ends_with(',')) return read(value);
                   return flag + ": " + service::in_quotes(value) +
                          " ends with a comma: write the list without blanks, or put it in quotes";
               }});
    };
    for (auto const& n : number_options) add(n.name, [&](text v) { return read_number(n, v, o); });
    for (auto const* name : {"--nodes", "--zone", "--capacity", "--read-capacity",
                             "--write-capacity", "--latency", "--clients", "--witness"})
        add(name, [&o, name](text v) {
            o.of_nodes.push_back({name, v});
            return "";
        });
    add("--reads", [&o](text v) { return read_mixes(v, o); });
    add("--terms", [&o](text v) {
        o.distinct = v == "distinct";
        return o.distinct || v == "sequential" ? "" : "--terms must be sequential or distinct";
    });
    add("--minimize", [&o](text v) {
        o.minimize = v;
        bool const is_known = v == "raft" || v == "load" || v == "latency" || v == "network";
        return is_known ? "" : "--minimize must be raft, load, latency or network";
    });
    t.add({"--lease", "", "", service::assign_to(o.lease, true)});
    t.add_version(o.version);
    t.add_words([&o](text before, text word) {
        o.words.push_back(word);
        o.option_before.push_back(before);
        return std::string{before == "--lease" && number_of(word) ? lease_has_no_value : ""};
    });
    return t.parse(words, o.help);
}

/// What is wrong if a word that is no system has slipped off the option before it.
inline std::string stray_word(options const& o, std::size_t at) {
    auto const& before = o.option_before[at];
    if (before.empty() || o.words[at].find_first_of("({") != std::string::npos) return "";
    if (before == "--lease") return std::string{lease_has_no_value};
    return quorate::service::in_quotes(o.words[at]) + " is not a quorum system: if it belongs to " +
           before + ", write the value without blanks, and a list with commas";
}

}  // namespace lab

#endif
