// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_SNAPSHOT_POLICIES_HPP
#define QUORATE_TEST_SUPPORT_SNAPSHOT_POLICIES_HPP

#include <cstdint>
#include <functional>
#include <memory>
#include <quorate/clocks/manual.hpp>
#include <quorate/driver/detail/machine/machine.hpp>
#include <quorate/failure.hpp>
#include <quorate/snapshot_store.hpp>
#include <quorate/snapshot_stores/memory.hpp>
#include <quorate/types.hpp>
#include <string>
#include <utility>

/// What the parts of a node that work with snapshots need of its policies, without the node.
namespace quorate_test {

/// A store that a test keeps while nodes come and go, and that can refuse to begin, or to be read.
struct refusing_snapshots : quorate::snapshot_stores::memory {
    quorate::failure begin(quorate::snapshot_head const& head, draft& out) {
        return refuses ? refuses : quorate::snapshot_stores::memory::begin(head, out);
    }
    quorate::failure receive(quorate::snapshot_head const& head,
                             quorate::snapshot_digest const& digest, draft& out) {
        return refuses ? refuses : quorate::snapshot_stores::memory::receive(head, digest, out);
    }
    quorate::failure pin(quorate::snapshot_id const& id, source& out) {
        return unreadable ? std::exchange(unreadable, {})
                          : quorate::snapshot_stores::memory::pin(id, out);
    }
    quorate::failure refuses;
    quorate::failure unreadable;  ///< once
    bool claims_volatile = false;
};

/// A node's view of such a store.
class kept_snapshots {
public:
    using draft = refusing_snapshots::draft;
    using source = refusing_snapshots::source;
    struct options {
        refusing_snapshots* kept = nullptr;
        std::string directory{};  ///< for the node's records, if the log has none
    };

    explicit kept_snapshots(options const& o) : store_{*o.kept} {}

    bool is_volatile() const { return store_.claims_volatile; }
    auto open() { return store_.open(); }
    auto list() const { return store_.list(); }
    auto pin(quorate::snapshot_id const& id, source& out) { return store_.pin(id, out); }
    auto remove(quorate::snapshot_id const& id) { return store_.remove(id); }
    auto begin(quorate::snapshot_head const& head, draft& out) { return store_.begin(head, out); }
    auto receive(quorate::snapshot_head const& head, quorate::snapshot_digest const& digest,
                 draft& out) {
        return store_.receive(head, digest, out);
    }
    auto finish(draft& d) { return store_.finish(d); }
    void abandon(draft& d) { store_.abandon(d); }

private:
    refusing_snapshots& store_;
};

struct snapshot_policies {
    using clock = quorate::clocks::manual;
    using snapshot_store = kept_snapshots;
};

/// A machine whose state is `numbers` zeros. It counts what it loads.
struct counting_machine {
    struct frozen_state {
        void save(quorate::writer& out) const {
            for (int i = 0; i < numbers; ++i) out.u64(0);
        }
        int numbers = 0;
        std::shared_ptr<int> alive = std::make_shared<int>();
    };

    using command = std::int64_t;
    using result = void;
    void apply(command) {}
    frozen_state freeze() const {
        frozen_state now{numbers};
        frozen = now.alive;
        return now;
    }
    void save(quorate::writer& out) const { freeze().save(out); }
    void load(quorate::reader& in) {
        loaded = 0;
        while (in.remaining() != 0 && in.ok()) {
            static_cast<void>(in.u64());
            if (in.ok()) ++loaded;
            if (in.ok() && on_load) on_load();
        }
    }

    int numbers = 4;
    inline static std::weak_ptr<int> frozen;  ///< lives as long as the newest frozen state
    inline static int loaded = 0;             ///< so many numbers did the last load give
    inline static std::function<void()> on_load;
};

}  // namespace quorate_test

#endif
