// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/testing/raw_node_suite.hpp>
#include <raw_server/replica.hpp>
#include <stdexcept>
#include <string>
#include <support/seeds.hpp>
#include <support/temporary_directory.hpp>

BOOST_AUTO_TEST_SUITE(raw_kit_example)

/// Takes the place of the sockets. A message begins with its kind and its sender.
struct network {
    quorate::testing::raw_environment& environment;

    quorate::instant now() const { return environment.now(); }
    void send(quorate::node_id to, quorate::bytes_view bytes, std::uint8_t kind = 'r') const {
        quorate::writer out;
        out.u8(kind);
        out.number(environment.options().id);
        out.bytes(bytes);
        environment.send(to, out.view());
    }
    void fetch(quorate::node_id from) const { send(from, {}, 'f'); }
    void reply(std::uint64_t, std::string const&) const {}
};

struct program {
    network wire;
    raw_server::replica<network> replica;

    explicit program(quorate::testing::raw_environment& environment)
        : wire{environment}, replica{environment.options(), environment.directory(), wire} {
        replica.on_request(0, "bootstrap 2 2 1 2 3");
    }
    auto& node() { return replica.raft; }
    void receive(quorate::bytes_view message) {
        quorate::reader in{message};
        auto const kind = in.u8();
        auto const from = in.number<quorate::node_id>();
        if (kind == 'f') wire.send(from, raw_server::bytes_of(replica.files.snapshot()), 's');
        else if (kind == 's') replica.on_snapshot(in.rest());
        else replica.raft.receive(in.rest(), wire.now());
    }
    void turn() {
        replica.flush();
        replica.sync();
    }
    void write(std::uint64_t number) {
        auto const value = number % 3 == 0 ? "" : std::to_string(number);
        replica.on_request(number, "set " + std::to_string(number % 20) + ' ' + value);
    }
    std::string state() const {
        std::string all;
        for (auto const& [key, value] : replica.values) all.append(key + '=').append(value + ' ');
        return all;
    }
};

BOOST_AUTO_TEST_CASE(the_example_server_passes) {
    raw_server::die = [](std::string const& why) { throw std::runtime_error{why}; };
    wal_test::temporary_directory const directory{wal_test::memory_directory()};
    quorate::testing::raw_suite_options const options{
        test::from_environment("QUORATE_FIRST_SEED", 1),
        test::from_environment("QUORATE_SEEDS", 20)};
    for (auto const& finding : quorate::testing::raw_node_suite<program>(directory.path(), options))
        BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_SUITE_END()
