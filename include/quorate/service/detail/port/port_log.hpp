// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_SERVICE_DETAIL_PORT_PORT_LOG_HPP
#define QUORATE_SERVICE_DETAIL_PORT_PORT_LOG_HPP

#include <functional>
#include <quorate/observer.hpp>
#include <string_view>
#include <utility>

namespace quorate::inline v1::service {

/// The function that gets a port's log lines. One from `writing_to` also gets their severity.
class port_log : public std::function<void(std::string_view)> {
public:
    using function::function;
    port_log() = default;
    port_log(function f) : function{std::move(f)} {}

    /// Calls `log.write(std::string_view, events::severity)`. `log` must outlive the port.
    template <class Log>
    static port_log writing_to(Log& log) {
        port_log out{[&log](std::string_view line) { log.write(line, events::severity::info); }};
        out.log_ = &log;
        out.write_ = [](void* to, std::string_view line, events::severity level) {
            static_cast<Log*>(to)->write(line, level);
        };
        return out;
    }

    /// Precondition: the function is not empty.
    void write(std::string_view line, events::severity level) const {
        if (write_) write_(log_, line, level);
        else (*this)(line);
    }

private:
    void* log_ = nullptr;
    void (*write_)(void*, std::string_view, events::severity) = nullptr;
};

}  // namespace quorate::inline v1::service

#endif
