// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <cstdint>
#include <quorate/codecs/crc32c.hpp>
#include <quorate/service/detail/admin/backup_download.hpp>
#include <span>
#include <string>
#include <vector>

BOOST_AUTO_TEST_SUITE(service_admin_backup_download)

using namespace quorate::service;

BOOST_AUTO_TEST_CASE(ranges_are_those_of_http) {
    BOOST_TEST((parse_range("bytes=2-4", 10) == byte_range{2, 5}));
    BOOST_TEST((parse_range("bytes=2-", 10) == byte_range{2, 10}));
    BOOST_TEST((parse_range("bytes=2-9223372036854775807", 10) == byte_range{2, 10}));
    BOOST_TEST((parse_range("bytes=-3", 10) == byte_range{7, 10}));
    BOOST_TEST((parse_range("bytes=-30", 10) == byte_range{0, 10}));
    BOOST_TEST((parse_range("bytes=10-", 10) == byte_range{10, 10}));
    for (auto const* ignored :
         {"", "bytes=", "bytes=-", "bytes=4-2", "bytes=1-2,4-5", "bytes=--1", "lines=1-2"})
        BOOST_TEST(!parse_range(ignored, 10), ignored);
}

BOOST_AUTO_TEST_CASE(every_range_has_the_bytes_of_the_file) {
    namespace format = quorate::snapshot_stores;
    std::vector<std::string> const chunks{"abcd", "efgh", "i"};
    open_backup from;
    from.head.chunk_bytes = 4;
    from.id.digest = {9, 3, 77};
    quorate::writer file;
    format::encode_head(file, from.head);
    for (std::uint32_t n = 0; n < 3; ++n) {
        auto const bytes = std::as_bytes(std::span{chunks[n]});
        format::encode_chunk_head(file, {n, 100 + n, bytes});
        file.bytes(bytes);
    }
    format::encode_foot(file, from.id.digest);
    std::string const whole{reinterpret_cast<char const*>(file.view().data()), file.size()};

    backup_image const image{from};
    BOOST_REQUIRE(image.size() == whole.size());
    for (std::size_t begin = 0; begin < whole.size(); ++begin)
        for (auto const end : {begin + 1, std::min(begin + 13, whole.size()), whole.size()}) {
            std::string got;
            for (auto at = begin; at < end; at = begin + got.size()) {
                auto const n = image.chunk_at(at).value_or(0);
                auto const piece = image.first_piece({at, end}, 100 + n, chunks.at(n));
                BOOST_REQUIRE(!piece.empty());
                got += piece;
            }
            BOOST_REQUIRE(got == whole.substr(begin, end - begin));
        }
}

BOOST_AUTO_TEST_CASE(a_range_of_another_backup_gets_the_whole_file) {
    held_backup const b{"name", {}};
    byte_range range;
    auto const status = [&](std::string const& bytes, std::string const& tag) {
        http_head const head{
            .method = "GET", .path = "", .fields = {{"Range", bytes}, {"If-Range", tag}}};
        return download_response(head, b, 10, range).status;
    };
    BOOST_TEST(status("bytes=4-", "\"name-0-0\"") == 206U);
    BOOST_TEST(range.begin == 4U);
    BOOST_TEST(status("bytes=4-", "\"name-0-1\"") == 200U);
    BOOST_TEST(range.begin == 0U);
    BOOST_TEST(status("bytes=10-", "\"name-0-0\"") == 416U);
}

BOOST_AUTO_TEST_CASE(conditions_are_obeyed_and_head_has_no_range) {
    held_backup const b{"name", {}};
    byte_range range;
    auto const request = [](char const* method, char const* field, char const* value) {
        return http_head{
            .method = method, .path = "", .fields = {{"Range", "bytes=4-"}, {field, value}}};
    };
    auto const status = [&](auto... parts) {
        return download_response(request(parts...), b, 10, range).status;
    };
    BOOST_TEST(status("GET", "If-Match", R"("x", "name-0-0")") == 206U);
    BOOST_TEST(status("GET", "If-Match", "*") == 206U);
    BOOST_TEST(status("GET", "If-Match", R"(W/"name-0-0")") == 412U);
    BOOST_TEST(status("GET", "If-None-Match", R"(W/"name-0-0")") == 304U);
    BOOST_TEST(status("GET", "If-None-Match", R"("x")") == 206U);
    BOOST_TEST(status("HEAD", "Accept", "*/*") == 200U);
    BOOST_TEST(resumes_unchecked(request("GET", "If-Match", "*")));
    BOOST_TEST(!resumes_unchecked(request("GET", "If-Match", R"("x")")));
    BOOST_TEST(!resumes_unchecked(request("HEAD", "Accept", "*/*")));
}

BOOST_AUTO_TEST_SUITE_END()
