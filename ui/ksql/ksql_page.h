#pragma once
// An editor for ksqlDB statements, beside the server's lists. Statements that change something go through their plan;
// the others run at once. The page works while Kafka cannot be reached.

#include "models/changes/poller.h"
#include "models/ksql/catalog.h"
#include "models/ksql/live_query.h"
#include "ui/changes/change_flow.h"

class QComboBox;

namespace models::masking {
class ClusterMasks;
}
namespace models::session {
class ClusterSession;
}
namespace ui::widgets {
class CodeEditor;
class StateStack;
} // namespace ui::widgets

namespace ui::ksql {

class CatalogCard;
class ResultsCard;

class KsqlPage : public shell::Page {
    Q_OBJECT
public:
    /// `masks` is null if the cluster can have no masking rules.
    KsqlPage(shell::PageContext& context, models::changes::ChangeService* changes, models::masking::ClusterMasks* masks,
             QWidget* parent, const models::session::ClusterSession* session = nullptr);

    /// The Location's name is a stream, table or query to select.
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::Location location() const override { return m_place; }
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] models::Certainty certainty() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] QWidget* firstFocus() override;
    [[nodiscard]] QString workInProgress() const override;

    /// Shows new rows, and reloads the lists when that is due.
    void tick();

protected:
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeContent();
    void addActions();
    void updateActions();
    void reloadLists();
    void saveDraft();
    void appendToEditor(const QString& statement);
    void run(const QString& text);
    void runReads(const models::ksql::Script& script);
    void askForOriginals(const models::ksql::Statement& select);
    void startSelect(const models::ksql::Statement& select);
    void stop();
    [[nodiscard]] bool isRunning() const { return m_query || m_reading; }

    const models::session::ClusterSession* m_session; ///< It may be null.
    models::changes::ChangeService* m_changes;
    models::masking::ClusterMasks* m_masks;
    changes::ChangeFlow* m_flow;
    models::changes::Poller* m_poller;
    shell::Location m_place;

    CatalogCard* m_catalog = nullptr;
    widgets::CodeEditor* m_editor = nullptr;
    QComboBox* m_start = nullptr;
    ResultsCard* m_results = nullptr;
    widgets::StateStack* m_stack = nullptr;
    QHash<QString, shell::Action*> m_actions; ///< By their IDs without "ksql.".

    std::optional<QString> m_server; ///< The address that the lists came from.
    QDeadlineTimer m_listsDue;
    qint64 m_listsMs = 0;
    bool m_showsRows = false;
    bool m_isEdited = false;            ///< The editor has text that has not run.
    std::unique_ptr<QObject> m_reading; ///< Receives the answer that the page is waiting for.
    std::unique_ptr<models::ksql::LiveQuery> m_query;
    QPointer<QAction> m_reveal;
};

} // namespace ui::ksql
