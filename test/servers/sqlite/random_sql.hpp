// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SQLITE_RANDOM_SQL_HPP
#define QUORATE_TEST_SQLITE_RANDOM_SQL_HPP

#include <cstddef>
#include <cstdint>
#include <map>
#include <random>
#include <string>
#include <string_view>
#include <vector>

namespace sqlite_test {

/// Writes random SQL from a grammar. There are few names, so that statements meet each other's
/// objects. Many statements are invalid, because their errors must be equal on all replicas too.
class random_sql {
public:
    explicit random_sql(std::uint64_t seed) : random_{seed} {}

    std::size_t below(std::size_t limit) { return random_() % limit; }

    /// Replaces each `@x` in `pattern` by one of the choices for the letter x.
    std::string expand(std::string_view pattern, int depth = 0) {
        std::string text;
        for (auto at = pattern.find('@'); at != pattern.npos; at = pattern.find('@')) {
            auto const& choices = grammar.at(pattern[at + 1]);
            text += pattern.substr(0, at);
            text += expand(choices[depth < 8 ? below(choices.size()) : 0], depth + 1);
            pattern.remove_prefix(at + 2);
        }
        return text += pattern;
    }

private:
    // The first choice of each letter ends the recursion.
    // clang-format off
    static inline std::map<char, std::vector<std::string_view>> const grammar{
        // statements
        {'S', {"@W", "@W", "@W", "@W", "@W", "@W RETURNING *", "@Q", "@D", "@D", "@A"}},
        {'W', {"INSERT @r INTO @t(a, b, c) VALUES(@v, @v, @v), (@v, @v, @v)",
               "INSERT @r INTO @t(a, b, c) VALUES(@v, @v, @v)",
               "INSERT @r INTO @t(@n) VALUES(@v)",
               "INSERT INTO @t(a, b) VALUES(@v, @v) ON CONFLICT DO UPDATE SET @n = @e",
               "INSERT @r INTO @t SELECT * FROM @t",
               "INSERT @r INTO @t(a, b, c) SELECT @e, @e, @e FROM @f LIMIT 9",
               "INSERT OR IGNORE INTO @t(a, b, c) SELECT key, @v, hex(zeroblob(key * 99)) || key "
                   "FROM json_each('[0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0]')",
               "UPDATE @r @t SET @n = @e WHERE @p", "UPDATE @r @t SET @n = @e, @n = @v",
               "DELETE FROM @t WHERE @p"}},
        // A trigger that could double rows or values would make a run take minutes.
        {'B', {"INSERT @r INTO @t(a, b, c) VALUES(@v, @v, @v)", "DELETE FROM @t WHERE @p",
               "UPDATE @r @t SET @n = @v WHERE @p"}},
        {'Q', {"SELECT * FROM @f LIMIT 9", "SELECT @e, @e FROM @f WHERE @p LIMIT 9",
               "SELECT count(*), max(@e), json_group_array(@n) FROM @f GROUP BY @e LIMIT 9",
               "SELECT @x FROM @t WHERE @p ORDER BY 1 LIMIT 9",
               "SELECT x.@n, y.@n FROM @f x JOIN @f y USING(@n) LIMIT 9"}},
        {'D', {"@T", "@T", "@I", "@I", "@I", "CREATE TABLE @t AS SELECT @e a, @e b, c FROM @f",
               "CREATE VIEW @w AS @Q@E", "CREATE VIEW @w(a, b, c) AS SELECT @e, @e, @e FROM @f",
               "CREATE TRIGGER @i @g ON @t BEGIN @B; END",
               "CREATE TRIGGER @i @g ON @t WHEN @v BEGIN SELECT raise(@z); END",
               "DROP TABLE @t", "DROP INDEX @i", "DROP VIEW @w", "DROP TRIGGER @i", "REINDEX",
               "DELETE FROM @t"}},
        {'T', {"CREATE TABLE @t(@C)", "CREATE TABLE @t(@C, PRIMARY KEY(a) @R)",
               "CREATE TABLE @t(@C, PRIMARY KEY(a) @R) @o@E", "CREATE TABLE @t(@C, @K) @o@E"}},
        {'C', {"a @y @k, b @y @k, c @y @k"}},
        {'I', {"CREATE @u INDEX @i ON @t(@x)@E", "CREATE @u INDEX @i ON @t(@n, @x DESC)@E",
               "CREATE @u INDEX @i ON @t(@n) WHERE @p@E"}},
        {'A', {"ALTER TABLE @t ADD @m @y DEFAULT @l @k@E", "ALTER TABLE @t ADD @m @y DEFAULT @l",
               "ALTER TABLE @t ADD @m @y @k", "ALTER TABLE @t DROP c", "ALTER TABLE @t DROP @m",
               "ALTER TABLE @t RENAME c TO @m", "ALTER TABLE @t RENAME @m TO c",
               "ALTER TABLE @t RENAME TO @t"}},
        {'E', {"", "", "", " ;", " -- note;;", " /* note */ "}},
        // names
        {'t', {"t", "t", "t", "u", "u", "\"\""}},
        {'w', {"v", "w"}},
        {'f', {"@t", "@t", "@t", "@w"}},
        {'i', {"i", "j", "k", "l", "m"}},
        {'n', {"a", "a", "a", "b", "b", "b", "c", "c", "\"c\"", "@m"}},
        {'m', {"d", "d", "oid", "rowid", "\"true\""}},
        // parts of definitions
        {'y', {"", "ANY", "INT", "INTEGER", "INTEGER", "REAL", "TEXT", "TEXT", "BLOB", "NUMERIC"}},
        {'k', {"", "", "", "", "", "", "", "UNIQUE @R", "NOT NULL @R", "DEFAULT @l",
               "COLLATE NOCASE", "COLLATE RTRIM", "CHECK(@p)",
               "CHECK(true OR unknown())", "@F", "@k @k"}},
        {'K', {"UNIQUE(a) @R", "UNIQUE(a), PRIMARY KEY(b DESC, a COLLATE NOCASE)", "g AS (a)"}},
        {'F', {"REFERENCES @t ON DELETE @a ON UPDATE @a",
               "REFERENCES @t(a) ON DELETE @a DEFERRABLE INITIALLY DEFERRED"}},
        {'a', {"NO ACTION", "CASCADE", "SET NULL", "SET DEFAULT", "RESTRICT"}},
        {'o', {"", "STRICT", "WITHOUT ROWID"}},
        {'u', {"", "", "UNIQUE"}},
        {'R', {"", "", "ON CONFLICT REPLACE", "ON CONFLICT IGNORE"}},
        {'r', {"", "", "OR REPLACE", "OR IGNORE", "OR FAIL", "OR ROLLBACK"}},
        {'g', {"AFTER INSERT", "BEFORE INSERT", "AFTER UPDATE", "BEFORE UPDATE", "AFTER DELETE",
               "BEFORE DELETE"}},
        {'z', {"IGNORE", "ROLLBACK, 'no'", "FAIL, 'no'"}},
        // values and expressions
        {'l', {"1", "2", "3", "0", "-1", "1.0", "-0.0", "1.5", "1e18", "1e999", "9007199254740993",
               "-9223372036854775808", "0x10", "'1'", "'1.0'", "'a'", "'A'", "'a '", "''", "'[1]'",
               "x''", "x'31'", "NULL", "TRUE", "FALSE"}},
        {'v', {"@l", "@l", "@l", "@l", "1", "2", "json_array(1)", "json('1')", "zeroblob(2)",
               "last_insert_rowid()"}},
        {'e', {"@n", "@n", "@v", "@x"}},
        {'x', {"@n", "@n", "@n COLLATE NOCASE", "@x + @l", "@x || @l", "-(@x)", "@x / 2",
               "typeof(@x)", "quote(@x)", "length(@x)", "lower(@x)", "abs(@x)", "CAST(@x AS @y)",
               "coalesce(@x, @l)", "iif(@p, @x, @l)", "printf('%s', @x)", "json_quote(@x)",
               "json_array(@x)", "json_valid(@x)", "json_extract(@x, '$')"}},
        {'p', {"@n > @l", "@x = @l", "@x < @x", "@n IS NOT NULL", "@n IN (@l, @l)", "@n LIKE '1%'",
               "@p AND @p", "@p OR @p", "oid > 2", "true"}}};
    // clang-format on

    std::mt19937_64 random_;
};

}  // namespace sqlite_test

#endif
