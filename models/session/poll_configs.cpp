// The settings of topics and brokers, for pages that show them.
#include "models/base/reason.h"
#include "models/session/poll_thread.h"

#include "models/base/future_then.h"

#include <QPromise>

namespace models::session {

using namespace std::chrono_literals;

namespace {

constexpr auto kWaitTimeout = 5s;

/// A broker's own settings are known to itself alone; of others each broker knows, and the next time another is asked.
const Broker* whoKnows(client::ResourceKind kind, const QString& resource, const BrokersSnapshot& brokers,
                       unsigned turn) {
    if (kind == client::ResourceKind::Broker && !resource.isEmpty())
        return brokers.find(resource.toInt());
    QList<const Broker*> up;
    for (const auto& broker : brokers.brokers)
        if (broker.state == BrokerState::Up)
            up.append(&broker);
    if (up.isEmpty()) // Right after connecting, none has answered yet.
        for (const auto& broker : brokers.brokers)
            if (broker.state == BrokerState::Unknown)
                up.append(&broker);
    return up.isEmpty() ? nullptr : up[static_cast<qsizetype>(turn % static_cast<unsigned>(up.size()))];
}

} // namespace

client::Answer<wire::ConfigsByName> PollThread::configs(client::ResourceKind kind, const QStringList& resources,
                                                        const QStringList& names, const BrokersSnapshot& brokers) {
    if (!m_client) {
        if (resources.size() == 1 && names.isEmpty())
            return task::then(m_handle->describeConfigs({kind, resources.first()}),
                              [name = resources.first()](const Result<QList<client::ConfigEntry>>& answer) {
                                  return Result<wire::ConfigsByName>(wire::ConfigsByName{{name, answer}});
                              });
        return task::then(
            m_handle->describeTopicConfigs(resources, names),
            [](const Result<QHash<QString, QList<client::ConfigEntry>>>& answer) -> Result<wire::ConfigsByName> {
                if (!answer)
                    return std::unexpected(answer.error());
                wire::ConfigsByName all;
                for (auto it = answer->cbegin(); it != answer->cend(); ++it)
                    all.insert(it.key(), it.value());
                return all;
            });
    }
    const unsigned turn = m_configsTurn++;
    const auto* broker = whoKnows(kind, resources.value(0), brokers, turn);
    wire::Address address;
    if (broker != nullptr)
        address = {broker->host, broker->port};
    else if (kind != client::ResourceKind::Broker && !m_servers.isEmpty()) // before the first metadata
        address = m_servers[static_cast<qsizetype>(turn % static_cast<unsigned>(m_servers.size()))];
    if (address.host.isEmpty()) {
        QPromise<Result<wire::ConfigsByName>> promise;
        promise.start();
        promise.addResult(models::fail(ErrorCode::Unreachable, Attempt::tr("configuration"),
                                       Reason::tr("the broker that has this information is unavailable")));
        promise.finish();
        return promise.future();
    }
    return m_client->configs(address, kind, resources, names, kWaitTimeout);
}

} // namespace models::session
