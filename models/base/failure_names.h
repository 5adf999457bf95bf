#pragma once
// How dead-letter and retry topics are named after their topic. Masking rules follow these names, and
// models/deadletters finds such topics by them. Any thread.

#include <QStringList>

namespace models {

/// The topic in which Samsa records which dead letters were sent again.
inline constexpr QStringView kResendRecordTopic = u"__samsa_resends";

/// True if a word such as "dlq" is part of the name.
bool isNamedForDeadLetters(const QString& name);
/// True for names such as orders-retry and orders.retry-5000.
bool isNamedForRetries(const QString& name);
/// Whether `name` is `topic` with a word such as "dlq" before or after it.
bool isDeadLetterTopicOf(const QString& name, const QString& topic);
bool isRetryTopicOf(const QString& name, const QString& topic);
/// The topics whose failed messages `name` may hold, the nearest first: orders-retry and orders for orders-retry.DLT.
QStringList topicsFailingInto(const QString& name);

} // namespace models
