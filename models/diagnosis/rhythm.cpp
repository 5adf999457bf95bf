// Groups that pause on purpose: a job that runs every hour, or consumers that commit rarely. The runs of the timeline
// show their rhythm. The difficulty is not to learn one from an outage of a group that usually keeps reading.
#include "models/diagnosis/examination.h"

#include "models/diagnosis/text.h"

namespace models::diagnosis {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kRunsCompared = 8;
constexpr qint64 kPauseMinMs = 30'000;
constexpr qint64 kOnlyPauseMinMs = 2 * 60'000;
constexpr double kMarkersMax = 2;
constexpr qint64 kLateMs = 60'000;
constexpr qint64 kGuessMaxMs = 25 * 3'600'000;

qint64 runLengthMs(const timeline::Run& run) {
    return run.toMs - run.fromMs;
}

bool hadMemberAt(const History& history, qint64 timeMs) {
    const auto wasThere = [timeMs](const Member& each) {
        return each.joinedMs <= timeMs && (each.leftMs == 0 || each.leftMs > timeMs);
    };
    return std::ranges::any_of(history.members, wasThere) || std::ranges::any_of(history.departed, wasThere);
}

/// A job may run for longer than it pauses. With short pauses, that is a consumer that keeps restarting.
bool isShortEnough(const timeline::Run& run, qint64 pauseMs) {
    return runLengthMs(run) <= (pauseMs > kBackOffMaxMs ? 3 * pauseMs : pauseMs);
}

/// Members that stay also pause when nothing arrives, which is no rhythm of theirs.
bool letMessagesWait(const Partitions& partitions, qint64 endMs, qint64 pauseMs) {
    return std::ranges::any_of(partitions, [&](const auto* each) {
        return each->log.ends.at(endMs - pauseMs / 4) - each->log.ends.at(endMs - 3 * pauseMs / 4) > kMarkersMax;
    });
}

/// Whether a consumer came and went in this pause, and left messages waiting. A job would have read them.
bool hadFailedAttempt(const Examination& examination, qint64 endMs, qint64 pauseMs) {
    constexpr qint64 kNoticedApartMs = 10'000; // Members and offsets are not read at the same moment.
    const qint64 startMs = endMs - pauseMs + kNoticedApartMs;
    const auto hasFailed = [&](qint64 joinedMs, qint64 leftMs) {
        return joinedMs > startMs && leftMs < endMs - kNoticedApartMs &&
               std::ranges::any_of(
                   examination.all(),
                   [&](const auto* each) {
                       return each->log.ends.at(joinedMs) - each->log.ends.at(startMs) > kMarkersMax;
                   });
    };
    const History& history = examination.history;
    return std::ranges::any_of(history.departed,
                               [&](const Member& each) { return hasFailed(each.joinedMs, each.leftMs); }) ||
           std::ranges::any_of(history.rebalancesMs, [&](qint64 timeMs) { return hasFailed(timeMs, timeMs); });
}

/// Whether the group kept committing before or after the pause that led to this run, so it does not commit rarely.
bool interruptsSteadyCommits(const QList<timeline::Run>& runs, qsizetype run, qint64 pauseMs) {
    const qint64 longestMs = std::max(runLengthMs(runs[run]), runLengthMs(runs.value(run - 1)));
    return longestMs > std::max(2 * kPauseMinMs, pauseMs / 10);
}

/// Keeps the pauses that are about as long as two others.
QList<qint64> recurringAmong(const QList<qint64>& pausesMs) {
    constexpr qsizetype kTimesMin = 3;
    QList<qint64> recurring;
    for (const qint64 pauseMs : pausesMs) {
        const auto isAlike = [pauseMs](qint64 otherMs) { return std::abs(otherMs - pauseMs) <= pauseMs / 4; };
        if (std::ranges::count_if(pausesMs, isAlike) >= kTimesMin)
            recurring.append(pauseMs);
    }
    return recurring;
}

/// For how long the messages that were read since `fromMs` had been collecting, at the rate of writing since then.
qint64 backlogMs(const History& history, const Partitions& partitions, qint64 fromMs) {
    const double written = writeRate(partitions, fromMs, history.nowMs);
    const double read = readRate(partitions, fromMs, history.nowMs);
    const double ms = written > 0 ? read / written * static_cast<double>(history.nowMs - fromMs) : 0;
    return static_cast<qint64>(std::min(ms, static_cast<double>(kGuessMaxMs)));
}

} // namespace

qint64 usualPauseMs(const Examination& examination) {
    const History& history = examination.history;
    const auto& runs = history.runs;
    const bool hasMembers = !history.members.isEmpty();
    QList<qint64> pausesMs;
    QList<qint64> stallsMs; // Only their regularity tells these from a schedule.
    qsizetype counted = 0;
    for (qsizetype i = runs.size() - 1; i >= 0 && i >= runs.size() - kRunsCompared; --i) {
        if (runs[i].pauseMs < kPauseMinMs)
            continue;
        const qint64 pauseMs = i > 0 ? std::max(runs[i].pauseMs, runs[i].fromMs - runs[i - 1].toMs) : runs[i].pauseMs;
        const bool endedLongRun = i > 0 && !isShortEnough(runs[i - 1], pauseMs);
        // A break in Samsa's watching cuts one run in two, and neither half is seen to catch up.
        const bool fallsBehind =
            !runs[i].caughtUp && i == runs.size() - 2 && !runs.last().caughtUp && runs.last().pauseMs > 0;
        if (endedLongRun || fallsBehind)
            break;
        const bool hadMember = hadMemberAt(history, runs[i].fromMs - pauseMs / 4);
        const bool isOnPurpose =
            !hadMember || (hasMembers && letMessagesWait(examination.all(), runs[i].fromMs, pauseMs));
        if (!runs[i].caughtUp || !isOnPurpose || hadFailedAttempt(examination, runs[i].fromMs, pauseMs))
            continue;
        if (hadMember && interruptsSteadyCommits(runs, i, pauseMs)) {
            stallsMs.append(pauseMs);
        } else {
            pausesMs.append(pauseMs);
            counted = i;
        }
    }
    pausesMs += recurringAmong(stallsMs);
    if (pausesMs.isEmpty())
        return 0;
    std::ranges::sort(pausesMs, std::greater());
    // The longest of several pauses may have been a run that was missed.
    const qint64 pauseMs = pausesMs.at(pausesMs.size() > 2 ? 1 : 0);
    if (pausesMs.size() > 1)
        return isShortEnough(runs.last(), pauseMs) ? pauseMs : 0;

    // One pause is enough if the runs beside it were short. Samsa may have seen only its end.
    const qint64 runMaxMs = hasMembers ? pauseMs / 10 : pauseMs / 2;
    const auto isLong = [runMaxMs](const timeline::Run& run) { return runLengthMs(run) > runMaxMs; };
    if (pauseMs < kOnlyPauseMinMs || std::ranges::any_of(runs.mid(std::max<qsizetype>(0, counted - 1)), isLong))
        return 0;
    const bool sawItsStart = counted > 0 && runLengthMs(runs[counted - 1]) + runs[counted - 1].pauseMs > 0;
    if (sawItsStart || counted < runs.size() - 1)
        return pauseMs;
    return std::max(pauseMs, backlogMs(history, examination.all(), runs[counted].fromMs - runs[counted].pauseMs / 2));
}

bool findRhythm(Examination& examination) {
    const History& history = examination.history;
    const Partitions waiting = examination.waiting(examination.unexplained());
    const qint64 pauseMs = waiting.isEmpty() ? 0 : usualPauseMs(examination);
    const auto isOverdue = [&](const auto* each) {
        return uncommittedMs(history, *each) > pauseMs * 5 / 4 + runLengthMs(history.runs.last()) + kLateMs;
    };
    if (pauseMs == 0 || std::ranges::any_of(waiting, isOverdue))
        return false;
    const timeline::Run& last = history.runs.last();
    const qint64 intervalMs = pauseMs + runLengthMs(last);
    const bool joinsForEachRun = history.members.isEmpty() && history.hasProtocol;
    const bool isJob = joinsForEachRun || std::ranges::any_of(history.departed, [&](const Member& each) {
                           return each.joinedMs > 0 && each.leftMs - each.joinedMs < intervalMs &&
                                  history.nowMs - each.leftMs < 2 * intervalMs;
                       });
    const Partitions shown = examination.explain(waiting, Cause::Harmless,
                                                 isJob ? Text::tr("read periodically") : Text::tr("commits rarely"));
    if (!shown.isEmpty() && examination.findings.isEmpty())
        examination.add({Cause::Harmless,
                         isJob ? Text::tr("The group runs from time to time, and catches up when it does.")
                               : Text::tr("The group only appears to be behind, because it commits rarely."),
                         Text::tr("Its offsets advance about every %1, most recently at %2.")
                             .arg(roundSpanText(intervalMs), momentText(last.toMs, history.nowMs)),
                         {{u"reason"_s, isJob ? u"periodic"_s : u"commits-rarely"_s}, {u"intervalMs"_s, intervalMs}},
                         {.text = Text::tr("This is not urgent.")}},
                        shown);
    return true;
}

} // namespace models::diagnosis
