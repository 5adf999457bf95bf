#pragma once
// The rules that every page follows (ui/README.md). Each function returns a sentence for each breach on screen.

#include <QStringList>

class QWidget;

namespace ui::shell {
class MainWindow;
}

namespace tests {

/// A header has at most two commands and one More, never begins with a deletion, and links the failures that it counts.
QStringList headerFaults(const ui::shell::MainWindow& window);
/// No cell or label is cut while its table or its line has room to spare.
QStringList cutTextFaults(const QWidget* root);

} // namespace tests
