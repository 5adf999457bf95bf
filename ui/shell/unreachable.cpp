#include "ui/shell/unreachable.h"

#include "models/session/cluster_session.h"
#include "ui/shell/error_text.h"
#include "ui/shell/page.h"
#include "ui/widgets/state_view.h"

#include <QCoreApplication>

namespace ui::shell {

namespace {

struct Text {
    Q_DECLARE_TR_FUNCTIONS(Unreachable)
};

} // namespace

QString unreachableTitle(const QString& cluster, models::ErrorCode code) {
    using models::ErrorCode;
    switch (code) {
    case ErrorCode::AuthenticationFailed:
        return Text::tr("%1 refused the login").arg(cluster);
    case ErrorCode::TlsFailed:
        return Text::tr("No secure connection to %1").arg(cluster);
    case ErrorCode::Invalid:
        return Text::tr("Cannot connect to %1 with these settings").arg(cluster);
    default:
        return Text::tr("%1 is not responding").arg(cluster);
    }
}

void showUnreachable(widgets::StateView* state, const ActionRegistry& actions, const QString& cluster,
                     const models::Error& error, QAction* again) {
    using models::ErrorCode;
    const auto usable = [&actions](const char* id) -> Action* {
        auto* action = actions.find(QLatin1String(id));
        return action != nullptr && action->isEnabled() ? action : nullptr;
    };
    auto* edit = usable("connection.edit");
    if (error.code == ErrorCode::Locked) {
        auto* unlock = usable("vault.unlock");
        state->showEmpty(
            unlock != nullptr ? Text::tr("The vault is locked") : Text::tr("%1 needs its password").arg(cluster),
            unlock != nullptr
                ? Text::tr("The vault holds the password for %1. Unlock it to connect to %1 automatically.")
                      .arg(cluster)
                : error.why,
            unlock != nullptr ? unlock
            : edit != nullptr ? edit
                              : again,
            QStringLiteral("lock"));
        return;
    }
    const bool settings = error.code == ErrorCode::AuthenticationFailed || error.code == ErrorCode::TlsFailed ||
                          error.code == ErrorCode::Invalid;
    state->showFailed(unreachableTitle(cluster, error.code), whatFailed(error), nextStep(error),
                      settings && edit != nullptr ? edit : again);
}

void showNoAnswerYet(widgets::StateView* state, const ActionRegistry& actions,
                     const models::session::ClusterSession& session, const QString& loading, QAction* again,
                     QAction* connect) {
    using models::session::SessionState;
    if (connect == nullptr)
        connect = actions.find(kConnectCluster);
    if (session.state() == SessionState::Failed || session.state() == SessionState::Stale)
        showUnreachable(state, actions, session.name(), session.stateError(), again);
    else if (session.state() == SessionState::Idle && session.config().local) // It connects whenever it runs.
        state->showEmpty(Text::tr("%1 is stopped").arg(session.name()),
                         Text::tr("Its data is kept. Start it to continue."), actions.find(kStartCluster),
                         QStringLiteral("cluster"));
    else if (session.state() == SessionState::Idle)
        state->showEmpty(Text::tr("%1 is not connected").arg(session.name()),
                         Text::tr("Connect to see its brokers, topics and groups."), connect,
                         QStringLiteral("cluster"));
    else
        state->showLoading(loading);
}

void showNoTopic(widgets::StateView* state, const ActionRegistry& actions) {
    state->showEmpty(Text::tr("No topic is open"), Text::tr("Choose one under Topics."),
                     actions.find(QStringLiteral("go.place.topics")));
}

bool showHiddenByAcls(widgets::StateView* state, const models::session::ClusterSession& session) {
    if (!session.hasLimitedAccess())
        return false;
    state->showEmpty(Text::tr("Nothing is visible to this login"),
                     Text::tr("Kafka lists only the topics and groups that you may describe. Ask an administrator for "
                              "an ACL with the Describe operation."),
                     nullptr, QStringLiteral("lock"));
    return true;
}

} // namespace ui::shell
