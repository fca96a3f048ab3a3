// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_SQLITE_DUMP_HPP
#define QUORATE_EXAMPLE_SQLITE_DUMP_HPP

#include <cstdint>
#include <optional>
#include <quorate/codec.hpp>
#include <string>
#include <variant>
#include "connection.hpp"
#include "interface.hpp"

/// A snapshot is the SQL that builds the database again, a row at a time. The file itself would not
/// do: equal states must give equal bytes, and its pages differ from node to node.
namespace sql {

/// A statement is followed by a row of parameters for each time that it runs.
enum class dump_tag : std::uint8_t { end, statement, run };

inline void dump_statement(quorate::writer& out, std::string const& text) {
    out(dump_tag::statement, text);
}

/// Rowids are kept, because statements can see them.
inline void dump_rows(connection const& db, quorate::writer& out, value const& table) {
    auto const texts = db.run(
        R"(SELECT printf('INSERT INTO "%w"(%s%s) VALUES(%s%s)', t.name, iif(wr, '', '_rowid_,'),
                      group_concat(printf('"%w"', c.name)), iif(wr, '', '?,'), group_concat('?')),
                  printf('SELECT %s* FROM "%w" NOT INDEXED', iif(wr, '', '_rowid_,'), t.name)
           FROM pragma_table_list(?) AS t, pragma_table_info(t.name) AS c)",
        {table})[0];
    dump_statement(out, std::get<std::string>(*texts[0]));
    for (cursor rows{db.handle(), std::get<std::string>(*texts[1])}; rows.next();)
        out(dump_tag::run, rows.columns());
}

/// Objects keep their order, which decides query plans and the order of triggers. So a table is
/// filled before it gets its indexes and triggers.
inline void dump(connection const& db, quorate::writer& out) {
    for (auto const& object : db.run("SELECT sql, type, name FROM sqlite_schema WHERE sql NOT NULL "
                                     "AND name <> 'quorate_records' ORDER BY rowid")) {
        dump_statement(out, std::get<std::string>(*object[0]));
        out(dump_tag::run, row{});
        if (std::get<std::string>(*object[1]) == "table") dump_rows(db, out, object[2]);
    }
    out(dump_tag::end);
}

/// Fails `in` if the bytes are no dump. Throws sqlite_error if this node fails.
inline void load_dump(connection const& db, quorate::reader& in) try {
    std::optional<cursor> current;
    for (dump_tag tag{}; in(tag), in.ok() && tag != dump_tag::end;) {
        if (tag == dump_tag::statement) {
            current.emplace(db.handle(), std::string{in.text()});
        } else if (tag == dump_tag::run && current) {
            row parameters;
            in(parameters);
            current->bind(parameters);
            current->next();
        } else in.fail();
    }
} catch (sqlite_error const& error) {
    if (!error.is_deterministic()) throw;
    in.fail();
}

}  // namespace sql

#endif
