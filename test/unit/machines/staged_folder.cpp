// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <map>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/driver/detail/snapshots/saved_state.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/machines/detail/staged_folder.hpp>
#include <quorate/snapshot_files.hpp>
#include <quorate/snapshot_stores/detail/read_all.hpp>
#include <quorate/snapshot_stores/files_or_memory.hpp>
#include <quorate/testing/detail/snapshot_sample.hpp>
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

struct tables {
    static constexpr bool loads_in_place = true;
    using command = int;
    void apply(command) {}
    static bool has_data() { return true; }
    static bool is_immutable_file(fs::path const& name) { return name == "table"; }
    fs::path staging_directory() const { return home / "staging"; }
    void save_files(fs::path const& folder) const {
        fs::create_directory(folder);
        fs::create_hard_link(home / "db/table", folder / "table");
        fs::copy_file(home / "db/journal", folder / "journal");
    }
    void load_files(fs::path const& folder) const { fs::rename(folder, home / "db"); }

    fs::path home;
};

/// One machine has saved its files, and the store of another has received that snapshot.
struct transferred : staging {
    using store = quorate::snapshot_stores::files_or_memory<quorate::log_stores::system_files>;
    using folders = quorate::machines::folder_state<tables>;

    transferred() {
        fs::create_directories(path / "a/db");
        std::ofstream{path / "a/db/table"} << std::string(5000, 't');
        std::ofstream{path / "a/db/journal"} << std::string(5000, 'j');
        for (auto* const each : {&sender, &receiver}) {
            each->link_ranges_with(quorate::driver::traits_of<tables>().linking);
            BOOST_REQUIRE(!each->open().second);
        }
        auto const head = quorate::testing::make_sample(1, 0, 1000).head;
        auto const save = [&](quorate::writer& out) {
            return quorate::driver::save_machine(folders::freeze({path / "a"}), out);
        };
        store::draft draft;
        BOOST_REQUIRE(!sender.begin(head, draft));
        BOOST_REQUIRE(!quorate::driver::save_state(save, draft, progress));
        BOOST_REQUIRE(!sender.pin(sender.finish(draft).first, source));
        BOOST_REQUIRE(!receiver.receive(head, source.id().digest, draft));
        auto const copy = [&](quorate::snapshot_chunk const& c) { return draft.write(c); };
        BOOST_REQUIRE(!quorate::snapshot_stores::read_all(source, progress, copy));
        BOOST_REQUIRE(!receiver.pin(receiver.finish(draft).first, source));
    }
    template <class Machine>
    quorate::failure load(Machine machine) {
        auto const unpack = [&](quorate::reader& in, std::uint32_t version) {
            quorate::machines::folder_state<Machine>::load(machine, in, version);
            return quorate::failure{};
        };
        return quorate::driver::load_state(source, unpack, progress);
    }

    store sender{{path / "a/snapshots", {}}};
    store receiver{{path / "b/snapshots", {}}};
    store::source source;
    quorate::work_progress progress;
};

BOOST_FIXTURE_TEST_CASE(only_immutable_files_are_shared_with_snapshots, transferred) {
    BOOST_REQUIRE(!load(tables{path / "b"}));
    BOOST_TEST((contents_of(path / "b/db") == contents_of(path / "a/db")));
    BOOST_TEST(fs::hard_link_count(path / "a/db/table") == 2U);
    BOOST_TEST(fs::hard_link_count(path / "b/db/table") == 2U);
    BOOST_TEST(fs::hard_link_count(path / "b/db/journal") == 1U);
}

BOOST_FIXTURE_TEST_CASE(a_program_that_modifies_a_file_gets_a_copy, transferred) {
    struct modifying : tables {
        static bool is_immutable_file(fs::path const& /*name*/) { return false; }
    };
    BOOST_REQUIRE(!load(modifying{{path / "b"}}));
    BOOST_TEST((contents_of(path / "b/db") == contents_of(path / "a/db")));
    BOOST_TEST(fs::hard_link_count(path / "b/db/table") == 1U);
}

BOOST_FIXTURE_TEST_CASE(a_shared_file_that_has_changed_is_not_loaded, transferred) {
    BOOST_REQUIRE(!load(tables{path / "b"}));
    std::fstream{path / "b/db/table"}.seekp(2500).put('x');
    BOOST_TEST((load(tables{path / "c"}).code == quorate::errc::store_corrupt));
    BOOST_TEST(!fs::exists(path / "c/db"));
}
#endif

BOOST_FIXTURE_TEST_CASE(what_a_crash_has_left_is_deleted, staging) {
    auto const left = staged_folder{path}.path();
    fs::create_directories(left / "half");
    staged_folder const next{path};
    BOOST_TEST(!fs::exists(left));
}

BOOST_AUTO_TEST_SUITE_END()
