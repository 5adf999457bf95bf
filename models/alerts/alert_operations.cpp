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

Result<QList<Rule>> storedRules(const operations::Context& context) {
    return TRY(storedAlerts(context)).rulesFor(context.cluster().config);
}

const Rule* findRule(const QList<Rule>& rules, const Rule& rule) {
    const auto found = std::ranges::find(rules, rule.id(), &Rule::id);
    return found == rules.end() ? nullptr : &*found;
}

QString fingerprintNameOf(const Rule& rule) {
    return rule.hasWildcard() ? u"%1*:%2"_s.arg(nameOf(rule.kind), rule.pattern) : rule.id();
}

QList<operations::Parameter> ruleParameters(bool required) {
    QStringList kinds;
    QMap<QString, QStringList> kindsOfOption;
    for (const problems::KindSpec& spec : problems::allKinds()) {
        kinds.append(nameOf(spec.kind));
        kindsOfOption[subjectWordOf(spec.kind)].append(kinds.last());
    }
    return {{.name = u"alert"_s,
             .help = Text::tr("The kind of problem."),
             .positional = true,
             .required = required,
             .choices = kinds},
            {.name = u"group"_s,
             .help = Text::tr("The group, for %1. In its name, * matches any text.")
                         .arg(kindsOfOption.value(u"group"_s).join(u", "_s)),
             .completion = operations::Parameter::Names::Groups},
            {.name = u"topic"_s,
             .help = Text::tr("The topic, for %1. In its name, * matches any text.")
                         .arg(kindsOfOption.value(u"topic"_s).join(u", "_s)),
             .completion = operations::Parameter::Names::Topics}};
}

Result<Rule> namedRule(const operations::Arguments& arguments) {
    const auto kind = problems::problemKindOf(arguments.text(u"alert"_s));
    if (!kind)
        return fail(ErrorCode::Invalid, u"ALERT"_s, Text::tr("name the kind of problem; --help lists them"));
    const QString option = subjectWordOf(*kind);
    const QString group = arguments.text(u"group"_s);
    if ((option == u"group") == group.isEmpty())
        return fail(ErrorCode::Invalid, u"--group"_s,
                    group.isEmpty() ? Text::tr("this alert needs a group, or '*' for all groups")
                                    : Text::tr("this alert does not watch a group"));
    const QString topic = arguments.text(u"topic"_s);
    if ((option == u"topic") == topic.isEmpty())
        return fail(ErrorCode::Invalid, u"--topic"_s,
                    topic.isEmpty() ? Text::tr("this alert needs a topic, or '*' for all topics")
                                    : Text::tr("this alert does not watch a topic"));
    return defaultRule(*kind, group.isEmpty() ? topic : group);
}

QStringList ruleWords(const Rule& rule) {
    if (rule.pattern.isEmpty())
        return {nameOf(rule.kind)};
    return {nameOf(rule.kind), u"--%1=%2"_s.arg(subjectWordOf(rule.kind), rule.pattern)};
}

} // namespace models::alerts
