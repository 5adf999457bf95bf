// The period of one group's view, the reading of that group's past, and the report on both.
#include "models/activity/incident_period.h"
#include "models/activity/incident_report.h"
#include "models/activity/past_request.h"
#include "models/report/report.h"
#include "models/session/cluster_session.h"
#include "ui/changes/save_text.h"
#include "ui/charts/period_choice.h"
#include "ui/charts/time_axis.h"
#include "ui/groups/group_view.h"
#include "ui/groups/happened_list.h"
#include "ui/groups/headline_card.h"
#include "ui/groups/timeline_card.h"

#include <QDateTime>

namespace ui::groups {

using namespace Qt::StringLiterals;
using models::activity::PastRequest;

void GroupView::followPast() {
    m_period->setPeriod(u"6h"_s);
    connect(m_period, &charts::PeriodChoice::chosen, this, [this] {
        m_isPeriodChosen = true;
        emit periodChosen();
    });
    m_context.onTick(this, [this] { m_axis->tick(QDateTime::currentMSecsSinceEpoch()); });
    connect(m_axis, &charts::TimeAxis::moved, this, &GroupView::wantPast);
    connect(m_timelineCard, &TimelineCard::drawn, this, &GroupView::showEvents, Qt::QueuedConnection);
    const auto showResult = [this] {
        if (isVisible())
            emit pastChanged();
    };
    connect(m_past, &PastRequest::changed, this, showResult, Qt::QueuedConnection);
}

shell::Location GroupView::withPeriod(shell::Location place) const {
    if (m_isPeriodChosen)
        place.view[u"period"_s] = m_period->period();
    return place;
}

void GroupView::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    m_axis->tick(QDateTime::currentMSecsSinceEpoch());
}

void GroupView::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_past->pause();
}

void GroupView::wantPast() {
    if (group() != nullptr && isVisible() && !window()->isMinimized())
        m_past->wantGroup(m_place.name, m_axis->fromMs(), m_axis->toMs());
    else
        m_past->pause();
}

void GroupView::fitPeriod(const models::session::Group& group) {
    if (m_isPeriodChosen || !m_axis->showsDefaultSpan())
        return;
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    const auto events = m_past->events(group.id, nowMs - models::activity::kUsualPeriodMs, nowMs + 1);
    if (m_past->state() == PastRequest::State::Done) {
        // A shorter period has finer steps, so it can move the beginning once more.
        const qint64 knownMs = m_timelineCard->knownSinceMs();
        if (knownMs > std::max(m_axis->fromMs(), m_knownSinceMs) + m_axis->spanMs() / 50)
            m_knownSinceMs = knownMs;
    }
    const qint64 startMs =
        models::activity::periodStartMs(events, {group.unreadAtLeast ? 0 : group.unreadSinceMs, m_knownSinceMs}, nowMs);
    // The start of an incident becomes more exact as the past is read, which must not keep moving the charts.
    const bool hasMoved = std::abs(startMs - m_periodStartMs) > (nowMs - startMs) / 3;
    if (startMs == 0 || !(hasMoved || startMs == m_knownSinceMs))
        return;
    m_periodStartMs = startMs;
    m_period->setPeriod(charts::PeriodChoice::since(startMs));
}

void GroupView::showPast(const models::session::Group& group) {
    wantPast();
    m_timelineCard->showGroup(m_diagnosis, *m_session->timeline());
    fitPeriod(group);
    showEvents();
}

void GroupView::showEvents() {
    if (group() == nullptr)
        return;
    const auto events = m_past->events(m_place.name, m_axis->fromMs(), m_axis->toMs());
    m_timelineCard->showEvents(events);
    m_happened->showEvents(events, m_axis->nowMs());
    arrange();
}

void GroupView::saveReport() {
    const models::activity::Incident incident{.diagnosis = m_diagnosis,
                                              .headline = m_headlineCard->headline(),
                                              .fromMs = m_axis->fromMs(),
                                              .toMs = m_axis->toMs(),
                                              .charts = m_timelineCard->chartsForReport(),
                                              .events = m_past->events(m_place.name, m_axis->fromMs(), m_axis->toMs()),
                                              .knowsAllEvents = m_timelineCard->knowsWholePeriod()};
    changes::saveReport(m_context, this, models::report::fileNameOf({m_session->name(), m_place.name}, incident.toMs),
                        reportOf(incident, m_session->name()));
}

} // namespace ui::groups
