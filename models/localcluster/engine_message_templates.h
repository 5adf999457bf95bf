#pragma once
// The templates by which engine_messages.h recognizes the engine's errors. Their order does not matter.

#include "models/base/engine_errors.h"

namespace models::localcluster {

std::span<const MessageTemplate> clusterMessageTemplates();
std::span<const MessageTemplate> settingMessageTemplates();

} // namespace models::localcluster
