// Changing settings: units, undo, secrets, and what retention and compaction will remove.
#include "models/changes/interrupt_gate.h"
#include "models/topics/alter_config.h"
#include "models/topics/delete_topic.h"
#include "tests/models/topics/topic_rig.h"
#include "tests/support/test_registry.h"

#include <QJsonDocument>

using namespace models;
using namespace models::topics;
using namespace Qt::StringLiterals;
using operations::Safety;

namespace {

constexpr qint64 kThreeHoursMs = 3LL * 3'600'000;

/// Like Apache Kafka, it names no default for a topic's retention.ms. It also calls compression.type a secret.
class ReticentAdmin : public wire::AdminClient {
public:
    using AdminClient::AdminClient;
    bool hidesBrokers = false;

    Result<QList<client::ConfigEntry>> configs(const client::ConfigResource& resource) override {
        if (hidesBrokers && resource.kind == client::ResourceKind::Broker)
            return fail(ErrorCode::NotAuthorized, {}, u"denied"_s);
        auto entries = TRY(AdminClient::configs(resource));
        for (auto& entry : entries) {
            if (entry.name == u"retention.ms")
                entry.synonyms.clear();
            if (entry.name == u"compression.type") {
                entry.sensitive = true;
                entry.value.reset();
            }
        }
        return entries;
    }
};

/// Refuses one of the requests of a purge, and notes the settings at the time of the deletion.
class FailingPurgeAdmin : public wire::AdminClient {
public:
    using AdminClient::AdminClient;
    int firstRefusedAlter = 0; ///< Counted from 1.
    bool refusesDeletion = false;
    bool delaysSwitch = false; ///< The first change gets no answer, and is applied after the second.
    QList<client::ConfigChange> delayed;
    QHash<QString, QString> duringDeletion;
    std::function<void()> afterSwitch;

    Result<void> alterConfigs(const client::ApprovedPlan& plan, const client::ConfigResource& resource,
                              const QList<client::ConfigChange>& changes) override {
        if (firstRefusedAlter > 0 && ++m_alters >= firstRefusedAlter)
            return fail(ErrorCode::NotAuthorized, {}, u"denied"_s);
        if (std::exchange(delaysSwitch, false)) {
            delayed = changes;
            return fail(ErrorCode::TimedOut, {}, u"no answer"_s);
        }
        TRY(AdminClient::alterConfigs(plan, resource, changes));
        if (afterSwitch)
            std::exchange(afterSwitch, nullptr)();
        return delayed.isEmpty() ? Result<void>()
                                 : AdminClient::alterConfigs(plan, resource, std::exchange(delayed, {}));
    }
    Result<QList<client::OffsetResult>> deleteRecords(const client::ApprovedPlan& plan,
                                                      const QList<client::DeleteBefore>& cuts) override {
        if (refusesDeletion)
            return fail(ErrorCode::NotAuthorized, {}, u"denied"_s);
        auto answers = AdminClient::deleteRecords(plan, cuts);
        const auto entries = TRY(configs({client::ResourceKind::Topic, cuts.first().partition.topic}));
        for (const auto& entry : entries)
            duringDeletion.insert(entry.name, entry.value.value_or(QString()));
        return answers;
    }

private:
    int m_alters = 0;
};

} // namespace

class SettingOperationsTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::ProcessCluster> m_cluster;
    std::unique_ptr<tests::TopicRig> m_rig;
    QString m_topic;

    [[nodiscard]] operations::Plan set(const char* setting) const {
        return m_rig->plan(u"topic set", {{"topic", m_topic}, {"setting", setting}}).value();
    }
    [[nodiscard]] operations::Plan unset(const char* name) const {
        return m_rig->plan(u"topic unset", {{"topic", m_topic}, {"setting", name}}).value();
    }
    [[nodiscard]] QJsonValue described() const { return m_rig->json(u"topic describe", {{"topic", m_topic}}); }

    [[nodiscard]] std::shared_ptr<FailingPurgeAdmin> compactedWithOldMessages() const {
        if (!m_rig->apply(set("cleanup.policy=compact")) || !m_rig->apply(set("retention.ms=1h")) ||
            !m_rig->write(m_topic, 10, kThreeHoursMs))
            return nullptr;
        auto admin = std::make_shared<FailingPurgeAdmin>(m_rig->cluster.config);
        m_rig->provide<wire::AdminClient>(admin);
        return admin;
    }
    [[nodiscard]] QString ownSettings() const {
        QStringList own;
        const auto entries = wire::AdminClient(m_rig->cluster.config).configs({client::ResourceKind::Topic, m_topic});
        for (const auto& entry : entries.value_or(QList<client::ConfigEntry>()))
            if (entry.source == client::ConfigSource::Topic)
                own.append(entry.name + u'=' + entry.value.value_or(QString()));
        own.sort();
        return own.join(u' ');
    }

private slots:
    void initTestCase() {
        m_cluster = std::make_unique<tests::ProcessCluster>(1, 1, "log.cleaner.backoff.ms=100\n");
        QVERIFY2(m_cluster->start(), m_cluster->logs().c_str());
    }
    void init() {
        m_rig = std::make_unique<tests::TopicRig>(*m_cluster);
        m_topic = QLatin1String(QTest::currentTestFunction());
        QVERIFY(m_rig->create(m_topic));
    }
    void cleanup() { QVERIFY(m_rig->run(DeleteTopic{m_topic})); }
    void cleanupTestCase() {
        m_rig.reset();
        m_cluster.reset();
    }

    void aSettingIsChangedAndUndone() {
        const auto plan = set("retention.ms=2h");
        const operations::PlanLine row{u"retention.ms"_s, u"604800000 (default)"_s, u"7200000"_s,
                                       u"from 7 days to 2 h"_s};
        QCOMPARE(plan.lines, QList<operations::PlanLine>{operations::essential(row)});
        QVERIFY(plan.safety == Safety::Disruptive && plan.warnings.isEmpty());
        QVERIFY(m_rig->apply(plan).value().seen);
        QCOMPARE(described()[u"settings"][0][u"value"].toString(), u"7200000"_s);
        const auto entry = m_rig->lastEntry();
        QCOMPARE(
            entry.undo,
            uR"({"kind":"AlterConfig","name":"%1","resource":0,"settings":[{"name":"retention.ms"}],"version":1})"_s
                .arg(m_topic));
        QCOMPARE(m_rig->planUndo()->lines[0].before, u"7200000"_s);
        QVERIFY(m_rig->undo().value().seen);
        QVERIFY(!described()[u"settings"][0][u"set"].toBool());
        QCOMPARE(m_rig->entries()[1].undoneBy, m_rig->entries()[0].id);
    }

    void badSettingsAreRefused() {
        for (const char* bad : {"no.such=1", "retention.ms", "retention.ms=2 fortnights", "=1"})
            QVERIFY2(!m_rig->plan(u"topic set", {{"topic", m_topic}, {"setting", bad}}), bad);
        QVERIFY(!m_rig->plan(u"topic set", {{"topic", m_topic}}));
    }

    void settingsThatContradictEachOtherAreRefused() {
        QVERIFY(m_rig->apply(set("min.compaction.lag.ms=90d")));
        const char* shorter = "max.compaction.lag.ms=1d";
        const auto why = [](const auto& result) { return result ? QString() : result.error().why; };
        const auto says = u"min.compaction.lag.ms (90 days) must not exceed max.compaction.lag.ms (1 day)"_s;
        QCOMPARE(why(m_rig->plan(u"topic set", {{"topic", m_topic}, {"setting", shorter}})), says);
        QCOMPARE(why(m_rig->query(u"topic compaction", {{"topic", m_topic}, {"set", shorter}})), says);
        QCOMPARE(why(m_rig->plan(u"topic create", {{"name", "copy"}, {"like", m_topic}, {"set", shorter}})), says);
        QVERIFY(m_rig->apply(set("max.compaction.lag.ms=90d")));
    }

    void aNewTopicIsHeldAgainstTheBrokersDefaults() {
        const tests::OperationRig::Given lagging{{"name", "lagging"}, {"set", "max.compaction.lag.ms=1d"}};
        QVERIFY(m_rig->plan(u"topic create", lagging));
        QVERIFY(m_rig->run(u"broker set", {{"broker", "all"}, {"setting", "log.cleaner.min.compaction.lag.ms=2d"}}));
        const auto refused = m_rig->plan(u"topic create", lagging);
        QVERIFY(m_rig->undo());
        QVERIFY(!refused);
        VERIFY_SAYS({refused.error().why}, u"must not exceed");
    }

    void aThrottleCanBeSetAlthoughBrokersDoNotListIt() {
        const tests::OperationRig::Given throttle{{"broker", "1"},
                                                  {"setting", "follower.replication.throttled.rate=1000"}};
        QVERIFY(m_rig->run(u"broker set", throttle));
        QVERIFY(m_rig->undo());
        QVERIFY(!m_rig->plan(u"broker set", {{"broker", "1"}, {"setting", "follower.replication.throttled.rat=1000"}}));
    }

    void aSegmentSizeThatOnlyOldBrokersTakeIsRefused() {
        const char* small = "segment.bytes=100000";
        for (const auto& plan : {m_rig->plan(u"topic set", {{"topic", m_topic}, {"setting", small}}),
                                 m_rig->plan(u"topic create", {{"name", "small"}, {"set", small}})}) {
            QVERIFY(!plan);
            VERIFY_SAYS({plan.error().why}, u"segment.bytes must be at least");
        }
        QVERIFY(m_rig->plan(u"topic set", {{"topic", m_topic}, {"setting", "segment.bytes=1MiB"}}));
    }

    void aSizeLimitIsForEachPartition() {
        const char* limit = "retention.bytes=10GB";
        const auto creation = m_rig->plan(u"topic create", {{"name", "wide"}, {"partitions", "12"}, {"set", limit}});
        VERIFY_SAYS(creation->consequences, u"120 GB");
        QVERIFY(m_rig->apply(*creation));
        VERIFY_SAYS(m_rig->plan(u"topic set", {{"topic", "wide"}, {"setting", "retention.bytes=1GB"}})->consequences,
                    u"12 GB");
        VERIFY_SAYS(
            m_rig->plan(u"broker set", {{"broker", "all"}, {"setting", "log.retention.bytes=1GB"}})->consequences,
            u"each partition");
        QVERIFY(m_rig->run(DeleteTopic{u"wide"_s}));
    }

    void whatOthersChangedIsNotOverwritten() {
        const auto stale = set("retention.ms=3d");
        QVERIFY(m_rig->apply(set("retention.ms=1000")));
        const auto entry = m_rig->lastEntry();
        QVERIFY(m_rig->apply(stale).error().code == ErrorCode::ChangedMeanwhile);
        QVERIFY(m_rig->apply(set("retention.ms=77")));
        VERIFY_SAYS(m_rig->pipeline().planUndo(entry).error().why,
                    u"retention.ms is now 77, but the change set it to 1000");
    }

    void undoNoticesARecreatedTopic() {
        QVERIFY(m_rig->apply(set("retention.ms=1d")) && m_rig->apply(set("retention.ms=14d")));
        const auto entry = m_rig->lastEntry();
        QVERIFY(m_rig->run(DeleteTopic{m_topic}) && m_rig->create(m_topic) && m_rig->apply(set("retention.ms=14d")));
        VERIFY_SAYS(m_rig->pipeline().planUndo(entry).error().why, u"created again");
    }

    void aBareNumberIsExplained() {
        const auto plan = set("retention.ms=7");
        VERIFY_SAYS(plan.lines[0].note, u"7 ms");
        VERIFY_SAYS(plan.warnings, u"only 7 ms");
    }

    void retentionCountsWhatItRemoves() {
        // The last 5 old messages follow newer ones, so retention does not reach them.
        QVERIFY(m_rig->write(m_topic, 60, kThreeHoursMs) && m_rig->write(m_topic, 35) &&
                m_rig->write(m_topic, 5, kThreeHoursMs));
        const auto byTime = set("retention.ms=2h");
        QVERIFY(byTime.safety == Safety::Destructive);
        VERIFY_SAYS(byTime.losses, u"Up to 60 of 100 messages (about 6");
        VERIFY_SAYS(byTime.consequences, u"within 5 min");
        VERIFY_SAYS(byTime.undoText, u"does not bring back");
        VERIFY_SAYS(set("retention.bytes=26kB").losses, u"Up to 75 of 100 messages");
        const auto harmless = set("retention.ms=4h");
        QVERIFY(harmless.losses.isEmpty() && harmless.safety == Safety::Disruptive);
        VERIFY_SAYS(harmless.consequences, u"The first ones reach it in");
        QVERIFY(set("retention.ms=30d").safety == Safety::Safe);
    }

    void aPlanThatRemovedNothingIsNotAppliedOnceItWould() {
        const auto plan = set("retention.ms=2h");
        QVERIFY(m_rig->write(m_topic, 10, kThreeHoursMs));
        QVERIFY(!m_rig->apply(plan));
    }

    void aResetNamesTheDefault() {
        QVERIFY(m_rig->apply(set("retention.ms=1d")));
        QVERIFY(unset("retention.ms").safety == Safety::Safe);
        QVERIFY(m_rig->apply(set("retention.ms=none")) && m_rig->write(m_topic, 10, 100 * kThreeHoursMs));
        const auto admin = std::make_shared<ReticentAdmin>(m_rig->cluster.config);
        m_rig->provide<wire::AdminClient>(admin);
        const auto plan = unset("retention.ms");
        QCOMPARE(plan.lines[0].after, u"604800000 (default)"_s);
        VERIFY_SAYS(plan.losses, u"Up to 10 messages");
        admin->hidesBrokers = true;
        VERIFY_SAYS(unset("retention.ms").losses, u"could not be read");
    }

    void aBrokerDefaultCountsTheTopicsThatInheritIt() {
        QVERIFY(m_rig->write(m_topic, 10, kThreeHoursMs));
        const tests::OperationRig::Given shorter{{"broker", "all"}, {"setting", "log.retention.ms=1h"}};
        VERIFY_SAYS(m_rig->plan(u"broker set", shorter)->losses, u"in "_s + m_topic);
        QVERIFY(m_rig->apply(set("retention.ms=1d")));
        QVERIFY(m_rig->plan(u"broker set", shorter)->safety == Safety::Disruptive);
    }

    void compactionCountsTheActiveSegment() {
        QVERIFY(m_rig->write(m_topic, 100));
        const auto plan =
            m_rig
                ->plan(u"topic set",
                       {{"topic", m_topic}, {"setting", "cleanup.policy=compact,delete"}, {"setting", "segment.ms=1s"}})
                .value();
        QVERIFY(plan.safety == Safety::Destructive);
        VERIFY_SAYS(plan.losses, u"about 90 of 100 messages");
        VERIFY_SAYS(plan.consequences, u"active segments");
        QCOMPARE(plan.headline, plan.losses.first());
        QCOMPARE(plan.affected.value(0).effect,
                 u"Kafka will refuse messages without a key. So far, every message has one."_s);
        const QJsonValue forecast =
            m_rig->json(u"topic compaction", {{"topic", m_topic}, {"set", "cleanup.policy=compact"}})
                .value(u"partitions")[0];
        QCOMPARE(forecast[u"compactableMessages"].toInt(-1), 0);
        QCOMPARE(forecast[u"compactedMessages"].toInt(), 90);

        // A message with a later timestamp rolls the segment.
        QVERIFY(m_rig->apply(plan) && m_rig->write(m_topic, 1, -60'000));
        const auto left = [this] {
            return m_rig->json(u"topic compaction", {{"topic", m_topic}}).value(u"partitions")[0][u"messages"].toInt();
        };
        QTRY_COMPARE_WITH_TIMEOUT(left(), 11, 60'000);
        QCOMPARE(described()[u"topic"][u"messages"][u"certainty"].toString(), u"at-most"_s);
    }

    void theCommandCountsRetentionAndCompactionApart() {
        QVERIFY(m_rig->write(m_topic, 30, kThreeHoursMs));
        const QJsonValue row =
            m_rig
                ->json(u"topic compaction",
                       {{"topic", m_topic}, {"set", "cleanup.policy=compact,delete"}, {"set", "retention.ms=1h"}})
                .value(u"partitions")[0];
        QCOMPARE(row[u"compactableMessages"].toInt(-1), 0);
        QCOMPARE(row[u"compactedMessages"].toInt(), 20);
        QCOMPARE(row[u"beyondRetentionMessages"].toInt(), 30);
    }

    void aCompactedTopicIsPurgedAndGetsItsSettingsBack() {
        // Retention would delete all of these messages, if it applied for a moment.
        const auto admin = compactedWithOldMessages();
        QVERIFY(admin);
        const auto plan = m_rig->plan(u"topic purge", {{"topic", m_topic}, {"offset", "0:4"}}).value();
        QCOMPARE(plan.headline, u"Up to 4 messages will be permanently deleted."_s);
        VERIFY_SAYS(plan.consequences, u"then restores it");
        VERIFY_SAYS(plan.consequences, u"loses its current value");
        QVERIFY(m_rig->apply(plan).value().seen);
        QCOMPARE(admin->duringDeletion.value(u"retention.ms"_s), u"-1"_s);
        QTRY_COMPARE_WITH_TIMEOUT(ownSettings(), u"cleanup.policy=compact retention.ms=3600000"_s, 30'000);
        QCOMPARE(described()[u"topic"][u"messages"][u"value"].toInt(), 6);

        QVERIFY(m_rig->run(u"topic purge", {{"topic", m_topic}}).value().seen);
        QCOMPARE(described()[u"topic"][u"messages"][u"value"].toInt(-1), 0);
        admin->firstRefusedAlter = 1; // An empty topic needs no other policy.
        QVERIFY(m_rig->run(u"topic purge", {{"topic", m_topic}}));
    }

    void aPurgeThatFailsHalfwaySaysWhatIsLeft_data() {
        QTest::addColumn<int>("firstRefusedAlter");
        QTest::addColumn<QString>("says");
        QTest::addColumn<QString>("settings");
        QTest::addColumn<int>("messages");
        const QString restored = u"cleanup.policy=compact retention.ms=3600000"_s;
        QTest::newRow("the switch") << 1 << u"no message was deleted"_s << restored << 10;
        QTest::newRow("the deletion") << 0 << u"the topic's settings were restored"_s << restored << 10;
        QTest::newRow("the policy") << 2 << u"in this order: cleanup.policy=compact, retention.ms=3600000"_s
                                    << u"cleanup.policy=compact,delete retention.ms=-1"_s << 0;
        QTest::newRow("the limits") << 3 << u"may still have retention.ms=-1"_s
                                    << u"cleanup.policy=compact retention.ms=-1"_s << 0;
    }
    void aPurgeThatFailsHalfwaySaysWhatIsLeft() {
        QFETCH(int, firstRefusedAlter);
        QFETCH(QString, says);
        QFETCH(QString, settings);
        QFETCH(int, messages);
        const auto admin = compactedWithOldMessages();
        QVERIFY(admin);
        admin->firstRefusedAlter = firstRefusedAlter;
        admin->refusesDeletion = firstRefusedAlter == 0;
        const auto outcome = m_rig->run(u"topic purge", {{"topic", m_topic}});
        QVERIFY(!outcome);
        VERIFY_SAYS(outcome.error().why, says);
        QCOMPARE(outcome.error().changedNothing, firstRefusedAlter == 1);
        QTRY_COMPARE_WITH_TIMEOUT(ownSettings(), settings, 30'000);
        QCOMPARE(described()[u"topic"][u"messages"][u"value"].toInt(-1), messages);
    }

    void anInterruptedPurgePutsTheSettingsBack() {
        const auto admin = compactedWithOldMessages();
        QVERIFY(admin);
        const auto gate = std::make_shared<changes::InterruptGate>();
        m_rig->provide(gate);
        bool isStopped = false;
        admin->afterSwitch = [&] {
            gate->interrupt([&] {
                isStopped = true;
                admin->cancel();
            });
        };
        const auto outcome = m_rig->run(u"topic purge", {{"topic", m_topic}});
        m_rig->provide(std::make_shared<wire::AdminClient>(m_rig->cluster.config)); // The cleanup needs a live one.
        QVERIFY(!outcome && isStopped);
        VERIFY_SAYS(outcome.error().why, u"the topic's settings were restored");
        QVERIFY(admin->duringDeletion.isEmpty());
        QTRY_COMPARE_WITH_TIMEOUT(ownSettings(), u"cleanup.policy=compact retention.ms=3600000"_s, 30'000);
    }

    void aSwitchThatArrivesLateNeverMeetsTheRetention() {
        const auto admin = compactedWithOldMessages();
        QVERIFY(admin);
        admin->delaysSwitch = true;
        QVERIFY(!m_rig->run(u"topic purge", {{"topic", m_topic}}));
        QTRY_COMPARE_WITH_TIMEOUT(ownSettings(), u"cleanup.policy=compact retention.ms=3600000"_s, 30'000);
    }

    void aPurgeChangesNoSettingsThatItsPlanDidNotShow() {
        QVERIFY(m_rig->write(m_topic, 10));
        const auto plan = m_rig->plan(u"topic purge", {{"topic", m_topic}}).value();
        QVERIFY(m_rig->apply(set("cleanup.policy=compact")));
        const auto outcome = m_rig->apply(plan);
        QVERIFY(!outcome && outcome.error().code == ErrorCode::ChangedMeanwhile);
    }

    void secretsStayOutOfArgumentsAndRecords() {
        const auto refused =
            m_rig->change(u"broker set", {{"broker", "1"}, {"setting", "listener.name.a.ssl.key.password=planted"}});
        QVERIFY(refused.error().why.contains(u"--secrets-file") && !refused.error().toString().contains(u"planted"));
        m_rig->provide<wire::AdminClient>(std::make_shared<ReticentAdmin>(m_rig->cluster.config));
        QVERIFY(!m_rig->change(u"topic set", {{"topic", m_topic}, {"setting", "compression.type=zstd"}}));

        // A form does not know beforehand which settings the broker calls secret.
        const AlterConfig fromForm{{client::ResourceKind::Topic, m_topic},
                                   {{client::ConfigChange::Op::Set, u"compression.type"_s, u"zstd"_s}}};
        const auto fromFile =
            m_rig->change(u"topic set", {{"topic", m_topic}, {"secrets", "compression.type=zstd\n"}}).value();
        for (const auto& change : {operations::Change(fromForm), fromFile}) {
            const auto plan = m_rig->plan(change).value();
            QVERIFY(m_rig->apply(plan).value().seen);
            const auto entry = m_rig->lastEntry();
            const QString stored = entry.before + entry.after + entry.command + entry.detail + entry.undo +
                                   plan.samsaCommand + QString::fromUtf8(QJsonDocument(plan.change->toJson()).toJson());
            QVERIFY2(!stored.contains(u"zstd"), qPrintable(stored));
        }
    }

    void groupsHaveSettings() {
        QVERIFY(
            m_rig->run(u"group set", {{"group", "a,b"}, {"setting", "consumer.session.timeout.ms=50s"}}).value().seen);
        QCOMPARE(m_rig->json(u"group settings", {{"group", "a,b"}}).value(u"settings")[0][u"value"].toString(),
                 u"50000"_s);
        QVERIFY(m_rig->undo().value().seen);
    }
};

SAMSA_TEST(SettingOperationsTest)
#include "setting_operations_test.moc"
