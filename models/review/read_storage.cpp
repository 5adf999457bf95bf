#include "models/review/read_storage.h"

#include "models/maintenance/transaction_report.h"
#include "models/review/read_facts.h"
#include "models/review/text.h"
#include "models/review/topic_storage.h"
#include "models/series/history.h"
#include "models/topics/topic_samples.h"
#include "models/wire/admin_client.h"

namespace models::review {

namespace {

void readPastEnds(wire::AdminClient& admin, const Facts& facts, const QList<StoredTopic>& topics, int days,
                  StorageFacts& storage) {
    const qint64 timeMs = facts.nowMs - days * kStorageDayMs;
    QList<client::OffsetQuery> queries;
    for (const auto& topic : topics) {
        if (topic.isTiered) // A lookup could reach into remote storage.
            continue;
        for (const auto& [partition, log] : topic.logs) {
            // Compaction removes old messages without moving the first offset.
            const bool mayBeOlder = log.oldestMs < timeMs || topic.cleanup.compact;
            if (log.oldestMs > 0 && mayBeOlder && (log.newestMs < 0 || log.newestMs >= timeMs))
                queries.append({partition, client::OffsetAt::Timestamp, timeMs});
        }
    }
    if (queries.isEmpty())
        return;
    for (const auto& answer : admin.offsetsQuickly(queries).value_or(QList<client::OffsetResult>()))
        if (!answer.error)
            storage.pastEnds[answer.partition].insert(days, answer.offset < 0 ? facts.logs.value(answer.partition).end
                                                                              : answer.offset);
}

/// The compacted partitions in which a transaction that began before their ends were read is still open.
Result<QSet<client::TopicPartition>> readUnstablePartitions(wire::AdminClient& admin, const Facts& facts,
                                                            const QList<StoredTopic>& topics) {
    QList<client::OffsetQuery> queries;
    for (const auto& topic : topics)
        for (const auto& [partition, log] : topic.logs)
            if (topic.cleanup.compact && log.end > log.start)
                queries.append({partition, client::OffsetAt::Latest});
    QSet<client::TopicPartition> unstable;
    if (queries.isEmpty())
        return unstable;
    for (const auto& stable : TRY(admin.offsets(queries, true)))
        if (stable.error || stable.offset < facts.logs.value(stable.partition).end)
            unstable.insert(stable.partition);
    return unstable;
}

void readHangingTransactions(wire::AdminClient& admin, const Facts& facts, const QList<StoredTopic>& topics,
                             StorageFacts& storage) {
    maintenance::TransactionReport report;
    if (const auto unstable = readUnstablePartitions(admin, facts, topics); !unstable)
        report.missing = unstable.error();
    else if (!unstable->isEmpty())
        report = maintenance::reportTransactions(admin.maintenance(), facts.metadata, *unstable);
    for (const auto& stray : std::as_const(report.strays))
        if (stray.hanging)
            storage.hanging.append(stray.producer);
    if (report.missing)
        storage.hangingCompleteness =
            Certainty::atLeast(unreadable(*report.missing, Text::tr("the open transactions")).error().why);
}

QMap<int, QMap<qint64, double>> readMeasuredBytes(operations::Context& context, const Facts& facts) {
    constexpr qint64 kStepMs = 3'600'000;
    const auto history = context.backend<series::History>();
    if (!history)
        return {};
    QList<series::SeriesKey> keys;
    for (const auto& broker : facts.metadata.brokers)
        keys.append({series::Quantity::BytesOnDisk, series::Scope::Broker, QString::number(broker.id)});
    const qint64 fromMs = facts.nowMs - kPastDays.back() * kStorageDayMs;
    const auto past = (*history)->read(context.cluster().key, keys, fromMs, facts.nowMs, kStepMs).result();
    if (!past)
        return {};
    QMap<int, QMap<qint64, double>> measured;
    for (const auto& key : std::as_const(keys))
        for (const auto& piece : past->pieces.value(key))
            if (piece.source == series::Source::Watched && piece.startMs >= fromMs && piece.endMs > piece.startMs)
                measured[key.entity.toInt()].insert(piece.startMs - piece.startMs % kStepMs, piece.value());
    return measured;
}

QHash<QString, Result<wire::BatchSample>> readCompressionSamples(operations::Context& context, const Facts& facts,
                                                                 const QList<StoredTopic>& stored) {
    constexpr qint64 kOffsetsBack = 1000;
    constexpr int kSampleBytes = 128 << 10;
    topics::TopicList states;
    QHash<QString, topics::TopicContents> contents;
    for (const auto& topic : compressionCandidates(facts, stored)) {
        states.append(topic.state);
        contents.insert(topic.name, facts.uses.value(topic.name).contents);
    }
    return topics::sampleTopics(context, states, contents, kOffsetsBack,
                                {.bytesEach = kSampleBytes, .measuresCompression = true});
}

} // namespace

StorageFacts readStorageFacts(operations::Context& context, const Facts& facts) {
    const auto topics = storedTopics(facts);
    StorageFacts storage;
    if (const auto admin = context.backend<wire::AdminClient>()) {
        for (const int days : kPastDays)
            readPastEnds(**admin, facts, topics, days, storage);
        readHangingTransactions(**admin, facts, topics, storage);
    }
    storage.measuredBytes = readMeasuredBytes(context, facts);
    storage.samples = readCompressionSamples(context, facts, topics);
    return storage;
}

} // namespace models::review
