// The rules of adding and removing voters, one at a time, in virtual time.

#include "tests/support/simulation/sim_quorum.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace broker;
using raft::KafkaError;

class ChangingQuorum : public tests::simulation::SimQuorum {
public:
    ChangingQuorum(int voters, int observers)
        : SimQuorum(1, {.voters = voters, .observers = observers}) {
        for (const NodeId node : nodes())
            start(node);
    }
    bool settle() {
        run(milliseconds(100));
        return runUntil(seconds(20), [&] { return allCaughtUp(); }).has_value();
    }
    bool upgrade() { return settle() && driver(leader()).upgradeKraftVersion() && settle(); }
    KafkaError add(const raft::Voter& voter) {
        driver(leader()).addVoter(voter, true, [this](const auto& result) { m_answer = result.error; });
        return answer();
    }
    KafkaError remove(const raft::Voter& voter) {
        driver(leader()).removeVoter(voter.key, [this](const auto& result) { m_answer = result.error; });
        return answer();
    }
    void isolate(NodeId node) {
        for (const NodeId other : nodes())
            cut(node, other);
    }

private:
    KafkaError answer() {
        runUntil(seconds(10), [&] { return m_answer.has_value(); });
        return std::exchange(m_answer, std::nullopt).value_or(KafkaError::UnknownServerError);
    }
    std::optional<KafkaError> m_answer;
};

class VoterChangeTest : public QObject {
    Q_OBJECT
private slots:
    void aStaticQuorumRefusesChanges() {
        ChangingQuorum quorum(3, 1);
        quorum.crash(3);
        quorum.run(seconds(5));
        QVERIFY(quorum.add(quorum.asVoter(4)) == KafkaError::UnsupportedVersion);
        QVERIFY(quorum.remove(quorum.asVoter(3)) == KafkaError::UnsupportedVersion);
        QVERIFY(!quorum.driver(quorum.leader()).upgradeKraftVersion()); // nobody knows the directory of 3
        QVERIFY(!quorum.electionState(1).dynamic);
    }

    void refusalsHaveKafkasCodes() {
        ChangingQuorum quorum(1, 1);
        QVERIFY(quorum.upgrade());
        QVERIFY(quorum.electionState(2).dynamic);
        QVERIFY(quorum.add(quorum.asVoter(1)) == KafkaError::DuplicateVoter);
        QVERIFY(quorum.remove(quorum.asVoter(1)) == KafkaError::VoterNotFound);
        QVERIFY(quorum.remove(quorum.asVoter(2)) == KafkaError::VoterNotFound);
        auto stranger = quorum.asVoter(2);
        QVERIFY(quorum.add({stranger.key}) == KafkaError::InvalidRequest);
        stranger.key.directory = {};
        QVERIFY(quorum.add(stranger) == KafkaError::InvalidRequest);
        stranger.key.directory = reservedUuid(9);
        QVERIFY(quorum.add(stranger) == KafkaError::RequestTimedOut);
        quorum.crash(2);
        QVERIFY(quorum.add(quorum.asVoter(2)) == KafkaError::RequestTimedOut);
        QCOMPARE(quorum.driver(1).voters().size(), 1U);
    }

    void aNewLeaderCommitsItsEpochFirst() {
        ChangingQuorum quorum(3, 0);
        QVERIFY(quorum.upgrade());
        const NodeId old = quorum.leader();
        quorum.crash(old);
        QVERIFY(quorum.runUntil(seconds(5), [&] { return quorum.leader() != kNoNode; }));
        QVERIFY(quorum.remove(quorum.asVoter(old)) == KafkaError::RequestTimedOut);
        quorum.run(seconds(1));
        QVERIFY(quorum.remove(quorum.asVoter(old)) == KafkaError::None);
    }

    void anUncommittedChangeBlocksTheNextAndIsUndoneByTruncation() {
        ChangingQuorum quorum(3, 0);
        QVERIFY(quorum.upgrade());
        const NodeId old = quorum.leader();
        quorum.isolate(old);
        QVERIFY(quorum.remove(quorum.asVoter(old % 3 + 1)) == KafkaError::RequestTimedOut);
        QVERIFY(quorum.driver(old).isLeader());
        quorum.driver(old).removeVoter(quorum.asVoter((old + 1) % 3 + 1).key, [](const auto&) {});
        QCOMPARE(quorum.driver(old).voters().size(), 2U);
        quorum.run(seconds(5));
        quorum.heal();
        QVERIFY(quorum.settle());
        QCOMPARE(quorum.driver(old).voters().size(), 3U);
    }

    void aRemovedLeaderHandsOverAndObserves() {
        ChangingQuorum quorum(1, 1);
        QVERIFY(quorum.upgrade());
        QVERIFY(quorum.add(quorum.asVoter(2)) == KafkaError::None);
        QVERIFY(quorum.remove(quorum.asVoter(1)) == KafkaError::None);
        QVERIFY(quorum.runUntil(milliseconds(300), [&] { return quorum.leader() == 2 && quorum.allCaughtUp(); }));
        QCOMPARE(quorum.driver(2).describe().observers.size(), 1U);
    }

    void aLeaderThatAloneHasItsRemovalStandsAgain() {
        ChangingQuorum quorum(2, 0);
        QVERIFY(quorum.upgrade());
        const NodeId old = quorum.leader();
        quorum.isolate(old);
        QVERIFY(quorum.remove(quorum.asVoter(old)) == KafkaError::RequestTimedOut);
        quorum.crash(old);
        quorum.heal();
        quorum.start(old);
        QVERIFY(quorum.settle());
        QCOMPARE(quorum.leader(), 3 - old);
    }

    /// With an empty log, a node knows only the voters of its settings.
    void aReplacedDiskDoesNotWaitForARemovedVoter() {
        ChangingQuorum quorum(3, 1);
        QVERIFY(quorum.upgrade());
        const NodeId removed = quorum.leader() % 3 + 1;
        const NodeId replaced = removed % 3 + 1;
        QVERIFY(quorum.add(quorum.asVoter(4)) == KafkaError::None);
        QVERIFY(quorum.remove(quorum.asVoter(removed)) == KafkaError::None);
        QVERIFY(quorum.settle());
        quorum.crash(removed);
        quorum.crash(replaced);
        quorum.replaceDisk(replaced);
        quorum.start(replaced);
        QVERIFY(quorum.runUntil(seconds(10), [&] { return !quorum.driver(replaced).core()->emptied(); }));
    }

    void aReplacedDiskDoesNotCountUntilItIsAdded() {
        ChangingQuorum quorum(3, 0);
        QVERIFY(quorum.upgrade());
        const NodeId replaced = quorum.leader() % 3 + 1;
        const NodeId other = replaced % 3 + 1;
        const auto lost = quorum.asVoter(replaced);
        quorum.crash(replaced);
        quorum.replaceDisk(replaced);
        quorum.start(replaced);
        QVERIFY(quorum.settle());
        quorum.crash(other);
        QVERIFY(quorum.append());
        quorum.run(seconds(10));
        QCOMPARE(quorum.acknowledged(), 0U);
        QCOMPARE(quorum.leader(), kNoNode);
        quorum.start(other);
        QVERIFY(quorum.settle());
        QVERIFY(quorum.add(quorum.asVoter(replaced)) == KafkaError::DuplicateVoter);
        QVERIFY(quorum.remove(lost) == KafkaError::None);
        QVERIFY(quorum.add(quorum.asVoter(replaced)) == KafkaError::None);
    }
};

SAMSA_TEST(VoterChangeTest)
#include "voter_change_test.moc"
