#pragma once
// Masks messages where they are read. The result is a whole message in the original's format and framing, so lists,
// inspectors, exports and copies need no masking code of their own and never hold the original.

#include "models/client/kafka_types.h"
#include "models/masking/masks.h"
#include "models/serdes/decoder.h"

#include <expected>
#include <span>

namespace models::masking {

/// One thread uses it. It may wait for the schema registry or sample the topic, so the interface thread must not.
class Masker {
public:
    /// The decoders are those of the topic's keys and values. A null one reads only formats that describe themselves.
    Masker(const Masks& masks, const QString& topic, std::shared_ptr<const serdes::Decoder> key,
           std::shared_ptr<const serdes::Decoder> value);
    ~Masker();
    Masker(const Masker&) = delete;
    Masker& operator=(const Masker&) = delete;

    /// Whether the topic itself has rules. Without any, only dead letters whose headers name a masked topic change.
    [[nodiscard]] bool isActive() const;
    /// False if the message would pass unchanged. A reader can ask this before it builds a Record.
    bool appliesTo(std::span<const serdes::HeaderView> headers);
    bool appliesTo(const client::Record& record);
    /// Sets Record::mask if a field was masked. An error is a sentence that contains nothing of the message.
    std::expected<client::Record, QString> mask(const client::Record& record);
    /// Like mask(), but a message that cannot be masked loses its key, value and headers, and Record::mask says why.
    client::Record maskOrWithhold(const client::Record& record);
    /// For each of Masks::rulesFor(topic), the number of messages so far that had its field.
    [[nodiscard]] QList<qint64> hits() const;
    /// The fields that have no rule, but are masked in all keys because one key has repeated a masked value there.
    [[nodiscard]] QStringList repeatingKeyFields() const;

private:
    struct Private;
    std::unique_ptr<Private> m_private;
};

} // namespace models::masking
