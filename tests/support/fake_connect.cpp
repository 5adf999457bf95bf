#include "tests/support/fake_connect.h"

#include "tests/support/fake_connect_plugins.h"
#include "tests/support/http_server.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>
#include <QVersionNumber>
#include <mutex>

namespace tests {
namespace fake_connect {

constexpr QLatin1String kCloudPath("/connect/v1/environments/env-1/clusters/lkc-1");

struct StoredConnector {
    Config config;
    QString state = u"RUNNING"_s;
    QString trace = {};
    QMap<int, QString> failedTasks = {};
    bool staysBroken = false;
    bool hasStatus = true;
    QStringList activeTopics = {};
    int id = 0;

    [[nodiscard]] bool isSink() const { return config.value(u"connector.class"_s).contains(u"Sink"); }
    [[nodiscard]] int taskCount() const {
        return state == u"STOPPED" ? 0 : config.value(u"tasks.max"_s, u"1"_s).toInt();
    }
    void repair() {
        if (staysBroken)
            return;
        failedTasks.clear();
        trace.clear();
    }
};

Config configIn(const QJsonObject& json) {
    Config config;
    for (const auto& name : json.keys())
        config.insert(name, json[name].toString());
    return config;
}

QJsonObject sinkPartition(const QString& topic, int partition) {
    return {{u"kafka_topic"_s, topic}, {u"kafka_partition"_s, partition}};
}

class Worker {
public:
    bool isCloud = false;
    QString version = u"4.3.1"_s;
    QString kafkaClusterId = u"fake-kafka-cluster"_s;
    QMap<QString, StoredConnector> connectors;
    QMap<QString, QJsonArray> offsets;
    QMap<QString, QString> loggers{{u"root"_s, u"INFO"_s}, {u"org.reflections"_s, u"ERROR"_s}};

    StoredConnector& add(const QString& name, Config config) {
        config.insert(u"name"_s, name);
        return connectors[name] = {.config = config, .id = ++m_lastId};
    }

    void patchOffsets(const QString& name, const QJsonArray& changes) {
        auto& stored = offsets[name];
        for (const QJsonValue change : changes) {
            for (qsizetype i = stored.size() - 1; i >= 0; --i)
                if (stored.at(i)[u"partition"] == change[u"partition"])
                    stored.removeAt(i);
            if (change[u"offset"].isObject())
                stored.append(change);
        }
    }

    Reply answer(const QString& method, const QString& target, const QJsonObject& body) {
        QStringList path;
        for (const auto& segment : target.section(u'?', 0, 0).split(u'/', Qt::SkipEmptyParts))
            path.append(QUrl::fromPercentEncoding(segment.toUtf8()));
        const QString query = target.section(u'?', 1);
        if (path.isEmpty() && !isCloud)
            return {200, QJsonObject{{u"version"_s, version}, {u"kafka_cluster_id"_s, kafkaClusterId}}};
        if (path.value(0) == u"connector-plugins")
            return plugins(path, query, body);
        if (path.value(0) == u"admin" && !isCloud)
            return logging(path.value(2), body);
        if (path == QStringList{u"connectors"_s})
            return method == u"POST" ? create(body) : list(query);
        if (path.value(0) != u"connectors")
            return unknownRequest();
        if (!connectors.contains(path[1]))
            return failure(404, u"Connector %1 not found"_s.arg(path[1]));
        return ofConnector(path[1], method + u' ' + path.mid(2).join(u'/'), query, body);
    }

private:
    static Reply unknownRequest() { return failure(404, u"HTTP 404 Not Found"_s); }
    [[nodiscard]] bool since(int major, int minor) const {
        return !isCloud && QVersionNumber::fromString(version) >= QVersionNumber(major, minor);
    }

    [[nodiscard]] QJsonObject infoOf(const QString& name) const {
        const auto connector = connectors.value(name);
        QJsonObject config;
        for (auto each = connector.config.begin(); each != connector.config.end(); ++each)
            config.insert(each.key(), isCloud && (each.key().endsWith(u"password") || each.key().endsWith(u"handshake"))
                                          ? QString(16, u'*')
                                          : *each);
        return {{u"name"_s, name}, {u"config"_s, config}, {u"type"_s, connector.isSink() ? u"sink"_s : u"source"_s}};
    }

    [[nodiscard]] QJsonObject statusOf(const QString& name) const {
        const auto connector = connectors.value(name);
        const auto entry = [](const QString& state, const QString& trace) {
            QJsonObject json{{u"state"_s, trace.isEmpty() ? state : u"FAILED"_s}, {u"worker_id"_s, u"worker-1:8083"_s}};
            if (!trace.isEmpty())
                json.insert(u"trace", trace);
            return json;
        };
        QJsonArray tasks;
        for (int id = 0; id < connector.taskCount(); ++id) {
            auto task = entry(connector.state, connector.failedTasks.value(id));
            task.insert(u"id", id);
            tasks.append(task);
        }
        return {{u"name"_s, name},
                {u"connector"_s, entry(connector.state, connector.trace)},
                {u"tasks"_s, tasks},
                {u"type"_s, connector.isSink() ? u"sink"_s : u"source"_s}};
    }

    Reply list(const QString& query) {
        if (!query.contains(u"expand"))
            return {200, QJsonArray::fromStringList(connectors.keys())};
        QJsonObject all;
        for (const auto& name : connectors.keys()) {
            QJsonObject entry{{u"info"_s, infoOf(name)}};
            if (std::exchange(connectors[name].hasStatus, true))
                entry.insert(u"status", statusOf(name));
            if (isCloud)
                entry.insert(u"id", QJsonObject{{u"id"_s, u"lcc-%1"_s.arg(connectors[name].id)}});
            all.insert(name, entry);
        }
        return {200, all};
    }

    static std::optional<Reply> refusal(const Config& config) {
        Reply validation = validate(config);
        if (validation.status != 200)
            return validation;
        if (validation.body[u"error_count"].toInt() > 0)
            return failure(400, u"Connector configuration is invalid"_s);
        return std::nullopt;
    }

    Reply create(const QJsonObject& body) {
        const QString name = body[u"name"].toString();
        if (connectors.contains(name))
            return failure(409, u"Connector %1 already exists"_s.arg(name));
        const Config config = configIn(body[u"config"].toObject());
        if (const auto refused = refusal(config))
            return *refused;
        auto& connector = add(name, config);
        connector.hasStatus = false;
        if (since(3, 7))
            connector.state = body[u"initial_state"].toString(u"RUNNING"_s);
        return {201, infoOf(name)};
    }

    Reply replaceConfig(const QString& name, Config config) {
        auto& connector = connectors[name];
        for (auto each = config.begin(); each != config.end(); ++each)
            if (isCloud && *each == QString(16, u'*'))
                *each = connector.config.value(each.key());
        if (const auto refused = refusal(config))
            return *refused;
        connector.config = config;
        connector.repair();
        return {200, infoOf(name)};
    }

    Reply alterOffsets(const QString& name, bool resets, const QJsonObject& body) {
        if (!isCloud && connectors[name].state != u"STOPPED")
            return failure(400, u"Connectors must be in the STOPPED state before their offsets can be modified."_s);
        if (resets)
            offsets.remove(name);
        patchOffsets(name, body[u"offsets"].toArray());
        connectors[name].repair();
        m_isOffsetRequestPending = true;
        return {isCloud ? 202 : 200, QJsonObject()};
    }

    Reply ofConnector(const QString& name, const QString& request, const QString& query, const QJsonObject& body) {
        auto& connector = connectors[name];
        if (request == u"GET ")
            return {200, infoOf(name)};
        if (request == u"GET config")
            return {200, infoOf(name).value(u"config")};
        if (request == u"PUT config")
            return replaceConfig(name, configIn(body));
        if (request == u"GET status")
            return std::exchange(connector.hasStatus, true) ? Reply{200, statusOf(name)}
                                                            : failure(404, u"No status found for connector "_s + name);
        if (request == u"GET topics" && !isCloud)
            return {200, QJsonObject{
                             {name, QJsonObject{{u"topics"_s, QJsonArray::fromStringList(connector.activeTopics)}}}}};
        if (request == u"GET offsets" && (isCloud || since(3, 5)))
            return {200, QJsonObject{{u"offsets"_s, offsets.value(name)}}};
        if (isCloud ? request == u"POST offsets/request" : since(3, 6) && request.endsWith(u" offsets"))
            return alterOffsets(name, request.startsWith(u"DELETE") || body[u"type"] == u"DELETE"_s, body);
        if (request == u"GET offsets/request/status" && isCloud)
            return {200,
                    QJsonObject{{u"status"_s, QJsonObject{{u"phase"_s, std::exchange(m_isOffsetRequestPending, false)
                                                                           ? u"PENDING"_s
                                                                           : u"APPLIED"_s}}}}};
        if (request == u"DELETE ") {
            connectors.remove(name);
            return {204};
        }
        if (request == u"PUT pause" || request == u"PUT resume") {
            connector.state = request == u"PUT pause" ? u"PAUSED"_s : u"RUNNING"_s;
            return {202};
        }
        if (request == u"PUT stop" && since(3, 5)) {
            connector.state = u"STOPPED"_s;
            connector.repair();
            return {204};
        }
        if (request == u"POST restart") {
            const bool withTasks = isCloud || (since(3, 0) && query.contains(u"includeTasks=true"));
            connector.trace.clear();
            if (withTasks)
                connector.repair();
            return withTasks ? Reply{202, statusOf(name)} : Reply{204};
        }
        if (request.startsWith(u"POST tasks/") && !isCloud) {
            if (!connector.staysBroken)
                connector.failedTasks.remove(request.section(u'/', 1, 1).toInt());
            return {204};
        }
        return unknownRequest();
    }

    [[nodiscard]] Reply plugins(const QStringList& path, const QString& query, const QJsonObject& body) const {
        if (path.last() == u"validate")
            return validate(configIn(body));
        QJsonArray all;
        if (path.size() == 1) {
            for (const auto& [className, type] : {std::pair{FakeConnect::kSinkClass, "sink"},
                                                  {FakeConnect::kSourceClass, "source"},
                                                  {FakeConnect::kDatabaseClass, "source"},
                                                  {FakeConnect::kTransformClass, "transformation"}})
                if (*type == 's' || query.contains(u"connectorsOnly=false"))
                    all.append(QJsonObject{{u"class"_s, QLatin1String(className)},
                                           {u"type"_s, QLatin1String(type)},
                                           {u"version"_s, version}});
            return {200, all};
        }
        if (!since(3, 2))
            return unknownRequest();
        for (const auto& each : definitionsOf(path[1]))
            all.append(each);
        return all.isEmpty() ? failure(404, u"Unknown plugin %1."_s.arg(path[1])) : Reply{200, all};
    }

    Reply logging(const QString& logger, const QJsonObject& body) {
        if (!logger.isEmpty()) {
            loggers[logger];
            for (auto each = loggers.begin(); each != loggers.end(); ++each)
                if (logger == u"root" || each.key() == logger || each.key().startsWith(logger + u'.'))
                    *each = body[u"level"].toString();
            return since(3, 7) ? Reply{204} : Reply{200, QJsonArray{logger}};
        }
        QJsonObject all;
        for (const auto& name : loggers.keys())
            all.insert(name, QJsonObject{{u"level"_s, loggers.value(name)}});
        return {200, all};
    }

    int m_lastId = 0;
    bool m_isOffsetRequestPending = false;
};

std::string responseText(const Reply& reply) {
    const QJsonDocument body =
        reply.body.isArray() ? QJsonDocument(reply.body.toArray()) : QJsonDocument(reply.body.toObject());
    return HttpServer::reply(
        reply.status, reply.body.isUndefined() ? std::string() : body.toJson(QJsonDocument::Compact).toStdString());
}

std::string troubleText(FakeConnect::Trouble trouble) {
    switch (trouble) {
    case FakeConnect::Trouble::Conflict:
        return responseText(failure(409, u"Cannot complete request momentarily due to stale configuration"_s));
    case FakeConnect::Trouble::Rebalancing:
        return responseText(failure(500, u"Request cannot be completed because a rebalance is expected"_s));
    case FakeConnect::Trouble::ServerError:
        return HttpServer::reply(500, "<html><body><h2>HTTP ERROR 500</h2></body></html>");
    case FakeConnect::Trouble::RateLimited:
        return responseText(
            {429, QJsonObject{{u"error"_s, QJsonObject{{u"code"_s, 429}, {u"message"_s, u"Exceeded rate limit"_s}}}}});
    case FakeConnect::Trouble::Unreachable:
        return "closed\r\n";
    default:
        return {};
    }
}

} // namespace fake_connect

struct FakeConnect::Private {
    std::string serve(const QByteArray& request) {
        const std::lock_guard lock(mutex);
        const QStringList start = QString::fromUtf8(request.left(request.indexOf('\r'))).split(u' ');
        const QString target = start.value(1).mid(worker.isCloud ? fake_connect::kCloudPath.size() : 0);
        requests.append(start.first() + u' ' + target);
        received += request;
        if (trouble != Trouble::None && troubleCount != 0 && requests.last().startsWith(troubleOnly)) {
            troubleCount -= troubleCount > 0 ? 1 : 0;
            return fake_connect::troubleText(trouble);
        }
        if (!request.contains(authorization))
            return HttpServer::reply(401, "User cannot access the resource.");
        const QJsonObject body = QJsonDocument::fromJson(request.mid(request.indexOf("\r\n\r\n") + 4)).object();
        return fake_connect::responseText(worker.answer(start.first(), target, body));
    }

    std::mutex mutex;
    fake_connect::Worker worker;
    QByteArray authorization;
    Trouble trouble = Trouble::None;
    int troubleCount = 0;
    QString troubleOnly;
    QStringList requests;
    QByteArray received;
    HttpServer server{[this](const std::string& request) { return serve(QByteArray::fromStdString(request)); }};
};

FakeConnect::FakeConnect(Flavor flavor)
    : m_private(std::make_unique<Private>()) {
    const std::lock_guard lock(m_private->mutex);
    m_private->worker.isCloud = flavor == Flavor::ConfluentCloud;
}

FakeConnect::~FakeConnect() = default;

QString FakeConnect::url() const {
    return QStringLiteral("http://127.0.0.1:%1").arg(m_private->server.port()) +
           (m_private->worker.isCloud ? fake_connect::kCloudPath : QLatin1String());
}

void FakeConnect::setKafkaClusterId(const QString& id) {
    const std::lock_guard lock(m_private->mutex);
    m_private->worker.kafkaClusterId = id;
}

void FakeConnect::setVersion(const QString& version) {
    const std::lock_guard lock(m_private->mutex);
    m_private->worker.version = version;
}

void FakeConnect::requireLogin(const QString& user, const QString& password) {
    const std::lock_guard lock(m_private->mutex);
    m_private->authorization = "Authorization: Basic " + QString(user + u':' + password).toUtf8().toBase64();
}

void FakeConnect::setTrouble(Trouble trouble, int count, const QString& only) {
    const std::lock_guard lock(m_private->mutex);
    m_private->trouble = trouble;
    m_private->troubleCount = count;
    m_private->troubleOnly = only;
}

void FakeConnect::addConnector(const QString& name, const Config& config) {
    const std::lock_guard lock(m_private->mutex);
    m_private->worker.add(name, config);
}

void FakeConnect::addSink(const QString& name, const QString& topics, const Config& more) {
    Config config{{QStringLiteral("connector.class"), QString::fromLatin1(kSinkClass)},
                  {QStringLiteral("file"), name + QStringLiteral(".txt")}};
    if (!topics.isEmpty())
        config.insert(QStringLiteral("topics"), topics);
    config.insert(more);
    addConnector(name, config);
}

void FakeConnect::addSource(const QString& name, const QString& topic, const Config& more) {
    Config config{{QStringLiteral("connector.class"), QString::fromLatin1(kSourceClass)},
                  {QStringLiteral("topic"), topic}};
    config.insert(more);
    addConnector(name, config);
    setActiveTopics(name, {topic});
}

void FakeConnect::addMany(int count) {
    for (int i = 0; i < count; ++i) {
        const QString name = QStringLiteral("connector-%1").arg(i, 4, 10, QChar(u'0'));
        const QString topic = QStringLiteral("topic-%1").arg(i);
        if (i % 2 == 0)
            addSink(name, topic);
        else
            addSource(name, topic);
        if (i % 50 == 48)
            failTask(name, 0, jsonTrace());
    }
}

void FakeConnect::failTask(const QString& name, int task, const QString& trace, bool staysBroken) {
    const std::lock_guard lock(m_private->mutex);
    m_private->worker.connectors[name].failedTasks.insert(task, trace);
    m_private->worker.connectors[name].staysBroken = staysBroken;
}

void FakeConnect::failConnector(const QString& name, const QString& trace) {
    const std::lock_guard lock(m_private->mutex);
    m_private->worker.connectors[name].trace = trace;
}

void FakeConnect::setState(const QString& name, const QString& state) {
    const std::lock_guard lock(m_private->mutex);
    m_private->worker.connectors[name].state = state;
}

void FakeConnect::setActiveTopics(const QString& name, const QStringList& topics) {
    const std::lock_guard lock(m_private->mutex);
    m_private->worker.connectors[name].activeTopics = topics;
}

void FakeConnect::setSinkOffset(const QString& name, const QString& topic, int partition, qint64 offset) {
    const std::lock_guard lock(m_private->mutex);
    m_private->worker.patchOffsets(
        name, {QJsonObject{{QStringLiteral("partition"), fake_connect::sinkPartition(topic, partition)},
                           {QStringLiteral("offset"), QJsonObject{{QStringLiteral("kafka_offset"), offset}}}}});
}

void FakeConnect::setOffsets(const QString& name, const QJsonArray& offsets) {
    const std::lock_guard lock(m_private->mutex);
    m_private->worker.offsets.insert(name, offsets);
}

QString FakeConnect::jsonTrace(const QString& token) {
    return QStringLiteral(
               "org.apache.kafka.connect.errors.ConnectException: Tolerance exceeded in error handler\n"
               "\tat "
               "org.apache.kafka.connect.runtime.WorkerSinkTask.convertAndTransformRecord(WorkerSinkTask.java:558)\n"
               "Caused by: org.apache.kafka.connect.errors.DataException: Converting byte[] to Kafka Connect data "
               "failed due to serialization error: \n"
               "\tat org.apache.kafka.connect.json.JsonConverter.toConnectData(JsonConverter.java:348)\n"
               "Caused by: com.fasterxml.jackson.core.JsonParseException: Unrecognized token '%1': was expecting "
               "(JSON String, Number, Array, Object or token 'null', 'true' or 'false')\n\t... 19 more\n")
        .arg(token);
}

QStringList FakeConnect::names() const {
    const std::lock_guard lock(m_private->mutex);
    return m_private->worker.connectors.keys();
}

FakeConnect::Config FakeConnect::config(const QString& name) const {
    const std::lock_guard lock(m_private->mutex);
    return m_private->worker.connectors.value(name).config;
}

QString FakeConnect::state(const QString& name) const {
    const std::lock_guard lock(m_private->mutex);
    return m_private->worker.connectors.contains(name) ? m_private->worker.connectors.value(name).state : QString();
}

int FakeConnect::failedTasks(const QString& name) const {
    const std::lock_guard lock(m_private->mutex);
    return static_cast<int>(m_private->worker.connectors.value(name).failedTasks.size());
}

QJsonArray FakeConnect::offsets(const QString& name) const {
    const std::lock_guard lock(m_private->mutex);
    return m_private->worker.offsets.value(name);
}

qint64 FakeConnect::sinkOffset(const QString& name, const QString& topic, int partition) const {
    for (const QJsonValue each : offsets(name))
        if (each[u"partition"] == fake_connect::sinkPartition(topic, partition))
            return each[u"offset"][u"kafka_offset"].toInteger();
    return -1;
}

QString FakeConnect::logLevel(const QString& logger) const {
    const std::lock_guard lock(m_private->mutex);
    return m_private->worker.loggers.value(logger);
}

QStringList FakeConnect::requests() const {
    const std::lock_guard lock(m_private->mutex);
    return m_private->requests;
}

int FakeConnect::requestCount() const {
    return static_cast<int>(requests().size());
}

QByteArray FakeConnect::received() const {
    const std::lock_guard lock(m_private->mutex);
    return m_private->received;
}

void FakeConnect::clearRequests() {
    const std::lock_guard lock(m_private->mutex);
    m_private->requests.clear();
    m_private->received.clear();
}

} // namespace tests
