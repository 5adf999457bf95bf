#pragma once
// Searches that the user named, for one cluster. Each is a topic and a Location's view, kept with the window's
// state.

#include "ui/shell/page.h"

#include <QCoreApplication>

class QMenu;

namespace ui::query {

/// A view of the state: cheap to copy.
class SavedSearches {
    Q_DECLARE_TR_FUNCTIONS(SavedSearches)
public:
    SavedSearches(shell::PageContext& context, shell::Location page)
        : m_context(&context)
        , m_page(std::move(page)) {}

    /// Asks for a name.
    void save(const shell::Location& search, const QString& suggestion, QWidget* near) const;
    /// The name under which exactly this search is saved, or an empty string.
    [[nodiscard]] QString nameOf(const shell::Location& search) const;
    /// An entry that runs each of them, and a submenu that deletes them.
    void fill(QMenu* menu, const std::function<void(const shell::Location&)>& run) const;

private:
    [[nodiscard]] QVariantMap all() const;
    void set(const QString& name, const QVariantMap& search) const; ///< an empty one deletes it
    shell::PageContext* m_context;
    shell::Location m_page;
};

} // namespace ui::query
