#include "models/masking/formats.h"
#include "models/serdes/protobuf_fields.h"
#include "models/serdes/value_writer.h"

#include <QVarLengthArray>
#include <algorithm>

namespace models::masking {
namespace {

class ProtobufMasking {
public:
    ProtobufMasking(const serdes::ProtobufTypes& types, std::string_view bytes, const Rewrite& rewrite)
        : m_types(types)
        , m_bytes(bytes)
        , m_budget(std::ssize(bytes))
        , m_rules(rewrite.rules)
        , m_substitutes(rewrite.substitutes)
        , m_to(rewrite.to) {}

    Obstacle run(int type, qsizetype begin) {
        serdes::appendRange(m_to, m_bytes, 0, begin);
        const Found whole{.value = begin, .end = std::ssize(m_bytes)};
        return message(type, {&whole, 1}, *m_rules.root(), 0) ? Obstacle::None : m_obstacle;
    }

private:
    using Field = serdes::ProtobufField;
    using Message = serdes::ProtobufMessage;
    using Shape = Message::Shape;
    using Type = Field::Type;
    using Found = serdes::FoundField;
    using Indexes = std::vector<std::size_t>; ///< For each field of a message, the index of its next element.
    using Parts = serdes::MessageParts;

    /// The fields of a message, in the order of their bytes.
    struct Occurrences {
        QVarLengthArray<Found, 16> all;
        QVarLengthArray<qsizetype, 16> ends; ///< These include the tag that closes a group.

        /// The number of the result is 0 if the field does not occur.
        [[nodiscard]] Found last(int number) const {
            const auto found = std::ranges::find(all.rbegin(), all.rend(), number, &Found::number);
            return found == all.rend() ? Found() : *found;
        }
        /// For each occurrence, whether a later value of the same scalar, or another member of its oneof, replaces it.
        [[nodiscard]] QVarLengthArray<bool, 16> overridden(const Message& type) const {
            QVarLengthArray<bool, 16> result(all.size());
            QVarLengthArray<const Field*, 16> later;
            for (qsizetype i = all.size() - 1; i >= 0; --i) {
                const Field& field = type.fields[static_cast<std::size_t>(all[i].field)];
                result[i] = !field.repeated && std::ranges::any_of(later, [&field](const Field* other) {
                    return other == &field ? field.message < 0 : field.oneof >= 0 && other->oneof == field.oneof;
                });
                if (!field.repeated && !later.contains(&field))
                    later.append(&field);
            }
            return result;
        }
    };

    bool stop(Obstacle obstacle) {
        m_obstacle = obstacle;
        return false;
    }
    [[nodiscard]] const Message& typeAt(int index) const { return m_types.messages[static_cast<std::size_t>(index)]; }
    [[nodiscard]] std::string_view contentOf(const Found& found) const {
        return m_bytes.substr(static_cast<std::size_t>(found.value), static_cast<std::size_t>(found.end - found.value));
    }
    [[nodiscard]] std::int64_t varintOf(const Found& found) const {
        return static_cast<std::int64_t>(serdes::ByteReader(m_bytes, found.value, found.end).varint());
    }
    void appendTag(int number, int wire) {
        serdes::appendVarint(m_to, static_cast<std::uint64_t>(number) << 3 | static_cast<unsigned>(wire));
    }
    void appendSized(std::string_view bytes) {
        serdes::appendVarint(m_to, bytes.size());
        m_to += bytes;
    }
    /// Puts its length before what was written since `begin`.
    void insertLength(std::size_t begin) {
        std::string length;
        serdes::appendVarint(length, m_to.size() - begin);
        m_to.insert(begin, length);
    }

    /// Reads the next field, which the type must know.
    bool next(serdes::ByteReader& in, const Message& type, Found& found, int depth) {
        if (serdes::nextField(in, found, m_budget, depth))
            return false;
        found.field = type.fieldOf(found.number);
        return (found.field >= 0 && serdes::fits(m_types, type.fields[static_cast<std::size_t>(found.field)], found)) ||
               stop(Obstacle::UnknownFields);
    }
    bool scan(const Message& type, Parts parts, Occurrences& fields, int depth) {
        for (const Found& part : parts)
            for (serdes::ByteReader in(m_bytes, part.value, part.end); in.left() > 0;) {
                if (!next(in, type, fields.all.emplace_back(), depth))
                    return false;
                fields.ends.append(in.at());
            }
        return true;
    }

    bool message(int index, Parts parts, RuleNode& node, int depth) {
        const Message& type = typeAt(index);
        if (depth > serdes::kDepthMax)
            return false;
        if (type.shape == Shape::Unknown)
            return stop(Obstacle::UnknownFields);
        Occurrences fields;
        if (!scan(type, parts, fields, depth))
            return false;
        if (type.shape == Shape::Any)
            return any(fields, node, depth);
        if (node.scalarMethod && (type.shape == Shape::Timestamp || type.shape == Shape::Decimal))
            return wellKnownScalar(type, fields, node);
        m_substitutes.metGroup(node);
        Indexes indexes;
        const auto isOverridden = fields.overridden(type);
        for (qsizetype i = 0; i < fields.all.size(); ++i) {
            const Found& found = fields.all[i];
            const Field& field = type.fields[static_cast<std::size_t>(found.field)];
            RuleNode* child = type.shape == Shape::Transparent ? &node : m_rules.member(&node, field.name);
            if (type.shape != Shape::Transparent && field.jsonName != field.name)
                child = m_rules.merged(child, m_rules.member(&node, field.jsonName));
            if (type.name ==
                "io.cloudevents.v1.CloudEventBatch") // As in JSON, rules may leave out the step into a batch.
                child = m_rules.merged(child, &node);
            const std::size_t mark = m_to.size();
            bool good = true;
            if (child == nullptr) {
                serdes::appendRange(m_to, m_bytes, found.begin, fields.ends[i]);
            } else if (field.map) {
                good = entry(field, found, *child, type.shape != Shape::Transparent, depth);
            } else if (field.repeated) {
                indexes.resize(type.fields.size());
                good = elements(field, found, fields.ends[i], *child, indexes[static_cast<std::size_t>(found.field)],
                                depth);
            } else if (const bool mayDrop = !field.required && type.shape != Shape::Transparent; field.message < 0) {
                good = single(field, {&found, 1}, *child, mayDrop, depth);
            } else if (std::ranges::find(&found + 1, fields.all.cend(), found.number, &Found::number) ==
                       fields.all.cend()) {
                // Rules refer to the message as readers merge it, so it is written once, at its last occurrence.
                good = single(field, serdes::partsOf(type, fields.all, found), *child, mayDrop, depth);
            }
            if (!good)
                return false;
            // Such a value could repeat a masked one unseen, or come back when its successor is removed.
            if (isOverridden[i] && (child == nullptr || !child->scalarMethod || field.oneof >= 0))
                m_to.resize(mark);
        }
        return true;
    }

    /// Writes one value of a field with its tag, or nothing if it is removed and `mayDrop`.
    bool single(const Field& field, Parts parts, RuleNode& node, bool mayDrop, int depth) {
        const Found& found = parts.back();
        const std::size_t mark = m_to.size();
        appendTag(found.number, found.wire);
        const std::size_t content = m_to.size();
        if (field.message < 0) {
            if (!scalar(field, found, node))
                return false;
        } else {
            if (!message(field.message, parts, node, depth + 1))
                return false;
            if (found.wire == serdes::GroupBegin)
                appendTag(found.number, serdes::GroupEnd);
            else
                insertLength(content);
        }
        if (mayDrop && node.method == Method::Remove)
            m_to.resize(mark);
        return true;
    }

    /// `until` is where the next field begins.
    bool elements(const Field& field, const Found& found, qsizetype until, RuleNode& node, std::size_t& index,
                  int depth) {
        m_substitutes.metGroup(node);
        const auto wire = serdes::wireOf(field.type);
        if (found.wire != serdes::Sized || wire == serdes::Sized || field.message >= 0) {
            if (auto* child = m_rules.element(&node, index++))
                return single(field, {&found, 1}, *child, true, depth);
            serdes::appendRange(m_to, m_bytes, found.begin, until);
            return true;
        }
        const std::size_t mark = m_to.size();
        appendTag(found.number, serdes::Sized);
        const std::size_t content = m_to.size();
        for (serdes::ByteReader in(m_bytes, found.value, found.end); in.left() > 0;) {
            Found one{.number = found.number, .wire = wire, .begin = in.at(), .value = in.at()};
            if (wire == serdes::Varint)
                in.varint();
            else
                in.take(wire == serdes::Eight ? 8 : 4);
            one.end = in.at();
            RuleNode* child = m_rules.element(&node, index++);
            const std::size_t before = m_to.size();
            if (in.failed() || (child != nullptr && !scalar(field, one, *child)))
                return false;
            if (child == nullptr)
                m_to += contentOf(one);
            else if (child->method == Method::Remove)
                m_to.resize(before);
        }
        if (m_to.size() == content)
            m_to.resize(mark);
        else
            insertLength(content);
        return true;
    }

    /// Writes only the key and the value that count. The keys of a Struct are names, not data.
    bool entry(const Field& field, const Found& found, RuleNode& node, bool keysAreData, int depth) {
        m_substitutes.metGroup(node);
        const Message& type = typeAt(field.message);
        Occurrences fields;
        if (type.fields.size() < 2 || !scan(type, {&found, 1}, fields, depth))
            return false;
        const Found key = fields.last(1), value = fields.last(2);
        const Field& keyField = type.fields[0];
        RuleNode* child = m_rules.member(&node, keyName(keyField, key));
        if (child == nullptr) {
            serdes::appendRange(m_to, m_bytes, found.begin, found.end);
            return true;
        }
        const std::size_t mark = m_to.size();
        appendTag(found.number, serdes::Sized);
        const std::size_t content = m_to.size();
        if (key.number != 0 && node.method && keysAreData && keyField.type != Type::Bool) {
            appendTag(key.number, key.wire);
            replace(keyField, key, Method::Pseudonym);
        } else if (key.number != 0) {
            serdes::appendRange(m_to, m_bytes, key.begin, key.end);
        }
        if (value.number != 0 &&
            !single(type.fields[1], serdes::partsOf(type, fields.all, value), *child, false, depth + 1))
            return false;
        if (child->method == Method::Remove)
            m_to.resize(mark);
        else
            insertLength(content);
        return true;
    }
    [[nodiscard]] std::string keyName(const Field& field, const Found& key) const {
        if (field.type == Type::String)
            return std::string(contentOf(key));
        const auto leaf = serdes::scalarOf(m_types, field, m_bytes, key);
        if (leaf.kind == serdes::Leaf::Kind::Bool)
            return leaf.truth ? "true" : "false";
        return leaf.kind == serdes::Leaf::Kind::Unsigned ? std::to_string(static_cast<std::uint64_t>(leaf.integer))
                                                         : std::to_string(leaf.integer);
    }

    /// Its content is shown as the member "value", but a rule may leave that step out.
    bool any(const Occurrences& fields, RuleNode& node, int depth) {
        m_substitutes.metGroup(node);
        const Found url = fields.last(1), content = fields.last(2);
        serdes::appendRange(m_to, m_bytes, url.begin, url.end);
        if (content.number == 0 || node.method == Method::Remove)
            return true;
        const auto name = contentOf(url);
        const auto inner = m_types.byName.find(name.substr(name.rfind('/') + 1));
        if (inner == m_types.byName.end())
            return stop(Obstacle::UnknownFields);
        appendTag(content.number, serdes::Sized);
        const std::size_t mark = m_to.size();
        if (!message(inner->second, {&content, 1}, *m_rules.merged(m_rules.member(&node, "value"), &node), depth + 1))
            return false;
        insertLength(mark);
        return true;
    }

    bool wellKnownScalar(const Message& type, const Occurrences& fields, const RuleNode& node) {
        m_substitutes.metScalar(node);
        const Method method = *node.scalarMethod;
        const bool isTime = type.shape == Shape::Timestamp;
        const auto numbers = isTime ? std::array{1, 2} : std::array{type.unscaledNumber, type.scaleNumber};
        const std::array last{fields.last(numbers[0]), fields.last(numbers[1])};
        if (isTime) {
            appendTag(numbers[0], serdes::Varint);
            serdes::appendVarint(m_to, static_cast<std::uint64_t>(m_substitutes.moment(
                                           method, Substitutes::Moment::Instant, varintOf(last[0]), 0)));
        } else {
            appendTag(numbers[0], serdes::Sized);
            appendSized(m_substitutes.decimal(method, contentOf(last[0]), varintOf(last[1])));
        }
        if (!isTime || method == Method::Pseudonym) // the scale, or the fraction of the second
            serdes::appendRange(m_to, m_bytes, last[1].begin, last[1].end);
        return true;
    }

    /// Writes a value without its tag.
    bool scalar(const Field& field, const Found& found, RuleNode& node) {
        if (node.scalarMethod) {
            m_substitutes.metScalar(node);
            replace(field, found, *node.scalarMethod);
            return true;
        }
        const auto content = contentOf(found);
        if (found.wire != serdes::Sized) {
            m_to += content;
            return true;
        }
        if (field.type == Type::Bytes ? content.empty() : !mayHoldFields(content)) {
            appendSized(content);
            return true;
        }
        const auto masked = maskInside(content, node, {m_rules, m_substitutes, m_to});
        if (masked)
            appendSized(*masked);
        return masked || stop(Obstacle::Embedded);
    }

    void replace(const Field& field, const Found& found, Method method) {
        const auto leaf = serdes::scalarOf(m_types, field, m_bytes, found);
        const auto integer = [&]() -> std::uint64_t {
            if (leaf.kind != serdes::Leaf::Kind::Unsigned || leaf.integer >= 0)
                return static_cast<std::uint64_t>(m_substitutes.integer(method, leaf.integer));
            const std::string digits = std::to_string(static_cast<std::uint64_t>(leaf.integer));
            return std::stoull(std::string(m_substitutes.number(method, digits)));
        };
        switch (field.type) {
        case Type::String:
            return appendSized(m_substitutes.text(method, leaf.text));
        case Type::Bytes:
            return appendSized(m_substitutes.bytes(method, leaf.text, false));
        case Type::Double:
            return serdes::appendLittle(m_to, m_substitutes.real(method, leaf.real, false));
        case Type::Float:
            return serdes::appendLittle(m_to, static_cast<float>(m_substitutes.real(method, leaf.real, true)));
        case Type::Int:
        case Type::Uint:
            return serdes::appendVarint(m_to, integer());
        case Type::Sint:
            return serdes::appendZigzag(m_to, static_cast<std::int64_t>(integer()));
        case Type::Fixed32:
        case Type::Sfixed32:
            return serdes::appendLittle(m_to, static_cast<std::uint32_t>(integer()));
        case Type::Fixed64:
        case Type::Sfixed64:
            return serdes::appendLittle(m_to, integer());
        case Type::Enum:
            return serdes::appendVarint(m_to, static_cast<std::uint64_t>(enumerator(field, method, leaf.text)));
        default:
            m_to += '\0';
        }
    }
    std::int64_t enumerator(const Field& field, Method method, std::string_view original) {
        const auto& names = m_types.enums[static_cast<std::size_t>(field.enumeration)].names;
        if (names.empty() || (method != Method::Pseudonym && names.contains(0)))
            return 0;
        std::vector<std::string_view> symbols;
        symbols.reserve(names.size());
        for (const auto& each : names)
            symbols.emplace_back(each.second);
        const auto symbol = m_substitutes.symbol(method, symbols, original);
        return std::ranges::find_if(names, [symbol](const auto& each) { return each.second == symbol; })->first;
    }

    const serdes::ProtobufTypes& m_types;
    const std::string_view m_bytes;
    serdes::Budget m_budget;
    RuleTree& m_rules;
    Substitutes& m_substitutes;
    std::string& m_to;
    Obstacle m_obstacle = Obstacle::Damaged;
};

} // namespace

Obstacle maskProtobuf(const serdes::ProtobufTypes& types, int type, std::string_view bytes, qsizetype begin,
                      const Rewrite& rewrite) {
    return ProtobufMasking(types, bytes, rewrite).run(type, begin);
}

} // namespace models::masking
