#include "models/diagnosis/inquiry.h"

#include "models/maintenance/transaction_report.h"
#include "models/past/topic_log.h"
#include "models/topics/cleanup_settings.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"
#include "models/wire/shared_connections.h"

namespace models::diagnosis {

using namespace Qt::StringLiterals;

namespace {

QHash<QString, Retention> askRetention(wire::AdminClient& admin, const QStringList& topics) {
    const QStringList names{u"cleanup.policy"_s, u"retention.ms"_s, u"retention.bytes"_s};
    const auto all = admin.maintenance().topicConfigs(topics, names).value_or(wire::MaintenanceClient::Configs());
    QHash<QString, Retention> found;
    for (const auto& [topic, entries] : all.asKeyValueRange()) {
        QHash<QString, QString> values;
        for (const auto& entry : entries.value_or(QList<client::ConfigEntry>()))
            if (entry.value)
                values.insert(entry.name, *entry.value);
        if (!values.contains(names[0]) || !values.contains(names[1]))
            continue;
        const auto settings = topics::CleanupSettings::of(values);
        found.insert(topic, {true, deletesByAge(settings) ? settings.retentionMs : -1,
                             deletesBySize(settings) ? settings.retentionBytes : -1});
    }
    return found;
}

std::optional<qint64> askOffsetsRetentionMs(wire::AdminClient& admin) {
    const QString name = u"offsets.retention.minutes"_s;
    const auto metadata = admin.metadata();
    if (!metadata)
        return std::nullopt;
    for (const auto& entries : admin.maintenance().brokerConfigs(metadata->brokers.mid(0, 1), {name}))
        for (const auto& entry : entries.value_or(QList<client::ConfigEntry>()))
            if (entry.name == name && entry.value)
                return entry.value->toLongLong() * 60'000;
    return std::nullopt;
}

QHash<client::TopicPartition, OpenTransaction> askTransactions(wire::AdminClient& admin,
                                                               const QSet<client::TopicPartition>& partitions) {
    QHash<client::TopicPartition, OpenTransaction> oldest;
    const auto metadata = admin.metadata();
    if (!metadata)
        return oldest;
    const auto report = maintenance::reportTransactions(admin.maintenance(), *metadata, partitions);
    for (const auto& producer : report.producers) {
        const qint64 known = oldest.value(producer.partition).offset;
        if (producer.transactionStart < 0 || (known >= 0 && known < producer.transactionStart))
            continue;
        OpenTransaction open{.offset = producer.transactionStart};
        const auto stray = std::ranges::find_if(report.strays, [&](const auto& each) {
            return each.producer.id == producer.id && each.producer.partition == producer.partition;
        });
        const auto live = std::ranges::find(report.transactions, producer.id, &client::Transaction::producerId);
        if (stray != report.strays.end())
            open = {open.offset, stray->transactionalId, 0, 0, stray->hanging};
        else if (live != report.transactions.end())
            open = {open.offset, live->id, std::max<qint64>(0, live->startMs), std::max(0, live->timeoutMs), false};
        oldest.insert(producer.partition, open);
    }
    return oldest;
}

QHash<client::TopicPartition, Trail> readEarlierEnds(past::OffsetReader& reader,
                                                     const QSet<client::TopicPartition>& partitions, qint64 nowMs) {
    QList<qint64> timesMs;
    for (const qint64 seconds : {1800, 600, 240, 120, 70, 40, 20, 10})
        timesMs.append(nowMs - seconds * 1000);
    QSet<QString> topics;
    QHash<client::TopicPartition, QList<qint64>> asked;
    for (const auto& partition : partitions) {
        topics.insert(partition.topic);
        asked.insert(partition, timesMs);
    }
    past::Budget budget{.limit = {.requests = 1000, .bytes = 4'000'000}, .checksCounts = false};
    past::TopicLogs logs;
    if (!past::refreshTopics(reader, logs, topics.values(), budget) || !past::lookUpEnds(reader, logs, asked, budget))
        return {};

    QHash<client::TopicPartition, Trail> trails;
    for (const auto& partition : partitions) {
        const past::TopicLog& log = logs[partition.topic];
        // The timestamps of the messages that were found say for how long nothing was written.
        QList<qint64> knownMs = timesMs;
        const Trail known = past::knownEnds(log, partition.partition);
        for (const auto& point : known.points)
            if (point.timeMs > timesMs.first() && point.timeMs < timesMs.last())
                knownMs.append(point.timeMs);
        std::ranges::sort(knownMs);
        for (const qint64 timeMs : std::as_const(knownMs))
            if (const auto end = past::endAt(log, partition.partition, timeMs))
                trails[partition].note(timeMs, *end);
    }
    return trails;
}

} // namespace

InquiryClients::InquiryClients(const client::ClientConfig& config, std::shared_ptr<client::ClusterHandle> library) {
    wire::SharedConnections connections;
    const wire::SharedConnections::Use use(&connections);
    admin = std::make_shared<wire::AdminClient>(config, std::move(library));
    offsets = past::OffsetReader::open(config);
}

void InquiryClients::cancel() const {
    admin->cancel();
    offsets->cancel();
}

Replies inquire(const InquiryClients& clients, const Inquiry& inquiry, qint64 nowMs) {
    wire::AdminClient& admin = *clients.admin;
    Replies replies;
    if (inquiry.quotas) {
        const auto quotas = admin.maintenance().quotas();
        if (quotas)
            replies.quotas = *quotas;
    }
    if (!inquiry.retention.isEmpty())
        replies.retention = askRetention(admin, inquiry.retention.values());
    if (inquiry.offsetsRetention)
        replies.offsetsRetentionMs = askOffsetsRetentionMs(admin);
    if (!inquiry.transactions.isEmpty())
        replies.transactions = askTransactions(admin, inquiry.transactions);
    if (!inquiry.earlierEnds.isEmpty())
        replies.earlierEnds = readEarlierEnds(*clients.offsets, inquiry.earlierEnds, nowMs);
    return replies;
}

} // namespace models::diagnosis
