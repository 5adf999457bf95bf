#pragma once
// Looks into what Log::read has returned, without copying all of it.

#include "embedded-broker/base/network.h"

#include <algorithm>
#include <span>

namespace broker::storage {

/// Reads a payload at rising positions. Its files are in the page cache, because a fetch waits until they are.
class PayloadCursor {
public:
    explicit PayloadCursor(const Payload& payload)
        : m_parts(payload.parts()) {}

    bool read(std::uint64_t position, std::span<std::byte> into) {
        while (!into.empty()) {
            const Bytes bytes = bytesAt(position);
            if (bytes.empty())
                return false;
            const std::size_t count = std::min(bytes.size(), into.size());
            std::ranges::copy(bytes.first(count), into.begin());
            into = into.subspan(count);
            position += count;
        }
        return true;
    }

private:
    Bytes bytesAt(std::uint64_t position) {
        for (; m_index < m_parts.size(); ++m_index) {
            const auto* slice = std::get_if<Slice>(&m_parts[m_index]);
            const auto size = slice != nullptr ? slice->size() : std::get<FileRegion>(m_parts[m_index]).length;
            if (position - m_partStart < size)
                return slice != nullptr ? slice->bytes().subspan(position - m_partStart)
                                        : fileBytesAt(std::get<FileRegion>(m_parts[m_index]), position);
            m_partStart += size;
        }
        return {};
    }

    /// One system call serves many small batches.
    Bytes fileBytesAt(const FileRegion& region, std::uint64_t position) {
        constexpr std::uint64_t kWindowBytes = 16U << 10;
        if (position >= m_windowStart + m_window.size()) {
            const std::uint64_t skipped = position - m_partStart;
            m_window.resize(std::min(kWindowBytes, region.length - skipped));
            m_window.resize(region.file->readAt(region.position + skipped, m_window).value_or(0));
            m_windowStart = position;
        }
        return Bytes(m_window).subspan(position - m_windowStart);
    }

    const std::vector<Payload::Part>& m_parts;
    std::size_t m_index = 0;
    std::uint64_t m_partStart = 0;
    std::vector<std::byte> m_window;
    std::uint64_t m_windowStart = 0;
};

/// Appends the bytes [position, position + length) of `from` to `into`.
inline void appendPart(Payload& into, const Payload& from, std::uint64_t position, std::uint64_t length) {
    for (const auto& part : from.parts()) {
        if (length == 0)
            return;
        const auto* slice = std::get_if<Slice>(&part);
        const auto* region = std::get_if<FileRegion>(&part);
        const std::uint64_t size = slice != nullptr ? slice->size() : region->length;
        const std::uint64_t skipped = std::min(position, size);
        const std::uint64_t taken = std::min(length, size - skipped);
        if (slice != nullptr)
            into.append(slice->sub(skipped, taken));
        else
            into.append(FileRegion{region->file, region->position + skipped, taken});
        position -= skipped;
        length -= taken;
    }
}

} // namespace broker::storage
