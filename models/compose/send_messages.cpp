#include "models/compose/send_messages.h"

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/compose/library.h"
#include "models/compose/line_feed.h"
#include "models/compose/next_message.h"
#include "models/compose/send_run.h"
#include "models/compose/text.h"
#include "models/masking/stored_content.h"
#include "models/sending/admission.h"
#include "models/sending/dead_letter_check.h"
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
        if (!checksAll && (number >= kPlannedMessagesMax || sample.summary.bytes > kPlannedBytesMax))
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
    }
    sample.unchecked = composer.unchecked();
    return sample;
}

void describeSchemas(const Destination& destination, operations::Plan& plan) {
    for (const bool ofKey : {true, false}) {
        const auto& writer = destination.part(ofKey);
        if (writer.schema || writer.editable)
            plan.lines.append({ofKey ? Text::tr("key schema") : Text::tr("value schema"),
                               {},
                               writer.schema ? writer.schema->description() : writer.title});
    }
}

QString partitionText(const SendMessages& change, const MessageSample& sample) {
    if (change.draft.partition >= 0)
        return QString::number(change.draft.partition);
    if (change.admission->hasFoundKeys())
        return Text::tr("where the key is stored");
    const auto partitioner = change.admission->transfer().partitioner.partitioner;
    return sample.summary.keyed > 0 && partitioner ? Text::tr("by key (%1)").arg(client::nameOf(*partitioner))
                                                   : Text::tr("any");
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
    add(Text::tr("partition"), partitionText(change, sample));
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
        isExact ? format::bytes(sample.summary.bytes)
                : Text::tr("about %1").arg(format::bytes(sample.summary.bytes / sample.summary.count * draft.count)));
    if (usesPlaceholders(draft))
        add(Text::tr("seed"),
            draft.skip == 0
                ? QString::number(draft.seed)
                : Text::tr("%1, from message %2").arg(QString::number(draft.seed), format::count(draft.skip + 1)));
}

/// What is the same for drafts and for lines. The topic's settings are read again, because a form may be old.
sending::Transfer transferOf(const SendMessages& change, operations::Context& context) {
    const Draft& draft = change.draft;
    using Origin = sending::Transfer::Origin;
    sending::Transfer transfer{.config = context.cluster().config,
                               .target = change.destination->profile,
                               .partitioner = change.destination->partitionerFor(draft),
                               .byKey = draft.partition < 0,
                               .highestPartition = draft.partition,
                               .origin = change.isFromFile || change.lines ? Origin::Lines : Origin::Form,
                               .hasTimestamps = draft.timestampMs >= 0,
                               .encodesKeys = draft.key.format == PartFormat::Schema,
                               .areEdited =
                                   change.destination->part(true).editable || change.destination->part(false).editable,
                               .areMasked = change.areValuesMasked};
    transfer.target.settings =
        sending::settingsOf(changes::settingsOf(context, {client::ResourceKind::Topic, draft.topic}));
    return transfer;
}

void warnOfDeadLetters(const QList<client::Header>& headers, const QString& topic, operations::Plan& plan) {
    if (const QString warning = sending::deadLetterWarning(headers, topic); !warning.isEmpty())
        plan.warnings.append(warning);
}

/// Sets the change's admission.
Result<void> admitDraft(SendMessages& change, const MessageSample& sample, const QString& what,
                        operations::Context& context, operations::Plan& plan) {
    const Draft& draft = change.draft;
    auto transfer = transferOf(change, context);
    auto& target = transfer.target;
    target.newest = change.admission ? change.admission->transfer().target.newest
                                     : sending::sampleTarget(transfer.config, target.topic, target.partitionCount);
    transfer.messages = sample.summary;
    transfer.isSample = sample.summary.count < draft.count;
    transfer.key = draft.count == 1 ? sample.first.key : std::nullopt;
    transfer.visit = [&](const sending::MessageVisitor& visit) {
        Composer composer(draft, *change.destination);
        client::Record record;
        for (qint64 number = 0; number < sample.summary.count; ++number)
            if (composeMessage(change, composer, number, record))
                visit(record, draft.partition);
        return Result<void>();
    };
    transfer.visitsAll = !transfer.isSample;
    change.admission = TRY(sending::admit(context, std::move(transfer), plan, change.admission));
    return sending::addFindings(change.admission->findings(), what, plan);
}

Result<void> planDraft(SendMessages& change, const QString& what, operations::Context& context,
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
    plan.consequences.append(count == 1 ? Text::tr("All consumers of the topic will receive it.")
                                        : Text::tr("All consumers of the topic will receive them."));
    TRY(admitDraft(change, sample, what, context, plan));
    if (change.admission->hasFoundKeys() && change.admission->transfer().target.isCompacted())
        plan.headline = (count == 1 ? Text::tr("The key's value will be deleted from %1.")
                                    : Text::tr("The values of these keys will be deleted from %1."))
                            .arg(draft.topic);

    plan.title = count == 1 ? Text::tr("Send message to %1").arg(draft.topic)
                            : Text::tr("Send %1 to %2").arg(topics::messagesText(count), draft.topic);
    plan.action = count == 1 ? Text::tr("Send message") : Text::tr("Send %1").arg(topics::messagesText(count));
    plan.doneText = (count == 1 ? Text::tr("Sent a message to %1") : Text::tr("Sent to %1")).arg(draft.topic);
    if (count == 1 && draft.value.format == PartFormat::Null) {
        plan.action = Text::tr("Send tombstone");
        plan.doneText = Text::tr("Sent a tombstone to %1").arg(draft.topic);
    }
    describeMessages(change, sample, plan);
    plan.lines += change.admission->lines();
    if (!change.basedOn.isEmpty())
        plan.lines.append({Text::tr("based on"), {}, change.basedOn});
    const bool isDeletion = change.original && change.original->record.value && !sample.first.value;
    if (change.original && !isDeletion) // A deletion would list each field as removed.
        replay::describeOriginal(*change.original, sample.first, context.cluster(), plan);
    else
        warnOfDeadLetters(sample.first.headers, draft.topic, plan);
    if (change.sentBefore)
        plan.harms.append({sending::HarmKind::Duplicates,
                           Text::tr("It has already been sent again. Sending it once more creates a duplicate.")});
    if (!sample.unchecked.isEmpty())
        plan.warnings.append(sample.unchecked);
    return {};
}

/// No line has been read yet, so the plan knows only where the lines go and how they are written.
Result<void> planLines(SendMessages& change, const QString& what, operations::Context& context,
                       operations::Plan& plan) {
    const Draft& draft = change.draft;
    auto transfer = transferOf(change, context);
    transfer.isStream = true;
    if (const QString& compression = change.lines->options().compression; !compression.isEmpty())
        transfer.config.properties.insert(u"compression.type"_s, compression);
    // One message stands for all of them.
    auto& messages = transfer.messages;
    messages.count = 1;
    ++(draft.key.format == PartFormat::Null ? messages.keyless : messages.keyed);
    messages.tombstones = transfer.target.isCompacted() && !change.lines->options().nullMarkers.isEmpty() ? 1 : 0;
    warnOfDeadLetters(change.lines->options().headers, draft.topic, plan);
    for (const bool ofKey : {false, true}) {
        const PartFormat format = draft.part(ofKey).format;
        const QString& subject = transfer.target.part(ofKey).subject;
        if (format == PartFormat::Text)
            (ofKey ? messages.keys : messages.values).withoutId = 1;
        else if (format == PartFormat::Base64 && !subject.isEmpty())
            plan.warnings.append(Text::tr("The bytes are sent without a check against the subject %1, so the topic's "
                                          "consumers may fail on them.")
                                     .arg(subject));
    }
    plan.consequences.append(Text::tr("All consumers of the topic will receive them."));
    change.admission = TRY(sending::admit(context, std::move(transfer), plan, change.admission));
    TRY(sending::addFindings(change.admission->findings(), what, plan));
    plan.title = Text::tr("Send lines to %1").arg(draft.topic);
    plan.action = Text::tr("Send lines");
    plan.doneText = Text::tr("Sent to %1").arg(draft.topic);
    plan.lines.append({Text::tr("messages"), {}, Text::tr("one for each line of the input")});
    if (draft.partition >= 0)
        plan.lines.append({Text::tr("partition"), {}, QString::number(draft.partition)});
    describeSchemas(*change.destination, plan);
    plan.hasSteps = true;
    return {};
}

std::optional<SentMessage> sentMessageOf(const SendMessages& change) {
    const auto& delivery = change.firstDelivery;
    if (!delivery || delivery->offset < 0)
        return std::nullopt;
    const Draft& draft = change.draft;
    return SentMessage{delivery->partition, delivery->offset, nextMessage(draft, *change.destination).keyText,
                       usesPlaceholders(draft) ? summaryOfNextValue(draft, *change.destination) : QString()};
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
    plan.target = plan.subject = draft.topic;
    plan.safety = operations::Safety::Disruptive;
    plan.warnings = warnings;
    TRY(lines ? planLines(decided, what, context, plan) : planDraft(decided, what, context, plan));
    for (const bool ofKey : {true, false})
        if (const auto& schema = decided.destination->part(ofKey).schema)
            TRY(sending::addFindings(schema->findings, what, plan));
    plan.warnings.removeDuplicates();
    plan.assumptions.append(changes::assumeSameTopic(state));
    plan.undoText = Text::tr("Cannot be undone.");
    plan.expectation = operations::fingerprint({u"send"_s, draft.topic, QString::number(state.partitions.size())});
    plan.change = decided;
    return plan;
}

Result<QString> SendMessages::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    const qint64 startedMs = QDateTime::currentMSecsSinceEpoch();
    auto report = runSend(*this, approved, context);
    auto progress = control->progress();
    progress.phase = replay::Progress::Phase::Over;
    control->tell(progress);
    const bool isRemembered = historyName && masking::mayStoreContent(context);
    if (const auto database = isRemembered ? context.backend<store::Database>().value_or(nullptr) : nullptr)
        (void)addToHistory(*database, context.cluster().key, // The messages are sent, even if this fails.
                           {0, *historyName, draft.topic, draft, startedMs, draft.count, progress.tally.sent,
                            report ? QString() : report.error().why, sentMessageOf(*this)});
    return report;
}

Result<operations::Verified> SendMessages::verify(const operations::Plan&, operations::Context&) const {
    return operations::Verified{{}, true}; // All in-sync replicas have acknowledged them.
}

} // namespace models::compose
