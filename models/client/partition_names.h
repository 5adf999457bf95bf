#pragma once
// Names several partitions in a sentence, without repeating their topic.

#include "models/client/kafka_types.h"

namespace models::client {

/// "orders-1", "orders (partitions 0–3, 7), refunds-0", or "a-0, b-0, c-0 and 4 more". The topics come in the order of
/// their first partitions in the list.
QString partitionsText(const QList<TopicPartition>& partitions);

} // namespace models::client
