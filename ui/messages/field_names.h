#pragma once
// The places that the messages on screen have, such as value.customer.id, for completing a condition.

#include "models/client/kafka_types.h"
#include "models/serdes/decoder.h"

#include <QSet>

namespace ui::messages {

class FieldNames {
public:
    /// Reads headers and JSON, up to an amount that the interface thread can afford.
    void learn(const QList<const models::client::Record*>& records);
    void learn(const models::serdes::Reading& key, const models::serdes::Reading& value);
    [[nodiscard]] QStringList sorted() const;

private:
    void add(const models::serdes::JsonNode& node, const QString& path, int depth);
    QSet<QString> m_names;
};

/// The first few dozen fields of a value that could be columns.
QList<QStringList> leafPaths(const models::serdes::JsonNode& value);

} // namespace ui::messages
