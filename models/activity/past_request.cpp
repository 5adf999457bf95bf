#include "models/activity/past_request.h"
