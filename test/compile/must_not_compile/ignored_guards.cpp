// warnings
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#define QUORATE_SEPARATE_SERVICE
#include <quorate/service/detail/machine/table_of.hpp>
#include <variant>

using quorate::service::right;
struct add {};
struct tick {};
struct take {};
struct base {
    using command = std::variant<add, tick, take>;
};

struct incomplete : base {
    static bool admissible(add const&);
    static bool admissible(tick const&);
    static right needs(add const&);
    static right needs(tick const&);
};
// refused: admissible is ignored for some or all commands
auto const incomplete_admits = quorate::machines::is_admissible<incomplete>({});
// refused: needs is ignored for some or all commands
auto const incomplete_needs = quorate::service::right_for<incomplete>({});

struct hidden : base {
private:
    static bool admissible(command const&);
    static right needs(command const&);
};
// refused: admissible is ignored
auto const hidden_admits = quorate::machines::is_admissible<hidden>({});
// refused: needs is ignored
auto const hidden_needs = quorate::service::right_for<hidden>({});

struct not_static final : base {
    bool admissible(add const&) const;
    bool admissible(tick const&) const;
};
// refused: admissible is ignored
auto const not_static_admits = quorate::machines::is_admissible<not_static>({});

struct one_not_static : base {
    static bool admissible(command const&);
    bool admissible(tick const&) const;
};
// refused: admissible is ignored
auto const one_not_static_admits = quorate::machines::is_admissible<one_not_static>({});

struct other_answer : base {
    static right needs(command const&);
    static bool needs(tick const&);
};
// refused: needs is ignored
auto const other_answer_needs = quorate::service::right_for<other_answer>({});

struct catch_all : base {
    static bool admissible(auto const&) { return true; }
    static right needs(auto const&) { return right::write; }
    static right needs(tick const&);
};
// refused: the template admissible gets the whole command
auto const catch_all_admits = quorate::machines::is_admissible<catch_all>({});
// refused: the function template needs gets the whole command
auto const catch_all_needs = quorate::service::right_for<catch_all>({});

struct frees_on_object : base {
    static bool frees_space(take const&);
    bool frees_space(tick const&) const;
};
// warning: frees_space is ignored for some or all commands
auto const frees_on_object_marks = quorate::machines::marks_freeing_commands<frees_on_object>();

struct frees_in_private : base {
private:
    static bool frees_space(command const&);
};
// warning: frees_space is ignored
auto const frees_in_private_marks = quorate::machines::marks_freeing_commands<frees_in_private>();

struct with_query : base {
    using query = int;
};
struct keys_on_object : with_query {
    static void query_keys(int, quorate::watch_keys&);
    static void changed_keys(add const&, quorate::watch_keys&);
    void changed_keys(take const&, quorate::watch_keys&) const;
};
// warning: changed_keys is ignored
auto const keys_on_object_names = quorate::service::names_keys<keys_on_object>();

struct keys_by_value : with_query {
    static void query_keys(int, quorate::watch_keys);
};
// warning: query_keys is ignored
auto const keys_by_value_names = quorate::service::names_keys<keys_by_value>();

struct only_query_keys : with_query {
    static void query_keys(int, quorate::watch_keys&);
};
// warning: watch keys are ignored unless the state machine has both
auto const only_query_keys_names = quorate::service::names_keys<only_query_keys>();
