// Masks stay with the data of real clusters, whichever command, connection or assistant reads it.
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

/// The command must end with this exit code, and print the text.
#define VERIFY_SAYS(line, exitCode, text)                                                                              \
    if (const tests::Outcome ended = samsa(line); true)                                                                \
    QVERIFY2(ended.code == (exitCode) && QByteArray(ended.out + ended.err).contains(text),                             \
             (ended.out + ended.err).constData())

class MaskedClusterTest : public QObject {
    Q_OBJECT
    static constexpr const char* kEmail = "ada@mail.test";
    std::unique_ptr<tests::ClusterHome> m_home;
    QMap<QString, QString> m_servers;

    static tests::Outcome samsa(const QString& line) { return tests::samsa(line.split(u' ')); }
    /// The lines have the form KEY|VALUE. An empty value makes a tombstone.
    void fill(const QString& cluster, const QString& topic, const QByteArray& lines) const {
        samsa(u"topic create %1 --partitions 1 --yes -c %2"_s.arg(topic, cluster));
        const QStringList arguments{u"-PZ"_s, u"-K|"_s, u"-b"_s, m_servers[cluster], u"-t"_s, topic};
        QCOMPARE(tests::run(u"kcat"_s, arguments, lines).code, 0);
    }
    /// A customer whose key is her address, and then her tombstone.
    static QByteArray erased() { return kEmail + "|{\"email\":\""_ba + kEmail + "\"}\n" + kEmail + "|\n"; }
    static QByteArray customer() { return "c-1|{\"email\":\""_ba + kEmail + "\"}\n"; }
    static QByteArray read(const QString& topic, const QString& options, const QString& format = u"%s"_s) {
        const auto outcome = samsa(u"consume %1 %2 -f "_s.arg(topic, options) + format + u"\\n"_s);
        return outcome.code == 0 ? outcome.out.trimmed() : "failed: " + outcome.err;
    }
    static bool isMasked(const QByteArray& text) { return text.contains("@example.com") && !text.contains(kEmail); }
    /// The same broker under an address that nothing has saved.
    [[nodiscard]] QString alias(const QString& cluster) const {
        return QString(m_servers[cluster]).replace(u"localhost"_s, u"LocalHost"_s);
    }
    /// `arguments` has backticks in place of double quotes.
    static QByteArray ask(const QByteArray& tool, const QByteArray& arguments, const QString& options = {}) {
        QByteArray line = "{`jsonrpc`:`2.0`,`id`:1,`method`:`tools/call`,`params`:{`name`:`" + tool +
                          "`,`arguments`:{" + arguments + "}}}\n";
        const QStringList words = QStringList{u"mcp"_s} + options.split(u' ', Qt::SkipEmptyParts);
        const auto answer = tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), words, line.replace('`', '"')).json();
        return QJsonDocument(answer[u"result"][u"structuredContent"].toObject()).toJson(QJsonDocument::Compact);
    }
    void start(const QString& name) {
        const QString port =
            m_servers.contains(name) ? QString() : u" --port %1"_s.arg(tests::ClusterHome::freePorts());
        const auto started = samsa(u"cluster up %1 --brokers 1 --json"_s.arg(name) + port);
        m_servers[name] = started.json().value(u"bootstrapServers").toString();
        QVERIFY2(!m_servers[name].isEmpty(), started.err.constData());
    }

private slots:
    void initTestCase() {
        m_home = std::make_unique<tests::ClusterHome>();
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        start(u"one"_s);
        start(u"two"_s);
    }
    void cleanupTestCase() { m_home.reset(); }

    void rulesAndPseudonymsOutliveTheirConnection() {
        fill(u"one"_s, u"customers"_s, customer());
        const QString add = u"connection add shop --yes --servers "_s + m_servers[u"one"_s];
        VERIFY_SAYS(add, 0, "shop");
        VERIFY_SAYS(u"mask add customers value.email -c shop --yes"_s, 0, "Masked");
        const QByteArray masked = read(u"customers"_s, u"-c shop"_s);
        QVERIFY2(isMasked(masked), masked);
        VERIFY_SAYS(u"connection remove shop --yes"_s, 0, "shop");
        QCOMPARE(read(u"customers"_s, u"-c one"_s), masked);
        QCOMPARE(read(u"customers"_s, u"-b "_s + alias(u"one"_s)), masked);
        VERIFY_SAYS(add, 0, "shop");
        VERIFY_SAYS(u"mask list -c shop"_s, 0, "value.email");
        QCOMPARE(read(u"customers"_s, u"-c shop"_s), masked);
        VERIFY_SAYS(u"mask remove customers value.email -c shop --yes"_s, 0, "customers");
        QVERIFY(read(u"customers"_s, u"-c one"_s).contains(kEmail));
        VERIFY_SAYS(u"undo -c shop --yes"_s, 0, "customers");
        QCOMPARE(read(u"customers"_s, u"-c one"_s), masked);
        VERIFY_SAYS(u"mask list -c two"_s, 0, "No field is masked");
    }

    void aLocalClusterKeepsItsRulesWhileItIsDownAndAfterAReset() {
        start(u"brief"_s);
        VERIFY_SAYS(u"cluster down brief"_s, 0, "brief");
        VERIFY_SAYS(u"mask add customers value.email -c brief --yes"_s, 0, "Masked");
        VERIFY_SAYS(u"mask list -c brief"_s, 0, "value.email");
        VERIFY_SAYS(u"cluster reset brief --yes"_s, 0, "brief");
        start(u"brief"_s);
        fill(u"brief"_s, u"customers"_s, customer());
        QVERIFY(isMasked(read(u"customers"_s, u"-c brief"_s)));
        VERIFY_SAYS(u"mask remove customers value.email -c brief --yes"_s, 0, "customers");
        QVERIFY(read(u"customers"_s, u"-c brief"_s).contains(kEmail));
        samsa(u"cluster down brief"_s);
    }

    void aTombstoneHidesAKeyThatRepeatsAMaskedField() {
        // The rule comes first, so only the reader of the tombstone can find out what the keys repeat.
        VERIFY_SAYS(u"mask add erased* value.email -c one --yes"_s, 0, "Masked");
        fill(u"one"_s, u"erased"_s, erased());
        const QByteArray key = read(u"erased"_s, u"-c one --tail 1"_s, u"%k"_s);
        QVERIFY2(isMasked(key), key);
        QCOMPARE(read(u"erased"_s, u"-c one"_s, u"%k"_s), key + '\n' + key);
        const QByteArray rows =
            tests::samsa({u"sql"_s, u"-c"_s, u"one"_s, u"SELECT key FROM erased WHERE offset=1"_s}).out;
        QVERIFY2(isMasked(rows), rows);
        const QByteArray answer = ask("search_messages", "`topic`:`erased`,`where`:`offset == 1`", u"-c one"_s);
        QVERIFY2(isMasked(answer), answer);

        fill(u"one"_s, u"erased.compacted"_s, kEmail + "|\n"_ba);
        QCOMPARE(read(u"erased.compacted"_s, u"-c one"_s, u"%k"_s), key);
        fill(u"one"_s, u"erased.by-id"_s, customer() + "c-1|\n");
        QCOMPARE(read(u"erased.by-id"_s, u"-c one --tail 1"_s, u"%k"_s), "c-1");
    }

    void aTombstoneStaysMaskedWhileTheSampleLacksTheField() {
        const QByteArray others = "c-2|{\"name\":\"Grace Hopper\"}\n"_ba.repeated(3000);
        fill(u"one"_s, u"sparse"_s, erased().replace(kEmail + "|\n"_ba, others + kEmail + "|\n"));
        VERIFY_SAYS(u"mask add sparse value.email value.name -c one --yes"_s, 0, "Masked");
        const QByteArray key = read(u"sparse"_s, u"-c one --tail 1"_s, u"%k"_s);
        QVERIFY2(isMasked(key), key);
        const QByteArray answer = ask("search_messages", "`topic`:`sparse`,`where`:`offset == 3001`", u"-c one"_s);
        QVERIFY2(isMasked(answer), answer);
        VERIFY_SAYS(u"replay sparse -c one --to-cluster two --from 3001 --yes"_s, 0, "sparse");
        QCOMPARE(read(u"sparse"_s, u"-c two"_s, u"%k"_s), key);
    }

    void anOldTombstoneOfACompactedTopicIsCopiedMasked() {
        VERIFY_SAYS(u"topic create old --partitions 1 --set cleanup.policy=compact -c one --yes"_s, 0, "old");
        fill(u"one"_s, u"old"_s, kEmail + "|\n"_ba + "c-2|{\"id\":2}\n"_ba.repeated(3000));
        VERIFY_SAYS(u"mask add old value.email -c one --yes"_s, 0, "Masked");
        VERIFY_SAYS(u"replay old -c one --to-cluster two --create-topics --yes"_s, 0, "old");
        const QByteArray keys = read(u"old"_s, u"-c two"_s, u"%k"_s);
        QVERIFY2(isMasked(keys), keys.left(200));
    }

    void aNewRuleCoversEarlierCopies() {
        fill(u"one"_s, u"users"_s, customer());
        const QString copy = u"replay %1 -c one --to-topic %2 --create-topics --yes"_s;
        VERIFY_SAYS(copy.arg(u"users"_s, u"second"_s), 0, "second");
        VERIFY_SAYS(copy.arg(u"second"_s, u"third"_s), 0, "third");
        VERIFY_SAYS(u"mask add users value.email -c one --yes"_s, 0, "second holds copies");
        QVERIFY(isMasked(read(u"second"_s, u"-c one"_s)));
        QVERIFY(isMasked(read(u"third"_s, u"-c one"_s)));
        VERIFY_SAYS(u"undo -c one --yes"_s, 0, "masking");
        QVERIFY(read(u"third"_s, u"-c one"_s).contains(kEmail));
    }

    void aCopyWithinTheClusterInheritsTheRules() {
        fill(u"one"_s, u"people"_s, erased());
        VERIFY_SAYS(u"mask add people value.email -c one --yes"_s, 0, "all of them get pseudonyms");
        const QByteArray masked = read(u"people"_s, u"-c one"_s, u"%k%s"_s);
        const QString copy = u"replay people -c one --to-topic people-again --create-topics "_s;
        VERIFY_SAYS(copy + u"--plan"_s, 0, "people-again inherits the masking rules value.email, key.");
        VERIFY_SAYS(u"mask list people-again -c one"_s, 0, "No field is masked");
        VERIFY_SAYS(copy + u"--yes"_s, 0, "people-again");
        QCOMPARE(read(u"people-again"_s, u"-c one"_s, u"%k%s"_s), masked);
        QVERIFY(read(u"people-again"_s, u"-c one --show-originals"_s).contains(kEmail));

        fill(u"one"_s, u"existing"_s, "c-2|{}\n");
        VERIFY_SAYS(u"mask add existing value.email=show -c one --yes"_s, 0, "existing");
        VERIFY_SAYS(u"replay people -c one --to-topic existing --yes"_s, 0, "inherits");
        QVERIFY(isMasked(read(u"existing"_s, u"-c one"_s, u"%k%s"_s)));
    }

    void aRestoreInheritsTheRules() {
        fill(u"one"_s, u"saved"_s, customer());
        VERIFY_SAYS(u"mask add saved value.email -c one --yes"_s, 0, "Masked");
        const QString place = m_home->path() + u"/backup"_s;
        VERIFY_SAYS(u"backup create %1 -t saved -c one --show-originals --yes"_s.arg(place), 0, "saved");
        const QString restore = u"backup restore %1 --rename saved=restored --yes -c "_s.arg(place);
        VERIFY_SAYS(restore + u"one"_s, 0, "restored inherits");
        QCOMPARE(read(u"restored"_s, u"-c one"_s), read(u"saved"_s, u"-c one"_s));
        VERIFY_SAYS(restore + u"two"_s, 3, "--show-originals");
        VERIFY_SAYS(restore + u"two --show-originals"_s, 0, "restored inherits");
        VERIFY_SAYS(u"audit list --json"_s, 0, "a restore to restored");
        QVERIFY(isMasked(read(u"restored"_s, u"-c two"_s)));
    }

    void aCopiedTombstoneDeletesItsMaskedKey() {
        VERIFY_SAYS(u"mask add members value.email -c one --yes"_s, 0, "Masked");
        fill(u"one"_s, u"members"_s, erased());
        VERIFY_SAYS(u"replay members -c one --to-cluster two --from 1 --yes"_s, 0, "members");
        const QByteArray key = read(u"members"_s, u"-c two"_s, u"%k"_s);
        QVERIFY2(isMasked(key), key);
        QCOMPARE(read(u"members"_s, u"-c one"_s, u"%k"_s), key + '\n' + key);
    }

    void connectsSecretsLeaveTheirClusterOnlyOnRequest() {
        fill(u"one"_s, u"connect-configs"_s, "connector-shop|{\"properties\":{\"db.password\":\"hunter\"}}\n");
        const QString copy = u"replay connect-configs -c one --to-cluster two --yes"_s;
        VERIFY_SAYS(copy, 3, "--show-originals");
        QVERIFY(!samsa(u"topic list -c two"_s).out.contains("connect-configs"));
        VERIFY_SAYS(copy + u" --show-originals"_s, 0, "connect-configs");
        VERIFY_SAYS(u"audit list --kind ShowOriginals --json -c one"_s, 0, "a copy to connect-configs");
        QVERIFY(read(u"connect-configs"_s, u"-c two --show-originals"_s).contains("hunter"));
    }

    void anAssistantGetsProductionOnlyIfItIsNamed() {
        fill(u"two"_s, u"ledger"_s, "k|classified\n");
        VERIFY_SAYS(u"connection add prod --production --yes --servers "_s + m_servers[u"two"_s], 0, "prod");
        VERIFY_SAYS(u"connection add backdoor --yes --servers "_s + alias(u"two"_s), 0, "backdoor");
        VERIFY_SAYS(u"topic create audited --partitions 1 --yes -c prod --unlock prod"_s, 0, "audited");
        const int entry = samsa(u"audit list --json"_s).json().value(u"entries")[0][u"id"].toInt();
        QVERIFY(ask("search_messages", "`topic`:`ledger`", u"-c prod"_s).contains("classified"));
        QVERIFY(ask("search_messages", "`topic`:`ledger`", u"-b "_s + alias(u"two"_s)).contains("Refused"));
        for (const QByteArray name : {"prod", "backdoor", "two", "local:two"}) {
            const QByteArray answer = ask("search_messages", "`topic`:`ledger`,`cluster`:`" + name + '`');
            QVERIFY2(answer.contains("NotFound") && !answer.contains("classified"), answer);
        }
        for (const QByteArray& answer :
             {ask("list_topics", ""), ask("list_topics", "`cluster`:`mistyped`"),
              ask("query", "`operation`:`connection list`"), ask("query", "`operation`:`audit list`"),
              ask("query", "`operation`:`connection describe`,`arguments`:{`name`:`mistyped`}")})
            QVERIFY2(answer.contains("one") && !answer.contains("prod") && !answer.contains("backdoor") &&
                         !answer.contains("two"),
                     answer);
        for (const QByteArray& call :
             {"`connection describe`,`arguments`:{`name`:`prod`}"_ba,
              "`mirror compare`,`arguments`:{`other`:`backdoor`}"_ba,
              "`audit describe`,`arguments`:{`id`:%1}"_ba.replace("%1", QByteArray::number(entry))}) {
            const QByteArray answer = ask("query", "`cluster`:`one`,`operation`:" + call);
            QVERIFY2(answer.contains("NotFound") && !answer.contains("no such operation"), answer);
        }
        QVERIFY(
            !ask("query", "`cluster`:`one`,`operation`:`audit list`,`arguments`:{`of`:`prod`}").contains("audited"));
        QVERIFY(ask("list_topics", "`cluster`:`one`").contains("topics"));
    }
};

SAMSA_TEST(MaskedClusterTest)
#include "masked_cluster_test.moc"
