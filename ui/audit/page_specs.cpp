#include "ui/audit/page_specs.h"

#include "models/workbench/all_operations.h"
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
    const auto connectTo = [&services](const QString& key) { services.connectTo(key); };
    // The registry of operations is built when it is first needed, and not at the window's start.
    const auto make = [=, &services](shell::PageContext& context, const QString&, QWidget* parent) {
        return new AuditPage(
            context, {services.audit.get(), changes, connectTo, servers, &models::workbench::allOperations()}, parent);
    };
    return {{.kind = u"audit"_s,
             .title = AuditPage::tr("History"),
             .make = make,
             .section = shell::Section::Cluster,
             .icon = u"history"_s,
             .needsConnection = false,
             .keywords = u"undo revert audit log activity changes kept copies"_s}};
}

} // namespace ui::audit
