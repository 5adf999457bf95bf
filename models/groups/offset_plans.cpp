#include "models/groups/offset_plans.h"

#include "models/base/format.h"
#include "models/base/utc.h"
#include "models/changes/cluster_reads.h"
#include "models/groups/text.h"
#include "models/operations/shell_text.h"
#include "models/wire/admin_client.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QSet>

namespace models::groups {

using namespace Qt::StringLiterals;

void assumeSameTopics(const client::ClusterMetadata& metadata, const QList<client::CommittedOffset>& offsets,
                      operations::Plan& plan) {
    QSet<QString> names;
    for (const auto& offset : offsets)
        names.insert(offset.partition.topic);
    for (const auto& topic : metadata.topics)
        if (names.contains(topic.name))
            plan.assumptions.append(changes::assumeSameTopic(topic));
}

Certainty assumeVisibility(operations::Context& context, operations::Plan& plan) {
    Certainty visible = changes::topicVisibility(context);
    plan.assumptions.append({u"group-offsets-visible"_s, visible.isExact() ? u"all"_s : u"some"_s,
                             visible.isExact() ? Text::tr("This login sees all of the group's offsets.")
                                               : Text::tr("Some of the group's offsets may be hidden from this login."),
                             Text::tr("this login no longer sees the same topics")});
    return visible;
}

QString shareUndoText(qint64 acknowledged) {
    if (acknowledged == 0)
        return Text::tr("Undo restores the start offsets, but not the acknowledgements after them.");
    return Text::tr("Undo restores the start offsets, but not the acknowledgements after them: up to %1 would be "
                    "delivered again.")
        .arg(acknowledged == 1 ? Text::tr("1 message") : Text::tr("%1 messages").arg(format::count(acknowledged)));
}

QStringList topicSelectors(const ResetOffsets& change) {
    if (change.partitions.isEmpty())
        return change.topic.isEmpty() ? QStringList() : QStringList{change.topic};
    QMap<QString, QStringList> byTopic;
    for (const auto& partition : change.partitions)
        byTopic[partition.topic].append(QString::number(partition.partition));
    QStringList selectors;
    for (const auto& [topic, numbers] : byTopic.asKeyValueRange())
        selectors.append(topic + u':' + numbers.join(u','));
    return selectors;
}

QString kafkaResetCommand(const ResetOffsets& change, const operations::Context& context) {
    using operations::shellQuoted;
    using To = ResetOffsets::To;
    if (change.share && change.to != To::Earliest && change.to != To::Latest && change.to != To::Time)
        return {}; // Not every release of kafka-share-groups.sh has the other options.
    QString options = u"--reset-offsets --group "_s + shellQuoted(change.group);
    if (change.to != To::Given) {
        const QStringList topics = topicSelectors(change);
        for (const auto& topic : topics)
            options += u" --topic "_s + shellQuoted(topic);
        if (topics.isEmpty())
            options += u" --all-topics"_s;
    }
    switch (change.to) {
    case To::Earliest:
        options += u" --to-earliest"_s;
        break;
    case To::Latest:
        options += u" --to-latest"_s;
        break;
    case To::Time:
        options += u" --to-datetime "_s + utcTime(change.value).toString(Qt::ISODateWithMs);
        break;
    case To::Offset:
        options += u" --to-offset "_s + QString::number(change.value);
        break;
    case To::Shift:
        options += u" --shift-by "_s + QString::number(change.value);
        break;
    case To::Given: { // The tool cannot delete an offset in the same run.
        QStringList lines;
        for (const auto& target : change.targets)
            if (target.offset >= 0)
                lines.append(
                    u"%1,%2,%3"_s.arg(target.partition.topic).arg(target.partition.partition).arg(target.offset));
        if (lines.isEmpty())
            return {};
        options += u" --from-file <(printf '%s\\n' "_s + operations::shellLine(lines) + u')';
        break;
    }
    }
    return context.kafkaCommand(change.share ? "kafka-share-groups.sh" : "kafka-consumer-groups.sh",
                                options + u" --execute"_s);
}

Result<TopicSelector> parseTopicSelector(const QString& text) {
    static const QRegularExpression pattern(uR"(^([^:]+)(?::(\d{1,9}(?:,\d{1,9})*))?$)"_s);
    const auto match = pattern.match(text);
    if (!match.hasMatch())
        return fail(
            ErrorCode::Invalid, {},
            Text::tr("--topic takes a name, or a name with partitions such as orders:0,2, but got '%1'").arg(text));
    TopicSelector selector{match.captured(1), {}};
    for (const auto& number : match.captured(2).split(u',', Qt::SkipEmptyParts))
        selector.partitions.append(number.toInt());
    return selector;
}

Result<QList<client::CommittedOffset>> currentOffsets(operations::Context& context, const QString& group) {
    const auto described = TRY(context.backend<wire::AdminClient>())->group(group);
    if (!described && described.error().code != ErrorCode::NotFound)
        return std::unexpected(described.error());
    const auto committed = TRY(changes::groupOffsets(context, group, described && described->type == u"share"));
    QMap<client::TopicPartition, client::CommittedOffset> offsets;
    for (const auto& each : committed) {
        if (each.error)
            return fail(each.error->code, group,
                        Text::tr("the offset of %1 could not be read: %2")
                            .arg(client::partitionName(each.partition), each.error->why));
        if (each.offset >= 0)
            offsets.insert(each.partition, {each.partition, each.offset, -1, {}, std::nullopt});
    }
    if (offsets.isEmpty())
        return fail(ErrorCode::NotFound, group,
                    Text::tr("there is no such group, or it has no offsets that this login is allowed to see"));
    return offsets.values();
}

Result<QList<client::CommittedOffset>> selectedOffsets(const QList<client::CommittedOffset>& offsets,
                                                       const QStringList& selectors) {
    if (selectors.isEmpty())
        return offsets;
    QMap<client::TopicPartition, client::CommittedOffset> selected;
    for (const auto& text : selectors) {
        const TopicSelector selector = TRY(parseTopicSelector(text));
        bool isFound = false;
        for (const auto& each : offsets)
            if (each.partition.topic == selector.topic &&
                (selector.partitions.isEmpty() || selector.partitions.contains(each.partition.partition))) {
                selected.insert(each.partition, each);
                isFound = true;
            }
        if (!isFound)
            return fail(ErrorCode::NotFound, {}, Text::tr("none of the offsets is in %1").arg(text));
        for (const int partition : selector.partitions)
            if (const client::TopicPartition named{selector.topic, partition}; !selected.contains(named))
                return fail(ErrorCode::NotFound, {},
                            Text::tr("none of the offsets is in %1").arg(client::partitionName(named)));
    }
    return selected.values();
}

} // namespace models::groups
