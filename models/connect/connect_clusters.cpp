#include "models/connect/connect_client.h"
#include "models/connect/text.h"
#include "models/http/endpoint.h"
#include "models/wire/admin_client.h"

#include <QDeadlineTimer>
#include <future>

namespace models::connect {

namespace {

constexpr std::chrono::seconds kKafkaTimeout{2};
constexpr std::chrono::seconds kKafkaRetryInterval{15};

} // namespace

struct ConnectClusters::Private {
    client::ClientConfig connection;
    Timeouts timeouts;
    AreMasked areMasked;
    QList<ConnectCluster> clusters;

    std::mutex mutex; ///< Guards the next two members.
    std::map<QString, std::unique_ptr<ConnectClient>> clients;
    bool isCancelled = false;

    std::mutex kafkaMutex; ///< Guards the next two members, and is held while Kafka is asked.
    QString kafkaClusterId;
    QDeadlineTimer nextKafkaAttempt;
};

ConnectClusters::ConnectClusters(const client::ClientConfig& connection, const Timeouts& timeouts, AreMasked areMasked)
    : m_private(std::make_unique<Private>()) {
    m_private->connection = connection;
    m_private->timeouts = timeouts;
    m_private->areMasked = std::move(areMasked);
    m_private->clusters = connectClustersOf(connection);
}

ConnectClusters::~ConnectClusters() = default;

const QList<ConnectCluster>& ConnectClusters::clusters() const {
    return m_private->clusters;
}

Result<ConnectClient*> ConnectClusters::client(const QString& name) {
    auto& d = *m_private;
    const auto& all = clusters();
    if (all.isEmpty())
        return fail(ErrorCode::NotFound, {},
                    Text::tr("This connection has no Connect cluster. Add one to the connection (or give its address "
                             "with --connect URL)."));
    // An address may contain a login, which no error must repeat.
    QStringList wanted;
    for (const auto& part : name.split(u',', Qt::SkipEmptyParts))
        wanted.append(isAddress(part) ? http::plainUrl(part) : part);
    const auto found = std::ranges::find_if(all, [&](const ConnectCluster& cluster) {
        return name.isEmpty() ? all.size() == 1
                              : cluster.name == wanted.join(u',') || cluster.urls.contains(wanted.join(u','));
    });
    if (found == all.end()) {
        QStringList names;
        for (const auto& cluster : all)
            names.append(cluster.name);
        if (name.isEmpty())
            return fail(ErrorCode::Invalid, {},
                        Text::tr("This connection has several Connect clusters. Choose one (--connect): %1")
                            .arg(names.join(u", ")));
        return fail(ErrorCode::NotFound, {},
                    Text::tr("This connection has no Connect cluster %1. It has: %2")
                        .arg(wanted.join(u','), names.join(u", ")));
    }
    const std::lock_guard lock(d.mutex);
    auto& client = d.clients[found->name];
    if (!client) {
        client = std::make_unique<ConnectClient>(d.connection, *found, d.timeouts, d.areMasked);
        if (d.isCancelled)
            client->cancel();
    }
    return client.get();
}

QString ConnectClusters::kafkaClusterId() {
    auto& d = *m_private;
    const std::lock_guard lock(d.kafkaMutex);
    if (!d.kafkaClusterId.isEmpty() || d.connection.servers().isEmpty() || !d.nextKafkaAttempt.hasExpired())
        return d.kafkaClusterId;
    // The connection's own client would wait much longer, and cannot be used again once it is cancelled.
    wire::AdminClient admin(d.connection);
    auto metadata = std::async(std::launch::async, [&admin] { return admin.metadata(); });
    if (metadata.wait_for(kKafkaTimeout) != std::future_status::ready)
        admin.cancel();
    if (const auto answer = metadata.get())
        d.kafkaClusterId = answer->clusterId;
    d.nextKafkaAttempt.setRemainingTime(kKafkaRetryInterval);
    return d.kafkaClusterId;
}

void ConnectClusters::cancel() {
    const std::lock_guard lock(m_private->mutex);
    m_private->isCancelled = true;
    for (const auto& [name, client] : m_private->clients)
        client->cancel();
}

Result<ConnectClient*> clientOf(operations::Context& context, const QString& cluster) {
    auto* clusters = TRY(context.backend<ConnectClusters>());
    return clusters->client(cluster);
}

void provideBackends(operations::Backends& backends, const Result<client::ClientConfig>& config,
                     const AreMasked& areMasked) {
    backends.provide<ConnectClusters>([config, areMasked]() -> Result<std::shared_ptr<ConnectClusters>> {
        const auto settings = TRY(config);
        return std::make_shared<ConnectClusters>(settings, Timeouts(), areMasked);
    });
}

} // namespace models::connect
