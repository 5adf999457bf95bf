#include "models/session/event_log.h"

#include "models/base/format.h"
#include "models/base/time_role.h"

#include <QCoreApplication>
#include <QDateTime>
#include <algorithm>
#include <utility>

namespace models::session {
namespace {

constexpr qint64 kIncidentMs = 30'000;
constexpr int kEventsMax = 5000;
constexpr int kRowsMax = 1000;

struct EventLogText {
    Q_DECLARE_TR_FUNCTIONS(EventLog)
};

bool startsIncident(EventKind kind) {
    return kind == EventKind::BrokerDied || kind == EventKind::BrokerKilled || kind == EventKind::BrokerPaused ||
           kind == EventKind::BrokerNotResponding || kind == EventKind::ConnectionLost;
}

} // namespace

EventArea areaOf(EventKind kind) {
    switch (kind) {
    case EventKind::LeadersMoved:
    case EventKind::PartitionsOffline:
    case EventKind::PartitionsOnline: return EventArea::Elections;
    case EventKind::InSyncShrank:
    case EventKind::UnderMinIsr:
    case EventKind::InSyncGrew: return EventArea::InSync;
    case EventKind::QuorumLost:
    case EventKind::QuorumBack:
    case EventKind::QuorumLeaderMoved: return EventArea::Quorum;
    case EventKind::TopicCreated:
    case EventKind::TopicDeleted:
    case EventKind::ClusterChanged:
    case EventKind::TopicHidden:
    case EventKind::TopicVisible:
    case EventKind::PartitionsAdded: return EventArea::Topics;
    case EventKind::GroupAppeared:
    case EventKind::GroupGone:
    case EventKind::GroupHidden:
    case EventKind::GroupVisible:
    case EventKind::ProblemBegan:
    case EventKind::ProblemEnded:
    case EventKind::GroupRebalancing:
    case EventKind::GroupStable: return EventArea::Groups;
    case EventKind::ConnectionLost:
    case EventKind::ConnectionBack: return EventArea::Connection;
    default: return EventArea::Brokers;
    }
}

QString nameOf(EventKind kind) {
    switch (kind) {
    case EventKind::BrokerDied: return QStringLiteral("BrokerDied");
    case EventKind::BrokerBack: return QStringLiteral("BrokerBack");
    case EventKind::BrokerAdded: return QStringLiteral("BrokerAdded");
    case EventKind::BrokerPaused: return QStringLiteral("BrokerPaused");
    case EventKind::BrokerKilled: return QStringLiteral("BrokerKilled");
    case EventKind::BrokerStarted: return QStringLiteral("BrokerStarted");
    case EventKind::LeadersMoved: return QStringLiteral("LeadersMoved");
    case EventKind::PartitionsOffline: return QStringLiteral("PartitionsOffline");
    case EventKind::PartitionsOnline: return QStringLiteral("PartitionsOnline");
    case EventKind::InSyncShrank: return QStringLiteral("InSyncShrank");
    case EventKind::InSyncGrew: return QStringLiteral("InSyncGrew");
    case EventKind::QuorumLeaderMoved: return QStringLiteral("QuorumLeaderMoved");
    case EventKind::TopicCreated: return QStringLiteral("TopicCreated");
    case EventKind::TopicDeleted: return QStringLiteral("TopicDeleted");
    case EventKind::PartitionsAdded: return QStringLiteral("PartitionsAdded");
    case EventKind::GroupAppeared: return QStringLiteral("GroupAppeared");
    case EventKind::GroupGone: return QStringLiteral("GroupGone");
    case EventKind::GroupRebalancing: return QStringLiteral("GroupRebalancing");
    case EventKind::GroupStable: return QStringLiteral("GroupStable");
    case EventKind::ConnectionLost: return QStringLiteral("ConnectionLost");
    case EventKind::ConnectionBack: return QStringLiteral("ConnectionBack");
    case EventKind::BrokerNotResponding:
        return QStringLiteral("BrokerNotResponding");
    case EventKind::QuorumLost:
        return QStringLiteral("QuorumLost");
    case EventKind::QuorumBack:
        return QStringLiteral("QuorumBack");
    case EventKind::UnderMinIsr:
        return QStringLiteral("UnderMinIsr");
    case EventKind::TopicHidden:
        return QStringLiteral("TopicHidden");
    case EventKind::TopicVisible:
        return QStringLiteral("TopicVisible");
    case EventKind::GroupHidden:
        return QStringLiteral("GroupHidden");
    case EventKind::GroupVisible:
        return QStringLiteral("GroupVisible");
    case EventKind::ProblemBegan:
        return QStringLiteral("ProblemBegan");
    case EventKind::ProblemEnded:
        return QStringLiteral("ProblemEnded");
    case EventKind::ClusterChanged:
        return QStringLiteral("ClusterChanged");
    case EventKind::Note: return QStringLiteral("Note");
    }
    return QStringLiteral("Note");
}

EventKind kindOf(const QString& name) {
    for (int kind = 0; kind < static_cast<int>(EventKind::Note); ++kind)
        if (nameOf(static_cast<EventKind>(kind)) == name)
            return static_cast<EventKind>(kind);
    return EventKind::Note;
}

void EventLog::restore(QList<Event> past) {
    quint64 id = m_events.isEmpty() ? m_nextId : m_events.first().id;
    for (auto event = past.rbegin(); event != past.rend(); ++event)
        event->id = --id;
    m_events = past + m_events;
    if (m_events.size() > kEventsMax)
        m_events.remove(0, m_events.size() - kEventsMax);
    emit restored();
}

void EventLog::clear() {
    m_events.clear();
    emit restored();
}

EventLog::EventLog(QObject* parent) : QObject(parent) {}

void EventLog::add(Event event) {
    event.id = m_nextId++;
    if (startsIncident(event.kind)) {
        // A death that follows the kill which caused it belongs to the kill's story.
        if (m_incidentMs > 0 && event.kind == EventKind::BrokerDied && event.wallMs - m_incidentMs < kIncidentMs &&
            event.wallMs >= m_incidentMs && !m_events.isEmpty() && m_events.last().broker == event.broker) {
            event.sincePreviousMs = event.wallMs - m_incidentMs;
        } else {
            m_incidentMs = event.wallMs;
            event.sincePreviousMs = 0;
        }
    } else if (m_incidentMs > 0 && event.wallMs >= m_incidentMs && event.wallMs - m_incidentMs < kIncidentMs) {
        event.sincePreviousMs = event.wallMs - m_incidentMs;
    }
    m_events.append(event);
    if (m_events.size() > kEventsMax)
        m_events.remove(0, m_events.size() - kEventsMax);
    emit added(event);
}

EventTableModel::EventTableModel(EventLog* log, QObject* parent)
    : SnapshotTableModel({{QStringLiteral("time"), tr("Time")},
                          {QStringLiteral("event"), tr("What happened")},
                          {QStringLiteral("detail"), tr("Details")},
                          {QStringLiteral("since"), tr("After"), true}},
                         parent)
    , m_log(log) {
    setCellFunction(cellOf);
    if (log == nullptr)
        return;
    // Events come in bursts (a broker dies and leads a hundred partitions): one look at them is enough.
    connect(log, &EventLog::added, this, [this] {
        if (!std::exchange(m_taking, true))
            QMetaObject::invokeMethod(this, &EventTableModel::takeEvents, Qt::QueuedConnection);
    });
    connect(log, &EventLog::restored, this, &EventTableModel::takeEvents);
    takeEvents();
}

void EventTableModel::setChanges(const QList<Event>& changes) {
    m_changes = changes;
    takeEvents();
}

void EventTableModel::takeEvents() {
    m_taking = false;
    QList<Event> rows = m_changes;
    if (m_log != nullptr)
        std::ranges::reverse_copy(m_log->events(), std::back_inserter(rows));
    // A problem is logged when it has lasted long enough, but it carries the time at which it began.
    std::ranges::stable_sort(rows, std::greater(), &Event::wallMs);
    setRows(rows.mid(0, kRowsMax));
}

QHash<int, QByteArray> EventTableModel::roleNames() const {
    auto names = SnapshotTableModel::roleNames();
    names.insert(SeverityRole, "severity");
    names.insert(KindRole, "kind");
    names.insert(AreaRole, "area");
    names.insert(BrokerRole, "broker");
    names.insert(TopicRole, "topic");
    names.insert(GroupRole, "group");
    return names;
}

QString EventTableModel::keyOf(const Event& row) const {
    return nameOf(row.kind) + QString::number(row.id); // Changes have IDs of their own.
}

QVariant EventTableModel::cellOf(const Event& row, int column, int role) {
    switch (role) {
    case SeverityRole: return row.severity;
    case KindRole: return static_cast<int>(row.kind);
    case AreaRole: return static_cast<int>(areaOf(row.kind));
    case BrokerRole: return row.broker;
    case TopicRole: return row.topic;
    case GroupRole: return row.group;
    case kTimeRole:
        return row.wallMs;
    case StateRole: return row.severity >= 2 ? QStringLiteral("error") : row.severity == 1 ? QStringLiteral("warning") : QStringLiteral("ok");
    case SortRole:
        if (column == TimeColumn)
            return row.wallMs;
        if (column == SinceColumn)
            return row.sincePreviousMs;
        [[fallthrough]];
    case Qt::DisplayRole:
        switch (column) {
        case TimeColumn: return format::clockOrDay(row.wallMs, QDateTime::currentMSecsSinceEpoch());
        case EventColumn: return row.title;
        case DetailColumn: return row.detail;
        case SinceColumn:
            return row.sincePreviousMs < 0    ? QString()
                   : row.sincePreviousMs == 0 ? QString()
                                              : EventLogText::tr("+ %1").arg(format::duration(row.sincePreviousMs));
        default: return {};
        }
    case Qt::ToolTipRole: return column == TimeColumn ? format::dateTime(row.wallMs) : row.detail;
    default: return {};
    }
}

} // namespace models::session
