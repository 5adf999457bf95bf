#include "ui/provider/page_specs.h"

#include "models/providers/account.h"
#include "models/providers/provider_admin.h"
#include "ui/provider/limits_page.h"

namespace ui::provider {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto hasLimits = [&services](const QString& cluster) {
        const auto* session = services.session(cluster);
        return session != nullptr && models::providers::hasProviderAdmin(session->config().client) &&
               models::providers::providerOf(session->config().client) == models::providers::Provider::Heroku;
    };
    return {{.kind = u"limits"_s,
             .title = {},
             .make = shell::clusterPage<LimitsPage>(services),
             .icon = u"info"_s,
             .subTab = {u"brokers"_s, LimitsPage::tr("Limits"), 3},
             .isListed = hasLimits}};
}

} // namespace ui::provider
