// The metadata log in sentences. The records are printed as the engine prints them.
#include "models/lab/metadata_story.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using models::lab::MetadataStory;

class MetadataStoryTest : public QObject {
    Q_OBJECT
    MetadataStory m_story;
    qint64 m_offset = 0;

    void add(const QString& text) { m_story.add({m_offset++, 1000, text.section(u'{', 0, 0), text}); }
    void addOrders() {
        add(u"TopicRecord{name: \"orders\", topicId: qFcY}"_s);
        add(u"ConfigRecord{resourceType: 2, resourceName: \"orders\", name: \"cleanup.policy\", value: ***}"_s);
        for (int i = 0; i < 3; ++i)
            add(u"PartitionRecord{partitionId: %1, topicId: qFcY, replicas: [1, 2, 3], isr: [1, 2, 3]}"_s.arg(i));
    }
    void change(int partition, const QString& inSync, int leader) {
        add(u"PartitionChangeRecord{partitionId: %1, topicId: qFcY, isr: %2, leader: %3, replicas: null}"_s
                .arg(partition)
                .arg(inSync)
                .arg(leader));
    }
    /// The English plural forms are in a translation, which this test does not load.
    [[nodiscard]] QStringList sentences() const {
        QStringList all;
        for (const auto& event : m_story.events())
            all.append(event.sentence().replace(u"(s)"_s, u"s"_s));
        return all;
    }

private slots:
    void init() {
        m_story = {};
        m_offset = 0;
    }

    void aFailureIsFoldedByWhatItDid() {
        addOrders();
        change(0, u"[1, 2]"_s, -2);
        change(1, u"[2, 1]"_s, 2);
        change(2, u"[1, 2]"_s, -2);
        add(u"BrokerRegistrationChangeRecord{brokerId: 3, brokerEpoch: 10, fenced: 1, inControlledShutdown: 0}"_s);
        add(u"RemoveTopicRecord{topicId: qFcY}"_s);
        QCOMPARE(sentences(),
                 (QStringList{u"Topic orders was created with 3 partitions"_s,
                              u"Broker 3 left the in-sync replicas of 3 partitions of orders"_s,
                              u"Broker 2 became the leader of orders-1"_s,
                              u"Broker 3 was taken out of service (fenced)"_s, u"Topic orders was deleted"_s}));
        QCOMPARE(m_story.events()[0].records.size(), 5);
        QVERIFY(m_story.events()[1].matches({u"ORDERS-2"_s, u"left"_s}) && !m_story.events()[2].matches({u"-2"_s}));
        QCOMPARE(m_story.summary().figures[0].value, u"1"_s);
    }

    void repeatedChangesOfAPartitionKeepTheirOrder() {
        addOrders();
        for (const int leader : {2, -1, 2})
            change(0, u"null"_s, leader);
        QCOMPARE(sentences().mid(1),
                 (QStringList{u"Broker 2 became the leader of orders-0"_s, u"No leader was left for orders-0"_s,
                              u"Broker 2 became the leader of orders-0"_s}));
    }

    void aPartitionThatIsWrittenAgainWasNotAdded() {
        addOrders();
        add(u"PartitionRecord{partitionId: 0, topicId: qFcY, replicas: [1, 2, 3], isr: [1, 2, 3]}"_s);
        QCOMPARE(sentences(),
                 (QStringList{u"Topic orders was created with 3 partitions"_s, u"The controller updated orders-0"_s}));
    }

    void noRecordIsDropped() {
        add(u"NoOpRecord{}"_s);
        add(u"NoOpRecord{}"_s);
        add(u"ZkMigrationStateRecord{zkMigrationState: 1}"_s);
        add(u"TopicRecord{name: \"cut"_s);
        change(7, u"null"_s, -2);
        QCOMPARE(sentences(),
                 (QStringList{u"The controller wrote 2 no-op records, which change nothing"_s,
                              u"ZkMigrationStateRecord"_s, u"TopicRecord"_s, u"The controller updated qFcY-7"_s}));
    }

    void namesKeepTheirSpecialCharacters() {
        add(u"UserScramCredentialRecord{name: \"j\\xc3\\xb6rg, \\\"%2\\\"}\", mechanism: 1, salt: ***}"_s);
        add(u"ClientQuotaRecord{entity: [{entityType: \"user\", entityName: null}], key: \"k\", value: 5, remove: false}"_s);
        QCOMPARE(sentences(), (QStringList{u"A password was set for user jörg, \"%2\"}"_s,
                                           u"The quota k of user <default> was set to 5"_s}));
    }

    void aLogWithoutItsStartClaimsNoExactCounts() {
        m_offset = 900;
        m_story.nameTopic(u"qFcY"_s, u"orders"_s);
        change(1, u"[2, 1]"_s, -2);
        QCOMPARE(sentences(), QStringList{u"The in-sync replicas of orders-1 changed to 1, 2"_s});
        QVERIFY(m_story.summary().figures[0].doubt.startsWith(u"The true figure may be higher"));
    }
};

SAMSA_TEST(MetadataStoryTest)
#include "metadata_story_test.moc"
