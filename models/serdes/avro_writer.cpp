#include "models/serdes/avro_schema.h"
#include "models/serdes/byte_reader.h"
#include "models/serdes/number_parse.h"
#include "models/serdes/text.h"
#include "models/serdes/value_writer.h"

#include <QVarLengthArray>
#include <algorithm>

namespace models::serdes {
namespace {

class Writer {
public:
    Writer(const std::vector<AvroType>& types, std::string_view bytes, WritePath& path)
        : m_types(types)
        , m_bytes(bytes)
        , m_path(path) {}

    /// `was`: the value that stood here, of the same type; null = none did.
    bool value(int index, const JsonValue* was, const JsonValue& now, std::string& to, int depth) {
        if (was != nullptr && same(*was, now)) {
            appendRange(to, m_bytes, was->begin, was->end);
            return true;
        }
        if (depth > kDepthMax)
            return m_path.fail(ValueWriterText::tr("It is nested more than %1 levels deep.").arg(kDepthMax));
        const auto& type = of(index);
        return type.kind == Kind::Union ? branch(type, was, now, to, depth)
                                        : plain(type, was, was == nullptr ? -1 : was->begin, now, to, depth);
    }

private:
    using Kind = AvroType::Kind;
    using LogicalType = AvroType::LogicalType;
    using Of = JsonValue::Kind;
    using Candidates = QVarLengthArray<int, 8>;
    /// Unions within unions multiply the attempts for a value that fits none of them.
    static constexpr int kFailedAttemptsMax = 200'000;

    [[nodiscard]] const AvroType& of(int index) const { return m_types[static_cast<std::size_t>(index)]; }

    // ---- unions ----------------------------------------------------------------------------------------------------
    /// Whether such JSON may be of the type at all; the rest is seen when it is written.
    [[nodiscard]] static bool mayBe(const AvroType& type, const JsonValue& now) {
        const bool special = now.text == "NaN" || now.text == "Infinity" || now.text == "-Infinity";
        switch (type.kind) {
        case Kind::Null:
            return now.kind == Of::Null;
        case Kind::Boolean:
            return now.kind == Of::Bool;
        case Kind::Int:
        case Kind::Long:
            return now.kind == Of::Number || (now.kind == Of::Text && type.meaning != LogicalType::None);
        case Kind::Float:
        case Kind::Double:
            return now.kind == Of::Number || (now.kind == Of::Text && special);
        case Kind::Bytes:
        case Kind::Fixed:
            return now.kind == Of::Text || (now.kind == Of::Number && (type.meaning == LogicalType::Decimal ||
                                                                       type.meaning == LogicalType::BigDecimal));
        case Kind::String:
            return now.kind == Of::Text;
        case Kind::Enum:
            return now.kind == Of::Text &&
                   std::find(type.symbols.begin(), type.symbols.end(), now.text) != type.symbols.end();
        case Kind::Record:
            if (const auto* name = now.find(kAvroBranchField))
                return isNamed(type, name->text);
            return now.kind == Of::Object || (now.kind == Of::Number && type.meaning == LogicalType::VariableDecimal);
        case Kind::Map:
            return now.kind == Of::Object;
        case Kind::Array:
            return now.kind == Of::Array;
        case Kind::Union:
            break;
        }
        return true;
    }
    [[nodiscard]] static bool isReal(const AvroType& type) {
        return type.kind == Kind::Float || type.kind == Kind::Double;
    }
    /// {"string": "x"}, as Avro's own JSON has it.
    [[nodiscard]] static bool isNamed(const AvroType& type, std::string_view name) {
        const std::string_view label = type.label;
        const std::string_view full = label.substr(0, label.find(','));
        return full == name || full.substr(full.rfind('.') + 1) == name;
    }
    /// Keeps only the record that `name` selects. A map can have such a key too, and stays if no record has the name.
    bool narrowToNamedBranch(const AvroType& type, const JsonValue& name, Candidates& candidates) {
        const auto branchAt = [&](int i) -> const AvroType& { return of(type.branches[static_cast<std::size_t>(i)]); };
        Candidates records;
        std::ranges::copy_if(candidates, std::back_inserter(records),
                             [&](int i) { return branchAt(i).kind == Kind::Record; });
        if (records.size() > 1) // the short name is in several namespaces
            records.removeIf([&](int i) { return branchAt(i).name != name.text; });
        else if (records.empty() && !candidates.empty())
            return true;
        candidates = records;
        if (!candidates.empty())
            return true;
        QStringList names;
        for (const int index : type.branches)
            if (of(index).kind == Kind::Record)
                names << QString::fromStdString(of(index).name);
        const PathScope inside(m_path, kAvroBranchField);
        return m_path.refuse(ValueWriterText::tr("one of %1").arg(names.join(QStringLiteral(", "))), name);
    }
    bool branch(const AvroType& type, const JsonValue* was, const JsonValue& now, std::string& to, int depth) {
        int before = -1;
        qsizetype content = -1;
        if (was != nullptr) {
            ByteReader in(m_bytes, was->begin, was->end);
            before = static_cast<int>(in.zigzag());
            content = in.at();
        }
        Candidates candidates;
        const bool wasNaN = was != nullptr && was->kind == Of::Text; // of a real number: it is a text in JSON
        for (int i = 0; i < static_cast<int>(type.branches.size()); ++i)
            if (const auto& one = of(type.branches[static_cast<std::size_t>(i)]);
                mayBe(one, now) || (i == before && wasNaN && now.kind == Of::Text && isReal(one)))
                candidates.insert(i == before ? candidates.begin() : candidates.end(), i); // what it was, if it can
        if (const auto* name = type.hasSeveralRecords ? now.find(kAvroBranchField) : nullptr)
            if (!narrowToNamedBranch(type, *name, candidates))
                return false;
        const auto size = to.size();
        for (const int candidate : candidates) {
            const int index = type.branches[static_cast<std::size_t>(candidate)];
            if (candidate == before)
                appendRange(to, m_bytes, was->begin, content);
            else
                appendZigzag(to, candidate);
            const bool stays = candidate == before;
            if (plain(of(index), stays ? was : nullptr, stays ? content : -1, now, to, depth + 1))
                return true;
            to.resize(size);
            if (++m_failedAttempts > kFailedAttemptsMax)
                return false;
            if (candidates.size() > 1)
                m_path.forget(); // another one may take it
        }
        if (now.kind == Of::Object && now.children.size() == 1)
            for (int i = 0; i < static_cast<int>(type.branches.size()); ++i) {
                const int index = type.branches[static_cast<std::size_t>(i)];
                if (!isNamed(of(index), now.children[0].name))
                    continue;
                m_path.forget();
                appendZigzag(to, i);
                return plain(of(index), nullptr, -1, now.children[0], to, depth + 1);
            }
        return !m_path.problem().isEmpty() ? false : m_path.refuse(wanted(type), now);
    }

    // ---- groups ----------------------------------------------------------------------------------------------------
    /// `content`: where the value itself begins, behind the number of its branch.
    bool plain(const AvroType& type, const JsonValue* was, qsizetype content, const JsonValue& now, std::string& to,
               int depth) {
        switch (type.kind) {
        case Kind::Record:
            return record(type, was, now, to, depth);
        case Kind::Array:
        case Kind::Map:
            return items(type, was, content, now, to, depth);
        default:
            return leaf(type, now, to);
        }
    }
    bool record(const AvroType& type, const JsonValue* was, const JsonValue& now, std::string& to, int depth) {
        if (type.meaning == LogicalType::VariableDecimal && now.kind == Of::Number)
            return variableDecimal(type, now, to);
        if (now.kind != Of::Object)
            return m_path.refuse(wanted(type), now);
        const bool inOrder =
            std::ranges::equal(now.children, type.fields, {}, &JsonValue::name, &std::pair<std::string, int>::first);
        for (const auto& member : now.children)
            if (!inOrder && !(member.name == kAvroBranchField && isNamed(type, member.text)) &&
                std::none_of(type.fields.begin(), type.fields.end(),
                             [&member](const auto& field) { return field.first == member.name; })) {
                QStringList names;
                for (const auto& field : type.fields)
                    names << QString::fromStdString(field.first);
                return m_path.unknownField(QString::fromStdString(type.label), member.name, names);
            }
        for (std::size_t i = 0; i < type.fields.size(); ++i) {
            const auto& [name, field] = type.fields[i];
            const PathScope inside(m_path, name);
            const auto* next = inOrder ? &now.children[i] : now.find(name);
            if (!(next != nullptr ? value(field, was == nullptr ? nullptr : was->find(name), *next, to, depth + 1)
                                  : absent(field, type.defaults[i], to, depth + 1)))
                return false;
        }
        return true;
    }
    bool variableDecimal(const AvroType& type, const JsonValue& now, std::string& to) {
        const int scale = writtenDecimalsOf(now.text);
        const auto unscaled = decimalBytes(now.text, scale);
        if (!unscaled)
            return m_path.refuse(wanted(type), now);
        appendZigzag(to, scale);
        appendZigzag(to, static_cast<std::int64_t>(unscaled->size()));
        to += *unscaled;
        return true;
    }
    /// A field that was taken out: its default, or null where that may be.
    bool absent(int index, const std::string& preset, std::string& to, int depth) {
        JsonValue value;
        const auto& type = of(index);
        if (!preset.empty() && readJson(QByteArray::fromStdString(preset), &value)) {
            const bool outer = std::exchange(m_isPreset, true);
            const bool good = this->value(index, nullptr, value, to, depth);
            m_isPreset = outer;
            return good;
        }
        if (type.kind == Kind::Null)
            return true;
        for (std::size_t i = 0; i < type.branches.size(); ++i)
            if (of(type.branches[i]).kind == Kind::Null) {
                appendZigzag(to, static_cast<std::int64_t>(i));
                return true;
            }
        return m_path.missing(wanted(type));
    }
    bool items(const AvroType& type, const JsonValue* was, qsizetype content, const JsonValue& now, std::string& to,
               int depth) {
        const bool map = type.kind == Kind::Map;
        if (now.kind != (map ? Of::Object : Of::Array))
            return m_path.refuse(wanted(type), now);
        const auto& next = now.children;
        static const std::vector<JsonValue> none;
        const auto& before = was == nullptr || was->kind != now.kind ? none : was->children;
        const bool alike = before.size() == next.size() &&
                           (!map || std::equal(before.begin(), before.end(), next.begin(),
                                               [](const auto& a, const auto& b) { return a.name == b.name; }));
        if (alike && !next.empty())
            return blocks(type, before, content, was->end, next, to, depth);
        if (!next.empty())
            appendZigzag(to, static_cast<std::int64_t>(next.size()));
        const auto places = before.empty() ? std::vector<int>() : partners(before, next, map);
        for (std::size_t i = 0; i < next.size(); ++i) {
            if (map) {
                appendZigzag(to, static_cast<std::int64_t>(next[i].name.size()));
                to += next[i].name;
            }
            const bool isNew = places.empty() || places[i] < 0;
            if (!item(type, isNew ? nullptr : &before[static_cast<std::size_t>(places[i])], next[i], i, to, depth))
                return false;
        }
        appendZigzag(to, 0);
        return true;
    }
    bool item(const AvroType& type, const JsonValue* was, const JsonValue& now, std::size_t number, std::string& to,
              int depth) {
        if (type.kind == Kind::Map) {
            const PathScope inside(m_path, now.name);
            return value(type.items, was, now, to, depth + 1);
        }
        const PathScope inside(m_path, number);
        return value(type.items, was, now, to, depth + 1);
    }
    /// The same items in the same blocks, with other values.
    bool blocks(const AvroType& type, const std::vector<JsonValue>& before, qsizetype begin, qsizetype end,
                const std::vector<JsonValue>& now, std::string& to, int depth) {
        std::size_t number = 0;
        for (qsizetype at = begin;;) {
            ByteReader in(m_bytes, at, end);
            const auto count = in.zigzag();
            const auto counted = in.at();
            if (count == 0 || in.failed()) {
                appendRange(to, m_bytes, at, counted);
                return true;
            }
            const auto size = count < 0 ? in.zigzag() : 0;
            std::string body;
            qsizetype from = in.at();
            for (auto left = count < 0 ? -count : count; left > 0 && number < before.size(); --left, ++number) {
                appendRange(body, m_bytes, from, before[number].begin); // the key of a map
                if (!item(type, &before[number], now[number], number, body, depth))
                    return false;
                from = before[number].end;
            }
            appendRange(to, m_bytes, at, counted);
            if (count < 0 && static_cast<std::int64_t>(body.size()) == size)
                appendRange(to, m_bytes, counted, in.at());
            else if (count < 0)
                appendZigzag(to, static_cast<std::int64_t>(body.size()));
            to += body;
            at = from;
        }
    }

    // ---- values ----------------------------------------------------------------------------------------------------
    bool leaf(const AvroType& type, const JsonValue& now, std::string& to) {
        const auto refuse = [&] { return m_path.refuse(wanted(type), now); };
        const bool number = now.kind == Of::Number, text = now.kind == Of::Text;
        switch (type.kind) {
        case Kind::Null:
            return now.kind == Of::Null || refuse();
        case Kind::Boolean:
            if (now.kind != Of::Bool)
                return refuse();
            to += now.truth ? '\1' : '\0';
            return true;
        case Kind::Int:
        case Kind::Long: {
            const auto whole = number ? integerOf(now.text) : text ? momentOf(type, now.text) : std::nullopt;
            if (!whole || (type.kind == Kind::Int && (*whole > INT32_MAX || *whole < INT32_MIN)))
                return refuse();
            appendZigzag(to, *whole);
            return true;
        }
        case Kind::Float: {
            const auto real = number || text ? singleOf(now.text) : std::nullopt;
            if (!real) // "NaN" is a text in JSON, and so is what is set in its place
                return refuse();
            appendLittle(to, *real);
            return true;
        }
        case Kind::Double: {
            const auto real = number || text ? realOf(now.text) : std::nullopt;
            if (!real)
                return refuse();
            appendLittle(to, *real);
            return true;
        }
        case Kind::String:
            if (!text)
                return refuse();
            // Readers that know the logical type fail on other text. An existing message may have such text already.
            if (m_bytes.empty() && !m_isPreset && type.label == kAvroUuidTextLabel &&
                (now.text.size() != 36 || !uuidBytes(now.text)))
                return m_path.refuse(ValueWriterText::tr("a UUID"), now);
            appendZigzag(to, static_cast<std::int64_t>(now.text.size()));
            to += now.text;
            return true;
        case Kind::Enum: {
            const auto symbol = std::find(type.symbols.begin(), type.symbols.end(), now.text);
            if (!text || symbol == type.symbols.end())
                return refuse();
            appendZigzag(to, symbol - type.symbols.begin());
            return true;
        }
        case Kind::Bytes:
        case Kind::Fixed: {
            const auto bytes = m_isPreset && text ? std::optional(latin1Of(now.text))
                               : number || text   ? bytesOf(type, now)
                                                  : std::nullopt;
            if (!bytes || (type.kind == Kind::Fixed && static_cast<qint64>(bytes->size()) != type.size))
                return refuse();
            if (type.kind == Kind::Bytes)
                appendZigzag(to, static_cast<std::int64_t>(bytes->size()));
            to += *bytes;
            return true;
        }
        default:
            return refuse();
        }
    }
    /// Of a default: there each character is a byte.
    static std::string latin1Of(const std::string& text) {
        return QString::fromStdString(text).toLatin1().toStdString();
    }
    static std::optional<std::int64_t> momentOf(const AvroType& type, std::string_view text) {
        switch (type.meaning) {
        case LogicalType::Date:
            return dateOf(text);
        case LogicalType::Time:
            return timeOfDayOf(text, type.digits);
        case LogicalType::Timestamp:
        case LogicalType::LocalTimestamp:
            return timestampOf(text, type.digits);
        default:
            return std::nullopt;
        }
    }
    static std::optional<std::string> bytesOf(const AvroType& type, const JsonValue& now) {
        switch (type.meaning) {
        case LogicalType::Decimal: {
            auto unscaled = precisionOf(now.text) + type.digits - decimalsOf(now.text) > type.precision
                                ? std::nullopt
                                : decimalBytes(now.text, type.digits);
            if (unscaled && type.kind == Kind::Fixed && static_cast<qint64>(unscaled->size()) < type.size)
                unscaled->insert(0, static_cast<std::size_t>(type.size) - unscaled->size(),
                                 static_cast<unsigned char>(unscaled->front()) >= 0x80 ? '\xFF' : '\0');
            return unscaled;
        }
        case LogicalType::BigDecimal: {
            const int scale = writtenDecimalsOf(now.text);
            const auto unscaled = decimalBytes(now.text, scale);
            if (!unscaled)
                return std::nullopt;
            std::string both;
            appendZigzag(both, static_cast<std::int64_t>(unscaled->size()));
            both += *unscaled;
            appendZigzag(both, scale);
            return both;
        }
        case LogicalType::Uuid:
            return uuidBytes(now.text);
        case LogicalType::Duration: {
            const auto duration = durationOf(now.text);
            if (!duration)
                return std::nullopt;
            std::string parts;
            for (const auto part : {duration->months, duration->days, duration->milliseconds})
                appendLittle(parts, part);
            return parts;
        }
        default:
            return now.kind == Of::Text ? base64Bytes(now.text) : std::nullopt;
        }
    }

    [[nodiscard]] QString wanted(const AvroType& type) const {
        switch (type.meaning) {
        case LogicalType::Decimal:
            return ValueWriterText::tr("a number of at most %1 digits, %2 of them after the decimal point")
                .arg(type.precision)
                .arg(type.digits);
        case LogicalType::BigDecimal:
        case LogicalType::VariableDecimal:
            return ValueWriterText::tr("a number");
        case LogicalType::Uuid:
            return ValueWriterText::tr("a UUID");
        case LogicalType::Date:
            return ValueWriterText::tr("a date like \"2026-11-26\"");
        case LogicalType::Time:
            return ValueWriterText::tr("a time like \"14:05:00\"");
        case LogicalType::Timestamp:
            return ValueWriterText::tr("a time like \"2026-11-26T14:05:00Z\"");
        case LogicalType::LocalTimestamp:
            return ValueWriterText::tr("a time like \"2026-11-26T14:05:00\"");
        case LogicalType::Duration:
            return ValueWriterText::tr("a duration like \"P1M2DT3S\"");
        case LogicalType::None:
            break;
        }
        switch (type.kind) {
        case Kind::Null:
            return QStringLiteral("null");
        case Kind::Boolean:
            return ValueWriterText::tr("true or false");
        case Kind::Int:
            return ValueWriterText::tr("a 32-bit integer");
        case Kind::Long:
            return ValueWriterText::tr("a 64-bit integer");
        case Kind::Float:
        case Kind::Double:
            return ValueWriterText::tr("a number");
        case Kind::Bytes:
            return ValueWriterText::tr("bytes as base64");
        case Kind::Fixed:
            return ValueWriterText::tr("%n byte(s) as base64", nullptr,
                                       static_cast<int>(std::min<qint64>(type.size, INT32_MAX)));
        case Kind::String:
            return ValueWriterText::tr("text in quotes");
        case Kind::Enum: {
            QStringList names;
            for (const auto& symbol : type.symbols)
                names << QString::fromStdString(symbol);
            return ValueWriterText::tr("one of %1").arg(names.join(QStringLiteral(", ")));
        }
        case Kind::Record:
            return ValueWriterText::tr("an object with the fields of %1").arg(QString::fromStdString(type.label));
        case Kind::Map:
            return ValueWriterText::tr("an object");
        case Kind::Array:
            return ValueWriterText::tr("a list");
        case Kind::Union:
            break;
        }
        QStringList all;
        for (const int index : type.branches)
            all << wanted(of(index));
        return all.join(ValueWriterText::tr(" or "));
    }

    const std::vector<AvroType>& m_types;
    const std::string_view m_bytes;
    WritePath& m_path;
    int m_failedAttempts = 0;
    bool m_isPreset = false; ///< within the default of a field
};

} // namespace

bool writeAvro(const AvroSchema& schema, std::string_view bytes, const JsonValue& was, const JsonValue& now,
               std::string& to, WritePath& path) {
    const auto stored = schema.isPlainBytes() ? base64Bytes(was.text) : std::nullopt;
    if (stored && std::ssize(*stored) == was.end - was.begin) // it was written without its length
        return writeAvro(schema, now, to, path);
    return Writer(schema.all(), bytes, path).value(schema.root(), &was, now, to, 0);
}

bool writeAvro(const AvroSchema& schema, const JsonValue& value, std::string& to, WritePath& path) {
    const auto raw =
        schema.isPlainBytes() && value.kind == JsonValue::Kind::Text ? base64Bytes(value.text) : std::nullopt;
    if (raw) {
        to += *raw;
        return true;
    }
    return Writer(schema.all(), {}, path).value(schema.root(), nullptr, value, to, 0);
}

} // namespace models::serdes
