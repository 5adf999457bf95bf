#include "embedded-broker/handlers/request_limits.h"

#include "embedded-broker/handlers/broker_context.h"
#include "embedded-broker/metadata/metadata_image.h"
#include "embedded-broker/protocol/message_layout.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace broker::handlers {
namespace {

using protocol::MessageField;
using protocol::WireType;

/// What an entry of a list takes when it is decoded, looked up and answered.
constexpr std::uint64_t kListEntryBytes = 512;
/// The same for a tagged field, and for entries that get no answer of their own and that a client may send many of.
constexpr std::uint64_t kDetailEntryBytes = 96;
/// A string that is stored is also copied into a record, a batch and the state.
constexpr std::uint64_t kStringCopies = 5;
/// A request spells out a name once, but handlers copy it for each entry that is listed under it.
constexpr std::uint64_t kNameCopies = 4;
/// A frame of this size cannot exceed the allowance, whatever it lists.
constexpr std::size_t kHarmlessFrameBytes = 4096;

struct CostlyList {
    protocol::ApiKey api;
    std::string_view field;
    std::uint64_t entryBytes;
};

/// Lists whose entries take more than kListEntryBytes, or much less. broker_request_cost_test reports a weight that is
/// too low.
constexpr auto kCostlyLists = [] {
    using enum protocol::ApiKey;
    return std::to_array<CostlyList>({{Produce, "topic_data", 1024},
                                      {Produce, "partition_data", 1536},
                                      {Fetch, "partitions", 1536},
                                      {OffsetCommit, "partitions", 1280},
                                      {OffsetFetch, "partition_indexes", 96},
                                      {LeaveGroup, "members", 1280},
                                      {DescribeGroups, "groups", 768},
                                      {CreateTopics, "topics", 5632},
                                      {DeleteTopics, "topic_names", 768},
                                      {WriteTxnMarkers, "partition_indexes", 1024},
                                      {AlterConfigs, "resources", 1536},
                                      {CreatePartitions, "topics", 768},
                                      {IncrementalAlterConfigs, "resources", 1536},
                                      {IncrementalAlterConfigs, "configs", 768},
                                      {AlterUserScramCredentials, "upsertions", 2048},
                                      {ControllerRegistration, "listeners", 1024},
                                      {ShareFetch, "partitions", 1024},
                                      {StreamsGroupDescribe, "group_ids", 1280}});
}();

std::uint64_t entryBytesOf(std::int16_t apiKey, std::string_view field) {
    if (field == "acknowledge_types" || field == "acknowledgement_batches" || field == "state_batches")
        return kDetailEntryBytes;
    const auto* costly = std::ranges::find_if(kCostlyLists, [&](const CostlyList& each) {
        return std::to_underlying(each.api) == apiKey && each.field == field;
    });
    return costly != kCostlyLists.end() ? costly->entryBytes : kListEntryBytes;
}

/// Follows the schema through a request without decoding it. It stops at a malformed field, as the decoder will.
class ListWeigher {
public:
    ListWeigher(const RequestHeader& header, bool flexible, std::uint64_t enough)
        : m_apiKey(header.apiKey)
        , m_version(header.apiVersion)
        , m_flexible(flexible)
        , m_enough(enough) {}

    std::uint64_t weigh(protocol::Reader& reader) {
        const auto layout = std::ranges::find_if(m_tables.layouts, [this](const protocol::MessageLayout& each) {
            return each.apiKey == m_apiKey && !each.isResponse;
        });
        skipStruct(reader, m_tables.fields.subspan(layout->firstField, layout->fieldCount));
        return m_bytes;
    }

private:
    [[nodiscard]] bool isPresent(const MessageField& field) const {
        return m_version >= field.firstVersion && m_version <= field.lastVersion;
    }

    void skipStruct(protocol::Reader& reader, std::span<const MessageField> fields) {
        const std::uint64_t entriesBefore = m_entries;
        std::uint64_t nameBytes = 0;
        for (const auto& field : fields)
            if (field.tag < 0 && isPresent(field))
                nameBytes += skipField(reader, field);
        for (auto left = m_flexible ? reader.taggedFieldCount() : 0; left > 0 && reader.ok(); --left) {
            auto tagged = reader.taggedField(-1);
            const auto known = std::ranges::find_if(fields, [&](const MessageField& each) {
                return each.tag == std::int64_t{tagged.tag} && isPresent(each);
            });
            m_bytes += kDetailEntryBytes;
            if (known != fields.end()) {
                protocol::Reader value(std::move(tagged.bytes));
                nameBytes += skipField(value, *known);
            }
        }
        m_bytes += (m_entries - entriesBefore) * nameBytes * kNameCopies;
    }

    /// Returns the length of the field if it is a string.
    std::size_t skipField(protocol::Reader& reader, const MessageField& field) {
        if (!field.isArray) {
            const bool nullable = m_version >= field.firstNullable && m_version <= field.lastNullable;
            if (field.type == WireType::Struct && nullable && reader.int8() < (field.tag < 0 ? 0 : 1))
                return 0;
            return skipValue(reader, field);
        }
        const auto count = static_cast<std::uint64_t>(std::max(reader.arrayCount(m_flexible, true, 1), 0));
        const std::uint64_t entryBytes = entryBytesOf(m_apiKey, m_tables.names + field.name);
        m_bytes += count * entryBytes;
        m_entries += entryBytes > kDetailEntryBytes ? count : 0;
        for (std::uint64_t i = 0; i < count && reader.ok() && m_bytes <= m_enough; ++i)
            skipValue(reader, field);
        return 0;
    }

    std::size_t skipValue(protocol::Reader& reader, const MessageField& field) {
        if (field.type == WireType::Struct) {
            skipStruct(reader, m_tables.fields.subspan(field.firstChild, field.childCount));
            return 0;
        }
        const auto size = static_cast<std::size_t>(std::max<std::int64_t>(sizeOfValue(reader, field.type), 0));
        const std::size_t skipped = reader.view(size).size();
        const std::size_t length = field.type == WireType::String ? skipped : 0;
        m_bytes += length * kStringCopies;
        return length;
    }

    /// Reads the prefix of a value that has one.
    std::int64_t sizeOfValue(protocol::Reader& reader, WireType type) const {
        switch (type) {
        case WireType::Bool:
        case WireType::Int8:
            return 1;
        case WireType::Int16:
        case WireType::Uint16:
            return 2;
        case WireType::Int32:
        case WireType::Uint32:
            return 4;
        case WireType::Int64:
        case WireType::Float64:
            return 8;
        case WireType::Uuid:
            return 16;
        default:
            if (m_flexible)
                return std::int64_t{reader.unsignedVarint()} - 1;
            return type == WireType::String ? reader.int16() : reader.int32();
        }
    }

    protocol::MessageTables m_tables = protocol::messageTables();
    std::int16_t m_apiKey;
    std::int16_t m_version;
    bool m_flexible;
    std::uint64_t m_enough;
    std::uint64_t m_bytes = 0;
    std::uint64_t m_entries = 0;
};

} // namespace

std::uint64_t weighLists(const RequestHeader& header, protocol::Reader body, std::uint64_t enough) {
    const protocol::ApiInfo* api = protocol::findApi(header.apiKey);
    if (api == nullptr || header.apiVersion < api->minVersion || header.apiVersion > api->maxVersion)
        return 0; // No handler gets such a request.
    return ListWeigher(header, header.apiVersion >= api->requestFlexibleFrom, enough).weigh(body);
}

Result<RequestHeader> admitRequest(const BrokerContext& broker, protocol::Reader& frame) {
    auto header = protocol::decodeRequestHead(frame);
    if (!header || frame.left() <= kHarmlessFrameBytes)
        return header;
    const std::uint64_t allowed =
        kListAllowanceBytes + kListAllowancePerPartition * (broker.image ? broker.image->partitionCount() : 0);
    if (weighLists(*header, frame, allowed) > allowed)
        return fail(ErrorCode::OutOfRange,
                    fmt::format("the {} request lists far more than this cluster has; send it in smaller parts",
                                protocol::apiName(header->apiKey)));
    return header;
}

} // namespace broker::handlers
