#include "app/desktop/window.h"

#include "app/desktop/schema_drop.h"
#include "app/desktop/time_places.h"
#include "models/maintenance/throttle_cleaner.h"
#include "ui/shell/error_text.h"
#include "ui/shell/other_page_commands.h"
#include "ui/shell/sidebar_health.h"
#include "ui/widgets/dialog.h"

#include <QMenu>
#include <QTimer>

namespace app::desktop {

using namespace models;
using models::workbench::Services;
using ui::shell::Location;
using ui::theme::Tone;

namespace {
constexpr double kDemoRate = 200; ///< messages a second: enough to see, little for any computer
} // namespace

Window::Window(Services& services, ui::shell::WindowState& state, ui::theme::Appearance& appearance, QObject* parent)
    : QObject(parent), m_services(services), m_appearance(appearance), m_sidebarTimer(new QTimer(this)) {
    registerPages(m_pages, services);
    ui::shell::WindowCommands commands;
    commands.startCluster = [this] { m_clusters->promptForNewCluster(); };
    if (services.connections)
        commands.addConnection = [this] { m_connections->edit({}); };
    commands.startDemo = [this] { startDemo(); };
    commands.allClustersPage = QStringLiteral("audit");
    commands.setDark = [this, &state](bool dark) {
        m_appearance.setChoice(dark ? ui::theme::Choice::Dark : ui::theme::Choice::Light);
        state.setValue(QStringLiteral("window"), QStringLiteral("theme"), dark ? QStringLiteral("dark") : QStringLiteral("light"));
    };
    m_main = std::make_unique<ui::shell::MainWindow>(m_actions, m_pages, state, &services.jobs, commands);
    m_main->setClusterMenu([this](QMenu* menu, const QString& key) { fillClusterMenu(menu, key); });
    new SchemaDrop(*m_main);
    m_clusters = std::make_unique<LocalClusterActions>(services, *m_main, state);
    connect(m_clusters.get(), &LocalClusterActions::started, this, &Window::arrive);
    m_main->setCloseGuard([this] { return mayClose(); });
    m_replays = std::make_unique<InterruptedReplays>(services, *m_main);
    if (services.connections) {
        m_connections = std::make_unique<ConnectionActions>(services, *m_main, m_pages);
        connect(m_connections.get(), &ConnectionActions::changed, this, &Window::refreshSidebar);
    }
    m_actions.add({.id = QStringLiteral("file.forgetSearches"),
                   .text = tr("Clear recent searches"),
                   .menu = QStringLiteral("file"),
                   .explanation = tr("Forgets them now instead of when the window closes"),
                   .run =
                       [this, &state] {
                           state.forget(ui::shell::WindowState::kRecentSearches);
                           m_main->notify({tr("Cleared recent searches"), Tone::Good});
                       }},
                  m_main.get());
    // Gathered: several snapshots a second change the counts.
    m_sidebarTimer->setSingleShot(true);
    m_sidebarTimer->setInterval(100);
    connect(m_sidebarTimer, &QTimer::timeout, this, &Window::refreshSidebar);
    connect(&services, &Services::clustersChanged, this, [this] {
        if (!m_sidebarTimer->isActive())
            m_sidebarTimer->start();
    });
    connect(&services, &Services::historyFailed, this,
            [this](const QString& why) { m_main->notify({tr("Cannot save chart history: %1").arg(why), Tone::Bad}); });
    connect(&services, &Services::alertReported, this, &Window::notifyAlert);
    connect(&services, &Services::alertStoreFailed, this,
            [this](const QString& problem) { m_main->notify({problem, Tone::Bad}); });
    connect(&services, &Services::alertsBlocked, this, [this](const QString& key, const QString& problem) {
        const auto show = [this, key] { m_main->go({key, QStringLiteral("alerts"), {}, {}}); };
        if (!showsAlertsOf(key))
            m_main->notify({problem, Tone::Bad, tr("Show"), show});
    });
    connect(&services, &Services::alertsUnblocked, this,
            [this](const QString&, const QString& problem) { m_main->withdrawNotice(problem); });
    connect(&services, &Services::throttleStuck, this, &Window::notifyStuckThrottle);
    connect(&services.demo, &localcluster::DemoLoad::ended, this, [this](const QString& problem) {
        if (!problem.isEmpty())
            m_main->notify({tr("Stopped producing sample data. %1").arg(problem), Tone::Bad});
    });
    connect(m_main.get(), &ui::shell::MainWindow::currentLocationChanged, this, [this](const Location& place) {
        if (!place.cluster.isEmpty())
            m_services.connectTo(place.cluster);
    });
    m_main->palette().addSource([this](const QString& words, int max) {
        QList<ui::shell::PaletteItem> items;
        if (words.isEmpty())
            return items;
        // By its name, or by what it is and its name: "topic orders".
        const auto fits = [&words](const QString& kind, const QString& name) {
            return ui::shell::paletteScore(name, words) > 0 || ui::shell::paletteScore(kind + u' ' + name, words) > 0;
        };
        QList<ui::shell::SidebarCluster> clusters;
        for (const auto& section : m_main->sections())
            clusters += section.clusters;
        // Of two topics with one name, Enter opens the current cluster's.
        std::stable_partition(clusters.begin(), clusters.end(),
                              [here = m_main->place().cluster](const auto& cluster) { return cluster.key == here; });
        for (const auto& cluster : std::as_const(clusters)) {
            auto* session = m_services.session(cluster.key);
            if (!session)
                continue;
            const QString where = cluster.production ? tr("%1 · production").arg(cluster.name) : cluster.name;
            if (session->topics() && m_pages.find(QStringLiteral("topics")))
                for (const auto& topic : session->topics()->topics)
                    if (items.size() < max && fits(tr("Topic"), topic.name))
                        items.append({tr("Topic"),
                                      topic.name,
                                      where,
                                      {cluster.key, QStringLiteral("topics"), topic.name, {}},
                                      {},
                                      true});
            if (session->groups() && m_pages.find(QStringLiteral("groups")))
                for (const auto& group : session->groups()->groups)
                    if (items.size() < max && fits(tr("Group"), group.id))
                        items.append({tr("Group"),
                                      group.id,
                                      where,
                                      {cluster.key, QStringLiteral("groups"), group.id, {}},
                                      {},
                                      true});
        }
        return items;
    });
    m_main->palette().addSource([this](const QString& words, int) { return messagesAt(m_main->place(), words); });
    m_main->palette().addCommands([this](const QString& words, int) {
        return words.isEmpty() ? QList<ui::shell::PaletteItem>() : ui::shell::commandsOfOtherPages(*m_main, m_pages);
    });
    refreshSidebar();
}

Window::~Window() = default;

void Window::notifyStuckThrottle(const QString& key, const QString& why) {
    const QString name = m_services.session(key)->name();
    const auto show = [this, key] {
        m_main->go({key, QStringLiteral("brokers"), {}, {{QStringLiteral("show"), QStringLiteral("moves")}}});
    };
    m_main->notify({tr("Could not remove the throttle on %1: %2").arg(name, why), Tone::Bad, tr("Show"), show});
}

bool Window::mayClose() {
    if (m_quitQuestion)
        return false;
    QStringList pending;
    for (const auto& section : m_main->sections()) {
        for (const auto& cluster : section.clusters) {
            const auto* changes = m_services.changes(cluster.key);
            const auto* cleaner = changes != nullptr ? changes->findChild<maintenance::ThrottleCleaner*>() : nullptr;
            if (cleaner != nullptr && !cleaner->pendingText().isEmpty())
                pending.append(cleaner->pendingText());
        }
    }
    if (pending.isEmpty())
        return m_clusters->mayClose();
    pending.append(tr("If you quit, replication stays throttled until Samsa runs again and can remove the throttle."));
    auto* dialog = new ui::widgets::Dialog(tr("Quit while a throttle is set?"), pending.join(u'\n'), m_main.get());
    m_quitQuestion = dialog;
    dialog->addChoice(tr("Quit anyway"), ui::theme::ButtonKind::Normal, [this, dialog] {
        dialog->dismiss();
        if (m_clusters->mayClose())
            m_main->closeNow();
    });
    dialog->addChoice(tr("Keep Samsa open"), ui::theme::ButtonKind::Primary, [dialog] { dialog->dismiss(); });
    dialog->open();
    return false;
}

void Window::start(const std::optional<Location>& place) {
    refreshSidebar();
    // A place of a connection can be gone to when the connections have been read.
    const auto wanted = place ? place : m_main->lastLocation();
    if (wanted && m_services.connections && !m_services.connections->isLoaded() && !wanted->cluster.isEmpty() && Services::localName(wanted->cluster).isEmpty()) {
        m_main->go({{}, QStringLiteral("welcome"), {}, {}});
        connect(m_services.connections.get(), &connections::ConnectionStore::loaded, this, [this, place, wanted] {
            start(place || m_services.session(wanted->cluster) ? wanted : std::nullopt);
        }, Qt::SingleShotConnection);
        return;
    }
    if (place) {
        m_main->go(*place);
        return;
    }
    const auto last = m_main->lastLocation();
    if (last && (last->cluster.isEmpty() || m_services.session(last->cluster))) {
        m_main->go(*last);
        return;
    }
    for (const auto& section : m_main->sections())
        for (const auto& cluster : section.clusters)
            if (!cluster.places.isEmpty()) {
                m_main->go(cluster.places.first().location);
                return;
            }
    m_main->go({{}, QStringLiteral("welcome"), {}, {}});
}

void Window::startLocal(double demoRate) {
    m_demoRate = demoRate;
    for (const auto& cluster : m_services.local.clusters()) {
        if (cluster.up && cluster.serving()) {
            m_demoCluster = cluster.name;
            arrive(cluster.name);
            return;
        }
    }
    localcluster::StartOptions options;
    if (!m_services.local.clusters().isEmpty())
        options.name = m_services.local.clusters().first().name;
    m_demoCluster = options.name;
    startCluster(options);
}

void Window::startDemo() {
    // A cluster of its own: nobody's own one is filled with what is made up.
    m_demoRate = kDemoRate;
    localcluster::StartOptions options;
    options.name = m_demoCluster = QStringLiteral("demo");
    if (const auto there = m_services.local.cluster(options.name); there && there->up && there->serving())
        arrive(options.name);
    else
        startCluster(options);
}

void Window::startCluster(const localcluster::StartOptions& options) {
    m_main->notify({tr("Starting the local cluster %1").arg(options.name), Tone::Info});
    m_services.local.start(options, [this, options](const localcluster::Outcome& problem) {
        if (problem)
            m_main->notify({tr("Could not start the local cluster %1: %2").arg(options.name, *problem), Tone::Bad,
                            tr("Try again"), [this, options] { startCluster(options); }});
        else
            arrive(options.name);
    });
}

void Window::arrive(const QString& name) {
    const QString key = Services::localKey(name);
    m_services.connectTo(key);
    refreshSidebar();
    // Who waits for it on one of its pages stays there.
    if (m_services.session(key) && !m_pages.entries().isEmpty() && m_main->place().cluster != key)
        m_main->go({key, m_pages.entries().first().kind, {}, {}});
    m_main->notify({tr("%1 is running").arg(name), Tone::Good});
    if (name != m_demoCluster)
        return;
    m_demoCluster.clear();
    if (m_demoRate > 0 && !m_services.demo.running())
        m_services.demo.start(name, m_demoRate);
}

void Window::notifyAlert(const QString& key, const alerts::Event& event) {
    const QString id = key + u'/' + event.rule.id();
    if (const QString outdated = m_firingNotices.take(id); !outdated.isEmpty())
        m_main->withdrawNotice(outdated);
    if (event.delivery == alerts::Delivery::Silenced)
        return;
    const Location place = !event.rule.group.isEmpty() ? Location{key, QStringLiteral("groups"), event.rule.group, {}}
                                                       : Location{key, QStringLiteral("alerts"), event.rule.id(), {}};
    const auto show = [this, place] {
        m_main->go(place);
        m_main->setWindowState(m_main->windowState() & ~Qt::WindowMinimized);
        m_main->raise();
        m_main->activateWindow();
    };
    const bool resolved = event.status == alerts::Status::Resolved;
    const QString text = QStringLiteral("%1. %2").arg(event.title(), event.text);
    if (!resolved)
        m_firingNotices.insert(id, text);
    if (!showsAlertsOf(key))
        m_main->notify({text, resolved ? Tone::Good : Tone::Warn, tr("Show"), show});
    m_notifier.tell(id, event.title(), event.text, !resolved, show);
}

bool Window::showsAlertsOf(const QString& key) const {
    return m_main->place().cluster == key && m_main->place().kind == u"alerts";
}

void Window::refreshSidebar() {
    QList<ui::shell::SidebarSection> sections{{tr("On this machine"), {}}, {tr("Remote"), {}}};
    const auto places = [this](const QString& key) {
        QList<ui::shell::SidebarEntry> all;
        for (const auto& page : m_pages.entries())
            if (!page.title.isEmpty())
                all.append({{key, page.kind, {}, {}}, page.title, page.count ? page.count(key) : QString()});
        return all;
    };
    for (const auto& cluster : m_services.local.clusters()) {
        ui::shell::SidebarCluster row;
        row.key = Services::localKey(cluster.name);
        row.name = cluster.name;
        int up = 0;
        for (const auto& node : cluster.nodes)
            up += node.state == localcluster::NodeState::Running;
        const int all = static_cast<int>(cluster.nodes.size());
        row.off = !cluster.up;
        if (!cluster.up)
            row.note = tr("stopped");
        else
            row.note = up == all ? tr("%n broker(s)", nullptr, all) : tr("%1 of %2").arg(up).arg(all);
        row.tone = up == all ? Tone::Good : (cluster.serving() || up > 0 ? Tone::Bad : Tone::Warn);
        row.stateText = cluster.up ? tr("%1 of %2 brokers are up").arg(up).arg(all) : tr("stopped");
        auto* session = m_services.session(row.key);
        if (cluster.up && session != nullptr && session->state() != session::SessionState::Idle)
            ui::shell::showHealth(row, *session);
        row.places = places(row.key);
        sections[0].clusters.append(row);
    }
    if (m_services.connections) {
        for (const auto& profile : m_services.connections->profiles()) {
            ui::shell::SidebarCluster row;
            row.key = profile.id;
            row.name = profile.name;
            row.production = profile.production;
            auto* session = m_services.session(profile.id);
            const auto state = session ? session->state() : session::SessionState::Idle;
            row.off = state == session::SessionState::Idle;
            row.tone = state == session::SessionState::Connected
                           ? Tone::Good
                           : (state == session::SessionState::Failed ? Tone::Bad : Tone::Warn);
            switch (state) {
            case session::SessionState::Idle: row.note = profile.production ? tr("production") : tr("not connected"); break;
            case session::SessionState::Connecting: row.note = tr("connecting"); break;
            case session::SessionState::Connected: row.note = profile.production ? tr("production") : QString(); break;
            case session::SessionState::Stale:
                row.note = tr("not responding");
                break;
            case session::SessionState::Failed: {
                row.note = ui::shell::errorText(session->stateError()).title;
                if (row.note.size() > 1 && row.note[1].isLower()) // as the notes above and below it; "TLS" stays
                    row.note[0] = row.note[0].toLower();
                break;
            }
            }
            row.stateText = row.note;
            if (state == session::SessionState::Connected || state == session::SessionState::Stale)
                ui::shell::showHealth(row, *session);
            row.places = places(row.key);
            sections[1].clusters.append(row);
        }
    }
    m_main->setSidebar(sections);
}

void Window::fillClusterMenu(QMenu* menu, const QString& key) {
    const QString name = Services::localName(key);
    if (!name.isEmpty()) {
        m_clusters->fillMenu(menu, name);
        return;
    }
    auto* session = m_services.session(key);
    if (!session)
        return;
    if (m_connections)
        m_connections->fillMenu(menu, key);
    if (session->state() == session::SessionState::Idle)
        menu->addAction(tr("Connect"), this, [this, key] { m_services.connectTo(key); });
    else
        menu->addAction(tr("Disconnect"), this, [session] { session->disconnectFromCluster(); });
}

} // namespace app::desktop
