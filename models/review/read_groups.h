#pragma once
// Inside models/review: reads the facts about groups. The calls block.

#include "models/client/client_config.h"
#include "models/review/facts.h"

namespace models::wire {
class AdminClient;
struct AllGroups;
struct GroupRecord;
} // namespace models::wire

namespace models::review {

class OpenClients;

wire::AllGroups readAllGroups(const client::ClientConfig& config, OpenClients& clients);
/// The groups that consume, with their members and commits. One that could not be read is left out.
Result<QList<GroupFacts>> groupFactsIn(const wire::AllGroups& groups);

/// Adds which old messages each group has not read, and what __consumer_offsets says about the groups that have such
/// messages or no members. The facts must have the groups, the logs and the topics' settings.
void readProgressOfGroups(const client::ClientConfig& config, wire::AdminClient& admin, OpenClients& clients,
                          Facts& facts);
/// Sets the group's last activity and its rates from its newest records, which are in order and settled.
void noteActivity(GroupFacts& group, const QList<wire::GroupRecord>& records, qint64 nowMs);

} // namespace models::review
