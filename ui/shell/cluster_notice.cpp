#include "ui/shell/cluster_notice.h"

#include "models/base/format.h"
#include "models/session/cluster_session.h"
#include "ui/shell/error_text.h"

#include <QCoreApplication>

namespace ui::shell {

namespace {

struct NoticeText {
    Q_DECLARE_TR_FUNCTIONS(ClusterNotice)
};

} // namespace

Pill noQuorumPill(const models::session::QuorumStatus& quorum, bool canStartBrokers) {
    QString text = NoticeText::tr("no quorum");
    if (canStartBrokers && quorum.votersNeeded > 0)
        text = NoticeText::tr("no quorum: start %n more broker(s)", nullptr, quorum.votersNeeded);
    return {text, theme::Tone::Bad,
            NoticeText::tr("The cluster has no quorum because %1. It cannot elect leaders or update its metadata, so "
                           "the state of its partitions is unknown.")
                .arg(quorum.reason)};
}

std::optional<Pill> clusterNotice(const models::session::ClusterSession& session) {
    using models::session::SessionState;
    const auto& brokers = session.brokers();
    if (!brokers)
        return std::nullopt;
    if (brokers->quorum.state == models::session::QuorumState::Lost)
        return noQuorumPill(brokers->quorum, false);
    if (brokers->certainty.isExact())
        return std::nullopt;
    if (session.state() == SessionState::Stale || session.state() == SessionState::Failed)
        return Pill{NoticeText::tr("no answer since %1").arg(models::format::clock(brokers->certainty.sinceMs, false)),
                    theme::Tone::Bad, whatFailed(session.stateError())};
    return Pill{NoticeText::tr("not connected"), theme::Tone::Neutral, models::explanation(brokers->certainty)};
}

models::Certainty certaintyAfter(const std::optional<models::Error>& error, qint64 answeredMs) {
    if (!error)
        return {};
    return answeredMs > 0 ? models::Certainty::stale(answeredMs, error->why) : models::Certainty::unknown(error->why);
}

models::Certainty certaintyOfService(const models::session::ClusterSession& session) {
    using models::session::SessionState;
    const auto code = session.stateError().code;
    const bool isSilent = session.state() == SessionState::Stale ||
                          (session.state() == SessionState::Idle && session.config().local) ||
                          (session.state() == SessionState::Failed &&
                           (code == models::ErrorCode::Unreachable || code == models::ErrorCode::TimedOut));
    return models::session::certaintyOfService(isSilent ? std::nullopt : std::optional(session.health()));
}

void qualify(QList<Pill>& pills, const models::Certainty& certainty, bool isFailing) {
    using Kind = models::Certainty::Kind;
    if (certainty.isUpperBound() && !isFailing)
        return;
    for (Pill& pill : pills)
        if (pill.tone == theme::Tone::Good)
            pill.tone = theme::Tone::Neutral;
    if (certainty.isUpperBound())
        return;
    pills.prepend({certainty.kind == Kind::Stale
                       ? NoticeText::tr("not updated since %1").arg(models::format::clock(certainty.sinceMs, false))
                   : certainty.kind == Kind::Unknown ? NoticeText::tr("partly unknown")
                                                     : NoticeText::tr("incomplete"),
                   certainty.kind == Kind::AtLeast ? theme::Tone::Warn : theme::Tone::Bad, certainty.reason});
}

} // namespace ui::shell
