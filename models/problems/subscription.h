#pragma once
// What the log and the judges need to know of an alert rule, and what they can say about one that cannot be checked.

#include "models/problems/kinds.h"

namespace models::problems {

struct Subscription {
    QString id = {}; ///< It is unique in its cluster, and stays when the limit is edited.
    Problem::Kind kind = Problem::Kind::Stalled;
    QString pattern = {};   ///< A subject's name, in which * matches any text. An empty one matches every subject.
    Unit unit = Unit::None; ///< Seconds limits Problem::seconds, and any other unit limits Problem::value.
    qint64 limit = 0;
    /// The problems that it covers are muted until then, also those that have yet to begin.
    qint64 mutedUntilMs = 0;
    bool operator==(const Subscription&) const = default;

    [[nodiscard]] bool matches(const QString& subject) const;
    [[nodiscard]] bool covers(const Problem& problem) const { return problem.kind == kind && matches(problem.subject); }
    /// Whether the limit can leave out a problem that it covers.
    [[nodiscard]] bool isSelective() const;
    [[nodiscard]] const Figure& figureOf(const Problem& problem) const;
    /// An unknown or stale figure exceeds no limit.
    [[nodiscard]] bool isExceededBy(const Problem& problem) const;
    /// Whether the figure is certainly within the limit. An incomplete one never is.
    [[nodiscard]] bool isMetBy(const Problem& problem) const;
    /// Whether the figure is within the limit by the kind's margin.
    [[nodiscard]] bool isClearedBy(const Problem& problem) const;
};

/// Something that a judge cannot tell now, so a problem may be hiding there.
struct Unchecked {
    QString subject = {};   ///< It is empty if this holds for every subject of the kind.
    QString reason = {};    ///< A translated clause that can follow "because".
    bool isAwaited = false; ///< Answers that will settle it are on their way, or Samsa must only watch a little longer.
    /// It leaves no doubt about the cluster unless a rule asks, as when a connection has no certificates.
    bool mattersOnlyToRules = false;
    /// Rules are fine in spite of it, because they are only about what this login may see.
    bool mattersOnlyToPages = false;
    /// If it is set, only the subscription with this ID is concerned, as when it names a subject that does not exist.
    QString subscription = {};
    bool operator==(const Unchecked&) const = default;

    [[nodiscard]] bool concerns(const Subscription& each) const;
};

} // namespace models::problems
