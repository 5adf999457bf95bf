#pragma once
// Fetches the newest batches of many topics with few requests.

#include "models/topics/topic_contents.h"
#include "models/wire/batch_sample.h"

namespace models::topics {

/// Samples each topic's partition with the most messages, from `messagesBack` offsets before its end. Topics without
/// known messages are left out. `contents` needs an entry for each topic. It blocks, and fetches at most about 100 MB.
QHash<QString, Result<wire::BatchSample>> sampleTopics(operations::Context& context, const TopicList& topics,
                                                       const QHash<QString, TopicContents>& contents,
                                                       qint64 messagesBack, const wire::SampleOptions& options);

} // namespace models::topics
