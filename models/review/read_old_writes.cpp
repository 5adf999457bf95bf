#include "models/review/read_old_writes.h"

#include "models/past/saved_past.h"
#include "models/review/read_facts.h"
#include "models/review/text.h"
#include "models/review/topic_storage.h"
#include "models/series/history.h"
#include "models/timeline/timeline_store.h"
#include "models/wire/admin_client.h"

#include <QDateTime>
#include <QJsonDocument>
#include <QJsonObject>
#include <thread>

namespace models::review {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 kIdleMs = kIdleDays * kStorageDayMs;

QSet<QString> grownWhileWatched(series::History& history, const QString& cluster, const Facts& facts,
                                const QList<StoredTopic>& topics) {
    const auto watched = timeline::readTimeline(history, cluster).result();
    QSet<QString> grown;
    if (!watched || watched->clusterId != facts.metadata.clusterId)
        return grown;
    for (const auto& topic : topics)
        for (const auto& [partition, log] : topic.logs) {
            const auto wasShorter = [&facts, end = log.end](const timeline::Trail::Point& point) {
                return point.offset < end && facts.nowMs - point.timeMs < kIdleMs;
            };
            if (const auto* seen = watched->logOf(partition);
                seen && std::ranges::any_of(seen->ends.points, wasShorter))
                grown.insert(topic.name);
        }
    return grown;
}

/// Reads the end offsets again, no sooner than `waitMs` after the review began.
QSet<QString> grownDuringReview(wire::AdminClient& admin, Facts& facts, const QList<StoredTopic>& topics,
                                qint64 waitMs) {
    const qint64 passedMs = std::max<qint64>(0, QDateTime::currentMSecsSinceEpoch() - facts.nowMs);
    std::this_thread::sleep_for(std::chrono::milliseconds(waitMs - passedMs));
    QList<client::OffsetQuery> queries;
    for (const auto& topic : topics)
        for (const auto& [partition, log] : topic.logs)
            queries.append({partition, client::OffsetAt::Latest});
    QSet<QString> grown;
    for (const auto& end : lookUpTimes(admin, queries, facts))
        if (!end.error && end.offset > facts.logs.value(end.partition).end)
            grown.insert(end.partition.topic);
    return grown;
}

} // namespace

void doubtOldTimestamps(operations::Context& context, Facts& facts) {
    constexpr qint64 kFirstWaitMs = 1500;
    auto topics = storedTopics(facts);
    topics.removeIf([&facts](const StoredTopic& topic) { return !topic.isIdle(facts.nowMs); });
    const auto admin = context.backend<wire::AdminClient>();
    if (topics.isEmpty() || !admin)
        return;
    auto* history = context.backend<series::History>().value_or(nullptr);
    const past::SavedPast saved(history ? history->database() : nullptr, facts.metadata.clusterId);
    const QString name = u"idle topics"_s; // No topic has a space in its name.
    const auto earlier = QJsonDocument::fromJson(saved.load(past::SavedPast::Kind::Topic, name)).object();
    const bool knowsAll =
        std::ranges::all_of(topics, [&earlier](const auto& topic) { return earlier.contains(topic.name); });
    auto grown = history ? grownWhileWatched(*history, context.cluster().key, facts, topics) : QSet<QString>();
    grown += grownDuringReview(**admin, facts, topics, knowsAll ? 0 : kFirstWaitMs);

    QJsonObject seen;
    for (const auto& topic : std::as_const(topics)) {
        const QJsonValue before = earlier.value(topic.name);
        const bool hasGrown = before[u"ends"].toInteger(topic.ends()) < topic.ends();
        const qint64 grownMs = hasGrown ? facts.nowMs : before[u"grownMs"].toInteger();
        seen.insert(topic.name, QJsonObject{{u"ends"_s, topic.ends()}, {u"grownMs"_s, grownMs}});
        if (grown.contains(topic.name) || facts.nowMs - grownMs < kIdleMs)
            facts.uses[topic.name].lastWriteMs.certainty =
                Certainty::atLeast(Text::tr("it is written with old timestamps"));
    }
    saved.save(past::SavedPast::Kind::Topic, name, QJsonDocument(seen).toJson(QJsonDocument::Compact), facts.nowMs);
}

} // namespace models::review
