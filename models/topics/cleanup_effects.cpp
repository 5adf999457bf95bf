#include "models/topics/cleanup_effects.h"

#include "models/base/format.h"
#include "models/changes/affected.h"
#include "models/changes/cluster_reads.h"
#include "models/client/config_scope.h"
#include "models/localcluster/local_storage.h"
#include "models/topics/setting_guide.h"
#include "models/topics/text.h"
#include "models/topics/topic_contents.h"
#include "models/topics/topic_plans.h"
#include "models/wire/admin_client.h"
#include "models/wire/maintenance_client.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace models::topics {
namespace {

/// A retention limit that the cluster does not report is taken to be absent, so that any new one counts as stricter.
CleanupSettings reportedSettings(const SettingValues& values) {
    CleanupSettings unlimited;
    unlimited.retentionMs = -1;
    return unlimited.with(values);
}

/// Returns `after` with only those retention limits that become stricter.
CleanupSettings stricterLimits(const CleanupSettings& before, CleanupSettings after) {
    if (deletesByAge(before) && before.retentionMs <= after.retentionMs)
        after.retentionMs = -1;
    if (deletesBySize(before) && before.retentionBytes <= after.retentionBytes)
        after.retentionBytes = -1;
    return after;
}

struct StricterRetention {
    const client::TopicState* topic = nullptr;
    CleanupSettings settings; ///< See stricterLimits().
};

/// What lies beyond the new limits now.
struct Excess {
    qint64 held = 0; ///< All messages of the partitions that were counted.
    qint64 messages = 0;
    qint64 bytes = 0;
    bool bytesKnown = true;
    QStringList topics;           ///< Those that have an excess.
    qint64 firstDueMs = kNeverMs; ///< When the first message that is within the time limit will exceed it.
    QString whyIncomplete;
    broker::DataClock clock; ///< The lab of a local cluster may have aged the messages.

    /// `firstKept` is the first message that is not too old. It has no offset if all are too old.
    void add(const StricterRetention& limits, const PartitionContents& partition,
             const std::optional<client::OffsetResult>& firstKept) {
        const qint64 count = partition.messages();
        if (count <= 0)
            return;
        held += count;
        qint64 beyond = 0;
        if (firstKept && firstKept->error) {
            whyIncomplete = Text::tr("the timestamps could not be read (%1)").arg(firstKept->error->why);
        } else if (firstKept) {
            beyond = firstKept->offset < 0 ? count : std::clamp<qint64>(firstKept->offset - partition.first, 0, count);
            if (firstKept->timestampMs > 0)
                firstDueMs =
                    std::min<qint64>(firstDueMs, expiresAtMs(limits.settings, clock.aged(firstKept->timestampMs)));
        }
        const double bytesEach = static_cast<double>(partition.bytes) / static_cast<double>(count);
        const auto keptBytes = static_cast<double>(deletedAtLogBytes(limits.settings, 0));
        if (deletesBySize(limits.settings) && partition.bytes < 0)
            whyIncomplete = Text::tr("no broker reported the size of a partition");
        else if (static_cast<double>(partition.bytes) > keptBytes)
            beyond = std::max(beyond, count - static_cast<qint64>(keptBytes / bytesEach));
        if (beyond == 0)
            return;
        messages += beyond;
        bytes += static_cast<qint64>(bytesEach * static_cast<double>(beyond));
        bytesKnown = bytesKnown && partition.bytes >= 0;
        if (topics.isEmpty() || topics.last() != limits.topic->name)
            topics.append(limits.topic->name);
    }
};

Excess measureExcess(operations::Context& context, const QList<StricterRetention>& all, qint64 nowMs) {
    TopicList topics;
    for (const auto& limits : all)
        topics.append(limits.topic);
    auto contents = contentsOf(context, topics);
    Excess excess;
    excess.clock = localcluster::storageOf(context.cluster().key).clock;

    // Kafka deletes segments from the oldest on, and stops at the first one that holds a newer message. So only what
    // precedes the first newer message can go, in whatever order the timestamps are.
    QList<client::OffsetQuery> queries;
    for (const auto& limits : all) {
        if (!deletesByAge(limits.settings))
            continue;
        const auto isKept = [&](qint64 timeMs) {
            return nowMs < expiresAtMs(limits.settings, excess.clock.aged(timeMs));
        };
        const qint64 oldestKeptMs = std::min(nowMs, firstTimeWhen(0, nowMs, isKept));
        for (const auto& [id, partition] : std::as_const(contents[limits.topic->name].partitions).asKeyValueRange())
            if (partition.messages() > 0)
                queries.append({{limits.topic->name, id}, client::OffsetAt::Timestamp, oldestKeptMs});
    }
    QHash<client::TopicPartition, std::optional<client::OffsetResult>> firstKept;
    if (!queries.isEmpty()) {
        const auto admin = context.backend<wire::AdminClient>();
        const auto answers = admin ? (*admin)->offsetsQuickly(queries) : std::unexpected(admin.error());
        for (const auto& query : queries)
            firstKept.insert(query.partition,
                             client::OffsetResult{.partition = query.partition,
                                                  .error = answers ? Error{.what = {}, .why = Text::tr("no answer")}
                                                                   : answers.error()});
        for (const auto& answer : answers.value_or(QList<client::OffsetResult>()))
            firstKept.insert(answer.partition, answer);
    }

    for (const auto& limits : all) {
        auto& held = contents[limits.topic->name];
        if (const Figure messages = held.messages(); !messages.certainty.isExact())
            excess.whyIncomplete = all.size() == 1
                                       ? messages.certainty.reason
                                       : Text::tr("in %1, %2").arg(limits.topic->name, messages.certainty.reason);
        addSizes(context, *limits.topic, held);
        for (const auto& [id, partition] : std::as_const(held.partitions).asKeyValueRange())
            excess.add(limits, partition, firstKept.value({limits.topic->name, id}));
    }
    return excess;
}

QString whenRetentionDeletes(operations::Context& context) {
    const auto entries = changes::settingsOf(context, client::allBrokers());
    for (const auto& entry : entries.value_or(QList<client::ConfigEntry>()))
        if (entry.name == u"log.retention.check.interval.ms" && entry.value)
            return Text::tr("Deletion starts at the brokers' next retention check, within %1.")
                .arg(settingShown(entry.name, *entry.value));
    return Text::tr("Deletion starts at the brokers' next retention check, which by default runs every 5 minutes.");
}

void describeRetention(operations::Context& context, const QList<StricterRetention>& all, bool namesTopics,
                       CleanupSentences& sentences) {
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    const Excess excess = measureExcess(context, all, nowMs);
    if (excess.messages > 0) {
        QString amount = excess.messages == excess.held
                             ? messagesText(excess.messages)
                             : Text::tr("%1 of %2").arg(format::count(excess.messages), messagesText(excess.held));
        if (excess.bytesKnown)
            amount = Text::tr("%1 (about %2)").arg(amount, format::bytes(excess.bytes));
        if (namesTopics)
            amount = Text::tr("%1 in %2").arg(amount, changes::someOf(excess.topics));
        sentences.losses.append(
            excess.messages == 1
                ? Text::tr("%1 will be permanently deleted.").arg(amount)
                : Text::tr("Up to %1 are beyond the new retention limit and will be permanently deleted.").arg(amount));
        sentences.withCopy.insert(
            sentences.losses.last(),
            excess.messages == 1
                ? Text::tr("%1 will be deleted.").arg(amount)
                : Text::tr("Up to %1 are beyond the new retention limit and will be deleted.").arg(amount));
    }
    if (!excess.whyIncomplete.isEmpty())
        sentences.losses.append((excess.messages > 0
                                     ? Text::tr("More may be deleted, which could not be counted because %1.")
                                     : Text::tr("Messages beyond the new limit will be permanently deleted. They could "
                                                "not be counted, because %1."))
                                    .arg(excess.whyIncomplete));
    if (excess.messages == 0 && !excess.whyIncomplete.isEmpty())
        sentences.withCopy.insert(
            sentences.losses.last(),
            Text::tr("Messages beyond the new limit will be deleted. They could not be counted, because %1.")
                .arg(excess.whyIncomplete));
    if (excess.messages > 0 || !excess.whyIncomplete.isEmpty()) {
        sentences.consequences.append(whenRetentionDeletes(context));
        sentences.consequences.append(Text::tr("Kafka deletes whole segments, so a message stays until the rest of its "
                                               "segment is beyond the limit, too."));
    } else if (excess.firstDueMs != kNeverMs) {
        constexpr qint64 kMinuteMs = 60'000;
        const qint64 leftMs = std::max<qint64>(0, excess.firstDueMs - nowMs);
        const qint64 roundedMs = leftMs < 5 * kMinuteMs ? leftMs : leftMs - leftMs % kMinuteMs;
        sentences.consequences.append(Text::tr("No message is beyond the new limit now. The first ones reach it in %1, "
                                               "and can be permanently deleted from then on.")
                                          .arg(format::duration(roundedMs)));
    } else {
        sentences.consequences.append(
            Text::tr("No message is beyond the new limit now. Messages that exceed it later are permanently deleted."));
    }
}

bool turnsCompactionOn(const SettingValues& before, const SettingValues& after) {
    return CleanupSettings::of(after).compact && !CleanupSettings::of(before).compact;
}

bool changesCompaction(const SettingValues& before, const SettingValues& after) {
    const bool compacts = CleanupSettings::of(after).compact;
    if (CleanupSettings::of(before).compact != compacts)
        return true;
    const QStringList timing{u"min.cleanable.dirty.ratio"_s, u"min.compaction.lag.ms"_s, u"max.compaction.lag.ms"_s,
                             u"segment.ms"_s, u"segment.bytes"_s};
    return compacts &&
           std::ranges::any_of(timing, [&](const QString& name) { return before.value(name) != after.value(name); });
}

void describeCompaction(operations::Context& context, const client::TopicState& topic, const SettingValues& before,
                        const SettingValues& after, CleanupSentences& sentences) {
    const auto estimator = context.backend<CompactionEstimator>();
    const auto estimate = estimator ? (*estimator)->estimate(context.cluster().key, topic, before, after)
                                    : std::unexpected(estimator.error());
    if (estimate) {
        sentences.losses += estimate->losses;
        sentences.consequences += estimate->consequences;
        sentences.warnings += estimate->warnings;
        sentences.harms += estimate->harms;
        sentences.allHaveKeys = estimate->allHaveKeys;
    } else if (turnsCompactionOn(before, after)) {
        sentences.losses.append(Text::tr("Compaction will permanently remove all but the newest message of each key. "
                                         "The amount could not be estimated: %1")
                                    .arg(estimate.error().why));
    } else if (CleanupSettings::of(after).compact) {
        sentences.warnings.append(
            Text::tr("What compaction will remove, and when, could not be estimated: %1").arg(estimate.error().why));
    }
}

/// The settings that decide whether messages are removed, by a topic's name for them, with the broker's.
QMap<QString, QString> removalSettings() {
    return {{u"cleanup.policy"_s, u"log.cleanup.policy"_s},
            {u"retention.ms"_s, u"log.retention.ms"_s},
            {u"retention.bytes"_s, u"log.retention.bytes"_s}};
}

QString unknownDefaultSentence(const QString& name) {
    return Text::tr("The default of %1 could not be read. If it retains less, messages will be permanently deleted.")
        .arg(name);
}

/// Returns whether the topic may keep less than before.
bool describeTopicCleanup(operations::Context& context, const client::TopicState& topic, const SettingValues& before,
                          const ChangedSettings& changed, CleanupSentences& sentences) {
    const SettingValues after = valuesAfter(before, changed);
    for (const auto& [name, value] : changed.asKeyValueRange())
        if (!value && removalSettings().contains(name))
            sentences.losses.append(unknownDefaultSentence(name));
    const QString tiered = QStringLiteral("remote.storage.enable");
    const auto isOn = [](const QString& value) { return value.trimmed().compare(u"true", Qt::CaseInsensitive) == 0; };
    if (isOn(before.value(tiered)) && changed.contains(tiered) && !isOn(changed.value(tiered).value_or(QString())))
        sentences.losses.append(Text::tr("Turning off tiered storage permanently deletes the messages that are only "
                                         "in remote storage. They were not counted."));
    const auto limits = stricterLimits(reportedSettings(before), reportedSettings(after));
    if (limits.hasRetentionLimit())
        describeRetention(context, {{&topic, limits}}, false, sentences);
    else if (!limits.deleteOld && (changed.contains(u"retention.ms"_s) || changed.contains(u"retention.bytes"_s)))
        sentences.consequences.append(
            Text::tr("Retention has no effect, because cleanup.policy does not include delete."));
    if (changesCompaction(before, after))
        describeCompaction(context, topic, before, after, sentences);
    return limits.hasRetentionLimit();
}

void describeAffectedClients(operations::Context& context, const QString& topic, const SettingValues& before,
                             const ChangedSettings& after, const CleanupSentences& sentences, operations::Plan& plan) {
    if (turnsCompactionOn(before, valuesAfter(before, after)))
        plan.affected.append({operations::Affected::Kind::Producers, Text::tr("Producers"),
                              sentences.allHaveKeys
                                  ? Text::tr("Kafka will refuse messages without a key. So far, every message has one.")
                                  : Text::tr("Kafka will refuse messages without a key."),
                              !sentences.allHaveKeys});
    if (sentences.losses.isEmpty())
        return;
    for (auto reader : changes::readersOf(context, topic)) {
        reader.effect += u' ' + Text::tr("It will miss any removed messages that it has not read yet.");
        plan.affected.append(reader);
    }
}

TopicList topicsOn(const client::ConfigResource& broker, const client::ClusterMetadata& metadata) {
    const auto isHere = [&broker](const client::PartitionState& partition) {
        return client::isAllBrokers(broker) || partition.replicas.contains(broker.name.toInt());
    };
    TopicList topics;
    for (const auto& topic : metadata.topics)
        if (std::ranges::any_of(topic.partitions, isHere))
            topics.append(&topic);
    return topics;
}

/// `inherited` has the brokers' new values under the names that topics use.
Result<void> describeInheritedCleanup(operations::Context& context, const client::ConfigResource& broker,
                                      const SettingValues& current, const SettingValues& inherited,
                                      CleanupSentences& sentences) {
    const auto metadata = TRY(changes::metadataOf(context));
    const TopicList topics = topicsOn(broker, metadata);
    QStringList names;
    for (const auto* topic : topics)
        names.append(topic->name);
    auto* admin = TRY(context.backend<wire::AdminClient>());
    const auto settings = TRY(admin->maintenance().topicConfigs(names, removalSettings().keys()));

    QList<StricterRetention> stricter;
    QStringList unreadable;
    QStringList newlyCompacted;
    for (const auto* topic : topics) {
        const auto entries = settings.value(topic->name);
        if (!entries || entries->isEmpty()) {
            unreadable.append(topic->name);
            continue;
        }
        SettingValues before;
        SettingValues after;
        for (const auto& entry : *entries) {
            // Any broker may have answered, so what the topic inherits is taken from the broker that changes.
            const QString value = entry.value.value_or(QString());
            const bool own = entry.source == client::ConfigSource::Topic;
            before.insert(entry.name, own ? value : current.value(entry.name, value));
            after.insert(entry.name, own ? value : inherited.value(entry.name, before.value(entry.name)));
        }
        if (const auto limits = stricterLimits(reportedSettings(before), reportedSettings(after));
            limits.hasRetentionLimit())
            stricter.append({topic, limits});
        if (turnsCompactionOn(before, after))
            newlyCompacted.append(topic->name);
    }
    if (!stricter.isEmpty())
        describeRetention(context, stricter, true, sentences);
    if (!stricter.isEmpty() && !client::isAllBrokers(broker))
        sentences.consequences.append(
            Text::tr("These figures cover every partition of the topics that have a replica on broker %1.")
                .arg(broker.name));
    if (!newlyCompacted.isEmpty())
        sentences.losses.append(Text::tr("Compaction will permanently remove all but the newest message of each key in "
                                         "%1. The amount was not estimated.")
                                    .arg(changes::someOf(newlyCompacted)));
    if (!unreadable.isEmpty())
        sentences.losses.append(
            Text::tr("Messages in %1 may be permanently deleted. This login cannot read the settings there.")
                .arg(changes::someOf(unreadable)));
    const auto visibility = changes::topicVisibility(context);
    if (!visibility.isExact())
        sentences.losses.append(
            Text::tr("Messages in other topics may be permanently deleted. They could not be counted, because %1.")
                .arg(visibility.reason));
    if (unreadable.isEmpty() && visibility.isExact())
        for (const auto& limits : std::as_const(stricter))
            sentences.shortenedTopics.append(limits.topic->name);
    return {};
}

void describeBrokerCleanup(operations::Context& context, const client::ConfigResource& broker,
                           const SettingValues& before, const ChangedSettings& changed, CleanupSentences& sentences) {
    SettingValues current;
    SettingValues inherited;
    bool mayKeepLess = false;
    const auto names = removalSettings();
    for (const auto& [topicName, brokerName] : names.asKeyValueRange()) {
        if (before.contains(brokerName))
            current.insert(topicName, before.value(brokerName));
        if (!changed.contains(brokerName))
            continue;
        if (!changed.value(brokerName)) {
            sentences.losses.append(unknownDefaultSentence(brokerName));
            continue;
        }
        const QString value = changed.value(brokerName).value_or(QString());
        inherited.insert(topicName, value);
        mayKeepLess = mayKeepLess || (topicName == u"cleanup.policy"
                                          ? value != current.value(topicName)
                                          : stricterLimits(reportedSettings({{topicName, current.value(topicName)}}),
                                                           reportedSettings({{topicName, value}}))
                                                .hasRetentionLimit());
    }
    if (!mayKeepLess)
        return;
    sentences.consequences.append(Text::tr("This applies to every topic that has no value of its own."));
    if (const auto described = describeInheritedCleanup(context, broker, current, inherited, sentences); !described)
        sentences.losses.append(
            Text::tr("Messages may be permanently deleted. They could not be counted: %1").arg(described.error().why));
}

} // namespace

SettingValues valuesAfter(SettingValues before, const ChangedSettings& changed) {
    for (const auto& [name, value] : changed.asKeyValueRange())
        if (value)
            before.insert(name, *value);
    return before;
}

QString sizeLimitSentence(const QString& name, const QString& value, qint64 partitions) {
    const qint64 limit = value.toLongLong();
    if (!name.endsWith(u"retention.bytes") || limit <= 0 || partitions == 1)
        return {};
    if (partitions <= 0 || limit > std::numeric_limits<qint64>::max() / partitions)
        return Text::tr("%1 limits each partition, not the whole topic.").arg(name);
    return Text::tr("%1 limits each partition, so the %2 partitions together keep about %3 for each replica.")
        .arg(name, format::count(partitions), format::bytes(limit * partitions));
}

QStringList describeCleanup(operations::Context& context, const client::ConfigResource& resource,
                            const SettingValues& before, const ChangedSettings& after, operations::Plan& plan) {
    CleanupSentences sentences;
    qint64 partitions = 0;
    if (resource.kind == client::ResourceKind::Broker) {
        describeBrokerCleanup(context, resource, before, after, sentences);
    } else if (resource.kind == client::ResourceKind::Topic) {
        const auto topic = findTopic(context, resource.name, resource.name);
        if (!topic)
            sentences.losses.append(Text::tr("Whether messages will be deleted is unknown: %1").arg(topic.error().why));
        else if (describeTopicCleanup(context, *topic, before, after, sentences))
            plan.safety = std::max(plan.safety, operations::Safety::Disruptive);
        describeAffectedClients(context, resource.name, before, after, sentences, plan);
        partitions = topic ? topic->partitions.size() : 0;
    }
    if (CleanupSettings::of(valuesAfter(before, after)).deleteOld)
        for (const auto& [name, value] : after.asKeyValueRange())
            if (const QString limit = sizeLimitSentence(name, value.value_or(QString()), partitions); !limit.isEmpty())
                sentences.consequences.prepend(limit);
    if (!sentences.withCopy.isEmpty())
        for (const auto& loss : std::as_const(sentences.losses))
            plan.lossesWithCopy.append(sentences.withCopy.value(loss, loss));
    plan.losses += sentences.losses;
    plan.consequences += sentences.consequences;
    plan.warnings += sentences.warnings;
    plan.harms += sentences.harms;
    if (!sentences.losses.isEmpty())
        plan.safety = operations::Safety::Destructive;
    return sentences.shortenedTopics;
}

} // namespace models::topics
