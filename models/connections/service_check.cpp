#include "models/connections/service_check.h"

#include "models/client/endpoint_settings.h"
#include "models/connect/connect_client.h"
#include "models/connections/service_urls.h"
#include "models/connections/text.h"
#include "models/http/client.h"
#include "models/prometheus/prometheus_settings.h"

#include <QJsonDocument>

namespace models::connections {

using namespace Qt::StringLiterals;

namespace {

ServiceReport failedService(const TestedService& service, const Error& error) {
    ServiceReport report{service, wire::StepState::Failed, error.why};
    if (error.code == ErrorCode::AuthenticationFailed || error.code == ErrorCode::NotAuthorized)
        report.next = Text::tr("Check the login for %1. It is separate from the brokers'.").arg(service.title);
    else if (error.code == ErrorCode::TlsFailed)
        report.next = Text::tr("Check the CA and the host name of %1.").arg(service.title);
    else
        report.next = Text::tr("Check the address of %1, and that it is running.").arg(service.title);
    return report;
}

ServiceReport answeredService(const TestedService& service, const QString& version, const QString& kafkaClusterId) {
    return {.service = service,
            .state = wire::StepState::Good,
            .seen = version.isEmpty() ? Text::tr("It answers.") : Text::tr("Version %1 answers.").arg(version.left(60)),
            .kafkaClusterId = kafkaClusterId};
}

/// Asks the server's addresses in turn, until one answers.
Result<QJsonObject> ksqlServerInfo(const client::ClientConfig& config) {
    http::Client server(client::endpointOf(config, client::kKsql));
    const http::Limits limits{std::chrono::steady_clock::now() + std::chrono::seconds(10)};
    Result<http::Response> response = fail(ErrorCode::Invalid, {}, Text::tr("The address cannot be used."));
    for (const auto& url : server.endpoint().urls)
        if (!response)
            response = server.send({url + u"/info"_s}, limits);
    if (!response)
        return std::unexpected(response.error());
    if (response->status == 401 || response->status == 403)
        return fail(ErrorCode::AuthenticationFailed, {}, Text::tr("The server refused the login."));
    const auto info = QJsonDocument::fromJson(response->body).object().value(u"KsqlServerInfo");
    if (!info.isObject())
        return fail(ErrorCode::Corrupt, {},
                    Text::tr("The server does not answer as ksqlDB does (HTTP status %1).").arg(response->status));
    return info.toObject();
}

} // namespace

QList<TestedService> testedServicesOf(const client::ClientConfig& config) {
    QList<TestedService> services;
    for (const auto& cluster : connect::connectClustersOf(config))
        services.append({cluster.prefix.chopped(1), Text::tr("Kafka Connect %1").arg(cluster.name)});
    if (!config.properties.value(kKsqlUrlSetting).isEmpty())
        services.append({u"ksql"_s, Text::tr("ksqlDB")});
    if (prometheus::isConfigured(config))
        services.append({u"prometheus"_s, u"Prometheus"_s});
    return services;
}

ServiceReport testService(const client::ClientConfig& config, const TestedService& service) {
    if (service.id == u"prometheus") {
        const auto server = prometheus::testServer(config);
        if (!server)
            return failedService(service, server.error());
        return {service, server->usable ? wire::StepState::Good : wire::StepState::Warned, server->seen, server->next};
    }
    for (const auto& cluster : connect::connectClustersOf(config)) {
        if (cluster.prefix != service.id + u'.')
            continue;
        const auto worker = connect::ConnectClient(config, cluster).worker();
        if (!worker)
            return failedService(service, worker.error());
        return answeredService(service, worker->version, worker->kafkaClusterId);
    }
    const auto info = ksqlServerInfo(config);
    if (!info)
        return failedService(service, info.error());
    return answeredService(service, info->value(u"version").toString(), info->value(u"kafkaClusterId").toString());
}

ServiceReport comparedWithKafka(ServiceReport report, const QString& clusterId) {
    if (report.state != wire::StepState::Good || clusterId.isEmpty() || report.kafkaClusterId.isEmpty() ||
        report.kafkaClusterId == clusterId)
        return report;
    report.state = wire::StepState::Warned;
    report.seen = Text::tr("It uses the Kafka cluster %1, but this connection leads to %2.")
                      .arg(report.kafkaClusterId.left(60), clusterId);
    report.next = Text::tr("Check the address of %1: its topics are not this cluster's.").arg(report.service.title);
    return report;
}

} // namespace models::connections
