// What needs attention, from made-up evidence.
#include "models/session/cluster_health.h"
#include "tests/support/test_registry.h"
#include "ui/overview/problems.h"
#include "ui/shell/sidebar.h"

#include <QTest>

using namespace Qt::StringLiterals;

class ProblemsTest : public QObject {
    Q_OBJECT
    using Tone = ui::theme::Tone;
    using Certainty = models::Certainty;
    using Cause = models::diagnosis::Cause;
    using BrokerState = models::session::BrokerState;
    using NodeState = models::localcluster::NodeState;
    using AlertKind = models::alerts::Kind;
    using Record = ui::overview::Record;

    models::session::BrokersSnapshot m_brokers;
    models::session::TopicsSnapshot m_topics;
    models::session::GroupsSnapshot m_groups;
    QHash<QString, Cause> m_causes; ///< By group.
    ui::overview::Evidence m_evidence;
    int m_diagnosedCount = 0;
    static constexpr qint64 kNow = 1'800'000'000'000;

    [[nodiscard]] ui::overview::Attention assess() const { return ui::overview::assess(m_evidence); }
    /// A test program has no plural forms.
    [[nodiscard]] QStringList sentences() const {
        QStringList all;
        for (auto problem : assess().problems)
            all.append(problem.sentence.replace(u"(s)"_s, u"s"_s));
        return all;
    }
    models::session::Group& addGroup(const QString& id, Cause cause, qint64 lag) {
        auto& group = m_groups.groups.emplaceBack();
        group.id = id;
        group.lag = lag;
        m_causes.insert(id, cause);
        return group;
    }
    Record& addRecord(Record::Kind kind, const QString& subject = {}) {
        return m_evidence.records.emplaceBack(Record{.id = m_evidence.records.size() + 1,
                                                     .kind = kind,
                                                     .subject = subject,
                                                     .isSevere = kind == Record::Kind::Stalled,
                                                     .startMs = 4000,
                                                     .seenMs = kNow});
    }
    Record& addStalledGroup(const QString& id, qint64 lag) {
        addGroup(id, Cause::Stuck, lag);
        return addRecord(Record::Kind::Stalled, id);
    }
    void makeLocal(const QList<NodeState>& states) {
        auto& cluster = m_evidence.local.emplace();
        cluster.up = true;
        for (const auto state : states) {
            auto& node = cluster.nodes.emplaceBack();
            node.id = static_cast<int>(cluster.nodes.size());
            node.state = state;
        }
    }
    void fire(AlertKind kind, const QString& text, const QString& group = {}) {
        auto rule = models::alerts::defaultRule(kind);
        rule.group = group;
        models::alerts::WatchedRule watched{models::alerts::Alert(rule)};
        watched.alert.resumeFiring(7000);
        watched.reading = {1, text};
        m_evidence.alerts->insert(rule.id(), watched);
    }

private slots:
    void init() {
        m_brokers = {};
        m_topics = {};
        m_groups = {};
        for (int id = 1; id <= 3; ++id) {
            auto& broker = m_brokers.brokers.emplaceBack();
            broker.id = id;
            broker.state = BrokerState::Up;
        }
        m_evidence = {u"shop"_s, 0, &m_brokers, &m_topics, &m_groups};
        m_evidence.connectors.emplace();
        m_evidence.letters.emplace();
        m_evidence.backups.emplace();
        m_evidence.alerts.emplace();
        m_evidence.nowMs = kNow;
        m_diagnosedCount = 0;
        m_evidence.diagnosisOf = [this](const QString& group) {
            ++m_diagnosedCount;
            auto diagnosis = std::make_shared<models::diagnosis::Diagnosis>();
            diagnosis->findings = {{.cause = m_causes.value(group), .sentence = u"This is why."_s, .sinceMs = 5000}};
            return diagnosis;
        };
    }

    void goodNewsNeedsEvidenceOfEverything() {
        addGroup(u"billing"_s, Cause::None, 3);
        addGroup(u"commits-rarely"_s, Cause::Harmless, 3000);
        QVERIFY(assess() == ui::overview::Attention());
        QCOMPARE(ui::overview::assess({}).unchecked.join(u'|'),
                 u"brokers|partitions|consumer groups|connectors|dead letters|backups|alerts"_s);

        addGroup(u"new"_s, Cause::Unknown, 40); // It may turn out to be stalled.
        QCOMPARE(assess().unchecked, {u"1 consumer group(s)"_s});
        QVERIFY(assess().isChecking);
        m_causes.insert(m_groups.groups.last().id, Cause::None);
        m_groups.groups.last().lagCertainty = Certainty::atLeast(u"broker 2 does not answer"_s);
        QVERIFY(assess().reasons.value(0).contains(u"broker 2 does not answer"));
        QVERIFY(!assess().isChecking);
        m_groups.completeness = std::exchange(m_groups.groups.last().lagCertainty, {});
        QCOMPARE(assess().unchecked, {u"consumer groups"_s});

        init();
        m_topics.topics.resize(1);
        m_brokers.visibility.clusterDenied = true;
        QCOMPARE(assess().unchecked, {u"topics that this login cannot see"_s});
        init();
        makeLocal({NodeState::Running, NodeState::Starting, NodeState::Running});
        QCOMPARE(assess().unchecked, {u"brokers"_s});
    }

    void aStalledGroupComesFirstAndColorsTheSwitcher() {
        m_topics.underReplicated = 14;
        addGroup(u"audit"_s, Cause::SlowMember, 900);
        addRecord(Record::Kind::Behind, u"audit"_s);
        addStalledGroup(u"warehouse"_s, 432).beganEarlier = true;
        QCOMPARE(sentences(), QStringList({u"warehouse: This is why."_s,
                                           u"Replicas are out of sync in 14 partitions."_s, u"audit: This is why."_s}));
        const auto stalled = assess().problems.first();
        QCOMPARE(stalled.place.toText(), u"samsa:shop/groups/warehouse"_s);
        QCOMPARE(stalled.badge, u"1 stalled"_s);
        QCOMPARE(stalled.sinceMs, 4000); // The start is the record's, whatever the diagnosis says now.
        QVERIFY(stalled.beganEarlier);
        QCOMPARE(assess().problems[1].badge, u"14 partition(s)"_s);

        ui::shell::SidebarCluster row;
        ui::overview::showProblems(row, assess());
        QVERIFY(row.tone == Tone::Bad && row.problems.size() == 3);
        m_evidence.records.removeLast();
        ui::overview::showProblems(row, assess());
        QVERIFY(row.tone == Tone::Bad); // A warning does not make a red mark better.
    }

    void aProblemStaysUntilItsRecordEnds() {
        addStalledGroup(u"warehouse"_s, 432);
        m_causes[u"warehouse"_s] = Cause::Unknown;
        QCOMPARE(sentences(), {u"Group warehouse is stalled."_s});
        m_evidence.records[0].seenMs = kNow - 3'600'000;
        QVERIFY(sentences()[0].contains(u"Samsa last saw this at"));
        m_evidence.records[0].recoveringSinceMs = kNow;
        addRecord(Record::Kind::BrokerDown, u"2"_s).recoveringSinceMs = kNow;
        QVERIFY(sentences()[0].startsWith(u"Group warehouse was stalled. It looks fine now"));
        QVERIFY(sentences()[1].startsWith(u"Broker 2 was down. It looks fine now"));
        QCOMPARE(assess().problems[0].sinceMs, 4000);
        QCOMPARE(assess().problems[1].label, u"Recovering"_s);
    }

    void mutedProblemsLeaveTheCountsAndTheMark() {
        for (int i = 0; i < 102; ++i)
            addRecord(Record::Kind::Stopped, u"old-%1"_s.arg(i));
        QCOMPARE(assess().problems.size(), 1);
        QCOMPARE(assess().problems[0].records.size(), 102);
        QCOMPARE(ui::shell::countOf(assess().problems), 102);
        for (auto& record : m_evidence.records)
            record.mutedUntilMs = Record::kUntilItChanges;
        fire(AlertKind::Lag, u"432 messages behind"_s, u"old-7"_s);
        QVERIFY(assess().problems.isEmpty());
        QCOMPARE(assess().muted->records.size(), 102);
        QVERIFY(assess().muted->sentence.endsWith(u"Each is muted until it changes."));
        ui::shell::SidebarCluster row;
        ui::overview::showProblems(row, assess());
        QVERIFY(row.tone == Tone::Good && row.problems.isEmpty());

        m_evidence.records[0].mutedUntilMs = kNow; // Its time is up.
        QCOMPARE(sentences(), {u"Group old-0 has stopped reading."_s});
    }

    void aBrokerTakesItsStartAndMutingFromItsRecord() {
        m_brokers.brokers[0].state = m_brokers.brokers[1].state = BrokerState::NotResponding;
        addRecord(Record::Kind::BrokerDown, u"1"_s);
        addRecord(Record::Kind::BrokerDown, u"2"_s).startMs = 6000;
        QCOMPARE(sentences(), {u"Brokers 1, 2 are not responding."_s});
        QCOMPARE(assess().problems[0].sinceMs, 4000);
        QCOMPARE(assess().problems[0].records, (QList<qint64>{1, 2}));
        m_evidence.records[0].mutedUntilMs = kNow + 1;
        QCOMPARE(sentences(), {u"Broker 2 is not responding."_s});
        QCOMPARE(assess().problems[0].sinceMs, 6000);
        QVERIFY(!assess().isHealthMuted);

        m_evidence.records[1].mutedUntilMs = kNow + 1;
        ui::shell::SidebarCluster row;
        row.tone = Tone::Bad;
        ui::overview::showProblems(row, assess());
        QVERIFY(row.tone == Tone::Neutral && row.problems.isEmpty());
    }

    void manyOfOneKindAreOneRow() {
        for (int i = 0; i < 999; ++i) {
            addStalledGroup(u"group-%1"_s.arg(i), i == 500 ? 9000 : 5);
            m_evidence.letters->append({u"t%1.DLT"_s.arg(i), u"t%1"_s.arg(i), {i == 7 ? 80 : 1, {}}});
        }
        QCOMPARE(sentences(), QStringList({u"999 groups are stalled, and group-500 is furthest behind."_s,
                                           u"999 dead-letter topics hold messages, and t7.DLT has the most: 80."_s}));
        QCOMPARE(assess().problems[0].place.toText(), u"samsa:shop/groups?only=behind"_s);
        QCOMPARE(assess().problems[0].badge, u"999 stalled"_s);
        QCOMPARE(m_diagnosedCount, 0);
    }

    void aLostQuorumComesFirstAndSaysWhatToDo() {
        m_brokers.quorum = {models::session::QuorumState::Lost, u"2 of its 3 voters do not answer"_s, 1, 1};
        m_brokers.brokers[0].state = m_brokers.brokers[1].state = BrokerState::NotResponding;
        m_topics.health = Certainty::unknown(u"there is no quorum"_s);
        QCOMPARE(sentences(),
                 QStringList(
                     {u"The cluster has no quorum and cannot elect leaders, because 2 of its 3 voters do not answer."_s,
                      u"Brokers 1, 2 are not responding."_s}));
        QVERIFY(assess().unchecked.contains(u"partitions"));

        makeLocal({NodeState::Killed, NodeState::Killed, NodeState::Running});
        QVERIFY(sentences()[0].contains(u"until you start 1 more"));
        QCOMPARE(sentences()[1], u"Brokers 1, 2 are down."_s);
        QCOMPARE(assess().problems[1].button, u"Start broker 1"_s);

        m_evidence.local->pause = models::localcluster::Pause::Snapshot;
        QCOMPARE(sentences(), {u"The cluster is paused while Samsa takes a snapshot."_s});
    }

    void onlyTheMetadataCanSayThatEveryPartitionHasALeader() {
        makeLocal({NodeState::Running, NodeState::Killed, NodeState::Running});
        QCOMPARE(sentences(), {u"Broker 2 is down."_s});
        m_brokers.brokers[1].state = BrokerState::Down;
        QCOMPARE(sentences(), {u"Broker 2 is down, but every partition has a leader."_s});
        m_topics.offline = 3;
        m_topics.underMinIsr = 14;
        QCOMPARE(sentences()[0], u"Broker 2 is down."_s);
        QVERIFY(sentences()[1].startsWith(u"Nobody can read or write 3 partitions"));
        QCOMPARE(assess().problems[2].place.view.value(u"only"_s), u"under-min-isr"_s);
    }

    void oldSnapshotsProveNothing() {
        m_topics.offline = 3;
        addGroup(u"warehouse"_s, Cause::Stuck, 432);
        markStale(m_brokers, models::session::unansweredSince(9000));
        markStale(m_topics, m_brokers.certainty);
        markStale(m_groups, m_brokers.certainty);
        m_evidence.silentSinceMs = 9000;
        QCOMPARE(sentences(), {u"The cluster is not responding, so what you see may be out of date."_s});
        QCOMPARE(assess().unchecked.join(u'|'), u"brokers|partitions|consumer groups|dead letters"_s);
        addRecord(Record::Kind::Stalled, u"warehouse"_s);
        QVERIFY(sentences()[1].startsWith(u"Group warehouse is stalled. Samsa last saw this at"));
    }

    void deadLettersSayOnlyWhatWasRead() {
        m_evidence.letters = {{{u"orders.DLT"_s, u"orders"_s, {12, {}}, u"orders"_s, u"billing"_s},
                               {u"big-dlq"_s, u"big-dlq"_s, {480, Certainty::atMost({})}},
                               {u"sent.DLT"_s, u"sent"_s, {0, {}}},
                               {u"silent.DLT"_s, u"silent"_s}}};
        QCOMPARE(sentences(),
                 QStringList({u"12 messages of orders failed in billing and are still to be sent again."_s,
                              u"big-dlq holds at most 480 dead letters that are still to be sent again."_s}));
        QCOMPARE(assess().problems[0].place.toText(), u"samsa:shop/deadletters/orders"_s);
        QCOMPARE(assess().problems[0].badge, u"12 failed"_s);
        QCOMPARE(assess().unchecked, {u"dead letters"_s});
    }

    void connectorsAndBackups() {
        using models::connect::State;
        m_evidence.connectors->connectors = {
            {.cluster = u"main"_s,
             .name = u"archive"_s,
             .state = State::Degraded,
             .tasks = {{0, State::Running}, {1, State::Failed}}},
            {.cluster = u"main"_s, .name = u"fine"_s, .state = State::Running},
            {.cluster = u"other"_s, .name = u"old"_s, .state = State::Failed, .staleSinceMs = 1}};
        m_evidence.backups = {{{.place = u"/a"_s, .topics = {u"*"_s}, .hasFailed = true},
                               {.place = u"/b"_s, .topics = {u"*"_s}, .savedMs = 1}}};
        QCOMPARE(sentences(), QStringList({u"The connector archive is running only 1 of its 2 tasks."_s,
                                           u"The last backup to /a failed."_s}));
        QCOMPARE(assess().problems[0].place.toText(), u"samsa:shop/connectors/archive?connect=main"_s);
        m_evidence.connectors->clusters = {{{}, models::Error()}};
        QVERIFY(sentences()[1].startsWith(u"Kafka Connect could not be read"));
        QCOMPARE(assess().unchecked, {u"connectors"_s});
    }

    void anAlertIsListedUnlessItsProblemIs() {
        addStalledGroup(u"warehouse"_s, 432);
        m_topics.underReplicated = 1;
        fire(AlertKind::Lag, u"432 messages behind"_s, u"warehouse"_s);
        fire(AlertKind::UnderReplicated, u"1 partition"_s);
        QCOMPARE(sentences().size(), 2);
        fire(AlertKind::Backup, u"The last backup to /a is 30 h old"_s);
        fire(AlertKind::Disk, u"Broker 2 is 91% full"_s);
        QCOMPARE(sentences().size(), 4);
        QCOMPARE(assess().problems[2].label, u"Backup overdue"_s);
        QVERIFY(sentences()[3].endsWith(u"is firing: Broker 2 is 91% full."));
        QCOMPARE(assess().problems[3].place.toText(), u"samsa:shop/alerts/disk"_s);
        addRecord(Record::Kind::Expired, u"audit"_s);
        fire(AlertKind::Expired, u"520 messages"_s, u"audit"_s);
        QCOMPARE(sentences().size(), 5);
    }
};

SAMSA_TEST(ProblemsTest)
#include "problems_test.moc"
