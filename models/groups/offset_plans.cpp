#include "models/groups/offset_plans.h"

#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/groups/text.h"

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
                                               : Text::tr("This login may not see all of the group's offsets."),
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

} // namespace models::groups
