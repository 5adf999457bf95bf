#include "models/replay/plan_readers.h"

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/client/replay_group.h"
#include "models/replay/edit_preview.h"
#include "models/replay/text.h"

namespace models::replay {
namespace {

struct TargetReaders {
    QStringList topics;
    QStringList failed;                ///< The groups in which the messages failed.
    QMap<QString, QStringList> others; ///< By group, the target topics that it reads.
    bool isAgain = false;              ///< The messages go to the topics that they were in before.
    Certainty completeness;
};

TargetReaders targetReaders(const QList<Prepared>& parts, const wire::AllGroups& groups) {
    const Prepared& first = parts.first();
    TargetReaders readers;
    readers.isAgain = first.goesBack() || (first.withinCluster && first.order.sourceTopic == first.order.targetTopic);
    readers.completeness = groups.completeness;
    for (const auto& part : parts)
        readers.topics += part.targetTopics();
    if (first.goesBack())
        readers.failed = first.editPreview->groups;
    const auto note = [&readers](const QString& group, const QString& topic) {
        if (readers.topics.contains(topic) && !readers.failed.contains(group) &&
            !group.startsWith(client::kReplayGroupPrefix) && !readers.others[group].contains(topic))
            readers.others[group].append(topic);
    };
    for (const auto& [group, offsets] : groups.committed.asKeyValueRange()) {
        if (!offsets)
            readers.completeness = weakest(readers.completeness,
                                           Certainty::atLeast(Text::tr("the offsets of %1 cannot be read").arg(group)));
        for (const auto& offset : offsets.value_or(QList<client::CommittedOffset>()))
            if (offset.offset >= 0)
                note(group, offset.partition.topic);
    }
    for (const auto& group : groups.descriptions)
        for (const auto& member : group.members)
            for (const auto& partition : member.assignment)
                note(group.id, partition.topic);
    return readers;
}

} // namespace

QString sameTopicWarning() {
    return Text::tr("Source and target are the same topic: its messages will be duplicated.");
}

QList<operations::Affected> readersOf(const QList<Prepared>& parts, const wire::AllGroups& groups) {
    using Kind = operations::Affected::Kind;
    if (std::ranges::all_of(parts, [](const Prepared& part) { return part.newTopic.has_value(); }))
        return {};
    const auto readers = targetReaders(parts, groups);
    const bool isOne = countOf(parts).messages == 1;
    QList<operations::Affected> affected;
    for (const auto& group : readers.failed)
        affected.append({Kind::Group, group,
                         isOne ? Text::tr("It failed on this message and will get it again.")
                         : readers.failed.size() == 1
                             ? Text::tr("It failed on these messages and will get them again.")
                             : Text::tr("It failed on some of these messages. It also gets the others "
                                        "again, if it reads their topics."),
                         !isOne && readers.failed.size() > 1});
    for (const auto& [group, topics] : readers.others.asKeyValueRange()) {
        QString effect = readers.isAgain ? (isOne ? Text::tr("It will get the message a second time.")
                                                  : Text::tr("It will get the messages a second time."))
                         : isOne         ? Text::tr("It will get this message.")
                                         : Text::tr("It will get these messages.");
        if (readers.topics.size() > 1)
            effect = Text::tr("It reads %1.").arg(changes::someOf(topics)) + u' ' + effect;
        affected.append(
            {Kind::Group, group, effect, readers.isAgain, readers.isAgain ? sameTopicWarning() : QString()});
    }
    const auto& completeness = readers.completeness;
    if (completeness.kind == Certainty::Kind::Unknown)
        affected.append({Kind::Clients, Text::tr("Groups"),
                         Text::tr("Samsa could not list them: %1.").arg(completeness.reason), true});
    else if (!completeness.isExact())
        affected.append({Kind::Clients, Text::tr("Other groups"),
                         Text::tr("There may be more, because %1.").arg(completeness.reason), true});
    return affected;
}

QString headlineOf(const QList<Prepared>& parts, const QString& cluster, const wire::AllGroups& groups) {
    const auto readers = targetReaders(parts, groups);
    const PlannedCount count = countOf(parts);
    const bool isOne = count.messages == 1;
    const QString topics = changes::someOf(readers.topics);
    const QString what = (count.isExact ? (isOne ? Text::tr("%1 message") : Text::tr("%1 messages"))
                                        : (isOne ? Text::tr("At most %1 message") : Text::tr("At most %1 messages")))
                             .arg(format::count(count.messages));
    if (!readers.isAgain)
        return Text::tr("%1 will be sent to %2 on %3.").arg(what, topics, cluster);
    return Text::tr("%1 will be sent to %2 again.").arg(what, topics);
}

} // namespace models::replay
