#include "ui/access/part_states.h"

#include "models/base/format.h"
#include "models/base/time_zone.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/state_view.h"

#include <QCoreApplication>

namespace ui::access {

using models::access::PartState;

namespace {

struct PartText {
    Q_DECLARE_TR_FUNCTIONS(AccessStates)
};

QString whatNext(const models::Error& error) {
    // The error comes from Samsa's own client, which does not support every kind of login.
    if (error.code == models::ErrorCode::Unsupported && error.kafkaCode == 0)
        return PartText::tr("Samsa reads ACLs and users only over PLAIN, SCRAM or client certificates. Connect with "
                            "one of these, or use Kafka's tools.");
    return shell::nextStep(error);
}

} // namespace

bool showPartState(widgets::StateView* view, const models::access::AccessService& service, Part part,
                   const QString& cluster, QAction* again) {
    const bool users = part == Part::Users;
    const auto state = users ? service.usersState() : service.rulesState();
    const auto error = users ? service.usersError() : service.rulesError();
    const auto& snapshot = service.snapshot();
    const bool haveRows = snapshot && !(users ? snapshot->users.isEmpty() : snapshot->rules.isEmpty());
    switch (state) {
    case PartState::Known:
        return false;
    case PartState::Unknown:
        view->showLoading(users ? PartText::tr("Loading the users of %1").arg(cluster)
                                : PartText::tr("Loading the ACLs of %1").arg(cluster));
        return true;
    case PartState::Off:
        showNoAuthorizer(view, cluster, nullptr, nullptr);
        return true;
    case PartState::NotAllowed:
        if (const QString provider = service.providerName(); !provider.isEmpty()) {
            view->showEmpty(users ? PartText::tr("%1 does not show the users").arg(provider)
                                  : PartText::tr("%1 does not show the ACLs").arg(provider),
                            error ? shell::whatFailed(*error) : QString(), nullptr, QStringLiteral("lock"));
            return true;
        }
        view->showFailed(
            users ? PartText::tr("You are not allowed to see the users")
                  : PartText::tr("You are not allowed to see the ACLs"),
            error ? shell::whatFailed(*error) : QString(),
            users ? PartText::tr("This needs the Alter permission on the cluster. Connect as a user who has it.")
                  : PartText::tr("This needs the Describe permission on the cluster. Connect as a user who has it."),
            again);
        return true;
    case PartState::Failed:
        if (haveRows)
            return false; // The old rows stay, and staleNote() gives their age.
        view->showFailed(users ? PartText::tr("Could not load the users") : PartText::tr("Could not load the ACLs"),
                         error ? shell::whatFailed(*error) : QString(), error ? whatNext(*error) : QString(), again);
        return true;
    }
    return false;
}

void showNoAuthorizer(widgets::StateView* view, const QString& cluster, QAction* turnOn, QAction* copySettings) {
    view->showEmpty(PartText::tr("%1 has no authorizer").arg(cluster),
                    turnOn != nullptr
                        ? PartText::tr("Anyone who can connect has full access.")
                        : PartText::tr("Anyone who can connect has full access. To use ACLs, add three settings to "
                                       "every broker and controller, and restart them one at a time. Clients keep "
                                       "their access to a topic until it gets its first ACL."),
                    turnOn != nullptr ? turnOn : copySettings, QStringLiteral("lock"));
}

QString authorizerSettings() {
    return QStringLiteral("# %1\nauthorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\n"
                          "# %2\nsuper.users=User:YOUR_BROKERS;User:YOUR_ADMIN\n"
                          "# %3\nallow.everyone.if.no.acl.found=true\n")
        .arg(PartText::tr("With ZooKeeper, use kafka.security.authorizer.AclAuthorizer."),
             PartText::tr("Name the principals of the brokers, the controllers and the administrators."),
             PartText::tr("Remove this once every client has its ACLs."));
}

QString staleNote(const models::access::AccessService& service, Part part,
                  const models::session::ClusterSession& session) {
    using models::session::SessionState;
    const bool users = part == Part::Users;
    const auto state = users ? service.usersState() : service.rulesState();
    const qint64 takenMs = users ? service.usersTakenMs() : service.rulesTakenMs();
    const bool silent = session.state() == SessionState::Stale || session.state() == SessionState::Failed;
    if (takenMs == 0 || !(state == PartState::Failed || (state == PartState::Known && silent)))
        return {};
    const bool today = models::zone::at(takenMs).date() == models::zone::today();
    const auto error = users ? service.usersError() : service.rulesError();
    return PartText::tr("As of %1. Could not refresh: %2")
        .arg(today ? models::format::clock(takenMs, false) : models::format::dayAndClock(takenMs, false),
             shell::whatFailed(error.value_or(session.stateError())));
}

} // namespace ui::access
