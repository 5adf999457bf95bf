#pragma once
// Which topics belong to MirrorMaker, and which ones it can be expected to copy.

#include "models/client/kafka_types.h"

namespace models::mirrors {

/// Whether MirrorMaker uses names like this one for heartbeats, checkpoints, offset syncs or its own state.
bool isMirrorTopic(const QString& name);
/// False for the topics of MirrorMaker, Kafka, Kafka Connect and schema registries.
bool isDataTopic(const client::TopicState& topic);
/// The regular expressions for topics.exclude that leave out the same topics, apart from heartbeats.
QStringList systemTopicPatterns();
/// Whether the text consists of the dots, dashes and underscores that Samsa recognizes between an alias and a topic.
bool isSeparator(QStringView text);

} // namespace models::mirrors
