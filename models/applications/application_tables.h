#pragma once
// Applications as the tables that the page and the commands share. Pure.

#include "models/applications/application.h"
#include "models/base/plain_table.h"

namespace models::applications {

/// The keys are the applications' IDs.
PlainTable applicationTable(const QList<Application>& applications, const session::GroupsSnapshot& groups);
/// An application's inputs, internal topics and outputs. A key is the role, a space and the topic.
PlainTable topicTable(const Application& application, const session::TopicsSnapshot& topics);
/// "changelog", "repartition" or "foreign-key join", translated.
QString roleText(InternalTopic::Role role);
/// Says what cannot be seen of applications.
QString limitsNote();

} // namespace models::applications
