#pragma once
// The templates by which engine_messages.h recognizes the engine's errors. Their order does not matter.

#include <QtGlobal>
#include <span>

namespace models::localcluster {

struct MessageTemplate {
    const char* source = nullptr;
    const char* nested = ""; ///< The arguments that are messages themselves, such as "23". The others are kept.
};

std::span<const MessageTemplate> clusterMessageTemplates();
std::span<const MessageTemplate> settingMessageTemplates();

} // namespace models::localcluster
