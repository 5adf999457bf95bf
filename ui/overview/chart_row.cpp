#include "ui/overview/chart_row.h"

#include "models/activity/past_request.h"
#include "models/base/names.h"
#include "models/problems/problem_log.h"
#include "models/session/cluster_session.h"
#include "ui/charts/past_status.h"
#include "ui/overview/chart_card.h"
#include "ui/overview/chart_lines.h"
#include "ui/overview/sentences.h"

#include <QMenu>

namespace ui::overview {

using namespace Qt::StringLiterals;
using charts::Unit;
using models::activity::PastRequest;
using models::series::Quantity;
using models::series::Scope;

ChartRow::ChartRow(shell::PageContext& context, models::session::ClusterSession* session, charts::TimeAxis* axis,
                   shell::Page* page)
    : QWidget(page)
    , m_session(session)
    , m_axis(axis)
    , m_past(new PastRequest(session, this))
    , m_layout(new QBoxLayout(QBoxLayout::TopToBottom, this))
    , m_traffic(new ChartCard(session->metrics(), axis, this))
    , m_groups(new ChartCard(session->metrics(), axis, this)) {
    // Topics are read first and groups last, so it is the groups' chart that stays incomplete.
    m_groups->head()->insertWidget(m_groups->head()->count() - 1, new charts::PastStatus(m_past, this));
    m_layout->setContentsMargins({});
    m_layout->setSpacing(theme::kCardGap);
    for (auto* card : {m_traffic, m_groups}) {
        m_layout->addWidget(card, 1);
        connect(card, &ChartCard::rankingChanged, this, &ChartRow::refresh);
    }
    connect(m_past, &PastRequest::changed, this, [this] {
        for (auto* card : {m_traffic, m_groups})
            card->setReadingPast(m_past->state() == PastRequest::State::Reading);
    });
    addChoices(context, page);
    retitle();
}

void ChartRow::addChoices(shell::PageContext& context, shell::Page* page) {
    // A choice gives one member one value.
    const auto add = [&](ChartCard* card, const QString& id, const QString& text, auto* member, auto value) {
        auto* action = context.actions().add({.id = u"overview.chart."_s + id,
                                              .text = text,
                                              .context = u"overview"_s,
                                              .explanation = tr("Choose what the overview chart shows"),
                                              .run =
                                                  [this, member, value] {
                                                      *member = value;
                                                      retitle();
                                                      refresh();
                                                      emit chosen();
                                                  }},
                                             page);
        action->setCheckable(true);
        card->choices()->addAction(action);
        m_choices.append({action, [member, value] { return *member == value; }});
    };
    add(m_traffic, u"topic"_s, tr("Chart by topic"), &m_by, By::Topic);
    add(m_traffic, u"broker"_s, tr("Chart by broker"), &m_by, By::Broker);
    add(m_traffic, u"cluster"_s, tr("Chart the whole cluster"), &m_by, By::Cluster);
    m_traffic->choices()->addSeparator();
    add(m_traffic, u"messages"_s, tr("Chart messages"), &m_bytes, false);
    add(m_traffic, u"bytes"_s, tr("Chart bytes"), &m_bytes, true);
    add(m_groups, u"timeBehind"_s, tr("Chart time behind"), &m_showsLagInMessages, false);
    add(m_groups, u"lag"_s, tr("Chart lag in messages"), &m_showsLagInMessages, true);
}

void ChartRow::retitle() {
    const QStringList splits{tr("by topic"), tr("by broker"), tr("whole cluster")};
    const QString& split = splits.at(static_cast<int>(m_by));
    if (m_bytes)
        m_traffic->setTitles(tr("Bytes per second"), Unit::BytesPerSecond, split);
    else
        m_traffic->setTitles(tr("Messages per second"), Unit::MessagesPerSecond, split);
    if (m_showsLagInMessages)
        m_groups->setTitles(tr("Lag in messages"), Unit::Messages, tr("by group"));
    else
        m_groups->setTitles(tr("Time behind"), Unit::Duration, tr("by group"));
    for (const auto& [action, isTaken] : std::as_const(m_choices))
        action->setChecked(isTaken());
}

void ChartRow::resizeEvent(QResizeEvent* event) {
    constexpr int kSideBySideWidthMin = 880;
    const bool isNarrow = width() < theme::scaled(this, kSideBySideWidthMin);
    m_layout->setDirection(isNarrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    QWidget::resizeEvent(event);
}

void ChartRow::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_past->pause();
}

QRect ChartRow::lagPlotRect() const {
    return m_groups->chart()->plotRect().translated(m_groups->chart()->mapTo(this, QPoint()));
}

void ChartRow::choose(By by, bool bytes) {
    m_by = by;
    m_bytes = bytes;
    retitle();
    refresh();
}

void ChartRow::chooseLag(bool inMessages) {
    m_showsLagInMessages = inMessages;
    retitle();
    refresh();
}

void ChartRow::refreshIfOutdated() {
    if (m_axis->isLive() && m_chosenAtRevision == m_session->metrics()->revision() && !m_choiceValidity.hasExpired())
        wantPast();
    else
        refresh();
}

void ChartRow::refresh() {
    constexpr qint64 kValidMs = 5000;
    m_chosenAtRevision = m_session->metrics()->revision();
    m_choiceValidity.setRemainingTime(kValidMs);
    refreshTraffic();
    refreshGroups();
    wantPast();
}

void ChartRow::wantPast() {
    // A topic that is not drawn may have had a burst, and a group a backlog, which then earns it a line.
    QStringList topics = m_traffic->drawn(Quantity::MessagesPerSecond, Scope::Topic) + m_likelyTopics;
    topics.removeDuplicates();
    QStringList groups = m_groups->drawn(m_showsLagInMessages ? Quantity::Lag : Quantity::TimeBehind, Scope::Group) +
                         m_formerlyTroubledGroups;
    groups.removeDuplicates();
    if (isVisible() && !window()->isMinimized() && !(topics.isEmpty() && groups.isEmpty()))
        m_past->wantLines(topics, groups, wantedFromMs(), m_axis->toMs());
    else
        m_past->pause();
}

qint64 ChartRow::wantedFromMs() const {
    const bool isShortened = m_axis->showsDefaultSpan() && m_axis->dataStartMs() > 0;
    return isShortened ? std::min(m_axis->fromMs(), m_axis->toMs() - kUsualSpanMs) : m_axis->fromMs();
}

bool ChartRow::isReadingPast() const {
    return m_past->state() == PastRequest::State::Reading;
}

bool ChartRow::reachesBack() const {
    const qint64 sinceMs = m_session->metrics()->liveSinceMs();
    return sinceMs > 0 && wantedFromMs() < sinceMs;
}

void ChartRow::refreshTraffic() {
    const auto brokers = m_session->brokers();
    const auto topics = m_session->topics();
    ChartCard::Entities entities{m_bytes ? Quantity::BytesPerSecond : Quantity::MessagesPerSecond, Scope::Cluster};
    if (m_by == By::Topic) {
        entities.scope = Scope::Topic;
        entities.troubled = troubledSubjects(m_session->problems()->open(), m_axis->nowMs(), [](const auto& problem) {
            return problem.kind == models::problems::Problem::Kind::Silent;
        });
        if (topics)
            for (const auto& topic : topics->topics)
                if (!models::isInternalTopic(topic.name))
                    entities.current.append(topic.name);
        if (topics && !m_bytes && reachesBack())
            entities.likely = likelyTopics(*topics.data);
    } else if (m_by == By::Broker) {
        entities.scope = Scope::Broker;
        entities.troubled = troubledSubjects(m_session->problems()->open(), m_axis->nowMs(), [](const auto& problem) {
            return problem.kind == models::problems::Problem::Kind::BrokerDown;
        });
        if (brokers)
            for (const auto& broker : brokers->brokers)
                entities.current.append(QString::number(broker.id));
    }
    m_likelyTopics = entities.likely;
    m_traffic->showEntities(entities);
    m_traffic->chart()->setEmptyText(m_axis->isLive() ? emptyTrafficText(brokers.data.get(), topics.data.get(), m_bytes)
                                                      : tr("No traffic was recorded in this period."));
}

void ChartRow::refreshGroups() {
    const auto groups = m_session->groups();
    const auto open = m_session->problems()->open();
    ChartCard::Entities entities{m_showsLagInMessages ? Quantity::Lag : Quantity::TimeBehind, Scope::Group};
    entities.troubled = troubledSubjects(open, m_axis->nowMs(), &models::problems::Problem::isOfGroup);
    const auto ended = reachesBack() ? m_session->problems()->ended(m_axis->fromMs(), m_axis->toMs())
                                     : QList<models::problems::Problem>();
    m_formerlyTroubledGroups = formerlyTroubledGroups(ended);
    if (groups) {
        for (const auto& group : groups->groups)
            if (!group.readsNothing())
                entities.current.append(group.id);
        if (reachesBack())
            entities.likely = likelyGroups(*groups.data, ended);
        entities.leftOut = groupsLeftOut(*groups.data, *m_session->timeline(), open, m_axis->fromMs(), m_axis->nowMs());
    }
    m_groups->showEntities(entities);

    const auto topics = m_session->topics();
    QString emptyText = emptyLagText(groups.data.get(), m_session->hasLimitedAccess());
    if (!m_axis->isLive())
        emptyText = tr("No data for this period.");
    else if (topics && topics->health.kind == models::Certainty::Kind::Stale)
        emptyText = tr("Lag is unknown while there is no connection.");
    m_groups->chart()->setEmptyText(emptyText);
}

} // namespace ui::overview
