#include "models/workbench/session_target.h"

#include "models/session/cluster_session.h"
#include "models/workbench/all_operations.h"
#include "models/workbench/cluster_backends.h"
#include "models/workbench/text.h"

#include <QPointer>

namespace models::workbench {
namespace {

/// The back ends are kept as long as the session keeps its handle and its settings, because connecting and logging in
/// may take longer than a change. The settings change when a local cluster gets or loses its schema registry.
struct CachedBackends {
    std::shared_ptr<client::ClusterHandle> handle;
    Result<client::ClientConfig> config;
    std::shared_ptr<operations::Backends> backends;
    QList<masking::Rule> maskingRules = {};
};

Error notConnected(const session::ClusterSession* session) {
    return {ErrorCode::Unreachable, session != nullptr ? session->name() : QString(),
            Text::tr("the cluster is not connected"), 0};
}

/// Settings that were refused, for example because they are unsafe, must not reach the schema registry either.
Result<client::ClientConfig> usableConfig(const session::ClusterSession* session) {
    if (session == nullptr)
        return std::unexpected(notConnected(session));
    if (session->state() == session::SessionState::Failed && session->handle() == nullptr)
        return std::unexpected(session->stateError());
    return session->config().client;
}

} // namespace

changes::Target targetOf(session::ClusterSession* session, std::function<void(operations::Backends&)> provideMore,
                         std::function<QList<masking::Rule>()> maskingRules) {
    const QPointer<session::ClusterSession> guard(session);
    const auto cached = std::make_shared<CachedBackends>();
    changes::Target target;
    target.registry = &allOperations();
    target.info = [guard, key = session->key(), name = session->name()]() -> operations::ClusterInfo {
        if (guard == nullptr)
            return {key, name};
        const auto& config = guard->config();
        return {key,
                config.name,
                config.client,
                config.production,
                config.local,
                {QStringLiteral("-c"), config.name},
                guard->isProtected()};
    };
    target.locked = [guard]() -> std::optional<Error> {
        if (guard == nullptr)
            return Error{ErrorCode::ReadOnly, {}, Text::tr("the connection was removed"), 0};
        if (!guard->isReadOnly())
            return std::nullopt;
        return Error{ErrorCode::ReadOnly, guard->name(),
                     guard->config().production ? Text::tr("this is a production cluster, and it is read-only")
                                                : Text::tr("the connection is read-only"),
                     0};
    };
    target.connected = [guard] { return guard != nullptr && guard->state() == session::SessionState::Connected; };
    target.backends = [guard, cached, provideMore = std::move(provideMore), maskingRules = std::move(maskingRules)] {
        const auto handle = guard == nullptr ? nullptr : guard->handle();
        const auto config = usableConfig(guard);
        const auto rules = maskingRules ? maskingRules() : QList<masking::Rule>();
        if (cached->backends && cached->handle == handle && cached->config == config && cached->maskingRules == rules)
            return cached->backends;
        *cached = {handle, config, std::make_shared<operations::Backends>(), rules};
        if (handle)
            provideKafka(*cached->backends, handle);
        else
            provideKafka(*cached->backends, std::unexpected(notConnected(guard)));
        provideServices(*cached->backends, config);
        if (provideMore)
            provideMore(*cached->backends);
        return cached->backends;
    };
    // The back ends have connections of their own, which end with the session's.
    QObject::connect(session, &session::ClusterSession::stateChanged, session, [session, weak = std::weak_ptr(cached)] {
        if (const auto alive = weak.lock(); alive && alive->handle != session->handle())
            *alive = CachedBackends();
    });
    target.applied = [guard] {
        if (guard)
            guard->refresh();
    };
    return target;
}

} // namespace models::workbench
