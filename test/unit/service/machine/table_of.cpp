// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <optional>
#include <quorate/service/detail/machine/service_metrics.hpp>
#include <quorate/service/detail/machine/table_of.hpp>
#include <stdexcept>
#include <string>
#include <support/job_queues.hpp>
#include <support/served_machine.hpp>
#include <variant>

BOOST_AUTO_TEST_SUITE(service_machine_table_of)

using namespace quorate::service;
using namespace served_test;
using quorate::errc;
using quorate::right;
using with_sessions = quorate::sessions<tally>;

namespace {

template <class Machine = with_sessions>
errc prepared(std::string const& command, right may, quorate::session_id session = {}) {
    quorate::writer entry;
    auto const check = prepare_write<Machine>(
        {.session = session, .number = 1, .lowest = 1, .command = bytes_of(command), .may = may},
        entry);
    BOOST_TEST((entry.size() == 0) == (check.error != errc::ok));
    return check.error;
}

struct without_result {
    using command = int;
    using result = void;
    using query = int;
    void apply(command) {}
    std::optional<int> answer(int q) const { return q; }
    void save(quorate::writer&) const {}
    void load(quorate::reader&) {}
};
struct other_answer : without_result {
    std::string answer(int) const;
};

/// It takes all remaining bytes, so it decodes alone, but not inside a session's command.
struct greedy {
    void encode(quorate::writer& /*out*/) const {}
    static std::optional<greedy> decode(quorate::reader& in) {
        in.bytes(in.remaining());
        return greedy{};
    }
};
/// A server cannot find its field.
struct hidden_user {
    quorate::user by;
    void encode(quorate::writer& out) const { out(by); }
    static std::optional<hidden_user> decode(quorate::reader& in) {
        hidden_user c;
        in(c.by);
        return c;
    }
};
struct with_hidden_user {
    using command = hidden_user;
    void apply(command const& /*command*/) {}
};

struct overloaded : without_result {
    using command = std::variant<int, bool, greedy>;
    static right needs(int /*any*/) { return right::read; }
    static right needs(bool /*any*/) { return right::program; }
    static right needs(greedy const& /*any*/) { return right::write; }
    static bool admissible(int n) { return n != 13 && (n != 14 || throws()); }
    static bool admissible(bool /*any*/) { return true; }
    static bool admissible(greedy const& /*any*/) { return true; }
    static bool throws() { throw std::runtime_error{"bad number"}; }
    void apply(command const& /*any*/) {}
};

}  // namespace

// (rule: commands-need-their-right)
BOOST_AUTO_TEST_CASE(a_command_needs_the_right_that_the_machine_names) {
    for (auto const session : {quorate::session_id{}, {{1, 1}, 1}}) {
        BOOST_TEST(
            (prepared(command_bytes(tally::add{1}), right::read, session) == errc::access_denied));
        BOOST_TEST((prepared(command_bytes(tally::add{1}), right::write, session) == errc::ok));
        BOOST_TEST((prepared(command_bytes(tally::reset{}), right::write, session) ==
                    errc::access_denied));
        BOOST_TEST((prepared(command_bytes(tally::reset{}), right::admin, session) == errc::ok));
        BOOST_TEST(
            (prepared(command_bytes(tally::tick{}), right::admin, session) == errc::access_denied));
        BOOST_TEST((prepared(command_bytes(tally::add{13}), right::admin, session) ==
                    errc::command_refused));
    }
}

// (rule: commands-need-their-right)
BOOST_AUTO_TEST_CASE(guards_may_be_overloaded_for_each_alternative) {
    auto const check = [](overloaded::command const& c, right may) {
        return prepared<overloaded>(encoded(c), may);
    };
    BOOST_TEST((check(1, right::write) == errc::ok));
    BOOST_TEST((check(1, right::read) == errc::access_denied));
    BOOST_TEST((check(true, right::admin) == errc::access_denied));
    BOOST_TEST((check(13, right::write) == errc::command_refused));
}

// (rule: commands-need-their-right)
BOOST_AUTO_TEST_CASE(guards_need_no_overload_for_a_marker) {
    struct marked {
        using command = std::variant<int, quorate::release<2>, bool>;
        static right needs(int /*any*/) { return right::write; }
        static right needs(bool /*any*/) { return right::program; }
        static bool admissible(int n) { return n != 13; }
        static bool admissible(bool /*any*/) { return true; }
        static void apply(int /*any*/) {}
        static void apply(bool /*any*/) {}
    };
    auto const bytes = [](marked::command const& c) { return encoded(c); };
    BOOST_TEST((prepared<marked>(bytes(1), right::write) == errc::ok));
    BOOST_TEST((prepared<marked>(bytes(true), right::admin) == errc::access_denied));
    BOOST_TEST((prepared<marked>(bytes(13), right::write) == errc::command_refused));
    auto const at_the_leader = quorate::driver::traits_of<marked>().judge;
    BOOST_TEST((at_the_leader(bytes_of(bytes(13))) == errc::command_refused));
}

BOOST_AUTO_TEST_CASE(the_leader_asks_the_overloads_through_sessions_and_survives_an_exception) {
    using machine = quorate::sessions<overloaded>;
    auto const check = [](int n) {
        machine::command const c = quorate::once<overloaded::command>{{{1, 1}, 1}, 1, n};
        return quorate::driver::traits_of<machine>().judge(quorate::encode_value(c));
    };
    BOOST_TEST((check(1) == errc::ok));
    BOOST_TEST((check(13) == errc::command_refused));
    BOOST_TEST((check(14) == errc::command_refused));
}

// (rule: only-decodable-commands)
BOOST_AUTO_TEST_CASE(a_command_must_also_decode_inside_its_session) {
    using machine = quorate::sessions<overloaded>;
    auto const bytes = encoded(overloaded::command{greedy{}});
    BOOST_TEST((prepared<machine>(bytes, right::write) == errc::ok));
    BOOST_TEST(
        (prepared<machine>(bytes, right::write, {{1, 1}, 1}) == errc::command_not_decodable));
}

// (rule: clients-send-only-commands)
BOOST_AUTO_TEST_CASE(the_commands_of_the_wrapper_cannot_be_sent) {
    for (with_sessions::command const& c :
         {with_sessions::command{quorate::limit_sessions{1}},
          with_sessions::command{quorate::once<tally::command>{{{1, 1}, 1}, 1, tally::reset{}}}})
        BOOST_TEST((prepared(encoded(c), right::admin) == errc::command_not_decodable));
    BOOST_TEST((prepared(command_bytes(tally::add{1}) + "x", right::admin) ==
                errc::command_not_decodable));
    BOOST_TEST((prepared("", right::admin) == errc::command_not_decodable));
    BOOST_TEST((prepared("", right::write, {{1, 1}, 1}) == errc::ok));  // it gives up the number
}

BOOST_AUTO_TEST_CASE(a_result_is_the_same_from_this_node_and_from_the_leader) {
    with_sessions::result given{.what = 7};
    auto const sent = encoded(given);
    for (auto const& from :
         {quorate::driver::write_result{&given, {}}, {nullptr, bytes_of(sent)}}) {
        machine_result r;
        BOOST_TEST(read_result<with_sessions>(from, r));
        BOOST_TEST(chars_of(r.value.view()) == encoded(std::int64_t{7}));
    }
    machine_result r;
    BOOST_TEST(!read_result<with_sessions>({nullptr, bytes_of("?")}, r));
    using silent = quorate::sessions<without_result>;
    BOOST_TEST(read_result<silent>({}, r));
    auto const busy = encoded(silent::result{.outcome = quorate::session_outcome::busy});
    BOOST_TEST(read_result<silent>({nullptr, bytes_of(busy)}, r));
    BOOST_TEST((r.outcome == quorate::session_outcome::busy && r.value.size() == 0));
}

BOOST_AUTO_TEST_CASE(a_query_need_not_be_a_variant_and_its_answer_is_part_of_its_type) {
    without_result const machine;
    machine_result out;
    BOOST_TEST((answer_query<without_result>(&machine, bytes_of(encoded(5)), out) == errc::ok));
    BOOST_TEST(chars_of(out.value.view()) == encoded(std::optional{5}));
    BOOST_TEST((answer_query<without_result>(&machine, bytes_of("?"), out) != errc::ok));
    BOOST_TEST(!agree(interface_of<without_result>.queries, interface_of<other_answer>.queries));
}

BOOST_AUTO_TEST_CASE(keys_are_found_in_each_form) {
    struct whole : tally {
        static void changed_keys(command const& c, quorate::watch_keys& keys) {
            keys.add(c.index());
        }
    };
    struct partial : tally {
        static void changed_keys(add const& c, quorate::watch_keys& keys) { keys.add(c.amount); }
    };
    struct with_default : tally {
        static void changed_keys(command const&, quorate::watch_keys&) {}
        static void changed_keys(add const& c, quorate::watch_keys& keys) { keys.add(c.amount); }
    };
    auto const keys_of = []<class M>(M const&, tally::command const& c) {
        quorate::watch_keys keys;
        key_function<changed_keys_name, M, tally::command>::call(c, keys);
        std::string text = keys.has_all() ? "all" : "";
        for (auto const key : keys.hashes()) text += std::to_string(key);
        return text;
    };
    BOOST_TEST(keys_of(whole{}, tally::tick{}) == "2");
    BOOST_TEST(keys_of(partial{}, tally::add{7}) == "7");
    BOOST_TEST(keys_of(partial{}, tally::reset{}) == "all");
    BOOST_TEST(keys_of(with_default{}, tally::add{7}) == "7");
    BOOST_TEST(keys_of(with_default{}, tally::reset{}) == "");
    BOOST_TEST(!names_keys<tally>());
}

// (rule: servers-name-the-user)
BOOST_AUTO_TEST_CASE(the_server_overwrites_the_user_once_it_knows_of_the_upgrade) {
    using job_queues::second;
    auto const forged = encoded(second::command{second::submit{"a", 0, quorate::user{"root"}}});
    auto const logged = [&](auto prepare, std::uint32_t level) {
        quorate::writer entry;
        prepare({.command = bytes_of(forged), .may = right::write, .caller = "ann", .level = level},
                entry);
        return std::string{chars_of(entry.view())};
    };
    for (auto const prepare : {&prepare_write<second>, &prepare_write<quorate::sessions<second>>}) {
        BOOST_TEST(logged(prepare, 2) == encoded(second::command{second::submit{"a"}}));
        BOOST_TEST(logged(prepare, 3) ==
                   encoded(second::command{second::submit{"a", 0, quorate::user{"ann"}}}));
    }
    BOOST_TEST(table_of<second>().needs_level);
    BOOST_TEST(!table_of<with_sessions>().needs_level);
}

BOOST_AUTO_TEST_CASE(a_name_inside_a_hook_is_refused) {
    auto const forged = encoded(hidden_user{{"root"}});
    BOOST_TEST((prepared<with_hidden_user>(forged, right::write) == errc::command_refused));
    BOOST_TEST((prepared<with_hidden_user>(encoded(hidden_user{}), right::write) == errc::ok));
}

// (rule: clients-get-their-release)
BOOST_AUTO_TEST_CASE(an_answer_has_only_the_fields_that_the_cluster_and_the_client_know) {
    using job_queues::second;
    quorate::adapted<second> machine;
    auto const answer = [&](second::peek query, std::size_t client_commands) {
        machine_result out;
        out.release = interface_of<second>.release_of(client_commands);
        auto const bad =
            answer_query<second>(&machine, bytes_of(encoded(second::query{query})), out);
        return bad == errc::level_too_low ? "too early" : std::string{chars_of(out.value.view())};
    };
    auto const of_first = encoded(job_queues::first::job{"a"});
    machine.use_level(2);
    machine.apply(second::submit{"a"}, {});
    BOOST_TEST(answer({}, 5) == of_first);
    BOOST_TEST(answer({true}, 5) == "too early");
    machine.use_level(5);
    machine.apply(second::claim{}, {});
    auto stored = machine.apply(second::submit{"a"}, {});
    BOOST_TEST(answer({true}, 5) == encoded(second::job{"nobody", "a"}));
    BOOST_TEST(answer({}, 2) == of_first);

    machine_result for_first;
    for_first.release = 1;
    BOOST_TEST(read_result<second>({&stored, {}}, for_first));
    BOOST_TEST(chars_of(for_first.value.view()) ==
               encoded(job_queues::first::result{job_queues::first::receipt{2}}));
    auto const& table = table_of<second>();
    auto const first = interface_of<job_queues::first>;
    BOOST_TEST((agree(first.commands, table.types.commands) &&
                agree(first.results, table.types.results) &&
                agree(first.queries, table.types.queries)));
}

BOOST_AUTO_TEST_CASE(each_command_has_its_own_json_and_a_marker_has_no_route) {
    using job_queues::second;
    auto const& operations = table_of<second>().operations;
    auto const commands = operations.commands;
    BOOST_REQUIRE(commands.size() == 4U);
    quorate::adapted<second> machine;
    auto const call = [&](machine_operation const& o, std::string_view json) {
        quorate::writer body;
        if (auto const bad = o.encode(json, {}, body)) return bad.text;
        second::command c;
        BOOST_REQUIRE(quorate::decode_value(body.view(), c));
        return o.to_json(quorate::encode_value(machine.apply(std::move(c), {})), {});
    };
    BOOST_TEST(call(commands[0], R"({"payload":"a","priority":4})") ==
               R"({"receipt":{"id":1,"queued":1}})");
    BOOST_TEST(call(commands[0], R"({"payload":"a","by":{"name":"root"}})") ==
               "the body: unknown field 'by'; expected one of payload, priority");
    BOOST_TEST(call(commands[1], "{}") == R"({"job":{"owner":"nobody","payload":"a"}})");
    BOOST_TEST(call(commands[2], "{}") == "5");
    BOOST_TEST(commands[0].output->parts.size() == 1U);
    BOOST_TEST(commands[1].output->parts.size() == 2U);
    BOOST_TEST((commands[3].name == "clear" && commands[3].output == nullptr));

    service_metrics const metrics{operations};
    auto const route = [&](second::command const& c) {
        return metrics.route_of(write_message{.command = quorate::encode_value(c)});
    };
    BOOST_TEST(route(second::count{}) == route(second::claim{}) + 1);
    BOOST_TEST(route(second::clear{}) == route(second::claim{}) + 2);
    BOOST_TEST(route(quorate::release<2>{}) == std::size_t{service_metrics::other});
}

BOOST_AUTO_TEST_SUITE_END()
