#include "ui/replay/page_specs.h"

#include "ui/replay/copy_page.h"
#include "ui/replay/import_page.h"

namespace ui::replay {

using namespace Qt::StringLiterals;
using models::workbench::Services;

namespace {

sending::ReplayTools replayToolsOf(Services& services) {
    sending::ReplayTools tools;
    tools.database = services.database;
    tools.selections = &services.selections;
    tools.clusters = [&services] {
        QList<sending::ClusterChoice> all;
        for (const auto& cluster : services.local.clusters())
            all.append({Services::localKey(cluster.name), cluster.name, true, !cluster.up});
        if (services.connections)
            for (const auto& profile : services.connections->profiles())
                all.append({profile.id, profile.name});
        return all;
    };
    tools.endpoint = [&services](const QString& key) {
        auto* session = services.session(key);
        return session != nullptr ? sending::Endpoint{session, services.changes(key), services.masks(key)}
                                  : sending::Endpoint();
    };
    tools.connectTo = [&services](const QString& key) { services.connectTo(key); };
    tools.start = [&services](const QString& key, const std::function<void(const QString&)>& failed) {
        models::localcluster::StartOptions options;
        options.name = Services::localName(key);
        services.local.start(options, [&services, key, failed](const models::localcluster::Outcome& problem) {
            if (problem)
                failed(*problem);
            else
                services.connectTo(key);
        });
    };
    return tools;
}

} // namespace

QList<shell::PageSpec> pageSpecs(Services& services) {
    const auto makeCopy = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        return new CopyPage(context, replayToolsOf(services), session->key(), parent);
    };
    const auto makeImport = [&services](shell::PageContext& context, auto* session, QWidget* parent) {
        return new ImportPage(context, replayToolsOf(services), session->key(), parent);
    };
    return {{.kind = u"copy"_s,
             .title = {},
             .make = shell::clusterPage(services, makeCopy),
             .about = shell::kAboutTopic,
             .icon = u"copy"_s,
             .subTab = {u"send"_s, CopyPage::tr("Send again"), 1},
             .keywords = u"replay resend reprocess redrive copy"_s},
            {.kind = u"import"_s,
             .title = {},
             .make = shell::clusterPage(services, makeImport),
             .about = shell::kAboutTopic,
             .commands = {{u"import.file"_s, ImportPage::tr("Import messages from a file…")}},
             .icon = u"import"_s,
             .subTab = {u"send"_s, ImportPage::tr("Import"), 2},
             .keywords = u"upload csv"_s}};
}

} // namespace ui::replay
