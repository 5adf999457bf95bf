#include "models/serdes/internal_topic.h"

#include "models/serdes/byte_reader.h"
#include "models/serdes/internal_layouts.h"
#include "models/serdes/number_text.h"

#include <algorithm>

namespace models::serdes {
namespace {

using broker::protocol::FieldLayout;

/// By the number that the transaction log stores.
constexpr std::array<std::string_view, 8> kTransactionStates{"Empty",        "Ongoing",          "PrepareCommit",
                                                             "PrepareAbort", "CompleteCommit",   "CompleteAbort",
                                                             "Dead",         "PrepareEpochFence"};

constexpr std::array<std::string_view, 4> kRemoteSegmentStates{"COPY_SEGMENT_STARTED", "COPY_SEGMENT_FINISHED",
                                                               "DELETE_SEGMENT_STARTED", "DELETE_SEGMENT_FINISHED"};
constexpr std::string_view kRemoteLogTopic = "__remote_log_metadata";

/// Recurses as deep as the layout, never as deep as the data says.
class LayoutWalker {
public:
    LayoutWalker(ByteReader& in, std::int16_t version, bool flexible)
        : m_in(in)
        , m_version(version)
        , m_flexible(flexible) {}

    void structure(std::span<const FieldLayout> fields, Sink& sink) {
        sink.open(true, {m_in.at()});
        for (const auto& field : fields)
            if (field.tag < 0 && field.versions.contains(m_version))
                member(field, sink);
        for (auto count = m_flexible ? m_in.varint() : 0; count > 0 && !m_in.failed(); --count)
            tagged(fields, sink);
        sink.close(m_in.at());
    }

private:
    using Type = FieldLayout::Type;

    void tagged(std::span<const FieldLayout> fields, Sink& sink) {
        const auto tag = m_in.varint();
        const auto size = m_in.varint();
        const auto begin = m_in.at();
        const auto known =
            std::ranges::find_if(fields, [tag](const auto& each) { return std::cmp_equal(each.tag, tag); });
        if (known != fields.end()) {
            member(*known, sink);
            if (std::cmp_not_equal(m_in.at() - begin, size))
                m_in.fail(Fault::Kind::Unknown);
            return;
        }
        const auto bytes = m_in.take(size); // written by a newer Kafka
        if (sink.field("tag " + std::to_string(tag)))
            sink.leaf({.kind = Leaf::Kind::Bytes, .text = bytes}, {begin, m_in.at()});
    }

    /// Negative = null.
    template <class Classic>
    std::int64_t length() {
        return m_flexible ? static_cast<std::int64_t>(m_in.varint() - 1) : m_in.big<Classic>();
    }

    void member(const FieldLayout& field, Sink& parent) {
        Sink& sink = parent.field(field.name) ? parent : m_skip;
        const auto begin = m_in.at();
        if (!field.isArray) {
            if (field.type == Type::Struct && field.nullable.contains(m_version) && m_in.big<std::int8_t>() <= 0)
                return sink.leaf({}, {begin, m_in.at()});
            return value(field, sink);
        }
        const auto count = length<std::int32_t>();
        if (count < 0)
            return sink.leaf({}, {begin, m_in.at()});
        if (std::cmp_greater(count, m_in.left()))
            m_in.fail(Fault::Kind::Count);
        sink.open(false, {begin});
        for (std::size_t i = 0; std::cmp_less(i, count) && !m_in.failed(); ++i)
            value(field, sink.element(i) ? sink : m_skip);
        sink.close(m_in.at());
    }

    void value(const FieldLayout& field, Sink& sink) {
        if (field.type == Type::Struct)
            return structure({field.children, field.childCount}, sink);
        const auto begin = m_in.at();
        Leaf leaf = scalar(field.type);
        if (field.type == Type::Int64 && leaf.integer > 0 &&
            (field.name.contains("Timestamp") || field.name == "timestamp")) {
            m_text.clear();
            appendTimestamp(m_text, leaf.integer, 3, false);
            leaf.kind = Leaf::Kind::Moment;
            leaf.text = m_text;
        } else if (const auto state = static_cast<std::size_t>(leaf.integer);
                   field.name == "transactionStatus" && state < kTransactionStates.size()) {
            leaf.kind = Leaf::Kind::Name;
            leaf.text = kTransactionStates[state];
        } else if (field.name == "remoteLogSegmentState" && state < kRemoteSegmentStates.size()) {
            leaf.kind = Leaf::Kind::Name;
            leaf.text = kRemoteSegmentStates[state];
        }
        sink.leaf(leaf, {begin, m_in.at()});
    }

    template <class T>
    Leaf integer() {
        return {.kind = Leaf::Kind::Integer, .integer = m_in.big<T>()};
    }
    Leaf sized(Leaf::Kind kind, std::int64_t size) {
        return size < 0 ? Leaf() : Leaf{.kind = kind, .text = m_in.take(static_cast<std::uint64_t>(size))};
    }
    Leaf scalar(Type type) {
        switch (type) {
        case Type::Bool:
            return {.kind = Leaf::Kind::Bool, .truth = m_in.big<std::int8_t>() != 0};
        case Type::Int8:
            return integer<std::int8_t>();
        case Type::Int16:
            return integer<std::int16_t>();
        case Type::Uint16:
            return integer<std::uint16_t>();
        case Type::Int32:
            return integer<std::int32_t>();
        case Type::Uint32:
            return integer<std::uint32_t>();
        case Type::Int64:
            return integer<std::int64_t>();
        case Type::Float64:
            return {.kind = Leaf::Kind::Real, .real = std::bit_cast<double>(m_in.big<std::int64_t>())};
        case Type::String:
            return sized(Leaf::Kind::Text, length<std::int16_t>());
        case Type::Bytes:
            return sized(Leaf::Kind::Bytes, length<std::int32_t>());
        case Type::Uuid: // as Kafka's tools print topic IDs
            m_text = QByteArrayView(m_in.take(16))
                         .toByteArray()
                         .toBase64(QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals)
                         .toStdString();
            return {.kind = Leaf::Kind::Text, .text = m_text};
        case Type::Struct:
            break;
        }
        return {};
    }

    ByteReader& m_in;
    const std::int16_t m_version;
    const bool m_flexible;
    NullSink m_skip;
    std::string m_text;
};

/// The value starts with three varints: the version of this frame, the record's type and the record's version.
Fault walkRemoteLogRecord(std::string_view value, Sink& sink, std::string_view* name) {
    ByteReader in(value, 0, std::ssize(value));
    const auto frame = in.varint();
    const auto* layout = remoteLogLayout(in.varint());
    if (frame != 1 || layout == nullptr || in.varint() != 0 || in.failed())
        return {Fault::Kind::Unknown, 0};
    *name = layout->name;
    LayoutWalker(in, 0, true).structure(layout->fields, sink);
    if (in.left() > 0)
        in.fail(Fault::Kind::LeftOver);
    return in.fault();
}

} // namespace

bool isInternalTopic(std::string_view topic) {
    return topic == kRemoteLogTopic || broker::protocol::coordinatorTopic(topic).has_value();
}

bool hasInternalLayout(std::string_view topic, const Part& part) {
    return !topic.empty() && !(part.isKey && topic == kRemoteLogTopic);
}

bool walkMirrorRecord(MirrorTopicKind kind, const Part& part, Sink& sink, std::string_view* name) {
    const auto key = part.isKey ? part.bytes : part.key;
    const auto value = part.isKey ? std::string_view() : part.bytes;
    const bool fits = (kind == MirrorTopicKind::Heartbeats && parseHeartbeat(key, value)) ||
                      (kind == MirrorTopicKind::Checkpoints && parseCheckpoint(key, value)) ||
                      (kind == MirrorTopicKind::OffsetSyncs && parseOffsetSync(key, value));
    if (!fits)
        return false;
    const auto& layout = mirrorLayout(kind, part.isKey);
    *name = layout.name;
    const bool hasVersion = !part.isKey && kind != MirrorTopicKind::OffsetSyncs;
    ByteReader in(part.bytes, hasVersion ? 2 : 0, std::ssize(part.bytes));
    LayoutWalker(in, 0, false).structure(layout.fields, sink);
    return true;
}

Fault walkInternalRecord(std::string_view topic, const Part& part, Sink& sink, std::string_view* name) {
    if (topic == kRemoteLogTopic)
        return walkRemoteLogRecord(part.bytes, sink, name);
    const auto key = part.isKey ? part.bytes : part.key;
    ByteReader ofKey(key, 0, std::ssize(key)), in(part.bytes, 0, std::ssize(part.bytes));
    const auto type = ofKey.big<std::int16_t>();
    const auto head = in.big<std::int16_t>();
    const std::int16_t version = part.isKey ? std::int16_t{0} : head;
    const auto coordinator = broker::protocol::coordinatorTopic(topic);
    const auto* layout = coordinator ? broker::protocol::recordLayout(*coordinator, part.isKey, type) : nullptr;
    if (ofKey.failed() || layout == nullptr || !layout->versions.contains(version))
        return {Fault::Kind::Unknown, 0};
    *name = layout->name;
    LayoutWalker(in, version, layout->flexible.contains(version)).structure(layout->fields, sink);
    if (in.left() > 0)
        in.fail(Fault::Kind::LeftOver);
    return in.fault();
}

} // namespace models::serdes
