#include "models/client/approved_plan.h"

#include "models/base/reason.h"
#include "models/client/client_config.h"
#include "models/http/endpoint.h"

namespace models::client {

Server Server::named(const ClientConfig& config, QLatin1String prefix) {
    Server server;
    for (const auto& url : config.properties.value(prefix + QLatin1String("url")).split(u','))
        if (!url.trimmed().isEmpty())
            server.urls.append(http::plainUrl(url));
    return server;
}

Result<void> ApprovedPlan::checkUnlocked() const {
    if (m_isUnlocked && !m_isUnlocked())
        return fail(ErrorCode::Refused, {}, Reason::tr("the cluster was locked meanwhile"));
    return {};
}

Result<void> ApprovedPlan::checkCovers(const Server& server) const {
    if (std::ranges::count(m_servers, server.urls, &Server::urls) == 0)
        return fail(ErrorCode::Refused, server.urls.value(0), Reason::tr("the plan does not name this server"));
    return {};
}

} // namespace models::client
