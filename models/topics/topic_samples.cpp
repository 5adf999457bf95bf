#include "models/topics/topic_samples.h"

#include "models/topics/text.h"
#include "models/wire/offset_client.h"

namespace models::topics {
namespace {

using wire::OffsetClient;
using SampleRequests = QList<OffsetClient::Request<OffsetClient::Position>>;
using Samples = QHash<QString, Result<wire::BatchSample>>;
using PositionsByLeader = QMap<int, QList<OffsetClient::Position>>;

constexpr qint64 kSampledBytesMax = 100'000'000;
constexpr qsizetype kSharedRequestBytes = 2'000'000;
constexpr qsizetype kSampleRequestsAtOnce = 16; ///< For each leader.

PositionsByLeader samplePositions(const TopicList& topics, const QHash<QString, TopicContents>& contents,
                                  qint64 messagesBack) {
    PositionsByLeader positions;
    for (const auto* topic : topics) {
        const auto partitions = contents.value(topic->name).partitions;
        const auto fullest = std::ranges::max_element(
            topic->partitions, {}, [&](const auto& state) { return partitions.value(state.partition).messages(); });
        if (fullest == topic->partitions.end())
            continue;
        if (const auto held = partitions.value(fullest->partition); held.messages() > 0)
            positions[fullest->leader].append(
                {{topic->name, fullest->partition}, std::max(held.first, held.end - messagesBack)});
    }
    return positions;
}

/// Takes the positions of the next requests out of `open`.
SampleRequests takeSampleRequests(PositionsByLeader& open, qsizetype positionsEach) {
    SampleRequests requests;
    for (auto [leader, positions] : open.asKeyValueRange()) {
        for (qsizetype i = 0; i < kSampleRequestsAtOnce && !positions.isEmpty(); ++i) {
            const qsizetype count = std::min(positionsEach, positions.size());
            requests.append({leader, positions.first(count)});
            positions.remove(0, count);
        }
    }
    return requests;
}

class Sampler {
public:
    Sampler(OffsetClient& client, const wire::SampleOptions& options, Samples& samples)
        : m_client(client)
        , m_options(options)
        , m_samples(samples) {}

    /// Returns the positions whose first batch did not fit.
    PositionsByLeader fetch(PositionsByLeader open, qsizetype positionsEach) {
        PositionsByLeader tooLarge;
        while (m_fetchedBytes < kSampledBytesMax) {
            const auto requests = takeSampleRequests(open, positionsEach);
            if (requests.isEmpty())
                break;
            const auto answers = m_client.fetchSamples(requests, m_options);
            m_fetchedBytes += m_client.takeTraffic().bytes;
            for (qsizetype i = 0; i < requests.size(); ++i) {
                const int leader = requests[i].leader;
                if (answers[i]) {
                    tooLarge[leader] += take(requests[i].queries, *answers[i]);
                    continue;
                }
                // A broker that hangs is waited for only once.
                for (const auto& position : requests[i].queries + open.take(leader))
                    m_samples.insert(position.first.topic, std::unexpected(answers[i].error()));
            }
        }
        return tooLarge;
    }

private:
    QList<OffsetClient::Position> take(const QList<OffsetClient::Position>& positions,
                                       const OffsetClient::Samples& answer) {
        QList<OffsetClient::Position> tooLarge;
        for (const auto& position : positions) {
            const auto sample = answer.value(position.first);
            if (sample && sample->storedBytes == 0)
                tooLarge.append(position);
            else
                m_samples.insert(position.first.topic, sample);
        }
        return tooLarge;
    }

    OffsetClient& m_client;
    const wire::SampleOptions m_options;
    Samples& m_samples;
    qint64 m_fetchedBytes = 0;
};

} // namespace

Samples sampleTopics(operations::Context& context, const TopicList& topics,
                     const QHash<QString, TopicContents>& contents, qint64 messagesBack,
                     const wire::SampleOptions& options) {
    const auto positions = samplePositions(topics, contents, messagesBack);
    if (positions.isEmpty())
        return {};
    OffsetClient client(context.cluster().config);
    const auto brokers = client.metadata({});
    const Error unread =
        brokers ? Error{ErrorCode::Unreachable, {}, Text::tr("none of its messages was fetched")} : brokers.error();
    Samples samples;
    for (const auto& ofLeader : positions)
        for (const auto& position : ofLeader)
            samples.insert(position.first.topic, std::unexpected(unread));
    if (!brokers)
        return samples;
    Sampler sampler(client, options, samples);
    const auto tooLarge = sampler.fetch(positions, std::max<qsizetype>(1, kSharedRequestBytes / options.bytesEach));
    // Kafka returns the first batch of a response whole, whatever its size.
    sampler.fetch(tooLarge, 1);
    return samples;
}

} // namespace models::topics
