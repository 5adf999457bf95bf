#include "models/topics/setting_conflicts.h"

#include "embedded-broker/settings/rules.h"
#include "models/changes/cluster_reads.h"
#include "models/client/config_scope.h"
#include "models/topics/setting_guide.h"
#include "models/topics/text.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

QString exceedsClause(const SettingValues& values, const QString& smaller, const QString& larger) {
    return Text::tr("%1 (%2) must not exceed %3 (%4)")
        .arg(smaller, settingShown(smaller, values.value(smaller)), larger, settingShown(larger, values.value(larger)));
}

QString lagConflict(const SettingValues& after, const ChangedSettings& changed) {
    const QString min = u"min.compaction.lag.ms"_s;
    const QString max = u"max.compaction.lag.ms"_s;
    if (!changed.contains(min) && !changed.contains(max))
        return {};
    const auto settings = CleanupSettings::of(after);
    const bool fit = broker::settings::readTopic({{min.toStdString(), std::to_string(settings.minCompactionLagMs)},
                                                  {max.toStdString(), std::to_string(settings.maxCompactionLagMs)}})
                         .has_value();
    return fit ? QString() : exceedsClause(after, min, max);
}

bool isSwitchedOn(const SettingValues& values, const QString& name) {
    return values.value(name).trimmed().compare(u"true", Qt::CaseInsensitive) == 0;
}

QString localRetentionConflict(const SettingValues& after, const QString& total) {
    constexpr qint64 kAsTotal = -2;
    const QString local = u"local."_s + total;
    const auto limitOf = [&after](const QString& name) {
        const qint64 limit = after.value(name).toLongLong();
        return limit == -1 ? std::numeric_limits<qint64>::max() : limit;
    };
    if (!after.contains(local) || !after.contains(total) || limitOf(local) == kAsTotal ||
        limitOf(local) == limitOf(total))
        return {};
    if (limitOf(local) > limitOf(total))
        return exceedsClause(after, local, total);
    return isSwitchedOn(after, u"remote.log.copy.disable"_s)
               ? Text::tr("without copying, %1 must equal %2 or be -2").arg(local, total)
               : QString();
}

/// Samsa's broker has no tiered storage, so these rules are written out here.
QString tierConflict(const SettingValues& before, const SettingValues& after, const ChangedSettings& changed) {
    const QString enable = u"remote.storage.enable"_s;
    if (!isSwitchedOn(after, enable))
        return isSwitchedOn(before, enable) && !isSwitchedOn(after, u"remote.log.delete.on.disable"_s)
                   ? Text::tr("tiered storage can be turned off only with remote.log.delete.on.disable=true, which "
                              "deletes the remote messages; to keep them, set remote.log.copy.disable instead")
                   : QString();
    const bool switches = changed.contains(enable) || changed.contains(u"remote.log.copy.disable"_s);
    if ((switches || changed.contains(u"cleanup.policy"_s)) && CleanupSettings::of(after).compact)
        return Text::tr("a topic with tiered storage cannot be compacted");
    for (const auto& total : {u"retention.ms"_s, u"retention.bytes"_s})
        if (switches || changed.contains(total) || changed.contains(u"local."_s + total))
            if (QString conflict = localRetentionConflict(after, total); !conflict.isEmpty())
                return conflict;
    return {};
}

/// Whether the brokers are known to be of Kafka 4.1 or later, which refuses small segments.
bool refusesSmallSegments(operations::Context& context) {
    constexpr int kFirstLevelOfKafka41 = 26;
    return context.once(u"topics/refuses-small-segments"_s, [&context] {
        const auto admin = context.backend<wire::AdminClient>();
        const auto metadata = changes::metadataOf(context);
        if (!admin || !metadata)
            return false;
        const auto all = (*admin)->maintenance().features(metadata->brokers);
        return std::ranges::any_of(all, [](const auto& features) {
            return features && features->value(u"metadata.version"_s).finalized >= kFirstLevelOfKafka41;
        });
    });
}

/// The compaction lags that a new topic inherits. They are missing if no broker reports them.
SettingValues inheritedLags(operations::Context& context) {
    return context.once(u"topics/inherited-lags"_s, [&context] {
        SettingValues lags;
        const auto entries = changes::settingsOf(context, client::allBrokers());
        for (const auto& entry : entries.value_or(QList<client::ConfigEntry>()))
            if (entry.value && entry.name.startsWith(u"log.cleaner.") && entry.name.endsWith(u".compaction.lag.ms"))
                lags.insert(entry.name.section(u'.', 2), *entry.value);
        return lags;
    });
}

} // namespace

QString conflictOf(const SettingValues& before, const ChangedSettings& changed) {
    SettingValues after = valuesAfter(before, changed);
    for (const auto& [name, value] : changed.asKeyValueRange())
        if (!value)
            after.remove(name);
    const QString lags = lagConflict(after, changed);
    return lags.isEmpty() ? tierConflict(before, after, changed) : lags;
}

Result<void> refuseConflicts(const QString& what, const SettingValues& before, const ChangedSettings& changed) {
    if (const QString conflict = conflictOf(before, changed); !conflict.isEmpty())
        return fail(ErrorCode::Invalid, what, conflict);
    return {};
}

Result<void> checkTopicSettings(operations::Context& context, const QString& what, const SettingValues& before,
                                const ChangedSettings& changed) {
    constexpr qint64 kSegmentBytesMin = 1 << 20;
    const QString name = u"segment.bytes"_s;
    if (const auto bytes = changed.value(name);
        bytes && bytes->toLongLong() < kSegmentBytesMin && refusesSmallSegments(context))
        return fail(
            ErrorCode::Invalid, what,
            Text::tr("%1 must be at least %2").arg(name, settingShown(name, QString::number(kSegmentBytesMin))));
    return refuseConflicts(what, before, changed);
}

Result<void> checkNewTopicSettings(operations::Context& context, const QString& what, const ChangedSettings& own) {
    const bool setsOneLag = own.contains(u"min.compaction.lag.ms"_s) != own.contains(u"max.compaction.lag.ms"_s);
    return checkTopicSettings(context, what, setsOneLag ? inheritedLags(context) : SettingValues(), own);
}

} // namespace models::topics
