// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// A replicated dictionary whose Raft log is in SQLite. sqlite_db.cpp has all the code for that.
#include <map>
#include <quorate/log_stores/on_database.hpp>
#include <quorate/serve.hpp>
#include <string>
#include <variant>
#include "sqlite_db.hpp"

struct dictionary {
    struct put {
        std::string key;
        std::string value;
    };
    struct get {
        std::string key;
    };
    using command = std::variant<put>;
    using query = std::variant<get>;

    void apply(put const& p) { values[p.key] = p.value; }
    std::string answer(get const& q) const {
        return values.contains(q.key) ? values.at(q.key) : "";
    }

    std::map<std::string, std::string> values;
};

struct dictionary_policies : quorate::serve_policies {
    using log_store = quorate::log_stores::on_database<sqlite_db>;
};

int main(int argc, char** argv) {
    return quorate::serve<dictionary, dictionary_policies>(argc, argv);
}
