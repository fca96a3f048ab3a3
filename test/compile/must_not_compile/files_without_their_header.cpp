// error: include <quorate/snapshot_files.hpp>
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <filesystem>
#include <quorate/machines/adapted.hpp>

struct machine {
    using command = int;
    static constexpr bool loads_in_place = true;
    void apply(int);
    void save_files(std::filesystem::path const&) const;
};
quorate::adapted<machine> adapted;
