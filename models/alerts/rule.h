#pragma once
// What to watch, and where the limit is. A cluster has at most one rule of each kind, or one per name or
// pattern for the kinds that watch groups or topics.

#include "models/base/error.h"

#include <QList>
#include <array>
#include <optional>

namespace models::alerts {

enum class Kind {
    Unreachable,
    BrokersDown,
    Quorum,
    Offline,
    UnderMinIsr,
    UnderReplicated,
    Disk,
    Certificate,
    Lag,
    Stalled,
    Stopped,
    Expired,     ///< Messages were deleted before a group read them.
    Silent,      ///< A busy topic gets no messages.
    FailedTasks, ///< of Kafka Connect
    Backup
};
inline constexpr std::array kKinds{Kind::Unreachable, Kind::BrokersDown,     Kind::Quorum,  Kind::Offline,
                                   Kind::UnderMinIsr, Kind::UnderReplicated, Kind::Disk,    Kind::Certificate,
                                   Kind::Lag,         Kind::Stalled,         Kind::Stopped, Kind::Expired,
                                   Kind::Silent,      Kind::FailedTasks,     Kind::Backup};

constexpr bool watchesGroups(Kind kind) {
    return kind == Kind::Lag || kind == Kind::Stalled || kind == Kind::Stopped || kind == Kind::Expired;
}
constexpr bool watchesTopics(Kind kind) {
    return kind == Kind::Silent;
}
/// Whether its rules name a group, a topic or a pattern.
constexpr bool hasSubject(Kind kind) {
    return watchesGroups(kind) || watchesTopics(kind);
}
/// Whether its alerts begin and end with a record in the session's ProblemLog.
constexpr bool followsProblems(Kind kind) {
    return hasSubject(kind) && kind != Kind::Lag;
}
/// Whether the user chooses a limit. The other kinds are either true (1) or false (0).
constexpr bool hasLimit(Kind kind) {
    return kind != Kind::Unreachable && kind != Kind::Quorum && !followsProblems(kind);
}

struct Rule {
    enum class Measure { Messages, Seconds };
    QString group;                       ///< only for kinds that watch groups
    Measure measure = Measure::Messages; ///< lag only
    qint64 threshold =
        10'000; ///< a count; seconds of lag; percent of a disk; days left of a certificate; hours since a backup
    qint64 forMs = 60'000; ///< how long the condition must last; 0 = fires at once
    Kind kind = Kind::Lag;
    /// Selects groups or topics by name; * matches any text. The rule that the user saves has no subject. The monitor
    /// derives one rule from it for each match, and those have both.
    QString pattern = {};
    QString topic = {}; ///< only for kinds that watch topics

    /// The group or the topic, whichever the kind watches.
    [[nodiscard]] const QString& subject() const { return watchesTopics(kind) ? topic : group; }
    [[nodiscard]] Rule withSubject(const QString& name) const;
    /// Takes a name with a * as a pattern, and any other as the subject.
    [[nodiscard]] Rule withTypedSubject(const QString& text) const;
    [[nodiscard]] bool isPattern() const { return !pattern.isEmpty() && subject().isEmpty(); }
    /// "disk", "lag:billing", and "lag*:billing-*" for a pattern
    [[nodiscard]] QString id() const;
    [[nodiscard]] bool isViolatedBy(qint64 value) const;
    /// Far enough inside the limit that a value which hovers around it fires only once.
    [[nodiscard]] bool isClearedBy(qint64 value) const;
    bool operator==(const Rule&) const = default;
};

/// "under-replicated": stable, for the database, JSON and the command line.
QString nameOf(Kind kind);
std::optional<Kind> kindNamed(const QString& name);
/// "partitions", "percent": stable, for the database and JSON.
QString unitOf(const Rule& rule);

Rule defaultRule(Kind kind);
/// The defaults of all kinds but backups and those that watch groups or topics.
QList<Rule> recommendedRules(bool usesTls, bool hasConnect = false);

/// `rule` with the threshold that was typed. For lag, "5000" is messages and "5 min" is time.
Result<Rule> withThreshold(Rule rule, const QString& text);
/// What withThreshold() and parseDuration() read back.
QString typedThreshold(const Rule& rule);
QString typedDuration(qint64 ms);

/// "Consumer lag"
QString titleOf(Kind kind);
/// "Lag of billing"
QString titleOf(const Rule& rule);
/// "48,204 messages", "5 min"
QString lagText(Rule::Measure measure, qint64 value);
/// "more than 85% full for 5 min"
QString conditionOf(const Rule& rule);

} // namespace models::alerts
