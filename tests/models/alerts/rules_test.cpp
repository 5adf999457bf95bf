// Rules on the cluster and on lag, with the real judges, and what they do without evidence.
#include "models/alerts/state_report.h"
#include "models/base/names.h"
#include "models/problems/problem_log.h"
#include "models/watch/check_results.h"
#include "models/watch/watcher.h"
#include "tests/support/session_filler.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace models::alerts;
using namespace Qt::StringLiterals;
using problems::Unit;
using session::SessionFiller;

class RulesTest : public QObject {
    Q_OBJECT
    using Kind = problems::Problem::Kind;
    std::unique_ptr<QTemporaryDir> m_dir;
    std::shared_ptr<store::Database> m_database;
    std::unique_ptr<session::ClusterSession> m_session;
    std::unique_ptr<Monitor> m_monitor;
    watch::Watcher* m_watcher = nullptr;
    session::BrokersSnapshot m_brokers;
    session::TopicsSnapshot m_topics;
    session::GroupsSnapshot m_groups;
    qint64 m_nowMs = 1'800'000'000'000;
    QStringList m_reported;

    void restart() {
        m_monitor = std::make_unique<Monitor>(m_session.get(), m_database);
        connect(m_watcher, &watch::Watcher::judged, m_monitor.get(), &Monitor::evaluate);
        connect(m_monitor.get(), &Monitor::failed, this, [](const Error& error) { QFAIL(qPrintable(error.why)); });
        connect(m_monitor.get(), &Monitor::reported, this, [this](const Event& event) {
            m_reported.append(u"%1 %2"_s.arg(nameOf(event.status), event.subject).trimmed());
        });
        QTRY_VERIFY_WITH_TIMEOUT(m_monitor->isLoaded(), 60'000);
    }
    /// Shows the snapshots, lets the time pass and returns what was reported.
    QString after(int seconds) {
        for (int i = 0; i <= seconds; ++i) {
            m_nowMs += i > 0 ? 1000 : 0;
            SessionFiller::show(*m_session, m_brokers, m_topics, m_groups, m_nowMs);
        }
        return std::exchange(m_reported, {}).join(u", "_s);
    }
    static session::Group group(const QString& id, qint64 lag, const Certainty& certainty = {},
                                const QString& member = u"m"_s) {
        session::GroupPartition partition;
        partition.partition = {u"orders"_s, 0};
        partition.lag = lag;
        partition.memberId = member;
        session::Group result;
        result.id = id;
        result.lag = lag;
        result.lagCertainty = certainty;
        result.partitions = {partition};
        return result;
    }
    [[nodiscard]] Status statusOf(const Rule& rule) const { return m_monitor->rules().value(rule.id()).status(); }
    [[nodiscard]] QJsonObject lastEvent() const { return toJson(m_monitor->history().events().first()); }

private slots:
    void init() {
        m_dir = std::make_unique<QTemporaryDir>();
        m_database = store::Database::open(m_dir->filePath(u"samsa.db"_s)).value();
        m_session = std::make_unique<session::ClusterSession>(session::SessionConfig{u"c-1"_s, u"payments"_s, {}});
        SessionFiller::setState(*m_session, session::SessionState::Connected);
        m_watcher = new watch::Watcher(
            m_session.get(), {.clock = [this] { return m_nowMs; }, .checks = [] { return watch::CheckResults(); }});
        m_brokers = {};
        m_topics = {};
        m_groups = {};
        restart();
    }
    void cleanup() {
        m_monitor.reset();
        m_database.reset();
        m_reported.clear();
    }

    void aLostQuorumFiresFastAndNeedsALeaderToResolve() {
        m_monitor->set(defaultRule(Kind::NoQuorum));
        m_brokers.quorum.state = session::QuorumState::Lost;
        QCOMPARE(after(10), u"firing");
        for (const auto state : {session::QuorumState::InDoubt, session::QuorumState::NotVisible}) {
            m_brokers.quorum.state = state;
            QCOMPARE(after(60), u"");
        }
        m_brokers.quorum.state = session::QuorumState::HasLeader;
        QCOMPARE(after(13), u"resolved"); // A recovery takes a tenth of the problem's duration.
    }

    void aListedBrokerThatDoesNotAnswerIsDown() {
        const auto rule = defaultRule(Kind::BrokerDown);
        m_monitor->set(rule);
        m_brokers.brokers.resize(1);
        m_brokers.brokers[0].id = 2;
        QCOMPARE(after(100), u"");
        QCOMPARE(statusOf(rule), Status::Unknown);
        m_brokers.brokers[0].state = session::BrokerState::Up;
        m_brokers.quorum.state = session::QuorumState::InDoubt;
        QCOMPARE(after(1), u"");
        QCOMPARE(statusOf(rule), Status::Unknown);
        m_brokers.brokers[0].state = session::BrokerState::NotResponding;
        QCOMPARE(after(60), u"firing 2");
        QVERIFY(lastEvent()[u"detail"].toString().startsWith(u"Broker 2 "));
    }

    void partitionsThatRefuseWritesFireFast() {
        m_monitor->set(defaultRule(Kind::UnderMinIsr));
        m_topics.topics.resize(1);
        m_topics.topics[0].name = u"orders"_s;
        m_topics.underMinIsr = m_topics.topics[0].underMinIsr = 3;
        QCOMPARE(after(10), u"firing");
        QCOMPARE(lastEvent()[u"value"].toInt(), 3);
        m_topics.underMinIsr = m_topics.topics[0].underMinIsr = 0;
        m_topics.minIsrCertainty = Certainty::unknown(u"access is denied"_s);
        QCOMPARE(after(60), u"");
        m_topics.minIsrCertainty = {};
        QCOMPARE(after(10), u"resolved");
    }

    void aPartOfTheLagCanFireButIsNeverOk() {
        const Rule rule{Kind::Lag, u"billing"_s, Unit::Messages, 1000, 0};
        const auto partial = Certainty::atLeast(u"a topic is hidden"_s);
        m_monitor->set(rule);
        for (const auto& each : {group(rule.pattern, 866, partial), group(rule.pattern, 0, partial),
                                 group(rule.pattern, 5000, Certainty::stale(1, u"broker 2 does not answer"_s))}) {
            m_groups.groups = {each};
            QCOMPARE(after(10), u"");
            QCOMPARE(statusOf(rule), Status::Unknown);
            QVERIFY(m_monitor->rules().first().text().contains(each.lagCertainty.reason));
        }
        m_groups.groups = {group(rule.pattern, 4007, partial)};
        QCOMPARE(after(1), u"firing billing");
        QCOMPARE(lastEvent()[u"certainty"].toString(), u"at-least");
        m_groups.groups = {group(rule.pattern, 0, partial)};
        QCOMPARE(after(600), u"");
        m_groups.groups = {group(rule.pattern, 5, Certainty::atMost({}))};
        QCOMPARE(after(61), u"resolved billing");
    }

    void patternsMatchWholeNames() {
        for (const auto& pattern : {u"*"_s, u"etl-*"_s, u"*.eu"_s, u"e*-**a*u"_s, u"etl-a.eu*"_s})
            QVERIFY2(matchesGlob(pattern, u"etl-a.eu"_s, true), qPrintable(pattern));
        for (const auto& pattern : {u"etl"_s, u"tl-*"_s, u"*.e"_s, u"etl-a*a.eu"_s, u"etl-?.*"_s, u"ETL*"_s})
            QVERIFY2(!matchesGlob(pattern, u"etl-a.eu"_s, true), qPrintable(pattern));
    }

    void eachGroupOfAPatternHasItsOwnAlert() {
        const auto rule = defaultRule(Kind::Lag, u"etl-*"_s);
        m_monitor->set(rule);
        m_groups.groups = {group(u"etl-a"_s, 20'000), group(u"etl-b"_s, 0), group(u"other"_s, 20'000)};
        QCOMPARE(after(40), u"");
        QCOMPARE(statusOf(rule), Status::Pending);
        m_groups.groups = {group(u"etl-a"_s, 0), group(u"etl-b"_s, 20'000)};
        QCOMPARE(after(40), u"");
        m_groups.groups.append(group(u"etl-c"_s, 30'000));
        QCOMPARE(after(600), u"firing etl-b, firing etl-c");
        QCOMPARE(lastEvent()[u"pattern"].toString(), u"etl-*");
        restart();
        QCOMPARE(after(600), u"");
        QCOMPARE(statusOf(rule), Status::Firing);

        m_groups.groups = {group(u"etl-b"_s, 0)};
        m_groups.completeness = Certainty::atLeast(u"access is denied"_s);
        QCOMPARE(after(600), u"resolved etl-b");
        m_groups.completeness = {};
        QCOMPARE(after(600), u"resolved etl-c");
        restart();
        QCOMPARE(after(600), u"");
        QCOMPARE(statusOf(rule), Status::Ok);
    }

    void aPatternThatCannotBeCheckedSaysSoOnce() {
        m_monitor->set(defaultRule(Kind::Lag, u"etl-*"_s));
        QCOMPARE(after(600), u"unknown");
        m_groups.groups = {group(u"etl-a"_s, 0)};
        QCOMPARE(after(1), u"resolved");
        m_groups.completeness = Certainty::atLeast(u"broker 2 does not answer"_s);
        m_groups.groups = {group(u"etl-a"_s, 0, m_groups.completeness), group(u"etl-b"_s, 0, m_groups.completeness)};
        QCOMPARE(after(600), u"unknown");
    }

    void aPatternIsMutedEditedAndRemovedWithItsGroups() {
        auto rule = defaultRule(Kind::Lag, u"*"_s);
        rule.mutedUntilMs = m_nowMs + 100'000;
        m_monitor->set(rule);
        m_groups.groups = {group(u"a"_s, 20'000)};
        QCOMPARE(after(99), u"");
        QCOMPARE(after(1), u"firing a");
        rule.limit = 50'000;
        m_monitor->set(rule);
        restart();
        QCOMPARE(after(600), u"resolved a");
        m_groups.groups = {group(u"a"_s, 60'000)};
        QCOMPARE(after(60), u"firing a");
        m_monitor->removeRule(rule.id());
        QCOMPARE(after(1), u"resolved a");
        QCOMPARE(lastEvent()[u"detail"].toString(), u"The rule was removed.");
    }

    void eachLimitOnOneGroupHasItsOwnAlert() {
        m_monitor->set({Kind::Lag, u"*"_s, Unit::Messages, 100, 0});
        m_monitor->set({Kind::Lag, u"a"_s, Unit::Messages, 1000, 0});
        m_groups.groups = {group(u"a"_s, 5000)};
        QCOMPARE(after(1), u"firing a, firing a");
        m_groups.groups = {group(u"a"_s, 900)};
        QCOMPARE(after(60), u"");
        m_groups.groups = {group(u"a"_s, 500)};
        QCOMPARE(after(60), u"resolved a");
        QCOMPARE(lastEvent()[u"threshold"].toInt(), 1000);
        QCOMPARE(m_monitor->count(Status::Firing), 1);
    }

    void aRecommendedRuleRestsWhereItDoesNotApply() {
        m_brokers.quorum.state = session::QuorumState::NotVisible;
        Rule rule = defaultRule(Kind::NoQuorum);
        rule.isRecommended = true;
        m_monitor->set(rule);
        QCOMPARE(after(600), u"");
        QCOMPARE(m_monitor->count(Status::Unknown) + m_monitor->count(Status::Ok), 0);
        m_monitor->set(defaultRule(Kind::NoQuorum));
        QCOMPARE(after(600), u"unknown");
    }

    void limitsAreReadAsTheTableSays() {
        const auto limit = [](Kind kind, const QString& text) {
            const auto rule = withLimit(defaultRule(kind), text);
            return rule ? u"%1 %2"_s.arg(rule->limit).arg(nameOf(rule->unit)) : u"refused"_s;
        };
        QCOMPARE(limit(Kind::Disk, u"90 %"_s), u"90 percent");
        QCOMPARE(limit(Kind::Lag, u"5000"_s), u"5000 messages");
        QCOMPARE(limit(Kind::Lag, u"5 min"_s), u"300 seconds");
        for (const auto& [kind, text] : QList<std::pair<Kind, QString>>{{Kind::Disk, u"100"_s},
                                                                        {Kind::Certificate, u"0"_s},
                                                                        {Kind::Offline, u"5 min"_s},
                                                                        {Kind::Lag, u"-1"_s},
                                                                        {Kind::Stalled, u"1"_s}})
            QCOMPARE(limit(kind, text), u"refused");
    }

    void aGroupsAlertSaysWhy() {
        m_monitor->set(defaultRule(Kind::Lag, u"*"_s));
        m_groups.groups = {group(u"billing"_s, 50'000, {}, {})};
        m_groups.groups[0].partitions[0].committed = 0;
        m_groups.groups[0].partitions[0].end = 50'000;
        QString reported;
        for (int i = 0; i < 20; ++i)
            reported += after(5);
        QCOMPARE(reported, u"firing billing");
        QCOMPARE(lastEvent()[u"diagnosis"][u"cause"].toString(), u"no-members");
        for (const auto format : {PayloadFormat::Slack, PayloadFormat::Teams})
            QVERIFY(payloadOf(m_monitor->history().events().first(), format).contains("No consumer of this group"));
        QCOMPARE(stateReport(*m_monitor, m_nowMs)[u"groups"][0][u"cause"].toString(), u"no-members");
    }

    void theStateIsUnknownBeforeTheFirstAnswer() {
        const auto state = stateReport(*m_monitor, m_nowMs);
        QCOMPARE(state[u"health"].toString(), u"unknown");
        QVERIFY(state[u"partitions"][u"offline"][u"value"].isNull());
        QCOMPARE(state[u"groupList"][u"certainty"].toString(), u"unknown");
        QVERIFY(isStateAwaited(*m_session));
    }
};

SAMSA_TEST(RulesTest)
#include "rules_test.moc"
