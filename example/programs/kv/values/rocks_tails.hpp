// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_EXAMPLE_KV_ROCKS_TAILS_HPP
#define QUORATE_EXAMPLE_KV_ROCKS_TAILS_HPP

#include <rocksdb/merge_operator.h>
#include <rocksdb/write_batch_base.h>
#include <cstddef>
#include <functional>
#include <map>
#include <string>
#include <string_view>

/// `reading` below derives from a class of RocksDB, and its type information refers to that of the
/// base. A RocksDB that was built without RTTI has none, and nobody asks for it. So it may be
/// missing; otherwise the program could not be linked.
__asm__(".weak _ZTIN7rocksdb13MergeOperatorE");

namespace kv {

/// Changes that keep the text of a record, or add to it, without the text that was there. A tail is
/// a record, too: its head takes the place of the old one, and its text comes behind the old one.
class rocks_tails {
public:
    static constexpr std::size_t head_bytes = 12;  ///< what a record has before its text

    void add(std::string const& at, std::string const& tail) {
        auto const [old, is_first] = tails_.try_emplace(at, tail);
        if (!is_first) join(old->second, tail);
    }
    void drop(std::string const& at) { tails_.erase(at); }
    /// Empty if there is none.
    std::string_view find(std::string_view at) const {
        auto const found = tails_.find(at);
        return found == tails_.end() ? std::string_view{} : found->second;
    }
    /// Only when the batch is written: its index takes longer with each tail that a key has there.
    rocksdb::Status move_to(rocksdb::WriteBatchBase& batch) {
        for (auto const& [at, tail] : tails_)
            if (auto s = batch.Merge(at, tail); !s.ok()) return s;
        tails_.clear();
        return {};
    }

    /// So RocksDB reads a record that has tails.
    struct reading : rocksdb::MergeOperator {
        char const* Name() const override { return "kv.tails"; }
        bool FullMergeV2(MergeOperationInput const& in, MergeOperationOutput* out) const override {
            if (!in.existing_value) return false;  // damage: each tail has a record
            out->new_value = in.existing_value->ToString();
            for (auto const& tail : in.operand_list) join(out->new_value, tail.ToStringView());
            return true;
        }
    };

private:
    static void join(std::string& record, std::string_view tail) {
        record.replace(0, head_bytes, tail.substr(0, head_bytes)).append(tail.substr(head_bytes));
    }

    std::map<std::string, std::string, std::less<>> tails_;
};

}  // namespace kv

#endif
