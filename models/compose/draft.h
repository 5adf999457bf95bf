#pragma once
// Messages that are being written: all that the Compose page, a template or `samsa send` says about them. Values.

#include "models/client/kafka_types.h"
#include "models/client/partitioner.h"
#include "models/sending/schema_choice.h"
#include "models/serdes/decoder.h"

#include <QJsonObject>

namespace models::messages {
struct Decoders;
}

namespace models::compose {

enum class PartFormat {
    Null,
    Text,   ///< UTF-8, which may be JSON.
    Base64, ///< It has no placeholders.
    Schema, ///< JSON that is encoded with DraftPart::schema.
    Edited, ///< JSON that is written over DraftPart::original, in its format. What did not change keeps its bytes.
};

/// The key or the value.
struct DraftPart {
    PartFormat format = PartFormat::Text;
    QString text = {};                 ///< With placeholders. It is kept, but not used, if the format is Null.
    sending::SchemaChoice schema = {}; ///< For PartFormat::Schema.
    /// Only for a key of the format Text or Schema. If set, the key is this field of the value, such as
    /// "value.orderId" or "items[0].sku", and `text` is not used.
    QString field = {};
    QByteArray original = {};    ///< For PartFormat::Edited: the stored bytes,
    serdes::Choice reading = {}; ///< and how they are decoded.
    bool operator==(const DraftPart&) const = default;
};

struct DraftHeader {
    QString name = {};
    QString text = {};
    PartFormat format = PartFormat::Text; ///< Null, Text or Base64.
    bool operator==(const DraftHeader&) const = default;
};

/// The stored message that a draft started from.
struct DraftOrigin {
    QString topic = {};
    int partition = 0;
    qint64 offset = 0;
    bool isDeadLetter = false;
    bool operator==(const DraftOrigin&) const = default;
};

inline constexpr qint64 kCountMax = 1'000'000'000;

struct Draft {
    QString topic = {};
    int partition = -1;                                  ///< -1 lets the key decide.
    std::optional<client::Partitioner> partitioner = {}; ///< If empty, it is the one that the topic's keys show.
    qint64 timestampMs = client::kUnknown;               ///< kUnknown means the time of sending.
    DraftPart key = {.format = PartFormat::Null};
    DraftPart value = {};
    QList<DraftHeader> headers = {};
    qint64 count = 1;
    qint64 rate = 0; ///< Messages per second; 0 for no limit.
    quint32 seed = 1;
    /// The number of the seed's messages to pass over. Adding what was sent makes sequences continue and IDs differ.
    qint64 skip = 0;
    std::optional<DraftOrigin> origin = {};

    [[nodiscard]] const DraftPart& part(bool ofKey) const { return ofKey ? key : value; }
    [[nodiscard]] DraftPart& part(bool ofKey) { return ofKey ? key : value; }
    [[nodiscard]] QJsonObject toJson() const;
    /// What is missing or unknown in the JSON gets its default.
    static Draft fromJson(const QJsonObject& json);
    bool operator==(const Draft&) const = default;
};

/// A random seed that is short enough to type.
quint32 newSeed();

/// Returns a draft that sends `record` again, byte for byte, with its partition and timestamp. Parts with fields get
/// the format Edited. If the value names a schema and can only be edited as bytes, `why` receives the reason. It may
/// wait for the schema registry, so only workers call it.
Draft draftOf(const QString& topic, const client::Record& record, const DraftOrigin& origin,
              const messages::Decoders& decoders, QString* why = nullptr);

} // namespace models::compose
