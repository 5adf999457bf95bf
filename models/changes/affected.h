#pragma once
// Who notices a change, and where its result is shown. The calls that take a context block, and never fail a plan.

#include "models/operations/change.h"

namespace models::changes {

/// Says whether the group is running. It counts as harmed if it is, or if that is unknown.
operations::Affected affectedGroup(operations::Context& context, const QString& group);
/// The same for up to 20 groups that have offsets in the topic.
QList<operations::Affected> readersOf(operations::Context& context, const QString& topic);

operations::ResultLink topicLink(const QString& topic);
operations::ResultLink groupLink(const QString& group);

} // namespace models::changes
