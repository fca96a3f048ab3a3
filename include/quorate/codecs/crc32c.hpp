// Copyright (c) 2026 the quorate authors.
// Distributed under the Boost Software License, Version 1.0. (See LICENSE.)
#ifndef QUORATE_CODECS_CRC32C_HPP
#define QUORATE_CODECS_CRC32C_HPP

#include <quorate/detail/push.hpp>
// Until pop.hpp, the macros of other libraries are hidden.

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <quorate/shared_bytes.hpp>

// QUORATE_CRC_TARGET marks a function that may use the instructions. Visual C++ needs no mark.
#if defined(__x86_64__) && (defined(__GNUC__) || defined(__clang__))
#define QUORATE_CRC_TARGET __attribute__((target("sse4.2,crc32,pclmul")))
#elif defined(_M_X64) && !defined(_M_ARM64EC)
#define QUORATE_CRC_TARGET
#elif defined(__AARCH64EL__) && defined(__GNUC__) && \
    (defined(__linux__) || defined(__APPLE__) || defined(_WIN32))
#define QUORATE_CRC_TARGET __attribute__((target("+crc+aes")))
#ifdef __linux__
#include <sys/auxv.h>
#endif
#endif
#if defined(QUORATE_CRC_TARGET) && defined(_MSC_VER)
#include <intrin.h>
#endif

/// CRC-32C (Castagnoli), the checksum of every record and frame. It uses instructions of the
/// CPU where there are some, and a table elsewhere. Both give the same number.
namespace quorate::inline v1::codecs {

/// The polynomial of CRC-32C, with its bits reversed.
inline constexpr std::uint32_t crc_polynomial = 0x82F63B78U;

/// The table-driven form, valid on every machine. It takes and gives the inverted checksum, as
/// `crc32c` needs.
inline std::uint32_t crc32c_portable(std::uint32_t crc, bytes_view data) {
    static constexpr auto table = [] {
        std::array<std::uint32_t, 256> t{};
        for (std::uint32_t i = 0; i < 256; ++i) {
            std::uint32_t c = i;
            for (int bit = 0; bit < 8; ++bit) c = (c & 1U) ? (c >> 1U) ^ crc_polynomial : c >> 1U;
            t[i] = c;
        }
        return t;
    }();
    for (std::byte b : data)
        crc = table[(crc ^ static_cast<std::uint32_t>(b)) & 0xFFU] ^ (crc >> 8U);
    return crc;
}

#ifdef QUORATE_CRC_TARGET
/// Each of the three parts that are summed at once has at most so many words of 8 bytes.
inline constexpr std::size_t crc_words_max = 64;

/// A sum is a polynomial. If n words follow what it covers, it is multiplied by x^(64 n). The
/// instruction that reduces the product multiplies by x^33. So factor n is x^(64 n - 33); n > 0.
inline constexpr auto crc_factors = [] {
    std::array<std::uint32_t, 2 * crc_words_max + 1> f{0, 1};
    for (std::size_t words = 2; words < f.size(); ++words) {
        f[words] = f[words - 1];
        for (int bit = 0; bit < 64; ++bit)
            f[words] = (f[words] & 1U) ? (f[words] >> 1U) ^ crc_polynomial : f[words] >> 1U;
    }
    return f;
}();

template <class Word>
Word word_at(std::byte const* p) {
    Word word = 0;
    std::memcpy(&word, p, sizeof word);
    return word;
}

// The instructions. `crc_folded` gives the sum of two products without carries: of `first` and the
// factor for 2 n words, and of `second` and that for n words.
#if !defined(__GNUC__) && !defined(__clang__)
inline std::uint64_t crc_word(std::uint64_t sum, std::uint64_t word) {
    return _mm_crc32_u64(sum, word);
}
inline std::uint32_t crc_half(std::uint32_t sum, std::uint32_t half) {
    return _mm_crc32_u32(sum, half);
}
inline std::uint32_t crc_byte(std::uint32_t sum, std::byte byte) {
    return _mm_crc32_u8(sum, static_cast<unsigned char>(byte));
}
inline std::uint64_t crc_folded(std::uint64_t first, std::uint64_t second, std::size_t n) {
    auto const sums = _mm_set_epi64x(static_cast<long long>(second), static_cast<long long>(first));
    auto const factors = _mm_set_epi64x(crc_factors[n], crc_factors[2 * n]);
    auto const both = _mm_xor_si128(_mm_clmulepi64_si128(sums, factors, 0x00),
                                    _mm_clmulepi64_si128(sums, factors, 0x11));
    return static_cast<std::uint64_t>(_mm_cvtsi128_si64(both));
}
#else
/// Two words in a register of the processor.
using two_words = long long __attribute__((vector_size(16)));

// The compilers' own names are used: the headers that give them others take 25 MB in each file.
#define QUORATE_CRC_INSTRUCTION QUORATE_CRC_TARGET __attribute__((always_inline)) inline
#ifdef __x86_64__
QUORATE_CRC_INSTRUCTION std::uint64_t crc_word(std::uint64_t sum, std::uint64_t word) {
    return __builtin_ia32_crc32di(sum, word);
}
QUORATE_CRC_INSTRUCTION std::uint32_t crc_half(std::uint32_t sum, std::uint32_t half) {
    return __builtin_ia32_crc32si(sum, half);
}
QUORATE_CRC_INSTRUCTION std::uint32_t crc_byte(std::uint32_t sum, std::byte byte) {
    return __builtin_ia32_crc32qi(sum, static_cast<unsigned char>(byte));
}
QUORATE_CRC_INSTRUCTION std::uint64_t crc_folded(std::uint64_t first, std::uint64_t second,
                                                 std::size_t n) {
    two_words const sums{static_cast<long long>(first), static_cast<long long>(second)};
    two_words const factors{crc_factors[2 * n], crc_factors[n]};
    two_words const both = __builtin_ia32_pclmulqdq128(sums, factors, 0x00) ^
                           __builtin_ia32_pclmulqdq128(sums, factors, 0x11);
    return static_cast<std::uint64_t>(both[0]);
}
#else
QUORATE_CRC_INSTRUCTION std::uint64_t crc_word(std::uint64_t sum, std::uint64_t word) {
    asm("crc32cx %w0, %w0, %x1" : "+r"(sum) : "r"(word));
    return sum;
}
QUORATE_CRC_INSTRUCTION std::uint32_t crc_half(std::uint32_t sum, std::uint32_t half) {
    asm("crc32cw %w0, %w0, %w1" : "+r"(sum) : "r"(half));
    return sum;
}
QUORATE_CRC_INSTRUCTION std::uint32_t crc_byte(std::uint32_t sum, std::byte byte) {
    asm("crc32cb %w0, %w0, %w1" : "+r"(sum) : "r"(static_cast<std::uint32_t>(byte)));
    return sum;
}
QUORATE_CRC_INSTRUCTION std::uint64_t crc_folded(std::uint64_t first, std::uint64_t second,
                                                 std::size_t n) {
    two_words one{static_cast<long long>(first)};
    two_words two{static_cast<long long>(second)};
    asm("pmull %0.1q, %0.1d, %1.1d" : "+w"(one) : "w"(two_words{crc_factors[2 * n]}));
    asm("pmull %0.1q, %0.1d, %1.1d" : "+w"(two) : "w"(two_words{crc_factors[n]}));
    return static_cast<std::uint64_t>(one[0] ^ two[0]);
}
#endif
#endif

/// From how many bytes on three parts are summed at once, as far as this processor can fold their
/// sums into one; 0 if it has no instruction for a sum.
inline std::size_t crc_three_from() {
#if defined(_MSC_VER) && defined(_M_X64)  // clang-cl does not link __builtin_cpu_supports
    static bool const has_both = [] {
        constexpr int sse42_and_pclmul = 1 << 20 | 1 << 1;
        std::array<int, 4> registers{};
        __cpuid(registers.data(), 1);
        return (registers[2] & sse42_and_pclmul) == sse42_and_pclmul;
    }();
    return has_both ? 96 : 0;
#elif defined(__x86_64__)
    return __builtin_cpu_supports("sse4.2") && __builtin_cpu_supports("pclmul") ? 96 : 0;
#elif defined(__linux__)
    static auto const has = ::getauxval(AT_HWCAP);
    return (has & HWCAP_CRC32) == 0 ? 0 : (has & HWCAP_PMULL) != 0 ? 96 : ~std::size_t{0};
#else
    return 96;  // macOS and Windows run on no arm64 without both
#endif
}

/// The instruction takes a word in each cycle, but gives the sum two cycles later. So three parts
/// side by side take a third of the time.
QUORATE_CRC_TARGET inline std::uint32_t crc32c_by_instructions(std::uint32_t crc, bytes_view data,
                                                               std::size_t three_from) {
    auto const* p = data.data();
    auto size = data.size();
    std::uint64_t sum = crc;
    while (size >= three_from) {
        auto const words = std::min(size / 24, crc_words_max);
        std::uint64_t second = 0;
        std::uint64_t third = 0;
        for (auto const* const end = p + words * 8; p != end; p += 8) {
            sum = crc_word(sum, word_at<std::uint64_t>(p));
            second = crc_word(second, word_at<std::uint64_t>(p + words * 8));
            third = crc_word(third, word_at<std::uint64_t>(p + words * 16));
        }
        sum = third ^ crc_word(0, crc_folded(sum, second, words));
        p += words * 16;
        size -= words * 24;
    }
    for (; size >= 8; p += 8, size -= 8) sum = crc_word(sum, word_at<std::uint64_t>(p));
    auto narrow = static_cast<std::uint32_t>(sum);
    if (size >= 4) narrow = crc_half(narrow, word_at<std::uint32_t>(p)), p += 4, size -= 4;
    for (; size != 0; ++p, --size) narrow = crc_byte(narrow, *p);
    return narrow;
}
#undef QUORATE_CRC_INSTRUCTION
#endif

/// Continues `crc` (0 to start) over `data`: crc32c(crc32c(0, a), b) == crc32c(0, ab).
inline std::uint32_t crc32c(std::uint32_t crc, bytes_view data) {
    crc = ~crc;
#ifdef QUORATE_CRC_TARGET
    if (auto const three_from = crc_three_from(); three_from != 0)
        return ~crc32c_by_instructions(crc, data, three_from);
#endif
    return ~crc32c_portable(crc, data);
}

}  // namespace quorate::inline v1::codecs

#undef QUORATE_CRC_TARGET
// Restores the macros of other libraries.
#include <quorate/detail/pop.hpp>

#endif
