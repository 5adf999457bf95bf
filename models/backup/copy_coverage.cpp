#include "models/backup/copy_coverage.h"

#include "models/applications/reset_application.h"
#include "models/backup/copy_prospect.h"
#include "models/backup/save.h"
#include "models/backup/text.h"
#include "models/base/names.h"
#include "models/changes/batch_change.h"
#include "models/changes/cluster_reads.h"
#include "models/operations/harm.h"
#include "models/topics/alter_config.h"
#include "models/topics/delete_records.h"
#include "models/topics/delete_topic.h"
#include "models/wire/admin_client.h"

namespace models::backup {

using namespace Qt::StringLiterals;
using client::ConfigChange;
using operations::Context;

namespace {

/// Kafka cannot delete a topic on the condition that it is unchanged, so its producers must have been silent this long.
constexpr std::chrono::milliseconds kQuietBeforeDeletion{1000};
constexpr int kCatchUpRoundsMax = 3;

using PartitionOffsets = QMap<client::TopicPartition, qint64>;

bool mayAddPolicy(const ConfigChange& change, QLatin1String policy) {
    return change.name.endsWith(u"cleanup.policy") &&
           (change.value.contains(policy) || (change.op == ConfigChange::Op::Reset && policy == "delete"_L1));
}

/// The topics whose retention a planned change may shorten.
QStringList topicsRetainingLess(const topics::AlterConfig& change) {
    const auto isRetention = [](const ConfigChange& each) {
        return each.name == u"retention.ms" || each.name == u"retention.bytes" || mayAddPolicy(each, "delete"_L1);
    };
    if (change.resource.kind == client::ResourceKind::Topic && std::ranges::any_of(change.changes, isRetention))
        return {change.resource.name};
    return change.shortenedTopics;
}

/// Compaction can remove messages later, even if the plan finds none that go now.
bool startsCompaction(Context& context, const client::ConfigResource& resource, const ConfigChange& change) {
    if (!mayAddPolicy(change, "compact"_L1))
        return false;
    const auto entries = changes::settingsOf(context, resource).value_or(QList<client::ConfigEntry>());
    const auto entry = std::ranges::find(entries, change.name, &client::ConfigEntry::name);
    return entry == entries.end() || !entry->value.value_or(QString()).contains(u"compact");
}

Result<PartitionOffsets> offsetsOfTopics(Context& context, const QStringList& topics, client::OffsetAt at) {
    const auto metadata = TRY(changes::metadataOf(context));
    const QSet<QString> wanted(topics.cbegin(), topics.cend());
    QList<client::OffsetQuery> queries;
    for (const auto& partition : changes::partitionStates(metadata).keys())
        if (wanted.contains(partition.topic))
            queries.append({partition, at});
    PartitionOffsets offsets;
    if (queries.isEmpty())
        return offsets;
    for (const auto& answer : TRY(TRY(context.backend<wire::AdminClient>())->offsets(queries))) {
        if (answer.error)
            return fail(answer.error->code, client::partitionName(answer.partition), answer.error->why);
        offsets.insert(answer.partition, answer.offset);
    }
    return offsets;
}

/// The gaps of a copy that its undo would pass on to the cluster.
QList<Gap> gapsThatMatter(const Doomed& doomed, const Point& point) {
    // ACLs and schemas outlive their topic, and missed messages were gone before the change.
    static const QStringList kHarmless{u"acls"_s, u"schemas"_s, u"missed"_s};
    auto gaps = point.gaps();
    gaps.removeIf([&doomed](const Gap& gap) { return kHarmless.contains(gap.kind) || !doomed.deletes(gap.topic); });
    return gaps;
}

QString gapsClause(const QList<Gap>& gaps) {
    return gaps.isEmpty() ? QString() : Text::tr("it would have gaps. %1").arg(sentencesOf(gaps).join(u' ').chopped(1));
}

/// Adds a point to the copy.
Result<Point> saveRound(Context& context, Archive& archive, const Doomed& doomed, bool mayReveal, Stopper& stopper) {
    Activity unnoted({}, archive.name(), store::BackupNote::Activity::Saving);
    const SaveRequest request{
        .topics = doomed.topics, .mayReveal = mayReveal, .limits = doomed.limits, .skipped = {u"acls"_s, u"schemas"_s}};
    const Saved saved = TRY(save(context, archive, request, stopper, unnoted));
    if (saved.unreadable)
        return std::unexpected(*saved.unreadable);
    return saved.point;
}

/// Returns a clause if the point lacks something that the change removes.
QString whyUncovered(const Doomed& doomed, const Point& point, const PartitionOffsets& ends) {
    QStringList behind;
    for (const auto& [partition, end] : ends.asKeyValueRange()) {
        const auto limits = doomed.limits.constFind(partition.topic);
        const qint64 needed = limits == doomed.limits.cend() ? end : limits->value(partition.partition);
        if (point.topics.value(partition.topic).partitions.value(partition.partition).end < needed)
            behind.append(client::partitionName(partition));
    }
    if (!behind.isEmpty())
        return Text::tr("an open transaction keeps messages of %1 out of the copy").arg(changes::someOf(behind));
    return gapsClause(gapsThatMatter(doomed, point));
}

} // namespace

QStringList Doomed::deletedAmong(QStringList names) const {
    names.removeIf([this](const QString& each) { return !deletes(each); });
    return names;
}

Doomed doomedBy(const operations::Change& change) {
    Doomed doomed;
    for (const auto& part : changes::partsOf(change)) {
        if (const auto* deletion = part.as<topics::DeleteTopic>()) {
            doomed.topics.append(deletion->topic);
        } else if (const auto* reset = part.as<applications::ResetApplication>()) {
            doomed.topics += reset->deleted;
        } else if (const auto* purge = part.as<topics::DeleteRecords>()) {
            doomed.survivors.append(purge->topic);
            for (const auto& cut : purge->cuts)
                doomed.limits[purge->topic].insert(cut.partition.partition, cut.offset);
        } else if (const auto* settings = part.as<topics::AlterConfig>()) {
            doomed.survivors += topicsRetainingLess(*settings);
        }
    }
    doomed.survivors.removeDuplicates();
    doomed.topics += doomed.survivors;
    doomed.topics.removeDuplicates();
    return doomed;
}

Result<void> checkCopyHelps(Context& context, const operations::Change& change) {
    for (const auto& part : changes::partsOf(change)) {
        const auto* settings = part.as<topics::AlterConfig>();
        const auto* deletion = part.as<topics::DeleteTopic>();
        const auto isBeyond = [&](const ConfigChange& each) {
            return startsCompaction(context, settings->resource, each);
        };
        if ((deletion != nullptr && ownerOfTopic(deletion->topic) == TopicOwner::Kafka) ||
            (settings != nullptr && (std::ranges::any_of(settings->changes, isBeyond) ||
                                     (topicsRetainingLess(*settings).isEmpty() &&
                                      TRY(part->plan(context)).safety == operations::Safety::Destructive))))
            return fail(ErrorCode::Refused, u"--keep-copy"_s,
                        Text::tr("a copy cannot undo compaction, a loss in topics that Samsa cannot name, or the "
                                 "deletion of Kafka's own topics; make a backup instead"));
    }
    return {};
}

Result<void> checkCopyCanCover(Context& context, const Doomed& doomed) {
    if (doomed.deletedAmong(doomed.topics).isEmpty())
        return {};
    if (const Certainty groups = changes::groupVisibility(context); !groups.isExact())
        return fail(ErrorCode::Refused, u"--keep-copy"_s,
                    Text::tr("the copy may lack the offsets of groups, because %1; try again when all groups can be "
                             "read, or make a backup and then delete without a copy")
                        .arg(groups.reason));
    return {};
}

Result<void> saveCopy(Context& context, const Doomed& doomed, const QString& place, Stopper& stopper) {
    Archive archive = TRY(Archive::open({place}, true));
    // A purge leaves later messages alone, and the plan of a shorter retention says that they are not in the copy.
    const QStringList deleted = doomed.deletedAmong(doomed.topics);
    // The first round may take hours. The next one saves what has arrived meanwhile, and so on.
    TRY(saveRound(context, archive, doomed, true, stopper));
    auto ends = TRY(offsetsOfTopics(context, doomed.topics, client::OffsetAt::Latest));
    QString why;
    for (int round = 0; round < kCatchUpRoundsMax; ++round) {
        if (round > 0 || !deleted.isEmpty())
            TRY(stopper.wait(kQuietBeforeDeletion));
        const Point point = TRY(saveRound(context, archive, doomed, true, stopper));
        const auto now = TRY(offsetsOfTopics(context, deleted, client::OffsetAt::Latest));
        QStringList growing;
        for (const auto& [partition, end] : now.asKeyValueRange())
            if (std::exchange(ends[partition], end) != end && !growing.contains(partition.topic))
                growing.append(partition.topic);
        why = growing.isEmpty()
                  ? whyUncovered(doomed, point, ends)
                  : Text::tr("messages keep arriving in %1; stop the producers first").arg(changes::someOf(growing));
        if (why.isEmpty())
            return {};
    }
    return fail(ErrorCode::Refused, {}, why);
}

Result<void> saveUnaskedCopy(Context& context, const Doomed& doomed, const QList<Gap>& foreseen, const QString& place,
                             Stopper& stopper) {
    // A transaction may have begun since the plan was made.
    if (!context.allowed().contains(operations::HarmKind::DataLoss)) {
        const auto open = TRY(findOpenTransactions(context, TRY(findDoomedMessages(context, doomed))));
        TRY(operations::checkAllowed(open.harms, context.allowed()));
    }
    Archive archive = TRY(Archive::open({place}, true));
    const QStringList deleted = doomed.deletedAmong(doomed.topics);
    const auto ends = TRY(offsetsOfTopics(context, deleted, client::OffsetAt::Latest));
    Point point = TRY(saveRound(context, archive, doomed, false, stopper));
    if (TRY(offsetsOfTopics(context, deleted, client::OffsetAt::Latest)) != ends)
        point = TRY(saveRound(context, archive, doomed, false, stopper));
    auto gaps = gapsThatMatter(doomed, point);
    gaps.removeIf([&foreseen](const Gap& gap) {
        const auto isSame = [&gap](const Gap& each) { return each.topic == gap.topic && each.kind == gap.kind; };
        // Any other transaction is that of a producer that is still writing, whose last messages were not promised.
        return gap.kind.endsWith(u"-transaction") || std::ranges::any_of(foreseen, isSame);
    });
    if (!gaps.isEmpty())
        return fail(ErrorCode::Refused, {}, gapsClause(gaps));
    return {};
}

Result<QList<Gap>> deletedAfterCopy(Context& context, const QString& place, const QStringList& topics) {
    QList<Gap> gaps;
    if (topics.isEmpty())
        return gaps;
    const Archive archive = TRY(Archive::open({place}));
    const auto points = TRY(archive.manifests());
    const Point point = points.isEmpty() ? Point() : TRY(archive.read(points.last()));
    const auto starts = TRY(offsetsOfTopics(context, topics, client::OffsetAt::Earliest));
    QMap<QString, qint64> counts;
    for (const auto& [partition, start] : starts.asKeyValueRange())
        counts[partition.topic] +=
            std::max<qint64>(0, start - point.topics.value(partition.topic).partitions.value(partition.partition).end);
    for (const auto& [topic, count] : counts.asKeyValueRange())
        if (count > 0)
            gaps.append({topic, u"missed"_s,
                         Text::tr("%1 has deleted up to %2 that arrived after the copy was made. Undo cannot bring "
                                  "them back.")
                             .arg(topic, messageCount(count))});
    return gaps;
}

} // namespace models::backup
