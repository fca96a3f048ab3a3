// error: quorum: this value is not of the quorum system type that the policies name
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <quorate.hpp>
#include <quorate/backups/restore.hpp>
#include <support/counter.hpp>

void restore(quorate::node_options<quorate::default_policies> const& options,
             quorate::work_progress& progress) {
    quorate::backups::restore<quorate_test::counter>("backup", options, quorate::threshold_tree{},
                                                     "127.0.0.1:0", progress);
}
