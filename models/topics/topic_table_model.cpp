#include "models/topics/topic_table_model.h"

#include "models/base/doubt_role.h"
#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/base/name_filter.h"
#include "models/operations/answer.h"
#include "models/session/cluster_session.h"
#include "models/topics/setting_guide.h"
#include "models/topics/topic_status.h"

#include <QDateTime>
#include <QJsonArray>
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
Figure unlessStale(qint64 value, const Certainty& certainty) {
    return {value, certainty.kind == Certainty::Kind::Stale ? Certainty() : certainty};
}

/// The figure of the column Messages or Size.
Figure amountIn(const Topic& topic, int column) {
    return column == TopicTableModel::MessagesColumn ? unlessStale(topic.messages, topic.messageCertainty)
                                                     : unlessStale(topic.bytes, topic.byteCertainty);
}

bool showsAmount(int column) {
    return column == TopicTableModel::MessagesColumn || column == TopicTableModel::BytesColumn;
}

/// An amount that has not been read yet has no reason.
QString amountDoubtOf(const Figure& amount) {
    return amount.value < 0 && amount.certainty.reason.isEmpty() ? QString() : explanation(amount.certainty);
}

QVariant toolTipOf(const TopicRow& row, int column) {
    const Topic& topic = row.topic;
    QString text;
    if (column == TopicTableModel::NameColumn)
        text = topic.name;
    else if (column == TopicTableModel::StateColumn)
        text = statusOf(topic).explanation;
    else if (column == TopicTableModel::LastWriteColumn && row.use.lastWriteMs.value > 0)
        text = format::dateTime(row.use.lastWriteMs.value);
    else if (column == TopicTableModel::ReadersColumn)
        text = row.use.readers.join(u", ");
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

PlainCell amountCell(qint64 value, const QString& text, const Certainty& certainty) {
    return {.text = value < 0 ? text : qualifiedShort(text, unlessStale(value, certainty).certainty),
            .number = static_cast<double>(value),
            .json = toJson(Figure{value, certainty})};
}

QString withTier(const Topic& topic, const QString& size) {
    const bool isTiered = topic.bytes >= 0 && topic.retention && topic.retention->tiered;
    return isTiered ? TopicTableModel::tr("%1 local").arg(size) : size;
}

PlainCell topicSizeCell(const Topic& topic) {
    PlainCell cell = amountCell(topic.bytes, format::bytes(topic.bytes), topic.byteCertainty);
    cell.text = withTier(topic, cell.text);
    return cell;
}

/// An unknown value is an en dash, or no text while it has not been read yet.
PlainCell useCell(const QString& text, const QJsonValue& value, const Certainty& certainty) {
    QJsonObject json = toJson(certainty);
    const bool isUnknown = certainty.kind == Certainty::Kind::Unknown;
    json.insert(u"value", isUnknown ? QJsonValue() : value);
    if (!isUnknown)
        return {.text = text, .json = json};
    return {.text = certainty.reason.isEmpty() ? QString() : operations::nullCell().text, .json = json};
}

PlainCell lastWriteCell(const Figure& lastWrite) {
    constexpr qint64 kJustNowMs = 60'000;
    const qint64 ageMs = QDateTime::currentMSecsSinceEpoch() - lastWrite.value;
    QString text = ageMs < kJustNowMs ? TopicTableModel::tr("just now") : format::age(ageMs);
    if (ageMs >= kJustNowMs && !lastWrite.certainty.isExact())
        text = TopicTableModel::tr("%1 or later", "3 days ago or later").arg(text);
    PlainCell cell = lastWrite.value > 0 ? useCell(text, momentText(lastWrite.value), lastWrite.certainty)
                                         : useCell(TopicTableModel::tr("never"), {}, lastWrite.certainty);
    cell.number = static_cast<double>(lastWrite.value);
    return cell;
}

/// If groups may be missing and none is known, the readers are unknown.
Certainty readersCertaintyOf(const TopicUse& use) {
    return use.readers.isEmpty() && use.readerCertainty.kind == Certainty::Kind::AtLeast
               ? Certainty::unknown(use.readerCertainty.reason)
               : use.readerCertainty;
}

PlainCell readersCell(const TopicUse& use) {
    const auto count = static_cast<int>(use.readers.size());
    const Certainty certainty = readersCertaintyOf(use);
    QString text = count == 1 ? use.readers.first() : TopicTableModel::tr("%Ln group(s)", nullptr, count);
    if (count == 0)
        text = TopicTableModel::tr("no group");
    PlainCell cell = useCell(text, QJsonArray::fromStringList(use.readers), certainty);
    cell.number = certainty.kind == Certainty::Kind::Unknown ? -1 : count;
    return cell;
}

PlainCell formatCell(const TopicUse& use) {
    return use.format.isEmpty()
               ? useCell(TopicTableModel::tr("empty", "a topic without messages"), {}, use.formatCertainty)
               : useCell(use.format, use.format, use.formatCertainty);
}

bool showsUse(int column) {
    return column == TopicTableModel::LastWriteColumn || column == TopicTableModel::ReadersColumn ||
           column == TopicTableModel::FormatColumn;
}

QVariant useDoubtOf(const TopicUse& use, int column) {
    Certainty certainty = column == TopicTableModel::LastWriteColumn ? use.lastWriteMs.certainty : use.formatCertainty;
    if (column == TopicTableModel::ReadersColumn)
        certainty = readersCertaintyOf(use);
    if (certainty.reason.isEmpty() || certainty.kind == Certainty::Kind::Stale)
        return {};
    if (certainty.kind == Certainty::Kind::Unknown)
        return explanation(certainty);
    return column == TopicTableModel::ReadersColumn
               ? TopicTableModel::tr("Groups may be missing because %1.").arg(certainty.reason)
               : TopicTableModel::tr("It may have been written later, because %1.").arg(certainty.reason);
}

/// The text, the number or the sort key of a cell.
QVariant topicValueOf(const TopicRow& row, TopicTableModel::ColumnIndex column, int role) {
    const Topic& topic = row.topic;
    if (role == SortRole && column == TopicTableModel::RecentColumn)
        return topic.messagesPerSecond;
    if (role == SortRole && column == TopicTableModel::RetentionColumn)
        return topic.retention ? keptMs(*topic.retention) : -2.0;
    if (role == SortRole && column == TopicTableModel::StateColumn)
        return stateRank(topic);
    if (role == NumberRole && showsUse(column))
        return {};
    // The window underlines a doubt instead of giving it a sign, and says only once that all replicas are in sync.
    if (role == Qt::DisplayRole && column == TopicTableModel::MessagesColumn)
        return figureText(amountIn(topic, column), format::count(topic.messages));
    if (role == Qt::DisplayRole && column == TopicTableModel::BytesColumn)
        return withTier(topic, figureText(amountIn(topic, column), format::bytes(topic.bytes)));
    if (role == Qt::DisplayRole && column == TopicTableModel::StateColumn && topic.moving == 0 &&
        statusOf(topic).level == session::HealthLevel::Good)
        return QString();
    const PlainCell cell = TopicTableModel::plainCell(row, column);
    if (role != Qt::DisplayRole && cell.number)
        return *cell.number;
    return role == NumberRole ? QVariant() : QVariant(cell.text);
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

QList<Column> TopicTableModel::allColumns() {
    return {
        {QStringLiteral("name"), tr("Name")},
        {QStringLiteral("partitions"), tr("Partitions"), true},
        {QStringLiteral("replicas"), tr("Replicas"), true},
        {QStringLiteral("messages"), tr("Messages"), true,
         tr("Estimated from offsets; too high after compaction and with transactions")},
        {QStringLiteral("bytes"), tr("Size"), true, tr("Not counting replicas or remote storage")},
        {QStringLiteral("rate"), tr("Messages in"), true},
        {QStringLiteral("byteRate"), tr("Bytes in"), true},
        {QStringLiteral("recent"), tr("Recent"), false,
         tr("Incoming messages in the last 15 minutes, each topic on its own scale"), true, true},
        {QStringLiteral("lastWrite"), tr("Last write"), false, tr("The newest timestamp of a message")},
        {QStringLiteral("readers"), tr("Readers"), false, tr("The groups that have offsets or members in the topic")},
        {QStringLiteral("format"), tr("Format"), false, tr("The format of the newest values")},
        {QStringLiteral("keeps"), tr("Retention"), false,
         tr("How long messages are retained (retention.ms, retention.bytes per partition), or the newest per key "
            "(cleanup.policy=compact)")},
        {QStringLiteral("underReplicated"), tr("Under-replicated"), true, {}, false},
        {QStringLiteral("offline"), tr("Offline"), true, {}, false},
        {QStringLiteral("internal"), tr("Internal"), false, {}, false},
        {QStringLiteral("state"), tr("State")}};
}

PlainCell TopicTableModel::plainCell(const TopicRow& row, ColumnIndex column) {
    const Topic& topic = row.topic;
    const auto ofPartitions = [&topic](qsizetype count) {
        return countCell(topic.error && topic.partitions.isEmpty() ? -1 : count);
    };
    switch (column) {
    case NameColumn:
        return {topic.name};
    case PartitionsColumn:
        return ofPartitions(topic.partitions.size());
    case ReplicasColumn:
        return ofPartitions(topic.replicationFactor);
    case MessagesColumn:
        return amountCell(topic.messages, format::count(topic.messages), topic.messageCertainty);
    case BytesColumn:
        return topicSizeCell(topic);
    case RateColumn:
        return {format::rate(topic.messagesPerSecond), topic.messagesPerSecond};
    case ByteRateColumn:
        return {format::byteRate(topic.bytesPerSecond), topic.bytesPerSecond};
    case RecentColumn:
        break;
    case LastWriteColumn:
        return lastWriteCell(row.use.lastWriteMs);
    case ReadersColumn:
        return readersCell(row.use);
    case FormatColumn:
        return formatCell(row.use);
    case RetentionColumn:
        return {topic.retention ? retentionText(*topic.retention) : QString()};
    case UnderReplicatedColumn:
        return ofPartitions(topic.health.isExact() ? topic.underReplicated : -1);
    case OfflineColumn:
        return ofPartitions(topic.offline + topic.leaderSilent);
    case InternalColumn:
        return operations::flagCell(topic.internal);
    case StateColumn:
        return {statusOf(topic).text};
    }
    return {};
}

TopicTableModel::TopicTableModel(QObject* parent)
    : SnapshotTableModel(allColumns(), parent) {
    setCellFunction(cellOf);
}

void TopicTableModel::setTopics(const QList<Topic>& topics) {
    QList<TopicRow> rows;
    rows.reserve(topics.size());
    for (const auto& topic : topics) {
        auto& use = rows.emplace_back(TopicRow{topic, m_use.value(topic.name)}).use;
        // A name with a space stands for several topics.
        if (!topic.name.contains(u' ')) {
            use.readers = m_readers.byTopic.value(topic.name);
            use.readerCertainty = m_readers.certainty;
        }
    }
    setRows(std::move(rows));
}

void TopicTableModel::addUse(const QHash<QString, TopicUse>& all, bool withFormats) {
    for (const auto& [name, use] : all.asKeyValueRange()) {
        auto& kept = m_use[name];
        kept.lastWriteMs = use.lastWriteMs;
        if (withFormats) {
            kept.format = use.format;
            kept.formatCertainty = use.formatCertainty;
        }
    }
}

QHash<int, QByteArray> TopicTableModel::roleNames() const {
    auto names = SnapshotTableModel::roleNames();
    names.insert(InternalRole, "internal");
    names.insert(TopicNameRole, "topicName");
    return names;
}

QString TopicTableModel::keyOf(const TopicRow& row) const {
    return row.topic.name;
}

QVariant TopicTableModel::cellOf(const TopicRow& row, int column, int role) {
    switch (role) {
    case InternalRole:
        return row.topic.internal;
    case TopicNameRole:
        return row.topic.name;
    case UnderMinIsrRole:
        return row.topic.underMinIsr;
    case StateRole:
        return stateName(statusOf(row.topic).level);
    case Qt::ToolTipRole:
        return toolTipOf(row, column);
    case kDoubtRole:
        if (showsAmount(column))
            return amountDoubtOf(amountIn(row.topic, column));
        return showsUse(column) ? useDoubtOf(row.use, column) : QVariant();
    // Whoever filters by "test" and deletes the result does not mean the topics that a test's group reads.
    case kFilterRole:
        return showsUse(column) ? QVariant(QString()) : QVariant();
    case Qt::DisplayRole:
    case SortRole:
    case NumberRole:
        return topicValueOf(row, static_cast<ColumnIndex>(column), role);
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
        if (column == MessagesColumn && role == kDoubtRole && !row.leaderSilent && row.messages() > 0)
            return explanation(Certainty::atMost(tr("compaction removes messages")));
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
    case kDoubtRole:
        if (row.leaderSilent && (column == NextColumn || column == MessagesColumn || column == BytesColumn))
            return explanation(Certainty::atLeast(tr("the leader does not answer")));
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
        return number(value, figureText({value, certainty}, text));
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
