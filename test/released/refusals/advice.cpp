// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Each case takes a directory that a program of record.cpp has written with fb26f50a, and follows
// the advice of today's refusal. ../../compile/must_not_compile has the refusals of the compiler.
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <quorate.hpp>
#include <quorate/backups/restore.hpp>
#include <quorate/driver/engine.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/node/rehearsal.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <string>
#include <string_view>
#include <support/directory_contents.hpp>
#include <support/temporary_directory.hpp>
#include <variant>
#include "program.hpp"

BOOST_AUTO_TEST_SUITE(released_refusals)

using namespace quorate_test;
using namespace quorate_test::refusals;
namespace fs = std::filesystem;

namespace {

/// A copy of a recorded directory.
struct recorded : wal_test::temporary_directory {
    explicit recorded(std::string const& name) {
        fs::copy(QUORATE_RECORDED_DIR "/" + name, path(), fs::copy_options::recursive);
    }
    std::string snapshots() const { return path() + "/1/snapshots"; }
};

constexpr auto all_lines = [](auto const& machine) { return machine.all; };

/// Opens the program, reads, and stops it.
auto answer_of(auto&& p, auto query) {
    BOOST_REQUIRE_EQUAL(p.open(), "");
    auto answer = p.read(query);
    p.stop();
    return answer;
}
lines lines_of(auto&& p) { return answer_of(p, all_lines); }

void check_refusal(auto&& p, std::string_view advice) {
    auto const text = p.open();
    BOOST_TEST_INFO("the start reported: " << text);
    BOOST_TEST(text.find(advice) != text.npos);
}

// ---- machines

struct with_fresh : signed_diary {
    with_fresh fresh() const { return {{{}, author}}; }
};
struct const_functions : signed_diary {
    const_functions fresh() const { return {{{}, author}}; }
    std::uint64_t state_digest() const { return all.size(); }
};
lines signed_writes() { return {"Ann: secret-1", "Ann: secret-2", "Ann: secret-3"}; }

struct public_version : saved_diary {
    static constexpr std::uint32_t snapshot_version = 2;
};
struct reading_both_versions : public_version {
    void load(quorate::reader& in) { in(all); }
    void load(quorate::reader& in, std::uint32_t) { in(all); }
};

struct in_place : outside_diary {
    static constexpr bool loads_in_place = true;
};
constexpr auto outside_lines = [](in_place const& m) { return *m.all; };
struct not_in_place : line_counter {
    static constexpr bool loads_in_place = false;
};

template <std::uint32_t Price>
struct shop {
    struct order {
        std::string item;
        quorate::since<2, std::uint32_t> price{Price};
    };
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
    std::uint32_t seats = 2;  // it was 3
};

struct edited_digest_of_fields {
    using command = std::string;
    void apply(std::string const& line) { all.push_back(line); }
    std::uint64_t state_digest() const { return all.size() + 100; }
    lines all;
};
struct edited_digest : saved_diary {
    std::uint64_t state_digest() const { return all.size() + 100; }
};
struct raised_version : reading_both_versions {
    std::uint64_t state_digest() const { return all.size() + 100; }
};
struct digested_diary : saved_diary {
    std::uint64_t state_digest() const { return all.size(); }
};
struct forgetful_load : digested_diary {
    void load(quorate::reader& in) {
        in(all);
        all.pop_back();
    }
};

// ---- quorum types and file policies

struct without_commits : two_of_three<without_commits> {};
using encrypted = keyed_policies<without_commits, quorate::snapshot_stores::files<keyed_files>>;
using encrypted_program = program<diary, encrypted>;

constexpr int key = 4;
auto keys(int of_log, int of_snapshots) {
    return [=](auto& o) {
        o.store.files.key = of_log;
        o.snapshots.files.key = of_snapshots;
    };
}

struct declared_separate : encrypted {
    static constexpr bool separate_file_policies = true;
};
struct watched_diary {
    using command = std::string;
    void apply(std::string const& line) {
        all.push_back(line);
        newest = all;
    }
    lines all;
    static inline lines newest;
};

}  // namespace

BOOST_AUTO_TEST_CASE(ignored_functions_get_their_form) {
    recorded const d{"ignored_functions"};
    const_functions const machine{{{}, "Ann: "}};
    {
        program<const_functions> p{d.path(), machine};
        BOOST_REQUIRE_EQUAL(p.open(), "");
        p.take_snapshots();
        p.stop();
    }
    BOOST_TEST(lines_of(program<const_functions>{d.path(), machine}) == signed_writes());
}

BOOST_AUTO_TEST_CASE(an_ignored_snapshot_version_is_made_public) {
    recorded const d{"ignored_version"};
    auto const before = contents_of(d.snapshots());
    check_refusal(program<public_version>{d.path()}, "load(reader&, version) read both versions");
    BOOST_TEST((contents_of(d.snapshots()) == before));
    BOOST_TEST(lines_of(program<reading_both_versions>{d.path()}) == writes());
}

BOOST_AUTO_TEST_CASE(loads_in_place_is_declared_after_a_snapshot) {
    for (auto const* const name : {"outside_store_saved", "ignored_loads_in_place"}) {
        recorded const d{name};
        auto store = writes();
        for (int start = 0; start < 2; ++start)
            BOOST_TEST(answer_of(program<in_place>{d.path(), {{&store}}}, outside_lines) ==
                       writes());
    }
}

BOOST_AUTO_TEST_CASE(loads_in_place_without_a_snapshot_leaves_the_store_alone) {
    recorded const d{"outside_store"};
    auto store = writes();
    check_refusal(program<in_place>{d.path(), {{&store}}}, "with an empty state machine");
    BOOST_TEST(store == writes());
    store.clear();
    BOOST_TEST(answer_of(program<in_place>{d.path(), {{&store}}}, outside_lines) == writes());
}

BOOST_AUTO_TEST_CASE(loads_in_place_is_declared_as_false) {
    recorded const d{"own_state"};
    BOOST_TEST(answer_of(program<not_in_place>{d.path()},
                         [](not_in_place const& m) { return m.count.value_or(0); }) == 3U);
}

BOOST_AUTO_TEST_CASE(fresh_is_added) {
    recorded const d{"no_fresh"};
    BOOST_TEST(lines_of(program<with_fresh>{d.path(), {{{}, "Ann: "}}}) == signed_writes());
}

BOOST_AUTO_TEST_CASE(the_initializer_of_a_since_field_is_removed) {
    recorded const d{"initializer"};
    auto const before = contents_of(d.path());
    check_refusal(program<shop<100>>{d.path()}, "remove the initializer");
    BOOST_TEST((contents_of(d.path()) == before));
    BOOST_TEST(lines_of(program<shop<0>>{d.path()}) == (lines{"usual 100", "free 0", "cheap 7"}));
}

BOOST_AUTO_TEST_CASE(an_initial_state_changes_after_a_snapshot) {
    recorded const before{"initial_state"};
    check_refusal(program<hall>{before.path()}, "start the earlier program, take a snapshot");
    BOOST_TEST(lines_of(program<hall>{before.path(), {{}, 3}}) == writes());
    recorded const after{"initial_state_saved"};
    BOOST_TEST(lines_of(program<hall>{after.path()}) == writes());
}

BOOST_AUTO_TEST_CASE(an_edited_digest_gets_a_new_snapshot_version) {
    recorded const d{"digest"};
    auto const before = contents_of(d.snapshots());
    check_refusal(program<edited_digest>{d.path()}, "raise snapshot_version");
    BOOST_TEST((contents_of(d.snapshots()) == before));
    BOOST_TEST(lines_of(program<raised_version>{d.path()}) == writes());
}

BOOST_AUTO_TEST_CASE(an_edited_digest_of_fields_is_left_out_for_one_snapshot) {
    recorded const d{"digest_of_fields"};
    auto const before = contents_of(d.snapshots());
    check_refusal(program<edited_digest_of_fields>{d.path()}, "start once without that function");
    BOOST_TEST((contents_of(d.snapshots()) == before));
    {
        program<diary> p{d.path()};
        BOOST_REQUIRE_EQUAL(p.open(), "");
        p.take_snapshots();
        p.stop();
    }
    BOOST_TEST(lines_of(program<edited_digest_of_fields>{d.path()}) == writes());
}

BOOST_AUTO_TEST_CASE(a_load_that_misses_data_is_corrected) {
    recorded const d{"digest"};
    auto const before = contents_of(d.snapshots());
    check_refusal(program<forgetful_load>{d.path()}, "save or load misses data");
    BOOST_TEST((contents_of(d.snapshots()) == before));
    BOOST_TEST(lines_of(program<digested_diary>{d.path()}) == writes());
}

BOOST_AUTO_TEST_CASE(the_log_replaces_a_snapshot_that_misses_data) {
    recorded const d{"forgetful_save"};
    auto const before = contents_of(d.snapshots());
    check_refusal(program<digested_diary>{d.path()}, "save or load misses data");
    BOOST_TEST((contents_of(d.snapshots()) == before));
    fs::rename(d.snapshots(), d.path() + "/aside");
    BOOST_TEST(lines_of(program<digested_diary>{d.path()}) == writes());
}

BOOST_AUTO_TEST_CASE(commits_without_elects_is_deleted) {
    recorded const d{"only_commits"};
    BOOST_TEST(lines_of(encrypted_program{d.path(), {}, keys(key, key)}) == writes());
}

BOOST_AUTO_TEST_CASE(plain_snapshots_get_the_policy_of_the_log) {
    recorded const d{"plain_snapshots"};
    BOOST_TEST(has_plain_text(d.path(), "secret"));
    for (int start = 0; start < 2; ++start) {
        BOOST_TEST(lines_of(encrypted_program{d.path(), {}, keys(key, key)}) == writes());
        BOOST_TEST(!has_plain_text(d.path(), "secret"));
    }
    // The snapshots were needed.
    fs::remove_all(d.snapshots());
    check_refusal(encrypted_program{d.path(), {}, keys(key, key)}, "the log is compacted");
}

BOOST_AUTO_TEST_CASE(a_wrong_key_changes_nothing) {
    recorded const d{"plain_snapshots"};
    auto const before = contents_of(d.path());
    BOOST_TEST(encrypted_program(d.path(), {}, keys(3, 3)).open() != "");
    fs::remove(d.path() + "/1/lock");
    BOOST_TEST((contents_of(d.path()) == before));
}

BOOST_AUTO_TEST_CASE(snapshots_without_the_key_get_it) {
    recorded const d{"unset_key"};
    auto const before = contents_of(d.path());
    auto const log_only = [](auto& o) { o.store.files.key = key; };
    check_refusal(encrypted_program{d.path(), {}, log_only}, "set snapshots.former_files");
    BOOST_TEST((contents_of(d.path()) == before));

    // With half of the advice, a member must not take its snapshots for damaged.
    auto const snapshots = contents_of(d.snapshots());
    check_refusal(encrypted_program{d.path(), {}, keys(key, key)}, "set snapshots.former_files");
    BOOST_TEST((contents_of(d.snapshots()) == snapshots));

    auto const advised = [](auto& o) {
        o.store.files.key = key;
        o.snapshots.former_files = o.snapshots.files;
        o.snapshots.files = o.store.files;
    };
    BOOST_TEST(lines_of(encrypted_program{d.path(), {}, advised}) == writes());
    BOOST_TEST(lines_of(encrypted_program{d.path(), {}, keys(key, key)}) == writes());
}

BOOST_AUTO_TEST_CASE(a_plain_log_beside_encrypted_snapshots_is_declared) {
    recorded const d{"plain_log"};
    auto const before = contents_of(d.path());
    check_refusal(encrypted_program{d.path(), {}, keys(0, key)}, "differs from store.files");
    BOOST_TEST((contents_of(d.path()) == before));

    // A rehearsal opens the directory as a node does, and needs no further engine.
    quorate::node_options<declared_separate> o;
    o.id = {1};
    o.store.directory = d.path() + "/1";
    keys(0, key)(o);
    BOOST_TEST(quorate::validate(o).text == "");
    BOOST_TEST(quorate::rehearse<watched_diary>(o).second.text == "");
    BOOST_TEST(watched_diary::newest == writes());
}

// ---- a log store without a directory (rule: durable-logs-need-durable-snapshots)

namespace {

using own_log_program = program<diary, own_log_policies>;

auto snapshots_in(std::string const& root) {
    return [root](auto& o) { o.snapshots.directory = root + "/s" + std::to_string(o.id.value); };
}

}  // namespace

BOOST_AUTO_TEST_CASE(snapshots_in_memory_get_a_directory) {
    recorded const d{"own_log"};
    auto const before = contents_of(d.path());
    check_refusal(own_log_program{d.path()}, "snapshots.directory: the log is durable");
    BOOST_TEST((contents_of(d.path()) == before));

    auto all = writes();
    {
        own_log_program p{d.path(), {}, snapshots_in(d.path())};
        BOOST_REQUIRE_EQUAL(p.open(), "");
        BOOST_TEST(p.read(all_lines) == all);
        for (char const* const line : {"fourth", "fifth"}) {
            p.write(all.emplace_back(line));
            p.take_snapshots();
        }
        p.stop();
    }
    BOOST_TEST(fs::exists(d.path() + "/s1/command_types"));
    BOOST_TEST(lines_of(own_log_program{d.path(), {}, snapshots_in(d.path())}) == all);
    fs::remove_all(d.path() + "/s1");
    check_refusal(own_log_program{d.path(), {}, snapshots_in(d.path())}, "the log is compacted");
}

BOOST_AUTO_TEST_CASE(a_restore_needs_that_directory_and_a_new_log) {
    recorded const d{"own_log"};
    {
        own_log_program p{d.path(), {}, snapshots_in(d.path())};
        BOOST_REQUIRE_EQUAL(p.open(), "");
        p.take_snapshots();
        p.stop();
    }
    std::string backup;
    for (auto const& file : fs::directory_iterator{d.path() + "/s1"})
        if (quorate::snapshot_stores::parse_file_name(file.path().filename().string()))
            backup = file.path().string();

    wal_test::temporary_directory const target;
    quorate::node_options<own_log_policies> o;
    o.id = {1};
    o.store = {target.path() + "/1", 8192};
    auto const restore = [&] {
        quorate::work_progress progress;
        return quorate::backups::restore<diary>(backup, o, quorate::majority::of(1), "node-1",
                                                progress)
            .second.text;
    };
    BOOST_TEST(restore().starts_with("restore: snapshots.directory: the log is durable"));
    BOOST_TEST(fs::is_empty(target.path()));
    snapshots_in(target.path())(o);
    BOOST_TEST(restore() == "");
    BOOST_TEST(fs::exists(o.snapshots.directory + "/restored_from"));
    BOOST_TEST(lines_of(own_log_program{target.path(), {}, snapshots_in(target.path()), 1}) ==
               writes());

    o.snapshots.directory = target.path() + "/other";
    BOOST_TEST(restore().starts_with("restore: the log store is not empty"));
    BOOST_TEST(!fs::exists(o.snapshots.directory));
}

BOOST_AUTO_TEST_SUITE_END()
