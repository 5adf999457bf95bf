// The operations of mirrors on two real clusters. The steps build on each other.
#include "models/changes/cluster_reads.h"
#include "models/mirrors/fail_over.h"
#include "models/mirrors/standby_writes.h"
#include "models/topics/delete_topic.h"
#include "tests/models/mirrors/mirrored_clusters.h"
#include "tests/support/test_registry.h"
#include "tests/ui/maintenance/raw_clients.h"

#include <QJsonArray>

using namespace Qt::StringLiterals;
using models::mirrors::FailOverGroup;
using models::mirrors::MirrorFlow;
using models::mirrors::Policy;

class MirrorClusterTest : public QObject {
    Q_OBJECT
    using Clusters = tests::MirroredClusters;
    using Offsets = QMap<QString, qint64>;
    std::unique_ptr<Clusters> m_clusters;

    static tests::Outcome run(const QString& line) { return tests::samsa(line.split(u' ')); }
    /// The rows of a section, each as the values of these columns with spaces between them.
    static QStringList rowsOf(const tests::Outcome& outcome, const QString& section, const QString& columns) {
        QStringList rows;
        for (const QJsonValue row : outcome.json().value(section).toArray()) {
            QStringList cells;
            for (const auto& column : columns.split(u' '))
                cells.append(row[column].isNull() ? u"-"_s : row[column].toVariant().toString());
            rows.append(cells.join(u' '));
        }
        return rows;
    }
    static MirrorFlow flowOn(models::workbench::Cluster& cluster, const QString& alias, bool inbound = true) {
        auto context = cluster.context();
        const auto found = models::mirrors::findFlows(context).value();
        for (const auto& flow : found.flows)
            if (flow.remote() == alias && flow.isInbound() == inbound)
                return flow;
        return {};
    }
    /// The plan's sentences and notes, or why there is no plan.
    [[nodiscard]] QString planText(const FailOverGroup& change) const {
        const auto plan = m_clusters->west->pipeline()->plan(change);
        if (!plan)
            return plan.error().why;
        QStringList texts = plan->consequences + plan->warnings;
        for (const auto& line : plan->lines)
            texts.append(u"%1=%2 (%3)"_s.arg(line.what, line.after, line.note));
        return texts.join(u'\n');
    }
    [[nodiscard]] Offsets offsetsOf(const QString& group) const {
        auto context = m_clusters->west->context();
        Offsets offsets;
        const auto committed = models::changes::groupOffsets(context, group, false).value();
        for (const auto& each : committed)
            if (each.offset >= 0)
                offsets.insert(models::client::partitionName(each.partition), each.offset);
        return offsets;
    }
#define VERIFY_HAS(text, part) QVERIFY2(QString(text).contains(part), qPrintable(QString(text)))

private slots:
    void initTestCase() { m_clusters = std::make_unique<Clusters>(); }
    void cleanupTestCase() { m_clusters.reset(); }

    void aDelayIsKnownOnlyWhileHeartbeatsArrive() {
        auto& writer = *m_clusters->onWest;
        const auto after = [&](qint64 fromNowMs) {
            writer.heartbeat(u"east.heartbeats"_s, u"west"_s, u"east"_s, fromNowMs);
            return flowOn(*m_clusters->west, u"east"_s);
        };
        const auto silent = after(-600'000);
        QVERIFY(silent.state == MirrorFlow::State::Silent && silent.delayMs.value == -1);
        QCOMPARE(after(600'000).delayMs.value, -1);
        writer.heartbeat(u"heartbeats"_s, u"east"_s, u"west"_s);
        const auto behind = after(-600'000);
        QVERIFY(behind.state == MirrorFlow::State::Behind && behind.delayMs.value >= 600'000);
        const auto copying = after(0);
        QVERIFY(copying.state == MirrorFlow::State::Copying && copying.policy == Policy::Default);
        QCOMPARE(copying.target, u"west"_s);
        QVERIFY((copying.topics == QList<models::mirrors::MirroredTopic>{{u"orders"_s, u"east.orders"_s}}));
        QCOMPARE(rowsOf(run(u"mirror list -c west --json"_s), u"flows"_s, u"source target"_s),
                 QStringList{u"east west"_s});
    }

    void missingTopicsAreFoundWithTheSource() {
        const auto described = run(u"mirror describe --other east -c west --json"_s);
        QCOMPARE(rowsOf(described, u"topics"_s, u"source state"_s),
                 (QStringList{u"refunds missing"_s, u"orders copied"_s}));
        QCOMPARE(rowsOf(described, u"groups"_s, u"group partitions"_s), QStringList{u"billing 1"_s});
        VERIFY_HAS(QString::fromUtf8(run(u"mirror describe --other west -c west"_s).err), u"same cluster");
    }

    void aComparisonPairsCopiesWithTheirOriginals() {
        QCOMPARE(run(u"mirror compare east -c west --only settings --only acls --only schemas"_s).code, 0);
        QFile schema(m_clusters->home.path() + u"/a.avsc"_s);
        QVERIFY(schema.open(QIODevice::WriteOnly) && schema.write("\"string\"") > 0 && schema.flush());
        for (const auto& line :
             {u"topic set orders retention.ms=99999999 -c east"_s, u"schema add a-value %1 -c east"_s,
              u"schema add b-value %1 -c east"_s, u"schema add b-value %1 -c west"_s,
              u"schema set-compatibility FULL --subject b-value -c west"_s})
            QCOMPARE(run(QString(line).replace(u"%1"_s, schema.fileName()) + u" --yes"_s).code, 0);
        const auto compared = run(u"mirror compare east -c west --json"_s);
        QCOMPARE(compared.code, 3);
        QCOMPARE(rowsOf(compared, u"topics"_s, u"name here"_s), QStringList{u"refunds -"_s});
        QCOMPARE(rowsOf(compared, u"settings"_s, u"name what other"_s),
                 QStringList{u"east.orders retention.ms 99999999"_s});
        QCOMPARE(rowsOf(compared, u"schemas"_s, u"name what"_s),
                 (QStringList{u"a-value subject"_s, u"b-value compatibility"_s}));
        QCOMPARE(rowsOf(run(u"mirror compare west -c east --json"_s), u"topics"_s, u"name other"_s),
                 QStringList{u"refunds -"_s});
        QCOMPARE(rowsOf(run(u"mirror compare east -c west --same-names --json"_s), u"topics"_s, u"name"_s).size(), 3);

        const auto unread = run(u"mirror compare east --only schemas --json -b localhost:%1"_s.arg(
                                    m_clusters->west->info().config.bootstrapServers.section(u':', -1)) +
                                u" --registry http://127.0.0.1:1"_s);
        QCOMPARE(unread.code, 3);
        QCOMPARE(unread.json().value(u"certainty")[u"schemas"][u"certainty"].toString(), u"unknown"_s);
    }

    void aFailoverIsPlannedAppliedAndUndone() {
        const FailOverGroup change{{u"billing"_s, {}, u"east"_s}};
        const QString text = planText(change);
        VERIFY_HAS(text, u"Messages read again: up to 42.");
        VERIFY_HAS(text, u"east.orders-0=405 (450 on the source, 37 read again)");
        VERIFY_HAS(text, u"starts at the beginning of east.orders-1");
        const auto applied = Clusters::apply(*m_clusters->west, change);
        QVERIFY(applied && applied->seen);
        QCOMPARE(offsetsOf(u"billing"_s), (Offsets{{u"east.orders-0"_s, 405}, {u"east.orders-1"_s, 0}}));
        VERIFY_HAS(planText(change), u"can already continue");
        QCOMPARE(run(u"undo %1 --yes"_s.arg(applied->auditRow)).code, 0);
        QCOMPARE(offsetsOf(u"billing"_s), Offsets());
        VERIFY_HAS(planText({{u"biling"_s}}), u"no checkpoint from east");
    }

    void aGroupFailsBackWithoutSkippingAMessage() {
        m_clusters->checkpoint(u"returning"_s);
        Clusters::commit(*m_clusters->east, u"returning"_s, u"orders"_s, 1, 5);
        QVERIFY(run(u"mirror way-back west -c east"_s).err.contains("--since"));
        m_clusters->onWest->messages(u"orders"_s, 0, 7, -60'000); // The producers move before the group.
        QCOMPARE(run(u"mirror fail-over returning -c west --yes"_s).code, 0);
        Clusters::commit(*m_clusters->west, u"returning"_s, u"east.orders"_s, 0, 480);
        const auto guide = run(u"mirror way-back west -c east --json"_s);
        const QJsonValue written = guide.json().value(u"written")[0];
        QCOMPARE(written[u"home"][u"value"].toInt(-1), 0);
        QCOMPARE(written[u"standby"][u"value"].toInt(), 7);
        const QString steps = rowsOf(guide, u"steps"_s, u"text"_s).join(u'\n');
        VERIFY_HAS(steps, u"samsa mirror generate west --topic orders --source-alias west --target-alias east");
        VERIFY_HAS(steps, u"samsa mirror fail-back returning --standby west -c east");

        const QString failBack = u"mirror fail-back returning --standby west -c east --yes"_s;
        QVERIFY(!run(failBack + u" --plan"_s).out.contains("HARM"));
        Clusters::commit(*m_clusters->west, u"returning"_s, u"east.orders"_s, 1, 3);
        QCOMPARE(run(failBack).code, 3);
        const auto back = run(failBack + u" --allow duplicates"_s);
        VERIFY_HAS(QString::fromUtf8(back.out), u"Messages read again: up to 75.");
        VERIFY_HAS(QString::fromUtf8(back.out), u"No offset sync leads back to orders-1");
        // The last sync before 480 pairs 404 with 412. Partition 1 keeps its old offset.
        const auto home = run(u"group describe returning -c east --json"_s);
        QCOMPARE(rowsOf(home, u"partitions"_s, u"committed"_s), (QStringList{u"413"_s, u"5"_s}));
        QCOMPARE(run(u"topic delete orders -c west --yes"_s).code, 0);
    }

    void withTheSameNamesAComparisonFindsWhatTheStandbyGot() {
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        const auto timeOf = [nowMs](int minute) { return nowMs - (60 - minute) * 60'000LL; };
        const auto write = [&](tests::MirrorWriter& writer, const QList<int>& minutes) {
            for (const int minute : minutes)
                writer.recordAt(u"stock"_s, "key", "value", timeOf(minute));
        };
        const auto compare = [&] {
            auto home = m_clusters->east->context(), standby = m_clusters->west->context();
            return models::mirrors::findStandbyWrites(home, standby, u"stock"_s, nowMs).value();
        };
        Clusters::createTopic(*m_clusters->east, u"stock"_s);
        Clusters::createTopic(*m_clusters->west, u"stock"_s);
        write(*m_clusters->onEast, {1, 2, 3, 4});
        write(*m_clusters->onWest, {1, 2, 3, 3});
        QCOMPARE(compare().count, 0);

        // The producers move. When east is back, the mirror copies the rest, and one more message.
        write(*m_clusters->onEast, {30});
        write(*m_clusters->onWest, {10, 11, 4, 30, 31});
        const auto found = compare();
        QCOMPARE(found.count, 3);
        QCOMPARE(found.oldestMs, timeOf(10));
        QCOMPARE(found.copiesSince, 1);
        QVERIFY(!found.comparedFromMs);

        QCOMPARE(run(u"topic purge stock --offset 0:2 -c east --yes"_s).code, 0);
        QCOMPARE(compare().count, 3);
        QVERIFY(compare().comparedFromMs > timeOf(2));
        QCOMPARE(run(u"topic set stock cleanup.policy=compact -c east --yes"_s).code, 0);
        QCOMPARE(compare().count, 1);
        QCOMPARE(run(u"topic delete stock -c east --yes"_s).code + run(u"topic delete stock -c west --yes"_s).code, 0);
    }

    void aGroupThatMovedBackOnTheSourceStartsEarlier() {
        m_clusters->checkpoint(u"audit"_s);
        Clusters::commit(*m_clusters->east, u"audit"_s, u"orders"_s, 0, 150);
        VERIFY_HAS(planText({{u"audit"_s, {}, u"east"_s}}), u"east.orders-0=102 (150 on the source, 40 read again)");
    }

    void aSourceThatDoesNotKnowTheGroupConfirmsNothing() {
        m_clusters->checkpoint(u"deleted"_s);
        const QString text = planText({{u"deleted"_s, {}, u"east"_s}});
        VERIFY_HAS(text, u"east shows no offset of the group in orders-0");
        VERIFY_HAS(text, u"This leaves out 1 partition");
    }

    void laterOffsetsOnTheTargetAreKeptAndExplained() {
        m_clusters->checkpoint(u"search"_s);
        Clusters::commit(*m_clusters->west, u"search"_s, u"east.orders"_s, 0, 480);
        FailOverGroup change{{u"search"_s}};
        VERIFY_HAS(planText(change), u"in east.orders-0, which are 75 ahead");
        Clusters::must(*m_clusters->west, change);
        QCOMPARE(offsetsOf(u"search"_s).value(u"east.orders-0"_s), 480);
        change.request.rewind = true;
        Clusters::must(*m_clusters->west, change);
        QCOMPARE(offsetsOf(u"search"_s).value(u"east.orders-0"_s), 405);
    }

    void aRunningGroupIsRefused() {
        m_clusters->checkpoint(u"busy"_s);
        tests::RawClients clients(m_clusters->west->info().config);
        bool joined = false;
        const auto join = [&] { return joined = joined || clients.joinConsumerGroup(u"busy"_s, u"east.orders"_s); };
        QVERIFY(QTest::qWaitFor(join, 60'000));
        VERIFY_HAS(planText({{u"busy"_s}}), u"stop them before failing over");
    }

    void theSourceSeesItsFlowByTheOffsetSyncs() {
        QCOMPARE(flowOn(*m_clusters->west, u"east"_s, false).target, QString());
        m_clusters->onEast->offsetSync(u"mm2-offset-syncs.west.internal"_s, u"orders"_s, 0, 412, 404);
        const auto flow = flowOn(*m_clusters->east, u"west"_s, false);
        QCOMPARE(flow.source, u"east"_s);
        QCOMPARE(flow.topics.size(), 1);
        QCOMPARE(flow.delayMs.value, -1);
        QCOMPARE(rowsOf(run(u"mirror describe --other west -c east --json"_s), u"topics"_s, u"source state"_s).first(),
                 u"refunds missing"_s);
    }

    void aDeadSourceDoesNotStopAFailover() {
        m_clusters->onEast.reset();
        QCOMPARE(run(u"cluster down east"_s).code, 0);
        const auto planned = run(u"mirror fail-over billing --source east -c west --plan"_s);
        QCOMPARE(planned.code, 0);
        const QString text = QString::fromUtf8(planned.out).simplified();
        VERIFY_HAS(text, u"east could not be asked");
        VERIFY_HAS(text, u"Messages read again: about 37");
        VERIFY_HAS(text, u"This leaves out 1 partition");
    }

    void aRecreatedCopyStartsAtItsBeginning() {
        Clusters::must(*m_clusters->west, models::topics::DeleteTopic{u"east.orders"_s});
        Clusters::createTopic(*m_clusters->west, u"east.orders"_s, 2);
        VERIFY_HAS(planText({{u"billing"_s}}), u"east.orders-0=0 (the checkpoint does not fit");
        tests::MirrorWriter(m_clusters->west->info().config).messages(u"east.orders"_s, 0, 600, 0);
        VERIFY_HAS(planText({{u"billing"_s}}), u"east.orders-0=0 (the checkpoint does not fit");
    }

    void otherPoliciesAndSeparatorsAreRecognized() {
        auto& writer = *m_clusters->onWest;
        writer.messages(u"us-1__stock"_s, 0, 9);
        writer.heartbeat(u"us-1__heartbeats"_s, u"west"_s, u"us-1"_s);
        writer.checkpoint(u"us-1__checkpoints__internal"_s, u"g"_s, u"us-1__stock"_s, 0, 20, 7);
        writer.messages(u"prices"_s, 0, 9);
        writer.checkpoint(u"north.checkpoints.internal"_s, u"g"_s, u"prices"_s, 0, 20, 4);
        writer.record(u"devices.heartbeats"_s, "sensor-1", "alive");
        writer.heartbeat(u"east.south.heartbeats"_s, u"east"_s, u"south"_s); // A copy of a copy proves no flow.

        QCOMPARE(rowsOf(run(u"mirror list -c west --json"_s), u"flows"_s, u"source policy separator"_s),
                 (QStringList{u"east default ."_s, u"north identity ."_s, u"us-1 default __"_s}));
        VERIFY_HAS(planText({{u"g"_s}}), u"east, north, us-1");
        VERIFY_HAS(planText({{u"g"_s, u"us-1"_s}}), u"us-1__stock-0=7");
        VERIFY_HAS(planText({{u"g"_s, u"north"_s}}), u"prices-0=4");
        VERIFY_HAS(planText({{u"g"_s, u"north"_s}}), u"read again is unknown");
        VERIFY_HAS(planText({{u"g"_s, u"north"_s}}), u"may not know all copies");
    }
#undef VERIFY_HAS
};

SAMSA_TEST(MirrorClusterTest)
#include "mirror_cluster_test.moc"
