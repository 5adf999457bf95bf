#include "models/alerts/announcements.h"

#include "models/alerts/text.h"
#include "models/problems/problem_log.h"

#include <QSet>

namespace models::alerts {

using problems::Problem;
using problems::ProblemLog;

namespace {

bool isOfRule(const Announcement& announced, const Rule& rule, Status status) {
    return announced.status == status && announced.rule.kind == rule.kind && announced.rule.pattern == rule.pattern;
}

/// Stands in for a record that the log does not have, as after the loss of history.db.
Problem standInFor(const Announcement& announced) {
    return {.id = announced.problemId,
            .kind = announced.rule.kind,
            .subject = announced.subject,
            .startMs = announced.startMs,
            .seenMs = announced.timeMs};
}

/// Another process may have given the same problem another ID, so a record that was open at the time counts too.
std::optional<Problem> endedRecordOf(const Announcement& announced, const ProblemLog& log) {
    const QList<Problem> ended = log.ended(0, std::numeric_limits<qint64>::max());
    if (const auto same = std::ranges::find(ended, announced.problemId, &Problem::id); same != ended.end())
        return *same;
    const Problem* last = log.findEnded(announced.rule.kind, announced.subject);
    if (last != nullptr && last->startMs <= announced.timeMs && announced.timeMs <= last->endMs)
        return *last;
    return std::nullopt;
}

} // namespace

void Announcements::restore(const QList<Announcement>& stored) {
    m_all = stored;
    m_missingSinceMs.clear();
}

QHash<QString, Problem> Announcements::firing(const Rule& rule, const ProblemLog& log) const {
    QHash<QString, Problem> found;
    for (const Announcement& announced : m_all) {
        if (!isOfRule(announced, rule, Status::Firing))
            continue;
        if (const Problem* open = log.find(rule.kind, announced.subject))
            found.insert(announced.subject, *open);
    }
    return found;
}

QList<qint64> Announcements::changedStandstills(const ProblemLog& log) const {
    QList<qint64> ids;
    for (const Announcement& announced : m_all) {
        if (announced.status != Status::Firing || !announced.rule.spec().isStandstill)
            continue;
        const Problem* open = log.find(announced.rule.kind, announced.subject);
        if (open != nullptr && open->kind != announced.rule.kind && problems::specOf(open->kind).isStandstill)
            ids.append(open->id);
    }
    return ids;
}

QList<News> Announcements::endRemoved(const QList<Rule>& rules, const ProblemLog& log) {
    QList<News> news;
    for (const Announcement& announced : std::exchange(m_all, {})) {
        const auto isOwn = [&announced](const Rule& rule) { return isOfRule(announced, rule, announced.status); };
        if (std::ranges::any_of(rules, isOwn)) {
            m_all.append(announced);
            continue;
        }
        news.append({announced.rule, Status::Resolved, std::nullopt, Text::tr("The rule was removed.")});
        const Problem* open = log.find(announced.rule.kind, announced.subject);
        if (announced.status == Status::Firing)
            news.last().problem = open != nullptr ? *open : standInFor(announced);
    }
    return news;
}

/// Earlier versions announced all brokers, connectors or backups in one alert, which now stands for their records.
void Announcements::adoptUnnamed(const Rule& rule, const ProblemLog& log) {
    const auto unnamed = std::ranges::find_if(m_all, [&rule](const Announcement& announced) {
        return isOfRule(announced, rule, Status::Firing) && announced.problemId == 0 && announced.subject.isEmpty();
    });
    const QList<Problem> open = unnamed == m_all.end() ? QList<Problem>() : log.open(rule.kind);
    if (open.isEmpty())
        return;
    const qint64 timeMs = unnamed->timeMs;
    m_all.erase(unnamed);
    for (const Problem& problem : open)
        m_all.append({rule, problem.subject, Status::Firing, problem.id, problem.startMs, timeMs});
}

/// A problem whose record is missing has ended if its judge finds nothing for as long as a recovery takes.
std::optional<News> Announcements::endWithoutRecord(const Announcement& announced, const ProblemLog& log,
                                                    qint64 nowMs) {
    const QString key = announced.rule.id() + u'/' + announced.subject;
    problems::Subscription ofSubject = announced.rule.subscription();
    ofSubject.pattern = announced.subject;
    if (log.whyUnchecked(ofSubject)) {
        m_missingSinceMs.remove(key);
        return std::nullopt;
    }
    const qint64 sinceMs = m_missingSinceMs[key] = std::min(m_missingSinceMs.value(key, nowMs), nowMs);
    if (nowMs - sinceMs < announced.rule.spec().recovery.leastMs)
        return std::nullopt;
    m_missingSinceMs.remove(key);
    Problem problem = standInFor(announced);
    problem.endMs = sinceMs;
    problem.endedEarlier = true;
    return News{announced.rule, Status::Resolved, problem, Text::tr("The problem ended while Samsa was not watching.")};
}

std::optional<News> Announcements::endOf(Announcement& announced, const ProblemLog& log, qint64 nowMs) {
    const Problem* open = log.find(announced.rule.kind, announced.subject);
    if (open == nullptr || open->id != announced.problemId) {
        if (const auto ended = endedRecordOf(announced, log))
            return News{announced.rule, Status::Resolved, ended};
        if (open == nullptr)
            return endWithoutRecord(announced, log, nowMs);
    }
    announced.problemId = open->id;
    announced.startMs = open->startMs;
    const problems::Subscription subscription = announced.rule.subscription();
    if (subscription.isSelective() && subscription.isClearedBy(*open))
        return News{announced.rule, Status::Resolved, *open, Text::tr("The figure is back within the rule's limit.")};
    return std::nullopt;
}

QList<News> Announcements::end(const Rule& rule, const ProblemLog& log, qint64 nowMs) {
    adoptUnnamed(rule, log);
    QList<News> news;
    for (auto announced = m_all.begin(); announced != m_all.end();) {
        std::optional<News> ending;
        if (isOfRule(*announced, rule, Status::Firing)) {
            announced->rule = rule;
            ending = endOf(*announced, log, nowMs);
        }
        if (ending)
            news.append(*ending);
        announced = ending ? m_all.erase(announced) : announced + 1;
    }
    return news;
}

QList<News> Announcements::begin(const WatchedRule& watched, qint64 nowMs) {
    QSet<QString> known;
    for (const Announcement& announced : std::as_const(m_all)) {
        if (isOfRule(announced, watched.rule, Status::Firing))
            known.insert(announced.subject);
    }
    QList<News> news;
    for (const auto& [problem, status] : watched.alerts) {
        if (status != Status::Firing || known.contains(problem.subject))
            continue;
        m_all.append({watched.rule, problem.subject, Status::Firing, problem.id, problem.startMs, nowMs});
        news.append({watched.rule, Status::Firing, problem});
    }
    return news;
}

std::optional<News> Announcements::noteUnknown(const WatchedRule& watched, bool isConnected, qint64 nowMs) {
    constexpr qint64 kAwaitedMaxMs = 30 * 60'000LL;
    const Rule& rule = watched.rule;
    const auto isOwn = [&rule](const Announcement& announced) { return isOfRule(announced, rule, Status::Unknown); };
    if (!watched.unchecked || !isConnected || watched.isResting())
        m_unknownSinceMs.remove(rule.id());
    // For whoever was told of an alert, it keeps firing while it waits to be checked again.
    const auto isOwnAlert = [&rule](const Announcement& announced) {
        return isOfRule(announced, rule, Status::Firing);
    };
    const bool isFiring = watched.status() == Status::Firing ||
                          (watched.hasUncheckedAlert() && std::ranges::any_of(std::as_const(m_all), isOwnAlert));
    // Without a wildcard, the alert that fires has the same name, and its end says that all is well.
    if (isFiring && !rule.hasWildcard()) {
        m_all.removeIf(isOwn);
        return std::nullopt;
    }
    if (!watched.unchecked) {
        if (m_all.removeIf(isOwn) == 0)
            return std::nullopt;
        return News{rule, Status::Resolved, std::nullopt, Text::tr("Samsa can check this rule again.")};
    }
    if (!isConnected || watched.isResting())
        return std::nullopt;
    const qint64 sinceMs = m_unknownSinceMs[rule.id()] = std::min(m_unknownSinceMs.value(rule.id(), nowMs), nowMs);
    const bool hasLasted = nowMs - sinceMs >= (watched.isAwaited() ? kAwaitedMaxMs : kUnknownAfterMs);
    if (!hasLasted || isFiring || rule.mutedUntilMs > nowMs || std::ranges::any_of(std::as_const(m_all), isOwn))
        return std::nullopt;
    m_all.append({.rule = rule, .status = Status::Unknown, .timeMs = nowMs});
    return News{rule, Status::Unknown, std::nullopt, watched.text()};
}

} // namespace models::alerts
