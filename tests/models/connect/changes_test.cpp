#include "models/connect/secret_masking.h"
#include "tests/models/connect/connect_rig.h"
#include "tests/support/test_registry.h"

using namespace models;
using namespace models::connect;
using namespace Qt::StringLiterals;
using tests::codeOf;
using tests::FakeConnect;

class ConnectChangesTest : public QObject {
    Q_OBJECT

    static QStringList changingRequests(const FakeConnect& worker) {
        QStringList requests = worker.requests();
        requests.removeIf([](const QString& each) { return each.startsWith(u"GET") || each.endsWith(u"/validate"); });
        return requests;
    }
    static QByteArray everythingRecorded(const tests::ConnectRig& rig, const operations::Plan& plan) {
        QByteArray text = QJsonDocument(toJson(plan)).toJson() + QJsonDocument(plan.change->toJson()).toJson();
        for (const auto& entry : rig.entries())
            text += QStringList{entry.before, entry.after,  entry.command,   entry.samsaCommand,
                                entry.undo,   entry.detail, entry.leftBehind}
                        .join(u'\n')
                        .toUtf8();
        return text;
    }

private slots:
    void creatingRecordsNoSecretAndCanBeUndone() {
        tests::ConnectRig rig;
        const auto plan = rig.plan(CreateConnector{{}, u"shop"_s, tests::ConnectRig::databaseConfig()});
        VERIFY_RESULT(plan);
        QVERIFY(rig.apply(*plan).value().seen);
        QCOMPARE(rig.worker.config(u"shop"_s).value(u"database.handshake"_s), u"hunter-by-type");
        QCOMPARE(codeOf(rig.plan(plan->change)), u"AlreadyExists");
        QCOMPARE(codeOf(rig.undo()), u"ok");
        QCOMPARE(rig.worker.names(), QStringList());
        QVERIFY2(!everythingRecorded(rig, *plan).contains("hunter"), everythingRecorded(rig, *plan).constData());
    }

    void badCreationsSendNothing() {
        tests::ConnectRig rig;
        const auto config = tests::ConnectRig::databaseConfig();
        for (const auto& name : {u"a/b"_s, u".."_s, u" "_s, u"a\nb"_s})
            QCOMPARE(codeOf(rig.run(CreateConnector{{}, name, config})), u"Invalid");
        QCOMPARE(codeOf(rig.run(CreateConnector{{}, u"a"_s, maskedConfig(config)})), u"Invalid");
        QCOMPARE(codeOf(rig.run(CreateConnector{{}, u"a"_s, {{u"connector.class"_s, u"FileStreamSink"_s}}})),
                 u"Invalid");
        rig.worker.setVersion(u"3.6.0"_s); // It would ignore the initial state, and start.
        QCOMPARE(codeOf(rig.run(CreateConnector{{}, u"a"_s, config, State::Stopped})), u"Unsupported");
        rig.locked = true;
        QCOMPARE(codeOf(rig.run(CreateConnector{{}, u"a"_s, config})), u"ReadOnly");
        QCOMPARE(changingRequests(rig.worker), QStringList());
    }

    void secretsSurviveAnEdit_data() {
        QTest::addColumn<bool>("isCloud");
        QTest::newRow("worker") << false;
        QTest::newRow("Confluent Cloud") << true;
    }
    void secretsSurviveAnEdit() {
        QFETCH(bool, isCloud);
        tests::ConnectRig rig(isCloud ? FakeConnect::Flavor::ConfluentCloud : FakeConnect::Flavor::Apache);
        rig.addDatabase();
        const auto original = rig.worker.config(u"shop"_s);
        auto edited = rig.client().describe(u"shop"_s).value().config;
        edited[u"database.url"_s].replace(u"ssl=true"_s, u"ssl=false"_s);
        edited.insert(u"tasks.max"_s, u"2"_s);
        const auto plan = rig.plan(EditConnector{{}, u"shop"_s, edited, {}, true});
        VERIFY_RESULT(plan);
        QCOMPARE(plan->lines.size(), 2);
        QCOMPARE(plan->lines.first().weight, models::operations::PlanLine::Weight::Essential);
        QVERIFY(rig.apply(*plan).value().seen);
        auto wanted = original;
        wanted[u"database.url"_s].replace(u"ssl=true"_s, u"ssl=false"_s);
        wanted.insert(u"tasks.max"_s, u"2"_s);
        QCOMPARE(rig.worker.config(u"shop"_s), wanted);
        QCOMPARE(codeOf(rig.undo()), u"ok");
        QCOMPARE(rig.worker.config(u"shop"_s), original);
        QVERIFY(!everythingRecorded(rig, *plan).contains("hunter"));
    }

    void anUndoSaysWhichSecretItCannotRestore() {
        tests::ConnectRig rig;
        rig.addDatabase();
        QVERIFY(!rig.plan(EditConnector{{}, u"shop"_s, {{u"database.handshake"_s, u"hunter-new"_s}}}).value().undo);
        const auto plan =
            rig.plan(EditConnector{{},
                                   u"shop"_s,
                                   {{u"database.handshake"_s, u"hunter-new"_s}, {u"database.hostname"_s, u"new"_s}}})
                .value();
        QVERIFY(plan.undoText.contains(u"except database.handshake"));
        QCOMPARE(codeOf(rig.apply(plan)), u"ok");
        QCOMPARE(codeOf(rig.undo()), u"ok");
        QCOMPARE(rig.worker.config(u"shop"_s).value(u"database.hostname"_s), u"db");
        QCOMPARE(rig.worker.config(u"shop"_s).value(u"database.handshake"_s), u"hunter-new");
        QVERIFY(!everythingRecorded(rig, plan).contains("hunter"));

        const auto deletion = rig.plan(DeleteConnector{{}, u"shop"_s}).value();
        QVERIFY(!deletion.undo && deletion.typeToConfirm == u"shop");
    }

    void anEditNoticesAnotherAndRepeatsAConflict() {
        tests::ConnectRig rig;
        rig.worker.addSink(u"a"_s, u"t"_s);
        const EditConnector edit{{}, u"a"_s, {{u"tasks.max"_s, u"3"_s}}};
        const auto plan = rig.plan(edit).value();
        rig.worker.addSink(u"a"_s, u"other"_s);
        QCOMPARE(codeOf(rig.apply(plan)), u"ChangedMeanwhile");
        rig.worker.setTrouble(FakeConnect::Trouble::Conflict, 2, u"PUT /connectors/a/config"_s);
        QCOMPARE(codeOf(rig.run(edit)), u"ok");
        QCOMPARE(changingRequests(rig.worker).size(), 3);
        QCOMPARE(codeOf(rig.plan(edit)), u"NothingToDo");
    }

    void statesAndDeletionsAreUndone() {
        tests::ConnectRig rig;
        rig.worker.addSink(u"a"_s, u"t"_s);
        rig.worker.addSink(u"b"_s, u"t"_s);
        QCOMPARE(codeOf(rig.run("connector pause", {{"connector", "a"}, {"connector", "b"}})), u"ok");
        QCOMPARE(rig.worker.state(u"b"_s), u"PAUSED");
        QCOMPARE(codeOf(rig.undo()), u"ok");
        QCOMPARE(rig.worker.state(u"b"_s), u"RUNNING");
        QCOMPARE(codeOf(rig.run(SetConnectorState{{}, u"a"_s, State::Stopped})), u"ok");
        const auto config = rig.worker.config(u"a"_s);
        QCOMPARE(codeOf(rig.run(DeleteConnector{{}, u"a"_s})), u"ok");
        QCOMPARE(codeOf(rig.undo()), u"ok");
        QCOMPARE(rig.worker.config(u"a"_s), config);
        QCOMPARE(rig.worker.state(u"a"_s), u"STOPPED");

        QCOMPARE(codeOf(rig.run(SetLogLevel{{}, u"io.debezium"_s, u"DEBUG"_s})), u"ok");
        QCOMPARE(rig.worker.logLevel(u"io.debezium"_s), u"DEBUG");
        QCOMPARE(codeOf(rig.undo()), u"ok");
        QCOMPARE(rig.worker.logLevel(u"io.debezium"_s), u"INFO");
    }

    void aRestartReachesTheTasks() {
        for (const auto& version : {u"4.3.1"_s, u"2.8.0"_s}) {
            tests::ConnectRig rig;
            rig.worker.setVersion(version);
            rig.worker.addSink(u"a"_s, u"t"_s, {{u"tasks.max"_s, u"3"_s}});
            QCOMPARE(codeOf(rig.plan(RestartConnector{{}, u"a"_s})), u"NothingToDo");
            rig.worker.failTask(u"a"_s, 1, FakeConnect::jsonTrace());
            QCOMPARE(codeOf(rig.plan(SetConnectorState{{}, u"a"_s, State::Running})), u"Refused");
            QCOMPARE(rig.plan(RestartConnector{{}, u"a"_s}).value().lines.size(), 1);
            QVERIFY(rig.run(RestartConnector{{}, u"a"_s}).value().seen);
            QCOMPARE(rig.worker.failedTasks(u"a"_s), 0);
        }
    }

    void aSkipStopsAltersAndResumes() {
        tests::ConnectRig rig;
        rig.worker.addSink(u"a"_s, u"t"_s);
        rig.worker.setSinkOffset(u"a"_s, u"t"_s, 0, 5);
        rig.worker.failTask(u"a"_s, 0, FakeConnect::jsonTrace());
        QCOMPARE(codeOf(rig.plan(SkipMessage{{}, u"a"_s, u"t"_s, 0, 7})), u"Refused");
        QCOMPARE(codeOf(rig.plan(SkipMessage{{}, u"a"_s, u"t"_s, 0, 4})), u"NothingToDo");
        QCOMPARE(codeOf(rig.plan(SkipMessage{{}, u"a"_s, u"other"_s, 0, 0})), u"Invalid");
        QCOMPARE(codeOf(rig.plan("connector skip", {{"connector", "a"}})),
                 u"Refused"); // Without Kafka, it would guess.
        const auto withEarlier = rig.plan(SkipMessage{{}, u"a"_s, u"t"_s, 0, 7, true}).value();
        QVERIFY(withEarlier.losses.value(0).startsWith(u"Up to 2 earlier") && !withEarlier.typeToConfirm.isEmpty());

        const auto plan = rig.plan(SkipMessage{{}, u"a"_s, u"t"_s, 0, 5}).value();
        QVERIFY(plan.losses.isEmpty() && rig.apply(plan).value().seen);
        QCOMPARE(changingRequests(rig.worker),
                 QStringList(
                     {u"PUT /connectors/a/stop"_s, u"PATCH /connectors/a/offsets"_s, u"PUT /connectors/a/resume"_s}));
        QCOMPARE(rig.worker.sinkOffset(u"a"_s, u"t"_s, 0), 6);
        QCOMPARE(codeOf(rig.undo()), u"ok");
        QCOMPARE(rig.worker.sinkOffset(u"a"_s, u"t"_s, 0), 5);
        rig.worker.setSinkOffset(u"a"_s, u"t"_s, 0, 1);
        QCOMPARE(codeOf(rig.apply(withEarlier)), u"ChangedMeanwhile");
    }

    void aFailedChangeOfOffsetsLeavesTheConnectorAsItWas() {
        tests::ConnectRig rig;
        rig.worker.addSource(u"a"_s, u"t"_s);
        rig.worker.setState(u"a"_s, u"PAUSED"_s);
        const QJsonArray offsets{QJsonObject{{u"partition"_s, QJsonObject{{u"file"_s, u"f"_s}}},
                                             {u"offset"_s, QJsonObject{{u"position"_s, 9}}}}};
        rig.worker.setOffsets(u"a"_s, offsets);
        const AlterOffsets reset{{}, u"a"_s, {}, true};
        rig.worker.setTrouble(FakeConnect::Trouble::ServerError, 1, u"DELETE"_s);
        QCOMPARE(codeOf(rig.run(reset)), u"Internal");
        QCOMPARE(rig.worker.state(u"a"_s), u"PAUSED");
        QCOMPARE(codeOf(rig.run(AlterOffsets{{}, u"a"_s})), u"Invalid");
        QCOMPARE(codeOf(rig.run(reset)), u"ok");
        QCOMPARE(rig.worker.offsets(u"a"_s), QJsonArray());
        QCOMPARE(codeOf(rig.undo()), u"ok");
        QCOMPARE(rig.worker.offsets(u"a"_s), offsets);
        rig.worker.setVersion(u"3.5.0"_s);
        QCOMPARE(codeOf(rig.plan(reset)), u"Unsupported");
    }

    void confluentCloudChangesOffsetsByRequest() {
        tests::ConnectRig rig(FakeConnect::Flavor::ConfluentCloud);
        rig.worker.addSink(u"a"_s, u"t"_s);
        const auto connector = rig.list().value().connectors.first();
        QCOMPARE(connector.group(), u"connect-lcc-1");
        QCOMPARE(connector.deadLetterTopic(), u"dlq-lcc-1");
        rig.worker.setTrouble(FakeConnect::Trouble::RateLimited, 1, u"POST"_s);
        QCOMPARE(codeOf(rig.run("connector set-offsets", {{"connector", "a"}, {"offset", "t-0=4"}})), u"ok");
        QCOMPARE(rig.worker.sinkOffset(u"a"_s, u"t"_s, 0), 4);
        QCOMPARE(changingRequests(rig.worker), QStringList(2, u"POST /connectors/a/offsets/request"_s));
        QCOMPARE(rig.worker.requests().count(u"GET /connectors/a/offsets/request/status"_s), 2);
        QCOMPARE(codeOf(rig.plan(SetConnectorState{{}, u"a"_s, State::Stopped})), u"Unsupported");
        QCOMPARE(codeOf(rig.plan(RestartConnector{{}, u"a"_s, true, 0})), u"Unsupported");
        QCOMPARE(codeOf(rig.query("connector loggers")), u"Unsupported");
    }
};

SAMSA_TEST(ConnectChangesTest)
#include "changes_test.moc"
