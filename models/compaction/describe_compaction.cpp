// `topic compaction`: what the Compaction page shows.

#include "models/changes/cluster_reads.h"
#include "models/compaction/forecast_table_model.h"
#include "models/compaction/survey_estimator.h"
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

operations::Section forecastSection(const TopicSurvey& survey, const TopicForecast& picture) {
    PlainTable table{{{u"partition"_s, QueryText::tr("Partition"), true},
                      {u"messages"_s, QueryText::tr("Messages"), true},
                      {u"keys"_s, QueryText::tr("Keys"), true},
                      {u"tombstones"_s, QueryText::tr("Tombstones"), true},
                      {u"bytes"_s, QueryText::tr("Size"), true},
                      {u"removableMessages"_s, QueryText::tr("Removable now"), true},
                      {u"removableBytes"_s, QueryText::tr("Freed now"), true},
                      {u"compactedMessages"_s, QueryText::tr("Compacted in the end"), true},
                      {u"compactedBytes"_s, QueryText::tr("Freed in the end"), true},
                      {u"nextCleanupMs"_s, QueryText::tr("Next cleanup"), true}}};
    for (qsizetype i = 0; i < picture.partitions.size(); ++i) {
        const auto& read = survey.partitions[i];
        const auto& one = picture.partitions[i];
        table.rows.append({QString::number(one.partition),
                           {idCell(one.partition),
                            countCell(read.records),
                            countCell(std::llround(read.keys)),
                            countCell(read.tombstones),
                            bytesCell(std::llround(read.bytes)),
                            countCell(std::llround(one.removableRecords)),
                            bytesCell(std::llround(one.removableBytes)),
                            countCell(std::llround(one.eventualRecords)),
                            bytesCell(std::llround(one.eventualBytes)),
                            {whenText(one.when, one.inMs), static_cast<double>(one.inMs)}}});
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
    const auto picture = forecast(survey.partitions, inForce, wanted, survey.takenMs);
    operations::Answer answer{{forecastSection(survey, picture)}};
    if (!wanted.compacts)
        answer.notes.append(QueryText::tr(
            "The topic is not compacted. Add --set cleanup.policy=compact to see what that would remove."));
    if (wanted != inForce) {
        const auto sentences = compareCompaction(survey, inForce, wanted, survey.takenMs);
        answer.notes += sentences.losses + sentences.consequences + sentences.warnings;
        answer.notes.append(QueryText::tr("Nothing was changed: samsa topic set applies settings."));
    }
    answer.notes.append(QueryText::tr("Kafka does not report segment boundaries or how far the cleaner got, so both "
                                      "are estimated. Times assume the current write rate."));
    if (picture.sampled)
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
