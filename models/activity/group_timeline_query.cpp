// `samsa group timeline`.
#include "models/activity/misdated_times.h"
#include "models/activity/past_jobs.h"
#include "models/activity/period_options.h"
#include "models/activity/point_source.h"
#include "models/activity/text.h"
#include "models/inventory/change_finder.h"
#include "models/inventory/group_changes.h"
#include "models/problems/watched_problems.h"
#include "models/session/observer.h"

#include <QDateTime>
#include <QJsonArray>
#include <algorithm>

namespace models::activity {

using namespace Qt::StringLiterals;
using series::Quantity;
using series::Scope;
using series::SeriesKey;

namespace {

/// The line of reading ends where a partition's next commit is still expected. This adds what the others have committed
/// since, so that the last step does not look as if the group had stopped.
void addLastCommits(PointSource& source, const GroupPast& past) {
    series::Reconstruction& read = source.past;
    const qint64 fromMs = past.record.readUntilMs, toMs = past.period.toMs;
    if (read.pieces.isEmpty() || read.pieces.last().endMs != fromMs || past.record.nowMs != toMs || fromMs >= toMs)
        return;
    double amount = 0;
    for (const timeline::Progress& progress : past.record.partitions)
        amount += static_cast<double>(progress.reading.last()) - progress.reading.at(fromMs);
    read.pieces.append({fromMs, toMs, amount, series::Source::Approximate});
    read.doubts.append({fromMs, toMs, false, Text::tr("reading is known only up to the last commit")});
    source.partialFromMs = fromMs;
}

Certainty certaintyOf(const std::array<PointSource, 3>& sources) {
    for (const PointSource& source : sources)
        if (const auto doubts = source.openDoubts(); !doubts.isEmpty())
            return Certainty::atLeast(doubts.first().reason);
    return {};
}

PlainRow pointRow(const QList<Column>& columns, qint64 timeMs, const std::array<PointValue, 3>& values) {
    PlainRow row{QString::number(timeMs), {operations::timeCell(timeMs)}};
    QStringList reasons;
    Knowledge knowledge = Knowledge::Watched;
    QJsonArray lowerBounds;
    for (const PointValue& each : values) {
        const QString& column = columns[row.cells.size()].id;
        PlainCell& cell = row.cells.emplaceBack(countCell(each.value));
        if (each.isLowerBound) {
            cell.text = qualifiedShort(cell.text, Certainty::atLeast(each.reason));
            lowerBounds.append(column);
        }
        knowledge = std::max(knowledge, each.knowledge);
        if (!each.reason.isEmpty() && !reasons.contains(each.reason))
            reasons.append(each.reason);
    }
    row.cells << operations::flagCell(reasons.isEmpty()) << PlainCell{nameOf(knowledge)}
              << (reasons.isEmpty() ? operations::nullCell() : PlainCell{reasons.join(u"; ")})
              << PlainCell{.text = {}, .json = lowerBounds};
    return row;
}

operations::Section pointsSection(const GroupPast& past, const std::array<PointSource, 3>& sources) {
    const auto& [lag, written, read] = sources;
    PlainTable table{{{u"time"_s, Text::tr("Time")},
                      {u"lag"_s, Text::tr("Lag"), true},
                      {u"written"_s, Text::tr("Written"), true},
                      {u"read"_s, Text::tr("Read"), true},
                      {u"exact"_s, Text::tr("Exact")},
                      {.id = u"source"_s, .title = Text::tr("Source"), .shownAtFirst = false},
                      {.id = u"reason"_s, .title = Text::tr("Reason"), .shownAtFirst = false},
                      {u"atLeast"_s, {}}}};
    const QList<qint64> timesMs = past.period.boundaries();
    for (qsizetype i = 0; i + 1 < timesMs.size(); ++i) {
        const qint64 fromMs = timesMs[i], toMs = timesMs[i + 1];
        table.rows.append(
            pointRow(table.columns, fromMs,
                     {lag.levelAt(fromMs, past.lags[i]), written.amountIn(fromMs, toMs), read.amountIn(fromMs, toMs)}));
    }
    return {.id = u"points"_s,
            .title = Text::tr("Lag, written and read"),
            .table = table,
            .plots = {{u"lag"_s, true}, {u"written"_s}, {u"read"_s}}};
}

/// A record is saved only when it changes, so an open one has lasted for as long as the group's line of writes has.
/// What became of it is unknown if Samsa has stopped watching since.
QList<problems::Problem> asLastWatched(QList<problems::Problem> recorded, const series::Pieces& written, qint64 nowMs) {
    const qint64 watchedMs = written.isEmpty() ? 0 : written.last().endMs;
    for (problems::Problem& problem : recorded) {
        if (!problem.isOpen())
            continue;
        const bool isRecovering = problem.recoveringSinceMs > 0;
        problem.seenMs = isRecovering ? problem.seenMs : std::max(problem.seenMs, watchedMs);
        if (isRecovering || nowMs - problem.seenMs > problems::kJustStoppedMs) {
            problem.endMs = problem.seenMs;
            problem.endedEarlier = true;
        }
    }
    return recorded;
}

/// Problems come from the records of the watching, unless the past tells more of them.
operations::Section eventsSection(const GroupPast& past, QList<problems::Problem> watched,
                                  const QList<timeline::ClusterChange>& recorded) {
    watched.removeIf([&past](const problems::Problem& problem) {
        return problem.isOfProgress() && std::ranges::any_of(past.problems, [&problem](const auto& each) {
                   return problem.seenMs >= each.startMs && problem.startMs <= each.seenMs;
               });
    });
    PlainTable table{{{u"time"_s, Text::tr("Time")},
                      {.id = u"kind"_s, .title = Text::tr("Kind"), .shownAtFirst = false},
                      {u"summary"_s, Text::tr("What happened")},
                      {u"detail"_s, Text::tr("Detail")},
                      {.id = u"until"_s, .title = Text::tr("Until"), .shownAtFirst = false},
                      {.id = u"beganEarlier"_s, .title = Text::tr("Began earlier"), .shownAtFirst = false}}};
    const past::Period& period = past.period;
    const auto changes = past.changes + changesOf(inventory::scopeOf(past.record), recorded);
    for (const GroupEvent& event : eventsOf(past.group, changes, watched + past.problems, period.fromMs, period.toMs))
        table.rows.append({QString::number(table.rows.size()),
                           {operations::timeCell(event.timeMs),
                            {nameOf(event.kind)},
                            {event.beganEarlier && event.untilMs == 0 ? Text::tr("%1 (began earlier)").arg(event.title)
                                                                      : event.title},
                            {event.detail},
                            operations::timeCell(event.untilMs),
                            operations::flagCell(event.beganEarlier)}});
    const bool isReplayed = past.replayed.size() == 1 && past.replayed.first().first <= period.fromMs &&
                            past.replayed.first().second >= period.toMs;
    const auto doubts = past.series.value(timeline::Timeline::writtenKey(past.group)).doubts;
    const auto unknown = std::ranges::find(doubts, true, &series::Doubt::isUnknown);
    const bool isWhole = isReplayed && unknown == doubts.end();
    return {.id = u"events"_s,
            .title = Text::tr("Events"),
            .table = table,
            .certainty = isWhole ? Certainty() : Certainty::atLeast(isReplayed ? unknown->reason : past.whyUnknown),
            .emptyText = isWhole ? Text::tr("No change of members, reset or problem was found in this period.")
                                 : Text::tr("No event was found in the part of this period that is known.")};
}

/// Without the group's commits, the age of its oldest unread message is all that tells since when it is behind.
Result<operations::Section> presentSection(operations::Context& context, const GroupPast& past) {
    const session::Observation seen = TRY(TRY(context.backend<session::Observer>())->observeGroups(past.group));
    const session::Group* group = seen.groups->find(past.group);
    const Figure behind = group != nullptr ? group->timeLagFigure(seen.takenMs) : Figure();
    if (behind.value < 0)
        return fail(ErrorCode::NotFound, past.group, behind.certainty.reason);
    const QString summary = behind.value == 0
                                ? Text::tr("The group has read all messages.")
                                : Text::tr("The oldest unread message is %1 old.")
                                      .arg(qualified(format::duration(behind.value / 1000 * 1000), behind.certainty));
    const PlainTable table{
        {{u"summary"_s, Text::tr("Now")}, {u"lag"_s, Text::tr("Lag")}, {u"behindMs"_s, {}}},
        {{past.group,
          {{summary}, operations::figureCell(group->lagFigure()), {.text = {}, .json = models::toJson(behind)}}}}};
    return operations::Section{.id = u"now"_s, .title = {}, .table = table, .isRecord = true};
}

Result<operations::Answer> groupTimeline(const operations::Arguments& arguments, operations::Context& context) {
    const QString group = arguments.text(u"group"_s);
    const past::Period period = TRY(periodOf(arguments, 6 * series::kHourMs, QDateTime::currentMSecsSinceEpoch()));
    past::Budget budget = budgetOf(arguments, past::Budget::ofGroup());
    auto* reconstructor = TRY(context.backend<Reconstructor>());
    const auto timeline = reconstructor->readWatchedTimeline(context.cluster().key);
    GroupPast past = TRY(reconstructor->readGroup(
        {.group = group, .period = period, .onsetWithinMs = kWeekMs, .watched = timeline}, budget));

    const QList<SeriesKey> keys{{Quantity::Lag, Scope::Group, group},
                                {Quantity::MessagesPerSecond, Scope::Group, group},
                                {Quantity::ReadPerSecond, Scope::Group, group}};
    const auto watched = reconstructor->readWatched(context.cluster().key, keys, period.fromMs, period.toMs);
    past.problems.removeIf(
        [&](const auto& problem) { return wasWatchedThroughout(problem, watched.value(keys[1]), period.toMs); });
    past.series[keys[1]] = withoutMisdated(past.series.value(keys[1]), watched.value(keys[1]));
    const auto sourceOf = [&](const SeriesKey& key) { return PointSource{past.series.value(key), watched.value(key)}; };
    std::array sources{sourceOf(keys[0]), sourceOf(keys[1]), sourceOf(keys[2])};
    // The end of the line of reading is no doubt about the past, so it is added afterwards.
    const Certainty certainty = certaintyOf(sources);
    const QStringList notes = doubtNotes(Text::tr("The lag"), sources[0].openDoubts()) +
                              doubtNotes(Text::tr("What was written"), sources[1].openDoubts()) +
                              doubtNotes(Text::tr("What was read"), sources[2].openDoubts());
    addLastCommits(sources[2], past);
    sources[2].burstsMs = past.readBurstsMs;
    const auto recorded = asLastWatched(reconstructor->readWatchedProblems(context.cluster().key),
                                        watched.value(keys[1]), QDateTime::currentMSecsSinceEpoch());
    operations::Answer answer{{pointsSection(past, sources), eventsSection(past, recorded,
                                                                           inventory::recordedChanges(context).value_or(
                                                                               QList<timeline::ClusterChange>()))}};
    answer.sections.first().certainty = certainty;
    if (past.replayed.isEmpty() && !arguments.has(u"until"_s))
        if (const auto present = presentSection(context, past))
            answer.sections.prepend(*present);
    answer.notes << notes << notesOn(budget);
    return answer;
}

} // namespace

void declareGroupTimelineQuery(operations::Registry& registry) {
    using operations::Parameter;
    const Parameter group{.name = u"group"_s,
                          .help = Text::tr("The group."),
                          .positional = true,
                          .required = true,
                          .completion = Parameter::Names::Groups};
    registry.add({
        .id = u"group timeline"_s,
        .title = Text::tr("Show what happened to a group"),
        .description = Text::tr("Reads the group's past from the cluster, by default for the last 6 hours. Each point "
                                "has the lag at its time, and the messages that were written and read in the step "
                                "after it. The events are changes of members, resets and problems. Commits and "
                                "members need the right to read __consumer_offsets."),
        .parameters = QList<Parameter>{group} + periodParameters(),
        .examples = {{u"billing"_s}, {u"billing"_s, u"--from"_s, u"1 h ago"_s, u"--step"_s, u"5m"_s}},
        .query = groupTimeline,
    });
}

} // namespace models::activity
