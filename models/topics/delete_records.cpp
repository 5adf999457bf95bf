#include "models/topics/delete_records.h"

#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/base/time_as_offset.h"
#include "models/changes/affected.h"
#include "models/changes/batch_change.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/name_patterns.h"
#include "models/operations/shell_text.h"
#include "models/providers/provider_admin.h"
#include "models/topics/purge_settings.h"
#include "models/topics/text.h"
#include "models/topics/topic_contents.h"
#include "models/topics/topic_plans.h"
#include "models/wire/admin_client.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

using Cuts = QList<client::DeleteBefore>;

/// Returns the cuts that the change asks for, in partitions whose offsets are known. An offset of -1 is the end.
Result<Cuts> requestedCuts(const DeleteRecords& change, const TopicContents& contents, const QString& what,
                           operations::Context& context) {
    Cuts cuts = change.cuts;
    if (cuts.isEmpty())
        for (const int partition : contents.partitions.keys())
            cuts.append({{change.topic, partition}, -1});
    for (const auto& cut : std::as_const(cuts)) {
        const auto partition = contents.partitions.constFind(cut.partition.partition);
        if (partition == contents.partitions.cend())
            return fail(ErrorCode::NotFound, what, Text::tr("there is no partition %1").arg(cut.partition.partition));
        if (partition->error)
            return fail(partition->error->code, what, contents.whyUncounted(), partition->error->kafkaCode);
    }
    if (!change.cuts.isEmpty() || !change.beforeMs)
        return cuts;
    if (*change.beforeMs < 0) // Kafka would read it as "the end" or "the beginning".
        return fail(ErrorCode::Invalid, change.topic, Text::tr("the time must not be before 1970"));
    QList<client::OffsetQuery> queries;
    for (const auto& cut : std::exchange(cuts, {}))
        queries.append({cut.partition, client::OffsetAt::Timestamp, *change.beforeMs});
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto answers = TRY(admin->offsets(queries));
    for (const auto& answer : answers) {
        if (answer.error) // Its offset of -1 must not be taken for "all messages are older".
            return std::unexpected(*answer.error);
        cuts.append(
            {answer.partition, std::min(answer.offset, contents.partitions.value(answer.partition.partition).end)});
    }
    return cuts;
}

QString deleteRecordsCommand(const Cuts& cuts, const operations::Context& context) {
    QJsonArray partitions;
    for (const auto& cut : cuts)
        partitions.append(QJsonObject{
            {u"topic"_s, cut.partition.topic}, {u"partition"_s, cut.partition.partition}, {u"offset"_s, cut.offset}});
    return context.kafkaCommand("kafka-delete-records.sh",
                                u"--offset-json-file "_s + operations::partitionsFile(partitions));
}

Result<client::DeleteBefore> parseCut(const QString& topic, const QString& text) {
    bool hasPartition = false;
    bool hasOffset = text.section(u':', 1) == u"end";
    const int partition = text.section(u':', 0, 0).toInt(&hasPartition);
    const qint64 offset = hasOffset ? 0 : text.section(u':', 1).toLongLong(&hasOffset);
    if (!hasPartition || !hasOffset || partition < 0 || offset < 0)
        return fail(ErrorCode::Invalid, u"--offset "_s + text,
                    Text::tr("write PARTITION:OFFSET, for example 0:1500 or 0:end"));
    return client::DeleteBefore{{topic, partition}, text.endsWith(u":end") ? -1 : offset};
}

Result<operations::Change> makeDeleteRecords(const operations::Arguments& arguments, operations::Context& context) {
    const auto names = TRY(changes::topicsNamed(context, arguments.texts(u"topic"_s)));
    if (arguments.has(u"offset"_s) && (names.size() > 1 || arguments.has(u"before"_s)))
        return fail(ErrorCode::Invalid, u"--offset"_s,
                    Text::tr("it applies to one topic, and cannot be combined with --before"));
    std::optional<qint64> beforeMs;
    if (arguments.has(u"before"_s))
        beforeMs = TRY(parseMoment(arguments.text(u"before"_s)));
    QMap<int, client::DeleteBefore> cuts;
    for (const auto& text : arguments.texts(u"offset"_s)) {
        const auto cut = TRY(parseCut(names.first(), text));
        if (cuts.contains(cut.partition.partition))
            return fail(ErrorCode::Invalid, u"--offset"_s,
                        Text::tr("partition %1 is given twice").arg(cut.partition.partition));
        cuts.insert(cut.partition.partition, cut);
    }
    QList<operations::Change> all;
    for (const auto& name : names)
        all.append(DeleteRecords{name, cuts.values(), beforeMs});
    return changes::makeBatch(all);
}

} // namespace

operations::ChangeType DeleteRecords::type() {
    return {{{u"DeleteRecords"_s, Text::tr("Delete messages")}}, {.kafka = true}};
}

QJsonObject DeleteRecords::toJson() const {
    QJsonArray offsets; // Offsets are strings, because JSON's numbers end at 2^53.
    for (const auto& cut : cuts)
        offsets.append(
            QJsonObject{{u"partition"_s, cut.partition.partition}, {u"offset"_s, QString::number(cut.offset)}});
    QJsonObject json{{u"kind"_s, u"DeleteRecords"_s}, {u"topic"_s, topic}, {u"offsets"_s, offsets}};
    if (beforeMs)
        json.insert(u"before"_s, QString::number(*beforeMs));
    return json;
}

Result<DeleteRecords> DeleteRecords::fromJson(const QJsonObject& json) {
    DeleteRecords change{json[u"topic"].toString(), {}};
    for (const QJsonValue cut : json[u"offsets"].toArray())
        change.cuts.append({{change.topic, cut[u"partition"].toInt()}, cut[u"offset"].toString().toLongLong()});
    if (json.contains(u"before"))
        change.beforeMs = json[u"before"].toString().toLongLong();
    return change;
}

QList<QStringList> DeleteRecords::commands() const {
    QStringList words{u"topic"_s, u"purge"_s, topic};
    for (const auto& cut : cuts)
        words << u"--offset"_s
              << u"%1:%2"_s.arg(cut.partition.partition).arg(cut.offset < 0 ? u"end"_s : QString::number(cut.offset));
    if (cuts.isEmpty() && beforeMs)
        words << u"--before"_s << momentText(*beforeMs);
    return {words};
}

Result<operations::Plan> DeleteRecords::plan(operations::Context& context) const {
    const QString what = Text::tr("purge %1").arg(topic);
    const auto state = TRY(findTopic(context, topic, what));
    startLookingForReaders(context);
    if (state.internal)
        return fail(ErrorCode::Refused, what, Text::tr("Kafka keeps its own state in this topic"));
    const PurgeSettings settings(context, topic);
    // A provider's API may not let retention be unlimited, so more could be deleted than was asked for.
    if (auto& provider = providers::providerOf(context);
        settings.mustChange() && TRY(provider.manages(providers::Area::Topics)))
        return fail(ErrorCode::Refused, what,
                    Text::tr("Kafka only purges topics whose cleanup.policy includes delete, and Samsa cannot safely "
                             "change that temporarily on %1")
                        .arg(provider.name()));
    const auto contents = contentsOf(context, state);
    auto decided = TRY(requestedCuts(*this, contents, what, context));

    operations::Plan plan;
    qint64 deleted = 0;
    for (auto& cut : decided) {
        const auto held = contents.partitions.value(cut.partition.partition);
        TRY(checkIsNoTime(cut.offset, held.end, u"--before"_s));
        if (cut.offset > held.end)
            return fail(ErrorCode::Invalid, what,
                        Text::tr("partition %1 ends at offset %2").arg(cut.partition.partition).arg(held.end));
        cut.offset = cut.offset < 0 ? held.end : std::max(cut.offset, held.first);
        deleted += cut.offset - held.first;
        if (cut.offset > held.first)
            plan.lines.append({Text::tr("%1, first offset").arg(client::partitionName(cut.partition)),
                               format::count(held.first), format::count(cut.offset),
                               Text::tr("%1 kept").arg(format::count(held.end - cut.offset))});
    }
    plan.change = DeleteRecords{topic, decided, beforeMs};
    plan.title = Text::tr("Purge %1").arg(topic);
    plan.titleOfMany = [](int count) { return Text::tr("Purge %n topic(s)", nullptr, count); };
    plan.action = Text::tr("Delete messages");
    plan.doneText = Text::tr("Purged %1").arg(topic);
    plan.target = plan.subject = topic;
    plan.result = changes::topicLink(topic);
    if (deleted == 0) {
        plan.consequences.append(Text::tr("There are no messages to delete."));
    } else {
        plan.losses.append(deletionSentence(deleted));
        plan.lossesWithCopy.append(deleted == 1 ? Text::tr("1 message will be deleted.")
                                                : Text::tr("Up to %1 will be deleted.").arg(messagesText(deleted)));
    }
    plan.headline = deleted == 0 ? plan.consequences.first() : plan.losses.first();
    plan.headlineOfMany = [](int count) {
        return Text::tr("Messages of %n topic(s) will be permanently deleted.", nullptr, count);
    };
    if (beforeMs)
        plan.consequences.append(
            Text::tr("Everything from the first message at or after %1 is kept.").arg(format::dateTime(*beforeMs)));
    if (deleted > 0 && topicSetting(context, topic, u"cleanup.policy"_s).value_or(QString()).contains(u"compact"))
        plan.consequences.append(
            Text::tr("%1 is compacted, so each key without a newer message loses its current value.").arg(topic));
    plan.assumptions.append(changes::assumeSameTopic(state));
    plan.assumptions.append(settings.assumption());
    warnOfReaders(context, topic, plan);
    protectRegistryTopic(topic, plan);
    plan.safety = operations::Safety::Destructive;
    plan.undoText = Text::tr("Cannot be undone.");
    // Retention may move the first offsets meanwhile, which only means that less is deleted.
    plan.expectation = operations::fingerprint({u"records"_s, topic, state.topicId});
    plan.command = deleteRecordsCommand(decided, context);
    if (settings.mustChange() && deleted > 0)
        settings.describe(context, plan);
    return plan;
}

Result<QString> DeleteRecords::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto purge = [&]() -> Result<void> {
        const auto answers = TRY(admin->deleteRecords(approved, cuts));
        for (const auto& answer : answers)
            if (answer.error)
                return std::unexpected(*answer.error);
        return {};
    };
    const PurgeSettings settings(context, topic);
    if (!settings.mustChange())
        TRY(purge());
    else if (!TRY(verify({}, context)).seen) // Otherwise there is nothing to delete.
        TRY(settings.around(approved, context, purge));
    return QString();
}

Result<operations::Verified> DeleteRecords::verify(const operations::Plan&, operations::Context& context) const {
    QList<client::OffsetQuery> queries;
    QHash<int, qint64> wanted;
    for (const auto& cut : cuts) {
        queries.append({cut.partition, client::OffsetAt::Earliest});
        wanted.insert(cut.partition.partition, cut.offset);
    }
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto answers = TRY(admin->offsets(queries));
    bool seen = true;
    QStringList offsets;
    for (const auto& answer : answers) {
        offsets.append(Text::tr("offset %1 in partition %2").arg(answer.offset).arg(answer.partition.partition));
        seen = seen && answer.offset >= wanted.value(answer.partition.partition);
    }
    if (seen && answers.size() > 1)
        return operations::Verified{Text::tr("%1 partitions as planned").arg(answers.size()), true};
    return operations::Verified{Text::tr("it now begins at %1").arg(changes::someOf(offsets)), seen};
}

void declareDeleteRecords(operations::Registry& registry) {
    registry.addChange<DeleteRecords>();
    registry.add(
        {.id = u"topic purge"_s,
         .title = Text::tr("Delete the messages of topics"),
         .description = Text::tr("Without options, it deletes all messages. Settings, committed offsets and messages "
                                 "that arrive after the plan was made are kept. A topic that is only compacted gets "
                                 "another policy during the purge, without retention limits."),
         .parameters = {topicParameter(Text::tr("The topics to purge, or patterns such as 'test-*'."), true),
                        {.name = u"before"_s,
                         .help = Text::tr(
                             "Keep everything from the first message at or after this time, such as '2 h ago'.")},
                        {.name = u"offset"_s,
                         .help = Text::tr("PARTITION:OFFSET. Delete the messages before this offset, or all with "
                                          "PARTITION:end. Other partitions stay as they are."),
                         .repeated = true}},
         .examples = {{u"payments"_s},
                      {u"orders"_s, u"--before"_s, u"yesterday 14:00"_s},
                      {u"orders"_s, u"--offset"_s, u"0:1500"_s}},
         .change = makeDeleteRecords});
}

} // namespace models::topics
