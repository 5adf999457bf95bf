#include "ui/lab/page_specs.h"

#include "models/problems/problem_log.h"
#include "ui/lab/checkup_page.h"
#include "ui/lab/experiments_page.h"
#include "ui/lab/list_pages.h"
#include "ui/lab/metadata_log_page.h"
#include "ui/lab/scripts_page.h"
#include "ui/lab/traffic_page.h"
#include "ui/lab/wording.h"

namespace ui::lab {

using namespace Qt::StringLiterals;
using models::lab::LabState;
using models::workbench::Services;

namespace {

constexpr qint64 kCountFreshMs = 10'000;

/// A sub-tab's count is left out once its part is no longer polled.
const LabState::Content* freshContent(Services& services, const QString& cluster, LabState::Part part) {
    auto* session = services.session(cluster);
    const auto* lab = session != nullptr ? labOf(services, session) : nullptr;
    const bool isFresh = lab != nullptr && QDateTime::currentMSecsSinceEpoch() - lab->arrivedMs(part) < kCountFreshMs;
    return isFresh ? &lab->content() : nullptr;
}

QString problemCount(Services& services, const QString& cluster, const QString& client) {
    const auto* content = freshContent(services, cluster, LabState::Part::Checkup);
    const auto count =
        content == nullptr ? 0 : std::ranges::count_if(content->checkup.findings, [&client](const auto& finding) {
            return Wording::isProblem(finding) &&
                   (client.isEmpty() || client == finding.client || client == finding.clientName);
        });
    return count > 0 ? QString::number(count) : QString();
}

QString connectionCount(Services& services, const QString& cluster, const QString& name) {
    const auto* content = freshContent(services, cluster, LabState::Part::Clients);
    qsizetype count = 0;
    for (const auto& client : content != nullptr ? content->clients : QList<models::lab::Client>())
        if (name.isEmpty() || name == client.key || name == client.name)
            count += client.connections.size();
    return count > 0 ? QString::number(count) : QString();
}

QString faultCount(Services& services, const QString& cluster) {
    auto* session = services.session(cluster);
    const int count = session != nullptr ? static_cast<int>(labOf(services, session)->content().faults.size()) : 0;
    return count > 0 ? ExperimentsPage::tr("%n fault(s)", nullptr, count) : QString();
}

} // namespace

LabState* labOf(Services& services, models::session::ClusterSession* session) {
    if (auto* known = session->findChild<LabState*>(QString(), Qt::FindDirectChildrenOnly))
        return known;
    auto* lab = new LabState(Services::localName(session->key()), session);
    const auto runs = [&services, lab] {
        const auto cluster = services.local.cluster(lab->cluster());
        return cluster && cluster->up && cluster->engine == u"samsa";
    };
    const auto follow = [lab, runs, wasRunning = std::make_shared<bool>(false)] {
        if (std::exchange(*wasRunning, runs()) == runs())
            return;
        lab->forget();
        if (runs())
            lab->refresh(LabState::Part::Faults);
    };
    QObject::connect(&services.local, &models::localcluster::LocalClusterService::clustersChanged, lab, follow);
    QObject::connect(&services.local, &models::localcluster::LocalClusterService::clusterChanged, lab, follow);
    // A command that adds a fault also writes to the audit log, so the sidebar learns of the fault without polling.
    if (services.audit)
        QObject::connect(services.audit.get(), &models::audit::AuditLog::changed, lab, [lab, runs] {
            if (runs())
                lab->refresh(LabState::Part::Faults);
        });
    QObject::connect(lab, &LabState::changed, &services, [&services, lab, counted = qsizetype(0)]() mutable {
        if (std::exchange(counted, lab->content().faults.size()) != lab->content().faults.size())
            emit services.clustersChanged();
    });
    const auto followStalls = [lab, session] {
        QStringList stalled;
        for (const auto& problem : session->problems()->open())
            if (problem.kind == models::problems::Problem::Kind::Stalled)
                stalled.append(problem.subject);
        lab->setStalledGroups(stalled);
    };
    QObject::connect(session->problems(), &models::problems::ProblemLog::changed, lab, followStalls);
    followStalls();
    follow();
    return lab;
}

QList<shell::PageSpec> pageSpecs(Services& services, const std::function<BytesView(QWidget*)>& makeBytesView) {
    using Make = std::function<shell::Page*(shell::PageContext&, const LabTools&, QWidget*)>;
    const auto spec = [&services, &makeBytesView](const QString& kind, const shell::SubTab& subTab, const Make& make) {
        const auto withTools = [&services, makeBytesView, make](shell::PageContext& context,
                                                                models::session::ClusterSession* session,
                                                                QWidget* parent) {
            return make(context,
                        {session, services.changes(session->key()), labOf(services, session), &services.local,
                         services.masks(session->key()), makeBytesView},
                        parent);
        };
        return shell::PageSpec{.kind = kind,
                               .title = {},
                               .make = shell::clusterPage(services, withTools),
                               .icon = u"experiments"_s,
                               .subTab = subTab,
                               .needsConnection = false};
    };
    const auto page = []<class T>(std::type_identity<T>) -> Make {
        return [](shell::PageContext& context, const LabTools& tools, QWidget* parent) {
            return new T(context, tools, parent);
        };
    };
    const QString lab = u"lab"_s;
    const auto checkup = [&](const QString& kind) {
        return spec(kind, {lab, CheckupPage::tr("Check-up"), 1, std::bind_front(problemCount, std::ref(services))},
                    [kind](shell::PageContext& context, const LabTools& tools, QWidget* parent) {
                        return new CheckupPage(kind, context, tools, parent);
                    });
    };
    auto live = spec(u"experiments"_s, {lab, ExperimentsPage::tr("Experiments"), 0},
                     page(std::type_identity<ExperimentsPage>()));
    live.title = ExperimentsPage::tr("Lab");
    live.section = shell::Section::Cluster;
    live.count = std::bind_front(faultCount, std::ref(services));
    live.isListed = [](const QString& cluster) { return !Services::localName(cluster).isEmpty(); };
    live.countWarns = true;
    live.keywords = u"chaos faults latency outage"_s;
    live.commands = {{u"experiments.fault"_s, LabPage::tr("Add fault")},
                     {u"experiments.heal"_s, ExperimentsPage::tr("Heal all")},
                     {u"experiments.chaos"_s, ExperimentsPage::tr("Run chaos…")},
                     {u"experiments.snapshot"_s, ExperimentsPage::tr("Take snapshot")},
                     {u"experiments.advance"_s, ExperimentsPage::tr("Advance the clock…")}};
    auto scripts =
        spec(u"fault-scripts"_s, {lab, ScriptsPage::tr("Fault scripts"), 4}, page(std::type_identity<ScriptsPage>()));
    scripts.savesWork = true;
    QList ofClients{
        spec(u"traffic"_s, {lab, TrafficPage::tr("Traffic"), 2}, page(std::type_identity<TrafficPage>())),
        spec(u"client-connections"_s,
             {lab, ConnectionsPage::tr("Connections"), 3, std::bind_front(connectionCount, std::ref(services))},
             page(std::type_identity<ConnectionsPage>())),
        checkup(u"client-checkup"_s)};
    ofClients.first().keywords = u"requests protocol capture"_s;
    for (auto& one : ofClients) {
        one.about = u"client"_s;
        one.icon = u"traffic"_s;
    }
    return QList{live, checkup(u"checkup"_s), scripts} + ofClients +
           QList{spec(u"segments"_s, {lab, SegmentsPage::tr("Segments"), 5}, page(std::type_identity<SegmentsPage>())),
                 spec(u"metadata-log"_s, {lab, MetadataLogPage::tr("Metadata log"), 6},
                      page(std::type_identity<MetadataLogPage>()))};
}

} // namespace ui::lab
