#include "ui/messages/page_specs.h"

#include "ui/messages/messages_page.h"
#include "ui/messages/profile_page.h"

namespace ui::messages {

using namespace Qt::StringLiterals;

QList<shell::PageSpec> pageSpecs(models::workbench::Services& services) {
    const auto make = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        return new MessagesPage(context, session,
                                {&services.jobs, &services.selections, &services.comparing, services.audit.get(),
                                 services.masks(session->key()), services.changes(session->key())},
                                parent);
    };
    const auto profile = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        return new ProfilePage(context, services.changes(session->key()), services.masks(session->key()), parent);
    };
    return {{.kind = u"messages"_s,
             .title = {},
             .make = shell::clusterPage(services, make),
             .about = shell::kAboutTopic,
             .requiresName = true,
             .commands = {{u"messages.masks"_s, MessagesPage::tr("Masking rules…"), false, u"pii redact"_s}},
             .icon = u"message"_s,
             .subTab = {u"topic"_s, MessagesPage::tr("Messages"), 0},
             .keywords = u"search find browse read consume tail records"_s},
            {.kind = u"profile"_s,
             .title = {},
             .make = shell::clusterPage(services, profile),
             .about = shell::kAboutTopic,
             .requiresName = true,
             .icon = u"topic"_s,
             .subTab = {u"topic"_s, ProfilePage::tr("Profile"), 5},
             .keywords = u"fields statistics"_s}};
}

} // namespace ui::messages
