#pragma once
// The rules of every page that take a click to check. Each function returns a sentence for each breach.

#include "tests/ui/walk/stage.h"

namespace tests {

/// Where Enter on a row leads to another page, one click does too, or it shows the row in an inspector. A click with
/// Ctrl only selects. `show` opens the page, and is called again whenever a row has led away from it.
QStringList rowFaults(Stage& stage, const std::function<void()>& show);
/// All sub-tabs of `topic` have the same buttons, and More ends with the same commands.
QStringList topicCommandFaults(Stage& stage, const ui::shell::PageRegistry& pages, const QString& topic);

} // namespace tests
