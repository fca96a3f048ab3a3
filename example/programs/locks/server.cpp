// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate/serve.hpp>
#include "locks.hpp"

int main(int argc, char** argv) { return quorate::serve<locks>(argc, argv); }
