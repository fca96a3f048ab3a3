// warnings
// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#include <boost/asio/io_context.hpp>
#include <chrono>
#include <cstdint>
#include <quorate.hpp>
#include <quorate/clocks/manual.hpp>
#include <quorate/log_stores/memory.hpp>
#include <quorate/observers/trace.hpp>
#include <quorate/service/detail/json/names.hpp>
#include <quorate/snapshot_stores/memory.hpp>
#include <quorate/transports/in_process.hpp>
#include <span>

using executor = boost::asio::io_context::executor_type;
using files = quorate::log_stores::system_files;
using store = quorate::log_stores::memory;
using quorate::slot_set;
namespace quorums = quorate::quorums;

struct maintained : store {
    using store::store;
    bool is_maintenance_due() const;
    void maintain();
};
// warning: maintain is ignored
static_assert(quorate::check_log_store<maintained>());

struct only_due : store {
    using store::store;
    bool is_maintenance_due() const;
};
// warning: is_maintenance_due is ignored
static_assert(quorate::check_log_store<only_due>());

struct submitting : store {
    using store::store;
    bool submits();
    bool submit_sync(int);
    bool confirm_sync();
};
// warning: submit_sync is ignored
static_assert(quorate::check_log_store<submitting>());

struct sharing : store {
    using store::store;
    using sharer = sharing;
    void when_durable(void (*)());
};
// warning: when_durable is ignored
static_assert(quorate::check_log_store<sharing>());

struct ending : store {
    using store::store;
    bool has_sync_ended();
};
// warning: has_sync_ended cannot be used
static_assert(quorate::check_log_store<ending>());

struct with_path : store {
    using store::store;
    quorate::log_stores::sync_path last_sync_path();
};
// warning: last_sync_path cannot be used
static_assert(quorate::check_log_store<with_path>());

struct marking : store {
    using store::store;
    std::uint64_t mark_bytes() const;
};
// warning: mark_bytes is ignored
static_assert(quorate::check_log_store<marking>());

struct removing : files {
    void remove_directory();
};
// warning: remove_directory is ignored
static_assert(quorate::log_stores::check_files<removing>());

struct with_holes : files {
    void next_data(file const&, std::uint64_t);
};
// warning: next_data cannot be used
static_assert(quorate::log_stores::check_files<with_holes>());

struct paged : files {
    std::size_t page_bytes() const;
};
// warning: page_bytes cannot be used
static_assert(quorate::log_stores::check_files<paged>());

struct resolving : files {
    using resolver = resolving;
    bool has_moved(file const&) const;
};
// warning: resolve and has_moved are ignored
static_assert(quorate::log_stores::check_files<resolving>());

struct direct : files {
    struct direct_writer {
        bool submit();
    };
};
// warning: direct_writer is ignored
static_assert(quorate::log_stores::check_files<direct>());

struct locking : files {
    struct direct_writer {
        void keep_locked(file&);
    };
};
// refused: keep_locked is ignored
static_assert(quorate::log_stores::check_files<locking>());

struct early : files {
    struct direct_writer {
        bool has_ended();
    };
};
// warning: has_ended cannot be used
static_assert(quorate::log_stores::check_files<early>());

struct chunked : quorate::snapshot_stores::memory {
private:
    static constexpr std::uint32_t chunk_bytes = 1;
};
// warning: chunk_bytes is ignored
static_assert(quorate::check_snapshot_store<chunked>());

struct adjustable : quorate::snapshot_stores::memory {
    static inline std::uint32_t chunk_bytes = 512;
};
static_assert(quorate::check_snapshot_store<adjustable>());

struct sleeping : quorate::clocks::manual {
    static constexpr bool counts_sleep() { return true; }
};
// warning: counts_sleep cannot be used
static_assert(quorate::check_clock<sleeping, executor>());

struct waking : quorate::clocks::manual {
    quorate::instant now_with_sleep();
};
// refused: now_with_sleep cannot be used
static_assert(quorate::check_clock<waking, executor>());

struct watching : quorate::transports::in_process {
    bool watches_peers = true;
};
// warning: watches_peers cannot be used
static_assert(quorate::check_transport<watching, executor>());

struct measuring : quorate::transports::in_process {
    template <class Executor, class Receiver>
    struct endpoint : in_process::endpoint<Executor, Receiver> {
        endpoint(Executor const&, options const&, Receiver&);
        int round_trip(quorate::node_id);
    };
};
// warning: round_trip cannot be used
static_assert(quorate::check_transport<measuring, executor>());

class deaf {
    void on(quorate::events::notice const&);
};
// warning: on is never called
static_assert(quorate::check_observer<deaf>());

struct grouping {
    grouping for_group(quorate::group_id);
};
// warning: for_group cannot be used
static_assert(quorate::check_observer<grouping>());

struct switched {
    bool on = false;
};
static_assert(quorate::check_observer<switched>());

struct named {
    static std::string_view json_name();
};
// warning: json_name is ignored
auto const name = quorate::service::json_name_of<named>("");

class untimed {
    static std::int64_t unix_ms();

public:
    void operator()(std::string_view) const;
};
// warning: unix_ms is ignored
void tell(quorate::observers::trace<untimed>& t) { t.on(quorate::events::notice{}); }

// A derived policy declines the refinements that name its base.
struct derived_files : files {};
static_assert(quorate::log_stores::check_files<derived_files>());
struct derived_log : quorate::log_stores::wal<files> {
    using wal::wal;
};
static_assert(quorate::check_log_store<derived_log>());

struct wrong_system {
    static constexpr std::string_view name = "wrong_system";
    std::span<quorate::node_id const> members() const;
    bool is_quorum(slot_set) const;
    void encode(quorate::writer&) const;
    static std::optional<wrong_system> decode(quorate::reader&);

    bool commits(slot_set) const;
    bool elects(slot_set);
    std::chrono::seconds lease() const;
    quorate::gate_tree gates(quorate::question) const;
    std::uint64_t commit_index() const;
    std::string kind();
    std::string text();
    void encode_named(quorate::writer&);
    std::optional<wrong_system> decode_named(quorate::reader&);
};
struct split_system {
    std::span<quorate::node_id const> members() const;
    bool commits(slot_set) const;
    bool elects(slot_set) const;
    static constexpr bool symmetric = true;
};
struct with_such_fields {
    static constexpr std::string_view name = "with_such_fields";
    std::span<quorate::node_id const> members() const;
    bool is_quorum(slot_set) const;
    void encode(quorate::writer&) const;
    static std::optional<with_such_fields> decode(quorate::reader&);
    std::string text;

private:
    int kind = 0;
    int lease = 0;
};
void use(with_such_fields const& q) {
    quorums::lease_of(q);
    quorate::membership::rule_text(q);
}
void use(wrong_system const& q, quorate::writer& out, quorate::reader& in) {
    // refused: commits is ignored
    quorate::commits(q, {});
    // refused: elects is ignored
    quorate::elects(q, {});
    // warning: lease is ignored
    quorums::lease_of(q);
    // warning: gates is ignored
    quorums::gates_of(q, quorate::question::commits);
    // warning: commit_index is ignored
    quorums::commit_index(q, [](std::size_t) { return std::uint64_t{}; });
    // warning: symmetric is ignored
    quorums::is_symmetric(split_system{});
    // warning: kind is ignored
    quorate::kind_of(q);
    // warning: text is ignored
    quorate::membership::rule_text(q);
    // warning: encode_named is ignored
    quorums::encode_quorum(out, q);
    // warning: decode_named is ignored
    quorums::decode_quorum<wrong_system>(in);
}
