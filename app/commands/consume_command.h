#pragma once
// `samsa consume`: a search with the manners of kcat, rpk and Kafka's console consumer.

#include "app/commands/syntax.h"

namespace app::commands {

Syntax consumeSyntax();
models::Result<int> runConsume(const Parsed& parsed);

} // namespace app::commands
