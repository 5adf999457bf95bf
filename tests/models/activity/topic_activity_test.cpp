// What a topic's steps and headline say, and the period that a command's options choose.
#include "models/activity/misdated_times.h"
#include "models/activity/period_options.h"
#include "models/activity/point_source.h"
#include "models/activity/reconstructor.h"
#include "models/base/time_zone.h"
#include "models/past/arrivals.h"
#include "tests/models/past/topic_reading.h"
#include "tests/support/test_registry.h"

#include <QDateTime>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using tests::TopicReading;

namespace models::activity {
void declareTopicActivityQuery(operations::Registry& registry);
}

class TopicActivityTest : public QObject {
    Q_OBJECT

    static constexpr qint64 kWeekSteps = activity::kWeekMs / TopicReading::kStepMs;

    static activity::TopicActivity activityOf(TopicReading& reading, const series::Pieces& watched = {}) {
        reading.lookUp(activity::activityTimes(reading.period));
        past::noteArrivals(reading.logs[reading.name], {.written = watched});
        return activity::activityOf(reading.log(), reading.period, watched);
    }
    static QString textOf(TopicReading& reading) {
        const auto made = activityOf(reading);
        const QString doubt = made.doubt.isEmpty() ? QString() : u" ~ "_s + made.doubt;
        return QString(made.headline + u" | "_s + made.detail + doubt).simplified();
    }

private slots:
    void initTestCase() { QVERIFY(zone::set(u"UTC"_s)); }
    void cleanupTestCase() { QVERIFY(zone::set({})); }

    void itTellsOfASilenceAndTheBurstAfterIt() {
        TopicReading reading(30);
        reading.write(0, 10, 50);
        QCOMPARE(textOf(reading),
                 u"No message is dated after about 01:40. | Before that, it got about 50 messages every 10 min."_s);
        reading.logs.clear(); // That look would contradict the next timestamps.
        reading.write(16, 18, 200);
        reading.write(18, 30, 50);
        QCOMPARE(textOf(reading),
                 u"Silent from about 01:40 to 02:40, then a burst. Back to normal since about 03:00. | "
                 "The burst roughly made up for the gap: about 300 fewer messages than usual, then 300 more."_s);
        QCOMPARE(activityOf(reading).silentToMs, TopicReading::at(16) + 1);
    }

    void aSilenceEndsWithItsNextMessage() {
        TopicReading reading(20);
        reading.write(0, 10, 50);
        reading.cluster.write(reading.name, 0, {TopicReading::at(19) + 7 * series::kMinuteMs});
        reading.cluster.write(reading.name, 1, {TopicReading::at(19) + 2 * series::kMinuteMs});
        QCOMPARE(activityOf(reading).headline, u"Silent from about 01:40 to 03:12."_s);
    }

    void theKnownPartitionsCountWhileOneHasNoLeader() {
        TopicReading reading(6);
        reading.write(0, 6);
        reading.partition(1).hasLeader = false;
        QCOMPARE(textOf(reading), u"About 60 messages in the known part of this period. | ~ "
                                  "A part of the period is unknown because partition 1 has no reachable leader."_s);
    }

    void compactedMessagesThatWereWatchedCountOnce() {
        for (const auto& [firstSurvivor, expected] : {std::pair(1700, 600), std::pair(2400, -1)}) {
            TopicReading reading(5);
            reading.topic().isCompacted = true;
            reading.write(0, 5, 600);
            for (qint64 offset = 1000; offset < firstSurvivor; ++offset)
                reading.partition().compacted.insert(offset);
            series::Pieces watched;
            for (qint64 timeMs = TopicReading::at(2); timeMs < TopicReading::at(5); timeMs += 1000)
                watched.append({timeMs, timeMs + 1000, 1});
            const auto made = activityOf(reading, watched);
            QCOMPARE(made.steps[1].messages, expected);
            QCOMPARE(made.sum(2, 5).messages, 1800);
        }
    }

    void aUsualPauseIsNoSilence() {
        TopicReading nightly(30), sparse(30);
        nightly.write(-kWeekSteps, 10 - kWeekSteps, 50);
        nightly.write(0, 10, 50);
        sparse.write(0, 10, 1);
        sparse.write(20, 30, 1);
        QCOMPARE(activityOf(nightly).silentFromMs, 0);
        QCOMPARE(textOf(sparse), u"20 messages in this period. |"_s);
    }

    void itComparesWithTheWeekBefore() {
        TopicReading reading(6);
        reading.write(-kWeekSteps, 6 - kWeekSteps, 100);
        QCOMPARE(textOf(reading), u"No message is dated in this period. The last message is dated 27 Sep. | "
                                  "The same period a week earlier had 600."_s);
        reading.logs.clear();
        reading.write(0, 6);
        QCOMPARE(textOf(reading), u"60 messages in this period. | That is far fewer than a week earlier. "
                                  "The same period a week earlier had 600."_s);
        reading.logs.clear();
        reading.partition().begin = 599;
        QCOMPARE(textOf(reading),
                 u"60 messages in this period. | They arrived steadily, at about 10 messages every 10 min."_s);
        QCOMPARE(activityOf(reading).sum(0, 6).weekBefore, -1);
    }

    void whatIsUnknownIsNeverCalledEmpty() {
        TopicReading reading(6);
        QCOMPARE(textOf(reading),
                 u"The messages of this period cannot be counted. | That is because the topic does not exist."_s);
        reading.write(0, 6);
        reading.partition().begin = 25;
        QCOMPARE(textOf(reading), u"At least 30 messages in this period. | ~ "
                                  "A part of the period is unknown because older messages have been deleted."_s);
        const auto made = activityOf(reading);
        QVERIFY(made.steps[0].knowledge == activity::Knowledge::Unknown && !made.isEmpty);
        QCOMPARE(made.partitions[0].ends, (QList<qint64>{-1, -1, -1, 30, 40, 50, 60}));
        reading.logs.clear();
        reading.topic().isTransactional = true;
        QVERIFY(textOf(reading).startsWith(u"About 30 messages in the known part of this period."));
    }

    void whatWasWatchedFillsAndCorrectsTheSteps() {
        TopicReading reading(5);
        reading.write(0, 5, 600);
        reading.partition().begin = 1;
        series::Pieces watched;
        for (qint64 timeMs = TopicReading::at(0); timeMs < TopicReading::at(3) + 5000; timeMs += 1000)
            watched.append({timeMs, timeMs + 1000, 1});
        watched[1199].amount = 2;  // A poll came late.
        watched[1500].amount = 51; // These messages have other timestamps.
        QStringList words;
        for (const auto made = activityOf(reading, watched); const auto& step : made.steps)
            words.append(u"%1 %2%3"_s.arg(nameOf(step.knowledge), step.isExact ? u""_s : u"~"_s).arg(step.messages));
        QCOMPARE(words.join(u", "), u"watched ~600, watched 600, watched ~650, reconstructed 600, reconstructed 600"_s);
    }

    void oldTimestampsGiveNoZeroWhereMessagesWereSeenToArrive() {
        TopicReading reading(4);
        reading.write(-400, -396, 600);
        const series::Pieces watched{{TopicReading::at(3) + 60'000, TopicReading::at(3) + 120'000, 60}};
        const auto made = activityOf(reading, watched);
        QCOMPARE(made.sum(0, 4).messages, -1);
        QCOMPARE(made.headline, u"The messages of this period cannot be counted."_s);
        const past::TopicLog log = reading.log();
        const auto drawn =
            activity::withoutMisdated(past::writtenIn(reading.logs, partitionsOf(log), reading.period), watched);
        QCOMPARE(series::overlapping(drawn.pieces, 0, watched.first().startMs).size(), 0U);
        QVERIFY(drawn.doubts.first().isUnknown);
    }

    void aGroupsPointsCountTheMessagesThatWereSeenToArrive() {
        const activity::PointSource source{.past = {{{0, 180'000, 0, series::Source::Reconstructed}}},
                                           .watched = {{60'000, 150'000, 90}}};
        QCOMPARE(source.amountIn(0, 60'000).value, 0);
        const activity::PointValue whole = source.amountIn(60'000, 120'000), part = source.amountIn(120'000, 180'000);
        QCOMPARE(whole.value, 60);
        QCOMPARE(whole.reason, QString());
        QCOMPARE(part.value, 30);
        QCOMPARE(part.reason, past::whyMisdated());
    }

    void aGroupsPointsCountByTimestampWhereThePollsAgree() {
        const activity::PointSource source{.past = {{{0, 60'000, 120, series::Source::Reconstructed}}},
                                           .watched = {{0, 60'000, 118}}};
        QCOMPARE(source.amountIn(0, 60'000).value, 120);
    }

    void aGroupsPointsPutABurstOnTheSideOfItsCommit() {
        using series::Source;
        const activity::PointSource source{
            .past = {{{0, 10'000, 0, Source::Reconstructed}, {10'000, 20'000, 438, Source::Reconstructed}}},
            .watched = {{0, 6000, 0}, {6000, 14'000, 430}, {14'000, 20'000, 8}}};
        QCOMPARE(source.amountIn(0, 10'000).value, 0);
        QCOMPARE(source.amountIn(10'000, 20'000).value, 438);
    }

    void aGroupsPointsAreNotExactWhereOnlyPollsPlaceABurstAtAnEdge() {
        const activity::PointSource source{.past = {},
                                           .watched = {{0, 59'400, 30}, {59'400, 60'400, 51}, {60'400, 180'000, 60}}};
        QVERIFY(!source.amountIn(0, 60'000).reason.isEmpty());
        QVERIFY(!source.amountIn(60'000, 120'000).reason.isEmpty());
        QCOMPARE(source.amountIn(120'000, 180'000).reason, QString());
        QCOMPARE(source.amountIn(0, 120'000).reason, QString());
    }

    void aGroupsPointsShowNoLagThatWasSeenNotToBeThere() {
        const activity::PointSource source{.past = {},
                                           .watched = {series::Piece::ofLevel(0, 10'000, 4),
                                                       series::Piece::ofLevel(10'000, 20'000, 6),
                                                       series::Piece::ofLevel(20'000, 30'000, 500)}};
        QCOMPARE(source.levelAt(0, 600).value, 4);
        QVERIFY(!source.levelAt(0, 600).reason.isEmpty());
        QCOMPARE(source.levelAt(0, 2).value, 2);
        QCOMPARE(source.levelAt(10'000, 600).value, 600);
    }

    void aGroupsPointsHaveNoDoubtAboutAWatchedTime() {
        const activity::PointSource source{.past = {.doubts = {{0, 120'000, true, u"it has expired"_s}}},
                                           .watched = {{60'000, 120'000, 90}}};
        QCOMPARE(source.openDoubts().size(), 1);
        QCOMPARE(source.openDoubts().first().toMs, 60'000);
    }

    void messagesThatABrokerTookLateCountOnce() {
        TopicReading reading(5);
        reading.write(0, 5, 600);
        const qint64 frozenMs = TopicReading::at(1), thawedMs = TopicReading::at(3) + 60'000;
        const series::Pieces watched{{TopicReading::at(0), frozenMs, 600},
                                     {frozenMs, thawedMs, 0, series::Source::Unwatched},
                                     {thawedMs, thawedMs + 1000, 1261},
                                     {thawedMs + 1000, TopicReading::at(4), 539},
                                     {TopicReading::at(4), TopicReading::at(5), 600}};
        const auto made = activityOf(reading, watched);
        QCOMPARE(made.steps[2].messages, 0);
        QVERIFY2(!made.headline.contains(u"steadily"), qPrintable(made.headline));
        const auto drawn = activity::withoutMisdated(
            past::writtenIn(reading.logs, partitionsOf(reading.log()), reading.period), watched);
        QCOMPARE(qRound(series::totalOf(drawn.pieces, frozenMs, thawedMs).amount), 0);
    }

    void theCommandCallsItsPointsExactOnlyIfAllAre() {
        operations::Registry registry;
        activity::declareTopicActivityQuery(registry);
        operations::Arguments arguments;
        arguments.add(u"topic"_s, u"orders"_s);
        for (const bool isTransactional : {false, true}) {
            const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
            const auto cluster = std::make_shared<tests::ModelOffsets>(nowMs + series::kHourMs);
            cluster->write(u"orders"_s, 0, {nowMs - series::kHourMs, cluster->nowMs - 1});
            cluster->topics[u"orders"_s].isTransactional = isTransactional;
            const auto backends = std::make_shared<operations::Backends>();
            backends->provide<activity::Reconstructor>([&]() -> Result<std::shared_ptr<activity::Reconstructor>> {
                return std::make_shared<activity::Reconstructor>(cluster, nullptr, nullptr);
            });
            operations::Context context({}, backends);
            const auto answer = registry.find(u"topic activity"_s)->query(arguments, context);
            QVERIFY(answer.has_value());
            QCOMPARE(answer->sections.last().certainty.isExact(), !isTransactional);
        }
    }

    void optionsChooseThePeriod() {
        const qint64 nowMs = TopicReading::at(1) + 1234;
        const auto periodOf = [nowMs](const QStringList& words) {
            operations::Arguments arguments;
            for (const auto& word : words)
                arguments.add(word.section(u'=', 0, 0), word.section(u'=', 1));
            return activity::periodOf(arguments, series::kDayMs, nowMs);
        };
        QVERIFY(periodOf({}) == (past::Period{TopicReading::at(1 - 144), nowMs, TopicReading::kStepMs}));
        QVERIFY(periodOf({u"from=1 h ago"_s, u"step=7m"_s, u"until=2100-01-01"_s}) ==
                (past::Period{nowMs - series::kHourMs, nowMs, 420'000}));
        for (const auto& wrong : {u"step=1s"_s, u"step=0"_s, u"from=now"_s, u"until=soon"_s})
            QCOMPARE(periodOf({wrong}).error().what, u"--"_s + wrong.section(u'=', 0, 0));
    }
};

SAMSA_TEST(TopicActivityTest)
#include "topic_activity_test.moc"
