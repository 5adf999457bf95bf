#include "models/serdes/outline.h"

#include "models/serdes/avro_schema.h"
#include "models/serdes/json_schema.h"
#include "models/serdes/number_parse.h"
#include "models/serdes/protobuf_schema.h"

#include <algorithm>
#include <cmath>

namespace models::serdes {
namespace {

using OutlineKind = OutlineType::Kind;

int addType(Outline& outline, OutlineType type) {
    outline.types.push_back(std::move(type));
    return static_cast<int>(outline.types.size()) - 1;
}

OutlineType integerType(bool isSigned, bool has32Bits) {
    OutlineType type{.kind = OutlineKind::Integer};
    if (has32Bits)
        type.maximum = isSigned ? double{INT32_MAX} : double{UINT32_MAX};
    if (has32Bits || !isSigned)
        type.minimum = isSigned ? double{INT32_MIN} : 0.0;
    return type;
}

// ---- Avro ----------------------------------------------------------------------------------------------------------

std::optional<OutlineType> logicalAvroType(const AvroType& from) {
    using Logical = AvroType::LogicalType;
    switch (from.meaning) {
    case Logical::Decimal: {
        constexpr int kExactDigits = 15; // of a double
        const int precision = std::min(from.precision, from.digits + kExactDigits);
        const double limit =
            std::pow(10.0, precision - from.digits) - std::pow(10.0, -std::min(from.digits, kExactDigits));
        return OutlineType{.kind = OutlineKind::Number, .minimum = -limit, .maximum = limit, .scale = from.digits};
    }
    case Logical::BigDecimal:
    case Logical::VariableDecimal:
        return OutlineType{.kind = OutlineKind::Number};
    case Logical::Uuid:
        return OutlineType{.kind = OutlineKind::Uuid};
    case Logical::Date:
        return OutlineType{.kind = OutlineKind::Date};
    case Logical::Time:
        return OutlineType{.kind = OutlineKind::Time};
    case Logical::Timestamp:
        return OutlineType{.kind = OutlineKind::Timestamp};
    case Logical::LocalTimestamp:
        return OutlineType{.kind = OutlineKind::Timestamp, .format = "local"};
    case Logical::Duration:
        return OutlineType{.kind = OutlineKind::Duration};
    case Logical::None:
        break;
    }
    return std::nullopt;
}

OutlineType plainAvroType(const AvroType& from) {
    using From = AvroType::Kind;
    OutlineType type;
    switch (from.kind) {
    case From::Null:
        return {.kind = OutlineKind::Null};
    case From::Boolean:
        return {.kind = OutlineKind::Bool};
    case From::Int:
    case From::Long:
        return integerType(true, from.kind == From::Int);
    case From::Float:
    case From::Double:
        return {.kind = OutlineKind::Number};
    case From::Bytes:
        return {.kind = OutlineKind::Bytes};
    case From::Fixed:
        return {.kind = OutlineKind::Bytes, .lengthMin = from.size, .lengthMax = from.size};
    case From::String:
        return {.kind = from.label == kAvroUuidTextLabel ? OutlineKind::Uuid : OutlineKind::Text};
    case From::Array:
    case From::Map:
        return {.kind = from.kind == From::Map ? OutlineKind::Map : OutlineKind::List, .items = from.items};
    case From::Union:
        return {.kind = OutlineKind::Choice, .branches = from.branches};
    case From::Enum:
        type.kind = OutlineKind::Enum;
        for (const auto& symbol : from.symbols)
            type.symbols.push_back(JsonValue::string(symbol));
        break;
    case From::Record:
        type.kind = OutlineKind::Record;
        for (std::size_t i = 0; i < from.fields.size(); ++i)
            type.fields.push_back({from.fields[i].first, from.fields[i].second, from.defaults[i].empty()});
        break;
    }
    return type;
}

Outline outlineOfAvro(const AvroSchema& schema) {
    Outline outline{{}, schema.root()};
    for (const auto& from : schema.all()) {
        const auto logical = logicalAvroType(from);
        addType(outline, logical ? *logical : plainAvroType(from));
        outline.types.back().label = from.label;
    }
    // In a union of several records, each record is named by a member of its own.
    std::map<int, int> named;
    for (std::size_t i = 0; i < schema.all().size(); ++i) {
        const auto& from = schema.all()[i];
        for (std::size_t k = 0; from.hasSeveralRecords && k < from.branches.size(); ++k) {
            const int branch = from.branches[k];
            if (outline.at(branch).kind != OutlineKind::Record)
                continue;
            if (!named.contains(branch)) {
                OutlineType record = outline.at(branch);
                const int name =
                    addType(outline, {.kind = OutlineKind::Enum, .symbols = {JsonValue::string(record.label)}});
                record.fields.insert(record.fields.begin(), {std::string(kAvroBranchField), name});
                named[branch] = addType(outline, std::move(record));
            }
            outline.types[i].branches[k] = named[branch];
        }
    }
    return outline;
}

// ---- Protobuf ------------------------------------------------------------------------------------------------------

OutlineType protobufScalar(const ProtobufTypes& types, const ProtobufField& field) {
    using From = ProtobufField::Type;
    switch (field.type) {
    case From::Double:
    case From::Float:
        return {.kind = OutlineKind::Number};
    case From::Int:
    case From::Sint:
    case From::Uint:
        return integerType(field.type != From::Uint, field.isInt32);
    case From::Fixed32:
    case From::Fixed64:
        return integerType(false, field.type == From::Fixed32);
    case From::Sfixed32:
    case From::Sfixed64:
        return integerType(true, field.type == From::Sfixed32);
    case From::Bool:
        return {.kind = OutlineKind::Bool};
    case From::String:
        return {.kind = OutlineKind::Text};
    case From::Bytes:
        return {.kind = OutlineKind::Bytes};
    case From::Enum:
    case From::Message:
    case From::Group:
        break;
    }
    OutlineType type{.kind = OutlineKind::Enum};
    for (const auto& [number, name] : types.enums[static_cast<std::size_t>(field.enumeration)].names)
        type.symbols.push_back(JsonValue::string(name));
    return type;
}

/// The types of messages have the same indexes in the outline as in the schema.
int addProtobufField(Outline& outline, const ProtobufTypes& types, const ProtobufField& field) {
    const auto single = [&](const ProtobufField& one) {
        if (one.message >= 0)
            return one.message;
        OutlineType type = protobufScalar(types, one);
        type.label = one.label;
        return addType(outline, std::move(type));
    };
    if (field.map) {
        const auto& entry = types.messages[static_cast<std::size_t>(field.message)].fields;
        if (entry.size() < 2)
            return addType(outline, {.kind = OutlineKind::Opaque});
        return addType(outline,
                       {.kind = OutlineKind::Map, .label = "map", .items = single(entry[1]), .keys = single(entry[0])});
    }
    const int type = single(field);
    return field.repeated
               ? addType(outline, {.kind = OutlineKind::List, .label = "repeated " + field.label, .items = type})
               : type;
}

OutlineType protobufMessage(Outline& outline, const ProtobufTypes& types, const ProtobufMessage& from) {
    using From = ProtobufMessage::Shape;
    switch (from.shape) {
    case From::Timestamp:
        return {.kind = OutlineKind::Timestamp};
    case From::Duration:
        return {.kind = OutlineKind::Duration, .format = "seconds"};
    case From::Decimal:
        return {.kind = OutlineKind::Number};
    case From::Any:
    case From::Unknown:
        return {.kind = OutlineKind::Opaque};
    case From::Transparent:
        return from.fields.size() == 1 ? outline.at(addProtobufField(outline, types, from.fields[0])) : OutlineType();
    case From::Plain:
        break;
    }
    OutlineType type{.kind = OutlineKind::Record};
    for (const auto& field : from.fields)
        type.fields.push_back({field.name, addProtobufField(outline, types, field), field.required, field.oneof});
    return type;
}

Outline outlineOfProtobuf(const ProtobufTypes& types, int message) {
    Outline outline{std::vector<OutlineType>(types.messages.size()), message};
    for (std::size_t i = 0; i < types.messages.size(); ++i) {
        OutlineType type = protobufMessage(outline, types, types.messages[i]);
        type.label = types.messages[i].name;
        outline.types[i] = std::move(type);
    }
    return outline;
}

// ---- all languages -------------------------------------------------------------------------------------------------

int heightOf(const Outline& outline, const OutlineType& type) {
    int inner = 0;
    if (type.kind == OutlineKind::Opaque) {
        inner = OutlineType::kEndless;
    } else if (type.kind == OutlineKind::Choice) {
        inner = OutlineType::kEndless;
        for (const int branch : type.branches)
            inner = std::min(inner, outline.at(branch).height);
    } else if (type.items >= 0 && type.lengthMin > 0) {
        inner = outline.at(type.items).height;
    }
    for (const auto& field : type.fields) {
        if (field.isRequired)
            inner = std::max(inner, outline.at(field.type).height);
    }
    return std::min(inner + 1, OutlineType::kEndless);
}

bool takesText(const OutlineType& type) {
    switch (type.kind) {
    case OutlineKind::Text:
    case OutlineKind::Bytes:
    case OutlineKind::Uuid:
        return true;
    case OutlineKind::Enum:
        return !type.symbols.empty() && type.symbols.front().kind == JsonValue::Kind::Text;
    default:
        return false;
    }
}

} // namespace

const OutlineField* OutlineType::field(std::string_view name) const {
    const auto found = std::ranges::find(fields, name, &OutlineField::name);
    return found != fields.end() ? &*found : nullptr;
}

std::vector<int> Outline::alternatives(int index) const {
    std::vector<int> found, seen, pending;
    if (index >= 0)
        pending.push_back(index);
    while (!pending.empty()) {
        const int next = pending.back();
        pending.pop_back();
        if (std::ranges::find(seen, next) != seen.end())
            continue;
        seen.push_back(next);
        if (const auto& type = at(next); type.kind == OutlineKind::Choice)
            pending.insert(pending.end(), type.branches.rbegin(), type.branches.rend());
        else
            found.push_back(next);
    }
    return found;
}

int Outline::soleAlternative(int index) const {
    auto all = alternatives(index);
    std::erase_if(all, [this](int each) { return at(each).kind == OutlineKind::Null; });
    return all.size() == 1 ? all.front() : -1;
}

int Outline::typeOfChild(int index, std::string_view step, const JsonValue* parent) const {
    const bool isList = parent != nullptr && parent->kind == JsonValue::Kind::Array;
    const auto isContradicted = [&](const OutlineField& field) {
        const auto& symbols = at(field.type).symbols;
        const auto* given = parent != nullptr && symbols.size() == 1 ? parent->find(field.name) : nullptr;
        return given != nullptr && field.name != step && !same(*given, symbols.front());
    };
    int fallback = -1;
    for (const int each : alternatives(index)) {
        const auto& type = at(each);
        if (type.kind == OutlineKind::List && (isList || parent == nullptr)) {
            const auto position = unsignedOf(step);
            return position && *position < type.branches.size() ? type.branches[*position] : type.items;
        }
        const auto* field = isList ? nullptr : type.field(step);
        if (field != nullptr && std::ranges::none_of(type.fields, isContradicted))
            return field->type;
        if (fallback < 0 && !isList && (field != nullptr || type.kind == OutlineKind::Map))
            fallback = field != nullptr ? field->type : type.items;
    }
    return fallback;
}

void Outline::measure() {
    // Each round settles at least one more level, and no value may have more than kDepthMax.
    bool changed = true;
    for (int round = 0; changed && round < kDepthMax; ++round) {
        changed = false;
        for (auto& type : types) {
            const int height = heightOf(*this, type);
            changed = changed || height != type.height;
            type.height = height;
        }
    }
}

Outline outlineOf(const Schema& schema, int message) {
    if (schema.kind() == SchemaKind::Json)
        return static_cast<const JsonSchema&>(schema).outline();
    Outline outline = schema.kind() == SchemaKind::Avro
                          ? outlineOfAvro(static_cast<const AvroSchema&>(schema))
                          : outlineOfProtobuf(static_cast<const ProtobufSchema&>(schema).all(), message);
    outline.measure();
    return outline;
}

std::optional<JsonValue> readForOutline(const QByteArray& text, const Outline& outline, bool mayBeQuoted,
                                        QString* problem) {
    JsonValue value;
    const bool isJson = readJson(text, &value, problem);
    const int sole = outline.soleAlternative(outline.root);
    if (sole >= 0 && takesText(outline.at(sole)) && !(isJson && mayBeQuoted && value.kind == JsonValue::Kind::Text))
        return JsonValue::string(text.toStdString());
    if (isJson)
        return value;
    const auto all = outline.alternatives(outline.root);
    const bool takesAnyText = std::ranges::any_of(all, [&outline](int each) {
        const auto kind = outline.at(each).kind;
        return takesText(outline.at(each)) || (kind >= OutlineKind::Date && kind <= OutlineKind::Duration);
    });
    const QByteArray start = text.left(64).trimmed();
    if (takesAnyText && !start.startsWith('{') && !start.startsWith('['))
        return JsonValue::string(text.toStdString());
    return std::nullopt;
}

void convertCells(JsonValue& row, const Outline& outline) {
    const int record = outline.soleAlternative(outline.root);
    if (record < 0 || row.kind != JsonValue::Kind::Object)
        return;
    std::vector<JsonValue> members;
    members.reserve(row.children.size());
    for (auto& cell : row.children) {
        const auto* field = outline.at(record).field(cell.name);
        const auto all = outline.alternatives(field != nullptr ? field->type : -1);
        const auto allows = [&](OutlineKind kind) {
            return std::ranges::any_of(all, [&](int each) { return outline.at(each).kind == kind; });
        };
        const bool isText = std::ranges::any_of(all, [&](int each) { return takesText(outline.at(each)); });
        const QByteArray text = QByteArray::fromStdString(cell.text);
        JsonValue converted;
        if (field != nullptr && text.isEmpty() && !allows(OutlineKind::Null) && !field->isRequired &&
            !allows(OutlineKind::Text))
            continue;
        const bool isNull = text.isEmpty() && allows(OutlineKind::Null);
        if (isNull || (field != nullptr && !isText && !allows(OutlineKind::Any) &&
                       readJson(allows(OutlineKind::Bool) && text.size() <= 5 ? text.toLower() : text, &converted)))
            members.push_back(std::move(converted).named(cell.name));
        else
            members.push_back(std::move(cell));
    }
    row.children = std::move(members);
}

} // namespace models::serdes
