#include "ui/manual/page_specs.h"

#include "ui/manual/manual_page.h"
#include "ui/manual/places.h"
#include "ui/shell/manual_link.h"

namespace ui::manual {

QList<shell::PageSpec> pageSpecs() {
    const auto make = [](shell::PageContext& context, const QString&, QWidget* parent) {
        return new ManualPage(context, parent);
    };
    return {{.kind = shell::kManualPage,
             .title = {},
             .make = make,
             .icon = QStringLiteral("manual"),
             .redirect = redirectFromSubject,
             .needsConnection = false}};
}

} // namespace ui::manual
