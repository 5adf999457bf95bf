// How changes of members and offsets are told.
#include "models/activity/group_events.h"
#include "models/timeline/departures.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;
using models::activity::GroupEvent;
using models::timeline::GroupState;
using models::timeline::Jump;

class GroupEventsTest : public QObject {
    Q_OBJECT
    static constexpr qint64 kStartMs = 1'800'000'000'000;

    /// The times are in seconds. A member that was there from the start joins at 0, and one that stays leaves at 0.
    static void addMember(GroupState& group, const QString& client, int joined, int left) {
        const auto timeOf = [](int seconds) { return seconds == 0 ? 0 : kStartMs + seconds * 1000LL; };
        (left == 0 ? group.members : group.departed).append({client, client, {}, {}, timeOf(joined), timeOf(left)});
    }

    static QStringList titlesOf(const GroupState& group) {
        QStringList titles;
        for (const GroupEvent& event : models::activity::changesOf(group))
            titles.append(event.title);
        return titles;
    }

private slots:
    void aProblemIsTimedFromItsChangeOfKind() {
        const models::problems::Problem problem{.kind = models::problems::Problem::Kind::Stopped,
                                                .subject = u"billing"_s,
                                                .startMs = 60'000,
                                                .beganEarlier = true,
                                                .seenMs = 960'000,
                                                .endMs = 960'000,
                                                .kindChangedMs = 660'000};
        const auto event = models::activity::eventsOf(problem.subject, {}, {problem}, 0, problem.endMs).first();
        QCOMPARE(event.title, u"Stopped for 5 min"_s);
        QCOMPARE(event.timeMs, problem.kindChangedMs);
    }

    void anOvertakenConsumerIsNotCalledSlowBeforeItsFirstKnownLoss() {
        using models::diagnosis::Cause;
        constexpr qint64 kNowMs = 1'800'000'000'000, kLossMs = kNowMs - 60'000;
        const models::diagnosis::Diagnosis found{
            .findings = {{.cause = Cause::Expired, .sinceMs = kLossMs}, {.cause = Cause::TooSlow}},
            .takenMs = kNowMs,
            .watchedMs = 900'000};
        QCOMPARE(models::activity::headlineOf(found, {}).sinceMs, kLossMs);
    }

    void aRollingDeploymentIsOneEvent() {
        GroupState group;
        for (int pod = 1; pod <= 3; ++pod) {
            addMember(group, u"v41-%1"_s.arg(pod), 0, pod * 90);
            addMember(group, u"v42-%1"_s.arg(pod), pod * 90 + 5, 0);
        }
        QCOMPARE(titlesOf(group), QStringList{u"All 3 members were replaced"_s});
        const GroupEvent event = models::activity::changesOf(group).first();
        QCOMPARE(event.timeMs, kStartMs + 90'000);
        QCOMPARE(event.detail, u"v41-1 and 2 more left, and v42-1 and 2 more joined."_s);
    }

    void aStaticMemberWithANewClientIdIsToldApart() {
        const auto detailWith = [](const QString& newClientId) {
            GroupState group;
            addMember(group, u"v41"_s, 0, 100);
            addMember(group, u"v42"_s, 101, 0);
            group.departed.first().instanceId = group.members.first().instanceId = u"pod-0"_s;
            group.members.first().clientId = newClientId;
            return models::activity::changesOf(group).value(0).detail;
        };
        QCOMPARE(detailWith(u"v41"_s), u"The client IDs stayed the same."_s);
        QCOMPARE(detailWith(u"v42"_s), u"The instance IDs stayed the same, and the client IDs changed."_s);
    }

    void twoDeploymentsStayApart() {
        GroupState group;
        addMember(group, u"v41"_s, 0, 100);
        addMember(group, u"v42"_s, 101, 220);
        addMember(group, u"v43"_s, 221, 0);
        QCOMPARE(titlesOf(group), QStringList(2, u"Its only member was replaced"_s));
    }

    void twoDeploymentsOfSeveralMembersAreNoCrashLoop() {
        GroupState group;
        for (int pod = 1; pod <= 2; ++pod) {
            addMember(group, u"v41-%1"_s.arg(pod), 10, 100);
            addMember(group, u"v42-%1"_s.arg(pod), 101, 220);
            addMember(group, u"v43-%1"_s.arg(pod), 221, 0);
        }
        QCOMPARE(titlesOf(group).mid(1), QStringList(2, u"Both members were replaced"_s));
    }

    void aCrashLoopDoesNotHideTheDeploymentBeforeIt() {
        GroupState group;
        addMember(group, u"v41"_s, 0, 100);
        addMember(group, u"v42"_s, 101, 220);
        for (int start = 300; start < 3000; start += 300)
            addMember(group, u"v42-%1"_s.arg(start), start, start + 4);
        QCOMPARE(titlesOf(group), QStringList({u"Its only member was replaced"_s, u"Members kept restarting"_s}));
    }

    void aLongCrashLoopKeepsItsStart() {
        GroupState group;
        addMember(group, u"v41"_s, 0, 100);
        for (int start = 101; start < 3000; start += 2) {
            addMember(group, u"v41-%1"_s.arg(start), start, start + 1);
            models::timeline::limitDepartures(group.departed);
        }
        const auto events = models::activity::changesOf(group);
        QCOMPARE(events.last().title, u"Members kept restarting"_s);
        QCOMPARE(events.last().timeMs, kStartMs + 100'000);
        QVERIFY(events.last().detail.startsWith(u"At least"));
    }

    void membersThatAreNotKnownAreNotSaidToBeReplaced() {
        GroupState group;
        addMember(group, models::activity::kUnknownMemberId.toString(), 0, 100);
        QCOMPARE(titlesOf(group), QStringList());
        addMember(group, u"v42"_s, 100, 0);
        QCOMPARE(titlesOf(group), QStringList{u"The members changed"_s});
    }

    void withoutAStartTheHeadlineLeadsWithTheOldestUnreadMessage() {
        models::diagnosis::Diagnosis diagnosis{.takenMs = kStartMs, .watchedMs = 30'000};
        diagnosis.findings = {
            {.cause = models::diagnosis::Cause::NoMembers, .figures = {{u"oldestUnreadMs"_s, 7'200'000}}}};
        QVERIFY(models::activity::headlineOf(diagnosis, {}).text.startsWith(u"The oldest unread message is 2 h old."));
    }

    void anEarlierCrashLoopIsNotNamedBeforeTheNext() {
        GroupState group;
        for (int life = 0; life < 16; ++life)
            addMember(group, u"first-%1"_s.arg(life), 1 + life * 15, 10 + life * 15);
        addMember(group, u"healthy"_s, 245, 670);
        for (int life = 0; life < 8; ++life)
            addMember(group, u"second-%1"_s.arg(life), 675 + life * 15, 685 + life * 15);
        models::diagnosis::Diagnosis diagnosis{.takenMs = kStartMs + 800'000};
        diagnosis.findings = {{.cause = models::diagnosis::Cause::Stuck, .sinceMs = kStartMs + 660'000}};
        const auto before = models::activity::headlineOf(diagnosis, models::activity::changesOf(group)).before;
        QCOMPARE(before.value().timeMs, kStartMs + 670'000);
    }

    void whatWasNoticedAfterABreakHasNoTime() {
        GroupState group{.resumedMs = kStartMs};
        group.jumps = {{Jump::Kind::Reset, kStartMs, {u"orders"_s, 0}, 90, 10},
                       {Jump::Kind::Reset, kStartMs, {u"orders"_s, 1}, 50, 30}};
        const auto events = models::activity::changesOf(group);
        QCOMPARE(events.size(), 1);
        QVERIFY(events.first().beganEarlier);

        models::diagnosis::Diagnosis diagnosis{.takenMs = kStartMs + 600'000};
        diagnosis.findings = {{.cause = models::diagnosis::Cause::NoMembers, .sinceMs = kStartMs + 60'000}};
        QVERIFY(!models::activity::headlineOf(diagnosis, events).before);
    }
};

SAMSA_TEST(GroupEventsTest)
#include "group_events_test.moc"
