#pragma once
// The two charts: what goes through the cluster, and how far its readers are behind.

#include "models/metrics/metrics_store.h"
#include "ui/charts/time_axis.h"
#include "ui/shell/page.h"

#include <QWidget>

namespace models::session {
class ClusterSession;
struct GroupsSnapshot;
}
namespace ui::charts {
class TimeChart;
struct ChartLine;
}
namespace ui::widgets {
class Button;
class Card;
class PlainLabel;
} // namespace ui::widgets

namespace ui::overview {

class ChartRow : public QWidget {
    Q_OBJECT
public:
    /// Registers what the chart can show as actions of `page`.
    ChartRow(shell::PageContext& context, models::session::ClusterSession* session, charts::TimeAxis* axis, shell::Page* page);

    enum class By { Topic, Broker, Cluster };
    void choose(By by, bool bytes);
    [[nodiscard]] By by() const { return m_by; }
    [[nodiscard]] bool bytes() const { return m_bytes; }
    /// Chooses the lines again. Once a second is enough.
    void refresh();

signals:
    void chosen(); ///< by the user: to be remembered

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void retitle();
    static void placeLegend(widgets::Card* card, QWidget* legend);
    models::session::ClusterSession* m_session;
    charts::TimeChart* m_flow;
    charts::TimeChart* m_lag;
    widgets::Card* m_flowCard;
    widgets::Card* m_lagCard;
    QSet<QString> m_activeGroups; ///< The groups that have been seen reading.
    widgets::PlainLabel* m_uncharted;
    QAction* m_choice;
    QList<shell::Action*> m_choices;
    By m_by = By::Topic;
    bool m_bytes = false;
};

/// Leaves the idle groups out of `ranked`, unless all are idle, because their old backlogs would flatten the other
/// lines. A group that has been seen reading is added to `active`, and keeps its line when its consumers stop.
QStringList withoutIdleGroups(const QStringList& ranked, const models::session::GroupsSnapshot& groups,
                              QSet<QString>& active);

/// Counts the idle groups that have lag and no line. It is empty if there are none.
QString uncharted(const models::session::GroupsSnapshot& groups, const QList<charts::ChartLine>& lines);

/// Puts the shown lines whose readings have recently stopped at the front of `ranked`. The chart then shows a gap for a
/// group whose coordinator has died, instead of dropping it.
QStringList withInterruptedLines(QStringList ranked, const QStringList& shown,
                                 const models::metrics::MetricsStore& store, models::metrics::Quantity quantity,
                                 models::metrics::Scope scope);

/// The five largest, in an order that does not change while they stay large: `shown` before, all `ranked` by value.
QStringList steadyTop(const QStringList& shown, const QStringList& ranked, int countMax = 5);

} // namespace ui::overview
