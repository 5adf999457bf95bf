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
    void onlyWhatNobodyCanLearnLeavesAReviewUnhindered() {
        using Spoil = std::function<void(Facts&, const Error&)>;
        const QList<Spoil> spoilers{
            [](Facts& facts, const Error& error) { facts.acls = std::unexpected(error); },
            [](Facts& facts, const Error& error) { facts.directories = std::unexpected(error); },
            [](Facts& facts, const Error& error) { facts.topicSettings = std::unexpected(error); },
            [](Facts& facts, const Error& error) { facts.groups = std::unexpected(error); },
            [](Facts& facts, const Error& error) { facts.topicSettingsError = error; },
            [](Facts& facts, const Error& error) { facts.lookupError = error; },
            [](Facts& facts, const Error& error) { facts.activityError = error; }};
        for (const auto& spoil : spoilers)
            for (const auto code : {ErrorCode::NotAuthorized, ErrorCode::TimedOut, ErrorCode::Unsupported}) {
                FactsBuilder cluster;
                spoil(cluster.topic(u"orders"_s).facts, {code, {}, u"no"_s});
                const auto result = review::review(cluster.facts);
                QVERIFY(!result.gaps.isEmpty());
                QVERIFY2(result.wasHindered == (code != ErrorCode::Unsupported), qPrintable(notCheckedLine(result)));
            }
    }
    void whatIsHiddenInPartHindersAReview() {
        const QList<std::function<void(Facts&)>> spoilers{
            [](Facts& facts) { facts.topicVisibility = Certainty::atLeast(u"hidden"_s); },
            [](Facts& facts) { facts.groupVisibility = Certainty::atLeast(u"hidden"_s); },
            [](Facts& facts) { facts.directories->remove(2); }, [](Facts& facts) { facts.logs.begin()->end = -1; },
            [](Facts& facts) { facts.metadata.brokers.removeLast(); }};
        for (const auto& spoil : spoilers) {
            FactsBuilder cluster;
            QVERIFY(!review::review(cluster.topic(u"orders"_s).facts).wasHindered);
            spoil(cluster.facts);
            QVERIFY(review::review(cluster.facts).wasHindered);
        }
    }
    void whatAProviderDeniesToEveryoneDoesNotHinderAReview() {
        const auto denied = fail(ErrorCode::NotAuthorized, {}, u"no"_s);
        FactsBuilder cluster;
        auto& facts = cluster.topic(u"orders"_s).facts;
        facts.directories = denied;
        facts.quorum = denied;
        facts.topicVisibility = facts.groupVisibility = Certainty::atLeast(u"hidden"_s);
        QVERIFY(review::review(facts).wasHindered);
        facts.mayDescribeCluster = true;
        QVERIFY(!review::review(facts).wasHindered);
        facts.topicSettings = denied;
        QVERIFY(review::review(facts).wasHindered);
        facts.hasFixedRights = true;
        QVERIFY(!review::review(facts).wasHindered && !review::review(facts).gaps.isEmpty());
        facts.groups = fail(ErrorCode::TimedOut, {}, u"no answer"_s);
        QVERIFY(review::review(facts).wasHindered);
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
