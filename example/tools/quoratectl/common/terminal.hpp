// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_QUORATECTL_COMMON_TERMINAL_HPP
#define QUORATE_EXAMPLE_QUORATECTL_COMMON_TERMINAL_HPP

#include <poll.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>
#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdio>
#include <string>
#include <string_view>

namespace quoratectl {

/// The alternate screen of the terminal. The destructor restores the terminal, also after SIGTERM
/// and SIGHUP.
class terminal {
public:
    static bool is_there() { return ::isatty(0) == 1 && ::isatty(1) == 1; }

    terminal() {
        ::tcgetattr(0, &before_);
        auto quiet = before_;
        // Keys come at once and are not shown. Ctrl-C is one of them.
        quiet.c_lflag &= ~static_cast<::tcflag_t>(ICANON | ECHO | ISIG);
        ::tcsetattr(0, TCSANOW, &quiet);
        for (int const signal : {SIGTERM, SIGHUP}) std::signal(signal, [](int) { ended_ = 1; });
        write("\x1b[?1049h\x1b[?25l");  // the other screen, no cursor
    }
    terminal(terminal const&) = delete;
    terminal& operator=(terminal const&) = delete;
    ~terminal() {
        write("\x1b[?25h\x1b[?1049l");
        ::tcsetattr(0, TCSANOW, &before_);
    }

    /// Shows as much of the text as fits; it must be escaped. The screen is overwritten and not
    /// cleared first, so that nothing flickers.
    static void show(std::string_view text) {
        ::winsize size{};
        if (::ioctl(1, TIOCGWINSZ, &size) != 0 || size.ws_row == 0) size = {24, 80, 0, 0};
        std::string out = "\x1b[H";
        for (int row = 0; row < size.ws_row && !text.empty(); ++row) {
            auto const line = text.substr(0, text.find('\n'));
            text.remove_prefix(std::min(line.size() + 1, text.size()));
            out.append(row == 0 ? "" : "\r\n").append(line.substr(0, size.ws_col)).append("\x1b[K");
        }
        write(out + "\x1b[J");
    }

    /// Waits until then. False after q, Ctrl-C or a signal.
    static bool wait(std::chrono::steady_clock::time_point until) {
        for (;;) {
            auto const left = std::chrono::ceil<std::chrono::milliseconds>(
                until - std::chrono::steady_clock::now());
            ::pollfd keys{0, POLLIN, 0};
            int const ready = ::poll(&keys, 1, static_cast<int>(std::max<long>(0, left.count())));
            if (ended_ != 0) return false;
            if (ready == 0) return true;
            char key = 0;
            bool const is_gone = ready > 0 && ::read(0, &key, 1) < 1;  // the terminal
            if (is_gone || key == 'q' || key == '\x03') return false;
        }
    }

private:
    static void write(std::string_view text) {
        std::fwrite(text.data(), 1, text.size(), stdout);
        std::fflush(stdout);
    }

    static inline std::sig_atomic_t volatile ended_ = 0;
    ::termios before_{};
};

}  // namespace quoratectl

#endif
