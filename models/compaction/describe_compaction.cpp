// `topic compaction`: what compaction and retention remove from each partition.

#include "models/changes/cluster_reads.h"
#include "models/compaction/cleanup_words.h"
#include "models/compaction/survey_estimator.h"
#include "models/operations/harm.h"
#include "models/topics/setting_arguments.h"
#include "models/topics/setting_conflicts.h"
#include "models/topics/topic_plans.h"

#include <QCoreApplication>
#include <cmath>

using namespace Qt::StringLiterals;

namespace models::compaction {
namespace {

struct QueryText {
    Q_DECLARE_TR_FUNCTIONS(Compaction)
};

PlainCell dueCell(const Due& due) {
    return {dueText(due), due.kind == Due::Kind::At ? static_cast<double>(due.inMs) : -1};
}

PlainCell holdsCell(const Holds& holds) {
    QStringList names;
    for (const auto& [applies, name] :
         {std::pair(holds.openTransaction, u"open-transaction"_s), std::pair(holds.minLag, u"min-lag"_s),
          std::pair(holds.activeSegment, u"active-segment"_s), std::pair(holds.dirtyRatio, u"dirty-ratio"_s)})
        if (applies)
            names.append(name);
    return operations::listCell(names);
}

QList<Column> forecastColumns(const CleanupSettings& wanted) {
    const auto column = [](const QString& id, const QString& title, bool isShown = true) {
        return Column{id, title, true, {}, isShown};
    };
    return {column(u"partition"_s, QueryText::tr("Partition")),
            column(u"messages"_s, QueryText::tr("Messages")),
            column(u"keys"_s, QueryText::tr("Keys")),
            column(u"tombstones"_s, QueryText::tr("Tombstones")),
            column(u"bytes"_s, QueryText::tr("Size")),
            column(u"compactableMessages"_s, QueryText::tr("Compactable now"), wanted.compact),
            column(u"compactedMessages"_s, QueryText::tr("Compacted in the end"), wanted.compact),
            column(u"compactedBytes"_s, QueryText::tr("Freed by compaction"), wanted.compact),
            column(u"nextCompactionMs"_s, QueryText::tr("Earliest compaction"), wanted.compact),
            column(u"waitsForWrite"_s, QueryText::tr("Waits for a write"), false),
            column(u"compactionIsCertain"_s, QueryText::tr("Compaction is certain"), false),
            column(u"heldBackBy"_s, QueryText::tr("Held back by"), false),
            column(u"beyondRetentionMessages"_s, QueryText::tr("Beyond retention"), wanted.deleteOld),
            column(u"beyondRetentionBytes"_s, QueryText::tr("Freed by retention"), wanted.deleteOld),
            column(u"nextDeletionMs"_s, QueryText::tr("Earliest deletion"), wanted.deleteOld),
            column(u"deletionIsCertain"_s, QueryText::tr("Deletion is certain"), false)};
}

operations::Section forecastSection(const TopicSurvey& survey, const CleanupSettings& inForce,
                                    const CleanupSettings& wanted) {
    PlainTable table{forecastColumns(wanted)};
    for (const auto& read : survey.partitions) {
        const auto compaction = forecastCompaction(read, inForce, wanted, survey.takenMs);
        const auto retention = forecastRetention(read, inForce, wanted, survey.takenMs);
        table.rows.append(
            {QString::number(read.partition),
             {idCell(read.partition), countCell(read.records), countCell(std::llround(read.keys)),
              countCell(read.tombstones), bytesCell(std::llround(read.bytes)),
              countCell(std::llround(compaction.removableRecords)), countCell(std::llround(compaction.eventualRecords)),
              bytesCell(std::llround(compaction.eventualBytes)), dueCell(compaction.next),
              operations::flagCell(compaction.next.kind == Due::Kind::AfterWrite),
              operations::flagCell(compaction.next.isCertain), holdsCell(compaction.holds),
              countCell(std::llround(retention.records)), bytesCell(std::llround(retention.bytes)),
              dueCell(retention.next), operations::flagCell(retention.next.isCertain)}});
    }
    return {.id = u"partitions"_s,
            .title = QueryText::tr("What cleanup removes"),
            .table = table,
            .certainty =
                survey.complete()
                    ? Certainty()
                    : Certainty::atLeast(
                          QueryText::tr("some messages could not be read (%1)").arg(survey.problems.value(0)))};
}

/// When the first message can be lost, and what holds compaction back.
QStringList forecastNotes(const TopicSurvey& survey, const CleanupSettings& inForce, const CleanupSettings& wanted) {
    if (!survey.complete())
        return {};
    const auto compaction = forecastCompaction(survey.partitions, inForce, wanted, survey.takenMs);
    QStringList notes{firstDeletionSentence(forecastRetention(survey.partitions, inForce, wanted, survey.takenMs))};
    if (compaction.eventualRecords >= 1)
        notes << firstCompactionSentence(compaction) << holdSentences(compaction, wanted)
              << (compaction.isEstimated ? estimateDoubt() : QString());
    notes.removeAll(QString());
    return notes;
}

Result<operations::Answer> describeCompaction(const operations::Arguments& arguments, operations::Context& context) {
    const QString name = arguments.text(u"topic"_s);
    const auto edits = TRY(topics::parseSettings(arguments.texts(u"set"_s)));
    const auto topic = TRY(topics::findTopic(context, name, QueryText::tr("analyze %1").arg(name)));
    const auto entries = TRY(changes::settingsOf(context, {client::ResourceKind::Topic, name}));
    topics::SettingValues values;
    for (const auto& entry : entries)
        values.insert(entry.name, entry.value.value_or(QString()));
    const auto inForce = CleanupSettings::of(values);
    topics::ChangedSettings changed;
    for (const auto& edit : edits) {
        if (!CleanupSettings::names().contains(edit.name))
            return fail(
                ErrorCode::Invalid, edit.name,
                QueryText::tr("only these settings affect cleanup: %1").arg(CleanupSettings::names().join(u", ")));
        changed.insert(edit.name, edit.value);
    }
    TRY(topics::refuseConflicts(QueryText::tr("analyze %1").arg(name), values, changed));
    const auto wanted = CleanupSettings::of(topics::valuesAfter(values, changed));

    auto* estimator = TRY(context.backend<SurveyEstimator>());
    const auto survey = TRY(estimator->survey(context.cluster().key, topic, 0));
    operations::Answer answer{{forecastSection(survey, inForce, wanted)}};
    answer.notes = forecastNotes(survey, inForce, wanted);
    if (!wanted.compact)
        answer.notes.append(
            QueryText::tr("Compaction is off. Add --set cleanup.policy=compact to see what it would remove."));
    if (wanted != inForce) {
        const auto sentences = compareCompaction(survey, inForce, wanted, survey.takenMs);
        answer.notes += sentences.losses + sentences.consequences + textsOf(sentences.harms) + sentences.warnings;
    }
    answer.notes.removeDuplicates();
    if (survey.isSampled())
        answer.notes.append(
            QueryText::tr("There are too many keys to hold in memory, so their number is estimated from a sample."));
    return answer;
}

} // namespace

void declareDescribeCompaction(operations::Registry& registry) {
    registry.add(
        {.id = u"topic compaction"_s,
         .title = QueryText::tr("Estimate what compaction removes from a topic, and when"),
         .description = QueryText::tr("It reads the whole topic once, and changes nothing. Its times are the earliest "
                                      "ones, whether writes stop or go on at the current rate."),
         .parameters = {topics::topicParameter(QueryText::tr("The topic.")),
                        {.name = u"set"_s,
                         .help = QueryText::tr("Estimate with this setting, given as NAME=VALUE, without applying it."),
                         .repeated = true}},
         .examples = {{u"orders"_s, u"--set"_s, u"cleanup.policy=compact"_s}},
         .query = describeCompaction,
         .forAssistants = false});
}

} // namespace models::compaction
