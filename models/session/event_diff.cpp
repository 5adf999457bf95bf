#include "models/session/event_diff.h"

#include "models/base/format.h"
#include "models/base/names.h"

#include <QCoreApplication>
#include <QHash>
#include <QMap>
#include <QSet>

namespace models::session {
namespace {

constexpr int kOfOneKindMax = 12; ///< events of one kind from one look; more are told as one
constexpr int kNamedOfMany = 3;

struct EventsText {
    Q_DECLARE_TR_FUNCTIONS(Events)
};

/// {topic -> partitions} as "orders 0, 3, 6 · payments 1, 4 · 9 more"; at most six partitions are named.
QString partitionListText(const QMap<QString, QList<int>>& places) {
    QStringList parts;
    int named = 0;
    int total = 0;
    const auto name = [&](const QString& topic, const QList<int>& partitions) {
        total += static_cast<int>(partitions.size());
        if (named >= 6)
            return;
        QStringList numbers;
        for (const int partition : partitions) {
            if (named >= 6)
                break;
            numbers.append(QString::number(partition));
            ++named;
        }
        parts.append(topic + u' ' + numbers.join(QStringLiteral(", ")));
    };
    // The user's own topics first: Kafka's have fifty partitions each and would hide them.
    for (const bool internal : {false, true})
        for (auto it = places.cbegin(); it != places.cend(); ++it)
            if (isInternalTopic(it.key()) == internal)
                name(it.key(), *it);
    if (total > named)
        parts.append(EventsText::tr("%1 more").arg(total - named));
    return parts.join(QStringLiteral("  \u00b7  "));
}

QString brokersText(const QSet<int>& ids) {
    QList<int> sorted(ids.begin(), ids.end());
    std::sort(sorted.begin(), sorted.end());
    QStringList names;
    for (const int id : sorted)
        names.append(QString::number(id));
    if (names.size() == 1)
        return EventsText::tr("broker %1").arg(names.first());
    const QString last = names.takeLast();
    return EventsText::tr("brokers %1 and %2").arg(names.join(QStringLiteral(", ")), last);
}

Event make(qint64 nowMs, EventKind kind, int severity, QString title, QString detail = {}, int broker = -1, QString topic = {}) {
    Event event;
    event.wallMs = nowMs;
    event.kind = kind;
    event.severity = severity;
    event.title = std::move(title);
    event.detail = std::move(detail);
    event.broker = broker;
    event.topic = std::move(topic);
    return event;
}

void brokerEvents(const BrokersSnapshot& before, const BrokersSnapshot& after, qint64 nowMs, QList<Event>& events) {
    for (const auto& broker : after.brokers) {
        const auto* old = before.find(broker.id);
        const auto add = [&](EventKind kind, int severity, const QString& title, const QString& detail) {
            events.append(make(nowMs, kind, severity, title.arg(broker.id), detail, broker.id));
        };
        const QString address = QStringLiteral("%1:%2").arg(broker.host, QString::number(broker.port));
        if (old == nullptr) {
            if (broker.state != BrokerState::Down)
                add(EventKind::BrokerAdded, 0, EventsText::tr("broker %1 joined"),
                    EventsText::tr("registered at %1").arg(address));
        } else if (old->state == broker.state) {
            continue;
        } else if (broker.state == BrokerState::Down) {
            add(EventKind::BrokerDied, 2, EventsText::tr("broker %1 is down"),
                old->leaders > 0
                    ? EventsText::tr("the cluster no longer lists it; it led %n partition(s)", nullptr, old->leaders)
                    : EventsText::tr("the cluster no longer lists it"));
        } else if (broker.state == BrokerState::NotResponding) {
            add(EventKind::BrokerNotResponding, 2, EventsText::tr("broker %1 is not responding"),
                EventsText::tr("the cluster still lists it at %1").arg(address));
        } else if (broker.state == BrokerState::Up && isFailing(old->state)) {
            add(EventKind::BrokerBack, -1, EventsText::tr("broker %1 is back"),
                EventsText::tr("it answers at %1").arg(address));
        }
    }
}

void quorumEvents(const BrokersSnapshot& before, const BrokersSnapshot& after, qint64 nowMs, QList<Event>& events) {
    const QuorumStatus& old = before.quorum;
    const QuorumStatus& now = after.quorum;
    if (old.state != QuorumState::Lost && now.state == QuorumState::Lost)
        events.append(make(nowMs, EventKind::QuorumLost, 2, EventsText::tr("no quorum"), now.reason));
    else if (old.state == QuorumState::Lost && now.state != QuorumState::Lost && now.state != QuorumState::InDoubt)
        events.append(make(nowMs, EventKind::QuorumBack, -1, EventsText::tr("the quorum is back"),
                           after.quorumLeader < 0 ? QString() : EventsText::tr("node %1 leads").arg(after.quorumLeader),
                           after.quorumLeader));
    else if (old.lastLeader >= 0 && old.lastLeader != now.lastLeader)
        events.append(make(nowMs, EventKind::QuorumLeaderMoved, 0, EventsText::tr("quorum leader moved"),
                           EventsText::tr("from node %1 to node %2, epoch %3")
                               .arg(old.lastLeader)
                               .arg(now.lastLeader)
                               .arg(after.quorumEpoch),
                           now.lastLeader));
}

/// What changed in partitions that exist on both sides.
struct PartitionChanges {
    QMap<QString, QList<int>> moved, offline, online, underMinIsr;
    QSet<int> newLeaders;
    QMap<int, int> left, joined; ///< broker -> partitions whose in-sync set it left or joined
    int movedCount = 0, offlineCount = 0, onlineCount = 0, underMinIsrCount = 0;

    void compare(const QString& topic, const Partition& old, const Partition& now) {
        if (old.leader != now.leader) {
            if (now.offline()) {
                offline[topic].append(now.id);
                ++offlineCount;
            } else if (old.offline()) {
                online[topic].append(now.id);
                newLeaders.insert(now.leader);
                ++onlineCount;
            } else {
                moved[topic].append(now.id);
                newLeaders.insert(now.leader);
                ++movedCount;
            }
        }
        if (now.underMinIsr() && !old.underMinIsr()) {
            underMinIsr[topic].append(now.id);
            ++underMinIsrCount;
        }
        if (old.inSync == now.inSync)
            return;
        for (const int id : old.inSync)
            if (!now.inSync.contains(id) && now.replicas.contains(id))
                ++left[id];
        for (const int id : now.inSync)
            if (!old.inSync.contains(id) && old.replicas.contains(id))
                ++joined[id];
    }
};

void partitionEvents(const PartitionChanges& changes, const BrokersSnapshot& after, qint64 nowMs, QList<Event>& events) {
    if (changes.offlineCount > 0)
        events.append(make(nowMs, EventKind::PartitionsOffline, 2,
                           EventsText::tr("%n partition(s) without a leader", nullptr, changes.offlineCount),
                           partitionListText(changes.offline)));
    if (changes.movedCount > 0)
        events.append(make(
            nowMs, EventKind::LeadersMoved, 1, EventsText::tr("%n leader(s) moved", nullptr, changes.movedCount),
            EventsText::tr("%1  \u2192  %2").arg(partitionListText(changes.moved), brokersText(changes.newLeaders))));
    if (changes.onlineCount > 0)
        events.append(make(nowMs, EventKind::PartitionsOnline, -1,
                           EventsText::tr("%n partition(s) have a leader again", nullptr, changes.onlineCount),
                           partitionListText(changes.online)));
    for (auto it = changes.left.cbegin(); it != changes.left.cend(); ++it)
        events.append(make(nowMs, EventKind::InSyncShrank, 1, EventsText::tr("broker %1 out of sync").arg(it.key()),
                           EventsText::tr("it left the in-sync set of %n partition(s)", nullptr, it.value()),
                           it.key()));
    if (changes.underMinIsrCount > 0)
        events.append(
            make(nowMs, EventKind::UnderMinIsr, 2,
                 EventsText::tr("%Ln partition(s) under min ISR", nullptr, changes.underMinIsrCount),
                 EventsText::tr("writes with acks=all are refused: %1").arg(partitionListText(changes.underMinIsr))));
    for (auto it = changes.joined.cbegin(); it != changes.joined.cend(); ++it) {
        const auto* broker = after.find(it.key());
        const int behind = broker == nullptr ? 0 : broker->notInSync;
        events.append(make(
            nowMs, EventKind::InSyncGrew, -1,
            behind == 0 ? EventsText::tr("broker %1 back in sync").arg(it.key())
                        : EventsText::tr("broker %1 catching up").arg(it.key()),
            behind == 0 ? EventsText::tr("it joined the in-sync set of %n partition(s); all its replicas are in sync",
                                         nullptr, it.value())
                        : EventsText::tr("it joined the in-sync set of %n partition(s)", nullptr, it.value()),
            it.key()));
    }
}

QString titleOfMany(EventKind kind, int count) {
    const QString number = format::count(count);
    switch (kind) {
    case EventKind::TopicHidden:
        return EventsText::tr("%1 topics no longer visible").arg(number);
    case EventKind::TopicVisible:
        return EventsText::tr("%1 topics visible again").arg(number);
    case EventKind::GroupHidden:
        return EventsText::tr("%1 groups no longer visible").arg(number);
    case EventKind::GroupVisible:
        return EventsText::tr("%1 groups visible again").arg(number);
    case EventKind::GroupAppeared:
        return EventsText::tr("%1 groups appeared").arg(number);
    case EventKind::GroupGone:
        return EventsText::tr("%1 groups removed").arg(number);
    case EventKind::GroupRebalancing:
        return EventsText::tr("%1 groups rebalancing").arg(number);
    case EventKind::GroupStable:
        return EventsText::tr("%1 groups are stable").arg(number);
    default: return {};
    }
}

} // namespace

QList<Event> gathered(const QList<Event>& events) {
    QHash<EventKind, QList<const Event*>> byKind;
    for (const auto& event : events)
        byKind[event.kind].append(&event);
    QList<Event> all;
    for (const auto& event : events) {
        const auto& alike = byKind[event.kind];
        QString title = alike.size() > kOfOneKindMax ? titleOfMany(event.kind, static_cast<int>(alike.size())) : QString();
        if (title.isEmpty()) {
            all.append(event);
        } else if (alike.first() == &event) {
            QStringList names;
            for (int i = 0; i < kNamedOfMany; ++i)
                names.append(alike[i]->topic.isEmpty() ? alike[i]->group : alike[i]->topic);
            Event many = event;
            many.topic.clear();
            many.group.clear();
            many.title = std::move(title);
            many.detail =
                EventsText::tr("%1 and %2 more").arg(names.join(QStringLiteral(", "))).arg(alike.size() - kNamedOfMany);
            all.append(std::move(many));
        }
    }
    return all;
}

QList<Event> eventsBetween(const BrokersSnapshot* brokersBefore, const BrokersSnapshot& brokersAfter, const TopicsSnapshot* topicsBefore,
    const TopicsSnapshot& topicsAfter, qint64 nowMs) {
    QList<Event> events;
    if (brokersBefore != nullptr) {
        brokerEvents(*brokersBefore, brokersAfter, nowMs, events);
        quorumEvents(*brokersBefore, brokersAfter, nowMs, events);
    }
    if (topicsBefore == nullptr)
        return events;
    PartitionChanges changes;
    for (const auto& topic : topicsAfter.topics) {
        const auto* old = topicsBefore->find(topic.name);
        if (old == nullptr || (!old->id.isEmpty() && !topic.id.isEmpty() && old->id != topic.id))
            continue;
        if (old->partitions.constData() == topic.partitions.constData())
            continue;
        for (const auto& partition : topic.partitions)
            if (partition.id < old->partitions.size() && old->partitions[partition.id].id == partition.id)
                changes.compare(topic.name, old->partitions[partition.id], partition);
    }
    partitionEvents(changes, brokersAfter, nowMs, events);
    return events;
}

QList<Event> groupEventsBetween(const GroupsSnapshot* before, const GroupsSnapshot& after, qint64 nowMs) {
    QList<Event> events;
    if (before == nullptr)
        return events;
    const auto rebalancing = [](const QString& state) { return state.contains(QLatin1String("Rebalance")) || state == QLatin1String("Assigning") || state == QLatin1String("Reconciling"); };
    const auto add = [&events, nowMs](EventKind kind, const QString& title, const Group& group, const QString& detail) {
        auto event = make(nowMs, kind, 0, title, detail);
        event.group = group.id;
        events.append(std::move(event));
    };
    const auto byId = [](const GroupsSnapshot& groups) {
        QHash<QString, const Group*> all;
        all.reserve(groups.groups.size());
        for (const auto& group : groups.groups)
            all.insert(group.id, &group);
        return all;
    };
    const auto known = byId(*before);
    for (const auto& group : after.groups) {
        const auto* old = known.value(group.id);
        if (old != nullptr && old->state == group.state)
            continue;
        if (old == nullptr)
            add(EventKind::GroupAppeared, EventsText::tr("group appeared"), group, group.id);
        else if (!rebalancing(old->state) && rebalancing(group.state))
            add(EventKind::GroupRebalancing, EventsText::tr("group rebalancing"), group, group.id);
        else if (rebalancing(old->state) && group.state == QLatin1String("Stable"))
            add(EventKind::GroupStable, EventsText::tr("group is stable"), group,
                EventsText::tr("%1, %n member(s)", nullptr, static_cast<int>(group.members.size())).arg(group.id));
    }
    return events;
}

} // namespace models::session
