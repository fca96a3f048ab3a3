// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SIM_STORED_TABLE_HPP
#define QUORATE_TEST_SIM_STORED_TABLE_HPP

#include <array>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <quorate/codec.hpp>
#include <quorate/sim/detail/disk.hpp>
#include <quorate/sim/detail/world.hpp>
#include <quorate/snapshot_files.hpp>
#include <quorate/state_machine.hpp>
#include <span>
#include <string>
#include <support/temporary_directory.hpp>
#include <utility>

/// One table in each form of a state machine, with its store on the simulated disk.
namespace quorate_test::stored {

using namespace quorate;
namespace fs = std::filesystem;

using rows = std::array<std::uint64_t, 3>;
inline constexpr rows imported_rows{101, 202, 303};

/// Writes a record atomically. Until a sync, a power failure may undo any subset of such writes.
template <class Value>
void write_record(sim::disk& disk, std::string const& name, Value const& value) {
    auto const file = disk.open_or_create("store/new");
    file->write(0, encode_value(value));
    file->sync();
    static_cast<void>(disk.rename("store/new", "store/" + name));
}
/// Gives the store data before its node first starts.
inline void fill_store(sim::disk& disk, rows const& values) {
    for (std::size_t i = 0; i < values.size(); ++i)
        write_record(disk, std::to_string(i), values.at(i));
    disk.sync_directory("store");
}

/// Each row is the sum of a page and a change. A commit writes all changes and the position as one
/// record, but a load in place writes the pages one by one. So half a load is a wrong state.
class table {
public:
    struct command {
        std::uint64_t number = 0;
        std::string filler;
    };
    using result = std::uint64_t;

    rows values() const {
        auto all = pages_;
        for (std::size_t i = 0; i < all.size(); ++i) all.at(i) += head_.changes.at(i);
        return all;
    }
    std::uint64_t sum() const {
        auto const all = values();
        return all[0] + 3 * all[1] + 5 * all[2];
    }
    bool has_data() const { return values() != rows{}; }

protected:
    struct head {
        rows changes{};
        machine_position position;
        std::uint64_t payload_bytes = 0;
    };
    struct frozen {
        rows values;
        void save(writer& out) const { out(values, filler()); }
    };
    static std::string filler() { return std::string(600, 'x'); }  ///< for two chunks
    static rows read_rows(reader& in) {
        rows loaded{};
        std::string ignored;
        in(loaded, ignored);
        return loaded;
    }

    void open(sim::process& owner) {
        owner_ = &owner;
        pages_ = {};
        for (std::size_t i = 0; i < pages_.size(); ++i) read(std::to_string(i), pages_.at(i));
        read("head", head_);
    }
    result execute(command const& c) {
        head_.changes.at(c.number % pages_.size()) += 2 * sum() + c.number;
        return sum();
    }
    /// Leaves the store as it is.
    void assign(rows const& loaded) {
        for (std::size_t i = 0; i < pages_.size(); ++i)
            head_.changes.at(i) = loaded.at(i) - pages_.at(i);
    }
    void overwrite(rows const& loaded) {
        pages_ = loaded;
        head_.changes = {};
        for (std::size_t i = 0; i < pages_.size(); ++i)
            if (takes_step()) write_record(*owner_->disk, std::to_string(i), pages_.at(i));
    }
    void write_head(head const& value) const {
        if (takes_step()) write_record(*owner_->disk, "head", value);
    }
    void sync() const {
        if (takes_step()) owner_->disk->sync_directory("store");
    }
    /// Counts as a file operation for `crash_in_disk_job`. False if it must have no effect.
    bool takes_step() const {
        if (!owner_ || owner_->dead) return false;
        auto& left = owner_->disk->faults.crash_after;
        owner_->dead = left != sim::disk_faults::never && left-- == 0;
        return !owner_->dead;
    }

    sim::process* owner_ = nullptr;
    head head_;

private:
    template <class Value>
    void read(std::string const& name, Value& out) const {
        if (auto const file = owner_->disk->find("store/" + name)) decode_value(file->seen(), out);
    }

    rows pages_ = imported_rows;
};

class durable_table : public table {
public:
    machine_position position() const { return head_.position; }
    std::uint64_t payload_bytes() const { return head_.payload_bytes; }
    void commit(machine_position const& to, std::uint64_t payload_bytes = 0) {
        committed_ = head_ = {head_.changes, to, payload_bytes};
        write_head(committed_);
    }
    std::uint64_t sync_commits() const {
        write_head(committed_);  // another machine may have committed since
        sync();
        return filler().size();
    }

protected:
    void open(sim::process& owner) {
        table::open(owner);
        committed_ = head_;
    }

private:
    head committed_;
};

template <class Machine, class Table>
struct form : Table {
    static Machine open_simulated(sim::process& owner) {
        Machine m;
        m.open(owner);
        return m;
    }

protected:
    Machine emptied() const {
        auto m = static_cast<Machine const&>(*this);
        m.head_ = {};
        m.assign({});
        return m;
    }
    void execute_all(std::span<table::command> commands, std::span<table::result> results) {
        for (std::size_t i = 0; i < commands.size(); ++i) results[i] = this->execute(commands[i]);
    }
};

/// Reads its initial state from the store, and never writes there.
struct in_memory : form<in_memory, table> {
    result apply(command const& c) { return execute(c); }
    in_memory fresh() const { return emptied(); }
    void save(writer& out) const { frozen{values()}.save(out); }
    void load(reader& in) { assign(read_rows(in)); }
};

/// Durable and deferring. It loads into a second machine.
struct database : form<database, durable_table> {
    void apply(std::span<command> commands, std::span<result> results, turn_done const& done) {
        execute_all(commands, results);
        done();
    }
    database fresh() const { return emptied(); }
    frozen freeze() const { return {values()}; }
    void save(writer& out) const { freeze().save(out); }
    void load(reader& in) { assign(read_rows(in)); }
};

/// Deferring. Its store has no position.
struct in_place : form<in_place, table> {
    static constexpr bool loads_in_place = true;
    void apply(std::span<command> commands, std::span<result> results, turn_done const& done) {
        execute_all(commands, results);
        write_head(head_);
        done();
    }
    frozen freeze() const { return {values()}; }
    void save(writer& out) const { freeze().save(out); }
    void load(reader& in) {
        overwrite(read_rows(in));
        write_head(head_);
    }
};

struct durable_in_place : form<durable_in_place, durable_table> {
    static constexpr bool loads_in_place = true;
    result apply(command const& c) { return execute(c); }
    void save(writer& out) const { frozen{values()}.save(out); }
    void load(reader& in) { overwrite(read_rows(in)); }
};

/// Its folder brings the position of the node that saved it. The staging directories are real, so
/// they lose nothing in a power failure.
struct in_files : form<in_files, durable_table> {
    static constexpr bool loads_in_place = true;
    result apply(command const& c) { return execute(c); }
    std::uint64_t state_digest() const { return sum(); }

    void save_files(fs::path const& folder) const {
        head const saved{values(), head_.position};
        fs::create_directory(folder);
        std::ofstream{folder / "table", std::ios::binary}.write(
            reinterpret_cast<char const*>(&saved), sizeof saved)
            << filler();
    }
    void load_files(fs::path const& folder) {
        head saved;
        std::ifstream{folder / "table", std::ios::binary}.read(reinterpret_cast<char*>(&saved),
                                                               sizeof saved);
        overwrite(saved.changes);
        commit(saved.position);
    }
    /// Neither a dead process nor the inspection of a disk's copy may change the node's mark.
    fs::path staging_directory() const {
        return takes_step() && !is_inspection() ? own_directory() : root() / "scratch";
    }
    void open(sim::process& owner) {
        durable_table::open(owner);
        if (!is_inspection()) return;
        fs::remove(root() / "scratch" / mark);
        fs::create_directory(root() / "scratch");
        if (fs::exists(own_directory() / mark))
            fs::copy(own_directory() / mark, root() / "scratch");
    }

private:
    static constexpr char const* mark = "quorate-loading";
    static fs::path root() {
        static wal_test::temporary_directory const directory{wal_test::memory_directory()};
        return directory.path();
    }
    fs::path own_directory() const { return root() / std::to_string(owner_->node); }
    bool is_inspection() const { return owner_->disk->speed == nullptr; }
};

}  // namespace quorate_test::stored

#endif
