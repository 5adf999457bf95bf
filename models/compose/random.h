#pragma once
// Inside models/compose: random numbers that are the same for a seed on every platform (SplitMix64).

#include <cstdint>
#include <iterator>

namespace models::compose {

class Random {
public:
    Random() = default;
    /// Each message, and each part of it, has a stream of its own.
    Random(std::uint64_t seed, std::uint64_t message, std::uint64_t stream)
        : m_state(mix(mix(seed << 32 | stream) + message)) {}

    std::uint64_t next() { return mix(m_state += 0x9E3779B97F4A7C15); }
    /// A number in [0, count). A count of 0 means all 64 bits.
    std::uint64_t below(std::uint64_t count) {
        __extension__ using Wide = unsigned __int128;
        return count == 0 ? next() : static_cast<std::uint64_t>(static_cast<Wide>(next()) * count >> 64);
    }
    /// A number in [low, high].
    std::int64_t between(std::int64_t low, std::int64_t high) {
        const auto first = static_cast<std::uint64_t>(low);
        return static_cast<std::int64_t>(first + below(static_cast<std::uint64_t>(high) - first + 1));
    }
    /// `list` must not be empty.
    template <class List>
    const auto& oneOf(const List& list) {
        return list[below(std::size(list))];
    }

private:
    static std::uint64_t mix(std::uint64_t bits) {
        bits = (bits ^ bits >> 30) * 0xBF58476D1CE4E5B9;
        bits = (bits ^ bits >> 27) * 0x94D049BB133111EB;
        return bits ^ bits >> 31;
    }
    std::uint64_t m_state = 0;
};

} // namespace models::compose
