// The next message's key, and what is said about where it goes.
#include "models/compose/route.h"
#include "tests/models/compose/offline_destination.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::compose;
using namespace tests;
using namespace Qt::StringLiterals;

class RouteTest : public QObject {
    Q_OBJECT
    using KeyState = NextMessage::KeyState;
    const Destination m_avro = destinationWith(avroOrder());
    const int m_home = client::partitionOfKey(client::Partitioner::Murmur2, "k", 6);
    const int m_other = (m_home + 1) % 6;

    static Draft keyed(const QByteArray& value, PartFormat format = PartFormat::Text) {
        Draft draft = draftWith(value, format);
        draft.key = {.text = u"k"_s};
        return draft;
    }
    static KeyPast pastIn(int partition, const QString& gap = {}) {
        return {KeyPast::State::Read,
                11,
                {.places = {{.bytes = {}, .partition = partition}},
                 .tombstonePartitions = {partition},
                 .valueCounts = {{partition, 11}},
                 .gap = gap}};
    }
    static Route route(const Draft& draft, const KeyPast& past, const QString& policy = u"compact"_s) {
        auto destination = destinationWith(nullptr);
        destination.profile.settings = {{u"cleanup.policy"_s, policy}};
        return routeOf(draft, destination, nextMessage(draft, destination), past);
    }

private slots:
    void theKeyIsKnownWhileTheValueIsWrong() {
        QCOMPARE(nextMessage(keyed("{'orderId':", PartFormat::Schema), m_avro).key, "k");
        Draft draft = draftWith("{'orderId':'A-1','status':'PAYED','total':1}");
        draft.key = {.field = u"value.orderId"_s};
        const auto next = nextMessage(draft, m_avro);
        QVERIFY(next.key == "A-1" && !next.isKeyGenerated && next.value.find(u"status"_s)->isWrong);
        draft.key.field = u"value.missing"_s;
        QVERIFY(nextMessage(draft, m_avro).keyState == KeyState::Unknown);
    }

    void aGeneratedKeyIsThatOfThePreviewUnlessItFollowsTheClock() {
        Draft draft = draftWith("{'orderId':{{uuid}},'status':{{any}},'total':1,'placedAt':{{now}}}");
        for (const DraftPart& key : {DraftPart{.text = u"{{uuid}}"_s}, DraftPart{.field = u"value.orderId"_s}}) {
            draft.key = key;
            const auto next = nextMessage(draft, m_avro);
            QVERIFY(next.isKeyGenerated);
            QCOMPARE(next.key, previewDraft(draft, m_avro, 1).rows.first().record->key.value());
        }
        draft.key.field = u"value.placedAt"_s;
        QVERIFY(nextMessage(draft, m_avro).keyState == KeyState::FollowsClock);
    }

    void earlierValuesInAnotherPartitionAreWarnedAbout() {
        const auto together = route(keyed("v"), pastIn(m_home));
        QCOMPARE(together.headline, u"Partition %1"_s.arg(m_home));
        QCOMPARE(together.earlierValues, u"The key\u2019s 11 earlier values are there too."_s);
        const auto apart = route(keyed("v"), pastIn(m_other));
        QVERIFY(apart.partitions == QList{m_home} && apart.otherPartitions == QList{m_other});
        QVERIFY(apart.earlierValues.contains(u"will not replace them"));
        auto deleted = pastIn(m_other);
        deleted.history.places.clear();
        QVERIFY(route(keyed("v"), deleted).earlierValues.startsWith(u"The key has been deleted."));
        QCOMPARE(route(keyed("v"), deleted, u"delete"_s).otherPartitions, QList{m_other});
        QCOMPARE(route(draftWith("v", PartFormat::Text), {}).headline, u"Any partition"_s);
    }

    void aTombstoneFollowsItsKeyUnlessThePartitionIsChosen() {
        Draft draft = keyed("", PartFormat::Null);
        QCOMPARE(route(draft, pastIn(m_other)).partitions, QList{m_other});
        QCOMPARE(route(draft, pastIn(m_other)).tombstoneEffect,
                 u"Deletes the key k: 11 values in partition %1."_s.arg(m_other));
        const auto uncompacted = route(draft, pastIn(m_other), u"delete"_s);
        QCOMPARE(uncompacted.partitions, QList{m_home});
        QCOMPARE(uncompacted.tombstoneEffect, u"Sends a null value. Nothing is deleted."_s);
        draft.partition = m_home;
        QVERIFY(route(draft, pastIn(m_other)).tombstoneEffect.startsWith(u"Deletes nothing"));
        QCOMPARE(route(draft, pastIn(m_other)).otherPartitions, QList{m_other});
    }

    void aPartialHistoryPromisesNothing() {
        const auto partial = pastIn(m_home, u"it is too large"_s);
        QCOMPARE(partial.countText(), u"At least 11 values"_s);
        QVERIFY(!partial.latest() && pastIn(m_home).latest());
        QVERIFY(route(keyed("v"), partial).earlierValues.contains(u"may have values in another partition"));
        QCOMPARE(route(keyed("", PartFormat::Null), partial).headline, u"Where the key is stored"_s);
        const KeyPast counting{KeyPast::State::Reading, 11};
        QCOMPARE(counting.countText(), u"At least 11 values, still counting"_s);
        QCOMPARE(route(keyed("v"), counting).earlierValues, QString());
    }

    void aSummaryKeepsPlaceholders() {
        QCOMPARE(summaryOfText(u"{\n \"tier\": \"GOLD\",\n \"points\": {{integer 1..9}}\n}"_s),
                 u"tier GOLD  points {{integer 1..9}}"_s);
        QCOMPARE(summaryOfText(u"plain\nwords"_s), u"plain words"_s);
    }
};

SAMSA_TEST(RouteTest)
#include "route_test.moc"
