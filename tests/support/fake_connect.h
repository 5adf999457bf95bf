#pragma once
// A stand-in for a Kafka Connect worker, in this process. Like a real one, it reports RUNNING for a connector whose
// tasks have failed, returns passwords in clear, resolves references in validation, has no status just after a
// creation, alters offsets only while a connector is stopped, and keeps offsets after a deletion. Thread-safe.
//
//     tests::FakeConnect worker;
//     worker.addSink(u"archive"_s, u"orders"_s);
//     worker.failTask(u"archive"_s, 0, tests::FakeConnect::jsonTrace());
//     config.set(u"connect.main.url"_s, worker.url());

#include <QJsonArray>
#include <QMap>
#include <QStringList>
#include <memory>

namespace tests {

class FakeConnect {
public:
    using Config = QMap<QString, QString>;
    enum class Flavor { Apache, ConfluentCloud };
    enum class Trouble {
        None,
        Slow,        ///< It never answers. Other requests wait until that client gives up.
        Conflict,    ///< 409 with "stale configuration".
        Rebalancing, ///< 500 with "a rebalance is expected".
        ServerError, ///< 500 with Jetty's HTML.
        RateLimited, ///< 429
        Unreachable, ///< It closes the connection without a valid response.
    };

    /// The sink requires "file", and "topics" or "topics.regex".
    static constexpr auto kSinkClass = "org.apache.kafka.connect.file.FileStreamSinkConnector";
    /// The source requires "topic", and has "file" and "batch.size" (INT).
    static constexpr auto kSourceClass = "org.apache.kafka.connect.file.FileStreamSourceConnector";
    /// A source that requires "database.hostname" and "topic.prefix". It has "database.port" (INT), "database.user",
    /// "snapshot.mode" (with choices), and two PASSWORDs: "database.password" and "database.handshake".
    static constexpr auto kDatabaseClass = "io.debezium.connector.postgresql.PostgresConnector";
    /// A transform with "field".
    static constexpr auto kTransformClass = "org.apache.kafka.connect.transforms.HoistField$Value";
    /// What validation resolves every ${…} to.
    static constexpr auto kResolvedSecret = "resolved-from-provider";

    explicit FakeConnect(Flavor flavor = Flavor::Apache);
    ~FakeConnect();

    /// For connect.NAME.url. For Confluent Cloud, it includes the path.
    [[nodiscard]] QString url() const;
    void setKafkaClusterId(const QString& id);
    /// The default is 4.3.1. Older versions lack the requests that came later.
    void setVersion(const QString& version);
    /// Requests without this login get 401.
    void requireLogin(const QString& user, const QString& password);
    /// The next `count` requests meet this trouble, or all if `count` is negative. With `only`, such as
    /// "PATCH /connectors/a/offsets", only requests that start like that do.
    void setTrouble(Trouble trouble, int count = -1, const QString& only = {});

    /// It runs with "tasks.max" tasks.
    void addConnector(const QString& name, const Config& config);
    void addSink(const QString& name, const QString& topics, const Config& more = {});
    void addSource(const QString& name, const QString& topic, const Config& more = {});
    /// Adds connector-0000 and so on: sinks of topic-N for even N, and sources for odd N. The task of every 50th,
    /// starting with connector-0048, has failed.
    void addMany(int count);
    /// A restart, an edit, a stop or a change of offsets repairs the task, unless it `staysBroken`.
    void failTask(const QString& name, int task, const QString& trace, bool staysBroken = false);
    void failConnector(const QString& name, const QString& trace);
    /// "RUNNING", "PAUSED", "STOPPED" or "UNASSIGNED"
    void setState(const QString& name, const QString& state);
    void setActiveTopics(const QString& name, const QStringList& topics);
    void setSinkOffset(const QString& name, const QString& topic, int partition, qint64 offset);
    /// [{"partition": {…}, "offset": {…}}]
    void setOffsets(const QString& name, const QJsonArray& offsets);
    /// The trace of a sink whose JsonConverter has met a message that starts with `token`.
    static QString jsonTrace(const QString& token = QStringLiteral("oops"));

    [[nodiscard]] QStringList names() const;
    /// With its secrets in clear.
    [[nodiscard]] Config config(const QString& name) const;
    [[nodiscard]] QString state(const QString& name) const;
    [[nodiscard]] int failedTasks(const QString& name) const;
    [[nodiscard]] QJsonArray offsets(const QString& name) const;
    /// Returns -1 if there is none.
    [[nodiscard]] qint64 sinkOffset(const QString& name, const QString& topic, int partition) const;
    [[nodiscard]] QString logLevel(const QString& logger) const;

    /// "GET /connectors?expand=status&expand=info", in order, without Confluent Cloud's prefix.
    [[nodiscard]] QStringList requests() const;
    [[nodiscard]] int requestCount() const;
    /// The heads and bodies of all requests.
    [[nodiscard]] QByteArray received() const;
    void clearRequests();

private:
    struct Private;
    std::unique_ptr<Private> m_private;
};

} // namespace tests
