#pragma once
// Every dialog of the window, and how to open it on the stage.

#include "tests/ui/walk/stage.h"

namespace tests {

struct Over {
    const char* name;
    const char* kind; ///< The page that is shown first.
    bool onTopic;     ///< That page shows the topic with the longest name.
    std::function<void(Stage&)> open;
    bool local = false; ///< That page belongs to the local cluster.
};
const QList<Over>& overs();

/// Triggers an action of the page or of the window.
std::function<void(Stage&)> press(const char* action);
/// The popup, dialog or palette on top, or null.
QWidget* overIn(QWidget& main);

} // namespace tests
