#include "models/groups/recent_commits.h"

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/groups/text.h"
#include "models/wire/admin_client.h"
#include "models/wire/record_copy.h"
#include "models/wire/topic_tail.h"

#include <QDateTime>
#include <QtEndian>

namespace models::groups {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kCommitHistoryMs = 3'600'000;
constexpr qint64 kCommitRecordsMax = 20'000;
constexpr qint64 kCommitBytesMax = 16 << 20;

struct CommitHistory {
    QList<client::Record> records;
    bool isComplete = false; ///< It covers all of kCommitHistoryMs.
};

CommitHistory readCommitHistory(const client::ClientConfig& config, const QString& topic, int partition) {
    const auto scan = wire::TopicScan::open(config);
    if (!scan)
        return {};
    const auto spans = (*scan)->spans(topic, {QDateTime::currentMSecsSinceEpoch() - kCommitHistoryMs, {partition}});
    if (!spans || !spans->contains(partition) || spans->value(partition).error)
        return {};
    const auto span = spans->value(partition);
    const qint64 from = std::max(span.begin, span.end - kCommitRecordsMax);
    QList<client::Record> records;
    const auto read = wire::visitRecords(
        **scan, topic, {{partition, from, span.end}},
        {.bytesMax = kCommitBytesMax, .patience = std::chrono::seconds(3)},
        [&](const wire::ScanBatch& batch, const wire::RawRecord& raw) { records.append(wire::recordOf(batch, raw)); });
    return {records, read && read->end == wire::ScanEnd::Finished && read->problems.isEmpty() && from == span.begin};
}

/// Whether the group was created by a commit and has never had a member.
bool onlyStoresOffsets(operations::Context& context, const QString& group) {
    const auto groups = context.once(u"groups/without-protocol"_s, [&context] {
        QSet<QString> ids;
        if (const auto admin = context.backend<wire::AdminClient>())
            for (const auto& listing : (*admin)->groups().value_or(QList<client::GroupListing>()))
                if (listing.simple)
                    ids.insert(listing.id);
        return ids;
    });
    return groups.contains(group);
}

} // namespace

bool CommitRun::isOngoing(qint64 nowMs) const {
    constexpr int kCommitsMin = 3;
    constexpr qint64 kPauseMinMs = 30'000;
    return count >= kCommitsMin && nowMs - lastMs <= std::max(kPauseMinMs, 3 * (lastMs - firstMs) / (count - 1));
}

CommitRun commitRunOf(const QList<client::Record>& records, const QString& group) {
    // Each key begins with a record type and the group's ID. Types 0 and 1 are commits, whose value begins with a
    // version and the offset. The other types record members.
    constexpr qsizetype kTypeBytes = 2;
    constexpr qint64 kSameCommitMs = 200; // The subtasks of a job commit one checkpoint separately.
    QByteArray name = group.toUtf8();
    const auto length = qToBigEndian(static_cast<quint16>(name.size()));
    name.prepend(reinterpret_cast<const char*>(&length), sizeof length);
    CommitRun run;
    QHash<QByteArray, qint64> offsets;
    for (const auto& record : records) {
        if (!record.key || record.key->size() < kTypeBytes ||
            !QByteArrayView(*record.key).sliced(kTypeBytes).startsWith(name))
            continue;
        if (qFromBigEndian<qint16>(record.key->constData()) > 1 || !record.value ||
            record.value->size() < kTypeBytes + 8) {
            run = {};
            continue;
        }
        const auto offset = qFromBigEndian<qint64>(record.value->constData() + kTypeBytes);
        if (std::exchange(offsets[*record.key], offset) > offset)
            run = {};
        if (run.count == 0)
            run = {1, record.timestampMs, record.timestampMs};
        else if (record.timestampMs - run.lastMs > kSameCommitMs)
            run = {run.count + 1, run.firstMs, record.timestampMs};
    }
    return run;
}

void warnIfStillCommitting(operations::Context& context, const QString& group, operations::Plan& plan) {
    const auto metadata = changes::metadataOf(context).value_or(client::ClusterMetadata());
    CommitHistory history;
    if (const auto* offsets = changes::topicIn(metadata, u"__consumer_offsets"_s);
        offsets != nullptr && !offsets->partitions.isEmpty()) {
        const int partition = changes::offsetsPartitionOf(group, *offsets).partition;
        history = context.once(u"groups/commits/%1"_s.arg(partition),
                               [&] { return readCommitHistory(context.cluster().config, offsets->name, partition); });
    }
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    if (const auto run = commitRunOf(history.records, group); run.isOngoing(nowMs))
        plan.warnings.append(
            Text::tr("The group has no members but still commits, most recently %1. A job such as Flink's is probably "
                     "running. Stop it first, or its next commit overwrites this change.")
                .arg(format::age(std::max<qint64>(0, nowMs - run.lastMs))));
    else if (!history.isComplete && onlyStoresOffsets(context, group))
        plan.warnings.append(
            Text::tr("The consumers of this group commit without joining it, as Flink's do, and Samsa could not check "
                     "whether they are running. Stop them first, or their next commit overwrites this change."));
}

} // namespace models::groups
