#pragma once
// A cluster's templates and its history of sent drafts, with the menu and the dialogs that change them.

#include "models/compose/library.h"
#include "ui/compose/open_draft.h"

#include <QHash>
#include <QObject>

class QAction;
class QMenu;

namespace ui::shell {
class PageContext;
}

namespace ui::compose {

class Composer;

class Library : public QObject {
    Q_OBJECT
public:
    /// `database` may be null. Nothing is saved then.
    Library(Composer* composer, shell::PageContext& context, std::shared_ptr<models::store::Database> database,
            QString clusterKey, QWidget* page);

    void reload();
    [[nodiscard]] bool isLoaded() const { return m_loaded; }
    [[nodiscard]] bool hasDatabase() const { return m_database != nullptr; }
    /// The newest first.
    [[nodiscard]] const QList<models::compose::HistoryEntry>& history() const { return m_history; }
    /// The value of an entry of the history in one line.
    [[nodiscard]] QString summaryOf(qint64 id) const { return m_summaries.value(id); }
    /// These return nothing if there is no such entry, or if its draft was too large to keep.
    [[nodiscard]] std::optional<OpenDraft> templateDraft(qint64 id) const;
    [[nodiscard]] std::optional<OpenDraft> historyDraft(qint64 id) const;

    /// Lists the templates, then `saveActions`, and then the ways to rename and delete one.
    void fillMenu(QMenu* menu, const QList<QAction*>& saveActions);
    /// Saves the current draft. It asks for a name if the draft has no template yet, or if `asNew` is set.
    void save(bool asNew);
    void rename(qint64 id);
    void remove(qint64 id);
    void clearHistory();

signals:
    void loaded();
    void templateChosen(qint64 id);

private:
    using Write = std::function<models::Result<void>(models::store::Database&)>;
    [[nodiscard]] const models::compose::SavedTemplate* findTemplate(qint64 id) const;
    [[nodiscard]] bool isEdited(const models::compose::SavedTemplate& saved) const;
    void askForName(const QString& title, const QString& name, qint64 ownId,
                    const std::function<void(const QString&)>& accept);
    void confirm(const QString& question, const QString& action, const std::function<void()>& confirmed);
    void saveAs(const QString& name);
    void write(const Write& work, const std::function<void()>& done = {});

    Composer* m_composer;
    shell::PageContext& m_context;
    std::shared_ptr<models::store::Database> m_database;
    QString m_clusterKey;
    QWidget* m_page;
    QList<models::compose::SavedTemplate> m_templates;
    QList<models::compose::HistoryEntry> m_history;
    QHash<qint64, QString> m_summaries;
    quint64 m_loadNumber = 0;
    bool m_loaded = false;
};

} // namespace ui::compose
