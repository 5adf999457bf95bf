#include "models/applications/field_type.h"

#include "models/serdes/avro_schema.h"
#include "models/serdes/decode.h"
#include "models/serdes/outline.h"

#include <QHash>
#include <QSet>

namespace models::applications {

using namespace Qt::StringLiterals;

namespace {

using TypeKind = FieldType::Kind;

constexpr int kTypeDepthMax = 24;
constexpr int kTypeCountMax = 5000; ///< Named types can be used many times, so a small schema can have a huge tree.
constexpr int kDecimalDigitsMax = 38;

int sizeOfType(const FieldType& type) {
    int size = 1;
    for (const auto& child : type.children)
        size += sizeOfType(child);
    return size;
}

/// A record is converted once, so that it has the same fields wherever its name is used.
class AvroConverter {
public:
    AvroConverter(const serdes::AvroSchema& schema, QStringList& omitted)
        : m_types(schema.all())
        , m_omitted(omitted) {}

    /// Returns nothing for recursive types and for unions of several types.
    std::optional<FieldType> convert(int index, int depth) {
        using Avro = serdes::AvroType::Kind;
        const auto& type = m_types[static_cast<std::size_t>(index)];
        if (depth > kTypeDepthMax || --m_budget < 0)
            return std::nullopt;
        switch (type.kind) {
        case Avro::Null:
            return std::nullopt;
        case Avro::Record:
            return record(index, depth);
        case Avro::Union: {
            auto branches = type.branches;
            std::erase_if(branches,
                          [this](int each) { return m_types[static_cast<std::size_t>(each)].kind == Avro::Null; });
            return branches.size() == 1 ? convert(branches.front(), depth) : std::nullopt;
        }
        case Avro::Array:
        case Avro::Map: {
            auto items = convert(type.items, depth + 1);
            if (!items)
                return std::nullopt;
            return FieldType{.kind = type.kind == Avro::Map ? TypeKind::Map : TypeKind::List,
                             .children = {std::move(*items)}};
        }
        default:
            return scalar(type);
        }
    }

private:
    std::optional<FieldType> record(int index, int depth) {
        if (const auto known = m_records.constFind(index); known != m_records.cend()) {
            m_budget -= *known ? sizeOfType(**known) : 0;
            return m_budget < 0 ? std::nullopt : *known;
        }
        m_records.insert(index, std::nullopt); // A field that leads back here finds this.
        const auto& type = m_types[static_cast<std::size_t>(index)];
        FieldType made{.kind = TypeKind::Record, .avroName = QString::fromStdString(type.name)};
        for (const auto& [name, fieldIndex] : type.fields) {
            if (auto field = convert(fieldIndex, depth + 1)) {
                field->name = QString::fromStdString(name);
                made.children.push_back(std::move(*field));
            } else {
                m_omitted.append(QString::fromStdString(name));
            }
        }
        if (!made.children.empty())
            m_records.insert(index, std::move(made));
        return m_records.value(index);
    }

    static FieldType scalar(const serdes::AvroType& type) {
        using Avro = serdes::AvroType::Kind;
        using Meaning = serdes::AvroType::LogicalType;
        FieldType made{.kind = type.kind == Avro::Boolean                             ? TypeKind::Bool
                               : type.kind == Avro::Int                               ? TypeKind::Int
                               : type.kind == Avro::Long                              ? TypeKind::Long
                               : type.kind == Avro::Float                             ? TypeKind::Float
                               : type.kind == Avro::Double                            ? TypeKind::Double
                               : type.kind == Avro::Bytes || type.kind == Avro::Fixed ? TypeKind::Bytes
                                                                                      : TypeKind::Text,
                       .avroName = QString::fromStdString(type.name),
                       .fixedSize = type.kind == Avro::Fixed ? type.size : -1};
        for (const auto& symbol : type.symbols)
            made.symbols.append(QString::fromStdString(symbol));
        const bool isInstant = made.kind == TypeKind::Long &&
                               (type.meaning == Meaning::Timestamp || type.meaning == Meaning::LocalTimestamp);
        const int precision = type.precision > 0 ? type.precision : kDecimalDigitsMax;
        if (made.kind == TypeKind::Bytes && type.meaning == Meaning::Decimal && precision <= kDecimalDigitsMax &&
            type.digits >= 0 && type.digits <= precision) {
            made.kind = TypeKind::Decimal;
            made.precision = precision;
            made.scale = type.digits;
        } else if (made.kind == TypeKind::Int && type.meaning == Meaning::Date) {
            made.kind = TypeKind::Date;
        } else if (isInstant && (type.digits == 3 || type.digits == 6)) {
            made.kind = type.digits == 3 ? TypeKind::Timestamp : TypeKind::MicroTimestamp;
        } else if (type.meaning != Meaning::None) {
            made.logicalType = QString::fromStdString(type.label);
        }
        return made;
    }

    const std::vector<serdes::AvroType>& m_types;
    QStringList& m_omitted;
    QHash<int, std::optional<FieldType>> m_records;
    int m_budget = kTypeCountMax;
};

FieldType typeInOutline(const serdes::Outline& outline, int index, QList<int> path, int& budget) {
    using Outlined = serdes::OutlineType::Kind;
    index = outline.soleAlternative(index);
    if (index < 0 || path.contains(index) || path.size() > kTypeDepthMax || --budget < 0)
        return {TypeKind::Any};
    path.append(index);
    const auto& type = outline.at(index);
    switch (type.kind) {
    case Outlined::Bool:
        return {TypeKind::Bool};
    case Outlined::Integer:
        return {TypeKind::Long};
    case Outlined::Number:
        return {TypeKind::Double};
    case Outlined::Any:
    case Outlined::Opaque:
    case Outlined::Choice:
        return {TypeKind::Any};
    case Outlined::List:
    case Outlined::Map:
        return {.kind = type.kind == Outlined::Map ? TypeKind::Map : TypeKind::List,
                .children = {typeInOutline(outline, type.branches.empty() ? type.items : -1, path, budget)}};
    case Outlined::Record: {
        FieldType made{type.fields.empty() ? TypeKind::Any : TypeKind::Record};
        for (const auto& field : type.fields) {
            made.children.push_back(typeInOutline(outline, field.type, path, budget));
            made.children.back().name = QString::fromStdString(field.name);
        }
        return made;
    }
    default:
        return {TypeKind::Text};
    }
}

TypeKind kindOfJson(const serdes::JsonValue& value) {
    using Json = serdes::JsonValue::Kind;
    if (value.kind != Json::Number)
        return value.kind == Json::Bool     ? TypeKind::Bool
               : value.kind == Json::Text   ? TypeKind::Text
               : value.kind == Json::Object ? TypeKind::Record
                                            : TypeKind::List;
    if (value.text.find_first_of(".eE") != std::string::npos)
        return TypeKind::Double;
    bool fits = false;
    (void)QByteArray::fromStdString(value.text).toLongLong(&fits);
    return fits ? TypeKind::Long : TypeKind::Any; // Text keeps every digit.
}

void widenAt(FieldType& type, const serdes::JsonValue& value, QStringList& path,
             const std::function<bool(const QStringList&)>& isMasked) {
    constexpr std::size_t kFieldsMax = 500; // An object with more names uses them as keys.
    if (value.kind == serdes::JsonValue::Kind::Null || type.kind == TypeKind::Any || type.kind == TypeKind::Map)
        return;
    const TypeKind kind = kindOfJson(value);
    const auto isNumber = [](TypeKind each) { return each == TypeKind::Long || each == TypeKind::Double; };
    if (isNumber(kind) && isNumber(type.kind)) {
        type.kind = std::max(kind, type.kind);
        return;
    }
    if ((type.kind != kind && type.kind != TypeKind::Unknown) ||
        (value.isGroup() && (path.size() > kTypeDepthMax || isMasked(path)))) {
        type = {TypeKind::Any, type.name};
        return;
    }
    type.kind = kind;
    if (kind == TypeKind::List)
        type.children.resize(1);
    for (const auto& child : value.children) {
        const QString name = kind == TypeKind::List ? QString() : QString::fromStdString(child.name);
        auto field = std::ranges::find(type.children, name, &FieldType::name);
        if (field == type.children.end() && type.children.size() >= kFieldsMax) {
            type = {TypeKind::Map, type.name, {{TypeKind::Any}}};
            return;
        }
        if (field == type.children.end())
            field = type.children.insert(field, {TypeKind::Unknown, name});
        path.append(kind == TypeKind::List ? u"0"_s : name);
        widenAt(*field, child, path, isMasked);
        path.removeLast();
    }
}

} // namespace

const FieldType* FieldType::field(QStringView fieldName) const {
    const auto found = std::ranges::find_if(children, [&](const FieldType& each) { return each.name == fieldName; });
    return kind != Kind::Record || found == children.end() ? nullptr : &*found;
}

bool FieldType::contains(const std::function<bool(const FieldType&)>& test) const {
    return test(*this) || std::ranges::any_of(children, [&test](const FieldType& each) { return each.contains(test); });
}

FieldType typeOfAvro(const serdes::AvroSchema& schema, QStringList& omitted) {
    return AvroConverter(schema, omitted).convert(schema.root(), 0).value_or(FieldType());
}

FieldType typeOfJsonSchema(const serdes::Outline& outline) {
    int budget = kTypeCountMax;
    return typeInOutline(outline, outline.root, {}, budget);
}

FieldType typeOfConnectSchema(const serdes::JsonValue& schema) {
    static const QHash<QString, TypeKind> kinds{
        {u"boolean"_s, TypeKind::Bool},  {u"int8"_s, TypeKind::Int},    {u"int16"_s, TypeKind::Int},
        {u"int32"_s, TypeKind::Int},     {u"int64"_s, TypeKind::Long},  {u"float"_s, TypeKind::Float},
        {u"double"_s, TypeKind::Double}, {u"string"_s, TypeKind::Text}, {u"bytes"_s, TypeKind::Text},
        {u"struct"_s, TypeKind::Record}, {u"array"_s, TypeKind::List}};
    const auto text = [&schema](const char* member) {
        const auto* found = schema.find(member);
        return found != nullptr ? QString::fromStdString(found->text) : QString();
    };
    // A map is an object or a list of pairs, and a decimal is base64 or a number, so both are read as text.
    FieldType made{kinds.value(text("type"), TypeKind::Any), text("field")};
    const auto* fields = schema.find("fields");
    const auto* items = schema.find("items");
    if (made.kind == TypeKind::Record && fields != nullptr)
        for (const auto& field : fields->children)
            made.children.push_back(typeOfConnectSchema(field));
    else if (made.kind == TypeKind::List)
        made.children.push_back(items != nullptr ? typeOfConnectSchema(*items) : FieldType());
    else
        made.logicalType = text("name");
    return made;
}

void widenToFit(FieldType& type, const serdes::JsonValue& value,
                const std::function<bool(const QStringList&)>& isMasked) {
    QStringList path;
    widenAt(type, value, path, isMasked);
}

void dropUnwritableNames(FieldType& type, QStringList& omitted) {
    for (auto& child : type.children)
        dropUnwritableNames(child, omitted);
    if (type.kind != TypeKind::Record)
        return;
    std::erase_if(type.children, [&omitted](const FieldType& field) {
        const bool isUnwritable = field.name.isEmpty() || !std::ranges::all_of(field.name.toUcs4(), [](uint each) {
                                      return QChar::isPrint(each) && QChar::category(each) != QChar::Separator_Line &&
                                             QChar::category(each) != QChar::Separator_Paragraph;
                                  });
        if (isUnwritable)
            omitted.append(u'"' + serdes::safeText(field.name) + u'"');
        return isUnwritable;
    });
    if (type.children.empty())
        type = {TypeKind::Any, type.name};
}

} // namespace models::applications
