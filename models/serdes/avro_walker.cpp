#include "models/serdes/avro_schema.h"
#include "models/serdes/byte_reader.h"
#include "models/serdes/number_text.h"

namespace models::serdes {
namespace {

class AvroWalker {
public:
    AvroWalker(const std::vector<AvroType>& types, std::string_view bytes, qsizetype begin, qsizetype end, Sink& sink)
        : m_types(types)
        , m_in(bytes, begin, end)
        , m_sink(sink)
        , m_budget(end - begin) {}

    /// `isBranchNamed`: the value is in a union of several records.
    bool value(int index, int depth, qsizetype begin, bool isBranchNamed = false) {
        if (depth > kDepthMax)
            return m_in.fail(Fault::Kind::Depth);
        if (!m_budget.spend())
            return m_in.fail(Fault::Kind::Count);
        const auto& type = of(index);
        switch (type.kind) {
        case Kind::Record:
            if (type.meaning == LogicalType::VariableDecimal && variableDecimal(type, begin))
                return true;
            m_sink.open(true, {begin, begin, type.label});
            if (isBranchNamed && m_sink.field(kAvroBranchField))
                m_sink.leaf({.kind = Leaf::Kind::Text, .text = type.name}, {begin, m_in.at(), "union branch"});
            for (const auto& [name, field] : type.fields)
                if (!(m_sink.field(name) ? value(field, depth + 1, m_in.at()) : skipField(field, depth + 1)))
                    return false;
            m_sink.close(m_in.at());
            return true;
        case Kind::Array:
        case Kind::Map:
            return items(type, depth, begin);
        case Kind::Union:
            if (const auto branch = m_in.zigzag(); isIndex(branch, type.branches.size()))
                return value(type.branches[static_cast<std::size_t>(branch)], depth + 1, begin, type.hasSeveralRecords);
            return m_in.fail(Fault::Kind::Unknown);
        default:
            return leaf(type, begin);
        }
    }
    [[nodiscard]] const ByteReader& in() const { return m_in; }

private:
    using Kind = AvroType::Kind;
    using LogicalType = AvroType::LogicalType;

    [[nodiscard]] const AvroType& of(int index) const { return m_types[static_cast<std::size_t>(index)]; }
    static bool isIndex(std::int64_t index, std::size_t size) {
        return index >= 0 && static_cast<std::uint64_t>(index) < size;
    }
    [[gnu::always_inline]] std::string_view sized() {
        const auto size = m_in.zigzag();
        return m_in.take(size < 0 ? ~0ULL : static_cast<std::uint64_t>(size));
    }
    /// The next block of an array or map: how many items; 0 = that was all. `bytes`: how long it is, where it says so.
    std::uint64_t block(std::int64_t* bytes = nullptr) {
        const auto count = m_in.zigzag();
        if (count >= 0)
            return static_cast<std::uint64_t>(count);
        const auto size = m_in.zigzag();
        if (bytes != nullptr)
            *bytes = size;
        return ~static_cast<std::uint64_t>(count) + 1;
    }
    /// Reads nothing and returns false if the record is not a number that can be shown.
    bool variableDecimal(const AvroType& type, qsizetype begin) {
        const ByteReader before = m_in;
        const auto scale = m_in.zigzag();
        const auto unscaled = sized();
        m_text.clear();
        if (m_in.failed() || !appendDecimal(m_text, unscaled, scale)) {
            m_in = before;
            return false;
        }
        m_sink.leaf({.kind = Leaf::Kind::Decimal, .text = m_text}, {begin, m_in.at(), type.label});
        return true;
    }
    bool items(const AvroType& type, int depth, qsizetype begin) {
        const bool map = type.kind == Kind::Map;
        m_sink.open(map, {begin, begin, type.label});
        std::size_t number = 0;
        for (auto left = block(); left > 0 && !m_in.failed(); left = block())
            for (; left > 0; --left, ++number) {
                const auto from = m_in.at();
                const bool wanted = map ? m_sink.field(sized()) : m_sink.element(number);
                if (!(wanted ? value(type.items, depth + 1, map ? m_in.at() : from) : skip(type.items, depth + 1)))
                    return false;
            }
        if (m_in.failed())
            return false;
        m_sink.close(m_in.at());
        return true;
    }
    /// Most fields are strings and numbers, which are not worth a call.
    [[gnu::always_inline]] bool skipField(int index, int depth) {
        const Kind kind = of(index).kind;
        if (kind == Kind::String)
            sized();
        else if (kind == Kind::Int || kind == Kind::Long)
            m_in.varint();
        else if (kind == Kind::Double)
            m_in.take(8);
        else
            return skip(index, depth);
        return !m_in.failed();
    }
    bool skip(int index, int depth) {
        if (depth > kDepthMax)
            return m_in.fail(Fault::Kind::Depth);
        if (!m_budget.spend())
            return m_in.fail(Fault::Kind::Count);
        const auto& type = of(index);
        switch (type.kind) {
        case Kind::Null:
            break;
        case Kind::Boolean:
            m_in.take(1);
            break;
        case Kind::Int:
        case Kind::Long:
        case Kind::Enum:
            m_in.varint();
            break;
        case Kind::Float:
            m_in.take(4);
            break;
        case Kind::Double:
            m_in.take(8);
            break;
        case Kind::Bytes:
        case Kind::String:
            sized();
            break;
        case Kind::Fixed:
            m_in.take(static_cast<std::uint64_t>(type.size));
            break;
        case Kind::Record:
            for (const auto& field : type.fields)
                if (!skipField(field.second, depth + 1))
                    return false;
            break;
        case Kind::Array:
        case Kind::Map:
            for (;;) {
                std::int64_t bytes = -1;
                auto left = block(&bytes);
                if (left == 0 || m_in.failed())
                    break;
                if (bytes >= 0) {
                    m_in.take(static_cast<std::uint64_t>(bytes));
                    continue;
                }
                for (; left > 0; --left) {
                    if (type.kind == Kind::Map)
                        sized();
                    if (!skip(type.items, depth + 1))
                        return false;
                }
            }
            break;
        case Kind::Union:
            if (const auto branch = m_in.zigzag(); isIndex(branch, type.branches.size()))
                return skip(type.branches[static_cast<std::size_t>(branch)], depth + 1);
            return m_in.fail(Fault::Kind::Unknown);
        }
        return !m_in.failed();
    }
    bool leaf(const AvroType& type, qsizetype begin) {
        Leaf leaf;
        switch (type.kind) {
        case Kind::Null:
            break;
        case Kind::Boolean: {
            const auto byte = m_in.take(1);
            if (!byte.empty() && static_cast<unsigned char>(byte[0]) > 1)
                return m_in.fail(Fault::Kind::Unknown);
            leaf.kind = Leaf::Kind::Bool;
            leaf.truth = !byte.empty() && byte[0] == 1;
            break;
        }
        case Kind::Int:
        case Kind::Long:
            leaf.kind = Leaf::Kind::Integer;
            leaf.integer = m_in.zigzag();
            if (type.kind == Kind::Int && (leaf.integer > INT32_MAX || leaf.integer < INT32_MIN))
                return m_in.fail(Fault::Kind::Number);
            moment(type, leaf);
            break;
        case Kind::Float:
            leaf.kind = Leaf::Kind::Single;
            leaf.real = m_in.little<float>();
            break;
        case Kind::Double:
            leaf.kind = Leaf::Kind::Real;
            leaf.real = m_in.little<double>();
            break;
        case Kind::String:
            leaf.kind = Leaf::Kind::Text;
            leaf.text = sized();
            break;
        case Kind::Bytes:
        case Kind::Fixed:
            leaf.kind = Leaf::Kind::Bytes;
            leaf.text = type.kind == Kind::Bytes ? sized() : m_in.take(static_cast<std::uint64_t>(type.size));
            if (!m_in.failed())
                meaningOfBytes(type, leaf);
            break;
        case Kind::Enum: {
            leaf.kind = Leaf::Kind::Name;
            leaf.integer = m_in.zigzag();
            if (!isIndex(leaf.integer, type.symbols.size()))
                return m_in.fail(Fault::Kind::Unknown);
            leaf.text = type.symbols[static_cast<std::size_t>(leaf.integer)];
            break;
        }
        default:
            break;
        }
        if (m_in.failed())
            return false;
        m_sink.leaf(leaf, {begin, m_in.at(), type.label});
        return true;
    }
    void moment(const AvroType& type, Leaf& leaf) {
        m_text.clear();
        switch (type.meaning) {
        case LogicalType::Date:
            appendDate(m_text, leaf.integer);
            break;
        case LogicalType::Time:
            appendTimeOfDay(m_text, leaf.integer, type.digits);
            break;
        case LogicalType::Timestamp:
        case LogicalType::LocalTimestamp:
            appendTimestamp(m_text, leaf.integer, type.digits, type.meaning == LogicalType::LocalTimestamp);
            break;
        default:
            return;
        }
        leaf.kind = Leaf::Kind::Moment;
        leaf.text = m_text;
    }
    void meaningOfBytes(const AvroType& type, Leaf& leaf) {
        m_text.clear();
        const auto bytes = leaf.text;
        switch (type.meaning) {
        case LogicalType::Decimal:
            if (!appendDecimal(m_text, bytes, type.digits))
                return;
            leaf.kind = Leaf::Kind::Decimal;
            break;
        case LogicalType::BigDecimal: {
            ByteReader inner(bytes, 0, static_cast<qsizetype>(bytes.size()));
            const auto size = inner.zigzag();
            const auto unscaled = inner.take(size < 0 ? ~0ULL : static_cast<std::uint64_t>(size));
            const auto scale = inner.zigzag();
            if (inner.failed() || inner.left() > 0 || !appendDecimal(m_text, unscaled, scale))
                return;
            leaf.kind = Leaf::Kind::Decimal;
            break;
        }
        case LogicalType::Uuid:
            appendUuid(m_text, bytes);
            leaf.kind = Leaf::Kind::Text;
            break;
        case LogicalType::Duration: {
            ByteReader inner(bytes, 0, static_cast<qsizetype>(bytes.size()));
            const auto months = inner.little<std::uint32_t>();
            const auto days = inner.little<std::uint32_t>();
            appendDuration(m_text, months, days, inner.little<std::uint32_t>());
            leaf.kind = Leaf::Kind::Moment;
            break;
        }
        default:
            return;
        }
        leaf.text = m_text;
    }

    const std::vector<AvroType>& m_types;
    ByteReader m_in;
    Sink& m_sink;
    Budget m_budget;
    std::string m_text;
};

} // namespace

Fault AvroSchema::walk(const Payload& payload, Sink& sink) const {
    Fault fault;
    const auto size = static_cast<qsizetype>(payload.bytes.size());
    auto begin = payload.begin;
    // A plain message may start with the marker too, but not with the fingerprint as well.
    if (begin == 0 && isAvroSingleObject(payload.bytes) &&
        ByteReader(payload.bytes, 2, size).little<std::uint64_t>() == fingerprint())
        begin = kAvroSingleObjectHeaderBytes;
    const auto end = walkOne(payload.bytes, begin, size, sink, &fault);
    if (!fault && end < size)
        fault = {Fault::Kind::LeftOver, end};
    if (fault && isPlainBytes()) {
        sink.restart();
        sink.leaf({.kind = Leaf::Kind::Bytes, .text = payload.bytes.substr(static_cast<std::size_t>(begin))},
                  {begin, size, "bytes"});
        return {};
    }
    return fault;
}

qsizetype AvroSchema::walkOne(std::string_view bytes, qsizetype begin, qsizetype end, Sink& sink, Fault* fault) const {
    AvroWalker walker(m_types, bytes, begin, end, sink);
    if (!walker.value(m_root, 0, begin)) {
        *fault = walker.in().fault();
        return -1;
    }
    return walker.in().at();
}

} // namespace models::serdes
