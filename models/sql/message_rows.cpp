#include "models/sql/message_rows.h"

#include "models/search/decoded_fields.h"
#include "models/sql/text.h"
#include "models/wire/record_copy.h"

#include <QCryptographicHash>
#include <set>

namespace models::sql {
namespace {

using RemarkKind = Rows::Remark::Kind;

std::string_view viewOfPart(const std::optional<QByteArray>& bytes) {
    return bytes ? std::string_view(bytes->constData(), static_cast<std::size_t>(bytes->size())) : std::string_view();
}

/// Writes JSON inside an array, so that a single number or text can be read back like any other value.
class PickingWriter final : public serdes::JsonWriter {
public:
    /// Without `names`, it writes all members.
    PickingWriter(std::string& to, const std::vector<std::string>* names)
        : JsonWriter(to)
        , m_names(names) {}

    bool field(std::string_view name) override { return mayWant(m_depth - 1, name) && JsonWriter::field(name); }
    [[nodiscard]] bool mayWant(std::size_t depth, std::string_view name) const override {
        return depth > 0 || m_names == nullptr || std::ranges::find(*m_names, name) != m_names->end();
    }
    void open(bool object, const serdes::ValueSpan& spot) override {
        ++m_depth;
        JsonWriter::open(object, spot);
    }
    void close(qsizetype end) override {
        --m_depth;
        JsonWriter::close(end);
    }
    void restart() override {
        m_depth = 0;
        JsonWriter::restart();
    }

private:
    const std::vector<std::string>* m_names;
    std::size_t m_depth = 0;
};

} // namespace

MessageRows::MessageRows(const TopicFormat& format, const RowShape& shape)
    : m_format(format)
    , m_shape(shape) {
    if (format.masks.appliesTo(format.topic))
        m_masker.emplace(format.masks, format.topic, format.key, format.value);
}

void MessageRows::add(const wire::ScanBatch& batch, const wire::RawRecord& record, Rows& rows) {
    rows.addRow();
    rows.set(kPartition, Value::of(batch.partition));
    rows.set(kOffset, Value::of(record.offset));
    if (record.timestampMs >= 0)
        rows.set(kTimestamp, Value::of(record.timestampMs));
    if (m_shape.identifiesKeys && record.hasKey()) {
        // These rows may be written to a temporary file, where the originals of masked keys must not go.
        const QByteArray hash =
            m_masker ? QCryptographicHash::hash(record.key, QCryptographicHash::Sha256) : QByteArray();
        rows.set(kKey, Value::ofBlob(m_masker ? viewOfPart(hash) : record.key));
        rows.set(kValue, Value::of(record.hasValue() ? 0 : 1));
    }
    if (!m_shape.hasKey && !m_shape.hasValue && !m_shape.hasHeaders && m_shape.fields.empty())
        return;
    m_headers.clear();
    if (!m_masker) {
        wire::HeaderCursor headers(record);
        for (serdes::HeaderView header; headers.next(header.name, header.value);)
            m_headers.push_back(header);
        return addContent(record.key, record.value, true, rows);
    }
    const auto masked = m_masker->mask(wire::recordOf(batch, record));
    if (!masked)
        return rows.remark(RemarkKind::Withheld, masked.error());
    for (const auto& header : masked->headers)
        m_headers.push_back({{header.name.begin(), header.name.end()}, viewOfPart(header.value)});
    addContent(viewOfPart(masked->key), viewOfPart(masked->value), false, rows);
}

void MessageRows::addContent(std::string_view key, std::string_view value, bool isInBatch, Rows& rows) {
    QString problem;
    if (m_shape.hasKey && key.data() != nullptr)
        problem = setPart({key, true, m_headers}, isInBatch, rows);
    if ((m_shape.hasValue || !m_shape.fields.empty()) && value.data() != nullptr)
        if (QString ofValue = setPart({value, false, m_headers, key}, isInBatch, rows); !ofValue.isEmpty())
            problem = std::move(ofValue);
    if (!problem.isEmpty())
        rows.remark(RemarkKind::Undecoded, problem);
    if (m_shape.hasHeaders)
        setHeaders(rows);
}

QString MessageRows::setPart(const serdes::Part& part, bool isInBatch, Rows& rows) {
    const auto& decoder = part.isKey ? *m_format.key : *m_format.value;
    if (decoder.choice().isAutomatic() && search::isPlainJson(part.bytes) &&
        setJson(part.bytes, part.isKey, isInBatch, rows))
        return {};
    return setDecoded(part, rows);
}

bool MessageRows::setJson(std::string_view json, bool isKey, bool isInBatch, Rows& rows) {
    static const std::vector<std::string> kNoFields;
    const auto& fields = isKey ? kNoFields : m_shape.fields;
    const auto found = m_json.pick(json, isInBatch, fields, rows, kFirstField);
    if (found == JsonFields::Found::Invalid) {
        for (std::size_t i = 0; i < fields.size(); ++i)
            rows.set(kFirstField + i, {});
        return false;
    }
    if (found == JsonFields::Found::Array && !fields.empty())
        rows.remark(RemarkKind::WithoutFields);
    if (isKey || m_shape.hasValue)
        rows.set(isKey ? kKey : kValue, Value::ofText(json));
    return true;
}

QString MessageRows::setDecoded(const serdes::Part& part, Rows& rows) {
    using serdes::Format;
    const std::size_t column = part.isKey ? kKey : kValue;
    const bool wantsAll = part.isKey || m_shape.hasValue;
    m_text.assign(1, '[');
    PickingWriter writer(m_text, wantsAll ? nullptr : &m_shape.fields);
    const auto out =
        (part.isKey ? m_format.key : m_format.value)
            ->tell(part, writer, serdes::SchemaSource::Wait::Yes, part.isKey ? &m_keyMemory : &m_valueMemory);
    // Protobuf without its schema has numbers in place of names.
    const bool isNameless = out.format == Format::Protobuf && !out.schema;
    if (out.format == Format::Hex || isNameless || (!out.problem.isEmpty() && (!out.isTold() || out.guessed)) ||
        (!out.isTold() && !serdes::isUtf8(part.bytes.substr(static_cast<std::size_t>(out.begin))))) {
        if (wantsAll)
            rows.set(column, out.format == Format::Text ? Value::ofText(part.bytes) : Value::ofBlob(part.bytes));
        // The bytes of a key identify it well enough, unless its schema is missing.
        return part.isKey || !out.problem.isEmpty() ? out.problem
                                                    : Text::tr("The format is unknown. Use a schema file.");
    }
    if (!out.doubt.isEmpty())
        rows.remark(RemarkKind::Doubtful, out.doubt);
    const auto text =
        out.isTold() ? std::string_view(m_text).substr(1) : part.bytes.substr(static_cast<std::size_t>(out.begin));
    const bool isGroup =
        out.format != Format::Text && (text.starts_with('{') || text.starts_with('[') || !out.isTold());
    if (isGroup && setJson(text, part.isKey, false, rows))
        return {};
    const auto first = text.find_first_not_of(" \t\r\n");
    const bool isBroken = first != std::string_view::npos && text[first] == '{';
    if (!part.isKey && !m_shape.fields.empty() && !isBroken)
        rows.remark(RemarkKind::WithoutFields);
    if (!wantsAll) {
    } else if (out.format == Format::Text || isBroken) {
        rows.set(column, Value::ofText(text));
    } else {
        if (!out.isTold())
            m_text.replace(1, std::string::npos, text);
        m_text += ']';
        const auto single = m_json.at(m_text, {JsonStep{}}, false);
        rows.set(column, single ? single->value : Value::ofBlob(part.bytes));
    }
    return isBroken && !part.isKey ? Text::tr("The value begins like JSON, but is not valid.") : QString();
}

/// Of headers with the same name, the last one counts, as in Kafka's clients.
void MessageRows::setHeaders(Rows& rows) {
    std::set<std::string_view> names;
    std::vector<const serdes::HeaderView*> last;
    for (auto header = m_headers.rbegin(); header != m_headers.rend(); ++header)
        if (names.insert(header->name).second)
            last.push_back(&*header);
    m_text.assign(1, '{');
    for (auto header = last.rbegin(); header != last.rend(); ++header) {
        m_text += m_text.size() > 1 ? "," : "";
        appendJson(m_text, Value::ofText((*header)->name));
        m_text += ':';
        appendJson(m_text, (*header)->value.data() == nullptr ? Value() : Value::ofText((*header)->value));
    }
    rows.set(kHeaders, Value::ofText(m_text += '}'));
}

} // namespace models::sql
