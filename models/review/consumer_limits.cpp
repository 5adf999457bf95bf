#include "models/review/consumer_limits.h"

#include "models/topics/cleanup_settings.h"

namespace models::review {

using namespace Qt::StringLiterals;

RetentionLimits retentionOf(const Facts& facts, const QString& topic) {
    const auto* settings = facts.settingsOf(topic);
    if (settings == nullptr)
        return {};
    topics::SettingValues values;
    for (const auto& name : {u"cleanup.policy"_s, u"retention.ms"_s, u"retention.bytes"_s})
        values.insert(name, settings->text(name));
    const auto cleanup = topics::CleanupSettings::of(values);
    return {deletesByAge(cleanup) ? cleanup.retentionMs : -1, deletesBySize(cleanup) ? cleanup.retentionBytes : -1};
}

qint64 riskyShareOf(qint64 limit) {
    return limit < 0 ? -1 : limit / 4 * 3;
}

qint64 severeShareOf(qint64 limit) {
    return limit < 0 ? -1 : limit - limit / 10;
}

qint64 unreadBytes(const PartitionLog& log, qint64 offset) {
    if (log.bytes < 0 || log.start < 0 || log.end <= log.start)
        return -1;
    const qint64 unread = log.end - std::clamp(offset, log.start, log.end);
    return static_cast<qint64>(static_cast<double>(log.bytes) * static_cast<double>(unread) /
                               static_cast<double>(log.end - log.start));
}

bool nearsSizeLimit(const Facts& facts, const GroupFacts& group) {
    return std::any_of(group.commits.keyValueBegin(), group.commits.keyValueEnd(), [&facts](const auto& commit) {
        const qint64 risky = riskyShareOf(retentionOf(facts, commit.first.topic).bytes);
        return risky >= 0 && unreadBytes(facts.logs.value(commit.first), commit.second) > risky;
    });
}

} // namespace models::review
