#include "models/activity/reconstructor.h"

#include "models/past/saved_past.h"
#include "models/problems/problem_store.h"
#include "models/series/history.h"

#include <QDateTime>
#include <algorithm>
#include <mutex>

namespace models::activity {

using past::SavedPast;
using problems::Problem;
using series::kDayMs;
using series::kHourMs;
using series::kMinuteMs;

namespace {

/// A group's past is read in these growing parts, which all end where its period does.
constexpr std::array<qint64, 5> kPartsMs{15 * kMinuteMs, kHourMs, 6 * kHourMs, kDayMs, 7 * kDayMs};

/// The boundaries of the period, and closer ones before its end, where a diagnosis measures rates.
QList<qint64> lookupTimesOf(const past::Period& period) {
    QList<qint64> timesMs = period.boundaries();
    for (const qint64 seconds : {10, 20, 30, 45, 60, 90, 120, 180, 240})
        if (seconds * 1000 < 3 * period.stepMs)
            timesMs.append(period.toMs - seconds * 1000);
    return timesMs;
}

bool hasOffsetSince(const QList<past::Commit>& commits, qint64 timeMs) {
    const auto next = std::ranges::upper_bound(commits, timeMs, {}, &past::Commit::timeMs);
    return std::any_of(next == commits.begin() ? next : std::prev(next), commits.end(),
                       [](const past::Commit& commit) { return commit.offset >= 0; });
}

/// Whether reading further back may change what is said about the group's problems.
bool needsEarlierPart(const GroupPast& past, qint64 fromMs) {
    if (past.replayed.isEmpty() || past.replayed.last().first > fromMs)
        return false;
    return std::ranges::any_of(past.problems, [&](const Problem& problem) {
        const bool mayBeJob = problem.kind == Problem::Kind::Stopped && past.period.toMs - fromMs < kRhythmShowsMs;
        return mayBeJob || (problem.isOpen() && problem.beganEarlier);
    });
}

} // namespace

struct Reconstructor::Private {
    Result<void> prepare(past::Budget& budget) {
        if (!saved) {
            const QString clusterId = TRY(offsets->clusterId(budget));
            saved.emplace(history ? history->database() : nullptr, clusterId);
        }
        return {};
    }

    /// A topic is described again if the question is newer than its ends, or if its start may have moved.
    Result<void> describe(const QStringList& names, qint64 newestMs, past::Budget& budget) {
        constexpr qsizetype kTopicsKeptMax = 200;
        constexpr qint64 kFreshMs = kMinuteMs;
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        if (topics.size() > kTopicsKeptMax)
            topics.removeIf([&names](const auto& it) { return !names.contains(it.key()); });
        QStringList due;
        for (const QString& name : names) {
            const bool isNew = !topics.contains(name);
            if (isNew)
                topics.insert(name, past::topicLogFromBytes(saved->load(SavedPast::Kind::Topic, name)));
            past::TopicLog& log = topics[name];
            log.topic = name;
            if (isNew || log.error || newestMs > log.facts.readMs || std::abs(nowMs - log.facts.readMs) > kFreshMs)
                due.append(name);
        }
        return due.isEmpty() ? Result<void>() : past::refreshTopics(*offsets, topics, due, budget);
    }

    /// A page that follows the present adds a lookup or two at a time, which is not worth a write.
    void saveTopics(const QStringList& names, qint64 requests) {
        constexpr qint64 kRequestsWorthSaving = 60;
        requestsUnsaved += requests;
        for (const QString& name : names) {
            const past::TopicLog& log = topics[name];
            if (log.error || (savedTopics.contains(name) && requestsUnsaved < kRequestsWorthSaving))
                continue;
            savedTopics.insert(name);
            saved->save(SavedPast::Kind::Topic, name, toBytes(log), QDateTime::currentMSecsSinceEpoch());
        }
        requestsUnsaved = requestsUnsaved < kRequestsWorthSaving ? requestsUnsaved : 0;
    }

    [[nodiscard]] past::TopicLogs logsOf(const QStringList& names) const {
        past::TopicLogs logs;
        for (const QString& name : names)
            logs.insert(name, topics.value(name));
        return logs;
    }

    /// One group that is being read.
    struct Reading {
        past::GroupLog log;
        QList<client::TopicPartition> partitions;
        QStringList topics = {};
    };

    Result<GroupPast> readPart(Reading& reading, const past::Period& period, past::Budget& budget) {
        // The commits come first, but must leave enough of the budget for the ends.
        const qint64 reserve = std::min(budget.left().bytes / 4, past::Budget::ofTopic().limit.bytes);
        budget.limit.bytes -= reserve;
        const auto read = groups->read(reading.log, period.fromMs - kLeadInMs, period.toMs, budget);
        budget.limit.bytes += reserve;
        TRY(read);
        for (const past::GroupSpan& span : std::as_const(reading.log.spans))
            for (const auto& [partition, commits] : span.commits.asKeyValueRange())
                if (span.toMs > period.fromMs && span.fromMs < period.toMs && hasOffsetSince(commits, period.fromMs))
                    reading.partitions.append(partition);
        std::sort(reading.partitions.begin(), reading.partitions.end());
        reading.partitions.erase(std::unique(reading.partitions.begin(), reading.partitions.end()),
                                 reading.partitions.end());
        for (const auto& partition : std::as_const(reading.partitions))
            reading.topics.append(partition.topic);
        reading.topics.removeDuplicates();

        TRY(describe(reading.topics, period.toMs, budget));
        TRY(past::lookUpEnds(*offsets, topics, reading.topics, lookupTimesOf(period), budget));
        TRY(past::lookUpEnds(*offsets, topics, standstillsIn(reading.log, logsOf(reading.topics), period), budget));
        return replayGroup(reading.log, logsOf(reading.topics), reading.partitions, period);
    }

    Result<GroupPast> readParts(Reading& reading, const GroupQuestion& question, past::Budget& budget) {
        const past::Period& period = question.period;
        for (const qint64 partMs : kPartsMs) {
            const qint64 steps = (period.toMs - partMs - period.fromMs) / period.stepMs;
            if (!question.takePart || 2 * partMs > period.toMs - period.fromMs)
                break;
            const auto part =
                readPart(reading, {period.fromMs + steps * period.stepMs, period.toMs, period.stepMs}, budget);
            if (part || part.error().code != ErrorCode::NotFound) // A deleted group may have an older trace.
                question.takePart(TRY(part));
        }
        GroupPast result = TRY(readPart(reading, period, budget));
        qint64 fromMs = period.fromMs;
        for (const qint64 partMs : kPartsMs) {
            if (period.toMs - partMs >= fromMs - kLeadInMs)
                continue;
            if (partMs > question.onsetWithinMs || budget.hasRunOut || !needsEarlierPart(result, fromMs))
                break;
            if (question.takePart)
                question.takePart(result);
            constexpr int kStepsOfEarlierPart = 72;
            const auto longer = past::Period::rounded(period.toMs - partMs, period.toMs, kStepsOfEarlierPart);
            const GroupPast earlier = TRY(readPart(reading, longer, budget));
            fromMs = longer.fromMs;
            result.replayed = earlier.replayed;
            result.changes = earlier.changes;
            result.problems = earlier.problems;
            result.record = earlier.record;
        }
        return result;
    }

    std::shared_ptr<past::OffsetReader> offsets;
    std::shared_ptr<past::GroupReader> groups;
    std::shared_ptr<series::History> history;
    std::mutex mutex; ///< Guards the members below.
    std::optional<SavedPast> saved;
    past::TopicLogs topics;
    QSet<QString> savedTopics;
    qint64 requestsUnsaved = 0;
    past::GroupLog lastGroup; ///< It saves requests where nothing is kept on disk.
};

Reconstructor::Reconstructor(const client::ClientConfig& config, std::shared_ptr<series::History> history)
    : Reconstructor(past::OffsetReader::open(config), past::GroupReader::open(config), std::move(history)) {}

Reconstructor::Reconstructor(std::shared_ptr<past::OffsetReader> offsets, std::shared_ptr<past::GroupReader> groups,
                             std::shared_ptr<series::History> history)
    : m_private(std::make_unique<Private>()) {
    m_private->offsets = std::move(offsets);
    m_private->groups = std::move(groups);
    m_private->history = std::move(history);
}

Reconstructor::~Reconstructor() = default;

Result<past::TopicLogs> Reconstructor::readTopics(const QStringList& topics, const QList<qint64>& timesMs,
                                                  past::Budget& budget) {
    const std::lock_guard lock(m_private->mutex);
    TRY(m_private->prepare(budget));
    TRY(m_private->describe(topics, timesMs.isEmpty() ? 0 : std::ranges::max(timesMs), budget));
    const qint64 requestsBefore = budget.spent.requests;
    const auto found = past::lookUpEnds(*m_private->offsets, m_private->topics, topics, timesMs, budget);
    m_private->saveTopics(topics, budget.spent.requests - requestsBefore);
    TRY(found);
    return m_private->logsOf(topics);
}

Result<GroupPast> Reconstructor::readGroup(const GroupQuestion& question, past::Budget& budget) {
    const std::lock_guard lock(m_private->mutex);
    TRY(m_private->prepare(budget));
    const QByteArray kept = m_private->saved->load(SavedPast::Kind::Group, question.group);
    const bool isAtHand = kept.isEmpty() && m_private->lastGroup.group == question.group;
    const auto partitions = TRY(m_private->groups->partitionsOf(question.group, budget));
    Private::Reading reading{isAtHand ? m_private->lastGroup : past::groupLogFromBytes(kept), partitions};
    reading.log.group = question.group;
    const auto spansBefore = reading.log.spans;
    const qint64 requestsBefore = budget.spent.requests;

    auto result = m_private->readParts(reading, question, budget);
    // What was read is kept even after a failure, because Kafka may have compacted it away by the next try.
    if (reading.log.spans != spansBefore)
        m_private->saved->save(SavedPast::Kind::Group, question.group, toBytes(reading.log),
                               QDateTime::currentMSecsSinceEpoch());
    m_private->saveTopics(reading.topics, budget.spent.requests - requestsBefore);
    m_private->lastGroup = reading.log;
    return result;
}

series::PiecesByKey Reconstructor::readWatched(const QString& cluster, const QList<series::SeriesKey>& keys,
                                               qint64 fromMs, qint64 toMs) {
    const std::lock_guard lock(m_private->mutex);
    if (past::Budget uncounted = past::Budget::ofTopic();
        !m_private->prepare(uncounted) || !m_private->saved->isWatchedAs(cluster))
        return {};
    const auto kept = m_private->history->read(cluster, keys, fromMs, toMs, toMs - fromMs).result();
    return kept ? kept->pieces : series::PiecesByKey();
}

QList<Problem> Reconstructor::readWatchedProblems(const QString& cluster) {
    const std::lock_guard lock(m_private->mutex);
    if (!m_private->saved || !m_private->saved->isWatchedAs(cluster))
        return {};
    const auto read = [&](store::Connection& connection) { return problems::readProblems(connection, cluster); };
    return m_private->history->database()->run<QList<Problem>>(read).result().value_or(QList<Problem>());
}

const std::shared_ptr<series::History>& Reconstructor::history() const {
    return m_private->history;
}

void Reconstructor::cancel() {
    m_private->offsets->cancel();
    m_private->groups->cancel();
}

} // namespace models::activity
