// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_MACHINES_DETAIL_DEFERRED_BATCHES_HPP
#define QUORATE_MACHINES_DETAIL_DEFERRED_BATCHES_HPP

#include <algorithm>
#include <array>
#include <cstddef>
#include <memory>
#include <quorate/machines/result_types.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/turn_done.hpp>
#include <span>
#include <utility>

namespace quorate::inline v1::machines {

/// The commands and results of a `deferring_machine`. A batch is reused once its `turn_done` has no
/// copy left, so a late call cannot end another batch. Used where the machine runs.
template <class M>
class deferred_batches {
    using command = typename M::command;
    using result = value_of<typename M::result>;

public:
    /// Moves the commands into the next batch, and returns its signal.
    apply_signal::pointer begin(std::span<command> given) {
        auto const found = std::ranges::find_if(signals_, is_free) - signals_.begin();
        current_ = found == kept_max ? (current_ + 1) % kept_max : static_cast<std::size_t>(found);
        auto& signal = signals_[current_];
        if (signal && is_free(signal)) signal->reset();
        else signal = apply_signal::make<batch>();
        current().assign(given);
        return signal;
    }
    std::span<command> commands() const { return {current().commands.get(), current().size}; }
    std::span<result> results() const { return {current().results.get(), current().size}; }
    /// Call it for each result in order. The last call frees what finished commands have allocated.
    result take(std::size_t i) {
        auto value = std::move(current().results[i]);
        if (i + 1 == current().size)
            for (auto const& signal : signals_)
                if (signal && is_free(signal)) static_cast<batch*>(signal->batch())->clear();
        return value;
    }

private:
    /// Workers may still hold the completions of earlier batches when the next one begins.
    static constexpr int kept_max = 8;

    /// It has arrays, because no span can refer to a std::vector<bool>.
    struct batch {
        void assign(std::span<command> given) {
            clear();
            if (capacity < given.size()) {
                auto const larger = std::max(given.size(), 2 * capacity);
                commands = std::make_unique<command[]>(larger);
                results = std::make_unique<result[]>(larger);
                capacity = larger;
            }
            size = given.size();
            std::ranges::move(given, commands.get());
        }
        void clear() {
            for (; size != 0; --size) {
                static_cast<void>(command(std::move(commands[size - 1])));
                results[size - 1] = result();
            }
        }

        std::unique_ptr<command[]> commands;
        std::unique_ptr<result[]> results;
        std::size_t size = 0;
        std::size_t capacity = 0;
    };

    static bool is_free(apply_signal::pointer const& s) { return !s || s->use_count() == 1; }
    batch& current() const { return *static_cast<batch*>(signals_[current_]->batch()); }

    std::array<apply_signal::pointer, kept_max> signals_;
    std::size_t current_ = 0;
};

}  // namespace quorate::inline v1::machines

#endif
