#include "models/review/facts.h"

#include "models/review/text.h"

namespace models::review {

using namespace Qt::StringLiterals;

std::unexpected<Error> notRead() {
    return fail(ErrorCode::Unsupported, {}, Text::tr("the cluster was not asked"));
}

QString Settings::text(const QString& name) const {
    const auto found = entries.constFind(name);
    return found == entries.cend() ? QString() : found->value.value_or(QString());
}

std::optional<qint64> Settings::number(const QString& name) const {
    bool isNumber = false;
    const qint64 value = text(name).toLongLong(&isNumber);
    return isNumber ? std::optional(value) : std::nullopt;
}

bool Settings::isOwn(const QString& name) const {
    const auto found = entries.constFind(name);
    return found != entries.cend() && !found->isDefault;
}

Settings settingsFrom(const QList<client::ConfigEntry>& entries) {
    Settings settings;
    for (const auto& entry : entries)
        settings.entries.insert(entry.name, entry);
    return settings;
}

const Settings* Facts::settingsOf(const QString& topic) const {
    if (!topicSettings)
        return nullptr;
    const auto found = topicSettings->constFind(topic);
    return found == topicSettings->cend() ? nullptr : &*found;
}

QString Facts::brokerSetting(const QString& name) const {
    if (!brokerSettings)
        return {};
    for (const auto& settings : *brokerSettings)
        if (auto value = settings.text(name); !value.isEmpty())
            return value;
    return {};
}

QStringList topicSettingNames() {
    return {u"cleanup.policy"_s,
            u"compression.type"_s,
            u"delete.retention.ms"_s,
            u"follower.replication.throttled.replicas"_s,
            u"leader.replication.throttled.replicas"_s,
            u"local.retention.bytes"_s,
            u"local.retention.ms"_s,
            u"max.compaction.lag.ms"_s,
            u"max.message.bytes"_s,
            u"message.timestamp.type"_s,
            u"min.cleanable.dirty.ratio"_s,
            u"min.compaction.lag.ms"_s,
            u"min.insync.replicas"_s,
            u"remote.storage.enable"_s,
            u"retention.bytes"_s,
            u"retention.ms"_s,
            u"segment.bytes"_s,
            u"segment.jitter.ms"_s,
            u"segment.ms"_s,
            u"unclean.leader.election.enable"_s};
}

} // namespace models::review
