// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <iostream>
#include <memory>
#include <quorate/detail/concat.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/log_stores/wal.hpp>
#include <quorate/snapshot_stores/files.hpp>
#include <quorate/testing/crash_disk.hpp>
#include <quorate/testing/log_store_crash_suite.hpp>
#include <quorate/testing/snapshot_store_crash_suite.hpp>
#include <span>
#include <string>
#include <support/temporary_directory.hpp>
#include <utility>
#include <vector>

// The crash kits on the files of this system. A disk that loses power on demand is a model only. So
// a process begins with real files that have what the crash left in the model, and does everything
// on both.
BOOST_AUTO_TEST_SUITE(crash_real_files)

using namespace quorate;
using namespace quorate::testing;
using log_stores::file_mode;
using log_stores::system_files;

namespace {

/// The files of a process. An operation on the real ones must end as it does in the model; if not,
/// it fails, and the kit says so.
class twin_files {
public:
    struct file {
        crash_files::file model;
        system_files::file real;
        std::string name;
        void renamed(std::string to) { name = std::move(to); }
    };

    twin_files() = default;
    explicit twin_files(crash_files model) : model_{model} {
        static int starts = 0;
        if (++starts % 10 != 0) return;  // the model alone: real files take a hundred times as long
        root_ = std::make_shared<wal_test::temporary_directory>();
        std::vector<std::string> names;
        if (model_.list("d", names)) return;  // there is nothing yet
        std::filesystem::create_directory(at("d"));
        failure bad;
        for (auto const& name : names)
            if (!bad) bad = copy("d/" + name);
        BOOST_REQUIRE_MESSAGE(!bad, bad.text);
    }

    failure make_directory(std::string const& path) {
        return then(model_.make_directory(path), [&] { return real_.make_directory(at(path)); });
    }
    failure list(std::string const& path, std::vector<std::string>& names) {
        auto f = model_.list(path, names);
        if (!root_) return f;
        std::vector<std::string> found;
        auto const real = real_.list(at(path), found);
        std::ranges::sort(names);
        std::ranges::sort(found);
        return f.code == real.code && names == found ? f : differs(path, "list", real);
    }
    failure sync_directory(std::string const& path) {
        return then(model_.sync_directory(path), [&] { return real_.sync_directory(at(path)); });
    }
    failure rename(std::string const& from, std::string const& to) {
        return then(model_.rename(from, to), [&] { return real_.rename(at(from), at(to)); });
    }
    failure remove(std::string const& path) {
        return then(model_.remove(path), [&] { return real_.remove(at(path)); });
    }
    failure lock(std::string const& path, file& out) {
        out = {};
        return then(model_.lock(path, out.model), [&] { return real_.lock(at(path), out.real); });
    }
    failure open(std::string const& path, file_mode mode, file& out) {
        file opened{{}, {}, path};
        auto f = then(model_.open(path, mode, opened.model),
                      [&] { return real_.open(at(path), mode, opened.real); });
        if (!f) out = std::move(opened);
        return f;
    }
    failure write(file& f, std::uint64_t offset, std::span<bytes_view const> parts) {
        auto refused = model_.write(f.model, offset, parts);
        if (!refused || !root_)
            return then(refused, [&] { return real_.write(f.real, offset, parts); });
        // Half of it may have happened.
        for (auto const& part : parts) offset += part.size();
        std::vector<std::byte> whole(offset);
        std::size_t got = 0;
        if (model_.read(f.model, 0, whole, got)) return refused;
        bytes_view const there{whole.data(), got};
        auto const bad = real_.write(f.real, 0, {&there, 1});
        return bad ? bad : refused;
    }
    failure read(file const& f, std::uint64_t offset, std::span<std::byte> into, std::size_t& got) {
        return then(model_.read(f.model, offset, into, got), [&] {
            std::vector<std::byte> found(into.size());
            std::size_t size = 0;
            auto const real = real_.read(f.real, offset, found, size);
            found.resize(size);
            bool const is_same = !real && std::ranges::equal(found, into.first(got));
            return is_same ? failure{} : differs(f.name, "read", real);
        });
    }
    failure sync(file& f) {
        return then(model_.sync(f.model), [&] { return real_.sync(f.real); });
    }
    failure size(file const& f, std::uint64_t& out) {
        return then(model_.size(f.model, out), [&] {
            std::uint64_t found = 0;
            auto const real = real_.size(f.real, found);
            return !real && found == out ? failure{} : differs(f.name, "size", real);
        });
    }

private:
    /// What the real files say, if there are any and the model has done it.
    template <class Call>
    failure then(failure const& model, Call real) const {
        return model || !root_ ? model : real();
    }
    static failure differs(std::string const& path, char const* what, failure const& real) {
        return {errc::store_io, codecs::concat({path, ": the real file differs from the model in ",
                                                what, ": ", real.text})};
    }
    std::string at(std::string const& path) const { return root_->path() + "/" + path; }
    failure copy(std::string const& path) {
        crash_files::file from;
        system_files::file to;
        std::uint64_t size = 0;
        auto f = model_.open(path, file_mode::read, from);
        if (!f) f = model_.size(from, size);
        std::vector<std::byte> bytes(size);
        std::size_t got = 0;
        if (!f) f = model_.read(from, 0, bytes, got);
        if (!f) f = real_.open(at(path), file_mode::create, to);
        bytes_view const all{bytes};
        return f ? f : real_.write(to, 0, {&all, 1});
    }

    crash_files model_;
    system_files real_;
    std::shared_ptr<wal_test::temporary_directory> root_;
};

template <class Scope>
Scope few_states() {
    Scope scope;
    scope.exhaustive_up_to = 1;
    scope.draws = 1;
    scope.second_crashes = false;
    return scope;
}

}  // namespace

BOOST_AUTO_TEST_CASE(the_write_ahead_log_passes_the_kit) {
    auto const make = [](crash_files files) {
        return log_stores::wal<twin_files>{{.directory = "d",
                                            .segment_bytes = 8192,
                                            .memory_bytes_max = 1000,
                                            .files = twin_files{files}}};
    };
    // Segments are begun, removed, and used again.
    constexpr crash_step script[] = {crash_steps::append(1, 3, 1900),
                                     crash_steps::sync,
                                     crash_steps::append(1, 2, 1900),
                                     crash_steps::compact(3),
                                     crash_steps::sync,
                                     crash_steps::append(2, 2, 1900),
                                     crash_steps::sync,
                                     crash_steps::compact(5),
                                     crash_steps::sync,
                                     crash_steps::reopen,
                                     crash_steps::append(3, 1, 100),
                                     crash_steps::sync};
    crash_counts counts;
    auto scope = few_states<crash_scope>();
    scope.script = script;
    for (auto const& finding : log_store_crash_suite(make, scope, &counts)) BOOST_ERROR(finding);
    std::cout << "wal on real files: " << counts.states() << " crash states\n";
    BOOST_TEST(counts.states() > 950U);
}

BOOST_AUTO_TEST_CASE(the_snapshots_pass_the_kit) {
    auto const make = [](crash_files files) {
        return snapshot_stores::files<twin_files>{{"d", twin_files{files}}};
    };
    crash_counts counts;
    for (auto const& finding :
         snapshot_store_crash_suite(make, few_states<strike_scope>(), &counts))
        BOOST_ERROR(finding);
    std::cout << "snapshots on real files: " << counts.states() << " crash states\n";
    BOOST_TEST(counts.states() > 540U);
}

BOOST_AUTO_TEST_SUITE_END()
