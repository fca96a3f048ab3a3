// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A service is edited in every ordinary way. Each edit gives the right data, or a refusal after
// which the first program still works (rule: stored-bytes-keep-their-type).
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <filesystem>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <quorate/node/former_members.hpp>
#include <quorate/since.hpp>
#include <string>
#include <support/temporary_directory.hpp>
#include <utility>
#include <variant>
#include <vector>
#include "node_cluster.hpp"
#include "program.hpp"

BOOST_AUTO_TEST_SUITE(node_edits)

using namespace quorate_test;

namespace {

using u8 = std::uint8_t;
using u32 = std::uint32_t;

// clang-format off
enum class unit : u8 { piece, box, crate };
struct size { u32 width, height; };
template <class Unit = unit, class Size = size>
struct item { u32 cents, count; Unit sold_by; Size outer; };

struct field_added { u32 cents, count; unit sold_by; size outer; u32 tax; };
struct field_added_since {
    u32 cents; quorate::since<2, u32> tax; u32 count; unit sold_by; size outer;
};
struct field_removed { u32 cents, count; unit sold_by; };
struct equal_fields_reordered { u32 count, cents; unit sold_by; size outer; };
struct other_fields_reordered { u32 cents, count; size outer; unit sold_by; };
struct field_renamed { u32 price, count; unit sold_by; size outer; };
struct field_retyped { std::int32_t cents; u32 count; unit sold_by; size outer; };

enum class unit_appended : u8 { piece, box, crate, pallet };
enum class unit_inserted : u8 { piece, pair, box, crate };
enum class unit_removed : u8 { box, crate };
enum class units_reordered : u8 { piece, crate, box };
enum class unit_renamed : u8 { piece, carton, crate };
enum class unit_retyped : u32 { piece, box, crate };

struct size_added { u32 width, height, depth; };
struct size_removed { u32 width; };
struct size_reordered { u32 height, width; };
struct size_renamed { u32 across, height; };
struct size_retyped { u32 width; float height; };

template <class Item> struct put { Item what; };
struct grow { u32 by; };
struct lower { u32 by; };
struct halve { u32 times; };
struct reduce { u32 by; };
namespace retyped { struct lower { std::uint64_t by; }; }
// clang-format on

/// What each version means by its fields. It uses their names, and never their order.
template <class Item>
std::string meaning(Item const& i) {
    using Unit = decltype(i.sold_by);
    auto text = std::to_string(i.count);
    if constexpr (requires { Unit::carton; }) text += i.sold_by == Unit::carton ? " boxes" : " ?";
    else text += i.sold_by == Unit::box ? " boxes" : " ?";
    if constexpr (requires { i.outer.across; }) text += " of " + std::to_string(i.outer.across);
    else text += " of " + std::to_string(i.outer.width);
    text += "x" + std::to_string(i.outer.height);
    if constexpr (requires { i.price; }) return text + " at " + std::to_string(i.price);
    else return text + " at " + std::to_string(i.cents);
}
constexpr char const* stored_meaning = "7 boxes of 30x40 at 250";

/// It has an `Item` in a command, in its result and in its state.
template <class Item, class... Command>
struct shop {
    using command = std::variant<put<Item>, Command...>;
    using result = Item;

    Item apply(command const& c) {
        if (auto const* const p = std::get_if<0>(&c)) kept = p->what;
        else std::visit([this](auto const& other) { this->count(other); }, c);
        return kept;
    }
    void count(grow const& c) { kept.count += c.by; }
    void count(lower const& c) { kept.count -= c.by; }
    void count(reduce const& c) { kept.count -= c.by; }
    void count(auto const&) {}

    Item kept{};
};
template <class Item, class... More>
using with_item = quorate::sessions<shop<Item, grow, lower, More...>>;
template <class... Command>
using with_commands = quorate::sessions<shop<item<>, Command...>>;
using original = with_item<item<>>;

/// The one place in a directory that tells of the item's type.
enum class place : u8 { command, result, state };

class directory {
public:
    explicit directory(place where) : where_{where} {
        using command = shop<item<>, grow, lower>::command;
        program<original> first{path_};
        auto const session = first.write(quorate::open_session{}).session;
        first.write(command{put<item<>>{{250, 5, unit::box, {30, 40}}}});
        first.write(command{grow{3}});
        first.write(quorate::once<command>{session, 1, lower{1}});
        if (where != place::state) return;
        auto const index = first.snapshot();
        first.write(quorate::open_session{});
        first.snapshot();
        first.await_compaction(index);
    }

    /// Returns the meaning of the data, or the refusal. Each start may have recorded the types.
    template <class Machine, bool IsRead>
    std::string open() const {
        if (where_ != place::command) std::filesystem::remove(path_ + "/command_types");
        if (where_ == place::state) std::filesystem::remove(path_ + "/result_types");
        program<Machine> p{path_};
        if (p.error) return p.error == errc::wrong_policies ? p.text : p.error.message();
        if constexpr (IsRead)
            return p.read([](Machine const& m) { return meaning(m.machine().kept); });
        else return "not refused";
    }

private:
    place where_;
    wal_test::temporary_directory folder_;
    std::string path_ = folder_.path();
};

struct edit {
    char const* name;
    std::string (directory::*open)() const;
    /// A part of what `open` returns, for each `place`; null where the edit does not matter.
    char const* command;
    char const* result;
    char const* state;
};

template <class Machine>
edit kept(char const* name) {
    return {name, &directory::open<Machine, true>, stored_meaning, stored_meaning, stored_meaning};
}
template <class Machine>
edit refused(char const* name, char const* command, char const* result, char const* state) {
    return {name, &directory::open<Machine, false>, command, result, state};
}
/// The fingerprints differ.
template <class Item>
edit reshaped(char const* name, char const* state) {
    return refused<with_item<Item>>(name, "command type 0 is", "the result type is", state);
}
template <class Item>
edit moved(char const* name, char const* text) {
    return refused<with_item<Item>>(name, text, text, text);
}
template <class... Command>
edit refused_commands(char const* name, char const* text) {
    return refused<with_commands<Command...>>(name, text, nullptr, nullptr);
}

std::vector<edit> all_edits() {
    return {
        reshaped<field_added>("add a field", "kept.tax is new"),
        kept<with_item<field_added_since, quorate::release<2>>>("add a field with since"),
        reshaped<field_removed>("remove a field", "kept.outer is missing"),
        moved<equal_fields_reordered>("reorder equal fields", "count has moved"),
        reshaped<other_fields_reordered>("reorder other fields", "kept.outer has moved"),
        kept<with_item<field_renamed>>("rename a field"),
        reshaped<field_retyped>("retype a field", "kept.cents is i32 but was saved as u32"),

        kept<with_item<item<unit_appended>>>("append an enumerator"),
        moved<item<unit_inserted>>("insert an enumerator", "sold_by.box has moved"),
        moved<item<unit_removed>>("remove an enumerator", "sold_by.box has moved"),
        moved<item<units_reordered>>("reorder enumerators", "sold_by.crate has moved"),
        kept<with_item<item<unit_renamed>>>("rename an enumerator"),
        reshaped<item<unit_retyped>>("retype an enum", "kept.sold_by is"),

        reshaped<item<unit, size_added>>("add a nested field", "kept.outer.depth is new"),
        reshaped<item<unit, size_removed>>("remove a nested field", "kept.outer.height is missing"),
        moved<item<unit, size_reordered>>("reorder nested fields", "outer.height has moved"),
        kept<with_item<item<unit, size_renamed>>>("rename a nested type and field"),
        reshaped<item<unit, size_retyped>>("retype a nested field", "kept.outer.height is f32"),

        kept<with_commands<grow, lower, halve>>("append a command"),
        refused_commands<halve, grow, lower>("insert a command", "grow has moved"),
        refused_commands<lower>("remove a command", "lower has moved"),
        refused_commands<lower, grow>("reorder commands", "lower has moved"),
        kept<with_commands<grow, reduce>>("rename a command"),
        refused_commands<grow, retyped::lower>("retype a command", "command type 2 is {u64}")};
}

void check_edits(place where, char const* edit::*expected) {
    directory const d{where};
    for (auto const& e : all_edits()) {
        if (e.*expected == nullptr) continue;
        auto const got = (d.*e.open)();
        BOOST_TEST(got.find(e.*expected) != std::string::npos, e.name << ": " << got);
        BOOST_TEST((d.open<original, true>()) == stored_meaning, "after: " << e.name);
    }
}

template <class Member>
struct roster {
    using command = std::variant<Member>;
    using result = std::string;
    result apply(command const& c) { return addresses += std::get<0>(c).address; }
    std::string addresses;
};

/// A `roster` of release 7400c5e0 wrote the directory `name`, with one command for address "a:1".
template <class Now, class Former>
void check_migration(std::string const& name) {
    wal_test::temporary_directory const folder;
    std::filesystem::copy(QUORATE_TEST_DIR "/data/released/7400c5e0/" + name, folder.path());
    auto const advice = "by quorate::former_" + name;
    BOOST_TEST(program<roster<Now>>{folder.path()}.reports(advice));
    BOOST_TEST(!program<roster<Former>>{folder.path()}.error);
    std::filesystem::remove(folder.path() + "/command_types");  // that release may have none
    BOOST_TEST(program<roster<Now>>{folder.path()}.reports(advice));
    Former const more{.id = {2}, .address = " b:2"};
    BOOST_TEST(program<roster<Former>>{folder.path()}.write(more) == "a:1 b:2");
    Now const converted = more;
    BOOST_TEST(converted.address == " b:2");
}

}  // namespace

BOOST_AUTO_TEST_CASE(commands_in_a_log) { check_edits(place::command, &edit::command); }
BOOST_AUTO_TEST_CASE(results_in_sessions) { check_edits(place::result, &edit::result); }
BOOST_AUTO_TEST_CASE(states_in_a_snapshot) { check_edits(place::state, &edit::state); }

BOOST_AUTO_TEST_CASE(members_of_release_7400c5e0_open_after_the_migration_that_the_refusal_names) {
    check_migration<quorate::first_member, quorate::former_first_member>("first_member");
    check_migration<quorate::wanted_member, quorate::former_wanted_member>("wanted_member");
}

BOOST_AUTO_TEST_SUITE_END()
