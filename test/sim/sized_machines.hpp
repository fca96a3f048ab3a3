// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_SIZED_MACHINES_HPP
#define QUORATE_TEST_SIM_SIZED_MACHINES_HPP

#include <cstddef>
#include <cstdint>
#include <quorate/codec.hpp>
#include <quorate/sim/detail/disk.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/sim/random.hpp>
#include <quorate/state_machine.hpp>
#include <string>
#include <utility>

namespace quorate_test::sized {

using namespace quorate;

/// A state in memory that is only a size. One short command can make it large.
class memory_state {
public:
    struct command {
        std::uint64_t growth = 0;  ///< in bytes
    };
    using result = std::uint64_t;

    result apply(command const& c) { return bytes_ += c.growth; }
    memory_state freeze() const { return *this; }
    void save(writer& out) const { out.text(std::string(bytes_, 'x')); }
    void load(reader& in) { bytes_ = in.text().size(); }

protected:
    std::uint64_t bytes_ = 0;
};

/// The same as a `syncing_machine`, with one file of that size on the simulated disk. A load writes
/// a second file, which the next commit puts in place. Each commit is durable.
class database_state : public memory_state {
public:
    static database_state open_simulated(sim::process& owner, std::string const& directory = {}) {
        database_state opened;
        opened.owner_ = &owner;
        opened.directory_ = directory;
        if (owner.dead) return opened;
        owner.disk->make_directory(directory);
        static_cast<void>(owner.disk->remove(directory + loaded));
        if (auto const file = owner.disk->find(directory + current)) {
            reader in{file->seen()};
            decode(in, opened.position_);
            opened.bytes_ = file->seen().size() - head_bytes;
        }
        return opened;
    }
    database_state fresh() const {
        database_state empty;
        empty.owner_ = owner_;
        empty.directory_ = directory_;
        return empty;
    }
    void load(reader& in) {
        memory_state::load(in);
        is_loaded_ = true;
        if (has_disk()) write_file(loaded);
    }

    bool has_data() const { return bytes_ != 0; }
    machine_position position() const { return position_; }
    void commit(machine_position const& to) {
        position_ = to;
        if (!has_disk()) return;
        if (std::exchange(is_loaded_, false))
            static_cast<void>(owner_->disk->rename(directory_ + loaded, directory_ + current));
        write_file(current);
    }
    std::uint64_t sync_commits() const { return bytes_; }

private:
    static constexpr char const* current = "/current";
    static constexpr char const* loaded = "/loaded";
    static constexpr std::uint64_t head_bytes = 512;

    bool has_disk() const { return owner_ && !owner_->dead; }
    void write_file(char const* name) const {
        writer head;
        encode(head, position_);
        std::byte const last{};
        auto const file = owner_->disk->open_or_create(directory_ + name);
        file->write(head_bytes + bytes_ - 1, {&last, 1});
        file->write(0, head.view());
        file->sync();
        owner_->disk->sync_directory(directory_);
    }

    sim::process* owner_ = nullptr;
    std::string directory_;
    machine_position position_;
    bool is_loaded_ = false;
};

template <class Machine>
struct sized_subject {
    using machine = Machine;
    struct workload {
        static memory_state::command command(sim::random&, std::uint64_t, std::size_t size) {
            return {size};
        }
    };
};

}  // namespace quorate_test::sized

#endif
