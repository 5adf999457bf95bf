#include "models/wire/offset_client.h"

#include "embedded-broker/protocol/messages/metadata_request.h"
#include "embedded-broker/protocol/record_batch.h"
#include "models/client/admin_types.h"
#include "models/wire/conversions.h"
#include "models/wire/fetch.h"
#include "models/wire/fetched_records.h"
#include "models/wire/promised.h"
#include "models/wire/request_router.h"

#include <atomic>

namespace models::wire {
namespace {

struct TrafficMeter {
    std::atomic<qint64> requests = 0;
    std::atomic<qint64> bytes = 0;
};

/// A request that counts itself whenever it is really sent.
template <class Base>
struct MeteredRequest : Base {
    std::shared_ptr<TrafficMeter> meter;
    void encode(protocol::Writer& writer, std::int16_t version) const {
        Base::encode(writer, version);
        ++meter->requests;
        meter->bytes += static_cast<qint64>(writer.size());
    }
};

template <class Base>
struct MeteredResponse : Base {
    qint64 frameBytes = 0;
    static broker::Result<MeteredResponse> decode(protocol::Reader& reader, std::int16_t version) {
        constexpr qint64 kHeadBytes = 9;
        const qint64 bytes = kHeadBytes + static_cast<qint64>(reader.left());
        return MeteredResponse{TRY(Base::decode(reader, version)), bytes};
    }
};

protocol::FetchRequest positionsRequest(const QList<OffsetClient::Position>& positions, int bytesEach) {
    QList<FetchPosition> asked;
    for (const auto& [partition, offset] : positions)
        asked.append({partition, offset, bytesEach});
    return fetchRequest(asked, {.bytesMin = 0});
}

OffsetClient::Timestamps timestampsOf(const OffsetClient::Position& position, const FetchedData& response) {
    constexpr qsizetype kRecordsMax = 1000;
    constexpr std::size_t kUnpackedBytesMax = 64 << 20;
    OffsetClient::Timestamps found{position.first};
    if (response.errorCode != 0) {
        found.error = kafkaError(client::partitionName(position.first), response.errorCode);
        return found;
    }
    const auto visit = [&](const protocol::RecordView& record) {
        if (record.offset >= position.second)
            found.byOffset.append({record.offset, record.timestamp});
        return found.byOffset.size() < kRecordsMax;
    };
    protocol::BatchWalker walker(response.records.slice().bytes());
    while (const auto batch = walker.next()) {
        found.isTransactional = found.isTransactional || batch->isTransactional();
        if (found.byOffset.size() >= kRecordsMax || !protocol::forEachRecord(*batch, visit, kUnpackedBytesMax))
            break;
    }
    return found;
}

QList<OffsetClient::Timestamps> timestampsIn(const QList<OffsetClient::Position>& positions,
                                             const protocol::FetchResponse& response) {
    const QHash<client::TopicPartition, qint64> offsets(positions.begin(), positions.end());
    QList<OffsetClient::Timestamps> all;
    for (const auto& [partition, data] : partitionsIn(response))
        if (offsets.contains(partition))
            all.append(timestampsOf({partition, offsets[partition]}, *data));
    return all;
}

/// A broker compresses each batch by itself, and leaves its header as it is.
qint64 bytesWithZstd(const protocol::RecordBatchView& batch) {
    const auto stored = static_cast<qint64>(batch.sizeInBytes());
    if (batch.codec() != protocol::Codec::None || batch.isControl())
        return stored;
    std::vector<std::byte> packed;
    protocol::compress(protocol::Codec::Zstd, batch.compressedRecords(), packed);
    return stored - std::ssize(batch.compressedRecords()) + std::ssize(packed);
}

Result<BatchSample> batchSampleOf(const client::TopicPartition& partition, const FetchedData& response,
                                  const SampleOptions& options) {
    if (response.errorCode != 0)
        return std::unexpected(kafkaError(client::partitionName(partition), response.errorCode));
    BatchSample sample;
    protocol::BatchWalker walker(response.records.slice().bytes());
    while (const auto batch = walker.next()) {
        sample.storedBytes += static_cast<qint64>(batch->sizeInBytes());
        sample.newestMs = std::max<qint64>(sample.newestMs, batch->maxTimestamp());
        if (options.measuresCompression)
            sample.compressedBytes += bytesWithZstd(*batch);
    }
    FetchedRecords fetched(response, false);
    for (qint64 position = 0; options.recordsKept > 0 && fetched.hasBatch();) {
        sample.records += TRY(fetched.takeBatch(position, false));
        sample.records.removeIf([](const client::Record& record) { return !record.value || record.value->isEmpty(); });
        if (sample.records.size() > options.recordsKept)
            sample.records = sample.records.last(options.recordsKept);
    }
    return sample;
}

OffsetClient::Samples batchSamplesIn(const protocol::FetchResponse& response, const SampleOptions& options) {
    OffsetClient::Samples samples;
    for (const auto& [partition, data] : partitionsIn(response))
        samples.insert(partition, batchSampleOf(partition, *data, options));
    return samples;
}

template <class T>
client::Answer<T> unsupportedByLibrary(const QString& what) {
    auto [future, done] = promised<T>();
    done(fail(ErrorCode::Unsupported, what, Reason::tr("this kind of login does not support it")));
    return future;
}

template <class T>
QList<Result<T>> resultsOfAll(const QList<client::Answer<T>>& answers) {
    QList<Result<T>> results;
    for (const auto& answer : answers)
        results.append(answer.result());
    return results;
}

} // namespace

struct OffsetClient::Private {
    explicit Private(const client::ClientConfig& config)
        : router(config)
        , library(WireClient::supportsConfig(config) ? nullptr : client::ClusterHandle::onDemand(config)) {}

    template <class Response, class Sent>
    Result<Response> askAny(const Sent& request, const QString& what, Versions allowed) {
        auto response = TRY(router.any<MeteredResponse<Response>>(MeteredRequest<Sent>{request, meter}, what, allowed));
        meter->bytes += response.frameBytes;
        return Response(std::move(response));
    }

    template <class Response, class Sent, class Convert>
    auto askLeader(int leader, Sent request, const QString& what, Versions allowed, const Convert& convert) {
        return answered<MeteredResponse<Response>>(
            *router.runtime(), brokers.value(leader), MeteredRequest<Sent>{std::move(request), meter}, what,
            RequestRouter::kWaitTimeout, allowed,
            [meter = meter, convert](const MeteredResponse<Response>& response) -> Result<decltype(convert(response))> {
                meter->bytes += response.frameBytes;
                return convert(response);
            });
    }

    /// librdkafka does not say what a request took.
    void estimate(qsizetype entries) const {
        ++meter->requests;
        meter->bytes += 100 + 50 * entries;
    }

    Result<client::ClusterMetadata> metadataByLibrary(const QStringList& topics) const {
        client::ClusterMetadata metadata;
        estimate(0);
        const auto cluster = TRY(library->describeCluster().result());
        metadata.clusterId = cluster.clusterId;
        metadata.brokers = cluster.nodes;
        if (!topics.isEmpty())
            metadata.topics = TRY(library->describeTopics(topics).result());
        for (const auto& topic : std::as_const(metadata.topics))
            estimate(topic.partitions.size());
        return metadata;
    }

    RequestRouter router;
    const std::shared_ptr<client::ClusterHandle> library; ///< If it is set, it carries the requests.
    const std::shared_ptr<TrafficMeter> meter = std::make_shared<TrafficMeter>();
    QHash<int, Address> brokers;
};

OffsetClient::OffsetClient(const client::ClientConfig& config)
    : m_private(std::make_unique<Private>(config)) {}

OffsetClient::~OffsetClient() = default;

Result<client::ClusterMetadata> OffsetClient::metadata(const QStringList& topics) {
    if (m_private->library)
        return m_private->metadataByLibrary(topics);
    protocol::MetadataRequest request;
    request.allowAutoTopicCreation = false; // Versions before 4 lack this field.
    auto& asked = request.topics.emplace();
    for (const auto& topic : topics)
        asked.emplace_back().name = topic.toStdString();
    auto found =
        metadataOf(TRY(m_private->askAny<protocol::MetadataResponse>(request, Attempt::tr("metadata"), {.first = 4})));
    for (const auto& broker : std::as_const(found.brokers))
        m_private->brokers.insert(broker.id, {broker.host, broker.port});
    m_private->router.noteBrokers(m_private->brokers.values());
    return found;
}

Result<ConfigsByName> OffsetClient::topicConfigs(const QStringList& topics, const QStringList& names) {
    if (m_private->library) {
        m_private->estimate(topics.size() * names.size());
        const auto found = TRY(m_private->library->describeTopicConfigs(topics, names).result());
        ConfigsByName all;
        for (const auto& [topic, entries] : found.asKeyValueRange())
            all.insert(topic, entries);
        return all;
    }
    auto request = configsRequest(client::ResourceKind::Topic, topics, names);
    request.includeSynonyms = false;
    return configsIn(
        TRY(m_private->askAny<protocol::DescribeConfigsResponse>(request, Attempt::tr("configuration"), {})));
}

QList<Result<QList<client::OffsetResult>>>
OffsetClient::listOffsets(const QList<Request<client::OffsetQuery>>& requests) {
    constexpr Versions kFirstLocalVersions{.first = 8};
    const QString what = Attempt::tr("list offsets");
    QList<client::Answer<QList<client::OffsetResult>>> answers;
    for (const auto& [leader, queries] : requests) {
        const bool asksFirstLocal =
            std::ranges::any_of(queries, [](const auto& query) { return query.timestampMs == kFirstLocal; });
        if (!m_private->library) {
            answers.append(m_private->askLeader<protocol::ListOffsetsResponse>(
                leader, offsetsRequest(queries, RequestRouter::kWaitTimeout), what,
                asksFirstLocal ? kFirstLocalVersions : offsetsVersions(queries), &offsetsIn));
        } else if (asksFirstLocal) {
            answers.append(unsupportedByLibrary<QList<client::OffsetResult>>(what));
        } else {
            m_private->estimate(queries.size());
            answers.append(m_private->library->listOffsets(queries));
        }
    }
    return resultsOfAll(answers);
}

QList<Result<QList<OffsetClient::Timestamps>>> OffsetClient::fetchTimestamps(const QList<Request<Position>>& requests,
                                                                             int bytesEach) {
    const QString what = Attempt::tr("read timestamps");
    QList<client::Answer<QList<Timestamps>>> answers;
    for (const auto& request : requests) {
        const auto convert = [positions = request.queries](const protocol::FetchResponse& response) {
            return timestampsIn(positions, response);
        };
        // librdkafka's consumer reads ahead, so its traffic could not be bounded.
        answers.append(m_private->library ? unsupportedByLibrary<QList<Timestamps>>(what)
                                          : m_private->askLeader<protocol::FetchResponse>(
                                                request.leader, positionsRequest(request.queries, bytesEach), what,
                                                kFetchVersions, convert));
    }
    return resultsOfAll(answers);
}

QList<Result<OffsetClient::Samples>> OffsetClient::fetchSamples(const QList<Request<Position>>& requests,
                                                                const SampleOptions& options) {
    const QString what = Attempt::tr("read messages");
    const auto convert = [options](const protocol::FetchResponse& response) {
        return batchSamplesIn(response, options);
    };
    QList<client::Answer<Samples>> answers;
    for (const auto& [leader, positions] : requests)
        answers.append(m_private->library ? unsupportedByLibrary<Samples>(what)
                                          : m_private->askLeader<protocol::FetchResponse>(
                                                leader, positionsRequest(positions, options.bytesEach), what,
                                                kFetchVersions, convert));
    return resultsOfAll(answers);
}

OffsetClient::Traffic OffsetClient::takeTraffic() {
    return {m_private->meter->requests.exchange(0), m_private->meter->bytes.exchange(0)};
}

bool OffsetClient::isTemporary(const Error& error) {
    constexpr int kOffsetNotAvailable = 78; // A new leader does not know its high watermark yet.
    return error.code == ErrorCode::Unreachable || error.kafkaCode == kOffsetNotAvailable;
}

bool OffsetClient::pauseAfter(int attempt) {
    return m_private->router.restBefore(std::chrono::steady_clock::time_point::max(), attempt);
}

void OffsetClient::cancel() {
    m_private->router.cancel();
    if (m_private->library)
        m_private->library->close();
}

} // namespace models::wire
