// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Prints the fingerprint and sample bytes of each supported type that can be part of a command or
// a state. record.py compiles it with the headers of a release, and CI with those of today.
#define QUORATE_OMIT_ADDED_FIELDS 1
#include <quorate/cow_map.hpp>
#include <quorate/deadlines.hpp>
#include <quorate/machines/sessions.hpp>
#include <quorate/membership/plan.hpp>
#include <quorate/node/changes.hpp>
#include <quorate/quorums/any_of.hpp>
#include <quorate/quorums/hierarchical.hpp>
#include <quorate/quorums/joint.hpp>
#include <quorate/quorums/leased.hpp>
#include <quorate/quorums/one_of.hpp>
#include "print_encoding.hpp"
#include "types.hpp"

namespace {

using namespace quorate;
using surface::print_sample;
using surface::print_value;

struct grown {
    std::uint16_t first;
    since<2, std::uint16_t> second;
};

// A string also stands for a quorum system, whose size would slow down the compiler.
void print_templates() {
    PRINT_TYPE(once<std::string>);
    PRINT_TYPE(once_in_window<std::string>);
    PRINT_TYPE(change<std::string>);
    PRINT_TYPE(wanted_membership<std::string>);
    PRINT_TYPE(membership::electorate<std::string>);
    PRINT_TYPE(membership::configuration<std::string>);
    PRINT_TYPE(membership::plan<std::string>);
    PRINT_TYPE(membership_report<std::string>);
    print_sample("since", grown{1, 2});
    print_value("unset", grown{1, 0});
    print_sample("release", std::variant<bool, release<2>, grown>{grown{1, 2}});
    print_sample("standard types",
                 std::tuple{std::deque{-1}, std::set{'a'}, std::map{std::pair{1, 2}},
                            std::array{1.5F}, std::chrono::sys_seconds{}});
}

void print_quorum_systems() {
    auto const three = majority::of(1, 2, 3);
    auto const others = majority::of(4, 5, 6);
    print_sample("id_list", id_list::make(three.members()).value());
    print_sample("majority", three);
    print_sample("flexible", flexible::of({.commit = 2, .elect = 3}, 1, 2, 3, 4));
    print_sample("weighted", weighted::of({{1, 3}, {2, 1}, {3, 1}}));
    print_sample("tie_break", tie_break::of(2, 1, 3, 4));
    print_sample("sets", sets::of({{1, 2}, {2, 3}, {1, 3}}));
    print_sample("threshold_tree", threshold_tree::of("2 of (1, 2, 2 of (3, 4, 5))"));
    print_sample("hierarchical", hierarchical<>{three, others});
    print_sample("joint", joint{three, others});
    print_sample("any_of", any_of{three, majority::of(1, 2)});
    print_sample("one_of", one_of<flexible, majority>{three});
    print_sample("leased", leased<majority>{three, std::chrono::seconds{1}});
}

void print_other_custom_encodings() {
    deadlines<std::string> due;
    due.set("a", cluster_time{duration{2}});
    due.set("b", cluster_time{duration{1}});
    print_sample("deadlines", due);
    cow_map<std::string, std::uint16_t> counts;
    counts["a"] = 1;
    print_sample("cow_map", counts);

    using own = std::variant<std::uint16_t, bool>;
    using command = machines::session_command<own>;
    session_id const id{{1, 2}, 3};
    print_sample("machines::session_command", command{own{true}});
    print_value("once", command{once<own>{id, 4, own{true}, 5}});
    print_value("once_in_window", command{once_in_window<own>{id, 6, 4, own{true}, {7}, 5}});
    print_value("open_session", command{open_session{5}});
    print_value("open_owned_session", command{open_owned_session{{7}, 5}});
    print_value("close_session", command{close_session{id, {7}}});
    print_value("limit_sessions", command{limit_sessions{8}});
    print_sample("machines::session_result",
                 machines::session_result<bool>{session_outcome::opened, true, id});
    log_id const at{{1}, {2}};
    log_base const base{at, {{at, shared_bytes::copy_of(encode_value(true))}}};
    print_sample("snapshot_head", snapshot_head{base, {1, 2}, 3, 4, 5, 0});
}

}  // namespace

int main() {
    print_listed_types();
    print_templates();
    print_quorum_systems();
    print_other_custom_encodings();
}
