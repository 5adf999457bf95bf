// The period of one group's view, and the reading of that group's past.
#include "models/activity/past_request.h"
#include "models/session/cluster_session.h"
#include "ui/charts/period_choice.h"
#include "ui/charts/time_axis.h"
#include "ui/groups/diagnosis_card.h"
#include "ui/groups/group_view.h"
#include "ui/groups/happened_list.h"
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
    if (m_isPeriodChosen && !place.name.isEmpty() && (place.kind == u"groups" || place.kind == u"partitions"))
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

void GroupView::showPast(const models::session::Group& group) {
    // The headline is about the present, whichever period the charts show.
    const auto events = m_past->events(group.id, 0, std::numeric_limits<qint64>::max());
    m_diagnosisCard->showDiagnosis(m_diagnosis, models::activity::headlineOf(m_diagnosis, events).text);
    const auto hasCommit = [](const auto& partition) { return partition.committed >= 0; };
    const bool hasNoOffsets = group.type.compare(u"share", Qt::CaseInsensitive) != 0 && !group.error &&
                              !group.pending && group.lagCertainty.isExact() &&
                              std::ranges::none_of(group.partitions, hasCommit);
    m_timelineCard->showGroup(m_diagnosis, *m_session->timeline(), !hasNoOffsets);
    showEvents();
}

void GroupView::showEvents() {
    using Knowledge = HappenedList::Knowledge;
    if (group() == nullptr)
        return;
    const auto events = m_past->events(m_place.name, m_axis->fromMs(), m_axis->toMs());
    m_timelineCard->showEvents(events);
    const Knowledge knowledge = m_timelineCard->knowsWholePeriod()               ? Knowledge::Whole
                                : m_past->state() == PastRequest::State::Reading ? Knowledge::Reading
                                                                                 : Knowledge::Partial;
    m_happened->showEvents(events, knowledge, m_axis->nowMs());
}

} // namespace ui::groups
