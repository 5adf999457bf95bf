#pragma once
// SQL over the cluster's topics: an editor above its result.

#include "models/sql/table_query.h"
#include "ui/shell/page.h"

class QTimer;

namespace models::changes {
class ChangeService;
}
namespace models::masking {
class ClusterMasks;
}
namespace models::replay {
class SelectionStore;
}
namespace models::session {
class ClusterSession;
}

namespace ui::sql {

class QueryCard;
class RowsCard;

class SqlPage : public shell::Page {
    Q_OBJECT
public:
    /// `masks` is null if the cluster can have no masking rules.
    SqlPage(shell::PageContext& context, const models::session::ClusterSession* session,
            models::changes::ChangeService* changes, models::masking::ClusterMasks* masks,
            models::replay::SelectionStore* selections, QWidget* parent);
    ~SqlPage() override;

    /// The view has "sql", and "parameters" as NAME=VALUE lines.
    void open(const shell::Location& place) override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] models::Certainty certainty() const override { return m_certainty; }
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] QWidget* firstFocus() override;
    [[nodiscard]] QString workInProgress() const override { return m_running ? tr("running") : QString(); }

private:
    void addCommands();
    void updateActions();
    [[nodiscard]] QStringList topics() const;
    [[nodiscard]] std::shared_ptr<models::sql::TableQuery> makeQuery(const QString& sql) const;
    void sampleColumns();
    void run();
    void showResult(const models::sql::TableResult& result, int firstCharacter, bool isAsWritten);
    void dropResult();
    void replayRows(bool selectedOnly);
    void showExamples();
    void showHistory();
    void showSaved();
    void remember(const QString& sql);

    const models::session::ClusterSession* m_session;
    models::changes::ChangeService* m_changes;
    models::masking::ClusterMasks* m_masks;
    models::replay::SelectionStore* m_selections;
    QueryCard* m_query = nullptr;
    RowsCard* m_rows = nullptr;
    QTimer* m_pause;
    QHash<QString, shell::Action*> m_actions; ///< By their IDs without "sql.".
    shell::Location m_place;
    QStringList m_history;
    QHash<QString, QStringList> m_columns; ///< By topic. They are empty until their sample has been read.
    std::shared_ptr<models::sql::TableQuery> m_running;
    models::Certainty m_certainty;
    QString m_took;
};

} // namespace ui::sql
