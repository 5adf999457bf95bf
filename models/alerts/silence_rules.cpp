// `alert silence`.

#include "models/alerts/alert_changes.h"
#include "models/alerts/alert_operations.h"
#include "models/alerts/text.h"
#include "models/base/moment.h"

#include <QJsonArray>

namespace models::alerts {

using namespace Qt::StringLiterals;

namespace {

/// A silence that has run out is the same as none.
qint64 silenceLeft(qint64 untilMs) {
    return untilMs > QDateTime::currentMSecsSinceEpoch() ? untilMs : 0;
}

QString silenceText(qint64 untilMs) {
    return untilMs == 0 ? Text::tr("not silenced")
                        : Text::tr("silenced until %1").arg(operations::timeCell(untilMs).text);
}

} // namespace

operations::ChangeType SilenceRules::type() {
    return {.kinds = {{u"SilenceAlerts"_s, Text::tr("Silence alerts")}}, .needs = kAlertNeeds};
}

Result<SilenceRules> SilenceRules::fromJson(const QJsonObject& json) {
    SilenceRules read;
    for (const auto& each : json[u"rules"].toArray()) {
        const QJsonObject object = each.toObject();
        const Rule rule = TRY(ruleFromJson(object));
        read.untilMs.append({rule, object[u"untilMs"].toInteger()});
    }
    return read;
}

QJsonObject SilenceRules::toJson() const {
    QJsonArray rules;
    for (const auto& [rule, until] : untilMs) {
        auto object = ruleToJson(rule);
        object.insert(u"untilMs"_s, until);
        rules.append(object);
    }
    return {{u"kind"_s, u"SilenceAlerts"_s}, {u"rules"_s, rules}};
}

QList<QStringList> SilenceRules::commands() const {
    QList<QStringList> all;
    for (const auto& [rule, until] : untilMs)
        all.append(QStringList{u"alert"_s, u"silence"_s} + ruleWords(rule) +
                   (until == 0 ? QStringList{u"--end"_s} : QStringList{u"--until"_s, momentText(until)}));
    return all;
}

Result<operations::Plan> SilenceRules::plan(operations::Context& context) const {
    const auto stored = TRY(storedAlerts(context));
    const QString& cluster = context.cluster().name;
    const bool ends = std::ranges::all_of(untilMs, [](const auto& each) { return each.second == 0; });
    operations::Plan plan;
    plan.title = (ends ? Text::tr("End the silence of alerts on %1") : Text::tr("Silence alerts on %1")).arg(cluster);
    SilenceRules undo;
    QStringList facts;
    for (const auto& [rule, until] : untilMs) {
        const auto* found = findRule(stored, rule);
        if (found == nullptr)
            return fail(ErrorCode::NotFound, titleOf(rule), Text::tr("there is no such rule; see samsa alert list"));
        const qint64 before = silenceLeft(found->silencedUntilMs);
        if (before == silenceLeft(until))
            continue;
        undo.untilMs.append({rule, before});
        facts.append(u"%1 %2"_s.arg(rule.id()).arg(before));
        plan.lines.append({titleOf(rule), silenceText(before), silenceText(silenceLeft(until))});
    }
    if (plan.lines.isEmpty())
        return fail(ErrorCode::NothingToDo, plan.title,
                    ends ? Text::tr("nothing is silenced") : Text::tr("the silence is already set like this"));
    plan.action = ends ? Text::tr("End silence") : Text::tr("Silence");
    plan.doneText =
        (ends ? Text::tr("Ended the silence of alerts on %1") : Text::tr("Silenced alerts on %1")).arg(cluster);
    plan.headline =
        ends ? Text::tr("%n alert rule(s) will notify you again.", nullptr, static_cast<int>(plan.lines.size()))
             : Text::tr("%n alert rule(s) will not notify you until the silence ends.", nullptr,
                        static_cast<int>(plan.lines.size()));
    plan.target = plan.lines.size() == 1 ? plan.lines.first().what
                                         : Text::tr("%n rule(s)", nullptr, static_cast<int>(plan.lines.size()));
    plan.consequences = {Text::tr("During a silence, events are only recorded. When it ends, you are notified of each "
                                  "alert whose status has changed.")};
    plan.expectation = operations::fingerprint(facts);
    plan.undo = undo;
    plan.undoText = Text::tr("Undo restores the previous silences.");
    return plan;
}

Result<QString> SilenceRules::apply(const client::ApprovedPlan&, operations::Context& context) const {
    TRY(writeAlerts(context, [this](store::Connection& connection, const QString& key) -> Result<void> {
        const auto stored = TRY(readAlerts(connection, key));
        for (const auto& [rule, until] : untilMs)
            if (const auto* found = findRule(stored, rule)) {
                auto watched = *found;
                watched.silencedUntilMs = until;
                TRY(writeRule(connection, key, watched));
            }
        return {};
    }));
    return QString();
}

Result<operations::Verified> SilenceRules::verify(const operations::Plan&, operations::Context& context) const {
    const auto stored = TRY(storedAlerts(context));
    const auto silenced =
        std::ranges::count_if(stored.rules, [](const auto& each) { return silenceLeft(each.silencedUntilMs) > 0; });
    return operations::Verified{Text::tr("it has %n silenced rule(s)", nullptr, static_cast<int>(silenced)),
                                std::ranges::all_of(untilMs, [&stored](const auto& each) {
                                    const auto* found = findRule(stored, each.first);
                                    return found && silenceLeft(found->silencedUntilMs) == silenceLeft(each.second);
                                })};
}

namespace {

Result<qint64> endOfSilence(const operations::Arguments& arguments) {
    const bool ends = arguments.flag(u"end"_s);
    if (int(ends) + int(arguments.has(u"for"_s)) + int(arguments.has(u"until"_s)) != 1)
        return fail(ErrorCode::Invalid, {}, Text::tr("give one of --for, --until and --end"));
    if (ends)
        return 0;
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    if (arguments.has(u"for"_s))
        return nowMs + TRY(parseDuration(arguments.text(u"for"_s)));
    const qint64 untilMs = TRY(parseMoment(arguments.text(u"until"_s)));
    if (untilMs <= nowMs)
        return fail(ErrorCode::Invalid, u"--until"_s, Text::tr("this time has passed; choose a later one"));
    return untilMs;
}

Result<operations::Change> rulesToSilence(const operations::Arguments& arguments, const operations::Context& context) {
    const qint64 untilMs = TRY(endOfSilence(arguments));
    SilenceRules change;
    if (arguments.has(u"alert"_s) || arguments.has(u"group"_s) || arguments.has(u"topic"_s)) {
        const Rule rule = TRY(namedRule(arguments));
        change.untilMs.append({rule, untilMs});
        return operations::Change(change);
    }
    const auto stored = TRY(storedAlerts(context));
    if (stored.rules.isEmpty())
        return fail(ErrorCode::NotFound, context.cluster().name, Text::tr("it has no alert rules"));
    for (const auto& watched : stored.rules)
        change.untilMs.append({watched.alert.rule(), untilMs});
    return operations::Change(change);
}

} // namespace

void declareSilenceRules(operations::Registry& registry) {
    registry.addChange<SilenceRules>();
    auto parameters = ruleParameters(false);
    parameters.append({.name = u"for"_s, .help = Text::tr("How long the silence lasts, such as 2h.")});
    parameters.append({.name = u"until"_s, .help = Text::tr("When the silence ends, such as 2026-11-26T14:00.")});
    parameters.append(
        {.name = u"end"_s, .type = operations::Parameter::Type::Flag, .help = Text::tr("End the silence now.")});
    registry.add({.id = u"alert silence"_s,
                  .title = Text::tr("Pause the notifications of one alert rule, or of all"),
                  .parameters = parameters,
                  .needs = kAlertNeeds,
                  .examples = {{u"--until"_s, u"2099-01-01T08:00"_s}, {u"disk"_s, u"--for"_s, u"2h"_s}, {u"--end"_s}},
                  .change = rulesToSilence,
                  .forAssistants = false});
}

} // namespace models::alerts
