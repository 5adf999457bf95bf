#include "models/serdes/number_text.h"
#include "models/serdes/protobuf_fields.h"
#include "models/serdes/unknown_any.h"

#include <QScopeGuard>
#include <algorithm>
#include <cmath>

namespace models::serdes {

namespace {

using Found = FoundField;
using Type = ProtobufField::Type;
using Shape = ProtobufMessage::Shape;

class ProtobufWalker {
public:
    ProtobufWalker(const ProtobufTypes* types, std::string_view bytes, qsizetype begin, Sink& sink)
        : m_types(types)
        , m_bytes(bytes)
        , m_sink(sink)
        , m_budget(static_cast<qsizetype>(bytes.size()) - begin) {}

    /// [begin, end) is a message of type `index`; `spot` is where its parent has it.
    bool message(int index, qsizetype begin, qsizetype end, const ValueSpan& spot, int depth) {
        const Found whole{.value = begin, .end = end};
        return message(index, MessageParts(&whole, 1), spot, depth);
    }
    bool message(int index, MessageParts parts, const ValueSpan& spot, int depth) {
        const qsizetype begin = parts.back().value, end = parts.back().end;
        if (depth > kDepthMax)
            return fail(Fault::Kind::Depth, begin);
        const auto& type = m_types->messages[static_cast<std::size_t>(index)];
        if (type.shape == Shape::Unknown)
            return bare(parts, spot, depth);
        const std::size_t from = m_found.size();
        for (const Found& part : parts)
            if (!scan(part.value, part.end, &type, depth))
                return false;
        const std::size_t until = m_found.size();
        // By field, those of one field in their order.
        sort(from, [](const Found& a, const Found& b) { return key(a) < key(b); });
        const bool good = shaped(type, from, until, spot, end, depth);
        m_found.resize(from);
        return good;
    }
    /// The same without a type: by numbers.
    bool bare(qsizetype begin, qsizetype end, const ValueSpan& spot, int depth) {
        const Found whole{.value = begin, .end = end};
        return bare(MessageParts(&whole, 1), spot, depth);
    }
    bool bare(MessageParts parts, const ValueSpan& spot, int depth) {
        const qsizetype begin = parts.back().value, end = parts.back().end;
        if (depth > kDepthMax)
            return fail(Fault::Kind::Depth, begin);
        const std::size_t from = m_found.size();
        for (const Found& part : parts)
            if (!scan(part.value, part.end, nullptr, depth))
                return false;
        const std::size_t until = m_found.size();
        sort(from, [](const Found& a, const Found& b) { return a.number < b.number; });
        m_sink.open(true, spot);
        const bool good = unknown(from, until, depth);
        m_sink.close(end);
        m_found.resize(from);
        return good;
    }
    [[nodiscard]] const Fault& fault() const { return m_fault; }
    /// Fields that the types do not have, or have otherwise: the type is the wrong one, or an old one.
    [[nodiscard]] int unknownFields() const { return m_unknownFields; }
    /// No field fits, and one contradicts the schema: that is no newer version of it.
    [[nodiscard]] Fault contradiction() const { return m_anyFits ? Fault() : m_otherType; }

private:
    Fault m_otherType;
    bool m_anyFits = false;

    template <class Less>
    void sort(std::size_t from, Less less) {
        const auto begin = m_found.begin() + static_cast<std::ptrdiff_t>(from);
        if (!std::is_sorted(begin, m_found.end(), less)) // nearly all writers keep the order of the schema
            std::stable_sort(begin, m_found.end(), less);
    }
    static std::pair<int, int> key(const Found& found) {
        return {found.field < 0 ? INT_MAX : found.field, found.field < 0 ? found.number : 0};
    }
    bool fail(Fault::Kind kind, qsizetype at) {
        if (!m_fault)
            m_fault = {kind, at};
        return false;
    }
    bool fail(const ByteReader& in) { return fail(in.fault().kind, in.fault().at); }
    [[nodiscard]] std::string_view view(const Found& found) const {
        return m_bytes.substr(static_cast<std::size_t>(found.value), static_cast<std::size_t>(found.end - found.value));
    }

    /// Notes all fields of [begin, end), without looking into them.
    bool scan(qsizetype begin, qsizetype end, const ProtobufMessage* type, int depth) {
        ByteReader in(m_bytes, begin, end);
        while (in.left() > 0) {
            Found found;
            if (const Fault fault = nextField(in, found, m_budget, depth))
                return fail(fault.kind, fault.at);
            if (type != nullptr)
                found.field = type->fieldOf(found.number);
            if (found.field >= 0 && !fits(*m_types, type->fields[static_cast<std::size_t>(found.field)], found)) {
                found.field = -1;
                if (depth == 0 && !m_otherType)
                    m_otherType = {Fault::Kind::Type, found.value};
            }
            m_anyFits = m_anyFits || (depth == 0 && found.field >= 0);
            m_unknownFields += type != nullptr && found.field < 0 ? 1 : 0;
            m_found.push_back(found);
        }
        return true;
    }

    bool shaped(const ProtobufMessage& type, std::size_t from, std::size_t until, const ValueSpan& spot, qsizetype end,
                int depth) {
        switch (type.shape) {
        case Shape::Timestamp:
        case Shape::Duration: {
            const auto seconds = number(from, until, 1), nanos = number(from, until, 2);
            if (nanos < 0 || nanos > 999'999'999 || seconds > 10'000'000'000'000 || seconds < -10'000'000'000'000)
                break;
            m_text.clear();
            if (type.shape == Shape::Timestamp) {
                appendTimestamp(m_text, seconds, 0, true);
                appendFraction(nanos);
                m_text += 'Z';
            } else {
                m_text = std::to_string(seconds);
                appendFraction(nanos);
                m_text += 's';
            }
            return leaf({.kind = Leaf::Kind::Moment, .integer = seconds, .text = m_text}, {spot.begin, end, type.name});
        }
        case Shape::Decimal: {
            std::string_view unscaled;
            for (std::size_t i = from; i < until; ++i)
                if (m_found[i].number == type.unscaledNumber && m_found[i].wire == Sized)
                    unscaled = view(m_found[i]);
            m_text.clear();
            if (appendDecimal(m_text, unscaled, number(from, until, type.scaleNumber)))
                return leaf({.kind = Leaf::Kind::Decimal, .text = m_text}, {spot.begin, end, type.name});
            break;
        }
        case Shape::Any:
            return any(from, until, spot, end, depth);
        case Shape::Transparent:
            return transparent(type, from, until, spot, end, depth);
        default:
            break;
        }
        m_sink.open(true, spot);
        if (!fields(type, from, until, end, depth))
            return false;
        m_sink.close(end);
        return true;
    }
    void appendFraction(std::int64_t nanos) {
        if (nanos == 0)
            return;
        std::string digits = std::to_string(1'000'000'000 + nanos).substr(1);
        while (digits.ends_with("000"))
            digits.resize(digits.size() - 3);
        m_text += '.' + digits;
    }
    std::int64_t number(std::size_t from, std::size_t until, int field) const {
        std::int64_t last = 0;
        for (std::size_t i = from; i < until; ++i)
            if (m_found[i].number == field && m_found[i].wire == Varint) {
                ByteReader in(m_bytes, m_found[i].value, m_found[i].end);
                last = static_cast<std::int64_t>(in.varint());
            }
        return last;
    }

    bool fields(const ProtobufMessage& type, std::size_t from, std::size_t until, qsizetype end, int depth) {
        // Of a oneof the last one counts.
        std::vector<int> chosen(static_cast<std::size_t>(type.oneofs), -1);
        std::vector<qsizetype> where(static_cast<std::size_t>(type.oneofs), -1);
        std::size_t at = from;
        for (; at < until && m_found[at].field >= 0; ++at) {
            const auto& field = type.fields[static_cast<std::size_t>(m_found[at].field)];
            if (field.oneof >= 0 && m_found[at].begin > where[static_cast<std::size_t>(field.oneof)]) {
                where[static_cast<std::size_t>(field.oneof)] = m_found[at].begin;
                chosen[static_cast<std::size_t>(field.oneof)] = m_found[at].field;
            }
        }
        const std::size_t known = at;
        at = from;
        for (int i = 0; i < static_cast<int>(type.fields.size()); ++i) {
            const auto& field = type.fields[static_cast<std::size_t>(i)];
            const std::size_t first = at;
            while (at < known && m_found[at].field == i)
                ++at;
            if (first == at && field.presence)
                continue;
            if (field.oneof >= 0 && field.presence && chosen[static_cast<std::size_t>(field.oneof)] != i)
                continue;
            if (!m_sink.field(field.name) && (field.jsonName == field.name || !m_sink.field(field.jsonName)))
                continue;
            if (!(first == at ? preset(field, end) : values(type, from, first, at, depth)))
                return false;
        }
        return unknown(known, until, depth);
    }
    bool preset(const ProtobufField& field, qsizetype end) {
        ValueSpan spot{end, end, field.label, true};
        if (field.repeated) {
            m_sink.open(field.map, spot);
            m_sink.close(end);
            return true;
        }
        Leaf leaf = field.preset;
        leaf.text = field.presetText;
        return this->leaf(leaf, spot);
    }
    /// A singular field of the innermost open message, whose fields begin at `from`. Of several scalars the last one
    /// counts, and several messages are merged.
    bool merged(const ProtobufMessage& parent, std::size_t from, Found last, int depth) {
        const auto& field = parent.fields[static_cast<std::size_t>(last.field)];
        if (field.message < 0 || (last.wire != Sized && last.wire != GroupBegin))
            return value(field, last, depth);
        const auto parts = partsOf(parent, std::span(m_found).subspan(from), last);
        return message(field.message, parts, {parts.front().begin, last.end, field.label}, depth + 1);
    }
    /// [first, until) are the occurrences of one field of that message.
    bool values(const ProtobufMessage& parent, std::size_t from, std::size_t first, std::size_t until, int depth) {
        const auto& field = parent.fields[static_cast<std::size_t>(m_found[first].field)];
        if (!field.repeated)
            return until - first == 1 ? value(field, m_found[first], depth)
                                      : merged(parent, from, m_found[until - 1], depth);
        const Found head = m_found[first];
        const qsizetype end = m_found[until - 1].end;
        m_sink.open(field.map, {head.begin, head.begin, field.label});
        std::size_t number = 0;
        for (std::size_t i = first; i < until; ++i) {
            const Found found = m_found[i];
            if (field.map) {
                if (!entry(field, found, depth))
                    return false;
            } else if (found.wire == Sized && wireOf(field.type) != Sized) {
                for (ByteReader in(m_bytes, found.value, found.end); in.left() > 0;) {
                    Found one = found;
                    one.begin = one.value = in.at();
                    one.wire = wireOf(field.type);
                    one.wire == Varint ? static_cast<void>(in.varint())
                                       : static_cast<void>(in.take(one.wire == Eight ? 8 : 4));
                    one.end = in.at();
                    if (in.failed() || !m_budget.spend())
                        return in.failed() ? fail(in) : fail(Fault::Kind::Count, one.begin);
                    if (m_sink.element(number++) && !value(field, one, depth))
                        return false;
                }
            } else if (m_sink.element(number++) && !value(field, found, depth)) {
                return false;
            }
        }
        m_sink.close(end);
        return true;
    }
    bool entry(const ProtobufField& field, const Found& found, int depth) {
        const auto& type = m_types->messages[static_cast<std::size_t>(field.message)];
        if (depth > kDepthMax || type.fields.size() < 2)
            return fail(Fault::Kind::Depth, found.begin);
        const std::size_t from = m_found.size();
        if (!scan(found.value, found.end, &type, depth + 1))
            return false;
        Found key, value;
        for (std::size_t i = from; i < m_found.size(); ++i)
            if (m_found[i].field >= 0)
                (m_found[i].number == 1 ? key : value) = m_found[i];
        const auto forget = qScopeGuard([this, from] { m_found.resize(from); });
        const std::string name = nameOf(type.fields[0], key);
        if (!m_sink.field(name))
            return true;
        if (value.number != 2 || value.field < 0) {
            if (type.fields[1].message < 0)
                return preset(type.fields[1], found.end);
            return message(type.fields[1].message, found.end, found.end, {found.begin, found.end, type.fields[1].label},
                           depth + 1);
        }
        return merged(type, from, value, depth + 1);
    }
    std::string nameOf(const ProtobufField& field, const Found& key) const {
        if (key.number == 0)
            return field.type == Type::String ? std::string() : field.type == Type::Bool ? "false" : "0";
        if (field.type == Type::String)
            return std::string(view(key));
        const Leaf leaf = scalarOf(*m_types, field, m_bytes, key);
        if (leaf.kind == Leaf::Kind::Bool)
            return leaf.truth ? "true" : "false";
        return leaf.kind == Leaf::Kind::Unsigned ? std::to_string(static_cast<std::uint64_t>(leaf.integer))
                                                 : std::to_string(leaf.integer);
    }
    bool value(const ProtobufField& field, const Found& found, int depth) {
        const ValueSpan spot{found.begin, found.end, field.label};
        if (field.message >= 0 && found.wire != Sized && found.wire != GroupBegin)
            return plain(found, depth); // of a missing import, and an enum
        if (field.message >= 0)
            return message(field.message, found.value, found.end, spot, depth + 1);
        return leaf(scalarOf(*m_types, field, m_bytes, found), spot);
    }
    bool leaf(const Leaf& leaf, const ValueSpan& spot) {
        m_sink.leaf(leaf, spot);
        return true;
    }

    /// Wrappers, Struct, Value, ListValue: what they hold.
    bool transparent(const ProtobufMessage& type, std::size_t from, std::size_t until, const ValueSpan& spot,
                     qsizetype end, int depth) {
        std::size_t last = until;
        for (std::size_t i = from; i < until; ++i)
            if (m_found[i].field >= 0 && (last == until || m_found[i].begin > m_found[last].begin))
                last = i;
        if (last == until) {
            if (type.fields.size() == 1)
                return preset(type.fields[0], end);
            return leaf({}, {spot.begin, end, type.name}); // a Value that holds nothing
        }
        const auto& field = type.fields[static_cast<std::size_t>(m_found[last].field)];
        if (field.type == Type::Enum)
            return leaf({}, {spot.begin, end, type.name}); // NULL_VALUE
        std::size_t first = last;
        while (first > from && m_found[first - 1].field == m_found[last].field)
            --first;
        return values(type, from, first, last + 1, depth);
    }
    bool any(std::size_t from, std::size_t until, const ValueSpan& spot, qsizetype end, int depth) {
        std::string_view url;
        Found content;
        for (std::size_t i = from; i < until; ++i) {
            if (m_found[i].number == 1 && m_found[i].wire == Sized)
                url = view(m_found[i]);
            else if (m_found[i].number == 2 && m_found[i].wire == Sized)
                content = m_found[i];
        }
        const auto slash = url.rfind('/');
        const auto name = slash == std::string_view::npos ? url : url.substr(slash + 1);
        const auto type = m_types->byName.find(name);
        if (type == m_types->byName.end() && !name.empty()) {
            constexpr std::size_t kNameBytesMax = 200;
            const std::string label = std::string(kUnknownAnyPrefix).append(name.substr(0, kNameBytesMax));
            m_sink.open(true, {spot.begin, spot.end, label, spot.isDefault});
        } else {
            m_sink.open(true, spot);
        }
        if (m_sink.field("@type"))
            leaf({.kind = Leaf::Kind::Text, .text = url}, {spot.begin, end});
        if (content.number != 0 && m_sink.field("value")) {
            const ValueSpan inside{content.begin, content.end, url};
            if (type != m_types->byName.end()) {
                if (!message(type->second, content.value, content.end, inside, depth + 1))
                    return false;
            } else if (!plain(content, depth + 1)) {
                return false;
            }
        }
        m_sink.close(end);
        return true;
    }

    /// Fields [from, until) by their numbers.
    bool unknown(std::size_t from, std::size_t until, int depth) {
        for (std::size_t i = from; i < until;) {
            std::size_t next = i + 1;
            while (next < until && m_found[next].number == m_found[i].number)
                ++next;
            if (m_sink.field(std::to_string(m_found[i].number))) {
                const bool several = next - i > 1;
                const qsizetype begin = m_found[i].begin, end = m_found[next - 1].end;
                if (several)
                    m_sink.open(false, {begin, begin});
                for (std::size_t k = i; k < next; ++k)
                    if ((!several || m_sink.element(k - i)) && !plain(m_found[k], depth))
                        return false;
                if (several)
                    m_sink.close(end);
            }
            i = next;
        }
        return true;
    }
    /// A value whose type nobody knows. By copy: what is found in it moves the list.
    bool plain(Found found, int depth) {
        const ValueSpan spot{found.begin, found.end};
        ByteReader in(m_bytes, found.value, found.end);
        switch (found.wire) {
        case Varint:
            return leaf({.kind = Leaf::Kind::Integer, .integer = static_cast<std::int64_t>(in.varint())},
                        {found.begin, found.end, "varint"});
        case Eight: {
            const auto bits = in.little<std::int64_t>();
            const double real = std::bit_cast<double>(bits);
            const bool likely = std::isfinite(real) && std::abs(real) > 1e-9 && std::abs(real) < 1e15;
            return leaf(likely ? Leaf{.kind = Leaf::Kind::Real, .real = real}
                               : Leaf{.kind = Leaf::Kind::Integer, .integer = bits},
                        {found.begin, found.end, "64 bits"});
        }
        case Four: {
            const auto bits = in.little<std::int32_t>();
            const float real = std::bit_cast<float>(bits);
            const bool likely = std::isfinite(real) && std::abs(real) > 1e-6F && std::abs(real) < 1e9F;
            return leaf(likely ? Leaf{.kind = Leaf::Kind::Single, .real = real}
                               : Leaf{.kind = Leaf::Kind::Integer, .integer = bits},
                        {found.begin, found.end, "32 bits"});
        }
        case GroupBegin:
            return bare(found.value, found.end, spot, depth + 1);
        default:
            break;
        }
        const auto bytes = view(found);
        if (isPrintable(bytes))
            return leaf({.kind = Leaf::Kind::Text, .text = bytes}, spot);
        if (depth < 20 && isMessage(found.value, found.end, depth + 1))
            return bare(found.value, found.end, spot, depth + 1);
        return leaf({.kind = Leaf::Kind::Bytes, .text = bytes}, spot);
    }
    bool isMessage(qsizetype begin, qsizetype end, int depth) {
        const Fault before = m_fault;
        const std::size_t from = m_found.size();
        const bool good = scan(begin, end, nullptr, depth);
        m_found.resize(from);
        m_fault = before;
        return good;
    }

    const ProtobufTypes* m_types;
    const std::string_view m_bytes;
    Sink& m_sink;
    Budget m_budget;
    Fault m_fault;
    int m_unknownFields = 0;
    std::vector<Found> m_found; ///< of the messages that are open, the innermost last
    std::string m_text;
};

} // namespace

Fault walkProtobuf(const ProtobufTypes& types, int type, std::string_view bytes, qsizetype begin, Sink& sink,
                   int* unknownFields) {
    const auto end = static_cast<qsizetype>(bytes.size());
    ProtobufWalker walker(&types, bytes, begin, sink);
    (void)walker.message(type, begin, end, {begin, end, types.messages[static_cast<std::size_t>(type)].name}, 0);
    *unknownFields = walker.unknownFields();
    return walker.fault() ? walker.fault() : walker.contradiction();
}

Fault walkBareProtobuf(std::string_view bytes, qsizetype begin, Sink& sink) {
    const auto end = static_cast<qsizetype>(bytes.size());
    ProtobufWalker walker(nullptr, bytes, begin, sink);
    (void)walker.bare(begin, end, {begin, end}, 0);
    return walker.fault();
}

} // namespace models::serdes
