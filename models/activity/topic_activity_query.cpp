// `samsa topic activity`: the messages that a topic got over a period, read from the cluster afterwards.
#include "models/activity/past_jobs.h"
#include "models/activity/period_options.h"
#include "models/activity/text.h"
#include "models/changes/cluster_reads.h"

#include <QDateTime>

namespace models::activity {
namespace {

using namespace Qt::StringLiterals;

PlainCell textOrNullCell(const QString& text) {
    return text.isEmpty() ? PlainCell{.text = {}, .json = QJsonValue::Null} : PlainCell{text};
}

/// While a partition is unknown, people are told the newest message of the others, and programs get null.
PlainCell lastMessageCell(const TopicActivity& activity) {
    qint64 newestMs = -1;
    for (const auto& partition : activity.partitions)
        newestMs = std::max(newestMs, partition.lastMessageMs);
    if (activity.lastMessageMs >= 0 || activity.isEmpty || newestMs < 0)
        return operations::timeCell(activity.lastMessageMs);
    return {.text = Text::tr("%1 or later").arg(operations::timeCell(newestMs).text), .json = QJsonValue::Null};
}

QString sentencesOfActivity(const TopicActivity& activity) {
    return QStringList{activity.headline, activity.detail, activity.doubt}.join(u' ').simplified();
}

operations::Section activitySummaryOf(const TopicActivity& activity) {
    const ActivitySum total = activity.sum(0, activity.steps.size());
    const bool isUnknown = total.messages < 0 || (total.messages == 0 && total.hasUnknownSteps);
    const QString summary = sentencesOfActivity(activity);
    // People read the summary, so the figures that it gives are only for programs.
    const PlainTable table{{{u"topic"_s, Text::tr("Topic")},
                            {u"summary"_s, Text::tr("Summary")},
                            {u"lastMessage"_s, Text::tr("Last message")},
                            {u"from"_s, {}},
                            {u"until"_s, {}},
                            {u"stepMs"_s, {}},
                            {u"messages"_s, {}},
                            {u"exact"_s, {}},
                            {u"weekBefore"_s, {}}},
                           {{activity.topic,
                             {{activity.topic},
                              {summary},
                              lastMessageCell(activity),
                              operations::timeCell(activity.period.fromMs),
                              operations::timeCell(activity.period.toMs),
                              durationCell(activity.period.stepMs),
                              countCell(isUnknown ? -1 : total.messages),
                              operations::flagCell(total.isExact),
                              countCell(total.weekBefore)}}}};
    return {.id = u"activity"_s, .title = {}, .table = table, .isRecord = true};
}

operations::Section activityPointsOf(const TopicActivity& activity) {
    operations::Section section{.id = u"points"_s,
                                .title = {},
                                .table = {{{u"time"_s, Text::tr("Time")},
                                           {u"messages"_s, Text::tr("Messages"), true},
                                           {u"exact"_s, Text::tr("Exact")},
                                           {u"source"_s, Text::tr("Source")},
                                           {u"reason"_s, Text::tr("Reason")}}},
                                .plots = {{u"messages"_s}}};
    for (const auto& step : activity.steps) {
        section.table.rows.append({QString::number(step.fromMs),
                                   {operations::timeCell(std::max<qint64>(1, step.fromMs)),
                                    countCell(step.messages),
                                    operations::flagCell(step.isExact),
                                    {nameOf(step.knowledge)},
                                    textOrNullCell(step.reason)}});
        if (step.messages < 0)
            section.certainty = Certainty::atLeast(step.reason);
        else if (!step.isExact && section.certainty.isExact()) // An estimate is neither an upper nor a lower bound.
            section.certainty = Certainty::unknown(Text::tr("some steps can only be estimated"));
    }
    return section;
}

/// A chart does not show the reasons of its steps. These are the ones that the summary has not given.
QStringList notesOnSteps(const TopicActivity& activity) {
    const QString summary = sentencesOfActivity(activity);
    QStringList notes;
    for (const auto& step : activity.steps)
        if (!step.isExact && !summary.contains(step.reason))
            notes.append(step.messages < 0 ? Text::tr("Some steps are unknown because %1.").arg(step.reason)
                                           : Text::tr("Some steps are approximate because %1.").arg(step.reason));
    notes.removeDuplicates();
    return notes;
}

Result<operations::Answer> showTopicActivity(const operations::Arguments& arguments, operations::Context& context) {
    const QString topic = arguments.text(u"topic"_s);
    const auto period = TRY(periodOf(arguments, series::kDayMs, QDateTime::currentMSecsSinceEpoch()));
    auto* reconstructor = TRY(context.backend<Reconstructor>());
    past::Budget budget = budgetOf(arguments, past::Budget::ofTopic());
    const QString cluster = context.cluster().key;
    const auto watched = reconstructor->readWatched(cluster, {topicKey(topic)}, period.fromMs - series::kMinuteMs,
                                                    period.toMs + series::kMinuteMs);
    const auto read = reconstructor->readActivity({.topic = topic,
                                                   .period = period,
                                                   .written = watched.value(topicKey(topic)),
                                                   .watched = reconstructor->readWatchedTimeline(cluster),
                                                   .readers = [&] { return changes::groupsOf(context, topic); }},
                                                  budget);
    if (!read) {
        const Error& error = read.error();
        const bool isOfTopic = error.code == ErrorCode::NotFound || error.code == ErrorCode::NotAuthorized;
        return fail(error.code, Text::tr("read the activity of %1").arg(topic),
                    isOfTopic ? past::reasonOf(error) : error.why, error.kafkaCode);
    }
    const TopicActivity& activity = *read;
    // The week before is only a comparison, so what is missing there needs no note.
    const bool isWhole = !activity.sum(0, activity.steps.size()).hasUnknownSteps;
    budget.hasRunOut = budget.hasRunOut && !isWhole;
    budget.hasLeftTieredStorage = budget.hasLeftTieredStorage && !isWhole;
    return operations::Answer{.sections = {activitySummaryOf(activity), activityPointsOf(activity)},
                              .notes = notesOnSteps(activity) + notesOn(budget),
                              .detail = activity};
}

} // namespace

void declareTopicActivityQuery(operations::Registry& registry) {
    const operations::Parameter topic{.name = u"topic"_s,
                                      .help = Text::tr("The topic."),
                                      .positional = true,
                                      .required = true,
                                      .completion = operations::Parameter::Names::Topics};
    registry.add({.id = u"topic activity"_s,
                  .title = Text::tr("Show how many messages a topic got over time"),
                  .description = Text::tr("By default it shows the last 24 hours. It counts offsets by message "
                                          "timestamp, so Samsa need not have been running. A step says why it is "
                                          "approximate or unknown, and an unknown one is null. A terminal shows a "
                                          "chart, and a pipe gets a table."),
                  .parameters = QList<operations::Parameter>{topic} + periodParameters(),
                  .examples = {{u"orders"_s}, {u"orders"_s, u"--from"_s, u"2 h ago"_s, u"--step"_s, u"5m"_s}},
                  .query = showTopicActivity});
}

} // namespace models::activity
