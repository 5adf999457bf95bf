#pragma once
// For pages that the walk cannot fill, because their data come from a real cluster or another service.

#include "models/base/language.h"

#include <QWidget>

namespace tests {

/// Widgets that are made while it exists have our theme and speak German, which has the longest texts.
class InGerman {
public:
    InGerman();
    ~InGerman();

private:
    QLocale m_before;
    models::language::Translation m_translation;
};

/// The number of visible tables under `root` that have rows.
int filledTables(const QWidget* root);
/// Gives the page the room that it has in a window of 1024 by 640. Returns its layout and name faults, one in each
/// line.
QString faultsInASmallWindow(QWidget* page);

} // namespace tests
