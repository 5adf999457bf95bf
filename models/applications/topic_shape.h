#pragma once
// What a source has to know about a topic's messages: their format and their fields. It holds no value of any message.

#include "models/applications/field_type.h"
#include "models/client/kafka_types.h"
#include "models/masking/masks.h"
#include "models/serdes/decoder.h"

#include <QMap>

namespace models::applications {

struct TopicShape {
    enum class Format {
        Text,
        Bytes,
        Json,
        ConnectJson, ///< {"schema": …, "payload": …}. The type is the payload's.
        FramedJson,  ///< JSON after a schema's ID.
        Avro,        ///< After a schema's ID.
        Protobuf,    ///< After a schema's ID and the indexes of the message type.
    };
    QString topic;
    Format format = Format::Text;
    FieldType type = {}; ///< A Record for JSON and Avro.
    bool hasTextKeys = true;
    QMap<qint64, QString> writerSchemas = {}; ///< Avro schemas by their IDs.
    QString protobufMessage = {};
    qsizetype framingBytes = 0; ///< What precedes the encoded value.
    QStringList notes = {};     ///< Translated sentences for the reader of the source.

    /// Whether the values are Debezium's change events.
    [[nodiscard]] bool isDebezium() const;
    /// Returns "kafka_key" for "key", or a longer name if the value has a field of that name.
    [[nodiscard]] QString metadataColumn(const QString& name) const;
};

struct RegisteredSchema {
    qint64 id = 0;
    serdes::SchemaPointer schema;
};

/// `sample` are recent messages, and `registered` are versions of the subject TOPIC-value, oldest first. Messages
/// decide the format; the registry only does so for an empty topic. It waits for the schemas that messages name.
TopicShape shapeOf(const QString& topic, const QList<client::Record>& sample, const serdes::Decoder& decoder,
                   const QList<RegisteredSchema>& registered, const masking::Masks& masks);

} // namespace models::applications
