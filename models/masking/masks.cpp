#include "models/masking/masks.h"

#include "models/base/failure_names.h"
#include "models/base/names.h"
#include "models/masking/connect_secrets.h"
#include "models/masking/rule_path.h"
#include "models/masking/text.h"

#include <QJsonObject>

namespace models::masking {

using namespace Qt::StringLiterals;

namespace {

/// Rules are stored with [2] for a member named "2", too.
QString ruleFieldText(FieldName name) {
    for (auto& step : name.steps)
        if (isIndex(step) && !isAny(step))
            step.kind = PathStep::Kind::Index;
    return serdes::toText(name);
}

} // namespace

QString toId(Method method) {
    switch (method) {
    case Method::Remove:
        return u"remove"_s;
    case Method::Hide:
        return u"hide"_s;
    case Method::LastFour:
        return u"last4"_s;
    case Method::Show:
        return u"show"_s;
    case Method::Pseudonym:
        break;
    }
    return u"pseudonym"_s;
}

QString toTitle(Method method) {
    switch (method) {
    case Method::Remove:
        return Text::tr("Remove");
    case Method::Hide:
        return Text::tr("Hide");
    case Method::LastFour:
        return Text::tr("Keep last 4");
    case Method::Show:
        return Text::tr("Leave visible");
    case Method::Pseudonym:
        break;
    }
    return Text::tr("Pseudonym");
}

Result<Rule> parseRule(const QString& topic, const QString& text) {
    const auto isTopicCharacter = [](QChar c) {
        return (c.unicode() < 128 && c.isLetterOrNumber()) || QStringView(u"._-*").contains(c);
    };
    if (topic.isEmpty() || !std::ranges::all_of(topic, isTopicCharacter))
        return fail(ErrorCode::Invalid, topic, Text::tr("give the name of a topic, in which * matches any text"));
    Rule rule{topic, text.trimmed()};
    // A quoted name may contain an equals sign.
    if (const auto equals = rule.field.lastIndexOf(u'='); equals > rule.field.lastIndexOf(u']')) {
        const QString id = rule.field.sliced(equals + 1).trimmed();
        const auto* method = std::ranges::find(kMethods, id, toId);
        if (method == std::end(kMethods))
            return fail(ErrorCode::Invalid, text,
                        Text::tr("the method must be pseudonym, last4, hide, remove or show"));
        rule.method = *method;
        rule.field = rule.field.first(equals).trimmed();
    }
    rule.field = ruleFieldText(TRY(serdes::parseFieldName(rule.field)));
    return rule;
}

QString toText(const Rule& rule) {
    return rule.method == Method::Pseudonym ? rule.field : rule.field + u'=' + toId(rule.method);
}

QJsonArray toJson(const QList<Rule>& rules) {
    QJsonArray json;
    for (const auto& rule : rules)
        json.append(QJsonObject{{u"topic"_s, rule.topic}, {u"field"_s, rule.field}, {u"method"_s, toId(rule.method)}});
    return json;
}

Result<QList<Rule>> rulesFromJson(const QJsonArray& json) {
    QList<Rule> rules;
    for (const QJsonValue each : json)
        rules.append(
            TRY(parseRule(each[u"topic"].toString(), each[u"field"].toString() + u'=' + each[u"method"].toString())));
    return rules;
}

QString fieldOf(const QStringList& path) {
    using Part = FieldName::Part;
    const QString part = path.value(0);
    FieldName made{part == u"key" ? Part::Key : part == u"headers" ? Part::Headers : Part::Value};
    for (const auto& name : path.mid(1)) {
        const PathStep step{.name = name.toStdString()};
        made.steps.push_back(isIndex(step) && made.part != Part::Headers ? PathStep{PathStep::Kind::Any} : step);
    }
    return ruleFieldText(made);
}

bool covers(const QString& field, const QStringList& path) {
    const auto rule = serdes::parseFieldName(field);
    if (!rule || serdes::toText(FieldName{rule->part}) != path.value(0))
        return false;
    auto step = rule->steps.begin();
    for (qsizetype i = 1; i < path.size() && step != rule->steps.end(); ++i) {
        const PathStep place{.name = path[i].toStdString()};
        if (isAny(*step) || step->name == place.name)
            ++step;
        else if (!isIndex(place) || isIndex(*step)) // A name is also looked for in each element of an array.
            return false;
    }
    return step == rule->steps.end();
}

QList<Rule> Masks::rulesFor(const QString& topic) const {
    QList<Rule> found;
    if (rules.isEmpty())
        return found;
    QStringList names = topicsFailingInto(topic);
    names.prepend(topic);
    while (!names.isEmpty()) { // The topic's own rules come last, so they count.
        const QString name = names.takeLast();
        for (const auto& rule : rules) {
            if (!matchesGlob(rule.topic, name, true))
                continue;
            found.removeIf([&rule](const Rule& earlier) { return earlier.field == rule.field; });
            found.append(rule);
        }
    }
    return found;
}

bool Masks::operator==(const Masks& other) const {
    return rules == other.rules && key == other.key && problem == other.problem &&
           hidesConnectSecrets == other.hidesConnectSecrets && substitutesFile == other.substitutesFile;
}

bool Masks::hidesConnectSecretsIn(const QString& topic) const {
    return hidesConnectSecrets && mayHoldConnectSecrets(topic);
}

bool Masks::appliesTo(const QString& topic) const {
    return !problem.isEmpty() || hidesConnectSecretsIn(topic) ||
           std::ranges::any_of(rules, [&topic](const Rule& rule) { return matchesGlob(rule.topic, topic, true); }) ||
           !rulesFor(topic).isEmpty();
}

} // namespace models::masking
