// What a decoder makes of a part for people and programs: a tree, JSON, or one line.
#include "models/serdes/connect_json.h"
#include "models/serdes/decoder.h"
#include "models/serdes/envelope.h"
#include "models/serdes/json_reader.h"
#include "models/serdes/text.h"
#include "models/serdes/tree_sink.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

namespace models::serdes {

QString recordName(const Decoder::Outcome& out) {
    return out.schema->kind() == SchemaKind::Protobuf && !out.variant.empty() ? QString::fromUtf8(out.variant)
                                                                              : out.schema->name();
}

namespace {

void describe(const Decoder::Outcome& out, const Choice& choice, Reading& reading) {
    reading.format = out.format;
    reading.begin = out.begin;
    reading.problem = out.problem;
    reading.guessed = out.guessed;
    reading.doubt = out.doubt;
    reading.pending = out.pending;
    QStringList parts;
    if (out.format == Format::Encoded)
        reading.encoding = QString::fromLatin1(out.variant);
    else if (out.format == Format::Wrapped)
        reading.encoding = out.wrappedName;
    else if (out.format == Format::Internal)
        parts << QString::fromLatin1(out.variant);
    if (!choice.schemaFile.isEmpty() && out.schema) {
        parts << QFileInfo(choice.schemaFile).fileName();
        reading.types = out.schema->types();
    } else if (out.id && out.schema)
        parts << DecoderText::tr("schema %1").arg(out.id.text());
    if (out.schema && !recordName(out).isEmpty())
        parts << recordName(out);
    if (out.schema && out.unusualIndexes)
        parts << DecoderText::tr("non-standard message indexes");
    if (out.schema && !out.schema->note().isEmpty())
        parts << out.schema->note();
    reading.detail = parts.join(QStringLiteral(", "));
}

} // namespace

Reading Decoder::read(const Part& part, int nodesMax) const {
    Reading reading;
    TreeSink sink(&reading.root, nodesMax);
    const auto out = tell(part, sink, SchemaSource::Wait::No, nullptr);
    describe(out, m_choice, reading);
    reading.hasTree = out.isTold();
    reading.isCut = sink.isCut();
    if (out.format == Format::Json) {
        QString why;
        const auto json = asByteArray(part.bytes.substr(static_cast<std::size_t>(out.begin)));
        reading.hasTree = parseJson(json, &reading.root, &why, nodesMax, out.begin);
        if (reading.hasTree)
            sink.unfoldJson(part.bytes);
        else
            reading.root = {};
        reading.isCut = sink.isCut();
        if (!reading.hasTree && checkJson(json)) {
            reading.isCut = true;
        } else if (!reading.hasTree) {
            reading.problem = DecoderText::tr("Not valid JSON: %1").arg(why);
            reading.format = looksLikeText(asByteArray(part.bytes), false) ? Format::Text : Format::Hex;
        }
    }
    if (const QString envelope = envelopeOf(part, reading.root); !envelope.isEmpty())
        reading.detail = reading.detail.isEmpty() ? envelope : QStringLiteral("%1, %2").arg(envelope, reading.detail);
    return reading;
}

Reading Decoder::write(const Part& part, std::string& json, bool pretty, SchemaSource::Wait wait,
                       std::size_t bytesMax) const {
    Reading reading;
    JsonWriter writer(json, pretty ? JsonWriter::Style::Lines : JsonWriter::Style::Line, bytesMax);
    const auto out = tell(part, writer, wait, nullptr);
    describe(out, m_choice, reading);
    reading.hasTree = out.isTold();
    reading.isCut = writer.isCut();
    if (m_source && out.id && out.schema && !out.guessed && !m_topic.isEmpty())
        m_source->noteUse(recordName(out), m_topic);
    return reading;
}

QString Decoder::preview(const Part& part, int charactersMax, bool* pending) const {
    std::string json;
    // Connect's schema would fill the line, and is the same in every row.
    JsonValue envelope;
    if (ValueSink sink(&envelope);
        m_choice.isAutomatic() && isConnectEnvelope(part.bytes) && walkJson(part.bytes, sink))
        if (const auto* payload = envelope.find("payload")) {
            appendJson(json, *payload);
            *pending = false;
            return serdes::preview(asByteArray(json), Format::Text, charactersMax);
        }
    const auto reading = write(part, json, false, SchemaSource::Wait::No, static_cast<std::size_t>(charactersMax));
    *pending = reading.pending;
    // A text alone needs no quotes.
    if (reading.hasTree && json.starts_with('"'))
        if (const auto text = QJsonDocument::fromJson('[' + QByteArray::fromStdString(json) + ']').array();
            text.size() == 1)
            return serdes::preview(text.first().toString().toUtf8(), Format::Text, charactersMax);
    if (reading.hasTree)
        return serdes::preview(QByteArray::fromStdString(json), Format::Text, charactersMax);
    const auto rest = asByteArray(part.bytes.substr(static_cast<std::size_t>(reading.begin)));
    return serdes::preview(rest, reading.format == Format::Hex ? Format::Hex : Format::Automatic, charactersMax);
}

} // namespace models::serdes
