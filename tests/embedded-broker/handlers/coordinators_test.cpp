// Requests to the coordinators of groups and transactions, where the answer depends on what comes before or beside
// them.
#include "embedded-broker/groups/group_coordinator.h"
#include "embedded-broker/handlers/group_handlers.h"
#include "embedded-broker/handlers/transaction_handlers.h"
#include "embedded-broker/protocol/messages/add_partitions_to_txn_request.h"
#include "embedded-broker/protocol/messages/add_partitions_to_txn_response.h"
#include "embedded-broker/protocol/messages/init_producer_id_request.h"
#include "embedded-broker/protocol/messages/init_producer_id_response.h"
#include "embedded-broker/protocol/messages/list_groups_request.h"
#include "embedded-broker/protocol/messages/list_groups_response.h"
#include "embedded-broker/protocol/messages/list_transactions_request.h"
#include "embedded-broker/protocol/messages/list_transactions_response.h"
#include "embedded-broker/protocol/messages/offset_commit_request.h"
#include "embedded-broker/protocol/messages/offset_commit_response.h"
#include "embedded-broker/protocol/messages/offset_fetch_request.h"
#include "embedded-broker/protocol/messages/offset_fetch_response.h"
#include "embedded-broker/transactions/transaction_coordinator.h"
#include "tests/embedded-broker/handlers/replica_handlers_rig.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace tests;
using namespace broker;
using protocol::code;
using protocol::KafkaError;

namespace {

/// Writes are committed when the test says so.
class SlowOffsetsLog final : public groups::OffsetsLog {
public:
    explicit SlowOffsetsLog(Scheduler& scheduler)
        : m_scheduler(scheduler) {}
    void append(PartitionIndex, groups::OffsetsBatch, Function<void(groups::GroupError, Offset)> done) override {
        m_held.push_back(std::move(done));
    }
    void load(PartitionIndex, Function<Result<void>(const groups::OffsetsLogItem&)>,
              Function<void(Result<void>)> done) override {
        m_scheduler.post([done = std::move(done)]() mutable { done({}); });
    }
    void commit() {
        for (auto& done : std::exchange(m_held, {}))
            done(groups::GroupError::None, m_next++);
    }

private:
    Scheduler& m_scheduler;
    std::vector<Function<void(groups::GroupError, Offset)>> m_held;
    Offset m_next = 0;
};

class StateLog final : public transactions::StateLog {
public:
    explicit StateLog(Scheduler& scheduler)
        : m_scheduler(scheduler) {}
    void append(PartitionIndex, transactions::TransactionRecord,
                Function<void(transactions::TransactionError)> done) override {
        m_scheduler.post([done = std::move(done)]() mutable { done(transactions::TransactionError::None); });
    }
    void replace(PartitionIndex, std::vector<transactions::TransactionRecord>, Function<void(Result<void>)>) override {
        QFAIL("An empty log needs no conversion.");
    }
    void load(PartitionIndex, Function<Result<void>(const Slice&, const std::optional<Slice>&)>,
              Function<void(Result<void>)> done) override {
        m_scheduler.post([done = std::move(done)]() mutable { done({}); });
    }

private:
    Scheduler& m_scheduler;
};

class NoMarkers final : public transactions::MarkerLink {
public:
    [[nodiscard]] std::optional<NodeId> leaderOf(const TopicPartition&) const override { return kNoNode; }
    void write(NodeId, const protocol::WriteTxnMarkersRequest&, OnWritten) override {}
};

class NoController final : public handlers::ControllerGate {
public:
    void forward(handlers::RequestContext request) override { request.refuse("no controller here"); }
    void createTopics(const std::vector<std::string>&) override {}
    void createConfiguredTopics(std::vector<NewTopic>, std::function<void(std::vector<TopicCreation>)>) override {}
    void allocateProducerIds(std::function<void(Result<std::pair<ProducerId, std::int32_t>>)> done) override {
        done(fail(ErrorCode::Unavailable, "no controller here"));
    }
};

} // namespace

class CoordinatorsTest : public QObject {
    Q_OBJECT
private slots:
    /// As a consumer that commits without waiting and then asks for its position.
    void aConnectionReadsTheOffsetsItCommitted() {
        ReplicaHandlersRig rig;
        handlers::addOffsetCommit(rig.table);
        handlers::addOffsetFetch(rig.table);
        rig.createTopic("t");
        SlowOffsetsLog log(*rig.storage.scheduler);
        groups::GroupCoordinator coordinator({}, *rig.storage.scheduler, *rig.random, log);
        coordinator.setPartitionCount(1);
        coordinator.elected(0, 1);
        rig.storage.settle();
        rig.context->groups = &coordinator;

        protocol::OffsetCommitRequest commit;
        commit.groupId = "g";
        auto& committed = commit.topics.emplace_back();
        committed.name = "t";
        committed.partitions.emplace_back().committedOffset = 7;
        const auto first = rig.ask<protocol::OffsetCommitResponse>(commit, 8);
        protocol::OffsetFetchRequest older;
        older.groupId = "g";
        older.topics.emplace().emplace_back().name = "t";
        older.topics->back().partitionIndexes = {0};
        const auto second = rig.ask<protocol::OffsetFetchResponse>(older, 7);
        protocol::OffsetFetchRequest newer;
        newer.groups.emplace_back().groupId = "g";
        newer.groups.back().topics.reset(); // all
        const auto third = rig.ask<protocol::OffsetFetchResponse>(newer, 8);
        rig.storage.settle();
        QVERIFY(!first.answered());
        log.commit();
        QCOMPARE(first.get().topics.at(0).partitions.at(0).errorCode, code(KafkaError::None));
        QCOMPARE(second.get().topics.at(0).partitions.at(0).committedOffset, Offset{7});
        QCOMPARE(third.get().groups.at(0).topics.at(0).partitions.at(0).committedOffset, Offset{7});
        QVERIFY(rig.context->order.empty());
    }

    /// The leader of a new topic asks for its producer, and the coordinator has not heard of the topic yet.
    void onlyPartitionsThatAreKnownJoinATransaction() {
        ReplicaHandlersRig rig;
        handlers::addAddPartitionsToTxn(rig.table);
        StateLog log(*rig.storage.scheduler);
        NoMarkers markers;
        transactions::TransactionCoordinator coordinator({}, {*rig.storage.scheduler, log, markers,
                                                              [](auto done) { done(ProducerId{100}); },
                                                              [] { return transactions::kEpochBumpVersion; }});
        coordinator.setPartitionCount(1);
        coordinator.elected(0, 1);
        rig.storage.settle();
        rig.context->transactions = &coordinator;
        coordinator.initProducer("tx", 60'000, {}, [](transactions::TransactionError, transactions::Producer) {});
        rig.storage.settle();

        protocol::AddPartitionsToTxnRequest request;
        auto& transaction = request.transactions.emplace_back();
        transaction.transactionalId = "tx";
        transaction.producerId = 100;
        transaction.producerEpoch = 0;
        transaction.topics.emplace_back().name = "new";
        transaction.topics.back().partitions = {0};
        const auto errorOf = [](const auto& pending) {
            return pending.get()
                .resultsByTransaction.at(0)
                .topicResults.at(0)
                .resultsByPartition.at(0)
                .partitionErrorCode;
        };
        const auto early = rig.ask<protocol::AddPartitionsToTxnResponse>(request, 5);
        rig.storage.advance(seconds(1));
        QCOMPARE(errorOf(early), code(KafkaError::CoordinatorLoadInProgress));
        QVERIFY(coordinator.describe("tx")->partitions.empty());

        const auto patient = rig.ask<protocol::AddPartitionsToTxnResponse>(request, 5);
        rig.storage.settle();
        QVERIFY(!patient.answered());
        rig.createTopic("new");
        rig.context->waiters.changed();
        rig.storage.settle();
        QCOMPARE(errorOf(patient), code(KafkaError::None));
        QCOMPARE(coordinator.describe("tx")->partitions.size(), std::size_t{1});

        // Without an authorizer, a client may send this version too.
        const auto errorForClient = [&](const char* topic) {
            transaction.topics.back().name = topic;
            const auto pending = rig.ask<protocol::AddPartitionsToTxnResponse>(request, 5, "app", false);
            rig.storage.settle();
            return errorOf(pending);
        };
        rig.createTopic("other");
        QCOMPARE(errorForClient("missing"), code(KafkaError::UnknownTopicOrPartition));
        QCOMPARE(errorForClient("__transaction_state"), code(KafkaError::TopicAuthorizationFailed));
        QCOMPARE(errorForClient("other"), code(KafkaError::None));
        QCOMPARE(coordinator.describe("tx")->partitions.size(), std::size_t{2});
    }

    void noListIsGivenWhileALogCannotBeRead() {
        ReplicaHandlersRig rig;
        handlers::addListGroups(rig.table);
        handlers::addListTransactions(rig.table);
        SlowOffsetsLog offsets(*rig.storage.scheduler);
        groups::GroupCoordinator ofGroups({}, *rig.storage.scheduler, *rig.random, offsets);
        StateLog states(*rig.storage.scheduler);
        NoMarkers markers;
        transactions::TransactionCoordinator ofTransactions({}, {*rig.storage.scheduler, states, markers, {}, {}});
        rig.context->groups = &ofGroups;
        rig.context->transactions = &ofTransactions;
        for (const bool unreadable : {true, false}) {
            const auto expected = code(unreadable ? KafkaError::CoordinatorNotAvailable : KafkaError::None);
            rig.context->unreadableLogs.set({"__consumer_offsets", 3}, unreadable);
            QCOMPARE(rig.call<protocol::ListGroupsResponse>(protocol::ListGroupsRequest{}, 4).errorCode, expected);
            rig.context->unreadableLogs.set({"__transaction_state", 3}, unreadable);
            QCOMPARE(rig.call<protocol::ListTransactionsResponse>(protocol::ListTransactionsRequest{}, 0).errorCode,
                     expected);
        }
    }

    /// The Java client looks for a coordinator after COORDINATOR_NOT_AVAILABLE, and this producer has none.
    void anIdempotentProducerComesAgainWhenNoControllerIsThere() {
        ReplicaHandlersRig rig;
        NoController nobody;
        rig.context->controllerGate = &nobody;
        protocol::InitProducerIdRequest request;
        request.transactionalId.reset();
        request.transactionTimeoutMs = 60'000;
        QCOMPARE(rig.call<protocol::InitProducerIdResponse>(request, 4).errorCode,
                 code(KafkaError::CoordinatorLoadInProgress));
    }
};

SAMSA_TEST(CoordinatorsTest)
#include "coordinators_test.moc"
