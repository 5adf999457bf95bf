#include "tests/embedded-broker/node/schema_requests.h"

#include "embedded-broker/protocol/api_table.h"
#include "embedded-broker/protocol/record_batch.h"

#include <QByteArray>
#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <set>

namespace tests {
namespace {

using namespace broker;
using protocol::MessageField;
using protocol::WireType;
using Fields = std::span<const MessageField>;

Fields fieldsOfRequest(std::int16_t apiKey) {
    const auto tables = protocol::messageTables();
    const auto layout = std::ranges::find_if(
        tables.layouts, [apiKey](const auto& each) { return each.apiKey == apiKey && !each.isResponse; });
    return tables.fields.subspan(layout->firstField, layout->fieldCount);
}

Fields childrenOf(const MessageField& field) {
    return protocol::messageTables().fields.subspan(field.firstChild, field.childCount);
}

std::string_view nameOf(const MessageField& field) {
    return protocol::messageTables().names + field.name;
}

bool existsIn(const MessageField& field, std::int16_t version) {
    return version >= field.firstVersion && version <= field.lastVersion;
}

bool leadsTo(const MessageField& field, const MessageField* list) {
    return &field == list ||
           std::ranges::any_of(childrenOf(field), [list](const auto& each) { return leadsTo(each, list); });
}

void addShapes(std::vector<ListShape>& shapes, const ListShape& parent, Fields fields) {
    for (const auto& field : fields) {
        if (!existsIn(field, parent.version))
            continue;
        ListShape shape = parent;
        shape.name += nameOf(field);
        shape.list = &field;
        if (field.isArray)
            shapes.push_back(shape);
        shape.name += '.';
        addShapes(shapes, shape, childrenOf(field));
    }
}

class RequestWriter {
public:
    RequestWriter(const ListShape& shape, const Filling& filling)
        : m_shape(shape)
        , m_filling(filling)
        , m_flexible(shape.version >= protocol::findApi(shape.apiKey)->requestFlexibleFrom) {}

    void writeStruct(protocol::Writer& out, Fields fields) {
        std::vector<protocol::TaggedField> tagged;
        for (const auto& field : fields) {
            if (!existsIn(field, m_shape.version))
                continue;
            if (field.tag < 0) {
                writeField(out, field);
            } else if (leadsTo(field, m_shape.list)) {
                protocol::Writer value;
                writeField(value, field);
                tagged.push_back({static_cast<std::uint32_t>(field.tag), value.finishAsSlice()});
            }
        }
        if (m_flexible)
            out.taggedFields(tagged, {});
    }

private:
    [[nodiscard]] bool isNullable(const MessageField& field) const {
        return m_shape.version >= field.firstNullable && m_shape.version <= field.lastNullable;
    }

    void writeField(protocol::Writer& out, const MessageField& field) {
        if (&field == m_shape.list)
            return writeList(out, field);
        // Lists of numbers and names are what an entry is about; lists of structs beside the path are optional.
        static const std::set<std::string_view> kOptional{"assignments", "configs", "acknowledgement_batches",
                                                          "forgotten_topics_data", "client_tags"};
        const bool needed = leadsTo(field, m_shape.list);
        if (field.isArray && !needed && kOptional.contains(nameOf(field)))
            return out.arrayCount(0, m_flexible);
        if (field.isArray)
            out.arrayCount(1, m_flexible);
        else if (field.type == WireType::Struct && isNullable(field))
            out.int8(1);
        writeValue(out, field);
    }

    void writeList(protocol::Writer& out, const MessageField& field) {
        out.arrayCount(m_filling.entries, m_flexible);
        m_inList = true;
        if (m_filling.distinct) {
            for (m_index = 0; m_index < std::int64_t(m_filling.entries); ++m_index)
                writeValue(out, field);
        } else {
            protocol::Writer one;
            writeValue(one, field);
            const Slice entry = one.finishAsSlice();
            out.reserve(out.size() + (m_filling.entries + 100) * entry.size());
            const QByteArray all = QByteArrayView(entry.bytes()).toByteArray().repeated(qsizetype(m_filling.entries));
            out.raw(std::as_bytes(std::span(all)));
        }
        m_inList = false;
        m_index = 0;
    }

    [[nodiscard]] std::int64_t numberFor(const MessageField& field) const {
        static const std::map<std::string_view, std::int64_t> kNumbers{{"acks", 1},
                                                                       {"broker_id", 1},
                                                                       {"current_leader_epoch", -1},
                                                                       {"generation_id", -1},
                                                                       {"generation_id_or_member_epoch", -1},
                                                                       {"iterations", 4096},
                                                                       {"max_bytes", 1 << 20},
                                                                       {"max_records", 100},
                                                                       {"mechanism", 1},
                                                                       {"num_partitions", 1},
                                                                       {"operation", 3},
                                                                       {"pattern_type_filter", 3},
                                                                       {"permission_type", 3},
                                                                       {"rebalance_timeout_ms", 1000},
                                                                       {"replica_id", -1},
                                                                       {"replication_factor", 1},
                                                                       {"resource_pattern_type", 3},
                                                                       {"resource_type", 2},
                                                                       {"resource_type_filter", 2},
                                                                       {"response_partition_limit", 2000},
                                                                       {"session_timeout_ms", 10'000},
                                                                       {"timeout_ms", 1000}};
        const std::string_view name = nameOf(field);
        if (const auto known = kNumbers.find(name); known != kNumbers.end())
            return known->second;
        return field.isArray || name == "index" || name == "partition" || name == "partition_index" ? m_index : 0;
    }

    void writeString(protocol::Writer& out, const MessageField& field) const {
        static const std::set<std::string_view> kUnset{"cluster_id", "group_instance_id", "instance_id",
                                                       "server_assignor", "subscribed_topic_regex"};
        if (isNullable(field) && !field.isArray && kUnset.contains(nameOf(field)))
            return out.nullableString(std::nullopt, m_flexible);
        std::string text(m_inList ? m_filling.innerNameBytes : m_filling.outerNameBytes, 't');
        out.string(m_index > 0 ? text + std::to_string(m_index) : text, m_flexible);
    }

    void writeValue(protocol::Writer& out, const MessageField& field) {
        switch (field.type) {
        case WireType::Bool: // Thousands of new topics would take what their logs need, which is no cost of a request.
            return out.boolean(nameOf(field) == "validate_only" && m_filling.distinct &&
                               m_shape.apiKey == std::to_underlying(protocol::ApiKey::CreateTopics));
        case WireType::Int8:
            return out.int8(static_cast<std::int8_t>(numberFor(field)));
        case WireType::Int16:
        case WireType::Uint16:
            return out.int16(static_cast<std::int16_t>(numberFor(field)));
        case WireType::Int32:
        case WireType::Uint32:
            return out.int32(static_cast<std::int32_t>(numberFor(field)));
        case WireType::Int64:
        case WireType::Float64:
            return out.int64(numberFor(field));
        case WireType::Uuid: {
            Uuid id = m_filling.topicId;
            id.bytes[0] ^= static_cast<std::uint8_t>(m_index);
            id.bytes[1] ^= static_cast<std::uint8_t>(m_index >> 8);
            return out.uuid(id);
        }
        case WireType::String:
            return writeString(out, field);
        case WireType::Bytes:
            return out.bytes(Slice::take(std::vector<std::byte>(m_filling.blobBytes)), m_flexible);
        case WireType::Records: {
            protocol::RecordBatchBuilder batch;
            batch.append(1'700'000'000'000, std::nullopt, asBytes(std::string(m_filling.blobBytes, 'v')));
            return out.records(batch.build(), m_flexible);
        }
        case WireType::Struct:
            return writeStruct(out, childrenOf(field));
        }
    }

    const ListShape& m_shape;
    const Filling& m_filling;
    bool m_flexible;
    bool m_inList = false;
    std::int64_t m_index = 0;
};

} // namespace

std::string Filling::text() const {
    return fmt::format("{} {} entries, names of {} and {}, blobs of {}", entries, distinct ? "distinct" : "equal",
                       outerNameBytes, innerNameBytes, blobBytes);
}

std::vector<ListShape> allListShapes(bool alsoPlain) {
    std::vector<ListShape> shapes;
    for (const auto& api : protocol::apiTable()) {
        for (const std::int16_t version : std::set{api.minVersion, api.maxVersion}) {
            if (api.maxVersion < api.minVersion)
                continue;
            const ListShape plain{fmt::format("{} v{} ", api.name, version), api.key, version};
            if (alsoPlain)
                shapes.push_back(plain);
            addShapes(shapes, plain, fieldsOfRequest(api.key));
        }
    }
    return shapes;
}

Slice requestWith(const ListShape& shape, const Filling& filling) {
    protocol::Writer out;
    protocol::encodeRequestHead(out, shape.apiKey, shape.version, 1, "test");
    RequestWriter(shape, filling).writeStruct(out, fieldsOfRequest(shape.apiKey));
    return out.finishAsSlice();
}

} // namespace tests
