// `samsa cluster run` and `samsa cluster serve` with the lab, on real brokers. tests/compatibility/engine/lab adds
// clients.
#include "app/cli/checkup_report.h"
#include "app/cli/shrink.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QRegularExpression>
#include <QTest>
#include <QXmlStreamReader>
#include <nlohmann/json.hpp>

using namespace Qt::StringLiterals;

namespace {

QString inHome(const QString& name) {
    return QString::fromStdString(broker::cluster::stateDirectory()) + u'/' + name;
}

QByteArray contentsOf(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QString writeScript(const QByteArray& bytes) {
    QDir().mkpath(inHome({}));
    QFile file(inHome(u"test.faults"_s));
    return file.open(QIODevice::WriteOnly) && file.write(bytes) >= 0 ? file.fileName() : QString();
}

QList<QJsonObject> jsonLines(const QByteArray& text) {
    QList<QJsonObject> objects;
    for (const auto& line : text.trimmed().split('\n'))
        objects.append(QJsonDocument::fromJson(line).object());
    return objects;
}

/// Apostrophes in the lines become quotation marks.
QList<QJsonObject> serveLines(const QStringList& arguments, const QByteArrayList& lines) {
    return jsonLines(tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), QStringList{u"cluster"_s, u"serve"_s} + arguments,
                                lines.join('\n').replace("'", "\""))
                         .out);
}

tests::Outcome runShell(const QStringList& options, const QString& script) {
    return tests::samsa(QStringList{u"cluster"_s, u"run"_s, u"--brokers"_s, u"1"_s} + options +
                        QStringList{u"--"_s, u"sh"_s, u"-c"_s, script, QStringLiteral(SAMSA_TEST_PROGRAM)});
}

/// A shell command that writes one message without idempotence, as the client "shop".
const QString kWrite = u"echo one | kcat -P -E -b $BOOTSTRAP_SERVERS -t orders -X client.id=shop"_s;

/// A home whose clusters have real brokers.
struct RealBrokerHome : tests::ClusterHome {
    RealBrokerHome() { qputenv("SAMSA_BROKER", SAMSA_TEST_PROGRAM "-broker"); }
};

} // namespace

class LabCommandsTest : public QObject {
    Q_OBJECT
private slots:
    void wrongOptionsStartNothing_data() {
        QTest::addColumn<QString>("arguments");
        QTest::addColumn<QByteArray>("says");
        QTest::newRow("seed alone") << u"run --seed 3 -- true"_s << QByteArray("requires --chaos");
        QTest::newRow("seeds alone") << u"run --seeds 3 -- true"_s << QByteArray("--seeds requires --chaos");
        QTest::newRow("shrink alone") << u"run --shrink -- true"_s << QByteArray("--shrink requires --chaos");
        QTest::newRow("no seeds") << u"run --chaos --seeds 0 -- true"_s << QByteArray("--seeds");
        QTest::newRow("unknown rule") << u"run --brokers 1 --waive skiped -- false"_s << QByteArray("no rule 'skiped'");
        QTest::newRow("negative seed") << u"run --chaos --seed=-1 -- true"_s << QByteArray("--seed");
        QTest::newRow("empty file name") << u"run --chaos= -- true"_s << QByteArray("names no file");
        QTest::newRow("missing file") << u"run --chaos=missing.faults -- true"_s << QByteArray("missing.faults");
        QTest::newRow("no service name") << u"run --service ./billing -- true"_s << QByteArray("NAME=COMMAND");
        QTest::newRow("one name twice") << u"run --brokers 1 --service a=true --service a=true -- false"_s
                                        << QByteArray("already a service");
        QTest::newRow("no arrow") << u"run --expect orders -- true"_s << QByteArray("INPUT -> OUTPUT");
        QTest::newRow("no check-up") << u"run --engine apache --expect a->b -- true"_s
                                     << QByteArray("need Samsa's engine");
        QTest::newRow("name and shape") << u"serve dev --brokers 2"_s << QByteArray("--brokers describes");
    }
    void wrongOptionsStartNothing() {
        QFETCH(QString, arguments);
        QFETCH(QByteArray, says);
        const RealBrokerHome home;
        const auto outcome = tests::samsa((u"cluster "_s + arguments).split(u' '));
        QCOMPARE(outcome.code, 2);
        QVERIFY2(outcome.err.contains(says), outcome.err);
        QVERIFY(broker::cluster::clusterNames().empty());
    }

    void aBadFileIsRefusedBeforeTheCommandRuns() {
        const RealBrokerHome home;
        const auto outcome = runShell({u"--chaos="_s + writeScript("at 1s kill 1\nat 2s explode\n")}, u"echo ran"_s);
        QCOMPARE(outcome.code, 2);
        QVERIFY2(outcome.err.contains("line 2") && outcome.err.contains("explode"), outcome.err);
        QCOMPARE(outcome.out, QByteArray());
        QVERIFY(broker::cluster::clusterNames().empty());
    }

    void aFailedRunIsKeptAndExplained() {
        const RealBrokerHome home;
        const QString text = u"\uFEFFat 2h kill 1\r\n"_s;
        const QString script = writeScript(QByteArray(reinterpret_cast<const char*>(text.utf16()), text.size() * 2));
        const QString fired = inHome(u"out/fired.faults"_s);
        const auto outcome = runShell({u"--chaos="_s + script, u"--seed"_s, u"41"_s, u"--fired"_s, fired},
                                      u"\"$0\" cluster status $SAMSA_CLUSTER && exit 7"_s);
        QCOMPARE(outcome.code, 7);
        QVERIFY2(outcome.err.contains("chaos with seed 41"), outcome.err);
        QVERIFY2(QString::fromUtf8(outcome.err).contains(QRegularExpression(u"never fired: .*kill 1"_s)), outcome.err);
        QVERIFY2(outcome.err.contains("run --brokers 1 --chaos=" + fired.toUtf8() + " --seed 41 -- sh"), outcome.err);
        QVERIFY(QFile::exists(fired) && !contentsOf(fired).contains("\nat "));

        const auto names = broker::cluster::clusterNames();
        QCOMPARE(names.size(), std::size_t{1});
        const QString kept = QString::fromStdString(names.front());
        QVERIFY2(outcome.err.contains("samsa cluster up " + kept.toUtf8()), outcome.err);
        QVERIFY(!broker::cluster::clusterStatus(names.front())->up());
        QCOMPARE(tests::samsa({u"cluster"_s, u"up"_s, kept}).code, 0);
    }

    void theKeptClusterHasTheTimelineAndTheFindings() {
        const RealBrokerHome home;
        const auto outcome =
            runShell({u"--checkup"_s, u"--chaos="_s + writeScript("lose-response Produce --nth 1\n")}, kWrite);
        QVERIFY2(outcome.code == 3, outcome.err);
        const QString kept = QString::fromStdString(broker::cluster::clusterNames().at(0));
        QCOMPARE(tests::samsa({u"cluster"_s, u"up"_s, kept}).code, 0);
        const auto answers = serveLines({kept}, {"{'call':'timeline'}", "{'call':'checkup'}",
                                                 "{'call':'observe','reset':true}", "{'call':'checkup'}"});
        QVERIFY(QJsonDocument(answers.at(1)).toJson().contains("\"phase\": \"hit\""));
        QCOMPARE(answers.at(2)[u"findings"][0][u"rule"].toString(), u"no-idempotence"_s);
        QVERIFY(QJsonDocument(answers.at(2)).toJson().contains("from the run that failed"));
        QCOMPARE(answers.at(4)[u"findings"].toArray().size(), 1);
        QCOMPARE(answers.at(4)[u"findings"][0][u"rule"].toString(), u"no-client"_s);
    }

    void theUserDecidesWhatFails_data() {
        QTest::addColumn<QString>("options");
        QTest::addColumn<int>("code");
        QTest::newRow("a warning") << u"--checkup"_s << 0;
        QTest::newRow("strict") << u"--strict"_s << 3;
        QTest::newRow("waived") << u"--strict --waive stuck --waive no-idempotence:sh*"_s << 0;
        QTest::newRow("waived for another") << u"--strict --waive no-idempotence:billing"_s << 3;
    }
    void theUserDecidesWhatFails() {
        QFETCH(QString, options);
        QFETCH(int, code);
        const RealBrokerHome home;
        const auto outcome = runShell(options.split(u' '), kWrite);
        QVERIFY2(outcome.code == code && outcome.err.contains("[no-idempotence]"), outcome.err);
    }

    void seedsAreTriedUntilOneFails() {
        const RealBrokerHome home;
        const QStringList options{u"--chaos"_s, u"--seed"_s, u"7"_s, u"--seeds"_s, u"2"_s};
        auto outcome = runShell(options, u"echo ran"_s);
        QVERIFY2(outcome.code == 0 && outcome.out == "ran\nran\n" && outcome.err.contains("from 7 to 8 passed"),
                 outcome.err);
        outcome = runShell(options, u"mkdir \"%1\" || exit 9"_s.arg(inHome(u"once"_s)));
        QVERIFY2(outcome.code == 9 && outcome.err.contains("seed 8 failed"), outcome.err);
        QVERIFY2(outcome.err.contains("run --brokers 1 --chaos --seed 8 -- sh"), outcome.err);
        outcome = runShell(options, u"trap 'exit 0' TERM; echo ran; kill $PPID; while :; do sleep 0.1; done"_s);
        QVERIFY2(outcome.code == 143 && outcome.out == "ran\n", outcome.err);
    }

    void shrinkingFindsFaultsThatOnlyFailTogether() {
        app::cli::Steps steps;
        for (int i = 0; i < 30; ++i)
            steps.push_back(std::to_string(i));
        const auto fails = [](const app::cli::Steps& some) {
            return std::ranges::count(some, "3") + std::ranges::count(some, "28") == 2;
        };
        QCOMPARE(app::cli::shrink(steps, fails), (app::cli::Steps{"3", "28"}));
        QCOMPARE(app::cli::shrink(steps, [](const auto&) { return true; }), app::cli::Steps());
        QCOMPARE(app::cli::shrink(steps, [](const auto&) { return std::nullopt; }), steps);
    }

    void aFailingScriptShrinksToARegressionTest() {
        const RealBrokerHome home;
        const QString script = writeScript("delay 1ms\nlose-response Produce --nth 1\nlose-response EndTxn\n");
        const QString shrunk = inHome(u"shrunk.faults"_s);
        const auto outcome = runShell({u"--checkup"_s, u"--chaos="_s + script, u"--shrink="_s + shrunk}, kWrite);
        QVERIFY2(outcome.code == 3 && outcome.err.contains("--checkup --chaos=" + shrunk.toUtf8()), outcome.err);
        QVERIFY2(contentsOf(shrunk).contains("1 of the 2 faults") &&
                     contentsOf(shrunk).endsWith("5 of 5 more runs fail.\nlike-kafka\nlose-response Produce --nth 1\n"),
                 contentsOf(shrunk));
        QCOMPARE(broker::cluster::clusterNames().size(), std::size_t{1});
    }

    void finishNamesFaultsThatNeverFiredAndExplainsAFailure() {
        const RealBrokerHome home;
        const auto answers =
            serveLines({u"--brokers"_s, u"1"_s},
                       {"{'call':'fault','rule':'delay 1ms --client chekout'}",
                        "{'call':'fault','rule':'disk 1 slow 1ms'}", "{'call':'heal'}", "{'call':'finish'}",
                        "{'call':'script','seed':12,'waitForClient':true}", "{'call':'finish','failed':true}"});
        QCOMPARE(answers.at(4)[u"neverFired"].toArray(),
                 QJsonArray{u"delay 1ms --client chekout (nothing matched it)"_s});
        const QString report = answers.at(6)[u"report"].toString();
        QVERIFY2(report.contains(u"seed 12") && report.contains(u"fault 2 fired: disk 1 slow 1ms") &&
                     !report.contains(u"chekout"),
                 qPrintable(report));
        QVERIFY(
            report.contains(u"samsa cluster up "_s + QString::fromStdString(broker::cluster::clusterNames().at(0))));
    }

    void aCheckupThatSawNoClientFails() {
        const RealBrokerHome home;
        const auto outcome = runShell({u"--checkup"_s}, u"true"_s);
        QVERIFY2(outcome.code == 3 && outcome.err.contains("[no-client]"), outcome.err);
    }

    void aRunThatPassesKeepsNoCluster() {
        const RealBrokerHome home;
        const QString junit = inHome(u"checkup.xml"_s);
        const auto outcome = runShell({u"--chaos"_s, u"--waive=no-client"_s, u"--junit"_s, junit}, u"true"_s);
        QVERIFY2(outcome.code == 0 && outcome.err.contains("waived   No client produced or consumed"), outcome.err);
        QVERIFY(contentsOf(junit).contains("failures=\"0\""));
        QCOMPARE(QDir(inHome(u"chaos"_s)).entryList(QDir::Files).size(), 1);
        QVERIFY(broker::cluster::clusterNames().empty());
    }

    void aClusterThatLosesItsPortTriesOthers() {
        const RealBrokerHome home;
        const QString program = writeScript("#!/bin/sh\n"
                                            "if [ \"$1\" = --cluster-id ] && mkdir \"$0.failed\"; then\n"
                                            "  echo listen: Address already in use; exit 1\n"
                                            "fi\n"
                                            "exec \"" SAMSA_TEST_PROGRAM "-broker\" \"$@\"\n");
        QVERIFY(QFile::setPermissions(program, QFile::ReadOwner | QFile::ExeOwner));
        qputenv("SAMSA_BROKER", program.toLocal8Bit());
        const auto outcome = runShell({}, u"echo ran"_s);
        QVERIFY2(outcome.code == 0 && outcome.out == "ran\n", outcome.err);
        QVERIFY(QFile::exists(program + u".failed"_s));
        QVERIFY(broker::cluster::clusterNames().empty());
    }

    void textFromClientsStaysText() {
        const std::string odd = "<b>&\"]]>\x1b[2J\n\xff\xef\xbf\xbf\xc2\x9b\xc3\xa4";
        nlohmann::json checkup{{"dropped", 3}};
        checkup["findings"].push_back({{"rule", "skipped"},
                                       {"level", "error"},
                                       {"title", odd},
                                       {"clientName", odd},
                                       {"detail", odd},
                                       {"fix", odd}});
        checkup["findings"][0]["evidence"].push_back({{"text", odd}});
        const app::cli::CheckupReport report(checkup);
        const QString shown = u"<b>&\"]]>\uFFFD[2J\uFFFD\uFFFD\uFFFD\uFFFD\u00E4"_s;
        QVERIFY(report.hasErrors());
        QCOMPARE(QString::fromStdString(report.text()).count(shown), 4);
        QVERIFY(report.text().contains("1 error, 0 warnings, 1 unknown"));

        QXmlStreamReader xml(QByteArray::fromStdString(report.junit()));
        QStringList elements;
        while (!xml.atEnd()) {
            if (xml.readNext() != QXmlStreamReader::StartElement)
                continue;
            elements.append(xml.name().toString());
            if (xml.name() == u"failure")
                QCOMPARE(xml.attributes().value(u"message"_s).toString(), shown);
        }
        QVERIFY2(!xml.hasError(), qPrintable(xml.errorString()));
        QCOMPARE(elements.join(u' '), u"testsuites testsuite testcase failure testcase skipped"_s);
    }

    void serveAnswersEachLineAndAuditsChanges() {
        const RealBrokerHome home;
        const auto answers = serveLines(
            {u"--brokers"_s, u"1"_s},
            {"not JSON", "{'call':7}",
             "{'call':'fault','words':" + QByteArray(100000, '[') + QByteArray(100000, ']') + '}',
             "{'call':'no-such-call'}", "{'call':'advance','by':'soon'}", "",
             "{'call':'fault','rule':'delay 1ms --client shop'}\r", "{'call':'heal'}", "{'call':'snapshot','tag':'a'}",
             "{'call':'rewind','tag':'a','dryRun':true}", "{'call':'advance','by':'2h'}", "{'call':'status'}"});
        QByteArray outcomes;
        for (const auto& answer : answers)
            outcomes += answer[u"ok"].toBool() ? '+' : answer[u"error"].toString().isEmpty() ? '?' : '-';
        QCOMPARE(outcomes, QByteArray("+-----++++++"));
        QVERIFY(answers[0][u"bootstrapServers"].toString().startsWith(u"localhost:"));
        QCOMPARE(answers[0][u"environment"][u"SAMSA_CLUSTER"].toString(), answers[11][u"name"].toString());
        QCOMPARE(answers[10][u"aheadMs"].toInteger(), 7200000);
        QVERIFY(broker::cluster::clusterNames().empty());

        QStringList kinds;
        for (const auto& note : jsonLines(contentsOf(inHome(u"audit.notes"_s))))
            kinds.append(note[u"done"].toBool() ? u"done"_s : note[u"kind"].toString());
        QCOMPARE(kinds.join(u' '), u"AddFault done HealFaults done TakeSnapshot done AdvanceClock done"_s);
    }

    void aRewindsPlanSaysWhoseClientsAreUnknown() {
        const RealBrokerHome home;
        const auto outcome = runShell({}, u"\"$0\" cluster snapshot $SAMSA_CLUSTER a && "
                                          "\"$0\" cluster kill $SAMSA_CLUSTER 1 && "
                                          "\"$0\" cluster rewind $SAMSA_CLUSTER a --dry-run"_s);
        QVERIFY2(outcome.out.contains("The clients of broker 1 could not be checked"), outcome.out + outcome.err);
    }

    void serveOnARunningClusterTakesOnlyItsFaultsAway() {
        const RealBrokerHome home;
        QVERIFY(serveLines({u"dev"_s}, {}).at(0)[u"error"].toString().contains(u"no cluster named"));
        QCOMPARE(tests::samsa({u"cluster"_s, u"up"_s, u"dev"_s, u"--brokers"_s, u"1"_s}).code, 0);
        const auto first = serveLines({u"dev"_s}, {"{'call':'fault','rule':'delay 1ms --client a'}",
                                                   "{'call':'fault','rule':'delay 1ms --client b','lease':false}",
                                                   "{'call':'faults'}"});
        QCOMPARE(first.at(3)[u"faults"].toArray().size(), 2);
        const auto faults = [] { return serveLines({u"dev"_s}, {"{'call':'faults'}"}).at(1)[u"faults"].toArray(); };
        QTRY_COMPARE(faults().size(), 1);
        QCOMPARE(faults().at(0)[u"id"].toInt(), first.at(2)[u"id"].toInt());
    }
};

SAMSA_TEST(LabCommandsTest)
#include "lab_commands_test.moc"
