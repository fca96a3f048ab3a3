// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The log of a host whose entries hold anything: replaying it gives store_corrupt or store_version,
// or groups whose logs are consistent, and are the same after they have been written again.
//
// Input: flags, then the payloads of entries, each after its size as a u16. Flag 1: the log was cut
// before them. Flag 2: the checksums of the groups' entries are made right first.

#include <cstddef>
#include <cstdint>
#include <fuzz/input.hpp>
#include <fuzz/require.hpp>
#include <quorate/hosting/detail/journal.hpp>
#include <quorate/hosting/detail/records.hpp>
#include <quorate/log_stores/memory.hpp>
#include <support/journal_rig.hpp>
#include <variant>
#include <vector>

using namespace quorate;
using fuzz::require;

namespace {

constexpr hosting::journal::limits without_slack{.slack_bytes = 0, .entry_bytes = 300};

void seal_entries_in(std::vector<std::byte>& payload) {
    hosting::records::record r;
    for (reader in{payload}; !hosting::records::decode(in, r);) {
        auto const* const entries = std::get_if<hosting::records::entries>(&r.content);
        for (auto rest = entries ? entries->bytes : bytes_view{};;) {
            auto const h = codecs::peek_entry(rest);
            if (!h || rest.size() < h->encoded_size()) break;
            codecs::write_entry_checksum(payload.data() + (rest.data() - payload.data()),
                                         h->length);
            rest = rest.subspan(h->encoded_size());
        }
    }
}

journal_rig::host_facts checked_facts(hosting::journal const& journal) {
    failure error;
    auto facts = journal_rig::facts_of(journal, error);
    if (error) fuzz::broken("the log of a group contradicts itself: " + error.text);
    return facts;
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(std::uint8_t const* data, std::size_t size) {
    fuzz::input in{data, size};
    auto const flags = in.u8();
    log_stores::memory store;
    stored_configuration const label{{{1}, {1}}, hosting::records::encode_label(journal_rig::host)};
    store.reset_to({{{1}, {1U + (flags & 1U)}}, {label}});
    while (!in.empty()) {
        auto const given = in.bytes(in.u16());
        std::vector<std::byte> payload(given.begin(), given.end());
        if ((flags & 2U) != 0) seal_entries_in(payload);
        bytes_view const one[] = {payload};
        store.append(driver::seal_run({{1}, next(store.last())}, entry_kind::command, one));
    }

    hosting::journal journal{without_slack};
    if (auto const f = journal_rig::open(journal, store)) {
        require(f.code == errc::store_corrupt || f.code == errc::store_version,
                "a log is refused for a wrong reason");
        return 0;
    }
    auto const facts = checked_facts(journal);
    if (!facts.empty()) fuzz::went_deep();
    journal.count_overhead(3 * journal.figures().live_bytes);  // so all groups are moved
    do journal.hand_over(store);
    while (journal.is_cleaning());
    hosting::journal again{without_slack};
    require(!journal_rig::open(again, store), "a log that was cleaned cannot be opened");
    require(checked_facts(again) == facts, "a log is another one after it was cleaned");
    return 0;
}
