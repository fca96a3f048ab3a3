// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <memory>
#include <quorate/machines/sessions.hpp>
#include <quorate/node.hpp>
#include <quorate/node/policies.hpp>
#include <quorate/threaded_node.hpp>
#include <utility>

// A single copy of these machines would overflow the usual stack of 8 MiB.
BOOST_AUTO_TEST_SUITE(node_large_machine)

using quorate::driver::hosted_machine;

namespace {

class seats {
public:
    using command = std::uint32_t;
    static constexpr bool loads_in_place = false;
    std::uint64_t apply(std::uint32_t count) { return booked_.back() += count; }
    void save(quorate::writer& out) const { out(booked_.back()); }
    void load(quorate::reader& in) { in(booked_.back()); }

private:
    std::array<std::uint64_t, 3U << 19U> booked_{};
};

void load_own_snapshot(hosted_machine machine) {
    constexpr std::uint32_t level = 1;
    machine.use_level(level);
    quorate::writer out;
    BOOST_TEST(!machine.freeze());
    BOOST_TEST(!machine.save(out));
    quorate::reader in{out.view()};
    BOOST_TEST(!machine.load(in, machine.traits().snapshot_version(level)));
    BOOST_TEST(in.done());
    machine.replace();
    machine.discard();
}

}  // namespace

BOOST_AUTO_TEST_CASE(no_constructor_puts_the_machine_on_the_stack) {
    boost::asio::io_context context;
    auto const initial = std::make_unique<seats>();
    quorate::node<seats> const by_default{context.get_executor(), {}};
    quorate::node<seats> const copied{context.get_executor(), {}, *initial};
    quorate::node<seats> const from_factory{context.get_executor(), {}, [] { return seats{}; }};
    quorate::threaded_node<seats> const threaded{{}, *initial};
    BOOST_TEST((copied.get_executor() == context.get_executor()));
}

BOOST_AUTO_TEST_CASE(a_snapshot_is_loaded_without_a_machine_on_the_stack) {
    load_own_snapshot(hosted_machine::host_default<seats>());
    load_own_snapshot(hosted_machine::host_default<quorate::sessions<seats>>());
}

BOOST_AUTO_TEST_SUITE_END()
