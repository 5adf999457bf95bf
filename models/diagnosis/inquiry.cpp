#include "models/diagnosis/inquiry.h"

#include "models/maintenance/transaction_report.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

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
        found.insert(topic,
                     values[names[0]].contains(u"delete")
                         ? Retention{true, values[names[1]].toLongLong(), values.value(names[2], u"-1"_s).toLongLong()}
                         : Retention{.isKnown = true});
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

/// The first offset at or after a time is where the partition ended then.
QHash<client::TopicPartition, Trail> askEarlierEnds(wire::AdminClient& admin,
                                                    const QSet<client::TopicPartition>& partitions, qint64 nowMs) {
    QHash<client::TopicPartition, Trail> trails;
    for (const qint64 seconds : {1800, 600, 240, 120, 70, 40, 20, 10}) {
        const qint64 thenMs = nowMs - seconds * 1000;
        QList<client::OffsetQuery> queries;
        for (const auto& partition : partitions)
            queries.append({partition, client::OffsetAt::Timestamp, thenMs});
        const auto found = admin.offsetsQuickly(queries);
        if (!found)
            return {};
        for (const auto& each : *found) {
            if (each.error || each.offset < 0)
                continue;
            Trail& trail = trails[each.partition];
            if (!trail.isEmpty() && each.offset <= trail.last())
                continue;
            // The message's own timestamp says for how long nothing was written after that time.
            trail.note(thenMs, each.offset);
            trail.note(std::clamp(each.timestampMs, thenMs, nowMs), each.offset);
        }
    }
    return trails;
}

} // namespace

Replies inquire(wire::AdminClient& admin, const Inquiry& inquiry, qint64 nowMs) {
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
        replies.earlierEnds = askEarlierEnds(admin, inquiry.earlierEnds, nowMs);
    return replies;
}

} // namespace models::diagnosis
