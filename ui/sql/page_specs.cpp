#include "ui/sql/page_specs.h"

#include "ui/sql/sql_page.h"

namespace ui::sql {

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto make = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        return new SqlPage(context, session, services.changes(session->key()), services.masks(session->key()), parent);
    };
    return {{.kind = QStringLiteral("sql"),
             .title = SqlPage::tr("SQL"),
             .make = shell::clusterPage(services, make),
             .section = shell::Section::Data,
             .icon = QStringLiteral("columns")}};
}

} // namespace ui::sql
