#pragma once
// Guesses from their names which topics hold dead letters. Only the headers of their messages can confirm it.

#include "models/base/certainty.h"
#include "models/session/snapshots.h"

namespace models::deadletters {

/// True for names such as orders.DLT, orders-dlq, orders-retry-5000 and dead-letter-topic-orders.
bool isNamedForFailures(const QString& topic);
/// The topics that are named as the dead-letter topics of `topic`, followed by its retry topics.
QStringList failureTopicsOf(const session::TopicsSnapshot& topics, const QString& topic);
/// The messages in `topic` if it is named as a dead-letter topic, and otherwise those in its dead-letter topics. Retry
/// topics do not count, because their messages may have succeeded since. A topic that is in `waiting` has the count
/// that is given there, which leaves out the messages that were sent again.
Figure deadLetterCount(const session::TopicsSnapshot& topics, const QString& topic,
                       const QHash<QString, Figure>& waiting = {});

} // namespace models::deadletters
