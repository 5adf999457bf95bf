#include "models/groups/recent_commits.h"

#include "models/audit/audit_log.h"
#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/groups/text.h"
#include "models/operations/harm.h"
#include "models/past/offsets_walk.h"
#include "models/wire/admin_client.h"

#include <QDateTime>
#include <algorithm>

namespace models::groups {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kCommitHistoryMs = 3'600'000;
constexpr qint64 kCommitRecordsMax = 20'000;
constexpr past::Cost kCommitCostMax{.requests = 50, .bytes = 16 << 20};

struct CommitHistory {
    QList<wire::GroupRecord> records;
    bool isComplete = false; ///< It covers all of kCommitHistoryMs.
};

Result<CommitHistory> readCommitHistory(const client::ClientConfig& config, const wire::GroupRecordFilter& filter) {
    const auto topic = wire::OffsetsTopic::open(config);
    const auto positions = TRY(topic->positions(filter.partition, {topic->nowMs() - kCommitHistoryMs}));
    // Only the record before the first one proves that compaction has removed none.
    const qint64 needed = std::max<qint64>(0, positions.offsets.first() - 1);
    past::OffsetsWalk walk(topic, filter);
    past::Budget budget{kCommitCostMax};
    walk.endAt(positions.end);
    TRY(walk.readWholeTo(std::max({needed, positions.begin, positions.end - kCommitRecordsMax}), budget));
    const auto& found = walk.found();
    auto records = past::settleTransactions(found.records).records;
    records.removeIf([&found](const wire::GroupRecord& record) { return record.offset < found.wholeFrom; });
    return CommitHistory{records, found.wholeFrom <= needed && !found.hasMisplaced};
}

/// Removes the commits that were written while Samsa changed the group, as far as this profile's audit log knows.
void removeOwnCommits(operations::Context& context, const QString& group, QList<wire::GroupRecord>& records) {
    constexpr qint64 kClockSkewMs = 1000;
    const auto log = context.backend<audit::AuditLog>();
    if (!log)
        return;
    const audit::AuditQuery query{.sinceMs = QDateTime::currentMSecsSinceEpoch() - kCommitHistoryMs, .words = group};
    for (const auto& entry : (*log)->find(query).result().value_or(QList<audit::AuditEntry>()))
        if (entry.target == group && entry.outcome == audit::Outcome::Done)
            records.removeIf([&entry](const wire::GroupRecord& record) {
                return record.kind == wire::GroupRecord::Kind::Commit &&
                       record.timeMs >= entry.startedMs - kClockSkewMs && record.timeMs <= entry.endedMs + kClockSkewMs;
            });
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

CommitRun commitRunOf(const QList<wire::GroupRecord>& records, const QString& group) {
    constexpr qint64 kSameCommitMs = 200; // The subtasks of a job commit one checkpoint separately.
    CommitRun run;
    QHash<client::TopicPartition, qint64> offsets;
    for (const auto& record : records) {
        if (record.group != group)
            continue;
        if (record.kind != wire::GroupRecord::Kind::Commit || record.committed < 0) {
            run = {};
            continue;
        }
        if (std::exchange(offsets[record.partition], record.committed) > record.committed)
            run = {};
        if (run.count == 0)
            run = {1, record.timeMs, record.timeMs};
        else if (record.timeMs - run.lastMs > kSameCommitMs)
            run = {run.count + 1, run.firstMs, record.timeMs};
    }
    return run;
}

void warnIfStillCommitting(operations::Context& context, const QString& group, operations::Plan& plan) {
    const auto metadata = changes::metadataOf(context).value_or(client::ClusterMetadata());
    CommitHistory history;
    if (const auto* offsets = changes::topicIn(metadata, u"__consumer_offsets"_s);
        offsets != nullptr && !offsets->partitions.isEmpty()) {
        const auto count = static_cast<int>(offsets->partitions.size());
        const wire::GroupRecordFilter allGroups{{}, past::offsetsPartitionOf(group, count), count};
        history = context.once(u"groups/commits/%1"_s.arg(allGroups.partition), [&] {
            return readCommitHistory(context.cluster().config, allGroups).value_or(CommitHistory());
        });
    }
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    if (commitRunOf(history.records, group).isOngoing(nowMs))
        removeOwnCommits(context, group, history.records);
    if (const auto run = commitRunOf(history.records, group); run.isOngoing(nowMs))
        plan.harms.append(
            {operations::HarmKind::Overwriting,
             Text::tr("The group has no members but still commits, last at %1. A job such as Flink's is probably "
                      "running. Stop it first, or its next commit overwrites this change.")
                 .arg(format::dateTime(run.lastMs))});
    else if (!history.isComplete && onlyStoresOffsets(context, group))
        plan.warnings.append(
            Text::tr("The consumers of this group commit without joining it, as Flink's do, and Samsa could not check "
                     "whether they are running. Stop them first, or their next commit overwrites this change."));
}

} // namespace models::groups
