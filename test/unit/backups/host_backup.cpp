// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <quorate/backups/host_backup.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(backups_host_backup)

namespace list = quorate::backups::group_list;
using groups = std::vector<quorate::backups::listed_group>;
using quorate::errc;

std::vector<std::byte> bytes_of(groups const& all) {
    auto const out = list::encode(all);
    return {out.view().begin(), out.view().end()};
}
/// Gives changed bytes a right checksum.
errc error_when_sealed(std::vector<std::byte> const& bytes) {
    quorate::writer out;
    out.bytes(quorate::bytes_view{bytes}.first(bytes.size() - 4));
    out.u32(quorate::codecs::crc32c(0, out.view()));
    return list::decode(out.view()).second.code;
}

BOOST_AUTO_TEST_CASE(a_list_is_read_back_unless_it_is_cut_or_changed) {
    groups const all{{{1}, {2, 3}, {{{4}, {5}}, {6, 7, 8}}}, {{9}, {1, 1}, {}}};
    auto bytes = bytes_of(all);
    BOOST_TEST(bytes.size() == 14U + 4 + 2 * 56 + 4);
    BOOST_TEST((list::decode(bytes).first == all));
    BOOST_TEST(!list::decode(bytes_of({})).second);
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        auto const cut = quorate::bytes_view{bytes}.first(i);
        BOOST_TEST((list::decode(cut).second.code == errc::store_corrupt));
        bytes[i] ^= std::byte{1};
        BOOST_TEST((list::decode(bytes).second.code == errc::store_corrupt));
        bytes[i] ^= std::byte{1};
    }
}

BOOST_AUTO_TEST_CASE(a_right_checksum_is_not_enough) {
    for (auto const& wrong :
         {groups{{{0}, {}, {}}}, groups{{{~0ULL}, {}, {}}}, groups{{{2}, {}, {}}, {{2}, {}, {}}}})
        BOOST_TEST((error_when_sealed(bytes_of(wrong)) == errc::store_corrupt));
    auto bytes = bytes_of({{{1}, {}, {}}});
    bytes.pop_back();
    BOOST_TEST((error_when_sealed(bytes) == errc::store_corrupt));
    bytes[list::magic.size()] = std::byte{2};
    BOOST_TEST((error_when_sealed(bytes) == errc::store_version));
}

BOOST_AUTO_TEST_SUITE_END()
