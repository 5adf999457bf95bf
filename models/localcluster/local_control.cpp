#include "models/localcluster/local_control.h"

#include "embedded-broker/cluster/fork.h"
#include "models/base/blocking_call.h"
#include "models/localcluster/broker_action.h"
#include "models/localcluster/engine_types.h"
#include "models/localcluster/local_cluster_service.h"
#include "models/localcluster/new_cluster.h"
#include "models/localcluster/text.h"

#include <QPointer>

namespace models::localcluster {
namespace {

template <class T>
Result<void> outcomeOf(const QString& cluster, const broker::Result<T>& result) {
    if (!result)
        return std::unexpected(errorOf(cluster, result.error()));
    return {};
}

/// Returns whether the cluster was running. It waits until all of the cluster's processes have ended.
broker::Result<bool> stopAndWait(const std::string& name) {
    auto client = door::ClusterClient::connect(name);
    if (!client && client.error().code == broker::ErrorCode::Unavailable)
        return false;
    if (!client)
        return std::unexpected(client.error());
    if (auto stopped = client->call({.action = door::Action::Stop}, kStopTimeout);
        !stopped && stopped.error().code != broker::ErrorCode::Unavailable)
        return std::unexpected(stopped.error());
    TRY(client->waitForEnd(kStopTimeout));
    return true;
}

door::Action requestFor(BrokerAction::Kind kind) {
    switch (kind) {
    case BrokerAction::Kind::Kill:
        return door::Action::KillNode;
    case BrokerAction::Kind::Pause:
        return door::Action::PauseNode;
    case BrokerAction::Kind::Resume:
        return door::Action::ResumeNode;
    case BrokerAction::Kind::Restart:
    case BrokerAction::Kind::Start:
        break;
    }
    return door::Action::RestartNode;
}

class ServiceControl : public LocalControl {
public:
    explicit ServiceControl(LocalClusterService* service)
        : m_service(service) {}

    Result<LocalCluster> status(const QString& cluster) override {
        return callAndWait<LocalCluster>(
            QCoreApplication::instance(), kTimeout, [service = m_service, cluster](const Reply<LocalCluster>& reply) {
                if (!service)
                    return;
                service->refresh();
                if (const auto found = service->cluster(cluster))
                    reply(*found);
                else
                    reply(fail(ErrorCode::NotFound, cluster, Text::tr("there is no such local cluster")));
            });
    }

protected:
    Result<void> startAgain(const QString& cluster, bool leased) override {
        StartOptions options;
        options.name = cluster;
        options.lease = leased;
        return callAndWait<void>(
            QCoreApplication::instance(), kTimeout, [service = m_service, options](const Reply<void>& reply) {
                if (service)
                    service->start(options, [reply, name = options.name](const Outcome& problem) {
                        reply(problem ? Result<void>(fail(ErrorCode::Refused, name, *problem)) : Result<void>());
                    });
            });
    }

private:
    static constexpr std::chrono::seconds kTimeout{420};
    QPointer<LocalClusterService> m_service; ///< It is dereferenced only on the service's thread.
};

} // namespace

Result<LocalCluster> LocalControl::status(const QString& cluster) {
    return findCluster(cluster);
}

Result<void> LocalControl::perform(const client::ApprovedPlan&, const BrokerAction& action) {
    auto client = door::ClusterClient::connect(action.cluster.toStdString());
    TRY(outcomeOf(action.cluster, client));
    return outcomeOf(action.cluster,
                     client->call({.action = requestFor(action.kind), .node = action.broker}, kStartTimeout));
}

Result<void> LocalControl::configure(const client::ApprovedPlan&, const StartOptions& options) {
    auto spec = specOf(options);
    spec.engine.reset(); // These stay as they are.
    spec.brokers.reset();
    spec.firstPort.reset();
    spec.secure = false;
    // The engine checks the settings first, and answers Busy if they are good but the cluster is running.
    const auto changed = door::changeCluster(spec);
    if (changed)
        return {};
    if (changed.error().code != broker::ErrorCode::Busy)
        return fail(ErrorCode::Invalid, options.name, forWindow(changed.error().message));
    return whileStopped(options.name, [&] { return outcomeOf(options.name, door::changeCluster(spec)); });
}

Result<bool> LocalControl::reset(const client::ApprovedPlan&, const QString& cluster, bool keepsSnapshot) {
    bool isKept = false;
    TRY(whileStopped(cluster, [&] {
        const auto done = door::resetCluster(cluster.toStdString(), keepsSnapshot);
        isKept = done.value_or(false);
        return outcomeOf(cluster, done);
    }));
    return isKept;
}

Result<void> LocalControl::remove(const client::ApprovedPlan&, const QString& cluster) {
    TRY(outcomeOf(cluster, stopAndWait(cluster.toStdString())));
    return outcomeOf(cluster, door::removeCluster(cluster.toStdString()));
}

Result<void> LocalControl::startAgain(const QString& cluster, bool) {
    door::ClusterSpec spec; // A command cannot hold a lease, because it ends.
    spec.name = cluster.toStdString();
    auto client = door::ClusterClient::start(spec);
    TRY(outcomeOf(cluster, client));
    return outcomeOf(cluster, client->call({.action = door::Action::Start}, kStartTimeout));
}

Result<void> LocalControl::whileStopped(const QString& cluster, const std::function<Result<void>()>& work) {
    const bool leased = TRY(status(cluster)).leased;
    const auto wasRunning = stopAndWait(cluster.toStdString());
    TRY(outcomeOf(cluster, wasRunning));
    const auto done = work();
    // The cluster is started again even if the work failed.
    const auto started = *wasRunning ? startAgain(cluster, leased) : Result<void>();
    return done ? started : done;
}

Result<void> checkNewName(const QString& name) {
    if (clusterNames().contains(name))
        return fail(ErrorCode::AlreadyExists, name, Text::tr("a local cluster has this name already; choose another"));
    return outcomeOf(name, door::checkNameIsFree(name.toStdString()));
}

Result<StartedCluster> startCluster(const client::ApprovedPlan&, StartOptions options) {
    options.lease = true;
    auto client = door::ClusterClient::start(specOf(options));
    TRY(outcomeOf(options.name, client));
    const auto status = client->call({.action = door::Action::Start}, kStartTimeout);
    TRY(outcomeOf(options.name, status));
    const auto lease = std::make_shared<door::ClusterClient>(std::move(*client));
    return StartedCluster{clusterOf(*status), [lease, name = options.name] {
                              return outcomeOf(name, lease->call({.action = door::Action::KeepRunning}, kStartTimeout));
                          }};
}

Result<void> stopCluster(const client::ApprovedPlan&, const QString& name) {
    return outcomeOf(name, stopAndWait(name.toStdString()));
}

std::shared_ptr<LocalControl> controlThrough(LocalClusterService* service) {
    return std::make_shared<ServiceControl>(service);
}

} // namespace models::localcluster
