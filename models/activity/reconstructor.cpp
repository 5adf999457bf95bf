#include "models/activity/reconstructor.h"

#include "models/activity/earlier_traffic.h"
#include "models/past/arrivals.h"
#include "models/past/group_span.h"
#include "models/past/saved_past.h"
#include "models/problems/problem_store.h"
#include "models/series/history.h"
#include "models/timeline/timeline_store.h"

#include <QCache>
#include <QDateTime>
#include <algorithm>
#include <atomic>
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

constexpr qsizetype kFollowedMax = 100;

/// The boundaries of the period, and closer ones before its end, where a diagnosis measures rates.
QList<qint64> lookupTimesOf(const past::Period& period) {
    QList<qint64> timesMs = period.boundaries();
    for (const qint64 seconds : {10, 20, 30, 45, 60, 90, 120, 180, 240, 360, 480, 600, 900})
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

/// Whether a commit or a member has changed since that time.
bool wasActive(const past::GroupLog& log, qint64 fromMs, qint64 toMs) {
    return std::ranges::any_of(log.spans, [=](const past::GroupSpan& span) {
        return span.fromMs < toMs && past::lastEntryMs(span) > std::max(fromMs, span.fromMs);
    });
}

/// Since when the log has every record up to `toMs`, or 0.
qint64 wholeSinceMs(const past::GroupLog& log, qint64 toMs) {
    const auto span = std::ranges::lower_bound(log.spans, toMs, {}, &past::GroupSpan::toMs);
    return span != log.spans.end() && span->fromMs < toMs ? std::max<qint64>(1, span->fromMs) : 0;
}

/// One group that is being read.
struct GroupUnderway {
    past::GroupLog log;
    QList<client::TopicPartition> partitions = {};
    QStringList topics = {};
    QList<qint64> watchedEdgesMs = {}; ///< As in GroupEvidence.

    /// Adds the partitions in which the log has a commit during the period, and their topics.
    void addPartitions(qint64 fromMs, qint64 toMs) {
        for (const past::GroupSpan& span : std::as_const(log.spans))
            for (const auto& [partition, commits] : span.commits.asKeyValueRange())
                if (span.toMs > fromMs && span.fromMs < toMs && hasOffsetSince(commits, fromMs))
                    partitions.append(partition);
        std::sort(partitions.begin(), partitions.end());
        partitions.erase(std::unique(partitions.begin(), partitions.end()), partitions.end());
        for (const auto& partition : std::as_const(partitions))
            topics.append(partition.topic);
        topics.removeDuplicates();
    }
};

QStringList topicsOfAll(const QList<GroupUnderway>& groups) {
    QStringList names;
    for (const GroupUnderway& group : groups)
        names += group.topics;
    names.removeDuplicates();
    return names;
}

/// Each lookup costs the broker a read from its disk, so the more partitions there are, the longer are the steps.
past::Period periodForAll(const QList<GroupUnderway>& groups, qint64 fromMs, qint64 toMs) {
    constexpr qint64 kLookupsMax = 50'000, kStepsMin = 12, kStepsMax = 144;
    QSet<client::TopicPartition> partitions;
    for (const GroupUnderway& group : groups)
        for (const auto& partition : group.partitions)
            partitions.insert(partition);
    const qint64 steps = std::clamp<qint64>(kLookupsMax / (partitions.size() + 1), kStepsMin, kStepsMax);
    return past::Period::rounded(fromMs, toMs, static_cast<int>(steps));
}

/// Whether a witness is missing for an end of the period.
bool hasDoubtfulEnd(const past::TopicLog& log, const past::Period& period) {
    for (const qint64 timeMs : period.boundaries())
        for (int partition = 0; partition < log.partitions.size(); ++partition)
            if (const auto end = past::datedEndAt(log, partition, timeMs); end && end->dating != past::Dating::Trusted)
                return true;
    return false;
}

/// The commits of a topic's reader, and the time for which they were asked.
struct ReaderLog {
    past::GroupLog log = {};
    qint64 fromMs = 0;
    qint64 toMs = 0;
};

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

    void saveGroup(const past::GroupLog& log) const {
        saved->save(SavedPast::Kind::Group, log.group, toBytes(log), QDateTime::currentMSecsSinceEpoch());
    }

    [[nodiscard]] past::GroupLog loadGroup(const QString& group) const {
        past::GroupLog log = past::groupLogFromBytes(saved->load(SavedPast::Kind::Group, group));
        log.group = group;
        return log;
    }

    /// Asks what replays of these groups need to know about their topics.
    Result<void> readEnds(const QList<GroupUnderway>& all, const past::Period& period,
                          const timeline::Timeline* watched, past::Budget& budget) {
        const QStringList names = topicsOfAll(all);
        TRY(describe(names, period.toMs, budget));
        TRY(past::lookUpEnds(*offsets, topics, names, lookupTimesOf(period), budget));
        for (int round = 0; round < kQuestionRounds; ++round) {
            OpenQuestions questions;
            for (const GroupUnderway& group : all)
                addQuestions({group.log, logsOf(group.topics), period, watched}, questions);
            TRY(past::lookUpEnds(*offsets, topics, questions.lookups, budget));
            TRY(past::sampleOffsets(*offsets, topics, questions.samples, budget));
        }
        return {};
    }

    /// The commits come first, but must leave enough of the budget for the ends.
    static Result<void> readCommits(past::Budget& budget, const std::function<Result<void>()>& read) {
        const qint64 reserve = std::min(budget.left().bytes / 4, past::Budget::ofTopic().limit.bytes);
        budget.limit.bytes -= reserve;
        auto done = read();
        budget.limit.bytes += reserve;
        return done;
    }

    Result<GroupPast> readPart(GroupUnderway& reading, const past::Period& period, const timeline::Timeline* watched,
                               past::Budget& budget) {
        TRY(readCommits(budget,
                        [&] { return groups->read(reading.log, period.fromMs - kLeadInMs, period.toMs, budget); }));
        reading.addPartitions(period.fromMs, period.toMs);
        TRY(readEnds({reading}, period, watched, budget));
        return replayGroup({reading.log, logsOf(reading.topics), period, watched, reading.watchedEdgesMs},
                           reading.partitions);
    }

    /// The commits of a few of a topic's readers, as far as a part of the budget reaches. They are only an extra, so
    /// what could not be read is no failure, and is not asked for again.
    QList<past::GroupLog> readReaders(const QStringList& names, qint64 fromMs, qint64 toMs, past::Budget& budget) {
        constexpr qsizetype kReadersMax = 3;
        constexpr qint64 kShares = 6;
        const QStringList chosen = names.mid(0, kReadersMax);
        readers.removeIf([&chosen](const auto& it) { return !chosen.contains(it.key()); });
        QList<past::GroupLog> logs;
        for (const QString& name : chosen) {
            ReaderLog& reader = readers[name];
            if (reader.toMs < toMs || reader.fromMs > fromMs) {
                reader = {reader.toMs == 0 ? loadGroup(name) : reader.log, fromMs, toMs};
                past::Budget own{{budget.left().requests / kShares, budget.left().bytes / kShares}};
                std::ignore = groups->read(reader.log, fromMs, toMs, own);
                budget.spent = {budget.spent.requests + own.spent.requests, budget.spent.bytes + own.spent.bytes};
            }
            logs.append(reader.log);
        }
        return logs;
    }

    /// The topic's log with its arrivals.
    Result<past::TopicLog> readDated(const TopicQuestion& question, past::Budget& budget) {
        const QString& topic = question.topic;
        TRY(past::lookUpEnds(*offsets, topics, {topic}, activityTimes(question.period), budget));
        past::Witnesses witnesses{question.watched.get(), question.written};
        past::TopicLog log = topics.value(topic);
        past::noteArrivals(log, witnesses);
        if (!question.readers || !hasDoubtfulEnd(log, question.period))
            return log;
        const qint64 toMs = question.watchedSinceMs > 0 ? question.watchedSinceMs : log.facts.readMs;
        witnesses.readers = readReaders(question.readers(), question.period.fromMs, toMs, budget);
        QHash<client::TopicPartition, QList<qint64>> timesMs;
        for (const past::GroupLog& reader : std::as_const(witnesses.readers))
            for (const auto& partition : past::partitionsOf(log))
                timesMs[partition] += past::datingTimes(log, partition.partition, reader);
        TRY(past::lookUpEnds(*offsets, topics, timesMs, budget));
        log = topics.value(topic);
        past::noteArrivals(log, witnesses);
        return log;
    }

    /// Returns the logs in the order of the groups. Those that had anything to tell are saved.
    Result<QList<past::GroupLog>> readLogs(const GroupsQuestion& question, past::Budget& budget) const {
        QList<past::GroupLog> logs;
        QHash<QString, wire::PresentGroup> present;
        for (const SeenGroup& group : question.groups) {
            logs.append(loadGroup(group.present.description.id));
            present.insert(logs.last().group, group.present);
        }
        const QList<past::GroupLog> before = logs;
        const auto done = readCommits(
            budget, [&] { return groups->readAll(logs, present, question.fromMs - kLeadInMs, question.toMs, budget); });
        for (qsizetype i = 0; i < logs.size(); ++i)
            if (logs[i].spans != before[i].spans && wasActive(logs[i], question.fromMs, question.toMs))
                saveGroup(logs[i]);
        TRY(done);
        return logs;
    }

    /// Returns the groups whose problems cannot be told without an earlier time. The others go to `question.take`.
    Result<QSet<QString>> replayAll(const QList<GroupUnderway>& all, const GroupsQuestion& question, Coverage& coverage,
                                    past::Budget& budget) {
        constexpr qint64 kReadingsOfAll = 1'000'000, kReadingsMin = 5000;
        if (all.isEmpty())
            return {};
        const past::Period period = periodForAll(all, question.fromMs, question.toMs);
        const qint64 requestsBefore = budget.spent.requests;
        TRY(readEnds(all, period, question.watched.get(), budget));
        saveTopics(topicsOfAll(all), budget.spent.requests - requestsBefore);
        const qint64 readings =
            std::clamp<qint64>(kReadingsOfAll / question.groups.size(), kReadingsMin, kReadingsOfGroup);
        QSet<QString> untold;
        for (const GroupUnderway& group : all) {
            if (isCancelled)
                return fail(ErrorCode::Cancelled, {}, {});
            const GroupPast past = replayGroup({group.log, logsOf(group.topics), period, question.watched.get()},
                                               group.partitions, readings);
            coverage.mayKnowMoreLater = coverage.mayKnowMoreLater || past.mayKnowMoreLater;
            if (question.toMs - question.fromMs < kRhythmShowsMs && needsEarlierPart(past, question.fromMs))
                untold.insert(past.group);
            else
                question.take(past);
        }
        return untold;
    }

    Result<Coverage> readGroups(GroupsQuestion question, past::Budget& budget) {
        std::ranges::stable_partition(question.groups, &SeenGroup::isInTrouble);
        const QList<past::GroupLog> logs = TRY(readLogs(question, budget));
        Coverage coverage{question.fromMs};
        QList<GroupUnderway> troubled, others;
        for (qsizetype i = 0; i < logs.size(); ++i) {
            const qint64 sinceMs = wholeSinceMs(logs[i], question.toMs);
            coverage.sinceMs = sinceMs == 0 || coverage.sinceMs == 0 ? 0 : std::max(coverage.sinceMs, sinceMs);
            coverage.mayKnowMoreLater = coverage.mayKnowMoreLater || logs[i].mayKnowMoreLater;
            const SeenGroup& group = question.groups.at(i);
            if (!wasActive(logs[i], question.fromMs, question.toMs) && (sinceMs == 0 || !group.hasBacklog))
                continue;
            auto& list = group.isInTrouble ? troubled : others;
            list.append({logs[i]});
            list.last().addPartitions(question.fromMs, question.toMs);
        }
        QSet<QString> untold = TRY(replayAll(troubled, question, coverage, budget));
        untold += TRY(replayAll(others, question, coverage, budget));
        if (untold.isEmpty())
            return coverage;
        question.groups.removeIf([&](const SeenGroup& each) { return !untold.contains(each.present.description.id); });
        question.fromMs = question.toMs - kRhythmShowsMs;
        coverage.mayKnowMoreLater = TRY(readGroups(question, budget)).mayKnowMoreLater || coverage.mayKnowMoreLater;
        return coverage;
    }

    Result<GroupPast> readParts(GroupUnderway& reading, const GroupQuestion& question, past::Budget& budget) {
        const past::Period& period = question.period;
        const timeline::Timeline* watched = question.watched.get();
        reading.watchedEdgesMs = question.watchedEdgesMs;
        for (const qint64 partMs : kPartsMs) {
            const qint64 steps = (period.toMs - partMs - period.fromMs) / period.stepMs;
            if (!question.takePart || 2 * partMs > period.toMs - period.fromMs)
                break;
            const auto part =
                readPart(reading, {period.fromMs + steps * period.stepMs, period.toMs, period.stepMs}, watched, budget);
            if (part || part.error().code != ErrorCode::NotFound) // A deleted group may have an older trace.
                question.takePart(TRY(part));
        }
        GroupPast result = TRY(readPart(reading, period, watched, budget));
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
            const GroupPast earlier = TRY(readPart(reading, longer, watched, budget));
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
    std::atomic<bool> isCancelled = false;
    std::mutex mutex; ///< Guards the members below.
    std::optional<SavedPast> saved;
    past::TopicLogs topics;
    QSet<QString> savedTopics;
    qint64 requestsUnsaved = 0;
    QHash<QString, ReaderLog> readers;                      ///< Those of the topic whose activity was read last.
    past::GroupLog lastGroup;                               ///< It saves requests where nothing is kept on disk.
    QCache<QString, past::GroupLog> followed{kFollowedMax}; ///< For readMembers(). They change too often to be saved.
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

Result<TopicActivity> Reconstructor::readActivity(const TopicQuestion& question, past::Budget& budget) {
    const std::lock_guard lock(m_private->mutex);
    TRY(m_private->prepare(budget));
    TRY(m_private->describe({question.topic}, question.period.toMs, budget));
    const qint64 requestsBefore = budget.spent.requests;
    const auto log = m_private->readDated(question, budget);
    m_private->saveTopics({question.topic}, budget.spent.requests - requestsBefore);
    TRY(log);
    if (log->error)
        return std::unexpected(*log->error);
    return activityOf(*log, question.period, question.written);
}

Result<GroupPast> Reconstructor::readGroup(const GroupQuestion& question, past::Budget& budget) {
    const std::lock_guard lock(m_private->mutex);
    TRY(m_private->prepare(budget));
    const QByteArray kept = m_private->saved->load(SavedPast::Kind::Group, question.group);
    const bool isAtHand = kept.isEmpty() && m_private->lastGroup.group == question.group;
    const auto partitions = TRY(m_private->groups->partitionsOf(question.group, budget));
    GroupUnderway reading{isAtHand ? m_private->lastGroup : past::groupLogFromBytes(kept), partitions};
    reading.log.group = question.group;
    const auto spansBefore = reading.log.spans;
    const qint64 requestsBefore = budget.spent.requests;

    auto result = m_private->readParts(reading, question, budget);
    // What was read is kept even after a failure, because Kafka may have compacted it away by the next try.
    if (reading.log.spans != spansBefore)
        m_private->saveGroup(reading.log);
    m_private->saveTopics(reading.topics, budget.spent.requests - requestsBefore);
    m_private->lastGroup = reading.log;
    return result;
}

Result<Reconstructor::Coverage> Reconstructor::readGroups(const GroupsQuestion& question, past::Budget& budget) {
    const std::lock_guard lock(m_private->mutex);
    TRY(m_private->prepare(budget));
    return m_private->readGroups(question, budget);
}

Result<timeline::GroupRecord> Reconstructor::readMembers(const wire::PresentGroup& group, qint64 fromMs, qint64 toMs,
                                                         past::Budget& budget) {
    const std::lock_guard lock(m_private->mutex);
    TRY(m_private->prepare(budget));
    const QString& id = group.description.id;
    const past::GroupLog* kept = m_private->followed.object(id);
    QList<past::GroupLog> logs{kept != nullptr ? *kept : m_private->loadGroup(id)};
    TRY(m_private->groups->readAll(logs, {{id, group}}, fromMs, toMs, budget));
    past::GroupLog& log = logs.first();
    past::forgetBefore(log.spans, fromMs);
    m_private->followed.insert(id, new past::GroupLog(log));
    return replayMembers(log, fromMs, toMs);
}

Result<timeline::PastEnds> Reconstructor::readTraffic(const QStringList& topics, qint64 fromMs, qint64 toMs,
                                                      past::Budget& budget) {
    const std::lock_guard lock(m_private->mutex);
    return activity::readTraffic(*m_private->offsets, topics, fromMs, toMs, budget);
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

std::shared_ptr<const timeline::Timeline> Reconstructor::readWatchedTimeline(const QString& cluster) {
    const std::lock_guard lock(m_private->mutex);
    if (past::Budget uncounted = past::Budget::ofTopic();
        !m_private->prepare(uncounted) || !m_private->saved->isWatchedAs(cluster))
        return nullptr;
    const auto kept = timeline::readTimeline(*m_private->history, cluster).result();
    return kept ? std::make_shared<const timeline::Timeline>(*kept) : nullptr;
}

QList<Problem> Reconstructor::readWatchedProblems(const QString& cluster) {
    const std::lock_guard lock(m_private->mutex);
    if (!m_private->saved || !m_private->saved->isWatchedAs(cluster))
        return {};
    const auto read = [&](store::Connection& connection) { return problems::readProblems(connection, cluster); };
    return m_private->history->database()->run<QList<Problem>>(read).result().value_or(QList<Problem>());
}

std::pair<qint64, qint64> Reconstructor::readCoverage(const QString& cluster) {
    const std::lock_guard lock(m_private->mutex);
    if (past::Budget uncounted = past::Budget::ofTopic(); !m_private->prepare(uncounted))
        return {};
    const QByteArrayList timesMs = m_private->saved->load(SavedPast::Kind::Coverage, cluster).split(' ');
    return {timesMs.value(0).toLongLong(), timesMs.value(1).toLongLong()};
}

void Reconstructor::saveCoverage(const QString& cluster, qint64 fromMs, qint64 toMs) {
    const std::lock_guard lock(m_private->mutex);
    if (m_private->saved && m_private->history && !m_private->history->isReadOnly(cluster))
        m_private->saved->save(SavedPast::Kind::Coverage, cluster,
                               QByteArray::number(fromMs) + ' ' + QByteArray::number(toMs), toMs);
}

const std::shared_ptr<series::History>& Reconstructor::history() const {
    return m_private->history;
}

void Reconstructor::cancel() {
    m_private->isCancelled = true;
    m_private->offsets->cancel();
    m_private->groups->cancel();
}

} // namespace models::activity
