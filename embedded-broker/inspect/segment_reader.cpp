#include "embedded-broker/inspect/segment_reader.h"

#include "embedded-broker/base/names.h"
#include "embedded-broker/protocol/messages/config_record.h"
#include "embedded-broker/protocol/record_frame.h"
#include "embedded-broker/protocol/record_print.h"

#include <fmt/format.h>

namespace broker::inspect {

namespace {

constexpr std::size_t kSegmentWindowBytes = 1U << 20;

/// The schema marks the value of every setting as secret, because a broker's settings hold passwords. This prints a
/// topic's setting with its value, and returns nothing for any other record.
std::optional<std::string> printTopicSetting(const Slice& value) {
    constexpr std::int8_t kTopicResource = 2;
    protocol::Reader reader(value);
    const auto head = protocol::readMetadataRecordHead(reader);
    if (!head || head->type != protocol::ConfigRecord::kType)
        return std::nullopt;
    const auto config = protocol::ConfigRecord::decode(reader, head->version);
    if (!config || config->resourceType != kTopicResource || namesSecret(config->name))
        return std::nullopt;
    return fmt::format("ConfigRecord{{resourceType: 2, resourceName: {}, name: {}, value: {}}}",
                       protocol::quoted(config->resourceName), protocol::quoted(config->name),
                       config->value ? protocol::quoted(*config->value) : std::string("null"));
}

std::string sizeOrText(const std::optional<Bytes>& bytes, bool asIs) {
    if (!bytes)
        return "null";
    return asIs ? protocol::quoted(asText(*bytes)) : fmt::format("<{} bytes>", bytes->size());
}

} // namespace

Result<std::optional<SegmentDamage>> readBatches(File& file, std::uint64_t position, const BatchVisitor& visit) {
    std::vector<std::byte> window;
    for (std::size_t wanted = kSegmentWindowBytes;;) {
        window.resize(wanted);
        const std::size_t count = TRY(file.readAt(position, window));
        if (count == 0)
            return std::nullopt;
        protocol::BatchWalker walker(Bytes(window).first(count));
        while (const auto batch = walker.next())
            if (!visit(*batch, position + walker.position() - batch->sizeInBytes()))
                return std::nullopt;
        position += walker.position();
        if (walker.position() > 0) {
            wanted = kSegmentWindowBytes;
            continue;
        }
        // The window holds no whole batch. Either the batch is larger, or the file ends or is damaged here.
        const auto claimed = protocol::RecordBatchView::claimedSize(Bytes(window).first(count));
        const bool truncated = walker.error() && walker.error()->code == ErrorCode::OutOfRange;
        if (!truncated || !claimed || count < window.size())
            return SegmentDamage{position, walker.error() ? walker.error()->message : "no batch", truncated};
        if (const auto size = file.size(); !size || *claimed > *size - position)
            return SegmentDamage{
                position, fmt::format("the last batch declares {} bytes, but the file is too short.", *claimed), true};
        wanted = static_cast<std::size_t>(*claimed);
    }
}

std::uint64_t positionBefore(Disk& disk, File& segment, Offset baseOffset, Offset offset) {
    constexpr std::size_t kEntryBytes = 8;
    if (offset <= baseOffset)
        return 0;
    const auto index = readWholeFile(disk, segment.path().substr(0, segment.path().rfind('.')) + ".index");
    if (!index)
        return 0;
    std::uint64_t position = 0;
    for (Bytes rest = asBytes(*index); rest.size() >= kEntryBytes; rest = rest.subspan(kEntryBytes)) {
        const auto next = protocol::loadBig<std::uint32_t>(rest.data() + 4);
        if (protocol::loadBig<std::uint32_t>(rest.data()) > offset - baseOffset || next < position)
            break; // Kafka fills the index of its active segment with zeros.
        position = next;
    }
    // After a crash the index may be stale.
    bool fits = false;
    (void)readBatches(segment, position, [&](const protocol::RecordBatchView& batch, std::uint64_t) {
        fits = batch.baseOffset() <= offset && batch.crcValid();
        return false;
    });
    return fits ? position : 0;
}

std::string_view controlName(const protocol::RecordView& record) {
    constexpr std::array<std::string_view, 7> kNames{
        "abort", "commit", "leader change", "snapshot header", "snapshot footer", "kraft.version", "voters"};
    const auto type = protocol::controlRecordType(record.key);
    return type && static_cast<std::size_t>(*type) < kNames.size() ? kNames[static_cast<std::size_t>(*type)]
                                                                   : "unknown";
}

std::string describeRecord(const protocol::RecordView& record, const protocol::RecordBatchView& batch,
                           const std::string& topic, bool values) {
    if (batch.isControl()) {
        const auto type = protocol::controlRecordType(record.key);
        const auto epoch = protocol::endTransactionMarkerEpoch(record.value);
        const bool marker = type == protocol::ControlRecordType::Abort || type == protocol::ControlRecordType::Commit;
        return fmt::format("control: {}{}", controlName(record),
                           marker && epoch ? fmt::format(", coordinator epoch {}", *epoch) : "");
    }
    std::optional<Slice> value;
    if (record.value)
        value = Slice(nullptr, *record.value);
    if (topic == "__cluster_metadata" && value) {
        if (const auto setting = printTopicSetting(*value); setting && batch.crcValid())
            return *setting;
        const auto text = protocol::printMetadataRecord(*value);
        return text ? *text : text.error().message;
    }
    if (const auto coordinator = protocol::coordinatorTopic(topic); coordinator && record.key) {
        const auto text = protocol::printCoordinatorRecord(*coordinator, Slice(nullptr, *record.key), value);
        return text ? *text : text.error().message;
    }
    std::string text = fmt::format("key {} value {}", sizeOrText(record.key, values), sizeOrText(record.value, values));
    for (const auto& header : record.headers())
        text += fmt::format(" {}={}", protocol::quoted(header.key), sizeOrText(header.value, values));
    return text;
}

} // namespace broker::inspect
