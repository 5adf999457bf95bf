#include "ui/ksql/page_specs.h"

#include "ui/ksql/ksql_page.h"

namespace ui::ksql {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto make = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        return new KsqlPage(context, services.changes(session->key()), services.masks(session->key()), parent, session);
    };
    const auto hasServer = [&services](const QString& cluster) {
        const auto* session = services.session(cluster);
        return session != nullptr && models::ksql::isConfigured(session->config().client);
    };
    return {{.kind = u"ksql"_s,
             .title = {},
             .make = shell::clusterPage(services, make),
             .icon = u"ksql"_s,
             .subTab = {u"connectors"_s, KsqlPage::tr("ksqlDB"), 6},
             .isListed = hasServer,
             .needsConnection = false,
             .savesWork = true}};
}

} // namespace ui::ksql
