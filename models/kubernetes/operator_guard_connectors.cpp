// What the Cluster Operator does to the connectors of a Connect cluster that uses KafkaConnector resources.
#include "models/connect/connect_changes.h"
#include "models/connect/connect_client.h"
#include "models/connect/secret_masking.h"
#include "models/kubernetes/operator_guard_review.h"

namespace models::kubernetes::guard {
namespace {

using namespace Qt::StringLiterals;
using strimzi::valueAt;

bool usesConnectorResources(const QJsonObject& kafkaConnect) {
    return strimzi::annotationOf(kafkaConnect, u"strimzi.io/use-connector-resources"_s).toLower() == u"true";
}

/// The KafkaConnector resources of a Connect cluster. Null if it uses none, or if that is unknown.
Declared* connectorsOf(const QString& connectCluster, Review& review) {
    QStringList urls;
    for (const auto& each : connect::connectClustersOf(review.context().cluster().config))
        if (each.name == connectCluster)
            urls = each.urls;
    const auto service = strimzi::connectNameOf(urls);
    if (service && service->isMirrorMaker) {
        review.warn(Review::tr("Strimzi's Cluster Operator will revert the connectors to what the KafkaMirrorMaker2 "
                               "resource %1 says. Change that resource instead."),
                    service->name);
        return nullptr;
    }
    const QString nameSpace =
        service && !service->nameSpace.isEmpty() ? service->nameSpace : review.cluster().nameSpace;
    const auto* clusters = review.connectClusters(nameSpace);
    if (clusters == nullptr)
        return nullptr;
    const auto found = std::ranges::find(*clusters, service ? service->name : connectCluster, strimzi::nameOf);
    if (found == clusters->end()) {
        if (std::ranges::any_of(*clusters, usesConnectorResources))
            review.warn(Review::tr("Samsa could not check whether Strimzi will revert this change, because it cannot "
                                   "tell which KafkaConnect resource %1 is. Give the Connect cluster that resource's "
                                   "name in the connection's settings."),
                        connectCluster);
        return nullptr;
    }
    if (!usesConnectorResources(*found))
        return nullptr;
    if (isPaused(*found))
        review.note(Review::tr("Reconciliation of the KafkaConnect %1 is paused, so Strimzi may act only when it is "
                               "resumed."),
                    strimzi::nameOf(*found));
    return review.connectors({(*found)[u"apiVersion"].toString(), nameSpace, strimzi::nameOf(*found)});
}

/// Plans are shown and recorded, so a resource is offered as a whole only if it is known to hold no secret.
bool mayHoldSecrets(const QJsonObject& kafkaConnector, const QString& connectCluster, Review& review) {
    connect::Config config{{u"connector.class"_s, valueAt(kafkaConnector, u"spec/class"_s).toString()}};
    const QJsonObject declared = valueAt(kafkaConnector, u"spec/config"_s).toObject();
    for (const auto& name : declared.keys())
        config.insert(name, strimzi::settingText(declared[name]));
    if (connect::maskedConfig(config) != config)
        return true;
    const auto client = connect::clientOf(review.context(), connectCluster);
    if (!client)
        return true;
    const auto passwords = (*client)->passwordsOf(config);
    return !passwords || connect::maskedConfig(config, *passwords) != config;
}

void warnOfConnectorSecrets(const QString& name, const connect::Config& masked, Review& review) {
    if (std::ranges::any_of(masked, connect::hasMask))
        review.warn(Review::tr("The resource reads its secrets from the Secret %1, which you have to create. Connect "
                               "needs Strimzi's KubernetesSecretConfigProvider under the name \"secrets\" for that."),
                    strimzi::connectorSecret(name));
}

void offerNewConnector(const QString& name, const std::optional<connect::Config>& masked, connect::State state,
                       Declared& declared, Review& review) {
    review.warn(Review::tr("Strimzi's Cluster Operator will delete the connector %1, because there is no "
                           "KafkaConnector with that name."),
                name);
    if (!strimzi::isResourceName(name))
        return review.warn(Review::tr("No KafkaConnector can be named %1. Use only lower-case letters, digits, dots "
                                      "and hyphens."),
                           name);
    if (!masked)
        return;
    declared.drafts[name].wanted = strimzi::newConnector(name, declared.place, *masked, state);
    warnOfConnectorSecrets(name, *masked, review);
    review.markOffered();
}

struct ConnectorEdit {
    QString cluster;
    QString name;
    connect::Config masked = {};
    QStringList remove = {};
    std::optional<connect::State> state = {};
    bool isNew = false; ///< `masked` is the whole configuration.
};

void offerUndeclaredConnector(const ConnectorEdit& edit, Declared& declared, Review& review) {
    if (edit.isNew)
        return offerNewConnector(edit.name, edit.masked, *edit.state, declared, review);
    const auto running = [&]() -> Result<connect::Connector> {
        return TRY(connect::clientOf(review.context(), edit.cluster))->describe(edit.name);
    }();
    if (!running)
        return offerNewConnector(edit.name, std::nullopt, connect::State::Running, declared, review);
    connect::Config masked = running->config;
    masked.insert(edit.masked);
    for (const auto& setting : edit.remove)
        masked.remove(setting);
    offerNewConnector(edit.name, masked, edit.state.value_or(running->ownState), declared, review);
}

void reviewConnectorEdit(const ConnectorEdit& edit, Review& review) {
    Declared* declared = connectorsOf(edit.cluster, review);
    if (declared == nullptr)
        return;
    if (declared->drafts.value(edit.name).wanted.isEmpty())
        return offerUndeclaredConnector(edit, *declared, review);
    Draft& draft = declared->drafts[edit.name];
    const QJsonObject before = draft.wanted;
    for (const auto& setting : edit.isNew ? valueAt(before, u"spec/config"_s).toObject().keys() : edit.remove)
        if (!edit.masked.contains(setting))
            strimzi::setConnectorSetting(draft.wanted, setting, std::nullopt);
    for (const auto& [setting, value] : edit.masked.asKeyValueRange())
        if (const QJsonValue now = strimzi::connectorSetting(before, setting);
            setting != u"name" && (now.isUndefined() || strimzi::settingText(now) != value))
            strimzi::setConnectorSetting(draft.wanted, setting, value);
    if (edit.state && strimzi::connectorState(before) != *edit.state)
        strimzi::setConnectorState(draft.wanted, *edit.state);
    if (draft.wanted == before)
        return;
    // The annotations of some deployment tools repeat the settings, so the resource is judged as it was found.
    draft.asPatch = !draft.found.isEmpty() && mayHoldSecrets(draft.found, edit.cluster, review);
    review.warnOfRevert(
        Review::tr("Strimzi's Cluster Operator will revert the connector %1 to what the KafkaConnector says."),
        edit.name, *declared);
    warnOfConnectorSecrets(edit.name, edit.masked, review);
    review.markOffered();
}

void reviewConnectorDeletion(const connect::DeleteConnector& change, Review& review) {
    Declared* declared = connectorsOf(change.cluster, review);
    if (declared == nullptr || !declared->drafts.contains(change.name))
        return;
    declared->drafts[change.name].wanted = {};
    review.warnOfRevert(Review::tr("Strimzi's Cluster Operator will create the connector %1 again, as long as the "
                                   "KafkaConnector exists."),
                        change.name, *declared);
    review.markOffered();
}

} // namespace

void reviewConnectors(const operations::Change& step, Review& review) {
    if (const auto* creation = step.as<connect::CreateConnector>())
        reviewConnectorEdit({.cluster = creation->cluster,
                             .name = creation->name,
                             .masked = connect::maskedConfig(creation->config, creation->passwords),
                             .state = creation->initialState,
                             .isNew = true},
                            review);
    if (const auto* edit = step.as<connect::EditConnector>())
        reviewConnectorEdit(
            {edit->cluster, edit->name, connect::maskedConfig(edit->set, edit->passwords), edit->remove}, review);
    if (const auto* state = step.as<connect::SetConnectorState>())
        reviewConnectorEdit({.cluster = state->cluster, .name = state->name, .state = state->target}, review);
    if (const auto* deletion = step.as<connect::DeleteConnector>())
        reviewConnectorDeletion(*deletion, review);
}

} // namespace models::kubernetes::guard
