#include "models/messages/message_difference.h"

#include "models/base/format.h"
#include "models/messages/topic_decoding.h"

#include <QCoreApplication>
#include <set>

namespace models::messages {

using namespace Qt::StringLiterals;

namespace {

struct DifferenceText {
    Q_DECLARE_TR_FUNCTIONS(MessageDifference)
};

constexpr int kComparedFieldsMax = 2000;
constexpr qsizetype kDifferencesMax = 3;
/// A message is much larger if it has this many times the size of the largest one before it, and some kilobytes.
constexpr qint64 kMuchLargerFactor = 4, kMuchLargerBytesMin = 4000;

enum FieldType : unsigned {
    NullType = 1,
    BoolType = 2,
    WholeType = 4,
    FractionType = 8,
    TextType = 16,
    ObjectType = 32,
    ArrayType = 64,
};

FieldType fieldTypeOf(const serdes::JsonNode& node) {
    using Kind = serdes::JsonNode::Kind;
    switch (node.kind) {
    case Kind::Object:
        return ObjectType;
    case Kind::Array:
        return ArrayType;
    case Kind::String:
        return TextType;
    case Kind::Number:
        return node.type.isEmpty() && node.text.contains(u'.') ? FractionType : WholeType; // A schema fixes the type.
    case Kind::Bool:
        return BoolType;
    case Kind::Null:
        break;
    }
    return NullType;
}

/// "a number or null". Whole numbers are called so only in contrast to a fraction.
QString fieldTypesText(unsigned types, bool contrastsNumbers) {
    QStringList names;
    if ((types & (WholeType | FractionType)) != 0)
        names.append(!contrastsNumbers             ? DifferenceText::tr("a number")
                     : (types & FractionType) != 0 ? DifferenceText::tr("a decimal number")
                                                   : DifferenceText::tr("a whole number"));
    for (const auto& [type, name] :
         {std::pair(TextType, DifferenceText::tr("text")), std::pair(BoolType, DifferenceText::tr("a boolean")),
          std::pair(ObjectType, DifferenceText::tr("an object")), std::pair(ArrayType, DifferenceText::tr("an array")),
          std::pair(NullType, DifferenceText::tr("null"))})
        if ((types & type) != 0)
            names.append(name);
    return names.join(DifferenceText::tr(" or "));
}

/// What a consumer's code relies on in one message.
struct MessageShape {
    struct Field {
        QString parent;
        std::map<FieldType, FieldPath> places; ///< The first place with each type.
    };
    bool isWithheld = false;
    bool hasKey = false;
    bool hasValue = false;
    qint64 bytes = 0;
    QString format; ///< It is empty for a value of 0 bytes.
    serdes::SchemaId schema;
    QString problem;
    /// By name, such as items[*].price. It is empty unless all fields are known, and then has the root as "".
    std::map<QString, Field> fields;

    void addField(const serdes::JsonNode& node, const QString& name, const QString& parent, FieldPath& place) {
        auto& field = fields[name];
        field.parent = parent;
        field.places.try_emplace(fieldTypeOf(node), place);
        for (const auto& child : node.children) {
            place.append(child.name);
            addField(child,
                     node.kind == serdes::JsonNode::Kind::Array ? QString(name + u"[*]"_s)
                     : name.isEmpty()                           ? child.name
                                                                : QString(name + u'.' + child.name),
                     name, place);
            place.removeLast();
        }
    }
    [[nodiscard]] bool hasObject(const QString& name) const {
        const auto found = fields.find(name);
        return found != fields.end() && found->second.places.contains(ObjectType);
    }
};

MessageShape shapeOfMessage(const client::Record& record, const serdes::Decoder& decoder) {
    MessageShape shape;
    shape.isWithheld = isWithheld(record);
    shape.hasKey = record.key.has_value();
    shape.hasValue = record.value.has_value();
    shape.bytes = record.sizeBytes();
    if (!record.value || record.value->isEmpty())
        return shape;
    const PartOf part(record, false);
    if (const auto framing = serdes::framingOf(part.part()); framing.id && !serdes::mayBeNumber(part.part(), framing))
        shape.schema = framing.id;
    serdes::NullSink nothing; // Decoder::read() does not wait for schemas.
    decoder.tell(part.part(), nothing, serdes::SchemaSource::Wait::Yes, nullptr);
    const auto reading = decoder.read(part.part(), kComparedFieldsMax);
    shape.format = reading.format == serdes::Format::Text  ? DifferenceText::tr("plain text")
                   : reading.format == serdes::Format::Hex ? DifferenceText::tr("binary data")
                                                           : reading.name();
    if (reading.format == serdes::Format::Text && record.value->mid(reading.begin).startsWith('{'))
        shape.format = DifferenceText::tr("malformed JSON");
    if (!reading.hasTree && !reading.isCut)
        shape.problem = reading.problem.section(u'\n', 0, 0);
    FieldPath place{u"value"_s};
    if (reading.hasTree && !reading.isCut)
        shape.addField(reading.root, {}, {}, place);
    return shape;
}

/// What the messages before one have in common.
class UsualShape {
public:
    void add(const MessageShape& shape) {
        ++m_count;
        if (shape.isWithheld)
            return;
        ++m_readable;
        m_keyed += shape.hasKey ? 1 : 0;
        m_largest = std::max(m_largest, shape.bytes);
        if (!shape.hasValue)
            return;
        ++m_valued;
        m_undecodable += shape.problem.isEmpty() ? 0 : 1;
        m_formats.insert(shape.format);
        m_schemas.insert(shape.schema);
        m_structured += shape.fields.empty() ? 0 : 1;
        for (const auto& [name, field] : shape.fields) {
            auto& usual = m_fields[name];
            usual.parent = field.parent;
            ++usual.messages;
            for (const auto& place : field.places)
                usual.types |= place.first;
        }
    }
    [[nodiscard]] int readable() const { return m_readable; }

    [[nodiscard]] QList<Difference> differencesOf(const MessageShape& shape) const {
        QList<Difference> found;
        if (m_readable == 0)
            return found;
        if (shape.isWithheld) {
            if (m_readable == m_count)
                found.append({Kind::Undecodable, DifferenceText::tr("It cannot be masked, so it is withheld."),
                              among(m_count, DifferenceText::tr("the fields can be read and masked"))});
            return found;
        }
        if (shape.hasValue && m_valued > 0) {
            compareEncoding(shape, found);
            compareFields(shape, found);
        } else if (!shape.hasValue && m_valued == m_readable) {
            found.append({Kind::Tombstone, DifferenceText::tr("It is a tombstone: its value is null."),
                          among(m_valued, DifferenceText::tr("the value is never null"))});
        }
        if (!shape.hasKey && m_keyed == m_readable)
            found.append({Kind::Key, DifferenceText::tr("It has no key."),
                          among(m_keyed, DifferenceText::tr("there is always a key"))});
        if (shape.bytes >= std::max(kMuchLargerBytesMin, kMuchLargerFactor * m_largest))
            found.append({Kind::Size, DifferenceText::tr("It is much larger, at %1.").arg(format::bytes(shape.bytes)),
                          among(m_readable, DifferenceText::tr("the largest has %1").arg(format::bytes(m_largest)))});
        std::ranges::stable_sort(found, {}, &Difference::kind);
        return found.mid(0, kDifferencesMax);
    }

    /// Among hundreds of messages, rare fields and sizes occur by chance, so only the graver kinds count here.
    [[nodiscard]] std::optional<Difference> graveDifferenceOf(const MessageShape& shape) const {
        const auto found = differencesOf(shape);
        return found.isEmpty() || found.first().kind > Kind::FieldType ? std::nullopt : std::optional(found.first());
    }

private:
    using Kind = Difference::Kind;
    struct Field {
        QString parent;
        unsigned types = 0;
        int messages = 0;
    };

    /// `clause` is true of `messages` of the earlier ones.
    [[nodiscard]] QString among(int messages, const QString& clause) const {
        if (messages < m_count)
            return DifferenceText::tr("In %1 of the %2 messages before it, %3.")
                .arg(format::count(messages), format::count(m_count), clause);
        return m_count == 1
                   ? DifferenceText::tr("In the message before it, %1.").arg(clause)
                   : DifferenceText::tr("In the %1 messages before it, %2.").arg(format::count(m_count), clause);
    }

    void compareEncoding(const MessageShape& shape, QList<Difference>& found) const {
        const bool hasOneFormat = m_formats.size() == 1 && !m_formats.begin()->isEmpty();
        const QString usualFormat =
            among(m_valued, hasOneFormat ? DifferenceText::tr("the value is %1").arg(*m_formats.begin())
                                         : DifferenceText::tr("the value can be decoded"));
        const qsizetype foundBefore = found.size();
        if (!shape.problem.isEmpty() && m_undecodable == 0)
            found.append({Kind::Undecodable, DifferenceText::tr("Its value cannot be decoded."), usualFormat});
        else if (hasOneFormat && !m_formats.contains(shape.format))
            found.append({Kind::Format,
                          shape.format.isEmpty() ? DifferenceText::tr("Its value is empty.")
                                                 : DifferenceText::tr("Its value is %1.").arg(shape.format),
                          usualFormat});
        if (!shape.schema && found.size() > foundBefore) // The other format already explains the missing schema.
            return;
        // Any binary data may begin like a schema ID, but then its "IDs" vary.
        constexpr std::size_t kUsualSchemasMax = 5;
        if (m_schemas.contains(shape.schema) || m_schemas.size() > kUsualSchemasMax ||
            (m_schemas.size() > 1 && m_schemas.contains({})))
            return;
        QStringList ids;
        for (const auto& id : m_schemas)
            ids.append(id.text());
        found.append(
            {Kind::Schema,
             shape.schema ? DifferenceText::tr("It was written with schema %1.").arg(shape.schema.text())
                          : DifferenceText::tr("It names no schema."),
             among(m_valued, m_schemas.contains({})
                                 ? DifferenceText::tr("no schema is named")
                                 : DifferenceText::tr("the schema is %1").arg(ids.join(DifferenceText::tr(" or "))))});
    }

    void compareFields(const MessageShape& shape, QList<Difference>& found) const {
        if (shape.fields.empty() || m_structured == 0)
            return;
        QSet<QString> maps; // The names in these objects vary, so a new one says nothing.
        for (const auto& [name, usual] : m_fields) {
            if (usual.messages == 1 && m_structured > 1)
                maps.insert(usual.parent);
            if (usual.messages == m_structured && !shape.fields.contains(name) && shape.hasObject(usual.parent))
                found.append({Kind::FieldMissing, DifferenceText::tr("It lacks the field %1.").arg(name),
                              among(m_structured, DifferenceText::tr("%1 is always there").arg(name))});
        }
        for (const auto& [name, field] : shape.fields) {
            if (const auto usual = m_fields.find(name); usual != m_fields.end()) {
                compareType(name.isEmpty() ? DifferenceText::tr("the value") : name, field, usual->second, found);
                continue;
            }
            const auto parent = m_fields.find(field.parent);
            if (parent != m_fields.end() && (parent->second.types & ObjectType) != 0 && shape.hasObject(field.parent) &&
                !maps.contains(field.parent))
                found.append({Kind::FieldAdded, DifferenceText::tr("It has the new field %1.").arg(name),
                              among(m_structured, DifferenceText::tr("there is no such field")),
                              field.places.begin()->second});
        }
    }

    void compareType(const QString& name, const MessageShape::Field& field, const Field& usual,
                     QList<Difference>& found) const {
        const unsigned accepted = usual.types | ((usual.types & FractionType) != 0 ? unsigned{WholeType} : 0U);
        for (const auto& [type, place] : field.places) {
            if ((accepted & type) != 0)
                continue;
            const bool contrasts = type == FractionType && (usual.types & WholeType) != 0;
            found.append({Kind::FieldType,
                          DifferenceText::tr("Here %1 is %2.").arg(name, fieldTypesText(type, contrasts)),
                          among(usual.messages,
                                DifferenceText::tr("%1 is %2").arg(name, fieldTypesText(usual.types, contrasts))),
                          place});
            return;
        }
    }

    int m_count = 0;
    int m_readable = 0; ///< Not withheld.
    int m_keyed = 0;
    int m_valued = 0;
    int m_undecodable = 0;
    int m_structured = 0; ///< All fields are known.
    qint64 m_largest = 0;
    std::set<QString> m_formats;
    std::set<serdes::SchemaId> m_schemas;
    std::map<QString, Field> m_fields;
};

} // namespace

MessageDifference differenceOf(const client::Record& message, const QList<client::Record>& before,
                               const QList<client::Record>& after, const serdes::Decoder& valueDecoder) {
    UsualShape usual;
    std::optional<Difference> ofPrevious;
    for (const auto& record : before) {
        const auto earlier = shapeOfMessage(record, valueDecoder);
        if (&record == &before.last())
            ofPrevious = usual.graveDifferenceOf(earlier);
        usual.add(earlier);
    }
    const auto shape = shapeOfMessage(message, valueDecoder);
    MessageDifference difference{.compared = usual.readable(), .found = usual.differencesOf(shape)};
    if (!difference.found.isEmpty()) {
        difference.summary = difference.found.first().headline + u' ' + difference.found.first().usual;
        return difference;
    }
    if (before.isEmpty() || usual.readable() == 0 || shape.isWithheld) {
        difference.compared = 0;
        difference.summary =
            before.isEmpty()
                ? DifferenceText::tr("There are no earlier messages to compare it with.")
                : DifferenceText::tr("It was not compared, because messages that cannot be masked are withheld.");
        return difference;
    }
    if (ofPrevious) {
        difference.previousOffset = before.last().offset;
        difference.summary =
            DifferenceText::tr("This message looks ordinary, but the one before it, at offset %1, does not. %2 If the "
                               "consumer hangs on that one, it has committed it already: a restart passes it, and a "
                               "skip would lose a good message.")
                .arg(format::count(difference.previousOffset), ofPrevious->headline);
        return difference;
    }
    const int count = usual.readable();
    difference.summary =
        !shape.hasValue || !shape.fields.empty()
            ? DifferenceText::tr(
                  "Samsa found no difference from the %Ln message(s) before it in format, schema, fields "
                  "or size.",
                  nullptr, count)
            : DifferenceText::tr(
                  "Samsa found no difference from the %Ln message(s) before it in format, schema or size, "
                  "and could not compare its fields.",
                  nullptr, count);
    for (const auto& record : after) {
        const auto found = usual.graveDifferenceOf(shapeOfMessage(record, valueDecoder));
        if (!found)
            continue;
        difference.laterOffset = record.offset;
        difference.summary +=
            u' ' +
            DifferenceText::tr("The later message at offset %1 does differ, and may be the cause if the consumer "
                               "commits in batches. %2")
                .arg(format::count(record.offset), found->headline);
        break;
    }
    return difference;
}

QString toId(Difference::Kind kind) {
    static const QStringList ids{u"tombstone"_s,     u"undecodable"_s, u"format"_s, u"schema"_s, u"field-type"_s,
                                 u"field-missing"_s, u"field-added"_s, u"key"_s,    u"size"_s};
    return ids.at(static_cast<int>(kind));
}

} // namespace models::messages
