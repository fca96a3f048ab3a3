// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_TEST_SUPPORT_DURABLE_COUNTER_HPP
#define QUORATE_TEST_SUPPORT_DURABLE_COUNTER_HPP

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <quorate/codecs/reader.hpp>
#include <quorate/codecs/writer.hpp>
#include <quorate/shared_bytes.hpp>
#include <quorate/state_machine.hpp>
#include <vector>

namespace quorate_test {

/// What a database has on its disk: a few states, of which the newest has the highest number.
struct machine_disk {
    struct state {
        quorate::machine_position at;
        std::int64_t value = 0;
        std::map<std::uint32_t, std::vector<std::byte>> session_records{};
    };
    std::map<int, state> states;
    std::vector<std::int64_t> applied;  ///< by any machine on this disk, since the node started
    int loads = 0;
    bool is_wide = false;             ///< the program saves twice as much as another one
    int padding = 0;                  ///< further bytes of each snapshot
    std::function<void()> on_load{};  ///< called before the padding is read
};

class durable_counter {
public:
    using command = std::int64_t;
    using result = std::int64_t;

    explicit durable_counter(machine_disk* disk = nullptr) : disk_{disk} {
        if (disk_ && !disk_->states.empty()) now_ = disk_->states.rbegin()->second;
    }
    durable_counter fresh() const {
        durable_counter m;
        m.disk_ = disk_;
        return m;
    }
    result apply(command delta) {
        disk_->applied.push_back(delta);
        return now_.value += delta;
    }
    void commit(quorate::machine_position const& p) {
        now_.at = p;
        auto const last = disk_->states.empty() ? 0 : disk_->states.rbegin()->first;
        disk_->states[last + 1] = now_;
    }
    quorate::machine_position position() const { return now_.at; }
    void put_session_record(std::uint32_t key, quorate::bytes_view value) {
        now_.session_records[key].assign(value.begin(), value.end());
    }
    std::vector<std::byte> session_record(std::uint32_t key) const {
        auto const found = now_.session_records.find(key);
        return found == now_.session_records.end() ? std::vector<std::byte>{} : found->second;
    }
    void save(quorate::writer& out) const {
        for (int i = 0; i < (disk_->is_wide ? 2 : 1); ++i)
            out.u64(static_cast<std::uint64_t>(now_.value));
        for (int i = 0; i < disk_->padding; ++i) out.u8(0);
    }
    void load(quorate::reader& in) {
        now_.value = static_cast<std::int64_t>(in.u64());
        ++disk_->loads;
        if (disk_->on_load) disk_->on_load();
        for (int i = 0; i < disk_->padding; ++i) static_cast<void>(in.u8());
    }
    std::int64_t value() const { return now_.value; }

private:
    machine_disk* disk_;
    machine_disk::state now_;
};

}  // namespace quorate_test

#endif
