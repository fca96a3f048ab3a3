// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/test/unit_test.hpp>
#include <concepts>
#include <quorate/machines/detail/command_guards.hpp>
#include <variant>

// None of these machines may cause a warning. test/compile/must_not_compile has those that do.
BOOST_AUTO_TEST_SUITE(command_guards)

namespace {

struct add {
    int count = 0;
};
struct take {
    int count = 0;
};
struct base {
    using command = std::variant<add, take>;
};

template <class M>
bool admits(typename M::command const& c) {
    return quorate::machines::is_admissible<M>(c);
}

struct overloaded final : base {
    static bool admissible(add const& a) { return a.count != 1; }
    static bool admissible(take t) noexcept { return t.count != 2; }
};
struct constrained : base {
    template <class T>
        requires(!std::same_as<T, command>)
    static auto admissible(T const& c) {
        return c.count != 1;
    }
    static bool admissible(take const& t) { return t.count != 2; }
};
struct both_forms : base {
    static bool admissible(command const& c) { return c.index() != 0 || std::get<0>(c).count != 1; }
    static bool admissible(take t) noexcept { return t.count != 2; }
};
/// Its template is not written for alternatives, and would not compile with one.
struct with_helper : base {
    template <class Number>
    static auto admissible(Number n) {
        return n != 1;
    }
    static bool admissible(command const& c) {
        return std::visit(
            [&](auto const& each) { return admissible(each.count - static_cast<int>(c.index())); },
            c);
    }
};

template <class M>
void expect_checks() {
    BOOST_TEST((admits<M>(add{2}) && admits<M>(take{1})));
    BOOST_TEST(!admits<M>(add{1}));
    BOOST_TEST(!admits<M>(take{2}));
}

}  // namespace

BOOST_AUTO_TEST_CASE(each_alternative_reaches_its_overload) {
    expect_checks<overloaded>();
    expect_checks<constrained>();
}

BOOST_AUTO_TEST_CASE(a_function_for_the_command_does_not_hide_an_overload) {
    expect_checks<both_forms>();
    expect_checks<with_helper>();
}

BOOST_AUTO_TEST_CASE(a_command_may_have_the_name_of_a_guard) {
    struct machine {
        struct admissible {};
        using command = std::variant<admissible>;
    };
    BOOST_TEST(admits<machine>({}));
}

namespace {
struct frees_by_alternative : base {
    static bool frees_space(take const& t) { return 0 < t.count; }
};
struct frees_in_both_forms : base {
    static bool frees_space(command const& c) { return c.index() == 0 && std::get<0>(c).count < 0; }
    static bool frees_space(take t) { return 0 < t.count; }
};
}  // namespace

BOOST_AUTO_TEST_CASE(only_the_alternatives_that_free_space_need_an_overload) {
    using quorate::machines::is_freeing, quorate::machines::marks_freeing_commands;
    static_assert(!marks_freeing_commands<base>());
    static_assert(marks_freeing_commands<frees_by_alternative>());
    static_assert(marks_freeing_commands<frees_in_both_forms>());
    BOOST_TEST(is_freeing<frees_by_alternative>(take{1}));
    BOOST_TEST(!is_freeing<frees_by_alternative>(take{0}));
    BOOST_TEST(!is_freeing<frees_by_alternative>(add{-1}));
    BOOST_TEST(is_freeing<frees_in_both_forms>(take{1}));
    BOOST_TEST(is_freeing<frees_in_both_forms>(add{-1}));
    BOOST_TEST(!is_freeing<frees_in_both_forms>(add{1}));
}

BOOST_AUTO_TEST_SUITE_END()
