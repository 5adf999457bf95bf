// Walks the table of kinds, so that a new row cannot leave out what pages, rules and the log rely on.
#include "models/problems/problem_log.h"
#include "tests/support/test_registry.h"

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

class KindsTest : public QObject {
    Q_OBJECT
    using KindSpec = models::problems::KindSpec;
    using Problem = models::problems::Problem;
    using Subject = models::problems::Subject;
    static constexpr qint64 kNowMs = 1'800'000'000'000;

    static void addKinds() {
        QTest::addColumn<int>("number");
        for (const KindSpec& spec : models::problems::allKinds())
            QTest::newRow(spec.name) << static_cast<int>(spec.kind);
    }
    static Problem problemOf(int number) {
        const auto kind = static_cast<Problem::Kind>(number);
        return {.kind = kind, .subject = specOf(kind).subject == Subject::Cluster ? QString() : u"the-subject"_s};
    }
    static const KindSpec& specOf(Problem::Kind kind) { return models::problems::specOf(kind); }

private slots:
    void everyKindHasOneRowAndOneName() {
        const auto all = models::problems::allKinds();
        QCOMPARE(static_cast<int>(all.size()), static_cast<int>(Problem::Kind::RegistryDown) + 1);
        for (const KindSpec& spec : all) {
            QCOMPARE(&specOf(spec.kind), &spec);
            QVERIFY(QRegularExpression(u"^[a-z]+(-[a-z]+)*$"_s).match(models::problems::nameOf(spec.kind)).hasMatch());
            QVERIFY(models::problems::problemKindOf(models::problems::nameOf(spec.kind)) == spec.kind);
        }
    }

    void theNamesOfEarlierVersionsAreStillRead() {
        const QString ofRules = u"unreachable brokers-down quorum offline under-min-isr under-replicated disk "
                                "certificate lag stalled stopped expired silent failed-tasks backup"_s;
        for (const QString& name : ofRules.split(u' '))
            QCOMPARE(models::problems::nameOf(models::problems::problemKindOf(name).value()), name);
        QVERIFY(models::problems::problemKindOf(u"broker-down"_s) == Problem::Kind::BrokerDown);
        QVERIFY(models::problems::problemKindOf(u"no-quorum"_s) == Problem::Kind::NoQuorum);
        QVERIFY(models::problems::problemKindOf(u"connector-failed"_s) == Problem::Kind::ConnectorFailed);
        QVERIFY(!models::problems::problemKindOf({}));
    }

    void everyKindIsWorded_data() { addKinds(); }
    void everyKindIsWorded() {
        QFETCH(int, number);
        Problem problem = problemOf(number);
        const KindSpec& spec = specOf(problem.kind);
        for (const auto& text : {spec.label, spec.title, spec.scope, spec.button})
            QVERIFY(!text.text().isEmpty());
        QVERIFY(!buttonOf(problem).place.page.isEmpty());
        QCOMPARE(spec.several.text().contains(u"%2"), spec.subject != Subject::Cluster);
        QCOMPARE(spec.events.began == nullptr, spec.events.ended == nullptr);
        for (const qint64 endMs : {qint64{0}, kNowMs}) {
            problem.endMs = endMs;
            const QString sentence = sentenceOf(problem);
            QVERIFY2(sentence.endsWith(u'.') && sentence.contains(problem.subject) && !sentence.contains(u'%'),
                     qPrintable(sentence));
        }
    }

    void everyLimitIsUsable_data() { addKinds(); }
    void everyLimitIsUsable() {
        QFETCH(int, number);
        const KindSpec& spec = specOf(problemOf(number).kind);
        QCOMPARE(spec.hasLimit(), !nameOf(spec.limit.unit).isEmpty());
        QVERIFY(spec.limit.least <= spec.limit.usual && spec.limit.usual <= spec.limit.most);
        QVERIFY(spec.recovery.leastMs > 0 && spec.recovery.leastMs <= spec.recovery.mostMs);
    }

    void everyKindIsUnknownUntilItsJudgeHasLooked_data() { addKinds(); }
    void everyKindIsUnknownUntilItsJudgeHasLooked() {
        QFETCH(int, number);
        const models::problems::Subscription rule{.kind = problemOf(number).kind};
        models::problems::ProblemLog log;
        QVERIFY(log.whyUnchecked(rule).value().isAwaited);
        log.setUnchecked(rule.kind, {});
        QVERIFY(!log.whyUnchecked(rule));
    }

    void everyKindCanBeMutedAheadOfTime_data() { addKinds(); }
    void everyKindCanBeMutedAheadOfTime() {
        QFETCH(int, number);
        const Problem seen = problemOf(number);
        models::problems::Subscription rule{.id = u"rule"_s, .kind = seen.kind, .mutedUntilMs = kNowMs + 1};
        models::problems::ProblemLog log;
        log.setSubscriptions({rule});
        log.report(seen, kNowMs);
        QVERIFY(log.open().value(0).isMuted(kNowMs));
        rule.mutedUntilMs = 0;
        log.setSubscriptions({rule});
        QVERIFY(!log.open().value(0).isMuted(kNowMs));
        log.mute({log.open().value(0).id}, Problem::kUntilItChanges);
        log.report(seen, kNowMs + 1000);
        QVERIFY(log.open().value(0).isMuted(kNowMs + 1000));
    }
};

SAMSA_TEST(KindsTest)
#include "kinds_test.moc"
