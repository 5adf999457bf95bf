#pragma once
// Inside models/activity: the sentences about a topic's steps.

#include "models/activity/topic_activity.h"

namespace models::activity {

/// Sets the silence, the headline, the detail and the doubt from the other fields.
void addHeadline(TopicActivity& activity, const past::TopicLog& log);

} // namespace models::activity
