// Creating, listing, purging and deleting topics, through the pipeline.
#include "models/operations/harm.h"
#include "models/topics/add_partitions.h"
#include "models/topics/create_topic.h"
#include "models/topics/delete_records.h"
#include "models/topics/delete_topic.h"
#include "tests/models/topics/topic_rig.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QSemaphore>

using namespace models;
using namespace models::topics;
using namespace Qt::StringLiterals;
using operations::Safety;

namespace {

/// Its offsets arrive only once the groups have been requested, as if one broker kept both waiting.
class OverlappingAdmin : public wire::AdminClient {
public:
    using AdminClient::AdminClient;
    bool overlapped = false;

    Result<QList<client::OffsetResult>> offsetsQuickly(const QList<client::OffsetQuery>& queries) override {
        overlapped = overlapped || m_groupsRequested.tryAcquire(1, 20'000);
        return AdminClient::offsetsQuickly(queries);
    }
    Result<QList<client::GroupListing>> groups() override {
        m_groupsRequested.release();
        return AdminClient::groups();
    }

private:
    QSemaphore m_groupsRequested;
};

/// Partition 1 of every topic has no leader, and a group reads the topic "read".
class OfflineAdmin : public wire::AdminClient {
public:
    using AdminClient::AdminClient;
    bool askedOffline = false;

    Result<client::ClusterMetadata> metadata() override {
        auto all = TRY(AdminClient::metadata());
        for (auto& topic : all.topics)
            if (topic.partitions.size() > 1)
                topic.partitions[1].leader = -1;
        return all;
    }
    Result<QList<client::OffsetResult>> offsetsQuickly(const QList<client::OffsetQuery>& queries) override {
        for (const auto& query : queries)
            askedOffline = askedOffline || query.partition.partition == 1;
        return AdminClient::offsetsQuickly(queries);
    }
    Result<QList<client::GroupListing>> groups() override {
        return QList<client::GroupListing>{{u"billing"_s, {}, {}, false}};
    }
    Result<QList<client::CommittedOffset>> committed(const QString&) override {
        return QList<client::CommittedOffset>{{{u"read"_s, 0}, 5, -1, {}, std::nullopt}};
    }
};

} // namespace

class TopicOperationsTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::ProcessCluster> m_cluster;
    std::unique_ptr<tests::TopicRig> m_rig;

private slots:
    void initTestCase() {
        m_cluster = std::make_unique<tests::ProcessCluster>(1, 1);
        QVERIFY2(m_cluster->start(), m_cluster->logs().c_str());
    }
    void init() { m_rig = std::make_unique<tests::TopicRig>(*m_cluster); }
    void cleanupTestCase() {
        m_rig.reset();
        m_cluster.reset();
    }

    void createsATopicAndUndoesIt() {
        const auto plan =
            m_rig
                ->plan(u"topic create",
                       {{"name", "payments"}, {"partitions", "6"}, {"replicas", "1"}, {"set", "retention.ms=2h"}})
                .value();
        QCOMPARE(
            plan.command,
            u"kafka-topics.sh --bootstrap-server %1 --create --topic payments --partitions 6 --replication-factor 1 --config retention.ms=7200000"_s
                .arg(m_rig->cluster.config.bootstrapServers));
        QCOMPARE(plan.samsaCommand,
                 u"samsa topic create payments --partitions 6 --replicas 1 --set retention.ms=7200000 -c dev"_s);
        QVERIFY(plan.safety == Safety::Safe);
        QVERIFY(!m_rig->query(u"topic describe", {{"topic", "payments"}}));
        QVERIFY(m_rig->apply(plan).value().seen);
        QCOMPARE(m_rig->lastEntry().kind, u"CreateTopic"_s);
        QCOMPARE(m_rig->lastEntry().undo, uR"({"kind":"DeleteTopic","topic":"payments","version":1})"_s);
        QVERIFY(m_rig->plan(CreateTopic{{u"payments"_s, 1, 1, {}}}).error().code == ErrorCode::AlreadyExists);

        const auto clone =
            m_rig->plan(u"topic create", {{"name", "clone"}, {"like", "payments"}, {"partitions", "2"}}).value();
        QCOMPARE(clone.samsaCommand,
                 u"samsa topic create clone --partitions 2 --replicas 1 --set retention.ms=7200000 -c dev"_s);
        QVERIFY(m_rig->undo().value().seen);
        QVERIFY(!m_rig->query(u"topic describe", {{"topic", "payments"}}));
    }

    void refusesImpossibleTopics() {
        for (const auto& name : {QString(), u"a b"_s, u"\u00e4"_s, u".."_s, QString(250, u'a')})
            QVERIFY2(!m_rig->plan(CreateTopic{{name, 1, 1, {}}}), qPrintable(name));
        QVERIFY(!m_rig->plan(CreateTopic{{u"x"_s, 1, 4, {}}}));
        QVERIFY(!m_rig->change(u"topic create", {{"name", "x"}, {"partitions", "0"}}));
    }

    void shellsReadTheCommand() {
        VERIFY_SAYS(m_rig->plan(CreateTopic{{u"t"_s, 1, 1, {{u"cleanup.policy"_s, u"it's"_s}}}})->command,
                    u"'cleanup.policy=it'\\''s'");
    }

    void deletingNamesWhatIsLost() {
        QVERIFY(m_rig->create(u"read"_s) && m_rig->write(u"read"_s, 300));
        m_rig->provide<wire::AdminClient>(std::make_shared<OfflineAdmin>(m_rig->cluster.config));
        // The plan asks for the members of billing, which creates __consumer_offsets with a partition offline.
        QCOMPARE(m_rig->json(u"topic describe", {{"topic", "read"}}).value(u"groups")[0][u"group"].toString(),
                 u"billing"_s);
        const auto plan = m_rig->plan(DeleteTopic{u"read"_s}).value();
        QVERIFY(plan.safety == Safety::Destructive && !plan.undo);
        QCOMPARE(plan.typeToConfirm, u"read"_s);
        QCOMPARE(plan.headline, u"The topic and up to 300 messages will be permanently deleted."_s);
        QCOMPARE(plan.losses, QStringList{plan.headline});
        QCOMPARE(plan.affected.value(0).name, u"billing"_s);
        VERIFY_SAYS(plan.warnings, u"billing");
    }

    void deletingTheRegistrysTopicSaysSo() {
        QVERIFY(m_rig->create(u"_schemas"_s));
        VERIFY_SAYS(textsOf(m_rig->plan(DeleteTopic{u"_schemas"_s})->harms), u"schema registry");
    }

    void anEmptyTopicMustStillBeEmpty() {
        QVERIFY(m_rig->create(u"empty"_s));
        const auto plan = m_rig->plan(DeleteTopic{u"empty"_s}).value();
        VERIFY_SAYS(plan.consequences, u"It contains no messages.");
        QVERIFY(m_rig->write(u"empty"_s, 1));
        QVERIFY(m_rig->apply(plan).error().code == ErrorCode::ChangedMeanwhile);
        QVERIFY(m_rig->query(u"topic describe", {{"topic", "empty"}}));
    }

    void aDeletionAsksForOffsetsAndGroupsAtOnce() {
        QVERIFY(m_rig->create(u"overlap"_s));
        const auto admin = std::make_shared<OverlappingAdmin>(m_rig->cluster.config);
        m_rig->provide<wire::AdminClient>(admin);
        QVERIFY(m_rig->plan(DeleteTopic{u"overlap"_s}));
        QVERIFY(admin->overlapped);
    }

    void anOfflineTopicIsNotWaitedForOrCalledEmpty() {
        QVERIFY(m_rig->create(u"offline"_s, "2"));
        const auto whileOnline = m_rig->plan(DeleteTopic{u"offline"_s}).value();
        const auto admin = std::make_shared<OfflineAdmin>(m_rig->cluster.config);
        m_rig->provide<wire::AdminClient>(admin);
        const auto plan = m_rig->plan(DeleteTopic{u"offline"_s}).value();
        QVERIFY(plan.consequences.isEmpty() && !admin->askedOffline);
        VERIFY_SAYS(plan.losses, u"could not be counted, because partition 1 could not be read (no leader)");
        QVERIFY(!m_rig->plan(DeleteRecords{u"offline"_s, {}}));
        QVERIFY(m_rig->plan(u"topic purge", {{"topic", "offline"}, {"offset", "0:end"}}));
        QVERIFY(!m_rig->apply(whileOnline));
        QVERIFY(m_rig->apply(plan));
    }

    void severalTopicsMakeOnePlan() {
        QVERIFY(m_rig->create(u"one"_s) && m_rig->create(u"t.wo"_s) && m_rig->write(u"one"_s, 5) &&
                m_rig->write(u"t.wo"_s, 5));
        QVERIFY(!m_rig->plan(u"topic delete", {{"topic", "one"}, {"topic", "gone"}}));
        const auto plan = m_rig->plan(u"topic delete", {{"topic", "one"}, {"topic", "t.wo"}}).value();
        QCOMPARE(plan.lines.size(), 4);
        QCOMPARE(plan.lines[0].what, u"one"_s);
        QCOMPARE(plan.lines[1].what, u"one: Messages"_s);
        QCOMPARE(plan.typeToConfirm, u"dev"_s);
        VERIFY_SAYS(plan.losses, u"p to 5 messages");
        VERIFY_SAYS(plan.command, u"--delete --topic one\nkafka-topics.sh");
        VERIFY_SAYS(plan.command, u"--delete --topic 't\\.wo'");
        QVERIFY(m_rig->apply(plan).value().seen);
        QCOMPARE(m_rig->lastEntry().kind, u"DeleteTopic"_s);
        QCOMPARE(m_rig->lastEntry().target, u"one, t.wo"_s);
    }

    void partitionsAreAddedOnlyToTheSameTopic() {
        QVERIFY(m_rig->create(u"grown"_s));
        QVERIFY(!m_rig->plan(AddPartitions{u"grown"_s, 1}));
        const auto plan = m_rig->plan(AddPartitions{u"grown"_s, 6}).value();
        QCOMPARE(plan.typeToConfirm, QString());
        m_rig->production = true;
        QCOMPARE(m_rig->plan(AddPartitions{u"grown"_s, 6})->typeToConfirm, u"grown"_s);
        m_rig->production = false;
        QVERIFY(m_rig->run(DeleteTopic{u"grown"_s}) && m_rig->create(u"grown"_s));
        VERIFY_SAYS(m_rig->apply(plan).error().why, u"created again");
        QVERIFY(m_rig->run(AddPartitions{u"grown"_s, 6}).value().seen);
    }

    void aPurgeKeepsWhatArrivesLater() {
        QVERIFY(m_rig->create(u"purged"_s) && m_rig->write(u"purged"_s, 20, 7'200'000) &&
                m_rig->write(u"purged"_s, 10));
        VERIFY_SAYS(m_rig->plan(u"topic purge", {{"topic", "purged"}, {"before", "1 h ago"}})->losses,
                    u"Up to 20 messages");
        for (const char* bad : {"0", "0:-1", "a:1", "0:31", "1:0"})
            QVERIFY2(!m_rig->plan(u"topic purge", {{"topic", "purged"}, {"offset", bad}}), bad);
        const auto plan = m_rig->plan(u"topic purge", {{"topic", "purged"}}).value();
        QCOMPARE(plan.samsaCommand, u"samsa topic purge purged --offset 0:30 -c dev"_s);
        QVERIFY(m_rig->write(u"purged"_s, 4));
        QVERIFY(m_rig->apply(plan).value().seen);
        QCOMPARE(m_rig->json(u"topic describe", {{"topic", "purged"}}).value(u"topic")[u"messages"][u"value"].toInt(),
                 4);
    }

    void theListFindsTheLargestTopic() {
        QVERIFY(m_rig->create(u"size-a"_s) && m_rig->create(u"size-b"_s) && m_rig->write(u"size-b"_s, 50));
        const QJsonValue plain = m_rig->json(u"topic list", {{"pattern", "size-?"}}).value(u"topics");
        QCOMPARE(plain.toArray().size(), 2);
        QVERIFY(plain[0][u"name"] == u"size-a"_s && plain[0][u"bytes"].isUndefined());
        const QJsonValue largest =
            m_rig->json(u"topic list", {{"pattern", "size-"}, {"sizes", "true"}}).value(u"topics")[0];
        QCOMPARE(largest[u"name"].toString(), u"size-b"_s);
        QCOMPARE(largest[u"messages"][u"value"].toInt(), 50);
        QVERIFY(largest[u"bytes"][u"value"].toInt() > 50'000);
    }

    void theListTellsHowTopicsAreUsed() {
        constexpr qint64 kTwoDaysMs = 2LL * 86'400'000;
        QVERIFY(m_rig->create(u"use-empty"_s) && m_rig->create(u"use-old"_s, "2") && m_rig->create(u"use-purged"_s));
        QVERIFY(m_rig->write(u"use-old"_s, 100, kTwoDaysMs) && m_rig->write(u"use-purged"_s, 1));
        QVERIFY(m_rig->run(u"topic purge", {{"topic", "use-purged"}}));
        const QJsonValue topics = m_rig->json(u"topic list", {{"pattern", "use-*"}, {"use", "true"}}).value(u"topics");
        const QJsonValue empty = topics[0];
        QVERIFY(empty[u"lastWrite"][u"value"].isNull() && empty[u"lastWrite"][u"certainty"] == u"exact"_s);
        QCOMPARE(empty[u"readers"][u"value"], QJsonValue(QJsonArray()));
        const QJsonValue old = topics[1];
        const auto written = QDateTime::fromString(old[u"lastWrite"][u"value"].toString(), Qt::ISODateWithMs);
        QCOMPARE(written.msecsTo(QDateTime::currentDateTime()) / 3'600'000, 48);
        QCOMPARE(old[u"format"][u"value"].toString(), u"text"_s);
        QCOMPARE(topics[2][u"lastWrite"][u"certainty"].toString(), u"unknown"_s);
    }

    void aPatternTakesOnlyWhatItsPlanLists() {
        for (const auto* name : {"pat-1", "pat-2", "pat-connect-offsets", "pat-store-changelog", "other-pat-1"})
            QVERIFY(m_rig->create(QString::fromLatin1(name)));
        QVERIFY(m_rig->plan(u"topic delete", {{"topic", "__*"}}).error().code == models::ErrorCode::NotFound);
        QVERIFY(m_rig->plan(u"topic purge", {{"topic", "no-such-*"}}).error().code == models::ErrorCode::NotFound);
        QCOMPARE(m_rig->plan(u"topic delete", {{"topic", "pat-*-changelog"}}).value().target, u"pat-store-changelog"_s);
        QCOMPARE(m_rig->plan(u"topic set", {{"topic", "pat-?"}, {"setting", "retention.ms=9d"}}).value().target,
                 u"pat-1, pat-2"_s);
        const auto plan = m_rig->plan(u"topic delete", {{"topic", "pat-*"}}).value();
        QCOMPARE(plan.target, u"pat-1, pat-2"_s);
        QVERIFY(m_rig->create(u"pat-3"_s));
        QVERIFY(m_rig->apply(plan).value().seen);
        const QJsonValue left = m_rig->json(u"topic list", {{"pattern", "pat-*"}}).value(u"topics");
        QCOMPARE(left.toArray().size(), 3);
        QCOMPARE(left[0][u"name"].toString(), u"pat-3"_s);
    }
};

SAMSA_TEST(TopicOperationsTest)
#include "topic_operations_test.moc"
