// `samsa topic activity`.
#include "models/activity/period_options.h"

namespace models::activity {

void declareTopicActivityQuery(operations::Registry&) {}

} // namespace models::activity
