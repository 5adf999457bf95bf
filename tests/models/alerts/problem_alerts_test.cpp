// The rules for groups and topics, with the real judges.
#include "models/alerts/state_report.h"
#include "tests/models/diagnosis/judged_cluster.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace models::alerts;
using namespace Qt::StringLiterals;

class ProblemAlertsTest : public QObject {
    Q_OBJECT
    using Kind = problems::Problem::Kind;
    std::unique_ptr<QTemporaryDir> m_dir;
    std::shared_ptr<store::Database> m_database;
    std::unique_ptr<tests::JudgedCluster> m_cluster;
    std::unique_ptr<Monitor> m_monitor;
    QStringList m_reported;

    void restart() {
        m_monitor = std::make_unique<Monitor>(&m_cluster->session, m_database);
        m_cluster->watchWith(m_monitor.get());
        connect(m_monitor.get(), &Monitor::failed, this, [](const Error& error) { QFAIL(qPrintable(error.why)); });
        connect(m_monitor.get(), &Monitor::reported, this, [this](const Event& event) {
            m_reported.append(u"%1 %2 %3"_s.arg(nameOf(event.status), nameOf(event.rule.kind), event.subject));
        });
        QTRY_VERIFY_WITH_TIMEOUT(m_monitor->isLoaded(), 60'000);
    }
    /// Lets the time pass, and returns what was reported.
    QString after(int seconds, const std::function<void(int)>& before = {}) {
        m_cluster->run(seconds, before);
        return std::exchange(m_reported, {}).join(u", "_s);
    }
    tests::JudgedCluster::Reader& reader() { return m_cluster->readers[u"a"_s]; }
    [[nodiscard]] QJsonObject lastEvent() const { return toJson(m_monitor->history().events().first()); }

private slots:
    void init() {
        m_dir = std::make_unique<QTemporaryDir>();
        m_database = store::Database::open(m_dir->filePath(u"samsa.db"_s)).value();
        m_cluster = std::make_unique<tests::JudgedCluster>();
        m_cluster->readers = {{u"a"_s, {}}, {u"healthy"_s, {}}};
        restart();
        for (const Kind kind : {Kind::Stalled, Kind::Stopped, Kind::Expired, Kind::Silent})
            m_monitor->set(defaultRule(kind));
        QCOMPARE(after(900), u"");
        QCOMPARE(m_monitor->count(Status::Ok), 4);
    }
    void cleanup() {
        m_monitor.reset();
        m_database.reset();
    }

    void aCrashLoopAlertsOnceAlthoughItsKindChanges() {
        reader().speed = reader().member = 0;
        QCOMPARE(after(120), u"firing stopped a");
        const QJsonObject problem = lastEvent()[u"problem"].toObject();
        QCOMPARE(problem[u"cause"].toString(), u"no-members");
        QVERIFY(problem[u"end"].isNull());
        QCOMPARE(stateReport(*m_monitor, m_cluster->nowMs)[u"problems"][0].toObject(), problem);
        QCOMPARE(after(1800, [this](int seconds) { reader().member = seconds % 60 < 20 ? 2 + seconds / 60 : 0; }), u"");
        QCOMPARE(m_cluster->records(), u"stalled a");
        QVERIFY(!m_cluster->openProblem().hasChangedKind()); // What looked like a stop was the loop's first pause.
        restart();
        QCOMPARE(after(60), u"");
        reader().speed = reader().member = 1000;
        QCOMPARE(after(1200), u"resolved stopped a");
        QCOMPARE(lastEvent()[u"problem"][u"id"], problem[u"id"]);
        QCOMPARE(lastEvent()[u"problem"][u"start"], problem[u"start"]);
        QVERIFY(lastEvent()[u"problem"][u"end"].isString());
    }

    void whatWasFiringBeforeABreakIsUnknownUntilItIsChecked() {
        reader().speed = 0;
        QCOMPARE(after(300), u"firing stalled a");
        const auto stalled = [this] { return m_monitor->rules().value(defaultRule(Kind::Stalled).id()); };
        for (const bool restarts : {true, false}) {
            m_cluster->sleep(600);
            if (restarts)
                restart();
            m_monitor->evaluate(m_cluster->nowMs);
            QCOMPARE(stalled().status(), Status::Unknown);
            QVERIFY2(!stalled().text().contains(u"is stalled"), qPrintable(stalled().text()));
            QCOMPARE(after(300), u"");
            QCOMPARE(stalled().status(), Status::Firing);
        }
    }

    void theRulesTimeCountsFromTheProblemsStart() {
        Rule rule = defaultRule(Kind::Stalled);
        rule.forMs = 180'000;
        m_monitor->set(rule);
        reader().speed = 0;
        QCOMPARE(after(150), u"");
        QCOMPARE(m_monitor->count(Status::Pending), 1);
        reader().speed = 1000; // The time of the recovery does not count.
        QCOMPARE(after(3600), u"");
        reader().speed = 0;
        QCOMPARE(after(175), u"");
        QCOMPARE(after(5), u"firing stalled a");
    }

    void theRulesTimeCountsFromAChangeOfKind() {
        Rule rule = defaultRule(Kind::Stopped);
        rule.forMs = 600'000;
        m_monitor->set(rule);
        reader().speed = 5;
        QCOMPARE(after(1800), u"");
        QCOMPARE(m_cluster->records(), u"behind a");
        reader().member = 0;
        QCOMPARE(after(570), u"");
        QCOMPARE(m_cluster->records(), u"stopped a");
        QCOMPARE(after(60), u"firing stopped a");
        const auto timeOf = [this](QStringView field) {
            return QDateTime::fromString(lastEvent()[u"problem"][field].toString(), Qt::ISODate).toMSecsSinceEpoch();
        };
        QCOMPARE(timeOf(u"start"), m_cluster->openProblem().startMs);
        QCOMPARE_GE(timeOf(u"kindSince"), m_cluster->nowMs - 630'000);
        reader().member = 2;
        QCOMPARE(after(660), u"");
        QCOMPARE(m_cluster->records(), u"behind a");
        reader().speed = 1000;
        QCOMPARE(after(1800), u"resolved stopped a");
        QVERIFY(lastEvent()[u"problem"][u"end"].isString());
    }

    void aGroupThatWasOnlyBehindAlertsAgainWhenItStalls() {
        m_monitor->set(defaultRule(Kind::Behind));
        reader().speed = 5;
        QCOMPARE(after(1800), u"firing behind a");
        reader().speed = 0;
        QCOMPARE(after(600), u"firing stalled a");
    }

    void theMostSpecificRuleApplies() {
        Rule patient = defaultRule(Kind::Stopped, u"a"_s);
        patient.forMs = 3'600'000;
        m_monitor->set(patient);
        reader().member = 0;
        QCOMPARE(after(3500), u"");
        QCOMPARE(after(200), u"firing stopped a");
        QVERIFY(!lastEvent().contains(u"pattern"));
    }

    void aGroupWithNothingToReadForADayIsNotAbandoned() {
        m_monitor->removeRule(u"silent:*"_s);
        reader().written = reader().member = 0;
        m_cluster->sleep(25 * 3600);
        QCOMPARE(after(300), u"");
        reader().written = 10;
        QCOMPARE(after(300), u"firing stopped a");
    }

    void anAbandonedGroupAlertsOnlyARuleWithItsName() {
        reader().member = 0;
        QCOMPARE(after(300), u"firing stopped a");
        m_cluster->sleep(25 * 3600);
        QCOMPARE(after(300), u"");
        reader().begin = reader().committed + 520;
        QCOMPARE(after(300), u"");
        QVERIFY(m_cluster->records().contains(u"expired a"));
        m_monitor->set(defaultRule(Kind::Expired, u"a"_s));
        QCOMPARE(after(5), u"firing expired a");
    }

    void aStandstillThatEndedDuringABreakAlertsAgain() {
        reader().member = 0;
        QCOMPARE(after(300), u"firing stopped a");
        m_cluster->sleep(600);
        QCOMPARE(after(300), u"");
        reader().member = 2;
        m_cluster->sleep(600);
        reader().member = 0;
        m_cluster->sleep(600);
        QCOMPARE(after(300), u"resolved stopped a, firing stopped a");
        QCOMPARE(m_cluster->records(), u"stopped a ended, stopped a");
        QVERIFY(m_cluster->session.problems()->ended(0, m_cluster->nowMs).first().endedEarlier);
        QVERIFY(m_cluster->openProblem().beganEarlier);
    }

    void aTopicThatTheGroupHasLeftHidesNothing() {
        reader().formerTopic = u"healthy"_s;
        QCOMPARE(after(300), u"firing stopped a");
        reader().speed = 0;
        QCOMPARE(after(300).split(u", "_s).size(), 2);
        QCOMPARE(m_cluster->records(), u"stopped a ended, stalled a");
        reader().speed = 1000;
        QVERIFY(after(300).contains(u"resolved stalled a"));
        reader().speed = 5;
        after(300);
        QCOMPARE(m_cluster->openProblem().cause, u"too-slow");
        reader().speed = 1000;
        after(900);
        QCOMPARE(m_cluster->openProblem().cause, u"no-members");
    }

    void aMutedProblemStaysQuiet() {
        Rule rule = defaultRule(Kind::Stopped);
        rule.forMs = 180'000;
        m_monitor->set(rule);
        reader().member = 0;
        QCOMPARE(after(120), u"");
        QCOMPARE(m_cluster->records(), u"stopped a");
        m_cluster->session.problems()->mute({m_cluster->openProblem().id}, m_cluster->nowMs + 3'600'000);
        QCOMPARE(after(3595), u"");
        QCOMPARE(after(5), u"firing stopped a");
    }

    void expiredMessagesAlertOnce() {
        reader().speed = 1;
        QCOMPARE(after(600), u"");
        reader().begin = reader().committed + 520;
        QCOMPARE(after(300), u"firing expired a");
        QCOMPARE(lastEvent()[u"problem"][u"messages"].toInt(), 520);
        reader().begin = reader().committed + 1200;
        QCOMPARE(after(300), u"");
        reader().speed = 1000;
        QCOMPARE(after(3600), u"resolved expired a");
        QCOMPARE(lastEvent()[u"problem"][u"messages"].toInt(), 1720);
        QVERIFY(!lastEvent()[u"problem"][u"messagesArePartial"].toBool());
    }

    void aGroupThatExpiresWithItsMessagesAlertsWithAdvice() {
        reader().member = 0;
        QCOMPARE(after(300), u"firing stopped a");
        reader().hasGroup = false;
        QCOMPARE(after(10), u"resolved stopped a");
        reader().begin = reader().committed + 520;
        QCOMPARE(after(300), u"firing expired a");
        QCOMPARE(lastEvent()[u"problem"][u"messages"].toInt(), 520);
        QVERIFY(!lastEvent()[u"problem"][u"messagesArePartial"].toBool());
        QVERIFY(lastEvent()[u"diagnosis"][u"nextStep"].toString().contains(u"retention"));
        QCOMPARE(after(900), u"resolved expired a");
    }

    void aLossJustAfterTheLastMemberLeftAlertsWithAdvice() {
        reader().member = 0;
        QCOMPARE(after(5), u"");
        reader().begin = reader().committed + 20;
        QCOMPARE(after(5), u"firing expired a");
        QCOMPARE(lastEvent()[u"diagnosis"][u"cause"].toString(), u"expired");
    }

    void aCountOfExpiredMessagesIsPartialAfterABreak() {
        reader().speed = 1;
        m_cluster->sleep(600);
        QCOMPARE(after(120), u"");
        reader().begin = reader().committed + 520;
        QCOMPARE(after(300), u"firing expired a");
        QVERIFY(lastEvent()[u"problem"][u"messagesArePartial"].toBool());
    }

    void aRuleHearsOfASilenceSoonerIfTheRateJustifiesIt() {
        Rule rule = defaultRule(Kind::Silent, u"a"_s);
        rule.forMs = 60'000;
        m_monitor->set(rule);
        reader().written = m_cluster->readers[u"healthy"_s].written = 0;
        QCOMPARE(after(55), u"");
        QCOMPARE(after(10), u"firing silent a");
        QCOMPARE(m_cluster->records(), u"silent a");
    }

    void aGroupThatMayCommitRarelyIsNotAnnouncedAsStalled() {
        m_cluster->readers[u"new"_s].speed = 0;
        QCOMPARE(after(200), u"firing stalled new");
        QCOMPARE(lastEvent()[u"title"].toString(), u"Firing: No commits (new) on payments");
    }

    void aFiringRuleCountsFurtherLossesAndDeadLetters() {
        m_monitor->set(defaultRule(Kind::DeadLetters));
        reader().member = 0;
        after(300);
        const qint64 committed = reader().committed;
        for (const int count : {20, 50}) {
            reader().begin = committed + count;
            m_cluster->checks.letters = {{.topic = u"healthy"_s, .count = {count, {}}}};
            after(90);
            for (const auto& id : {u"expired:*"_s, u"dead-letters:*"_s}) {
                const WatchedRule rule = m_monitor->rules().value(id);
                QVERIFY(rule.status() == Status::Firing);
                QVERIFY2(rule.text().contains(u" %1 "_s.arg(count)), qPrintable(rule.text()));
            }
        }
    }

    void aTopicThatFellSilentInABreakIsNotCalledFine() {
        const Rule rule = defaultRule(Kind::Silent, u"a"_s);
        m_monitor->set(rule);
        m_cluster->sleep(300);
        reader().written = 0;
        m_cluster->sleep(300);
        m_cluster->answerFirst(u"healthy"_s);
        after(60);
        QVERIFY(m_monitor->rules().value(rule.id()).status() == Status::Unknown);
    }

    void aSilentTopicAlertsOnceAcrossARestart() {
        reader().written = 0;
        QCOMPARE(after(400), u"firing silent a");
        QCOMPARE(lastEvent()[u"topic"].toString(), u"a");
        QVERIFY(!lastEvent().contains(u"group"));
        restart();
        QCOMPARE(after(400), u"");
        reader().written = 10;
        QCOMPARE(after(400), u"resolved silent a");
        QCOMPARE(lastEvent()[u"detail"].toString(), u"Topic a was silent.");
    }
};

SAMSA_TEST(ProblemAlertsTest)
#include "problem_alerts_test.moc"
