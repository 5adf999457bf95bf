#pragma once
// The dialogs that save the form of a copy under a name, and open it again.

#include "models/compose/library.h"

#include <functional>

class QWidget;

namespace ui::replay {

struct TemplateShelf {
    std::shared_ptr<models::store::Database> database;
    QString cluster;
};

/// `saved` gets the name.
void askToSaveTemplate(const TemplateShelf& shelf, const models::compose::SavedTemplate& draft, QWidget* near,
                       const std::function<void(const QString&)>& saved);
/// Lists the templates, to open or delete one.
void chooseTemplate(const TemplateShelf& shelf, QWidget* near, const std::function<void(const QJsonObject&)>& opened);

} // namespace ui::replay
