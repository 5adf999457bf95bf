// The current cluster, and what people type from habit.
#include "app/commands/habits.h"
#include "models/workbench/all_operations.h"
#include "tests/app/terminal_run.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

class HabitsTest : public QObject {
    Q_OBJECT

    static tests::Outcome typed(const QString& line, const QByteArray& input = {}) {
        return tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), QProcess::splitCommand(line), input);
    }

    std::unique_ptr<tests::ClusterHome> m_home;
    QString m_servers;

private slots:
    void initTestCase() {
        m_home = std::make_unique<tests::ClusterHome>();
        qunsetenv("SAMSA_BROKER");
        const auto port = tests::ClusterHome::freePorts();
        m_servers = u"127.0.0.1:%1"_s.arg(port);
        QCOMPARE(typed(u"cluster up -c dev --brokers 1 --topic orders:1 --port %1"_s.arg(port)).code, 0);
    }
    void init() {
        qunsetenv("SAMSA_CLUSTER");
        QFile::remove(m_home->path() + u"/current-cluster"_s);
    }
    void cleanupTestCase() { m_home.reset(); }

    void wordsAreTranslated_data() {
        QTest::addColumn<QByteArray>("own");
        for (const auto& [habit, own] : std::initializer_list<std::pair<const char*, const char*>>{
                 {"ls", "topic list"},
                 {"get topics", "topic list"},
                 {"-b h:1 topics rm a", "topic delete a -b h:1"},
                 {"-c dev send -t a -- -x", "send -t a -c dev -- -x"},
                 {"security acl create bob", "acl add bob"},
                 {"security user create bob -p s3cret", "user set bob"},
                 {"rpk cluster health -X brokers=h:1", "broker health -b h:1"},
                 {"topic alter-config --set a=1 orders", "topic set orders a=1"},
                 {"topic trim-prefix orders -o 100 -p 2", "topic purge orders --offset 2:100"},
                 {"group seek g --to=start --topics a,b", "group reset g --to-earliest --topic a --topic b"},
                 {"registry subject list", "schema list"},
                 {"profile use dev", "use dev"},
                 {"-b h:1 -L -t a", "topic describe a -b h:1"},
                 {"kcat -Ct a -c1 -e", "consume a --limit 1"},
                 {"-C -t a -c dev", "consume --follow a -c dev"},
                 {"-Q -t a:0:-1", "topic describe a"},
                 {"-Q -J -t a:0:5", "consume --limit 1 --json a -p 0 --from 5"},
                 {"kcat -PZt a", "produce a -Z"},
                 {"bin/kafka-topics.sh --alter --partitions 6 --topic a", "topic add-partitions a --total 6"},
                 {"kafka-configs --alter --add-config a=[x,y],b=2 --entity-type topics --entity-name t",
                  "topic set t a=x,y b=2"},
                 {"kafka-acls --add --deny-principal bob --cluster", "acl add --operation All bob --deny --on-cluster"},
                 {"kafka-acls --remove --allow-principal bob --topic a", "acl remove --operation All bob --topic a"},
                 {"tail -f -n 5 a", "consume --follow a --tail 5"},
                 {"kcat -C -t a -e -o end", "consume --offset end --exit a"},
                 {"kafka-console-consumer --topic a --from-beginning --timeout-ms 1000", "consume a"},
                 {"kafka-consumer-groups --reset-offsets --group g --to-datetime 2026-03-01T12:00:00.000",
                  "group reset g --to-time 2026-03-01T12:00:00.000Z"},
                 {"kafka-consumer-groups --reset-offsets --group g --to-datetime 2026-03-01T12:00:00.000-05:00",
                  "group reset g --to-time 2026-03-01T12:00:00.000-05:00"},
                 {"kafka-consumer-groups --reset-offsets --group g --all-topics --to-current --export --dry-run",
                  "group export g"},
                 {"kafka-consumer-groups --reset-offsets --group g --from-file a.csv --execute",
                  "group reset g --from-file a.csv --yes"},
                 {"kafka-consumer-groups --delete-offsets --group g --topic a", "group reset g --set a=none"},
                 {"group seek g --to-group h", "group reset g --from-group h"},
                 {"kafka-configs --alter --entity-type users --entity-name u --add-config SCRAM-SHA-256=[password=p]",
                  "user set u --mechanism SCRAM-SHA-256"},
                 {"kafka-leader-election --election-type unclean --topic a --partition 1",
                  "partition elect a-1 --unclean"},
                 {"registry schema delete s --schema-version=", "schema delete s ''"},
                 {"kafka-topics --list -X sasl.password=s3cret", "topic list -X sasl.password=..."}})
            QTest::newRow(habit) << QByteArray(own);
    }
    void wordsAreTranslated() {
        QFETCH(QByteArray, own);
        const auto words = QByteArray(QTest::currentDataTag()).split(' ');
        QCOMPARE(app::commands::commandText(app::commands::translate(models::workbench::allOperations(), words).words),
                 u"samsa "_s + QString::fromLatin1(own));
    }

    void aDifferenceIsNamed() {
        for (const auto& [line, code, difference] : std::initializer_list<std::tuple<const char*, int, const char*>>{
                 {"kcat -C -t orders -e -Z", 0, "does not print NULL"},
                 {"kcat -C -t orders -e -J", 0, "where kcat has payload"},
                 {"kcat -C -t orders -Ze", 0, "does not print NULL"},
                 {"kcat -G billing orders -e -Z", 2, "does not print NULL"},
                 {"kcat -t orders -J", 2, "where kcat has payload"},
                 {"kcat -L -J", 0, "other fields than kcat's"},
                 {"kcat -C -t orders -e -s value=>q", 2, "no pack strings"},
                 {"kafka-console-consumer --topic orders --from-beginning --timeout-ms 1", 0, "ends at the end"},
                 {"kafka-console-consumer --topic orders --timeout-ms 1", 2, "until you press Ctrl+C"},
                 {"kafka-topics --list --topic ord.*", 0, "regular expression"},
                 {"topic consume orders -o +5", 2, "absolute offset"},
                 {"group reset g -t orders --to-datetime 2026-03-01T12:00:00.000 --plan", 0, "add Z for UTC"}}) {
            const auto outcome = typed(QString::fromLatin1(line) + u" -c dev"_s);
            QVERIFY2(outcome.code == code && outcome.err.contains(difference), line + (": " + outcome.err));
        }
    }

    void ownCommandsStayAsTheyAre() {
        const auto& registry = models::workbench::allOperations();
        for (const auto& operation : registry.operations())
            for (const auto& example : operation.examples) {
                const auto words = (operation.id.split(u' ') + example).join(u'\n').toUtf8().split('\n');
                QCOMPARE(app::commands::translate(registry, words).words, words);
            }
    }

    void readingIsServedAndChangingIsShown() {
        const auto listed = typed(u"kafka-topics.sh --list --bootstrap-server "_s + m_servers);
        QVERIFY2(listed.code == 0 && listed.out.contains("orders"), listed.err);
        const auto deleted = typed(u"kafka-topics.sh --delete --topic orders -c dev --yes"_s);
        QVERIFY2(deleted.code == 2 && deleted.err.contains("samsa topic delete orders -c dev --yes"), deleted.err);
        QVERIFY(typed(u"-c dev topics"_s).out.contains("orders"));
        QVERIFY(typed(u"acl create bob --operation read,describe --topic a -c dev"_s).code != 2);
        QCOMPARE(typed(u"cluster health dev"_s).code, 0);
        QCOMPARE(typed(u"version"_s).out, typed(u"--version"_s).out);
    }

    void theHelpFitsOnOneScreen() {
        const auto lines = typed(u"--help"_s).out.trimmed().split('\n');
        QVERIFY(lines.size() > 10 && lines.size() < 24);
        for (const auto& line : lines)
            QVERIFY2(line.size() < 80, line);
        QVERIFY(typed(u"help cluster down"_s).out.contains("\nExamples:\n  samsa cluster down dev\n"));
    }

    void theCommandLineOverridesTheEnvironmentWhichOverridesUse() {
        QCOMPARE(typed(u"topic list"_s).code, 2);
        QCOMPARE(typed(u"use nowhere"_s).code, 1);
        QCOMPARE(typed(u"use dev --json"_s).json()[u"cluster"].toString(), u"dev");
        const auto created = typed(u"topic create current -y"_s);
        QVERIFY2(created.code == 0 && created.err.contains("cluster dev (from samsa use)"), created.err);
        QCOMPARE(typed(u"__complete \"samsa topic describe cur\""_s).out, "current\n");
        QCOMPARE(typed(u"undo -y"_s).code, 0);
        QCOMPARE(typed(u"schema list --registry http://127.0.0.1:1"_s).code, 2);
        qputenv("SAMSA_CLUSTER", "gone");
        QVERIFY(typed(u"topic list"_s).err.contains("gone (from SAMSA_CLUSTER): it was renamed or removed"));
        QCOMPARE(typed(u"topic list -c dev"_s).code, 0);
        QCOMPARE(typed(u"audit list"_s).code, 0);
        qunsetenv("SAMSA_CLUSTER");
        QVERIFY(typed(u"use --clear --json"_s).json()[u"cluster"].isNull());
        QCOMPARE(typed(u"topic list"_s).code, 2);
    }

    void anAddressMayNameItsProtocol() {
        QVERIFY(typed(u"topic list -b PLAINTEXT://"_s + m_servers).out.contains("orders"));
        QVERIFY(typed(u"topic list -b TLS://"_s + m_servers).err.contains("asks for TLS"));
        const auto planned =
            typed(u"connection add tls --plan --details -F - -b PLAINTEXT://"_s + m_servers, "security.protocol=SSL\n");
        QVERIFY2(planned.out.contains("SSL") && !planned.out.contains("PLAINTEXT"), planned.out + planned.err);
    }

    void productionIsChangedOnlyByName() {
        QCOMPARE(typed(u"connection add prod --production --secrets none -y --servers "_s + m_servers).code, 0);
        for (const auto& current : {u"prod"_s, u"dev"_s}) { // Both lead to the same brokers.
            QCOMPARE(typed(u"use "_s + current).code, 0);
            QCOMPARE(typed(u"topic list"_s).code, 0);
            for (const auto& change :
                 {u"topic create no"_s, u"send x -t orders"_s, u"produce orders"_s, u"import - -t orders --lines"_s,
                  u"replay -t orders --to-topic copy"_s, u"mask add orders value.a"_s, u"undo"_s}) {
                const auto refused = typed(change + u" --unlock prod --yes"_s, "x\n");
                QVERIFY2(refused.code != 0 && refused.err.contains("add -c " + current.toUtf8()),
                         change.toUtf8() + ": " + refused.err);
            }
        }
        QCOMPARE(typed(u"topic create named -c prod --unlock prod --yes"_s).code, 0);
    }

    void deletingAClusterAsksAPersonButNoScript() {
        QCOMPARE(typed(u"cluster down dev --delete"_s).code, 3); // The connection prod locks it.
        tests::TerminalRun person(u"cluster down --delete -c dev --unlock prod"_s.split(u' '));
        QVERIFY(person.answer("Delete? [y/N]", "n\n"));
        QCOMPARE(person.exitCode(), 3);
        QVERIFY(typed(u"cluster status dev"_s).out.startsWith("dev: running"));
        QCOMPARE(typed(u"cluster down dev --delete --unlock prod"_s).code, 0);
    }
};

SAMSA_TEST(HabitsTest)
#include "habits_test.moc"
