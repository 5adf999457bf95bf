// ListOffsets (2): where a partition starts and ends, and the first record at or after a time. Batches that hold much
// are searched in the pool.
#include "embedded-broker/base/log.h"
#include "embedded-broker/handlers/access.h"
#include "embedded-broker/handlers/injected_errors.h"
#include "embedded-broker/handlers/replication_answers.h"
#include "embedded-broker/handlers/replication_handlers.h"
#include "embedded-broker/protocol/messages/list_offsets_request.h"
#include "embedded-broker/protocol/messages/list_offsets_response.h"
#include "embedded-broker/storage/timestamp_search.h"

#include <limits>
#include <memory>
#include <set>
#include <utility>
#include <vector>

namespace broker::handlers {
namespace {

using protocol::KafkaError;

/// Times that mean something else, with the first version that may ask for them.
enum Special : std::int64_t {
    kLatest = -1,
    kEarliest = -2,
    kMaxTimestamp = -3,         // 7
    kEarliestLocal = -4,        // 8
    kLatestTiered = -5,         // 9
    kEarliestPendingUpload = -6 // 11
};

bool knows(std::int16_t version, std::int64_t timestamp) {
    switch (timestamp) {
    case kLatest:
    case kEarliest: return true;
    case kMaxTimestamp: return version >= 7;
    case kEarliestLocal: return version >= 8;
    case kLatestTiered: return version >= 9;
    case kEarliestPendingUpload: return version >= 11;
    default: return timestamp >= 0;
    }
}

struct Found {
    KafkaError error = KafkaError::None;
    storage::TimestampOffset at;
};

using Place = std::pair<std::size_t, std::size_t>; ///< in the answer: topic and partition

/// A record that is looked for, and what is said when none below `end` is it.
struct Search {
    storage::TimestampSearch records;
    Offset end = 0;
    KafkaError otherwise = KafkaError::None;
    TopicPartition tp;
    Place place;
};

struct PendingLookups {
    explicit PendingLookups(Request<protocol::ListOffsetsRequest> from)
        : request(std::move(from)) {}

    void take(const Place& place, const Found& found) {
        auto& answer = response.topics[place.first].partitions[place.second];
        answer.errorCode = protocol::code(found.error);
        answer.timestamp = found.at.timestamp;
        answer.offset = found.at.offset;
        answer.leaderEpoch = found.at.leaderEpoch;
    }

    Request<protocol::ListOffsetsRequest> request;
    protocol::ListOffsetsResponse response;
    std::vector<Search> searches;
    std::size_t missing = 0;           ///< of them
    std::size_t hereLeft = 256U << 10; ///< bytes of records that are looked at on the loop: most batches hold no more
};

/// What is known at once; else a search, which the answer waits for.
Found look(const BrokerContext& broker, const protocol::ListOffsetsRequest& request, std::int16_t version,
           const TopicPartition& tp, LeaderEpoch currentEpoch, std::int64_t timestamp, std::vector<Search>& searches) {
    constexpr NodeId kDebugger = -2; // may ask any replica
    const auto found = leaderOf(broker, tp, currentEpoch, request.replicaId != kDebugger);
    if (!found)
        return {found.error(), {}};
    const auto& partition = **found;
    auto& log = partition.log();
    if (timestamp == kLatestTiered || timestamp == kEarliestPendingUpload)
        return {}; // nothing is tiered
    if (timestamp == kEarliest || timestamp == kEarliestLocal)
        return {KafkaError::None, {-1, log.logStartOffset(), log.epochAt(log.logStartOffset())}};

    const bool consumer = request.replicaId == kNoNode;
    const Offset end = !consumer                     ? log.logEndOffset()
                       : request.isolationLevel == 1 ? partition.lastStableOffset()
                                                     : partition.highWatermark();
    // A new leader whose high watermark lags does not know yet what was committed: better later than going back (KIP-207).
    const KafkaError unknownEnd = !consumer || partition.latestKnown() ? KafkaError::None
                                  : version >= 5                       ? KafkaError::OffsetNotAvailable
                                                                       : KafkaError::LeaderNotAvailable;
    if (timestamp == kLatest)
        return unknownEnd == KafkaError::None ? Found{KafkaError::None, {-1, end, partition.leaderEpoch()}} : Found{unknownEnd, {}};
    searches.push_back(
        {timestamp == kMaxTimestamp ? storage::TimestampSearch(log) : storage::TimestampSearch(log, timestamp, end),
         end,
         unknownEnd,
         tp,
         {}});
    return {};
}

Found foundBy(const Search& search) {
    const auto& at = search.records.result();
    if (!at) {
        log::warning("handlers", "{}-{}: cannot look up a timestamp: {}", search.tp.topic, search.tp.partition,
                     at.error().message);
        return {KafkaError::KafkaStorageError, {}};
    }
    return *at && (*at)->offset < search.end ? Found{KafkaError::None, **at} : Found{search.otherwise, {}};
}

void goOn(BrokerContext& broker, std::shared_ptr<PendingLookups> waiting, std::size_t index);

/// One slice after another, where what other connections want takes its turns between them.
void unpack(BrokerContext& broker, std::shared_ptr<PendingLookups> waiting, std::size_t index) {
    constexpr std::size_t kSliceBytes = 4U << 20;
    constexpr std::uint64_t kKeys = std::uint64_t{3} << 61; // apart from those of logs and of batches that are checked
    auto* records = &waiting->searches[index].records;
    const auto key = kKeys | waiting->request.origin().connection;
    // Only `done` owns the request: it must not end in the pool.
    broker.checkPool->submit(
        key, [records] { static_cast<void>(records->look(kSliceBytes)); },
        [&broker, waiting = std::move(waiting), index]() mutable {
            waiting->searches[index].records.looked() ? goOn(broker, std::move(waiting), index)
                                                      : unpack(broker, std::move(waiting), index);
        });
}

void goOn(BrokerContext& broker, std::shared_ptr<PendingLookups> waiting, std::size_t index) {
    constexpr std::size_t kHereBytes = 64U << 10;
    auto& search = waiting->searches[index];
    while (search.records.next()) {
        const bool here = waiting->hereLeft >= kHereBytes && !search.records.needsDisk();
        waiting->hereLeft -= here ? kHereBytes : 0;
        if (here && search.records.look(kHereBytes))
            continue;
        if (broker.checkPool != nullptr)
            return unpack(broker, std::move(waiting), index);
        while (!search.records.look(std::numeric_limits<std::size_t>::max())) {
        }
    }
    waiting->take(search.place, foundBy(search));
    if (--waiting->missing == 0)
        waiting->request.reply(waiting->response);
}

void handle(BrokerContext& broker, Request<protocol::ListOffsetsRequest> request) {
    const auto waiting = std::make_shared<PendingLookups>(request);
    auto& response = waiting->response;
    const Access access(broker, request.origin());
    std::set<TopicPartition> seen;
    std::set<TopicPartition> twice;
    for (const auto& topic : request->topics)
        for (const auto& partition : topic.partitions)
            if (!seen.insert({topic.name, partition.partitionIndex}).second)
                twice.insert({topic.name, partition.partitionIndex});
    for (const auto& topic : request->topics) {
        auto& topicAnswer = response.topics.emplace_back();
        topicAnswer.name = topic.name;
        const bool allowed = access.topic(Operation::Describe, topic.name);
        for (const auto& partition : topic.partitions) {
            const TopicPartition tp{topic.name, partition.partitionIndex};
            topicAnswer.partitions.emplace_back().partitionIndex = partition.partitionIndex;
            const Place place(response.topics.size() - 1, topicAnswer.partitions.size() - 1);
            const auto begun = waiting->searches.size();
            Found found;
            if (!allowed)
                found.error = KafkaError::TopicAuthorizationFailed;
            else if (const auto error = errorInstead(request, {tp.topic, {}, tp.partition}); error != KafkaError::None)
                found.error = error;
            else if (twice.contains(tp))
                found.error = KafkaError::InvalidRequest;
            else if (!knows(request.version(), partition.timestamp))
                found.error = KafkaError::UnsupportedVersion;
            else
                found = look(broker, *request, request.version(), tp, partition.currentLeaderEpoch, partition.timestamp,
                             waiting->searches);
            waiting->take(place, found);
            if (waiting->searches.size() > begun)
                waiting->searches.back().place = place;
        }
    }
    waiting->missing = waiting->searches.size();
    if (waiting->missing == 0)
        return request.reply(response);
    for (std::size_t i = waiting->searches.size(); i-- > 0;)
        goOn(broker, waiting, i);
}

} // namespace

void addListOffsets(HandlerTable& table) { table.add<protocol::ListOffsetsRequest>(handle); }

} // namespace broker::handlers
