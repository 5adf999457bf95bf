#include "tests/app/operations/doors.h"

#include "models/workbench/all_operations.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QTest>
#include <librdkafka/rdkafka.h>

namespace tests {

using namespace models;
using namespace Qt::StringLiterals;

namespace {

constexpr int kDoorPatienceMs = 60'000;

template <class T, class Start>
Result<T> awaited(Start start) {
    std::optional<Result<T>> result;
    QObject receiver;
    start(&receiver, [&result](const Result<T>& delivered) { result = delivered; });
    if (!QTest::qWaitFor([&result] { return result.has_value(); }, kDoorPatienceMs))
        return fail(ErrorCode::TimedOut, {}, u"the window gave no answer"_s);
    return *result;
}

/// The observer joins no group and commits nothing. Closing it as a consumer would often wait for a second.
void destroyObserver(rd_kafka_t* kafka) {
    rd_kafka_destroy_flags(kafka, RD_KAFKA_DESTROY_F_NO_CONSUMER_CLOSE);
}

} // namespace

WindowDoor::WindowDoor(const QString& key) {
    QTRY_VERIFY_WITH_TIMEOUT(services.connections->isLoaded() && services.session(key) != nullptr, kDoorPatienceMs);
    services.connectTo(key);
    session = services.session(key);
    changes = services.changes(key);
    QTRY_VERIFY_WITH_TIMEOUT(!changes->refusal() && session->brokers() &&
                                 changes->locked().value_or(Error()).code != ErrorCode::Busy,
                             kDoorPatienceMs);
}

Result<operations::Plan> WindowDoor::plan(const QString& operation, const operations::Arguments& arguments) {
    return awaited<operations::Plan>([&](QObject* receiver, auto deliver) {
        changes->plan(*workbench::allOperations().find(operation), arguments, receiver, deliver);
    });
}

Result<operations::Plan> WindowDoor::plan(const operations::Change& change) {
    return awaited<operations::Plan>(
        [&](QObject* receiver, auto deliver) { changes->plan(change, receiver, deliver); });
}

Result<changes::Applied> WindowDoor::apply(const operations::Plan& plan) {
    return awaited<changes::Applied>([&](QObject* receiver, auto deliver) { changes->apply(plan, receiver, deliver); });
}

Result<changes::Applied> WindowDoor::run(const operations::Change& change, changes::ChangeService* service) {
    auto* chosen = service != nullptr ? service : changes;
    const auto plan = TRY(
        awaited<operations::Plan>([&](QObject* receiver, auto deliver) { chosen->plan(change, receiver, deliver); }));
    return awaited<changes::Applied>([&](QObject* receiver, auto deliver) { chosen->apply(plan, receiver, deliver); });
}

QJsonObject askAssistant(const QString& cluster, const operations::Operation& operation,
                         const operations::Arguments& arguments) {
    using Type = operations::Parameter::Type;
    QJsonObject given;
    for (const auto& parameter : operation.parameters) {
        if (!arguments.has(parameter.name))
            continue;
        QJsonArray values;
        for (const auto& text : arguments.texts(parameter.name))
            values.append(parameter.type == Type::Integer ? QJsonValue(text.toInt())
                          : parameter.type == Type::Flag  ? QJsonValue(text == u"true")
                                                          : QJsonValue(text));
        given.insert(parameter.name, parameter.repeated ? QJsonValue(values) : values.first());
    }
    const QJsonObject call{{u"name"_s, operation.change ? u"plan_change"_s : u"query"_s},
                           {u"arguments"_s, QJsonObject{{u"operation"_s, operation.id}, {u"arguments"_s, given}}}};
    const QJsonObject request{
        {u"jsonrpc"_s, u"2.0"_s}, {u"id"_s, 1}, {u"method"_s, u"tools/call"_s}, {u"params"_s, call}};
    QProcess server;
    server.start(QStringLiteral(SAMSA_TEST_PROGRAM), {u"mcp"_s, u"--allow-changes"_s, u"-c"_s, cluster});
    server.write(QJsonDocument(request).toJson(QJsonDocument::Compact) + '\n');
    while (!server.canReadLine() && server.waitForReadyRead(kDoorPatienceMs)) {
    }
    server.closeWriteChannel();
    server.waitForFinished(kDoorPatienceMs);
    return QJsonDocument::fromJson(server.readLine())[u"result"][u"structuredContent"].toObject();
}

Observed observe(const client::ClientConfig& config) {
    auto settings = config.properties;
    settings.insert(config.secrets);
    settings.insert(
        {{u"bootstrap.servers"_s, config.bootstrapServers}, {u"group.id"_s, u"billing"_s}, {u"log_level"_s, u"0"_s}});
    auto* conf = rd_kafka_conf_new();
    for (const auto& [name, value] : settings.asKeyValueRange())
        (void)rd_kafka_conf_set(conf, qPrintable(name), qPrintable(value), nullptr, 0); // It ignores those of services.
    const std::unique_ptr<rd_kafka_t, void (*)(rd_kafka_t*)> kafka(rd_kafka_new(RD_KAFKA_CONSUMER, conf, nullptr, 0),
                                                                   destroyObserver);
    const rd_kafka_metadata_t* metadata = nullptr;
    if (!kafka || rd_kafka_metadata(kafka.get(), 1, nullptr, &metadata, kDoorPatienceMs) != RD_KAFKA_RESP_ERR_NO_ERROR)
        return {};

    Observed seen;
    auto* partitions = rd_kafka_topic_partition_list_new(0);
    for (const auto& topic : std::span(metadata->topics, metadata->topic_cnt)) {
        if (QByteArrayView(topic.topic).startsWith("__"))
            continue;
        for (const auto& partition : std::span(topic.partitions, topic.partition_cnt)) {
            const QString name = u"%1-%2"_s.arg(QString::fromUtf8(topic.topic)).arg(partition.id);
            QString replicas;
            for (const int replica : std::span(partition.replicas, partition.replica_cnt))
                replicas += u" %1"_s.arg(replica);
            seen.layout.append(name + u" on"_s + replicas);
            std::int64_t first = -1;
            std::int64_t end = -1;
            (void)QTest::qWaitFor(
                [&] {
                    return rd_kafka_query_watermark_offsets(kafka.get(), topic.topic, partition.id, &first, &end,
                                                            5000) == RD_KAFKA_RESP_ERR_NO_ERROR;
                },
                kDoorPatienceMs);
            seen.ends.append(u"%1 has %2 to %3"_s.arg(name).arg(first).arg(end));
            seen.written += name.startsWith(u'_') ? 0 : end;
            rd_kafka_topic_partition_list_add(partitions, topic.topic, partition.id);
        }
    }
    const auto error = rd_kafka_committed(kafka.get(), partitions, kDoorPatienceMs);
    for (const auto& each : std::span(partitions->elems, partitions->cnt))
        if (each.offset >= 0 || error != RD_KAFKA_RESP_ERR_NO_ERROR)
            seen.layout.append(
                u"billing is at %1-%2:%3"_s.arg(QString::fromUtf8(each.topic)).arg(each.partition).arg(each.offset));
    rd_kafka_topic_partition_list_destroy(partitions);
    rd_kafka_metadata_destroy(metadata);
    seen.layout.sort();
    seen.ends.sort();
    return seen;
}

} // namespace tests
