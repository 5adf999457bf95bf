#pragma once
// Which schemas the latest messages of a topic were written with.

#include "models/client/client_config.h"
#include "models/registry/schema_types.h"

#include <QHash>

namespace models::registry {

struct TopicSample {
    qint64 messages = 0;
    bool isPartial = false; ///< Some of the latest messages could not be read.
    /// How many keys and values name each schema, by its ID or GUID as text.
    QHash<QString, qint64> keys = {}, values = {};

    /// A subject that ends in "-key" is looked for in the keys, and any other in the values.
    [[nodiscard]] qint64 countOf(const SchemaVersion& version) const;
};

/// Reads the latest 1,000 messages, and keeps nothing of them but their schema IDs. It blocks.
Result<TopicSample> sampleSchemaIds(const client::ClientConfig& connection, const QString& topic);

} // namespace models::registry
