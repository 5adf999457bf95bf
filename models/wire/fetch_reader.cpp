#include "models/wire/fetch_reader.h"

#include "embedded-broker/protocol/kafka_error.h"
#include "embedded-broker/protocol/messages/metadata_request.h"
#include "models/base/reason.h"
#include "models/wire/conversions.h"
#include "models/wire/fetch.h"
#include "models/wire/fetched_records.h"
#include "models/wire/promised.h"
#include "models/wire/request_router.h"

namespace models::wire {
namespace {

using namespace std::chrono_literals;

/// At most one fetch is in flight per broker, and none is sent while fetched messages wait to be polled.
class FetchReader final : public client::RecordReader {
public:
    FetchReader(const client::ClientConfig& config, const QString& topic, bool committed, bool strict, Wait wait)
        : m_config(config)
        , m_topic(topic)
        , m_committed(committed)
        , m_strict(strict)
        , m_wait(wait)
        , m_router(config) {
        if (const auto known = m_router.lastMetadata())
            (void)takeLeaders(*known);
    }

    /// Sends both questions before it waits for an answer.
    PartitionEnds bothEnds(const QList<client::OffsetQuery>& firsts, const QList<client::OffsetQuery>& ends,
                           bool committed) {
        if (const auto led = requireLeaders(firsts); !led)
            return {std::unexpected(led.error()), std::unexpected(led.error())};
        const auto askedFirsts = askOffsets(firsts, committed), askedEnds = askOffsets(ends, committed);
        return {offsetsWithin(firsts, committed, 200ms, &askedFirsts),
                offsetsWithin(ends, committed, 200ms, &askedEnds)};
    }

    [[nodiscard]] const SizesByCodec& sizes() const { return m_sizes; }

    [[nodiscard]] bool adaptsWait() const override { return true; }

    Result<client::TopicState> topicState(std::chrono::milliseconds) override {
        return learnLeaders(m_router.any<protocol::MetadataResponse>(metadataRequest(), what(), kNoAutoCreate));
    }

    Result<QList<client::OffsetResult>> offsets(const QList<client::OffsetQuery>& queries, bool committed) override {
        return offsetsWithin(queries, committed, 200ms);
    }

    Result<std::pair<qint64, qint64>> extent(int partition, std::chrono::milliseconds timeout) override {
        const auto first = TRY(offsetOf(partition, client::OffsetAt::Earliest, timeout));
        const auto end = TRY(offsetOf(partition, client::OffsetAt::Latest, timeout));
        return std::pair(first, end);
    }

    Result<void> assign(const QList<Start>& starts) override {
        if (m_library)
            return m_library->assign(starts);
        m_cursors.clear();
        m_ready.clear();
        m_news = {};
        for (const auto& start : starts)
            m_cursors[start.partition].next = start.offset;
        return {};
    }

    Result<void> restart(const Start& start) override {
        if (m_library)
            return m_library->restart(start);
        drop(start.partition);
        m_cursors[start.partition].next = start.offset;
        return {};
    }

    void drop(int partition) override {
        if (m_library)
            m_library->drop(partition);
        m_cursors.erase(partition);
        std::erase(m_ready, partition);
    }

    Result<Batch> poll(int recordsMax, qint64 bytesMax, std::chrono::milliseconds timeout) override {
        if (m_library)
            return m_library->poll(recordsMax, bytesMax, timeout);
        m_woken = false;
        for (const auto until = SteadyClock::now() + timeout;;) {
            if (m_ready.empty())
                sendFetches();
            runInbox(m_ready.empty() ? std::min(until, SteadyClock::now() + kRetryPause) : Time());
            TRY(takeRecords(recordsMax, bytesMax));
            if (!m_news.records.isEmpty() || !m_news.endReached.isEmpty() || !m_news.failed.isEmpty() || m_woken ||
                m_library || SteadyClock::now() >= until)
                break;
        }
        m_news.throttled =
            std::max(0ms, std::chrono::ceil<std::chrono::milliseconds>(m_throttledUntil - SteadyClock::now()));
        return std::exchange(m_news, {});
    }

    void wake() override {
        m_inbox->post([this] { m_woken = true; });
    }

private:
    using SteadyClock = std::chrono::steady_clock;
    using Time = SteadyClock::time_point;
    using Code = protocol::KafkaError;
    using Offsets = QList<client::OffsetResult>;
    using OffsetRequests = std::vector<std::pair<QList<client::OffsetQuery>, client::Answer<Offsets>>>;
    static constexpr Versions kNoAutoCreate{.first = 4};
    static constexpr auto kRetryPause = 100ms;

    struct Cursor {
        qint64 next = 0; ///< after what is unpacked
        qint64 end = -1;
        qint64 endReported = -1;
        FetchedRecords fetched;
        QList<client::Record> unpacked;
        quint64 fetch = 0;  ///< the one in flight; the answer to any other is from before a seek
        quint64 served = 0; ///< the last one that brought something
        bool slow = false;  ///< there are messages, but the last fetch did not bring them
        Time notBefore;
    };
    /// Answers on their way from the runtime's thread to the reader's.
    struct Inbox {
        std::mutex mutex;
        std::condition_variable changed;
        std::vector<std::function<void()>> tasks;
        void post(std::function<void()> task) {
            const std::lock_guard lock(mutex);
            tasks.push_back(std::move(task));
            changed.notify_one();
        }
    };

    [[nodiscard]] QString what() const { return Attempt::tr("read %1").arg(m_topic); }
    [[nodiscard]] Error errorOf(Code code) const { return kafkaError(what(), protocol::code(code)); }

    template <class Response, class Request, class Take>
    void send(const Address& broker, Request request, std::chrono::milliseconds timeout, Versions versions, Take take) {
        m_router.runtime()->ask<Response>(broker, std::move(request), what(), timeout, versions,
                                          [inbox = m_inbox, take](Result<Response> answer) {
                                              inbox->post([take, answer = std::move(answer)] { take(answer); });
                                          });
    }

    void runInbox(Time waitUntil) {
        std::unique_lock lock(m_inbox->mutex);
        m_inbox->changed.wait_until(lock, waitUntil, [this] { return !m_inbox->tasks.empty(); });
        const auto tasks = std::exchange(m_inbox->tasks, {});
        lock.unlock();
        for (const auto& task : tasks)
            task();
    }

    // --- leaders and offsets

    [[nodiscard]] protocol::MetadataRequest metadataRequest() const {
        protocol::MetadataRequest request;
        request.allowAutoTopicCreation = false;
        request.topics.emplace().emplace_back().name = m_topic.toStdString();
        return request;
    }

    Result<client::TopicState> learnLeaders(const Result<protocol::MetadataResponse>& answer) {
        return takeLeaders(metadataOf(TRY(answer)));
    }

    Result<client::TopicState> takeLeaders(const client::ClusterMetadata& metadata) {
        for (const auto& broker : metadata.brokers)
            m_brokers.insert(broker.id, {broker.host, broker.port});
        m_router.noteBrokers(m_brokers.values());
        const auto topic = std::ranges::find(metadata.topics, m_topic, &client::TopicState::name);
        if (topic == metadata.topics.end() || (topic->error && topic->error->code == ErrorCode::NotFound))
            return fail(ErrorCode::NotFound, what(), Reason::tr("there is no such topic"));
        if (topic->error)
            return std::unexpected(*topic->error);
        m_leaders.clear();
        for (const auto& partition : topic->partitions)
            if (m_brokers.contains(partition.leader))
                m_leaders.insert(partition.partition, partition.leader);
        return *topic;
    }

    /// Asks one broker after another, without waiting for them.
    void findLeaders() {
        const auto brokers = m_router.servers() + m_brokers.values();
        if (SteadyClock::now() < m_nextMetadata || brokers.isEmpty())
            return;
        m_nextMetadata = SteadyClock::now() + 1s;
        send<protocol::MetadataResponse>(
            brokers[m_metadataTurn++ % brokers.size()], metadataRequest(), RequestRouter::kWaitTimeout, kNoAutoCreate,
            [this](const auto& answer) {
                m_nextMetadata = SteadyClock::now() + kRetryPause;
                const auto topic = learnLeaders(answer);
                // A broker that has just started, or has not heard of a new topic yet, knows no better.
                m_notFound = !topic && topic.error().code == ErrorCode::NotFound ? m_notFound + 1 : 0;
                constexpr int kNotFoundMax = 20;
                const bool passing = topic || (m_notFound > 0 && m_notFound < kNotFoundMax) ||
                                     (topic.error().code == ErrorCode::TlsFailed && !m_brokers.isEmpty());
                for (const auto& [partition, cursor] : m_cursors)
                    if (!m_leaders.contains(partition))
                        m_news.failed.insert(partition, passing ? errorOf(Code::LeaderNotAvailable) : topic.error());
            });
    }

    /// Forgets the leader if the error says that it has moved, or is about to.
    bool leaderIsLost(int partition, const Error& error) {
        constexpr std::array kMoving{Code::UnknownTopicOrPartition, Code::ReplicaNotAvailable,
                                     Code::KafkaStorageError,       Code::FencedLeaderEpoch,
                                     Code::UnknownLeaderEpoch,      Code::OffsetNotAvailable};
        // Behind a load balancer, a broker that restarts shows as a failed handshake.
        const bool lost = error.code == ErrorCode::Unreachable || error.code == ErrorCode::TlsFailed ||
                          error.code == ErrorCode::TimedOut ||
                          std::ranges::find(kMoving, static_cast<Code>(error.kafkaCode)) != kMoving.end();
        if (lost)
            m_leaders.remove(partition);
        return lost;
    }

    Result<void> requireLeaders(const QList<client::OffsetQuery>& queries) {
        if (!std::ranges::all_of(queries,
                                 [this](const auto& query) { return m_leaders.contains(query.partition.partition); }))
            TRY(topicState({}));
        return {};
    }

    /// One request for each leader. Partitions without one are left out.
    OffsetRequests askOffsets(const QList<client::OffsetQuery>& queries, bool committed) {
        using Response = protocol::ListOffsetsResponse;
        std::map<int, QList<client::OffsetQuery>> byLeader;
        for (const auto& query : queries)
            if (m_leaders.contains(query.partition.partition))
                byLeader[m_leaders[query.partition.partition]].append(query);
        OffsetRequests requests;
        for (const auto& [leader, some] : byLeader)
            requests.emplace_back(
                some, answered<Response>(*m_router.runtime(), m_brokers[leader],
                                         offsetsRequest(some, RequestRouter::kWaitTimeout, committed), what(),
                                         RequestRouter::kWaitTimeout, offsetsVersions(some),
                                         [](const Response& answer) -> Result<Offsets> { return offsetsIn(answer); }));
        return requests;
    }

    /// `asked`: the first attempt, if it is on its way already.
    Result<Offsets> offsetsWithin(QList<client::OffsetQuery> open, bool committed, std::chrono::milliseconds retryFor,
                                  const OffsetRequests* asked = nullptr) {
        const auto until = SteadyClock::now() + retryFor;
        QMap<int, client::OffsetResult> known;
        for (int attempt = 0; !open.isEmpty() && (attempt == 0 || m_router.restBefore(until, attempt)); ++attempt) {
            const bool isAsked = asked != nullptr && attempt == 0;
            if (!isAsked)
                TRY(requireLeaders(open));
            for (const auto& query : std::as_const(open))
                known[query.partition.partition] = {query.partition, client::kUnknown, client::kUnknown,
                                                    errorOf(Code::LeaderNotAvailable)};
            const auto requests = isAsked ? *asked : askOffsets(open, committed);
            for (const auto& [queries, future] : requests) {
                const auto answer = future.result();
                for (const auto& each : answer.value_or(Offsets()))
                    if (known.contains(each.partition.partition))
                        known[each.partition.partition] = each;
                if (!answer)
                    for (const auto& query : queries)
                        known[query.partition.partition].error = answer.error();
            }
            QList<client::OffsetQuery> again;
            for (const auto& query : std::as_const(open))
                if (const auto& error = known[query.partition.partition].error;
                    error && leaderIsLost(query.partition.partition, *error))
                    again.append(query);
            open = again;
        }
        if (!known.isEmpty() && std::ranges::all_of(known, [](const auto& each) { return each.error.has_value(); }))
            return std::unexpected(*known.first().error);
        return known.values();
    }

    Result<qint64> offsetOf(int partition, client::OffsetAt at, std::chrono::milliseconds retryFor) {
        auto answers = offsetsWithin({{{m_topic, partition}, at}}, m_committed, retryFor);
        if (answers)
            return answers->first().offset;
        answers.error().what = Attempt::tr("read %1-%2").arg(m_topic).arg(partition);
        return std::unexpected(answers.error());
    }

    // --- fetching

    void sendFetches() {
        std::map<int, std::vector<int>> byLeader;
        for (const auto& [partition, cursor] : m_cursors) {
            if (!m_leaders.contains(partition))
                findLeaders();
            else if (!m_fetching.contains(m_leaders[partition]) && cursor.notBefore <= SteadyClock::now())
                byLeader[m_leaders[partition]].push_back(partition);
        }
        for (auto& [leader, partitions] : byLeader) {
            // A broker fills its answer in this order, and only the first partition may exceed its limit.
            std::ranges::sort(partitions, {}, [this](int partition) { return m_cursors[partition].served; });
            sendFetch(leader, partitions);
        }
    }

    void sendFetch(int leader, const std::vector<int>& partitions) {
        const quint64 number = ++m_fetches;
        // A waiting fetch holds up the connection, so it only waits for messages that are known to exist. Kafka 3.6
        // and 3.7 give up reading from remote storage when the wait is over.
        const bool slow = std::ranges::any_of(partitions, [this](int partition) { return m_cursors[partition].slow; });
        const FetchOptions options{
            .readCommitted = m_committed, .waitMs = slow ? 5000 : 100, .bytesMin = slow ? 1 : 0, .bytesMax = 8 << 20};
        QList<FetchPosition> positions;
        for (const int partition : partitions) {
            m_cursors[partition].fetch = number;
            positions.append({{m_topic, partition}, m_cursors[partition].next, 1 << 20});
        }
        m_fetching.insert(leader);
        send<protocol::FetchResponse>(m_brokers[leader], fetchRequest(positions, options), 30s, kFetchVersions,
                                      [this, leader, number](const auto& answer) {
                                          m_fetching.remove(leader);
                                          takeFetch(number, answer);
                                      });
    }

    void takeFetch(quint64 number, const Result<protocol::FetchResponse>& answer) {
        if (answer) {
            // The connection keeps quiet by itself. This is for callers that would take the pause for a failure.
            m_throttledUntil =
                std::max(m_throttledUntil, SteadyClock::now() + std::chrono::milliseconds(answer->throttleTimeMs));
            for (const auto& [fetched, data] : partitionsIn(*answer))
                if (const auto found = m_cursors.find(fetched.partition);
                    found != m_cursors.end() && found->second.fetch == number)
                    takePartition(found->second, *data);
        }
        for (auto& [partition, cursor] : m_cursors) {
            if (cursor.fetch != number)
                continue;
            cursor.notBefore = SteadyClock::now() + kRetryPause;
            if (!answer || answer->errorCode != 0)
                noteFailure(partition, answer ? kafkaError(what(), answer->errorCode) : answer.error());
        }
    }

    void takePartition(Cursor& cursor, const FetchedData& data) {
        const auto number = std::exchange(cursor.fetch, 0);
        if (data.errorCode == protocol::code(Code::OffsetOutOfRange))
            return startOver(data.partitionIndex);
        if (data.errorCode != 0)
            return noteFailure(data.partitionIndex, kafkaError(what(), data.errorCode));
        cursor.end = m_committed && data.lastStableOffset >= 0 ? data.lastStableOffset : data.highWatermark;
        cursor.fetched = FetchedRecords(data, m_committed);
        const bool brought = cursor.fetched.hasBatch();
        if (brought)
            cursor.served = number;
        else if (cursor.slow || cursor.next >= cursor.end)
            cursor.notBefore = SteadyClock::now() + kRetryPause;
        cursor.slow = !brought && cursor.next < cursor.end;
        m_ready.push_back(data.partitionIndex);
    }

    void startOver(int partition) {
        if (m_strict)
            return noteFailure(partition, {ErrorCode::Invalid, what(), Reason::tr("the offset is out of range"),
                                           protocol::code(Code::OffsetOutOfRange)});
        auto& cursor = m_cursors[partition];
        const auto first = offsetOf(partition, client::OffsetAt::Earliest, 0s);
        if (first && *first > cursor.next)
            cursor.next = *first;
        else // past the end: going back would bring messages twice
            noteFailure(partition, first ? errorOf(Code::OffsetOutOfRange) : first.error());
    }

    void noteFailure(int partition, Error error) {
        if (leaderIsLost(partition, error))
            error.code = ErrorCode::Unreachable;
        error.what = Attempt::tr("read %1-%2").arg(m_topic).arg(partition);
        m_cursors[partition].notBefore = SteadyClock::now() + kRetryPause;
        m_news.failed.insert(partition, error);
    }

    /// A batch of each partition in turn.
    Result<void> takeRecords(int recordsMax, qint64 bytesMax) {
        qint64 bytes = 0;
        const auto hasRoom = [&] { return m_news.records.size() < recordsMax && bytes < bytesMax; };
        while (!m_ready.empty() && hasRoom()) {
            const int partition = m_ready.front();
            auto& cursor = m_cursors[partition];
            if (cursor.unpacked.isEmpty() && cursor.fetched.hasBatch()) {
                auto records = cursor.fetched.takeBatch(cursor.next, m_strict, &m_sizes);
                if (records)
                    cursor.unpacked = std::move(*records);
                else if (records.error().code == ErrorCode::Unsupported)
                    return handOverToLibrary();
                else
                    noteFailure(partition, records.error());
            }
            while (!cursor.unpacked.isEmpty() && hasRoom())
                bytes += m_news.records.emplace_back(cursor.unpacked.takeFirst()).sizeBytes() + 1;
            if (!cursor.unpacked.isEmpty())
                break;
            m_ready.pop_front();
            if (cursor.fetched.hasBatch())
                m_ready.push_back(partition);
            else
                noteDrained(partition, cursor);
        }
        return {};
    }

    void noteDrained(int partition, Cursor& cursor) {
        cursor.fetched = {};
        // Not when it is past the end: a new leader's high watermark may still have to catch up.
        if (cursor.next != cursor.end || std::exchange(cursor.endReported, cursor.end) == cursor.end)
            return;
        m_news.endReached.append(partition);
        m_news.endOffset.insert(partition, cursor.end);
    }

    /// Only one batch is unpacked at a time, and none is now: each cursor stands where the caller does.
    Result<void> handOverToLibrary() {
        QList<Start> starts;
        for (const auto& [partition, cursor] : m_cursors)
            starts.append({partition, cursor.next});
        m_library = TRY(client::RecordReader::open(m_config, m_topic, m_committed, m_strict, m_wait));
        m_cursors.clear();
        m_ready.clear();
        return m_library->assign(starts);
    }

    const client::ClientConfig m_config;
    const QString m_topic;
    const bool m_committed, m_strict;
    const Wait m_wait; ///< for librdkafka
    const std::shared_ptr<Inbox> m_inbox = std::make_shared<Inbox>();
    RequestRouter m_router;
    std::unique_ptr<client::RecordReader> m_library;

    QMap<int, Address> m_brokers;
    QMap<int, int> m_leaders; ///< by partition, where it is known
    Time m_nextMetadata;
    qsizetype m_metadataTurn = 0;
    int m_notFound = 0; ///< answers in a row

    std::map<int, Cursor> m_cursors;
    std::deque<int> m_ready; ///< partitions with a fetch that is not used up
    QSet<int> m_fetching;    ///< brokers
    quint64 m_fetches = 0;
    Time m_throttledUntil;
    Batch m_news; ///< what the next poll returns
    bool m_woken = false;
    SizesByCodec m_sizes; ///< Of all batches that were unpacked.
};

} // namespace

Result<std::unique_ptr<client::RecordReader>> openReader(const client::ClientConfig& config, const QString& topic,
                                                         bool committed, bool strict, client::RecordReader::Wait wait) {
    if (!WireClient::supportsConfig(config))
        return client::RecordReader::open(config, topic, committed, strict, wait);
    return std::make_unique<FetchReader>(config, topic, committed, strict, wait);
}

Packing packingSeenBy(const client::RecordReader& reader) {
    const auto* own = dynamic_cast<const FetchReader*>(&reader);
    if (own == nullptr)
        return {};
    Packing packing;
    qint64 mostBytes = 0;
    for (const auto& [codec, sizes] : own->sizes()) {
        if (codec == protocol::Codec::None || sizes.unpackedBytes <= mostBytes)
            continue;
        mostBytes = sizes.unpackedBytes;
        packing = {QString::fromUtf8(protocol::toString(codec)),
                   static_cast<double>(sizes.packedBytes) / static_cast<double>(sizes.unpackedBytes)};
    }
    return packing;
}

PartitionEnds partitionEnds(client::RecordReader& reader, const QString& topic, const QList<int>& partitions,
                            bool committed) {
    if (partitions.isEmpty())
        return {};
    QList<client::OffsetQuery> firsts, ends;
    for (const int partition : partitions) {
        firsts.append({{topic, partition}, client::OffsetAt::Earliest});
        ends.append({{topic, partition}, client::OffsetAt::Latest});
    }
    if (auto* own = dynamic_cast<FetchReader*>(&reader))
        return own->bothEnds(firsts, ends, committed);
    const auto answer = reader.offsets(firsts, committed);
    if (!answer)
        return {answer, answer};
    for (const auto& first : *answer) // A partition that does not answer is not waited for twice.
        if (first.error)
            ends.removeIf([&first](const auto& query) { return query.partition == first.partition; });
    return {answer, ends.isEmpty() ? answer : reader.offsets(ends, committed)};
}

Result<QMap<int, std::pair<qint64, qint64>>> committedExtents(client::RecordReader& reader, const QString& topic,
                                                              const QList<int>& partitions,
                                                              std::chrono::milliseconds timeout) {
    const auto known = [](const Result<QList<client::OffsetResult>>& answers) {
        QMap<int, qint64> offsets;
        for (const auto& answer : answers.value_or(QList<client::OffsetResult>()))
            if (!answer.error && answer.offset >= 0)
                offsets.insert(answer.partition.partition, answer.offset);
        return offsets;
    };
    const auto answers = partitionEnds(reader, topic, partitions, true);
    const auto firsts = known(answers.firsts), ends = known(answers.ends);
    QMap<int, std::pair<qint64, qint64>> extents;
    for (const int partition : partitions) {
        if (firsts.contains(partition) && ends.contains(partition))
            extents.insert(partition, {firsts[partition], ends[partition]});
        else // Asked alone, it waits for a leader or says what is wrong.
            extents.insert(partition, TRY(reader.extent(partition, timeout)));
    }
    return extents;
}

} // namespace models::wire
