// The members that a reader finds in __consumer_offsets, in each group protocol.
#include "embedded-broker/protocol/messages/share_group_current_member_assignment_key.h"
#include "embedded-broker/protocol/messages/share_group_current_member_assignment_value.h"
#include "embedded-broker/protocol/messages/streams_group_current_member_assignment_key.h"
#include "embedded-broker/protocol/messages/streams_group_current_member_assignment_value.h"
#include "embedded-broker/protocol/record_frame.h"
#include "tests/models/past/group_reading.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

class GroupMembersTest : public QObject, tests::GroupReading {
    Q_OBJECT
    using Model = tests::OffsetsTopicModel;
    static constexpr int kBeyondLookBack = 5 << 20;

    template <class Key, class Value>
    static Model::Entry entryOf(const Value& value) {
        Key key;
        key.groupId = "billing";
        key.memberId = "a";
        return {broker::protocol::encodeCoordinatorKey(key), broker::protocol::encodeCoordinatorValue(value, 0)};
    }

private slots:
    void init() { static_cast<GroupReading&>(*this) = {}; }

    void classicRecordsOfEveryVersionListAllMembers() {
        topic->write(10, {Model::classic(1, {{u"a"_s, {0, 1}}}, 0)});
        topic->write(110, {Model::classic(2, {{u"a"_s, {0}}, {u"b"_s, {1}}}, 1)});
        topic->write(120, {Model::classic(3, {{u"a"_s, {0}}, {u"b"_s, {1}}}, 2)});
        topic->write(130, {Model::classic(4, {{u"b"_s, {0, 1}}}, 3)});
        topic->write(140, {Model::classic(5, {{u"worker"_s, {0}}}, 4, "connect")});
        topic->write(150, {Model::tombstone(Model::classic(0, {}))});
        topic->setPresent({});
        QVERIFY(read(100, 200));
        QCOMPARE(members(), u"start:a[01] 110:a[0] 110:b[1] 130:-a 130:b[01] 140:-b 140:worker[] 150:-worker"_s);
        QCOMPARE(log.spans.first().rebalancesMs, QList<qint64>{120});
        QCOMPARE(log.spans.first().members.first().member, Model::described(u"a"_s, {0, 1}));
    }

    void classicMembersAreUnknownUntilAnEarlierSpanTellsThem() {
        topic->write(10, {Model::classic(5, {{u"a"_s, {0}}})});
        topic->writeNeighbour(20, kBeyondLookBack);
        topic->write(150, {Model::classic(6, {{u"b"_s, {0}}})});
        topic->setPresent({}, {{u"b"_s, {0}}});
        QVERIFY(read(100, 200));
        QCOMPARE(log.spans.first().membersKnownFromMs, 150);
        QVERIFY(read(5, 200));
        QCOMPARE(log.spans.first().membersKnownFromMs, 5);
        QCOMPARE(members(), u"10:a[0] 150:-a 150:b[0]"_s);
    }

    void theFirstGenerationHadNoMembersBefore() {
        topic->writeNeighbour(20, kBeyondLookBack);
        topic->write(150, {Model::classic(1, {{u"a"_s, {0}}})});
        topic->setPresent({}, {{u"a"_s, {0}}});
        QVERIFY(read(100, 200));
        QCOMPARE(log.spans.first().membersKnownFromMs, 100);
        QCOMPARE(members(), u"150:a[0]"_s);
    }

    void aRebalanceInProgressTellsNothingOfThePast() {
        topic->write(10, {Model::classic(5, {{u"a"_s, {0}}})});
        topic->writeNeighbour(20, 1 << 20);
        topic->setPresent({}, {{u"a"_s, {}}, {u"b"_s, {}}});
        topic->present.description.state = u"PreparingRebalance"_s;
        QVERIFY(read(100, 200));
        QCOMPARE(members(), u"start:a[0]"_s);
    }

    void consumerRecordsChangeOneMemberAtATime() {
        topic->write(10, {Model::member("a"), Model::assignment("a", 0, {0, 1})});
        topic->write(11, {Model::member("c"), Model::assignment("c", 0, {2})});
        topic->writeNeighbour(20, kBeyondLookBack);
        topic->write(110, {Model::member("b"), Model::assignment("b", 0, {})});
        topic->write(120, {Model::assignment("a", 1, {0})});
        topic->write(130, {Model::assignment("b", 2, {1})});
        topic->write(140, Model::departure("a"));
        topic->setPresent({}, {{u"b"_s, {1}}, {u"c"_s, {2}}});
        QVERIFY(read(100, 200));
        QCOMPARE(members(), u"start:a[] start:c[2] 110:b[] 120:a[0] 130:b[1] 140:-a"_s);
        QCOMPARE(log.spans.first().membersKnownFromMs, 120); // Until then, a's partitions are unknown.

        QVERIFY(read(5, 200));
        topic->write(210, Model::departure("c"));
        reopen();
        QVERIFY(read(5, 300));
        QCOMPARE(members(), u"10:a[01] 11:c[2] 110:b[] 120:a[0] 130:b[1] 140:-a 210:-c"_s);
        QCOMPARE(log.spans.first().membersKnownFromMs, 5);
        QCOMPARE(log.spans.first().members[3].member, Model::described(u"a"_s, {0}));
        QVERIFY(log.spans.first().rebalancesMs.isEmpty());
    }

    void aChangeOfProtocolKeepsTheMembers() {
        const auto classic = Model::classic(4, {{u"a"_s, {0}}});
        topic->write(10, {classic});
        topic->write(110, {Model::tombstone(classic), Model::member("a"), Model::assignment("a", 4, {0}),
                           Model::member("b"), Model::assignment("b", 0, {1})});
        topic->write(120, Model::departure("a") + Model::departure("b") +
                              Model::Entries{Model::consumerGroupTombstone(), classic});
        topic->setPresent({}, {{u"a"_s, {0}}});
        QVERIFY(read(100, 200));
        QCOMPARE(members(), u"start:a[0] 110:b[1] 120:-b"_s);
    }

    void aShareGroupHasOnlyMembers() {
        broker::protocol::ShareGroupCurrentMemberAssignmentValue value;
        value.assignedPartitions.emplace_back().topicId = broker::reservedUuid(7);
        value.assignedPartitions.back().partitions = {0, 1};
        topic->write(110, {entryOf<broker::protocol::ShareGroupCurrentMemberAssignmentKey>(value)});
        topic->setPresent({{0, 9}}, {{u"a"_s, {0, 1}}});
        topic->present.description.type = u"share"_s;
        QVERIFY(read(100, 200));
        QCOMPARE(members(), u"110:a[01]"_s);
        QVERIFY(log.isShare && log.spans.first().commits.isEmpty() && log.whyUnknown.contains(u"share group"));
    }

    void aStreamsMemberReadsTheSourcesOfItsTasks() {
        broker::protocol::StreamsGroupCurrentMemberAssignmentValue value;
        value.activeTasks.emplace_back().subtopologyId = "0";
        value.activeTasks.back().partitions = {2};
        topic->write(110, {entryOf<broker::protocol::StreamsGroupCurrentMemberAssignmentKey>(value)});
        topic->setPresent({}, {{u"a"_s, {2}}});
        topic->present.description.topology = {{u"0"_s, {u"orders"_s}, {}, {}}};
        QVERIFY(read(100, 200));
        QCOMPARE(log.spans.first().members.value(0).member.assignment, Model::described({}, {2}).assignment);
    }
};

SAMSA_TEST(GroupMembersTest)
#include "group_members_test.moc"
