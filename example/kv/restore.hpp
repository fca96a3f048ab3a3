// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_RESTORE_HPP
#define QUORATE_EXAMPLE_KV_RESTORE_HPP

#include <sys/stat.h>
#include <unistd.h>
#include <cstdio>
#include <quorate/backups/restore.hpp>
#include <quorate/service/admin/system_text.hpp>
#include <quorate/service/process/piped_backup.hpp>
#include <quorate/service/process/progress_line.hpp>
#include <quorate/work_progress.hpp>
#include <string>
#include "options.hpp"
#include "quorum.hpp"
#include "service_layer.hpp"
#include "store.hpp"

namespace kv {

/// Why this user must not fill the directory; empty if he may. The server would not be able to read
/// what he writes.
inline std::string refuse_directory(std::string const& path) {
    struct ::stat there {};
    if (::stat(path.c_str(), &there) != 0) return "";  // it will be made
    if (there.st_uid != ::geteuid()) return path + " belongs to another user: do this as that user";
    return "";
}

/// `kv --restore`. Gives the exit code.
inline int restore(server_options const& o) {
    auto const alone = majority_of<policies::quorum>({o.id});
    if (!alone) {
        std::fputs("kv: no quorum system of this server's type has this node alone\n", stderr);
        return 1;
    }
    quorate::node_options<policies> node;
    node.id = o.id;
    node.store.directory = o.directory;
    auto const address = o.advertise.empty() ? o.peer : o.advertise;
    auto refused = refuse_directory(o.directory);
    if (address.starts_with("0.0.0.0:") || address.starts_with("[::]:"))
        refused = "others cannot dial " + address + ": say --advertise, too";
    if (!refused.empty()) {
        std::fprintf(stderr, "kv: %s\n", refused.c_str());
        return 1;
    }
    quorate::work_progress progress;
    auto const [report, bad] = [&] {
        progress_line const line{progress};
        auto pipe = piped_backup(o.backup);
        return pipe ? quorate::backups::restore<store>(*pipe, node, *alone, address, progress)
                    : quorate::backups::restore<store>(o.backup, node, *alone, address, progress);
    }();
    if (bad) {
        std::fprintf(stderr, "kv: %s\n", bad.text.c_str());
        return 1;
    }
    std::printf(
        "%snext: start it, without --restore. Others become members like new ones: start "
        "them with kv --join, and name\nthem to kv_ctl add\n",
        quorate::backups::to_text(report).c_str());
    return 0;
}

}  // namespace kv

#endif
