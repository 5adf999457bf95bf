#include "models/providers/provider_admin_topics.h"

#include "models/base/format.h"
#include "models/client/config_scope.h"
#include "models/providers/provider_admin_text.h"

#include <algorithm>

namespace models::providers {

using namespace Qt::StringLiterals;
using client::ConfigChange;

namespace {

constexpr QLatin1String kPolicySetting("cleanup.policy");
constexpr QLatin1String kRetentionSetting("retention.ms");

using WantedSettings = QHash<QString, QString>;

std::unexpected<Error> notAllowed(const QString& why) {
    return fail(ErrorCode::Refused, {}, why);
}

QString policyText(bool compacts, bool deletes) {
    return !compacts ? u"delete"_s : deletes ? u"compact,delete"_s : u"compact"_s;
}

Result<QString> normalPolicy(const QString& value) {
    const auto words = QString(value).remove(u' ').split(u',');
    if (words.count(u"compact"_s) + words.count(u"delete"_s) != words.size())
        return fail(ErrorCode::Invalid, {}, AdminText::tr("cleanup.policy is delete, compact or compact,delete"));
    return policyText(words.contains(u"compact"), words.contains(u"delete"));
}

Result<void> checkRetention(const TopicRules& rules, const QString& value) {
    bool isNumber = false;
    const qint64 ms = value.toLongLong(&isNumber);
    if (!isNumber || ms < -1)
        return fail(ErrorCode::Invalid, {}, AdminText::tr("retention.ms is a duration, or -1 for no limit"));
    if (ms == -1)
        return {};
    if (ms < rules.retentionMinMs)
        return notAllowed(AdminText::tr("%1 keeps messages for at least %2, and %3 is less")
                              .arg(rules.provider, format::duration(rules.retentionMinMs), format::duration(ms)));
    if (rules.retentionMaxMs >= 0 && ms > rules.retentionMaxMs)
        return notAllowed(AdminText::tr("this %1 plan keeps messages for at most %2, and %3 is more")
                              .arg(rules.provider, format::duration(rules.retentionMaxMs), format::duration(ms)));
    if (ms % rules.retentionStepMs != 0)
        return notAllowed(AdminText::tr("%1 takes the retention time in steps of %2")
                              .arg(rules.provider, format::duration(rules.retentionStepMs)));
    return {};
}

Result<void> checkName(const TopicRules& rules, const QString& name) {
    if (rules.settings.contains(name))
        return {};
    return notAllowed(rules.settings.size() > 4 ? AdminText::tr("%1's API cannot set %2").arg(rules.provider, name)
                                                : AdminText::tr("%1's API cannot set %2; it sets only %3")
                                                      .arg(rules.provider, name, rules.settings.join(u", ")));
}

Result<void> checkValues(const TopicRules& rules, WantedSettings& wanted) {
    auto names = wanted.keys();
    names.sort();
    for (const auto& name : std::as_const(names)) {
        TRY(checkName(rules, name));
        QString& value = wanted[name];
        if (name == kPolicySetting)
            value = TRY(normalPolicy(value));
        if (name == kRetentionSetting)
            TRY(checkRetention(rules, value));
        if (rules.minimums.contains(name) && value.toLongLong() < rules.minimums.value(name))
            return notAllowed(AdminText::tr("%1 ignores a value of %2 below %3")
                                  .arg(rules.provider, name, format::count(rules.minimums.value(name))));
    }
    return {};
}

/// What decides which messages a topic keeps, where the provider derives the policy.
struct Cleanup {
    bool compacts = false;
    qint64 retentionMs = -1; ///< -1 if messages are not deleted by age.
    [[nodiscard]] QString policy() const { return policyText(compacts, retentionMs >= 0); }
};

/// Never turns compaction on or off unless the user asked for that.
Result<Cleanup> decideCleanup(const TopicRules& rules, const Cleanup& now, const WantedSettings& wanted,
                              QStringList& warnings) {
    const bool hasPolicy = wanted.contains(kPolicySetting);
    const bool hasRetention = wanted.contains(kRetentionSetting);
    const QString policy = wanted.value(kPolicySetting);
    Cleanup next{hasPolicy ? policy.contains(u"compact") : now.compacts,
                 hasRetention ? wanted.value(kRetentionSetting).toLongLong() : now.retentionMs};
    if (hasRetention && next.retentionMs < 0 && rules.needsRetention)
        return notAllowed(AdminText::tr("every topic on this %1 plan needs a retention time").arg(rules.provider));
    if (hasRetention && next.retentionMs < 0 && !next.compacts)
        return notAllowed(AdminText::tr("%1 keeps messages without a time limit only in compacted topics; set "
                                        "cleanup.policy=compact, too")
                              .arg(rules.provider));
    if (policy == u"compact" && !rules.needsRetention) {
        if (hasRetention && next.retentionMs >= 0)
            warnings.append(AdminText::tr("The retention time is left out, because %1 would delete messages by age. "
                                          "For both, use cleanup.policy=compact,delete.")
                                .arg(rules.provider));
        next.retentionMs = -1;
    } else if (hasPolicy && !hasRetention && next.retentionMs < 0) {
        next.retentionMs = rules.defaults.value(kRetentionSetting).toLongLong();
    }
    if (next.compacts && next.retentionMs >= 0) {
        if (!rules.mixedPolicy)
            return notAllowed(AdminText::tr("a topic on this %1 cluster has either compaction or a retention time, "
                                            "not both; set cleanup.policy to compact or to delete")
                                  .arg(rules.provider));
        if (policy == u"compact" || (!hasPolicy && now.retentionMs < 0))
            warnings.append(AdminText::tr("On %1, this compacted topic also deletes messages that are older than %2.")
                                .arg(rules.provider, format::duration(next.retentionMs)));
    }
    return next;
}

const client::ConfigEntry* settingNamed(const QList<client::ConfigEntry>& entries, const QString& name) {
    const auto found = std::ranges::find(entries, name, &client::ConfigEntry::name);
    return found == entries.end() ? nullptr : &*found;
}

Cleanup cleanupIn(const QList<client::ConfigEntry>& entries) {
    const auto text = [&entries](const QString& name) {
        const auto* entry = settingNamed(entries, name);
        return entry != nullptr ? entry->value.value_or(QString()) : QString();
    };
    const QString policy = text(kPolicySetting);
    return {policy.contains(u"compact"), policy.contains(u"delete") ? text(kRetentionSetting).toLongLong() : -1};
}

/// Leaves a reset as it is if the setting has its default already.
Result<void> replaceReset(const TopicRules& rules, const client::ConfigEntry* entry, ConfigChange& change,
                          QStringList& warnings) {
    const client::ConfigResource topic{client::ResourceKind::Topic, {}};
    if (entry == nullptr || !client::isSetOn(topic, *entry))
        return {};
    TRY(checkName(rules, change.name));
    const auto value = rules.defaults.contains(change.name) ? std::optional(rules.defaults.value(change.name))
                                                            : client::valueWithout(topic, *entry);
    if (!value)
        return notAllowed(AdminText::tr("%1 can neither remove %2 nor tell its default; set a value instead")
                              .arg(rules.provider, change.name));
    change = {ConfigChange::Op::Set, change.name, *value};
    if (!rules.derivesPolicy || change.name != kPolicySetting)
        warnings.append(AdminText::tr("%1 cannot remove a setting from a topic, so %2 is set to the default value.")
                            .arg(rules.provider, change.name));
    return {};
}

} // namespace

QString fullName(const TopicRules& rules, const QString& name) {
    return name.isEmpty() || name.startsWith(rules.prefix) ? name : rules.prefix + name;
}

Result<client::NewTopic> decideTopic(const TopicRules& rules, client::NewTopic topic, QStringList& warnings) {
    if (rules.provider.isEmpty())
        return topic;
    if (const QString full = fullName(rules, topic.name); full != topic.name) {
        topic.name = full;
        warnings.append(
            AdminText::tr("On this %1 plan, every topic's name begins with “%2”. Clients use the whole name.")
                .arg(rules.provider, rules.prefix));
    }
    if (topic.partitions <= 0)
        topic.partitions = rules.defaultPartitions;
    if (topic.replicationFactor <= 0)
        topic.replicationFactor = rules.defaultReplicas;
    if (topic.replicationFactor > 0 && topic.replicationFactor < rules.replicasMin)
        return notAllowed(
            AdminText::tr("%1 needs at least %n replica(s)", nullptr, rules.replicasMin).arg(rules.provider));
    auto& settings = topic.configs;
    if (!rules.settings.contains(kPolicySetting) && settings.value(kPolicySetting) == u"delete")
        settings.remove(kPolicySetting); // Every topic has it there.
    TRY(checkValues(rules, settings));
    if (rules.derivesPolicy) {
        const auto cleanup = TRY(
            decideCleanup(rules, {false, rules.defaults.value(kRetentionSetting).toLongLong()}, settings, warnings));
        settings.insert(kPolicySetting, cleanup.policy());
        settings.insert(kRetentionSetting, QString::number(cleanup.retentionMs));
    }
    for (const auto& [name, value] : rules.defaults.asKeyValueRange())
        if (!settings.contains(name))
            settings.insert(name, value);
    return topic;
}

Result<QList<ConfigChange>> decideSettings(const TopicRules& rules, QList<ConfigChange> changes,
                                           const QList<client::ConfigEntry>& entries, QStringList& warnings) {
    if (rules.provider.isEmpty())
        return changes;
    WantedSettings wanted;
    for (auto& change : changes) {
        if (change.op == ConfigChange::Op::Reset)
            TRY(replaceReset(rules, settingNamed(entries, change.name), change, warnings));
        if (change.op == ConfigChange::Op::Set)
            wanted.insert(change.name, change.value);
    }
    TRY(checkValues(rules, wanted));
    if (rules.derivesPolicy) {
        const Cleanup now = cleanupIn(entries);
        const Cleanup next = TRY(decideCleanup(rules, now, wanted, warnings));
        const auto imply = [&](const QString& name, const QString& value, bool differs) {
            if (!differs && !wanted.contains(name))
                return;
            wanted.insert(name, value);
            if (std::ranges::count(changes, name, &ConfigChange::name) == 0)
                changes.append({ConfigChange::Op::Set, name, value});
        };
        imply(kPolicySetting, next.policy(), next.policy() != now.policy());
        imply(kRetentionSetting, QString::number(next.retentionMs), next.retentionMs != now.retentionMs);
    }
    for (auto& change : changes)
        if (wanted.contains(change.name))
            change = {ConfigChange::Op::Set, change.name, wanted.value(change.name)};
    return changes;
}

client::NewTopic nearestTopic(const TopicRules& rules, client::NewTopic topic, qint64 retentionNeededMs) {
    if (rules.provider.isEmpty())
        return topic;
    auto& settings = topic.configs;
    const QString policy = settings.value(kPolicySetting);
    const bool compacts = policy.contains(u"compact");
    if (compacts && !policy.contains(u"delete")) // Its messages must not expire, whether or not it can be compacted.
        settings.insert(kRetentionSetting, u"-1"_s);
    if (compacts && rules.derivesPolicy && !rules.mixedPolicy) {
        settings.insert(kPolicySetting, u"compact"_s);
        settings.insert(kRetentionSetting, u"-1"_s);
    }
    settings.removeIf([&rules](const auto& each) { return !rules.settings.contains(each.key()); });
    if (settings.contains(kRetentionSetting)) {
        qint64 ms = settings.value(kRetentionSetting).toLongLong();
        if (ms < 0 && rules.derivesPolicy && (!compacts || rules.needsRetention))
            ms = std::max(
                {rules.retentionMaxMs, retentionNeededMs, rules.defaults.value(kRetentionSetting).toLongLong()});
        if (ms >= 0) {
            ms = std::max(ms, rules.retentionMinMs);
            ms = rules.retentionMaxMs >= 0 ? std::min(ms, rules.retentionMaxMs) : ms;
            ms = ms / rules.retentionStepMs * rules.retentionStepMs +
                 (ms % rules.retentionStepMs != 0 && ms < (qint64{1} << 62) ? rules.retentionStepMs : 0);
        }
        settings.insert(kRetentionSetting, QString::number(ms));
    }
    topic.replicationFactor = std::max(topic.replicationFactor, rules.replicasMin);
    QStringList ignored;
    topic.configs = decideTopic(rules, topic, ignored).value_or(topic).configs;
    return topic;
}

} // namespace models::providers
