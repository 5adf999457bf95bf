#include "models/changes/cluster_reads.h"
#include "models/connect/connect_changes.h"
#include "models/connect/connect_client.h"
#include "models/connect/secret_masking.h"
#include "models/state/comparison.h"
#include "models/state/text.h"

namespace models::state {
namespace {

using namespace Qt::StringLiterals;

QString classOfConnector(const Connector& connector) {
    return connect::shortClassName(connector.config.value(u"connector.class"_s));
}

void createConnector(Comparison& comparison, const QString& cluster, const QString& name, const Connector& connector) {
    const Difference difference{.action = Difference::Action::Create,
                                .kind = Kind::Connectors,
                                .name = name,
                                .declared = classOfConnector(connector),
                                .line = connector.line};
    QStringList masked;
    for (const auto& [setting, value] : connector.config.asKeyValueRange())
        if (connect::hasMask(value))
            masked.append(setting);
    if (!masked.isEmpty()) {
        comparison.impossible(difference,
                              Text::tr("A new connector needs its secrets, but the file masks %1. Use a reference such "
                                       "as ${file:PATH:KEY}, or create the connector first.")
                                  .arg(changes::someOf(masked)),
                              {}, name);
        return;
    }
    comparison.add(difference);
    comparison.addChange(Stage::Connectors, connect::CreateConnector{cluster, name, connector.config, connector.state});
}

Result<void> updateConnector(Comparison& comparison, const QString& cluster, const QString& name,
                             const Connector& declared, const Connector& actual) {
    connect::EditConnector edit{cluster, name};
    const auto differenceOf = [&](const QString& property, const QString& before, const QString& after) {
        return Difference{
            Difference::Action::Update, Kind::Connectors, name, property, before, after, {}, declared.line};
    };
    if (declared.config != actual.config) {
        auto* client = TRY(connect::clientOf(comparison.context, cluster));
        const connect::Config clear = TRY(client->clearConfig(name));
        QSet<QString> passwords = TRY(client->passwordsOf(clear));
        passwords += TRY(client->passwordsOf(declared.config));
        for (const auto& [setting, value] : actual.config.asKeyValueRange())
            if (value == connect::kMask) // Confluent Cloud does not say which settings are passwords, but masks them.
                passwords.insert(setting);
        for (const auto& [setting, value] : declared.config.asKeyValueRange()) {
            const bool exists = actual.config.contains(setting);
            if (exists && actual.config.value(setting) == value)
                continue;
            Difference difference =
                differenceOf(setting, actual.config.value(setting), connect::maskedValue(setting, value, passwords));
            const auto restored = connect::withSecretsRestored({{setting, value}}, clear, passwords);
            if (!restored) {
                comparison.impossible(difference, restored.error().why, {}, name);
            } else if (!exists || restored->value(setting) != clear.value(setting)) {
                if (difference.actual == difference.declared && exists)
                    difference.note = Text::tr("The secret differs.");
                comparison.add(difference);
                edit.set.insert(setting, value);
            }
        }
    }
    for (const auto& [setting, value] : actual.config.asKeyValueRange())
        if (!declared.config.contains(setting) && comparison.unlisted(differenceOf(setting, value, {})))
            edit.remove.append(setting);
    if (!edit.set.isEmpty() || !edit.remove.isEmpty())
        comparison.addChange(Stage::Connectors, edit);
    if (declared.managesState && declared.state != actual.state) {
        comparison.add(differenceOf(u"state"_s, connect::idOf(actual.state), connect::idOf(declared.state)));
        comparison.addChange(Stage::Connectors, connect::SetConnectorState{cluster, name, declared.state});
    }
    return {};
}

} // namespace

Result<void> compareConnectors(Comparison& comparison) {
    const auto clusters = comparison.actual.state.connectors.value_or(QMap<QString, Connectors>());
    for (const auto& [cluster, declared] : comparison.declared.connectors->asKeyValueRange()) {
        if (comparison.isUnreadable(Kind::Connectors, cluster))
            continue;
        if (!clusters.contains(cluster)) {
            if (std::any_of(declared.keyBegin(), declared.keyEnd(),
                            [&](const QString& name) { return comparison.manages(name); }))
                comparison.impossible(
                    {.kind = Kind::Connectors, .name = cluster, .line = comparison.lineOf(Kind::Connectors, cluster)},
                    Text::tr("The connection has no Connect cluster of this name."), {}, cluster);
            continue;
        }
        const Connectors actual = clusters.value(cluster);
        for (const auto& [name, connector] : declared.asKeyValueRange()) {
            if (!comparison.manages(name))
                continue;
            if (actual.contains(name))
                TRY(updateConnector(comparison, cluster, name, connector, actual.value(name)));
            else
                createConnector(comparison, cluster, name, connector);
        }
        for (const auto& [name, connector] : actual.asKeyValueRange())
            if (!declared.contains(name) && comparison.manages(name) &&
                comparison.unlisted({.kind = Kind::Connectors, .name = name, .actual = classOfConnector(connector)}))
                comparison.addChange(Stage::Connectors, connect::DeleteConnector{cluster, name});
    }
    return {};
}

} // namespace models::state
