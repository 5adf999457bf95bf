#include "models/problems/problem_log.h"

#include "models/base/future_then.h"
#include "models/problems/problem_store.h"
#include "models/series/history.h"

#include <QCoreApplication>
#include <QSet>
#include <algorithm>
#include <map>

namespace models::problems {
namespace {

/// A longer time between two reports on a problem was not watched.
constexpr qint64 kReportGapMs = 90'000;
/// A problem that begins this soon after the last one of its subject has come back.
constexpr qint64 kComesBackWithinMs = 3'600'000;
/// Figures that change all the time are saved this rarely.
constexpr qint64 kSaveFiguresEveryMs = 10 * 60'000LL;

struct LogText {
    Q_DECLARE_TR_FUNCTIONS(ProblemLog)
};

using ProblemKey = std::pair<Problem::Kind, QString>;

ProblemKey problemKeyOf(Problem::Kind kind, const QString& subject) {
    return {kind <= Problem::Kind::Rebalancing ? Problem::Kind::Stalled : kind, subject};
}

ProblemKey problemKeyOf(const Problem& problem) {
    return problemKeyOf(problem.kind, problem.subject);
}

struct OpenProblem {
    Problem problem = {};
    int returns = 0; ///< How often it has come back.
    bool isSaved = false;

    /// A problem that has lasted, or has come back, must prove its recovery for longer.
    [[nodiscard]] bool hasRecovered() const {
        constexpr qint64 kPartOfDuration = 10;
        const KindSpec::Recovery time = specOf(problem.kind).recovery;
        const qint64 forDurationMs = (problem.recoveringSinceMs - problem.startMs) / kPartOfDuration;
        return problem.fineForMs >= std::min(std::max(time.leastMs * (1 + returns), forDurationMs), time.mostMs);
    }
};

void shiftProblem(Problem& problem, qint64 byMs) {
    for (qint64* time : {&problem.startMs, &problem.kindChangedMs, &problem.seenMs, &problem.recoveringSinceMs,
                         &problem.fineAtMs, &problem.endMs, &problem.mutedUntilMs}) {
        if (*time != 0 && *time != Problem::kUntilItChanges)
            *time += byMs;
    }
    for (qint64& sinceMs : problem.overLimitSinceMs)
        sinceMs += byMs;
}

/// Notes which limits the problem exceeds, counting from `sinceMs` for a new one. Returns whether they are others now.
bool noteLimits(Problem& problem, const QList<Subscription>& subscriptions, qint64 sinceMs) {
    QMap<QString, qint64> over;
    for (const Subscription& each : subscriptions) {
        if (!each.covers(problem) || !each.isSelective())
            continue;
        const bool wasOver = problem.overLimitSinceMs.contains(each.id);
        if (wasOver ? !each.isClearedBy(problem) : each.isExceededBy(problem))
            over.insert(each.id, problem.overLimitSinceMs.value(each.id, sinceMs));
    }
    return std::exchange(problem.overLimitSinceMs, over).keys() != over.keys();
}

/// The latest time until which a subscription mutes the problem, or 0.
qint64 subscribedMuteMs(const Problem& problem, const QList<Subscription>& subscriptions) {
    qint64 untilMs = 0;
    for (const Subscription& each : subscriptions) {
        if (each.mutedUntilMs > untilMs && each.covers(problem))
            untilMs = each.mutedUntilMs;
    }
    return untilMs;
}

/// Notes in `record` when the problem `before` became what is `seen` now. The diagnosis dates a standstill by its
/// offsets, which stand still both in a stop and in the stall that follows it. Other findings may reach back across the
/// last kind.
void dateChangeOfKind(Problem& record, const Problem& before, const Problem& seen) {
    if (seen.kindChangedMs > 0) {
        record.kindChangedMs = seen.kindChangedMs;
        record.kindChangedEarlier = seen.kindChangedEarlier;
        return;
    }
    const bool isDated = specOf(seen.kind).isStandstill && before.kind != Problem::Kind::Stopped && seen.startMs > 0;
    record.kindChangedMs = isDated ? seen.startMs : before.seenMs;
    record.kindChangedEarlier = isDated && seen.beganEarlier;
}

/// Whether both were there at the same time. One that lasted until Samsa began to watch took a while to be seen again.
bool isSameProblem(const Problem& record, const Problem& past) {
    constexpr qint64 kSeenAgainWithinMs = 5 * 60'000LL;
    const qint64 recordUntilMs = record.isOpen() || record.endedEarlier ? record.seenMs : record.endMs;
    const qint64 pastUntilMs = past.isOpen() ? past.seenMs + kSeenAgainWithinMs : past.endMs;
    return problemKeyOf(record) == problemKeyOf(past) && past.startMs <= recordUntilMs && record.startMs <= pastUntilMs;
}

/// Returns whether the record has changed.
bool backdate(Problem& record, const Problem& past) {
    const Problem before = record;
    const bool hasWatchedStart = !record.beganEarlier && !past.isOpen();
    if (past.startMs < record.startMs && !hasWatchedStart) {
        record.startMs = past.startMs;
        record.beganEarlier = past.beganEarlier;
        record.isReconstructed = true;
    }
    if (before.hasChangedKind() ? before.kindChangedEarlier : record.startMs < before.startMs) {
        // Polls and the past may disagree on whether the members of a standstill had left.
        const bool isAlike =
            past.kind == record.kind || (specOf(past.kind).isStandstill && specOf(record.kind).isStandstill);
        const Problem& dating = isAlike && past.kindSinceMs() < before.kindSinceMs() ? past : before;
        record.kindChangedMs = dating.kindSinceMs() > record.startMs ? dating.kindSinceMs() : 0;
        record.kindChangedEarlier = record.hasChangedKind() && dating.kindBeganEarlier();
    }
    return record != before;
}

/// A group that was losing messages may have lost more while nobody watched.
void noteBreak(Problem& problem) {
    if (problem.kind == Problem::Kind::Expired)
        problem.details.insert(QStringLiteral("spansBreak"), {});
}

} // namespace

struct ProblemLog::Private {
    /// A failed write loses a memory, and must not stop the watching.
    void write(const QList<Problem>& problems) const {
        if (!history || isReading || problems.isEmpty())
            return;
        const auto job = [cluster = cluster, problems](store::Connection& connection) {
            return writeProblems(connection, cluster, problems);
        };
        history->write(cluster, job);
    }

    void saveOpen() {
        QList<Problem> unsaved;
        for (auto& [key, entry] : open) {
            if (!std::exchange(entry.isSaved, true))
                unsaved.append(entry.problem);
        }
        write(unsaved);
    }

    void save(OpenProblem& entry) const {
        entry.isSaved = true;
        write({entry.problem});
    }

    /// An ID is a time, so it is also unique among the problems of runs whose records are not at hand.
    qint64 takeId(qint64 nowMs) {
        lastId = std::max(lastId + 1, nowMs);
        return lastId;
    }

    void muteAsSubscribed(Problem& problem, qint64 nowMs) const {
        if (const qint64 untilMs = subscribedMuteMs(problem, subscriptions); untilMs > nowMs)
            problem.mutedUntilMs = std::max(problem.mutedUntilMs, untilMs);
    }

    void begin(const Problem& seen, qint64 nowMs) {
        const ProblemKey key = problemKeyOf(seen);
        const Problem* last = owner->findEnded(seen.kind, seen.subject);
        const qint64 lastEndMs = last != nullptr ? last->endMs : 0;
        const qint64 startMs = std::min(nowMs, std::max(seen.startMs > 0 ? seen.startMs : nowMs, lastEndMs));
        Problem problem{.id = takeId(nowMs),
                        .kind = seen.kind,
                        .subject = seen.subject,
                        .cause = seen.cause,
                        .isSevere = seen.isSevere,
                        .startMs = startMs,
                        .beganEarlier = seen.beganEarlier && startMs > lastEndMs,
                        .seenMs = nowMs,
                        .mutedUntilMs = seen.mutedUntilMs,
                        .amount = seen.amount,
                        .partitions = seen.partitions,
                        .lostUpTo = seen.lostUpTo,
                        .value = seen.value,
                        .seconds = seen.seconds,
                        .details = seen.details};
        muteAsSubscribed(problem, nowMs);
        noteLimits(problem, subscriptions, startMs);
        const bool hasComeBack = lastEndMs > 0 && startMs - lastEndMs < kComesBackWithinMs;
        save(open[key] = {.problem = problem, .returns = hasComeBack ? 1 : 0});
        if (!isReading)
            emit owner->began(problem);
        emit owner->changed();
    }

    void update(OpenProblem& entry, const Problem& seen, qint64 nowMs) {
        Problem& problem = entry.problem;
        const bool hasChanged =
            seen.kind != problem.kind || seen.cause != problem.cause || seen.isSevere != problem.isSevere;
        const bool hasLostMore = seen.kind == Problem::Kind::Expired && seen.amount > problem.amount;
        if (seen.kind != problem.kind) {
            dateChangeOfKind(problem, problem, seen);
            if (problem.mutedUntilMs == Problem::kUntilItChanges)
                problem.mutedUntilMs = 0;
        }
        const bool hasOtherKind = seen.kind != problem.kind;
        // Rebalances and lag are not comparable.
        const bool hasOtherUnit =
            (seen.kind == Problem::Kind::Rebalancing) != (problem.kind == Problem::Kind::Rebalancing);
        problem.amount = hasOtherUnit ? seen.amount : std::max(problem.amount, seen.amount);
        problem.kind = seen.kind;
        problem.cause = seen.cause;
        problem.isSevere = seen.isSevere;
        problem.partitions = seen.partitions;
        problem.lostUpTo = seen.lostUpTo;
        problem.value = seen.value;
        problem.seconds = seen.seconds;
        problem.details = seen.details;
        problem.seenMs = nowMs;
        entry.isSaved = false;
        if (hasOtherKind)
            muteAsSubscribed(problem, nowMs);
        const bool hasCrossedLimit = noteLimits(problem, subscriptions, nowMs);
        if (std::exchange(problem.recoveringSinceMs, 0) != 0) {
            // A figure that was within its limit meanwhile has not been over it for the whole time.
            std::ranges::fill(problem.overLimitSinceMs, nowMs);
            ++entry.returns;
            save(entry);
        }
        if (std::abs(nowMs - figuresSavedMs) >= kSaveFiguresEveryMs) {
            figuresSavedMs = nowMs;
            saveOpen();
        }
        if (hasChanged || hasLostMore || hasCrossedLimit) {
            save(entry);
            emit owner->changed();
        }
    }

    void finish(const ProblemKey& key, qint64 endMs) {
        Problem problem = open.extract(key).mapped().problem;
        problem.endMs = std::max(endMs, problem.startMs);
        problem.kindChangedMs = std::min(problem.kindChangedMs, problem.endMs);
        problem.endedEarlier = endMs - problem.seenMs > kReportGapMs;
        problem.recoveringSinceMs = problem.fineAtMs = problem.fineForMs = 0;
        ended.append(problem);
        if (ended.size() > kEndedProblemsMax)
            ended.removeFirst();
        write({problem});
        emit owner->finished(problem);
        emit owner->changed();
    }

    /// A record that ends only because its period did gives way to one that was read further.
    void absorbFragment(Problem& past) {
        const auto fragment = std::ranges::find_if(ended, [&past](const Problem& record) {
            return record.isReconstructed && record.endedEarlier && record.endMs == record.seenMs &&
                   record.seenMs < past.seenMs && isSameProblem(record, past);
        });
        if (fragment == ended.end())
            return;
        backdate(past, *fragment);
        if (history)
            history->write(cluster, [cluster = cluster, id = fragment->id](store::Connection& connection) {
                return deleteProblem(connection, cluster, id);
            });
        ended.erase(fragment);
    }

    void takePast(Problem past) {
        absorbFragment(past);
        const auto isSame = [&past](const Problem& record) { return isSameProblem(record, past); };
        const bool hasKnownEnd = !past.isOpen() && !past.endedEarlier;
        const auto running = open.find(problemKeyOf(past));
        if (const auto record = std::ranges::find_if(ended, isSame); record != ended.end()) {
            backdate(*record, past);
            if (record->endedEarlier && hasKnownEnd && past.endMs < record->endMs) {
                record->endMs = std::max(past.endMs, record->seenMs);
                record->endedEarlier = false;
            }
            write({*record});
        } else if (running != open.end() && isSame(running->second.problem)) {
            Problem& problem = running->second.problem;
            if (backdate(problem, past))
                save(running->second);
            if (hasKnownEnd && problem.seenMs < past.endMs) {
                problem.seenMs = past.endMs;
                finish(problemKeyOf(past), past.endMs);
            }
        } else {
            Problem problem = past;
            problem.id = takeId(past.startMs);
            problem.endMs = past.isOpen() ? past.seenMs : past.endMs;
            problem.endedEarlier = past.isOpen() || past.endedEarlier;
            problem.isReconstructed = true;
            ended.append(problem);
            write({problem});
        }
        std::ranges::stable_sort(ended, {}, &Problem::endMs);
        emit owner->changed();
    }

    /// Joins the saved problems with those that were reported while they were being read.
    void merge(const QList<Problem>& saved) {
        isReading = false;
        const QList<Problem> endedMeanwhile = std::exchange(ended, {});
        QSet<qint64> savedIds;
        for (const Problem& old : saved) {
            lastId = std::max(lastId, old.id);
            savedIds.insert(old.id);
            if (!old.isOpen()) {
                ended.append(old);
                continue;
            }
            const auto [place, isOnlySaved] = open.try_emplace(problemKeyOf(old), OpenProblem{.problem = old});
            place->second.isSaved = isOnlySaved;
            Problem& problem = place->second.problem;
            noteBreak(problem);
            if (problem.kind != old.kind) {
                dateChangeOfKind(problem, old, problem);
            } else {
                problem.kindChangedMs = old.kindChangedMs;
                problem.kindChangedEarlier = old.kindChangedEarlier;
            }
            problem.id = old.id;
            problem.startMs = old.startMs;
            problem.beganEarlier = old.beganEarlier;
            problem.isReconstructed = old.isReconstructed;
            problem.amount = std::max(problem.amount, old.amount);
            problem.overLimitSinceMs.insert(old.overLimitSinceMs);
            if (problem.kind == old.kind || old.mutedUntilMs != Problem::kUntilItChanges)
                problem.mutedUntilMs = std::max(problem.mutedUntilMs, old.mutedUntilMs);
        }
        ended += endedMeanwhile;
        write(endedMeanwhile);
        QList<Problem> fresh;
        for (auto& [key, entry] : open) {
            if (savedIds.contains(entry.problem.id))
                continue;
            entry.isSaved = false;
            if (entry.problem.id > announcedId)
                fresh.append(entry.problem);
        }
        saveOpen();
        for (const Problem& problem : fresh)
            emit owner->began(problem);
        emit owner->changed();
    }

    ProblemLog* owner = nullptr;
    std::map<ProblemKey, OpenProblem> open = {};
    QList<Problem> ended = {}; ///< In the order in which they ended.
    QList<Subscription> subscriptions = {};
    QMap<Problem::Kind, QList<Unchecked>> unchecked = {};
    std::shared_ptr<series::History> history = {};
    QString cluster = {};
    qint64 lastId = 0;
    qint64 announcedId = 0; ///< The last problem that began before the reading did.
    qint64 figuresSavedMs = 0;
    int attachment = 0; ///< It counts the calls of attach() and clear(), so that a late answer is recognized.
    bool isReading = false;
};

ProblemLog::ProblemLog(QObject* parent)
    : QObject(parent)
    , m_private(std::make_unique<Private>(Private{this})) {}

ProblemLog::~ProblemLog() {
    m_private->saveOpen();
}

void ProblemLog::attach(const std::shared_ptr<series::History>& history, const QString& cluster) {
    if (!history || (history == m_private->history && cluster == m_private->cluster))
        return;
    m_private->history = history;
    m_private->cluster = cluster;
    m_private->announcedId = m_private->lastId;
    m_private->isReading = true;
    using Saved = QList<Problem>;
    const auto read = [cluster](store::Connection& connection) { return readProblems(connection, cluster); };
    const auto take = [this, attachment = ++m_private->attachment](const Result<Saved>& saved) {
        if (attachment == m_private->attachment)
            m_private->merge(saved.value_or(Saved()));
    };
    task::then(history->database()->run<Saved>(read), this, take);
}

void ProblemLog::save() {
    m_private->saveOpen();
}

bool ProblemLog::isReading() const {
    return m_private->isReading;
}

void ProblemLog::clear() {
    *m_private = {.owner = this,
                  .subscriptions = m_private->subscriptions,
                  .lastId = m_private->lastId,
                  .attachment = m_private->attachment + 1};
    emit changed();
}

void ProblemLog::report(const Problem& seen, qint64 nowMs) {
    if (const auto known = m_private->open.find(problemKeyOf(seen)); known != m_private->open.end())
        m_private->update(known->second, seen, nowMs);
    else
        m_private->begin(seen, nowMs);
}

void ProblemLog::reportFine(Problem::Kind kind, const QString& subject, qint64 nowMs) {
    const ProblemKey key = problemKeyOf(kind, subject);
    const auto known = m_private->open.find(key);
    if (known == m_private->open.end())
        return;
    OpenProblem& entry = known->second;
    if (nowMs - std::max(entry.problem.seenMs, entry.problem.fineAtMs) > kReportGapMs)
        noteBreak(entry.problem);
    const qint64 stepMs = nowMs - std::exchange(entry.problem.fineAtMs, nowMs);
    if (entry.problem.recoveringSinceMs == 0) {
        entry.problem.recoveringSinceMs = nowMs;
        entry.problem.fineForMs = 0;
        m_private->save(entry);
    } else if (stepMs > 0 && stepMs <= kReportGapMs) {
        entry.problem.fineForMs += stepMs;
    }
    if (entry.hasRecovered())
        m_private->finish(key, entry.problem.recoveringSinceMs);
}

void ProblemLog::reportAll(Problem::Kind kind, const QList<Problem>& seen, qint64 nowMs) {
    QSet<QString> troubled;
    for (const Problem& problem : seen) {
        troubled.insert(problem.subject);
        report(problem, nowMs);
    }
    const ProblemKey first = problemKeyOf(kind, {});
    const auto& open = m_private->open;
    QStringList fine;
    for (auto it = open.lower_bound(first); it != open.end() && it->first.first == first.first; ++it) {
        if (!troubled.contains(it->first.second))
            fine.append(it->first.second);
    }
    for (const QString& subject : fine)
        reportFine(kind, subject, nowMs);
}

void ProblemLog::reportGone(Problem::Kind kind, const QString& subject, qint64 nowMs) {
    if (const Problem* problem = find(kind, subject))
        m_private->finish(problemKeyOf(kind, subject),
                          problem->recoveringSinceMs > 0 ? problem->recoveringSinceMs : nowMs);
}

void ProblemLog::takePast(const Problem& past) {
    m_private->takePast(past);
}

void ProblemLog::shift(qint64 byMs, qint64 nowMs) {
    for (auto& [key, entry] : m_private->open) {
        shiftProblem(entry.problem, byMs);
        entry.isSaved = false;
    }
    QList<Problem> cut;
    for (Problem& problem : m_private->ended) {
        if (std::max(problem.seenMs, problem.endMs) <= nowMs)
            continue;
        for (qint64* time : {&problem.startMs, &problem.kindChangedMs, &problem.seenMs, &problem.endMs})
            *time = std::min(*time, nowMs);
        cut.append(problem);
    }
    m_private->saveOpen();
    m_private->write(cut);
    emit changed();
}

void ProblemLog::mute(const QList<qint64>& ids, qint64 untilMs) {
    for (auto& [key, entry] : m_private->open) {
        if (!ids.contains(entry.problem.id))
            continue;
        entry.problem.mutedUntilMs = untilMs;
        entry.isSaved = false;
    }
    m_private->saveOpen();
    emit changed();
}

void ProblemLog::setSubscriptions(const QList<Subscription>& subscriptions) {
    const QList<Subscription> before = std::exchange(m_private->subscriptions, subscriptions);
    if (before == subscriptions)
        return;
    for (auto& [key, entry] : m_private->open) {
        const qint64 formerMs = subscribedMuteMs(entry.problem, before);
        const qint64 untilMs = subscribedMuteMs(entry.problem, subscriptions);
        if (untilMs == formerMs)
            continue;
        qint64& mutedUntilMs = entry.problem.mutedUntilMs;
        mutedUntilMs = mutedUntilMs == formerMs ? untilMs : std::max(mutedUntilMs, untilMs);
        m_private->save(entry);
    }
    emit subscriptionsChanged();
    emit changed();
}

const QList<Subscription>& ProblemLog::subscriptions() const {
    return m_private->subscriptions;
}

QList<Subscription> ProblemLog::subscriptionsTo(Problem::Kind kind) const {
    QList<Subscription> found;
    std::ranges::copy_if(std::as_const(m_private->subscriptions), std::back_inserter(found),
                         [kind](const Subscription& each) { return each.kind == kind; });
    return found;
}

qint64 ProblemLog::concernsSinceMs(const Subscription& subscription, const Problem& problem) const {
    if (!subscription.covers(problem))
        return 0;
    return subscription.isSelective() ? problem.overLimitSinceMs.value(subscription.id) : problem.kindSinceMs();
}

void ProblemLog::setUnchecked(Problem::Kind kind, const QList<Unchecked>& unchecked) {
    m_private->unchecked.insert(kind, unchecked);
}

QList<Unchecked> ProblemLog::unchecked(Problem::Kind kind) const {
    const auto found = m_private->unchecked.constFind(kind);
    if (found != m_private->unchecked.cend() && !m_private->isReading)
        return *found;
    return {{.reason = LogText::tr("Samsa has not checked this yet"), .isAwaited = true}};
}

std::optional<Unchecked> ProblemLog::whyUnchecked(const Subscription& subscription) const {
    std::optional<Unchecked> first;
    for (const Unchecked& each : unchecked(subscription.kind)) {
        if (!each.concerns(subscription))
            continue;
        if (each.isAwaited)
            return each;
        if (!first)
            first = each;
    }
    return first;
}

QList<Problem> ProblemLog::open(Problem::Kind kind) const {
    const ProblemKey first = problemKeyOf(kind, {});
    const auto& all = m_private->open;
    QList<Problem> problems;
    for (auto it = all.lower_bound(first); it != all.end() && it->first.first == first.first; ++it) {
        if (it->second.problem.kind == kind)
            problems.append(it->second.problem);
    }
    std::ranges::stable_sort(problems, {}, &Problem::startMs);
    return problems;
}

QList<Problem> ProblemLog::open() const {
    QList<Problem> problems;
    for (const auto& [key, entry] : m_private->open)
        problems.append(entry.problem);
    std::ranges::stable_sort(problems, {}, &Problem::startMs);
    return problems;
}

QList<Problem> ProblemLog::ended(qint64 fromMs, qint64 toMs) const {
    QList<Problem> problems;
    for (const Problem& problem : std::as_const(m_private->ended)) {
        if (problem.endMs >= fromMs && problem.startMs < toMs)
            problems.append(problem);
    }
    std::ranges::stable_sort(problems, std::greater(), &Problem::startMs);
    return problems;
}

const Problem* ProblemLog::find(Problem::Kind kind, const QString& subject) const {
    const auto known = m_private->open.find(problemKeyOf(kind, subject));
    return known == m_private->open.end() ? nullptr : &known->second.problem;
}

const Problem* ProblemLog::findEnded(Problem::Kind kind, const QString& subject) const {
    const auto& ended = m_private->ended;
    const ProblemKey key = problemKeyOf(kind, subject);
    const auto last = std::find_if(ended.crbegin(), ended.crend(), [&key](const Problem& problem) {
        return problem.subject == key.second && problemKeyOf(problem) == key;
    });
    return last == ended.crend() ? nullptr : &*last;
}

} // namespace models::problems
