#include "ui/state/page_specs.h"

#include "ui/state/compare_page.h"
#include "ui/state/state_page.h"

namespace ui::state {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services, const LocalClusters::Start& startLocalCluster) {
    const LocalClusters local{startLocalCluster, [&services](const QString& name) {
                                  const QString key = models::workbench::localKey(name);
                                  services.connectTo(key);
                                  return services.changes(key);
                              }};
    const auto make = [&services, local](shell::PageContext& context, auto* session, QWidget* parent) {
        return new StatePage(context, services.changes(session->key()), local, parent);
    };
    return {{.kind = u"state"_s,
             .title = {},
             .make = shell::clusterPage(services, make),
             .commands = {{u"state.export"_s, StatePage::tr("Export the cluster's state")},
                          {u"state.open"_s, StatePage::tr("Compare with a state file\u2026")},
                          {u"state.local"_s, StatePage::tr("Start a local cluster like this one\u2026")}},
             .icon = u"export"_s,
             .subTab = {u"brokers"_s, StatePage::tr("State as code"), 4},
             .keywords = u"gitops yaml drift"_s},
            {.kind = u"compare"_s,
             .title = {},
             .make = shell::clusterPage<ComparePage>(services),
             .icon = u"switch"_s,
             .subTab = {u"brokers"_s, ComparePage::tr("Compare clusters"), 6},
             .keywords = u"promote diff differences staging environments"_s}};
}

} // namespace ui::state
