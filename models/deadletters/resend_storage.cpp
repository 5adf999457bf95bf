#include "models/deadletters/resend_storage.h"

#include "embedded-broker/platform/system.h"
#include "models/changes/cluster_reads.h"
#include "models/changes/principal.h"
#include "models/deadletters/text.h"
#include "models/wire/admin_client.h"
#include "models/wire/fetch_reader.h"

#include <QDeadlineTimer>

namespace models::deadletters {
namespace {

using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

constexpr auto kRecordSilenceMax = 15s;
constexpr auto kOpenTransactionWait = 2s;

Result<qint64> highWatermarkOfRecord(client::RecordReader& reader) {
    if (const auto state = TRY(reader.topicState(kRecordSilenceMax)); state.error)
        return std::unexpected(*state.error);
    const client::OffsetResult end =
        TRY(reader.offsets({{.partition = {kResendRecordTopic.toString(), 0}}}, false)).value(0);
    if (end.error)
        return std::unexpected(*end.error);
    return end.offset;
}

void takeEntries(const QList<client::Record>& records, const QByteArray& keyPrefix, SharedEntries& shared) {
    for (const auto& record : records) {
        if (record.key && !record.value)
            shared.values.remove(*record.key);
        else if (record.key && record.key->startsWith(keyPrefix))
            shared.values.insert(*record.key, *record.value);
    }
}

/// It reads up to the high watermark, because committed entries may lie behind another topic's open transaction.
Result<SharedEntries> readRecordTopic(const client::ClientConfig& config, const QByteArray& keyPrefix) {
    const auto reader = TRY(wire::openReader(config, kResendRecordTopic.toString(), true));
    const qint64 end = TRY(highWatermarkOfRecord(*reader));
    SharedEntries shared;
    if (end == 0)
        return shared;
    TRY(reader->assign({{0, 0}}));
    Error silence{ErrorCode::TimedOut, Text::tr("read %1").arg(kResendRecordTopic),
                  Text::tr("no messages were received, although some were expected"), 0};
    bool isHeldBack = false;
    for (QDeadlineTimer deadline(kRecordSilenceMax); !deadline.hasExpired();) {
        const auto batch = TRY(reader->poll(2000, 8 << 20, 200ms));
        takeEntries(batch.records, keyPrefix, shared);
        if (batch.endOffset.value(0, -1) >= end || (!batch.records.isEmpty() && batch.records.last().offset + 1 >= end))
            return shared;
        if (!batch.records.isEmpty() || !batch.endReached.isEmpty()) {
            isHeldBack = !batch.endReached.isEmpty();
            deadline.setRemainingTime(isHeldBack ? kOpenTransactionWait : kRecordSilenceMax);
        }
        silence = batch.failed.value(0, silence);
        if (silence.code == ErrorCode::NotAuthorized || silence.code == ErrorCode::Corrupt)
            return std::unexpected(silence);
    }
    if (!isHeldBack)
        return std::unexpected(silence);
    shared.isBehind = true;
    return shared;
}

/// The columns take no NULL, which is what a null QString is bound as.
QVariant resendColumn(const QString& text) {
    return text.isNull() ? u""_s : text;
}

Result<QList<store::Row>> localRows(const LetterTopic& topic, const char* sql) {
    if (topic.database == nullptr)
        return {};
    return topic.database
        ->run<QList<store::Row>>([&](store::Connection& connection) {
            return connection.query(sql, {resendColumn(topic.clusterId), topic.name});
        })
        .result();
}

/// Takes out the entries whose messages are no longer in their topic's log, as after a rewind, and returns their keys.
QByteArrayList takeRewound(const client::ClientConfig& config, QList<ResendEntry>& entries) {
    wire::AdminClient cluster(config);
    const auto metadata = cluster.metadata().value_or(client::ClusterMetadata());
    const auto hasSameTarget = [&metadata](const ResendEntry& entry) {
        const auto* target = changes::topicIn(metadata, entry.target.topic);
        return target != nullptr && !entry.targetId.isEmpty() && target->topicId == entry.targetId;
    };
    QHash<client::TopicPartition, client::OffsetQuery> queries;
    for (const auto& entry : std::as_const(entries))
        if (hasSameTarget(entry))
            queries.insert(entry.target, {.partition = entry.target});
    QHash<client::TopicPartition, qint64> ends;
    if (const auto answers = cluster.offsetsQuickly(queries.values()))
        for (const auto& end : *answers)
            if (!end.error && end.offset >= 0)
                ends.insert(end.partition, end.offset);
    QByteArrayList keys;
    entries.removeIf([&](const ResendEntry& entry) {
        if (!hasSameTarget(entry) || entry.letters.first().arrivedAt < ends.value(entry.target, INT64_MAX))
            return false;
        keys.append(entry.key());
        return true;
    });
    return keys;
}

Result<QList<ResendEntry>> localEntries(const LetterTopic& topic) {
    QList<ResendEntry> entries;
    for (const auto& row : TRY(localRows(topic, "SELECT key, value FROM resend WHERE cluster_id = ? AND topic = ?")))
        if (const auto entry = ResendEntry::parse(row[0].toString().toUtf8(), row[1].toString().toUtf8()))
            entries.append(*entry);
    // They are deleted, because new messages will soon take their offsets.
    if (const auto rewound = entries.isEmpty() ? QByteArrayList() : takeRewound(topic.config, entries);
        !rewound.isEmpty())
        TRY(storeLocally(topic, {}, rewound));
    return entries;
}

Result<QList<EarlierResend>> earlierResends(const LetterTopic& topic) {
    QList<EarlierResend> all;
    for (const auto& row : TRY(localRows(topic, "SELECT topic_id, partition, first, until, run, sent_ms, newest_ms "
                                                "FROM earlier_resend WHERE cluster_id = ? AND topic = ?")))
        if (const QString id = row[0].toString(); id.isEmpty() || topic.id.isEmpty() || id == topic.id)
            all.append({{row[1].toInt(), row[2].toLongLong(), row[3].toLongLong()},
                        row[4].toString(),
                        row[5].toLongLong(),
                        row[6].toLongLong()});
    return all;
}

} // namespace

LetterTopic letterTopicIn(const client::ClusterMetadata& metadata, const client::ClientConfig& config,
                          const QString& name, store::Database* database) {
    const auto* state = changes::topicIn(metadata, name);
    return {config, metadata.clusterId, name, state != nullptr ? state->topicId : QString(), database};
}

Result<SharedEntries> readSharedEntries(const client::ClientConfig& config, const QByteArray& keyPrefix) {
    auto shared = readRecordTopic(config, keyPrefix);
    if (!shared && (shared.error().code == ErrorCode::NotFound || shared.error().code == ErrorCode::NotAuthorized))
        return SharedEntries{.isDenied = shared.error().code == ErrorCode::NotAuthorized};
    return shared;
}

Result<ResendRecord> resendRecordOf(const LetterTopic& topic, const SharedEntries& shared) {
    QList<ResendEntry> entries = TRY(localEntries(topic));
    const QByteArray prefix = ResendEntry::keyPrefix(topic.name);
    for (auto it = shared.values.lowerBound(prefix); it != shared.values.cend() && it.key().startsWith(prefix); ++it) {
        const auto entry = ResendEntry::parse(it.key(), it.value());
        if (!entry) // Its letters would count as open, and be sent twice.
            return fail(
                ErrorCode::Unsupported, Text::tr("read %1").arg(kResendRecordTopic),
                Text::tr("an entry for %1 is damaged, or a newer version of Samsa has written it").arg(topic.name));
        entries.append(*entry);
    }
    ResendRecord record(topic.id, senderNameOf(topic.config), entries, TRY(earlierResends(topic)));
    if (shared.isDenied)
        record.doubt =
            Text::tr("This login may not read %1, so dead letters that others have sent again count as open.")
                .arg(kResendRecordTopic);
    else if (shared.isBehind)
        record.doubt =
            Text::tr("Somebody is sending dead letters again, so some that count as open may have been sent.");
    return record;
}

Result<ResendRecord> readResendRecord(const LetterTopic& topic) {
    return resendRecordOf(topic, TRY(readSharedEntries(topic.config, ResendEntry::keyPrefix(topic.name))));
}

Result<QList<Resend>> readResendsOf(const client::ClientConfig& config, store::Database* database, const QString& topic,
                                    const client::Record& letter) {
    const auto metadata = TRY(wire::AdminClient(config).metadata());
    const auto record = TRY(readResendRecord(letterTopicIn(metadata, config, topic, database)));
    return record.resendsOf(identityOf(deadLetterOf(letter.headers).value_or(DeadLetter()), letter));
}

QString senderNameOf(const client::ClientConfig& config) {
    const QString login = changes::principalOf(config);
    // Some services have one fixed login, such as $ConnectionString, which names nobody.
    return login.isEmpty() || login.startsWith(u'$') ? QString::fromStdString(platform::userName()) : login;
}

client::NewTopic newRecordTopic(int brokers) {
    constexpr int kReplicasMax = 3;
    return {
        kResendRecordTopic.toString(), 1, std::clamp(brokers, 1, kReplicasMax), {{u"cleanup.policy"_s, u"compact"_s}}};
}

Result<void> storeLocally(const LetterTopic& topic, const QList<ResendEntry>& entries, const QByteArrayList& expired) {
    const QVariant cluster = resendColumn(topic.clusterId);
    QList<store::Row> added, deleted;
    for (const auto& entry : entries)
        added.append({cluster, topic.name, QString::fromUtf8(entry.key()), QString::fromUtf8(entry.value())});
    for (const auto& key : expired)
        deleted.append({cluster, topic.name, QString::fromUtf8(key)});
    const auto write = [&](store::Connection& connection) -> Result<void> {
        TRY(connection.executeEach("DELETE FROM resend WHERE cluster_id = ? AND topic = ? AND key = ?", deleted));
        return connection.executeEach("INSERT OR REPLACE INTO resend VALUES(?,?,?,?)", added);
    };
    TRY(topic.database
            ->run<bool>([&](store::Connection& connection) -> Result<bool> {
                TRY(connection.transaction(write));
                return true;
            })
            .result());
    return {};
}

QString localRevision(const LetterTopic& topic) {
    const auto rows =
        localRows(topic, "SELECT count(*) || ' ' || total(rowid) FROM resend WHERE cluster_id = ? AND topic = ?");
    return rows && !rows->isEmpty() ? rows->first()[0].toString() : QString();
}

} // namespace models::deadletters
