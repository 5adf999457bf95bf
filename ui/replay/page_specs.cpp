#include "ui/replay/page_specs.h"

#include "ui/replay/send_page.h"

namespace ui::replay {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto connected = [&services] {
        QList<Endpoint> all;
        for (auto* session : services.connected())
            all.append({session->key(), session->name(), session->config().client, services.changes(session->key())});
        return all;
    };
    const auto make = [&services, connected](shell::PageContext& context, auto* session, QWidget* parent) {
        return new SendPage(context, session, services.changes(session->key()),
                            {services.database, connected, &services.selections}, parent);
    };
    return {{.kind = u"send"_s,
             .title = SendPage::tr("Send"),
             .make = shell::clusterPage(services, make),
             .about = shell::kAboutTopic,
             .requiresName = true}};
}

} // namespace ui::replay
