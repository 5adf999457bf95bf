// Plain, idempotent and transactional producers. They retry as the clients of Kafka do. With `backdate`, a plain or
// idempotent producer dates its records that many days back.

#include "embedded-broker/protocol/messages/add_offsets_to_txn_request.h"
#include "embedded-broker/protocol/messages/add_offsets_to_txn_response.h"
#include "embedded-broker/protocol/messages/add_partitions_to_txn_request.h"
#include "embedded-broker/protocol/messages/add_partitions_to_txn_response.h"
#include "embedded-broker/protocol/messages/end_txn_request.h"
#include "embedded-broker/protocol/messages/end_txn_response.h"
#include "embedded-broker/protocol/messages/init_producer_id_request.h"
#include "embedded-broker/protocol/messages/init_producer_id_response.h"
#include "embedded-broker/protocol/messages/list_transactions_request.h"
#include "embedded-broker/protocol/messages/list_transactions_response.h"
#include "embedded-broker/protocol/messages/produce_request.h"
#include "embedded-broker/protocol/messages/produce_response.h"
#include "embedded-broker/protocol/messages/txn_offset_commit_request.h"
#include "embedded-broker/protocol/messages/txn_offset_commit_response.h"
#include "tests/simulation/swarm/client.h"

namespace tests::swarm {

namespace {

class Producer : public Client {
public:
    using Client::Client;

protected:
    struct Batch {
        std::vector<Id> writes;
        broker::Slice bytes;
        bool mayBeWritten = false;
    };
    using Answer = Result<protocol::ProduceResponse>;

    Batch makeBatch(const Place& place, Id transaction) {
        protocol::BatchOptions options;
        options.producerId = producerId;
        options.producerEpoch = producerEpoch;
        options.baseSequence = session == 0 ? protocol::kNoSequence : sequences[place];
        options.transactional = transaction != 0;
        options.codec = between(0, 9) == 0 ? protocol::Codec::Lz4 : protocol::Codec::None;
        protocol::RecordBatchBuilder builder(options);
        Batch batch;
        for (int count = between(0, 2) == 0 ? between(2, 3) : 1; count > 0; --count) {
            const Id id = batch.writes.emplace_back(++stage.lastId);
            Write& write = stage.history.writes[id];
            write = {place,      between(1, spec().number("keys", 5)), between(0, 3) == 0, session, transaction,
                     stage.now()};
            write.backdatedMs = spec().number("backdate") * kDayMs;
            const std::string number = std::to_string(id);
            // Large batches bypass the journal.
            const int padding = spec().number("large") != 0 && between(0, 19) == 0 ? 270'000 : spec().number("bytes");
            const std::string value = number + std::string(padding, ' ');
            const protocol::HeaderView header{"write", broker::asBytes(number)};
            builder.append(stage.nodes.world().wallNow() - write.backdatedMs,
                           broker::asBytes(std::to_string(write.key)),
                           write.tombstone ? std::nullopt : std::optional(broker::asBytes(value)), {&header, 1});
            ++sequences[place];
            trace("write {} is {} of key {} for {}-{}", id, write.tombstone ? "a tombstone" : "a value", write.key,
                  place.topic, place.partition);
        }
        batch.bytes = builder.build();
        return batch;
    }

    /// All batches of a request belong to one topic.
    void add(protocol::ProduceRequest& request, const Batch& batch) {
        const Write& write = stage.history.writes.at(batch.writes.front());
        if (write.transaction != 0)
            request.transactionalId = name();
        request.timeoutMs = timeoutMs();
        if (request.topicData.empty()) {
            request.topicData.emplace_back().name = write.place.topic;
            request.topicData.back().topicId = write.place.topicId;
        }
        auto& partition = request.topicData.back().partitionData.emplace_back();
        partition.index = write.place.partition;
        partition.records = protocol::Records(batch.bytes);
    }

    Pending<Answer> send(const Route& to, const Batch& batch, int version, int acks = -1) {
        protocol::ProduceRequest request;
        request.acks = static_cast<std::int16_t>(acks);
        add(request, batch);
        return call<protocol::ProduceResponse>(to.node, request, version);
    }

    /// Enters the answer in the history.
    KafkaError settle(Batch& batch, const Answer& answer, bool promised = true, std::size_t position = 0) {
        using enum KafkaError;
        const auto* result = answer ? &answer->responses.at(0).partitionResponses.at(position) : nullptr;
        const auto error = result != nullptr ? static_cast<KafkaError>(result->errorCode) : NetworkException;
        trace("write {}: {} at {}", batch.writes.front(), protocol::name(error),
              result != nullptr ? result->baseOffset : -1);
        batch.mayBeWritten = batch.mayBeWritten || (error != NotEnoughReplicas && error != UnknownTopicId &&
                                                    error != UnknownTopicOrPartition);
        Offset offset = error == None ? result->baseOffset : 0;
        for (const Id id : batch.writes) {
            Write& write = stage.history.writes.at(id);
            if (error == None && promised) {
                write.outcome = Outcome::Done;
                write.offset = offset++;
            } else if (session == 0 && !batch.mayBeWritten) {
                write.outcome = Outcome::Refused;
            }
            write.end = write.outcome == Outcome::Unknown ? kNever : stage.now();
        }
        error == None ? succeeded() : forgetRoutes();
        return error;
    }

    /// Sends the batches behind each other, and again until all are acknowledged or an error is final.
    Async<KafkaError> deliver(Place place, std::deque<Batch> batches, int version) {
        const int restarts = stage.restarts;
        Id acknowledged = 0;
        for (int refusals = 0; !batches.empty();) {
            const Route to = co_await route(place.topic, place.partition);
            if (to.place != place)
                co_return KafkaError::UnknownTopicId;
            // For librdkafka, an acknowledgement covers the earlier batches too. Until a rewind, this producer sends
            // them again all the same, to learn their offsets.
            if (restarts != stage.restarts)
                std::erase_if(batches, [&](const Batch& batch) { return batch.writes.front() < acknowledged; });
            std::vector<Pending<Answer>> answers;
            answers.reserve(batches.size());
            for (const auto& batch : batches)
                answers.push_back(send(to, batch, version));
            KafkaError first = KafkaError::None;
            std::deque<Batch> again;
            for (std::size_t i = 0; i < answers.size(); ++i) {
                const auto& pending = answers[i];
                const Answer answer = co_await pending;
                if (const auto error = settle(batches[i], answer); error != KafkaError::None) {
                    first = again.empty() ? error : first;
                    again.push_back(std::move(batches[i]));
                } else {
                    acknowledged = std::max(acknowledged, batches[i].writes.front());
                }
            }
            batches = std::move(again);
            // A deposed leader may not know the producer's last batch. A healed cluster has no such leader for long.
            const bool misplaced = first == KafkaError::OutOfOrderSequenceNumber && !mayBeForgotten(place);
            if (misplaced && stage.finishing && ++refusals > 30)
                stage.fail("sequence", fmt::format("broker {} refuses the next batch of {}, write {}, as out of order",
                                                   to.node, name(), batches.front().writes.front()));
            if (first != KafkaError::None && !isRetriable(first) && !misplaced)
                co_return first;
            if (first != KafkaError::None)
                co_await backOff();
        }
        co_return KafkaError::None;
    }

    Async<> init(bool transactional) {
        protocol::InitProducerIdRequest request;
        request.transactionalId = transactional ? std::optional(name()) : std::nullopt;
        request.transactionTimeoutMs = 8000;
        if (transactional && between(0, 1) == 0) // It recovers from an error (KIP-360) instead of restarting.
            std::tie(request.producerId, request.producerEpoch) = std::pair(producerId, producerEpoch);
        for (;;) {
            coordinator = anyNode();
            if (transactional)
                coordinator = co_await findCoordinator(name(), true);
            const auto answer = co_await call<protocol::InitProducerIdResponse>(coordinator, request, 4);
            trace("init on {}: {}, producer {} epoch {}", coordinator, protocol::name(errorOf(answer)),
                  answer ? answer->producerId : -1, answer ? answer->producerEpoch : -1);
            if (errorOf(answer) == KafkaError::None) {
                if (!stage.producerIds.insert(answer->producerId).second && !transactional)
                    stage.fail("producer-id",
                               fmt::format("the producer ID {} was given out twice", answer->producerId));
                beginSession(answer->producerId, answer->producerEpoch);
                co_return true;
            }
            if (errorOf(answer) == KafkaError::ProducerFenced && request.producerId != broker::kNoProducerId)
                std::tie(request.producerId, request.producerEpoch) = std::pair(broker::kNoProducerId, -1);
            else if (!isRetriable(errorOf(answer)))
                stage.fail("error", fmt::format("{} cannot begin: {}", name(), protocol::name(errorOf(answer))));
            co_await backOff();
        }
    }

    void beginSession(broker::ProducerId id, broker::ProducerEpoch epoch) {
        producerId = id;
        producerEpoch = epoch;
        session = ++stage.lastId;
        sequences.clear();
    }

    broker::ProducerId producerId = broker::kNoProducerId;
    broker::ProducerEpoch producerEpoch = -1;
    Id session = 0;
    std::map<Place, int> sequences;
    int coordinator = 0;

private:
    /// A replica knows a producer only by the batches that it has copied, as in Kafka.
    [[nodiscard]] bool mayBeForgotten(const Place& place) const {
        const auto& history = stage.history;
        return history.topics.at(place.topic).compacted || history.destroyed.contains(place) ||
               std::ranges::any_of(history.writes, [&](const auto& each) {
                   return each.second.session == session && each.second.place == place &&
                          each.second.outcome == Outcome::Done &&
                          mayHaveExpired(history, each.second, each.second.offset, stage.now());
               });
    }
};

/// It sends each batch once.
class PlainProducer final : public Producer {
public:
    using Producer::Producer;

private:
    Async<> main() override {
        const int acks = spec().number("acks", -1);
        for (;;) {
            co_await think();
            const bool last = stage.finishing;
            const Route to = co_await route(spec().word("topic"), anyPartition());
            Batch batch = makeBatch(to.place, 0);
            const Answer answer = co_await send(to, batch, 13, acks);
            if (settle(batch, answer, acks == -1) != KafkaError::None)
                co_await backOff();
            else if (last)
                co_return true;
        }
    }
};

class IdempotentProducer final : public Producer {
public:
    using Producer::Producer;

private:
    Async<> main() override {
        for (;;) {
            co_await init(false);
            for (auto error = KafkaError::None; error == KafkaError::None;) {
                co_await think();
                const bool last = stage.finishing;
                const Route to = co_await route(spec().word("topic"), anyPartition());
                // Kafka lets an unknown producer begin at any sequence, so the first batch goes alone.
                std::deque<Batch> batches;
                for (int count = sequences[to.place] == 0 ? 1 : between(1, spec().number("pipeline", 1)); count > 0;
                     --count)
                    batches.push_back(makeBatch(to.place, 0));
                error = co_await deliver(to.place, batches, 13);
                if (error == KafkaError::None && last)
                    co_return true;
                // Only a reset or a rewind replaces the other topics, and librdkafka keeps its producer ID then.
                if (error == KafkaError::UnknownTopicId && to.place.topic != "churn")
                    error = KafkaError::None;
            }
        }
    }
};

/// With `version=1` it names its partitions itself and keeps its epoch, as clients before KIP-890 do.
class TransactionalProducer final : public Producer {
public:
    using Producer::Producer;

private:
    [[nodiscard]] bool isOld() const { return spec().number("version", 2) == 1; }

    Async<> main() override {
        for (;;) {
            co_await init(true);
            // A request of an old client that had no answer may arrive in its next transaction, so it takes a new
            // epoch.
            m_unanswered = false;
            for (bool goesOn = true; goesOn && !(isOld() && m_unanswered);) {
                co_await think();
                const bool last = stage.finishing;
                goesOn = co_await transact();
                if (goesOn && last)
                    co_return true;
            }
        }
    }

    template <class Request>
    [[nodiscard]] Request signedRequest() const {
        Request request;
        request.transactionalId = name();
        request.producerId = producerId;
        request.producerEpoch = producerEpoch;
        return request;
    }

    /// Returns whether to try again.
    Async<> recover(KafkaError error) {
        if (!isRetriable(error))
            co_return false;
        m_unanswered = m_unanswered || error == KafkaError::NetworkException;
        co_await backOff();
        coordinator = co_await findCoordinator(name(), true);
        co_return true;
    }

    Async<> addPartition(Place place) {
        protocol::AddPartitionsToTxnRequest request;
        request.v3AndBelowTransactionalId = name();
        request.v3AndBelowProducerId = producerId;
        request.v3AndBelowProducerEpoch = producerEpoch;
        request.v3AndBelowTopics.emplace_back().name = place.topic;
        request.v3AndBelowTopics.back().partitions.push_back(place.partition);
        for (;;) {
            const auto answer = co_await call<protocol::AddPartitionsToTxnResponse>(coordinator, request, 3);
            const auto error =
                answer ? static_cast<KafkaError>(
                             answer->resultsByTopicV3AndBelow.at(0).resultsByPartition.at(0).partitionErrorCode)
                       : KafkaError::NetworkException;
            const bool again = co_await recover(error);
            if (!again)
                co_return error == KafkaError::None;
        }
    }

    Async<> addOffsets() {
        auto request = signedRequest<protocol::AddOffsetsToTxnRequest>();
        request.groupId = name();
        for (;;) {
            const auto answer = co_await call<protocol::AddOffsetsToTxnResponse>(coordinator, request, 3);
            const bool again = co_await recover(errorOf(answer));
            if (!again)
                co_return errorOf(answer) == KafkaError::None;
        }
    }

    Async<> commitOffset(Id transaction) {
        bool added = true;
        if (isOld())
            added = co_await addOffsets();
        while (added) {
            const int node = co_await findCoordinator(name(), false);
            const Id id = ++stage.lastId;
            Commit& commit = stage.history.commits[id];
            commit = {name(), anyPartition(), {}, -1, transaction, stage.now()};
            auto request = signedRequest<protocol::TxnOffsetCommitRequest>();
            request.groupId = name();
            request.topics.emplace_back().name = "log";
            request.topics.back().partitions.emplace_back().partitionIndex = commit.partition;
            request.topics.back().partitions.back().committedOffset = id;
            const auto answer = co_await call<protocol::TxnOffsetCommitResponse>(node, request, isOld() ? 3 : 5);
            const auto error = answer ? static_cast<KafkaError>(answer->topics.at(0).partitions.at(0).errorCode)
                                      : KafkaError::NetworkException;
            trace("commit {} for partition {} on {}: {}", id, commit.partition, node, protocol::name(error));
            if (error == KafkaError::None) {
                commit.outcome = Outcome::Done;
                commit.end = stage.now();
                co_return true;
            }
            added = co_await recover(error);
        }
        co_return false;
    }

    /// Writes to one partition, or to two in one request. That goes to the first one's leader, as if the producer's
    /// metadata were wrong about the second. What fails is sent again alone.
    Async<> write(Id id) {
        const int version = isOld() ? 9 : 12;
        const Route to = co_await route(spec().word("topic"), anyPartition());
        std::vector<Place> places{to.place};
        if (const int other = anyPartition(); other != to.place.partition && between(0, 1) == 0)
            places.emplace_back(to.place).partition = other;
        protocol::ProduceRequest request;
        request.acks = -1;
        std::vector<Batch> batches;
        for (const auto& place : places) {
            bool added = true;
            if (isOld())
                added = co_await addPartition(place);
            if (!added)
                co_return false;
            add(request, batches.emplace_back(makeBatch(place, id)));
        }
        const Answer answer = co_await call<protocol::ProduceResponse>(to.node, request, version);
        std::vector<KafkaError> errors;
        errors.reserve(batches.size());
        for (auto& batch : batches)
            errors.push_back(settle(batch, answer, true, errors.size()));
        for (std::size_t i = 0; i < places.size(); ++i) {
            std::deque<Batch> again(1, batches[i]);
            if (isRetriable(errors[i]) || errors[i] == KafkaError::OutOfOrderSequenceNumber)
                errors[i] = co_await deliver(places[i], again, version);
            if (errors[i] != KafkaError::None)
                co_return false;
        }
        co_return true;
    }

    /// Returns false if the producer has to begin again.
    Async<> transact() {
        const Id id = ++stage.lastId;
        stage.history.transactions[id] = {};
        if (!isOld() && !stage.finishing && between(0, 19) == 0)
            co_return co_await end(id, false); // It aborts before it has written anything.
        for (int count = between(1, 3); count > 0; --count) {
            const bool written = co_await write(id);
            if (!written)
                co_return false;
            if (between(0, 1) == 0)
                co_await think();
        }
        bool committed = true;
        if (spec().number("offsets") != 0)
            committed = co_await commitOffset(id);
        if (!committed)
            co_return false;
        co_return co_await end(id, between(0, 2) > 0);
    }

    Async<> end(Id id, bool commit) {
        auto request = signedRequest<protocol::EndTxnRequest>();
        request.committed = commit;
        Transaction& transaction = stage.history.transactions.at(id);
        if (commit)
            transaction.commitAsked = stage.now();
        for (bool first = true;; first = false) {
            const auto answer = co_await call<protocol::EndTxnResponse>(coordinator, request, isOld() ? 3 : 5);
            const auto error = errorOf(answer);
            trace("{} transaction {} on {}: {}", commit ? "commit" : "abort", id, coordinator, protocol::name(error));
            if (error == KafkaError::None) {
                transaction.outcome = commit ? Outcome::Done : Outcome::Refused;
                if (!isOld())
                    beginSession(answer->producerId, answer->producerEpoch);
                if (!m_unanswered && between(0, 9) == 0)
                    co_await checkListing(commit);
                co_return true;
            }
            if (first && (error == KafkaError::ProducerFenced || error == KafkaError::InvalidTxnState))
                transaction.outcome = Outcome::Refused;
            const bool again = co_await recover(error);
            if (!again)
                co_return false;
        }
    }

    /// The coordinator that has just ended the transaction must not list it with the other outcome.
    Async<> checkListing(bool committed) {
        const protocol::ListTransactionsRequest request;
        const auto answer = co_await call<protocol::ListTransactionsResponse>(coordinator, request, 1);
        if (!answer || !stage.history.destroyed.empty())
            co_return false;
        for (const auto& listed : answer->transactionStates)
            if (listed.transactionalId == name() && listed.transactionState.ends_with(committed ? "Abort" : "Commit"))
                stage.fail("listing",
                           fmt::format("broker {} lists {} as {}", coordinator, name(), listed.transactionState));
        co_return true;
    }

    bool m_unanswered = false;
};

} // namespace

std::unique_ptr<Client> makeProducer(Stage& stage, const Line& spec, int number) {
    if (spec.word("kind") == "plain")
        return std::make_unique<PlainProducer>(stage, spec, number);
    if (spec.word("kind") == "idempotent")
        return std::make_unique<IdempotentProducer>(stage, spec, number);
    return std::make_unique<TransactionalProducer>(stage, spec, number);
}

} // namespace tests::swarm
