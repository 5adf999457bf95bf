#include "ui/audit/page_specs.h"

#include "ui/audit/audit_page.h"

namespace ui::audit {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    // Changes to saved connections belong to no cluster.
    const auto changes = [&services](const QString& key) {
        return key.isEmpty() ? services.profileChanges() : services.changes(key);
    };
    const auto servers = [&services](const QString& key) {
        const auto* session = services.session(key);
        if (session == nullptr)
            return QStringList();
        const auto& config = session->config().client;
        return config.servers() + QStringList{config.bootstrapServers};
    };
    const AuditTools tools{services.audit.get(), changes, [&services](const QString& key) { services.connectTo(key); },
                           servers};
    const auto make = [tools](shell::PageContext& context, const QString&, QWidget* parent) {
        return new AuditPage(context, tools, parent);
    };
    return {{.kind = u"audit"_s, .title = AuditPage::tr("Audit log"), .make = make}};
}

} // namespace ui::audit
