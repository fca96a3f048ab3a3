// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/driver/detail/snapshots/snapshot_receiver.hpp>
#include <quorate/message.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <quorate/transport.hpp>
#include <support/snapshot_policies.hpp>
#include <support/whole_node.hpp>
#include <utility>
#include <variant>
#include <vector>

BOOST_AUTO_TEST_SUITE(driver_snapshots_snapshot_receiver)

using namespace quorate;
using testing::make_sample;
using testing::snapshot_sample;

namespace {

/// What a receiver asks of the core and of the network.
struct surroundings {
    member_id self() const { return {{1}, {1, 1}}; }
    term current_term() const { return {7}; }
    start_number start() const { return {3}; }
    void send(parcel p) {
        asked.push_back(std::get<messages::chunk_request>(p.message.body).number);
    }
    std::vector<std::uint32_t> asked;
};

/// A receiver that fetches a snapshot from node 2.
template <class Policies>
struct receiver_scene {
    static constexpr member_id sender{{2}, {2, 2}};

    template <class Machine>
    receiver_scene(snapshot_sample s, typename Policies::snapshot_store::options options, Machine m)
        : sample{std::move(s)},
          shelf{std::move(options)},
          machine{driver::hosted_machine::host(std::move(m))} {}

    void fetch() { receiver.fetch({sender, sample.id()}); }
    /// Does all jobs that are due, until one fails.
    failure do_jobs() {
        while (receiver.begin({})) {
            receiver.run(machine);
            if (auto bad = receiver.end()) return bad;
        }
        return {};
    }
    /// Does all jobs that are due, and asks for more. Gives what was asked for.
    std::vector<std::uint32_t> work() {
        BOOST_TEST(do_jobs().text == "");
        around.asked.clear();
        receiver.ask(around, around, {});
        return around.asked;
    }
    parcel answer(std::uint32_t number) const {
        writer body;
        if (number == sample.chunks()) sample.head.encode(body);
        else body.bytes(sample.chunk(number).bytes);
        messages::chunk_reply const reply{sample.id(), number, codecs::crc32c(0, body.view()),
                                          errc::ok};
        return {{sender, around.self(), around.current_term(), around.start(), reply},
                {},
                shared_bytes::copy_of(body.view())};
    }
    void take(parcel p) { receiver.take(std::move(p), around.start(), {}, {}); }

    snapshot_sample sample;
    driver::snapshot_shelf<Policies> shelf;
    driver::hosted_machine machine;
    driver::snapshot_receiver<Policies> receiver{shelf};
    surroundings around;
};

snapshot_sample of_ten_numbers() {
    auto sample = make_sample(20, 80, 8);
    sample.head.version = 0;
    return sample;
}
/// One number in each chunk.
struct transfer_scene : quorate_test::refusing_snapshots,
                        receiver_scene<quorate_test::snapshot_policies> {
    transfer_scene() : receiver_scene{of_ten_numbers(), {this}, quorate_test::counting_machine{}} {
        fetch();
        work();
    }
};

/// The snapshot goes to a disk that can be damaged.
struct disk_scene : testing::crash_disk, receiver_scene<quorate_test::node_parts> {
    disk_scene()
        : receiver_scene{make_sample(10, 250),
                         {"d", testing::crash_files{*this}},
                         quorate_test::bytes_machine{}} {}
    /// Until it is loaded, or a job fails.
    failure receive() {
        for (fetch(); !receiver.loaded();) {
            if (auto bad = do_jobs()) return bad;
            for (auto const number : work()) {
                if (number != sample.chunks()) ++chunks_sent;
                take(answer(number));
            }
        }
        return {};
    }
    std::size_t chunks_sent = 0;
};

using numbers = std::vector<std::uint32_t>;

}  // namespace

BOOST_FIXTURE_TEST_CASE(it_asks_a_few_chunks_ahead_and_loads_what_is_whole, transfer_scene) {
    take(answer(10));
    BOOST_TEST((work() == numbers{0, 1, 2, 3}));
    for (std::uint32_t n = 0; n < 10; ++n) {
        BOOST_TEST(!receiver.loaded());
        take(answer(n));
        BOOST_TEST((work() == (n < 6 ? numbers{n + 4} : numbers{})));
    }
    BOOST_REQUIRE(receiver.loaded());
    BOOST_TEST(quorate_test::counting_machine::loaded == 10);
    BOOST_TEST(receiver.done() == 160U);
    BOOST_TEST((list() == std::vector{sample.id()}));
}

// (rule: answer-names-its-request)
BOOST_FIXTURE_TEST_CASE(an_answer_that_belongs_to_another_transfer_is_dropped, transfer_scene) {
    take(answer(10));
    work();
    auto other_snapshot = answer(0);
    std::get<messages::chunk_reply>(other_snapshot.message.body).snapshot.at.index = {21};
    auto other_sender = answer(0);
    other_sender.message.from.id = {3};
    auto earlier_run = answer(0);
    earlier_run.message.start = {2};
    for (auto* const p : {&other_snapshot, &other_sender, &earlier_run}) {
        take(std::move(*p));
        BOOST_TEST((work() == numbers{}));
        BOOST_TEST(receiver.done() == 0U);
    }
    take(answer(0));
    BOOST_TEST((work() == numbers{4}));
    BOOST_TEST(receiver.done() == 8U);
}

BOOST_FIXTURE_TEST_CASE(answers_that_overtake_others_are_not_asked_for_again, transfer_scene) {
    take(answer(10));
    work();
    take(answer(2));
    take(answer(1));
    BOOST_TEST((work() == numbers{}));
    take(answer(0));
    BOOST_TEST((work() == numbers{4, 5, 6}));
    BOOST_TEST(receiver.done() == 24U);
}

BOOST_FIXTURE_TEST_CASE(a_chunk_that_was_damaged_on_its_way_comes_again, transfer_scene) {
    take(answer(10));
    work();
    take(answer(0));
    work();
    auto damaged = answer(1);
    std::get<messages::chunk_reply>(damaged.message.body).checksum ^= 1U;
    take(std::move(damaged));
    take(answer(2));
    BOOST_TEST((work() == numbers{1, 2, 3, 4}));
    BOOST_TEST(receiver.done() == 8U);
}

// (rule: refusal-needs-progress)
BOOST_FIXTURE_TEST_CASE(a_chunk_that_is_damaged_twice_ends_the_transfer, transfer_scene) {
    take(answer(10));
    work();
    auto damaged = answer(0);
    std::get<messages::chunk_reply>(damaged.message.body).checksum ^= 1U;
    take(damaged);
    BOOST_TEST((work() == numbers{0, 1, 2, 3}));
    take(damaged);
    BOOST_TEST((do_jobs().code == errc::store_corrupt));
    BOOST_TEST((work() == numbers{}));
    BOOST_TEST(!receiver.wanted());
}

// Otherwise the core would see no progress while it loads.
BOOST_FIXTURE_TEST_CASE(each_transfer_counts_from_zero, transfer_scene) {
    auto const receive = [&] {
        take(answer(10));
        work();
        for (std::uint32_t n = 0; n < 10; ++n) take(answer(n)), work();
        BOOST_REQUIRE(receiver.loaded());
        BOOST_TEST(receiver.done() == 160U);
        receiver.settled();
        work();
    };
    receive();
    sample = make_sample(30, 80, 8);
    sample.head.version = 0;
    fetch();
    work();
    BOOST_TEST(receiver.done() == 0U);
    receive();
}

// An older program may run here for a while, and the next one can load it.
BOOST_FIXTURE_TEST_CASE(a_snapshot_that_this_machine_cannot_load_stays, transfer_scene) {
    sample.head.version = 9;
    take(answer(10));
    work();
    for (std::uint32_t n = 0; n < 9; ++n) take(answer(n)), work();
    take(answer(9));
    BOOST_TEST((do_jobs().code == errc::store_version));
    BOOST_TEST((list() == std::vector{sample.id()}));
}

BOOST_FIXTURE_TEST_CASE(on_a_full_disk_a_part_goes_that_nobody_asks_for_any_more, transfer_scene) {
    take(answer(10));
    work();
    take(answer(0));
    receiver.make_room();
    work();
    BOOST_TEST(open().first.parts.size() == 1U);  // it is still being received
    auto gone = answer(1);
    std::get<messages::chunk_reply>(gone.message.body).error = errc::store_not_found;
    take(std::move(gone));
    work();
    BOOST_TEST(open().first.parts.size() == 0U);
}

// The process may have died between the last byte and the installation. Then the snapshot is there.
BOOST_FIXTURE_TEST_CASE(a_snapshot_that_is_here_comes_again_only_if_it_is_damaged, disk_scene) {
    BOOST_TEST(!shelf.use([&](auto& store) {
        BOOST_TEST(!store.open().second);
        return save_sample(store, sample).second;
    }));
    BOOST_TEST(!receive());
    BOOST_TEST(chunks_sent == 0U);
    receiver.settled();
    work();

    find("d/" + snapshot_stores::to_file_name(sample.id()))->damage(200);
    auto const bad = receive();
    BOOST_TEST((bad.code == errc::store_corrupt), bad.text);
    work();
    BOOST_TEST(!receive());
    BOOST_TEST(chunks_sent == sample.chunks());
    BOOST_TEST((quorate_test::bytes_machine::loaded == sample.state));
}

// (rule: copies-reserve-their-bytes)
BOOST_FIXTURE_TEST_CASE(making_room_removes_a_snapshot_that_was_never_installed, disk_scene) {
    BOOST_REQUIRE(!shelf.use([](auto& s) { return s.open().second; }));
    BOOST_REQUIRE(!receive());
    receiver.settled();
    for (std::uint64_t const log_end : {10U, 9U}) {
        receiver.make_room();
        while (receiver.begin({}, log_index{log_end})) {
            receiver.run(machine);
            BOOST_REQUIRE(!receiver.end());
        }
        BOOST_TEST(shelf.use([](auto& s) { return s.list().empty(); }) == (log_end == 9));
    }
}

BOOST_AUTO_TEST_SUITE_END()
