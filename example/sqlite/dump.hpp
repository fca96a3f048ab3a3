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

/// Rowids are kept, because statements can see them. Only a table WITHOUT ROWID has `index_info`.
/// (`table_list` would tell, too, but it expands every view, without a limit on memory.)
inline void dump_rows(connection const& db, quorate::writer& out, value const& table) {
    auto const texts = db.run(
        R"(SELECT printf('INSERT INTO "%w"(%s%s) VALUES(%s%s)', ?1, iif(wr, '', '_rowid_,'), names,
                      iif(wr, '', '?,'), marks),
                  printf('SELECT %s%s FROM "%w" NOT INDEXED', iif(wr, '', '_rowid_,'), names, ?1)
           FROM (SELECT count(*) AS wr FROM pragma_index_info(?1)),
                (SELECT group_concat(printf('"%w"', name)) AS names, group_concat('?') AS marks
                 FROM pragma_table_info(?1)))",
        {table})[0];
    dump_statement(out, std::get<std::string>(*texts[0]));
    for (cursor rows{db.handle(), std::get<std::string>(*texts[1])}; rows.next();)
        out(dump_tag::run, rows.columns());
}

/// Objects keep their order, which decides query plans and the order of triggers. So a table is
/// filled before it gets its indexes and triggers.
inline void dump(connection const& db, quorate::writer& out, bool with_rows = true) {
    for (auto const& object : db.run("SELECT sql, type, name FROM sqlite_schema WHERE sql NOT NULL "
                                     "AND name <> 'quorate_records' ORDER BY rowid")) {
        dump_statement(out, std::get<std::string>(*object[0]));
        out(dump_tag::run, row{});
        if (with_rows && text_of(object[1]) == "table") dump_rows(db, out, object[2]);
    }
    out(dump_tag::end);
}

/// Fails `in` if the bytes are no dump. Throws sqlite_error if this node fails.
inline void load_dump(connection const& db, quorate::reader& in) try {
    // At level 1, ADD COLUMN accepts a CHECK with a string in double quotes.
    scoped_option const quoted_strings{db, SQLITE_DBCONFIG_DQS_DDL, true};
    std::optional<cursor> current;
    for (dump_tag tag{}; in(tag), in.ok() && tag != dump_tag::end;) {
        if (tag == dump_tag::statement) {
            std::string text{in.text()};
            // SQLite stores an index or view without its last ';', even if that is in a comment.
            if (text.ends_with(';') && !text.starts_with("CREATE TABLE")) text += ';';
            current.emplace(db.handle(), text);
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

/// A database in memory with the same objects, and no rows.
inline connection copy_schema(connection const& db) {
    quorate::writer out;
    dump(db, out, false);
    quorate::reader in{out.view()};
    connection copy{":memory:"};
    load_dump(copy, in);
    if (!in.ok()) throw refusal{"the schema has an object that cannot be created again; drop it"};
    return copy;
}

}  // namespace sql

#endif
