#pragma once
// Lets a page name and confirm the exports of all its tables.

#include <QString>
#include <functional>

class QWidget;

namespace ui::widgets {

struct ExportOrigin {
    QString name;   ///< The suggested file name begins with it.
    QString caveat; ///< A sentence that says what the rows lack. It is empty if they are complete.
    std::function<void(const QString& text, bool isComplete)> confirm;
};

/// A table inside `page` calls `origin` when its export begins.
void describeExports(QWidget* page, const std::function<ExportOrigin()>& origin);

} // namespace ui::widgets
