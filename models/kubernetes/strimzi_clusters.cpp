#include "models/kubernetes/platforms.h"
#include "models/kubernetes/settings.h"

#include <QJsonArray>

namespace models::kubernetes {

using namespace Qt::StringLiterals;

namespace {

Authentication strimziAuthentication(const QString& type) {
    if (type.isEmpty())
        return Authentication::None;
    if (type == u"tls" || type == u"tls-external")
        return Authentication::Tls;
    if (type == u"scram-sha-512")
        return Authentication::Scram512;
    return type == u"oauth" ? Authentication::OAuth : Authentication::Custom;
}

Listener readStrimziListener(const QJsonValue& spec, const QJsonObject& kafka) {
    Listener listener{.name = spec[u"name"].toString(),
                      .type = spec[u"type"].toString(),
                      .tls = spec[u"tls"].toBool(),
                      .authentication = strimziAuthentication(spec[u"authentication"][u"type"].toString())};
    listener.isExternal = listener.type != u"internal" && listener.type != u"cluster-ip";
    for (const QJsonValue status : kafka[u"status"][u"listeners"].toArray()) {
        if (status[u"name"].toString(status[u"type"].toString()) != listener.name)
            continue;
        listener.bootstrapServers = status[u"bootstrapServers"].toString();
        for (const QJsonValue certificate : status[u"certificates"].toArray())
            listener.certificates += certificate.toString().trimmed() + u'\n';
    }
    if (listener.bootstrapServers.isEmpty() && !listener.isExternal)
        listener.bootstrapServers = u"%1-kafka-%2bootstrap.%3.svc:%4"_s.arg(
            metadataName(kafka), listener.type == u"internal" ? QString() : listener.name + u'-',
            metadataNamespace(kafka), QString::number(spec[u"port"].toInt()));
    const QJsonValue ownSecret = spec[u"configuration"][u"brokerCertChainAndKey"][u"secretName"];
    if (listener.tls && (listener.certificates.isEmpty() || ownSecret.isString()))
        listener.caSecret = ownSecret.toString(metadataName(kafka) + u"-cluster-ca-cert"_s);
    return listener;
}

void readStrimziConditions(const QJsonObject& kafka, FoundCluster& cluster) {
    for (const QJsonValue condition : kafka[u"status"][u"conditions"].toArray()) {
        const QString type = condition[u"type"].toString(), status = condition[u"status"].toString();
        if (type == u"Ready" && status == u"True") {
            cluster.isReady = true;
        } else if ((type == u"NotReady" && status == u"True") || (type == u"Ready" && status == u"False")) {
            cluster.isReady = false;
            cluster.problem = condition[u"message"].toString(condition[u"reason"].toString());
            return;
        }
    }
}

/// Whether a client in `nameSpace` with these bootstrap servers reaches the cluster.
bool leadsToCluster(const QString& servers, const QString& nameSpace, const FoundCluster& cluster) {
    for (const auto& server : servers.split(u',', Qt::SkipEmptyParts)) {
        const QString address = server.section(u"://"_s, -1).trimmed();
        const QStringList labels = address.section(u':', 0, 0).split(u'.');
        const bool isOwnName = labels[0].startsWith(cluster.name + u"-kafka-"_s) &&
                               (labels[0].endsWith(u"-bootstrap") || labels[0].endsWith(u"-brokers"));
        if (isOwnName && labels.value(1, nameSpace) == cluster.nameSpace)
            return true;
        for (const auto& listener : cluster.listeners)
            if (listener.bootstrapServers.split(u',').contains(address))
                return true;
    }
    return false;
}

} // namespace

QString strimziUserNamespace(const QJsonObject& kafka) {
    return kafka[u"spec"][u"entityOperator"][u"userOperator"][u"watchedNamespace"].toString(metadataNamespace(kafka));
}

FoundCluster readStrimziCluster(const QJsonObject& kafka, const QList<QJsonObject>& users,
                                const QList<QJsonObject>& connects) {
    FoundCluster cluster{
        .nameSpace = metadataNamespace(kafka),
        .name = metadataName(kafka),
        .platform = Platform::Strimzi,
        .kafkaVersion = kafka[u"status"][u"kafkaVersion"].toString(kafka[u"spec"][u"kafka"][u"version"].toString()),
        .clusterId = kafka[u"status"][u"clusterId"].toString()};
    readStrimziConditions(kafka, cluster);
    for (const QJsonValue listener : kafka[u"spec"][u"kafka"][u"listeners"].toArray())
        cluster.listeners.append(readStrimziListener(listener, kafka));
    const QString userNamespace = strimziUserNamespace(kafka);
    for (const auto& user : users)
        if (metadataLabel(user, kClusterLabel) == cluster.name && metadataNamespace(user) == userNamespace)
            cluster.users.append(
                {.name = metadataName(user),
                 .nameSpace = userNamespace,
                 .authentication = strimziAuthentication(user[u"spec"][u"authentication"][u"type"].toString()),
                 .secret = user[u"status"][u"secret"].toString()});
    for (const auto& connect : connects) {
        const QString name = metadataName(connect), nameSpace = metadataNamespace(connect);
        if (leadsToCluster(connect[u"spec"][u"bootstrapServers"].toString(), nameSpace, cluster))
            cluster.services.append(
                {ClusterService::Kind::Connect, name,
                 connect[u"status"][u"url"].toString(u"http://%1-connect-api.%2.svc:8083"_s.arg(name, nameSpace)),
                 true});
    }
    return cluster;
}

} // namespace models::kubernetes
