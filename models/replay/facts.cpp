#include "models/replay/facts.h"

#include "models/base/format.h"
#include "models/client/bulk_producer.h"
#include "models/replay/consumer_check.h"
#include "models/replay/edit_preview.h"
#include "models/replay/replay_history.h"
#include "models/replay/replay_ranges.h"
#include "models/replay/resume.h"
#include "models/replay/sampling.h"
#include "models/replay/text.h"
#include "models/replay/time_selection.h"
#include "models/wire/admin_client.h"
#include "models/wire/fetch_reader.h"

#include <QDateTime>
#include <QFileInfo>
#include <QRandomGenerator>
#include <algorithm>

namespace models::replay {
namespace {

using namespace std::chrono_literals;
using Level = Finding::Level;

constexpr qint64 kFileSampleMessages = 100'000;
constexpr qint64 kPreviewedMax = 100'000;

/// Kafka's numbers of what a transactional producer asks.
bool hasTransactions(const QSet<int>& requests) {
    for (const int key : {22 /* InitProducerId */, 24 /* AddPartitionsToTxn */, 26 /* EndTxn */, 28 /* TxnOffsetCommit */})
        if (!requests.contains(key))
            return false;
    return true;
}

QMap<QString, QString> configsOf(wire::AdminClient& cluster, const QString& topic) {
    QMap<QString, QString> values;
    const auto entries = cluster.configs({client::ResourceKind::Topic, topic});
    if (entries)
        for (const auto& entry : *entries)
            if (entry.value)
                values.insert(entry.name, *entry.value);
    return values;
}

const client::TopicState* topicIn(const client::ClusterMetadata& metadata, const QString& name) {
    for (const auto& topic : metadata.topics)
        if (topic.name == name && !topic.partitions.isEmpty())
            return &topic;
    return nullptr;
}

Result<TargetFacts> targetFacts(const Order& order) {
    wire::AdminClient cluster(order.target);
    auto metadata = TRY(cluster.metadata());
    TargetFacts facts;
    facts.brokers = static_cast<int>(metadata.brokers.size());
    facts.clusterId = metadata.clusterId;
    if (const auto* topic = topicIn(metadata, order.targetTopic)) {
        facts.exists = true;
        facts.topicId = topic->topicId;
        facts.partitions = static_cast<int>(topic->partitions.size());
        for (const auto& partition : topic->partitions)
            facts.withoutLeader += partition.leader < 0 ? 1 : 0;
        facts.configs = configsOf(cluster, order.targetTopic);
    }
    if (!order.withoutTransactions && topicIn(metadata, QStringLiteral("__transaction_state")) == nullptr &&
        !metadata.brokers.isEmpty()) {
        // Made with the first transaction; with fewer brokers than it is to have replicas it cannot be made.
        const auto settings =
            cluster.configs({client::ResourceKind::Broker, QString::number(metadata.brokers.first().id)});
        if (settings)
            for (const auto& entry : *settings)
                if (entry.name == QLatin1String("transaction.state.log.replication.factor") && entry.value)
                    facts.transactionReplicas = entry.value->toInt();
    }
    if (const auto requests = cluster.requests())
        facts.transactions = hasTransactions(*requests);
    return facts;
}

void addToSample(Sample& sample, const client::Record& record) {
    ++sample.messages;
    sample.bytes += record.sizeBytes();
    sample.largestBytes = std::max(sample.largestBytes, record.sizeBytes());
    sample.keyless += record.key ? 0 : 1;
    sample.tombstones += record.value ? 0 : 1;
    if (record.timestampMs >= 0) {
        sample.oldestMs = sample.oldestMs < 0 ? record.timestampMs : std::min(sample.oldestMs, record.timestampMs);
        sample.newestMs = std::max(sample.newestMs, record.timestampMs);
    }
    if (!sample.unsendable)
        sample.unsendable = client::BulkProducer::cannotSend(record);
}

} // namespace

bool Prepared::blocked() const {
    return std::any_of(findings.begin(), findings.end(), [](const Finding& finding) { return finding.level == Level::Blocker; });
}

qint64 Prepared::offsetsLeft() const {
    qint64 total = 0;
    for (const auto& range : leftOf(order.ranges, positions))
        total += range.until - range.first;
    return total;
}

qint64 Prepared::bytesGuess() const { return source.sample.messages == 0 ? -1 : offsetsLeft() * source.sample.bytes / source.sample.messages; }

QList<Range> leftOf(const QList<Range>& ranges, const QMap<int, qint64>& positions) {
    QList<Range> left;
    for (const auto& range : ranges) {
        const qint64 first = std::max(range.first, positions.value(range.partition, range.first));
        if (first < range.until)
            left.append({range.partition, first, range.until});
    }
    return left;
}

QString newReplayId() { return QStringLiteral("r-%1").arg(QRandomGenerator::system()->generate(), 8, 16, QLatin1Char('0')); }

namespace {

/// Checks the first messages of a file against what the target's consumers expect.
Result<QList<Finding>> checkFileConsumers(const Prepared& prepared) {
    const Order& order = prepared.order;
    const auto& file = prepared.source.file;
    Transfer transfer{.target = order.target,
                      .topic = order.targetTopic,
                      .partitionCount = prepared.target.partitions,
                      .byKey = order.placement == Placement::ByKey || file.placed < file.messages,
                      .origin = Transfer::Origin::File};
    const auto source = TRY(FileSource::open(order.file, file));
    TRY(source->assign({{0, 1}}));
    for (bool more = true; more && transfer.messages.count < kFileSampleMessages;) {
        const auto batch = TRY(source->poll(1000, 4 << 20, 0ms));
        for (const auto& record : batch.records)
            transfer.messages.add(record);
        more = batch.endReached.isEmpty();
    }
    transfer.isSample = transfer.messages.count < file.messages;
    return checkConsumers(transfer);
}

/// A file instead of a topic: every line is looked at, so nothing of it is a guess.
Result<Prepared> prepareFileReplay(const Order& asked, ReplayStore& store, ReplayControl& control) {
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
        if (earlier && *earlier)
            order.reading = readingOf(**earlier).value_or(order.reading);
    }
    auto file = TRY(inspectFile(order.file, control, order.reading));
    auto target = TRY(targetFacts(order));
    prepared.target = target;
    auto& source = prepared.source;
    source.file = file;
    source.sample = {file.messages, file.bytes,   file.largestBytes, file.oldestMs,
                     file.newestMs, file.keyless, file.tombstones,   std::nullopt};
    auto taken = TRY(resumeEarlier(prepared, store, QString::fromLatin1(file.fingerprint)));
    if (!taken) {
        order.ranges = {{0, 1, file.lines + 1}};
        prepared.transactional = !order.withoutTransactions && target.transactions.value_or(true);
    }
    if (order.id.isEmpty())
        order.id = newReplayId();
    prepared.findings = judge(order, source, prepared.target, prepared.transactional, QDateTime::currentMSecsSinceEpoch());
    if (!prepared.blocked() && !prepared.done())
        prepared.findings += TRY(checkFileConsumers(prepared));
    warnOfEarlierRuns(prepared, store);
    return prepared;
}

/// What the edits come to, and what stands in their way.
QList<Finding> checkEdits(const EditPreview& editPreview, const Edits& edits) {
    QList<Finding> all;
    for (const auto& problem : editPreview.problems)
        all.append({Level::Blocker, problem});
    if (const qint64 more = editPreview.problemCount - editPreview.problems.size(); more > 0)
        all.append({Level::Blocker, (more == 1 ? Text::tr("%1 more message cannot be changed like this.")
                                               : Text::tr("%1 more messages cannot be changed like this."))
                                        .arg(format::count(more))});
    for (const auto& sentence : editPreview.unchecked)
        all.append({Level::Warning, sentence});
    for (const auto& place : editPreview.missed)
        all.append({Level::Warning, Text::tr("None of the messages has %1.").arg(place)});
    for (auto it = editPreview.added.cbegin(); it != editPreview.added.cend(); ++it)
        all.append({Level::Warning, Text::tr("%1 is missing from %2 of the messages and will be added.")
                                        .arg(it.key(), format::count(it.value()))});
    if (!editPreview.all && !edits.isEmpty())
        all.append({Level::Note,
                    Text::tr("The first %1 messages were checked. The replay stops if a later one cannot be changed.")
                        .arg(format::count(editPreview.looked))});
    return all;
}

/// Each original topic is judged as a target of its own.
QList<Finding> checkOriginals(const Order& order, const Prepared& prepared, wire::AdminClient& cluster,
                              const client::ClusterMetadata& metadata) {
    QList<Finding> all;
    const auto add = [&all](const Finding& finding) {
        if (!all.contains(finding))
            all.append(finding);
    };
    const auto& editPreview = *prepared.editPreview;
    for (auto it = editPreview.topics.cbegin(); it != editPreview.topics.cend(); ++it) {
        TargetFacts target = prepared.target;
        const auto* topic = topicIn(metadata, it.key());
        if (topic == nullptr) {
            add({Level::Blocker, (it.value() == 1 ? Text::tr("%1 message came from %2, which no longer exists.")
                                                  : Text::tr("%1 messages came from %2, which no longer exists."))
                                     .arg(format::count(it.value()), it.key())});
            continue;
        }
        target.exists = true;
        target.partitions = static_cast<int>(topic->partitions.size());
        target.withoutLeader =
            static_cast<int>(std::count_if(topic->partitions.begin(), topic->partitions.end(),
                                           [](const auto& partition) { return partition.leader < 0; }));
        target.configs = configsOf(cluster, it.key());
        Order one = order;
        one.targetTopic = it.key();
        one.placement = Placement::ByKey;
        one.ranges.clear();
        SourceFacts source = prepared.source;
        source.partitions = 0; // partitions are the original ones
        for (const auto& finding :
             judge(one, source, target, prepared.transactional, QDateTime::currentMSecsSinceEpoch()))
            add(finding);
        if (editPreview.partitions.value(it.key()) >= target.partitions)
            add({Level::Warning, Text::tr("%1 has fewer partitions than when the messages failed. Messages whose "
                                          "partition is missing are partitioned by key.")
                                     .arg(it.key())});
    }
    for (const auto& id : editPreview.groups)
        if (const auto group = cluster.group(id); group && !group->error && group->members.isEmpty())
            add({Level::Warning, Text::tr("The consumer group %1, which failed on these messages, has no members: "
                                          "nobody will read them until it runs again.")
                                     .arg(id)});
    return all;
}

/// What a sample of a topic's messages will become, for each topic that they go to.
struct TopicSample {
    Sample sample;
    bool complete = false; ///< the sample has every message
    KeySample keys;
    QMap<QString, MessageSummary> byTarget;
};

TopicSample sampleTopic(client::RecordReader& reader, const Prepared& prepared, Editor* editor) {
    const Order& order = prepared.order;
    TopicSample found;
    found.keys.partitionCount = prepared.source.partitions;
    if (!order.edits || !order.edits->toOriginal)
        found.byTarget.insert(order.targetTopic, {});
    const auto send = [&](const client::Record& record, const QString& topic) {
        addToSample(found.sample, record);
        found.byTarget[topic.isEmpty() ? order.targetTopic : topic].add(record);
    };
    found.complete =
        sampleBothEnds(reader, leftOf(order.ranges, prepared.positions), [&](const client::Record& record) {
            found.keys.add(record);
            if (editor == nullptr)
                send(record, {});
            else if (const auto made = editor->edit(record))
                send(made->record, made->topic);
        });
    return found;
}

QList<Finding> checkTopicConsumers(const Prepared& prepared, const TopicSample& sampled,
                                   const client::ClusterMetadata& sourceMetadata) {
    const Order& order = prepared.order;
    const bool back = order.edits && order.edits->toOriginal;
    const bool sameCluster = prepared.source.clusterId.isEmpty()
                                 ? order.source.bootstrapServers == order.target.bootstrapServers
                                 : prepared.source.clusterId == prepared.target.clusterId;
    QList<Finding> all;
    for (auto it = sampled.byTarget.cbegin(); it != sampled.byTarget.cend(); ++it) {
        const auto* original = back ? topicIn(sourceMetadata, it.key()) : nullptr;
        const Transfer transfer{.target = order.target,
                                .topic = it.key(),
                                .partitionCount = original != nullptr ? static_cast<int>(original->partitions.size())
                                                  : back              ? 0
                                                                      : prepared.target.partitions,
                                .byKey = !back && order.placement == Placement::ByKey,
                                .messages = it.value(),
                                .isSample = !sampled.complete,
                                .origin = sameCluster ? Transfer::Origin::SameCluster : Transfer::Origin::OtherCluster,
                                .source = order.source,
                                .sourceTopic = order.sourceTopic,
                                .sourceKeys = sampled.keys};
        for (const auto& finding : checkConsumers(transfer))
            if (!all.contains(finding))
                all.append(finding);
    }
    return all;
}

void widenTimes(Sample& sample, qint64 oldestMs, qint64 newestMs) {
    if (oldestMs >= 0 && (sample.oldestMs < 0 || oldestMs < sample.oldestMs))
        sample.oldestMs = oldestMs;
    sample.newestMs = std::max(sample.newestMs, newestMs);
}

} // namespace

Result<Prepared> prepareReplay(const Order& asked, ReplayStore& store, ReplayControl& control) {
    if (!asked.file.isEmpty())
        return prepareFileReplay(asked, store, control);
    Prepared prepared;
    prepared.order = asked;
    Order& order = prepared.order;
    if (order.edits && order.edits->isEmpty())
        order.edits.reset();
    if (order.edits && order.edits->toOriginal) {
        // How far it is, is kept for the topic that the messages come from: where they go there may be many.
        order.target = order.source;
        order.targetTopic = order.sourceTopic;
    }
    if (order.sourceTopic.isEmpty() || order.targetTopic.isEmpty())
        return fail(ErrorCode::Invalid, Text::tr("replay"), Text::tr("a source and a target topic are needed"));
    wire::AdminClient cluster(order.source);
    auto metadata = TRY(cluster.metadata());
    const auto* topic = topicIn(metadata, order.sourceTopic);
    if (topic == nullptr)
        return fail(ErrorCode::NotFound, Text::tr("replay %1").arg(order.sourceTopic), Text::tr("there is no such topic"));
    auto& source = prepared.source;
    source.partitions = static_cast<int>(topic->partitions.size());
    order.sourceCluster = source.clusterId = metadata.clusterId;
    bool known = false;
    const qint64 largest =
        configsOf(cluster, order.sourceTopic).value(QStringLiteral("max.message.bytes")).toLongLong(&known);
    source.messageBytesMax = known ? largest : -1;
    auto target = TRY(targetFacts(order));
    prepared.target = target;

    auto reader = TRY(wire::openReader(order.source, order.sourceTopic, true, true));
    auto taken = TRY(
        resumeEarlier(prepared, store, source.clusterId.isEmpty() ? order.source.bootstrapServers : source.clusterId));
    std::optional<TimeSelection> byTime;
    const bool hasSelection = !taken && !order.ranges.isEmpty();
    const QString cut = taken || hasSelection ? QString() : whyCutByTransaction(order, cluster, *topic);
    if (!taken) {
        const bool hasTimes = order.ranges.isEmpty() && timeRangeOf(order).isLimited();
        TRY(fillRanges(order, cluster, *reader, *topic));
        // A missing target blocks the plan, which then need not read the topic.
        if (hasTimes && target.exists) {
            byTime = TRY(selectByTime(order, control));
            order.ranges = byTime->ranges;
        }
        prepared.transactional = !order.withoutTransactions && target.transactions.value_or(true);
    }
    if (order.id.isEmpty())
        order.id = newReplayId();
    std::unique_ptr<Editor> editor;
    if (order.edits) {
        editor = TRY(Editor::open(*order.edits, order.source, order.sourceTopic));
        prepared.editPreview = std::make_shared<const EditPreview>(
            TRY(previewEdits(*reader, leftOf(order.ranges, prepared.positions), *editor, kPreviewedMax, &control)));
    }
    // What the target will get decides what it takes, so the sample is of edited messages.
    const auto sampled = sampleTopic(*reader, prepared, editor.get());
    source.sample = sampled.sample;
    if (prepared.editPreview && prepared.editPreview->all)
        prepared.messagesLeft = prepared.editPreview->looked;
    else if (sampled.complete)
        prepared.messagesLeft = sampled.sample.messages;
    bool allTimesSeen = sampled.complete;
    if (const auto& editPreview = prepared.editPreview) {
        widenTimes(source.sample, editPreview->oldestMs, editPreview->newestMs);
        source.sample.largestBytes = std::max(source.sample.largestBytes, editPreview->largestBytes);
        source.sample.keyless = std::max(source.sample.keyless, editPreview->keyless);
        allTimesSeen = allTimesSeen || editPreview->all;
    } else if (byTime) {
        widenTimes(source.sample, byTime->oldestMs, byTime->newestMs);
        allTimesSeen = true;
    }
    if (order.edits && order.edits->toOriginal)
        prepared.findings = checkOriginals(order, prepared, cluster, metadata);
    else
        prepared.findings =
            judge(order, source, prepared.target, prepared.transactional, QDateTime::currentMSecsSinceEpoch());
    if (order.edits)
        prepared.findings = checkEdits(*prepared.editPreview, *order.edits) + prepared.findings;
    if (!cut.isEmpty())
        prepared.findings.prepend({prepared.offsetsLeft() == 0 ? Level::Blocker : Level::Warning, cut});
    if (hasSelection && !order.edits && sampled.complete && source.sample.messages < prepared.offsetsLeft())
        prepared.findings.prepend(
            {Level::Warning,
             Text::tr("Of the %2 chosen offsets, only %1 will be sent. The others hold aborted messages or no message.")
                 .arg(format::count(source.sample.messages), format::count(prepared.offsetsLeft()))});
    if (!allTimesSeen)
        prepared.findings.append(
            {Level::Note, Text::tr("The target's limits on the age of messages were checked on a sample. Timestamps "
                                   "can be in any order, so other messages may be older or newer.")});
    if (!prepared.blocked() && !prepared.done())
        prepared.findings += checkTopicConsumers(prepared, sampled, metadata);
    warnOfEarlierRuns(prepared, store);
    return prepared;
}

} // namespace models::replay
