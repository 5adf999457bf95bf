#pragma once
// Reads a topic's newest messages for suggestRules(). The calls block.

#include "models/client/client_config.h"
#include "models/masking/suggestions.h"

namespace models::masking {

/// The messages are as they are stored. It fails if nothing could be read of a topic that has messages.
Result<QList<client::Record>> sampleTopic(const client::ClientConfig& config, const QString& topic,
                                          qint64 countMax = 2000);
/// So many messages are enough to tell whether a topic's keys repeat a masked field.
inline constexpr qint64 kKeySampleSize = 500;
/// Reads the topic from its start. It returns true if the topic is too large to tell, or cannot be read whole.
Result<bool> mayHoldTombstones(const client::ClientConfig& config, const QString& topic);

struct TopicSuggestions {
    QList<Suggestion> suggestions;
    qsizetype sampled = 0;
    qsizetype unreadable = 0; ///< Sampled messages whose value could not be decoded, so it was not examined.
};
/// Samples the topic, and decodes it with the cluster's schema registry.
Result<TopicSuggestions> suggestForTopic(const client::ClientConfig& config, const Masks& masks, const QString& topic,
                                         const serdes::Choice& key = {}, const serdes::Choice& value = {});

} // namespace models::masking
