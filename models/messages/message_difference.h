#pragma once
// Finds out how one message differs from its neighbours in ways that make consumers fail. It may wait for the schema
// registry, so only workers call it.

#include "models/client/kafka_types.h"
#include "models/serdes/decoder.h"

namespace models::messages {

struct Difference {
    enum class Kind { Tombstone, Undecodable, Format, Schema, FieldType, FieldMissing, FieldAdded, Key, Size };
    Kind kind = Kind::Format;
    QString headline;      ///< "Here total is text."
    QString usual;         ///< "In the 200 messages before it, total is a number."
    QStringList path = {}; ///< Of a field: "value", and then the names that the tree of fields shows.
};

struct MessageDifference {
    qint64 compared = 0;          ///< The number of messages before it that were compared.
    QList<Difference> found = {}; ///< At most three, the likeliest cause first.
    /// If it does not differ, the first later message that does. A consumer that commits in batches may fail there.
    qint64 laterOffset = -1;
    /// Or the message just before it, if that differs. By default librdkafka commits a message that it has handed to
    /// the application, even while the application hangs on it.
    qint64 previousOffset = -1;
    /// Translated sentences: the first difference, or that none was found, or why the messages could not be compared.
    QString summary = {};
};

/// The sentences name fields, types, sizes and schemas, but never a value. Pass masked messages all the same, because
/// the name of a field can be personal data.
MessageDifference differenceOf(const client::Record& message, const QList<client::Record>& before,
                               const QList<client::Record>& after, const serdes::Decoder& valueDecoder);
/// "tombstone", "undecodable", "format", "schema", "field-type", "field-missing", "field-added", "key" or "size"
QString toId(Difference::Kind kind);

} // namespace models::messages
