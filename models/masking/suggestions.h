#pragma once
// Finds fields that look personal, by their names and by their values.

#include "models/client/kafka_types.h"
#include "models/masking/masks.h"
#include "models/serdes/decoder.h"

namespace models::masking {

struct Suggestion {
    Rule rule;
    QString reason; ///< "It holds a phone number in 41 of 2,000 sampled messages." It contains no value.
};

/// Leaves out the fields that `masks` covers already. It may wait for the schema registry.
QList<Suggestion> suggestRules(const QList<client::Record>& sample, const Masks& masks, const QString& topic,
                               const std::shared_ptr<const serdes::Decoder>& key,
                               const std::shared_ptr<const serdes::Decoder>& value);
/// The same, and counts the messages whose value could not be decoded.
QList<Suggestion> suggestRules(const QList<client::Record>& sample, const Masks& masks, const QString& topic,
                               const std::shared_ptr<const serdes::Decoder>& key,
                               const std::shared_ptr<const serdes::Decoder>& value, qsizetype& unreadable);

} // namespace models::masking
