#pragma once
// Compares the "decodedKey" and "decodedValue" of an exported message with its bytes, and encodes their edits.
//
// A line does not show which of the two forms was edited. So the bytes are replaced only if the user asks for that;
// otherwise the differences are counted for the plan. What tools such as jq do to all JSON is no edit: they may sort
// members, write 12.50 as 12.5, and round long numbers. An object belongs to one worker, and may wait for a registry.

#include "models/client/kafka_types.h"
#include "models/formats/export_notes.h"
#include "models/serdes/decoder.h"

#include <QStringList>

namespace models::formats {

class DecodedEdits {
public:
    /// `schemas` may be null. `topic` is for lines that name none.
    DecodedEdits(std::shared_ptr<serdes::SchemaSource> schemas, QString topic, bool usesDecoded)
        : m_schemas(std::move(schemas))
        , m_topic(std::move(topic))
        , m_usesDecoded(usesDecoded) {}

    /// A part that was not edited keeps its bytes. An error is a sentence without the number of the line.
    std::expected<void, QString> apply(client::Record& record, const ExportNotes& notes, qint64 line,
                                       ExportCounts& counts, QStringList& caveats);

private:
    const serdes::Decoder& decoderFor(const QString& topic);

    const std::shared_ptr<serdes::SchemaSource> m_schemas;
    const QString m_topic;
    const bool m_usesDecoded;
    std::map<QString, serdes::Decoder> m_decoders; ///< By topic.
};

} // namespace models::formats
