#include "models/alerts/rule.h"

#include "models/alerts/text.h"
#include "models/base/format.h"
#include "models/base/moment.h"
#include "models/connect/connect_settings.h"
#include "models/wire/health_probe.h"

#include <QLocale>

namespace models::alerts {

using namespace Qt::StringLiterals;
using problems::KindSpec;
using problems::Problem;
using problems::Unit;

namespace {

bool isRecommendedFor(const KindSpec& spec, const client::ClientConfig& config) {
    switch (spec.recommended) {
    case KindSpec::Recommended::Never:
        return false;
    case KindSpec::Recommended::WithTls:
        return wire::usesTls(config);
    case KindSpec::Recommended::WithConnect:
        return !connect::connectClustersOf(config).isEmpty();
    case KindSpec::Recommended::Always:
        break;
    }
    return true;
}

QString adviceOn(const problems::LimitSpec& limit) {
    if (limit.role == problems::LimitSpec::Role::None)
        return Text::tr("This alert has no limit.");
    if (limit.mayBeSeconds)
        return Text::tr("Enter a number, or a duration such as 5 min.");
    if (limit.most == std::numeric_limits<qint64>::max())
        return Text::tr("Enter a number, %1 or more.").arg(format::count(limit.least));
    return Text::tr("Enter a number from %1 to %2.").arg(format::count(limit.least), format::count(limit.most));
}

/// "48,204 messages", "5 min" or "85%"
QString amountText(qint64 amount, Unit unit) {
    const auto plural = static_cast<int>(std::min<qint64>(amount, 1'000'000'000));
    QString count = format::count(amount);
    switch (unit) {
    case Unit::Brokers:
        return Text::tr("%1 broker(s)", nullptr, plural).arg(count);
    case Unit::Partitions:
        return Text::tr("%1 partition(s)", nullptr, plural).arg(count);
    case Unit::Tasks:
        return Text::tr("%1 task(s)", nullptr, plural).arg(count);
    case Unit::Messages:
        return Text::tr("%1 message(s)", nullptr, plural).arg(count);
    case Unit::Seconds:
        return amount == 0 ? typedDuration(0) : format::duration(amount * 1000);
    case Unit::Percent:
        return Text::tr("%1%").arg(count);
    case Unit::Days:
        return Text::tr("%1 day(s)", nullptr, plural).arg(count);
    case Unit::Hours:
        return Text::tr("%1 hour(s)", nullptr, plural).arg(count);
    case Unit::None:
        break;
    }
    return count;
}

} // namespace

QString Rule::id() const {
    return pattern.isEmpty() ? nameOf(kind) : nameOf(kind) + u':' + pattern;
}

problems::Subscription Rule::subscription() const {
    return {.id = id(), .kind = kind, .pattern = pattern, .unit = unit, .limit = limit, .mutedUntilMs = mutedUntilMs};
}

Rule defaultRule(Problem::Kind kind, const QString& pattern) {
    const KindSpec& spec = problems::specOf(kind);
    Rule rule{.kind = kind, .unit = spec.limit.unit, .limit = spec.limit.usual, .forMs = spec.forMs};
    if (spec.takesPattern())
        rule.pattern = pattern.isEmpty() ? u"*"_s : pattern;
    return rule;
}

QList<Rule> recommendedRules(const client::ClientConfig& config) {
    QList<Rule> rules;
    for (const KindSpec& spec : problems::allKinds()) {
        if (!isRecommendedFor(spec, config))
            continue;
        rules.append(defaultRule(spec.kind));
        rules.last().isRecommended = true;
    }
    return rules;
}

QString subjectWordOf(Problem::Kind kind) {
    const KindSpec& spec = problems::specOf(kind);
    if (!spec.takesPattern())
        return {};
    return spec.subject == problems::Subject::Group ? u"group"_s : u"topic"_s;
}

Result<Rule> withLimit(Rule rule, const QString& text) {
    const problems::LimitSpec& spec = rule.spec().limit;
    QString digits = QString(text).remove(u' ');
    if (spec.unit == Unit::Percent && digits.endsWith(u'%'))
        digits.chop(1);
    bool isNumber = false;
    rule.limit = QLocale().toLongLong(digits, &isNumber);
    rule.unit = spec.unit;
    const qint64 most = rule.spec().hasLimit() ? spec.most : 0;
    if (isNumber && rule.limit >= spec.least && rule.limit <= most)
        return rule;
    const auto ms = parseDuration(text);
    if (isNumber || !spec.mayBeSeconds || !ms)
        return fail(ErrorCode::Invalid, text, adviceOn(spec));
    rule.unit = Unit::Seconds;
    rule.limit = *ms / 1000;
    return rule;
}

QString typedLimit(const Rule& rule) {
    return rule.unit == Unit::Seconds ? typedDuration(rule.limit * 1000) : QString::number(rule.limit);
}

QString typedDuration(qint64 ms) {
    if (ms > 0 && ms % 3'600'000 == 0)
        return u"%1 h"_s.arg(ms / 3'600'000);
    if (ms > 0 && ms % 60'000 == 0)
        return u"%1 min"_s.arg(ms / 60'000);
    return u"%1 s"_s.arg(ms / 1000);
}

QString titleOf(const Rule& rule) {
    QString title = rule.spec().title.text();
    if (rule.pattern.isEmpty() || rule.pattern == u"*")
        return title;
    return Text::tr("%1 (%2)", "alert, group or topic").arg(title, rule.pattern);
}

QString limitText(const Rule& rule) {
    if (!rule.subscription().isSelective())
        return {};
    return (rule.spec().limit.isMinimum ? Text::tr("less than %1 left") : Text::tr("more than %1"))
        .arg(amountText(rule.limit, rule.unit));
}

QString conditionOf(const Rule& rule) {
    const QString limit = limitText(rule);
    if (rule.forMs == 0)
        return limit.isEmpty() ? Text::tr("at once") : limit;
    const QString duration = format::duration(rule.forMs);
    return limit.isEmpty() ? Text::tr("for %1", "duration").arg(duration)
                           : Text::tr("%1 for %2", "limit, duration").arg(limit, duration);
}

QJsonObject ruleToJson(const Rule& rule) {
    return {{u"alert"_s, nameOf(rule.kind)}, {u"pattern"_s, rule.pattern}, {u"unit"_s, nameOf(rule.unit)},
            {u"threshold"_s, rule.limit},    {u"forMs"_s, rule.forMs},     {u"recommended"_s, rule.isRecommended}};
}

Result<Rule> ruleFromJson(const QJsonObject& json) {
    const auto kind = problems::problemKindOf(json[u"alert"].toString());
    if (!kind)
        return fail(ErrorCode::Corrupt, {}, Text::tr("the stored change names an unknown alert"));
    // Older entries of the audit log keep a plain name in "group" or "topic".
    const QString pattern = json[u"pattern"].toString();
    return Rule{.kind = *kind,
                .pattern = pattern.isEmpty() ? json[subjectWordOf(*kind)].toString() : pattern,
                .unit = storedUnit(*kind, json[u"unit"].toString()),
                .limit = json[u"threshold"].toInteger(),
                .forMs = json[u"forMs"].toInteger(),
                .isRecommended = json[u"recommended"].toBool()};
}

Unit storedUnit(Problem::Kind kind, const QString& name) {
    return name == nameOf(Unit::Seconds) ? Unit::Seconds : problems::specOf(kind).limit.unit;
}

} // namespace models::alerts
