// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Programs that fb26f50a accepts, and today's headers refuse. It compiles only with the headers of
// that release, and writes its directories into the working directory. `record` runs it.
#include <cstdint>
#include <exception>
#include <filesystem>
#include <iostream>
#include <quorate.hpp>
#include <string>
#include <variant>
#include "program.hpp"

using namespace quorate_test::refusals;
using quorate_test::keyed_files;

namespace {

/// `fresh` and `state_digest` lack `const`.
struct ignored_functions : signed_diary {
    ignored_functions fresh() { return {{{}, author}}; }
    std::uint64_t state_digest() { return all.size(); }
};
struct ignored_version : saved_diary {
private:
    static constexpr std::uint32_t snapshot_version = 2;
};
struct ignored_loads_in_place : outside_diary {
    bool loads_in_place = true;
};

struct order {
    std::string item;
    quorate::since<2, std::uint32_t> price{100};
};
struct shop {
    using command = std::variant<order, quorate::release<2>>;
    void apply(order const& o) { all.push_back(o.item + " " + std::to_string(*o.price)); }
    lines all;
};

struct hall {
    using command = std::string;
    void apply(std::string const& guest) {
        if (all.size() < seats) all.push_back(guest);
    }
    lines all;
    std::uint32_t seats = 3;
};

struct digested_fields {
    using command = std::string;
    void apply(std::string const& line) { all.push_back(line); }
    std::uint64_t state_digest() const { return all.size(); }
    lines all;
};
struct digested_diary : saved_diary {
    std::uint64_t state_digest() const { return all.size(); }
};
struct forgetful_save : digested_diary {
    void save(quorate::writer& out) const { out(lines{}); }
};

/// It lacks `elects`, so `is_quorum` decides.
struct only_commits : two_of_three<only_commits> {
    bool commits(quorate::slot_set s) const { return s.size() == 3; }
};
using plain_snapshots = keyed_policies<only_commits, quorate::default_policies::snapshot_store>;
using keyed_snapshots = keyed_policies<only_commits, quorate::snapshot_stores::files<keyed_files>>;

/// With two snapshots, the log is compacted.
template <class Program, class Quorum = quorate::majority>
void record(Program&& p, std::size_t snapshots, Quorum const& quorum = quorate::majority::of(1)) {
    p.bootstrap(quorum);
    std::size_t written = 0;
    for (auto const& line : writes()) {
        p.write(line);
        if (++written <= snapshots) p.take_snapshots();
    }
    p.stop();
}

void record_machines() {
    record(program<ignored_functions>{"ignored_functions", {{{}, "Ann: "}}}, 0);
    record(program<ignored_version>{"ignored_version"}, 2);
    lines stores[3];
    record(program<ignored_loads_in_place>{"ignored_loads_in_place", {{&stores[0]}}}, 2);
    record(program<outside_diary>{"outside_store", {&stores[1]}}, 0);
    record(program<outside_diary>{"outside_store_saved", {&stores[2]}}, 1);
    record(program<line_counter>{"own_state"}, 2);
    // The setting is lost only by a load, so this run still has it.
    record(program<signed_diary>{"no_fresh", {{}, "Ann: "}}, 2);
    record(program<digested_fields>{"digest_of_fields"}, 2);
    record(program<digested_diary>{"digest"}, 2);
    record(program<forgetful_save>{"forgetful_save"}, 1);

    record(program<hall>{"initial_state"}, 0);
    std::filesystem::copy("initial_state", "initial_state_saved",
                          std::filesystem::copy_options::recursive);
    program<hall> again{"initial_state_saved"};
    if (auto const why = again.open(); !why.empty()) throw std::runtime_error{why};
    again.take_snapshots();
    again.stop();

    program<shop> s{"initializer"};
    s.bootstrap(quorate::majority::of(1));
    for (auto const& o : {order{"usual"}, order{"free", 0}, order{"cheap", 7}}) s.write(o);
    s.stop();
}

void record_file_policies() {
    auto const key = keyed_files::with(4);
    auto const log_only = [&](auto& o) { o.store.files = key; };
    record(program<diary, plain_snapshots>{"plain_snapshots", {}, log_only}, 2, only_commits{});
    record(program<diary, keyed_snapshots>{"unset_key", {}, log_only}, 2, only_commits{});
    auto const snapshots_only = [&](auto& o) {
        o.store.files = keyed_files::with(0);
        o.snapshots.files = key;
    };
    record(program<diary, keyed_snapshots>{"plain_log", {}, snapshots_only}, 2, only_commits{});
    auto const both = [&](auto& o) { o.store.files = o.snapshots.files = key; };
    record(program<diary, keyed_snapshots>{"only_commits", {}, both}, 2, only_commits{});
}

}  // namespace

int main() try {
    record_machines();
    record_file_policies();
    record(program<diary, own_log_policies>{"own_log"}, 2, quorate::majority::of(1, 2, 3));
} catch (std::exception const& e) {
    std::cerr << e.what() << std::endl;
    return 1;
}
