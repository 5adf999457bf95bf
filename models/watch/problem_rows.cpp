#include "models/watch/problem_rows.h"

#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "models/client/partition_names.h"
#include "models/diagnosis/rare_commits.h"
#include "models/watch/text.h"

#include <cmath>

namespace models::watch {

using namespace Qt::StringLiterals;
using problems::KindSpec;
using problems::Problem;

namespace {

/// "14:03", with the day if that is not today.
QString minuteText(qint64 timeMs, qint64 nowMs) {
    const QDateTime time = zone::at(timeMs);
    return time.date() == zone::at(nowMs).date() ? time.toString(u"HH:mm") : format::dayAndClock(timeMs, false);
}

/// 612.4 becomes 610. The value must be above 0.
double toTwoDigits(double value) {
    const double unit = std::pow(10, std::floor(std::log10(value)) - 1);
    return std::round(value / unit) * unit;
}

QStringList boldNamesOf(const Problem& problem) {
    QStringList names{problem.details.value(u"origin"_s), problem.details.value(u"consumer"_s)};
    if (problems::specOf(problem.kind).subject != problems::Subject::Broker)
        names.prepend(problem.subject);
    if (!problem.partitions.isEmpty())
        names.append(problem.partitions.first().topic);
    names.removeAll(QString());
    return names;
}

/// Lost messages stay lost, and a problem that looks fine has just been checked.
bool isOutdated(const Problem& problem, const RowSource& source) {
    // Some judges go on without Kafka, and have just seen their problems.
    constexpr qint64 kSeenRecentlyMs = 5 * 60'000LL, kJustSeenMs = 5000;
    return problem.kind != Problem::Kind::Expired && !problem.isRecovering() &&
           source.nowMs - problem.seenMs > (source.isUnreachable ? kJustSeenMs : kSeenRecentlyMs);
}

QString withLastSight(const QString& sentence, const Problem& problem, const RowSource& source) {
    return Text::tr("%1 Samsa last saw this at %2.").arg(sentence, minuteText(problem.seenMs, source.nowMs));
}

QString sentenceOfRecord(const Problem& problem, const RowSource& source) {
    if (problem.kind == Problem::Kind::Expired) // The messages stay lost, whatever the group does now.
        return sentenceOf(problem);
    if (problem.isRecovering())
        return Text::tr("%1 It looks fine now.").arg(sentenceOf(problem));
    if (isOutdated(problem, source))
        return withLastSight(sentenceOf(problem), problem, source);
    if (problem.kind == Problem::Kind::Silent && problem.amount > 0)
        return Text::tr("%1 It usually gets about %2.")
            .arg(sentenceOf(problem), format::rate(toTwoDigits(problem.amount)));
    return sentenceOf(problem);
}

/// The finding in one sentence, with %1 for the group, and perhaps %2 for its partitions.
QString patternOfFinding(const diagnosis::Finding& finding) {
    using diagnosis::Cause;
    switch (finding.cause) {
    case Cause::Stuck:
        if (mayCommitRarely(finding))
            return Text::tr("%1 is stuck in %2, or commits only rarely.");
        return finding.crashesAtMessage ? Text::tr("%1 keeps crashing at a message in %2.")
                                        : Text::tr("%1 is stuck in %2.");
    case Cause::NoMembers:
        return Text::tr("%1 has no consumer that reads %2.");
    case Cause::SlowMember:
        return Text::tr("%1 is falling behind in %2, where a member is slower than the others.");
    case Cause::HotPartition:
        return Text::tr("%1 is falling behind in %2 because of a hot partition.");
    case Cause::Surge:
        return Text::tr("%1 cannot keep up with a surge in %2.");
    case Cause::TooSlow:
        return Text::tr("%1 cannot keep up with %2.");
    case Cause::Rebalancing:
        return finding.figures.contains(u"rebalancingMs") ? Text::tr("%1 is stuck in a rebalance.")
                                                          : Text::tr("%1 keeps rebalancing.");
    case Cause::OpenTransaction:
        return Text::tr("%1 is blocked by an open transaction in %2.");
    case Cause::Unavailable:
        return Text::tr("%1 is waiting for a broker.");
    case Cause::Throttled:
        return Text::tr("%1 may be throttled by a quota.");
    case Cause::Harmless:
        return finding.figures[u"reason"].toString() == u"catching-up" ? Text::tr("%1 is catching up.") : QString();
    case Cause::None:
    case Cause::Unknown:
    case Cause::Expired: // Messages that expired have a row of their own.
        break;
    }
    return {};
}

/// It is empty unless the group's diagnosis is alarming now, or says that it is catching up.
QString sentenceOfDiagnosis(const Problem& problem, const RowSource& source) {
    if (!problem.isOfProgress() || !source.diagnosisOf || problem.isRecovering())
        return {};
    const auto diagnosis = source.diagnosisOf(problem.subject);
    const diagnosis::Finding& finding = diagnosis->progress();
    const bool mayCatchUp = problem.kind == Problem::Kind::Behind;
    const QString pattern = isAlarming(finding.cause) || mayCatchUp ? patternOfFinding(finding) : QString();
    if (!pattern.contains(u"%2"))
        return QString(pattern).replace(u"%1"_s, problem.subject);
    return finding.partitions.isEmpty() ? QString()
                                        : pattern.arg(problem.subject, client::partitionsText(finding.partitions));
}

void linkRecords(ProblemRow& row, const QList<Problem>& problems) {
    for (const Problem& problem : problems) {
        row.records.append(problem.id);
        row.isSevere = row.isSevere || problem.isSevere;
    }
}

ProblemRow rowOfOne(const Problem& problem, const RowSource& source) {
    ProblemRow row{.kind = problem.kind,
                   .label = labelOf(problem),
                   .sentence = sentenceOfDiagnosis(problem, source),
                   .names = boldNamesOf(problem),
                   .sinceMs = problem.startMs,
                   .kindSinceMs = problem.kindSinceMs(),
                   .beganEarlier = problem.kindBeganEarlier(),
                   .button = buttonOf(problem)};
    if (row.sentence.isEmpty())
        row.sentence = sentenceOfRecord(problem, source);
    linkRecords(row, {problem});
    return row;
}

problems::Button buttonToGroups(const QList<Problem>& problems) {
    problems::Button button{Text::tr("Show groups"), {u"groups"_s}};
    if (std::ranges::all_of(problems, &Problem::isOfProgress))
        button.place.view.insert(u"only"_s, u"behind"_s);
    return button;
}

bool isInDoubt(const Problem& problem) {
    return problem.cause == problems::details::kNoCommits;
}

/// The problems are of one kind, which has subjects.
ProblemRow rowOfSeveral(const QList<Problem>& problems) {
    const Problem& worst = *std::ranges::max_element(problems, {}, [](const Problem& each) {
        return std::pair(each.recoveringSinceMs == 0 || each.kind == Problem::Kind::Expired, each.amount);
    });
    const QString sentence =
        std::ranges::any_of(problems, isInDoubt)
            ? Text::tr("%1 groups are stalled or commit only rarely, and %2 has had the largest lag.")
            : problems::specOf(worst.kind).several.text();
    ProblemRow row{.kind = worst.kind,
                   .label = labelOf(worst),
                   .sentence = sentence.arg(format::count(problems.size()), worst.subject),
                   .names = boldNamesOf(worst),
                   .button = worst.isOfGroup() ? buttonToGroups(problems) : buttonOf(worst)};
    linkRecords(row, problems);
    return row;
}

/// A badge counts the problems at its place, or their partitions or messages if the kind counts those.
void addBadge(ProblemRow& row, const KindSpec& spec, const QList<Problem>& problems) {
    const bool countsValue =
        spec.limit.role == problems::LimitSpec::Role::Filters &&
        (spec.limit.unit == problems::Unit::Partitions || spec.limit.unit == problems::Unit::Messages);
    FigureSum sum;
    for (const Problem& problem : problems)
        sum.add(countsValue ? problem.value : Figure{1, isInDoubt(problem) ? Certainty::atMost({}) : Certainty()});
    const Figure count = sum.total();
    if (count.value <= 0)
        return;
    row.badge = spec.badge.text(count.value).replace(u"%1"_s, format::count(count.value));
    row.badgeDoubt = explanation(count.certainty);
}

QList<ProblemRow> rowsOfKind(const KindSpec& spec, const QList<Problem>& problems, const RowSource& source) {
    // Each topic has its own entry in the sidebar, and the other subjects of one kind share one.
    const bool hasOwnPlaces = spec.subject == problems::Subject::Topic;
    if (problems.size() > kUnfoldedMax) {
        ProblemRow row = rowOfSeveral(problems);
        if (const Problem& newest = *std::ranges::max_element(problems, {}, &Problem::seenMs);
            isOutdated(newest, source))
            row.sentence = withLastSight(row.sentence, newest, source);
        addBadge(row, spec, problems);
        return {row};
    }
    QList<ProblemRow> rows;
    for (const Problem& problem : problems) {
        rows.append(rowOfOne(problem, source));
        addBadge(rows.last(), spec, hasOwnPlaces ? QList{problem} : problems);
    }
    return rows;
}

QList<ProblemRow> rowsOfRecovering(const KindSpec& spec, const QList<Problem>& problems, const RowSource& source) {
    QList<ProblemRow> rows = rowsOfKind(spec, problems, source);
    for (ProblemRow& row : rows) {
        if (row.records.size() > 1) {
            row.sentence = Text::tr("%Ln problem(s) look fine now: %1.", nullptr, static_cast<int>(row.records.size()))
                               .arg(row.label);
            row.names.clear();
            row.button.place.view.remove(u"only"_s);
        }
        row.label = Text::tr("Recovering");
        row.badge.clear();
        row.badgeDoubt.clear();
        row.isSevere = false;
        row.isRecovering = true;
    }
    return rows;
}

QString sentenceOfMuting(const QList<Problem>& muted, qint64 nowMs) {
    const auto [first, last] = std::ranges::minmax(muted, {}, &Problem::mutedUntilMs);
    const bool isOne = muted.size() == 1;
    if (first.mutedUntilMs == Problem::kUntilItChanges)
        return isOne ? Text::tr("It is muted until it changes.") : Text::tr("Each is muted until it changes.");
    const QString time = minuteText(first.mutedUntilMs, nowMs);
    if (first.mutedUntilMs != last.mutedUntilMs)
        return Text::tr("The first is unmuted at %1.").arg(time);
    return (isOne ? Text::tr("It is muted until %1.") : Text::tr("They are muted until %1.")).arg(time);
}

ProblemRow rowOfSeveralKinds(const QList<Problem>& muted) {
    QStringList labels;
    for (const Problem& problem : muted)
        labels.append(labelOf(problem));
    labels.removeDuplicates();
    ProblemRow row{.kind = muted.first().kind,
                   .sentence = Text::tr("%Ln problem(s) are muted: %1.", nullptr, static_cast<int>(muted.size()))
                                   .arg(labels.join(u", "_s))};
    if (std::ranges::all_of(muted, &Problem::isOfGroup))
        row.button = buttonToGroups(muted);
    linkRecords(row, muted);
    return row;
}

} // namespace

QList<ProblemRow> rowsOf(const QList<Problem>& problems, const RowSource& source) {
    QMap<Problem::Kind, QList<Problem>> active, recovering;
    for (const Problem& problem : problems)
        (problem.isRecovering() ? recovering : active)[problem.kind].append(problem);
    QList<ProblemRow> rows;
    for (const KindSpec& spec : problems::allKinds())
        rows += rowsOfKind(spec, active.value(spec.kind), source);
    std::ranges::stable_partition(rows, &ProblemRow::isSevere);
    for (const KindSpec& spec : problems::allKinds())
        rows += rowsOfRecovering(spec, recovering.value(spec.kind), source);
    return rows;
}

ProblemRow rowOfMuted(const QList<Problem>& muted, const RowSource& source) {
    const bool isOfOneKind = std::ranges::count(muted, muted.first().kind, &Problem::kind) == muted.size();
    ProblemRow row = muted.size() == 1 ? rowOfOne(muted.first(), {source.nowMs, source.isUnreachable})
                     : isOfOneKind     ? rowOfSeveral(muted)
                                       : rowOfSeveralKinds(muted);
    row.isSevere = false;
    row.label = Text::tr("Muted");
    row.sentence += u' ' + sentenceOfMuting(muted, source.nowMs);
    row.sinceMs = row.kindSinceMs = 0;
    return row;
}

} // namespace models::watch
