#include "models/compose/composer.h"

#include "models/compose/text.h"
#include "models/serdes/editable.h"
#include "models/serdes/encoder.h"
#include "models/serdes/number_parse.h"

#include <QDateTime>
#include <QRegularExpression>
#include <cstring>

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

using serdes::JsonValue;
using serdes::ValueFault;

constexpr int kGeneratingAttemptsMax = 40;

MessageTemplate::Syntax syntaxOf(PartFormat format) {
    if (format == PartFormat::Text)
        return MessageTemplate::Syntax::MaybeJson;
    return format == PartFormat::Schema ? MessageTemplate::Syntax::ForSchema : MessageTemplate::Syntax::Json;
}

void appendUnquoted(std::string& to, const JsonValue& value) {
    if (value.kind == JsonValue::Kind::Text || value.kind == JsonValue::Kind::Number)
        to += value.text;
    else
        serdes::appendJson(to, value);
}

/// Adapts a field of the value to the key's schema, which may want text for a number, or a record around it.
void adaptKey(JsonValue& key, const serdes::Outline& outline) {
    using Of = serdes::OutlineType::Kind;
    int type = outline.soleAlternative(outline.root);
    if (type < 0 || key.isGroup())
        return;
    const auto& fields = outline.at(type).fields;
    if (fields.size() == 1)
        type = outline.soleAlternative(fields.front().type);
    const auto kind = type < 0 ? Of::Any : outline.at(type).kind;
    if (kind == Of::Text && key.kind == JsonValue::Kind::Number)
        key.kind = JsonValue::Kind::Text;
    else if (kind == Of::Integer && key.kind == JsonValue::Kind::Text && serdes::integerOf(key.text))
        key = JsonValue::number(std::to_string(*serdes::integerOf(key.text)));
    if (fields.size() == 1)
        key = JsonValue::object({std::move(key).named(fields.front().name)});
}

} // namespace

Problem problemAt(Problem::Place place, const QByteArray& text, qsizetype begin, qsizetype end) {
    const QByteArray before = text.left(begin);
    Problem problem{.place = place, .begin = QString::fromUtf8(before).size()};
    problem.end = problem.begin + QString::fromUtf8(text.mid(begin, end - begin)).size();
    problem.line = static_cast<int>(before.count('\n')) + 1;
    return problem;
}

Problem problemOf(Problem::Place place, const QByteArray& text, const TemplateError& error) {
    Problem problem = problemAt(place, text, error.begin, error.end);
    problem.text = serdes::safeText(error.text);
    problem.advice = error.advice;
    if (!error.replacement.isEmpty())
        problem.fix =
            TextFix{Text::tr("Change to %1").arg(error.replacement), problem.begin, problem.end, error.replacement};
    return problem;
}

Composer::Composer(const Draft& draft, const Destination& destination)
    : m_draft(draft)
    , m_destination(destination) {
    m_value = compile(draft.value, &destination.value, Problem::Place::Value);
    m_key = compile(draft.key, &destination.key, Problem::Place::Key);
    compileHeaders();
}

Composer::Part Composer::compile(const DraftPart& part, const PartWriter* writer, Problem::Place place, int header) {
    Part made{part.format, writer};
    const auto refuse = [&](const QString& why) {
        m_problems.append({.place = place, .header = header, .text = why});
        return Part();
    };
    if (part.format == PartFormat::Null)
        return made;
    if (part.format == PartFormat::Base64) {
        const auto decoded = serdes::base64Bytes(part.text.simplified().remove(u' ').toStdString());
        if (!decoded)
            return refuse(Text::tr("This is not valid base64."));
        made.bytes = QByteArray::fromStdString(*decoded);
        return made;
    }
    const bool isText = part.format == PartFormat::Text;
    if (!isText && writer != nullptr && writer->error)
        return refuse(Text::tr("Cannot use the schema. %1").arg(serdes::safeText(writer->error->toString())));
    if (!isText &&
        (writer == nullptr || !(part.format == PartFormat::Schema ? bool(writer->schema) : bool(writer->editable))))
        return refuse(Text::tr("The schema is not loaded yet."));
    if (place == Problem::Place::Key && !part.field.isEmpty() && part.format != PartFormat::Edited) {
        compileKeyField();
        return made;
    }
    const QByteArray text = part.text.toUtf8();
    auto parsed = MessageTemplate::parse(text, {syntaxOf(part.format), isText ? nullptr : writer->outline});
    if (!parsed) {
        m_problems.append(problemOf(place, text, parsed.error()));
        m_problems.last().header = header;
        return {};
    }
    made.text = std::move(*parsed);
    const bool generates =
        std::ranges::any_of(made.text->holes(), [](const auto& hole) { return hole.generated >= 0; });
    if (generates && !isText && writer->encoder && writer->encoder->schema().kind() == serdes::SchemaKind::Json)
        made.attempts = kGeneratingAttemptsMax;
    return made;
}

void Composer::compileKeyField() {
    static const QRegularExpression separators(uR"([.\[\]]+)"_s);
    QStringList steps = m_draft.key.field.trimmed().split(separators, Qt::SkipEmptyParts);
    if (steps.size() > 1 && steps.first() == u"value")
        steps.removeFirst();
    for (const auto& step : std::as_const(steps))
        m_keyField.push_back(step.toStdString());
    if (m_keyField.empty())
        m_keyField.push_back(m_draft.key.field.toStdString());
}

void Composer::compileHeaders() {
    const auto encoderOf = [](const Part& part) {
        return part.format == PartFormat::Schema ? part.writer->encoder.get() : nullptr;
    };
    for (int i = 0; i < m_draft.headers.size(); ++i) {
        const auto& header = m_draft.headers[i];
        const QByteArray name = header.name.toUtf8();
        // A header that is left from another schema would contradict the new one.
        if ((encoderOf(m_key) != nullptr && serdes::isSchemaHeader(name, true)) ||
            (encoderOf(m_value) != nullptr && serdes::isSchemaHeader(name, false)))
            continue;
        if (name.contains('\0'))
            m_problems.append({.place = Problem::Place::Header,
                               .header = i,
                               .text = Text::tr("A header's name cannot contain a zero byte.")});
        Part part = compile({header.format, header.text}, nullptr, Problem::Place::Header, i);
        part.header = m_headers.size();
        m_headers.append({name, std::nullopt});
        Filling none;
        if (part.text && !part.text->holes().empty())
            m_varyingHeaders.push_back(std::move(part));
        else
            make(part, none, m_headers.last().value);
    }
    for (const auto* part : {&m_key, &m_value})
        if (const auto* encoder = encoderOf(*part))
            for (const auto& [name, content] : encoder->headers())
                m_headers.append({name, content});
}

std::expected<void, QString> Composer::setLiteralValue(const QByteArray& text) {
    const auto outline = m_value.format == PartFormat::Text ? nullptr : m_value.writer->outline;
    auto parsed = MessageTemplate::parse(text, {syntaxOf(m_value.format), outline, false});
    if (!parsed)
        return std::unexpected(parsed.error().text);
    m_value.text = std::move(*parsed);
    m_value.attempts = 1;
    return {};
}

void Composer::store(std::optional<QByteArray>& bytes) const {
    if (!bytes || m_buffer.empty())
        bytes = QByteArray(""); // A null QByteArray could be taken for a null value.
    bytes->resize(std::ssize(m_buffer));
    std::memcpy(bytes->data(), m_buffer.data(), m_buffer.size());
}

std::optional<ValueFault> Composer::encode(const Part& part, const JsonValue& value, std::optional<QByteArray>& bytes) {
    m_buffer.clear();
    if (part.format == PartFormat::Schema) {
        auto fault = part.writer->encoder->write(value, m_buffer, &m_unchecked);
        if (!fault)
            store(bytes);
        return fault;
    }
    auto written = part.writer->editable->write(value, &m_unchecked);
    if (written) {
        bytes = std::move(*written);
        return std::nullopt;
    }
    // An edit's error is only a sentence. The encoder finds the same fault, and knows where it is.
    const auto located = part.writer->encoder ? part.writer->encoder->write(value, m_buffer) : std::nullopt;
    return located && located->text == written.error() ? *located : ValueFault{.text = written.error()};
}

std::optional<ValueFault> Composer::make(Part& part, Filling& filling, std::optional<QByteArray>& bytes) {
    if (!part.text) {
        bytes = part.format == PartFormat::Base64 ? std::optional(part.bytes) : std::nullopt;
        return std::nullopt;
    }
    if (part.format == PartFormat::Text) {
        part.text->fill(filling);
        m_buffer.clear();
        part.text->appendText(m_buffer);
        store(bytes);
        return std::nullopt;
    }
    std::optional<ValueFault> fault;
    for (int attempt = 0; attempt < part.attempts && (attempt == 0 || fault); ++attempt) {
        filling.isMinimal = attempt >= kGeneratingAttemptsMax / 2;
        part.text->fill(filling);
        fault = encode(part, part.text->tree(), bytes);
    }
    return fault;
}

std::optional<ValueFault> Composer::takeKeyFromField(std::optional<QByteArray>& bytes) {
    const JsonValue* field = m_value.text ? &m_value.text->tree() : nullptr;
    for (const auto& step : m_keyField)
        field = field != nullptr ? field->child(step) : nullptr;
    m_keyFromField = field != nullptr ? *field : JsonValue();
    if (field == nullptr)
        return ValueFault{
            .text = Text::tr("The key is taken from %1, but the value has no such field.").arg(m_draft.key.field)};
    if (field->kind == JsonValue::Kind::Null) {
        bytes.reset();
        return std::nullopt;
    }
    if (m_key.format == PartFormat::Schema) {
        adaptKey(m_keyFromField, *m_key.writer->outline);
        return encode(m_key, m_keyFromField, bytes);
    }
    m_buffer.clear();
    appendUnquoted(m_buffer, *field);
    store(bytes);
    return std::nullopt;
}

std::optional<Composer::Fault> Composer::compose(qint64 number, client::Record& record, int probe) {
    Filling filling{.index = m_draft.skip + number,
                    .nowMs = QDateTime::currentMSecsSinceEpoch() + m_clockAheadMs,
                    .todayMs = m_destination.todayMs,
                    .probe = probe};
    const auto useStream = [&](std::uint64_t stream) {
        filling.random = Random(m_draft.seed, static_cast<std::uint64_t>(filling.index), stream);
        filling.isMinimal = false;
    };
    useStream(0);
    auto valueFault = make(m_value, filling, record.value);
    useStream(1);
    auto keyFault = m_keyField.empty() ? make(m_key, filling, record.key) : takeKeyFromField(record.key);
    useStream(2);
    record.headers = m_headers;
    for (auto& header : m_varyingHeaders)
        make(header, filling, record.headers[header.header].value);
    record.timestampMs = m_draft.timestampMs >= 0 ? m_draft.timestampMs : filling.nowMs;
    record.partition = m_draft.partition;
    if (valueFault)
        return Fault{false, std::move(*valueFault)};
    if (keyFault)
        return Fault{true, std::move(*keyFault)};
    return std::nullopt;
}

QString Composer::shown(bool ofKey) const {
    const Part& part = ofKey ? m_key : m_value;
    std::string text;
    if (ofKey && !m_keyField.empty())
        appendUnquoted(text, m_keyFromField);
    else if (part.text)
        appendUnquoted(text, part.text->tree());
    else
        return part.format == PartFormat::Null ? u"null"_s : serdes::preview(part.bytes);
    return serdes::preview(QByteArray::fromStdString(text), serdes::Format::Text);
}

QList<std::pair<QString, QString>> Composer::varyingHeaders() const {
    QList<std::pair<QString, QString>> all;
    for (const auto& header : m_varyingHeaders) {
        std::string text;
        header.text->appendText(text);
        all.append({serdes::safeText(m_headers[header.header].name),
                    serdes::preview(QByteArray::fromStdString(text), serdes::Format::Text)});
    }
    return all;
}

} // namespace models::compose
