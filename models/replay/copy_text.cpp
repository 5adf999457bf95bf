#include "models/replay/copy_text.h"

#include "models/base/format.h"
#include "models/replay/copy_checks.h"
#include "models/replay/text.h"

#include <algorithm>

namespace models::replay {
namespace {

/// A misspelled field would otherwise be copied in the clear without a word.
QList<Finding> idleRules(const QList<Prepared>& parts) {
    qint64 sampled = 0;
    QMap<QString, qint64> hits;
    for (const auto& part : parts) {
        sampled += part.masking.sampled;
        for (const auto& [field, count] : part.masking.hits.asKeyValueRange())
            hits[field] += count;
    }
    QList<Finding> findings;
    for (const auto& [field, count] : hits.asKeyValueRange()) {
        if (count > 0 || sampled == 0)
            continue;
        const auto isSaved = [&field](const Prepared& part) {
            const auto rules = part.order.sourceMasks.rulesFor(part.order.sourceTopic);
            return std::ranges::count(rules, field, &masking::Rule::field) > 0;
        };
        if (std::ranges::none_of(parts, isSaved))
            findings.append({parts.first().earlier ? Finding::Level::Warning : Finding::Level::Blocker,
                             Text::tr("No sampled message has %1 (%2 were read). Check its spelling. If the field is "
                                      "only rare, add it to the source's masking rules.")
                                 .arg(field, format::count(sampled))});
        else
            findings.append(
                {Finding::Level::Note,
                 Text::tr("The source has a masking rule for %1, but no sampled message has that field.").arg(field)});
    }
    return findings;
}

} // namespace

QList<Finding> findingsOf(const QList<Prepared>& parts) {
    QList<Finding> all = idleRules(parts);
    for (const auto& part : parts) {
        for (auto finding : part.findings) {
            const auto has = [&finding](const Prepared& other) { return other.findings.contains(finding); };
            if (!std::ranges::all_of(parts, has) && !finding.text.contains(part.order.sourceTopic))
                finding.text = QStringLiteral("%1: %2").arg(part.order.sourceTopic, finding.text);
            if (!all.contains(finding))
                all.append(finding);
        }
    }
    return all;
}

QList<SchemaStep> schemaStepsOf(const QList<Prepared>& parts) {
    QList<SchemaStep> all;
    for (const auto& part : parts) {
        for (const auto& step : part.schemas.steps) {
            const auto same = std::ranges::find_if(all, [&step](const SchemaStep& other) {
                return other.targetSubject == step.targetSubject && other.sourceId == step.sourceId &&
                       step.sourceId > 0;
            });
            if (same == all.end())
                all.append(step);
        }
    }
    return all;
}

QList<masking::Rule> rulesOf(const QList<Prepared>& parts) {
    QList<masking::Rule> all;
    for (const auto& part : parts)
        for (const auto& rule : part.order.decided.rules)
            if (!all.contains(rule))
                all.append(rule);
    return all;
}

QString describeNewTopic(const Prepared& prepared) {
    const auto& topic = *prepared.newTopic;
    const QString partitions = topic.partitions == 1 ? Text::tr("1 partition")
                                                     : Text::tr("%1 partitions").arg(format::count(topic.partitions));
    const QString shape = (prepared.order.file.isEmpty() ? Text::tr("%1 like the source, replication factor %2")
                                                         : Text::tr("%1, replication factor %2"))
                              .arg(partitions, QString::number(topic.replicationFactor));
    return topic.configs.value(QStringLiteral("retention.ms")) == u"-1" ? Text::tr("%1, unlimited retention").arg(shape)
                                                                        : shape;
}

QStringList describeNewSchemas(const QList<SchemaStep>& steps) {
    QMap<QString, QList<int>> versions;
    for (const auto& step : steps)
        if (step.isNew)
            versions[step.targetSubject].append(step.targetVersion);
    QStringList all;
    for (const auto& [subject, numbers] : versions.asKeyValueRange()) {
        const QString first = QString::number(numbers.first()), last = QString::number(numbers.last());
        all << (numbers.size() == 1   ? Text::tr("%1, version %2").arg(subject, first)
                : numbers.size() == 2 ? Text::tr("%1, versions %2 and %3").arg(subject, first, last)
                                      : Text::tr("%1, versions %2 to %3").arg(subject, first, last));
    }
    return all;
}

QString describePlacement(const Order& order) {
    if (order.edits && order.edits->toOriginal)
        return Text::tr("the original ones");
    if (order.placement == Placement::Keep)
        return Text::tr("kept");
    if (order.decided.keepsPartitions)
        return Text::tr("kept, because the keys do not show which partitioner placed them");
    const auto partitioner = client::partitionerOf(producerConfig(order));
    if (!partitioner)
        return Text::tr("chosen at random, as the client properties say");
    if (masksKeys(order))
        return Text::tr("chosen by the masked key, with the %1 partitioner").arg(client::nameOf(*partitioner));
    return *partitioner == client::Partitioner::Murmur2
               ? Text::tr("chosen by key, as Java's producer does")
               : Text::tr("chosen by key, with the %1 partitioner").arg(client::nameOf(*partitioner));
}

} // namespace models::replay
