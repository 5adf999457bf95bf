#include "models/replay/facts.h"

#include "models/base/format.h"
#include "models/base/language.h"
#include "models/client/registry_settings.h"
#include "models/providers/provider_admin.h"
#include "models/replay/copy_checks.h"
#include "models/replay/earlier_imports.h"
#include "models/replay/edit_preview.h"
#include "models/replay/export_findings.h"
#include "models/replay/letters/letter_selection.h"
#include "models/replay/letters/letter_source.h"
#include "models/replay/message_selection.h"
#include "models/replay/plan_memory.h"
#include "models/replay/replay_history.h"
#include "models/replay/replay_ranges.h"
#include "models/replay/resume.h"
#include "models/replay/run/replay_position.h"
#include "models/replay/target_topic.h"
#include "models/replay/text.h"
#include "models/sending/sampling.h"
#include "models/wire/admin_client.h"
#include "models/wire/batch_producer.h"
#include "models/wire/fetch_reader.h"

#include <QDateTime>
#include <QFileInfo>
#include <QRandomGenerator>
#include <algorithm>
#include <cmath>
#include <future>

namespace models::replay {
namespace {

using Level = Finding::Level;

constexpr qint64 kKeptSampleBytesMax = 4 << 20;
constexpr std::size_t kTopicsAtOnceMax = 8; ///< Each takes a thread, and dead letters may come from hundreds.
constexpr qint64 kPreviewedMax = 100'000;
constexpr qint64 kPreviewedQuicklyMax = 10'000; ///< For a plan that follows a form.

} // namespace

bool Prepared::blocked() const {
    return std::any_of(findings.begin(), findings.end(),
                       [](const Finding& finding) { return finding.level == Level::Blocker; });
}

bool Prepared::goesBack() const {
    return order.edits && order.edits->toOriginal;
}

QStringList Prepared::targetTopics() const {
    return goesBack() ? editPreview->topics.keys() : QStringList(order.targetTopic);
}

PlannedCount countOf(const QList<Prepared>& parts) {
    PlannedCount count;
    qint64 guessed = 0;
    bool hasGuess = false;
    for (const auto& part : parts) {
        const bool isNewImport = !part.order.file.isEmpty() && !part.earlier;
        const auto exact = isNewImport ? std::optional(part.source.file.messages) : part.messagesLeft;
        const qint64 limit = part.order.options.limit;
        const qint64 most = exact.value_or(limit > 0 ? std::min(limit, part.offsetsLeft()) : part.offsetsLeft());
        count.messages += most;
        count.isExact = count.isExact && (exact || most == 0);
        guessed += part.messagesGuess.value_or(most);
        hasGuess = hasGuess || part.messagesGuess;
        const qint64 bytes = isNewImport ? part.source.file.bytes : most == 0 ? 0 : part.bytesGuess();
        count.bytes = bytes < 0 || count.bytes < 0 ? -1 : count.bytes + bytes;
    }
    if (hasGuess)
        count.guess = guessed;
    return count;
}

qint64 Prepared::offsetsLeft() const {
    return offsetCountOf(leftOf(order.ranges, positions));
}

QStringList Prepared::leftOut() const {
    QStringList sentences;
    if (order.decided.undecoded > 0)
        sentences << Text::tr("Messages of %1 that the filter could not decode were not sent (%2).")
                         .arg(order.sourceTopic, format::count(order.decided.undecoded));
    if (const auto expired = parseOffsets(order.decided.expired))
        sentences << Text::tr("Messages were deleted from %1 before they could be sent (up to %2).")
                         .arg(order.sourceTopic, format::count(offsetCountOf(*expired)));
    for (const auto& group : letters.leftOut)
        if (group.reason == deadletters::LeftOutLetters::Reason::NothingToSend)
            sentences << group.sentence();
    if (const qint64 open = source.file.exported.open.lines; open > 0)
        sentences << Text::tr("Messages whose transaction was still open during the export were not sent (%1).")
                         .arg(format::count(open));
    return sentences;
}

qint64 Prepared::bytesGuess() const {
    if (source.sample.count == 0)
        return -1;
    const qint64 messages = messagesLeft.value_or(messagesGuess.value_or(offsetsLeft()));
    return std::llround(static_cast<double>(messages) * static_cast<double>(source.sample.bytes) /
                        static_cast<double>(source.sample.count));
}

QString newReplayId() {
    return QStringLiteral("r-%1").arg(QRandomGenerator::system()->generate(), 8, 16, QLatin1Char('0'));
}

namespace {

/// It reads the target while the caller reads the source, and the future's destructor waits for that. So a target
/// that lacks a leader is only read if the caller asks for it.
std::future<sending::TargetSample> sampleOfTarget(const Prepared& prepared, const PlanMemory& memory,
                                                  const QString& topic, const TargetFacts& target,
                                                  bool mayReadAhead = true) {
    if (memory.samples.contains(topic))
        return std::async(std::launch::deferred, [known = memory.samples.value(topic)] { return known; });
    if (prepared.newTopic)
        return std::async(std::launch::deferred,
                          [count = target.partitions] { return sending::TargetSample{.keys = {count}}; });
    const bool readsAhead = mayReadAhead && target.exists && target.withoutLeader == 0 && !prepared.done();
    return wire::sideBySide([config = prepared.order.target, topic,
                             count = target.partitions] { return sending::sampleTarget(config, topic, count); },
                            readsAhead ? std::launch::async : std::launch::deferred);
}

bool isKnownEmpty(const sending::TargetSample& newest) {
    return !newest.error && newest.messages.count == 0;
}

void decideTransactions(Prepared& prepared, bool areDenied) {
    const bool wanted = !prepared.order.withoutTransactions && prepared.target.transactions.value_or(true);
    prepared.target.deniesTransactions = wanted && areDenied;
    prepared.transactional = wanted && !areDenied;
}

/// A later plan tells by this time whether retention can have deleted the messages.
void noteNewestTimestamp(Prepared& prepared) {
    if (prepared.earlier)
        return;
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    const qint64 newestMs = prepared.order.options.keepTimestamps ? prepared.source.sample.newestMs : -1;
    prepared.order.decided.newestMs = newestMs < 0 ? nowMs : std::min(newestMs, nowMs);
}

QList<Finding> checkKeyField(const Prepared& prepared) {
    const FileFacts& file = prepared.source.file;
    const QString& field = prepared.order.reading.keyField;
    if (field.isEmpty() || prepared.earlier || file.messages == 0 || file.keyless < file.messages)
        return {};
    return {
        {Level::Blocker,
         Text::tr("No message has a value in the field “%1”, so none would get a key. Check its spelling.").arg(field),
         ErrorCode::Invalid}};
}

/// A file instead of a topic: every line is looked at, so nothing of it is a guess.
Result<Prepared> prepareFileReplay(const Order& asked, ReplayStore& store, ReplayControl& control, PlanMemory& memory) {
    Prepared prepared;
    prepared.order = asked;
    Order& order = prepared.order;
    const QFileInfo info(order.file);
    order.file = info.absoluteFilePath();
    if (order.sourceTopic.isEmpty())
        order.sourceTopic = info.fileName();
    order.source.bootstrapServers = order.file;
    if (order.targetTopic.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("replay"), Text::tr("a target topic is needed"));
    if (!order.id.isEmpty() && !order.named) { // gone on with as it was begun
        const auto earlier = store.find(order.id);
        if (earlier && *earlier) {
            order.reading = readingOf(**earlier).value_or(order.reading);
            order.storedOptions = (*earlier)->options;
        }
    }
    TRY(restoreOptions(order));
    auto file = TRY(inspectFile(order.file, control, order.reading, {order.target, order.targetTopic}, memory.file));
    memory.file = file;
    auto target = TRY(targetFacts(order));
    prepared.target = target;
    auto& source = prepared.source;
    source.file = file;
    source.sample = {.count = file.messages,
                     .keyless = file.keyless,
                     .tombstones = file.tombstones,
                     .bytes = file.bytes,
                     .largestBytes = file.largestBytes,
                     .oldestMs = file.oldestMs,
                     .newestMs = file.newestMs};
    auto taken = TRY(resumeEarlier(prepared, store, QString::fromLatin1(file.fingerprint)));
    if (order.id.isEmpty())
        order.id = newReplayId();
    if (!taken) {
        order.ranges = {{0, 1, file.lines + 1}};
        order.decided.targetTopicId = target.topicId;
        decideTransactions(prepared, wire::isTransactionalIdDenied(order.target, groupOf(order.id)));
    }
    planTargetTopic(prepared);
    order.decided.inputDigest = inputDigestOf(file, file.lines);
    noteNewestTimestamp(prepared);
    prepared.findings = judge(order, source, prepared.target, prepared.transactional) + checkKeyField(prepared);
    if (!prepared.blocked() && !prepared.done()) {
        const auto newest = sampleOfTarget(prepared, memory, order.targetTopic, prepared.target).get();
        memory.samples.insert(order.targetTopic, newest);
        prepared.target.isEmpty = isKnownEmpty(newest);
        decidePartitioner(prepared, {}, newest.keys);
    }
    prepared.findings += exportFindings(prepared);
    order.planned = true;
    warnOfEarlierRuns(prepared, store);
    return prepared;
}

/// What the edits come to, and what stands in their way.
QList<Finding> checkEdits(const EditPreview& editPreview, const Edits& edits, bool leavesCluster) {
    QList<Finding> all;
    for (const auto& problem : editPreview.problems)
        all.append({Level::Blocker, problem});
    if (const qint64 more = editPreview.problemCount - editPreview.problems.size(); more > 0)
        all.append({Level::Blocker, (more == 1 ? Text::tr("%1 more message cannot be changed like this.")
                                               : Text::tr("%1 more messages cannot be changed like this."))
                                        .arg(format::count(more))});
    if (edits.toOriginal && editPreview.problemCount > 0 && editPreview.problemCount < editPreview.looked)
        all.append(
            {Level::Blocker, Text::tr("To repair the other dead letters, choose them by their cause (--cause).")});
    for (const auto& sentence : editPreview.unchecked)
        all.append({Level::Warning, sentence});
    for (const auto& place : editPreview.missed) {
        const QString text = Text::tr("None of the messages has %1.").arg(place);
        const auto removesIt = [&place](const Edit& edit) {
            return edit.kind == Edit::Kind::Remove && edit.place == place;
        };
        if (leavesCluster && std::ranges::any_of(edits.list, removesIt))
            all.append(Finding::harm(
                operations::HarmKind::Leak,
                text + u' ' + Text::tr("If that name is mistyped, the field is copied to the other cluster.")));
        else
            all.append({Level::Warning, text});
    }
    for (auto it = editPreview.added.cbegin(); it != editPreview.added.cend(); ++it)
        all.append({Level::Warning, Text::tr("%1 is missing from %2 of the messages and will be added.")
                                        .arg(it.key(), format::count(it.value()))});
    if (!editPreview.all && !edits.isEmpty())
        all.append({Level::Detail,
                    Text::tr("The first %1 messages were checked. Sending stops if a later one cannot be changed.")
                        .arg(format::count(editPreview.looked))});
    return all;
}

using ConfigQuestions = std::map<QString, std::future<QMap<QString, QString>>>;
using SampleQuestions = std::map<QString, std::future<sending::TargetSample>>;

void askConfigs(ConfigQuestions& asked, wire::AdminClient& cluster, const QStringList& topics) {
    for (const auto& topic : topics)
        if (!asked.contains(topic))
            asked.emplace(
                topic, wire::sideBySide([&cluster, topic] { return configsOf(cluster, topic); },
                                        asked.size() < kTopicsAtOnceMax ? std::launch::async : std::launch::deferred));
}

/// Notes the original topics that still exist, without their settings, and begins to sample them.
void findOriginals(Prepared& prepared, const client::ClusterMetadata& metadata, const PlanMemory& memory,
                   SampleQuestions& samples) {
    for (const auto& name : prepared.targetTopics()) {
        const auto* topic = topicIn(metadata, name);
        if (topic == nullptr)
            continue;
        auto& target = prepared.originals[name] = prepared.target;
        target.topicId = topic->topicId;
        target.partitions = static_cast<int>(topic->partitions.size());
        target.withoutLeader = static_cast<int>(
            std::ranges::count_if(topic->partitions, [](const auto& partition) { return partition.leader < 0; }));
        samples.emplace(name, sampleOfTarget(prepared, memory, name, target, samples.size() < kTopicsAtOnceMax));
    }
}

/// It asks the cluster only if the list of groups cannot tell.
bool hasNoMembers(const QString& id, wire::AdminClient& cluster, const PlanMemory& memory) {
    if (memory.groups.valid()) {
        const auto& all = memory.groups.get();
        const auto listed = std::ranges::find(all.descriptions, id, &client::GroupDescription::id);
        if (listed != all.descriptions.end())
            return !listed->error && listed->members.isEmpty();
        if (all.completeness.isExact())
            return true;
    }
    const auto group = cluster.group(id);
    return group && !group->error && group->members.isEmpty();
}

/// Each original topic is judged as a target of its own.
QList<Finding> checkOriginals(const Prepared& prepared, wire::AdminClient& cluster, const PlanMemory& memory) {
    const Order& order = prepared.order;
    QList<Finding> all;
    const auto add = [&all](const Finding& finding) {
        if (!all.contains(finding))
            all.append(finding);
    };
    const auto& editPreview = *prepared.editPreview;
    for (auto it = editPreview.topics.cbegin(); it != editPreview.topics.cend(); ++it) {
        if (!prepared.originals.contains(it.key())) {
            add({Level::Blocker, (it.value() == 1 ? Text::tr("%1 message came from %2, which no longer exists.")
                                                  : Text::tr("%1 messages came from %2, which no longer exists."))
                                     .arg(format::count(it.value()), it.key())});
            continue;
        }
        const TargetFacts target = prepared.originals.value(it.key());
        Order one = order;
        one.targetTopic = it.key();
        one.placement = Placement::ByKey;
        one.ranges.clear();
        SourceFacts source = prepared.source;
        source.partitions = 0; // partitions are the original ones
        for (const auto& finding : judge(one, source, target, prepared.transactional))
            add(finding);
        if (editPreview.partitions.value(it.key()) >= target.partitions)
            add({Level::Warning, Text::tr("%1 has fewer partitions than when the messages failed. Messages whose "
                                          "partition is missing are partitioned by key.")
                                     .arg(it.key())});
    }
    for (const auto& id : editPreview.groups)
        if (hasNoMembers(id, cluster, memory))
            add({Level::Warning, Text::tr("The consumer group %1, which failed on these messages, has no members: "
                                          "it will not read them until it runs again.")
                                     .arg(id)});
    return all;
}

/// What a sample of a topic's messages will become, for each topic that they go to.
struct TopicSample {
    sending::MessageSummary sample;
    SampledMessages messages;
    QList<Finding> findings; ///< About masking and about copying schemas.
};

QList<Finding> planSchemas(Prepared& prepared, SchemaCopier& copier, const Result<void>& noted, bool sawAll) {
    Order& order = prepared.order;
    if (client::registryOf(readingConfig(order)).url.isEmpty()) {
        if (!prepared.hasSchemaIds && !order.decided.hasSourceRegistry)
            return {{Level::Detail, Text::tr("The source has no schema registry, so there are no schemas to copy.")}};
        return {{Level::Blocker, Text::tr("The messages carry schema IDs, but Samsa knows no schema registry for the "
                                          "source. Add it to the connection (or name it with --registry).")}};
    }
    order.decided.hasSourceRegistry = true;
    const auto copied =
        noted ? copier.copy(copier.noted(), !sawAll || order.options.limit > 0) : std::unexpected(noted.error());
    if (!copied)
        return {{Level::Blocker,
                 copied.error().code == ErrorCode::Unsupported ? copied.error().why : copied.error().toString()}};
    prepared.schemas = *copied;
    order.decided.schemaIds += copier.rejected();
    order.decided.schemaIds.removeDuplicates();
    QList<Finding> findings;
    for (const auto& warning : copied->warnings)
        findings.append({Level::Warning, warning});
    if (!sawAll)
        findings.append(
            {Level::Detail, Text::tr("Schemas that are not in the sample are registered when the copy meets them.")});
    return findings;
}

/// `ranges` are what is left to send, or the part of it that is known if the order still needs its selection.
Result<TopicSample> sampleTopic(client::RecordReader& reader, Prepared& prepared, const QList<Range>& ranges) {
    const Order& order = prepared.order;
    const auto trial = TRY(MaskTrial::open(prepared));
    const auto rewriter = TRY(Rewriter::open(order));
    std::optional<SchemaCopier> copier;
    if (order.options.schemaIds == SchemaIds::Copy)
        copier.emplace(order, nullptr);
    Result<void> noted;
    sending::MessageSummary originals;
    TopicSample found;
    found.messages.keys.partitionCount = prepared.source.partitions;
    const bool isCertain = !order.needsSelection || !ranges.isEmpty();
    const auto visit = [&](const client::Record& record) {
        found.messages.keys.add(record);
        originals.add(record);
        const auto masked = trial->mask(record);
        const auto made = masked ? rewriter->rewrite(*masked) : std::unexpected(QString());
        if (!made)
            return;
        found.sample.add(made->record);
        auto& ofTarget = found.messages.byTarget[made->topic.isEmpty() ? order.targetTopic : made->topic];
        ofTarget.summary.add(made->record);
        if (found.sample.bytes <= kKeptSampleBytesMax)
            ofTarget.records.emplace_back(made->record).partition =
                made->topic.isEmpty() ? record.partition : made->partition;
        if (copier && noted)
            noted = copier->note(made->record);
    };
    const QList<Range> wanted = isCertain ? ranges : order.ranges;
    const QList<Range> others = without(wanted, parseOffsets(order.decided.refusedAt).value_or(QList<Range>()));
    const bool sawRefused = others == wanted || sending::sampleBothEnds(reader, without(wanted, others), visit);
    const bool sawOthers = sending::sampleBothEnds(reader, others, visit);
    found.messages.isComplete = sawRefused && sawOthers && !order.needsSelection && prepared.heldBack.isEmpty();
    prepared.hasSchemaIds = originals.keys.mostlyNamesSchemas() || originals.values.mostlyNamesSchemas();
    found.findings = trial->finish(prepared, isCertain);
    if (copier)
        found.findings += planSchemas(prepared, *copier, noted, found.messages.isComplete);
    return found;
}

/// If the chosen messages are too few to show a partitioner, and the target shows none, the source's newest keys may.
sending::KeySample sourceKeysToFollow(const Order& order, const sending::KeySample& chosen,
                                      const sending::TargetSample& target) {
    const auto isEnough = [](const sending::KeySample& keys) {
        const auto found = detectPartitioner(keys);
        return found.partitioner || isCustom(found);
    };
    if (order.planned || chosen.keys.isEmpty() || chosen.partitionCount < 2 || isEnough(chosen) ||
        isEnough(target.keys))
        return chosen;
    sending::KeySample more = chosen;
    const auto read = sending::sampleNewest(order.source, order.sourceTopic, chosen.partitionCount,
                                            [&more](const client::Record& record) { more.add(record); });
    const auto found = detectPartitioner(more).partitioner;
    return read && found && detectPartitioner(chosen).matches.value(*found) == chosen.keys.size() ? more : chosen;
}

/// Waits a moment for open transactions, and returns what they still hold back. The run extends the ranges later if
/// the plan cannot.
Result<QList<Range>> awaitWholeTransactions(Prepared& prepared, client::RecordReader& reader,
                                            const QList<Range>& heldBack, ReplayControl& control) {
    Order& order = prepared.order;
    auto rest = TRY(awaitTransactions(reader, order.sourceTopic, heldBack, control));
    if (rest.isEmpty())
        TRY(extendPastTransactions(order, reader));
    else if (selectsByContent(order))
        order.decided.openEnds.clear();
    // Later, the end of the transaction would lie among the replay's own copies.
    if (!order.decided.openEnds.isEmpty() && prepared.withinCluster && order.sourceTopic == order.targetTopic)
        return cannotSelectYet(order.sourceTopic, rest);
    return rest;
}

/// Decides the ranges of a new replay. Returns what it found out if it had to read messages for that.
Result<std::optional<MessageSelection>> chooseMessages(Prepared& prepared, wire::AdminClient& cluster,
                                                       client::RecordReader& reader, const client::TopicState& topic,
                                                       ReplayControl& control) {
    Order& order = prepared.order;
    const bool hadRanges = !order.ranges.isEmpty();
    QList<Range> heldBack;
    if (hadRanges || !order.planned)
        heldBack = TRY(fillRanges(order, cluster, reader, topic));
    if (!order.planned)
        heldBack = TRY(awaitWholeTransactions(prepared, reader, heldBack, control));
    if (prepared.newTopic)
        order.alreadySent.clear();
    if (!order.planned && !order.options.distinct.isEmpty()) {
        order.needsSelection = true; // It has to see what a trial has sent, and what lies beyond the limit.
    } else if (!order.planned) {
        order.ranges = without(order.ranges, order.alreadySent);
        if (hadRanges && order.options.limit > 0)
            order.ranges = firstOffsets(order.ranges, order.options.limit);
        order.needsSelection = !hadRanges && selectsByContent(order);
    }
    const QList<Range> readable = without(order.ranges, heldBack);
    // A missing target blocks the plan, which then need not read the topic.
    if (!order.needsSelection || !prepared.target.exists) {
        prepared.heldBack = without(order.ranges, readable);
        return std::nullopt;
    }
    order.ranges = readable;
    auto selection = TRY(selectMessages(order, control, order.planningOffsetsMax));
    const bool hasReachedLimit = order.options.limit > 0 && selection.messages >= order.options.limit;
    if (!heldBack.isEmpty() && !hasReachedLimit)
        return cannotSelectYet(order.sourceTopic, heldBack);
    if (selection.complete) {
        order.ranges = selection.ranges;
        order.needsSelection = false;
        prepared.messagesLeft = selection.messages;
        prepared.duplicates = selection.duplicates;
        order.decided.undecoded = selection.undecoded;
    } else if (order.until.kind != Bound::Kind::Time && selection.messages > 0 && order.options.limit == 0) {
        // The first messages say nothing about where a time range ends.
        prepared.messagesGuess =
            std::llround(static_cast<double>(order.offsetCount()) * static_cast<double>(selection.messages) /
                         static_cast<double>(selection.offsetsRead));
    }
    return selection;
}

/// In a topic that was created again, the offsets of an interrupted replay mean other messages.
Result<void> checkSourceIsSame(const Prepared& resumed, const client::TopicState& topic) {
    const QString& begunWith = resumed.order.decided.sourceTopicId;
    if (begunWith.isEmpty() || topic.topicId.isEmpty() || begunWith == topic.topicId || resumed.done() ||
        resumed.offsetsLeft() == 0)
        return {};
    return fail(ErrorCode::ChangedMeanwhile, Text::tr("continue replay %1").arg(resumed.order.id),
                Text::tr("%1 was deleted and created again since sending began. Forget this run ('samsa run "
                         "forget', or in Running tasks), or start over under a new name (--id)")
                    .arg(topic.name));
}

/// Returns what is left of an interrupted replay and can be read now.
Result<QList<Range>> findReadableRest(Prepared& resumed, client::RecordReader& reader) {
    const QString& topic = resumed.order.sourceTopic;
    auto rest = leftOf(resumed.order.ranges, resumed.positions);
    if (resumed.done())
        return rest;
    const auto unavailable = TRY(findUnavailable(reader, topic, rest));
    resumed.heldBack = unavailable.heldBack;
    if (!unavailable.expired.isEmpty())
        resumed.findings.append({Level::Warning, Text::tr("Messages that were still to be sent have been deleted from "
                                                          "%1 (up to %2), so the copy will stay incomplete.")
                                                     .arg(topic, format::count(offsetCountOf(unavailable.expired)))});
    return without(without(rest, unavailable.expired), unavailable.heldBack);
}

Result<EditPreview> tryEdits(const Order& order, const QList<Range>& ranges, const ReplayControl& control) {
    const auto reader = TRY(openSampleReader(order, ranges));
    return previewEdits(*reader, ranges, order, order.planningOffsetsMax > 0 ? kPreviewedQuicklyMax : kPreviewedMax,
                        &control);
}

/// Tries the edits on another thread, unless an earlier plan has tried them on the same messages. Dead letters are
/// always tried again, because their originals may have expired.
std::future<Result<EditPreview>> startTryingEdits(const Order& order, const QList<Range>& ranges,
                                                  const ReplayControl& control, PlanMemory& memory) {
    if (!order.edits)
        return {};
    const TriedEdits wanted{order.sourceTopic,     order.decided.sourceTopicId, ranges,
                            order.edits->toJson(), order.sourceMasks,           !language::differsFromEnglish()};
    if (memory.editPreview && memory.triedEdits == wanted && !order.edits->toOriginal)
        return std::async(std::launch::deferred, [known = memory.editPreview] { return Result<EditPreview>(*known); });
    memory.triedEdits = wanted;
    memory.editPreview.reset();
    return wire::sideBySide([order, ranges, &control] { return tryEdits(order, ranges, control); });
}

} // namespace

Result<Prepared> prepareReplay(const Order& asked, ReplayStore& store, ReplayControl& control, PlanMemory* kept) {
    PlanMemory own;
    PlanMemory& memory = kept != nullptr ? *kept : own;
    const wire::SharedConnections::Use use(&memory.connections);
    if (!asked.file.isEmpty())
        return prepareFileReplay(asked, store, control, memory);
    Prepared prepared;
    prepared.order = asked;
    Order& order = prepared.order;
    TRY(restoreOptions(order));
    if (order.edits && order.edits->isEmpty())
        order.edits.reset();
    const bool back = prepared.goesBack();
    if (back) {
        // The messages may go to many topics, so the position is kept for the one that they come from.
        order.target = order.source;
        order.targetTopic = order.sourceTopic;
    }
    if (order.sourceTopic.isEmpty() || order.targetTopic.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("replay"), Text::tr("a source and a target topic are needed"));
    const auto admin = providers::openAdmin(order.source);
    wire::AdminClient& cluster = *admin;
    const bool isOneCluster = order.target == order.source;
    ConfigQuestions configs;
    askConfigs(configs, cluster, {order.sourceTopic});
    if (back)
        askConfigs(configs, cluster, memory.samples.keys());
    auto otherCluster = wire::sideBySide([order] { return targetFacts(order); },
                                         isOneCluster ? std::launch::deferred : std::launch::async);
    const auto answers = TRY(askFirst(cluster, isOneCluster ? order.targetTopic : order.sourceTopic));
    const auto& metadata = answers.metadata;
    const auto* topic = topicIn(metadata, order.sourceTopic);
    if (topic == nullptr)
        return fail(ErrorCode::NotFound, Text::tr("replay %1").arg(order.sourceTopic), Text::tr("there is no such topic"));
    auto& source = prepared.source;
    source.partitions = static_cast<int>(topic->partitions.size());
    order.sourceCluster = source.clusterId = metadata.clusterId;
    source.configs = configs.extract(order.sourceTopic).mapped().get();
    source.messageBytesMax =
        source.configs.value(QStringLiteral("max.message.bytes"), QStringLiteral("-1")).toLongLong();
    prepared.target = TRY(isOneCluster ? targetFacts(order, cluster, answers) : otherCluster.get());
    // A clone has the ID of its original, so the ID alone must not turn off the source's masking rules.
    prepared.withinCluster =
        source.clusterId == prepared.target.clusterId && order.source.bootstrapServers == order.target.bootstrapServers;

    auto reader = TRY(wire::openReader(order.source, order.sourceTopic, true, true));
    TRY(recognizeTimes(order, *reader, *topic));
    const bool resumes = TRY(
        resumeEarlier(prepared, store, source.clusterId.isEmpty() ? order.source.bootstrapServers : source.clusterId));
    if (resumes || !asked.storedOptions.isEmpty()) // A stored replay keeps its offsets when it starts over.
        TRY(checkSourceIsSame(prepared, *topic));
    if (order.id.isEmpty())
        order.id = newReplayId();
    // Dead letters have another transactional ID, which planResend() asks about.
    auto isDenied = wire::sideBySide([config = order.target, id = groupOf(order.id), asks = !resumes && !back] {
        return asks && wire::isTransactionalIdDenied(config, id);
    });
    if (!resumes) {
        order.decided.sourceTopicId = topic->topicId;
        order.decided.targetTopicId = prepared.target.topicId;
    }
    TRY(decideMasks(prepared));
    planTargetTopic(prepared);
    SampleQuestions newest;
    if (!back)
        newest.emplace(order.targetTopic, sampleOfTarget(prepared, memory, order.targetTopic, prepared.target));
    std::optional<MessageSelection> selection;
    if (!resumes) {
        selection = TRY(back && !order.planned ? chooseLetters(prepared, cluster, *reader, *topic, store, control)
                                               : chooseMessages(prepared, cluster, *reader, *topic, control));
        decideTransactions(prepared, isDenied.get());
        if (order.planned)
            prepared.letters = memory.letters;
        memory.letters = prepared.letters;
    }
    if (back)
        prepared.findings += planResend(prepared, *topic, store);
    const auto known = resumes     ? TRY(findReadableRest(prepared, *reader))
                       : selection ? selection->ranges
                                   : without(order.ranges, prepared.heldBack);
    const bool areAllKnown = !order.needsSelection && prepared.heldBack.isEmpty();
    auto previewing = startTryingEdits(order, known, control, memory);
    // What the target will get decides what it takes, so the sample is of masked and edited messages.
    if (back)
        reader = TRY(openSampleReader(order, known));
    const auto sampled = TRY(sampleTopic(*reader, prepared, known));
    if (order.edits) {
        auto preview = TRY(previewing.get());
        memory.editPreview = control.stopping() ? nullptr : std::make_shared<const EditPreview>(preview);
        preview.all = preview.all && areAllKnown;
        prepared.editPreview = std::make_shared<const EditPreview>(std::move(preview));
    }
    if (back) {
        findOriginals(prepared, metadata, memory, newest);
        askConfigs(configs, cluster, prepared.originals.keys());
        for (const auto& name : prepared.originals.keys())
            prepared.originals[name].configs = configs[name].get();
    }
    source.sample = sampled.sample;
    source.packing = packingOfSample(*reader);
    if (source.packing.codec.isEmpty())
        source.packing.codec = source.configs.value(QStringLiteral("compression.type"));
    prepared.sampled = sampled.messages;
    if (prepared.editPreview && prepared.editPreview->all)
        prepared.messagesLeft = prepared.editPreview->looked;
    else if (sampled.messages.isComplete)
        prepared.messagesLeft = prepared.masking.sampled;
    if (const auto& editPreview = prepared.editPreview) {
        source.sample.widen({.keyless = editPreview->keyless, .largestBytes = editPreview->largestBytes});
        if (order.options.keepTimestamps)
            source.sample.widen({.oldestMs = editPreview->oldestMs, .newestMs = editPreview->newestMs});
    } else if (selection && order.options.keepTimestamps) {
        source.sample.widen({.oldestMs = selection->oldestMs, .newestMs = selection->newestMs});
    }
    planTargetTopic(prepared); // The sample may have raised the size of the largest message.
    noteNewestTimestamp(prepared);

    auto& findings = prepared.findings;
    if (order.chosen && !resumes && !order.edits && sampled.messages.isComplete &&
        prepared.masking.sampled < prepared.offsetsLeft())
        findings.append(
            {Level::Warning,
             Text::tr("Of the %2 chosen offsets, only %1 will be sent. The others hold aborted messages or no message.")
                 .arg(format::count(prepared.masking.sampled), format::count(prepared.offsetsLeft()))});
    if (!prepared.heldBack.isEmpty())
        findings.append(
            {Level::Warning, heldBackText(order.sourceTopic, prepared.heldBack) + u' ' +
                                 Text::tr("Unless it ends in time, these messages are left for a later run.")});
    for (const auto& warning : selection ? selection->warnings : QStringList())
        findings.append({prepared.offsetsLeft() == 0 && order.options.allTopics.isEmpty() && !order.needsSelection
                             ? Level::Blocker
                             : Level::Warning,
                         warning});
    findings += sampled.findings;
    if (order.edits)
        findings +=
            checkEdits(*prepared.editPreview, *order.edits, prepared.source.clusterId != prepared.target.clusterId);
    findings += back ? checkOriginals(prepared, cluster, memory)
                     : judge(order, source, prepared.target, prepared.transactional);
    if (!prepared.blocked() && !prepared.done()) {
        for (auto& [name, sample] : newest)
            memory.samples.insert(name, sample.get());
        if (const auto target = memory.samples.value(order.targetTopic); !back) {
            prepared.target.isEmpty = isKnownEmpty(target);
            decidePartitioner(prepared, sourceKeysToFollow(order, sampled.messages.keys, target), target.keys);
        }
    }
    warnOfEarlierRuns(prepared, store);
    order.planned = true;
    return prepared;
}

} // namespace models::replay
