// `topic compaction`: what compaction and retention remove from each partition.

#include "models/changes/cluster_reads.h"
#include "models/compaction/survey_estimator.h"
#include "models/operations/harm.h"
#include "models/topics/setting_arguments.h"
#include "models/topics/topic_plans.h"

#include <QCoreApplication>
#include <cmath>

using namespace Qt::StringLiterals;

namespace models::compaction {
namespace {

struct QueryText {
    Q_DECLARE_TR_FUNCTIONS(Compaction)
};

operations::Section forecastSection(const TopicSurvey& survey, const CompactionSettings& inForce,
                                    const CompactionSettings& wanted) {
    const auto compaction = compactionForecast(survey.partitions, inForce, wanted, survey.takenMs).partitions;
    const auto retention = retentionForecast(survey.partitions, inForce, wanted, survey.takenMs).partitions;
    const auto column = [](const QString& id, const QString& title, bool isShown = true) {
        return Column{id, title, true, {}, isShown};
    };
    PlainTable table{{column(u"partition"_s, QueryText::tr("Partition")),
                      column(u"messages"_s, QueryText::tr("Messages")), column(u"keys"_s, QueryText::tr("Keys")),
                      column(u"tombstones"_s, QueryText::tr("Tombstones")), column(u"bytes"_s, QueryText::tr("Size")),
                      column(u"compactableMessages"_s, QueryText::tr("Compactable now"), wanted.compacts),
                      column(u"compactedMessages"_s, QueryText::tr("Compacted in the end"), wanted.compacts),
                      column(u"compactedBytes"_s, QueryText::tr("Freed by compaction"), wanted.compacts),
                      column(u"nextCompactionMs"_s, QueryText::tr("Next compaction"), wanted.compacts),
                      column(u"beyondRetentionMessages"_s, QueryText::tr("Beyond retention"), wanted.deletes),
                      column(u"beyondRetentionBytes"_s, QueryText::tr("Freed by retention"), wanted.deletes),
                      column(u"nextDeletionMs"_s, QueryText::tr("Next deletion"), wanted.deletes)}};
    const auto whenCell = [](const PartitionForecast& one) {
        return PlainCell{whenText(one.when, one.inMs), static_cast<double>(one.inMs)};
    };
    for (qsizetype i = 0; i < survey.partitions.size(); ++i) {
        const auto& read = survey.partitions[i];
        table.rows.append({QString::number(read.partition),
                           {idCell(read.partition), countCell(read.records), countCell(std::llround(read.keys)),
                            countCell(read.tombstones), bytesCell(std::llround(read.bytes)),
                            countCell(std::llround(compaction[i].removableRecords)),
                            countCell(std::llround(compaction[i].eventualRecords)),
                            bytesCell(std::llround(compaction[i].eventualBytes)), whenCell(compaction[i]),
                            countCell(std::llround(retention[i].removableRecords)),
                            bytesCell(std::llround(retention[i].removableBytes)), whenCell(retention[i])}});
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

Result<operations::Answer> describeCompaction(const operations::Arguments& arguments, operations::Context& context) {
    const QString name = arguments.text(u"topic"_s);
    const auto edits = TRY(topics::parseSettings(arguments.texts(u"set"_s)));
    const auto topic = TRY(topics::findTopic(context, name, QueryText::tr("analyze %1").arg(name)));
    const auto entries = TRY(changes::settingsOf(context, {client::ResourceKind::Topic, name}));
    topics::SettingValues values;
    for (const auto& entry : entries)
        values.insert(entry.name, entry.value.value_or(QString()));
    const auto inForce = CompactionSettings::of(values);
    for (const auto& edit : edits) {
        if (!CompactionSettings::names().contains(edit.name))
            return fail(
                ErrorCode::Invalid, edit.name,
                QueryText::tr("only these settings affect cleanup: %1").arg(CompactionSettings::names().join(u", ")));
        values.insert(edit.name, edit.value);
    }
    const auto wanted = CompactionSettings::of(values);

    auto* estimator = TRY(context.backend<SurveyEstimator>());
    const auto survey = TRY(estimator->survey(topic, 0));
    operations::Answer answer{{forecastSection(survey, inForce, wanted)}};
    if (!wanted.compacts)
        answer.notes.append(
            QueryText::tr("Compaction is off. Add --set cleanup.policy=compact to see what it would remove."));
    else if (wanted.deletes)
        answer.notes.append(QueryText::tr("Compaction and retention are counted separately, so a message may be in "
                                          "both figures."));
    if (wanted != inForce) {
        const auto sentences = compareCompaction(survey, inForce, wanted, survey.takenMs);
        answer.notes += sentences.losses + sentences.consequences + textsOf(sentences.harms) + sentences.warnings;
        answer.notes.append(QueryText::tr("Nothing was changed: samsa topic set applies settings."));
    }
    answer.notes.append(QueryText::tr("Kafka does not report segment boundaries or how far the cleaner got, so both "
                                      "are estimated. Times assume the current write rate."));
    if (std::ranges::any_of(survey.partitions, [](const PartitionSurvey& each) { return each.weight > 1; }))
        answer.notes.append(
            QueryText::tr("There are too many keys to hold in memory, so their number is estimated from a sample."));
    return answer;
}

} // namespace

void declareDescribeCompaction(operations::Registry& registry) {
    registry.add(
        {.id = u"topic compaction"_s,
         .title = QueryText::tr("Estimate what compaction removes from a topic, and when"),
         .description = QueryText::tr("It reads the whole topic once, and changes nothing."),
         .parameters = {topics::topicParameter(QueryText::tr("The topic.")),
                        {.name = u"set"_s,
                         .help = QueryText::tr("Estimate with this setting, given as NAME=VALUE, without applying it."),
                         .repeated = true}},
         .examples = {{u"orders"_s, u"--set"_s, u"cleanup.policy=compact"_s}},
         .query = describeCompaction,
         .forAssistants = false});
}

} // namespace models::compaction
