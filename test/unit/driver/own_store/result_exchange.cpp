// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/driver/detail/own_store/result_exchange.hpp>
#include <set>
#include <stdexcept>
#include <string>
#include <support/seeds.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_machine_result_exchange)

using namespace quorate;
using namespace std::chrono_literals;

namespace {

constexpr std::uint64_t capacity = 128;
using exchange = driver::result_exchange<capacity, 8>;

/// A negative one cannot be encoded.
class number_result {
public:
    explicit number_result(int value = 0) : value_{value} {}
    void encode(writer& out) const {
        if (value_ < 0) throw std::length_error{"too long"};
        out(value_);
    }
    static std::optional<number_result> decode(reader& /*in*/) { return {}; }

private:
    int value_;
};

/// Replicas on a network that may lose, repeat and reorder messages. Every seventh entry is no
/// command. The result of another entry is its index, unless `odd_results` has one.
class replicas {
public:
    struct replica {
        replicas* all = nullptr;
        member_id who;
        start_number start{};
        std::unique_ptr<exchange> running{};
        std::uint64_t applied = 0;
        std::map<std::uint64_t, int> odd_results{};
        std::string report{};
        int reports = 0;
    };

    explicit replicas(std::uint64_t count, std::uint64_t seed = 1) : seed_{seed} {
        for (std::uint64_t id = 1; id <= count; ++id) nodes.push_back({this, {{id}, {1, id}}});
        for (auto& node : nodes) restart(node, 0);
    }

    std::uint64_t below(std::uint64_t bound) { return codecs::splitmix64(seed_) % bound; }
    /// The node continues after the entry `applied`.
    void restart(replica& node, std::uint64_t applied) {
        node.running = std::make_unique<exchange>();
        ++node.start.value;
        node.applied = applied;
        node.report.clear();
        tell_members();
    }
    void tell_members() {
        std::vector<member_id> members;
        members.reserve(nodes.size());
        for (auto const& node : nodes) members.push_back(node.who);
        for (auto& node : nodes)
            if (node.running) node.running->set_members(node.who, members);
    }
    /// One turn.
    static void apply(replica& node, std::uint64_t upto) {
        std::vector<log_index> indexes;
        std::vector<number_result> results;
        while (node.applied < upto) {
            if (++node.applied % 7 == 0) continue;
            auto const odd = node.odd_results.find(node.applied);
            indexes.push_back({node.applied});
            results.emplace_back(odd == node.odd_results.end() ? static_cast<int>(node.applied)
                                                               : odd->second);
        }
        node.running->record<number_result>(
            {indexes, reinterpret_cast<std::byte*>(results.data()), sizeof(number_result)},
            &quorate::codecs::crc32c);
    }
    void apply_all(std::uint64_t upto) {
        for (auto& node : nodes) apply(node, upto);
    }
    /// Polls every 100 ms, as heartbeats would.
    void pass(duration time, bool has_faults = false) {
        for (auto const end = now_ + time; now_ < end; now_ = now_ + 100ms) {
            for (auto& node : nodes) poll(node);
            deliver(has_faults);
        }
    }
    static driver::result_sender sender(replica& node) {
        return {&node, [](void* context, member_id to, bytes_view bytes) {
                    auto const& from = *static_cast<replica*>(context);
                    from.all->in_flight_.push_back(
                        {from.who, from.start, to, {bytes.begin(), bytes.end()}});
                    ++from.all->sent[to.id.value];
                }};
    }

    std::deque<replica> nodes;
    std::map<std::uint64_t, int> sent;  ///< messages, by receiver

private:
    struct packet {
        member_id from;
        start_number start;
        member_id to;
        std::vector<std::byte> bytes;
    };

    void poll(replica& node) {
        if (!node.running) return;
        auto const* const report = node.running->poll(now_, sender(node));
        if (!report) return;
        node.report = report->text;
        ++node.reports;
    }
    void deliver(bool has_faults) {
        while (!in_flight_.empty() && (!has_faults || below(20) != 0)) {
            std::swap(in_flight_[below(in_flight_.size())], in_flight_.back());
            auto const p = in_flight_.back();
            if (!has_faults || below(8) != 0) in_flight_.pop_back();
            if (has_faults && below(4) == 0) continue;
            auto& to = nodes[p.to.id.value - 1];
            if (to.running) to.running->receive(p.from, p.start, p.bytes, sender(to));
        }
    }

    std::uint64_t seed_;
    instant now_{};
    std::vector<packet> in_flight_;
};

boost::test_tools::predicate_result mentions(std::string const& text, std::string const& words) {
    boost::test_tools::predicate_result found{text.find(words) != std::string::npos};
    found.message() << '"' << text << "\" lacks \"" << words << '"';
    return found;
}

/// Such as "{1, 3} and {2}".
std::string sides_text(std::set<std::uint64_t> const& odd, std::uint64_t count) {
    std::string first;
    std::string second;
    for (std::uint64_t id = 1; id <= count; ++id) {
        auto& side = odd.contains(id) == odd.contains(1) ? first : second;
        side += (side.empty() ? "" : ", ") + std::to_string(id);
    }
    return "{" + first + "} and {" + second + "}";
}

template <class Story>
void for_each_seed(Story story) {
    auto const only = test::from_environment("QUORATE_SEED", 0);
    for (std::uint64_t seed = 1; seed <= (only == 0 ? test::stories(150) : 1); ++seed) {
        BOOST_TEST_CONTEXT("QUORATE_SEED=" << (only == 0 ? seed : only)) {
            story(only == 0 ? seed : only);
        }
    }
}

}  // namespace

// (rule: states-are-compared)
BOOST_AUTO_TEST_CASE(equal_results_are_never_reported) {
    for_each_seed([](std::uint64_t seed) {
        replicas r{2 + seed % 4, seed};
        for (auto& node : r.nodes) node.odd_results[1 + r.below(200)] = -1;
        for (int step = 0; step != 80; ++step) {
            auto& node = r.nodes[r.below(r.nodes.size())];
            auto const action = r.below(12);
            if (action == 0) node.running->send_newest(replicas::sender(node));
            if (action <= 1) r.restart(node, r.below(node.applied + 1));
            else if (action == 2) node.applied += r.below(2 * capacity);  // it loads a snapshot
            else replicas::apply(node, node.applied + r.below(60));
            r.pass(100ms, true);
        }
        r.pass(3s);
        for (auto const& node : r.nodes) BOOST_TEST(node.reports == 0, node.report);
    });
}

BOOST_AUTO_TEST_CASE(every_node_names_the_sides_and_the_first_difference) {
    for_each_seed([](std::uint64_t seed) {
        replicas r{2 + seed % 4, seed};
        auto const count = r.nodes.size();
        auto const begin = 7 * r.below(40);  // so that the ring wraps anywhere
        auto const first = begin + 7 * r.below(12) + 1 + r.below(6);
        std::set<std::uint64_t> odd;
        for (auto wanted = 1 + r.below(count - 1); odd.size() != wanted;)
            odd.insert(1 + r.below(count));
        for (auto at = first, end = first + 1 + r.below(10); at != end; ++at)
            for (auto const id : odd) r.nodes[id - 1].odd_results[at] = 0;

        r.apply_all(begin);
        for (int step = 0; step != 40; ++step) {
            auto& node = r.nodes[r.below(count)];
            if (r.below(10) == 0) r.restart(node, begin);
            replicas::apply(node, std::min(node.applied + r.below(40), begin + 100));
            r.pass(100ms, true);
        }
        r.apply_all(begin + 100);
        r.pass(8s);
        auto const expected = "differ between nodes " + sides_text(odd, count) +
                              ", first at log index " + std::to_string(first);
        for (auto const& node : r.nodes) BOOST_TEST(mentions(node.report, expected));
    });
}

BOOST_AUTO_TEST_CASE(a_report_lists_each_division_and_changes_seldom) {
    replicas r{3};
    for (std::uint64_t at = 2; at != 7; ++at) r.nodes[2].odd_results[at] = 0;
    r.nodes[1].odd_results[4] = 1;
    r.nodes[1].odd_results[20] = 1;
    r.apply_all(30);
    r.pass(300ms);
    BOOST_TEST(r.nodes[0].report ==
               "the results of commands differ between nodes {1, 2} and {3}, first at log index 2, "
               "3; between nodes {1} and {2} and {3}, first at log index 4; between nodes {1, 3} "
               "and {2}, first at log index 20; some nodes may lack writes, and any side may be "
               "the right one, so keep the data of all nodes, and see doc/repair.md");
    for (std::uint64_t at = 31; at <= 90; ++at) {
        r.nodes[2].odd_results[at] = 0;
        r.apply_all(at);
        r.pass(100ms);
    }
    r.pass(1min);
    BOOST_TEST(mentions(r.nodes[0].report, "(most recently at 90)"));
    BOOST_TEST(r.nodes[0].reports == 3);
}

BOOST_AUTO_TEST_CASE(a_node_that_stops_leaves_its_checksums_with_one_that_lags) {
    replicas r{2};
    r.nodes[0].odd_results[5] = 0;
    replicas::apply(r.nodes[0], 5);
    r.nodes[0].running->send_newest(replicas::sender(r.nodes[0]));
    r.nodes[0].running.reset();
    r.pass(2s);
    replicas::apply(r.nodes[1], 5);
    r.pass(1s);
    BOOST_TEST(mentions(r.nodes[1].report, "{1} and {2}, first at log index 5;"));
}

BOOST_AUTO_TEST_CASE(a_report_outlasts_one_restart_and_ends_with_its_cause) {
    for (bool const is_replaced : {false, true}) {
        replicas r{3};
        r.nodes[2].odd_results[5] = 0;
        r.apply_all(10);
        r.pass(1s);
        r.restart(r.nodes[0], 10);
        r.pass(1s);
        BOOST_TEST(mentions(r.nodes[0].report, "{1, 2} and {3}"));

        r.nodes[2].odd_results.clear();
        if (is_replaced) r.nodes[2].who.store.low = 33;
        r.restart(r.nodes[2], is_replaced ? 10 : 0);
        r.apply_all(10);
        r.pass(15s);
        for (auto const& node : r.nodes) BOOST_TEST(node.report == "");
    }
}

BOOST_AUTO_TEST_CASE(a_silent_member_delays_a_report_by_a_second_and_a_witness_is_not_asked) {
    replicas r{4};
    r.nodes[2].running.reset();
    r.nodes[3].running.reset();
    r.nodes[3].who.store.high = witness_mark;
    r.tell_members();
    for (std::size_t i = 0; i != 2; ++i) {
        r.nodes[i].odd_results[5] = static_cast<int>(i);
        replicas::apply(r.nodes[i], 10);
    }
    r.pass(1300ms);
    BOOST_TEST(mentions(r.nodes[0].report, "{1} and {2}, first at log index 5;"));
    BOOST_TEST(r.sent[3] < 10);
    BOOST_TEST(r.sent[4] == 0);
}

BOOST_AUTO_TEST_CASE(truncated_and_unknown_messages_are_ignored) {
    replicas r{2};
    r.apply_all(10);
    auto& node = r.nodes[0];
    for (std::size_t size = 0; size != 29; ++size)
        for (int const kind : {0, 2, 3}) {
            std::vector<std::byte> bytes(size);
            if (size != 0) bytes[0] = static_cast<std::byte>(kind);
            node.running->receive(r.nodes[1].who, {1}, bytes, replicas::sender(node));
        }
    BOOST_TEST(r.sent.empty());
    r.pass(2s);
    BOOST_TEST(node.reports == 0);
}

BOOST_AUTO_TEST_SUITE_END()
