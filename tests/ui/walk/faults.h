#pragma once
// What a person would call broken in a window: text that is cut, controls that lie over one another or stick out, controls without a name
// or a role, and focus that cannot be seen. Pure questions to widgets that are shown.

#include <QStringList>
#include <QWidget>

namespace tests {

/// Sentences, each beginning with the class and the text of the widget. `data` are names of the cluster's that may be cut for want of room.
QStringList layoutFaults(QWidget* root, const QStringList& data);
QStringList nameFaults(QWidget* root);
/// Gives the focus to every control under `root` that Tab reaches. Its ring must appear with a key, and not before.
QStringList focusFaults(QWidget* root);

} // namespace tests
