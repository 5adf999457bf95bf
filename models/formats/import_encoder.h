#pragma once
// Encodes the messages of a file with the target's schemas. Immutable; any thread.

#include "models/formats/import_format.h"
#include "models/sending/topic_profile.h"

namespace models::formats {

/// Whether keys, or values, are encoded if the user has chosen no format for them. Every command and page asks this. It
/// fails if the registry has not said whether the topic has a subject.
Result<bool> encodesByDefault(const sending::TopicProfile& profile, bool ofKey);

class ImportEncoder {
public:
    /// Loads the schemas that the options name, or else the topic's. It returns null if nothing is to be encoded. It
    /// blocks.
    static Result<std::shared_ptr<const ImportEncoder>> open(const ImportTarget& target, const ImportOptions& options,
                                                             const ImportFormat& format);
    ImportEncoder(std::optional<sending::LoadedSchema> key, std::optional<sending::LoadedSchema> value, bool hasCells)
        : m_key(std::move(key))
        , m_value(std::move(value))
        , m_hasCells(hasCells) {}

    /// None if that part is sent as it is.
    [[nodiscard]] const std::optional<sending::LoadedSchema>& schema(bool ofKey) const {
        return ofKey ? m_key : m_value;
    }
    /// Encodes the key and the value in place. Null parts, and parts that name a schema already, stay as they are; it
    /// returns whether there was one of the latter. An error is a sentence without the number of the line.
    /// If the key was taken from the value's `keyField`, it follows that field: 1001.0 becomes 1001 for a long.
    /// `isKnownValid` says that this encoder has accepted the same message before.
    std::expected<bool, QString> encode(client::Record& record, QStringList& caveats, const QString& keyField = {},
                                        bool isKnownValid = false) const;

private:
    [[nodiscard]] std::optional<QByteArray> fieldOfEncodedValue(const client::Record& record,
                                                                const QString& path) const;
    std::expected<bool, QString> encodePart(client::Record& record, bool ofKey, QStringList& caveats,
                                            bool isKnownValid) const;

    std::optional<sending::LoadedSchema> m_key, m_value;
    bool m_hasCells; ///< The values are rows of a table, in which every cell is text.
};

} // namespace models::formats
