// A Samsa that has never seen the model of a cluster tells what its groups did.
#include "models/activity/past_jobs.h"
#include "models/diagnosis/diagnose.h"
#include "models/diagnosis/inquirer.h"
#include "models/series/history.h"
#include "models/session/recorder.h"
#include "tests/models/week/model_readers.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace tests::week;
using activity::GroupPast;
using problems::Problem;

class GroupPastTest : public QObject {
    Q_OBJECT
    std::optional<ModelCluster> m_model;

    void pass(qint64 ms) {
        for (const qint64 untilMs = m_model->nowMs + ms; m_model->nowMs < untilMs;)
            m_model->tick();
    }

    void setMode(const QString& id, Group::Mode mode, qint64 forMs) {
        m_model->groups[id].mode = mode;
        pass(forMs);
    }

    GroupPast pastOf(const QString& id, qint64 spanMs, qint64 onsetWithinMs = 0) {
        past::Budget budget = past::Budget::ofGroup();
        const auto period = past::Period::rounded(m_model->nowMs - spanMs, m_model->nowMs);
        return reconstructorOf(*m_model)->readGroup({id, period, onsetWithinMs}, budget).value();
    }

    /// Watches for ten seconds, and diagnoses the group with this past before them.
    diagnosis::Diagnosis diagnosisWith(const GroupPast& past) {
        session::Recorder recorder;
        session::Group seen;
        for (int reading = 0; reading < 3; ++reading, m_model->tick()) {
            const Group& group = m_model->groups[past.group];
            seen = {};
            seen.id = past.group;
            if (group.hasMember)
                seen.members = {memberOf(past.group, group, group.starts)};
            seen.lag = m_model->lagAt(past.group, m_model->nowMs);
            for (int p = 0; p < kPartitions; ++p) {
                auto& partition = seen.partitions.emplaceBack();
                partition.partition = {group.topic, p};
                partition.committed = group.commits.at(p);
                partition.end = m_model->topics[group.topic].ends.at(p);
                partition.lag = partition.end - partition.committed;
                partition.memberId = seen.members.value(0).memberId;
                recorder.noteEnd(partition.partition, {}, partition.end, {m_model->nowMs});
            }
            recorder.noteGroup(seen, {m_model->nowMs});
        }
        recorder.takePast(past.record);
        return diagnosis::diagnose(diagnosis::Inquirer().historyOf(recorder.timeline(), past.group, &seen));
    }

private slots:
    void init() {
        m_model.emplace(1);
        pass(8 * kHourMs + 30 * kMinuteMs);
    }

    void aStallAfterADeploymentIsFoundAtOnceAndDated() {
        setMode(u"shipping"_s, Group::Mode::Stopped, kTickMs);
        setMode(u"shipping"_s, Group::Mode::Running, 2 * kMinuteMs + kTickMs);
        const qint64 stuckMs = m_model->nowMs;
        setMode(u"shipping"_s, Group::Mode::Stuck, 90 * kMinuteMs);

        const GroupPast past = pastOf(u"shipping"_s, 15 * kMinuteMs, kDayMs);
        const auto diagnosis = diagnosisWith(past);
        QCOMPARE(diagnosis.cause(), diagnosis::Cause::Stuck);
        QVERIFY(std::abs(diagnosis.first().sinceMs - stuckMs) <= kTickMs);
        const auto events = activity::eventsOf(past.group, past.changes, past.problems, 0, m_model->nowMs);
        const activity::Headline headline = activity::headlineOf(diagnosis, events);
        QVERIFY(std::abs(headline.sinceMs - stuckMs) <= kTickMs);
        QVERIFY2(headline.text.endsWith(u", 2 min after its member was replaced"), qPrintable(headline.text));
    }

    void aStallThatIsOlderThanTheCommitsSaysAtLeast() {
        setMode(u"shipping"_s, Group::Mode::Stuck, 9 * kHourMs);
        const GroupPast past = pastOf(u"shipping"_s, kDayMs, kDayMs);
        QCOMPARE(past.lags.first(), -1);
        const auto doubt = past.series.value({series::Quantity::Lag, series::Scope::Group, past.group}).doubts.first();
        QCOMPARE(doubt.reason, u"Kafka no longer has those commits"_s);
        QVERIFY(doubt.isUnknown && doubt.toMs >= m_model->nowMs - WeekGroups::kKeptMs);

        const auto events = activity::eventsOf(past.group, past.changes, past.problems, 0, m_model->nowMs);
        const activity::Headline headline = activity::headlineOf(diagnosisWith(past), events);
        QVERIFY2(headline.beganEarlier && headline.text.contains(u"since at least"), qPrintable(headline.text));
    }

    void aStallThatIsOlderThanRetentionBeginsAtItsLastCommit() {
        const qint64 stuckMs = m_model->nowMs;
        setMode(u"analytics"_s, Group::Mode::Stuck, 2 * kHourMs);
        const GroupPast past = pastOf(u"analytics"_s, 6 * kHourMs);
        QCOMPARE(past.problems.size(), 1);
        QVERIFY(std::abs(past.problems.first().startMs - stuckMs) <= kTickMs);
    }

    void messagesThatWaitedBeforeThePeriodHaveTheirAge() {
        m_model->topics[u"orders"_s].rate = 4; // A straight line from the first message would not fit.
        pass(kHourMs);
        setMode(u"shipping"_s, Group::Mode::Stuck, 90 * kMinuteMs);
        const GroupPast past = pastOf(u"shipping"_s, 15 * kMinuteMs);
        const auto behind = past.series.value({series::Quantity::TimeBehind, series::Scope::Group, past.group});
        QVERIFY(!behind.pieces.isEmpty() && behind.doubts.isEmpty());
        QVERIFY(std::abs(behind.pieces.last().value() - 90 * kMinuteMs) < 5 * kMinuteMs);
    }

    void aDeletedTopicDoesNotMakeThePastLookHealthy() {
        setMode(u"shipping"_s, Group::Mode::Stuck, kHourMs);
        m_model->topics.remove(u"orders"_s);
        const GroupPast past = pastOf(u"shipping"_s, 6 * kHourMs);
        QCOMPARE(past.lags, QList<qint64>(past.period.steps() + 1, -1));
        QVERIFY(past.series.value(timeline::Timeline::writtenKey(past.group)).pieces.isEmpty());
        const auto read = past.series.value({series::Quantity::ReadPerSecond, series::Scope::Group, past.group});
        QVERIFY(series::totalOf(read.pieces, past.period.fromMs, past.period.toMs).amount > 0);
    }

    void aJobInItsPauseIsNoProblem() {
        const GroupPast past = pastOf(u"report"_s, 15 * kMinuteMs, kDayMs);
        QCOMPARE(past.problems.size(), 0);
        QCOMPARE(diagnosisWith(past).cause(), diagnosis::Cause::Harmless);
    }

    void healthyGroupsHaveNoProblemInAnySteps() {
        m_model->topics[u"orders"_s].rate = 0.01; // Most steps then have no message, and the others one.
        pass(3 * kHourMs);
        for (const QString& id : {u"billing"_s, u"archive"_s, u"analytics"_s})
            for (const qint64 spanMs : {15 * kMinuteMs, 6 * kHourMs, 7 * kDayMs})
                QVERIFY2(pastOf(id, spanMs).problems.isEmpty(), qPrintable(id));
    }

    void aGroupThatIsTooSlowIsBehind() {
        m_model->groups[u"shipping"_s].speed = 10;
        pass(kHourMs);
        const GroupPast past = pastOf(u"shipping"_s, 6 * kHourMs);
        QCOMPARE(past.problems.size(), 1);
        QCOMPARE(past.problems.first().kind, Problem::Kind::Behind);
        QCOMPARE(diagnosisWith(past).cause(), diagnosis::Cause::TooSlow);
    }

    void expiredMessagesDoNotCountAsRead() {
        setMode(u"analytics"_s, Group::Mode::Stopped, kHourMs);
        setMode(u"analytics"_s, Group::Mode::Running, 10 * kMinuteMs);
        const GroupPast past = pastOf(u"analytics"_s, 6 * kHourMs);
        const auto read = past.series.value({series::Quantity::ReadPerSecond, series::Scope::Group, past.group});
        const qint64 fromMs = m_model->nowMs - 2 * kHourMs;
        const series::Total total = series::totalOf(read.pieces, fromMs, m_model->nowMs);
        QVERIFY(total.amount > 0);
        QVERIFY(total.amount <= m_model->groups[past.group].read.between(fromMs, m_model->nowMs));
    }

    void lossesAreFoundAlthoughRetentionIsShorterThanItsChecksAreApart() {
        m_model->topics[u"clicks"_s].retentionMs = kMinuteMs;
        Group& group = m_model->groups[u"analytics"_s];
        pass(10 * kMinuteMs);
        group.speed = 4;
        pass(19 * kMinuteMs);
        const GroupPast past = pastOf(u"analytics"_s, kHourMs);
        double found = 0;
        for (const timeline::Jump& jump : past.record.jumps)
            found += jump.kind == timeline::Jump::Kind::Expired ? static_cast<double>(jump.to - jump.from) : 0;
        const double lost = std::accumulate(group.losses.cbegin(), group.losses.cend(), 0.0);
        QVERIFY(lost > 0);
        QVERIFY2(std::abs(found - lost) < lost / 20, qPrintable(u"%1 of %2"_s.arg(found).arg(lost)));
    }

    void anOvertakenGroupFellBehindBeforeTheOldestMessage() {
        const QTemporaryDir folder;
        const auto history = series::History::open(folder.filePath(u"history.db"_s)).value();
        m_model->topics[u"clicks"_s].retentionMs = kMinuteMs;
        pass(10 * kMinuteMs);
        m_model->groups[u"analytics"_s].speed = 5;
        const qint64 slowMs = m_model->nowMs;
        // Each look remembers some ends that the next one can no longer read.
        for (const qint64 minutes : {4, 5, 12, 2, 3}) {
            pass(minutes * kMinuteMs);
            for (const qint64 spanMs : {30 * kMinuteMs, 6 * kHourMs}) {
                past::Budget budget = past::Budget::ofGroup();
                const auto period = past::Period::rounded(m_model->nowMs - spanMs, m_model->nowMs);
                const auto past =
                    reconstructorOf(*m_model, history)->readGroup({u"analytics"_s, period, kDayMs}, budget);
                QCOMPARE(past->problems.size(), 1);
                QVERIFY(past->problems.first().isOpen());
                QVERIFY(std::abs(past->problems.first().startMs - slowMs) <= 3 * kTickMs);
            }
        }
    }

    void onlyTheGapsInWhatWasWatchedAreRead() {
        const auto at = [](int hours) { return kStartMs + hours * kHourMs; };
        const series::Pieces watched{
            {at(1), at(2), 5}, {at(2), at(4), 5, series::Source::Unwatched}, {at(4), at(9), 5}};
        const QList<past::Period> gaps{{at(2), at(4), kMinuteMs}, {at(0), at(1), kMinuteMs}};
        QCOMPARE(activity::gapsIn(watched, {at(0), at(9), kMinuteMs}, at(4)), gaps);
        QVERIFY(activity::gapsIn(watched, {at(5), at(9), kMinuteMs}, at(4)).isEmpty());
    }
};

SAMSA_TEST(GroupPastTest)
#include "group_past_test.moc"
