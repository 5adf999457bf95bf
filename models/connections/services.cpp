#include "models/connections/services.h"

#include "models/client/google_settings.h"
#include "models/connections/text.h"

#include <QRegularExpression>

namespace models::connections {
namespace {

QList<Service> makeServices() {
    const QString tls = QStringLiteral("SSL"), saslTls = QStringLiteral("SASL_SSL"), plain = QStringLiteral("PLAIN"), scram256 = QStringLiteral("SCRAM-SHA-256"),
                  scram512 = QStringLiteral("SCRAM-SHA-512");
    return {
        {{}, Text::tr("Any Kafka"), {}, {}, {}, {}, {}, {}},
        {QStringLiteral("aiven"),
         QStringLiteral("Aiven"),
         saslTls,
         scram256,
         {},
         {},
         Text::tr("Two ports: one for the client certificate (service.cert, service.key), one for SASL. Both need the "
                  "project's ca.pem."),
         {}},
        {QStringLiteral("msk"),
         QStringLiteral("Amazon MSK"),
         saslTls,
         scram512,
         {},
         {},
         Text::tr("IAM on port 9098, SCRAM on 9096, client certificates on 9094; from outside the VPC 9198, 9196 and "
                  "9194. With IAM, Kafka ACLs do not apply."),
         {{QStringLiteral("reconnect.backoff.ms"), QStringLiteral("1000")}}},
        {QStringLiteral("eventhubs"),
         QStringLiteral("Azure Event Hubs"),
         saslTls,
         plain,
         {},
         Text::tr("Connection string"),
         Text::tr("Paste the namespace's connection string: it is the password, and the user is $ConnectionString. "
                  "Standard tier or higher."),
         {{QStringLiteral("socket.keepalive.enable"), QStringLiteral("true")},
          {QStringLiteral("metadata.max.age.ms"), QStringLiteral("180000")},
          {QStringLiteral("connections.max.idle.ms"), QStringLiteral("180000")},
          {QStringLiteral("socket.timeout.ms"), QStringLiteral("60000")}}},
        {QStringLiteral("confluent"),
         QStringLiteral("Confluent Cloud"),
         saslTls,
         plain,
         Text::tr("API key"),
         Text::tr("API secret"),
         Text::tr("Use the Kafka cluster's key and secret, not the schema registry's. No certificates are needed."),
         {}},
        {QStringLiteral("google"),
         QStringLiteral("Google Managed Kafka"),
         saslTls,
         client::kGoogleIam,
         Text::tr("Service account"),
         Text::tr("Key, base64"),
         Text::tr("Run `gcloud auth application-default login`, or choose a service account's key file. The cluster is "
                  "reachable only from its VPC."),
         {}},
        {QStringLiteral("heroku"),
         QStringLiteral("Heroku"),
         tls,
         {},
         {},
         {},
         Text::tr("Paste the output of `heroku config -s`. Heroku's certificates have no host names, so only the chain "
                  "is verified."),
         {{QStringLiteral("ssl.endpoint.identification.algorithm"), QStringLiteral("none")}}},
        {QStringLiteral("ovh"),
         QStringLiteral("OVHcloud"),
         tls,
         {},
         {},
         {},
         Text::tr("Use the CA and a user's certificate and key. This computer's address must be on the service's "
                  "allowlist, or the cluster will not respond."),
         {}},
        {QStringLiteral("redpanda"),
         QStringLiteral("Redpanda"),
         saslTls,
         scram256,
         {},
         {},
         Text::tr("Choose SCRAM-SHA-256 or SCRAM-SHA-512 to match how the user was created."),
         {}},
        {QStringLiteral("strimzi"),
         QStringLiteral("Strimzi"),
         saslTls,
         scram512,
         {},
         {},
         Text::tr("The CA is ca.crt in the secret CLUSTER-cluster-ca-cert; password or user.crt and user.key are in "
                  "the user's secret."),
         {}},
        {QStringLiteral("warpstream"),
         QStringLiteral("WarpStream"),
         saslTls,
         plain,
         {},
         {},
         Text::tr("Enter the user and password from the console. The agents are the bootstrap servers."),
         {}},
    };
}

} // namespace

const QList<Service>& services() {
    static const QList<Service> all = makeServices();
    return all;
}

const Service& service(const QString& id) {
    for (const auto& one : services())
        if (one.id == id)
            return one;
    return services().first();
}

QString serviceOf(const QString& servers) {
    static const QList<std::pair<const char*, const char*>> names{{".confluent.cloud", "confluent"}, {".servicebus.windows.net", "eventhubs"}, {".servicebus.chinacloudapi.cn", "eventhubs"},
        {".servicebus.usgovcloudapi.net", "eventhubs"}, {".servicebus.cloudapi.de", "eventhubs"}, {".aivencloud.com", "aiven"}, {".managedkafka.", "google"}, {".cloud.redpanda.com", "redpanda"},
        {".warpstream.com", "warpstream"}, {".database.cloud.ovh.net", "ovh"}};
    const QString lower = servers.toLower();
    for (const auto& [part, id] : names)
        if (lower.contains(QLatin1String(part)))
            return QLatin1String(id);
    if (lower.contains(QLatin1String(".amazonaws.com")) &&
        (lower.contains(QLatin1String(".kafka.")) || lower.contains(QLatin1String(".kafka-serverless."))))
        return QStringLiteral("msk");
    return {};
}

QString timeoutAdvice(const client::ClientConfig& config) {
    const QString provider = config.properties.value(QStringLiteral("provider.name"));
    const QString id = provider.isEmpty() ? serviceOf(config.bootstrapServers) : provider;
    if (id == u"ovh")
        return Text::tr("OVHcloud ignores addresses that are not on the cluster's IP allowlist. Add this computer's "
                        "public address to the service's authorized IPs.");
    if (id == u"aiven")
        return Text::tr("Aiven ignores addresses that are not on the service's IP allowlist. Add this computer's "
                        "public address to its IP filter, and check that the service is powered on.");
    if (id == u"msk")
        return Text::tr("Amazon MSK is reachable only from its VPC unless public access is on, and its security group "
                        "must allow this computer's address.");
    if (id == u"google")
        return Text::tr("Google's managed Kafka is reachable only from its VPC. Connect through a VPN or an SSH host.");
    return {};
}

void applyService(const QString& id, client::ClientConfig& config) {
    const auto& one = service(id);
    if (!one.protocol.isEmpty())
        config.set(QStringLiteral("security.protocol"), one.protocol);
    config.properties.remove(QStringLiteral("sasl.mechanism"));
    // Amazon's ports say which login they take.
    static const QRegularExpression iam(QStringLiteral(":(?:9098|9198|20098)\\b"));
    const bool byIam = id == QLatin1String("msk") && config.bootstrapServers.contains(iam);
    if (!one.mechanism.isEmpty())
        config.set(QStringLiteral("sasl.mechanisms"), byIam ? QStringLiteral("AWS_MSK_IAM") : one.mechanism);
    for (auto it = one.properties.begin(); it != one.properties.end(); ++it)
        config.set(it.key(), it.value());
}

} // namespace models::connections
