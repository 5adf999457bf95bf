#include "models/changes/state_check.h"

#include "models/changes/text.h"
#include "models/client/service_settings.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace models::changes {
namespace {

using namespace Qt::StringLiterals;
using operations::Assumption;
using operations::Plan;

constexpr int kDifferencesShown = 3;

QString joinedDifferences(QStringList differences) {
    differences.removeDuplicates();
    const auto more = static_cast<int>(differences.size()) - kDifferencesShown;
    return differences.mid(0, kDifferencesShown).join(u"; ") +
           (more > 0 ? Text::tr(" and %n more", nullptr, more) : QString());
}

bool stillHolds(const Assumption& assumed, const QString& value) {
    if (!assumed.atMost)
        return value == assumed.value;
    bool isNumber = false;
    const qint64 count = value.toLongLong(&isNumber);
    return isNumber && count <= *assumed.atMost;
}

QString brokenAssumptions(const QList<Assumption>& assumed, const Plan& now) {
    QHash<QString, QString> values;
    for (const auto& assumption : now.assumptions)
        values.insert(assumption.key, assumption.value);
    QStringList broken;
    for (const auto& assumption : assumed)
        if (const auto value = values.constFind(assumption.key);
            value != values.cend() && !stillHolds(assumption, *value))
            broken.append(assumption.ifBroken.isEmpty() ? Text::tr("%1 has changed").arg(assumption.key)
                                                        : assumption.ifBroken);
    return joinedDifferences(broken);
}

QJsonObject valuesBefore(const Plan& plan) {
    QVariantMap values;
    for (const auto& line : plan.lines)
        if (!line.isContent)
            values.insert(line.what, line.before);
    return QJsonObject::fromVariantMap(values);
}

/// `clause` gets the name, the value now and the expected value. A line that was not recorded says nothing.
QString differingValues(const QJsonObject& expected, const Plan& now, const QString& clause) {
    const auto shown = [](const QString& value) { return value.isEmpty() ? Text::tr("nothing") : value; };
    const QJsonObject found = valuesBefore(now);
    QStringList differences;
    for (const auto& line : now.lines)
        if (expected.contains(line.what) && expected[line.what] != found[line.what])
            differences.append(
                clause.arg(line.what, shown(found[line.what].toString()), shown(expected[line.what].toString())));
    return joinedDifferences(differences);
}

} // namespace

QString changedSincePlan(const Plan& shown, const Plan& now) {
    if (const QString broken = brokenAssumptions(shown.assumptions, now); !broken.isEmpty())
        return broken;
    if (now.expectation != shown.expectation) {
        const QString values =
            differingValues(valuesBefore(shown), now, Text::tr("%1 is now %2, but was %3 when the plan was made"));
        return values.isEmpty() ? Text::tr("%1 has changed since the plan was made").arg(shown.target) : values;
    }
    if (now.safety > shown.safety)
        return now.safety == operations::Safety::Destructive ? Text::tr("it would now delete data")
                                                             : Text::tr("it would now affect clients");
    return {};
}

void assumeServers(Plan& plan, const client::ClientConfig& config) {
    if (const auto registry = client::Server::named(config, client::kSchemaRegistry.prefix);
        plan.change->type().needs.registry &&
        std::ranges::count(plan.servers, registry.urls, &client::Server::urls) == 0)
        plan.servers.append(registry);
    const QString key = u"servers"_s;
    QStringList urls;
    for (const auto& server : std::as_const(plan.servers))
        urls += server.urls;
    urls.sort();
    urls.removeDuplicates();
    plan.assumptions.removeIf([&key](const Assumption& each) { return each.key == key; });
    if (!urls.isEmpty())
        plan.assumptions.append(
            {key, urls.join(u' '), {}, Text::tr("the connection no longer leads to %1").arg(urls.join(u", "))});
}

QString foundBy(const Plan& undo) {
    QJsonObject json{{u"expectation"_s, undo.expectation}, {u"values"_s, valuesBefore(undo)}};
    QJsonArray assumptions;
    for (const auto& assumption : undo.assumptions) {
        QJsonObject one{
            {u"key"_s, assumption.key}, {u"value"_s, assumption.value}, {u"ifBroken"_s, assumption.ifBroken}};
        if (assumption.atMost) // JSON numbers are exact only up to 2^53.
            one.insert(u"atMost"_s, QString::number(*assumption.atMost));
        assumptions.append(one);
    }
    if (!assumptions.isEmpty())
        json.insert(u"assumptions"_s, assumptions);
    return QString::fromUtf8(QJsonDocument(json).toJson(QJsonDocument::Compact));
}

Plan stateIn(const QJsonObject& found) {
    Plan plan;
    plan.expectation = found[u"expectation"].toString();
    for (const QJsonValue one : found[u"assumptions"].toArray()) {
        plan.assumptions.append({one[u"key"].toString(), one[u"value"].toString(), {}, one[u"ifBroken"].toString()});
        if (one[u"atMost"].isString())
            plan.assumptions.last().atMost = one[u"atMost"].toString().toLongLong();
    }
    return plan;
}

QString changedSince(const QString& found, const Plan& undo) {
    const QJsonObject json = QJsonDocument::fromJson(found.toUtf8()).object();
    if (const QString broken = brokenAssumptions(stateIn(json).assumptions, undo); !broken.isEmpty())
        return broken;
    if (json[u"expectation"] == QJsonValue(undo.expectation) || undo.expectation == kOverwritesNothing)
        return {};
    const QString values =
        differingValues(json[u"values"].toObject(), undo, Text::tr("%1 is now %2, but the change set it to %3"));
    return values.isEmpty() ? Text::tr("%1 has since been changed, or deleted and created again").arg(undo.target)
                            : values;
}

} // namespace models::changes
