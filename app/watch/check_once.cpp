#include "app/watch/check_once.h"

#include "app/common/exit_code.h"
#include "app/common/terminal.h"
#include "app/watch/reporter.h"
#include "models/alerts/state_report.h"
#include "models/watch/watcher.h"

#include <QDateTime>
#include <QEventLoop>

namespace app::watch {

using namespace models;
using namespace models::alerts;
using namespace Qt::StringLiterals;

namespace {

/// Without its past, a group whose commits Samsa has never seen is called stalled only after minutes.
constexpr std::chrono::seconds kFirstVerdictsTimeout{180};

struct Patience {
    QDeadlineTimer answers{kFirstAnswersTimeout};
    QDeadlineTimer verdicts{kFirstVerdictsTimeout};
};

/// A group that looks fine now may have lost messages a moment ago.
bool lacksPast(const Monitor& monitor) {
    const auto& session = monitor.clusterSession();
    const auto isOfGroupsOrTopics = [](const WatchedRule& watched) { return watched.rule.spec().takesPattern(); };
    return session.state() == session::SessionState::Connected &&
           std::ranges::any_of(monitor.rules(), isOfGroupsOrTopics) &&
           !models::watch::Watcher::of(&session)->hasReadPast();
}

bool isSettled(const Monitor& monitor, const Patience& patience, bool printsState) {
    const auto& session = monitor.clusterSession();
    const auto isAwaited = [&](const WatchedRule& watched) {
        const bool needsVerdict = watched.rule.spec().subject == problems::Subject::Group && session.groups();
        return watched.isAwaited() && !(needsVerdict ? patience.verdicts : patience.answers).hasExpired();
    };
    const bool awaitsState = printsState && !patience.answers.hasExpired() && isStateAwaited(session);
    const bool awaitsPast = lacksPast(monitor) && !patience.verdicts.hasExpired();
    return monitor.isLoaded() && !awaitsState && !awaitsPast && std::ranges::none_of(monitor.rules(), isAwaited);
}

int printStatuses(const Monitor& monitor, const Settings& settings) {
    int code = kOk;
    for (const WatchedRule& watched : monitor.rules()) {
        if (watched.isResting()) {
            common::printToStderr(u"%1 is not checked because %2"_s.arg(watched.rule.id(), watched.unchecked->reason));
            continue;
        }
        for (const Event& event : monitor.statusEvents(watched, QDateTime::currentMSecsSinceEpoch()))
            if (!printEvent(event, settings))
                return kFailure;
        if (watched.status() != Status::Ok)
            code = kNotOk;
    }
    if (lacksPast(monitor)) {
        common::printToStderr(
            u"the recent past of %1 could not be read in time"_s.arg(monitor.clusterSession().name()));
        code = kNotOk;
    }
    return settings.stateIntervalMs > 0 && !printState(monitor, settings) ? kFailure : code;
}

} // namespace

int checkOnce(const std::vector<std::unique_ptr<LoneWatch>>& watches, const Settings& settings) {
    const Patience patience;
    int worst = kOk;
    for (const auto& watch : watches) { // The others are being watched meanwhile.
        const Monitor& monitor = watch->monitor();
        QEventLoop loop;
        QObject::connect(&monitor, &Monitor::evaluated, &loop, [&] {
            if (isSettled(monitor, patience, settings.stateIntervalMs > 0))
                loop.quit();
        });
        loop.exec();
        const int code = printStatuses(monitor, settings);
        if (code == kFailure)
            return code;
        worst = code == kOk ? worst : code;
    }
    return worst;
}

} // namespace app::watch
