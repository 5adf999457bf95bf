#include "models/compose/send_messages.h"

#include "models/base/format.h"
#include "models/base/names.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/masked_messages.h"
#include "models/compose/library.h"
#include "models/compose/line_feed.h"
#include "models/compose/send_run.h"
#include "models/compose/text.h"
#include "models/sending/consumer_check.h"
#include "models/store/database.h"
#include "models/topics/topic_plans.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

constexpr qint64 kPlannedMessagesMax = 500;
constexpr qint64 kPlannedBytesMax = 32 << 20;

/// "line 3 of the value: PAYED is not an OrderStatus. Use ..."
QString placedSentence(const Problem& problem, const Draft& draft) {
    if (problem.place == Problem::Place::Header)
        return Text::tr("header %1: %2").arg(draft.headers.value(problem.header).name, problem.sentence());
    if (problem.line == 0)
        return problem.sentence();
    return (problem.place == Problem::Place::Key ? Text::tr("line %1 of the key: %2")
                                                 : Text::tr("line %1 of the value: %2"))
        .arg(QString::number(problem.line), problem.sentence());
}

/// What the plan learns from making the first messages, or all if they are given one by one.
struct MessageSample {
    client::Record first;
    QString key, value; ///< Those of the first message, for people.
    sending::MessageSummary summary;
    qint64 bytes = 0, largestBytes = 0;
    QString unchecked;
};

Result<MessageSample> sampleMessages(const SendMessages& change, const QString& what) {
    MessageSample sample;
    Composer composer(change.draft, *change.destination);
    if (!composer.problems().isEmpty())
        return fail(ErrorCode::Invalid, what, placedSentence(composer.problems().first(), change.draft));
    const bool checksAll = !change.values.isEmpty();
    const qint64 firstNumber = checksAll ? change.draft.skip + 1 : 1; // Skipped messages of the input still count.
    client::Record record;
    for (qint64 number = 0; number < change.draft.count; ++number) {
        if (!checksAll && (number >= kPlannedMessagesMax || sample.bytes > kPlannedBytesMax))
            break;
        if (const auto made = composeMessage(change, composer, number, record); !made)
            return fail(
                ErrorCode::Invalid, what,
                Text::tr("message %1: %2").arg(format::count(firstNumber + number), serdes::safeText(made.error())));
        if (number == 0) {
            sample.first = record;
            sample.key = composer.shown(true);
            sample.value = composer.shown(false);
        }
        sample.summary.add(record);
        sample.bytes += record.sizeBytes();
        sample.largestBytes = std::max(sample.largestBytes, record.sizeBytes());
    }
    sample.unchecked = composer.unchecked();
    return sample;
}

std::optional<qint64> messageBytesLimit(operations::Context& context, const QString& topic) {
    const qint64 limit = topics::topicSetting(context, topic, u"max.message.bytes"_s).value_or(QString()).toLongLong();
    return limit > 0 ? std::optional(limit) : std::nullopt;
}

std::optional<client::Partitioner> partitionerFor(const SendMessages& change) {
    return change.draft.partitioner ? change.draft.partitioner : change.destination->partitioner;
}

void describeSchemas(const Destination& destination, operations::Plan& plan) {
    for (const bool ofKey : {true, false}) {
        const auto& writer = destination.part(ofKey);
        if (writer.schema || writer.editable)
            plan.lines.append({ofKey ? Text::tr("key schema") : Text::tr("value schema"),
                               {},
                               writer.schema ? writer.schema->description() : writer.title});
        if (writer.schema)
            plan.warnings += writer.schema->warnings;
    }
}

void describeMessages(const SendMessages& change, const MessageSample& sample, operations::Plan& plan) {
    const Draft& draft = change.draft;
    const bool isSingle = draft.count == 1;
    const auto add = [&plan](const QString& what, const QString& text, bool isContent = false) {
        plan.lines.append({what, {}, text, {}, isContent});
    };
    if (!isSingle)
        add(Text::tr("messages"), format::count(draft.count));
    if (!isSingle && draft.rate > 0)
        add(Text::tr("rate"),
            Text::tr("%1, which takes %2")
                .arg(format::rate(static_cast<double>(draft.rate)), format::duration(draft.count * 1000 / draft.rate)));
    const auto partitioner = partitionerFor(change);
    add(Text::tr("partition"), draft.partition >= 0 ? QString::number(draft.partition)
                               : sample.summary.keyed > 0 && partitioner
                                   ? Text::tr("by key (%1)").arg(client::nameOf(*partitioner))
                                   : Text::tr("any"));
    describeSchemas(*change.destination, plan);
    add(isSingle ? Text::tr("key") : Text::tr("first key"), sample.key.isEmpty() ? Text::tr("empty") : sample.key,
        true);
    add(isSingle ? Text::tr("value") : Text::tr("first value"),
        sample.value.isEmpty() ? Text::tr("empty") : sample.value, true);
    if (!sample.first.headers.isEmpty())
        add(Text::tr("headers"), format::count(sample.first.headers.size()));
    if (draft.timestampMs >= 0)
        add(Text::tr("timestamp"), format::dateTime(draft.timestampMs));
    const bool isExact = sample.summary.count == draft.count;
    add(Text::tr("size"),
        isExact ? format::bytes(sample.bytes)
                : Text::tr("about %1").arg(format::bytes(sample.bytes / sample.summary.count * draft.count)));
    if (usesPlaceholders(draft))
        add(Text::tr("seed"),
            draft.skip == 0
                ? QString::number(draft.seed)
                : Text::tr("%1, from message %2").arg(QString::number(draft.seed), format::count(draft.skip + 1)));
}

void addTopicFindings(const SendMessages& change, const MessageSample& sample, const client::ClientConfig& config,
                      operations::Plan& plan) {
    const Draft& draft = change.draft;
    const auto partitioner = partitionerFor(change);
    const sending::Transfer transfer{.target = partitioner ? client::withPartitioner(config, *partitioner) : config,
                                     .topic = draft.topic,
                                     .partitionCount = change.destination->profile.partitionCount,
                                     .byKey = draft.partition < 0,
                                     .messages = sample.summary,
                                     .key = draft.count == 1 ? sample.first.key : std::nullopt};
    for (const auto& finding : sending::checkConsumers(transfer))
        (finding.level == sending::Finding::Level::Note ? plan.consequences : plan.warnings).append(finding.text);
}

Result<void> planDraft(const SendMessages& change, const QString& what, operations::Context& context,
                       operations::Plan& plan) {
    const Draft& draft = change.draft;
    for (const auto& problem : checkDraft(change.draft, *change.destination)) {
        if (problem.place == Problem::Place::Value && problem.line > 0 && change.values.size() > 1)
            continue; // sampleMessages() names the message.
        if (!problem.isWarning)
            return fail(ErrorCode::Invalid, what, placedSentence(problem, draft));
        if (problem.line > 0) // It quotes no content. The other warnings are found again below.
            plan.warnings.append(placedSentence(problem, draft));
    }
    const auto sample = TRY(sampleMessages(change, what));
    const qint64 count = change.draft.count;
    if (change.destination->profile.isCompacted && sample.summary.keyed < sample.summary.count)
        return fail(ErrorCode::Invalid, what, Text::tr("the topic is compacted, so each message needs a key"));
    if (const auto limit = messageBytesLimit(context, draft.topic); limit && sample.largestBytes > *limit)
        return fail(ErrorCode::Refused, what,
                    Text::tr("a message has %1, but the topic's max.message.bytes allows %2")
                        .arg(format::bytes(sample.largestBytes), format::bytes(*limit)));

    plan.title = count == 1 ? Text::tr("Send message to %1").arg(draft.topic)
                            : Text::tr("Send %1 to %2").arg(topics::messagesText(count), draft.topic);
    plan.action = count == 1 ? Text::tr("Send message") : Text::tr("Send %1").arg(topics::messagesText(count));
    plan.doneText = (count == 1 ? Text::tr("Sent a message to %1") : Text::tr("Sent to %1")).arg(draft.topic);
    describeMessages(change, sample, plan);
    if (!change.basedOn.isEmpty())
        plan.lines.append({Text::tr("based on"), {}, change.basedOn});
    if (change.original)
        replay::describeOriginal(*change.original, sample.first, context.cluster(), plan);
    if (change.sentBefore)
        plan.warnings.append(Text::tr("It has already been sent again. Sending it once more creates a duplicate."));
    if (!sample.unchecked.isEmpty())
        plan.warnings.append(sample.unchecked);
    if (!sample.first.value)
        plan.warnings.append(Text::tr("A null value is a tombstone: in a compacted topic it deletes its key."));
    plan.consequences.append(count == 1 ? Text::tr("All consumers of the topic will receive it.")
                                        : Text::tr("All consumers of the topic will receive them."));
    addTopicFindings(change, sample, context.cluster().config, plan);
    return {};
}

/// No line has been read yet, so the plan knows only where the lines go and how they are written.
Result<void> planLines(const SendMessages& change, const QString& what, operations::Plan& plan) {
    const Draft& draft = change.draft;
    const auto& profile = change.destination->profile;
    if (draft.partition >= profile.partitionCount)
        return fail(ErrorCode::Invalid, what,
                    Text::tr("%1 has no partition %2.").arg(draft.topic).arg(draft.partition));
    if (profile.isCompacted && draft.key.format == PartFormat::Null)
        return fail(ErrorCode::Invalid, what,
                    Text::tr("the topic is compacted, so each message needs a key (--key-separator or --key)"));
    plan.title = Text::tr("Send lines to %1").arg(draft.topic);
    plan.action = Text::tr("Send lines");
    plan.doneText = Text::tr("Sent to %1").arg(draft.topic);
    plan.lines.append({Text::tr("messages"), {}, Text::tr("one for each line of the input")});
    if (draft.partition >= 0)
        plan.lines.append({Text::tr("partition"), {}, QString::number(draft.partition)});
    describeSchemas(*change.destination, plan);
    if (!change.destination->value.schema && !profile.value.subject.isEmpty())
        plan.warnings.append(Text::tr("%1 has a schema, so its consumers may fail on plain text.").arg(draft.topic));
    plan.consequences.append(Text::tr("All consumers of the topic will receive them."));
    plan.hasSteps = true;
    return {};
}

} // namespace

operations::ChangeType SendMessages::type() {
    return {{{u"SendMessages"_s, Text::tr("Send messages")}, {u"ProduceMessage"_s, Text::tr("Send message")}},
            {.kafka = true}};
}

QJsonObject SendMessages::toJson() const {
    return {{u"kind"_s, auditKind()},  {u"topic"_s, draft.topic}, {u"partition"_s, draft.partition},
            {u"count"_s, draft.count}, {u"rate"_s, draft.rate},   {u"seed"_s, qint64{draft.seed}}};
}

Result<SendMessages> SendMessages::fromJson(const QJsonObject& json) {
    return SendMessages{.draft = Draft::fromJson(json), .lacksContent = true};
}

QList<QStringList> SendMessages::commands() const {
    if (isVerbatim)
        return {topicSendWords(draft)};
    if (lines)
        return {QStringList{u"produce"_s, draft.topic} + lines->options().words};
    QStringList words = QStringList{u"message"_s, u"send"_s} + sendOptions(draft, destination.get(), false);
    if (!values.isEmpty()) {
        for (const auto& option : {u"--value-file"_s, u"--generate"_s})
            if (const qsizetype at = words.indexOf(option); at >= 0)
                words.remove(at, 2);
        words << u"--input"_s << u"<values.txt>"_s;
        if (draft.skip > 0 && !words.contains(u"--skip"_s))
            words << u"--skip"_s << QString::number(draft.skip);
    }
    return {words};
}

Result<operations::Plan> SendMessages::plan(operations::Context& context) const {
    const QString what = Text::tr("send to %1").arg(draft.topic);
    if (lacksContent)
        return fail(ErrorCode::Invalid, what,
                    Text::tr("the content of messages is not stored, so it must be entered again"));
    const auto& config = context.cluster().config;
    const auto state = TRY(topics::findTopic(context, draft.topic, what));
    SendMessages decided = *this;
    if (!values.isEmpty())
        decided.draft.count = values.size();
    if (!destination || !destination->covers(draft))
        decided.destination = TRY(loadDestination(config, draft));
    else if (destination->profile.partitionCount != state.partitions.size())
        return fail(ErrorCode::ChangedMeanwhile, what,
                    Text::tr("the number of its partitions has changed, so keys go elsewhere; refresh and send again"));
    for (const bool ofKey : {false, true})
        if (const auto& error = decided.destination->part(ofKey).error)
            return std::unexpected(*error);

    operations::Plan plan;
    TRY(changes::admitMessages(context, plan,
                               {.topics = {draft.topic}, .areMasked = areValuesMasked, .isAllowed = allowsMasked}));
    plan.target = plan.subject = draft.topic;
    TRY(lines ? planLines(decided, what, plan) : planDraft(decided, what, context, plan));
    if (state.internal || isInternalTopic(draft.topic))
        plan.warnings.append(
            Text::tr("Kafka or one of its services keeps its own data in this topic, and may fail on other messages."));
    plan.warnings.removeDuplicates();
    plan.assumptions.append(changes::assumeSameTopic(state));
    plan.safety = operations::Safety::Disruptive;
    plan.undoText = Text::tr("Cannot be undone.");
    plan.expectation = operations::fingerprint({u"send"_s, draft.topic, QString::number(state.partitions.size())});
    plan.change = decided;
    return plan;
}

Result<QString> SendMessages::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    const qint64 startedMs = QDateTime::currentMSecsSinceEpoch();
    auto report = runSend(*this, messageBytesLimit(context, draft.topic), approved, context);
    auto progress = control->progress();
    progress.phase = replay::Progress::Phase::Over;
    control->tell(progress);
    if (const auto database = historyName ? context.backend<store::Database>().value_or(nullptr) : nullptr)
        (void)addToHistory(*database, context.cluster().key, // The messages are sent, even if this fails.
                           {0, *historyName, draft.topic, draft, startedMs, draft.count, progress.tally.sent,
                            report ? QString() : report.error().why});
    return report;
}

Result<operations::Verified> SendMessages::verify(const operations::Plan&, operations::Context&) const {
    return operations::Verified{{}, true}; // All in-sync replicas have acknowledged them.
}

} // namespace models::compose
