// The settings that would keep a topic from accepting its old messages, and the values that they get during a restore.
#include "models/backup/batches.h"
#include "models/backup/restore.h"
#include "models/backup/text.h"

#include <QDateTime>
#include <QDir>

namespace models::backup {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kBatchHeaderBytes = 61;

bool needsKeys(const QMap<QString, QString>& settings) {
    return settings.value(u"cleanup.policy"_s).contains("compact"_L1);
}

/// A batch that is built again may be compressed a little worse.
qint64 withMargin(qint64 bytes) {
    return bytes + bytes / 8 + kBatchHeaderBytes;
}

/// Whether only reading the chunk can show that the topic accepts all of its messages.
bool mayBeRefused(const Chunk& chunk, const QMap<QString, QString>& settings) {
    const qint64 bytes = chunk.largestMessage < 0
                             ? chunk.batchBytes
                             : std::min(chunk.batchBytes, chunk.largestMessage + kBatchHeaderBytes);
    return bytes > batchBytesLimit(settings) || (chunk.keyless != 0 && needsKeys(settings)) ||
           (chunk.largestMessage < 0 && settings.value(u"compression.type"_s) == u"uncompressed");
}

} // namespace

QMap<QString, QString> settingValues(const QList<client::ConfigEntry>& entries) {
    QMap<QString, QString> values;
    for (const auto& entry : entries)
        if (entry.value)
            values.insert(entry.name, *entry.value);
    return values;
}

qint64 batchBytesLimit(const QMap<QString, QString>& settings) {
    qint64 limit = std::numeric_limits<int>::max();
    for (const auto& name : {u"max.message.bytes"_s, u"segment.bytes"_s})
        if (settings.contains(name))
            limit = std::min(limit, settings.value(name).toLongLong());
    return limit;
}

Demands notedDemands(const TopicRestore& topic, const QMap<QString, QString>& settings) {
    Demands demands;
    for (int i = 0; i < topic.bounds.size(); ++i)
        for (const auto& chunk : topic.chosen.topic.partitions[i].chunks) {
            if (!topic.bounds[i].reaches(chunk))
                continue;
            demands.newestMs = std::max(demands.newestMs, chunk.newestMs);
            demands.hasKeyless = demands.hasKeyless || chunk.keyless > 0;
            if (chunk.largestMessage >= 0)
                demands.batchBytes = std::max(demands.batchBytes, withMargin(chunk.largestMessage));
            else
                demands.areComplete = demands.areComplete && !mayBeRefused(chunk, settings);
        }
    return demands;
}

Result<Demands> readDemands(const Archive& archive, const TopicRestore& topic, const QMap<QString, QString>& settings,
                            const Stopper& stopper) {
    Demands demands{.newestMs = notedDemands(topic, settings).newestMs};
    for (int i = 0; i < topic.bounds.size(); ++i)
        for (const auto& chunk : topic.chosen.topic.partitions[i].chunks) {
            if (!topic.bounds[i].reaches(chunk) || !mayBeRefused(chunk, settings))
                continue;
            TRY(stopper.check());
            TRY(archive.forEachBatch(chunk, [&](const broker::protocol::RecordBatchView& batch) -> Result<void> {
                demands.mayBeCompressed = demands.mayBeCompressed || batch.codec() != broker::protocol::Codec::None;
                if (std::ssize(batch.bytes()) <= batchBytesLimit(settings) && !needsKeys(settings))
                    return {};
                return forEachMessage(batch, [&](const broker::protocol::RecordView& record) -> Result<void> {
                    if (!topic.bounds[i].covers(record.offset, record.timestamp))
                        return {};
                    demands.hasKeyless = demands.hasKeyless || !record.key;
                    demands.batchBytes =
                        std::max(demands.batchBytes,
                                 std::min<qint64>(std::ssize(batch.bytes()),
                                                  static_cast<qint64>(record.sizeInBytes) + kBatchHeaderBytes));
                    return {};
                });
            }));
        }
    if (demands.batchBytes > batchBytesLimit(settings))
        demands.batchBytes = withMargin(demands.batchBytes);
    return demands;
}

QMap<QString, QString> settingsToLift(const QMap<QString, QString>& settings, const Demands& demands) {
    const QString unlimited = QString::number(std::numeric_limits<qint64>::max());
    QMap<QString, QString> lifted;
    for (const auto& [name, value] : settings.asKeyValueRange()) {
        if (name == u"message.timestamp.type" && value == u"LogAppendTime")
            lifted.insert(name, u"CreateTime"_s);
        if (name == u"compression.type" && value == u"uncompressed" && demands.mayBeCompressed)
            lifted.insert(name, u"producer"_s);
        const bool limitsPast =
            name == u"message.timestamp.before.max.ms" || name == u"message.timestamp.difference.max.ms";
        const bool limitsFuture = name == u"message.timestamp.after.max.ms" &&
                                  value.toLongLong() < demands.newestMs - QDateTime::currentMSecsSinceEpoch() + 60'000;
        if ((limitsPast || limitsFuture) && value != unlimited)
            lifted.insert(name, unlimited);
        if ((name == u"max.message.bytes" || name == u"segment.bytes") && value.toLongLong() < demands.batchBytes)
            lifted.insert(name, QString::number(demands.batchBytes));
    }
    if (demands.hasKeyless && needsKeys(settings)) {
        lifted.insert(u"cleanup.policy"_s, u"delete"_s);
        if (!settings.value(u"cleanup.policy"_s).contains("delete"_L1)) // Retention must not begin to delete.
            lifted.insert({{u"retention.ms"_s, u"-1"_s}, {u"retention.bytes"_s, u"-1"_s}});
    }
    return lifted;
}

QString liftedSentence(const Journal& journal, const QString& file) {
    QStringList settings;
    for (const auto& [name, value] : journal.putBack.asKeyValueRange())
        settings.append(value ? QString(name + u'=' + *value) : Text::tr("%1 (its default)").arg(name));
    return Text::tr("An unfinished restore has changed settings of %1, and has yet to put back %2. Put them back "
                    "yourself and delete the file %3, "
                    "or finish the restore with: %4")
        .arg(journal.topic, settings.join(u", "), file, journal.options);
}

QStringList liftedSettings(const QString& clusterKey) {
    QStringList sentences;
    for (const auto& file : QDir(store::backupStateDirectory()).entryInfoList({u"restore-*.json"_s}))
        if (const auto journal = readJournal(file.filePath()).value_or(std::nullopt);
            journal && journal->clusterKey == clusterKey && !journal->putBack.isEmpty())
            sentences.append(liftedSentence(*journal, file.filePath()));
    return sentences;
}

} // namespace models::backup
