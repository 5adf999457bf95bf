// The part of Recorder that notes partitions, and derives series from trails.
#include "models/session/recorder.h"

#include "models/session/current_rate.h"

#include <algorithm>
#include <map>

namespace models::session {

using series::Quantity;
using series::Scope;

namespace {

qint64 sinceWhen(qint64 sinceMs, bool holds, qint64 nowMs) {
    if (!holds)
        return 0;
    return sinceMs > 0 ? sinceMs : nowMs;
}

/// Measures the size of new messages, which may differ from that of the log's older or compacted ones.
void noteGrowth(timeline::Log& log, const timeline::Sizing& now) {
    constexpr qint64 kOffsetsMin = 20, kApartMinMs = 30'000;
    const timeline::Sizing& from = log.sizedFrom;
    const bool hasOnlyGrown =
        from.timeMs > 0 && now.begin == from.begin && now.end >= from.end && now.bytes > from.bytes;
    // The end is read a little later than the size, which matters less the more was written in between.
    if (hasOnlyGrown && (now.end - from.end < kOffsetsMin || now.timeMs - from.timeMs < kApartMinMs))
        return;
    if (hasOnlyGrown)
        log.bytesPerNewOffset = static_cast<double>(now.bytes - from.bytes) / static_cast<double>(now.end - from.end);
    log.sizedFrom = now;
}

void notePartition(timeline::Log& log, const Partition& partition, qint64 nowMs) {
    log.leader.broker =
        partition.offline() ? partition.inSync.value(0, partition.replicas.value(0, -1)) : partition.leader;
    log.leader.downSinceMs = sinceWhen(log.leader.downSinceMs, partition.offline() || partition.leaderSilent, nowMs);
    log.underMinIsrSinceMs = sinceWhen(log.underMinIsrSinceMs, partition.underMinIsr(), nowMs);
    // Nobody can write to a partition without a leader, so its end is known without asking.
    if (partition.offline() && partition.end >= 0 && !log.ends.isEmpty())
        log.ends.note(nowMs, log.ends.last());
    // Sizes are read less often than offsets, so the quotient is best just after the size has changed.
    const qint64 bytesBefore = std::exchange(log.bytes, partition.bytes);
    const bool isNewSize = bytesBefore != partition.bytes;
    if (isNewSize && bytesBefore >= 0 && partition.bytes >= 0 && partition.end >= 0)
        noteGrowth(log, {nowMs, partition.begin, partition.end, partition.bytes});
    if ((isNewSize || log.bytesPerOffset < 0) && partition.bytes > 0 && partition.messages() > 0)
        log.bytesPerOffset = static_cast<double>(partition.bytes) / static_cast<double>(partition.messages());
}

} // namespace

void Recorder::resumeFrom(const timeline::Timeline& past, qint64 nowMs) {
    m_awaitsPast = false;
    const QString id = m_timeline.clusterId;
    m_timeline = past;
    noteClusterId(id);
    if (m_timeline.nowMs > nowMs)
        noteClockWentBack(m_timeline.nowMs - nowMs);
}

void Recorder::noteClusterId(const QString& id) {
    if (id.isEmpty() || id == m_timeline.clusterId)
        return;
    if (!m_timeline.clusterId.isEmpty())
        m_timeline = {};
    m_timeline.clusterId = id;
}

void Recorder::noteClockWentBack(qint64 byMs) {
    if (m_timeline.nowMs == 0)
        return;
    m_timeline.shift(-byMs);
    m_measuredMs = m_allGroupsSeenMs = 0;
    for (auto& [key, piece] : m_recording.measurements) {
        piece.startMs -= byMs;
        piece.endMs -= byMs;
    }
    m_recording.clockWentBackMs += byMs;
    m_recording.rewoundToMs = m_timeline.nowMs;
}

void Recorder::noteAnswer(qint64 nowMs) {
    if (nowMs - m_timeline.nowMs > kBreakMs || m_timeline.resumedMs == 0) {
        m_timeline.breakMs = m_timeline.nowMs == 0 ? 0 : (m_timeline.nowMs + nowMs) / 2;
        m_timeline.resumedMs = nowMs;
    }
    m_timeline.nowMs = std::max(m_timeline.nowMs, nowMs);
}

qsizetype Recorder::observedMax() const {
    if (m_partitions <= 2000)
        return 100;
    return m_partitions <= 20'000 ? 50 : 24;
}

void Recorder::noteEnd(const client::TopicPartition& partition, const QString& topicId, qint64 end,
                       const timeline::Moment& moment) {
    if (m_awaitsPast || partition.partition < 0)
        return;
    noteAnswer(moment.timeMs);
    auto& topic = m_timeline.topics[partition.topic];
    if (!topicId.isEmpty() && topicId != topic.id) {
        if (!topic.id.isEmpty()) // The topic was recreated, and nothing of the old one compares with it.
            topic = {};
        topic.id = topicId;
    }
    if (partition.partition >= topic.partitions.size())
        topic.partitions.resize(partition.partition + 1);
    auto& log = topic.partitions[partition.partition];
    if (!log.ends.isEmpty() && !moment.isClearlyAfter({log.ends.lastMs(), log.slackMs}))
        return;
    log.ends.note(moment.timeMs, end);
    log.ends.thin(observedMax());
    log.slackMs = moment.slackMs;
}

void Recorder::noteTopics(const TopicsSnapshot& topics, qint64 nowMs) {
    if (m_awaitsPast)
        return;
    noteAnswer(nowMs);
    m_partitions = topics.partitions;
    for (const auto& topic : topics.topics) {
        auto& logs = m_timeline.topics[topic.name].partitions;
        if (!topic.error && logs.size() != topic.partitions.size())
            logs.resize(topic.partitions.size());
        for (const auto& partition : topic.partitions) {
            if (partition.id < 0 || partition.id >= logs.size())
                continue;
            // Writing only what has changed lets the published copies share the rest.
            timeline::Log log = logs.at(partition.id);
            notePartition(log, partition, nowMs);
            if (log != logs.at(partition.id))
                logs[partition.id] = std::move(log);
        }
    }
    if (m_timeline.topics.size() > topics.topics.size())
        m_timeline.topics.removeIf([&topics](const auto& it) { return topics.find(it.key()) == nullptr; });
}

double Recorder::growthOf(const Terms& terms, qint64 fromMs, qint64 toMs) {
    double growth = 0;
    for (const auto& [trail, factor] : terms)
        growth += factor * (trail->at(toMs) - trail->at(fromMs));
    return growth;
}

void Recorder::addPieces(const series::SeriesKey& key, Terms terms, qint64 fromMs, qint64 toMs) {
    constexpr qint64 kPieceMs = 5000;
    constexpr qint64 kPiecesMax = 24;
    terms.removeIf([fromMs](const Term& term) { return term.trail->stillSinceMs() <= fromMs; });
    // A sum waits for its quietest partition, and the busy ones have more detail than that.
    const qint64 pieces = terms.isEmpty() ? 1 : std::clamp<qint64>((toMs - fromMs) / kPieceMs, 1, kPiecesMax);
    for (qint64 i = 0; i < pieces; ++i) {
        const qint64 startMs = fromMs + (toMs - fromMs) * i / pieces;
        const qint64 endMs = fromMs + (toMs - fromMs) * (i + 1) / pieces;
        m_recording.measurements.append({key, {startMs, endMs, growthOf(terms, startMs, endMs)}});
    }
}

void Recorder::addBytes(const series::SeriesKey& key, const Logs& logs, qint64 fromMs, qint64 toMs) {
    Terms terms;
    bool hasGrown = false, hasSize = false;
    for (const auto* log : logs) {
        hasSize = hasSize || log->bytes >= 0;
        if (log->ends.stillSinceMs() <= fromMs)
            continue;
        hasGrown = true;
        if (bytesPerWrite(*log) > 0)
            terms.append({&log->ends, bytesPerWrite(*log)});
    }
    if (hasGrown ? !terms.isEmpty() : hasSize)
        addPieces({Quantity::BytesPerSecond, key.scope, key.entity}, std::move(terms), fromMs, toMs);
}

void Recorder::countWritten(const series::SeriesKey& key, const Logs& logs, qint64& untilMs) {
    constexpr qint64 kPieceMinMs = 500;
    qint64 firstMs = 0, toMs = m_timeline.nowMs;
    for (const auto* log : logs) {
        firstMs = std::max(firstMs, log->ends.firstMs());
        toMs = std::min(toMs, log->ends.lastMs());
    }
    if (toMs == 0)
        return;
    // What a new or recreated partition got before it was first read is not known. That would leave a hole in the
    // lines of the cluster and its brokers with every new topic, so these count the partition from then on.
    const bool isOfFewTopics = key.scope == Scope::Topic || key.scope == Scope::Group;
    if (untilMs == 0)
        untilMs = std::max({firstMs, toMs, m_timeline.resumedMs});
    else if (isOfFewTopics)
        untilMs = std::max(untilMs, firstMs);
    if (toMs - untilMs < kPieceMinMs)
        return;
    const qint64 fromMs = std::exchange(untilMs, toMs);
    const bool isWatched =
        toMs - fromMs <= kReadingsApartMaxMs && (m_timeline.breakMs <= fromMs || m_timeline.breakMs >= toMs);
    Logs grown;
    Terms ends;
    for (const auto* log : logs) {
        if (log->ends.stillSinceMs() <= fromMs)
            continue;
        grown.append(log);
        ends.append({&log->ends});
    }
    if (isWatched)
        addPieces(key, std::move(ends), fromMs, toMs);
    else if (firstMs <= fromMs)
        m_recording.measurements.append({key, {fromMs, toMs, growthOf(ends, fromMs, toMs), series::Source::Unwatched}});
    if (isWatched && key.scope != Scope::Group)
        addBytes(key, grown.isEmpty() ? logs : grown, fromMs, toMs);
}

void Recorder::addLevel(const series::SeriesKey& key, qint64 fromMs, qint64 toMs, double level) {
    if (level >= 0 && toMs > fromMs)
        m_recording.measurements.append({key, series::Piece::ofLevel(fromMs, toMs, level)});
}

void Recorder::measure(const BrokersSnapshot& brokers, const TopicsSnapshot& topics, qint64 nowMs) {
    if (m_awaitsPast)
        return;
    Logs ofCluster, logs;
    ofCluster.reserve(topics.partitions);
    std::map<int, Logs> ofBrokers;
    for (const auto& topic : topics.topics) {
        const auto record = m_timeline.topics.find(topic.name);
        if (record == m_timeline.topics.end() || topic.partitions.isEmpty())
            continue;
        logs.clear();
        for (const auto& partition : topic.partitions) {
            if (partition.id < 0 || partition.id >= record->partitions.size())
                continue;
            const timeline::Log* log = &record->partitions.at(partition.id);
            if (partition.offline() && partition.end < 0)
                continue;
            logs.append(log);
            if (!topic.internal)
                ofBrokers[partition.leader].append(log);
        }
        if (logs.isEmpty())
            continue;
        countWritten({Quantity::MessagesPerSecond, Scope::Topic, topic.name}, logs, record->countedUntilMs);
        if (!topic.internal) // What the cluster writes about itself is not the user's traffic.
            ofCluster += logs;
    }
    countWritten({Quantity::MessagesPerSecond, Scope::Cluster, {}}, ofCluster, m_timeline.countedUntilMs[QString()]);

    const qint64 beforeMs = std::exchange(m_measuredMs, nowMs);
    const qint64 fromMs = nowMs - beforeMs <= kBreakMs ? beforeMs : nowMs;
    if (topics.leaderSilent == 0)
        addLevel({Quantity::BytesOnDisk, Scope::Cluster, {}}, fromMs, nowMs, static_cast<double>(topics.bytes));
    for (const auto& broker : brokers.brokers) {
        const QString id = QString::number(broker.id);
        if (broker.state != BrokerState::Up) {
            m_timeline.countedUntilMs.remove(id);
            continue;
        }
        countWritten({Quantity::MessagesPerSecond, Scope::Broker, id}, ofBrokers[broker.id],
                     m_timeline.countedUntilMs[id]);
        addLevel({Quantity::BytesOnDisk, Scope::Broker, id}, fromMs, nowMs, static_cast<double>(broker.bytes));
    }
}

Recording Recorder::take() {
    m_recording.timeline = std::make_shared<const timeline::Timeline>(m_timeline);
    return std::exchange(m_recording, {});
}

} // namespace models::session
