// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_OPTIONS_OF_HPP
#define QUORATE_OPTIONS_OF_HPP

namespace quorate::inline v1 {

/// What a log store, snapshot store or transport is made with. A file that only uses nodes need not
/// know the policy itself: the header with the options declares it, and specializes this
/// (doc/vendoring.md).
template <class Policy>
struct options_of {
    using type = typename Policy::options;
};

/// An open snapshot of this store, likewise.
template <class Store>
struct source_of {
    using type = typename Store::source;
};

namespace snapshot_stores {
struct system_range_functions;
}

}  // namespace quorate::inline v1

#endif
