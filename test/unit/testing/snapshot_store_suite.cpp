// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <array>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/snapshot_stores/memory.hpp>
#include <quorate/testing/snapshot_store_suite.hpp>
#include <string>
#include <utility>
#include <vector>
#include "findings.hpp"

BOOST_AUTO_TEST_SUITE(testing_snapshot_store_suite)

using namespace quorate;

namespace {

enum class wrong {
    nothing,
    lists_oldest_last,
    lists_drafts,
    forgets_at_opening,
    takes_any_number,
    takes_damage,
    keeps_no_part,
    trusts_the_sender,
    trusts_sizes,
    ignores_the_head,  // of a part that it goes on with
    removes_pinned,
    removes_nothing,
    gives_empty_chunks,  // behind the last one
    forgets_the_index,
    sorts_as_text,
    never_resumes,
    finishes_short_transfers,
    abandon_keeps_part,
    loses_payload_bytes,
    loses_state_types,
    loses_a_configuration,
    limits_chunk_size,
    has_one_draft,
    names_by_entry,
    shares_read_buffer,
    writes_late,
    wants_huge_chunks,
};

/// The store in memory, with one thing wrong at a time.
class flawed {
    using base = snapshot_stores::memory;

public:
    struct draft : base::draft {
        wrong what = wrong::nothing;
        std::optional<snapshot_chunk> kept;  // its bytes are used only in `finish`
        failure write(snapshot_chunk c) {
            if (what == wrong::limits_chunk_size && 1U << 18U < c.bytes.size())
                return {errc::store_io, "too large"};
            if (what == wrong::writes_late && c.number == 1 && chunks() == 1) kept = c;
            if (what == wrong::takes_any_number) c.number = chunks();
            if (what == wrong::takes_damage) c.checksum = codecs::crc32c(0, c.bytes);
            return base::draft::write(c);
        }
    };
    struct source : base::source {
        wrong what = wrong::nothing;
        failure read(std::uint32_t number, snapshot_chunk& out) {
            auto f = base::source::read(number, out);
            static std::array<std::byte, 100> buffer;
            if (!f && what == wrong::shares_read_buffer && out.bytes.size() == buffer.size()) {
                std::ranges::copy(out.bytes, buffer.begin());
                out.bytes = buffer;
            }
            return what == wrong::gives_empty_chunks ? failure{} : f;
        }
    };

    static inline std::uint32_t chunk_bytes = 0;

    explicit flawed(wrong what) : what_{what} {
        chunk_bytes = what == wrong::wants_huge_chunks ? 4U << 20U : 100;
    }

    std::pair<found_snapshots, failure> open() {
        if (what_ == wrong::forgets_at_opening) store_ = {};
        auto result = store_.open();
        result.first.whole = list();
        return result;
    }
    std::vector<snapshot_id> list() const {
        auto all = store_.list();
        if (what_ == wrong::lists_oldest_last) std::ranges::reverse(all);
        if (what_ == wrong::sorts_as_text)
            std::ranges::sort(all, {},
                              [](auto const& id) { return std::to_string(id.at.index.value); });
        if (what_ == wrong::lists_drafts && begun_) all.emplace_back();
        std::erase(all, removed_);
        return all;
    }
    failure pin(snapshot_id const& id, source& out) {
        out.what = what_;
        return store_.pin(id, out);
    }
    failure remove(snapshot_id const& id) {
        if (what_ == wrong::removes_nothing) return {};
        if (what_ == wrong::removes_pinned) removed_ = id;
        return store_.remove(id);
    }
    failure begin(snapshot_head const& head, draft& out) {
        begun_ = true;
        out.what = what_;
        return store_.begin(head, out);
    }
    failure receive(snapshot_head head, snapshot_digest digest, draft& out) {
        out.what = what_;
        if (what_ == wrong::trusts_the_sender) return store_.begin(head, out);
        if (what_ == wrong::trusts_sizes) digest.chunks = 0, digest.bytes = 0;
        if (what_ == wrong::ignores_the_head) head.version = 0;
        if (what_ == wrong::loses_payload_bytes) head.payload_bytes = 0;
        if (what_ == wrong::loses_state_types) head.state_types = {};
        if (what_ == wrong::loses_a_configuration) head.base.configurations.resize(1);
        if (what_ == wrong::never_resumes) static_cast<void>(store_.remove({head.base.at, digest}));
        is_overwritten_ = what_ == wrong::has_one_draft && begun_;
        promised_chunks_ = digest.chunks;
        auto f = store_.receive(head, digest, out);
        if (what_ == wrong::keeps_no_part) static_cast<void>(store_.remove({head.base.at, digest}));
        return f;
    }
    std::pair<snapshot_id, failure> finish(draft& d) {
        begun_ = false;
        if (is_overwritten_ || (d.kept && codecs::crc32c(0, d.kept->bytes) != d.kept->checksum))
            return {{}, {errc::store_corrupt, "overwritten"}};
        bool const is_short = d.chunks() < promised_chunks_;
        auto result = store_.finish(d);
        if (what_ == wrong::finishes_short_transfers && is_short) result.second = {};
        for (auto const& id : store_.list())
            if (what_ == wrong::names_by_entry && id.at == result.first.at && id != result.first)
                static_cast<void>(store_.remove(id));
        if (what_ == wrong::forgets_the_index) result.first.at.index = {};
        return result;
    }
    void abandon(draft& d) {
        if (what_ != wrong::abandon_keeps_part) store_.abandon(d);
    }

private:
    wrong what_;
    base store_;
    snapshot_id removed_{{}, {1, 1, 1}};  // as if no reader counted
    bool begun_ = false;
    bool is_overwritten_ = false;
    std::uint32_t promised_chunks_ = 0;
};

/// One maker, so that the suite is compiled once.
struct make_flawed {
    wrong what;
    flawed operator()() const { return flawed{what}; }
};

std::vector<std::string> findings_of(wrong what) {
    return testing::snapshot_store_suite(make_flawed{what});
}
bool finds(wrong what, char const* expected) {
    auto const all = findings_of(what);
    for (auto const& f : all) BOOST_TEST_MESSAGE(f);
    if (!expected) return all.empty();
    return std::ranges::count(all, std::string{"snapshot store, in the test of "} + expected) != 0;
}

}  // namespace

BOOST_AUTO_TEST_CASE(each_flaw_is_found_and_named) {
    BOOST_TEST(finds(wrong::nothing, nullptr));
    BOOST_TEST(finds(wrong::lists_oldest_last,
                     "saving and listing: list: must return all snapshots, the newest last"));
    BOOST_TEST(finds(wrong::lists_drafts,
                     "unfinished snapshots: list: must not return a snapshot before finish"));
    BOOST_TEST(finds(wrong::forgets_at_opening,
                     "saving and listing: a snapshot must be unchanged after reopening"));
    BOOST_TEST(
        finds(wrong::takes_any_number,
              "unfinished snapshots: write: a chunk out of order must fail with store_corrupt"));
    BOOST_TEST(finds(wrong::takes_damage,
                     "unfinished snapshots: write: a damaged chunk must fail with store_corrupt"));
    BOOST_TEST(
        finds(wrong::keeps_no_part, "receiving: open: must report a partly received snapshot"));
    BOOST_TEST(finds(
        wrong::trusts_the_sender,
        "receiving invalid snapshots: finish: a digest that differs from the announced one must "
        "fail with store_corrupt"));
    BOOST_TEST(finds(wrong::trusts_sizes,
                     "receiving invalid snapshots: receive: snapshot metadata with inconsistent "
                     "sizes must fail with store_corrupt"));
    BOOST_TEST(finds(wrong::ignores_the_head,
                     "receiving invalid snapshots: receive: must restart at chunk 0 if the "
                     "metadata differs from the partial snapshot's"));
    BOOST_TEST(finds(wrong::removes_pinned,
                     "removal of snapshots that pin() holds open: remove: must not delete a "
                     "snapshot that a reader has open"));
    BOOST_TEST(finds(wrong::removes_nothing,
                     "removal of snapshots that pin() holds open: remove: must delete a snapshot "
                     "once no reader has it open"));
    BOOST_TEST(
        finds(wrong::gives_empty_chunks,
              "saving and listing: read: a chunk after the last must fail with store_corrupt"));
    BOOST_TEST(finds(wrong::forgets_the_index,
                     "saving and listing: finish: must return the snapshot's last log entry (term, "
                     "index) and its chunks' digest"));
    quorate_test::expect_finding(findings_of(wrong::sorts_as_text), "the newest last");
    quorate_test::expect_finding(findings_of(wrong::never_resumes), "an earlier attempt");
    quorate_test::expect_finding(findings_of(wrong::finishes_short_transfers),
                                 "chunks are missing");
    quorate_test::expect_finding(findings_of(wrong::abandon_keeps_part), "abandon: must remove");
    quorate_test::expect_finding(findings_of(wrong::loses_payload_bytes), "every field");
    quorate_test::expect_finding(findings_of(wrong::loses_state_types), "every field");
    quorate_test::expect_finding(findings_of(wrong::loses_a_configuration), "every field");
    quorate_test::expect_finding(findings_of(wrong::limits_chunk_size), "chunks of 1 MiB");
    quorate_test::expect_finding(findings_of(wrong::has_one_draft), "two drafts");
    quorate_test::expect_finding(findings_of(wrong::names_by_entry), "kept apart");
    quorate_test::expect_finding(findings_of(wrong::shares_read_buffer), "another source");
    quorate_test::expect_finding(findings_of(wrong::writes_late), "must copy its bytes");
    quorate_test::expect_finding(findings_of(wrong::wants_huge_chunks), "chunk_bytes must be");
}

BOOST_AUTO_TEST_SUITE_END()
