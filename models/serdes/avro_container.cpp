#include "embedded-broker/protocol/compression.h"
#include "models/serdes/avro_schema.h"
#include "models/serdes/byte_reader.h"
#include "models/serdes/inflate.h"
#include "models/serdes/self_describing.h"
#include "models/serdes/text.h"

#include <zlib.h>

namespace models::serdes {
namespace {

constexpr std::size_t kSyncBytes = 16;
constexpr std::size_t kValuesMax = 5'000'000;

/// Wants every value, to count them.
class ValueCounter final : public Sink {
public:
    bool field(std::string_view name) override {
        textBytes += name.size();
        return true;
    }
    bool element(std::size_t) override { return true; }
    void open(bool, const ValueSpan&) override { ++count; }
    void close(qsizetype) override {}
    void leaf(const Leaf& leaf, const ValueSpan&) override {
        ++count;
        textBytes += leaf.text.size();
    }
    void restart() override {}

    std::size_t count = 0;
    std::size_t textBytes = 0; ///< The container holds each name once, but every record repeats it.
};

Fault::Kind unpackBlock(std::string_view codec, std::string_view packed, std::size_t bytesMax, std::string& to) {
    using broker::protocol::Codec;
    if (codec == "deflate") {
        if (inflateTo(to, packed, true, bytesMax))
            return Fault::Kind::None;
        return to.size() >= bytesMax ? Fault::Kind::Size : Fault::Kind::Unknown;
    }
    // A snappy block ends with the CRC-32 of what it holds.
    const bool snappy = codec == "snappy";
    const std::size_t checksumBytes = snappy ? 4 : 0;
    if (packed.size() < checksumBytes)
        return Fault::Kind::Cut;
    const auto body = packed.substr(0, packed.size() - checksumBytes);
    std::vector<std::byte> bytes;
    if (const auto done =
            broker::protocol::decompress(snappy ? Codec::Snappy : Codec::Zstd, broker::asBytes(body), bytesMax, bytes);
        !done)
        return done.error().code == broker::ErrorCode::OutOfRange ? Fault::Kind::Size : Fault::Kind::Unknown;
    to = broker::asText(bytes);
    if (snappy && ByteReader(packed, std::ssize(body), std::ssize(packed)).big<std::uint32_t>() !=
                      crc32_z(0, reinterpret_cast<const Bytef*>(to.data()), to.size()))
        return Fault::Kind::Unknown;
    return Fault::Kind::None;
}

} // namespace

Fault walkAvroContainer(std::string_view bytes, Sink& sink, QString* why) {
    ByteReader in(bytes, 4, static_cast<qsizetype>(bytes.size()));
    const auto sized = [&in] {
        const auto size = in.zigzag();
        return in.take(size < 0 ? ~0ULL : static_cast<std::uint64_t>(size));
    };
    std::string_view text, codec = "null";
    for (auto count = in.zigzag(); count != 0 && !in.failed(); count = in.zigzag()) {
        if (count < 0)
            in.zigzag(); // how many bytes
        for (auto left = count; left != 0 && !in.failed(); left += count < 0 ? 1 : -1) {
            const auto name = sized(), value = sized();
            if (name == "avro.schema")
                text = value;
            else if (name == "avro.codec")
                codec = value;
        }
    }
    in.take(kSyncBytes);
    if (in.failed())
        return in.fault();
    const auto parsed = parseAvro(QByteArray(text.data(), static_cast<qsizetype>(text.size())));
    if (!parsed)
        *why = parsed.error().why;
    else if (codec != "null" && codec != "deflate" && codec != "snappy" && codec != "zstandard")
        *why = Text::tr("its blocks are compressed with %1")
                   .arg(QString::fromUtf8(codec.data(), static_cast<qsizetype>(codec.size())));
    if (!why->isEmpty())
        return {Fault::Kind::Unknown, 0};
    const auto& schema = static_cast<const AvroSchema&>(**parsed);
    sink.open(false, {0, 0, "Avro container"});
    std::size_t number = 0, unpackedBytes = 0; // the limit is for all blocks together
    ValueCounter values;
    while (in.left() > 0) {
        const auto count = in.zigzag();
        const auto begin = in.at();
        const auto packed = sized();
        in.take(kSyncBytes);
        if (in.failed() || count < 0)
            return in.failed() ? in.fault() : Fault{Fault::Kind::Unknown, begin};
        const ValueSpan block{
            static_cast<qsizetype>(packed.data() - bytes.data()),
            static_cast<qsizetype>(packed.data() - bytes.data() + static_cast<qsizetype>(packed.size()))};
        std::string unpacked;
        const bool plain = codec == "null";
        if (!plain) {
            const auto room = kUnpackedMax - std::min(unpackedBytes, kUnpackedMax);
            if (const Fault fault{unpackBlock(codec, packed, room, unpacked), block.begin})
                return fault;
            unpackedBytes += unpacked.size();
        }
        const std::string_view content = plain ? bytes : std::string_view(unpacked);
        const qsizetype end = plain ? block.end : static_cast<qsizetype>(unpacked.size());
        PlacedSink placed(sink, block.begin, block.end);
        qsizetype at = plain ? block.begin : 0;
        for (std::int64_t i = 0; i < count; ++i) {
            Fault fault;
            // Some values take no bytes. The walker limits them within a record, and this does for all records
            // together.
            auto next = schema.walkOne(content, at, end, values, &fault);
            if (values.count > std::min(kValuesMax, 100'000 + 16 * (bytes.size() + unpackedBytes)))
                return {Fault::Kind::Count, block.begin};
            if (values.textBytes > kUnpackedMax + bytes.size() + unpackedBytes)
                return {Fault::Kind::Size, block.begin};
            if (!fault && sink.element(number++))
                next = schema.walkOne(content, at, end, plain ? sink : placed, &fault);
            if (fault)
                return plain ? fault : Fault{fault.kind, block.begin};
            at = next;
        }
    }
    sink.close(in.at());
    return {};
}

} // namespace models::serdes
