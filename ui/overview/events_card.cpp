#include "ui/overview/events_card.h"

#include "models/base/format.h"
#include "models/inventory/change_words.h"
#include "models/session/cluster_session.h"
#include "ui/charts/chart_points.h"
#include "ui/charts/time_axis.h"
#include "ui/overview/chip.h"
#include "ui/overview/leadership_strip.h"
#include "ui/widgets/button.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/row_links.h"
#include "ui/widgets/table_view.h"

#include <QHeaderView>

namespace ui::overview {

using models::session::EventArea;
using models::session::EventTableModel;

namespace {

constexpr int kEventsHeight = 260;

theme::Tone toneOf(const QModelIndex& index) {
    const int severity = index.data(EventTableModel::SeverityRole).toInt();
    if (severity >= 2)
        return theme::Tone::Bad;
    if (severity < 0)
        return theme::Tone::Good;
    const auto area = static_cast<EventArea>(index.data(EventTableModel::AreaRole).toInt());
    if (severity == 1)
        return area == EventArea::Elections ? theme::Tone::Info : theme::Tone::Warn;
    return area == EventArea::Elections || area == EventArea::Quorum ? theme::Tone::Info : theme::Tone::Neutral;
}

models::session::Event eventOfChange(const models::timeline::ClusterChange& change) {
    using Kind = models::timeline::ClusterChange::Kind;
    models::session::Event event;
    event.id = change.id;
    event.wallMs = change.toMs;
    event.kind = models::session::EventKind::ClusterChanged;
    event.title = models::inventory::captionOf(change);
    event.detail = models::inventory::sentenceOf(change);
    if (change.items.size() == 1 && change.kind <= Kind::TopicSetting && change.kind != Kind::TopicDeleted)
        event.topic = change.items.first().subject;
    return event;
}

} // namespace

EventsCard::EventsCard(models::session::ClusterSession* session, const LeadershipHistory* history,
                       charts::TimeAxis* axis, QWidget* parent)
    : Card(tr("All events"), {}, parent)
    , m_session(session)
    , m_history(history)
    , m_axis(axis)
    , m_strip(new LeadershipStrip(history, axis, this))
    , m_table(new widgets::TableView(this))
    , m_model(new EventTableModel(session->events(), this)) {
    head()->setSpacing(theme::kGap);
    auto* chips = new QWidget(this); // they take a second line where the window is narrow
    chips->setLayout(new widgets::FlowLayout(theme::kGap));
    head()->addWidget(chips);
    const auto chip = [this, chips](const QString& id, const QString& text, const QList<EventArea>& areas) {
        QAction* action = widgets::localAction(this, text, [] {});
        action->setCheckable(true);
        QList<int> numbers;
        for (const auto area : areas)
            numbers.append(static_cast<int>(area));
        action->setData(QVariant::fromValue(numbers));
        action->setToolTip(tr("Only %1").arg(text));
        connect(action, &QAction::toggled, this, [this] {
            applyFilter();
            emit filterChanged();
        });
        m_chips.append({id, action});
        chips->layout()->addWidget(new Chip(action, chips));
    };
    chip(QStringLiteral("brokers"), tr("brokers"), {EventArea::Brokers, EventArea::Connection});
    chip(QStringLiteral("elections"), tr("elections"), {EventArea::Elections});
    chip(QStringLiteral("insync"), tr("in-sync sets"), {EventArea::InSync});
    chip(QStringLiteral("quorum"), tr("quorum"), {EventArea::Quorum});
    chip(QStringLiteral("rest"), tr("topics and groups"), {EventArea::Topics, EventArea::Groups});

    body()->addWidget(m_strip);
    m_table->setSource(m_model);
    m_table->setAccessibleName(tr("All events"));
    m_table->horizontalHeader()->hide();
    m_table->sortByColumn(EventTableModel::TimeColumn, Qt::DescendingOrder);
    m_table->setInitialWidths(
        {{QStringLiteral("time"), 116}, {QStringLiteral("event"), 244}, {QStringLiteral("since"), 96}},
        QStringLiteral("detail"));
    m_table->setEmptyText(tr("No events since connecting."));
    m_table->setFixedHeight(kEventsHeight);
    m_table->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look;
        switch (index.column()) {
        case EventTableModel::TimeColumn:
            look.face = theme::Face::Mono;
            look.ink = theme::Ink::Secondary;
            break;
        case EventTableModel::EventColumn:
            look.pill = toneOf(index);
            break;
        case EventTableModel::SinceColumn:
            look.ink = theme::Ink::Secondary;
            break;
        default:
            break;
        }
        return look;
    });
    widgets::openRowsByClick(m_table);
    connect(m_table, &widgets::TableView::rowActivated, this, [this](const QString& key) {
        const int row = m_model->rowOfKey(key);
        const QString topic = row < 0 ? QString() : m_model->index(row, 0).data(EventTableModel::TopicRole).toString();
        if (!topic.isEmpty())
            emit topicWanted(topic);
    });
    body()->addWidget(m_table, 1);
    body()->setContentsMargins(14, 7, 14, 6);
    retitle();
}

void EventsCard::retitle() {
    // The strip tells the story of an outage. While every broker was up, the events get its room.
    const auto hadOutage = [this](int broker) {
        return std::ranges::any_of(
            m_history->spans(broker, m_axis->fromMs(), m_axis->toMs() + 1),
            [](const auto& span) { return span.standing != Liveness::Up && span.standing != Liveness::Unknown; });
    };
    m_strip->setVisible(std::ranges::any_of(m_history->brokers(), hadOutage));
    if (m_strip->isHidden())
        return setNote({});
    const qint64 spanMs = m_axis->spanMs() - m_axis->spanMs() % 1000;
    setNote(m_axis->isLive() ? tr("leadership and replicas, last %1").arg(models::format::duration(spanMs))
                             : tr("leadership and replicas, %1 to %2")
                                   .arg(charts::momentLabel(m_axis->fromMs(), m_axis->nowMs()),
                                        charts::momentLabel(m_axis->toMs(), m_axis->nowMs())));
}

void EventsCard::showChanges() {
    if (std::exchange(m_changes, m_session->changes()) == m_session->changes())
        return;
    QList<models::session::Event> events;
    std::ranges::transform(*m_changes, std::back_inserter(events), eventOfChange);
    m_model->setChanges(events);
}

void EventsCard::refresh() {
    showChanges();
    retitle();
    m_strip->refresh();
}

void EventsCard::applyFilter() {
    m_areas.clear();
    for (const auto& [id, action] : m_chips)
        if (action->isChecked())
            for (const int area : action->data().value<QList<int>>())
                m_areas.insert(area);
    m_table->setEmptyText(m_areas.isEmpty() ? tr("No events since connecting.")
                                            : tr("No events of this kind since connecting."));
    m_table->setRowFilter([this](int row) {
        return m_areas.isEmpty() || m_areas.contains(m_model->index(row, 0).data(EventTableModel::AreaRole).toInt());
    });
}

QString EventsCard::filter() const {
    QStringList ids;
    for (const auto& [id, action] : m_chips)
        if (action->isChecked())
            ids.append(id);
    return ids.join(u',');
}

void EventsCard::setFilter(const QString& filter) {
    const auto ids = filter.split(u',', Qt::SkipEmptyParts);
    for (const auto& [id, action] : m_chips) {
        const QSignalBlocker quiet(this);
        action->setChecked(ids.contains(id));
    }
}

} // namespace ui::overview
