#pragma once
// The plots of a section as small bar charts for a terminal.

#include "models/operations/answer.h"

#include <optional>

namespace app::commands {

struct Screen {
    int columns = 80;
    bool hasUnicode = true;
};

/// Returns nothing if standard output is not a terminal.
std::optional<Screen> outputScreen();

/// One chart for each plot, on one time axis. Steps share a bar where they would not fit. A row whose column "exact" is
/// false is marked as approximate.
QString chartText(const models::operations::Section& section, const Screen& screen);

} // namespace app::commands
