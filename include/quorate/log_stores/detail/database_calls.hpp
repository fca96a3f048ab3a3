// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_LOG_STORES_DETAIL_DATABASE_CALLS_HPP
#define QUORATE_LOG_STORES_DETAIL_DATABASE_CALLS_HPP

#include <boost/config.hpp>
#include <concepts>
#include <exception>
#include <quorate/failure.hpp>
#include <quorate/log_stores/database.hpp>
#include <string>
#include <string_view>
#include <system_error>
#include <type_traits>

/// Which functions a `Db` must have (database.hpp), and how its errors become failures.
namespace quorate::inline v1::log_stores {

/// A status of another type would be dropped, and with it the error.
template <class Result>
concept database_result = std::is_void_v<Result> || std::same_as<Result, failure>;

template <class Db>
concept database_opener = requires(Db& db, std::string const& directory, bool const may_create) {
    { db.open(directory, may_create) } -> database_result;
};
template <class Db>
concept database_writer = requires(Db& db, database_batch const& batch) {
    { db.write(batch) } -> database_result;
};
template <class Db>
concept database_scanner = requires(Db& db, std::string_view const from, row_visitor const visit) {
    { db.scan(from, visit) } -> database_result;
};
template <class Db>
concept ordered_database = database_opener<Db> && database_writer<Db> && database_scanner<Db>;

/// Fails to compile, with one message for the first function that is wrong. It is not `consteval`,
/// because its failed evaluation would be a second error.
template <class Db>
void require_database_functions() {
    if constexpr (!database_opener<Db>)
        static_assert(database_opener<Db>,
                      "on_database: the database needs a public open(std::string const& directory, "
                      "bool may_create) that returns void or quorate::failure");
    else if constexpr (!database_writer<Db>)
        static_assert(database_writer<Db>,
                      "on_database: the database needs a public write(quorate::database_batch "
                      "const&) that returns void or quorate::failure");
    else
        static_assert(database_scanner<Db>,
                      "on_database: the database needs a public scan(std::string_view from, "
                      "quorate::row_visitor) that returns void or quorate::failure");
}

/// Returns the failure that `call` returns or throws.
template <class Call>
failure call_database(Call call) {
    auto const run = [&]() -> failure {
        if constexpr (std::is_void_v<decltype(call())>) {
            call();
            return {};
        } else {
            return call();
        }
    };
#ifdef BOOST_NO_EXCEPTIONS
    return run();
#else
    try {
        return run();
    } catch (failure const& f) {
        return {f ? f.code : errc::store_io, f.text};
    } catch (std::system_error const& e) {
        bool const is_full = e.code() == std::errc::no_space_on_device;
        return {is_full ? errc::store_full : errc::store_io, e.what()};
    } catch (std::exception const& e) {
        return {errc::store_io, e.what()};
    } catch (...) {
        return {errc::store_io, "the database threw an exception that is not a std::exception"};
    }
#endif
}

}  // namespace quorate::inline v1::log_stores

#endif
