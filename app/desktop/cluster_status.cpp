#include "app/desktop/cluster_status.h"

#include "app/desktop/all_clusters.h"
#include "models/base/format.h"
#include "models/watch/watcher.h"
#include "ui/overview/problems.h"
#include "ui/shell/error_text.h"
#include "ui/shell/sidebar_health.h"
#include "ui/shell/unreachable.h"

#include <QCoreApplication>

namespace app::desktop {

using namespace Qt::StringLiterals;
using models::localcluster::Pause;
using models::session::SessionState;
using models::workbench::Services;
using ui::shell::SidebarCluster;
using ui::theme::Tone;

namespace {

constexpr int kFewTopics = 12;

struct StatusText {
    Q_DECLARE_TR_FUNCTIONS(ClusterStatus)
};

SidebarCluster localRow(Services& services, const models::localcluster::LocalCluster& cluster) {
    SidebarCluster row;
    row.key = Services::localKey(cluster.name);
    row.name = cluster.name;
    const auto up = std::ranges::count(cluster.nodes, models::localcluster::NodeState::Running,
                                       &models::localcluster::LocalNode::state);
    const int all = static_cast<int>(cluster.nodes.size());
    row.off = !cluster.up;
    if (!cluster.up)
        row.note = StatusText::tr("stopped");
    else if (cluster.unanswered)
        row.note = StatusText::tr("connecting");
    else
        row.note =
            up == all ? StatusText::tr("%n broker(s)", nullptr, all) : StatusText::tr("%1 of %2 up").arg(up).arg(all);
    row.tone = up == all ? Tone::Good : (cluster.serving() || up > 0 ? Tone::Bad : Tone::Warn);
    row.stateText =
        cluster.up && !cluster.unanswered ? StatusText::tr("%1 of %2 brokers are up").arg(up).arg(all) : row.note;
    const auto* session = services.session(row.key);
    if (cluster.up && session != nullptr && session->state() != SessionState::Idle)
        ui::shell::showHealth(row, *session);
    if (cluster.up && cluster.pause != Pause::None) {
        row.tone = Tone::Warn;
        row.stateText = row.note = cluster.pause == Pause::Snapshot ? StatusText::tr("paused for a snapshot")
                                                                    : StatusText::tr("being rewound");
    }
    row.summary = StatusText::tr("Local, %1").arg(row.note);
    return row;
}

QString brokersNote(const models::session::BrokersSnapshot& snapshot) {
    using models::session::Broker;
    const auto& brokers = snapshot.brokers;
    const int all = static_cast<int>(brokers.size());
    if (std::ranges::none_of(brokers, models::session::isFailing, &Broker::state))
        return StatusText::tr("%n broker(s)", nullptr, all);
    const auto up = std::ranges::count(brokers, models::session::BrokerState::Up, &Broker::state);
    return StatusText::tr("%1 of %2 up").arg(up).arg(all);
}

SidebarCluster remoteRow(const models::session::ClusterSession& session) {
    SidebarCluster row;
    row.key = session.key();
    row.name = session.name();
    row.production = session.config().production;
    const SessionState state = session.state();
    row.off = state == SessionState::Idle;
    row.tone = state == SessionState::Connected ? Tone::Good : (state == SessionState::Failed ? Tone::Bad : Tone::Warn);
    switch (state) {
    case SessionState::Idle:
        row.note = StatusText::tr("not connected");
        break;
    case SessionState::Connecting:
        row.note = StatusText::tr("connecting");
        break;
    case SessionState::Connected:
        row.note = session.brokers() ? brokersNote(*session.brokers()) : StatusText::tr("connected");
        break;
    case SessionState::Stale:
        row.note = StatusText::tr("not responding");
        break;
    case SessionState::Failed:
        row.note = ui::shell::errorText(session.stateError()).title;
        // "TLS" keeps its capital, and so do German nouns.
        if (row.note.size() > 1 && row.note[1].isLower() && QLocale().language() != QLocale::German)
            row.note[0] = row.note[0].toLower();
        break;
    }
    row.stateText = row.note;
    if (state == SessionState::Connected || state == SessionState::Stale)
        ui::shell::showHealth(row, session);
    row.summary = (row.production ? StatusText::tr("Production, %1") : StatusText::tr("Remote, %1")).arg(row.note);
    if (row.needsProductionNote() && (row.off || row.tone == Tone::Good))
        row.note = StatusText::tr("production");
    return row;
}

/// An entry shows the first count that its page or another of its family has.
ui::shell::SidebarEntry sidebarEntry(const ui::shell::PageRegistry& pages, const ui::shell::PageSpec& entry,
                                     const ui::shell::Location& place) {
    const auto family = pages.subTabsOf(entry.kind);
    for (const auto* page : family.isEmpty() ? QList{&entry} : family)
        if (const auto count = page->count ? page->count(place.cluster) : ui::shell::PageCount(); !count.text.isEmpty())
            return {place, entry.title, count.text, entry.section, entry.icon, page->countWarns, count.doubt};
    return {place, entry.title, {}, entry.section, entry.icon};
}

} // namespace

QList<ui::shell::SidebarSection> sidebarSections(Services& services, const ui::shell::PageRegistry& pages) {
    QList<ui::shell::SidebarSection> sections{{StatusText::tr("On this machine"), {}}, {StatusText::tr("Remote"), {}}};
    for (const auto& cluster : services.local.clusters())
        sections[0].clusters.append(localRow(services, cluster));
    if (services.connections)
        for (const auto& profile : services.connections->profiles())
            if (const auto* session = services.session(profile.id))
                sections[1].clusters.append(remoteRow(*session));
    const auto entries = pages.sidebarEntries();
    for (auto& section : sections) {
        for (SidebarCluster& row : section.clusters) {
            const auto* session = services.session(row.key);
            row.isConnected = session != nullptr && session->state() == SessionState::Connected;
            if (session != nullptr && session->isProtected())
                row.lockIcon = session->isReadOnly() ? u"lock"_s : u"unlock"_s;
            if (const auto* watcher = row.off ? nullptr : services.watcher(row.key))
                ui::overview::showProblems(row, ui::overview::attentionOf(row.key, watcher->attention()));
            for (const auto* entry : entries)
                if (const auto* page = pages.listedPageOf(*entry, row.key))
                    row.places.append(sidebarEntry(pages, *entry, {row.key, page->kind, {}, {}}));
        }
    }
    return sections;
}

QStringList sidebarTopics(Services& services, const QString& key, QStringList wanted) {
    const auto* session = services.session(key);
    if (session == nullptr || !session->topics())
        return wanted;
    const auto& all = *session->topics();
    wanted.removeIf([&all](const QString& name) { return all.find(name) == nullptr; });
    QStringList few;
    for (const auto& topic : all.topics) {
        if (!topic.internal && !topic.name.startsWith(u'_'))
            few.append(topic.name);
        if (few.size() > kFewTopics)
            return wanted;
    }
    return wanted + few;
}

ui::shell::BandContent connectionBand(Services& services, const ui::shell::ActionRegistry& actions,
                                      const QString& key) {
    const auto* session = services.session(key);
    if (session == nullptr)
        return {};
    const auto button = [&actions](const QString& text, const QString& id) {
        auto* action = actions.find(id);
        return action != nullptr ? decltype(ui::shell::BandContent::buttons){{text, action}}
                                 : decltype(ui::shell::BandContent::buttons){};
    };
    const QString name = session->name();
    const QString stale = session->lastAnswerMs() == 0 ? QString()
                                                       : StatusText::tr("What you see is from %1 or earlier.")
                                                             .arg(models::format::dayAndClock(session->lastAnswerMs()));
    const auto local = services.local.cluster(Services::localName(key));
    if (session->config().local && !local)
        return {StatusText::tr("%1 was deleted.").arg(name), stale, Tone::Warn, u"warning"_s,
                button(StatusText::tr("Close tab"), u"tab.close"_s)};
    if (local && local->pause != Pause::None)
        return {(local->pause == Pause::Snapshot ? StatusText::tr("%1 is paused while Samsa takes a snapshot.")
                                                 : StatusText::tr("%1 is being rewound."))
                    .arg(name),
                {},
                Tone::Warn,
                u"pause"_s};
    if (local && !local->up)
        return {StatusText::tr("%1 is stopped.").arg(name),
                stale.isEmpty() ? StatusText::tr("Its data is kept.") : stale, Tone::Warn, u"stop"_s,
                button(StatusText::tr("Start"), ui::shell::kStartCluster)};
    const auto showBrokers = button(StatusText::tr("Show brokers"), ui::shell::kToOverview);
    if (session->state() == SessionState::Idle && local && !local->serving())
        return {StatusText::tr("%1 is not ready.").arg(name), StatusText::tr("Its brokers are starting or down."),
                Tone::Warn, u"warning"_s, showBrokers};
    if (session->state() == SessionState::Idle && !local)
        return {StatusText::tr("%1 is not connected.").arg(name), stale, Tone::Warn, u"cluster"_s,
                button(StatusText::tr("Connect"), ui::shell::kConnectCluster)};
    if (const auto& brokers = session->brokers(); session->state() == SessionState::Connected && brokers &&
                                                  brokers->quorum.state == models::session::QuorumState::Lost)
        return {StatusText::tr("%1 has no quorum.").arg(name),
                StatusText::tr("It cannot elect leaders or change its metadata, so what you see may be out of date."),
                Tone::Bad, u"failed"_s, showBrokers};
    if (session->state() != SessionState::Failed && session->state() != SessionState::Stale)
        return {};
    const models::Error& error = session->stateError();
    const auto edit = button(StatusText::tr("Edit connection…"), u"connection.edit"_s);
    if (error.code == models::ErrorCode::Locked) {
        if (needsVault(services, key))
            return {StatusText::tr("The vault is locked."), StatusText::tr("It holds the password for %1.").arg(name),
                    Tone::Warn, u"lock"_s, button(StatusText::tr("Unlock the vault…"), u"vault.unlock"_s)};
        return {StatusText::tr("%1 needs a password.").arg(name), error.why, Tone::Warn, u"lock"_s, edit};
    }
    return {ui::shell::unreachableTitle(name, error.code) + u'.', stale.isEmpty() ? ui::shell::nextStep(error) : stale,
            Tone::Bad, u"failed"_s,
            local ? showBrokers : button(StatusText::tr("Try again"), ui::shell::kConnectCluster) + edit};
}

} // namespace app::desktop
