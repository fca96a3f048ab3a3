// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <map>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/machines/session_table.hpp>
#include <quorate/shared_bytes.hpp>
#include <string>
#include <vector>

// What sessions do is tested in sessions.cpp.
BOOST_AUTO_TEST_SUITE(machines_session_table)

using namespace quorate;

namespace {

using table = machines::session_table<std::string>;
using bytes = std::vector<std::byte>;

using form = machines::table_form;

bytes saved(table const& t, form f = form::plain) {
    writer out;
    t.save(out, f);
    return {out.view().begin(), out.view().end()};
}

/// A client that does anything, also what it must not do.
struct load {
    table sessions;
    std::vector<session_id> ids{{}};
    std::uint64_t random = 7;
    std::int64_t time = 0;
    bool has_window = false;

    std::uint64_t draw(std::uint64_t below) { return codecs::splitmix64(random) % below; }
    void step() {
        time += static_cast<std::int64_t>(draw(20'000));
        session_id given;
        if (draw(100) == 0) sessions.limit(static_cast<std::uint32_t>(draw(20)));
        session_owner const owner{has_window ? draw(2) : 0};
        if (draw(4) == 0 && sessions.open({1, 1}, time, given, owner) == session_outcome::opened)
            ids.push_back(given);
        auto const v = sessions.take(ids[draw(ids.size())], draw(5), draw(3), time);
        if (v.runs) *v.answer = std::string(draw(10), 'x');
        if (!has_window) return;
        if (draw(20) == 0) sessions.close(ids.back(), owner);
        for (std::uint64_t number = 1, count = draw(6); number <= count; ++number) {
            auto const keep = static_cast<std::uint32_t>(draw(8));
            auto const w = sessions.take(ids.back(), number, draw(3), time, keep, owner);
            if (w.runs) *w.answer = std::string(draw(10), 'y');
        }
    }
};

}  // namespace

BOOST_AUTO_TEST_CASE(a_database_that_gets_the_changes_has_the_table) {
    load l;
    std::map<std::uint32_t, bytes> database;
    auto const put = [&](std::uint32_t place, bytes_view part) {
        database[place] = {part.begin(), part.end()};
    };
    for (int i = 0; i < 3000; ++i) {
        l.step();
        if (i == 1500) {
            database.clear();
            l.sessions.change_all();
        }
        if (l.draw(10) != 0) continue;
        l.sessions.save_changes(put);
        writer all;
        for (auto const& [place, part] : database) {
            all.bytes(part);
            if (place == 0) all.u32(static_cast<std::uint32_t>(database.size() - 1));
        }
        table found;
        reader in{all.view()};
        found.load(in);
        BOOST_REQUIRE(in.done());
        BOOST_REQUIRE(saved(found) == saved(l.sessions));
    }
    BOOST_TEST(database.size() > 10U);
}

// (rule: sessions-are-state)
BOOST_AUTO_TEST_CASE(a_table_from_its_records_goes_on_like_the_original) {
    load l{.sessions = {}, .has_window = true};
    auto restarted = l;
    std::map<std::uint32_t, bytes> database;
    auto const put = [&](std::uint32_t key, bytes_view record) {
        database[key] = {record.begin(), record.end()};
    };
    for (int i = 0; i < 3000; ++i) {
        l.step();
        restarted.step();
        if (i % 7 != 0) continue;
        restarted.sessions.save_changes(put, form::windowed);
        writer all;
        for (auto const& record : database) all.bytes(record.second);
        reader in{all.view()};
        if (i % 3 == 0) {
            restarted.sessions.load(in);
            BOOST_REQUIRE(in.done());
        }
        auto const expected = saved(l.sessions, form::windowed);
        BOOST_REQUIRE(bytes(all.view().begin(), all.view().end()) == expected);
        BOOST_REQUIRE(saved(restarted.sessions, form::windowed) == expected);
    }
}

BOOST_AUTO_TEST_CASE(there_are_never_more_than_the_bound) {
    table t;
    t.limit(100);
    session_id given;
    for (std::int64_t i = 0; i < 1000; ++i) {
        BOOST_TEST((t.open({1, 1}, i * 1000, given) == session_outcome::opened));
        BOOST_TEST(t.in_use() <= 100U);
    }
    t.limit(3);
    BOOST_TEST(t.in_use() == 100U);
    BOOST_TEST((t.open({1, 1}, 1'100'000, given) == session_outcome::opened));
    BOOST_TEST(t.in_use() == 3U);
    BOOST_TEST((t.take(given, 1, 1, 1).outcome == session_outcome::executed));
}

BOOST_AUTO_TEST_CASE(damaged_bytes_give_an_empty_table_or_a_sound_one) {
    load l{.sessions = {}, .has_window = true};
    for (int i = 0; i < 1000; ++i) l.step();
    bytes const whole[] = {saved(l.sessions), saved(l.sessions, form::windowed)};
    for (int i = 0; i < 4000; ++i) {
        auto altered = whole[i % 2];
        for (auto n = 1 + l.draw(3); n != 0; --n)
            altered[l.draw(altered.size())] = static_cast<std::byte>(l.draw(256));
        if (l.draw(3) == 0) altered.resize(l.draw(altered.size()));
        table t;
        reader in{altered};
        t.load(in);
        if (!in.ok()) BOOST_TEST(t.in_use() == 0U);
        for (std::uint64_t k = 0; k < 40; ++k)
            t.take(l.ids[l.ids.size() - 1 - k / 8], k % 8, 1, 0, 3, {1});
        session_id given;
        for (std::int64_t k = 0; k < 30; ++k) {
            t.open({1, 1}, k * 100'000, given);
            t.take(given, 1, 1, k);
        }
    }
}

BOOST_AUTO_TEST_SUITE_END()
