#include "ui/overview/page_specs.h"

#include "ui/overview/overview_page.h"

namespace ui::overview {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto make = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        return new OverviewPage(context, session, services.changes(session->key()), &services.local,
                                models::workbench::Services::localName(session->key()), parent);
    };
    return {{.kind = u"overview"_s,
             .title = OverviewPage::tr("Overview"),
             .make = shell::clusterPage(services, make),
             .section = shell::Section::Top,
             .icon = u"overview"_s,
             .needsConnection = false}};
}

} // namespace ui::overview
