#include "app/desktop/all_clusters.h"

#include "models/problems/problem_log.h"
#include "ui/overview/attention_card.h"

#include <QCoreApplication>

namespace app::desktop {

using namespace Qt::StringLiterals;
using models::session::ClusterSession;
using models::workbench::Services;
using ui::clusters::ClusterFacts;

namespace {

struct AllClustersText {
    Q_DECLARE_TR_FUNCTIONS(AllClusters)
};

constexpr QLatin1StringView kConnectedKey("connected");

ui::shell::Location allClustersPlace() {
    return {{}, ui::shell::kAllClusters, {}, {}};
}

QList<ui::clusters::WatchedCluster> watchedClusters(Services& services) {
    QList<ui::clusters::WatchedCluster> clusters;
    for (const auto& local : services.local.clusters())
        if (const auto* watcher = services.watcher(Services::localKey(local.name)))
            clusters.append({.watcher = watcher, .local = local});
    if (services.connections)
        for (const auto& profile : services.connections->profiles())
            if (const auto* watcher = services.watcher(profile.id))
                clusters.append({.watcher = watcher, .needsVault = needsVault(services, profile.id)});
    return clusters;
}

/// The commands of a local broker need its cluster's overview, so their buttons lead there.
ui::shell::Problem withinAllClusters(ui::shell::Problem problem, const QString& key) {
    if (problem.button.isEmpty() || problem.place.view.contains(models::problems::kButtonCommand)) {
        problem.button = AllClustersText::tr("Open");
        problem.place = {key, u"overview"_s, {}, {}};
    }
    return problem;
}

ui::overview::Attention attentionOfAll(const QList<ClusterFacts>& clusters) {
    using Standing = ClusterFacts::Standing;
    ui::overview::Attention all;
    QList<qint64> muted;
    QList<ui::shell::Problem> recovering;
    for (const ClusterFacts& facts : clusters) {
        const auto problems = ui::overview::attentionOf(facts.key, facts.attention).problems;
        for (qsizetype i = 0; i < problems.size(); ++i)
            (facts.attention.problems[i].isRecovering ? recovering : all.problems)
                .append(withinAllClusters(problems[i], facts.key));
        if (facts.attention.muted)
            muted += facts.attention.muted->records;
        const bool isUnchecked = facts.standing == Standing::Troubled
                                     ? !facts.answers
                                     : facts.standing != Standing::Fine && facts.standing != Standing::Stopped;
        if (isUnchecked)
            all.unchecked.append(facts.answers ? AllClustersText::tr("parts of %1").arg(facts.name) : facts.name);
        all.isChecking = all.isChecking || facts.standing == Standing::Checking;
    }
    all.problems += recovering;
    if (!muted.isEmpty())
        all.muted = {.tone = ui::theme::Tone::Neutral,
                     .label = AllClustersText::tr("Muted"),
                     .sentence =
                         AllClustersText::tr("You have muted %n problem(s).", nullptr, static_cast<int>(muted.size())),
                     .button = {},
                     .place = {},
                     .records = muted};
    return all;
}

void unmuteAll(Services& services) {
    for (const auto& cluster : watchedClusters(services))
        if (const auto muted = cluster.watcher->attention().muted)
            cluster.watcher->clusterSession().problems()->mute(muted->records + muted->repeated, 0);
}

ui::clusters::ProblemList makeProblemList(Services& services, ui::shell::PageContext& context,
                                          const std::function<void()>& changed, QWidget* parent) {
    using ui::overview::AttentionCard;
    auto* card = new AttentionCard(parent);
    QObject::connect(card, &AttentionCard::chosen, card, [&context](const auto& place) { context.go(place); });
    QObject::connect(card, &AttentionCard::muteWanted, card,
                     [&services, changed](const QList<qint64>& records, qint64 untilMs, const QString& key) {
                         if (untilMs == 0)
                             unmuteAll(services);
                         else if (const auto* session = services.session(key))
                             session->problems()->mute(records, untilMs);
                         changed();
                     });
    return {card, [card](const QList<ClusterFacts>& clusters, qint64 nowMs) {
                QHash<QString, QString> names;
                for (const ClusterFacts& facts : clusters)
                    names.insert(facts.key, facts.name);
                card->setClusters(names);
                card->setAttention(attentionOfAll(clusters), nowMs);
            }};
}

void connectRemembered(Services& services, const ui::shell::PageContext& context, QObject* page) {
    if (!services.connections)
        return;
    const auto connectEach = [&services, keys = context.state(allClustersPlace(), kConnectedKey).toStringList()] {
        for (const QString& key : keys)
            services.connectTo(key);
    };
    if (services.connections->isLoaded())
        connectEach();
    else
        QObject::connect(services.connections.get(), &models::connections::ConnectionStore::loaded, page, connectEach,
                         Qt::SingleShotConnection);
}

} // namespace

ui::shell::PageSpec allClustersSpec(Services& services, const ClusterCommands& commands) {
    const auto make = [&services, commands](ui::shell::PageContext& context, const QString&, QWidget* parent) {
        auto* page =
            new ui::clusters::ClustersPage(context,
                                           {std::bind_front(watchedClusters, std::ref(services)), commands.open,
                                            commands.remedy, std::bind_front(makeProblemList, std::ref(services))},
                                           parent);
        connectRemembered(services, context, page);
        return page;
    };
    return {.kind = ui::shell::kAllClusters,
            .title = {},
            .make = make,
            .icon = u"overview"_s,
            .redirect = [](const ui::shell::Location&) { return allClustersPlace(); },
            .needsConnection = false};
}

void rememberConnections(Services& services, ui::shell::PageContext& window, QObject* owner) {
    const auto note = [&window](const ClusterSession* session) {
        QStringList keys = window.state(allClustersPlace(), kConnectedKey).toStringList();
        const bool isConnected = session->state() != models::session::SessionState::Idle;
        if (keys.contains(session->key()) == isConnected)
            return;
        if (isConnected)
            keys.append(session->key());
        else
            keys.removeAll(session->key());
        window.setState(allClustersPlace(), kConnectedKey, keys);
    };
    const auto follow = [note, owner](const ClusterSession* session) {
        if (!session->config().local) // A local cluster is connected whenever it runs.
            QObject::connect(session, &ClusterSession::stateChanged, owner, [note, session] { note(session); });
    };
    QObject::connect(&services, &Services::sessionCreated, owner, follow);
    // A window that opens again while Samsa keeps watching finds its sessions made.
    std::ranges::for_each(services.findChildren<ClusterSession*>(Qt::FindDirectChildrenOnly), follow);
}

bool needsVault(Services& services, const QString& key) {
    const auto* profile = services.connections ? services.connections->find(key) : nullptr;
    return profile != nullptr && profile->place == models::connections::SecretStorage::Vault &&
           services.secrets->vault() != models::secrets::VaultState::Open;
}

} // namespace app::desktop
