// error: fields that are not encoded
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/codec.hpp>
#include <quorate/membership/report.hpp>

struct note {
    quorate::member_report member;
};

auto const bytes = quorate::encode_value(note{});
