// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <iostream>
#include <optional>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/snapshot_stores/detail/file_format.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/detail/crash_script.hpp>
#include <quorate/testing/detail/log_facts.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <quorate/work_progress.hpp>
#include <span>
#include <string>
#include <string_view>
#include <support/seeds.hpp>
#include <support/whole_node.hpp>
#include <tuple>
#include <utility>
#include <vector>
#include "damaged_log.hpp"

BOOST_AUTO_TEST_SUITE(crash_damage)

using namespace quorate;
using namespace quorate::testing;

namespace {

struct dice {
    std::uint64_t state;
    std::size_t below(std::size_t n) { return codecs::splitmix64(state) % n; }
    std::size_t between(std::size_t least, std::size_t most) {
        return least + below(most - least + 1);
    }
};

/// In its segments an entry, its mark and a page between them have room.
log_stores::wal<crash_files> make_log(crash_disk& disk) {
    return log_stores::wal<crash_files>{
        {.directory = "d", .segment_bytes = 16384, .files = crash_files{disk}}};
}

enum class ending : std::uint8_t { closed, idle, crashed };

/// A log of several segments. What its last syncs promised is known.
struct written_log {
    crash_disk disk;
    crash_history history;
    /// So many records were staged before the first batch that has any, and when each was written.
    std::vector<std::size_t> synced{0};
};

/// Writes, cuts and compacts at random.
std::vector<crash_step> draw_script(dice& d) {
    std::vector<crash_step> script{crash_steps::bind, crash_steps::ballot(1), crash_steps::sync};
    std::uint64_t base = 0;
    std::uint64_t last = 0;
    std::uint64_t term = 1;
    for (auto syncs = d.between(4, 24); syncs != 0; --syncs) {
        auto const pick = d.below(16);
        if (pick == 0) script.push_back(crash_steps::reopen);
        if (pick == 1) script.push_back(crash_steps::sync);  // of an idle log
        if (pick == 2 && base < last) {
            last = d.between(base, last - 1);
            script.push_back(crash_steps::truncate(last));
        }
        if (pick == 3 && std::max<std::uint64_t>(base, 1) < last) {
            base = d.between(std::max<std::uint64_t>(base, 1) + 1, last);
            script.push_back(crash_steps::compact(base));
        }
        if (pick < 8) script.push_back(crash_steps::ballot(++term));
        if (pick != 4) {
            auto const count = static_cast<std::uint32_t>(d.between(1, 4));
            script.push_back(crash_steps::append(term, count, d.below(1800)));
            last += count;
        }
        script.push_back(crash_steps::sync);
    }
    return script;
}

/// False if the disk died before the end of the script.
bool play_on(crash_disk& disk, std::span<crash_step const> script, crash_history& h) {
    auto make = [&] { return make_log(disk); };
    auto const alive = [&] { return !disk.dead; };
    return play(make, alive, script, h);
}

/// Power fails in a sync behind the script. Of that, anything may have come to the disk.
void crash_in_next_sync(written_log& log, std::vector<crash_step> script, dice& d) {
    crash_disk disk;
    disk.crash_at = log.disk.changes + d.below(3);
    script.push_back(crash_steps::append(99, 2, d.below(1800)));
    script.push_back(crash_steps::sync);
    log.history = {};
    bool const ended = play_on(disk, script, log.history);
    disk.lose_power([&](std::size_t) { return d.below(2) == 0; });
    log.disk = disk.clone();
    auto s = make_log(disk);
    auto const [r, f] = s.open(crash_request);
    BOOST_REQUIRE(!f);
    auto const& states = log.history.states;
    if (ended || r.last == states.back().last()) log.synced.push_back(states.size() - 1);
}

written_log write_log(dice& d, ending how) {
    written_log log;
    auto& disk = log.disk;
    auto script = draw_script(d);
    if (how == ending::idle) script.push_back(crash_steps::sync);
    BOOST_REQUIRE(play_on(disk, script, log.history));
    std::size_t records = 0;
    for (auto const& step : script) {
        if (step.what != crash_step::kind::sync) {
            records += step.what != crash_step::kind::reopen;
        } else if (log.synced.back() != records) {
            log.synced.push_back(records);
        }
    }
    disk.kill();
    if (how == ending::closed) {
        auto s = make_log(disk);
        BOOST_REQUIRE(!s.open(crash_request).second);
        s.close();
    }
    if (how == ending::crashed) crash_in_next_sync(log, std::move(script), d);
    return log;
}

enum class damage : std::uint8_t { flip, zero_page, hole, insert, remove, cut };
constexpr std::size_t harms = 6;
constexpr std::array<std::string_view, harms> names{
    "one bit flipped",           "one page zeroed",          "up to 3000 bytes zeroed",
    "up to 3000 bytes inserted", "up to 3000 bytes removed", "the end cut off"};

void harm(std::vector<std::byte>& file, damage what, dice& d) {
    auto const at = d.below(file.size());
    auto const from = file.begin() + std::ptrdiff_t(at);
    auto const size = std::min(file.size() - at, d.between(1, 3000));
    auto const to = from + std::ptrdiff_t(size);
    switch (what) {
        case damage::flip: *from ^= std::byte{1} << d.below(8); return;
        case damage::zero_page: {
            auto const page = at / 4096 * 4096;
            std::fill(file.begin() + std::ptrdiff_t(page),
                      file.begin() + std::ptrdiff_t(std::min(page + 4096, file.size())),
                      std::byte{});
            return;
        }
        case damage::hole: std::fill(from, to, std::byte{}); return;
        case damage::cut: file.resize(at); return;
        case damage::insert: {
            std::vector<std::byte> more(size);
            for (auto& b : more) b = static_cast<std::byte>(d.below(256));
            file.insert(from, more.begin(), more.end());
            return;
        }
        default: file.erase(from, to); return;
    }
}

/// The same disk, but this file has these bytes.
crash_disk with(crash_disk const& disk, std::string const& path, bytes_view bytes) {
    auto copy = disk.clone();
    static_cast<void>(copy.remove(path));
    copy.open_or_create(path)->write(0, bytes);
    return copy;
}

struct outcomes {
    std::size_t whole = 0;
    std::size_t refused = 0;
    std::size_t shorter = 0;  ///< the damage took all that could show that something is missing
};

/// Opens the damaged log, and compares what it does with what it should do. Gives the log if it was
/// opened.
std::optional<recovered_log> judge(written_log const& log, crash_disk& disk,
                                   test::forecast const& expected, std::string where,
                                   outcomes& counted) {
    auto s = make_log(disk);
    auto [r, f] = s.open(crash_request);
    where += ": " + f.text;
    if (f) {
        // If the segments before this one have gone, what says so may be cut, too.
        BOOST_TEST((expected.what != test::fate::whole), where);
        BOOST_TEST((f.code == errc::store_corrupt || f.code == errc::store_version), where);
        BOOST_TEST(f.text.starts_with("d/"), where);
        ++counted.refused;
        return {};
    }
    BOOST_TEST((expected.what != test::fate::refused), where << "a silent loss");
    failure error;
    auto const left = log.synced[log.synced.size() - 1 - expected.lost];
    BOOST_TEST((facts_of(s, r, error) == log.history.states[left]), where << error.text);
    ++(expected.lost != 0 ? counted.shorter : counted.whole);
    return std::move(r);
}

/// The directory of a node that was stopped: a log that was cut to the older of two snapshots.
struct whole_directory {
    written_log log;
    snapshot_sample older = make_sample(4, 150);
    snapshot_sample newer = make_sample(7, 250);
    std::vector<test::known_segment> segments;

    whole_directory() {
        constexpr crash_step script[] = {crash_steps::bind,
                                         crash_steps::ballot(1),
                                         crash_steps::append(1, 5, 1200),
                                         crash_steps::sync,
                                         crash_steps::append(1, 3, 600),
                                         crash_steps::ballot(2),
                                         crash_steps::sync,
                                         crash_steps::compact(4),
                                         crash_steps::append(2, 2, 20),
                                         crash_steps::sync,
                                         crash_steps::sync};
        BOOST_REQUIRE(play_on(log.disk, script, log.history));
        log.synced = {0, 3, 5, 7};
        log.disk.kill();
        quorate_test::node_parts::snapshot_store snapshots{{"d/snapshots", crash_files{log.disk}}};
        BOOST_REQUIRE(!snapshots.open().second);
        BOOST_REQUIRE(!save_sample(snapshots, older).second);
        BOOST_REQUIRE(!save_sample(snapshots, newer).second);
        segments = test::segments_of(log.disk);
    }
    static std::string path_of(snapshot_sample const& s) {
        return "d/snapshots/" + snapshot_stores::to_file_name(s.id());
    }
};

/// Starts a node on the directory, in which these files were damaged, as far as it reads its disk.
class node_start {
public:
    node_start(whole_directory const& d, outcomes& counted) : d_{d}, counted_{counted} {}

    void damage(std::string const& path, bytes_view now, std::string const& where) {
        auto disk = with(d_.log.disk, path, now);
        auto const k = std::ranges::find(d_.segments, path, &test::known_segment::path);
        bool const of_log = k != d_.segments.end();
        auto const expected =
            of_log
                ? test::foresee(d_.segments, static_cast<std::size_t>(k - d_.segments.begin()), now)
                : test::forecast{};
        auto found = judge(d_.log, disk, expected, where, counted_);
        if (!found) return;
        bool const harmed = !of_log && !std::ranges::equal(now, d_.log.disk.bytes(path));
        bool const uses_older = found->last < d_.newer.head.base.at.index ||
                                (harmed && path == whole_directory::path_of(d_.newer));
        auto const& used = uses_older ? d_.older : d_.newer;
        auto const f = restore(disk, *found);
        BOOST_TEST(!f, where << ": " << f.text);
        BOOST_TEST((loaded_ == used.id()), where);
        BOOST_TEST((quorate_test::bytes_machine::loaded == used.state), where);
        if (harmed && uses_older)
            BOOST_TEST(found->note.find(path) != std::string::npos, where << ": " << found->note);
        older_used += uses_older;
    }
    /// Loads the machine, as a node does before it goes on.
    failure restore(crash_disk& disk, recovered_log& log) {
        driver::snapshot_shelf<quorate_test::node_parts> shelf{{"d/snapshots", crash_files{disk}}};
        auto machine = driver::hosted_machine::host(quorate_test::bytes_machine{});
        work_progress unseen;
        auto f = shelf.restore(log, machine, unseen);
        loaded_ = shelf.restored().newest;
        return f;
    }
    std::size_t older_used = 0;

private:
    whole_directory const& d_;
    outcomes& counted_;
    snapshot_id loaded_;
};

}  // namespace

// Z83. doc/contributing/formats/wal.md has the table.
// (rule: damage-is-no-torn-tail)
BOOST_AUTO_TEST_CASE(a_damaged_log_is_refused_unless_nothing_could_show_the_damage) {
    auto const seed = test::from_environment("QUORATE_SEED", 83);
    outcomes table[harms][2]{};
    dice d{seed};
    for (std::size_t n = 0; n < test::stories(600); ++n) {
        auto const how = static_cast<ending>(n % 3);
        auto const log = write_log(d, how);
        auto const segments = test::segments_of(log.disk);
        for (std::size_t i = 0; i < 2 * harms; ++i) {
            auto const what = i / 2;
            auto const k = d.below(2) == 0 ? segments.size() - 1 : d.below(segments.size());
            auto bytes = segments[k].bytes;
            harm(bytes, static_cast<damage>(what), d);
            auto disk = with(log.disk, segments[k].path, bytes);
            judge(log, disk, test::foresee(segments, k, bytes),
                  "log " + std::to_string(n) + " of seed " + std::to_string(seed) + ", " +
                      std::string{names[what]} + ", " + segments[k].path,
                  table[what][how == ending::crashed]);
        }
    }
    std::cout << "damaged logs, seed " << seed << ": whole, refused, shorter; after a crash\n";
    for (std::size_t what = 0; what < harms; ++what) {
        std::cout << "| " << names[what];
        for (auto const& c : table[what])
            std::cout << " | " << c.whole << " | " << c.refused << " | " << c.shorter;
        std::cout << " |\n";
    }
    // A log that was closed or idle has a mark, on another page than what it vouches for.
    for (auto what : {damage::flip, damage::zero_page, damage::insert})
        BOOST_TEST(table[static_cast<std::size_t>(what)][0].shorter == 0U);
}

BOOST_AUTO_TEST_CASE(each_byte_of_the_directory_of_a_node_may_be_damaged) {
    whole_directory const d;
    outcomes harmed;
    outcomes shortened;  // the file, and perhaps the log
    node_start node{d, harmed};
    node_start cut{d, shortened};
    for (auto const& path : d.log.disk.paths()) {
        auto const& whole = d.log.disk.bytes(path);
        auto now = whole;
        for (std::size_t at = 0; at < whole.size(); at += test::stride) {
            auto const where = path + ", byte " + std::to_string(at);
            now[at] ^= std::byte{1} << (at % 8);
            node.damage(path, now, where + " is wrong");
            now[at] = whole[at];
            cut.damage(path, bytes_view{whole}.first(at), where + " and all behind it are gone");
            if (at % 512 != 0) continue;
            for (std::size_t const size : {512U, 4096U}) {
                if (at % size != 0) continue;
                auto const from = now.begin() + std::ptrdiff_t(at);
                std::fill_n(from, std::min(size, whole.size() - at), std::byte{});
                node.damage(path, now, where + " and those behind it are zero");
                now = whole;
            }
        }
    }
    for (auto const& [what, c, n] : {std::tuple{"damaged", harmed, node.older_used},
                                     std::tuple{"cut", shortened, cut.older_used}})
        std::cout << "directories with a " << what << " file: " << c.whole << " whole, "
                  << c.refused << " refused, " << c.shorter << " shorter; " << n
                  << " began with the older snapshot\n";
    BOOST_TEST(harmed.shorter == 0U);
    BOOST_TEST(node.older_used > 250U / test::stride);
}

BOOST_AUTO_TEST_CASE(a_node_whose_snapshots_are_all_damaged_is_refused_by_name) {
    whole_directory const d;
    outcomes counted;
    node_start node{d, counted};
    auto const paths = {whole_directory::path_of(d.older), whole_directory::path_of(d.newer)};
    for (std::size_t at = 0; at < d.log.disk.bytes(*paths.begin()).size(); ++at) {
        auto disk = d.log.disk.clone();
        for (auto const& path : paths) disk.find(path)->damage(at);
        auto s = make_log(disk);
        auto [log, bad] = s.open(crash_request);
        BOOST_REQUIRE(!bad);
        auto const f = node.restore(disk, log);
        BOOST_TEST((f.code == errc::store_corrupt), f.text);
        for (auto const& path : paths) BOOST_TEST(f.text.find(path) != std::string::npos, f.text);
    }
}

BOOST_AUTO_TEST_SUITE_END()
