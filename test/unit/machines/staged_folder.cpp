// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <quorate/codecs/utf8_path.hpp>
#include <quorate/machines/staged_folder.hpp>
#include <span>
#include <stdexcept>
#include <string>
#include <support/temporary_directory.hpp>
#include <vector>

BOOST_AUTO_TEST_SUITE(machines_staged_folder)

namespace fs = std::filesystem;
using quorate::machines::staged_folder;

struct staging {
    bool unpacks(quorate::bytes_view bytes) const {
        quorate::reader in{bytes};
        staged_folder{path.parent_path() / "other"}.unpack(in);
        return in.done();
    }
    /// A packed folder of empty files that claim this size.
    bool unpacks(std::vector<std::string> const& names, std::uint64_t size = 0) const {
        quorate::writer out;
        out.bytes(std::as_bytes(std::span{"QFD1", 4}));
        for (auto const& name : names) {
            out.u8(1);
            out.u8(static_cast<std::uint8_t>(name.size()));
            out.bytes(std::as_bytes(std::span{name}));
            out.u64(size);
        }
        out.u8(0);
        return unpacks(out.view());
    }
    static std::map<fs::path, std::string> contents_of(fs::path const& folder) {
        std::map<fs::path, std::string> all;
        for (auto const& entry : fs::recursive_directory_iterator{folder}) {
            auto& text = all[entry.path().lexically_relative(folder)] = "a folder";
            if (entry.is_directory()) continue;
            std::ifstream file{entry.path(), std::ios::binary};
            text.assign(std::istreambuf_iterator<char>{file}, {});
        }
        return all;
    }

    wal_test::temporary_directory directory;
    fs::path path = fs::path{directory.path()} / "staging";
};

BOOST_FIXTURE_TEST_CASE(a_folder_arrives_unchanged_or_not_at_all, staging) {
    staged_folder const from{path};
    fs::create_directories(from.path() / "a b/empty");
    std::ofstream{from.path() / "a b/.hidden"}.flush();
    std::ofstream{from.path() / quorate::codecs::to_path("gr\xC3\xBCn"), std::ios::binary}
        << "\xEF\xBB\xBF\r\n"
        << std::string(300'000, 'x');
    quorate::writer out;
    from.save(out);

    staged_folder const to{path};
    quorate::reader in{out.view()};
    to.unpack(in);
    BOOST_TEST(in.done());
    BOOST_TEST(contents_of(to.path()).size() == 4U);
    BOOST_TEST((contents_of(to.path()) == contents_of(from.path())));
    for (std::size_t size = 0; size != 60; ++size) BOOST_TEST(!unpacks(out.view().first(size)));
}

// (rule: names-stay-in-their-folder)
BOOST_FIXTURE_TEST_CASE(no_name_leaves_the_folder, staging) {
    using names = std::vector<std::string>;
    BOOST_TEST(unpacks(names{"..a", "b"}));
    for (auto const& name :
         names{"", ".", "..", "../../out", directory.path() + "/out", {"a\0b", 3}})
        BOOST_TEST(!unpacks(names{name}), name);
    BOOST_TEST(!fs::exists(directory.path() + "/out"));
    BOOST_TEST(!unpacks(names{"a", "a"}));
    BOOST_TEST(!unpacks(names{"a"}, ~std::uint64_t{0}));

    std::string deep = "QFD1";
    for (int i = 0; i != 100'000; ++i) deep += "\2\1d";
    BOOST_TEST(!unpacks(std::as_bytes(std::span{deep})));
}

#ifndef _WIN32
BOOST_FIXTURE_TEST_CASE(a_symbolic_link_is_not_saved, staging) {
    staged_folder const from{path};
    fs::create_directory(from.path());
    fs::create_symlink(directory.path(), from.path() / "link");
    quorate::writer out;
    BOOST_CHECK_THROW(from.save(out), std::runtime_error);
}
#endif

BOOST_FIXTURE_TEST_CASE(what_a_crash_has_left_is_deleted, staging) {
    auto const left = staged_folder{path}.path();
    fs::create_directories(left / "half");
    staged_folder const next{path};
    BOOST_TEST(!fs::exists(left));
}

BOOST_AUTO_TEST_SUITE_END()
