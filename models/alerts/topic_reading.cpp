#include "models/alerts/topic_reading.h"

#include "models/alerts/text.h"
#include "models/base/names.h"
#include "models/session/cluster_session.h"
#include "models/timeline/timeline.h"

namespace models::alerts {

namespace {

/// A first look cannot tell a topic that has gone silent from one that was never busy.
bool isFirstLook(const timeline::Timeline& timeline, qint64 nowMs) {
    constexpr qint64 kFirstLookMs = 3 * 60'000LL;
    return timeline.resumedMs == 0 || nowMs - timeline.resumedMs < kFirstLookMs;
}

Reading firstLookReading() {
    return {std::nullopt, Text::tr("Samsa has not watched the topic for long enough"), true};
}

bool hasGrownWhileWatched(const timeline::Timeline& timeline, const QString& topic) {
    return std::ranges::any_of(timeline.topics.value(topic).partitions, [&timeline](const timeline::Log& log) {
        return static_cast<double>(log.ends.last()) > log.ends.at(timeline.resumedMs);
    });
}

} // namespace

Reading topicReading(const Rule& rule, const session::ClusterSession& session, qint64 nowMs) {
    if (!session.topics())
        return unconnectedReading(session);
    const session::Topic* topic = session.topics()->find(rule.topic);
    if (topic == nullptr) {
        const bool hasStoppedMatching = !rule.pattern.isEmpty() && !session.hasLimitedAccess();
        return hasStoppedMatching ? Reading{0, Text::tr("The topic no longer exists")}
                                  : unknownReading(Text::tr("The cluster does not list this topic"));
    }
    if (topic->error || topic->offline + topic->leaderSilent > 0)
        return unknownReading(Text::tr("The topic cannot be checked"), topic->messageCertainty);
    if (isFirstLook(*session.timeline(), nowMs) && !hasGrownWhileWatched(*session.timeline(), rule.topic))
        return firstLookReading();
    return {0, Text::tr("The topic has not gone silent")};
}

Reading topicPatternReading(const Rule& rule, const QList<std::pair<QString, Reading>>& matches,
                            const session::ClusterSession& session, qint64 nowMs) {
    QList<std::pair<QString, Reading>> silent = matches;
    silent.removeIf([](const auto& match) { return match.second.value.value_or(0) == 0; });
    if (!silent.isEmpty()) {
        const auto& [name, first] = silent.first();
        const QString text = Text::tr("%1: %2", "groups, what is known of the first").arg(name, first.text);
        QStringList others;
        for (const auto& other : silent.sliced(1))
            others.append(other.first);
        return {silent.size(), others.isEmpty() ? text : Text::tr("%1. Also affected: %2").arg(text, someOf(others))};
    }
    bool hasMatch = rule.pattern == u"*";
    for (const session::Topic& topic : session.topics()->topics) {
        const bool isUnreadable = topic.error || topic.offline + topic.leaderSilent > 0;
        if (topic.internal || (hasMatch && !isUnreadable) || !matchesGlob(rule.pattern, topic.name, true))
            continue;
        if (isUnreadable)
            return unknownReading(Text::tr("%1: %2", "groups, what is known of the first")
                                      .arg(topic.name, Text::tr("The topic cannot be checked")));
        hasMatch = true;
    }
    if (!hasMatch)
        return unknownReading(Text::tr("No topic matches this pattern"));
    if (isFirstLook(*session.timeline(), nowMs))
        return firstLookReading();
    const bool hasMuted = std::ranges::any_of(matches, [](const auto& match) { return match.second.isMuted; });
    return {0, hasMuted ? Text::tr("Only muted problems are open") : Text::tr("No topic has gone silent")};
}

} // namespace models::alerts
