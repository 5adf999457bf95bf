// A count or a lag that rests on timestamps is exact only if nothing casts doubt on them.
#include "tests/models/activity/scripted_group.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using tests::ScriptedGroup;

class ArrivalsTest : public QObject {
    Q_OBJECT
    static constexpr qint64 kStepMs = 5 * series::kMinuteMs;

    std::shared_ptr<ScriptedGroup> m_group;
    std::optional<activity::Reconstructor> m_reconstructor;
    std::shared_ptr<timeline::Timeline> m_watched;
    QString m_headline;

    static qint64 at(double minutes) { return ScriptedGroup::at(minutes); }

    /// "10" is exact, "~10" is approximate, and "?" is unknown.
    static QString wordOf(qint64 value, bool isExact) {
        return value < 0 ? u"?"_s : (isExact ? u""_s : u"~"_s) + QString::number(value);
    }

    QString countsUntil(double minutes, bool hasReader = true) {
        m_group->offsets->nowMs = at(minutes);
        past::Budget budget = past::Budget::ofTopic();
        const auto readers = [&] { return hasReader ? QStringList{m_group->name} : QStringList(); };
        const auto read = m_reconstructor->readActivity(
            {m_group->name, {at(0), at(minutes), kStepMs}, {}, m_watched, readers}, budget);
        m_headline = read->headline;
        QStringList words;
        for (const activity::ActivityStep& step : read->steps)
            words.append(wordOf(step.messages, step.isExact));
        return words.join(u' ');
    }

    /// At each boundary after the first.
    QString lagsUntil(double minutes) {
        m_group->offsets->nowMs = at(minutes);
        past::Budget budget = past::Budget::ofGroup();
        const past::Period period{at(0), at(minutes), kStepMs};
        const auto past = m_reconstructor->readGroup({m_group->name, period, 0, {}, m_watched}, budget);
        const auto doubts = past->series.value({series::Quantity::Lag, series::Scope::Group, past->group}).doubts;
        QStringList words;
        for (qsizetype i = 1; i < period.steps(); ++i) {
            const qint64 timeMs = period.fromMs + i * kStepMs;
            const auto isDoubted = [timeMs](const auto& each) { return each.fromMs <= timeMs && timeMs < each.toMs; };
            words.append(wordOf(past->lags[i], past->lags[i] == 0 || std::ranges::none_of(doubts, isDoubted)));
        }
        return words.join(u' ');
    }

    void see(double minutes) {
        auto& partitions = m_watched->topics[m_group->name].partitions;
        partitions.resize(1);
        partitions[0].ends.note(at(minutes), m_group->log().timestamps.size());
    }

private slots:
    void init() {
        m_group = std::make_shared<ScriptedGroup>();
        m_reconstructor.emplace(m_group->offsets, m_group, nullptr);
        m_watched = std::make_shared<timeline::Timeline>();
    }

    void aReaderThatKeepsUpShowsThatOldTimestampsArrivedLater_data() {
        QTest::addColumn<qint64>("ageMs");
        QTest::newRow("minutes old") << 7 * series::kMinuteMs;
        QTest::newRow("days old") << 3 * series::kDayMs;
    }
    void aReaderThatKeepsUpShowsThatOldTimestampsArrivedLater() {
        QFETCH(const qint64, ageMs);
        m_group->run(at(0), at(20), true, ageMs);
        QCOMPARE(countsUntil(20), u"? ? ? ?"_s);
        init();
        m_group->run(at(0), at(20), true, ageMs);
        QCOMPARE(countsUntil(30), u"? ? ? ? 0 0"_s);
        QCOMPARE(m_headline, u"The messages of this period cannot be counted."_s);
        QCOMPARE(lagsUntil(30), u"? ? ? 0 0"_s);
    }

    void aDiagnosisGetsNoEndsFromOldTimestamps() {
        m_group->run(at(0), at(20), true, 3 * series::kDayMs);
        m_group->offsets->nowMs = at(20);
        past::Budget budget = past::Budget::ofGroup();
        const auto past = m_reconstructor->readGroup({m_group->name, {at(0), at(20), kStepMs}}, budget);
        const timeline::Trail ends = past->record.partitions.first().pastEnds;
        QVERIFY(ends.isEmpty() || ends.firstMs() > at(19));
    }

    void aDelayOfLessThanAStepLeavesEstimates() {
        m_group->run(at(0), at(20), true, 2 * series::kMinuteMs);
        QCOMPARE(countsUntil(20), u"~300 ~300 ~300 ~180"_s);
    }

    void aSilenceIsExactOnlyWithAWitness() {
        m_group->run(at(0), at(30));
        QCOMPARE(countsUntil(40, false), u"300 300 300 300 300 300 ~0 ~0"_s);
        QVERIFY2(m_headline.startsWith(u"No message is dated after"), qPrintable(m_headline));
        QCOMPARE(countsUntil(40), u"300 300 300 300 300 300 0 0"_s);
        QVERIFY2(m_headline.startsWith(u"Silent since"), qPrintable(m_headline));
    }

    void anEarlierLookIsAWitness() {
        m_group->run(at(0), at(10), false, series::kDayMs);
        QCOMPARE(countsUntil(10, false), u"~0 ~0"_s);
        QCOMPARE(countsUntil(20, false), u"~0 ~0 0 0"_s);
        m_group->run(at(20), at(25), false, series::kDayMs);
        QCOMPARE(countsUntil(25, false), u"? ? 0 0 ~300"_s);
    }

    void theEndsAroundABreakShowThatOldTimestampsArrivedInIt() {
        m_group->run(at(0), at(2), false, 12 * series::kMinuteMs);
        see(2);
        m_group->run(at(2), at(29), false, 12 * series::kMinuteMs);
        see(29);
        QCOMPARE(countsUntil(30, false), u"? ? ? ? ? ?"_s);
        QCOMPARE(lagsUntil(30), u"? ? ? ? ?"_s);
    }

    void aResendMayHaveArrivedAtAnyTimeOfAPause() {
        m_group->run(at(0), at(10));
        m_group->write(QList<qint64>(20, at(2)));
        m_group->commit(at(17), m_group->log().timestamps.size());
        m_group->run(at(25), at(30));
        QCOMPARE(countsUntil(30, false), u"300 ? ? ? ? ~300"_s);
        QCOMPARE(countsUntil(30), u"300 ? ? ? 0 300"_s);
    }

    void aResendAtTheEdgeOfAStepMayBelongToEitherSide() {
        m_group->run(at(0), at(10));
        m_group->write(QList<qint64>(100, at(-120)));
        m_group->run(at(10), at(20));
        QCOMPARE(countsUntil(20), u"300 ~400 ~300 300"_s);
        QCOMPARE(lagsUntil(20), u"0 ? 0"_s);
    }

    void aStallAmongFreshMessagesKeepsItsExactFigures() {
        m_group->run(at(0), at(7));
        m_group->run(at(7), at(17), false);
        m_group->run(at(17), at(25));
        QCOMPARE(countsUntil(25), u"300 300 300 300 300"_s);
        QCOMPARE(lagsUntil(25), u"0 180 480 0"_s);
    }

    void aBacklogThatNobodySawArriveIsNotExact() {
        m_group->run(at(0), at(15), false, series::kDayMs);
        QCOMPARE(lagsUntil(15), u"~900 ~900"_s);
    }

    void deletedMessagesDoNotCountAsLag() {
        m_group->run(at(0), at(2));
        m_group->run(at(2), at(20), false);
        m_group->log().begin = 540;
        QCOMPARE(lagsUntil(20), u"? ? ?"_s);
    }

    void aLagStaysKnownIfItsMessagesWereDeletedLater() {
        m_group->run(at(0), at(2));
        m_group->run(at(2), at(20), false);
        QCOMPARE(lagsUntil(20), u"180 480 780"_s);
        m_group->run(at(20), at(25), false);
        m_group->log().begin = 1190;
        QVERIFY(lagsUntil(25).startsWith(u"180 480 780 "));
    }
};

SAMSA_TEST(ArrivalsTest)
#include "arrivals_test.moc"
