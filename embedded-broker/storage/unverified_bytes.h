#pragma once
// What is known of the bytes that a segment had when the process started: a bit may have flipped while nobody looked.
// What the process wrote itself is right.

#include "embedded-broker/base/ids.h"

#include <cstdint>
#include <limits>
#include <map>
#include <optional>

namespace broker::storage {

class UnverifiedBytes {
public:
    /// `bytes` were found, and nothing is known of them.
    void found(std::uint64_t bytes) { m_end = bytes; }
    [[nodiscard]] std::uint64_t end() const { return m_end; }
    /// Whole batches; `next` is the offset that follows them.
    void noteRight(std::uint64_t from, std::uint64_t to, Offset next);
    void noteDamaged(std::uint64_t position, Offset offset) { m_damaged.emplace(position, offset); }
    /// Everything has been verified from this byte on, where the batches from `offset` on are or will be.
    void noteTail(std::uint64_t position, Offset offset) { m_tail = {position, offset}; }
    [[nodiscard]] bool isInTail(Offset offset) const { return offset >= m_tail.offset; }
    /// That byte if `offset` lies behind it, else 0. A search that begins there is not stopped by earlier damage.
    [[nodiscard]] std::uint64_t tailFor(Offset offset) const { return isInTail(offset) ? m_tail.position : 0; }
    void truncate(std::uint64_t position);

    /// How far the bytes from `position` on are right; `position` itself: that is not known. Nothing: to the end.
    [[nodiscard]] std::optional<std::uint64_t> rightUntil(std::uint64_t position) const;
    /// The offset of the batch at `position`, where the one before it was right.
    [[nodiscard]] std::optional<Offset> offsetAt(std::uint64_t position) const;
    /// From the beginning on, the first byte that nobody has looked at. Nothing: all was, up to a damage perhaps.
    [[nodiscard]] std::optional<std::uint64_t> firstUnknown() const;
    [[nodiscard]] bool damagedAt(std::uint64_t position) const { return m_damaged.contains(position); }
    [[nodiscard]] bool hasDamage() const { return !m_damaged.empty(); }
    /// Where the damaged batch of this offset begins.
    [[nodiscard]] std::optional<std::uint64_t> damageOf(Offset offset) const;

private:
    struct Right {
        std::uint64_t to = 0;
        Offset next = 0;
    };
    struct Tail {
        std::uint64_t position = 0;
        Offset offset = std::numeric_limits<Offset>::max();
    };
    std::uint64_t m_end = 0;
    Tail m_tail;
    std::map<std::uint64_t, Right> m_right;    ///< by where it begins; apart from each other
    std::map<std::uint64_t, Offset> m_damaged; ///< by where the batch begins
};

} // namespace broker::storage
