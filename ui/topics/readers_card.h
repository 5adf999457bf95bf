#pragma once
// The groups that read a topic, each with its state and its lag in that topic alone. Those with a problem come first.

#include "ui/charts/chart_points.h"
#include "ui/widgets/card.h"

namespace models::series {
class PastView;
}
namespace models::session {
class ClusterSession;
}
namespace ui::widgets {
class TableView;
}

namespace ui::topics {

class ReadersModel;

class ReadersCard : public widgets::Card {
    Q_OBJECT
public:
    ReadersCard(models::session::ClusterSession* session, QWidget* parent);

    /// Shows what the session knows now. The lines of time behind cover `time`.
    void showReaders(const QString& topic, const charts::Stretch& time);
    /// At most five, whose past is worth reading from the cluster.
    [[nodiscard]] QStringList firstGroups() const;
    [[nodiscard]] widgets::TableView* table() const { return m_table; }

signals:
    void groupChosen(const QString& group);

private:
    void refresh();
    void explainEmptyList();
    [[nodiscard]] QList<int> timeBehindOf(const QString& group) const;

    models::session::ClusterSession* m_session;
    models::series::PastView* m_past;
    ReadersModel* m_model;
    widgets::TableView* m_table;
    QString m_topic;
    charts::Stretch m_time;
};

} // namespace ui::topics
