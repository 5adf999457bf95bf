#pragma once
// "All events": the list of the cluster's events, with chips that filter it. After an outage, it also shows who led
// when.

#include "models/session/event_log.h"
#include "models/timeline/cluster_change.h"
#include "ui/overview/leadership_history.h"
#include "ui/widgets/card.h"

#include <QSet>

namespace models::session {
class ClusterSession;
}
namespace ui::charts {
class TimeAxis;
}
namespace ui::widgets {
class StateStack;
class TableView;
} // namespace ui::widgets

namespace ui::overview {

class LeadershipStrip;

class EventsCard : public widgets::Card {
    Q_OBJECT
public:
    EventsCard(models::session::ClusterSession* session, const LeadershipHistory* history, charts::TimeAxis* axis,
               QWidget* parent);
    /// Call it after the history has grown or the period has moved.
    void refresh();
    /// Chosen chips, as the Location keeps them: "brokers,quorum"; empty = everything.
    [[nodiscard]] QString filter() const;
    void setFilter(const QString& filter);

signals:
    void filterChanged();
    void topicWanted(const QString& topic); ///< an event of a topic was opened

private:
    void applyFilter();
    void retitle();
    void showChanges();
    const models::session::ClusterSession* m_session;
    std::shared_ptr<const QList<models::timeline::ClusterChange>> m_changes; ///< Those that the table has.
    const LeadershipHistory* m_history;
    charts::TimeAxis* m_axis;
    LeadershipStrip* m_strip;
    widgets::TableView* m_table;
    models::session::EventTableModel* m_model;
    QList<std::pair<QString, QAction*>> m_chips; ///< id, action
    QSet<int> m_areas;
};

} // namespace ui::overview
