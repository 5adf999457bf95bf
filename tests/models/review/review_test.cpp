#include "tests/models/review/facts_builder.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace models;
using namespace models::review;

class ReviewTest : public QObject {
    Q_OBJECT

    static Result<Checked> findMinor(const Facts&) { return Checked{{Finding{.severity = Severity::Minor}}}; }
    static Result<Checked> findSevere(const Facts&) { return Checked{{Finding{.severity = Severity::Severe}}}; }
    static Result<Checked> needAcls(const Facts& facts) {
        if (!facts.acls)
            return std::unexpected(facts.acls.error());
        return Checked();
    }

private slots:
    void theWorstFindingComesFirst() {
        const auto result =
            review::review(FactsBuilder().facts, {{u"small"_s, Area::Availability, u"small things"_s, findMinor},
                                                  {u"big"_s, Area::Waste, u"big things"_s, findSevere}});
        QCOMPARE(result.findings.size(), 2);
        QCOMPARE(result.findings.first().id(), u"big"_s);
        QCOMPARE(result.findings.first().area, Area::Waste);
        QCOMPARE(notCheckedLine(result), QString());
    }
    void aCheckWithoutItsFactsIsNotChecked() {
        FactsBuilder cluster;
        cluster.facts.acls = fail(ErrorCode::NotAuthorized, {}, u"this login may not read the ACLs"_s);
        const auto result = review::review(cluster.facts, {{u"wide"_s, Area::Access, u"wide rights"_s, needAcls}});
        QVERIFY(result.checked.isEmpty());
        QCOMPARE(notCheckedLine(result), u"Not checked: wide rights, because this login may not read the ACLs."_s);
        QVERIFY(!result.hadOutage());
        cluster.facts.acls = fail(ErrorCode::TimedOut, {}, u"no answer"_s);
        QVERIFY(review::review(cluster.facts, {{u"wide"_s, Area::Access, u"wide rights"_s, needAcls}}).hadOutage());
    }
    void aFailedLookupOfTimestampsIsAGap() {
        FactsBuilder cluster;
        cluster.topic(u"orders"_s).facts.lookupError = Error{ErrorCode::TimedOut, {}, u"no answer"_s};
        const auto result = review::review(cluster.facts, {});
        QCOMPARE(result.gaps.size(), 1);
        QVERIFY(result.hadOutage());
    }
    void aBrokerThatIsDownIsAGapWhileItHoldsReplicas() {
        FactsBuilder cluster;
        cluster.topic(u"orders"_s).facts.metadata.brokers.removeLast();
        const auto result = review::review(cluster.facts, {});
        QCOMPARE(notCheckedLine(result), u"Not checked: some disks and racks, because broker 3 is down."_s);
        QVERIFY(result.hadOutage());
        cluster.partition({u"orders"_s, 0}).replicas = {1, 2};
        QVERIFY(review::review(cluster.facts, {}).gaps.isEmpty());
    }
    void manyChecksWithOneReasonAreCounted() {
        Review result;
        for (const auto& title : {u"racks"_s, u"replicas"_s, u"elections"_s, u"growth"_s})
            result.gaps.append({title, title, u"nobody answers"_s});
        const QString line = notCheckedLine(result);
        QVERIFY2(line.contains(u"replicas") && line.contains(u"2 other check") && !line.contains(u"growth"),
                 qPrintable(line));
    }
    void everyCheckHasItsOwnKind() {
        QSet<QString> kinds;
        const auto checks = allChecks();
        for (const auto& check : checks)
            kinds.insert(check.kind);
        QCOMPARE(kinds.size(), checks.size());
    }
};

SAMSA_TEST(ReviewTest)
#include "review_test.moc"
