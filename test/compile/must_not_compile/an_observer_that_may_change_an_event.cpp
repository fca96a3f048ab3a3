// error: observer: on must take its event as const&; otherwise it would never be called
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/observer.hpp>

struct alarm {
    void on(quorate::events::notice&) {}
};

void tell(alarm& a) { quorate::events::notify(a, quorate::events::notice{"hello"}); }
