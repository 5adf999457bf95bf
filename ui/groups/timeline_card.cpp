#include "ui/groups/timeline_card.h"

#include "ui/charts/past_key.h"
#include "ui/charts/past_status.h"
#include "ui/charts/time_chart.h"
#include "ui/widgets/label.h"

namespace ui::groups {

using charts::TimeChart;
using models::activity::PastRequest;

namespace {

constexpr int kLagPlotHeight = 128, kRatesPlotHeight = 144;
constexpr int kReadColor = 1, kWrittenColor = 2, kLagColor = 3;

} // namespace

TimelineCard::TimelineCard(const models::series::MetricsStore* measured, charts::TimeAxis* axis, PastRequest* past,
                           QWidget* parent)
    : Card(parent)
    , m_axis(axis)
    , m_lag(new TimeChart(tr("Lag"), charts::Unit::Messages, measured, axis, this))
    , m_rates(new TimeChart(tr("Written and read"), charts::Unit::MessagesPerSecond, measured, axis, this))
    , m_lanes(new EventLanes(m_rates, axis, this)) {
    setAccessibleName(tr("Timeline"));
    body()->setContentsMargins(14, 7, 14, 5);
    body()->setSpacing(2);
    m_lag->setStacking(TimeChart::Stacking::Upper);
    m_lag->setFixedHeight(theme::scaled(this, kLagPlotHeight));
    m_rates->setStacking(TimeChart::Stacking::Lower);
    m_rates->setFixedHeight(theme::scaled(this, kRatesPlotHeight));
    addChart(m_lag, tr("Lag"), tr("messages"));
    addChart(m_rates, tr("Written and read"), tr("messages per second"));
    body()->addWidget(widgets::hairline(this));
    body()->addWidget(m_lanes);
    body()->addWidget(widgets::hairline(this));
    body()->addSpacing(4);
    body()->addWidget(new charts::PastKey({m_lag, m_rates}, this));
    body()->addWidget(new charts::PastStatus(past, this));
    connect(past, &PastRequest::changed, this, [this, past] {
        for (auto* chart : {m_lag, m_rates})
            chart->setReadingPast(past->state() == PastRequest::State::Reading);
    });
    connect(m_lag, &TimeChart::drawn, this, &TimelineCard::drawn);
}

void TimelineCard::addChart(TimeChart* chart, const QString& title, const QString& unit) {
    auto* heading = new QHBoxLayout;
    heading->setSpacing(theme::kGap);
    heading->addWidget(new widgets::PlainLabel(title, this, theme::Face::Strong));
    heading->addWidget((new widgets::PlainLabel(unit, this, theme::Face::Small, theme::Ink::Secondary))->shrinkable());
    heading->addStretch(1);
    heading->addWidget(chart->inlineLegend());
    heading->addWidget(chart->menuButton());
    body()->addLayout(heading);
    chart->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    body()->addWidget(chart);
}

void TimelineCard::showGroup(const models::diagnosis::Diagnosis& diagnosis, const models::timeline::Timeline& timeline,
                             bool hasOffsets) {
    using namespace models::series;
    const QString& group = diagnosis.group;
    const QString lag = diagnosis.topic.isEmpty() ? tr("lag") : tr("lag in all topics");
    const QString noOffsets = tr("This group has never committed, or its offsets are gone.");
    for (auto* chart : {m_lag, m_rates})
        chart->setEmptyText(hasOffsets ? tr("No data for this period.") : noOffsets);
    m_lag->setLines(
        {{lag, {Quantity::Lag, Scope::Group, group}, hasOffsets ? tr("Lag unknown") : noOffsets, kLagColor, true}});
    m_rates->setLines({{tr("written"), models::timeline::Timeline::writtenKey(group, diagnosis.topic),
                        tr("Writes unknown"), kWrittenColor},
                       {tr("read"), timeline.readKey(group, diagnosis.topic), tr("Reads unknown"), kReadColor}});
}

void TimelineCard::showEvents(const GroupEvents& events) {
    m_lanes->setEvents(events);
    QList<models::series::Mark> named;
    QList<models::series::Mark> unnamed;
    for (const auto& event : events) {
        if (!event.isChange())
            continue;
        named.append({event.timeMs, {}, event.title});
        unnamed.append({event.timeMs, {}, {}});
    }
    m_lag->setMarks(named);
    m_rates->setMarks(unnamed);
}

bool TimelineCard::knowsWholePeriod() const {
    const auto lag = m_lag->coverage().value(0);
    const auto [fromMs, toMs] = m_lag->drawnTime();
    const qint64 dueMs = std::min(toMs, m_axis->nowMs() - models::series::kMinuteMs);
    const auto own = charts::united(lag.watched + lag.reconstructed);
    return !own.isEmpty() && charts::stretchesOutside(own, {fromMs, dueMs}).isEmpty();
}

} // namespace ui::groups
