// The settings of brokers, and what they have in common with those of topics.
#include "embedded-broker/settings/values.h"
#include "models/client/config_scope.h"
#include "models/compose/placeholder.h"
#include "models/state/comparison.h"
#include "models/state/text.h"
#include "models/topics/alter_config.h"
#include "models/topics/setting_arguments.h"

namespace models::state {
namespace {

using namespace Qt::StringLiterals;
namespace table = broker::settings;

constexpr QStringView kMinInSync = u"min.insync.replicas";

/// Returns a sentence if the cluster cannot have a setting of this name. `known` is empty if it has not said.
QString problemOfSettingName(const QString& name, table::Scope scope, const QSet<QString>& known, bool fit) {
    const auto* setting = table::find(scope, name.toStdString());
    if (known.contains(name) || (known.isEmpty() && setting != nullptr))
        return {};
    if (setting != nullptr && scope == table::Scope::Broker && setting->update == table::Update::ReadOnly)
        return Text::tr("This setting cannot be changed while brokers run.");
    const QString closest = known.isEmpty()
                                ? QString::fromStdString(std::string(table::nearest(scope, name.toStdString())))
                                : compose::closestName(name, known.values());
    if (!closest.isEmpty() && setting == nullptr)
        return Text::tr("The cluster does not know this setting. Did you mean %1?").arg(closest);
    // A cluster without topics may still know the settings of its vendor.
    return known.isEmpty() && !fit ? QString() : Text::tr("The cluster does not know this setting.");
}

/// The value as Kafka reports it: "0.50" becomes "0.5". The error is a sentence.
std::expected<QString, QString> canonicalValue(const QString& name, table::Scope scope, const QString& value) {
    const auto* setting = table::find(scope, name.toStdString());
    if (setting == nullptr)
        return value;
    if (const auto read = table::readValue(*setting, value.toStdString()))
        return QString::fromStdString(*read);
    return std::unexpected(Text::tr("The value must be %1.").arg(QString::fromStdString(table::expected(*setting))));
}

} // namespace

QList<client::ConfigChange> compareOverrides(Comparison& comparison, const client::ConfigResource& resource,
                                             const Settings& declared, const Settings* actual, int replicas) {
    const bool isTopic = resource.kind == client::ResourceKind::Topic;
    const Kind kind = isTopic ? Kind::Topics : Kind::Settings;
    const auto scope = isTopic ? table::Scope::Topic : table::Scope::Broker;
    const auto& known = isTopic ? comparison.actual.topicSettings : comparison.actual.brokerSettings;
    const bool fit = comparison.options.fit;
    const QString owner = isTopic ? resource.name : topics::resourceText(resource);
    const Settings present = actual != nullptr ? *actual : Settings();
    QList<client::ConfigChange> changes;
    for (const auto& [name, given] : declared.asKeyValueRange()) {
        const auto before = present.constFind(name);
        if (before != present.cend() && *before == given)
            continue;
        Difference difference{Difference::Action::Update, kind, owner, name, present.value(name), given};
        difference.line = comparison.lineOf(kind, resource.name, name);
        if (const QString problem = problemOfSettingName(name, scope, known, fit); !problem.isEmpty()) {
            comparison.impossible(difference, problem,
                                  Text::tr("This cluster does not have these settings, so they are skipped: %1."),
                                  name);
            continue;
        }
        auto value = canonicalValue(name, scope, given);
        if (!value) {
            comparison.impossible(
                difference, value.error(),
                Text::tr("This cluster does not take the values of these settings, so they are skipped: %1."), name);
            continue;
        }
        if (fit && !comparison.options.hasPlugins &&
            (name.startsWith(u"remote.") || name.startsWith(u"local.retention.") || name == u"metric.reporters")) {
            comparison
                .adaptations[Text::tr("These settings need plugins, such as tiered storage, so they are skipped: %1.")]
                .append(name);
            continue;
        }
        if (fit && name == kMinInSync && value->toInt() > replicas) {
            value = QString::number(replicas);
            comparison.adaptations[Text::tr("min.insync.replicas is lowered to the number of replicas for %1.")].append(
                owner);
        }
        if (before != present.cend() && canonicalValue(name, scope, *before) == value)
            continue;
        difference.declared = *value;
        if (actual != nullptr)
            comparison.add(difference);
        changes.append({client::ConfigChange::Op::Set, name, *value});
    }
    for (const auto& [name, value] : present.asKeyValueRange()) {
        // Kafka 4 sets this for all brokers by itself, and refuses to remove it.
        if (declared.contains(name) || (client::isAllBrokers(resource) && name == kMinInSync))
            continue;
        if (comparison.unlisted({.kind = kind, .name = owner, .property = name, .actual = value}))
            changes.append({client::ConfigChange::Op::Reset, name, {}});
    }
    return changes;
}

void compareBrokers(Comparison& comparison) {
    const BrokerSettings& declared = *comparison.declared.settings;
    const BrokerSettings& actual = *comparison.actual.state.settings;
    const auto& brokers = comparison.actual.metadata.brokers;
    const auto compare = [&](const client::ConfigResource& resource, const Settings& wanted, const Settings& present) {
        const auto changes = compareOverrides(comparison, resource, wanted, &present, static_cast<int>(brokers.size()));
        if (!changes.isEmpty())
            comparison.addChange(Stage::BrokerSettings, topics::AlterConfig{resource, changes});
    };
    if (declared.cluster)
        compare(client::allBrokers(), *declared.cluster, actual.cluster.value_or(Settings()));
    if (!declared.listsBrokers)
        return;
    QMap<int, Settings> all = actual.brokers;
    all.insert(declared.brokers);
    for (const int id : all.keys()) {
        const client::ConfigResource resource{client::ResourceKind::Broker, QString::number(id)};
        if (comparison.isUnreadable(Kind::Settings, resource.name))
            continue;
        if (std::ranges::count(brokers, id, &client::Node::id) > 0)
            compare(resource, declared.brokers.value(id), actual.brokers.value(id));
        else
            comparison.impossible(
                {.kind = Kind::Settings,
                 .name = topics::resourceText(resource),
                 .line = comparison.lineOf(Kind::Settings, resource.name)},
                Text::tr("The cluster has no running broker with this ID."),
                Text::tr("This cluster does not have these brokers, so their settings are skipped: %1."),
                resource.name);
    }
}

} // namespace models::state
