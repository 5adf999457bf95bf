#include "ui/compose/page_specs.h"

#include "ui/compose/compose_page.h"

namespace ui::compose {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto make = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        const QString key = session->key();
        return new ComposePage(context, {session, services.changes(key), services.database, services.masks(key)},
                               parent);
    };
    return {{.kind = u"send"_s,
             .title = {},
             .make = shell::clusterPage(services, make),
             .about = shell::kAboutTopic,
             .requiresName = true,
             .icon = u"send"_s,
             .subTab = {u"send"_s, ComposePage::tr("Compose"), 0},
             .savesWork = true,
             .keywords = u"send produce producer publish write"_s,
             .topicLink = {ComposePage::tr("Send…"), true}}};
}

} // namespace ui::compose
