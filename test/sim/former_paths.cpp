// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)

// Only released programs include these paths, so nothing else would notice if they did not compile.
#include <quorate/hosting/snapshot_directories.hpp>
#include <quorate/node/node.hpp>
#include <quorate/sim/assembly.hpp>
#include <quorate/sim/disk_law.hpp>
#include <quorate/sim/known_configurations.hpp>
#include <quorate/sim/lost_logs.hpp>
#include <quorate/sim/packet.hpp>
