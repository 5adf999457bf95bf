// `alert mute` and `alert unmute`.

#include "models/alerts/alert_changes.h"
#include "models/alerts/alert_operations.h"
#include "models/alerts/text.h"
#include "models/base/moment.h"

#include <QJsonArray>

namespace models::alerts {

using namespace Qt::StringLiterals;

namespace {

/// A time that has passed is the same as none.
qint64 muteEndOf(const Rule& rule) {
    return rule.mutedUntilMs > QDateTime::currentMSecsSinceEpoch() ? rule.mutedUntilMs : 0;
}

QString muteText(qint64 untilMs) {
    return untilMs == 0 ? Text::tr("not muted") : Text::tr("muted until %1").arg(operations::timeCell(untilMs).text);
}

void describeMuting(operations::Plan& plan, bool unmutes, const QString& cluster) {
    const auto count = static_cast<int>(plan.lines.size());
    plan.action = unmutes ? Text::tr("Unmute") : Text::tr("Mute");
    plan.doneText = (unmutes ? Text::tr("Unmuted alerts on %1") : Text::tr("Muted alerts on %1")).arg(cluster);
    plan.headline = unmutes ? Text::tr("%n alert rule(s) will notify you again.", nullptr, count)
                            : Text::tr("The problems of %n alert rule(s) will be muted.", nullptr, count);
    plan.target = count == 1 ? plan.lines.first().what : Text::tr("%n rule(s)", nullptr, count);
    if (!unmutes)
        plan.consequences = {Text::tr("You are notified of each problem that is still there afterwards.")};
    plan.undoText = Text::tr("Undo restores what was muted before.");
}

} // namespace

operations::ChangeType MuteRules::type() {
    // Older entries of the audit log have the second kind.
    return {.kinds = {{u"MuteAlerts"_s, Text::tr("Mute alerts")}, {u"SilenceAlerts"_s, Text::tr("Mute alerts")}},
            .needs = kAlertNeeds};
}

Result<MuteRules> MuteRules::fromJson(const QJsonObject& json) {
    MuteRules read;
    for (const auto& each : json[u"rules"].toArray()) {
        const QJsonObject object = each.toObject();
        read.rules.append(TRY(ruleFromJson(object)));
        read.rules.last().mutedUntilMs = object[u"untilMs"].toInteger();
    }
    return read;
}

QJsonObject MuteRules::toJson() const {
    QJsonArray all;
    for (const Rule& rule : rules) {
        auto object = ruleToJson(rule);
        object.insert(u"untilMs"_s, rule.mutedUntilMs);
        all.append(object);
    }
    return {{u"kind"_s, u"MuteAlerts"_s}, {u"rules"_s, all}};
}

QList<QStringList> MuteRules::commands() const {
    QList<QStringList> all;
    for (const Rule& rule : rules) {
        all.append(QStringList{u"alert"_s, rule.mutedUntilMs == 0 ? u"unmute"_s : u"mute"_s} + ruleWords(rule));
        if (rule.mutedUntilMs != 0)
            all.last() << u"--until"_s << momentText(rule.mutedUntilMs);
    }
    return all;
}

Result<operations::Plan> MuteRules::plan(operations::Context& context) const {
    const auto stored = TRY(storedRules(context));
    const QString& cluster = context.cluster().name;
    const bool unmutes = std::ranges::all_of(rules, [](const Rule& rule) { return rule.mutedUntilMs == 0; });
    operations::Plan plan;
    plan.title = (unmutes ? Text::tr("Unmute alerts on %1") : Text::tr("Mute alerts on %1")).arg(cluster);
    MuteRules undo;
    QStringList facts;
    for (const Rule& rule : rules) {
        const Rule* found = findRule(stored, rule);
        if (found == nullptr)
            return fail(ErrorCode::NotFound, titleOf(rule), Text::tr("there is no such rule; see samsa alert list"));
        const qint64 beforeMs = muteEndOf(*found);
        if (beforeMs == muteEndOf(rule))
            continue;
        undo.rules.append(rule);
        undo.rules.last().mutedUntilMs = beforeMs;
        facts.append(u"%1 %2"_s.arg(fingerprintNameOf(rule)).arg(beforeMs));
        plan.lines.append({titleOf(rule), muteText(beforeMs), muteText(muteEndOf(rule))});
    }
    if (plan.lines.isEmpty())
        return fail(ErrorCode::NothingToDo, plan.title,
                    unmutes ? Text::tr("no rule is muted") : Text::tr("the rules are already muted like this"));
    describeMuting(plan, unmutes, cluster);
    plan.expectation = operations::fingerprint(facts);
    plan.undo = undo;
    return plan;
}

Result<QString> MuteRules::apply(const client::ApprovedPlan&, operations::Context& context) const {
    TRY(writeAlerts(context, [&](store::Connection& connection, const QString& key) -> Result<void> {
        for (Rule stored : TRY(readAlerts(connection, key)).rulesFor(context.cluster().config)) {
            if (const Rule* wanted = findRule(rules, stored)) {
                stored.mutedUntilMs = wanted->mutedUntilMs;
                TRY(writeRule(connection, key, stored));
            }
        }
        return {};
    }));
    return QString();
}

Result<operations::Verified> MuteRules::verify(const operations::Plan&, operations::Context& context) const {
    const auto stored = TRY(storedRules(context));
    const auto muted = std::ranges::count_if(stored, [](const Rule& rule) { return muteEndOf(rule) > 0; });
    const auto isStored = [&stored](const Rule& rule) {
        const Rule* found = findRule(stored, rule);
        return found != nullptr && muteEndOf(*found) == muteEndOf(rule);
    };
    return operations::Verified{Text::tr("it has %n muted rule(s)", nullptr, static_cast<int>(muted)),
                                std::ranges::all_of(rules, isStored)};
}

namespace {

Result<qint64> typedMuteEnd(const operations::Arguments& arguments) {
    if (arguments.has(u"for"_s) == arguments.has(u"until"_s))
        return fail(ErrorCode::Invalid, {}, Text::tr("give either --for or --until"));
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    if (arguments.has(u"for"_s))
        return nowMs + TRY(parseDuration(arguments.text(u"for"_s)));
    const qint64 untilMs = TRY(parseMoment(arguments.text(u"until"_s)));
    if (untilMs <= nowMs)
        return fail(ErrorCode::Invalid, u"--until"_s, Text::tr("this time has passed; choose a later one"));
    return untilMs;
}

/// Without a group or a topic, the arguments choose all rules of their kind, and without a kind all rules.
Result<operations::Change> mutingOf(const operations::Arguments& arguments, const operations::Context& context,
                                    qint64 untilMs) {
    MuteRules change;
    if (arguments.has(u"group"_s) || arguments.has(u"topic"_s)) {
        change.rules = {TRY(namedRule(arguments))};
    } else {
        const QString kind = arguments.text(u"alert"_s);
        change.rules = TRY(storedRules(context));
        change.rules.removeIf([&kind](const Rule& rule) { return !kind.isEmpty() && nameOf(rule.kind) != kind; });
        if (change.rules.isEmpty())
            return kind.isEmpty()
                       ? fail(ErrorCode::NotFound, context.cluster().name, Text::tr("it has no alert rules"))
                       : fail(ErrorCode::NotFound, kind, Text::tr("there is no such rule; see samsa alert list"));
    }
    for (Rule& rule : change.rules)
        rule.mutedUntilMs = untilMs;
    return operations::Change(change);
}

Result<operations::Change> rulesToMute(const operations::Arguments& arguments, const operations::Context& context) {
    const qint64 untilMs = TRY(typedMuteEnd(arguments));
    return mutingOf(arguments, context, untilMs);
}

Result<operations::Change> rulesToUnmute(const operations::Arguments& arguments, const operations::Context& context) {
    return mutingOf(arguments, context, 0);
}

} // namespace

void declareMuteRules(operations::Registry& registry) {
    registry.addChange<MuteRules>();
    auto parameters = ruleParameters(false);
    parameters.append({.name = u"for"_s, .help = Text::tr("How long the problems stay muted, such as 2h.")});
    parameters.append({.name = u"until"_s, .help = Text::tr("When they are unmuted, such as 2026-11-26T14:00.")});
    registry.add({.id = u"alert mute"_s,
                  .title = Text::tr("Mute the problems of one alert rule, or of all"),
                  .description = Text::tr("This also covers problems that have yet to begin, as in maintenance."),
                  .parameters = parameters,
                  .needs = kAlertNeeds,
                  .examples = {{u"--until"_s, u"2099-01-01T08:00"_s}, {u"disk"_s, u"--for"_s, u"2h"_s}},
                  .change = rulesToMute,
                  .forAssistants = false});
    registry.add({.id = u"alert unmute"_s,
                  .title = Text::tr("Unmute the problems of one alert rule, or of all"),
                  .parameters = ruleParameters(false),
                  .needs = kAlertNeeds,
                  .examples = {{}, {u"disk"_s}},
                  .change = rulesToUnmute,
                  .forAssistants = false});
}

} // namespace models::alerts
