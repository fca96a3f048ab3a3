// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <algorithm>
#include <boost/test/unit_test.hpp>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <map>
#include <quorate/testing/database_suite.hpp>
#include <sstream>
#include <stdexcept>
#include <string>
#include <string_view>
#include <support/temporary_directory.hpp>
#include <utility>
#include <vector>

BOOST_AUTO_TEST_SUITE(testing_database_suite)

namespace {

enum class flaw : std::uint8_t {
    none,
    always_creates,
    never_creates,
    refuses_to_create_again,
    creates_again,
    stays_locked,
    own_row,
    bound_to_a_thread,
    keeps_views,
    value_is_text,
    key_is_text,
    ignores_case,
    signed_order,
    numeric_order,
    descending,
    scan_excludes_from,
    scan_needs_from,
    scan_ignores_from,
    scan_ignores_false,
    scan_has_one_page,
    insert_ignores,
    insert_fails,
    erase_includes_to,
    erase_excludes_from,
    erase_needs_from,
    erase_ignores_to,
    erases_one_range,
    never_commits,
    commits_each_row,
    commits_erases_first,
    ignores_errors,
    limits_batches,
    limits_values,
    cuts_values,
};

/// A map with a journal, which has one record for each transaction, and one planted mistake.
class flawed_db {
public:
    explicit flawed_db(flaw f) : flaw_{f} {}
    flawed_db(flawed_db const&) = delete;
    flawed_db& operator=(flawed_db const&) = delete;
    ~flawed_db() {
        std::error_code ignored;
        if (!lock_.empty() && !has(flaw::stays_locked)) std::filesystem::remove(lock_, ignored);
    }

    void open(std::string const& directory, bool may_create) {
        namespace fs = std::filesystem;
        path_ = directory + "/journal";
        bool const exists = fs::exists(path_);
        bool const creates = (may_create || has(flaw::always_creates)) && !has(flaw::never_creates);
        require(exists || creates, "there is no database");
        require(!(exists && may_create && has(flaw::refuses_to_create_again)), "it exists");
        require(fs::create_directory(directory + "/lock"), "it is locked");
        lock_ = directory + "/lock";
        if (!exists || (may_create && has(flaw::creates_again)))
            require(std::ofstream{path_}.is_open(), "cannot create it");
        if (has(flaw::own_row)) rows_["version"] = "1";
        std::ifstream in{path_, std::ios::binary};
        std::streamoff whole = 0;
        for (std::string record; take(in, record); whole = in.tellg()) apply(record);
        in.close();
        fs::resize_file(path_, static_cast<std::uintmax_t>(whole));
        is_opening_thread() = true;
    }

    void write(quorate::database_batch const& batch) {
        require(!has(flaw::bound_to_a_thread) || is_opening_thread(), "wrong thread");
        require(!has(flaw::limits_batches) || batch.puts.size() < 1000, "too many variables");
        if (has(flaw::keeps_views)) {
            views_.assign(batch.puts.begin(), batch.puts.end());
            return;
        }
        std::string record;
        for (auto const& [from, to] : batch.erases) {
            record += framed("erase") + framed(from) + framed(to);
            if (has(flaw::erases_one_range)) break;
        }
        if (has(flaw::commits_erases_first)) commit(std::exchange(record, {}));
        for (auto const& [key, value] : batch.puts) {
            require(!has(flaw::limits_values) || value.size() <= 64U << 20U, "too large");
            require(!has(flaw::insert_fails) || !rows_.contains(std::string{key}), "not unique");
            record += framed("put") + framed(stored_key(key)) + framed(stored_value(value));
            if (has(flaw::commits_each_row)) commit(std::exchange(record, {}));
        }
        commit(record);
    }

    void scan(std::string_view from, quorate::row_visitor visit) const {
        std::vector<std::pair<std::string_view, std::string_view>> rows{rows_.begin(), rows_.end()};
        for (auto const& [key, value] : views_) rows.emplace_back(key, value);
        if (has(flaw::scan_needs_from) && from.size() > 1 && !rows_.contains(std::string{from}))
            return;
        std::erase_if(rows, [&](auto const& row) {
            return has(flaw::scan_excludes_from)
                       ? row.first <= from
                       : row.first < from && !has(flaw::scan_ignores_from);
        });
        std::ranges::sort(rows,
                          [&](auto const& a, auto const& b) { return less(a.first, b.first); });
        if (has(flaw::scan_has_one_page) && rows.size() > 1000) rows.resize(1000);
        for (auto const& [key, value] : rows)
            if (!visit(key, value) && !has(flaw::scan_ignores_false)) return;
    }

private:
    bool has(flaw f) const { return flaw_ == f; }
    static void require(bool good, char const* error) {
        if (!good) throw std::runtime_error{error};
    }
    static bool& is_opening_thread() {
        thread_local bool is_it = false;
        return is_it;
    }
    static std::string framed(std::string_view bytes) {
        return (std::to_string(bytes.size()) + ':').append(bytes);
    }
    static bool take(std::istream& in, std::string& out) {
        std::size_t size = 0;
        if (!(in >> size) || in.get() != ':') return false;
        out.resize(size);
        return static_cast<bool>(in.read(out.data(), static_cast<std::streamsize>(size)));
    }

    std::string stored_key(std::string_view key) const {
        std::string stored{has(flaw::key_is_text) ? key.substr(0, key.find('\0')) : key};
        if (has(flaw::ignores_case) && stored == "K") stored = "k";
        return stored;
    }
    std::string_view stored_value(std::string_view value) const {
        if (has(flaw::value_is_text)) return value.substr(0, value.find('\0'));
        return has(flaw::cuts_values) ? value.substr(0, 16U << 20U) : value;
    }
    bool less(std::string_view a, std::string_view b) const {
        auto const as_signed = [](char c) { return static_cast<signed char>(c); };
        if (has(flaw::signed_order))
            return std::ranges::lexicographical_compare(a, b, {}, as_signed, as_signed);
        if (has(flaw::numeric_order)) return std::pair{a.size(), a} < std::pair{b.size(), b};
        return has(flaw::descending) ? b < a : a < b;
    }
    void commit(std::string const& record) {
        if (!has(flaw::never_commits)) {
            std::ofstream out{path_, std::ios::binary | std::ios::app};
            out << framed(record) << std::flush;
            require(out.good() || has(flaw::ignores_errors), "cannot write");
        }
        apply(record);
    }
    void apply(std::string const& record) {
        std::istringstream in{record};
        for (std::string what, a, b; take(in, what) && take(in, a) && take(in, b);) {
            if (what == "erase") erase(a, b);
            else if (!has(flaw::insert_ignores) || !rows_.contains(a)) rows_[a] = b;
        }
    }
    void erase(std::string const& from, std::string const& to) {
        if (has(flaw::erase_needs_from) && !rows_.contains(from)) return;
        auto const first =
            has(flaw::erase_excludes_from) ? rows_.upper_bound(from) : rows_.lower_bound(from);
        auto const end =
            has(flaw::erase_includes_to) ? rows_.upper_bound(to) : rows_.lower_bound(to);
        rows_.erase(first, has(flaw::erase_ignores_to) ? rows_.end() : end);
    }

    flaw flaw_;
    std::string path_;
    std::string lock_;
    std::map<std::string, std::string> rows_;
    std::vector<quorate::database_batch::row> views_;
};

std::vector<std::string> findings_with(flaw f) {
    wal_test::temporary_directory const directory;
    return quorate::testing::database_suite([f] { return flawed_db{f}; }, directory.path());
}

}  // namespace

BOOST_AUTO_TEST_CASE(a_correct_database_has_no_findings) {
    for (auto const& finding : findings_with(flaw::none)) BOOST_ERROR(finding);
}

BOOST_AUTO_TEST_CASE(each_mistake_is_named) {
    std::pair<flaw, char const*> const mistakes[] = {
        {flaw::always_creates, "open: must fail if there is no database and may_create is false"},
        {flaw::never_creates, "if may_create is true (the error was: there is no database)"},
        {flaw::refuses_to_create_again, "open: must open an existing database if may_create"},
        {flaw::creates_again, "open: must keep the existing rows"},
        {flaw::stays_locked, "the destructor must close it"},
        {flaw::own_row, "open: a new database must be empty"},
        {flaw::bound_to_a_thread, "write: must succeed, on any thread"},
        {flaw::keeps_views, "copy the bytes"},
        {flaw::value_is_text, "values are bytes, and do not end at a zero byte"},
        {flaw::key_is_text, "keys are bytes, and do not end at a zero byte"},
        {flaw::ignores_case, "equal only if all their bytes are"},
        {flaw::signed_order, "the order of memcmp"},
        {flaw::numeric_order, "the order of memcmp"},
        {flaw::descending, "the order of memcmp"},
        {flaw::scan_excludes_from, "scan: must begin at `from`, and include that key"},
        {flaw::scan_needs_from, "scan: must begin at the next key if `from` is missing"},
        {flaw::scan_ignores_from, "scan: must begin at `from`"},
        {flaw::scan_ignores_false, "scan: must stop when `visit` returns false"},
        {flaw::scan_has_one_page, "must handle 20,000 rows in one call"},
        {flaw::insert_ignores, "write: must replace the value"},
        {flaw::insert_fails, "write: must replace the value"},
        {flaw::erase_includes_to, "write: must keep the key `to`"},
        {flaw::erase_excludes_from, "write: must erase the key `from`"},
        {flaw::erase_needs_from, "even if `from` is missing"},
        {flaw::erase_ignores_to, "write: must erase nothing outside a range"},
        {flaw::erases_one_range, "write: must apply all ranges"},
        {flaw::never_commits, "open: must find all that was written; write must commit"},
#ifndef _WIN32
        {flaw::commits_each_row, "write: must be atomic"},
        {flaw::commits_erases_first, "write: must be atomic"},
        {flaw::ignores_errors, "write: must report an error"},
#endif
        {flaw::limits_batches, "write: must accept a batch of 20,000 rows"},
        {flaw::limits_values, "a value of 64 MiB + 32 bytes"},
        {flaw::cuts_values, "a value of 64 MiB + 32 bytes"},
    };
    for (auto const& [mistake, rule] : mistakes) {
        auto const findings = findings_with(mistake);
        auto const first = findings.empty() ? "nothing" : findings[0];
        BOOST_TEST(first.find(rule) != std::string::npos, "'" << rule << "', but found " << first);
    }
}

BOOST_AUTO_TEST_CASE(a_constructor_that_throws_is_a_finding) {
    auto const make = []() -> flawed_db { throw std::runtime_error{"no server"}; };
    wal_test::temporary_directory const directory;
    auto const findings = quorate::testing::database_suite(make, directory.path());
    BOOST_TEST(findings.at(0).find("(the error was: no server)") != std::string::npos);
}

BOOST_AUTO_TEST_CASE(a_missing_or_used_directory_is_not_blamed_on_the_database) {
    auto const make = []() -> flawed_db { throw std::runtime_error{"it must not be made"}; };
    wal_test::temporary_directory const directory;
    std::filesystem::create_directory(directory.path() + "/used");
    for (auto const& path : {directory.path(), directory.path() + "/missing"}) {
        auto const findings = quorate::testing::database_suite(make, path);
        BOOST_TEST(findings.at(0).ends_with("the database was not tested"));
    }
}

BOOST_AUTO_TEST_SUITE_END()
