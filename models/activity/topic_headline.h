#pragma once
// Inside models/activity: the sentences about a topic's steps.

#include "models/activity/topic_activity.h"

namespace models::activity {

/// Sets the silence, the headline and the detail from the other fields.
void addHeadline(TopicActivity& activity, const past::TopicLog& log);

} // namespace models::activity
