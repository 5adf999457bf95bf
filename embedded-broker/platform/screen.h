#pragma once
// What the terminal at standard output can show.

#include <optional>

namespace platform {

/// Returns nothing if there is no terminal, or if it does not say how wide it is.
std::optional<int> screenColumns();
bool screenShowsUnicode();

} // namespace platform
