#include "tests/support/fake_ksql.h"

#include "tests/support/loopback.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QMap>
#include <QRegularExpression>
#include <atomic>
#include <mutex>
#include <poll.h>
#include <thread>
#include <unistd.h>

namespace tests {

using namespace Qt::StringLiterals;

struct FakeKsql::Private {
    struct Reply {
        int status = 200;
        QJsonValue json;
    };
    struct Query {
        QString source;
        QString sink;
        QString state = u"RUNNING"_s;
    };

    int listener = -1;
    int port = 0;
    std::thread acceptor;
    std::vector<std::thread> connections;
    std::atomic<bool> stopping = false;
    std::atomic<int> openQueries = 0;
    std::atomic<int> failure = 0;
    std::atomic<bool> queues = false;

    std::mutex mutex; ///< Guards the members below.
    QMap<QString, QString> sourceKinds{{u"ORDERS"_s, u"STREAM"_s}, {u"TOTALS"_s, u"TABLE"_s}};
    QMap<QString, Query> queries{{u"CTAS_TOTALS_1"_s, {u"ORDERS"_s, u"TOTALS"_s}}};
    QList<QJsonObject> requests;
    QByteArrayList rows{R"({"row":{"columns":[9007199254740993,612.50,[{"SKU":"A}1"}]]}})",
                        R"({"row":{"columns":[-2,null,[]]}})"};
    int sequence = 1;

    static Reply refusal(const QString& message, int status = 400) {
        return {status, QJsonObject{{u"@type"_s, u"statement_error"_s},
                                    {u"error_code"_s, status * 100 + 1},
                                    {u"message"_s, message}}};
    }
    static Reply entity(const QString& type, QJsonObject content) {
        content.insert(u"@type"_s, type);
        content.insert(u"warnings"_s, QJsonArray());
        return {200, QJsonArray{content}};
    }
    static QJsonObject status(const QString& state, const QString& message) {
        return {{u"status"_s, state}, {u"message"_s, message}};
    }
    Reply done(const QString& message) {
        return entity(u"currentStatus"_s,
                      {{u"commandId"_s, u"stream/`X Y`/create"_s},
                       {u"commandStatus"_s, queues ? status(u"QUEUED"_s, {}) : status(u"SUCCESS"_s, message)},
                       {u"commandSequenceNumber"_s, ++sequence}});
    }
    [[nodiscard]] QJsonObject describeQuery(const QString& id) const {
        const Query query = queries.value(id);
        QJsonArray errors;
        if (query.state == u"ERROR")
            errors.append(QJsonObject{{u"errorMessage"_s, u"Missing source topics\n\tat a.B.c"_s}});
        return {{u"id"_s, id},
                {u"sources"_s, QJsonArray{query.source}},
                {u"sinks"_s, QJsonArray{query.sink}},
                {u"state"_s, u"RUNNING"_s},
                {u"ksqlHostQueryStatus"_s, QJsonObject{{u"a:8088"_s, query.state}, {u"b:8088"_s, u"RUNNING"_s}}},
                {u"queryType"_s, u"PERSISTENT"_s},
                {u"queryErrors"_s, errors},
                {u"consumerGroupId"_s, u"_confluent-ksql-default_query_"_s + id}};
    }
    [[nodiscard]] Reply show(const QString& what) const {
        QJsonArray list;
        if (what == u"QUERIES") {
            for (const auto& id : queries.keys())
                list.append(describeQuery(id));
            return entity(u"query_descriptions"_s, {{u"queryDescriptions"_s, list}});
        }
        for (const auto& name : sourceKinds.keys(what.chopped(1)))
            list.append(QJsonObject{{u"name"_s, name},
                                    {u"topic"_s, name.toLower()},
                                    {u"keyFormat"_s, u"KAFKA"_s},
                                    {u"valueFormat"_s, u"AVRO"_s}});
        return entity(what.toLower(), {{what.toLower(), list}});
    }
    Reply execute(const QString& sql) {
        const QStringList words = sql.toUpper().split(QRegularExpression(u"[\\s;`(]+"_s), Qt::SkipEmptyParts);
        const QString verb = words.value(0);
        const QString name = words.value(verb == u"CREATE" || verb == u"DROP" || verb == u"INSERT" ? 2 : 1);
        if (verb == u"SHOW")
            return show(name);
        if (verb == u"CREATE" && words.value(2) == u"CONNECTOR")
            return entity(u"error_entity"_s, {{u"errorMessage"_s, u"Could not run "_s + sql}});
        if (verb == u"CREATE" && !sourceKinds.contains(name)) {
            sourceKinds.insert(name, words.value(1));
            if (const qsizetype from = words.indexOf(u"FROM"); from > 0)
                queries.insert(u"CSAS_"_s + name, {words.value(from + 1), name});
            return done(u"Created "_s + name);
        }
        if (verb == u"DROP" && sourceKinds.remove(name) > 0) {
            queries.removeIf([&name](const QMap<QString, Query>::iterator& each) { return each->sink == name; });
            return done(u"Dropped "_s + name);
        }
        if (verb == u"TERMINATE" && queries.remove(name) > 0)
            return done(u"Query terminated."_s);
        if ((verb == u"PAUSE" || verb == u"RESUME") && queries.contains(name)) {
            queries[name].state = verb == u"PAUSE" ? u"PAUSED"_s : u"RUNNING"_s;
            return done(u"Done."_s);
        }
        if (verb == u"INSERT" && sourceKinds.contains(name))
            return {200, QJsonArray()};
        if (verb == u"EXPLAIN" && queries.contains(name))
            return entity(u"queryDescription"_s, {{u"queryDescription"_s, describeQuery(name)}});
        if (verb == u"DESCRIBE" && sourceKinds.contains(name))
            return entity(u"sourceDescription"_s,
                          QJsonDocument::fromJson(R"({"sourceDescription":{"topic":"orders","readQueries":[],"fields":[
                              {"name":"ID","schema":{"type":"BIGINT","fields":null,"memberSchema":null}},
                              {"name":"LINES","schema":{"type":"ARRAY","memberSchema":{"type":"STRUCT","fields":[
                                  {"name":"SKU","schema":{"type":"STRING"}}]}}}]}})")
                              .object());
        return refusal(u"Cannot %1 %2."_s.arg(verb, name));
    }

    static void write(int fd, const QByteArray& bytes) {
        ::send(fd, bytes.constData(), static_cast<std::size_t>(bytes.size()), MSG_NOSIGNAL);
    }
    static void writeChunk(int fd, const QByteArray& bytes) {
        write(fd, QByteArray::number(bytes.size(), 16) + "\r\n" + bytes + "\r\n");
    }
    void stream(int fd, bool isPush) {
        ++openQueries;
        write(fd, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n");
        writeChunk(fd,
                   R"([{"header":{"queryId":"transient_1","schema":)"
                   R"("`ID` BIGINT KEY, `TOTAL` DECIMAL(9, 2), `LINES` ARRAY<STRUCT<`SKU` STRING, `N` INTEGER>>"}})");
        for (qsizetype sent = 0; !stopping;) {
            std::unique_lock lock(mutex);
            const QByteArrayList next = rows.sliced(std::exchange(sent, rows.size()));
            lock.unlock();
            writeChunk(fd, next.isEmpty() ? QByteArray("\n") : ",\n" + next.join(",\n"));
            if (pollfd client{fd, POLLIN, 0}; !isPush || ::poll(&client, 1, 20) > 0)
                break;
        }
        if (!isPush) {
            writeChunk(fd, "]");
            writeChunk(fd, {});
        }
        --openQueries;
    }
    Reply answer(const QByteArray& path, const QJsonObject& body) {
        const std::lock_guard lock(mutex);
        const QString sql = body[u"ksql"].toString();
        if (failure != 0)
            return {failure, {}};
        if (path == "/info")
            return {200, QJsonObject{{u"KsqlServerInfo"_s, QJsonObject{{u"version"_s, u"7.6.0"_s}}}}};
        if (path == "/status/stream/%60X%20Y%60/create")
            return {200, status(u"SUCCESS"_s, u"Ran later"_s)};
        if (!sql.startsWith(u"SHOW"))
            requests.append(body);
        if (path == "/ksql")
            return execute(sql);
        if (path != "/query")
            return refusal(u"HTTP 404 Not Found"_s, 404);
        const auto isRead = [&sql](const QString& name) { return sql.contains(name, Qt::CaseInsensitive); };
        return std::ranges::any_of(sourceKinds.keys(), isRead) ? Reply{0, {}}
                                                               : refusal(u"The source does not exist."_s);
    }
    void serve(int fd) {
        QByteArray request;
        qsizetype head = -1;
        while (head < 0 || request.size() < head + 4 + contentLength(request.first(head))) {
            std::array<char, 4096> piece{};
            const auto count = ::recv(fd, piece.data(), piece.size(), 0);
            if (count <= 0)
                return;
            head = request.append(piece.data(), count).indexOf("\r\n\r\n");
        }
        const QJsonObject body = QJsonDocument::fromJson(request.sliced(head + 4)).object();
        const Reply reply = answer(request.split(' ').value(1), body);
        if (reply.status == 0)
            return stream(fd, body[u"ksql"].toString().contains(u"EMIT", Qt::CaseInsensitive));
        const QByteArray json =
            (reply.json.isArray() ? QJsonDocument(reply.json.toArray()) : QJsonDocument(reply.json.toObject()))
                .toJson();
        write(fd, "HTTP/1.1 " + QByteArray::number(reply.status) +
                      " X\r\nContent-Length: " + QByteArray::number(json.size()) + "\r\n\r\n" + json);
    }
    static int contentLength(const QByteArray& head) {
        return QRegularExpression(u"Content-Length: (\\d+)"_s).match(QString::fromLatin1(head)).captured(1).toInt();
    }
};

FakeKsql::FakeKsql()
    : m_private(std::make_unique<Private>()) {
    const auto [fd, port] = listenOnLoopback();
    m_private->listener = fd;
    m_private->port = port;
    m_private->acceptor = std::thread([server = m_private.get()] {
        for (int client = 0; (client = ::accept4(server->listener, nullptr, nullptr, SOCK_CLOEXEC)) >= 0;)
            server->connections.emplace_back([server, client] {
                server->serve(client);
                ::close(client);
            });
    });
}

FakeKsql::~FakeKsql() {
    m_private->stopping = true;
    ::shutdown(m_private->listener, SHUT_RDWR);
    m_private->acceptor.join();
    for (auto& connection : m_private->connections)
        connection.join();
    ::close(m_private->listener);
}

QString FakeKsql::url() const {
    return u"http://127.0.0.1:%1"_s.arg(m_private->port);
}

QList<QJsonObject> FakeKsql::requests() const {
    const std::lock_guard lock(m_private->mutex);
    return m_private->requests;
}

QStringList FakeKsql::sourceNames() const {
    const std::lock_guard lock(m_private->mutex);
    return m_private->sourceKinds.keys();
}

int FakeKsql::openQueries() const {
    return m_private->openQueries;
}

void FakeKsql::push(const QByteArray& object, int times) {
    const std::lock_guard lock(m_private->mutex);
    m_private->rows += QByteArrayList(times, object);
}

void FakeKsql::setQueryState(const QString& id, const QString& state) {
    const std::lock_guard lock(m_private->mutex);
    m_private->queries[id].state = state;
}

void FakeKsql::failWith(int status) {
    m_private->failure = status;
}

void FakeKsql::queueCommands() {
    m_private->queues = true;
}

} // namespace tests
