#include "models/connect/sink_reader.h"

#include "models/connect/connector_plans.h"
#include "models/connect/text.h"
#include "models/wire/admin_client.h"
#include "models/wire/fetch_reader.h"

namespace models::connect {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr int kRecordsPerPoll = 2000;
constexpr qint64 kBytesPerPoll = 4 << 20;

Result<QMap<int, Backlog>> backlogsOf(client::RecordReader& reader, const Connector& sink, const QString& topic,
                                      int onlyPartition, const SinkOffsets& committed, bool onlyCommitted) {
    const auto state = TRY(reader.topicState(5s));
    if (state.error)
        return std::unexpected(*state.error);
    QList<client::OffsetQuery> starts;
    QList<client::OffsetQuery> ends;
    for (const auto& partition : state.partitions) {
        if (onlyPartition >= 0 && partition.partition != onlyPartition)
            continue;
        starts.append({{topic, partition.partition}, client::OffsetAt::Earliest});
        ends.append({{topic, partition.partition}, client::OffsetAt::Latest});
    }
    QMap<int, Backlog> backlogs;
    if (starts.isEmpty())
        return backlogs;
    const auto firsts = TRY(reader.offsets(starts, onlyCommitted));
    const auto lasts = TRY(reader.offsets(ends, onlyCommitted));
    for (const auto& each : firsts + lasts)
        if (each.error)
            return std::unexpected(*each.error);
    for (const auto& first : firsts)
        backlogs.insert(first.partition.partition, {first.partition.partition, first.offset});
    const bool startsAtEnd = sink.config.value(u"consumer.override.auto.offset.reset"_s) == u"latest";
    for (const auto& last : lasts) {
        auto& backlog = backlogs[last.partition.partition];
        const qint64 offset = committed.value(last.partition, -1);
        backlog.end = last.offset;
        if (offset >= backlog.start)
            backlog.start = offset;
        else if (startsAtEnd)
            backlog.start = backlog.end;
        backlog.isComplete = backlog.start >= backlog.end;
    }
    return backlogs;
}

} // namespace

Result<void> requireSinkCluster(operations::Context& context, ConnectClient& client) {
    if (context.cluster().config.servers().isEmpty())
        return fail(ErrorCode::NotFound, {}, Text::tr("No Kafka cluster was given. Name it with -c or -b."));
    auto* clusters = TRY(context.backend<ConnectClusters>());
    if (clusters->kafkaClusterId().isEmpty())
        return fail(ErrorCode::Unreachable, {}, Text::tr("Kafka does not answer."));
    const auto worker = TRY(workerOf(context, client));
    if (const QString warning = foreignClusterWarning(context, client.cluster(), worker); !warning.isEmpty())
        return fail(ErrorCode::Refused, {}, warning);
    if (!client.cluster().isCloud && worker.kafkaClusterId.isEmpty())
        return fail(ErrorCode::Unsupported, {}, Text::tr("The worker does not say which Kafka cluster it uses."));
    return {};
}

Result<SinkOffsets> committedBy(operations::Context& context, ConnectClient& client, const Connector& sink) {
    SinkOffsets committed;
    const auto offsets = client.offsets(sink.name);
    if (offsets) {
        for (const auto& each : *offsets)
            committed.insert({each.topic(), each.kafkaPartition()}, each.kafkaOffset());
        return committed;
    }
    if (offsets.error().code != ErrorCode::Unsupported || !requireSinkCluster(context, client))
        return std::unexpected(offsets.error());
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto ofGroup = TRY(admin->committed(sink.group()));
    for (const auto& each : ofGroup)
        if (each.offset >= 0)
            committed.insert(each.partition, each.offset);
    return committed;
}

Result<QList<Backlog>> readBacklog(const client::ClientConfig& connection, const Connector& sink, const QString& topic,
                                   int onlyPartition, const SinkOffsets& committed, const QDeadlineTimer& deadline,
                                   const BacklogVisitor& visit) {
    if (sink.config.contains(u"consumer.override.bootstrap.servers"_s))
        return fail(ErrorCode::Unsupported, {}, Text::tr("The sink reads from brokers of its own."));
    const bool onlyCommitted = sink.config.value(u"consumer.override.isolation.level"_s).toLower() == u"read_committed";
    const auto reader = TRY(wire::openReader(connection, topic, onlyCommitted));
    auto backlogs = TRY(backlogsOf(*reader, sink, topic, onlyPartition, committed, onlyCommitted));
    QList<client::RecordReader::Start> starts;
    QSet<int> open;
    for (const auto& backlog : std::as_const(backlogs))
        if (!backlog.isComplete) {
            starts.append({backlog.partition, backlog.start});
            open.insert(backlog.partition);
        }
    if (!starts.isEmpty())
        TRY(reader->assign(starts));
    const auto finish = [&](int partition, bool isComplete) {
        if (!open.remove(partition))
            return;
        backlogs[partition].isComplete = isComplete;
        reader->drop(partition);
    };
    while (!open.isEmpty() && !deadline.hasExpired()) {
        const auto batch = TRY(reader->poll(kRecordsPerPoll, kBytesPerPoll, 200ms));
        for (const auto& record : batch.records) {
            if (!open.contains(record.partition))
                continue;
            const qint64 end = backlogs.value(record.partition).end;
            if (record.offset >= end || !visit(record) || record.offset + 1 == end)
                finish(record.partition, true);
        }
        for (const int partition : batch.endReached)
            finish(partition, true);
        for (auto failed = batch.failed.begin(); failed != batch.failed.end(); ++failed)
            finish(failed.key(), false);
    }
    return backlogs.values();
}

} // namespace models::connect
