#include "app/replay/replay_command.h"

#include "models/audit/audit_log.h"
#include "models/base/format.h"
#include "models/changes/change_service.h"
#include "models/client/cluster_handle.h"
#include "models/client/properties_file.h"
#include "models/client/route_settings.h"
#include "models/client/tls_warning.h"
#include "models/connections/cluster_lock.h"
#include "models/connections/connection_store.h"
#include "models/localcluster/local_cluster_service.h"
#include "models/registry/registry_config.h"
#include "models/replay/edits.h"
#include "models/replay/replay_messages.h"
#include "models/serdes/decode.h"
#include "models/store/state_paths.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QSocketNotifier>
#include <QTimer>
#include <algorithm>
#include <csignal>
#include <cstdio>
#include <pthread.h>
#include <sys/signalfd.h>
#include <unistd.h>

namespace app::replay {
namespace {

using namespace models;
using namespace Qt::StringLiterals;

/// To standard error, safe for a terminal whatever a broker says.
void printToStderr(const QString& text) {
    for (const auto& line : text.split(u'\n')) {
        const QByteArray utf8 = (u"samsa: "_qs + serdes::safeText(line) + u'\n').toUtf8();
        std::fwrite(utf8.constData(), 1, static_cast<std::size_t>(utf8.size()), stderr);
    }
}

int failed(const Error& error) {
    printToStderr(error.toString());
    switch (error.code) {
    case ErrorCode::Invalid: return kUsage;
    case ErrorCode::Refused:
    case ErrorCode::ReadOnly:
    case ErrorCode::ChangedMeanwhile: return kRefused;
    default: return kFailure;
    }
}

Result<client::ClientConfig> configOf(const std::string& servers, const std::string& file, const QString& option) {
    client::ClientConfig config;
    if (!file.empty()) {
        auto read = TRY(client::readPropertiesFile(QString::fromStdString(file)));
        config = std::move(read);
        if (const auto warning = client::tlsWarning(config, QString::fromStdString(file)))
            printToStderr(*warning);
    }
    if (!servers.empty())
        config.bootstrapServers = QString::fromStdString(servers);
    if (config.servers().isEmpty())
        return fail(ErrorCode::Invalid, option, u"specify a broker with %1 HOST:PORT"_qs.arg(option));
    return config;
}

/// A local cluster's registry is found automatically, unless the settings name another one.
void addLocalRegistry(client::ClientConfig& config) {
    if (!config.properties.contains(u"schema.registry.url"_qs))
        for (const auto& [name, value] : localcluster::registrySettingsAt(config.servers()))
            config.set(name, value);
}

Result<std::shared_ptr<const models::replay::Edits>> editsOf(const Request& request) {
    using models::replay::Edit;
    auto edits = std::make_shared<models::replay::Edits>();
    for (const auto& text : request.set) {
        auto edit = TRY(models::replay::parseSet(QString::fromStdString(text)));
        edits->list.append(edit);
    }
    for (const auto& place : request.remove)
        edits->list.append({Edit::Kind::Remove, QString::fromStdString(place), {}, {}});
    for (const auto& [place, text, with] : request.replace)
        edits->list.append({Edit::Kind::Replace, QString::fromStdString(place), QString::fromStdString(text),
                            QString::fromStdString(with)});
    for (const auto& edit : edits->list)
        TRY(models::replay::check(edit));
    edits->toOriginal = request.toOriginal;
    const auto file = [](const std::string& path) {
        return path.empty() ? QString() : QFileInfo(QString::fromStdString(path)).absoluteFilePath();
    };
    edits->key.schemaFile = file(request.keySchema);
    edits->value.schemaFile = file(request.schema);
    edits->value.message = QString::fromStdString(request.message);
    return edits->isEmpty() ? nullptr : edits;
}

Result<models::replay::Order> orderOf(const Request& request) {
    models::replay::Order order;
    auto source = configOf(request.servers, request.propertiesFile, u"-b"_qs);
    if (!source)
        return std::unexpected(source.error());
    order.edits = TRY(editsOf(request));
    if (!request.registry.empty()) {
        const QString url = QString::fromStdString(request.registry);
        if (const QString why = registry::problemOfUrl(url); !why.isEmpty())
            return fail(ErrorCode::Invalid, u"--registry"_qs, why);
        source->set(u"schema.registry.url"_qs, url);
    }
    addLocalRegistry(*source);
    order.source = *source;
    if (request.toOriginal && !(request.targetServers.empty() && request.targetTopic.empty() &&
                                request.targetPropertiesFile.empty() && !request.keepPartition))
        return fail(ErrorCode::Invalid, u"--to-original"_qs,
                    u"each message has its own destination: omit --to, --to-topic, --to-config and --partition"_qs);
    if (!request.toOriginal && request.targetTopic.empty())
        return fail(ErrorCode::Invalid, u"--to-topic"_qs,
                    u"specify the topic to write to, or send dead letters back with --to-original"_qs);
    const bool same = request.targetServers.empty() && request.targetPropertiesFile.empty();
    auto target = TRY(same ? source : configOf(request.targetServers, request.targetPropertiesFile, u"--to"_qs));
    addLocalRegistry(target);
    order.target = target;
    order.sourceTopic = QString::fromStdString(request.topic);
    order.targetTopic = QString::fromStdString(request.targetTopic);
    order.placement = request.keepPartition ? models::replay::Placement::Keep : models::replay::Placement::ByKey;
    auto from = TRY(models::replay::parseBound(QString::fromStdString(request.from)));
    auto until = TRY(models::replay::parseBound(QString::fromStdString(request.until)));
    order.from = from;
    order.until = until;
    order.file = QString::fromStdString(request.file);
    order.reading = {QString::fromStdString(request.keyField), request.valuesOnly, request.lines};
    order.messagesPerSecond = request.rate;
    order.withoutTransactions = request.withoutTransactions;
    if (!request.id.empty()) {
        order.id = QString::fromStdString(request.id);
        order.named = true;
        TRY(models::replay::checkReplayName(order.id));
    }
    return order;
}

/// Who the target is, whatever it was called.
connections::ClusterIdentity identityOf(client::ClusterHandle& handle, const client::ClientConfig& target) {
    connections::ClusterIdentity cluster{{}, target.servers(), target.properties.value(client::kRouteSetting)};
    if (const auto described = handle.describeCluster().result()) {
        cluster.id = described->clusterId;
        for (const auto& node : described->nodes)
            cluster.servers.append(u"%1:%2"_qs.arg(node.host).arg(node.port));
    }
    return cluster;
}

QString progressLine(const models::replay::Progress& progress) {
    using Phase = models::replay::Progress::Phase;
    QString line = u"%1 arrived, %2, %3, %4 of the range"_qs.arg(format::count(progress.tally.sent), format::bytes(progress.tally.bytes), format::rate(progress.perSecond),
        format::percent(progress.offsetsTotal > 0 ? static_cast<double>(progress.offsetsDone) / static_cast<double>(progress.offsetsTotal) : 1));
    if (progress.phase == Phase::Starting)
        line = u"starting"_qs;
    if (progress.phase == Phase::Waiting)
        line += u"; waiting: "_qs + progress.waitingFor;
    return line;
}

void printPlan(const models::operations::Plan& plan) {
    printToStderr(plan.title);
    for (const auto& line : plan.lines)
        printToStderr(line.before.isEmpty()  ? u"  %1: %2"_qs.arg(line.what, line.after)
                      : line.after.isEmpty() ? u"  %1: %2 is removed"_qs.arg(line.what, line.before)
                                             : u"  %1: %2 -> %3"_qs.arg(line.what, line.before, line.after));
    for (const auto& text : plan.consequences)
        printToStderr(u"  "_qs + text);
    for (const auto& text : plan.warnings)
        printToStderr(u"  Warning: "_qs + text);
}

/// Asks on the terminal; true where nobody sits at one.
bool agreed(const Request& request, const models::operations::Plan& plan) {
    if (request.yes || plan.warnings.isEmpty() || ::isatty(STDIN_FILENO) == 0)
        return true;
    std::fputs("samsa: continue? [y/N] ", stderr);
    char answer[16] = "";
    return std::fgets(answer, sizeof answer, stdin) != nullptr && (answer[0] == 'y' || answer[0] == 'Y');
}

/// One replay from plan to report; quits the event loop with its exit code.
class Session : public QObject {
public:
    Session(const Request& request, std::shared_ptr<store::Database> database) : m_request(request), m_database(std::move(database)), m_audit(m_database), m_connections(m_database) {}

    void start() {
        watchSignals();
        connect(&m_connections, &connections::ConnectionStore::changed, this, [this] { plan(); }, Qt::SingleShotConnection);
        connect(&m_connections, &connections::ConnectionStore::failed, this, [](const Error& error) { QCoreApplication::exit(failed(error)); });
        m_connections.load();
    }

private:
    void plan() {
        auto order = orderOf(m_request);
        if (!order) {
            QCoreApplication::exit(failed(order.error()));
            return;
        }
        auto handle = client::ClusterHandle::open(order->target);
        if (!handle) {
            QCoreApplication::exit(failed(handle.error()));
            return;
        }
        const bool anyLocked =
            std::ranges::any_of(m_connections.profiles(), [](const auto& each) { return each.opensReadOnly(); });
        const auto* profile =
            anyLocked ? connections::lockOn(m_connections.profiles(), identityOf(**handle, order->target)) : nullptr;
        const bool unlocked = profile != nullptr && !m_request.unlock.empty() &&
                              profile->name == QString::fromStdString(m_request.unlock);
        changes::Target target;
        target.key = profile != nullptr ? profile->id : order->target.bootstrapServers;
        target.name = profile != nullptr ? profile->name : order->target.bootstrapServers;
        target.production = profile != nullptr && profile->production;
        target.bootstrapServers = order->target.bootstrapServers;
        target.readOnly = [refuse = profile != nullptr && !unlocked] { return refuse; };
        target.operations = [operations = changes::operationsOver(*handle)] { return operations; };
        m_changes = std::make_unique<changes::ChangeService>(target, &m_audit);
        m_replayContext = std::make_shared<models::replay::ReplayContext>(m_database);
        startProgressLines();
        m_changes->plan(models::replay::ReplayMessages{*order, m_replayContext}, this,
                        [this, profile, unlocked](Result<models::operations::Plan> plan) {
                            if (!plan) {
                                QCoreApplication::exit(failed(plan.error()));
                                return;
                            }
                            if (const auto& prepared = m_replayContext->prepared; prepared && prepared->done()) {
                                printToStderr(u"%1 is done: %2 %3 arrived, and nothing is sent again"_qs.arg(
                                    prepared->order.id, format::count(prepared->earlier->tally.sent),
                                    prepared->earlier->tally.sent == 1 ? u"message"_qs : u"messages"_qs));
                                QCoreApplication::exit(kOk);
                                return;
                            }
                            printPlan(*plan);
                            if (m_request.planOnly) {
                                QCoreApplication::exit(kOk);
                                return;
                            }
                            if (profile != nullptr && !unlocked)
                                printToStderr(
                                    u"'%1' is marked %2; to write to it anyway, add --unlock with its name"_qs.arg(
                                        profile->name, profile->production ? u"production"_qs : u"read-only"_qs));
                            else if (!agreed(m_request, *plan)) {
                                QCoreApplication::exit(kRefused); // nothing was sent
                                return;
                            }
                            apply(*plan);
                        });
    }

    /// A plan takes long when it has to read a large file or check the timestamps of a large topic.
    void startProgressLines() {
        if (m_request.quiet)
            return;
        auto* timer = new QTimer(this);
        connect(timer, &QTimer::timeout, this, [this] {
            const auto progress = m_replayContext->control.progress();
            if (m_applying)
                printToStderr(progressLine(progress));
            else if (!progress.waitingFor.isEmpty())
                printToStderr(progress.waitingFor);
        });
        timer->start(2000);
    }

    void apply(const models::operations::Plan& plan) {
        m_applying = true;
        m_changes->apply(plan, this, [this](Result<changes::Applied> applied) {
            if (!applied) {
                const auto code = failed(applied.error());
                if (const QString id = m_replayContext->control.progress().replayId; !id.isEmpty() && code == kFailure)
                    printToStderr(u"nothing is lost: run the same command to continue"_qs);
                QCoreApplication::exit(code);
                return;
            }
            report(*m_replayContext->report);
        });
    }

    void report(const models::replay::Report& report) {
        for (const auto& note : report.notes)
            printToStderr(note);
        const double seconds = static_cast<double>(std::max<qint64>(1, report.elapsedMs)) / 1000;
        printToStderr(u"%1 arrived, %2; %3 in this run, in %4 (%5)"_qs.arg(
            report.tally.sent == 1 ? u"1 message"_qs : u"%1 messages"_qs.arg(format::count(report.tally.sent)),
            format::bytes(report.tally.bytes), format::count(report.sentNow), format::duration(report.elapsedMs),
            format::rate(static_cast<double>(report.sentNow) / seconds)));
        printToStderr(report.transactional && report.tally.repeatedMax == 0 ? u"each arrived once"_qs
                      : report.tally.repeatedMax > 0 ? u"none is missing; up to %1 may have arrived twice"_qs.arg(
                                                           format::count(report.tally.repeatedMax))
                                                     : u"none is missing, none was sent twice"_qs);
        if (!report.finished)
            printToStderr(u"stopped; run the same command to continue"_qs);
        QCoreApplication::exit(report.finished ? kOk : kInterrupted);
    }

    /// The first signal stops after the portion at work; the second ends the program as it is, which loses nothing either.
    void watchSignals() {
        sigset_t set;
        ::sigemptyset(&set);
        for (const int signal : {SIGINT, SIGTERM, SIGHUP})
            ::sigaddset(&set, signal);
        const int descriptor = ::signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
        auto* notifier = new QSocketNotifier(descriptor, QSocketNotifier::Read, this);
        connect(notifier, &QSocketNotifier::activated, this, [this, descriptor] {
            signalfd_siginfo info{};
            if (::read(descriptor, &info, sizeof info) != sizeof info)
                return;
            if (m_interrupted || !m_applying)
                std::_Exit(kInterrupted);
            m_interrupted = true;
            printToStderr(u"stopping after the current batch"_qs);
            m_replayContext->control.stop();
        });
    }

    const Request m_request;
    std::shared_ptr<store::Database> m_database;
    audit::AuditLog m_audit;
    connections::ConnectionStore m_connections;
    std::shared_ptr<models::replay::ReplayContext> m_replayContext;
    std::unique_ptr<changes::ChangeService> m_changes;
    bool m_applying = false;
    bool m_interrupted = false;
};

} // namespace

int run(const Request& request) {
    // Before any thread is made, so that all of them leave these signals to the notifier.
    sigset_t set;
    ::sigemptyset(&set);
    for (const int signal : {SIGINT, SIGTERM, SIGHUP})
        ::sigaddset(&set, signal);
    ::pthread_sigmask(SIG_BLOCK, &set, nullptr);
    int code = kFailure;
    {
        auto database = store::Database::open(store::databasePath());
        if (!database)
            return failed(database.error());
        Session session(request, *database);
        session.start();
        code = QCoreApplication::exec();
    }
    // What was done is on the disk. Connections would take another second to say goodbye, and who is killed then would
    // not know that all had arrived.
    std::fflush(nullptr);
    std::_Exit(code);
}

} // namespace app::replay
