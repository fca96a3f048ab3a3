// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TESTING_DATABASE_SUITE_HPP
#define QUORATE_TESTING_DATABASE_SUITE_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <future>
#include <memory>
#include <quorate/detail/utf8_path.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/database.hpp>
#include <quorate/log_stores/detail/database_calls.hpp>
#include <quorate/testing/detail/file_size_limit.hpp>
#include <string>
#include <string_view>
#include <system_error>
#include <type_traits>
#include <utility>
#include <vector>

namespace quorate::inline v1::testing {

/// Keys with their values, or the bounds of ranges.
using string_pairs = std::vector<std::pair<std::string, std::string>>;

/// Calls a `Db` with all the freedom that its contract leaves to a node: each call runs on a new
/// thread, and a batch's bytes are overwritten after the call.
template <class Make>
class database_probe {
public:
    database_probe(Make& make, std::string directory)
        : make_{make}, directory_{std::move(directory)} {}

    /// Destroys the database's object, and opens a new one.
    failure open(bool const may_create) {
        close();
        auto bad = on_new_thread([&] {
            db_.reset(new database(make_()));  // `make_unique` would need a movable type
            return db_->open(std::as_const(directory_), may_create);
        });
        if (bad) close();
        return bad;
    }
    void close() {
        db_.reset();
        spent_.clear();
    }
    failure write(string_pairs erases, string_pairs puts) {
        std::vector<database_batch::range> ranges;
        std::vector<database_batch::row> rows;
        for (auto const& [from, to] : erases) ranges.push_back({from, to});
        for (auto const& [key, value] : puts) rows.push_back({key, value});
        database_batch const batch{ranges, rows};
        auto bad = on_new_thread([&] { return db_->write(batch); });
        spend(std::move(erases));
        spend(std::move(puts));
        return bad;
    }
    /// Appends all rows that the database shows. The visitor returns false from row `wanted` on.
    failure scan(std::string_view const from, std::size_t wanted, string_pairs& out) {
        auto take = [&](std::string_view key, std::string_view value) {
            out.emplace_back(key, value);
            return out.size() < wanted;
        };
        row_visitor const visit{&take};
        return on_new_thread([&] { return db_->scan(from, visit); });
    }

private:
    using database = std::invoke_result_t<Make&>;

    template <class Call>
    static failure on_new_thread(Call call) {
        return std::async(std::launch::async, [&] { return log_stores::call_database(call); })
            .get();
    }
    /// Keeps the memory, so that a database which still refers to it is wrong without crashing.
    void spend(string_pairs pairs) {
        for (auto& [first, second] : pairs) {
            std::ranges::fill(first, '?');
            std::ranges::fill(second, '?');
        }
        spent_.push_back(std::move(pairs));
    }

    Make& make_;
    std::string directory_;
    std::vector<string_pairs> spent_;
    std::unique_ptr<database> db_;
};

/// The steps of `database_suite`. Each relies on those before it, so the first finding ends them.
/// `rows_` is what the database must contain.
template <class Make>
class database_trial {
public:
    database_trial(Make& make, std::string const& directory) : db_{make, directory} {}

    std::vector<std::string> run() {
        static_cast<void>(creates() && keeps_bytes() && orders_keys() && scans() && replaces() &&
                          erases() && reopens() && survives_a_full_disk() && takes_many_rows() &&
                          takes_a_large_value());
        return findings_;
    }

private:
    bool creates() {
        return expect(!!db_.open(false),
                      "open: must fail if there is no database and may_create is false") &&
               succeeds(db_.open(true), "open: must create a database if may_create is true") &&
               has_rows("open: a new database must be empty");
    }
    bool keeps_bytes() {
        return write({}, {{"k", "v"}}) &&
               has_rows(
                   "scan: must show the row that write has put; write must commit, and "
                   "copy the bytes") &&
               write({}, {{"m", {"a\0\xff", 3}}}) &&
               has_rows("write, scan: values are bytes, and do not end at a zero byte",
                        order::ignored) &&
               write({}, {{key(1), "1"}, {key(2), "2"}}) &&
               has_rows("write, scan: keys are bytes, and do not end at a zero byte",
                        order::ignored);
    }
    bool orders_keys() {
        string_pairs puts{{"ka", "p"}, {"K", "q"}, {"10", "r"}, {"9", "s"}};
        for (std::uint64_t const n : {0x100U, 0x80U, 0x7fU, 0xffU, 5U, 3U, 0x10000U})
            puts.emplace_back(key(n), std::to_string(n));
        return write({}, puts) &&
               has_rows("write, scan: keys are bytes, and equal only if all their bytes are",
                        order::ignored) &&
               has_rows("scan: must ascend in the order of memcmp, which compares unsigned bytes");
    }
    bool scans() {
        return shows(key(2), all, "scan: must begin at `from`, and include that key") &&
               shows(key(4), all, "scan: must begin at the next key if `from` is missing") &&
               shows("z", all, "scan: must show nothing if all keys are less than `from`") &&
               shows(key(1), 2, "scan: must stop when `visit` returns false") &&
               shows(key(3), 1, "scan: must begin anew after a scan that was stopped");
    }
    bool replaces() {
        return write({}, {{"m", "b"}, {key(1), "longer"}},
                     "write: must replace the value of a key that exists") &&
               has_rows("write: must replace the value of a key that exists");
    }
    bool erases() {
        return write({{key(6), key(9)}}, {}, "write: must accept a range without rows") &&
               has_rows("write: must erase nothing outside a range") &&
               write({{key(0), key(4)}}, {}) &&
               has_rows("write: must erase all rows of a range, even if `from` is missing") &&
               write({{key(5), key(6)}}, {}) && has_rows("write: must erase the key `from`") &&
               write({{key(6), key(0x80)}}, {}) && has_rows("write: must keep the key `to`") &&
               write({{key(0x80), key(0x81)}, {key(0x100), key(0x20000)}}, {{key(0x90), "n"}}) &&
               has_rows("write: must apply all ranges and all rows of a batch") &&
               write({}, {{key(0x80), "again"}}) &&
               has_rows("write: must put a key that an earlier batch has erased");
    }
    bool reopens() {
        return succeeds(db_.open(false),
                        "open: must open an existing database; the destructor must close it") &&
               has_rows("open: must find all that was written; write must commit") &&
               succeeds(db_.open(true), "open: must open an existing database if may_create") &&
               has_rows("open: must keep the existing rows if may_create is true");
    }
    /// The first rows of the batch fit below the limit, and the later ones do not.
    bool survives_a_full_disk() {
        string_pairs const erased{{key(0x80), key(0x81)}};
        string_pairs puts{{"k", "w"}, {key(0x200), "small"}};
        for (std::uint64_t n = 1; n <= 3; ++n) puts.emplace_back(key(0x200 + n), noise(2U << 20U));
        auto const before = rows_;
        apply(erased, puts);
        auto const bad = [&] {
            file_size_limit const limit{1U << 20U};
            return db_.write(erased, puts);
        }();
        string_pairs found;
        if (!succeeds(db_.open(false), "open: must succeed after a write to a full disk") ||
            !succeeds(db_.scan(lowest, all, found), "scan: must succeed, on any thread"))
            return false;
        if (!bad) return expect(found == rows_, "write: must report an error, such as a full disk");
        if (found == before) rows_ = before;
        return expect(found == rows_,
                      "write: must be atomic, but a full disk has left a part of a batch; use one "
                      "transaction");
    }
    bool takes_many_rows() {
        string_pairs puts;
        for (std::uint64_t n = 0; n < 20'000; ++n) puts.emplace_back(key(0x1000 + n), "entry");
        return write({}, puts, "write: must accept a batch of 20,000 rows") &&
               has_rows("write, scan: must handle 20,000 rows in one call") &&
               write({{key(0x100), key(0x10000)}}, {}) &&
               has_rows("write: must erase a range of 20,000 rows");
    }
    bool takes_a_large_value() {
        char const* const rule = "write, scan: must handle a value of 64 MiB + 32 bytes";
        string_pairs puts;
        puts.emplace_back(key(0x100), noise(entry_header_size + entry_payload_max));
        return write({}, std::move(puts), rule) && succeeds(db_.open(false), rule) &&
               has_rows(rule);
    }

    enum class order : std::uint8_t { checked, ignored };
    static constexpr std::size_t all = ~std::size_t{0};
    static constexpr std::string_view lowest{"\0", 1};

    static std::string key(std::uint64_t n) {
        std::string big_endian(8, '\0');
        for (auto at = big_endian.rbegin(); n != 0; ++at, n >>= 8U) *at = static_cast<char>(n);
        return big_endian;
    }
    /// Bytes that a database can hardly compress.
    static std::string noise(std::size_t size) {
        std::string bytes(std::min<std::size_t>(size, 2U << 20U), '\0');
        std::uint64_t state = size;
        for (auto& byte : bytes) {
            state = state * 6364136223846793005U + 1442695040888963407U;
            byte = static_cast<char>(state >> 56U);
        }
        while (bytes.size() < size) bytes.append(bytes, 0, size - bytes.size());
        return bytes;
    }
    void apply(string_pairs const& erased, string_pairs const& puts) {
        string_pairs kept = puts;
        std::ranges::sort(kept);
        std::erase_if(rows_, [&](auto const& row) {
            auto const covers = [&](auto const& r) {
                return r.first <= row.first && row.first < r.second;
            };
            return std::ranges::any_of(erased, covers) ||
                   std::ranges::binary_search(kept, row.first, {},
                                              &string_pairs::value_type::first);
        });
        for (auto& row : kept) rows_.push_back(std::move(row));
        std::ranges::sort(rows_);
    }
    bool write(string_pairs erased, string_pairs puts,
               char const* rule = "write: must succeed, on any thread") {
        apply(erased, puts);
        return succeeds(db_.write(std::move(erased), std::move(puts)), rule);
    }
    bool has_rows(char const* rule, order o = order::checked) {
        string_pairs found;
        if (!succeeds(db_.scan(lowest, all, found), "scan: must succeed, on any thread"))
            return false;
        if (o == order::ignored) std::ranges::sort(found);
        return expect(found == rows_, rule);
    }
    bool shows(std::string const& from, std::size_t wanted, char const* rule) {
        string_pairs expected;
        for (auto const& row : rows_)
            if (from <= row.first && expected.size() < wanted) expected.push_back(row);
        string_pairs found;
        return succeeds(db_.scan(from, wanted, found), rule) && expect(found == expected, rule);
    }
    bool succeeds(failure const& f, std::string const& rule) {
        return expect(!f, rule + " (the error was: " + f.text + ")");
    }
    bool expect(bool good, std::string const& rule) {
        if (!good) findings_.push_back("database: " + rule);
        return good;
    }

    database_probe<Make> db_;
    string_pairs rows_;
    std::vector<std::string> findings_;
};

/// Checks a `Db` for `log_stores::on_database` against the contract in log_stores/database.hpp.
/// Returns the first rule that it breaks, or an empty list.
///
///     auto findings = quorate::testing::database_suite([] { return my_db{}; }, empty_directory);
///
/// `make()` returns a `Db` that is not open. `directory` must exist and be empty; the database
/// stays there. The suite blocks for about a second, and needs about 300 MiB of memory and of disk.
/// It makes each call on a new thread.
///
/// To see whether `write` is atomic and reports errors, it limits the size of the process's files
/// during one call, so no other thread should write files meanwhile. That shows nothing on Windows,
/// or for a remote database. The suite cannot see a missing sync.
template <class Make>
std::vector<std::string> database_suite(Make make, std::string const& directory) {
    using database = std::invoke_result_t<Make&>;
    log_stores::require_database_functions<database>();
    if (std::error_code ec; !std::filesystem::is_empty(codecs::to_path(directory), ec))
        return {"database_suite: '" + directory +
                "' must be an existing, empty directory; the database was not tested"};
    if constexpr (log_stores::ordered_database<database>)
        return database_trial<Make>{make, directory}.run();
    else return {};
}

}  // namespace quorate::inline v1::testing

#endif
