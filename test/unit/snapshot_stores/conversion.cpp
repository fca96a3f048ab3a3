// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <fstream>
#include <optional>
#include <quorate/hosting/detail/lazy_files.hpp>
#include <quorate/log_stores/detail/file_stamp.hpp>
#include <quorate/snapshot_stores/detail/range_writer.hpp>
#include <quorate/snapshot_stores/detail/read_all.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
#include <span>
#include <string>
#include <support/directory_contents.hpp>
#include <support/keyed_files.hpp>
#include <support/temporary_directory.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(snapshot_stores_conversion)

using namespace quorate;
using namespace quorate_test;

namespace {

/// Each call of `write`, `sync`, `rename` or `sync_directory` may be the one that fails.
struct failing_files : keyed_files {
    int* calls_left = nullptr;  ///< null: none fails
    bool garbles = false;

    failure step() const {
        return calls_left && (*calls_left)-- == 0 ? failure{errc::store_full, "full"} : failure{};
    }
    failure write(file& f, std::uint64_t at, std::span<bytes_view const> parts) {
        if (auto bad = step()) return bad;
        return garbles && at != 0 ? plain::write(f, at, parts) : keyed_files::write(f, at, parts);
    }
    failure sync(file& f) {
        if (auto bad = step()) return bad;
        return plain::sync(f);
    }
    failure rename(std::string const& from, std::string const& to) {
        if (auto bad = step()) return bad;
        return plain::rename(from, to);
    }
    failure sync_directory(std::string const& path) {
        if (auto bad = step()) return bad;
        return plain::sync_directory(path);
    }
};
using store = snapshot_stores::files<failing_files>;

bool no_link(log_stores::system_files&, char const*, std::string const&) { return false; }
std::optional<log_stores::file_stamp> no_stamp(log_stores::system_files&, std::string const&) {
    return std::nullopt;
}

/// A directory with two snapshots.
struct written : wal_test::temporary_directory {
    explicit written(int key) {
        store s{{path(), {keyed_files::with(key)}}};
        BOOST_REQUIRE(!s.open().second);
        for (std::uint64_t index = 5; index <= 6; ++index) {
            auto const head = testing::make_sample(index, 0, 6).head;
            store::draft d;
            BOOST_REQUIRE(!s.begin(head, d));
            auto const bytes = std::as_bytes(std::span{"secret", 6});
            for (std::uint32_t n = 0; n < 3; ++n)
                BOOST_REQUIRE(!d.write({n, codecs::crc32c(0, bytes), bytes}));
            ids.push_back(s.finish(d).first);
        }
    }
    failure open(failing_files const& files) const { return store{{path(), files}}.open().second; }
    void check_converted() const {
        store s{{path(), {keyed_files::with(4)}}};
        auto const [found, bad] = s.open();
        BOOST_TEST(bad.text == "");
        BOOST_TEST(!found.is_damaged);
        BOOST_REQUIRE(found.whole == ids);
        for (auto const& id : ids) {
            store::source from;
            work_progress unseen;
            BOOST_REQUIRE(!s.pin(id, from));
            BOOST_TEST(!snapshot_stores::read_all(from, unseen));
        }
        BOOST_TEST(contents_of(path()).size() == 2U);
        BOOST_TEST(!has_plain_text(path(), "secret"));
    }
    void damage(snapshot_id const& id, std::streamoff at) const {
        std::fstream file{path() + "/" + snapshot_stores::to_file_name(id),
                          std::ios::in | std::ios::out | std::ios::binary};
        file.seekp(at, at < 0 ? std::ios::end : std::ios::beg).put('?');
    }

    std::vector<snapshot_id> ids;
};

}  // namespace

BOOST_AUTO_TEST_CASE(plain_snapshots_survive_each_failure_of_their_conversion) {
    int failures = 0;
    for (; failures < 100; ++failures) {
        written const d{0};
        BOOST_TEST(has_plain_text(d.path(), "secret"));
        int calls_left = failures;
        bool const has_failed{d.open({keyed_files::with(4), &calls_left})};
        std::ofstream{d.path() + "/converted.snp.tmp"} << "what a crash leaves";
        d.check_converted();
        if (!has_failed) break;
    }
    BOOST_TEST((10 < failures && failures < 100));
}

BOOST_AUTO_TEST_CASE(linked_ranges_are_converted_with_their_snapshot) {
    wal_test::temporary_directory const d;
    auto sample = testing::make_sample(10, 750);
    writer mark;
    mark.bytes(std::as_bytes(std::span{"\xF1QRANGE\x8E", 8}));
    mark.u64(250);
    std::ranges::copy(mark.view(), sample.state.data() + 14);
    using plain = log_stores::system_files;
    snapshot_stores::files<plain> before{{d.path()}};
    before.link_ranges_with(&snapshot_stores::range_writer<plain, &no_link, &no_stamp>::functions);
    BOOST_REQUIRE(!before.open().second);
    snapshot_stores::files<plain>::draft draft;
    BOOST_REQUIRE(!before.receive(sample.head, sample.id().digest, draft));
    BOOST_REQUIRE(!testing::write_chunks(draft, sample, sample.chunks()));
    BOOST_REQUIRE(!before.finish(draft).second);
    BOOST_REQUIRE(contents_of(d.path()).size() == 2U);

    store after{{d.path(), {keyed_files::with(4)}}};
    BOOST_TEST(after.open().second.text == "");
    BOOST_TEST(contents_of(d.path()).size() == 1U);
    store::source from;
    work_progress unseen;
    BOOST_REQUIRE(!after.pin(sample.id(), from));
    BOOST_TEST(!snapshot_stores::read_all(from, unseen));
}

BOOST_AUTO_TEST_CASE(a_copy_that_cannot_be_read_replaces_nothing) {
    written const d{0};
    auto const before = contents_of(d.path());
    BOOST_TEST(d.open({keyed_files::with(4), nullptr, true}).text.starts_with("cannot convert"));
    BOOST_TEST((contents_of(d.path()) == before));
}

BOOST_AUTO_TEST_CASE(a_damaged_plain_snapshot_stays) {
    written const d{0};
    d.damage(d.ids[0], -std::streamoff{snapshot_stores::foot_size} - 1);
    auto const before = contents_of(d.path());
    BOOST_TEST(d.open({keyed_files::with(4)}).text.find("chunk 2 is damaged") != std::string::npos);
    BOOST_TEST((contents_of(d.path()) == before));
}

BOOST_AUTO_TEST_CASE(another_key_is_not_taken_for_damage) {
    written const d{2};
    auto const before = contents_of(d.path());
    BOOST_TEST((d.open({keyed_files::with(4)}).code == errc::store_foreign));
    store::options o{d.path(), {keyed_files::with(4)}, failing_files{keyed_files::with(3)}};
    BOOST_TEST((store{o}.open().second.code == errc::store_foreign));
    BOOST_TEST((contents_of(d.path()) == before));

    o.former_files = failing_files{keyed_files::with(2)};
    BOOST_TEST(!store{o}.open().second);
    d.check_converted();
}

BOOST_AUTO_TEST_CASE(for_a_host_what_its_policy_cannot_read_is_damage) {
    written const d{2};
    auto const [found, bad] =
        snapshot_stores::lazy_files<failing_files>{{d.path(), {keyed_files::with(4)}}}.open();
    BOOST_TEST((!bad && found.is_damaged && found.whole.empty()), bad.text);
}

BOOST_AUTO_TEST_CASE(damage_is_reported_as_such_if_the_key_reads_another_snapshot) {
    written const d{4};
    d.damage(d.ids[1], 0);
    auto const [found, bad] = store{{d.path(), {keyed_files::with(4)}}}.open();
    BOOST_TEST(!bad);
    BOOST_TEST(found.is_damaged);
    BOOST_TEST(found.whole.size() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()
