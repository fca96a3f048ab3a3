// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_INTERFACE_HPP
#define QUORATE_EXAMPLE_SQLITE_INTERFACE_HPP

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

/// What clients send and get. The routes, the JSON and the OpenAPI description follow from it.
namespace sql {

using blob = std::vector<std::byte>;
/// NULL, or one of SQLite's other four storage classes.
using value = std::optional<std::variant<std::int64_t, double, std::string, blob>>;
using row = std::vector<value>;

/// One SQL statement, with a value for each of its parameters.
struct statement {
    std::string sql;
    std::optional<row> parameters{};
};

/// The usual command: all statements take effect, or none.
struct execute {
    std::vector<statement> statements;
};
/// Like `execute`, but foreign keys run no actions and are checked only at the end. So the
/// statements can replace a table that other tables refer to.
struct migrate {
    std::vector<statement> statements;
};
struct effect {
    std::int64_t changes = 0;  ///< rows inserted, updated or deleted, also by triggers
    std::vector<row> rows{};   ///< of SELECT or RETURNING
};
struct execution {
    std::optional<std::string> error{};  ///< why nothing was changed
    std::vector<effect> statements{};
};

/// The query: a statement that only reads.
struct select {
    std::string sql;
    std::optional<row> parameters{};
};
struct selection {
    std::optional<std::string> error{};
    std::vector<std::string> columns{};
    std::vector<row> rows{};
};

}  // namespace sql

#endif
