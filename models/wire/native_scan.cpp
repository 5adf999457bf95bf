#include "models/wire/native_scan.h"

#include "embedded-broker/platform/thread.h"
#include "embedded-broker/protocol/messages/list_offsets_request.h"
#include "embedded-broker/protocol/messages/list_offsets_response.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/messages/metadata_response.h"
#include "models/base/reason.h"
#include "models/wire/kafka_error.h"
#include "models/wire/scan_worker.h"

#include <future>

namespace models::wire {
namespace {

using namespace std::chrono_literals;

constexpr auto kAnswerTimeout = 5s;
constexpr qint64 kEarliestLocal = -4; ///< The timestamp with which ListOffsets gives the first local offset.
constexpr int kSpanAttempts = 4;
constexpr int kSpanAttemptsInElection = 12; // They take about eight seconds.

/// Asking again would bring the same, or lock an account.
bool isFinal(const Error& error) {
    return error.code == ErrorCode::AuthenticationFailed || error.code == ErrorCode::NotAuthorized || error.code == ErrorCode::TlsFailed
        || error.code == ErrorCode::Unsupported || error.code == ErrorCode::Cancelled;
}

/// The partition has a leader that answers, but does not serve it yet.
bool isTakingOver(const Error& error) {
    constexpr int kNotLeaderOrFollower = 6, kOffsetNotAvailable = 78;
    return error.kafkaCode == kNotLeaderOrFollower || error.kafkaCode == kOffsetNotAvailable;
}

} // namespace

NativeScan::NativeScan(QStringList servers, Security security)
    : m_servers(std::move(servers))
    , m_security(std::move(security))
    , m_runtime(m_security) {}

NativeScan::~NativeScan() = default;

void NativeScan::cancel() {
    m_cancelled = true;
    m_runtime.cancel();
    stop(ScanEnd::Cancelled);
}

void NativeScan::stop(ScanEnd why) {
    const std::lock_guard lock(m_mutex);
    if (!m_stopping.exchange(true))
        m_end = why;
    m_changed.notify_all();
    for (const auto& loop : m_awake)
        loop->post([] {});
}

QMap<int, qint64> NativeScan::positions() const {
    const std::lock_guard lock(m_mutex);
    QMap<int, qint64> all;
    for (const auto& part : m_partitionScans)
        all.insert(part->partition, part->scanned.load(std::memory_order_relaxed));
    return all;
}

Result<NativeScan::Layout> NativeScan::layout(const QString& topic) {
    const QString what = Attempt::tr("metadata of %1").arg(topic);
    QList<Address> candidates;
    for (const auto& [id, address] : m_known)
        candidates.append(address);
    for (const auto& server : m_servers)
        if (const auto address = addressOf(server); !candidates.contains(address))
            candidates.append(address);
    protocol::MetadataRequest request;
    request.topics.emplace().emplace_back().name = topic.toStdString();
    request.allowAutoTopicCreation = false;
    Error last{ErrorCode::Invalid, what, Reason::tr("no bootstrap servers"), 0};
    for (const auto& candidate : candidates) {
        const auto askedAt = Clock::now();
        auto answer = m_runtime.wait<protocol::MetadataResponse>(candidate, request, what, kAnswerTimeout,
                                                                 {.first = 4}); // older ones would create it
        if (!answer) {
            last = answer.error();
            if (isFinal(last))
                break;
            continue;
        }
        m_roundTrip = std::min(m_roundTrip.load(), Clock::now() - askedAt);
        Layout layout;
        for (const auto& broker : answer->brokers)
            layout.brokers[broker.nodeId] = {QString::fromStdString(broker.host), broker.port};
        if (!layout.brokers.empty())
            m_known = layout.brokers;
        for (const auto& each : answer->topics) {
            if (!each.name || *each.name != topic.toStdString())
                continue;
            if (each.errorCode != 0 && each.errorCode != 5)
                return std::unexpected(kafkaError(topic, each.errorCode));
            layout.topicId = each.topicId;
            for (const auto& partition : each.partitions)
                layout.leaders[partition.partitionIndex] = layout.brokers.contains(partition.leaderId) ? partition.leaderId : kNoLeader;
        }
        if (layout.leaders.empty())
            return std::unexpected(kafkaError(topic, 3));
        return layout;
    }
    return std::unexpected(last);
}

Result<std::map<int, std::pair<qint64, std::optional<Error>>>> NativeScan::offsetsAt(
    const Address& leader, const QString& topic, const QList<int>& partitions, qint64 timestamp, bool committed) {
    protocol::ListOffsetsRequest request;
    request.replicaId = -1;
    request.isolationLevel = committed ? 1 : 0;
    request.timeoutMs = 5000;
    auto& asked = request.topics.emplace_back();
    asked.name = topic.toStdString();
    for (const int partition : partitions) {
        auto& each = asked.partitions.emplace_back();
        each.partitionIndex = partition;
        each.timestamp = timestamp;
    }
    auto answer = TRY(m_runtime.wait<protocol::ListOffsetsResponse>(
        leader, request, Attempt::tr("offsets of %1").arg(topic), kAnswerTimeout,
        {.first = static_cast<std::int16_t>(timestamp == kEarliestLocal ? 8 : 0)}));
    std::map<int, std::pair<qint64, std::optional<Error>>> all;
    for (const auto& each : answer.topics)
        for (const auto& partition : each.partitions)
            all[partition.partitionIndex] = {partition.offset,
                partition.errorCode == 0 ? std::nullopt
                                         : std::optional<Error>(kafkaError(QStringLiteral("%1-%2").arg(topic).arg(partition.partitionIndex), partition.errorCode))};
    return all;
}

Result<QMap<int, TopicScan::Span>> NativeScan::spans(const QString& topic, const SpanQuery& query) {
    QMap<int, Span> all;
    for (int attempt = 0; attempt < kSpanAttemptsInElection; ++attempt) {
        if (m_cancelled)
            return fail(ErrorCode::Cancelled, topic, Reason::tr("cancelled"));
        if (attempt > 0) {
            std::unique_lock lock(m_mutex);
            m_changed.wait_for(lock, std::chrono::milliseconds(100 << std::min(attempt, 3)),
                               [this] { return m_cancelled.load(); });
        }
        auto found = TRY(layout(topic));
        std::map<int, QList<int>> byLeader;
        for (const auto& [partition, leader] : found.leaders) {
            if (!query.partitions.isEmpty() && !query.partitions.contains(partition))
                continue;
            if (all.contains(partition) && !all[partition].error)
                continue;
            all[partition].error = Error{ErrorCode::Unreachable, QStringLiteral("%1-%2").arg(topic).arg(partition), QStringLiteral("LEADER_NOT_AVAILABLE"), 5};
            if (leader != kNoLeader)
                byLeader[leader].append(partition);
        }
        std::mutex spansMutex;
        const auto ask = [&](const Address& address, const QList<int>& partitions) {
            // Where the local log begins at 0, nothing is remote, and the same answer gives the first offset.
            Result<std::map<int, std::pair<qint64, std::optional<Error>>>> locals;
            if (query.findsLocalBegin)
                locals = offsetsAt(address, topic, partitions, kEarliestLocal, query.readCommitted);
            const bool isSilent = !locals && (locals.error().code == ErrorCode::TimedOut ||
                                              locals.error().code == ErrorCode::Unreachable);
            const bool beginsAtZero = locals && !locals->empty() && std::ranges::all_of(*locals, [](const auto& each) {
                                          return each.second.first == 0 && !each.second.second;
                                      });
            auto begins =
                isSilent || beginsAtZero ? locals : offsetsAt(address, topic, partitions, -2, query.readCommitted);
            auto ends = begins ? offsetsAt(address, topic, partitions, -1, query.readCommitted) : begins;
            auto froms =
                ends && query.fromMs ? offsetsAt(address, topic, partitions, *query.fromMs, query.readCommitted) : ends;
            const std::lock_guard lock(spansMutex);
            for (const int partition : partitions) {
                auto& span = all[partition];
                if (!froms) {
                    span.error = froms.error();
                    continue;
                }
                span.error = (*begins)[partition].second;
                if (!span.error)
                    span.error = (*ends)[partition].second;
                if (!span.error && query.fromMs)
                    span.error = (*froms)[partition].second;
                span.logBegin = span.begin = std::max<qint64>(0, (*begins)[partition].first);
                span.end = std::max(span.begin, (*ends)[partition].first);
                const qint64 end = span.end;
                if (locals && locals->contains(partition) && !locals->at(partition).second)
                    span.localBegin = std::min(locals->at(partition).first, end);
                if (query.fromMs) // -1: nothing is that young
                    span.begin =
                        (*froms)[partition].first < 0 ? end : std::clamp((*froms)[partition].first, span.begin, end);
            }
        };
        { // The leaders are asked side by side, because each takes several round trips.
            std::vector<std::future<void>> asked;
            asked.reserve(byLeader.size());
            for (const auto& [leader, partitions] : byLeader)
                asked.push_back(std::async(byLeader.size() > 1 ? std::launch::async : std::launch::deferred, ask,
                                           found.brokers[leader], partitions));
            for (auto& each : asked)
                each.get();
        }
        // A silent broker costs a timeout in each attempt, so it gets no more of them because of an election.
        const auto mayPass = [](const Span& span) { return span.error && !isFinal(*span.error); };
        const auto isStuck = [&](const Span& span) { return mayPass(span) && !isTakingOver(*span.error); };
        if (std::ranges::none_of(all, mayPass) || (attempt + 1 >= kSpanAttempts && std::ranges::any_of(all, isStuck)))
            break;
    }
    return all;
}

/// Lanes whose next offset their leader does not have: they go on where it begins now, and what is gone is said.
void NativeScan::findStarts(const Layout& found) {
    std::map<int, std::vector<PartitionScan*>> byLeader;
    {
        const std::lock_guard lock(m_mutex);
        for (auto* part : m_unassigned)
            if (const auto leader = found.leaders.find(part->partition);
                part->lost && leader != found.leaders.end() && leader->second != kNoLeader)
                byLeader[leader->second].push_back(part);
    }
    for (const auto& [leader, partitionScans] : byLeader) {
        QList<int> partitions;
        for (const auto* part : partitionScans)
            partitions.append(part->partition);
        const auto& address = found.brokers.at(leader);
        auto begins = offsetsAt(address, m_topic, partitions, -2, false);
        auto ends = begins ? offsetsAt(address, m_topic, partitions, -1, m_options.readCommitted) : begins;
        for (auto* part : partitionScans) {
            const auto failure = !ends                               ? std::optional(ends.error())
                                 : (*begins)[part->partition].second ? (*begins)[part->partition].second
                                                                     : (*ends)[part->partition].second;
            if (failure) { // asked again with the next layout
                const std::lock_guard lock(m_mutex);
                part->lastError = *failure;
                continue;
            }
            startAgain(part, (*begins)[part->partition].first, (*ends)[part->partition].first);
        }
    }
}

void NativeScan::startAgain(PartitionScan* part, qint64 begin, qint64 end) {
    const QString what = QStringLiteral("%1-%2").arg(m_topic).arg(part->partition);
    const qint64 from = part->scanned;
    const auto leave = [&] {
        const std::lock_guard lock(m_mutex);
        std::erase(m_unassigned, part);
    };
    if (begin > from) {
        const qint64 next = std::min(begin, part->to);
        m_sink->problem({part->partition, from, next,
                         Error{ErrorCode::NotFound, what, Reason::tr("these messages have since been deleted"), 1}});
        part->scanned = part->fetchNext = next;
        part->lastProgress = Clock::now();
        if (next >= part->to) {
            leave();
            finishPartition(part);
        }
    } else if (end < from || ++part->strikes >= kStrikesMax) {
        leave();
        giveUp(part, -1,
               Error{ErrorCode::NotFound, what,
                     Reason::tr("its leader has messages up to offset %1 only: those after it were lost").arg(end), 1});
    }
    part->lost = false;
}

void NativeScan::assign(const Layout& found) {
    const std::lock_guard lock(m_mutex);
    m_brokers = found.brokers;
    m_partitionsPerLeader.clear();
    for (const auto& part : m_partitionScans)
        if (const auto leader = found.leaders.find(part->partition); !part->over && leader != found.leaders.end())
            ++m_partitionsPerLeader[leader->second];
    std::deque<PartitionScan*> still;
    for (auto* part : m_unassigned) {
        const auto leader = found.leaders.find(part->partition);
        if (part->lost) // its leader could not say where it begins
            still.push_back(part);
        else if (leader == found.leaders.end() || leader->second == kNoLeader) {
            part->lastError = Error{ErrorCode::Unreachable, QStringLiteral("%1-%2").arg(m_topic).arg(part->partition),
                                    QStringLiteral("LEADER_NOT_AVAILABLE"), 5};
            still.push_back(part);
        } else {
            m_ready[leader->second].push_back(part);
        }
    }
    m_unassigned = std::move(still);
}

/// A core each while there are lanes for them: the more leaders, the fewer connections to each.
int NativeScan::connectionsOf(int leader) const {
    const auto partitionScans = m_partitionsPerLeader.find(leader);
    const int leaders = std::max(1, static_cast<int>(m_partitionsPerLeader.size()));
    const int each = std::clamp(static_cast<int>(std::thread::hardware_concurrency()) / leaders, 1, 4);
    return std::min(each, partitionScans == m_partitionsPerLeader.end() ? 1 : std::max(1, partitionScans->second));
}

std::size_t NativeScan::inFlightOf(int leader) const {
    const std::lock_guard lock(m_mutex);
    const auto partitionScans = m_partitionsPerLeader.find(leader);
    const int connections = connectionsOf(leader);
    const int share =
        partitionScans == m_partitionsPerLeader.end() ? 1 : (partitionScans->second + connections - 1) / connections;
    return static_cast<std::size_t>(std::clamp(share, 1, kInFlightMax));
}

bool NativeScan::isOverdue(const PartitionScan* part) const {
    return Clock::now() - std::max(part->lastProgress, m_resumedAt.load()) > m_options.patience;
}

/// Lanes that nobody leads for longer than there is patience.
void NativeScan::giveUpSilent() {
    std::vector<PartitionScan*> silent;
    {
        const std::lock_guard lock(m_mutex);
        std::erase_if(m_unassigned, [&](PartitionScan* part) {
            const bool over = isOverdue(part) || isFinal(part->lastError);
            if (over)
                silent.push_back(part);
            return over;
        });
    }
    for (auto* part : silent)
        giveUp(part, -1, part->lastError);
}

Result<ScanEnd> NativeScan::run(const QString& topic, const QList<ScanRange>& ranges, const ScanOptions& options, ScanSink& sink) {
    m_topic = topic;
    m_options = options;
    m_sink = &sink;
    {
        const std::lock_guard lock(m_mutex);
        m_partitionScans.clear();
        m_ready.clear();
        m_unassigned.clear();
        m_workersOf.clear();
        m_freeWorkers.clear();
        for (int i = kWorkersMax; i-- > 0;)
            m_freeWorkers.push_back(i);
        m_open = 0;
        m_stopping = m_cancelled.load();
        m_end = m_cancelled ? ScanEnd::Cancelled : ScanEnd::Finished;
        for (const auto& range : ranges) {
            auto part = std::make_unique<PartitionScan>();
            part->partition = range.partition;
            part->to = range.to;
            part->scanned = part->fetchNext = range.from;
            part->lastProgress = Clock::now();
            part->over = range.from >= range.to;
            if (!part->over) {
                ++m_open;
                m_unassigned.push_back(part.get());
            }
            m_partitionScans.push_back(std::move(part));
        }
    }
    std::vector<std::thread> threads;
    auto backoff = 50ms;
    Clock::time_point askAgain{};
    const auto began = Clock::now();
    broker::Uuid topicId;
    for (;;) {
        bool needsLeader = false;
        {
            std::unique_lock lock(m_mutex);
            if (m_open == 0 || m_stopping)
                break;
            needsLeader = !m_unassigned.empty() && Clock::now() >= askAgain;
        }
        if (needsLeader) {
            const auto found = layout(topic);
            if (!found) {
                const std::lock_guard lock(m_mutex);
                for (auto* part : m_unassigned)
                    part->lastError = found.error();
            }
            giveUpSilent(); // before they get a leader again: one that lies is listed too
            if (found) {
                topicId = topicId.isZero() ? found->topicId : topicId;
                findStarts(*found);
                assign(*found);
            }
            askAgain = Clock::now() + backoff;
            backoff = std::min(backoff * 2, 1000ms);
        }
        std::unique_lock lock(m_mutex);
        for (auto& [leader, partitionScans] : m_ready) {
            while (!partitionScans.empty() && !m_stopping && !m_freeWorkers.empty() &&
                   m_workersOf[leader] < connectionsOf(leader)) {
                const int worker = m_freeWorkers.back();
                m_freeWorkers.pop_back();
                ++m_workersOf[leader];
                auto made = workerFor(leader, m_brokers[leader]);
                made->id = worker;
                m_awake.push_back(made->around.loop);
                threads.emplace_back([this, worker = std::move(made)]() mutable {
                    platform::nameThread("topic-scan");
                    work(*worker);
                    const std::lock_guard guard(m_mutex);
                    std::erase(m_awake, worker->around.loop);
                    --m_workersOf[worker->leader];
                    m_freeWorkers.push_back(worker->id);
                    m_idleWorkers[worker->leader].push_back(std::move(worker));
                    m_changed.notify_all();
                });
            }
        }
        if (m_open == 0 || m_stopping)
            break;
        if (m_unassigned.empty())
            backoff = 50ms;
        m_changed.wait_for(lock, m_unassigned.empty() ? 200ms : 20ms);
    }
    for (auto& thread : threads)
        thread.join();
    // Fetches use the topic's name, so they continue in a recreated topic. Short reads skip this extra request.
    if (!topicId.isZero() && !m_cancelled && Clock::now() - began > 100ms)
        if (const auto now = layout(topic); now && !now->topicId.isZero() && now->topicId != topicId)
            for (const auto& range : ranges)
                sink.problem({range.partition, range.from, range.to,
                              Error{ErrorCode::ChangedMeanwhile, topic,
                                    Reason::tr("the topic was deleted and created again while it was read")}});
    const std::lock_guard lock(m_mutex);
    if (!options.keepsConnections)
        m_idleWorkers.clear();
    return m_end;
}

} // namespace models::wire
