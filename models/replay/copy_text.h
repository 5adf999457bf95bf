#pragma once
// The words of a copy's plan, shared by the plan's lines and by the window. The functions are pure.

#include "models/replay/facts.h"

namespace models::replay {

/// The findings of all topics, each once. One that concerns only some of the topics names its topic. It adds what can
/// only be said of all together, such as a masking rule that matches nothing.
QList<Finding> findingsOf(const QList<Prepared>& parts);
/// The schemas of all topics, each once, in the order of registration.
QList<SchemaStep> schemaStepsOf(const QList<Prepared>& parts);
/// The masking rules of all topics, each once.
QList<masking::Rule> rulesOf(const QList<Prepared>& parts);

/// "6 partitions like the source, replication factor 3"
QString describeNewTopic(const Prepared& prepared);
/// "orders-value, versions 1 and 2", for each subject that gets new versions.
QStringList describeNewSchemas(const QList<SchemaStep>& steps);
/// "chosen by key, with the CRC32 partitioner"
QString describePlacement(const Order& order);

} // namespace models::replay
