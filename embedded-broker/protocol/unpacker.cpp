#include "embedded-broker/protocol/unpacker.h"

#include "embedded-broker/protocol/big_endian.h"

#include <algorithm>
#include <array>
#include <cstring>
#include <lz4frame.h>
#include <new>
#include <snappy.h>
#include <utility>
#include <vector>
#include <zlib.h>
#include <zstd.h>

namespace broker::protocol {
namespace {

constexpr int kZstdWindowLogMax = 27; // 128 MiB, zstd's own limit for decoders that were not told otherwise

std::unexpected<Error> damaged(std::string_view codec) {
    return fail(ErrorCode::Corrupt, "The " + std::string(codec) + " data of a batch is damaged.");
}

/// Decoders that nobody uses now. Making one costs more than unpacking a small batch.
template <class Handle>
class Spares {
public:
    Handle take() {
        auto& spares = mine();
        if (spares.empty())
            return nullptr;
        Handle handle = std::move(spares.back());
        spares.pop_back();
        return handle;
    }
    void give(Handle handle) {
        constexpr std::size_t kKept = 2;
        if (auto& spares = mine(); handle && spares.size() < kKept)
            spares.push_back(std::move(handle));
    }

private:
    static std::vector<Handle>& mine() {
        thread_local std::vector<Handle> spares;
        return spares;
    }
};

class Plain final : public Unpacker {
public:
    explicit Plain(Bytes input)
        : m_input(input) {}
    Result<std::size_t> read(std::span<std::byte> into) override {
        const auto size = std::min(into.size(), m_input.size());
        std::copy_n(m_input.begin(), size, into.begin());
        m_input = m_input.subspan(size);
        return size;
    }

private:
    Bytes m_input;
};

// ---- gzip -----------------------------------------------------------------------------------------------------------

struct EndInflate {
    void operator()(z_stream* stream) const {
        inflateEnd(stream);
        delete stream;
    }
};
using Inflater = std::unique_ptr<z_stream, EndInflate>;

class Gunzip final : public Unpacker {
public:
    explicit Gunzip(Bytes input)
        : m_stream(Spares<Inflater>().take()) {
        if (m_stream) {
            inflateReset(m_stream.get());
        } else {
            auto fresh = std::make_unique<z_stream>();
            if (inflateInit2(fresh.get(), 15 + 16) != Z_OK) // +16: gzip's header and trailer
                throw std::bad_alloc();
            m_stream.reset(fresh.release());
        }
        m_stream->next_in = reinterpret_cast<Bytef*>(const_cast<std::byte*>(input.data()));
        m_stream->avail_in = static_cast<uInt>(input.size());
    }
    ~Gunzip() override { Spares<Inflater>().give(std::move(m_stream)); }

    Result<std::size_t> read(std::span<std::byte> into) override {
        const auto room = static_cast<uInt>(std::min<std::size_t>(into.size(), 1U << 30));
        m_stream->next_out = reinterpret_cast<Bytef*>(into.data());
        m_stream->avail_out = room;
        while (m_stream->avail_out == room) {
            if (m_ended && m_stream->avail_in == 0)
                return 0;
            if (std::exchange(m_ended, false) && inflateReset(m_stream.get()) != Z_OK) // members may follow each other
                return damaged("gzip");
            const auto before = m_stream->avail_in;
            const int outcome = inflate(m_stream.get(), Z_NO_FLUSH);
            m_ended = outcome == Z_STREAM_END;
            if ((outcome != Z_OK && !m_ended) ||
                (!m_ended && m_stream->avail_out == room && m_stream->avail_in == before))
                return damaged("gzip");
        }
        return room - m_stream->avail_out;
    }

private:
    Inflater m_stream;
    bool m_ended = false;
};

// ---- snappy ---------------------------------------------------------------------------------------------------------

constexpr std::array<std::uint8_t, 8> kXerialMagic{0x82, 'S', 'N', 'A', 'P', 'P', 'Y', 0};
constexpr std::size_t kXerialHeaderBytes = 16; // magic, version, lowest version that can read it

/// One raw block, or framed as Java clients do (xerial).
class Unsnappy final : public Unpacker {
public:
    explicit Unsnappy(Bytes input)
        : m_input(input) {
        m_framed = input.size() >= kXerialHeaderBytes &&
                   std::memcmp(input.data(), kXerialMagic.data(), kXerialMagic.size()) == 0;
        if (m_framed)
            m_input = input.subspan(kXerialHeaderBytes);
    }

    Result<std::size_t> read(std::span<std::byte> into) override {
        while (m_given == m_block.size()) {
            if (m_input.empty() && (m_framed || m_begun))
                return 0;
            Bytes packed = std::exchange(m_input, {});
            if (m_framed) {
                const auto size = packed.size() < 4 ? 0U : loadBig<std::uint32_t>(packed.data());
                if (packed.size() < 4 || size > packed.size() - 4)
                    return damaged("snappy");
                m_input = packed.subspan(4 + size);
                packed = packed.subspan(4, size);
            }
            m_begun = true;
            const auto* raw = reinterpret_cast<const char*>(packed.data());
            std::size_t size = 0;
            if (!snappy::GetUncompressedLength(raw, packed.size(), &size) ||
                size / 64 > packed.size()) // three bytes make 64 at best
                return damaged("snappy");
            const bool direct = size <= into.size();
            if (!direct)
                m_block.resize(size);
            if (!snappy::RawUncompress(raw, packed.size(),
                                       reinterpret_cast<char*>(direct ? into.data() : m_block.data())))
                return damaged("snappy");
            if (!direct)
                m_given = 0;
            else if (size > 0)
                return size;
        }
        const auto size = std::min(into.size(), m_block.size() - m_given);
        std::copy_n(m_block.begin() + static_cast<std::ptrdiff_t>(m_given), size, into.begin());
        m_given += size;
        return size;
    }

private:
    Bytes m_input;
    bool m_framed = false;
    bool m_begun = false;
    std::vector<std::byte> m_block; ///< one that did not fit where it was wanted
    std::size_t m_given = 0;        ///< of it
};

// ---- lz4 ------------------------------------------------------------------------------------------------------------

struct FreeLz4 {
    void operator()(LZ4F_dctx* context) const { LZ4F_freeDecompressionContext(context); }
};
using Lz4Context = std::unique_ptr<LZ4F_dctx, FreeLz4>;

class Unlz4 final : public Unpacker {
public:
    explicit Unlz4(Bytes input)
        : m_context(Spares<Lz4Context>().take())
        , m_input(input) {
        if (m_context)
            return;
        LZ4F_dctx* raw = nullptr;
        if (LZ4F_isError(LZ4F_createDecompressionContext(&raw, LZ4F_VERSION)))
            throw std::bad_alloc();
        m_context.reset(raw);
    }
    ~Unlz4() override {
        // liblz4 1.9.4 remembers the size of an unfinished frame even after a reset, and then refuses valid frames.
        if (m_hint == 0)
            Spares<Lz4Context>().give(std::move(m_context));
    }

    Result<std::size_t> read(std::span<std::byte> into) override {
        for (;;) {
            if (m_hint == 0 && m_input.empty())
                return 0;
            std::size_t produced = into.size();
            std::size_t consumed = m_input.size();
            m_hint = LZ4F_decompress(m_context.get(), into.data(), &produced, m_input.data(), &consumed, nullptr);
            if (LZ4F_isError(m_hint) || (produced == 0 && consumed == 0))
                return damaged("lz4");
            m_input = m_input.subspan(consumed);
            if (produced > 0)
                return produced;
        }
    }

private:
    Lz4Context m_context;
    Bytes m_input;
    std::size_t m_hint = 1; ///< 0: a frame has ended
};

// ---- zstd -----------------------------------------------------------------------------------------------------------

struct FreeZstd {
    void operator()(ZSTD_DCtx* context) const { ZSTD_freeDCtx(context); }
};
using ZstdContext = std::unique_ptr<ZSTD_DCtx, FreeZstd>;

/// libzstd accepts a compressed block of no bytes when it streams, and refuses it when it reads a frame at once, as
/// many consumers do. The layout is that of RFC 8878, section 3.1.1.
bool hasEmptyCompressedBlock(Bytes frame) {
    constexpr std::array<std::size_t, 4> kDictionaryIdBytes{0, 1, 2, 4}, kContentSizeBytes{0, 2, 4, 8};
    constexpr std::size_t kSingleSegment = 0x20, kRepeatedByte = 1, kCompressed = 2;
    const auto byte = [frame](std::size_t at) { return std::to_integer<std::size_t>(frame[at]); };
    if (frame.size() < 5 || !asText(frame).starts_with("\x28\xB5\x2F\xFD"))
        return false;
    const std::size_t flags = byte(4), sizeBytes = kContentSizeBytes.at(flags >> 6);
    std::size_t at = 5 + kDictionaryIdBytes.at(flags & 3) +
                     ((flags & kSingleSegment) != 0 ? std::max<std::size_t>(sizeBytes, 1) : 1 + sizeBytes);
    for (bool isLast = false; !isLast && at + 3 <= frame.size();) {
        const std::size_t header = byte(at) | byte(at + 1) << 8 | byte(at + 2) << 16;
        const std::size_t type = header >> 1 & 3, size = header >> 3;
        if (type == kCompressed && size == 0)
            return true;
        isLast = (header & 1) != 0;
        at += 3 + (type == kRepeatedByte ? 1 : size);
    }
    return false;
}

class Unzstd final : public Unpacker {
public:
    explicit Unzstd(Bytes input)
        : m_context(Spares<ZstdContext>().take())
        , m_input{input.data(), input.size(), 0} {
        if (!m_context)
            m_context.reset(ZSTD_createDCtx());
        if (!m_context)
            throw std::bad_alloc();
        ZSTD_DCtx_reset(m_context.get(), ZSTD_reset_session_only);
        ZSTD_DCtx_setParameter(m_context.get(), ZSTD_d_windowLogMax, kZstdWindowLogMax);
    }
    ~Unzstd() override {
        constexpr std::size_t kKeptBytes = 4U << 20; // of a window: one that was large is not kept
        if (ZSTD_sizeof_DCtx(m_context.get()) <= kKeptBytes)
            Spares<ZstdContext>().give(std::move(m_context));
    }

    Result<std::size_t> read(std::span<std::byte> into) override {
        for (;;) {
            if (m_hint == 0 && m_input.pos == m_input.size)
                return 0;
            ZSTD_outBuffer output{into.data(), into.size(), 0};
            const auto before = m_input.pos;
            if (m_hint == 0 || before == 0) {
                const Bytes frame(static_cast<const std::byte*>(m_input.src) + before, m_input.size - before);
                if (hasEmptyCompressedBlock(frame))
                    return damaged("zstd");
                m_left = ZSTD_getFrameContentSize(frame.data(), frame.size());
            }
            m_hint = ZSTD_decompressStream(m_context.get(), &output, &m_input);
            // libzstd's streams do not check the declared size if the last block is empty, but its other readers do.
            if (m_left < ZSTD_CONTENTSIZE_ERROR) {
                if (m_hint == 0 ? m_left != output.pos : m_left < output.pos)
                    return damaged("zstd");
                m_left -= output.pos;
            }
            if (ZSTD_isError(m_hint) != 0 || (output.pos == 0 && m_input.pos == before))
                return damaged("zstd");
            if (output.pos > 0)
                return output.pos;
        }
    }

private:
    ZstdContext m_context;
    ZSTD_inBuffer m_input;
    std::size_t m_hint = 1;                               ///< 0: a frame has ended
    unsigned long long m_left = ZSTD_CONTENTSIZE_UNKNOWN; ///< Of the size that the frame declares.
};

} // namespace

Result<std::unique_ptr<Unpacker>> Unpacker::open(Codec codec, Bytes input) {
    switch (codec) {
    case Codec::None:
        return std::make_unique<Plain>(input);
    case Codec::Gzip:
        return std::make_unique<Gunzip>(input);
    case Codec::Snappy:
        return std::make_unique<Unsnappy>(input);
    case Codec::Lz4:
        return std::make_unique<Unlz4>(input);
    case Codec::Zstd:
        return std::make_unique<Unzstd>(input);
    }
    return fail(ErrorCode::Corrupt, "A batch specifies compression codec " + std::to_string(static_cast<int>(codec)) +
                                        ", which does not exist.");
}

} // namespace broker::protocol
