#include "app/watch/watch_command.h"

#include "app/common/exit_code.h"
#include "app/common/json_output.h"
#include "app/common/open_cluster.h"
#include "app/common/quit_signals.h"
#include "app/common/terminal.h"
#include "app/watch/metrics_server.h"
#include "embedded-broker/platform/descriptor.h"
#include "models/alerts/monitor.h"
#include "models/alerts/state_report.h"
#include "models/series/metrics_store.h"
#include "models/session/cluster_session.h"
#include "models/watch/watcher.h"

#include <QDateTime>
#include <QEventLoop>
#include <cerrno>
#include <cstring>

namespace app::watch {

using namespace models;
using namespace models::alerts;
using namespace Qt::StringLiterals;

namespace {

constexpr std::chrono::seconds kFirstReadingTimeout{20};
/// A group whose commits Samsa has never seen is called stalled only after two and a half minutes.
constexpr std::chrono::seconds kFirstVerdictTimeout{180};
constexpr std::chrono::seconds kDrainTimeout{5};

bool printJson(const QJsonObject& json) {
    if (const std::string line = common::jsonText(json, true).toStdString();
        platform::writeAll(platform::kStandardOutput, line))
        return true;
    common::printToStderr(u"cannot write to standard output (%1)"_s.arg(QString::fromLocal8Bit(std::strerror(errno))));
    return false;
}

bool printEvent(const Event& event) {
    return printJson(toJson(event));
}

bool printStatus(const Monitor& monitor, const WatchedRule& watched) {
    return std::ranges::all_of(monitor.statusEvents(watched, QDateTime::currentMSecsSinceEpoch()), printEvent);
}

bool printState(const Monitor& monitor) {
    return printJson(stateReport(monitor, QDateTime::currentMSecsSinceEpoch()));
}

void reportFailure(const QString& id, Delivery delivery, const QString& error) {
    if (delivery != Delivery::Sent)
        common::printToStderr(u"webhook: %1; %2 event %3"_s.arg(
            error, delivery == Delivery::Retrying ? u"will retry"_s : u"gave up on"_s, id));
}

/// Gives queued events a moment to reach the webhook.
void drain(WebhookSender& sender) {
    QEventLoop loop;
    QObject::connect(&sender, &WebhookSender::attempted, &loop, [&] {
        if (sender.queuedCount() == 0)
            loop.quit();
    });
    QTimer::singleShot(kDrainTimeout, &loop, &QEventLoop::quit);
    if (sender.queuedCount() > 0)
        loop.exec();
    if (sender.queuedCount() > 0)
        common::printToStderr(u"webhook: events left undelivered: %1"_s.arg(sender.queuedCount()));
}

int testWebhook(const Settings& settings) {
    QEventLoop loop;
    WebhookSender sender;
    QObject::connect(&sender, &WebhookSender::attempted, &loop,
                     [&loop](const QString&, Delivery, const QString& error) {
                         if (!error.isEmpty())
                             common::printToStderr(u"webhook: "_s + error);
                         loop.exit(error.isEmpty() ? 0 : 1);
                     });
    const auto event = testEvent(settings.name);
    sender.setRetryDelaysMs({});
    sender.setWebhook(settings.webhook);
    sender.send(event);
    return loop.exec() == 0 && printEvent(event) ? kOk : kFailure;
}

int checkOnce(Monitor& monitor, const Arguments& given) {
    const auto& session = monitor.clusterSession();
    const QDeadlineTimer firstReadings(kFirstReadingTimeout);
    const QDeadlineTimer firstVerdicts(kFirstVerdictTimeout);
    const auto isAwaited = [&](const WatchedRule& watched) {
        const bool needsVerdict = watched.rule.spec().isStandstill && session.groups();
        return watched.isAwaited() && !(needsVerdict ? firstVerdicts : firstReadings).hasExpired();
    };
    QEventLoop loop;
    QObject::connect(&monitor, &Monitor::evaluated, &loop, [&] {
        const bool awaitsState = given.has(u"state"_s) && !firstReadings.hasExpired() && isStateAwaited(session);
        if (!awaitsState && std::ranges::none_of(monitor.rules(), isAwaited))
            loop.quit();
    });
    loop.exec();
    bool isFine = true;
    for (const auto& watched : monitor.rules()) {
        if (watched.isResting()) {
            common::printToStderr(u"%1 is not checked because %2"_s.arg(watched.rule.id(), watched.unchecked->reason));
            continue;
        }
        if (!printStatus(monitor, watched))
            return kFailure;
        isFine = isFine && (watched.status() == Status::Ok || watched.status() == Status::Muted);
    }
    if (given.has(u"state"_s) && !printState(monitor))
        return kFailure;
    return isFine ? kOk : kNotOk;
}

int watchUntilStopped(Monitor& monitor, qint64 stateIntervalMs) {
    QStringList unprinted = monitor.rules().keys();
    const QDeadlineTimer firstReadings(kFirstReadingTimeout);
    const common::QuitSignals quit;
    QEventLoop loop;
    QObject::connect(&quit, &common::QuitSignals::asked, &loop, &QEventLoop::quit);
    QObject::connect(&monitor.webhookSender(), &WebhookSender::attempted, &loop, &reportFailure);
    QObject::connect(&monitor, &Monitor::reported, &loop, [&](const Event& event) {
        unprinted.removeOne(event.rule.id());
        if (!printEvent(event))
            loop.exit(1);
    });
    QObject::connect(&monitor, &Monitor::evaluated, &loop, [&] {
        for (const auto& watched : monitor.rules()) {
            if (watched.isAwaited() && !firstReadings.hasExpired())
                continue;
            if (unprinted.removeOne(watched.rule.id()) && !printStatus(monitor, watched))
                loop.exit(1);
        }
    });
    QTimer stateTimer;
    QObject::connect(&stateTimer, &QTimer::timeout, &loop, [&] {
        // The alerts and the figures must describe the same moment.
        models::watch::Watcher::of(&monitor.clusterSession())->judge();
        if (!printState(monitor))
            loop.exit(1);
    });
    if (stateIntervalMs > 0)
        stateTimer.start(std::chrono::milliseconds(stateIntervalMs));
    const bool failed = loop.exec() != 0;
    drain(monitor.webhookSender());
    return failed ? kFailure : kOk;
}

/// Keeps the server's observation current until `timer` is destroyed.
void feed(MetricsServer& server, const Monitor& monitor, QTimer& timer) {
    const auto publish = [&server, &monitor] { server.publish(observationOf(monitor)); };
    QObject::connect(&timer, &QTimer::timeout, &timer, publish);
    QObject::connect(&monitor, &Monitor::changed, &timer, publish);
    // These also let go of the snapshots that the session has replaced.
    const auto* cluster = &monitor.clusterSession();
    QObject::connect(cluster, &session::ClusterSession::stateChanged, &timer, publish);
    QObject::connect(cluster, &session::ClusterSession::topicsChanged, &timer, publish);
    QObject::connect(cluster, &session::ClusterSession::groupsChanged, &timer, publish);
    timer.start(std::chrono::seconds(1));
    publish();
}

} // namespace

Result<int> run(const Arguments& given, const ClusterAddress& address) {
    common::setMessagePrefix("samsa watch");
    // The exit code of a failure depends on the step that failed.
    const auto failed = [](const Error& error, ErrorCode code = ErrorCode::Invalid) {
        return fail(code, error.what, error.why);
    };
    auto settings = settingsOf(given);
    if (!settings)
        return failed(settings.error());
    workbench::Workbench workbench(common::commandLineOptions());
    std::shared_ptr<workbench::Cluster> opened;
    if (!address.isEmpty() || !given.has(u"test-webhook"_s)) {
        const auto found = common::openCluster(workbench, address);
        if (!found)
            return failed(found.error(), address.name.isEmpty() ? ErrorCode::Invalid : found.error().code);
        opened = *found;
    }
    if (const auto chosen = chooseRules(*settings, given, address, opened ? opened->info() : operations::ClusterInfo());
        !chosen)
        return failed(chosen.error());
    if (given.has(u"test-webhook"_s))
        return testWebhook(*settings);

    MetricsServer metricsServer;
    if (const auto listening = settings->metrics ? metricsServer.listen(*settings->metrics) : Result<void>();
        !listening)
        return failed(listening.error(), ErrorCode::Unreachable);
    session::ClusterSession cluster({.key = opened ? opened->info().key : u"watch"_s,
                                     .name = settings->name,
                                     .client = settings->client,
                                     .readOnly = true});
    // Nothing draws charts here, and their series would grow to 400 kB for each group.
    QObject::connect(cluster.metrics(), &series::MetricsStore::sampled, cluster.metrics(),
                     &series::MetricsStore::clear);
    cluster.connectToCluster();
    if (cluster.state() == session::SessionState::Failed) // unusable settings: it will not try again
        return failed(cluster.stateError(), ErrorCode::Unreachable);
    Monitor monitor(&cluster, nullptr);
    const models::watch::Watcher watcher(&cluster, {.alerts = &monitor});
    for (const auto& rule : settings->rules)
        monitor.set(rule);
    if (given.has(u"once"_s))
        return checkOnce(monitor, given);
    monitor.webhookSender().setWebhook(settings->webhook);
    QTimer metricsTimer;
    if (settings->metrics)
        feed(metricsServer, monitor, metricsTimer);
    return watchUntilStopped(monitor, settings->stateIntervalMs);
}

} // namespace app::watch
