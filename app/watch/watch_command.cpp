#include "app/watch/watch_command.h"

#include "app/common/exit_code.h"
#include "app/common/open_cluster.h"
#include "app/common/quit_signals.h"
#include "app/common/terminal.h"
#include "app/watch/check_once.h"
#include "app/watch/metrics_server.h"
#include "app/watch/rule_options.h"
#include "app/watch/saved_watch.h"
#include "app/watch/watchers.h"

#include <QCoreApplication>
#include <QEventLoop>

namespace app::watch {

using namespace models;
using namespace models::alerts;
using namespace Qt::StringLiterals;
using workbench::Workbench;

namespace {

/// The exit code of a failure depends on the step that failed.
auto failedAs(ErrorCode code, const Error& error) {
    return fail(code, error.what, error.why);
}

Result<std::shared_ptr<workbench::Cluster>> openWatched(Workbench& workbench, const ClusterAddress& address) {
    auto opened = common::openCluster(workbench, address);
    return opened || !address.name.isEmpty() ? opened : failedAs(ErrorCode::Invalid, opened.error());
}

/// The name given with -c, or else the first broker.
QString shownName(const ClusterAddress& address, const operations::ClusterInfo& cluster) {
    const bool isNamed = address.isEmpty() ? !cluster.name.isEmpty() : !address.name.isEmpty();
    return isNamed ? cluster.name : cluster.config.servers().value(0, u"Kafka"_s);
}

Result<int> testWebhook(Workbench& workbench, const ClusterAddress& address, const Settings& settings) {
    operations::ClusterInfo cluster;
    if (!address.isEmpty())
        cluster = TRY(openWatched(workbench, address))->info();
    QEventLoop loop;
    WebhookSender sender;
    QObject::connect(&sender, &WebhookSender::attempted, &loop,
                     [&loop](const QString&, Delivery, const QString& error) {
                         if (!error.isEmpty())
                             common::printToStderr(u"webhook: "_s + error);
                         loop.exit(error.isEmpty() ? 0 : 1);
                     });
    const auto event = testEvent(settings.name.isEmpty() ? shownName(address, cluster) : settings.name);
    sender.setRetryDelaysMs({});
    sender.setWebhook(settings.webhook);
    sender.send(event);
    return loop.exec() == 0 && printEvent(event, settings) ? kOk : kFailure;
}

Result<int> showWatchers(Workbench& workbench, const ClusterAddress& address) {
    const QStringList all = TRY(workbench.clusterNames());
    QList<operations::ClusterInfo> clusters;
    for (const auto& name : address.name.isEmpty() ? all : QStringList{address.name})
        clusters.append(TRY(workbench.open({.name = name, .onlyIdentity = true}))->info());
    return printWatchers(clusters);
}

/// A cluster that cannot be opened fails the check, but a local one that is stopped does not.
Result<int> checkAllOnce(Workbench& workbench, const Arguments& given, const Settings& settings) {
    const QStringList names = TRY(workbench.clusterNames());
    std::vector<std::unique_ptr<LoneWatch>> watches;
    bool isComplete = true;
    for (const auto& name : names) {
        const auto cluster = common::openCluster(workbench, {.name = name});
        auto watch =
            cluster ? LoneWatch::start(**cluster, (*cluster)->info().name, given) : std::unexpected(cluster.error());
        if (watch) {
            watches.push_back(std::move(*watch));
            continue;
        }
        common::printToStderr(u"%1 is not checked: %2"_s.arg(name, watch.error().why));
        isComplete = isComplete && !cluster && cluster.error().code == ErrorCode::Unreachable;
    }
    if (watches.empty())
        common::printToStderr(u"there is no cluster to check"_s);
    const int code = checkOnce(watches, settings);
    return code == kOk && (!isComplete || watches.empty()) ? kNotOk : code;
}

int runUntilStopped() {
    const common::QuitSignals quit;
    QObject::connect(&quit, &common::QuitSignals::asked, &quit, [] { QCoreApplication::exit(kOk); });
    return QCoreApplication::exec();
}

Result<int> watchAlone(Workbench& workbench, const ClusterAddress& address, const Arguments& given,
                       const Settings& settings, MetricsServer* metrics) {
    const auto cluster = TRY(openWatched(workbench, address));
    std::vector<std::unique_ptr<LoneWatch>> watches;
    auto started = LoneWatch::start(*cluster, shownName(address, cluster->info()), given);
    if (!started)
        return std::unexpected(started.error());
    watches.push_back(std::move(*started));
    if (given.has(u"once"_s))
        return checkOnce(watches, settings);
    const Reporter reporter(watches.front()->monitor(), settings, metrics);
    const int code = runUntilStopped();
    drain({&reporter.sender()});
    return code;
}

/// The key of a saved connection, or of a local cluster that runs.
Result<QString> keyOfSaved(Workbench& workbench, ClusterAddress address) {
    address.onlyIdentity = true;
    QString key = TRY(openWatched(workbench, address))->info().key;
    if (!workbench::localName(key).isEmpty())
        TRY(workbench.open({.name = key}));
    return key;
}

Result<int> watchSaved(const QString& onlyKey, const Arguments& given, const Settings& settings,
                       MetricsServer* metrics) {
    SavedWatch watch(onlyKey, adjustmentOf(given), settings, metrics);
    TRY(watch.start());
    const int code = runUntilStopped();
    drain(watch.senders());
    if (watch.failure())
        return failedAs(ErrorCode::Unreachable, *watch.failure());
    return code;
}

} // namespace

Result<int> run(const Arguments& given, const ClusterAddress& address) {
    common::setMessagePrefix("samsa watch");
    const bool isAll = given.has(u"all"_s);
    if ((isAll || given.has(u"stop"_s)) && !address.isEmpty())
        return fail(ErrorCode::Invalid, isAll ? u"--all"_s : u"--stop"_s, u"it takes no cluster"_s);
    if (given.has(u"stop"_s))
        return stopBackground();
    const auto settings = settingsOf(given);
    if (!settings)
        return failedAs(ErrorCode::Invalid, settings.error());
    Workbench workbench(common::commandLineOptions());
    if (given.has(u"status"_s))
        return showWatchers(workbench, address);
    if (given.has(u"test-webhook"_s))
        return testWebhook(workbench, address, *settings);
    if (isAll)
        return given.has(u"once"_s) ? checkAllOnce(workbench, given, *settings)
                                    : watchSaved({}, given, *settings, nullptr);

    MetricsServer server;
    MetricsServer* metrics = settings->metrics ? &server : nullptr;
    if (const auto listening = metrics != nullptr ? server.listen(*settings->metrics) : Result<void>(); !listening)
        return failedAs(ErrorCode::Unreachable, listening.error());
    const bool hasOwnSettings = !address.servers.isEmpty() || !address.settingsFile.isEmpty() ||
                                !address.registryUrl.isEmpty() || !address.connect.isEmpty();
    if (hasOwnSettings || hasOwnRules(given))
        return watchAlone(workbench, address, given, *settings, metrics);
    const QString key = TRY(keyOfSaved(workbench, address));
    if (adjustmentOf(given)) {
        const auto cluster = TRY(openWatched(workbench, address));
        TRY(checkRuleOptions(cluster->info(), given));
    }
    return watchSaved(key, given, *settings, metrics);
}

} // namespace app::watch
