#pragma once
// The groups that will read the draft's message, with their state and their lag in its topic.

#include "ui/compose/side_card.h"

namespace models::session {
class ClusterSession;
}

namespace ui::compose {

class Composer;
class FittedTable;

class ReadersCard : public SideCard {
    Q_OBJECT
public:
    ReadersCard(Composer* composer, models::session::ClusterSession* session, QWidget* parent);
    void setRowsShown(int rows);

signals:
    void groupChosen(const QString& group);

private:
    void refresh();
    void explainList(qsizetype count);

    models::session::ClusterSession* m_session;
    FittedTable* m_table;
    QString m_topic;
    quint64 m_generation = 0; ///< Of the groups that are shown.
};

} // namespace ui::compose
