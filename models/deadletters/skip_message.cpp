#include "models/deadletters/skip_message.h"

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/deadletters/skipped_copy.h"
#include "models/groups/group_table_model.h"
#include "models/groups/reset_offsets.h"
#include "models/messages/partition_sample.h"
#include "models/topics/topic_plans.h"
#include "models/wire/admin_client.h"

#include <QCoreApplication>

namespace models::deadletters {

using namespace Qt::StringLiterals;

namespace {

struct SkipText {
    Q_DECLARE_TR_FUNCTIONS(SkipMessage)
};

QString skipAttempt(const QString& group) {
    return SkipText::tr("skip a message for %1").arg(group);
}

Result<void> checkStoppedForSkip(const QString& name, operations::Context& context) {
    const auto group = TRY(TRY(context.backend<wire::AdminClient>())->group(name));
    if (group.state == u"Dead")
        return fail(ErrorCode::NotFound, skipAttempt(name), SkipText::tr("there is no such group"));
    if (group.type == u"share")
        return fail(ErrorCode::Unsupported, skipAttempt(name),
                    SkipText::tr("a share group skips a message by itself once its delivery limit is reached"));
    if (group.members.isEmpty())
        return {};
    QStringList members;
    for (const auto& member : group.members)
        members.append(SkipText::tr("%1 on %2").arg(member.clientId, groups::hostText(member.host)));
    return fail(ErrorCode::Refused, skipAttempt(name),
                SkipText::tr("Kafka moves an offset only while the group has no members. Stop its consumers (%1), skip "
                             "the message, and start them again. A consumer that was killed stays a member until its "
                             "session times out")
                    .arg(changes::someOf(members)));
}

struct NextMessage {
    client::Record record;
    qint64 position = 0; ///< Where the group continues reading.
    bool hasGroupOffset = false;
    bool isCommitted = false; ///< The message is in no aborted or open transaction.
    /// The first message that a consumer with read_uncommitted gets. If it is an earlier one, that one is aborted.
    qint64 firstStored = 0;
};

/// The group may read with either isolation level, so the message must be the next one under at least one of them.
Result<NextMessage> readNamedMessage(const SkipMessage& skip, qint64 position, messages::PartitionSample& committed,
                                     const client::ClientConfig& config) {
    const QString what = skipAttempt(skip.group);
    const QString name = client::partitionName(skip.partition);
    auto stored = TRY(messages::PartitionSample::open(config, skip.partition.topic, skip.partition.partition, false));
    const auto first = TRY(stored.from(position, 1));
    if (first.isEmpty())
        return fail(ErrorCode::NotFound, what, SkipText::tr("the group has no unread message in %1").arg(name));
    const qint64 firstStored = first.first().offset;
    const auto next = TRY(committed.from(position, 1));
    if (!next.isEmpty() && next.first().offset == skip.offset)
        return NextMessage{.record = next.first(), .isCommitted = true, .firstStored = firstStored};
    if (firstStored == skip.offset)
        return NextMessage{.record = first.first(), .firstStored = firstStored};
    if (firstStored > skip.offset)
        return fail(ErrorCode::Refused, what,
                    SkipText::tr("%1 has no message at offset %2, which is a transaction marker or was removed by "
                                 "compaction. The group's next message is at offset %3")
                        .arg(name, format::count(skip.offset), format::count(firstStored)));
    if (!next.isEmpty() && next.first().offset != firstStored)
        return fail(ErrorCode::Refused, what,
                    SkipText::tr("the group's next message in %1 is at offset %2, or at offset %3 if it reads only "
                                 "committed messages")
                        .arg(name, format::count(firstStored), format::count(next.first().offset)));
    return fail(ErrorCode::Refused, what,
                SkipText::tr("the group's next message in %1 is at offset %2; to skip several messages, reset its "
                             "offsets instead")
                    .arg(name, format::count(firstStored)));
}

/// Reads the message that the group would read next, and makes sure that it is the one that the change names.
Result<NextMessage> messageToSkip(const SkipMessage& skip, operations::Context& context) {
    const QString what = skipAttempt(skip.group);
    const QString name = client::partitionName(skip.partition);
    if (skip.partition.partition >= TRY(topics::findTopic(context, skip.partition.topic, what)).partitions.size())
        return fail(ErrorCode::NotFound, what, SkipText::tr("there is no partition %1").arg(name));
    qint64 committed = client::kUnknown;
    const auto offsets = TRY(changes::groupOffsets(context, skip.group, false));
    for (const auto& each : offsets) {
        if (each.partition == skip.partition && each.error)
            return std::unexpected(*each.error);
        if (each.partition == skip.partition)
            committed = each.offset;
    }
    auto sample =
        TRY(messages::PartitionSample::open(context.cluster().config, skip.partition.topic, skip.partition.partition));
    if (committed > skip.offset)
        return fail(ErrorCode::NothingToDo, what,
                    SkipText::tr("the group has already passed offset %1 of %2, and is at %3")
                        .arg(format::count(skip.offset), name, format::count(committed)));
    if (skip.offset < sample.begin())
        return fail(ErrorCode::NotFound, what,
                    SkipText::tr("the message at offset %1 was deleted, and %2 now begins at %3; to move the group "
                                 "there, reset it to that offset")
                        .arg(format::count(skip.offset), name, format::count(sample.begin())));
    const qint64 position = std::max(committed, sample.begin());
    auto next = TRY(readNamedMessage(skip, position, sample, context.cluster().config));
    next.position = position;
    next.hasGroupOffset = committed >= 0;
    if (!next.isCommitted && !skip.deadLetterTopic.isEmpty())
        return fail(ErrorCode::Refused, what,
                    SkipText::tr("the message belongs to an aborted or open transaction, and a copy would count as "
                                 "committed; skip it without a copy"));
    return next;
}

/// Says what else the group passes, and what depends on its isolation level.
void explainPassedOffsets(const NextMessage& next, operations::Plan& plan) {
    if (!next.isCommitted)
        plan.warnings.append(SkipText::tr("The message belongs to an aborted or open transaction, so only a consumer "
                                          "with read_uncommitted can be stuck on it."));
    if (next.firstStored < next.record.offset)
        plan.warnings.append(
            SkipText::tr(
                "The aborted messages from offset %1 onward are skipped too. A consumer with read_uncommitted, which "
                "is Java's default, receives them, and may be stuck on offset %1 instead.")
                .arg(format::count(next.firstStored)));
    else if (next.position < next.record.offset)
        plan.consequences.append(
            SkipText::tr("The offsets from %1 up to the message hold no committed message, and are skipped too.")
                .arg(format::count(next.position)));
    if (!next.hasGroupOffset)
        plan.warnings.append(SkipText::tr("The group has no offset in this partition yet. It will read every later "
                                          "message, whatever its auto.offset.reset says."));
}

groups::ResetOffsets resetPast(const SkipMessage& skip) {
    return {.group = skip.group,
            .to = groups::ResetOffsets::To::Given,
            .targets = {{skip.partition, skip.offset + 1, -1, {}, std::nullopt}}};
}

Result<operations::Change> makeSkipMessage(const operations::Arguments& arguments, operations::Context&) {
    bool isNumber = false;
    SkipMessage skip{arguments.text(u"group"_s),
                     {arguments.text(u"topic"_s), arguments.integer(u"partition"_s)},
                     arguments.text(u"offset"_s).toLongLong(&isNumber),
                     arguments.text(u"dead-letter-topic"_s)};
    if (!isNumber || skip.offset < 0 || skip.partition.partition < 0)
        return fail(ErrorCode::Invalid, skipAttempt(skip.group),
                    SkipText::tr("the partition and the offset must be whole numbers, 0 or more"));
    if (arguments.has(u"dead-letter-topic"_s) && skip.deadLetterTopic.isEmpty())
        return fail(ErrorCode::Invalid, skipAttempt(skip.group), SkipText::tr("the dead-letter topic needs a name"));
    return skip;
}

} // namespace

operations::ChangeType SkipMessage::type() {
    return {{{u"SkipMessage"_s, SkipText::tr("Skip message")}}, {.kafka = true}};
}

// The offset is stored as text, because JSON's numbers end at 2^53.
QJsonObject SkipMessage::toJson() const {
    return {{u"kind"_s, u"SkipMessage"_s},          {u"group"_s, group},
            {u"topic"_s, partition.topic},          {u"partition"_s, partition.partition},
            {u"offset"_s, QString::number(offset)}, {u"deadLetterTopic"_s, deadLetterTopic}};
}

Result<SkipMessage> SkipMessage::fromJson(const QJsonObject& json) {
    return SkipMessage{json[u"group"].toString(),
                       {json[u"topic"].toString(), json[u"partition"].toInt()},
                       json[u"offset"].toString().toLongLong(),
                       json[u"deadLetterTopic"].toString()};
}

QList<QStringList> SkipMessage::commands() const {
    QStringList words{u"group"_s, u"skip"_s, group, partition.topic};
    words << u"--partition"_s << QString::number(partition.partition) << u"--offset"_s << QString::number(offset);
    if (!deadLetterTopic.isEmpty())
        words << u"--dead-letter-topic"_s << deadLetterTopic;
    return {words};
}

Result<operations::Plan> SkipMessage::plan(operations::Context& context) const {
    TRY(checkStoppedForSkip(group, context));
    const auto next = TRY(messageToSkip(*this, context));
    const QString at = format::count(offset);

    // The reset provides the assumptions, the undo, and the warning about consumers that commit without being members.
    auto plan = TRY(resetPast(*this).plan(context));
    plan.change = *this;
    plan.title = SkipText::tr("Skip a message for %1").arg(group);
    plan.action = SkipText::tr("Skip message");
    plan.doneText = SkipText::tr("Skipped a message for %1").arg(group);
    plan.headline = SkipText::tr("%1 will not read the message at offset %2 in partition %3 of %4.")
                        .arg(group, at, QString::number(partition.partition), partition.topic);
    plan.lines.first().note = SkipText::tr("1 skipped");
    plan.consequences = {SkipText::tr("The message stays in %1, and other groups still read it.").arg(partition.topic)};
    explainPassedOffsets(next, plan);
    if (!deadLetterTopic.isEmpty()) {
        TRY(planSkippedCopy(*this, next.record, context, plan));
        plan.command.clear(); // Kafka's tools would only move the offset.
    }
    return plan;
}

Result<QString> SkipMessage::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    if (deadLetterTopic.isEmpty())
        return resetPast(*this).apply(approved, context);
    const auto next = TRY(messageToSkip(*this, context));
    auto copy = makeSkippedCopy(*this, next.record, approved, context);
    if (!copy)
        return std::unexpected(
            Error{copy.error().code, skipAttempt(group),
                  SkipText::tr("the copy was not confirmed, so the offset was not moved: %1").arg(copy.error().why),
                  copy.error().kafkaCode, copy.error().changedNothing});
    if (const auto moved = resetPast(*this).apply(approved, context); !moved)
        return fail(moved.error().code, skipAttempt(group),
                    SkipText::tr("the copy is in %1, but moving the offset failed: %2").arg(*copy, moved.error().why),
                    moved.error().kafkaCode);
    return SkipText::tr("the copy is in %1").arg(*copy);
}

Result<operations::Verified> SkipMessage::verify(const operations::Plan& plan, operations::Context& context) const {
    auto verified = TRY(resetPast(*this).verify(plan, context));
    if (verified.seen)
        verified.text = SkipText::tr("it continues at offset %1").arg(format::count(offset + 1));
    return verified;
}

void declareSkipMessage(operations::Registry& registry) {
    using operations::Parameter;
    registry.addChange<SkipMessage>();
    registry.add(
        {.id = u"group skip"_s,
         .title = SkipText::tr("Skip the message that a group is stuck on"),
         .description = SkipText::tr("Moves the group past the next message of one partition. Its consumers must be "
                                     "stopped. The message stays in its topic."),
         .parameters =
             {{.name = u"group"_s,
               .help = SkipText::tr("The group."),
               .positional = true,
               .required = true,
               .completion = Parameter::Names::Groups},
              topics::topicParameter(SkipText::tr("The topic of the message.")),
              {.name = u"partition"_s,
               .type = Parameter::Type::Integer,
               .help = SkipText::tr("The partition of the message."),
               .required = true},
              {.name = u"offset"_s,
               .help = SkipText::tr("The offset of the message. Nothing happens unless it is the group's next "
                                    "one, so a repeated command skips no second message."),
               .required = true},
              {.name = u"dead-letter-topic"_s,
               .help = SkipText::tr(
                   "Copy the message to this topic first, so that it can be sent again. A missing topic is created."),
               .completion = Parameter::Names::Topics}},
         .examples = {{u"billing"_s, u"orders"_s, u"--partition"_s, u"0"_s, u"--offset"_s, u"12"_s},
                      {u"billing"_s, u"orders"_s, u"--partition"_s, u"0"_s, u"--offset"_s, u"12"_s,
                       u"--dead-letter-topic"_s, u"orders.DLT"_s}},
         .change = makeSkipMessage});
}

} // namespace models::deadletters
