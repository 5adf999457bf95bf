#include "ui/backups/page_specs.h"

#include "ui/backups/backups_page.h"

namespace ui::backups {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto make = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        const auto connected = [&services] {
            QList<BackupsPage::Cluster> clusters;
            for (auto* each : services.connected())
                clusters.append({each, services.changes(each->key())});
            return clusters;
        };
        const auto hasMasks = [masks = QPointer(services.masks(session->key()))] {
            return masks && (!masks->isLoaded() || !masks->current().rules.isEmpty());
        };
        return new BackupsPage(
            context, {{session, services.changes(session->key())}, services.audit.get(), connected, hasMasks}, parent);
    };
    return {{.kind = u"backups"_s,
             .title = {},
             .make = shell::clusterPage(services, make),
             .commands = {{u"backups.create"_s, BackupsPage::tr("Back up\u2026")},
                          {u"backups.restore"_s, BackupsPage::tr("Restore\u2026")},
                          {u"backups.browse"_s, BackupsPage::tr("Open a backup\u2026")},
                          {u"backups.open"_s, BackupsPage::tr("Open as a cluster\u2026")}},
             .icon = u"copy"_s,
             .subTab = {u"brokers"_s, BackupsPage::tr("Backups"), 5},
             .keywords = u"restore archive s3 recover"_s}};
}

} // namespace ui::backups
