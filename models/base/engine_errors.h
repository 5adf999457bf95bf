#pragma once
// Translates the errors of the engine's libraries, which know no Qt and word them in English.

#include "models/base/sentence_pattern.h"

#include <span>
#include <string>

namespace models {

/// A sentence of the engine. Its translation is in the context of Reason.
struct MessageTemplate {
    const char* source = nullptr;
    const char* nested = ""; ///< The arguments that are messages themselves, such as "23". The others are kept.
};

/// The errors of embedded-broker/base and embedded-broker/protocol.
std::span<const MessageTemplate> libraryMessageTemplates();

SentenceTable messageTableOf(std::initializer_list<std::span<const MessageTemplate>> groups);

/// Returns one of those errors in the language of tr(). An unknown message stays English.
QString translatedLibraryMessage(const std::string& english);

} // namespace models
