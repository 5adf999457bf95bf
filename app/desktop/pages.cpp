// Which pages there are. A page's folder never knows another's: they meet here only.
#include "app/desktop/welcome_page.h"
#include "app/desktop/window.h"
#include "ui/access/access_page.h"
#include "ui/alerts/alerts_page.h"
#include "ui/audit/audit_page.h"
#include "ui/connections/vault_dialog.h"
#include "ui/deadletters/dead_letters_page.h"
#include "ui/groups/groups_page.h"
#include "ui/maintenance/brokers_page.h"
#include "ui/maintenance/quotas_page.h"
#include "ui/maintenance/transactions_page.h"
#include "ui/messages/messages_page.h"
#include "ui/overview/overview_page.h"
#include "ui/replay/send_page.h"
#include "ui/schemas/schemas_page.h"
#include "ui/settings/settings_page.h"
#include "ui/shell/gallery_page.h"
#include "ui/topics/compaction_page.h"
#include "ui/topics/topics_page.h"

#include <QCoreApplication>

namespace app::desktop {

using ui::shell::Page;
using ui::shell::PageContext;
using namespace models;

namespace {
QString tr(const char* text) { return QCoreApplication::translate("Pages", text); }

template <class ClusterPage>
ui::shell::PageRegistry::Factory factoryOf(Services& services) {
    return [&services](PageContext& context, const QString& cluster, QWidget* parent) -> Page* {
        auto* session = services.session(cluster);
        return session ? new ClusterPage(context, session, services.changes(cluster), parent) : nullptr;
    };
}

Page* makeAlertsPage(Services& services, PageContext& context, const QString& cluster, QWidget* parent) {
    if (!services.session(cluster))
        return nullptr;
    auto* secrets = services.secrets.get();
    const auto openVault = [secrets](QWidget* near, const std::function<void()>& opened) {
        auto* dialog = new ui::connections::VaultDialog(
            secrets, tr(QT_TRANSLATE_NOOP("Pages", "The webhook's URL is kept in the vault.")), near);
        QObject::connect(dialog, &ui::connections::VaultDialog::opened, near, opened);
        dialog->open();
    };
    return new ui::alerts::AlertsPage(
        context, {services.alerts(cluster), services.webhook(cluster), secrets, openVault}, parent);
}
} // namespace

// What the name of a place is, where pages share it.
static const QString kTopic = QStringLiteral("topic");

void registerPages(ui::shell::PageRegistry& pages, Services& services) {
    // A page of a cluster that is not known is not made: the window says that there is no such place.
    pages.add({QStringLiteral("overview"), tr(QT_TRANSLATE_NOOP("Pages", "Overview")), [&services](PageContext& context, const QString& cluster, QWidget* parent) -> Page* {
                   auto* session = services.session(cluster);
                   return session ? new ui::overview::OverviewPage(context, session, services.changes(cluster), &services.local, Services::localName(cluster), parent) : nullptr;
               }});
    pages.add({QStringLiteral("topics"), tr(QT_TRANSLATE_NOOP("Pages", "Topics")), [&services](PageContext& context, const QString& cluster, QWidget* parent) -> Page* {
                   auto* session = services.session(cluster);
                   return session ? new ui::topics::TopicsPage(context, session, services.changes(cluster), parent) : nullptr;
               }, kTopic});
    pages.add({QStringLiteral("messages"), tr(QT_TRANSLATE_NOOP("Pages", "Messages")), [&services](PageContext& context, const QString& cluster, QWidget* parent) -> Page* {
                   auto* session = services.session(cluster);
                   return session ? new ui::messages::MessagesPage(context, session, {&services.jobs, &services.selections, &services.comparing}, parent) : nullptr;
               }, kTopic, true});
    pages.add({QStringLiteral("send"), tr(QT_TRANSLATE_NOOP("Pages", "Send")), [&services](PageContext& context, const QString& cluster, QWidget* parent) -> Page* {
                   auto* session = services.session(cluster);
                   return session ? new ui::replay::SendPage(context, session, services.changes(cluster), {services.database, [&services] {
                                        QList<ui::replay::Endpoint> all;
                                        for (auto* one : services.connected())
                                            all.append({one->key(), one->name(), one->config().client, services.changes(one->key())});
                                        return all;
                                    }, &services.selections}, parent)
                                  : nullptr;
               }, kTopic, true});
    pages.add({QStringLiteral("groups"), tr(QT_TRANSLATE_NOOP("Pages", "Groups")), [&services](PageContext& context, const QString& cluster, QWidget* parent) -> Page* {
                   auto* session = services.session(cluster);
                   return session ? new ui::groups::GroupsPage(context, session, services.changes(cluster), services.alerts(cluster), parent) : nullptr;
               }});
    pages.add({QStringLiteral("schemas"), tr(QT_TRANSLATE_NOOP("Pages", "Schemas")),
               [&services](PageContext& context, const QString& cluster, QWidget* parent) -> Page* {
                   auto* session = services.session(cluster);
                   return session ? new ui::schemas::SchemasPage(context, session, services.changes(cluster), parent)
                                  : nullptr;
               }});
    pages.add({QStringLiteral("settings"), tr(QT_TRANSLATE_NOOP("Pages", "Settings")), [&services](PageContext& context, const QString& cluster, QWidget* parent) -> Page* {
                   auto* session = services.session(cluster);
                   return session ? new ui::settings::SettingsPage(context, session, services.changes(cluster), parent) : nullptr;
               }});
    // Of one topic: reached from it, not listed.
    pages.add({QStringLiteral("deadletters"),
               {},
               [&services](PageContext& context, const QString& cluster, QWidget* parent) -> Page* {
                   auto* session = services.session(cluster);
                   return session
                              ? new ui::deadletters::DeadLettersPage(
                                    context, session, {&services.jobs, &services.selections, services.database}, parent)
                              : nullptr;
               },
               kTopic});
    pages.add({QStringLiteral("compaction"), {}, [&services](PageContext& context, const QString& cluster, QWidget* parent) -> Page* {
                   auto* session = services.session(cluster);
                   return session ? new ui::topics::CompactionPage(
                                        context, session, services.changes(cluster),
                                        {&services.jobs,
                                         [&services, name = Services::localName(cluster)] {
                                             QMap<int, QStringList> directories;
                                             if (const auto local = services.local.cluster(name))
                                                 for (const auto& node : local->nodes)
                                                     directories.insert(node.id, node.logDirectories);
                                             return directories;
                                         }},
                                        parent)
                                  : nullptr;
               }, kTopic});
    pages.add({QStringLiteral("access"), tr(QT_TRANSLATE_NOOP("Pages", "Access")), [&services](PageContext& context, const QString& cluster, QWidget* parent) -> Page* {
                   auto* session = services.session(cluster);
                   return session ? new ui::access::AccessPage(context, session, services.changes(cluster), parent) : nullptr;
               }});
    pages.add({QStringLiteral("quotas"), tr(QT_TRANSLATE_NOOP("Pages", "Quotas")),
               factoryOf<ui::maintenance::QuotasPage>(services)});
    pages.add({QStringLiteral("brokers"), tr(QT_TRANSLATE_NOOP("Pages", "Brokers")),
               factoryOf<ui::maintenance::BrokersPage>(services)});
    pages.add({QStringLiteral("transactions"), tr(QT_TRANSLATE_NOOP("Pages", "Transactions")),
               factoryOf<ui::maintenance::TransactionsPage>(services)});
    pages.add({QStringLiteral("alerts"), tr(QT_TRANSLATE_NOOP("Pages", "Alerts")),
               std::bind_front(makeAlertsPage, std::ref(services))});
    ui::audit::AuditTools audit{services.audit.get(), [&services](const QString& key) { return services.changes(key); },
                                [&services](const QString& key) { services.connectTo(key); },
                                [&services](const QString& key) {
                                    auto* session = services.session(key);
                                    const auto& config = session ? session->config().client : client::ClientConfig();
                                    return session ? config.servers() + QStringList{config.bootstrapServers}
                                                   : QStringList();
                                }};
    pages.add({QStringLiteral("audit"), tr(QT_TRANSLATE_NOOP("Pages", "Audit log")),
               [audit = std::move(audit)](PageContext& context, const QString&, QWidget* parent) -> Page* {
                   return new ui::audit::AuditPage(context, audit, parent);
               }});
    pages.add({QStringLiteral("welcome"), {}, [&services](PageContext& context, const QString&, QWidget* parent) -> Page* {
                   return new WelcomePage(context, [&services] { return !services.local.clusters().isEmpty() || (services.connections && !services.connections->profiles().isEmpty()); }, parent);
               }});
    pages.add({QStringLiteral("gallery"), {}, [](PageContext& context, const QString&, QWidget* parent) -> Page* { return new ui::shell::GalleryPage(context, parent); }});
}

} // namespace app::desktop
