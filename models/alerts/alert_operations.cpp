#include "models/alerts/alert_operations.h"

#include "models/alerts/text.h"

namespace models::alerts {

using namespace Qt::StringLiterals;

Result<StoredAlerts> storedAlerts(const operations::Context& context) {
    const auto& cluster = context.cluster();
    if (!cluster.local && cluster.key == cluster.config.bootstrapServers)
        return fail(ErrorCode::Invalid, cluster.name,
                    Text::tr("alerts are kept for saved connections and local clusters; save this one with samsa "
                             "connection add, or use samsa watch"));
    const auto read = [key = cluster.key](store::Connection& connection) { return readAlerts(connection, key); };
    return TRY(context.backend<store::Database>())->run<StoredAlerts>(read).result();
}

Result<void> writeAlerts(const operations::Context& context, const AlertWrite& write) {
    const auto work = [&](store::Connection& connection) { return write(connection, context.cluster().key); };
    return TRY(context.backend<store::Database>())
        ->run<void>([&](store::Connection& connection) { return connection.transaction(work); })
        .result();
}

const WatchedRule* findRule(const StoredAlerts& stored, const Rule& rule) {
    for (const auto& watched : stored.rules)
        if (watched.alert.rule().id() == rule.id())
            return &watched;
    return nullptr;
}

QList<operations::Parameter> ruleParameters(bool required) {
    QStringList kinds;
    for (const auto kind : kKinds)
        kinds.append(nameOf(kind));
    return {
        {.name = u"alert"_s,
         .help = Text::tr("The kind of alert."),
         .positional = true,
         .required = required,
         .choices = kinds},
        {.name = u"group"_s,
         .help = Text::tr("The group of a lag, stalled, stopped or expired alert. In its name, * matches any text."),
         .completion = operations::Parameter::Names::Groups},
        {.name = u"topic"_s,
         .help = Text::tr("The topic of a silent alert. In its name, * matches any text."),
         .completion = operations::Parameter::Names::Topics}};
}

Result<Rule> namedRule(const operations::Arguments& arguments) {
    const auto kind = kindNamed(arguments.text(u"alert"_s));
    if (!kind)
        return fail(ErrorCode::Invalid, u"ALERT"_s, Text::tr("name an alert, such as brokers-down or lag"));
    const QString group = arguments.text(u"group"_s);
    if (watchesGroups(*kind) == group.isEmpty())
        return fail(ErrorCode::Invalid, u"--group"_s,
                    group.isEmpty() ? Text::tr("this alert needs a group, or '*' for all groups")
                                    : Text::tr("only lag, stalled, stopped and expired alerts watch a group"));
    const QString topic = arguments.text(u"topic"_s);
    if (watchesTopics(*kind) == topic.isEmpty())
        return fail(ErrorCode::Invalid, u"--topic"_s,
                    topic.isEmpty() ? Text::tr("this alert needs a topic, or '*' for all topics")
                                    : Text::tr("only the silent alert watches a topic"));
    return defaultRule(*kind).withTypedSubject(watchesTopics(*kind) ? topic : group);
}

QStringList ruleWords(const Rule& rule) {
    if (!hasSubject(rule.kind))
        return {nameOf(rule.kind)};
    const QString option = watchesTopics(rule.kind) ? u"--topic="_s : u"--group="_s;
    return {nameOf(rule.kind), option + (rule.isPattern() ? rule.pattern : rule.subject())};
}

QJsonObject ruleToJson(const Rule& rule) {
    QJsonObject json{{u"alert"_s, nameOf(rule.kind)}, {u"group"_s, rule.group},         {u"pattern"_s, rule.pattern},
                     {u"unit"_s, unitOf(rule)},       {u"threshold"_s, rule.threshold}, {u"forMs"_s, rule.forMs}};
    if (watchesTopics(rule.kind))
        json.insert(u"topic"_s, rule.topic);
    return json;
}

Result<Rule> ruleFromJson(const QJsonObject& json) {
    const auto kind = kindNamed(json[u"alert"].toString());
    if (!kind)
        return fail(ErrorCode::Corrupt, {}, Text::tr("the stored change names an unknown alert"));
    return Rule{json[u"group"].toString(),
                json[u"unit"].toString() == u"seconds" ? Rule::Measure::Seconds : Rule::Measure::Messages,
                json[u"threshold"].toInteger(),
                json[u"forMs"].toInteger(),
                *kind,
                json[u"pattern"].toString(),
                json[u"topic"].toString()};
}

} // namespace models::alerts
