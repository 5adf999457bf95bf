#include "ui/deadletters/page_specs.h"

#include "ui/deadletters/dead_letters_page.h"

namespace ui::deadletters {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto make = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        return new DeadLettersPage(context, session, {&services.jobs, &services.selections, services.database}, parent);
    };
    return {{.kind = u"deadletters"_s,
             .title = {},
             .make = shell::clusterPage(services, make),
             .about = shell::kAboutTopic}};
}

} // namespace ui::deadletters
