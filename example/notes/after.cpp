// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// The server of before.cpp, replicated (doc/existing_programs.md). This file is still C++17.
#include <google/protobuf/text_format.h>
#include <iostream>
#include <stdexcept>
#include "replication.hpp"

int main(int argc, char** argv) try {
    notes::Settings settings;
    if (argc != 4 || !google::protobuf::TextFormat::ParseFromString(argv[3], &settings))
        throw std::runtime_error{"usage: notes_after DIRECTORY PORT SETTINGS; see settings.proto"};
    notes::store store{argv[1]};
    notes::serve_replicated(argv[2], store, settings);
} catch (std::exception const& e) {
    std::cerr << e.what() << '\n';
    return 1;
}
