// warnings
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/with_time.hpp>
#include <variant>

using quorate::timing::check_timed_machine;
struct add {};
struct renew {};
struct base {
    using command = std::variant<add, renew, quorate::with_time>;
    void apply(add);
    void apply(renew);
    void save(quorate::writer&) const;
    void load(quorate::reader&);
};
template <class M>
using timed_access = quorate::timing::access<quorate::adapted<M>>;

struct without_time : base {
    using command = std::variant<add, renew>;
    void on_deadline(quorate::context const&);
};
// refused: on_deadline is never called
static_assert(quorate::check_state_machine<without_time>());

struct not_const : base {
    quorate::cluster_time next_deadline();
};
// refused: next_deadline is ignored
static_assert(check_timed_machine<not_const>());

struct other_time : base {
    void use_time(quorate::duration);
};
// refused: use_time is ignored
static_assert(check_timed_machine<other_time>());

struct hidden : base {
private:
    static bool urgent(command const&);
};
// warning: urgent is ignored; it must be public
auto const hidden_marks = timed_access<hidden>::marks_commands();

struct one_not_static : base {
    static bool urgent(renew const&);
    bool urgent(add const&) const;
};
// warning: urgent is ignored for some or all commands
auto const one_not_static_marks = timed_access<one_not_static>::marks_commands();

// This is correct.
struct renewing : base {
    static bool urgent(renew const&);
    static bool admissible(add const&);
    static bool admissible(renew const&);
};
static_assert(check_timed_machine<renewing>() && timed_access<renewing>::marks_commands());
auto const admitted = quorate::machines::is_admissible<renewing>({});
