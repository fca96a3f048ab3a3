// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_ABORTS_HPP
#define QUORATE_TEST_SUPPORT_ABORTS_HPP

// Tests that expect an assertion to fail are compiled only if this macro is defined.
#if !defined(NDEBUG) && defined(__linux__)
#define QUORATE_TEST_ASSERTIONS

#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>
#include <boost/test/unit_test.hpp>
#include <csignal>
#include <string>
#include <string_view>

namespace quorate_test {

/// Calls `f` in a child process. Succeeds if it fails an assertion that contains `condition`.
template <class F>
boost::test_tools::predicate_result fails_assertion(std::string_view condition, F f) {
    int ends[2];
    BOOST_REQUIRE(::pipe(ends) == 0);
    pid_t const child = ::fork();
    BOOST_REQUIRE(child >= 0);
    if (child == 0) {
        ::prctl(PR_SET_DUMPABLE, 0);  // no core file
        // Otherwise Boost.Test would catch the signal, and the child would run the other tests.
        for (int const number : {SIGABRT, SIGSEGV, SIGBUS, SIGILL, SIGFPE})
            static_cast<void>(std::signal(number, SIG_DFL));
        ::dup2(ends[1], STDERR_FILENO);
        [&]() noexcept { f(); }();
        ::_exit(0);
    }
    ::close(ends[1]);
    std::string printed;
    char buffer[512];
    for (ssize_t got = 0; (got = ::read(ends[0], buffer, sizeof buffer)) > 0;)
        printed.append(buffer, static_cast<std::size_t>(got));
    ::close(ends[0]);
    int status = 0;
    BOOST_REQUIRE(::waitpid(child, &status, 0) == child);
    bool const aborted = WIFSIGNALED(status) && WTERMSIG(status) == SIGABRT;
    boost::test_tools::predicate_result result{aborted &&
                                               printed.find(condition) != std::string::npos};
    result.message() << "the child ended with status " << status << " and printed: " << printed;
    return result;
}

}  // namespace quorate_test

#endif

#endif
