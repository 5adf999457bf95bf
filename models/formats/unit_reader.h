#pragma once
// Turns the units of a file into the messages that are sent. The check of a file and its run use it alike. An object
// belongs to one worker, and may wait for a registry.

#include "models/formats/decoded_edits.h"
#include "models/formats/import_format.h"

namespace models::formats {

class ImportEncoder;

class UnitReader {
public:
    /// `encoder` may be null. Decoded keys and values of an export are looked at only if `target` has a topic.
    UnitReader(ImportFormat format, ImportOptions options, const ImportTarget& target,
               std::shared_ptr<const ImportEncoder> encoder);

    /// Returns the message before it is encoded, and none for one whose transaction was not committed.
    MessageRead read(const ImportUnit& unit);
    /// Encodes the message that was read last, as ImportEncoder::encode() does.
    std::expected<bool, QString> encode(client::Record& record);

    // These describe all units so far.
    ExportCounts counts;
    QStringList caveats;

private:
    void takeKeyFromValue(client::Record& record);

    const ImportFormat m_format;
    const ImportOptions m_options;
    const std::shared_ptr<const ImportEncoder> m_encoder;
    std::optional<DecodedEdits> m_decoded;
    bool m_isKeyFromValue = false, m_isKnownValid = false; ///< They describe the last message.
    bool m_hasMissedKeyField = false;
};

} // namespace models::formats
