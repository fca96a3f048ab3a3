// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_USER_HPP
#define QUORATE_USER_HPP

#include <string>

namespace quorate::inline v1 {

/// A field of a command that the server fills with the name of the caller. A `server` overwrites
/// the field with the name of the caller's token or certificate, so no client can forge it. JSON
/// and OpenAPI omit it. A program that proposes to a node directly sets the name itself.
///
/// It must be a direct field of the command's struct, and that struct must not have its own
/// `encode` and `decode`. The name is empty if the port needs no credentials. In a `since<N,
/// user>`, it is also empty until the server that takes the request has learned of the upgrade to
/// release N. An empty name must therefore grant nothing.
///
/// That holds even if the command is applied after the upgrade. The name is also empty if a program
/// proposes the command directly without setting it. The server sets the name before it calls
/// `needs` and `admissible`, and the log stores it. Queries, answers and results cannot have such a
/// field; return a name as a `std::string`.
struct user {
    std::string name;
    friend bool operator==(user const&, user const&) = default;
};

}  // namespace quorate::inline v1

#endif
