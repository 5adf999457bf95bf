#pragma once
// A subscription to one kind of problem. A cluster has at most one rule for each kind and pattern.

#include "models/base/error.h"
#include "models/problems/subscription.h"

#include <QJsonObject>

namespace models::client {
struct ClientConfig;
}

namespace models::alerts {

struct Rule {
    problems::Problem::Kind kind = {};
    /// The name of a group or a topic, in which * matches any text. It is empty if the kind takes no pattern.
    QString pattern = {};
    problems::Unit unit = problems::Unit::None; ///< The kind's own unit, or seconds if the kind allows them.
    qint64 limit = 0;
    qint64 forMs = 0;        ///< How long the problem must last before the rule fires.
    qint64 mutedUntilMs = 0; ///< Its problems are muted until then, also those that have yet to begin.
    /// It is one of the recommended rules, and the user has not edited it. Such a rule rests where it does not apply.
    bool isRecommended = false;
    bool operator==(const Rule&) const = default;

    /// "disk", "lag:billing" or "lag:etl-*"
    [[nodiscard]] QString id() const;
    [[nodiscard]] const problems::KindSpec& spec() const { return problems::specOf(kind); }
    [[nodiscard]] bool hasWildcard() const { return pattern.contains(u'*'); }
    [[nodiscard]] problems::Subscription subscription() const;
};

/// The kind's usual limit and duration. Without a pattern, it covers all subjects.
Rule defaultRule(problems::Problem::Kind kind, const QString& pattern = {});
QList<Rule> recommendedRules(const client::ClientConfig& config);
/// "group" or "topic" for a kind that takes a pattern, and otherwise empty. It names options and fields of JSON.
QString subjectWordOf(problems::Problem::Kind kind);

/// `rule` with the limit that was typed. Where the kind allows both, "5000" is a count and "5 min" is a time.
Result<Rule> withLimit(Rule rule, const QString& text);
/// What withLimit() and parseDuration() read back.
QString typedLimit(const Rule& rule);
QString typedDuration(qint64 ms);

/// "Disk nearly full", or "Consumer lag (billing)" for a rule that does not cover all subjects.
QString titleOf(const Rule& rule);
/// "more than 48,204 messages". It is empty if every problem of the kind counts.
QString limitText(const Rule& rule);
/// "more than 85% for 5 min", "for 1 min" or "at once"
QString conditionOf(const Rule& rule);

/// The form in which the audit log and the history of alerts keep a rule.
QJsonObject ruleToJson(const Rule& rule);
Result<Rule> ruleFromJson(const QJsonObject& json);
/// Takes the name of a unit as it was stored. Any name but that of seconds means the kind's own unit.
problems::Unit storedUnit(problems::Problem::Kind kind, const QString& name);

} // namespace models::alerts
