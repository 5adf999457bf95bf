#pragma once
// What people have been told, and what they must be told next. It has no clock and does no I/O.

#include "models/alerts/watched_rule.h"

#include <QHash>

namespace models::problems {
class ProblemLog;
}

namespace models::alerts {

/// An alert whose beginning was announced, and whose end was not.
struct Announcement {
    Rule rule = {}; ///< Only its kind and pattern are stored.
    QString subject = {};
    Status status = Status::Firing; ///< Firing for a problem, or Unknown for a rule that cannot be checked.
    qint64 problemId = 0;           ///< It is 0 if an earlier version made the announcement.
    qint64 startMs = 0;             ///< That of the problem.
    qint64 timeMs = 0;
    bool operator==(const Announcement&) const = default;
};

/// Something to announce.
struct News {
    Rule rule = {};
    Status status = Status::Firing;
    std::optional<problems::Problem> problem = {};
    QString text = {}; ///< If it is empty, the problem's sentence says it.
};

class Announcements {
public:
    /// A rule that cannot be checked for this long, although the cluster responds, is announced as unknown.
    static constexpr qint64 kUnknownAfterMs = 5 * 60'000LL;

    [[nodiscard]] const QList<Announcement>& all() const { return m_all; }
    void restore(const QList<Announcement>& stored);

    /// The open records of a rule's announced problems, by subject. They may be of another kind by now.
    [[nodiscard]] QHash<QString, problems::Problem> firing(const Rule& rule, const problems::ProblemLog& log) const;
    /// The IDs of the problems that were announced as one kind of standstill, and are another one now.
    [[nodiscard]] QList<qint64> changedStandstills(const problems::ProblemLog& log) const;

    /// Ends the alerts of rules that are not among `rules` any longer.
    QList<News> endRemoved(const QList<Rule>& rules, const problems::ProblemLog& log);
    /// Ends the rule's alerts whose problems have ended, or are back within its limit.
    QList<News> end(const Rule& rule, const problems::ProblemLog& log, qint64 nowMs);
    /// Begins the rule's alerts that fire and have not been announced.
    QList<News> begin(const WatchedRule& watched, qint64 nowMs);
    /// Says that a rule has been unknown for long, and later that it can be checked again.
    std::optional<News> noteUnknown(const WatchedRule& watched, bool isConnected, qint64 nowMs);

private:
    void adoptUnnamed(const Rule& rule, const problems::ProblemLog& log);
    std::optional<News> endOf(Announcement& announced, const problems::ProblemLog& log, qint64 nowMs);
    std::optional<News> endWithoutRecord(const Announcement& announced, const problems::ProblemLog& log, qint64 nowMs);

    QList<Announcement> m_all;
    QHash<QString, qint64> m_unknownSinceMs; ///< By rule.
    QHash<QString, qint64> m_missingSinceMs; ///< Since when an announced problem has had no record, by alert.
};

} // namespace models::alerts
