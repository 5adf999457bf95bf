#include "embedded-broker/share/state_client.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace broker::share {
namespace {

constexpr std::size_t kMergedRangesMax = 2000;
/// A coordinator whose metadata lag behind does not know a new topic yet.
constexpr int kUnknownTopicAttempts = 6;

bool worthRetrying(protocol::KafkaError error, int attempts) {
    using enum protocol::KafkaError;
    return error == CoordinatorNotAvailable || error == CoordinatorLoadInProgress || error == NotCoordinator ||
           (error == UnknownTopicOrPartition && attempts < kUnknownTopicAttempts);
}

bool canMergeCalls(const StateCall& waiting, const StateCall& next) {
    if (waiting.kind != next.kind)
        return false;
    return next.kind == StateCall::Kind::Summary ||
           (next.kind == StateCall::Kind::Write && waiting.state.stateEpoch == next.state.stateEpoch &&
            waiting.state.leaderEpoch == next.state.leaderEpoch &&
            waiting.state.batches.size() + next.state.batches.size() <= kMergedRangesMax);
}

} // namespace

void StateClient::initialize(const StateKey& key, std::int32_t stateEpoch, Offset startOffset, std::int64_t revision,
                             Done done) {
    enqueue({StateCall::Kind::Initialize,
             key,
             {.stateEpoch = stateEpoch, .startOffset = startOffset, .revision = revision}},
            std::move(done));
}

void StateClient::read(const StateKey& key, LeaderEpoch leaderEpoch, Done done) {
    enqueue({StateCall::Kind::Read, key, {.leaderEpoch = leaderEpoch}}, std::move(done));
}

void StateClient::write(const StateKey& key, StoredState change, Done done) {
    enqueue({StateCall::Kind::Write, key, std::move(change)}, std::move(done));
}

void StateClient::summary(const StateKey& key, Done done) {
    enqueue({StateCall::Kind::Summary, key}, std::move(done));
}

void StateClient::remove(const StateKey& key, std::int64_t revision, Done done) {
    enqueue({StateCall::Kind::Delete, key, {.revision = revision}}, std::move(done));
}

void StateClient::enqueue(StateCall call, Done done) {
    if (!*m_alive)
        return;
    auto& queue = m_queues[call.key];
    if (queue.empty())
        markReady(call.key);
    if (!queue.empty() && queue.back().attempts == 0 && canMergeCalls(queue.back().call, call)) {
        advanceProgress(queue.back().call.state, call.state);
        copyStateBatches(call.state.batches, queue.back().call.state.batches);
    } else {
        queue.push_back({std::move(call), m_scheduler.now() + kRetryTime, {}, 0});
    }
    queue.back().waiting.push_back(std::move(done));
}

void StateClient::markReady(const StateKey& key) {
    if (m_ready.empty())
        m_scheduler.post([this, alive = m_alive] {
            if (*alive)
                sendReady();
        });
    m_ready.insert(key);
}

void StateClient::sendReady() {
    std::map<std::tuple<NodeId, StateCall::Kind, std::string>, std::vector<StateCall>> requests;
    for (const StateKey& key : std::exchange(m_ready, {})) {
        Pending& first = m_queues.at(key).front();
        ++first.attempts;
        requests[{m_route.coordinatorOf(key), first.call.kind, key.groupId}].push_back(first.call);
    }
    for (auto& [target, calls] : requests) {
        std::vector<StateKey> keys;
        keys.reserve(calls.size());
        for (const auto& call : calls)
            keys.push_back(call.key);
        auto settleAll = [this, alive = m_alive, keys = std::move(keys)](const std::vector<StateResult>& results) {
            for (std::size_t i = 0; i < keys.size() && *alive; ++i)
                settle(keys[i], results[i]);
        };
        if (const NodeId node = std::get<NodeId>(target); node != kNoNode)
            m_route.send(node, calls, std::move(settleAll));
        else
            settleAll(std::vector(calls.size(), StateResult{protocol::KafkaError::CoordinatorNotAvailable}));
    }
}

void StateClient::settle(const StateKey& key, const StateResult& result) {
    auto& queue = m_queues.at(key);
    const int attempts = queue.front().attempts;
    const bool retriable = worthRetrying(result.error, attempts);
    if (retriable && m_scheduler.now() < queue.front().deadline) {
        m_backingOff[key] = m_scheduler.after(milliseconds(5 << std::min(attempts, 6)), [this, key] {
            m_backingOff.erase(key);
            markReady(key);
        });
        return;
    }
    auto waiting = std::move(queue.front().waiting);
    queue.pop_front();
    if (queue.empty())
        m_queues.erase(key);
    else
        markReady(key);
    const StateResult unavailable{protocol::KafkaError::CoordinatorNotAvailable,
                                  "The share coordinator is not available."};
    for (auto& done : waiting)
        done(retriable ? unavailable : result);
}

void StateClient::retryNow() {
    for (const auto& [key, timer] : std::exchange(m_backingOff, {})) {
        m_scheduler.cancel(timer);
        markReady(key);
    }
}

void StateClient::shutdown() {
    *m_alive = false;
    for (const auto& [key, timer] : std::exchange(m_backingOff, {}))
        m_scheduler.cancel(timer);
}

} // namespace broker::share
