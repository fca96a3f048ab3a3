// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_HOSTING_DETAIL_THREAD_SHARE_HPP
#define QUORATE_HOSTING_DETAIL_THREAD_SHARE_HPP

#include <cstdint>
#include <quorate/detail/concat.hpp>
#include <quorate/detail/splitmix64.hpp>
#include <quorate/failure.hpp>
#include <quorate/types.hpp>
#include <string>

namespace quorate::inline v1::hosting {

class thread_team;

inline constexpr std::uint32_t threads_max = 64;

/// Which part of a host an engine runs. With `serve_groups --threads`, each thread has a complete
/// engine, with its own log and links (doc/design.md).
struct thread_share {
    std::uint32_t index = 0;
    std::uint32_t count = 1;
    thread_team* team = nullptr;  ///< set while several engines run; it outlives them

    bool is_first() const { return index == 0; }
};

/// Only such policies compile the code for several threads.
template <class Policies>
concept allows_threads = requires { typename Policies::threaded_host_tag; };

/// The thread that runs the group on every host. The result never changes between releases. The
/// highest numbers belong to the first thread, because a catalog takes one of them. Of the other
/// groups it gets half as many as another thread, because it also serves the clients.
inline std::uint32_t thread_of(group_id group, std::uint32_t count) {
    if (count == 1 || group.value >> 32U == UINT32_MAX) return 0;
    auto state = ~group.value;  // other hashes of the number choose its hosts and its leader
    return static_cast<std::uint32_t>(codecs::splitmix64(state) % (2 * count - 1) + 1) / 2;
}

/// Inside the host's directory, which itself has the files of the first thread.
inline std::string folder_of_thread(std::uint32_t index) {
    return codecs::concat({"thread-", index});
}

/// Turns a host's options into those of one thread's log.
template <class Options>
Options options_of_thread(Options whole, std::uint32_t index) {
    whole.thread.index = index;
    if (index != 0) whole.directory += "/" + folder_of_thread(index);
    return whole;
}

/// What a thread's hello has in place of a term policy, so that every release refuses a mismatch
/// (rule: threads-agree).
inline std::string handshake_text(thread_share t) {
    if (t.count == 1) return {};
    auto const flag = codecs::concat({"--threads ", t.count});
    return t.is_first() ? flag : codecs::concat({flag, " (thread ", t.index, ")"});
}

/// Fails unless a log that was created as `stored` is opened in the same way.
[[gnu::cold]] inline failure check_thread(thread_share stored, thread_share own) {
    if (stored.index != own.index)
        return {errc::option_invalid,
                codecs::concat({"this log belongs to thread ", stored.index,
                                " of a host; use that host's whole directory, unchanged"})};
    if (stored.count == own.count) return {};
    return {errc::option_invalid,
            codecs::concat({"this directory was created with --threads ", stored.count, ", not ",
                            own.count, "; keep that number, or change it by a backup and a restore",
                            " (doc/groups_sizing.md)"})};
}

[[gnu::cold]] inline failure missing_thread_log(std::string const& directory) {
    return {errc::store_corrupt,
            directory +
                ": the log of one of this host's threads is missing; check --threads, put the "
                "files back, or start the host with an empty directory"};
}

}  // namespace quorate::inline v1::hosting

#endif
