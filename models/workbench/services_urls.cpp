#include "models/workbench/services_urls.h"

#include "models/base/task.h"
#include "models/connections/local_services.h"

namespace models::workbench {

void followLocalServices(Services& services, session::ClusterSession* session) {
    const auto take = [&services, session](const Result<connections::ServiceUrls>& urls) {
        auto config = session->config().client;
        connections::setServiceUrls(config, urls.value_or(connections::ServiceUrls()));
        if (config == session->config().client)
            return;
        session->setClientConfig(config);
        emit services.clustersChanged();
    };
    const auto read = [session, take] {
        task::run(
            session, [name = session->name()] { return connections::readLocalServices(name); }, take,
            task::Lane::Ordered);
    };
    read();
    if (services.audit) // Every change of the addresses ends with an audit entry, whichever process makes it.
        QObject::connect(services.audit.get(), &audit::AuditLog::changed, session, read);
}

} // namespace models::workbench
