// What the Brokers page leads with. Nothing that is unknown may look fine.
#include "models/maintenance/broker_summary.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace models::maintenance;
using namespace Qt::StringLiterals;

class BrokerSummaryTest : public QObject {
    Q_OBJECT
    using Entries = QList<client::ConfigEntry>;
    enum { Controller, Load, Disk, Settings };
    static constexpr qint64 kGb = 1'000'000'000;

    static QList<client::LogDirectory> disk(qint64 usedGb) {
        return {{u"/data"_s, false, 100 * kGb, (100 - usedGb) * kGb, {{{u"orders"_s, 0}, {usedGb * kGb}}}}};
    }
    static BrokerReport healthy() {
        BrokerReport report;
        for (int id = 1; id <= 3; ++id) {
            auto& broker = report.brokers[id];
            broker.node.id = id;
            broker.up = true;
            broker.leaders = 10;
            broker.replicas = 30;
            report.directories[id] = disk(40 + id);
        }
        report.quorum = QList<client::QuorumMember>{{1, true, false, 0, 0, {}}, {2, true, true, 0, 0, {}}};
        return report;
    }
    static QString values(const Summary& summary) {
        QStringList all;
        for (const auto& figure : summary.figures)
            all.append(figure.value);
        return all.join(u'|');
    }

private slots:
    void aHealthyClusterSaysSo() {
        const auto summary = summarizeBrokers(healthy(), {{}, {1, 2, 3}, {}}, nullptr);
        QCOMPARE(summary.headline, u"All 3 brokers are up"_s);
        QCOMPARE(summary.state, CellState::Normal);
        QCOMPARE(values(summary), u"Broker 2|Even|%1"_s.arg(format::percent(0.43)));
    }

    void unevenLeadersOrSizesAreNamed() {
        auto report = healthy();
        report.directories[3] = disk(95);
        auto figures = summarizeBrokers(report, {}, nullptr).figures;
        QCOMPARE(figures[Load].value, u"Uneven"_s);
        QVERIFY(figures[Load].detail.contains(format::bytes(95 * kGb)));
        QCOMPARE(figures[Disk].state, CellState::Warning);
        report.brokers[1].leaders = 0;
        QCOMPARE(summarizeBrokers(report, {}, nullptr).figures[Load].detail, u"0 to 10 leaders per broker"_s);
    }

    void whatIsUnknownIsNotFine() {
        auto report = healthy();
        report.brokers[3].silent = true;
        report.directories[3] = fail(ErrorCode::TimedOut, {}, u"no response"_s);
        report.quorum = fail(ErrorCode::NotAuthorized, {}, u"denied"_s);
        const auto summary = summarizeBrokers(report, {{}, {1, 2}, {3}}, nullptr);
        QCOMPARE(summary.sentences, QStringList{u"Broker 3 is not responding."_s});
        QCOMPARE(summary.state, CellState::Error);
        QCOMPARE(values(summary), u"Unknown|Unknown|%1|Unknown"_s.arg(format::percent(0.42)));
        for (const auto& figure : summary.figures)
            QVERIFY2(!figure.doubt.isEmpty(), qPrintable(figure.title));

        session::BrokersSnapshot seen;
        seen.quorum.state = session::QuorumState::Lost;
        const auto withoutQuorum = summarizeBrokers(healthy(), {}, &seen);
        QCOMPARE(withoutQuorum.state, CellState::Error);
        QVERIFY(values(withoutQuorum).startsWith(u"None|Unknown|"));
        seen.certainty = Certainty::stale(1, u"the cluster does not answer"_s);
        const auto stale = summarizeBrokers(healthy(), {}, &seen);
        QVERIFY(stale.headline.contains(u"unknown") && stale.figures.isEmpty());
    }

    void withoutAnAnswerFromAControllerNoReplicaIsKnownToBeInSync() {
        session::BrokersSnapshot seen;
        seen.quorum.state = session::QuorumState::InDoubt;
        const auto summary = summarizeBrokers(healthy(), {}, &seen);
        QVERIFY(summary.sentences.last().contains(u"not known which replicas"));
        QVERIFY(values(summary).startsWith(u"Unknown|Unknown|"));
    }

    void onlyComparableSettingsDiffer() {
        const auto entry = [](const QString& name, const QString& value) {
            client::ConfigEntry made;
            made.name = name;
            made.value = value;
            return made;
        };
        const auto of = [&](const QString& id, const QString& lag) {
            return Entries{entry(u"node.id"_s, id), entry(u"num.io.threads"_s, u"8"_s),
                           entry(u"log.cleaner.max.compaction.lag.ms"_s, lag)};
        };
        const QString unlimited = u"9223372036854775807"_s;
        const auto differences = compareSettings(
            {{1, of(u"1"_s, unlimited)}, {2, of(u"2"_s, u"604800000"_s)}, {3, of(u"3"_s, unlimited)}, {4, {}}});
        QCOMPARE(differences.settings.keys(), QStringList{u"log.cleaner.max.compaction.lag.ms"_s});
        QCOMPARE(differences.settings.first().value(u"no limit"_s), (QList{1, 3}));
        QCOMPARE(differences.unread, QList{4});
        QCOMPARE(settingDifferenceTable(differences).rows.size(), 2);
        const auto figure = summarizeBrokers(healthy(), differences, nullptr).figures.at(Settings);
        QCOMPARE(figure.value, u"1"_s);
        QVERIFY2(figure.doubt.contains(u"could not be read"), qPrintable(figure.doubt));
    }
};

SAMSA_TEST(BrokerSummaryTest)
#include "broker_summary_test.moc"
