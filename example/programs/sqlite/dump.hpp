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

/// Rowids are kept, because statements can see them. Only a table WITHOUT ROWID has `index_info`.
/// (`table_list` would tell, too, but it expands every view, without a limit on memory.)
template <class Out>
void dump_rows(connection const& db, Out& out, value const& table) {
    auto const texts = db.run(
        R"(SELECT printf('INSERT INTO "%w"(%s%s) VALUES(%s%s)', ?1, iif(wr, '', '_rowid_,'), names,
                      iif(wr, '', '?,'), marks),
                  printf('SELECT %s%s FROM "%w" NOT INDEXED', iif(wr, '', '_rowid_,'), names, ?1)
           FROM (SELECT count(*) AS wr FROM pragma_index_info(?1)),
                (SELECT group_concat(printf('"%w"', name)) AS names, group_concat('?') AS marks
                 FROM pragma_table_info(?1)))",
        {table})[0];
    out(dump_tag::statement, std::get<std::string>(*texts[0]));
    for (cursor rows{db.handle(), std::get<std::string>(*texts[1])}; rows.next();)
        out(dump_tag::run, rows.columns());
}

/// Objects keep their order, which decides query plans and the order of triggers. So a table is
/// filled before it gets its indexes and triggers. `out` is a `quorate::writer` or a `dump_loader`.
template <class Out>
void dump(connection const& db, Out& out, bool with_rows = true) {
    for (auto const& object : db.run("SELECT sql, type, name FROM sqlite_schema WHERE sql NOT NULL "
                                     "AND name <> 'quorate_records' ORDER BY rowid")) {
        out(dump_tag::statement, std::get<std::string>(*object[0]));
        out(dump_tag::run, row{});
        if (with_rows && text_of(object[1]) == "table") dump_rows(db, out, object[2]);
    }
    out(dump_tag::end);
}

/// Runs the statements of a dump.
class dump_loader {
public:
    explicit dump_loader(connection const& db) : db_{db} {}

    void operator()(dump_tag /*statement*/, std::string text) {
        // SQLite stores an index or view without its last ';', even if that is in a comment.
        if (text.ends_with(';') && !text.starts_with("CREATE TABLE")) text += ';';
        current_.emplace(db_.handle(), text);
    }
    void operator()(dump_tag /*run*/, row const& parameters) {
        if (!current_) throw sqlite_error{SQLITE_ERROR, "a dump begins without a statement"};
        current_->bind(parameters);
        current_->next();
    }
    void operator()(dump_tag /*end*/) { current_.reset(); }

private:
    connection const& db_;
    // At level 1, ADD COLUMN accepts a CHECK with a string in double quotes.
    scoped_option quoted_strings_{db_, SQLITE_DBCONFIG_DQS_DDL, true};
    std::optional<cursor> current_;
};

/// Fails `in` if the bytes are no dump. Throws sqlite_error if this node fails.
inline void load_dump(connection const& db, quorate::reader& in) try {
    dump_loader load{db};
    for (dump_tag tag{}; in(tag), in.ok() && tag != dump_tag::end;) {
        if (tag == dump_tag::statement) {
            load(tag, std::string{in.text()});
        } else if (tag == dump_tag::run) {
            row parameters;
            in(parameters);
            load(tag, parameters);
        } else in.fail();
    }
} catch (sqlite_error const& error) {
    if (!error.is_deterministic()) throw;
    in.fail();
}

/// Fills an empty database as a snapshot would, a row at a time.
inline void copy_database(connection const& from, connection const& to, bool with_rows = true) try {
    dump_loader load{to};
    dump(from, load, with_rows);
} catch (sqlite_error const& error) {
    if (!error.is_deterministic()) throw;
    throw refusal{"the schema has an object that cannot be created again; drop it"};
}

/// A database in memory with the same objects, and no rows.
inline connection copy_schema(connection const& db) {
    connection copy{":memory:"};
    copy_database(db, copy, false);
    return copy;
}

}  // namespace sql

#endif
