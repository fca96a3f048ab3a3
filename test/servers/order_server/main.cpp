// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The server of client/faults.cpp.
#include <quorate/serve.hpp>
#include <support/order_book.hpp>

int main(int argc, char** argv) { return quorate::serve<client_test::order_book>(argc, argv); }
