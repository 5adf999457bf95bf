#include "embedded-broker/inspect/frame_text.h"

#include "embedded-broker/inspect/wording.h"
#include "embedded-broker/protocol/api_table.h"
#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/record_batch.h"
#include "embedded-broker/security/crypto.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>
#include <set>

namespace broker::inspect {

namespace {

using Json = nlohmann::json;
using protocol::FrameField;
using protocol::WireType;

constexpr std::size_t kShownFieldsMax = 20'000;
constexpr std::size_t kShownTextMax = 1000;

std::string shortened(std::string_view text, std::size_t size = kShownTextMax) {
    return text.size() <= size ? std::string(text) : std::string(text.substr(0, size)).append("…");
}

/// The name of the topic that a struct is about. Empty if it is about something else.
std::string topicNameOf(const FrameField& field, const CapturedFrame& frame) {
    if (field.isArray)
        return {};
    const bool isTopic = field.name.contains("topic") || field.find("partitions") != nullptr ||
                         field.find("partition_responses") != nullptr || field.find("topic_id") != nullptr;
    for (const std::string_view name : {"name", "topic", "topic_name"})
        if (isTopic && !field[name].text().empty())
            return shortened(field[name].text(), 249);
    const Uuid id = field["topic_id"].uuid();
    if (id.isZero())
        return {};
    const auto known = frame.topics.find(id.toString());
    return known == frame.topics.end() || known->second.empty() ? id.toString() : known->second;
}

std::optional<std::int64_t> partitionIndexOf(const FrameField& field) {
    for (const std::string_view name : {"index", "partition", "partition_index"})
        if (const FrameField& index = field[name]; !index.isNull && !index.isArray && index.type == WireType::Int32)
            return index.number;
    return std::nullopt;
}

/// The topics, partitions and records that a frame mentions.
struct Mentions {
    std::set<std::string> topics;
    std::int64_t partitions = 0;
    std::int64_t partition = 0;
    std::int64_t records = 0;
    Offset committed = kNoOffset;

    /// With `onlyWithRecords`, a partition counts only if it carries some.
    void add(const FrameField& field, const CapturedFrame& frame, const std::string& outerTopic, bool onlyWithRecords) {
        if (field.name == "forgotten_topics_data")
            return;
        const std::string topic = topicNameOf(field, frame);
        if (!topic.empty() && !onlyWithRecords)
            topics.insert(topic);
        if (field.name == "topic_names" && !field.isArray)
            topics.insert(shortened(field.text(), 249));
        const Bytes batches = field["records"].content;
        if (const auto index = partitionIndexOf(field);
            index && !outerTopic.empty() && (!onlyWithRecords || !batches.empty())) {
            topics.insert(outerTopic);
            ++partitions;
            partition = *index;
            if (const auto* offset = field.find("committed_offset"))
                committed = offset->number;
            for (protocol::BatchWalker walker(batches); const auto batch = walker.next();)
                records += batch->isControl() ? 0 : batch->recordCount();
        }
        for (const auto& child : field.fields)
            if (!child.fields.empty() || child.name == "topic_names")
                add(child, frame, topic.empty() ? outerTopic : topic, onlyWithRecords);
    }

    [[nodiscard]] std::string text() const {
        if (topics.empty())
            return {};
        std::string text =
            topics.size() > 3 ? counted(std::ssize(topics), "topic") : fmt::format("{}", fmt::join(topics, ", "));
        if (partitions == 1 && topics.size() == 1)
            text += fmt::format(" partition {}", partition);
        else if (partitions > 0)
            text += ", " + counted(partitions, "partition");
        if (partitions == 1 && committed >= 0)
            text += ", offset " + grouped(committed);
        return records > 0 ? text + ", " + counted(records, "record") : text;
    }
};

void collectErrors(const FrameField& field, std::vector<std::int64_t>& codes) {
    if (field.name.ends_with("error_code") && field.number != 0)
        codes.push_back(field.number);
    for (const auto& child : field.fields)
        collectErrors(child, codes);
}

std::string errorName(std::int64_t code) {
    return std::string(protocol::name(static_cast<protocol::KafkaError>(code)));
}

std::string noteOfNumber(std::string_view name, std::int64_t number) {
    if (name.ends_with("error_code"))
        return errorName(number);
    if (name == "request_api_key")
        return std::string(protocol::apiName(static_cast<std::int16_t>(number)));
    if (name == "acks" && number >= -1 && number <= 1)
        return number < 0 ? "all in-sync replicas" : number == 0 ? "no response" : "the leader only";
    if (name == "isolation_level")
        return number == 1 ? "read_committed" : "read_uncommitted";
    return {};
}

class FieldWriter {
public:
    FieldWriter(const CapturedFrame& frame, Bytes bytes)
        : m_frame(frame)
        , m_bytes(bytes) {}

    /// Each element of an array of structs becomes a field of its own, such as "topic_data[0]".
    Json childrenOf(const FrameField& parent) {
        Json list = Json::array();
        for (const auto& child : parent.fields) {
            if (!child.isArray || child.type != WireType::Struct || child.fields.empty()) {
                list.push_back(write(child, std::string(child.name)));
                continue;
            }
            for (std::size_t i = 0; i < child.fields.size() && !isFull(); ++i)
                list.push_back(write(child.fields[i], fmt::format("{}[{}]", child.name, i)));
        }
        return list;
    }

    [[nodiscard]] bool isFull() const { return m_count >= kShownFieldsMax; }

private:
    Json make(const std::string& name, std::size_t position, std::size_t length, const Json& value,
              const std::string& note = {}) {
        ++m_count;
        Json field{{"name", name}, {"value", value}, {"position", position}, {"length", length}};
        if (!note.empty())
            field["note"] = note;
        return field;
    }

    [[nodiscard]] std::size_t positionOf(Bytes part) const {
        return static_cast<std::size_t>(part.data() - m_bytes.data());
    }

    [[nodiscard]] std::pair<std::string, std::string> valueAndNote(const FrameField& field) const {
        if (field.isNull)
            return {"null", ""};
        if (field.isArray) {
            std::string list;
            for (std::size_t i = 0; i < field.fields.size() && list.size() <= kShownTextMax; ++i)
                list.append(i == 0 ? "" : ", ").append(valueAndNote(field.fields[i]).first);
            return {fmt::format("[{}]", shortened(list)), ""};
        }
        if (field.type != WireType::Records && !field.content.empty() && m_frame.isBlank(positionOf(field.content)))
            return {"", "never captured"};
        switch (field.type) {
        case WireType::Bool:
            return {field.number != 0 ? "true" : "false", ""};
        case WireType::Float64:
            return {fmt::format("{}", std::bit_cast<double>(protocol::loadBig<std::uint64_t>(field.content.data()))),
                    ""};
        case WireType::Uuid: {
            const auto topic = m_frame.topics.find(field.uuid().toString());
            return {field.uuid().toString(), topic == m_frame.topics.end() ? "" : topic->second};
        }
        case WireType::String:
            return {shortened(field.text()), field.content.empty() ? "empty" : ""};
        case WireType::Bytes:
        case WireType::Records:
            return {"", counted(std::ssize(field.content), "byte")};
        case WireType::Struct:
            return labelOf(field);
        default:
            return {std::to_string(field.number), noteOfNumber(field.name, field.number)};
        }
    }

    [[nodiscard]] std::pair<std::string, std::string> labelOf(const FrameField& field) const {
        if (field.name == "header") {
            const std::string_view client = field["client_id"].text();
            return {"", fmt::format("correlation ID {}{}{}", field["correlation_id"].number,
                                    client.empty() ? "" : ", client ID ", shortened(client))};
        }
        const auto index = partitionIndexOf(field);
        const std::string topic = topicNameOf(field, m_frame);
        return {topic.empty() ? shortened(field["name"].text()) : topic,
                index ? fmt::format("partition {}", *index) : ""};
    }

    Json write(const FrameField& field, const std::string& name) {
        const auto [value, note] = valueAndNote(field);
        Json json = make(name, field.position, field.length, value, note);
        if (field.isNull)
            json["value"] = nullptr;
        else if (!field.isArray && field.type < WireType::Float64)
            json["value"] = field.type == WireType::Bool ? Json(field.number != 0) : Json(field.number);
        else if (field.type == WireType::Records && !field.content.empty())
            addBatches(json, field.content);
        else if (!field.isArray && !field.fields.empty())
            json["fields"] = childrenOf(field);
        return json;
    }

    void addBatches(Json& json, Bytes records) {
        Json batches = Json::array();
        std::int64_t batchCount = 0;
        std::int64_t recordCount = 0;
        std::set<std::string> codecs;
        protocol::BatchWalker walker(records);
        while (const auto batch = walker.next()) {
            recordCount += batch->recordCount();
            codecs.emplace(batch->codec() == protocol::Codec::None ? "not compressed" : toString(batch->codec()));
            if (!isFull()) {
                batches.push_back(make(fmt::format("batch[{}]", batchCount), positionOf(batch->bytes()),
                                       batch->sizeInBytes(), "", counted(batch->recordCount(), "record")));
                batches.back()["fields"] = fieldsOfBatch(*batch);
            }
            ++batchCount;
        }
        if (batches.empty())
            return;
        json["note"] = fmt::format("{}, {}, {}{}", counted(batchCount, "batch"), counted(recordCount, "record"),
                                   fmt::join(codecs, " and "),
                                   walker.position() < records.size() ? ", and part of another batch" : "");
        json["fields"] = std::move(batchCount == 1 ? batches[0]["fields"] : batches);
    }

    Json fieldsOfBatch(const protocol::RecordBatchView& batch) {
        namespace layout = protocol::batch_layout;
        const std::size_t start = positionOf(batch.bytes());
        Json list = Json::array();
        const auto add = [&](const char* name, std::size_t position, std::size_t length, std::int64_t value,
                             const std::string& note = {}) {
            list.push_back(make(name, start + position, length, value, note));
        };
        add("producer_id", layout::kProducerId, 8, batch.producerId(), batch.hasProducerId() ? "" : "not idempotent");
        add("producer_epoch", layout::kProducerEpoch, 2, batch.producerEpoch());
        add("base_sequence", layout::kBaseSequence, 4, batch.baseSequence());
        list.push_back(make("crc", start + layout::kCrc, 4, fmt::format("{:#010x}", batch.crc())));
        const Bytes body = batch.compressedRecords();
        const bool blank = m_frame.isBlank(start + layout::kHeaderBytes);
        list.push_back(
            make("keys and values", start + layout::kHeaderBytes, body.size(), "", blank ? "not captured" : ""));
        if (!blank)
            addRecords(list.back(), batch);
        add("base_offset", layout::kBaseOffset, 8, batch.baseOffset());
        add("last_offset_delta", layout::kLastOffsetDelta, 4, batch.lastOffsetDelta());
        add("partition_leader_epoch", layout::kPartitionLeaderEpoch, 4, batch.partitionLeaderEpoch());
        add("attributes", layout::kAttributes, 2, batch.attributes(),
            batch.isControl()         ? "control batch"
            : batch.isTransactional() ? "transactional"
                                      : "");
        add("base_timestamp", layout::kBaseTimestamp, 8, batch.baseTimestamp());
        add("max_timestamp", layout::kMaxTimestamp, 8, batch.maxTimestamp());
        add("records_count", layout::kRecordCount, 4, batch.recordCount());
        return list;
    }

    void addRecords(Json& json, const protocol::RecordBatchView& batch) {
        const Bytes body = batch.compressedRecords();
        const bool plain = batch.codec() == protocol::Codec::None;
        const auto part = [&](const std::string& name, const std::optional<Bytes>& bytes) {
            const Bytes range = plain && bytes && !bytes->empty() ? *bytes : body;
            if (!bytes)
                return make(name, positionOf(body), 0, nullptr);
            return make(name, positionOf(range), range.size(), shortened(asText(*bytes)),
                        counted(std::ssize(*bytes), "byte"));
        };
        Json list = Json::array();
        std::size_t position = positionOf(body);
        const auto visit = [&](const protocol::RecordView& record) {
            Json parts = Json::array({part("key", record.key), part("value", record.value)});
            for (const auto& header : record.headers())
                if (!isFull())
                    parts.push_back(part("header " + shortened(header.key), header.value));
            list.push_back(
                make(fmt::format("record[{}]", list.size()), position, plain ? record.sizeInBytes : body.size(), ""));
            list.back()["fields"] = std::move(parts);
            position += plain ? record.sizeInBytes : 0;
            m_unpackBudget -= std::min(m_unpackBudget, record.sizeInBytes);
            return !isFull();
        };
        const auto read = protocol::forEachRecord(batch, visit, m_unpackBudget);
        if (!read) {
            json["note"] = read.error().message;
            m_unpackBudget /= 2;
        }
        json["fields"] = std::move(list);
    }

    const CapturedFrame& m_frame;
    Bytes m_bytes;
    std::size_t m_count = 0;
    std::size_t m_unpackBudget = 16U << 20; ///< Shared by all batches of the frame.
};

} // namespace

Result<FrameField> walkAnswer(Bytes frame, std::int16_t apiKey, std::int16_t version) {
    const bool refusesVersion =
        apiKey == static_cast<std::int16_t>(protocol::ApiKey::ApiVersions) && frame.size() >= 6 &&
        protocol::loadBig<std::int16_t>(frame.data() + 4) == protocol::code(protocol::KafkaError::UnsupportedVersion);
    return protocol::walkResponse(frame, apiKey, refusesVersion ? std::int16_t{0} : version);
}

DecodedFrame::DecodedFrame(const CapturedFrame& frame, std::int16_t apiKey, std::int16_t version, bool isResponse)
    : m_frame(frame)
    , m_bytes(frame.restore())
    , m_root(isResponse ? walkAnswer(asBytes(m_bytes), apiKey, version) : protocol::walkRequest(asBytes(m_bytes)))
    , m_isResponse(isResponse) {}

std::string DecodedFrame::summary() const {
    if (!m_root)
        return fmt::format("The {} was not captured: {}", m_isResponse ? "response" : "request", m_frame.problem);
    const FrameField& root = *m_root;
    std::vector<std::string> parts;
    const auto add = [&parts](std::string_view label, std::string_view text) {
        if (!text.empty())
            parts.push_back(fmt::format("{}{}", label, shortened(text, 200)));
    };
    const auto addFirst = [&](std::string_view label, const FrameField& array, std::string_view child) {
        if (array.fields.empty())
            return;
        const FrameField& first = array.fields.front();
        add(label, first.type == WireType::Struct ? first[child].text() : first.text());
        if (array.fields.size() > 1)
            add("and ", grouped(std::ssize(array.fields) - 1) + " more");
    };
    if (const auto software = root["client_software_name"].text(); !software.empty())
        add("", fmt::format("{} {}", software, root["client_software_version"].text()));
    add("", root["mechanism"].text());
    add("", root["key"].text());
    addFirst("", root["coordinator_keys"], {});
    addFirst("", root["resources"], "resource_name");
    add("group ", root["group_id"].text());
    for (const std::string_view name : {"groups", "group_ids", "groups_names"})
        addFirst("group ", root[name], "group_id");
    if (root.name != "Produce")
        add("transactional ID ", root["transactional_id"].text());
    if (const auto* committed = root.find("committed"))
        add("", committed->number != 0 ? "commit" : "abort");
    if (const auto* generation = root.find("generation_id"))
        add("generation ", grouped(generation->number));
    if (const auto* epoch = root.find("member_epoch"))
        add("epoch ", grouped(epoch->number));
    add("", root["reason"].text());
    Mentions mentions;
    mentions.add(root, m_frame, {}, m_isResponse);
    if (!mentions.topics.empty())
        parts.push_back(mentions.text());
    else if (root.name == "Metadata")
        add("", root["topics"].isNull ? "All topics" : "Brokers only");
    return fmt::format("{}", fmt::join(parts, ", "));
}

std::string DecodedFrame::error() const {
    std::vector<std::int64_t> codes;
    if (m_root)
        collectErrors(*m_root, codes);
    if (codes.empty())
        return {};
    return errorName(codes[0]) + (codes.size() > 1 ? fmt::format(" and {} more", codes.size() - 1) : "");
}

Json DecodedFrame::toJson() const {
    Json json{{"fields", Json::array()}, {"bytes", security::toBase64(asBytes(m_bytes))}, {"size", m_frame.size}};
    if (!m_root) {
        json["note"] = summary();
        return json;
    }
    FieldWriter writer(m_frame, asBytes(m_bytes));
    json["fields"] = writer.childrenOf(*m_root);
    if (writer.isFull())
        json["note"] = fmt::format("Only the first {} fields are shown", grouped(kShownFieldsMax));
    return json;
}

} // namespace broker::inspect
