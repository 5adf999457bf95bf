#include "models/base/reason.h"
#include "models/serdes/avro_schema.h"

#include "models/serdes/connect_types.h"
#include "models/serdes/text.h"

#include <QHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace models::serdes {
namespace {

constexpr qsizetype kTextMax = 16 << 20;
constexpr int kNestingMax = 200;
constexpr int kAvroScaleMax = 2000;
constexpr int kAvroPrecisionMax = 10'000;
constexpr std::size_t kTypesMax = 200'000;

class Parser {
public:
    std::vector<AvroType> types;

    /// -1: see problem.
    int parse(const QByteArray& text) {
        if (text.size() > kTextMax)
            return refuse(Text::tr("the schema is larger than 16 MB"));
        QJsonParseError error;
        QByteArray whole = text.trimmed();
        if (!whole.startsWith('{') && !whole.startsWith('[') && !whole.startsWith('"'))
            whole = '"' + whole + '"'; // some keep `string` without its quotes
        const auto document = QJsonDocument::fromJson('[' + whole + ']', &error);
        if (error.error != QJsonParseError::NoError)
            return refuse(Text::tr("the schema is not JSON: %1").arg(error.errorString()));
        return type(document.array().at(0), {}, 0);
    }
    QString problem;

private:
    using Kind = AvroType::Kind;
    using LogicalType = AvroType::LogicalType;

    int refuse(const QString& why) {
        if (problem.isEmpty())
            problem = why;
        return -1;
    }
    int add(AvroType made) {
        if (types.size() >= kTypesMax)
            return refuse(Text::tr("the schema has too many types"));
        types.push_back(std::move(made));
        return static_cast<int>(types.size()) - 1;
    }
    static const QHash<QString, Kind>& primitives() {
        static const QHash<QString, Kind> all{
            {QStringLiteral("null"), Kind::Null},   {QStringLiteral("boolean"), Kind::Boolean},
            {QStringLiteral("int"), Kind::Int},     {QStringLiteral("long"), Kind::Long},
            {QStringLiteral("float"), Kind::Float}, {QStringLiteral("double"), Kind::Double},
            {QStringLiteral("bytes"), Kind::Bytes}, {QStringLiteral("string"), Kind::String}};
        return all;
    }
    int named(const QString& name, const QString& space) {
        if (const auto it = primitives().find(name); it != primitives().end()) {
            AvroType made;
            made.kind = *it;
            made.label = name.toStdString();
            return add(std::move(made));
        }
        // Within a namespace a short name is of that namespace; some writers forget it for names that have none.
        if (!name.contains(u'.') && !space.isEmpty() && m_names.contains(space + u'.' + name))
            return m_names.value(space + u'.' + name);
        if (m_names.contains(name))
            return m_names.value(name);
        const QString full = name.contains(u'.') || space.isEmpty() ? name : space + u'.' + name;
        return refuse(Text::tr("it refers to %1, which is missing").arg(full));
    }
    int type(const QJsonValue& value, const QString& space, int depth) {
        if (depth > kNestingMax)
            return refuse(Text::tr("the schema's types are nested more than %1 levels deep").arg(kNestingMax));
        if (value.isString())
            return named(value.toString(), space);
        if (value.isArray())
            return unionOf(value.toArray(), space, depth);
        if (!value.isObject())
            return refuse(Text::tr("a type is missing from the schema"));
        const auto object = value.toObject();
        const auto inner = object.value(QLatin1String("type"));
        if (!inner.isString())
            return type(inner, space, depth + 1);  // {"type": {"type": ...}}
        constexpr qsizetype kNameLengthMax = 1000; // Every type inside a namespace has a copy of it.
        if (object[u"name"].toString().size() + object[u"namespace"].toString().size() > kNameLengthMax)
            return refuse(Text::tr("a name in the schema is longer than %1 characters").arg(kNameLengthMax));
        const QString name = inner.toString();
        if (name == QLatin1String("record") || name == QLatin1String("error"))
            return record(object, space, depth);
        if (name == QLatin1String("enum") || name == QLatin1String("fixed"))
            return enumOrFixed(object, space, name == QLatin1String("enum"));
        if (name == QLatin1String("array") || name == QLatin1String("map")) {
            AvroType made;
            made.kind = name == QLatin1String("array") ? Kind::Array : Kind::Map;
            made.items = type(object.value(made.kind == Kind::Array ? QLatin1String("items") : QLatin1String("values")),
                              space, depth + 1);
            if (made.items < 0)
                return -1;
            made.label = name.toStdString();
            return add(std::move(made));
        }
        const int made = named(name, space);
        if (made >= 0 && primitives().contains(name))
            mean(types[static_cast<std::size_t>(made)], object);
        return made;
    }
    int unionOf(const QJsonArray& array, const QString& space, int depth) {
        AvroType made;
        made.kind = Kind::Union;
        for (const auto& each : array) {
            made.branches.push_back(type(each, space, depth + 1));
            if (made.branches.back() < 0)
                return -1;
        }
        const auto isRecord = [this](int branch) {
            const auto& one = types[static_cast<std::size_t>(branch)];
            return one.kind == Kind::Record && one.meaning == LogicalType::None;
        };
        made.hasSeveralRecords = std::ranges::count_if(made.branches, isRecord) > 1;
        return add(std::move(made));
    }
    /// Full name and namespace of what a record, an enum or a fixed is called. Its name is known from now on, within
    /// itself, too.
    std::pair<QString, QString> introduce(const QJsonObject& object, const QString& space, int index) {
        const QString name = object.value(QLatin1String("name")).toString();
        const auto dot = name.lastIndexOf(u'.');
        const auto own = object.value(QLatin1String("namespace"));
        const QString inside = dot >= 0 ? name.left(dot) : own.isString() ? own.toString() : space;
        const QString full = dot >= 0 || inside.isEmpty() ? name : inside + u'.' + name;
        m_names.insert(full, index);
        for (const auto& alias : object.value(QLatin1String("aliases")).toArray()) {
            const QString other = alias.toString();
            const QString fullOther = other.contains(u'.') || inside.isEmpty() ? other : inside + u'.' + other;
            if (!m_names.contains(fullOther))
                m_names.insert(fullOther, index);
        }
        return {full, inside};
    }
    int record(const QJsonObject& object, const QString& space, int depth) {
        AvroType made;
        made.kind = Kind::Record;
        const int index = add(made); // a union among its fields may refer to it, and must see that it is a record
        if (index < 0)
            return -1;
        const auto [full, inside] = introduce(object, space, index);
        made.label = made.name = full.toStdString();
        for (const auto& each : object.value(QLatin1String("fields")).toArray()) {
            const auto field = each.toObject();
            // `{"name": "at", "type": "long", "logicalType": ...}` is wrong, common, and means nothing: the type is
            // asked alone.
            const int of = type(field.value(QLatin1String("type")), inside, depth + 1);
            if (of < 0)
                return -1;
            made.fields.emplace_back(field.value(QLatin1String("name")).toString().toStdString(), of);
            const auto preset = field.constFind(QLatin1String("default"));
            const QByteArray json = preset == field.constEnd()
                                        ? QByteArray()
                                        : QJsonDocument(QJsonArray{*preset}).toJson(QJsonDocument::Compact);
            made.defaults.push_back(json.isEmpty() ? std::string() : json.sliced(1).chopped(1).toStdString());
        }
        if (isVariableDecimal(made, object))
            made.meaning = LogicalType::VariableDecimal;
        types[static_cast<std::size_t>(index)] = std::move(made);
        return index;
    }
    [[nodiscard]] bool isVariableDecimal(const AvroType& record, const QJsonObject& object) const {
        const auto hasField = [&](std::size_t at, std::string_view name, Kind kind) {
            const auto& type = types[static_cast<std::size_t>(record.fields[at].second)];
            return record.fields[at].first == name && type.kind == kind && type.meaning == LogicalType::None;
        };
        const auto connectName = object.value(QLatin1String("connect.name")).toString().toStdString();
        return (record.name == kVariableScaleDecimal.name || connectName == kVariableScaleDecimal.name) &&
               record.fields.size() == 2 && hasField(0, "scale", Kind::Int) && hasField(1, "value", Kind::Bytes);
    }
    int enumOrFixed(const QJsonObject& object, const QString& space, bool isEnum) {
        AvroType made;
        made.kind = isEnum ? Kind::Enum : Kind::Fixed;
        made.size = std::max<qint64>(0, object.value(QLatin1String("size")).toInteger());
        for (const auto& symbol : object.value(QLatin1String("symbols")).toArray())
            made.symbols.push_back(symbol.toString().toStdString());
        const int index = add({});
        if (index < 0)
            return -1;
        made.label = made.name = introduce(object, space, index).first.toStdString();
        if (!isEnum)
            mean(made, object);
        types[static_cast<std::size_t>(index)] = std::move(made);
        return index;
    }
    /// A logical type; one that does not fit its type is ignored, as Avro says.
    static void mean(AvroType& type, const QJsonObject& object) {
        struct Known {
            const char* name;
            Kind kind;
            LogicalType meaning;
            int digits;
        };
        static constexpr Known kKnown[] = {
            {"date", Kind::Int, LogicalType::Date, 0},
            {"time-millis", Kind::Int, LogicalType::Time, 3},
            {"time-micros", Kind::Long, LogicalType::Time, 6},
            {"timestamp-millis", Kind::Long, LogicalType::Timestamp, 3},
            {"timestamp-micros", Kind::Long, LogicalType::Timestamp, 6},
            {"timestamp-nanos", Kind::Long, LogicalType::Timestamp, 9},
            {"local-timestamp-millis", Kind::Long, LogicalType::LocalTimestamp, 3},
            {"local-timestamp-micros", Kind::Long, LogicalType::LocalTimestamp, 6},
            {"local-timestamp-nanos", Kind::Long, LogicalType::LocalTimestamp, 9},
            {"big-decimal", Kind::Bytes, LogicalType::BigDecimal, 0},
            {"uuid", Kind::String, LogicalType::None, 0},
        };
        const QString name = object.value(QLatin1String("logicalType")).toString();
        if (name.isEmpty())
            return applyConnectType(type, object);
        if (name == QLatin1String("decimal") && (type.kind == Kind::Bytes || type.kind == Kind::Fixed)) {
            const auto precision = object.value(QLatin1String("precision")).toInteger();
            const auto scale = object.value(QLatin1String("scale")).toInteger();
            if (precision <= 0 || scale < 0 || scale > precision || scale > kAvroScaleMax)
                return;
            type.meaning = LogicalType::Decimal;
            type.digits = static_cast<int>(scale);
            type.precision = static_cast<int>(std::min<qint64>(precision, kAvroPrecisionMax));
            type.label = QStringLiteral("decimal(%1,%2)").arg(precision).arg(scale).toStdString();
        } else if (type.kind == Kind::Fixed) {
            if (name == QLatin1String("duration") && type.size == 12)
                type.meaning = LogicalType::Duration;
            else if (name == QLatin1String("uuid") && type.size == 16)
                type.meaning = LogicalType::Uuid;
        } else {
            for (const auto& known : kKnown)
                if (known.kind == type.kind && name == QLatin1String(known.name)) {
                    type.meaning = known.meaning;
                    type.digits = known.digits;
                    type.label += ", " + name.toStdString();
                }
        }
    }
    /// Connect's converters put the name of a logical type under "connect.name".
    static void applyConnectType(AvroType& type, const QJsonObject& object) {
        using Shape = ConnectType::Shape;
        const auto* known = findConnectType(object.value(QLatin1String("connect.name")).toString().toStdString());
        if (known == nullptr || known->shape == Shape::VariableDecimal)
            return;
        if (known->shape == Shape::Decimal) {
            const auto parameters = object.value(QLatin1String("connect.parameters")).toObject();
            bool hasScale = false;
            const int scale = parameters.value(QLatin1String("scale")).toString().toInt(&hasScale);
            if (type.kind != Kind::Bytes || !hasScale || scale < 0 || scale > kAvroScaleMax)
                return;
            type.meaning = LogicalType::Decimal;
            type.digits = scale;
            type.precision = kAvroPrecisionMax;
        } else {
            const bool fitsInt =
                known->shape == Shape::Date || (known->shape == Shape::TimeOfDay && known->digits == 3);
            if (type.kind != (fitsInt ? Kind::Int : Kind::Long))
                return;
            type.meaning = known->shape == Shape::Date        ? LogicalType::Date
                           : known->shape == Shape::TimeOfDay ? LogicalType::Time
                           : known->shape == Shape::Instant   ? LogicalType::Timestamp
                                                              : LogicalType::LocalTimestamp;
            type.digits = known->digits;
        }
        type.label += ", " + std::string(known->shortName());
    }

    QHash<QString, int> m_names; ///< full names
};

} // namespace

Result<std::shared_ptr<Schema>> parseAvro(const QByteArray& text, const QList<SchemaText>& references) {
    Parser parser;
    // One may need another that stands after it: what cannot be read is tried again once the others are known. One that
    // is bad, and that nobody needs, harms nobody.
    QList<SchemaText> waiting = references;
    for (qsizetype before = -1; !waiting.isEmpty() && waiting.size() != before;) {
        before = waiting.size();
        waiting.removeIf([&parser](const SchemaText& reference) {
            parser.problem.clear();
            return parser.parse(reference.text) >= 0;
        });
    }
    parser.problem.clear();
    const int root = parser.parse(text);
    if (root < 0)
        return fail(ErrorCode::Invalid, Attempt::tr("the Avro schema"), parser.problem);
    const auto& type = parser.types[static_cast<std::size_t>(root)];
    const QString name =
        type.kind == AvroType::Kind::Union ? QStringLiteral("union") : QString::fromStdString(type.label);
    return std::make_shared<AvroSchema>(name, std::move(parser.types), root);
}

} // namespace models::serdes
