#include "models/diagnosis/group_status.h"
#include "models/diagnosis/watched.h"
#include "models/groups/group_table_model.h"
#include "models/groups/one_look.h"
#include "models/groups/past_look.h"
#include "models/problems/problem.h"
#include "tests/models/diagnosis/scene.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using models::Certainty;
using models::diagnosis::Cause;
using models::groups::lagTimeText;
using models::problems::Problem;

class GroupStatusTest : public QObject {
    Q_OBJECT
    models::session::Group m_group;

    [[nodiscard]] QString statusFor(Cause cause, const Problem* problem = nullptr) const {
        const models::diagnosis::Diagnosis diagnosis{.findings = {{.cause = cause}}, .takenMs = 5000};
        const auto status = models::diagnosis::statusOf(m_group, diagnosis, problem);
        return QStringList{status.name, status.label, status.state()}.join(u'|');
    }

private slots:
    void init() {
        m_group = {};
        m_group.lag = 5600;
        m_group.partitions.resize(2);
    }

    void anOpenProblemGivesTheWord() {
        Problem problem{.kind = Problem::Kind::Behind};
        QCOMPARE(statusFor(Cause::SlowMember, &problem), u"behind|falling behind|warning");
        QCOMPARE(statusFor(Cause::None, &problem), u"behind|falling behind|warning");
        problem = {.kind = Problem::Kind::Stalled, .isSevere = true};
        QCOMPARE(statusFor(Cause::Stuck, &problem), u"stalled|stalled|error");
        problem.recoveringSinceMs = 4000;
        QCOMPARE(statusFor(Cause::None, &problem), u"stalled|recovering|warning");
        problem.mutedUntilMs = 6000;
        QCOMPARE(statusFor(Cause::None, &problem), u"stalled|recovering|off");
    }

    void withoutAProblemTheDiagnosisGivesIt() {
        QCOMPARE(statusFor(Cause::None), u"keeping-up|keeping up|ok");
        QCOMPARE(statusFor(Cause::Harmless), u"harmless|not urgent|ok");
        QCOMPARE(statusFor(Cause::OpenTransaction), u"open-transaction|open transaction|error");
    }

    void unknownNeverLooksFine() {
        QCOMPARE(statusFor(Cause::Unknown), u"unknown|not known yet|off");
        m_group.lagCertainty = Certainty::atLeast(u"a topic is hidden"_s);
        QCOMPARE(statusFor(Cause::None), u"unknown|unknown|off");
        m_group.lagCertainty = Certainty::stale(1000, u"its coordinator has not answered"_s);
        const Problem problem{.kind = Problem::Kind::Stalled, .isSevere = true};
        QCOMPARE(statusFor(Cause::None, &problem), u"unknown|unknown|off");
        QCOMPARE(statusFor(Cause::Unavailable, &problem), u"stalled|stalled|error");
    }

    void anOffsetPastTheEndIsNamed() {
        m_group.lagCertainty = Certainty::atLeast(u"it lies beyond the end"_s);
        m_group.partitions[1].isPastEnd = true;
        QCOMPARE(statusFor(Cause::Unknown), u"past-end|past the end|warning");
    }

    void oneLookSaysWhatTheOldestMessageAndTheMembersShow() {
        constexpr qint64 kNowMs = 1'800'000'000'000;
        const auto causeWithAge = [this](qint64 ageMs) {
            m_group.partitions[0].lag = 0;
            m_group.partitions[1].committed = 10;
            m_group.partitions[1].lag = m_group.lag;
            m_group.partitions[1].unreadSinceMs = kNowMs - ageMs;
            m_group.unreadSinceMs = kNowMs - ageMs;
            return models::groups::causeAtOneLook(m_group, kNowMs);
        };
        QCOMPARE(causeWithAge(4000), Cause::Unknown);
        QCOMPARE(causeWithAge(600'000), Cause::NoMembers);
        m_group.hasProtocol = false;
        QCOMPARE(causeWithAge(600'000), Cause::Unknown);
        m_group.members.resize(1);
        QCOMPARE(causeWithAge(600'000), Cause::Unknown);
        QCOMPARE(causeWithAge(-600'000), Cause::Unknown);
        QCOMPARE(causeWithAge(4000), Cause::None);
        m_group.partitions[1].unreadAtLeast = true;
        QCOMPARE(models::groups::causeAtOneLook(m_group, kNowMs), Cause::Unknown);
    }

    void oneLookKnowsWhatAWatcherHasRecorded() {
        constexpr qint64 kNowMs = 1'800'000'000'000;
        m_group.id = u"billing"_s;
        m_group.members.resize(1);
        m_group.partitions.resize(1);
        auto& partition = m_group.partitions.first();
        partition.memberId = u"member"_s;
        partition.committed = 10;
        partition.lag = m_group.lag;
        partition.unreadSinceMs = kNowMs - 600'000;
        const auto labelWith = [this](const QList<Problem>& watched) {
            return models::groups::statusAtOneLook(m_group, watched, kNowMs).label;
        };
        const Problem stall{.kind = Problem::Kind::Stalled, .subject = m_group.id, .partitions = {partition.partition}};
        const Problem loss{.kind = Problem::Kind::Expired, .subject = m_group.id};
        QCOMPARE(labelWith({{.kind = Problem::Kind::Stalled, .subject = u"other"_s}}), u"not known yet");
        QCOMPARE(labelWith({loss}), u"expired unread");
        QCOMPARE(labelWith({loss, stall}), u"stalled");
        QCOMPARE(labelWith({stall, loss}), u"stalled");
        partition.unreadSinceMs = kNowMs - 2000;
        QCOMPARE(labelWith({stall}), u"recovering");
        m_group.unreadSinceMs = partition.unreadSinceMs = kNowMs - 600'000;
        partition.memberId.clear();
        m_group.members.clear();
        m_group.state = u"Empty"_s;
        m_group.hasProtocol = true;
        const Problem slow{.kind = Problem::Kind::Behind, .subject = m_group.id, .partitions = {partition.partition}};
        QCOMPARE(labelWith({slow}), u"not being read");
    }

    void thePastTellsRareCommitsFromAStall() {
        for (const bool stalls : {false, true}) {
            models::diagnosis::test::Scene scene;
            scene.addPartitions({2});
            scene.addMembers({100}, 120'000);
            scene.consumers[0].nextCommitMs = scene.nowMs + 60'000;
            scene.watch(430);
            scene.consumers[0].speed = stalls ? 0 : 100;
            scene.watch(440);
            auto past = *scene.recorder.timeline().groupOf(scene.shown.id);
            past.partitions[0].pastEnds = scene.history().partitions[0].log.ends;
            const auto statusWith = [&scene](const models::timeline::GroupRecord& record) {
                return models::groups::fineStatusWithPast(scene.shown, record, scene.nowMs);
            };
            QVERIFY(!statusWith({}));
            QCOMPARE(statusWith(past).has_value(), !stalls);
            past.partitions[0].clearMs = scene.nowMs; // Timestamps in the future have hidden the backlog.
            QVERIFY(!statusWith(past));
        }
    }

    void aBriefDiagnosisKnowsWhatAWatcherHasRecorded() {
        const models::client::TopicPartition partition{u"orders"_s, 0};
        const QList<Problem> watched{
            {.kind = Problem::Kind::Expired, .subject = u"a"_s, .amount = 7, .partitions = {partition}},
            {.kind = Problem::Kind::Behind, .subject = u"a"_s, .cause = u"surge"_s, .partitions = {partition}}};
        for (const Cause seen : {Cause::Unknown, Cause::None}) {
            models::diagnosis::Diagnosis diagnosis{
                .group = u"a"_s, .findings = {{.cause = seen}}, .partitions = {{partition, seen}}};
            models::diagnosis::addWatchedProblems(diagnosis, watched);
            QCOMPARE(diagnosis.cause(), Cause::Expired);
            QCOMPARE(diagnosis.progress().cause, seen == Cause::Unknown ? Cause::Surge : seen);
            QCOMPARE(diagnosis.partitions.first().cause, diagnosis.progress().cause);
        }
    }

    void aWatcherKnowsThatASlowGroupFellBehindEarlier() {
        const Problem slow{.kind = Problem::Kind::Behind, .subject = u"a"_s, .cause = u"too-slow"_s, .startMs = 1000};
        for (const Cause seen : {Cause::TooSlow, Cause::Stuck}) {
            models::diagnosis::Diagnosis diagnosis{.group = u"a"_s, .findings = {{.cause = seen, .sinceMs = 9000}}};
            models::diagnosis::addWatchedProblems(diagnosis, {slow});
            QCOMPARE(diagnosis.progress().sinceMs, seen == Cause::TooSlow ? 1000 : 9000);
        }
    }

    void agesOfMessages() {
        QCOMPARE(lagTimeText({12'900, {}}), u"12 s");
        QCOMPARE(lagTimeText({195'000, Certainty::atLeast({})}), u"3 min");
        QCOMPARE(lagTimeText({0, {}}), u"0 s");
        QCOMPARE(lagTimeText({}), QString());
    }
};

SAMSA_TEST(GroupStatusTest)
#include "group_status_test.moc"
