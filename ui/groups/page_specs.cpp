#include "ui/groups/page_specs.h"

#include "ui/groups/groups_page.h"
#include "ui/shell/sidebar_health.h"

namespace ui::groups {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto count = [&services](const QString& cluster) {
        const auto* session = services.session(cluster);
        return session != nullptr ? shell::groupCount(*session) : shell::PageCount();
    };
    const auto make = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        return new GroupsPage(context, session, services.changes(session->key()), services.alerts(session->key()),
                              services.masks(session->key()), parent);
    };
    return {{.kind = u"groups"_s,
             .title = GroupsPage::tr("Consumers"),
             .make = shell::clusterPage(services, make),
             .count = count,
             .commands = {{u"groups.reset"_s, GroupsPage::tr("Reset offsets"), true, u"rewind seek skip"_s},
                          {u"groups.delete"_s, GroupsPage::tr("Delete group"), true}},
             .icon = u"group"_s,
             .subTab = {u"groups"_s, GroupsPage::tr("Groups"), 0,
                        [count](const QString& cluster, const QString&) { return count(cluster); }},
             .keywords = u"group lag offset offsets behind stalled stuck rebalance commit why diagnosis slow"_s}};
}

} // namespace ui::groups
