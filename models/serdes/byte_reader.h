#pragma once
// Inside models/serdes: numbers and stretches out of hostile bytes. Nothing is read beyond the end; the first fault
// stays.

#include "models/serdes/value_sink.h"

#include <bit>
#include <cstring>

namespace models::serdes {

class ByteReader {
public:
    /// Reads [begin, end) of `all`; positions count from its start.
    ByteReader(std::string_view all, qsizetype begin, qsizetype end)
        : m_base(all.data())
        , m_at(all.data() + begin)
        , m_end(all.data() + end) {}

    [[nodiscard]] const Fault& fault() const { return m_fault; }
    [[nodiscard]] bool failed() const { return static_cast<bool>(m_fault); }
    [[nodiscard]] qsizetype at() const { return m_at - m_base; }
    [[nodiscard]] qsizetype end() const { return m_end - m_base; }
    [[nodiscard]] std::uint64_t left() const { return static_cast<std::uint64_t>(m_end - m_at); }

    bool fail(Fault::Kind kind) {
        if (!m_fault)
            m_fault = {kind, at()};
        m_at = m_end;
        return false;
    }
    [[gnu::always_inline]] std::uint64_t varint() {
        if (m_at < m_end && static_cast<unsigned char>(*m_at) < 0x80)
            return static_cast<unsigned char>(*m_at++);
        return longVarint();
    }
    std::uint64_t longVarint() {
        std::uint64_t value = 0;
        for (unsigned shift = 0; m_at < m_end; shift += 7) {
            const auto byte = static_cast<unsigned char>(*m_at++);
            if (shift > 63 || (shift == 63 && byte > 1)) {
                fail(Fault::Kind::Number);
                return 0;
            }
            value |= static_cast<std::uint64_t>(byte & 0x7FU) << shift;
            if (byte < 0x80)
                return value;
        }
        fail(Fault::Kind::Cut);
        return 0;
    }
    [[gnu::always_inline]] std::int64_t zigzag() {
        const auto value = varint();
        return static_cast<std::int64_t>((value >> 1) ^ (~(value & 1) + 1));
    }
    /// A view with data even when it is empty.
    [[gnu::always_inline]] std::string_view take(std::uint64_t count) {
        if (count > left()) {
            fail(Fault::Kind::Cut);
            return {m_end, m_end};
        }
        const std::string_view bytes(m_at, static_cast<std::size_t>(count));
        m_at += count;
        return bytes;
    }
    template <class T>
    T little() {
        T value{};
        if (const auto bytes = take(sizeof(T)); bytes.size() == sizeof(T))
            std::memcpy(&value, bytes.data(), bytes.size()); // all machines that Samsa runs on are little-endian
        return value;
    }
    template <class T>
    T big() {
        T value{};
        if (const auto bytes = take(sizeof(T)); bytes.size() == sizeof(T))
            for (const char byte : bytes)
                value = static_cast<T>(static_cast<std::uint64_t>(value) << 8 | static_cast<unsigned char>(byte));
        return value;
    }

private:
    static_assert(std::endian::native == std::endian::little);
    const char* m_base;
    const char* m_at;
    const char* m_end;
    Fault m_fault;
};

/// Bounds what hostile bytes can cost: values that take no bytes, arrays of nothing.
class Budget {
public:
    explicit Budget(qsizetype bytes)
        : m_left(100'000 + 16 * bytes) {}
    bool spend() { return --m_left >= 0; }

private:
    qint64 m_left;
};

} // namespace models::serdes
