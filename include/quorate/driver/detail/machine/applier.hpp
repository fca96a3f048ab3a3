// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_DRIVER_DETAIL_MACHINE_APPLIER_HPP
#define QUORATE_DRIVER_DETAIL_MACHINE_APPLIER_HPP

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <quorate/codec.hpp>
#include <quorate/detail/concat.hpp>
#include <quorate/driver/detail/calls/operation.hpp>
#include <quorate/driver/detail/calls/requests.hpp>
#include <quorate/driver/detail/machine/machine_state.hpp>
#include <quorate/driver/detail/machine/machine_traits.hpp>
#include <quorate/driver/detail/machine/seen_index.hpp>
#include <quorate/driver/detail/machine/turn_results.hpp>
#include <quorate/entry_run.hpp>
#include <quorate/errc.hpp>
#include <quorate/failure.hpp>
#include <quorate/known_types.hpp>
#include <quorate/machines/detail/throw_if.hpp>
#include <quorate/machines/detail/time/access.hpp>
#include <quorate/membership/detail/era.hpp>
#include <quorate/state_machine.hpp>
#include <quorate/time.hpp>
#include <quorate/turn_done.hpp>
#include <quorate/types.hpp>
#include <span>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace quorate::inline v1::driver {

/// What the log says, up to some entry, of those behind it.
struct log_past {
    membership::era era;
    std::uint64_t payload_bytes = 0;  ///< snapshot_head::payload_bytes

    void pass(bytes_view payload) {
        if (payload_bytes != 0) payload_bytes += entry_header_size + payload.size();
    }
    void pass_configuration(bytes_view payload) {
        bool const begins = era.level == 0;
        era = membership::era_of(payload);
        if (!begins) return pass(payload);
        payload_bytes = era.level == 0 ? 0 : entry_header_size + payload.size();
    }
};

/// What the state machine does next, and how far it came. It applies entries, and then answers
/// reads. If that takes too long it stops in between, and another turn follows.
struct machine_turn {
    /// Entries that are applied, or beyond `last`, are skipped.
    std::span<entry_run const> runs;
    log_index last;         ///< the last entry that is due
    instant since;          ///< when the turn was made
    instant until;          ///< the turn should end then
    log_index applied;      ///< how far the machine has come
    std::uint64_t bytes{};  ///< of the entries that it applied in this turn
    log_past past;          ///< up to there
    cluster_id cluster;     ///< of this node
    /// It ends behind the entry with which `past.payload_bytes` reaches this: there all nodes save
    /// the same state (rule: same-points-everywhere).
    std::uint64_t save_at = ~std::uint64_t{0};
    seen_index* seen = nullptr;  ///< by callers of this node, in any turn
    bool has_callers = true;     ///< somebody waits for results, or compares them
    /// An entry that resets fields of the state takes as long as a save. If this is true, that
    /// entry gets a turn without other entries and reads (rule: resets-leave-the-strand).
    bool isolates_resets = false;
    bool is_reset_next = false;         ///< the next turn is such a turn
    timing::turn_time* time = nullptr;  ///< only a node with a timed machine sets it
    /// The end of a deferred `apply` that has begun. If the turn may be suspended, `run` returns
    /// instead of waiting for it, and is called again when it has come.
    machines::apply_signal::pointer pending;
    bool may_suspend = false;
    bool is_suspended = false;
    /// They may run when `last` is applied.
    std::vector<pending_read> reads;
    std::size_t answered = 0;  ///< so many of the reads, from the first one on, have run
    failure bad;               ///< nothing after it was applied
    std::mutex guard;  ///< protects the reads: one may be cancelled while the turn is under way

    /// The next read to run; null if it was cancelled.
    read_operation next_read() {
        std::lock_guard const lock{guard};
        return std::move(reads[answered++].op);
    }
    /// Cancels a read that has not begun to run. False if it is not here.
    bool cancel(std::uint64_t id) {
        read_operation op;
        {
            std::lock_guard const lock{guard};
            for (auto i = answered; i < reads.size(); ++i)
                if (reads[i].op && reads[i].id == id) op = std::move(reads[i].op);
        }
        if (op) complete(op, errc::cancelled, nullptr);  // under no lock of ours (Z86)
        return static_cast<bool>(op);
    }
};

/// Steps of unknown length until a time is over. To look at the clock takes longer than a small
/// command, so the number of steps between two looks doubles as long as they are fast.
class paced_steps {
public:
    /// At most `most` steps go without a look: if they are slow all of a sudden, the time is
    /// exceeded by as much as they take.
    paced_steps(instant since, instant until, std::uint32_t most)
        : last_look_{since}, until_{until}, most_{most} {}

    /// May another one begin? The first one always may.
    template <class Clock>
    bool next(Clock& clock) {
        if (left_ == 0) look(clock.now());
        return left_ != 0 && left_-- != 0;
    }
    /// So many more may begin before the next look.
    std::uint32_t left() const { return left_; }

private:
    void look(instant now) {
        if (until_ <= now) return;
        bool const fast = 8 * (now - last_look_) <= until_ - now;
        steps_ = fast ? std::min(2 * steps_, most_) : 1;
        left_ = steps_;
        last_look_ = now;
    }

    instant last_look_;
    instant until_;
    std::uint32_t most_;
    std::uint32_t steps_ = 1;
    std::uint32_t left_ = 1;
};

/// What a machine did when it threw. It had got the entries up to `taken`.
inline std::string last_words(machine_turn const& t, log_index taken) {
    if (next(t.applied) != taken)
        return codecs::concat({"applied the commands at the indices ", next(t.applied).value,
                               " to ", taken.value, " together"});
    std::string text;
    for (auto const& run : t.runs)
        for_each_entry(run, [&](entry_view const& e) {
            if (e.header.index != taken) return;
            if (e.header.kind == entry_kind::configuration)
                text = codecs::concat({"changed to the level of entry ", taken.value});
            else
                text = codecs::concat({"applied the command at index ", e.header.index.value,
                                       ", of term ", e.header.term.value, " and ", e.payload.size(),
                                       " bytes"});
        });
    return text;
}

/// The standard library's vector<bool> has no array of which a span could be made. This one has.
class bools {
public:
    bool* data() { return all_.get(); }
    std::size_t size() const { return size_; }
    bool empty() const { return size_ == 0; }
    void clear() { size_ = 0; }
    void push_back(bool b) {
        resize(size_ + 1);
        all_[size_ - 1] = b;
    }
    void resize(std::size_t size) {
        if (room_ < size) {
            room_ = std::max(size, 2 * room_);
            auto more = std::make_unique<bool[]>(room_);
            std::copy_n(all_.get(), size_, more.get());
            all_ = std::move(more);
        }
        if (size_ < size) std::fill(all_.get() + size_, all_.get() + size, false);
        size_ = size;
    }

private:
    std::unique_ptr<bool[]> all_;
    std::size_t size_ = 0;
    std::size_t room_ = 0;
};
template <class T>
using array_of = std::conditional_t<std::is_same_v<T, bool>, bools, std::vector<T>>;

/// The state machine of this node, and the results that wait for their callers.
template <class Machine>
class applier {
public:
    /// Replaces the machine by a fresh one. Without a function, an upgrade reloads it in place.
    struct renewer {
        void* self = nullptr;
        void (*renew)(void* self, Machine&) = nullptr;
    };

    explicit applier(Machine&& machine, renewer fresh = {})
        : machine_{std::move(machine)}, fresh_{fresh} {}

    Machine& machine() { return machine_; }
    /// The log that it applies is that of this store.
    void belongs_to(incarnation store) { store_ = store; }
    incarnation store() const { return store_; }

    /// Takes a turn, with one entry or read at least. Blocks as long as the machine does. A failure
    /// (a command that does not decode, a machine that throws) names the entry; that entry and
    /// those behind it are not applied.
    template <class Clock>
    void run(machine_turn& t, Clock& clock) {
        if (!std::exchange(t.is_suspended, false)) begun_at_ = taken_ = t.applied;
        bool const is_reset = t.is_reset_next;
        auto thrown = apply_due(t, clock);
        if (t.is_suspended) return;
        if constexpr (time::is_timed)
            if (!thrown && t.time)
                thrown = call_machine([] { return "was asked for its next deadline"; },
                                      [&] { t.time->machine = time::status(machine_); });
        if constexpr (durable_machine<Machine>)
            if (!thrown && !t.bad && begun_at_ < taken_)
                thrown = driver::commit_machine(machine_, {store_, {taken_term_, taken_}},
                                                t.past.payload_bytes);
        if (thrown) {
            t.bad = std::move(thrown);
            if constexpr (takes_batches) indices_.clear(), batch_.clear();  // there was one batch
        }
        if (t.seen) t.seen->rise(t.applied);
        if (t.bad || t.applied < t.last || t.reads.empty() || is_reset) return;
        // Reads have as much time again. Otherwise slow commands would keep them waiting for ever.
        auto const now = clock.now();
        due_handlers answered;
        asked_machine asked{&machine_, {t.cluster, t.applied}};
        if constexpr (time::is_timed)
            if (t.time) asked.now = std::max(t.time->estimate, t.time->machine.now);
        for (paced_steps steps{now, now + (t.until - t.since), steps_max};
             t.answered < t.reads.size() && steps.next(clock);) {
            if (auto op = t.next_read())
                complete_with(answered, op, error_code{}, static_cast<void const*>(&asked));
            if (steps.left() == 0) answered.post();  // the next query may be slow
        }
        answered.post();
    }

    /// The cluster's level rises. A machine that has set fields of a new release is first reloaded,
    /// as from a snapshot (rule: upgrades-reset-new-fields). Throws what the machine throws.
    void raise_level([[maybe_unused]] std::uint32_t from, std::uint32_t to) {
        if constexpr (may_reset)
            if (fresh_.renew && begins_release(from, to) && machines::omits_set_fields(machine_))
                reload(from);
        driver::use_level(machine_, levels::for_machine(to, innermost<Machine>::wrappers));
    }
    /// Saves the state at this level, and loads it into a fresh machine, which replaces this one.
    /// Throws if that fails, and the machine must not be used then.
    void reload(std::uint32_t level) {
        level = usable_level(level, level_at_first<Machine>(), innermost<Machine>::wrappers);
        constexpr bool is_canonical =
            machines::saves_canonically<machines::declared_machine<inner>>;
        machines::reload(machine_, is_canonical, [&](reader& in) {
            if (fresh_.renew) fresh_.renew(fresh_.self, machine_);
            machines::throw_if(
                driver::load_machine(machine_, in, snapshot_version_at<Machine>(level)));
            if (in.done()) driver::use_level(machine_, level);
        });
    }

    /// Of the commands of the last turn, if it has callers; a `void` result is a `no_result`. Valid
    /// until `forget_results`.
    turn_results results() {
        return {{indices_.data(), std::min(indices_.size(), results_.size())},
                reinterpret_cast<std::byte*>(results_.data()),
                sizeof(*results_.data()),
                [](writer& out, void const* given) {
                    if constexpr (machines::is_adapted<Machine> && returns)
                        if constexpr (machines::tags_results<machines::declared_machine<Machine>>)
                            if (static_cast<result const*>(given)->is_absent()) return;
                    if constexpr (returns)
                        quorate::encode_value(out, *static_cast<result const*>(given));
                }};
    }
    void forget_results() {
        indices_.clear();
        results_.clear();
    }
    /// Call it between two turns.
    void release_memory() {
        batch_ = decltype(batch_){};
        results_ = decltype(results_){};
        indices_ = decltype(indices_){};
        static_cast<void>(command{std::move(next_)});
    }

private:
    using command = typename Machine::command;
    using result = typename Machine::result;
    using time = timing::access<Machine>;
    static constexpr bool returns = !std::is_void_v<result>;
    static constexpr bool defers = machines::applies_in_two_steps<Machine>;
    static constexpr bool takes_batches = defers || batching_machine<Machine>;
    using inner = typename innermost<Machine>::type;
    static constexpr bool may_reset =
        machines::is_adapted<inner> && requires { requires inner::resets_state; };
    static constexpr std::uint32_t steps_max = 16;
    static constexpr std::size_t kept_max = 64U << 10U;  ///< bytes of a command

    template <class Clock>
    failure apply_due(machine_turn& t, Clock& clock) {
        auto const doing = [&] { return last_words(t, taken_); };
        auto const begin = [&] { return call_machine(doing, [&] { apply_all(t, clock); }); };
        if constexpr (!defers) return begin();
        else
            for (auto bad = batch_.empty() ? begin() : failure{};; bad = begin()) {
                if (bad || batch_.empty()) return bad;
                t.is_suspended = t.may_suspend && t.pending && !t.pending->is_finished();
                if (t.is_suspended) return {};
                if (t.pending) bad = std::exchange(t.pending, {})->wait();
                if (bad)
                    return {errc::machine_failed,
                            codecs::concat(
                                {"the state machine failed while it ", doing(), ": ", bad.text})};
                if ((bad = call_machine(doing, [&] { take_results(t); }))) return bad;
                if (t.bad || t.save_at <= t.past.payload_bytes || t.until <= clock.now()) return {};
            }
    }
    void take_results(machine_turn& t) {
        for (std::size_t i = 0; i != batch_.size(); ++i)
            if constexpr (returns) results_.push_back(machine_.take_result(i));
            else static_cast<void>(machine_.take_result(i)), results_.push_back({});
        batch_.clear();
        count_taken(t);
    }
    /// Whether a deferred batch must end before the machine gets this entry.
    bool ends_batch(entry_view const& e) const {
        if (e.header.kind != entry_kind::command || batch_.size() == Machine::batch_max)
            return true;
        if constexpr (time::is_timed) return time::read_stamp(e.payload).has_value();
        else return false;
    }

    /// A machine that takes batches gets all that is due as one, however long that takes.
    template <class Clock>
    void apply_all(machine_turn& t, Clock& clock) {
        paced_steps steps{t.since, t.until, steps_max};
        bool is_over = false;
        for (auto const& run : t.runs)
            for_each_entry(run, [&](entry_view const& e) {
                if (is_over || t.bad || e.header.index != next(taken_) || t.last < e.header.index)
                    return;
                if constexpr (defers)
                    if ((is_over = !batch_.empty() && ends_batch(e))) return;
                if constexpr (may_reset)
                    if (t.isolates_resets && resets_state(e, t.past.era.level)) {
                        is_over = true;
                        t.is_reset_next = !t.is_reset_next;
                        return t.is_reset_next ? void() : take(e, t);
                    }
                if constexpr (!takes_batches) is_over = !steps.next(clock);
                if (!is_over) take(e, t);
                is_over = is_over || t.save_at <= t.past.payload_bytes;
            });
        apply_batch(t);
    }

    static bool begins_release(std::uint32_t from, std::uint32_t to) {
        constexpr auto release_at = machines::release_at<typename inner::command>;
        return release_at(from) < release_at(to);
    }
    /// Whether the entry begins a later release than `level`. At the first entry, the state is new.
    static bool resets_state(entry_view const& e, std::uint32_t level) {
        return e.header.kind == entry_kind::configuration && e.header.index != log_index{1} &&
               begins_release(level, membership::era_of(e.payload).level);
    }

    /// Applies the entry, or lets it wait for others behind it.
    void take(entry_view const& e, machine_turn& t) {
        auto const before = std::exchange(taken_, e.header.index);
        taken_term_ = e.header.term;
        if (e.header.kind == entry_kind::configuration) {
            auto const level = t.past.era.level;
            t.past.pass_configuration(e.payload);
            if (t.past.era.level != level) {
                if constexpr (takes_batches) apply_batch(t);  // these came at the level before
                raise_level(level, t.past.era.level);
            }
        }
        if (e.header.kind == entry_kind::command) {
            if (!quorate::decode_value(e.payload, next_)) {
                t.bad = {errc::command_not_decodable,
                         codecs::concat({"entry ", e.header.index.value,
                                         " of the log is not a valid command of this state "
                                         "machine; start the program version that wrote it"})};
                taken_ = before;
                return;
            }
            t.past.pass(e.payload);
            auto const at = taken_place(t);
            if constexpr ((takes_batches || in_place_machine<Machine>)&&time::is_timed)
                if (time::read_stamp(e.payload)) return take_stamp(e, at, t);
            if constexpr (takes_batches) batch_.push_back(std::move(next_));
            else if (!t.has_callers) static_cast<void>(apply(at));
            else if constexpr (returns) results_.push_back(apply(at));
            else apply(at), results_.push_back({});
            if (takes_batches || t.has_callers) indices_.push_back(e.header.index);
            if (kept_max < e.payload.size()) static_cast<void>(command{std::move(next_)});
        }
        taken_bytes_ += e.header.encoded_size();
        if constexpr (!takes_batches) count_taken(t);
    }
    /// A stamp ends a batch: the commands before it came at an earlier time. It leaves no result,
    /// so replicas that compare their results do not encode a value that no `apply` has returned.
    void take_stamp(entry_view const& e, entry_place const& at, machine_turn& t) {
        taken_ = e.header.index - 1;
        apply_batch(t);
        taken_ = e.header.index;
        static_cast<void>(apply(at));
        taken_bytes_ += e.header.encoded_size();
        if constexpr (!takes_batches) count_taken(t);
    }
    entry_place taken_place(machine_turn const& t) const {
        return {t.past.era.cluster, {taken_term_, taken_}};
    }
    decltype(auto) apply(entry_place const& at) {
        return machines::apply(machine_, std::move(next_), at);
    }
    void apply_batch(machine_turn& t) {
        if constexpr (defers) {
            if (batch_.empty()) return count_taken(t);
            machine_.begin_apply({batch_.data(), batch_.size()}, taken_place(t), t.pending);
        } else if constexpr (takes_batches) {
            if (!batch_.empty()) {
                results_.resize(indices_.size());
                std::span const commands{batch_.data(), batch_.size()};
                if constexpr (returns)
                    machine_.apply(commands,
                                   std::span{results_.data(), results_.size()}.last(batch_.size()));
                else machine_.apply(commands);
                batch_.clear();
            }
            count_taken(t);
        }
    }
    void count_taken(machine_turn& t) {
        t.applied = taken_;
        t.bytes += std::exchange(taken_bytes_, 0);
    }

    Machine machine_;
    renewer fresh_;
    incarnation store_;
    log_index begun_at_;             ///< what was applied before this turn
    log_index taken_;                ///< the machine has got the log up to here, or soon will
    term taken_term_;                ///< of that entry; none before the first one
    std::uint64_t taken_bytes_ = 0;  ///< of entries that do not count as applied yet
    command next_{};           ///< used again: what a small one has allocated serves the next one
    array_of<command> batch_;  ///< not applied yet
    array_of<std::conditional_t<returns, result, no_result>> results_;
    std::vector<log_index> indices_;  ///< of the results
};

}  // namespace quorate::inline v1::driver

#endif
