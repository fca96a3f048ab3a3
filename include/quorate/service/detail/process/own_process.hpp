// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PROCESS_OWN_PROCESS_HPP
#define QUORATE_SERVICE_DETAIL_PROCESS_OWN_PROCESS_HPP

#include <fcntl.h>
#include <csignal>
#include <initializer_list>
#ifdef _WIN32
#include <io.h>
#else
#include <unistd.h>
#endif

/// The first calls of a `main`. They change the whole process.
namespace quorate::inline v1::service {

#ifndef _WIN32
/// Ignores a signal, unless the process has a handler for it.
inline void ignore_signal(int number) {
    struct ::sigaction now {};
    if (::sigaction(number, nullptr, &now) != 0 || now.sa_handler != SIG_DFL) return;
    now.sa_handler = SIG_IGN;
    ::sigaction(number, &now, nullptr);
}
#endif

/// Lets only SIGINT, SIGTERM, SIGQUIT and the signals of a crash end the process. By default a
/// closed terminal, a log without a reader, or a file that reaches `ulimit -f` would end it too;
/// now the call fails with an error. Windows has no such signals.
inline void outlive_signals() {
#ifndef _WIN32
    for (int const number : {SIGHUP, SIGPIPE, SIGXFSZ, SIGXCPU, SIGUSR1, SIGUSR2, SIGALRM,
                             SIGVTALRM, SIGPROF, SIGIO, SIGTTIN, SIGTTOU})
        ignore_signal(number);
#endif
#ifdef SIGPWR
    ignore_signal(SIGPWR);
#endif
#ifdef SIGSTKFLT
    ignore_signal(SIGSTKFLT);
#endif
#ifdef SIGRTMIN
    for (int number = SIGRTMIN; number <= SIGRTMAX; ++number) ignore_signal(number);
#endif
}

/// Opens the null device for each standard stream that the parent process has closed. Otherwise the
/// next files would get their descriptors, and the log would be written into the data. Call it
/// before any file is opened.
inline void keep_standard_streams() {
    for (int descriptor = 0; descriptor <= 2; ++descriptor) {
#ifdef _WIN32
        // The C runtime always reserves these three, with the handle -2 if the stream is missing.
        if (::_get_osfhandle(descriptor) == -2) ::_dup2(::_open("NUL", _O_RDWR), descriptor);
#else
        if (::fcntl(descriptor, F_GETFD) < 0) ::open("/dev/null", O_RDWR);  // gets the lowest
#endif
    }
}

}  // namespace quorate::inline v1::service

#endif
