// Restored messages keep their timestamps, so retention may delete them as soon as they have arrived.
#include "models/backup/restore.h"
#include "models/backup/text.h"
#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/operations/harm.h"

#include <QDateTime>

namespace models::backup {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kRetentionTime = "retention.ms"_L1;
constexpr auto kRetentionSize = "retention.bytes"_L1;

bool deletesOldMessages(const QMap<QString, QString>& settings) {
    return settings.value(u"cleanup.policy"_s, u"delete"_s).contains("delete"_L1);
}

/// The names of the limits that the messages which are left to restore exceed.
QStringList exceededLimits(const TopicRestore& topic, const QMap<QString, QString>& settings) {
    const qint64 retentionMs = settings.value(kRetentionTime, u"-1"_s).toLongLong();
    const qint64 retentionBytes = settings.value(kRetentionSize, u"-1"_s).toLongLong();
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    bool isTooOld = false, isTooLarge = false;
    for (int i = 0; i < topic.bounds.size(); ++i) {
        qint64 bytes = 0;
        for (const auto& chunk : topic.chosen.topic.partitions[i].chunks) {
            if (!topic.bounds[i].reaches(chunk))
                continue;
            bytes += chunk.batchBytes;
            isTooOld = isTooOld || (retentionMs >= 0 && chunk.oldestMs >= 0 && nowMs - chunk.oldestMs > retentionMs);
        }
        isTooLarge = isTooLarge || (retentionBytes >= 0 && bytes > retentionBytes);
    }
    QStringList limits;
    if (isTooOld)
        limits.append(kRetentionTime);
    if (isTooLarge)
        limits.append(kRetentionSize);
    return limits;
}

QString limitText(const QString& name, const QString& value) {
    return name == kRetentionTime ? format::duration(value.toLongLong()) : format::bytes(value.toLongLong());
}

} // namespace

void keepOwnRetention(operations::Context& context, const RestoreBackup& request, TopicRestore& topic) {
    if (topic.heldOffsets == 0)
        return;
    const auto saved = topic.settingsWith(request);
    const auto entries = changes::settingsOf(context, {client::ResourceKind::Topic, topic.target});
    for (const auto& entry : entries.value_or(QList<client::ConfigEntry>())) {
        if ((entry.name != kRetentionTime && entry.name != kRetentionSize) || !entry.value ||
            entry.source != client::ConfigSource::Topic || request.settings.contains(entry.name))
            continue;
        const qint64 own = entry.value->toLongLong(), old = saved.value(entry.name, u"-1"_s).toLongLong();
        if (old < 0 || (own >= 0 && own <= old))
            continue;
        topic.chosen.topic.settings.insert(entry.name, *entry.value);
        topic.chosen.differences.append(
            {u"settings"_s,
             Text::tr("%1 keeps its %2=%3, because the saved limit of %4 would delete its new messages.")
                 .arg(topic.target, entry.name, *entry.value, limitText(entry.name, saved[entry.name]))});
    }
}

bool expiresMessages(const QMap<QString, QString>& settings) {
    return deletesOldMessages(settings) && (settings.value(kRetentionTime).toLongLong() >= 0 ||
                                            settings.value(kRetentionSize, u"-1"_s).toLongLong() >= 0);
}

QStringList limitsToRemove(const TopicRestore& topic, const RestoreBackup& request) {
    const auto settings = topic.settingsWith(request);
    if (!deletesOldMessages(settings))
        return {};
    QStringList limits = exceededLimits(topic, settings);
    if (!settings.contains(kRetentionTime)) // The default of the brokers could be anything.
        limits.append(kRetentionTime);
    limits.removeIf([&request](const QString& name) { return request.settings.contains(name); });
    return limits;
}

QList<Difference> retentionDifferences(const TopicRestore& topic, const RestoreBackup& request,
                                       const QMap<QString, QString>& settings) {
    QList<Difference> differences;
    for (const auto& name : topic.removedLimits) {
        const QString saved = topic.chosen.topic.setting(name);
        differences.append(
            {u"unlimited"_s,
             saved.isEmpty()
                 ? Text::tr("%1 gets %2=-1, because the backup lacks its retention.").arg(topic.target, name)
                 : Text::tr("%1 gets %2=-1, because its saved limit of %3 would delete restored messages. Set a limit "
                            "again when you no longer need them.")
                       .arg(topic.target, name, limitText(name, saved))});
    }
    if (!deletesOldMessages(settings))
        return differences;
    if (!settings.contains(kRetentionTime))
        differences.append(
            {u"retention"_s,
             Text::tr("The retention of %1 is unknown, so it may delete the restored messages.").arg(topic.target)});
    for (const auto& name : exceededLimits(topic, settings)) {
        Difference expiry{u"retention"_s,
                          Text::tr("Retention will delete restored messages of %1, because its %2 is %3.")
                              .arg(topic.target, name, limitText(name, settings.value(name)))};
        if (!request.settings.contains(name)) { // Otherwise the user has chosen this limit.
            expiry.harm = operations::HarmKind::Expiry;
            expiry.sentence +=
                u' ' + (request.isUndo ? Text::tr("To keep them, raise that setting (or add --set %1=-1).").arg(name)
                                       : Text::tr("To keep them, raise that setting first."));
        }
        differences.append(expiry);
    }
    return differences;
}

} // namespace models::backup
