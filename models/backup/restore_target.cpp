// Compares the chosen topics with the target cluster, and with the journals of earlier restores.
#include "models/access/broker_security.h"
#include "models/backup/batches.h"
#include "models/backup/probes.h"
#include "models/backup/restore.h"
#include "models/backup/text.h"
#include "models/base/failure_names.h"
#include "models/base/names.h"
#include "models/changes/cluster_reads.h"
#include "models/operations/harm.h"
#include "models/operations/shell_text.h"
#include "models/wire/admin_client.h"

namespace models::backup {

using namespace Qt::StringLiterals;

namespace {

/// The first and the end offset of each partition.
Result<QList<std::pair<qint64, qint64>>> extentsOf(operations::Context& context, const client::TopicState& topic) {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    QList<std::pair<qint64, qint64>> extents(topic.partitions.size());
    for (const auto at : {client::OffsetAt::Earliest, client::OffsetAt::Latest}) {
        QList<client::OffsetQuery> queries;
        for (const auto& partition : topic.partitions)
            queries.append({{topic.name, partition.partition}, at});
        for (const auto& answer : TRY(admin->offsets(queries))) {
            if (answer.error)
                return fail(answer.error->code, client::partitionName(answer.partition), answer.error->why);
            if (const int i = answer.partition.partition; i >= 0 && i < extents.size())
                (at == client::OffsetAt::Earliest ? extents[i].first : extents[i].second) = answer.offset;
        }
    }
    return extents;
}

/// Reads one message from each partition in `offsets`, if the target still has that offset.
Result<QList<client::Record>> messagesAt(operations::Context& context, const TopicRestore& topic,
                                         const QMap<int, qint64>& offsets) {
    QList<client::Record> messages;
    Probe probe{.readCommitted = false};
    for (const auto& [number, offset] : offsets.asKeyValueRange())
        if (const auto [first, end] = topic.extents.value(number); offset >= first && offset < end)
            probe.ranges.append({number, offset, offset + 1});
    probe.take = [&](const wire::ScanBatch& batch) -> Result<void> {
        const auto view = broker::protocol::RecordBatchView::parse(broker::asBytes(batch.wire));
        if (!view) // Only librdkafka gives no batch, and a restore does not write through it.
            return {};
        return forEachMessage(*view, [&](const broker::protocol::RecordView& record) -> Result<void> {
            if (record.offset == offsets.value(batch.partition)) {
                messages.append(recordOf(record));
                messages.last().partition = batch.partition;
                messages.last().producerId = batch.producerId;
            }
            return {};
        });
    };
    const auto scan = TRY(wire::TopicScan::open(context.cluster().config));
    TRY(probe.run(*scan, topic.target));
    return messages;
}

/// A log that was rewound or truncated lacks what the journal has counted, even if it has grown again.
Result<bool> hasLostRestored(operations::Context& context, const TopicRestore& topic, const Journal& journal) {
    QMap<int, qint64> lastOffsets;
    for (int i = 0; i < journal.partitions.size(); ++i) {
        if (topic.extents.value(i).second < journal.partitions[i].targetNext)
            return true;
        if (journal.partitions[i].sequence > 0)
            lastOffsets.insert(i, journal.partitions[i].targetNext - 1);
    }
    return std::ranges::any_of(TRY(messagesAt(context, topic, lastOffsets)), [&journal](const client::Record& each) {
        return each.producerId != journal.partitions[each.partition].producerId;
    });
}

/// The saved topic itself is taken to have a message if it has the offset. After a rewind, that may be wrong.
Result<void> checkSameLog(operations::Context& context, const Archive& archive, const TopicRestore& topic) {
    QMap<int, qint64> offsets;
    QMap<int, client::Record> saved;
    for (int i = 0; i < topic.bounds.size(); ++i) {
        const SavedPartition& partition = topic.chosen.topic.partitions[i];
        const Stretch shared{std::max(partition.start, topic.extents[i].first),
                             std::min(partition.end, topic.extents[i].second)};
        const auto note = [&](const broker::protocol::RecordView& record) -> Result<void> {
            if (shared.has(record.offset, record.timestamp)) {
                offsets.insert(i, record.offset);
                saved.insert(i, recordOf(record));
            }
            return {};
        };
        for (auto chunk = partition.chunks.crbegin(); chunk != partition.chunks.crend() && !saved.contains(i); ++chunk)
            if (shared.first < shared.next && shared.reaches(*chunk))
                TRY(archive.forEachBatch(*chunk, [&note](const auto& batch) { return forEachMessage(batch, note); }));
    }
    for (const auto& now : TRY(messagesAt(context, topic, offsets)))
        if (const client::Record& then = saved[now.partition];
            now.timestampMs != then.timestampMs ||
            (!topic.chosen.isMasked && (now.key != then.key || now.value != then.value)))
            return fail(ErrorCode::Refused, topic.target,
                        Text::tr("it was rewound or truncated after the backup, and has other messages at the saved "
                                 "offsets; restore it from %1 under another name (--rename)")
                            .arg(archive.name()));
    return {};
}

/// Returns nothing if the journal belongs to a topic that has been deleted since.
Result<std::optional<Journal>> journalOf(const QString& file, const client::TopicState* existing) {
    const auto journal = TRY(readJournal(file));
    const bool isOfThisTopic =
        journal && existing != nullptr &&
        (journal->topicId == existing->topicId || (journal->topicId.isEmpty() && journal->partitions.isEmpty()));
    return isOfThisTopic ? journal : std::nullopt;
}

const client::TopicState* existingTopic(const client::ClusterMetadata& metadata, const QString& name) {
    const auto* topic = changes::topicIn(metadata, name);
    return topic != nullptr && !topic->partitions.isEmpty() ? topic : nullptr;
}

Result<void> checkRenames(const RestoreBackup& request, const Selection& selection) {
    for (const auto& from : request.renames.keys())
        if (!selection.topics.contains(from))
            return fail(ErrorCode::NotFound, u"--rename"_s, Text::tr("%1 is not among the restored topics").arg(from));
    QSet<QString> targets;
    for (const auto& name : selection.topics.keys()) {
        const QString target = request.renames.value(name, name);
        if (!isTopicName(target) || ownerOfTopic(target) == TopicOwner::Kafka)
            return fail(ErrorCode::Invalid, u"--rename"_s, Text::tr("a topic cannot be called %1").arg(target));
        if (targets.contains(target))
            return fail(ErrorCode::Invalid, u"--rename"_s,
                        Text::tr("two topics would both be restored to %1").arg(target));
        targets.insert(target);
    }
    return {};
}

/// A backup that was added while a restore was interrupted must not change what that restore continues with.
Result<Selection> selectToContinue(const Archive& archive, const RestoreBackup& request,
                                   const client::ClusterMetadata& metadata) {
    Selection selection = TRY(select(archive, request.choice));
    for (const auto& name : request.choice.newestPoint.isEmpty() ? selection.topics.keys() : QStringList()) {
        const QString target = request.renames.value(name, name);
        const auto journal = TRY(journalOf(journalPath(metadata.clusterId, target), existingTopic(metadata, target)));
        if (!journal || journal->isFinished || !journal->source.startsWith(archive.id()))
            continue;
        Choice earlier = request.choice;
        earlier.newestPoint = journal->newestPoint;
        return select(archive, earlier).value_or(selection);
    }
    return selection;
}

/// Samsa creates the record of resends by itself, so a cluster may have one before anything is restored. That must not
/// stop the restore of the other topics.
Result<void> keepOwnResendRecord(const RestoreBackup& request, const client::ClusterMetadata& metadata,
                                 Selection& selection) {
    const QString name = kResendRecordTopic.toString();
    const auto* existing = existingTopic(metadata, name);
    if (existing == nullptr || !selection.topics.contains(name) || request.choice.topics.contains(name) ||
        request.renames.contains(name) || TRY(journalOf(journalPath(metadata.clusterId, name), existing)))
        return {};
    if (selection.topics.take(name).topic.id != existing->topicId)
        selection.warnings.append(Text::tr("This cluster keeps its own record of resends, so dead letters that were "
                                           "sent again before the backup may count as open."));
    return {};
}

/// The offset from which a restore has sent all that it wanted, or -1 if it has left out messages after its first one.
qint64 firstSentOf(Stretch stretch, QList<Stretch> held) {
    std::ranges::sort(held, {}, &Stretch::first);
    for (const auto& each : std::as_const(held)) {
        if (each.next <= stretch.first || each.first >= stretch.next)
            continue;
        if (each.first > stretch.first || each.untilMs)
            return -1;
        stretch.first = each.next;
    }
    return stretch.first;
}

/// Carries over what earlier restores have delivered, so that no later one adds the same messages.
void keepDeliveries(const Journal& finished, const QList<std::pair<qint64, qint64>>& extents, Journal& next) {
    next.deliveries = finished.deliveries;
    for (int i = 0; i < finished.partitions.size(); ++i) {
        const PartitionProgress& progress = finished.partitions[i];
        Stretch stretch = progress.bounds.wanted;
        // What the saved topic itself still had was not delivered, and it may have deleted that since.
        for (const auto& held : progress.bounds.held)
            if (held.first > stretch.first && held.next >= stretch.next && !held.untilMs)
                stretch.next = std::min(stretch.next, held.first);
        const bool wasAlone = progress.targetNext - progress.targetStart == progress.messages;
        if (progress.messages > 0)
            next.deliveries.insert(i,
                                   {finished.lineageOf(i), stretch, progress.targetNext,
                                    wasAlone ? progress.targetStart : -1, firstSentOf(stretch, progress.bounds.held)});
    }
    next.deliveries.removeIf(
        [&extents](const auto& each) { return each.value().targetNext <= extents.value(each.key()).first; });
}

/// The saved offset before which the target, which now begins at `first`, may have deleted a delivery's messages.
/// `isExact` is cleared if it may still have some of them.
qint64 deletedUntil(const Delivery& delivery, qint64 first, bool& isExact) {
    const Stretch& stretch = delivery.stretch;
    const qint64 sent = std::max(stretch.first, delivery.firstSent);
    if (first <= std::max<qint64>(0, delivery.targetStart))
        return sent;
    isExact = delivery.targetStart >= 0 && delivery.firstSent >= 0 &&
              delivery.targetNext - delivery.targetStart == stretch.next - sent;
    return isExact ? sent + first - delivery.targetStart : stretch.next;
}

/// Leaves out what earlier restores have brought. The saved topic itself gets those again that it has deleted since.
/// Any other topic does not, or a standby would get its expired messages with each restore.
void holdDeliveries(TopicRestore& topic) {
    bool lacksSome = false, mayDouble = false;
    for (int i = 0; i < topic.bounds.size(); ++i) {
        auto deliveries = topic.journal.deliveries.values(i);
        deliveries.removeIf([&topic](const Delivery& each) { return !each.lineage.startsWith(topic.journal.lineage); });
        const auto isOfOtherLog = [&](const Delivery& each) { return each.lineage != topic.journal.lineageOf(i); };
        mayDouble = deliveries.removeIf(isOfOtherLog) > 0 || mayDouble;
        std::ranges::sort(deliveries, {}, &Delivery::targetNext);
        const qsizetype heldBefore = topic.bounds[i].held.size();
        for (const auto& each : std::as_const(deliveries)) {
            bool isExact = true;
            const qint64 until = deletedUntil(each, topic.extents[i].first, isExact);
            Stretch stretch = each.stretch;
            if (topic.isSameTopic && isExact)
                stretch.first = until;
            // What a later delivery has left out, the earlier ones account for.
            const bool isOldest = topic.bounds[i].held.size() == heldBefore;
            lacksSome = lacksSome || (isOldest && std::max(topic.bounds[i].wanted.first, stretch.first) < until);
            topic.bounds[i].held.append(stretch);
        }
    }
    if (mayDouble)
        topic.chosen.differences.append(
            {u"doubled"_s,
             Text::tr("A partition was rewound or truncated between this backup and one that was restored "
                      "to %1 earlier, so it may get its older messages twice.")
                 .arg(topic.target)});
    if (lacksSome)
        topic.chosen.differences.append(
            {u"deleted-again"_s, Text::tr("%1 may have deleted messages that an earlier restore had brought, and they "
                                          "are not restored again. To get them, choose another name (--rename).")
                                     .arg(topic.target)});
}

Result<void> compareWithTarget(operations::Context& context, const Archive& archive, const RestoreBackup& request,
                               TopicRestore& topic) {
    const SavedTopic& saved = topic.chosen.topic;
    const client::TopicState& existing = *topic.existing;
    if (existing.partitions.size() < saved.partitions.size())
        return fail(
            ErrorCode::Refused, topic.target,
            Text::tr(
                "it has %1, but the backup has %2; add partitions, or restore it from %3 under another name (--rename)")
                .arg(changes::partitionCount(existing.partitions.size()),
                     changes::partitionCount(saved.partitions.size()), request.address.place));
    const auto& extents = topic.extents = TRY(extentsOf(context, existing));
    auto journal = TRY(journalOf(topic.journalFile, &existing));
    if (journal && TRY(hasLostRestored(context, topic, *journal))) {
        if (!existing.topicId.isEmpty() && !journal->isFinished) // A topic without an ID may have been created again.
            return fail(ErrorCode::Refused, topic.target,
                        Text::tr("it has lost messages that were restored; delete it, and restore it again"));
        journal.reset();
    }
    topic.isSameTopic = topic.isAtHome && existing.topicId == saved.id &&
                        (!saved.id.isEmpty() || request.survivors.contains(saved.name));
    for (const auto& [first, end] : extents)
        topic.heldOffsets += end - first;
    // A finished restore can be repeated once the target has deleted messages, unless it still has groups to place.
    bool hasDeleted = false;
    for (int i = 0; journal && i < journal->partitions.size(); ++i)
        hasDeleted = hasDeleted || extents.value(i).first > journal->partitions[i].targetFirst;
    const bool hasGroupsLeft =
        journal && topic.heldOffsets > 0 &&
        std::ranges::any_of(topic.groupsLeft(request) + journal->staleGroups, [&](const QString& each) {
            return !request.skipped.contains(u"groups") && !journal->placedGroups.contains(each);
        });
    if (journal && journal->source == topic.journal.source && (!journal->isFinished || !hasDeleted || hasGroupsLeft)) {
        topic.journal = *journal;
        topic.isResumed = true;
        if (!journal->partitions.isEmpty())
            return {};
    } else if (journal && !journal->putBack.isEmpty()) {
        journal->topic = topic.target;
        return fail(ErrorCode::Refused, topic.target, liftedSentence(*journal, topic.journalFile));
    } else if (journal && !journal->isFinished) {
        return fail(ErrorCode::Refused, topic.target,
                    Text::tr("another restore to it is unfinished; continue it with %1, or give it up by deleting the "
                             "topic or the file %2")
                        .arg(journal->options, topic.journalFile));
    }
    if (journal && journal->isFinished)
        keepDeliveries(*journal, extents, topic.journal);
    for (int i = 0; topic.isSameTopic && i < topic.bounds.size(); ++i)
        topic.bounds[i].held.append({extents[i].first, extents[i].second});
    holdDeliveries(topic);
    if (topic.heldOffsets > 0 && !request.appends)
        return fail(
            ErrorCode::Refused, topic.target,
            Text::tr(
                "it already has messages; restore it under another name (--rename), or add to its end (--append)"));
    noteStaleGroups(topic);
    return topic.isSameTopic ? checkSameLog(context, archive, topic) : Result<void>();
}

/// Identifies the log that was saved, whichever backup it came from.
void noteLineage(const Archive& archive, const ChosenTopic& chosen, Journal& journal) {
    const SavedTopic& saved = chosen.topic;
    journal.lineage = QStringList{chosen.clusterId, saved.name,
                                  saved.id.isEmpty() || chosen.isMasked ? archive.id() + saved.id : saved.id}
                          .join(u' ');
    for (const auto& partition : saved.partitions)
        journal.rewinds.append(partition.rewinds > 0 ? u" %1 %2"_s.arg(archive.id()).arg(partition.rewinds)
                                                     : QString());
}

/// The offsets are read before the ends of the targets, so that none is beyond an end unless it is stale.
Result<QHash<QString, QMap<QString, SavedGroup>>> readersOfTargets(operations::Context& context,
                                                                   const RestoreBackup& request,
                                                                   const Selection& selection,
                                                                   const client::ClusterMetadata& metadata) {
    QMap<QString, bool> groups;
    bool anyExists = false;
    for (const auto& [name, chosen] : selection.topics.asKeyValueRange()) {
        anyExists = anyExists || existingTopic(metadata, request.renames.value(name, name)) != nullptr;
        for (const auto& [group, saved] : chosen.topic.groups.asKeyValueRange())
            groups.insert(group, saved.isShare);
    }
    if (!anyExists)
        return {};
    return readPositions(context, groups);
}

} // namespace

PartitionProgress TopicRestore::progressOf(int partition) const {
    const auto [first, end] = extents.value(partition);
    return journal.partitions.value(partition, {.bounds = bounds[partition],
                                                .next = bounds[partition].wanted.first,
                                                .targetFirst = first,
                                                .targetStart = end,
                                                .targetNext = end});
}

qint64 TopicRestore::count(bool& isExact) const {
    qint64 total = 0;
    for (int i = 0; i < bounds.size(); ++i)
        total += bounds[i].count(chosen.topic.partitions[i], isExact);
    return total;
}

bool TopicRestore::lacksNothing() const {
    bool isExact = true;
    return !isResumed && !movesGroups && (isSameTopic || !journal.deliveries.isEmpty()) && count(isExact) == 0;
}

QMap<QString, QString> TopicRestore::settingsWith(const RestoreBackup& request) const {
    auto all = chosen.topic.inherited;
    all.insert(chosen.topic.settings);
    for (const auto& name : removedLimits)
        all.insert(name, u"-1"_s);
    all.insert(request.settings);
    return all;
}

QStringList TopicRestore::groupsLeft(const RestoreBackup& request) const {
    QStringList groups =
        request.skipped.contains(u"groups") ? QStringList() : chosen.topic.groups.keys() + journal.staleGroups;
    groups.removeDuplicates();
    groups.removeIf([this](const QString& group) { return journal.placedGroups.contains(group); });
    return groups;
}

QList<client::AclRule> TopicRestore::acls(const RestoreBackup& request) const {
    QList<client::AclRule> rules;
    if (!journal.createsTopic || journal.isFinished || request.skipped.contains(u"acls"))
        return rules;
    for (auto rule : chosen.topic.acls) {
        const bool isOfTopic = rule.resource == client::AclResource::Topic;
        if (!isOfTopic && request.skipped.contains(u"groups"))
            continue;
        // A renamed topic gets what its prefixes and wildcards allowed and denied, and no other topic gets anything.
        if (isOfTopic && target != chosen.topic.name) {
            rule.name = target;
            rule.pattern = client::AclPattern::Literal;
        }
        rules.append(rule);
    }
    return rules;
}

Result<MissingAcls> missingAcls(operations::Context& context, QList<client::AclRule> saved,
                                const QList<client::AclRule>& present) {
    saved.removeIf([&present](const client::AclRule& rule) { return present.contains(rule); });
    const auto dialect = TRY(access::readAclDialect(context, saved));
    MissingAcls missing;
    for (const auto& rule : std::as_const(saved)) {
        const QString why = access::whyIneffective(rule, dialect);
        if (why.isEmpty()) {
            missing.usable.append(rule);
            continue;
        }
        missing.leftOut.append(
            {u"acl"_s,
             Text::tr("The ACL “%1” cannot work here, and is left out: %2.").arg(access::sentenceOf(rule), why)});
        // Even an ACL that matches nobody closes its resource where the brokers allow everyone without one.
        if (rule.permission == client::AclPermission::Deny ||
            access::readBrokerSecurity(context).allowsEveryone != false)
            missing.leftOut.last().harm = operations::HarmKind::Leak;
    }
    return missing;
}

Result<Restore> prepareRestore(operations::Context& context, const Archive& archive, const RestoreBackup& request) {
    const auto metadata = TRY(changes::metadataOf(context));
    Restore restore{TRY(selectToContinue(archive, request, metadata))};
    TRY(keepOwnResendRecord(request, metadata, restore.selection));
    TRY(checkRenames(request, restore.selection));
    restore.brokers = static_cast<int>(metadata.brokers.size());
    const auto readers = TRY(readersOfTargets(context, request, restore.selection, metadata));
    for (const auto& chosen : std::as_const(restore.selection.topics)) {
        const SavedTopic& saved = chosen.topic;
        TopicRestore topic{chosen, request.renames.value(saved.name, saved.name)};
        topic.journalFile = journalPath(metadata.clusterId, topic.target);
        topic.journal.source =
            (QStringList{archive.id(), saved.name, QString::number(request.choice.untilMs.value_or(-1)),
                         request.skipped.contains(u"schemas") || saved.schemas.isEmpty() ? u"ids"_s : u"schemas"_s} +
             chosen.points)
                .join(u' ');
        noteLineage(archive, chosen, topic.journal);
        topic.isAtHome = metadata.clusterId == chosen.clusterId && topic.target == saved.name;
        topic.journal.options = operations::shellLine(QStringList{u"samsa"_s} + request.commands().first() +
                                                      context.cluster().commandOptions);
        topic.journal.newestPoint = restore.selection.newestPoint;
        for (const auto& partition : saved.partitions)
            topic.bounds.append(Bounds{{partition.start, partition.end, request.choice.untilMs}});
        if (const auto* existing = existingTopic(metadata, topic.target)) {
            topic.existing = *existing;
            topic.readers = readers.value(topic.target);
            TRY(compareWithTarget(context, archive, request, topic));
        } else {
            topic.journal.createsTopic = true;
        }
        for (int i = 0; i < std::min(topic.journal.partitions.size(), topic.bounds.size()); ++i) {
            topic.bounds[i] = topic.journal.partitions[i].bounds;
            topic.bounds[i].wanted.first = topic.journal.partitions[i].next;
        }
        topic.takesSettings = topic.journal.createsTopic || (request.isUndo && !request.survivors.contains(saved.name));
        if (topic.takesSettings && topic.journal.partitions.isEmpty()) { // A later run finds the settings in place.
            keepOwnRetention(context, request, topic);
            topic.removedLimits = limitsToRemove(topic, request);
        }
        topic.journal.clusterKey = context.cluster().key;
        topic.journal.topic = topic.target;
        for (const auto& name : topic.lacksNothing() && !topic.isSameTopic ? topic.groupsLeft(request) : QStringList())
            topic.movesGroups =
                topic.movesGroups || !TRY(placementOf(archive, topic, name, topic.readers.value(name))).moves.isEmpty();
        restore.topics.append(topic);
    }
    return restore;
}

} // namespace models::backup
