// `samsa state changes` and `samsa state undo` on a real cluster. A Samsa with another folder plays the other client.
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;

#define VERIFY_EXIT(outcome, expected)                                                                                 \
    if (const tests::Outcome& ended = (outcome); true)                                                                 \
    QVERIFY2(ended.code == (expected), (ended.out + ended.err).constData())

class ChangeCommandsTest : public QObject {
    Q_OBJECT
    static constexpr int kPatienceMs = 60'000;
    tests::ClusterHome m_home;
    QTemporaryDir m_otherHome;
    QString m_servers;
    int m_lastId = 0;

    static tests::Outcome samsa(const QString& line) { return tests::samsa((line + u" -c dev --json"_s).split(u' ')); }
    static tests::Outcome produce(const QString& topic) {
        return tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), {u"produce"_s, topic, u"-c"_s, u"dev"_s, u"-K"_s, u":"_s},
                          "key:value\n");
    }
    [[nodiscard]] QStringList loginOf(const QString& user) const {
        return {u"-b"_s, m_servers, u"-F"_s, u"%1/clusters/dev/security/%2.properties"_s.arg(m_home.path(), user)};
    }
    [[nodiscard]] tests::Outcome other(const QString& line) const {
        auto environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"SAMSA_HOME"_s, m_otherHome.path());
        return tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), line.split(u' ') + loginOf(u"admin"_s) << u"--yes"_s, {},
                          environment);
    }
    static QJsonArray changes() { return samsa(u"state changes"_s).json().value(u"changes").toArray(); }
    /// The records since the last call of newest(), as sorted texts such as "other acl-added".
    [[nodiscard]] QString news() const {
        QStringList texts;
        for (const QJsonValue row : changes())
            if (row[u"id"].toInt() > m_lastId)
                texts.append(row[u"by"].toString() + u' ' + row[u"kind"].toString());
        texts.sort();
        return texts.join(u", ");
    }
    QJsonObject newest(const QString& kind = {}) {
        QJsonObject found;
        for (const QJsonValue row : changes()) {
            m_lastId = std::max(m_lastId, row[u"id"].toInt());
            if (found.isEmpty() && (kind.isEmpty() || row[u"kind"] == kind))
                found = row.toObject();
        }
        return found;
    }
    static tests::Outcome undo(const QJsonObject& change, const QString& option = u"--yes"_s) {
        return samsa(u"state undo %1 %2"_s.arg(change[u"id"].toInt()).arg(option));
    }

private slots:
    void initTestCase() {
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        const auto started = tests::samsa(
            u"cluster up dev --secure --json --port %1"_s.arg(tests::ClusterHome::freePorts()).split(u' '));
        VERIFY_EXIT(started, 0);
        m_servers = started.json().value(u"bootstrapServers").toString();
        VERIFY_EXIT(other(u"topic create orders --partitions 2 --set retention.ms=7d"_s), 0);
        VERIFY_EXIT(other(u"acl add alice --topic orders --operation Read"_s), 0);
        const auto first = samsa(u"state changes"_s);
        QVERIFY2(first.out.contains("first look"), (first.out + first.err).constData());
        QCOMPARE(news(), QString());
    }

    void aSettingIsListedAndUndoneUnlessItHasChangedAgain() {
        VERIFY_EXIT(other(u"topic set orders retention.ms=1h"_s), 0);
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"other topic-setting"_s, kPatienceMs);
        const QJsonObject change = newest();
        QCOMPARE(change[u"summary"].toString(), u"retention.ms of orders went from 7 days to 1 h."_s);
        QVERIFY(undo(change, u"--plan"_s).out.contains("will not return"));
        VERIFY_EXIT(undo(change), 0);
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"samsa topic-setting"_s, kPatienceMs);
        QCOMPARE(newest()[u"summary"].toString(), u"retention.ms of orders went from 1 h to 7 days."_s);
        const auto twice = undo(change);
        QVERIFY2(twice.code != 0 && twice.out.contains("changed again"), twice.out.constData());
    }

    void aSettingThatWentAwayAndCameBackIsNotUndone() {
        QList<QJsonObject> records;
        for (const auto& value : {u"30d"_s, u"9d"_s, u"30d"_s}) {
            VERIFY_EXIT(other(u"topic set orders retention.ms="_s + value), 0);
            QTRY_COMPARE_WITH_TIMEOUT(news(), u"other topic-setting"_s, kPatienceMs);
            records.append(newest());
        }
        QVERIFY(undo(records.first(), u"--plan"_s).out.contains("changed again"));
        const auto planned = undo(records.last(), u"--plan"_s);
        VERIFY_EXIT(planned, 0);
        QVERIFY(!planned.out.contains("will not return")); // A longer retention has deleted nothing.
    }

    void undoingACreationDeletesNoMessagesUnasked() {
        VERIFY_EXIT(other(u"topic create notes"_s), 0);
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"other topic-created"_s, kPatienceMs);
        const QJsonObject change = newest();
        QVERIFY(!undo(change, u"--plan"_s).out.contains("data-loss"));
        VERIFY_EXIT(produce(u"notes"_s), 0);
        const auto refused = undo(change);
        QVERIFY2(refused.code != 0 && refused.out.contains("data-loss"), refused.out.constData());
        VERIFY_EXIT(undo(change, u"--yes --allow data-loss"_s), 0);
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"samsa topic-deleted"_s, kPatienceMs);
        newest();
    }

    void aSettingOfARecreatedTopicIsNotUndone() {
        VERIFY_EXIT(other(u"topic create stock"_s), 0);
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"other topic-created"_s, kPatienceMs);
        newest();
        VERIFY_EXIT(other(u"topic set stock retention.ms=30d"_s), 0);
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"other topic-setting"_s, kPatienceMs);
        const QJsonObject change = newest();
        VERIFY_EXIT(other(u"topic delete stock"_s), 0);
        VERIFY_EXIT(other(u"topic create stock --set retention.ms=30d"_s), 0);
        QTRY_VERIFY_WITH_TIMEOUT(undo(change, u"--plan"_s).out.contains("changed again"), kPatienceMs);
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"other topic-recreated"_s, kPatienceMs);
        QVERIFY(newest(u"topic-setting"_s)[u"undo"].isNull());
    }

    void aChangeThatKeptACopyIsSamsasOwn() {
        VERIFY_EXIT(produce(u"stock"_s), 0);
        VERIFY_EXIT(produce(u"stock"_s), 0);
        VERIFY_EXIT(samsa(u"topic set stock retention.ms=1ms --keep-copy --yes"_s), 0);
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"samsa topic-setting"_s, kPatienceMs);
        newest();
    }

    void aChangeUnderAnotherNameIsSamsasOwn() {
        const auto saved = [](const QString& line) { return tests::samsa((line + u" -c saved --json"_s).split(u' ')); };
        const auto latest = [&saved] { return saved(u"state changes"_s).json().value(u"changes")[0].toObject(); };
        const auto port = tests::ClusterHome::freePorts();
        VERIFY_EXIT(tests::samsa(u"cluster up plain --brokers 1 --port %1"_s.arg(port).split(u' ')), 0);
        VERIFY_EXIT(tests::samsa(u"connection add saved --yes --servers 127.0.0.1:%1"_s.arg(port).split(u' ')), 0);
        const auto local = [](const QString& line) { return tests::samsa((line + u" -c plain --json"_s).split(u' ')); };
        VERIFY_EXIT(local(u"state changes"_s), 0);
        VERIFY_EXIT(saved(u"topic create early --yes"_s), 0);
        QTRY_COMPARE_WITH_TIMEOUT(local(u"state changes"_s).json().value(u"changes")[0][u"by"].toString(), u"samsa"_s,
                                  kPatienceMs);
        VERIFY_EXIT(saved(u"state changes"_s), 0);
        VERIFY_EXIT(tests::samsa(u"cluster snapshot plain start --yes"_s.split(u' ')), 0);
        VERIFY_EXIT(local(u"topic set early retention.ms=30d --yes"_s), 0);
        QTRY_COMPARE_WITH_TIMEOUT(latest().value(u"kind").toString(), u"topic-setting"_s, kPatienceMs);
        const QJsonObject change = latest();
        QCOMPARE(change[u"by"].toString(), u"samsa"_s);
        VERIFY_EXIT(tests::samsa(u"cluster rewind plain start --yes"_s.split(u' ')), 0);
        QCOMPARE(latest(), change);
    }

    void aclsQuotasAndBrokerSettingsAreUndone() {
        VERIFY_EXIT(other(u"acl remove alice --topic orders --operation Read"_s), 0);
        VERIFY_EXIT(other(u"quota set consumer_byte_rate=1kB/s --client-id web"_s), 0);
        VERIFY_EXIT(other(u"broker set all log.retention.ms=30d"_s), 0);
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"other acl-removed, other broker-setting, other quota"_s, kPatienceMs);
        const QList<QJsonObject> all{newest(u"acl-removed"_s), newest(u"quota"_s), newest(u"broker-setting"_s)};
        for (const auto& change : all)
            VERIFY_EXIT(undo(change), 0);
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"samsa acl-added, samsa broker-setting, samsa quota"_s, kPatienceMs);
        newest();
    }

    void aDeletedTopicReturnsWithItsSettings() {
        VERIFY_EXIT(samsa(u"topic create prices --partitions 2 --set cleanup.policy=compact --yes"_s), 0);
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"samsa topic-created"_s, kPatienceMs);
        QVERIFY(newest()[u"undo"].toString().startsWith(u"samsa undo "));
        VERIFY_EXIT(other(u"topic add-partitions prices --total 3"_s), 0);
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"other partitions-added"_s, kPatienceMs);
        QVERIFY(newest()[u"undo"].isNull());
        VERIFY_EXIT(other(u"topic delete prices"_s), 0);
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"other topic-deleted"_s, kPatienceMs);
        const auto undone = undo(newest());
        VERIFY_EXIT(undone, 0);
        QVERIFY(undone.out.contains("will not return") && undone.out.contains("compact"));
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"samsa topic-created"_s, kPatienceMs);
        newest();
    }

    void aTopicThatIsHiddenWasNotDeleted() {
        const auto asAlice = [this](const QString& line) {
            return tests::samsa(line.split(u' ') + loginOf(u"alice"_s) << u"--json"_s);
        };
        QTRY_VERIFY_WITH_TIMEOUT(asAlice(u"topic list"_s).out.contains("orders"), kPatienceMs);
        asAlice(u"state changes"_s);
        VERIFY_EXIT(other(u"acl add alice --topic orders --operation All --deny"_s), 0);
        QTRY_VERIFY_WITH_TIMEOUT(!asAlice(u"topic list"_s).out.contains("orders"), kPatienceMs);
        const auto seen = asAlice(u"state changes"_s);
        VERIFY_EXIT(seen, 0);
        QVERIFY2(!seen.out.contains("orders was deleted") && seen.out.contains("at-least"), seen.out.constData());
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"other acl-added"_s, kPatienceMs);
        newest();
    }

    void aBrokerThatIsDownChangesNothing() {
        VERIFY_EXIT(other(u"broker set 3 log.cleaner.threads=2"_s), 0);
        QTRY_COMPARE_WITH_TIMEOUT(news(), u"other broker-setting"_s, kPatienceMs);
        newest();
        VERIFY_EXIT(tests::samsa(u"cluster kill dev 3"_s.split(u' ')), 0);
        QCOMPARE(news(), QString());
    }
};

SAMSA_TEST(ChangeCommandsTest)
#include "change_commands_test.moc"
