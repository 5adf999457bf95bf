#include "models/topics/topic_table_model.h"

#include "models/base/format.h"
#include "models/session/cluster_session.h"
#include "models/topics/setting_guide.h"
#include "models/topics/topic_status.h"

#include <limits>

namespace models::topics {

using session::ClusterSession;
using session::Partition;
using session::Topic;

namespace {

QString idsText(const QList<int>& ids) {
    QStringList texts;
    for (const int id : ids)
        texts.append(QString::number(id));
    return texts.join(QStringLiteral(", "));
}

QString stateName(session::HealthLevel level) {
    switch (level) {
    case session::HealthLevel::Good:
        return QStringLiteral("ok");
    case session::HealthLevel::Warning:
        return QStringLiteral("warning");
    case session::HealthLevel::Bad:
        return QStringLiteral("error");
    case session::HealthLevel::Unknown:
        break;
    }
    return QStringLiteral("unknown");
}

/// A stale figure stays plain: the page says once that all of them are.
QString figureText(qint64 value, const QString& text, const Certainty& certainty) {
    return value < 0 || certainty.kind == Certainty::Kind::Stale ? text : qualifiedShort(text, certainty);
}

QVariant toolTipOf(const Topic& topic, int column) {
    QString text;
    if (column == TopicTableModel::NameColumn)
        text = topic.name;
    else if (column == TopicTableModel::StateColumn)
        text = statusOf(topic).explanation;
    else if (column == TopicTableModel::MessagesColumn && topic.messages >= 0)
        text = explanation(topic.messageCertainty);
    else if (column == TopicTableModel::BytesColumn && topic.bytes >= 0)
        text = explanation(topic.byteCertainty);
    return text.isEmpty() ? QVariant() : QVariant(text);
}

/// The worst topics sort first.
qint64 stateRank(const Topic& topic) {
    constexpr qint64 kStep = 1'000'000;
    if (topic.error)
        return std::numeric_limits<qint64>::min();
    const qint64 problems =
        ((topic.offline + topic.leaderSilent) * kStep + topic.underMinIsr) * kStep + topic.underReplicated;
    return -(2 * problems + (topic.health.isExact() ? 0 : 1));
}

bool compacts(const session::TopicRetention& retention) {
    return retention.cleanupPolicy.contains(QLatin1String("compact"));
}
bool deletes(const session::TopicRetention& retention) {
    return retention.cleanupPolicy.contains(QLatin1String("delete"));
}

/// To sort by: what is compacted first, what is kept for ever last.
double keptMs(const session::TopicRetention& retention) {
    if (compacts(retention) && !deletes(retention))
        return -1;
    bool good = false;
    const double ms = retention.retentionMs.toDouble(&good);
    return !good || ms < 0 ? std::numeric_limits<double>::max() : ms;
}

} // namespace

QString retentionText(const session::TopicRetention& retention) {
    const QString compact = TopicTableModel::tr("compact");
    if (compacts(retention) && !deletes(retention))
        return compact;
    const QString time = settingShown(QStringLiteral("retention.ms"), retention.retentionMs);
    const bool sized = retention.retentionBytes.toLongLong() > 0;
    QString text = time;
    if (sized) {
        const QString size = settingShown(QStringLiteral("retention.bytes"), retention.retentionBytes);
        text = retention.retentionMs.startsWith(u'-')
                   ? size
                   : TopicTableModel::tr("%1 or %2", "7 days or 1 GiB, whichever comes first").arg(time, size);
    }
    return compacts(retention) ? TopicTableModel::tr("%1, %2", "compact, 7 days").arg(compact, text) : text;
}

TopicTableModel::TopicTableModel(ClusterSession* session, QObject* parent)
    : SnapshotTableModel(
          {{QStringLiteral("name"), tr("Name")},
           {QStringLiteral("partitions"), tr("Partitions"), true},
           {QStringLiteral("replicas"), tr("Replicas"), true},
           {QStringLiteral("messages"), tr("Messages"), true,
            tr("Estimated from offsets; too high after compaction and with transactions")},
           {QStringLiteral("bytes"), tr("Size"), true, tr("Not counting replicas or remote storage")},
           {QStringLiteral("rate"), tr("Messages in"), true},
           {QStringLiteral("byteRate"), tr("Bytes in"), true},
           {QStringLiteral("recent"), tr("Recent"), false,
            tr("Incoming messages in the last 15 minutes, each topic on its own scale"), true, true},
           {QStringLiteral("keeps"), tr("Retention"), false,
            tr("How long messages are retained (retention.ms, retention.bytes per partition), or the newest per key "
               "(cleanup.policy=compact)")},
           {QStringLiteral("state"), tr("State")}},
          parent) {
    setCellFunction(cellOf);
    if (session == nullptr)
        return;
    const auto take = [this, session] {
        if (session->topics())
            setRows(session->topics()->topics);
    };
    connect(session, &ClusterSession::topicsChanged, this, take);
    take();
}

QHash<int, QByteArray> TopicTableModel::roleNames() const {
    auto names = SnapshotTableModel::roleNames();
    names.insert(InternalRole, "internal");
    names.insert(TopicNameRole, "topicName");
    return names;
}

QString TopicTableModel::keyOf(const Topic& row) const { return row.name; }

QVariant TopicTableModel::cellOf(const Topic& row, int column, int role) {
    switch (role) {
    case InternalRole: return row.internal;
    case TopicNameRole: return row.name;
    case UnderMinIsrRole:
        return row.underMinIsr;
    case StateRole:
        return stateName(statusOf(row).level);
    case Qt::ToolTipRole:
        return toolTipOf(row, column);
    case Qt::DisplayRole:
    case SortRole:
    case NumberRole: break;
    default: return {};
    }
    const bool display = role == Qt::DisplayRole;
    const auto number = [display](auto value, const QString& text) -> QVariant { return display ? QVariant(text) : QVariant(value); };
    const bool unread = row.error && row.partitions.isEmpty();
    const int partitions = unread ? -1 : static_cast<int>(row.partitions.size());
    const int replicas = unread ? -1 : row.replicationFactor;
    switch (column) {
    case NameColumn: return role == NumberRole ? QVariant() : QVariant(row.name);
    case PartitionsColumn: return number(partitions, format::count(partitions));
    case ReplicasColumn:
        return number(replicas, format::count(replicas));
    case MessagesColumn:
        return number(row.messages, figureText(row.messages, format::count(row.messages), row.messageCertainty));
    case BytesColumn: {
        const QString size = figureText(row.bytes, format::bytes(row.bytes), row.byteCertainty);
        return number(row.bytes,
                      row.bytes >= 0 && row.retention && row.retention->tiered ? tr("%1 local").arg(size) : size);
    }
    case RateColumn: return number(row.messagesPerSecond, format::rate(row.messagesPerSecond));
    case ByteRateColumn: return number(row.bytesPerSecond, format::byteRate(row.bytesPerSecond));
    case RecentColumn: return role == SortRole ? QVariant(row.messagesPerSecond) : QVariant();
    case RetentionColumn:
        if (role == SortRole)
            return row.retention ? keptMs(*row.retention) : -2.0;
        return role == Qt::DisplayRole && row.retention ? QVariant(retentionText(*row.retention)) : QVariant();
    case StateColumn:
        if (role == NumberRole)
            return {};
        return role == SortRole ? QVariant(stateRank(row)) : QVariant(statusOf(row).text);
    default: return {};
    }
}

PartitionTableModel::PartitionTableModel(ClusterSession* session, QObject* parent)
    : SnapshotTableModel({{QStringLiteral("partition"), tr("Partition"), true},
                          {QStringLiteral("leader"), tr("Leader")},
                          {QStringLiteral("replicas"), tr("Replicas")},
                          {QStringLiteral("inSync"), tr("In sync")},
                          {QStringLiteral("first"), tr("First offset"), true},
                          {QStringLiteral("next"), tr("Next offset"), true},
                          {QStringLiteral("messages"), tr("Messages"), true,
                           tr("Estimated from offsets; too high after compaction and with transactions")},
                          {QStringLiteral("bytes"), tr("Size"), true},
                          {QStringLiteral("state"), tr("State")}},
                         parent)
    , m_session(session) {
    setCellFunction(cellOf);
    if (session != nullptr)
        connect(session, &ClusterSession::topicsChanged, this, [this] { take(); });
}

void PartitionTableModel::setTopic(const QString& topic) {
    m_topic = topic;
    take();
}

void PartitionTableModel::take() {
    const Topic* topic = m_session != nullptr && m_session->topics() ? m_session->topics()->find(m_topic) : nullptr;
    const CellFunction compactedCellOf = [](const Partition& row, int column, int role) -> QVariant {
        if (column == MessagesColumn && role == Qt::DisplayRole && !row.leaderSilent && row.messages() > 0)
            return qualifiedShort(format::count(row.messages()), Certainty::atMost({}));
        return cellOf(row, column, role);
    };
    const CellFunction tieredCellOf = [](const Partition& row, int column, int role) -> QVariant {
        const QVariant value = cellOf(row, column, role);
        return column == BytesColumn && role == Qt::DisplayRole && row.bytes >= 0 ? tr("%1 local").arg(value.toString())
                                                                                  : value;
    };
    const auto retention = topic != nullptr ? topic->retention : std::nullopt;
    setCellFunction(retention && retention->tiered      ? tieredCellOf
                    : retention && compacts(*retention) ? compactedCellOf
                                                        : cellOf);
    setRows(topic == nullptr ? QList<Partition>() : topic->partitions);
}

QString PartitionTableModel::keyOf(const Partition& row) const { return m_topic + u'-' + QString::number(row.id); }

QVariant PartitionTableModel::cellOf(const Partition& row, int column, int role) {
    switch (role) {
    case LeaderRole: return row.leader;
    case StateRole:
        return stateName(statusOf(row).level);
    case Qt::ToolTipRole:
        if (const QString text = statusOf(row).explanation; column == StateColumn && !text.isEmpty())
            return text;
        return {};
    case Qt::DisplayRole:
    case SortRole:
    case NumberRole: break;
    default: return {};
    }
    const bool display = role == Qt::DisplayRole;
    const auto number = [display](qint64 value, const QString& text) -> QVariant { return display ? QVariant(text) : QVariant(value); };
    // Without an answer from the leader, the last reading is only a lower bound.
    const Certainty certainty = row.leaderSilent ? Certainty::atLeast({}) : Certainty();
    const auto reading = [&](qint64 value, const QString& text) {
        return number(value, figureText(value, text, certainty));
    };
    switch (column) {
    case PartitionColumn: return number(row.id, QString::number(row.id));
    case LeaderColumn: return number(row.leader, row.offline() ? tr("none") : tr("broker %1").arg(row.leader));
    case ReplicasColumn: return role == NumberRole ? QVariant() : QVariant(idsText(row.replicas));
    case InSyncColumn: return role == NumberRole ? QVariant() : role == SortRole ? QVariant(static_cast<int>(row.inSync.size())) : QVariant(idsText(row.inSync));
    case FirstColumn: return number(row.begin, format::count(row.begin));
    case NextColumn:
        return reading(row.end, format::count(row.end));
    case MessagesColumn:
        return reading(row.messages(), format::count(row.messages()));
    case BytesColumn:
        return reading(row.bytes, format::bytes(row.bytes));
    case StateColumn:
        if (role == NumberRole)
            return {};
        return statusOf(row).text;
    default: return {};
    }
}

} // namespace models::topics
