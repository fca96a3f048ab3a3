// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A running service gets a clock in a rolling upgrade (rule: time-begins-at-0).
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <optional>
#include <quorate/deadlines.hpp>
#include <quorate/node.hpp>
#include <set>
#include <utility>
#include <variant>
#include "mixed_cluster.hpp"
#include "node_cluster.hpp"

BOOST_AUTO_TEST_SUITE(node_time_upgrade)

using namespace quorate_test;
using quorate::cluster_time;

namespace {

/// Returns the time in seconds.
struct put {
    std::uint32_t key = 0;
};
std::int64_t seconds_at(quorate::context const& at) { return at.now.time_since_epoch() / 1s; }

struct untimed_keys {
    using command = std::variant<put>;
    std::int64_t apply(put p, quorate::context const& at) {
        keys.insert(p.key);
        return seconds_at(at);
    }
    std::set<std::uint32_t> keys;
};
struct timed_keys {
    using command = std::variant<put, quorate::with_time>;
    std::int64_t apply(put p, quorate::context const& at) {
        keys.insert(p.key);
        return seconds_at(at);
    }
    std::set<std::uint32_t> keys;
};
/// It sets deadlines whatever the cluster's release is.
struct expiring_keys {
    using command = std::variant<put, quorate::release<2>, quorate::with_time>;
    std::int64_t apply(put p, quorate::context const& at) {
        keys.insert(p.key);
        expiry->set(p.key, at.now + 5s);
        return seconds_at(at);
    }
    std::optional<cluster_time> next_deadline() const { return expiry->earliest(); }
    void on_deadline(quorate::context const& at) {
        for (auto const key : expiry->take_due(at.now)) keys.erase(key);
    }
    std::set<std::uint32_t> keys;
    quorate::since<2, quorate::deadlines<std::uint32_t>> expiry{};
};

template <class New>
struct upgraded_keys : mixed_cluster<untimed_keys, New> {
    /// Ends with the keys 1 to 5, of which the last two were written after the upgrade, 3 s apart.
    upgraded_keys() {
        for (auto const id : all_ids) {
            this->update(id);
            BOOST_TEST(write(static_cast<std::uint32_t>(id), id) == 0);
        }
        auto const before = last_index();
        BOOST_TEST(write(3) == 0);
        this->pass(6s);
        BOOST_TEST(last_index() == before + 1);
        restart_from_snapshots();
        this->roll_back(3);
        this->update(3);
        write(3);

        this->upgrade(std::variant_size_v<typename New::command>);
        BOOST_TEST(write(4) == 0);
        this->pass(3s);
        BOOST_TEST(write(5) == 3);
    }

    std::int64_t write(std::uint32_t key, std::uint64_t id = 1) {
        return mixed_cluster<untimed_keys, New>::write(this->at(id), put{key});
    }
    std::uint64_t last_index() { return this->status(this->leader()).last_index.value; }
    void restart_from_snapshots() {
        this->catch_up();
        for (auto const id : all_ids) this->take_snapshot(this->at(id));
        for (auto const id : all_ids) this->update(id);
    }
    std::set<std::uint32_t> keys_at(std::uint64_t id) {
        outcome_of_call<std::set<std::uint32_t>> read;
        this->at(id).async_read([](New const& m) { return m.keys; }, read.handler());
        return this->await(read).value;
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(nothing_is_stamped_and_old_programs_read_snapshots_until_the_upgrade) {
    upgraded_keys<timed_keys> c;
    c.restart_from_snapshots();
    BOOST_TEST(3 <= c.write(6));
    BOOST_TEST(c.keys_at(2).size() == 6U);
}

BOOST_AUTO_TEST_CASE(deadlines_in_a_new_field_count_from_the_upgrade) {
    upgraded_keys<expiring_keys> c;
    c.pass(2s);
    for (auto const id : all_ids)
        BOOST_CHECK(c.keys_at(id) == (std::set<std::uint32_t>{1, 2, 3, 5}));
    c.restart_from_snapshots();
    c.pass(3s);
    for (auto const id : all_ids) BOOST_CHECK(c.keys_at(id) == (std::set<std::uint32_t>{1, 2, 3}));
}

BOOST_AUTO_TEST_SUITE_END()
