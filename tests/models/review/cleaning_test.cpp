// Compacted topics that are never cleaned. tests/compatibility/workbench/cleanup.py applies the fixes to real brokers.
#include "models/changes/batch_change.h"
#include "models/topics/alter_config.h"
#include "tests/models/review/facts_builder.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::review;
using namespace Qt::StringLiterals;

class CleaningTest : public QObject {
    Q_OBJECT
    const QString m_kind = u"never-compacted"_s;

    static void addCompacted(FactsBuilder& cluster, const QString& topic, const QString& settings,
                             qint64 bytes = 1'000'000) {
        cluster.topic(topic).set(topic, u"cleanup.policy"_s, u"compact"_s);
        cluster.log({topic, 0}, {0, 1000, kTestNowMs - 60'000, kTestNowMs, bytes});
        for (const auto& setting : settings.split(u' ', Qt::SkipEmptyParts))
            cluster.set(topic, setting.section(u'=', 0, 0), setting.section(u'=', 1));
    }

private slots:
    void findsTheCause_data() {
        QTest::addColumn<QString>("topic");
        QTest::addColumn<QString>("settings");
        QTest::addColumn<QString>("cause");
        const auto row = [](const char* settings, const char* cause, const char* topic = "prices") {
            QTest::addRow("%s %s", topic, settings)
                << QString::fromUtf8(topic) << QString::fromUtf8(settings) << QString::fromUtf8(cause);
        };
        row("min.compaction.lag.ms=7776000000", "min-lag");
        row("min.cleanable.dirty.ratio=1.0", "dirty-ratio");
        row("min.cleanable.dirty.ratio=0.99", "dirty-ratio");
        row("segment.ms=31536000000", "active-segment");
        row("cleanup.policy=compact,delete retention.ms=-1 min.cleanable.dirty.ratio=1", "dirty-ratio");
        row("cleanup.policy=compact,delete retention.ms=9223372036854775807 min.cleanable.dirty.ratio=1",
            "dirty-ratio");
        row("min.compaction.lag.ms=9223372036854775807 min.cleanable.dirty.ratio=1 segment.ms=9223372036854775807",
            "min-lag");
        row("retention.ms=-1", "");
        row("min.compaction.lag.ms=604800000", "");
        row("min.cleanable.dirty.ratio=1 max.compaction.lag.ms=86400000", "");
        row("segment.ms=31536000000 max.compaction.lag.ms=86400000", "");
        row("segment.ms=31536000000 segment.bytes=1048576", "");
        row("cleanup.policy=compact,delete min.compaction.lag.ms=7776000000", "");
        row("cleanup.policy=delete retention.ms=-1 min.cleanable.dirty.ratio=1", "");
        row("min.compaction.lag.ms=7776000000", "", "shop-history-changelog");
        row("segment.ms=31536000000", "", "_schemas");
    }
    void findsTheCause() {
        QFETCH(QString, topic);
        QFETCH(QString, settings);
        QFETCH(QString, cause);
        FactsBuilder cluster;
        addCompacted(cluster, topic, settings);
        const auto findings = cluster.findings(m_kind);
        QCOMPARE(findings.size(), cause.isEmpty() ? 0 : 1);
        if (findings.isEmpty())
            return;
        QCOMPARE(findings.first().key, cause);
        QCOMPARE(findings.first().subjects, QStringList{topic});
        const auto fix = changes::partsOf(findings.first().fix.change).first();
        for (const auto& setting : fix.as<topics::AlterConfig>()->changes)
            cluster.set(topic, setting.name, setting.value);
        QVERIFY(cluster.findings(m_kind).isEmpty());
    }

    void oneCauseIsOneFindingWithOnePlan() {
        FactsBuilder cluster;
        addCompacted(cluster, u"prices"_s, u"min.cleanable.dirty.ratio=1"_s, 500'000'000);
        addCompacted(cluster, u"stock"_s, u"min.cleanable.dirty.ratio=1"_s);
        const auto findings = cluster.findings(m_kind);
        QCOMPARE(findings.size(), 1);
        QCOMPARE(findings.first().subjects, (QStringList{u"prices"_s, u"stock"_s}));
        QVERIFY(findings.first().severity == Severity::Moderate);
        QCOMPARE(changes::partsOf(findings.first().fix.change).size(), 2);
    }

    void aBrokerWithoutACleanerMattersOnlyToCompactedTopics() {
        FactsBuilder cluster(1);
        cluster.topic(u"orders"_s, 1, 1).setOnBrokers(u"log.cleaner.enable"_s, u"false"_s);
        QVERIFY(cluster.findings(m_kind).isEmpty());
        addCompacted(cluster, u"prices"_s, {});
        QCOMPARE(cluster.findings(m_kind).value(0).subjects, (QStringList{u"prices"_s, u"broker 1"_s}));
    }
};

SAMSA_TEST(CleaningTest)
#include "cleaning_test.moc"
