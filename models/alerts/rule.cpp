#include "models/alerts/rule.h"

#include "models/alerts/text.h"
#include "models/base/format.h"
#include "models/base/moment.h"

#include <utility>

namespace models::alerts {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kDiskMarginPercent = 2;
constexpr qint64 kCertificateDaysMax = 36'500;

QString limitText(const Rule& rule) {
    switch (rule.kind) {
    case Kind::Unreachable:
        return Text::tr("no response");
    case Kind::Quorum:
        return Text::tr("no quorum");
    case Kind::Stalled:
        return Text::tr("stalled");
    case Kind::Stopped:
        return Text::tr("stopped");
    case Kind::Expired:
        return Text::tr("messages expire unread");
    case Kind::Silent:
        return Text::tr("silent");
    case Kind::Disk:
        return Text::tr("over %1% full").arg(rule.threshold);
    case Kind::Certificate:
        return Text::tr("less than %Ln day(s) left", nullptr, static_cast<int>(rule.threshold));
    case Kind::Backup:
        return Text::tr("older than %1 h").arg(rule.threshold);
    case Kind::Lag:
        return Text::tr("more than %1").arg(lagText(rule.measure, rule.threshold));
    default:
        return rule.threshold == 0 ? Text::tr("at least one")
                                   : Text::tr("more than %1").arg(format::count(rule.threshold));
    }
}

} // namespace

Rule Rule::withSubject(const QString& name) const {
    Rule rule = *this;
    (watchesTopics(kind) ? rule.topic : rule.group) = name;
    return rule;
}

Rule Rule::withTypedSubject(const QString& text) const {
    if (!text.contains(u'*'))
        return withSubject(text);
    Rule rule = *this;
    rule.pattern = text;
    return rule;
}

QString Rule::id() const {
    if (!hasSubject(kind))
        return nameOf(kind);
    if (pattern.isEmpty())
        return u"%1:%2"_s.arg(nameOf(kind), subject());
    return isPattern() ? u"%1*:%2"_s.arg(nameOf(kind), pattern) : u"%1*:%2:%3"_s.arg(nameOf(kind), pattern, subject());
}

bool Rule::isViolatedBy(qint64 value) const {
    return kind == Kind::Certificate ? value < threshold : value > threshold;
}

bool Rule::isClearedBy(qint64 value) const {
    if (kind == Kind::Lag)
        return value <= threshold / 5 * 4 + threshold % 5 * 4 / 5; // four fifths, without overflow
    if (kind == Kind::Disk)
        return value <= std::max<qint64>(threshold - kDiskMarginPercent, 1);
    return !isViolatedBy(value);
}

QString nameOf(Kind kind) {
    switch (kind) {
    case Kind::Unreachable:
        return u"unreachable"_s;
    case Kind::BrokersDown:
        return u"brokers-down"_s;
    case Kind::Offline:
        return u"offline"_s;
    case Kind::Quorum:
        return u"quorum"_s;
    case Kind::UnderMinIsr:
        return u"under-min-isr"_s;
    case Kind::UnderReplicated:
        return u"under-replicated"_s;
    case Kind::Disk:
        return u"disk"_s;
    case Kind::Certificate:
        return u"certificate"_s;
    case Kind::Lag:
        return u"lag"_s;
    case Kind::Stalled:
        return u"stalled"_s;
    case Kind::Stopped:
        return u"stopped"_s;
    case Kind::Expired:
        return u"expired"_s;
    case Kind::Silent:
        return u"silent"_s;
    case Kind::FailedTasks:
        return u"failed-tasks"_s;
    case Kind::Backup:
        return u"backup"_s;
    }
    std::unreachable();
}

std::optional<Kind> kindNamed(const QString& name) {
    for (const auto kind : kKinds)
        if (nameOf(kind) == name)
            return kind;
    return std::nullopt;
}

QString unitOf(const Rule& rule) {
    switch (rule.kind) {
    case Kind::Unreachable:
    case Kind::Quorum:
        return u"clusters"_s;
    case Kind::Stalled:
    case Kind::Stopped:
    case Kind::Expired:
        return u"groups"_s;
    case Kind::Silent:
        return u"topics"_s;
    case Kind::BrokersDown:
        return u"brokers"_s;
    case Kind::FailedTasks:
        return u"tasks"_s;
    case Kind::Offline:
    case Kind::UnderMinIsr:
    case Kind::UnderReplicated:
        return u"partitions"_s;
    case Kind::Disk:
        return u"percent"_s;
    case Kind::Certificate:
        return u"days"_s;
    case Kind::Backup:
        return u"hours"_s;
    case Kind::Lag:
        return rule.measure == Rule::Measure::Seconds ? u"seconds"_s : u"messages"_s;
    }
    std::unreachable();
}

Rule defaultRule(Kind kind) {
    const auto rule = [kind](qint64 threshold, qint64 seconds) {
        return Rule{{}, Rule::Measure::Messages, threshold, seconds * 1000, kind};
    };
    switch (kind) {
    case Kind::Unreachable:
    case Kind::BrokersDown:
    case Kind::Stalled:
    case Kind::Stopped:
        return rule(0, 60);
    case Kind::Quorum:
    case Kind::UnderMinIsr:
        return rule(0, 10);
    case Kind::Offline:
    case Kind::FailedTasks:
        return rule(0, 30);
    case Kind::UnderReplicated:
    case Kind::Silent:
        return rule(0, 300);
    case Kind::Expired:
        return rule(0, 0);
    case Kind::Disk:
        return rule(85, 300);
    case Kind::Certificate:
        return rule(14, 0);
    case Kind::Backup:
        return rule(26, 0);
    case Kind::Lag:
        return rule(10'000, 60);
    }
    std::unreachable();
}

QList<Rule> recommendedRules(bool usesTls, bool hasConnect) {
    QList<Rule> rules;
    for (const auto kind : kKinds)
        if (!hasSubject(kind) && kind != Kind::Backup && (kind != Kind::Certificate || usesTls) &&
            (kind != Kind::FailedTasks || hasConnect))
            rules.append(defaultRule(kind));
    return rules;
}

Result<Rule> withThreshold(Rule rule, const QString& text) {
    QString digits = QString(text).remove(u' ');
    if (rule.kind == Kind::Disk && digits.endsWith(u'%'))
        digits.chop(1);
    bool isNumber = false;
    rule.threshold = QLocale().toLongLong(digits, &isNumber);
    rule.measure = Rule::Measure::Messages;
    const auto within = [&](qint64 least, qint64 most, const QString& advice) -> Result<Rule> {
        if (isNumber && rule.threshold >= least && rule.threshold <= most)
            return rule;
        return fail(ErrorCode::Invalid, text, advice);
    };
    constexpr auto unlimited = std::numeric_limits<qint64>::max();
    if (!hasLimit(rule.kind))
        return within(0, 0, Text::tr("This alert has no limit."));
    switch (rule.kind) {
    case Kind::Disk:
        return within(1, 99, Text::tr("Enter a percentage from 1 to 99."));
    case Kind::Certificate:
        return within(1, kCertificateDaysMax, Text::tr("Enter a number of days from 1 to 36,500."));
    case Kind::Backup:
        return within(1, kCertificateDaysMax, Text::tr("Enter a number of hours from 1 to 36,500."));
    case Kind::Lag:
        if (const auto ms = parseDuration(text); ms && !isNumber)
            return Rule{rule.group, Rule::Measure::Seconds, *ms / 1000, rule.forMs, rule.kind, rule.pattern};
        return within(0, unlimited, Text::tr("Enter a number of messages, or a duration such as 5 min."));
    default:
        return within(0, unlimited, Text::tr("Enter a number, 0 or more."));
    }
}

QString typedThreshold(const Rule& rule) {
    return rule.measure == Rule::Measure::Seconds ? typedDuration(rule.threshold * 1000)
                                                  : QString::number(rule.threshold);
}

QString typedDuration(qint64 ms) {
    if (ms > 0 && ms % 3'600'000 == 0)
        return u"%1 h"_s.arg(ms / 3'600'000);
    if (ms > 0 && ms % 60'000 == 0)
        return u"%1 min"_s.arg(ms / 60'000);
    return u"%1 s"_s.arg(ms / 1000);
}

QString titleOf(Kind kind) {
    switch (kind) {
    case Kind::Unreachable:
        return Text::tr("Cluster unreachable");
    case Kind::BrokersDown:
        return Text::tr("Brokers down");
    case Kind::Offline:
        return Text::tr("Offline partitions");
    case Kind::Quorum:
        return Text::tr("Controller quorum lost");
    case Kind::UnderMinIsr:
        return Text::tr("Partitions under min ISR");
    case Kind::UnderReplicated:
        return Text::tr("Under-replicated partitions");
    case Kind::Disk:
        return Text::tr("Disk nearly full");
    case Kind::Certificate:
        return Text::tr("Certificate expiring");
    case Kind::Lag:
        return Text::tr("Consumer lag");
    case Kind::Stalled:
        return Text::tr("Stalled groups");
    case Kind::Stopped:
        return Text::tr("Stopped groups");
    case Kind::Expired:
        return Text::tr("Messages expired unread");
    case Kind::Silent:
        return Text::tr("Silent topics");
    case Kind::FailedTasks:
        return Text::tr("Failed connector tasks");
    case Kind::Backup:
        return Text::tr("Backup too old");
    }
    std::unreachable();
}

QString titleOf(const Rule& rule) {
    if (rule.isPattern() && rule.pattern == u"*")
        return rule.kind == Kind::Lag ? Text::tr("Lag of any group") : titleOf(rule.kind);
    const auto title = [&rule](const QString& ofOne, const QString& ofPattern) {
        return rule.isPattern() ? ofPattern.arg(rule.pattern) : ofOne.arg(rule.subject());
    };
    switch (rule.kind) {
    case Kind::Lag:
        return title(Text::tr("Lag of %1"), Text::tr("Lag of groups matching %1"));
    case Kind::Stalled:
        return title(Text::tr("Stalled group %1"), Text::tr("Stalled groups matching %1"));
    case Kind::Stopped:
        return title(Text::tr("Stopped group %1"), Text::tr("Stopped groups matching %1"));
    case Kind::Expired:
        return title(Text::tr("Expired messages of %1"), Text::tr("Expired messages of groups matching %1"));
    case Kind::Silent:
        return title(Text::tr("Silent topic %1"), Text::tr("Silent topics matching %1"));
    default:
        return titleOf(rule.kind);
    }
}

QString lagText(Rule::Measure measure, qint64 value) {
    if (measure == Rule::Measure::Seconds)
        return value == 0 ? typedDuration(0) : format::duration(value * 1000);
    const auto plural = static_cast<int>(std::min<qint64>(value, 1'000'000'000));
    return Text::tr("%1 message(s)", nullptr, plural).arg(format::count(value));
}

QString conditionOf(const Rule& rule) {
    if (rule.forMs == 0)
        return limitText(rule);
    return Text::tr("%1 for %2", "limit, duration").arg(limitText(rule), typedDuration(rule.forMs));
}

} // namespace models::alerts
