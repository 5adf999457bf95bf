#include "models/connect/connect_client.h"

#include "models/connect/config_text.h"
#include "models/connect/failure_trace.h"
#include "models/connect/responses.h"
#include "models/connect/secret_masking.h"
#include "models/connect/text.h"
#include "models/connect/worker_connection.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QJsonArray>
#include <QUrl>

namespace models::connect {

using namespace Qt::StringLiterals;

namespace {

using RequestKind = WorkerConnection::Kind;

/// Confluent Cloud limits the rate of requests, and takes minutes where a worker takes seconds.
constexpr int kCloudPatience = 10;

QString pathSegment(const QString& name) {
    return QString::fromLatin1(QUrl::toPercentEncoding(name));
}

Result<QString> connectorPath(const QString& name) {
    if (name.isEmpty())
        return fail(ErrorCode::Invalid, {}, problemOfName(name));
    if (name.contains(u'/') || name == u"." || name == u"..")
        return fail(ErrorCode::Invalid, name,
                    Text::tr("Kafka Connect's API cannot address a connector with this name. Only a tombstone in the "
                             "workers' config topic can remove it."));
    return QString(u"/connectors/"_s + pathSegment(name));
}

/// Whether the worker may answer the same request next time.
bool isTemporary(const Error& error) {
    return error.code != ErrorCode::NotFound && error.code != ErrorCode::Unsupported &&
           error.code != ErrorCode::Invalid && error.code != ErrorCode::NotAuthorized &&
           !error.why.contains(u"Failed to find any class");
}

/// The classes that `config` uses, by the prefix of their settings.
QMap<QString, QString> pluginsUsedBy(const Config& config) {
    QMap<QString, QString> classes{{QString(), config.value(u"connector.class"_s).trimmed()}};
    for (auto setting = config.begin(); setting != config.end(); ++setting) {
        const QString& name = setting.key();
        if (setting->startsWith(u"org.apache.kafka.connect.")) // Kafka's converters and transforms have no passwords.
            continue;
        if (name == u"key.converter" || name == u"value.converter" || name == u"header.converter")
            classes.insert(name + u'.', setting->trimmed());
        else if ((name.startsWith(u"transforms.") || name.startsWith(u"predicates.")) &&
                 name.section(u'.', 2) == u"type")
            classes.insert(name.chopped(4), setting->trimmed());
    }
    return classes;
}

} // namespace

struct ConnectClient::Private {
    Private(const client::ClientConfig& config, const ConnectCluster& named, const Timeouts& limits)
        : cluster(named)
        , timeouts(limits)
        , connection(config, named, limits) {}

    AreMasked areMasked;

    /// A trace may quote any part of a message, so it loses its texts if the connector's topics are masked.
    void hide(Connector& connector, const QSet<QString>& passwords) const {
        hideSecrets(connector, passwords);
        const bool hasTrace = !connector.trace.isEmpty() || std::ranges::any_of(connector.tasks, [](const Task& task) {
            return !task.trace.isEmpty();
        });
        if (!hasTrace || !areMasked ||
            !areMasked(cluster, connector.type == ConnectorType::Sink ? connector.configuredTopics() : QStringList()))
            return;
        connector.trace = withoutContent(connector.trace);
        for (auto& task : connector.tasks)
            task.trace = withoutContent(task.trace);
    }

    Result<QJsonObject> object(const WorkerConnection::Request& request) {
        const auto reply = TRY(connection.send(request));
        if (!reply.json.isObject())
            return connection.notConnect();
        return reply.json.object();
    }
    Result<QJsonArray> array(const QString& path) {
        const auto reply = TRY(connection.send({path}));
        if (!reply.json.isArray())
            return connection.notConnect();
        return reply.json.array();
    }
    /// Sends a request about a connector. `request.path` follows the connector's own.
    Result<WorkerConnection::Reply> sendFor(const QString& name, WorkerConnection::Request request) {
        request.path.prepend(TRY(connectorPath(name)));
        auto reply = connection.send(request);
        if (!reply && reply.error().code == ErrorCode::NotFound && !request.path.contains(u"/tasks/"))
            return noConnector(name);
        return reply;
    }
    Result<QJsonObject> read(const QString& name, const QString& path) {
        const auto reply = TRY(sendFor(name, {path}));
        if (!reply.json.isObject())
            return connection.notConnect();
        return reply.json.object();
    }
    /// A connector has no status until a worker has started it.
    Result<QJsonObject> status(const QString& name) {
        auto found = read(name, u"/status"_s);
        return !found && found.error().code == ErrorCode::NotFound ? QJsonObject() : found;
    }
    Result<void> change(const client::ApprovedPlan& plan, const QString& name, const char* method, const QString& path,
                        const QJsonObject& body = {}) {
        TRY(sendFor(name, {path, method, plan, body}));
        return {};
    }
    [[nodiscard]] std::unexpected<Error> noConnector(const QString& name) const {
        return fail(ErrorCode::NotFound, {},
                    Text::tr("The Connect cluster %1 has no connector named %2.").arg(cluster.name, name));
    }
    [[nodiscard]] Result<void> requireWorker(const QString& sentence) const {
        if (cluster.isCloud)
            return fail(ErrorCode::Unsupported, {}, sentence);
        return {};
    }
    Result<void> alterCloudOffsets(const client::ApprovedPlan& plan, const QString& name, const QList<Offset>& offsets);

    const ConnectCluster cluster;
    const Timeouts timeouts;
    WorkerConnection connection;

    mutable std::mutex mutex; ///< Guards the members below.
    QList<Connector> last;
    qint64 lastMs = 0;
    QHash<QString, QStringList> passwordsByClass;
};

ConnectClient::ConnectClient(const client::ClientConfig& connection, const ConnectCluster& cluster,
                             const Timeouts& timeouts, AreMasked areMasked)
    : m_private(std::make_unique<Private>(connection, cluster, timeouts)) {
    m_private->areMasked = std::move(areMasked);
}

ConnectClient::~ConnectClient() = default;

const ConnectCluster& ConnectClient::cluster() const {
    return m_private->cluster;
}

void ConnectClient::cancel() {
    m_private->connection.cancel();
}

Result<WorkerInfo> ConnectClient::worker() {
    auto& d = *m_private;
    if (d.cluster.isCloud) {
        TRY(d.array(u"/connectors"_s));
        return WorkerInfo{{}, d.cluster.urls.first().section(u'/', -1)};
    }
    const auto root = TRY(d.object({u"/"_s}));
    if (!root[u"version"].isString())
        return d.connection.notConnect();
    return WorkerInfo{root[u"version"].toString(), root[u"kafka_cluster_id"].toString()};
}

Result<QList<Connector>> ConnectClient::connectors() {
    auto& d = *m_private;
    const auto all = TRY(d.object(
        {d.cluster.isCloud ? u"/connectors?expand=info,status,id"_s : u"/connectors?expand=status&expand=info"_s}));
    QList<Connector> connectors;
    connectors.reserve(all.size());
    bool knowsPasswords = true;
    for (auto each = all.begin(); each != all.end(); ++each) {
        const QJsonValue entry = each.value();
        if (!entry[u"info"].isObject() && !entry[u"status"].isObject())
            return d.connection.notConnect();
        auto connector =
            connectorOf(d.cluster.name, each.key(), entry[u"info"].toObject(), entry[u"status"].toObject());
        connector.cloudId = entry[u"id"][u"id"].toString();
        const QSet<QString> marked(d.cluster.hidden.begin(), d.cluster.hidden.end());
        QSet<QString> passwords = marked;
        if (mayQuotePassword(connector)) {
            const auto found = knowsPasswords ? passwordsOf(connector.config) : Result<QSet<QString>>();
            knowsPasswords = knowsPasswords && found.has_value();
            // Without the definitions, any value may be a password.
            const QStringList names = connector.config.keys();
            passwords = knowsPasswords ? *found : QSet<QString>(names.begin(), names.end());
        }
        const Config byName = maskedConfig(connector.config, marked);
        d.hide(connector, passwords);
        if (!knowsPasswords)
            connector.config = byName;
        connectors.append(std::move(connector));
    }
    const std::lock_guard lock(d.mutex);
    d.last = connectors;
    d.lastMs = QDateTime::currentMSecsSinceEpoch();
    return connectors;
}

QList<Connector> ConnectClient::lastConnectors() const {
    const std::lock_guard lock(m_private->mutex);
    auto stale = m_private->last;
    for (auto& connector : stale)
        connector.staleSinceMs = m_private->lastMs;
    return stale;
}

Result<Connector> ConnectClient::describe(const QString& name) {
    auto& d = *m_private;
    if (d.cluster.isCloud) { // Only the list has the ID, and the service masks passwords itself.
        const auto all = TRY(connectors());
        const auto found = std::ranges::find(all, name, &Connector::name);
        return found == all.end() ? Result<Connector>(d.noConnector(name)) : *found;
    }
    const auto info = TRY(d.read(name, {}));
    if (!info[u"config"].isObject())
        return d.connection.notConnect();
    const auto status = TRY(d.status(name));
    auto connector = connectorOf(d.cluster.name, name, info, status);
    const auto passwords = TRY(passwordsOf(connector.config));
    d.hide(connector, passwords);
    return connector;
}

Result<Config> ConnectClient::clearConfig(const QString& name) {
    return configOf(TRY(m_private->read(name, u"/config"_s)));
}

Result<QStringList> ConnectClient::activeTopics(const QString& name) {
    TRY(m_private->requireWorker(Text::tr("Confluent Cloud does not say which topics a connector has used.")));
    const auto answer = TRY(m_private->read(name, u"/topics"_s));
    QStringList topics = answer[name][u"topics"].toVariant().toStringList();
    topics.sort();
    return topics;
}

Result<QList<Offset>> ConnectClient::offsets(const QString& name) {
    const auto answer = m_private->read(name, u"/offsets"_s);
    if (!answer && answer.error().code == ErrorCode::Unsupported)
        return fail(ErrorCode::Unsupported, {},
                    Text::tr("Only workers of Kafka 3.5 or later show a connector's offsets."));
    if (!answer)
        return std::unexpected(answer.error());
    QList<Offset> offsets;
    for (const QJsonValue each : answer->value(u"offsets").toArray())
        if (each[u"offset"].isObject())
            offsets.append({each[u"partition"].toObject(), each[u"offset"].toObject()});
    std::ranges::sort(offsets, {}, [](const Offset& each) {
        return std::pair(each.kafkaPartition() < 0 ? each.partitionText() : each.topic(), each.kafkaPartition());
    });
    return offsets;
}

Result<QList<Plugin>> ConnectClient::plugins() {
    const auto all = TRY(
        m_private->array(cluster().isCloud ? u"/connector-plugins"_s : u"/connector-plugins?connectorsOnly=false"_s));
    QList<Plugin> plugins;
    for (const QJsonValue each : all) {
        const QString version = each[u"version"].toString();
        plugins.append({each[u"class"].toString(), each[u"type"].toString(),
                        version == u"undefined" || version == u"null" ? QString() : version});
    }
    std::ranges::stable_sort(plugins, {}, [](const Plugin& plugin) {
        return std::pair(plugin.isConnector() ? QString() : plugin.type, shortClassName(plugin.className).toLower());
    });
    return plugins;
}

Result<QList<Setting>> ConnectClient::pluginSettings(const QString& className) {
    auto& d = *m_private;
    const QString path = u"/connector-plugins/%1/config"_s.arg(pathSegment(className));
    const auto definitions = d.cluster.isCloud ? fail(ErrorCode::Unsupported, {}, {}) : d.array(path);
    if (!definitions && definitions.error().code == ErrorCode::Unsupported) { // Before Kafka 3.2
        const Config config{{u"connector.class"_s, className}, {u"name"_s, u"samsa"_s}, {u"topics"_s, u"samsa"_s}};
        const auto answer = TRY(d.object({path + u"/validate"_s, "PUT", RequestKind::Read, jsonOf(config)}));
        auto settings = validationOf(answer, config, {}).settings;
        for (auto& setting : settings)
            setting.errors.clear();
        return settings;
    }
    if (!definitions)
        return std::unexpected(definitions.error());
    QList<Setting> settings;
    for (const QJsonValue each : *definitions)
        settings.append(settingOf(each.toObject()));
    return settings;
}

Result<QSet<QString>> ConnectClient::passwordsOf(const Config& config) {
    auto& d = *m_private;
    QSet<QString> passwords(d.cluster.hidden.begin(), d.cluster.hidden.end());
    const auto classes = d.cluster.isCloud ? QMap<QString, QString>() : pluginsUsedBy(config);
    for (auto plugin = classes.begin(); plugin != classes.end(); ++plugin) {
        if (plugin->isEmpty() || plugin->contains(u'/'))
            continue;
        std::unique_lock lock(d.mutex);
        QStringList names = d.passwordsByClass.value(*plugin);
        if (!d.passwordsByClass.contains(*plugin)) {
            lock.unlock();
            const auto settings = pluginSettings(*plugin);
            if (!settings && isTemporary(settings.error()))
                return std::unexpected(settings.error());
            for (const auto& setting : settings.value_or(QList<Setting>()))
                if (setting.type == u"PASSWORD")
                    names.append(setting.name);
            lock.lock();
            if (settings) // A plugin that is missing now may be installed later.
                d.passwordsByClass.insert(*plugin, names);
        }
        for (const auto& name : std::as_const(names))
            passwords.insert(plugin.key() + name);
    }
    return passwords;
}

Result<Validation> ConnectClient::validate(const Config& config, const QString& existing) {
    auto& d = *m_private;
    const QString className = config.value(u"connector.class"_s).trimmed();
    if (className.isEmpty() || className.contains(u'/'))
        return fail(ErrorCode::Invalid, {}, Text::tr("Set connector.class to one of the worker's plugins."));
    const Config current = existing.isEmpty() ? Config() : TRY(clearConfig(existing));
    auto passwords = TRY(passwordsOf(config));
    passwords += TRY(passwordsOf(current));
    Config sent;
    QMap<QString, QString> withheld;
    for (auto setting = config.begin(); setting != config.end(); ++setting) {
        if (const auto restored = withSecretsRestored({{setting.key(), *setting}}, current, passwords))
            sent.insert(*restored);
        else
            withheld.insert(setting.key(), restored.error().why);
    }
    if (!existing.isEmpty() || sent.value(u"name"_s).isEmpty()) // A form is validated before it has a name.
        sent.insert(u"name"_s, existing.isEmpty() ? u"unnamed"_s : existing);

    const auto ask = [&](const Config& settings) {
        return d.object({u"/connector-plugins/%1/config/validate"_s.arg(pathSegment(className)), "PUT",
                         RequestKind::SlowRead, jsonOf(settings),
                         [&](const QString& message) { return maskedMessage(message, sent, passwords); }});
    };
    auto answer = ask(sent);
    // An older worker fails the whole request for a sink without topics, and a form would have no fields.
    if (!answer && answer.error().why.contains(u"Must configure one of topics")) {
        withheld.insert(u"topics"_s, Text::tr("Set topics or topics.regex."));
        Config withTopics = sent;
        withTopics.insert(u"topics"_s, u"unnamed"_s);
        answer = ask(withTopics);
    }
    if (!answer && answer.error().why.contains(u"Failed to find any class"))
        return fail(ErrorCode::Invalid, {},
                    Text::tr("The Connect cluster %1 has no plugin named %2.").arg(d.cluster.name, className));
    if (!answer)
        return std::unexpected(answer.error());
    if (!answer->value(u"configs").isArray())
        return d.connection.notConnect();
    auto validation = validationOf(*answer, sent, passwords);
    for (auto each = withheld.cbegin(); each != withheld.cend(); ++each) {
        if (const auto found = std::ranges::find(validation.settings, each.key(), &Setting::name);
            found != validation.settings.end())
            found->errors = QStringList{*each};
        else
            validation.settings.append({.name = each.key(), .type = u"STRING"_s, .errors = {*each}, .secret = true});
    }
    return validation;
}

Result<QList<Logger>> ConnectClient::loggers() {
    TRY(m_private->requireWorker(Text::tr("Confluent Cloud does not show or change log levels.")));
    const auto all = TRY(m_private->object({u"/admin/loggers"_s}));
    QList<Logger> loggers;
    for (auto each = all.begin(); each != all.end(); ++each) {
        const QJsonValue logger = each.value();
        loggers.append({each.key(), logger[u"level"].toString(), logger[u"last_modified"].toInteger()});
    }
    std::ranges::stable_partition(loggers, [](const Logger& logger) { return logger.name == u"root"; });
    return loggers;
}

Result<void> ConnectClient::create(const client::ApprovedPlan& plan, const QString& name, const Config& config,
                                   State initial) {
    const auto passwords = TRY(passwordsOf(config));
    QJsonObject body{{u"name"_s, name}, {u"config"_s, jsonOf(config)}};
    if (initial != State::Running)
        body.insert(u"initial_state", idOf(initial).toUpper());
    TRY(m_private->connection.send({u"/connectors"_s, "POST", plan, body, [&](const QString& message) {
                                        return maskedMessage(message, config, passwords);
                                    }}));
    return {};
}

Result<void> ConnectClient::replaceConfig(const client::ApprovedPlan& plan, const QString& name, const Config& config) {
    const auto passwords = TRY(passwordsOf(config));
    TRY(m_private->sendFor(name, {u"/config"_s, "PUT", plan, jsonOf(config),
                                  [&](const QString& message) { return maskedMessage(message, config, passwords); }}));
    return {};
}

Result<void> ConnectClient::setState(const client::ApprovedPlan& plan, const QString& name, State target) {
    return m_private->change(plan, name, "PUT",
                             target == State::Paused    ? u"/pause"_s
                             : target == State::Stopped ? u"/stop"_s
                                                        : u"/resume"_s);
}

Result<void> ConnectClient::restart(const client::ApprovedPlan& plan, const QString& name, bool onlyFailed) {
    auto& d = *m_private;
    if (d.cluster.isCloud)
        return d.change(plan, name, "POST", u"/restart"_s);
    const QString path = u"/restart?includeTasks=true&onlyFailed=%1"_s.arg(onlyFailed ? u"true"_s : u"false"_s);
    if (TRY(d.sendFor(name, {path, "POST", plan})).status == 202)
        return {};
    // Before Kafka 3.0, the worker ignores the parameters and restarts only the connector.
    const auto status = TRY(d.status(name));
    for (const auto& task : connectorOf({}, name, {}, status).tasks)
        if (!onlyFailed || task.state == State::Failed)
            TRY(restartTask(plan, name, task.id));
    return {};
}

Result<void> ConnectClient::restartTask(const client::ApprovedPlan& plan, const QString& name, int task) {
    return m_private->change(plan, name, "POST", u"/tasks/%1/restart"_s.arg(task));
}

Result<void> ConnectClient::remove(const client::ApprovedPlan& plan, const QString& name) {
    return m_private->change(plan, name, "DELETE", {});
}

Result<void> ConnectClient::Private::alterCloudOffsets(const client::ApprovedPlan& plan, const QString& name,
                                                       const QList<Offset>& offsets) {
    QJsonObject body = offsets.isEmpty() ? QJsonObject() : offsetsJson(offsets);
    body.insert(u"type", offsets.isEmpty() ? u"DELETE"_s : u"PATCH"_s);
    TRY(change(plan, name, "POST", u"/offsets/request"_s, body));
    for (const QDeadlineTimer deadline(timeouts.settle * kCloudPatience); !deadline.hasExpired();) {
        TRY(connection.pause(timeouts.poll * kCloudPatience));
        const auto answer = read(name, u"/offsets/request/status"_s);
        if (!answer && answer.error().code != ErrorCode::Busy)
            break;
        const QJsonValue progress = answer.value_or(QJsonObject()).value(u"status");
        const QString phase = progress[u"phase"].toString();
        if (phase == u"APPLIED")
            return {};
        if (phase == u"FAILED")
            return fail(ErrorCode::Refused, {},
                        Text::tr("Confluent Cloud could not change the offsets: %1")
                            .arg(maskedText(progress[u"message"].toString())));
    }
    return fail(ErrorCode::TimedOut, {},
                Text::tr("Confluent Cloud has accepted the new offsets, but has not confirmed them yet."));
}

Result<void> ConnectClient::alterOffsets(const client::ApprovedPlan& plan, const QString& name,
                                         const QList<Offset>& offsets) {
    if (cluster().isCloud)
        return m_private->alterCloudOffsets(plan, name, offsets);
    // A source may connect to its database for this, and name the password in its error.
    const auto config = TRY(clearConfig(name));
    const auto passwords = TRY(passwordsOf(config));
    TRY(m_private->sendFor(name, {u"/offsets"_s, offsets.isEmpty() ? "DELETE" : "PATCH", plan,
                                  offsets.isEmpty() ? QJsonObject() : offsetsJson(offsets),
                                  [&](const QString& message) { return maskedMessage(message, config, passwords); }}));
    return {};
}

Result<bool> ConnectClient::setLogLevel(const client::ApprovedPlan& plan, const QString& logger, const QString& level) {
    const auto reply = TRY(m_private->connection.send(
        {u"/admin/loggers/%1?scope=cluster"_s.arg(pathSegment(logger)), "PUT", plan, {{u"level"_s, level}}}));
    return reply.status == 204;
}

Result<bool> ConnectClient::waitFor(const QString& name, const std::function<bool(const Connector&)>& isReached) {
    auto& d = *m_private;
    for (const QDeadlineTimer deadline(d.timeouts.settle);;) {
        const auto status = TRY(d.status(name));
        if (isReached(connectorOf(d.cluster.name, name, {}, status)))
            return true;
        if (deadline.hasExpired())
            return false;
        TRY(d.connection.pause(d.timeouts.poll * (d.cluster.isCloud ? kCloudPatience : 1)));
    }
}

} // namespace models::connect
