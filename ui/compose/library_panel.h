#pragma once
// The cards of a cluster's templates and of its history of sent drafts.

#include "models/compose/library.h"
#include "ui/compose/open_draft.h"

#include <QWidget>

class QBoxLayout;

namespace ui::shell {
class PageContext;
}
namespace ui::widgets {
class Card;
}

namespace ui::compose {

class Composer;
class EntryList;

class LibraryPanel : public QWidget {
    Q_OBJECT
public:
    /// `database` may be null, in which case the cards say that nothing can be saved.
    LibraryPanel(Composer* composer, shell::PageContext& context, std::shared_ptr<models::store::Database> database,
                 QString clusterKey, QAction* newDraft, QWidget* parent);

    void reload();
    [[nodiscard]] bool isLoaded() const { return m_loaded; }
    void setSideBySide(bool on);
    /// These return nothing if there is no such entry, or if its draft was too large to keep.
    [[nodiscard]] std::optional<OpenDraft> templateDraft(qint64 id) const;
    [[nodiscard]] std::optional<OpenDraft> historyDraft(qint64 id) const;

    /// Saves the current draft. It asks for a name if the draft has no template yet, or if `asNew` is set.
    void save(bool asNew);
    void rename(qint64 id);
    void remove(qint64 id);
    void clearHistory();

signals:
    void loaded();
    void templateChosen(qint64 id);
    void historyChosen(qint64 id);

private:
    using Write = std::function<models::Result<void>(models::store::Database&)>;
    [[nodiscard]] const models::compose::SavedTemplate* findTemplate(qint64 id) const;
    void showTemplates();
    void showHistory();
    void addTemplateMenu();
    void askForName(const QString& title, const QString& name, qint64 ownId,
                    const std::function<void(const QString&)>& accept);
    void confirm(const QString& question, const QString& action, const std::function<void()>& confirmed);
    void saveAs(const QString& name);
    void write(const Write& work, const std::function<void()>& done = {});

    Composer* m_composer;
    shell::PageContext& m_context;
    std::shared_ptr<models::store::Database> m_database;
    QString m_clusterKey;
    QBoxLayout* m_layout;
    widgets::Card* m_templateCard;
    EntryList* m_templateList;
    EntryList* m_historyList;
    QList<models::compose::SavedTemplate> m_templates;
    QHash<qint64, Draft> m_templateDrafts;
    QList<models::compose::HistoryEntry> m_history;
    quint64 m_loadNumber = 0;
    bool m_loaded = false;
};

} // namespace ui::compose
