// The plan of a replay or an import.

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/client/partitioner.h"
#include "models/replay/edit_preview.h"
#include "models/replay/replay_command.h"
#include "models/replay/replay_messages.h"
#include "models/replay/text.h"
#include "models/replay/message_selection.h"

namespace models::replay {
namespace {

QString sizeText(const Prepared& prepared) {
    const qint64 guess = prepared.bytesGuess();
    return guess < 0 ? Text::tr("unknown")
                     : Text::tr("about %1, from a sample of %2")
                           .arg(format::bytes(guess), format::count(prepared.source.sample.messages));
}

/// The facts that must not change between the plan and the start. The sample may differ.
QString expectationOf(const Prepared& prepared) {
    QStringList facts{prepared.target.clusterId,
                      prepared.source.clusterId,
                      QString::number(prepared.target.partitions),
                      prepared.order.id,
                      QString::fromLatin1(prepared.source.file.fingerprint),
                      prepared.transactional ? QStringLiteral("transactions") : QString()};
    for (auto it = prepared.target.configs.cbegin(); it != prepared.target.configs.cend(); ++it)
        facts.append(it.key() + u'=' + it.value());
    for (const auto& range : prepared.order.ranges)
        facts.append(QStringLiteral("%1:%2-%3").arg(range.partition).arg(range.first).arg(range.until));
    if (prepared.order.edits)
        facts.append(QString::fromUtf8(prepared.order.edits->toJson()));
    return operations::fingerprint(facts);
}

/// "orders (12 messages), payments (1 message)"
QString originalTopics(const EditPreview& editPreview) {
    QStringList all;
    for (auto it = editPreview.topics.cbegin(); it != editPreview.topics.cend(); ++it)
        all << (it.value() == 1 ? Text::tr("%1 (%2 message)") : Text::tr("%1 (%2 messages)"))
                   .arg(it.key(), format::count(it.value()));
    return all.join(QStringLiteral(", "));
}

QString timesText(const TimeRange& times) {
    if (times.fromMs && times.untilMs)
        return Text::tr("from %1, before %2").arg(format::dateTime(*times.fromMs), format::dateTime(*times.untilMs));
    return times.fromMs ? Text::tr("from %1").arg(format::dateTime(*times.fromMs))
                        : Text::tr("before %1").arg(format::dateTime(times.untilMs.value_or(0)));
}

QString placementText(const client::ClientConfig& target) {
    const auto partitioner = client::partitionerOf(target);
    if (!partitioner)
        return Text::tr("chosen at random, as the client properties say");
    return *partitioner == client::Partitioner::Murmur2
               ? Text::tr("chosen by key, as Java's producer does")
               : Text::tr("chosen by key, with the %1 partitioner").arg(client::nameOf(*partitioner));
}

constexpr qsizetype kRangesShown = 6;

/// Exactly which offsets are read, with both ends included.
void describeRanges(const QList<Range>& all, operations::Plan& plan) {
    auto ranges = all;
    ranges.removeIf([](const Range& range) { return range.until <= range.first; });
    for (const auto& range : ranges.mid(0, kRangesShown))
        plan.lines.append(
            {Text::tr("from partition %1").arg(range.partition),
             {},
             range.until == range.first + 1
                 ? Text::tr("offset %1").arg(format::count(range.first))
                 : Text::tr("offsets %1 to %2").arg(format::count(range.first), format::count(range.until - 1))});
    if (ranges.size() > kRangesShown)
        plan.lines.append({Text::tr("more ranges"), {}, format::count(ranges.size() - kRangesShown)});
}

constexpr qsizetype kChangesShown = 4; ///< of one message

/// What the edits are, and what they make of the first messages.
void describeEdits(const Edits& edits, const EditPreview& editPreview, operations::Plan& plan) {
    for (const auto& edit : edits.list)
        plan.lines.append({Text::tr("change"), {}, toText(edit)});
    if (edits.list.isEmpty())
        return;
    for (const auto& example : editPreview.examples) {
        const QString where =
            Text::tr("partition %1, offset %2").arg(example.partition).arg(format::count(example.offset));
        for (const auto& change : example.changes.mid(0, kChangesShown))
            plan.lines.append(
                {QStringLiteral("%1: %2").arg(where, change.path), change.before, change.after, {}, true});
        if (const qsizetype more = example.changes.size() - kChangesShown; more > 0)
            plan.lines.append({where,
                               {},
                               (more == 1 ? Text::tr("and %1 more change") : Text::tr("and %1 more changes"))
                                   .arg(format::count(more)),
                               {},
                               true});
        if (example.changes.isEmpty())
            plan.lines.append({where, {}, Text::tr("unchanged"), {}, true});
    }
}

void describeImportedFile(const Prepared& prepared, operations::Plan& plan) {
    const auto& order = prepared.order;
    const auto& file = prepared.source.file;
    plan.lines.append({Text::tr("messages"), {}, Text::tr("%1, every line checked").arg(format::count(file.messages))});
    plan.lines.append({Text::tr("format"), {}, describe(file)});
    plan.lines.append({Text::tr("first message"), {}, describe(file.first.first()), {}, true});
    if (!order.reading.keyField.isEmpty())
        plan.lines.append({Text::tr("keys"),
                           {},
                           file.keyless == 0
                               ? Text::tr("from the field %1").arg(order.reading.keyField)
                               : (file.keyless == 1 ? Text::tr("from the field %1; %2 message has none")
                                                    : Text::tr("from the field %1; %2 messages have none"))
                                     .arg(order.reading.keyField, format::count(file.keyless))});
    plan.lines.append({Text::tr("size"), {}, format::bytes(file.bytes)});
    if (file.tombstones > 0)
        plan.lines.append({Text::tr("tombstones"), {}, format::count(file.tombstones)});
    if (prepared.earlier)
        plan.lines.append({Text::tr("lines left"), {}, format::count(prepared.offsetsLeft())});
    plan.lines.append(
        {Text::tr("from"), {}, order.file.startsWith(QLatin1String("/proc/self/")) ? order.sourceTopic : order.file});
}

/// "orders on prod (kafka-1:9092)"
QString topicOnCluster(const QString& topic, const QString& cluster, const QString& servers) {
    return cluster.isEmpty() || cluster == servers ? Text::tr("%1 at %2").arg(topic, servers)
                                                   : Text::tr("%1 on %2 (%3)").arg(topic, cluster, servers);
}

void describeSourceTopic(const Prepared& prepared, const QString& cluster, operations::Plan& plan) {
    const auto& order = prepared.order;
    plan.lines.append({Text::tr("messages"),
                       {},
                       order.chosen && prepared.messagesLeft
                           ? format::count(*prepared.messagesLeft)
                           : Text::tr("at most %1").arg(format::count(prepared.offsetsLeft()))});
    if (const auto times = timeRangeOf(order); times.isLimited() && !prepared.earlier)
        plan.lines.append({Text::tr("timestamps"), {}, timesText(times)});
    plan.lines.append({Text::tr("size"), {}, sizeText(prepared)});
    plan.lines.append(
        {Text::tr("from"), {}, topicOnCluster(order.sourceTopic, cluster, order.source.bootstrapServers)});
}

/// Sets the title and the target. A replay between two clusters names both.
void nameReplay(const Prepared& prepared, const operations::ClusterInfo& source, const operations::ClusterInfo& target,
                operations::Plan& plan) {
    const auto& order = prepared.order;
    QStringList targets{order.targetTopic};
    if (order.edits && order.edits->toOriginal) {
        targets = prepared.editPreview->topics.keys();
        plan.action = Text::tr("Send back");
        plan.title = Text::tr("Send back messages from %1").arg(order.sourceTopic);
        plan.doneText = Text::tr("Sent back messages from %1").arg(order.sourceTopic);
    } else if (!order.file.isEmpty()) {
        plan.action = Text::tr("Import");
        plan.title = Text::tr("Import %1 into %2").arg(order.sourceTopic, order.targetTopic);
        plan.doneText = Text::tr("Imported %1 into %2").arg(order.sourceTopic, order.targetTopic);
    } else {
        const bool across = source.key != target.key;
        const QString from = across ? Text::tr("%1 on %2").arg(order.sourceTopic, source.name) : order.sourceTopic;
        const QString to = across ? Text::tr("%1 on %2").arg(order.targetTopic, target.name) : order.targetTopic;
        plan.action = Text::tr("Replay");
        plan.title = Text::tr("Replay %1 to %2").arg(from, to);
        plan.doneText = Text::tr("Replayed %1 to %2").arg(from, to);
    }
    plan.target = targets.join(u", ");
    if (targets.size() == 1)
        plan.subject = targets.first();
}

} // namespace

Result<operations::Plan> ReplayMessages::plan(operations::Context& context) const {
    if (!progress)
        return fail(ErrorCode::Invalid, Text::tr("replay"),
                    Text::tr("start it with samsa replay, samsa import or the Send page"));
    auto prepared = TRY(prepareReplay(order, progress->store, progress->control));
    const auto& decided = prepared.order;
    const auto from = sourceCluster(context.cluster());
    const bool ofFile = !decided.file.isEmpty();
    const bool back = decided.edits && decided.edits->toOriginal;
    operations::Plan plan;
    nameReplay(prepared, from, context.cluster(), plan);
    QStringList blockers;
    for (const auto& finding : prepared.findings) {
        switch (finding.level) {
        case Finding::Level::Blocker:
            blockers.append(finding.text);
            break;
        case Finding::Level::Warning:
            plan.warnings.append(finding.text);
            break;
        case Finding::Level::Note:
            plan.consequences.append(finding.text);
            break;
        }
    }
    if (!blockers.isEmpty())
        return fail(ErrorCode::Refused, plan.title, blockers.join(u'\n'));
    if (prepared.offsetsLeft() == 0 && !prepared.earlier && !(ofFile && prepared.source.file.messages == 0))
        return fail(ErrorCode::NotFound, plan.title, Text::tr("there are no messages in that range"));
    if (ofFile && prepared.source.file.messages == 0)
        return fail(ErrorCode::NotFound, plan.title, Text::tr("the file contains no messages"));
    if (ofFile)
        describeImportedFile(prepared, plan);
    else
        describeSourceTopic(prepared, from.name, plan);
    if (back)
        plan.lines.append({Text::tr("to"), {}, originalTopics(*prepared.editPreview)});
    else
        plan.lines.append(
            {Text::tr("to"),
             {},
             topicOnCluster(decided.targetTopic, context.cluster().name, decided.target.bootstrapServers)});
    plan.lines.append({Text::tr("partitions"),
                       {},
                       back                                   ? Text::tr("the original ones")
                       : decided.placement == Placement::Keep ? Text::tr("kept")
                                                              : placementText(decided.target)});
    if (decided.messagesPerSecond > 0)
        plan.lines.append({Text::tr("speed"),
                           {},
                           Text::tr("at most %1").arg(format::rate(static_cast<double>(decided.messagesPerSecond)))});
    if (decided.edits)
        describeEdits(*decided.edits, *prepared.editPreview, plan);
    if (!ofFile)
        describeRanges(decided.ranges, plan);
    if (back)
        plan.consequences.append(
            Text::tr("The headers that describe the failure are left out. The dead letters stay in %1.")
                .arg(decided.sourceTopic));
    if (prepared.earlier)
        plan.consequences.prepend((prepared.earlier->tally.sent == 1
                                       ? Text::tr("Continues replay %1, which was interrupted after %2 message.")
                                       : Text::tr("Continues replay %1, which was interrupted after %2 messages."))
                                      .arg(decided.id, format::count(prepared.earlier->tally.sent)));
    plan.safety = operations::Safety::Disruptive;
    plan.undoText = Text::tr("Cannot be undone: individual messages cannot be deleted from a topic.");
    plan.expectation = expectationOf(prepared);
    if (!back && !prepared.target.topicId.isEmpty())
        plan.assumptions.append(
            changes::assumeSameTopic({decided.targetTopic, prepared.target.topicId, false, {}, {}}));
    plan.samsaCommand = replayCommand(decided, from, context.cluster());
    plan.change = ReplayMessages{decided, progress, source};
    progress->prepared = std::move(prepared);
    return plan;
}

} // namespace models::replay
