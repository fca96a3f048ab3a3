// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_NODE_DETAIL_FILE_POLICIES_HPP
#define QUORATE_NODE_DETAIL_FILE_POLICIES_HPP

#include <concepts>
#include <cstring>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/log_stores/files.hpp>
#include <quorate/log_stores/system_files.hpp>
#include <quorate/options_of.hpp>
#include <type_traits>

/// A file policy may encrypt, so the log and the snapshots must have the same one
/// (rule: one-file-policy).
namespace quorate::inline v1::option_checks {

/// The `type` is void if the store's options have no file policy.
template <class Store>
struct file_policy {
    using type = void;
};
template <class Store>
    requires log_stores::files<decltype(options_of<Store>::type::files)>
struct file_policy<Store> {
    using type = decltype(options_of<Store>::type::files);
};
template <class Store>
using file_policy_of = typename file_policy<Store>::type;

/// The file policy of the first of these stores' options that has one, or else the system's.
template <class First, class... Others>
auto first_file_policy([[maybe_unused]] First const& first,
                       [[maybe_unused]] Others const&... others) {
    if constexpr (requires { requires log_stores::files<decltype(first.files)>; })
        return first.files;
    else if constexpr (sizeof...(Others) != 0) return option_checks::first_file_policy(others...);
    else return log_stores::system_files{};
}

template <class Store>
concept has_own_file_policy = !std::is_void_v<file_policy_of<Store>> &&
                              !std::same_as<file_policy_of<Store>, log_stores::system_files>;
template <class Store>
concept writes_no_files =
    std::is_void_v<file_policy_of<Store>> && requires { requires Store::is_volatile; };

/// Converts to `T`, but not to its bases.
template <class T>
struct exactly {
    template <std::same_as<T> Same>
    operator Same const&() const;
};
/// The operator of a base class does not count, because it would not compare a key that is added.
template <class Files>
concept has_own_equality = requires(Files const& a, exactly<Files> const& b) { a == b; };

template <class Files>
bool is_same_policy([[maybe_unused]] Files const& a, [[maybe_unused]] Files const& b) {
    if constexpr (has_own_equality<Files>) return a == b;
    else if constexpr (std::is_empty_v<Files>) return true;
    else {
        static_assert(std::has_unique_object_representations_v<Files>,
                      "policies: cannot check that the log and the snapshots have the same key; "
                      "give the file policy F itself a bool operator==(F const&) const that "
                      "compares the keys, or returns true if F does not encrypt");
        return std::memcmp(&a, &b, sizeof(Files)) == 0;
    }
}

/// Refuses the options of a node whose log and snapshots might not both be encrypted.
template <class Policies, class Options>
failure validate_file_policies([[maybe_unused]] Options const& o) {
    using log = typename Policies::log_store;
    using snapshots = typename Policies::snapshot_store;
    if constexpr (!(has_own_file_policy<log> || has_own_file_policy<snapshots>) ||
                  writes_no_files<log> || writes_no_files<snapshots> ||
                  requires { requires Policies::separate_file_policies; }) {
        return {};
    } else if constexpr (!std::same_as<file_policy_of<log>, file_policy_of<snapshots>>) {
        static_assert(!has_own_file_policy<log>,
                      "policies: the snapshots lack the log's file policy F, which may encrypt; "
                      "declare using snapshot_store = quorate::snapshot_stores::files<F>, and set "
                      "options.snapshots.files like options.store.files; existing plain snapshots "
                      "are then converted; for exceptions, see doc/own_policies.md");
        static_assert(has_own_file_policy<log>,
                      "policies: the log lacks the snapshots' file policy, which may encrypt; to "
                      "keep the log as it is, declare static constexpr bool "
                      "separate_file_policies = true; to encrypt it, see doc/own_policies.md");
        return {};
    } else {
        if (option_checks::is_same_policy(o.store.files, o.snapshots.files)) return {};
        return {errc::option_invalid,
                "snapshots.files: this file policy differs from store.files, so one of them may "
                "lack the key; if the log has the key, set snapshots.former_files to the present "
                "snapshots.files, and snapshots.files to store.files; otherwise see "
                "doc/own_policies.md"};
    }
}

/// A host writes its snapshots with the file policy of its log.
template <class Policies>
consteval bool check_host_file_policies() {
    using snapshots = typename Policies::snapshot_store;
    static_assert(
        !has_own_file_policy<snapshots> ||
            std::same_as<file_policy_of<snapshots>, file_policy_of<typename Policies::log_store>>,
        "policies: a host ignores the file policy of snapshot_store, which may encrypt, and uses "
        "the log's; delete snapshot_store from its policies; to encrypt the log and the "
        "snapshots, see doc/own_policies.md");
    return true;
}

}  // namespace quorate::inline v1::option_checks

#endif
