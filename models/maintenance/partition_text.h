#pragma once
// Partitions as commands name them and as the audit log stores them.

#include "models/client/admin_types.h"

#include <QJsonArray>

namespace models::maintenance {

/// Reads "orders-3".
Result<client::TopicPartition> parsePartition(const QString& text);
Result<QList<client::TopicPartition>> parsePartitions(const QStringList& texts);
QStringList partitionNames(const QList<client::TopicPartition>& partitions);
/// {"--topic", "a", "--topic", "b"}
QStringList topicOptions(const QStringList& topics);

/// [["orders", 3], ...]
QJsonArray partitionsToJson(const QList<client::TopicPartition>& partitions);
QList<client::TopicPartition> partitionsFromJson(const QJsonValue& json);
QJsonArray brokersToJson(const QList<int>& brokers);

} // namespace models::maintenance
