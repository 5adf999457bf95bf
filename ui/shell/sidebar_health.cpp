#include "ui/shell/sidebar_health.h"

#include "models/base/format.h"
#include "ui/shell/health_tone.h"

#include <QCoreApplication>

namespace ui::shell {

using models::Certainty;
using models::session::ClusterSession;

namespace {

struct SidebarText {
    Q_DECLARE_TR_FUNCTIONS(SidebarHealth)
};

PageCount sidebarCount(qint64 count, const Certainty& own, const ClusterSession& session) {
    const Certainty certainty = session.brokers() ? models::weakest(own, session.brokers()->certainty) : own;
    const bool saysNothing = count == 0 && !certainty.isExact();
    return {models::format::count(saysNothing ? -1 : count), models::explanation(certainty)};
}

Certainty hiddenFromLogin() {
    return Certainty::atLeast(SidebarText::tr("this login may not see all of them"));
}

} // namespace

void showHealth(SidebarCluster& row, const ClusterSession& session) {
    using theme::Tone;
    const auto health = session.health();
    const bool unanswered = session.state() == models::session::SessionState::Stale;
    const Tone tone = unanswered ? Tone::Bad : toneOf(health.level);
    if (row.tone == Tone::Good || tone == Tone::Bad)
        row.tone = tone;
    QString problem;
    if (unanswered)
        problem = SidebarText::tr("not responding");
    else if (health.quorum.state == models::session::QuorumState::Lost)
        problem = SidebarText::tr("no quorum");
    if (!problem.isEmpty())
        row.note = problem;
    else if (tone == Tone::Bad && health.brokersDown.value > 0)
        problem = SidebarText::tr("%n broker(s) down", nullptr, static_cast<int>(health.brokersDown.value));
    else if (tone == Tone::Bad)
        problem = SidebarText::tr("some partitions cannot be written to");
    else if (tone == Tone::Warn)
        problem = SidebarText::tr("some partitions are under-replicated");
    else if (tone == Tone::Neutral)
        problem = SidebarText::tr("health unknown");
    if (!problem.isEmpty() && problem != row.stateText)
        row.stateText = row.stateText.isEmpty() ? problem : SidebarText::tr("%1; %2").arg(row.stateText, problem);
}

PageCount topicCount(const ClusterSession& session) {
    if (!session.topics())
        return {};
    const auto count = std::ranges::count(session.topics()->topics, false, &models::session::Topic::internal);
    const auto& brokers = session.brokers();
    const bool partial =
        (brokers && !brokers->visibility.hiddenTopics.isEmpty()) || (count == 0 && session.hasLimitedAccess());
    return sidebarCount(count, partial ? hiddenFromLogin() : Certainty(), session);
}

PageCount groupCount(const ClusterSession& session) {
    if (!session.groups())
        return {};
    const auto& brokers = session.brokers();
    const bool partial = brokers && !brokers->visibility.hiddenGroups.isEmpty();
    return sidebarCount(session.groups()->groups.size(), partial ? hiddenFromLogin() : session.groups()->completeness,
                        session);
}

} // namespace ui::shell
