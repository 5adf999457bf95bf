#include "models/localcluster/configure_cluster.h"

#include "models/base/names.h"
#include "models/localcluster/local_control.h"
#include "models/localcluster/text.h"
#include "models/operations/operation.h"

#include <QJsonArray>

namespace models::localcluster {

using namespace Qt::StringLiterals;

namespace {

using SettingList = QList<std::pair<QString, QString>>;

/// The values that may be shown and stored.
QMap<QString, QString> shownSettings(const SettingList& settings) {
    QMap<QString, QString> shown;
    for (const auto& [name, value] : settings)
        shown.insert(name, namesSecret(name) ? u"..."_s : value);
    return shown;
}

QString listenersText(const QList<Listener>& listeners) {
    QStringList texts;
    for (const auto& listener : listeners)
        texts.append(u"%1 %2"_s.arg(listener.address, listener.advertise).trimmed());
    return texts.join(u", "_s);
}

} // namespace

operations::ChangeType ConfigureCluster::type() {
    return {.kinds = {{u"ConfigureCluster"_s, Text::tr("Change cluster settings")}}, .needs = {.localCluster = true}};
}

Result<ConfigureCluster> ConfigureCluster::fromJson(const QJsonObject& json) {
    ConfigureCluster read{.cluster = json[u"cluster"].toString(), .withoutPassword = json[u"withoutPassword"].toBool()};
    const auto settings = json[u"settings"].toObject();
    if (read.cluster.isEmpty() || std::ranges::any_of(settings.keys(), namesSecret))
        return fail(ErrorCode::Corrupt, u"ConfigureCluster"_s, Text::tr("the stored change is incomplete"));
    for (auto it = settings.begin(); it != settings.end(); ++it)
        read.settings.append({it.key(), it.value().toString()});
    for (const auto& listener : json[u"listeners"].toArray())
        read.listeners.append(
            {listener.toObject().value(u"address").toString(), listener.toObject().value(u"advertise").toString()});
    return read;
}

QJsonObject ConfigureCluster::toJson() const {
    QJsonObject values;
    const auto shown = shownSettings(settings);
    for (auto it = shown.begin(); it != shown.end(); ++it)
        values.insert(it.key(), it.value());
    QJsonArray addresses;
    for (const auto& listener : listeners)
        addresses.append(QJsonObject{{u"address"_s, listener.address}, {u"advertise"_s, listener.advertise}});
    return {{u"kind"_s, u"ConfigureCluster"_s},
            {u"cluster"_s, cluster},
            {u"settings"_s, values},
            {u"listeners"_s, addresses},
            {u"withoutPassword"_s, withoutPassword}};
}

QList<QStringList> ConfigureCluster::commands() const {
    if (removesSettings)
        return {};
    QStringList up{u"cluster"_s, u"up"_s, cluster};
    const auto shown = shownSettings(settings);
    for (auto it = shown.begin(); it != shown.end(); ++it)
        up << u"--set"_s << it.key() + u'=' + it.value();
    // The command pairs --listen and --advertise by position, so listeners with both come first.
    auto ordered = listeners;
    std::ranges::stable_partition(ordered, [](const Listener& listener) { return !listener.advertise.isEmpty(); });
    for (const auto& listener : ordered) {
        up << u"--listen"_s << listener.address;
        if (!listener.advertise.isEmpty())
            up << u"--advertise"_s << listener.advertise;
    }
    if (listeners.isEmpty())
        up << u"--listen"_s << u"localhost"_s;
    if (withoutPassword)
        up << u"--listen-without-password"_s;
    return {{u"cluster"_s, u"down"_s, cluster}, up};
}

Result<operations::Plan> ConfigureCluster::plan(operations::Context& context) const {
    auto* control = TRY(context.backend<LocalControl>());
    const auto status = TRY(control->status(cluster));
    const auto now = TRY(startOptionsOf(cluster));
    const auto before = shownSettings(now.settings);
    const auto after = shownSettings(settings);

    operations::Plan plan;
    auto decided = *this;
    QStringList facts{u"cluster settings"_s, cluster};
    for (const auto& setting : now.settings) {
        const QString& name = setting.first;
        facts << name << before[name];
        decided.removesSettings |= !after.contains(name);
        if (!settings.contains(setting))
            plan.lines.append({name, before[name], after.value(name)});
    }
    for (auto it = after.begin(); it != after.end(); ++it)
        if (!before.contains(it.key()))
            plan.lines.append({it.key(), {}, it.value()});
    const QString listening = listenersText(now.listen.value_or(QList<Listener>()));
    if (listening != listenersText(listeners))
        plan.lines.append({Text::tr("listeners"), listening, listenersText(listeners)});

    plan.change = decided;
    plan.title = Text::tr("Change the settings of %1").arg(cluster);
    plan.action = Text::tr("Change settings");
    plan.doneText = Text::tr("Updated the settings of %1").arg(cluster);
    plan.headline = (status.up ? Text::tr("%1 will restart with the new settings.")
                               : Text::tr("%1 will use the new settings when it starts."))
                        .arg(cluster);
    plan.target = plan.subject = cluster;
    plan.expectation = operations::fingerprint(facts << listening);
    plan.undoText = Text::tr("Change it back in the cluster's settings.");
    if (status.up) {
        plan.safety = operations::Safety::Disruptive;
        plan.hasSteps = true;
        plan.consequences.append(Text::tr("The cluster is stopped and started again."));
        plan.affected.append({operations::Affected::Kind::Clients, Text::tr("Clients"),
                              Text::tr("They are disconnected until the cluster is back."), true});
    }
    return plan;
}

Result<QString> ConfigureCluster::apply(const client::ApprovedPlan& approved, operations::Context& context) const {
    StartOptions options;
    options.name = cluster;
    options.settings = settings;
    options.onlySettings = true;
    options.listen = listeners;
    options.withoutPassword = withoutPassword;
    auto* control = TRY(context.backend<LocalControl>());
    TRY(control->configure(approved, options));
    return QString();
}

Result<operations::Verified> ConfigureCluster::verify(const operations::Plan&, operations::Context&) const {
    const auto now = TRY(startOptionsOf(cluster));
    return operations::Verified{Text::tr("%n setting(s)", nullptr, static_cast<int>(now.settings.size())),
                                shownSettings(now.settings) == shownSettings(settings)};
}

void declareConfigureCluster(operations::Registry& registry) {
    registry.addChange<ConfigureCluster>();
}

} // namespace models::localcluster
