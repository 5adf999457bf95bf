#pragma once
// A group over time: its lag, the messages written against those read, and its events, on one time axis.

#include "models/report/chart.h"
#include "ui/groups/event_lanes.h"
#include "ui/widgets/card.h"

namespace models::activity {
class PastRequest;
}
namespace models::series {
class MetricsStore;
}

namespace ui::groups {

class TimelineCard : public widgets::Card {
    Q_OBJECT
public:
    /// The card shows the state of `past`, but does not ask it for anything. `measured` and `axis` must outlive it.
    TimelineCard(const models::series::MetricsStore* measured, charts::TimeAxis* axis,
                 models::activity::PastRequest* past, QWidget* parent = nullptr);
    /// Charts the diagnosis's group. If its trouble lies in one topic, the messages written and read are that topic's.
    void showGroup(const models::diagnosis::Diagnosis& diagnosis, const models::timeline::Timeline& timeline);
    /// Oldest first.
    void showEvents(const GroupEvents& events);
    /// Whether commits are known for all of the period, apart from the newest ones.
    [[nodiscard]] bool knowsWholePeriod() const;
    /// Where the line of the lag begins, or 0 if that is not known yet.
    [[nodiscard]] qint64 knownSinceMs() const;
    [[nodiscard]] QList<models::report::Chart> chartsForReport() const;

signals:
    void drawn(); ///< The charts show something else now.

private:
    void addChart(charts::TimeChart* chart, const QString& title, widgets::PlainLabel* unit, QWidget* aside);

    const charts::TimeAxis* m_axis;
    charts::TimeChart* m_lag;
    charts::TimeChart* m_rates;
    widgets::PlainLabel* m_ratesUnit;
    QWidget* m_lineAboveLanes;
    EventLanes* m_lanes;
};

} // namespace ui::groups
