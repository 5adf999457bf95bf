// The guards where two features meet, on two clusters that share a schema registry.
#include "models/changes/outcome_text.h"
#include "models/connections/edit_connection.h"
#include "models/replay/topic_source.h"
#include "models/wire/fetch_reader.h"
#include "models/workbench/all_operations.h"
#include "models/workbench/workbench.h"
#include "tests/app/operations/doors.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/fake_connect.h"
#include "tests/support/fake_ksql.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QJsonArray>
#include <QRegularExpression>
#include <QTest>
#include <QTimer>
#include <QtEndian>

using namespace models;
using namespace Qt::StringLiterals;

/// The command must end with this exit code, and print the text.
#define VERIFY_SAYS(line, exitCode, text)                                                                              \
    if (const tests::Outcome ended = samsa(line); true)                                                                \
    QVERIFY2(ended.code == (exitCode) && QByteArray(ended.out + ended.err).contains(text),                             \
             (ended.out + ended.err).constData())

class GuardsTest : public QObject {
    Q_OBJECT
    static constexpr int kWaitMs = 60'000;
    std::unique_ptr<tests::ClusterHome> m_home;
    QString m_firstDirectory = QDir::currentPath();
    tests::FakeConnect m_worker;
    tests::FakeKsql m_ksql;
    QMap<QString, QString> m_servers;
    QString m_registry;

    static tests::Outcome samsa(const QString& line) { return tests::samsa(line.split(u' ')); }
    static void write(const QString& name, const QByteArray& content) {
        QFile file(name);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
    }
    static operations::Arguments given(const QList<std::pair<QString, QString>>& values) {
        operations::Arguments arguments;
        for (const auto& [name, value] : values)
            arguments.add(name, value);
        return arguments;
    }
    static qsizetype messagesIn(const QString& cluster, const QString& topic) {
        return samsa(u"search -q --where offset>=0 -c %1 -t %2"_s.arg(cluster, topic)).out.count('\n');
    }
    static QString describeNewestEntry() {
        const int id = samsa(u"audit list --json"_s).json().value(u"entries")[0][u"id"].toInt();
        return u"audit describe %1 --json"_s.arg(id);
    }
    static QString idOf(const QString& connection) {
        return workbench::Workbench({u"test"_s}).open({.name = connection, .onlyIdentity = true}).value()->info().key;
    }

private slots:
    void initTestCase() {
        m_home = std::make_unique<tests::ClusterHome>();
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        QVERIFY(QDir::setCurrent(m_home->path()));
        for (const auto& name : {u"one"_s, u"two"_s}) {
            const auto started = samsa(u"cluster up %1 --brokers 1 --json --port %2%3"_s.arg(
                name, QString::number(tests::ClusterHome::freePorts()), name == u"one" ? u" --registry"_s : QString()));
            m_servers[name] = started.json().value(u"bootstrapServers").toString();
            QVERIFY2(!m_servers[name].isEmpty(), started.err.constData());
        }
        m_registry = localcluster::findCluster(u"one"_s).value().registry->url;
        write(u"order.avsc"_s, R"({"type":"record","name":"Order","fields":[]})");
        VERIFY_SAYS(u"schema add orders-value order.avsc -c one --yes"_s, 0, "orders-value");
        for (const auto& cluster : m_servers.keys())
            VERIFY_SAYS(u"topic create orders --partitions 1 --yes -c "_s + cluster, 0, "orders");
        const QString shared = u" --yes --registry-url %1 --ksql-url %2"_s.arg(m_registry, m_ksql.url());
        VERIFY_SAYS(u"connection add prod --production --servers "_s + m_servers[u"one"_s] + shared, 0, "prod");
        write(u"staging.properties"_s, "connect.main.hide=db.login\nconnect.main.url=" + m_worker.url().toUtf8());
        VERIFY_SAYS(u"connection add staging --file staging.properties --servers "_s + m_servers[u"two"_s] + shared, 0,
                    "staging");
    }
    void cleanupTestCase() {
        QDir::setCurrent(m_firstDirectory);
        m_home.reset();
    }

    void aSharedRegistryIsLockedThroughEveryConnection() {
        write(u"empty.yaml"_s, "schemas:\n  subjects: {}\n");
        VERIFY_SAYS(u"send -c staging -t orders --yes {}"_s, 0, "orders");
        for (const auto& line : {u"state apply empty.yaml --prune -c staging --yes"_s,
                                 u"schema add other order.avsc -c two --yes --registry "_s + m_registry,
                                 u"replay -c staging -t orders --to-topic orders --copy-schemas --yes"_s})
            VERIFY_SAYS(line, 3, "belongs to prod");
        const auto dropped =
            tests::samsa({u"ksql"_s, u"run"_s, u"DROP STREAM ORDERS;"_s, u"-c"_s, u"staging"_s, u"--yes"_s});
        QVERIFY2(dropped.code == 3 && dropped.err.contains("belongs to prod"), dropped.err.constData());
        QCOMPARE(samsa(u"schema list -c prod --json"_s).json().value(u"subjects").toArray().size(), 1);
        const auto deletion = given({{u"subject"_s, u"orders-value"_s}});
        const auto offered =
            tests::askAssistant(u"staging"_s, *workbench::allOperations().find(u"schema delete"_s), deletion);
        QVERIFY(offered.contains(u"cannotApply") && !offered.contains(u"planId"));

        VERIFY_SAYS(u"schema add other order.avsc -c staging --yes --unlock staging"_s, 3, "--unlock prod");
        VERIFY_SAYS(u"schema add other order.avsc -c staging --yes --unlock prod"_s, 0, "marked production");
        for (const char* entry :
             {"for one command on staging", "through staging: The server", "through staging: other"})
            VERIFY_SAYS(u"audit list -c prod --json"_s, 0, entry);

        tests::WindowDoor window(idOf(u"staging"_s));
        QVERIFY(window.plan(u"schema delete"_s, deletion).error().why.contains(u"open prod and unlock it"));
        window.services.session(idOf(u"prod"_s))->unlockFor(std::chrono::minutes(5));
        const auto plan = window.plan(u"schema delete"_s, deletion).value();
        window.services.session(idOf(u"prod"_s))->setReadOnly(true);
        QVERIFY(window.apply(plan).error().changedNothing);
        VERIFY_SAYS(u"schema list -c prod"_s, 0, "orders-value");
    }

    void everySpellingAndEveryOwnerOfARegistryCounts() {
        for (const auto& url : {u"%1/."_s, u"%1/x,%1"_s, u"%1/contexts/.other"_s})
            VERIFY_SAYS(u"schema add spelled order.avsc -c two --yes --registry "_s + url.arg(m_registry), 3, "prod");
        samsa(u"schema add planned order.avsc -c two --plan --registry %1/contexts/."_s.arg(m_registry));
        QVERIFY(!samsa(u"schema list -c prod"_s).out.contains("planned"));
        QVERIFY(
            !tests::run(u"kcat"_s, {u"-Ce"_s, u"-t_schemas"_s, u"-b"_s, m_servers[u"one"_s]}).out.contains("planned"));

        VERIFY_SAYS(u"connection set-access staging production --yes"_s, 0, "staging");
        VERIFY_SAYS(u"schema add both order.avsc -c staging --yes --unlock staging"_s, 3, "belongs to prod");
        VERIFY_SAYS(u"schema add both order.avsc -c staging --yes --unlock staging --unlock prod"_s, 0, "both");
        VERIFY_SAYS(u"connection set-access staging writable --yes --confirm staging"_s, 0, "staging");
    }

    void aTraceIsMaskedHoweverItsWorkerIsReached() {
        m_worker.addSink(u"quoting"_s, u"people"_s);
        m_worker.failTask(u"quoting"_s, 0, tests::FakeConnect::jsonTrace(u"adaKing"_s));
        const QString describe = u"connector describe quoting --json --connect "_s + m_worker.url();
        VERIFY_SAYS(describe, 0, "adaKing");
        VERIFY_SAYS(u"mask add people value.name -c staging --yes"_s, 0, "people");
        QVERIFY(samsa(describe).out.contains("withheld") && !samsa(describe).out.contains("adaKing"));
        VERIFY_SAYS(u"mask remove people value.name -c staging --yes"_s, 0, "people");
        VERIFY_SAYS(u"connector delete quoting -c staging --yes"_s, 0, "quoting");
    }

    void anUndoStaysWithItsRegistry() {
        const QString add = u"schema add moved order.avsc -c staging --yes --json --unlock prod"_s;
        const int entry = samsa(add).json().value(u"auditId").toInt();
        const QString edit = u"connection edit staging --yes --registry-url "_s;
        VERIFY_SAYS(edit + QString(m_registry).replace(u"localhost"_s, u"127.0.0.1"_s), 0, "staging");
        VERIFY_SAYS(u"undo %1 --yes --unlock prod"_s.arg(entry), 3, "no longer leads to");
        VERIFY_SAYS(edit + m_registry, 0, "staging");
    }

    /// The keys are Java's longs 0x00 ID 80 80 01 and so on, which also read as a record of one long.
    void viewingEditingAndCopyingAgreeOnEightBytes() {
        write(u"visit.avsc"_s, R"({"type":"record","name":"Visit","fields":[{"name":"at","type":"long"}]})");
        VERIFY_SAYS(u"schema add visits-key visit.avsc -c prod --unlock prod --yes"_s, 0, "visits-key");
        const QByteArray id =
            QByteArray(4, '\0') +
            static_cast<char>(
                samsa(u"schema describe visits-key -c prod --json"_s).json().value(u"subject")[u"id"].toInt());
        const QByteArray fits = id + "\x80\x80\x01";
        const QByteArray asRecord = R"("decodedKey":{"at":8192})";
        const QList<std::tuple<QString, QByteArray, QByteArray, bool>> cases{
            {u"visits"_s, id + "\x02\x02\x02", asRecord + R"(,"decodedValue")", true},
            {u"visits.DLT"_s, id + "\x81\x80\x01", asRecord + R"(,"decodedValue")", true},
            {u"longer"_s, id + "\x80\x80\x80\x01", asRecord + R"(,"decodedValue")", true},
            {u"unsure"_s, id + "\x81\x80\x01", asRecord + R"(,"keyDoubt")", false},
            {u"numbers"_s, id + "\x02\x02\x02",
             R"("decodedKey":)" + QByteArray::number(qFromBigEndian<qint64>(fits.constData())), false}};
        for (const auto& [topic, later, view, isCertain] : cases) {
            VERIFY_SAYS(u"topic create --partitions 1 --yes -c staging "_s + topic, 0, "Created");
            for (const auto& key : {fits, later})
                VERIFY_SAYS(u"send -c staging --yes -t %1 --key-format base64 --key %2 {}"_s.arg(
                                topic, QLatin1String(key.toBase64())),
                            0, "");
            VERIFY_SAYS(u"search -c staging --decode --where offset==0 -t "_s + topic, 0, view);
            const QString replay = u"replay -c staging --offsets 0:0 --to-topic orders --plan -t "_s + topic;
            const auto edit = samsa(replay + u" --set key.at=1 --details"_s);
            QVERIFY2(QByteArray(edit.out + edit.err).contains("8192 -> 1") == isCertain, edit.err.constData());
            const auto copy =
                samsa(u"replay -c staging --to-cluster one --create-topics --copy-schemas --plan -t "_s + topic);
            QVERIFY2(copy.code == 0 && QByteArray(copy.out + copy.err).contains("may be numbers") != isCertain,
                     (copy.out + copy.err).constData());
        }
        VERIFY_SAYS(u"send -c staging --plan -t unsure --key 7 {}"_s, 0, "are binary");
    }

    void aSavedPlanAndAnUndoStayWithTheirRegistry() {
        write(u"subject.yaml"_s,
              "schemas:\n  subjects:\n    saved-value:\n      versions:\n        - schema: '\"string\"'\n");
        const QString other = u" --registry "_s + QString(m_registry).replace(u"localhost"_s, u"127.0.0.1"_s);
        VERIFY_SAYS(u"state plan subject.yaml -c staging --output subject.yaml"_s, 2, "cannot write it");
        VERIFY_SAYS(u"state plan subject.yaml -c staging --output subject.json"_s, 3, "saved-value");
        const QString edit = u"connection edit staging --yes --registry-url "_s;
        VERIFY_SAYS(edit + other.section(u' ', -1), 0, "staging");
        VERIFY_SAYS(u"state apply --saved subject.json -c staging --yes --unlock prod"_s, 3, "no longer leads to");
        VERIFY_SAYS(edit + m_registry, 0, "staging");
    }

    void aLiteralSendStaysLiteralInItsCommand() {
        VERIFY_SAYS(u"send -c staging -t orders --format text --literal --plan --json a{{uuid}}"_s, 0, "--literal");
    }

    void pruningLeavesTheTopicsOfTools() {
        VERIFY_SAYS(u"topic create heartbeats --partitions 1 --yes -c staging"_s, 0, "Created");
        write(u"none.yaml"_s, "topics: {}\n");
        VERIFY_SAYS(u"state plan none.yaml --prune --prefix heart -c staging"_s, 0, "matches the file");
    }

    void markingAClusterStopsASend() {
        VERIFY_SAYS(u"topic create slow --partitions 1 --yes -c staging"_s, 0, "slow");
        QProcess send;
        send.start(QStringLiteral(SAMSA_TEST_PROGRAM),
                   u"send -c staging -t slow --yes --generate 100000 --rate 20 {}"_s.split(u' '));
        QTRY_VERIFY_WITH_TIMEOUT(messagesIn(u"staging"_s, u"slow"_s) > 0, kWaitMs);
        VERIFY_SAYS(u"connection set-access staging read-only --yes"_s, 0, "staging");
        const bool ended = send.waitForFinished(kWaitMs);
        VERIFY_SAYS(u"connection set-access staging writable --confirm staging --yes"_s, 0, "staging");
        QVERIFY(ended);
        const QString said = QString::fromUtf8(send.readAllStandardError());
        QVERIFY2(said.contains(u"locked meanwhile; %1 of"_s.arg(messagesIn(u"staging"_s, u"slow"_s))),
                 qPrintable(said));
    }

    void theCommandOfAContinuedReplayContinuesIt() {
        for (const auto& topic : {u"first"_s, u"second"_s})
            VERIFY_SAYS(u"topic create --partitions 1 --yes -c staging "_s + topic, 0, "Created");
        VERIFY_SAYS(u"send -c staging -t first --yes --generate 2000 {}"_s, 0, "first");
        const QString line = u"replay -c staging -t first --to-topic second --yes"_s;
        QProcess replay;
        replay.start(QStringLiteral(SAMSA_TEST_PROGRAM), QString(line + u" --rate 20"_s).split(u' '));
        QTRY_VERIFY_WITH_TIMEOUT(messagesIn(u"staging"_s, u"second"_s) > 0, kWaitMs);
        replay.terminate();
        QVERIFY(replay.waitForFinished(kWaitMs));
        VERIFY_SAYS(line, 0, "arrived");
        VERIFY_SAYS(describeNewestEntry(), 0, " --id ");
    }

    void lockingAgainStopsASend() {
        VERIFY_SAYS(u"topic create slow --partitions 1 --yes -c prod --unlock prod"_s, 0, "slow");
        tests::WindowDoor window(idOf(u"prod"_s));
        window.session->unlockFor(std::chrono::minutes(5));
        const auto plan = window.plan(
            u"message send"_s,
            given(
                {{u"topic"_s, u"slow"_s}, {u"value"_s, u"{}"_s}, {u"generate"_s, u"100000"_s}, {u"rate"_s, u"20"_s}}));
        QVERIFY2(plan, qPrintable(plan ? QString() : plan.error().toString()));
        QTimer relock;
        relock.callOnTimeout([&window] {
            if (messagesIn(u"prod"_s, u"slow"_s) > 0)
                window.session->setReadOnly(true);
        });
        relock.start(200);
        const Error stopped = window.apply(*plan).error();
        QVERIFY2(stopped.why.contains(u"locked meanwhile") && !stopped.changedNothing, qPrintable(stopped.why));
    }

    void anEditThatLiftsALockNeedsTheName() {
        VERIFY_SAYS(u"connection edit prod --unset schema.registry.url --yes"_s, 3, "--confirm");
        tests::WindowDoor window(idOf(u"prod"_s));
        const auto saved = *window.services.connections->find(idOf(u"prod"_s));
        const QList<std::function<void(connections::ConnectionProfile&)>> edits{
            [this](auto& profile) { profile.config.bootstrapServers = m_servers[u"two"_s]; },
            [](auto& profile) { profile.config.properties.remove(u"ksql.url"_s); },
            [](auto& profile) { profile.config.set(u"samsa.proxy"_s, u"socks5://127.0.0.1:1"_s); },
            [](auto& profile) { profile.production = false; }};
        for (const auto& edit : edits) {
            connections::EditConnection change{.id = saved.id, .settings = {}, .whole = saved};
            edit(*change.whole);
            QVERIFY(window.run(change, window.services.profileChanges()).error().why.contains(u"--confirm"));
        }
        connections::EditConnection harmless{.id = saved.id, .settings = {}, .whole = saved};
        harmless.whole->config.set(u"client.id"_s, u"support"_s);
        QVERIFY(window.run(harmless, window.services.profileChanges()));
        VERIFY_SAYS(u"audit list -c prod --json"_s, 0, "EditConnection");
        VERIFY_SAYS(describeNewestEntry(), 0, "support");
        QCOMPARE(samsa(u"connection list --json"_s).json().value(u"connections")[0][u"name"].toString(), u"prod"_s);
    }

    void maskedMessagesNeedAYesToGoToProduction() {
        VERIFY_SAYS(u"topic create customers --partitions 1 --yes -c staging"_s, 0, "customers");
        VERIFY_SAYS(uR"(send -c staging -t customers --yes {"id":"C-1042","email":"buyer@example.org","total":3})"_s, 0,
                    "customers");
        VERIFY_SAYS(u"mask add customers value=hide value.id=show -c staging --yes"_s, 0, "originals");
        const QByteArray exported = samsa(u"search -q --where offset>=0 -c staging -t customers"_s).out;
        QVERIFY2(exported.contains("C-1042") && !exported.contains("buyer"), exported.constData());
        write(u"masked.jsonl"_s, exported);
        const QString copy =
            u"replay -c staging -t customers --to-cluster prod --to-topic orders --yes --unlock prod"_s;
        for (const auto& line : {u"import masked.jsonl -c prod -t orders --yes --unlock prod"_s, copy}) {
            const qsizetype before = messagesIn(u"prod"_s, u"orders"_s);
            VERIFY_SAYS(line, 3, "(--allow masked)");
            VERIFY_SAYS(line + u" --allow-masked --allow unreadable"_s, 0, "substitutes");
            QCOMPARE(messagesIn(u"prod"_s, u"orders"_s), before + 1);
        }
        VERIFY_SAYS(copy + u" --allow-masked --mask value.email=show"_s, 3, "cannot leave a field visible");
    }

    void maskedDataIsRecognizedWhicheverWayItTakes() {
        VERIFY_SAYS(u"topic create arrivals --partitions 1 --yes -c prod --unlock prod"_s, 0, "arrivals");
        VERIFY_SAYS(u"topic create members --partitions 1 --yes -c staging"_s, 0, "members");
        VERIFY_SAYS(uR"(send -c staging -t members --yes --key k {"email":"member@example.org","total":3})"_s, 0,
                    "members");
        VERIFY_SAYS(u"mask add members value.email -c staging --yes"_s, 0, "Masked");
        const auto sql = [](const QString& query, const QString& format) {
            return tests::samsa({u"sql"_s, u"-c"_s, u"staging"_s, u"--format"_s, format, query}).out;
        };
        QCOMPARE(sql(u"SELECT count(email) AS n FROM members"_s, u"csv"_s), "n\n1\n");
        QCOMPARE(sql(u"SELECT total FROM members"_s, u"csv"_s), "total\n3\n");
        QStringList ways{u"send -t arrivals --input row.json"_s};
        for (const auto& format : {u"json"_s, u"csv"_s}) {
            write(u"message."_s + format, sql(u"SELECT key, value FROM members"_s, format));
            write(u"row."_s + format, sql(u"SELECT email, total FROM members"_s, format));
            ways << u"import -t arrivals message."_s + format << u"import -t arrivals row."_s + format;
        }
        VERIFY_SAYS(u"backup create masked-members -c staging -t members --masked --yes"_s, 0, "members");
        ways << u"backup restore masked-members"_s;
        for (const auto& way : ways) {
            const QString line = way + u" -c prod --unlock prod --yes"_s;
            VERIFY_SAYS(line, 3, "(--allow masked)");
            VERIFY_SAYS(line + u" --allow-masked"_s, 0, "substitutes");
        }
        QVERIFY(!samsa(u"search -q --where offset>=0 -c prod -t arrivals"_s).out.contains("maskedFields"));

        VERIFY_SAYS(u"topic create detour --partitions 1 --yes -c staging"_s, 0, "detour");
        VERIFY_SAYS(u"import message.json -c staging -t detour --yes"_s, 0, "detour");
        VERIFY_SAYS(u"topic create onward --partitions 1 --yes -c staging"_s, 0, "onward");
        VERIFY_SAYS(u"replay -c staging -t detour --to-topic onward --yes"_s, 0, "onward");
        VERIFY_SAYS(u"replay -c staging -t onward --to-cluster prod --to-topic arrivals --yes --unlock prod"_s, 3,
                    "holds a masked copy");
        VERIFY_SAYS(u"backup create detour -c staging -t detour --yes"_s, 0, "detour");
        VERIFY_SAYS(u"backup restore detour -c prod --unlock prod --yes"_s, 3, "holds a masked copy");
    }

    void aForkGetsTheRulesThatItsOriginalHad() {
        VERIFY_SAYS(u"cluster up original --brokers 1 --port %1"_s.arg(tests::ClusterHome::freePorts()), 0, "original");
        VERIFY_SAYS(u"topic create people --partitions 1 --yes -c original"_s, 0, "people");
        VERIFY_SAYS(uR"(send -c original -t people --yes {"email":"person@example.org"})"_s, 0, "people");
        VERIFY_SAYS(u"mask add people value.email -c original --yes"_s, 0, "Masked");
        const auto emailIn = [](const QString& cluster) {
            return tests::samsa({u"sql"_s, u"-c"_s, cluster, u"SELECT email FROM people"_s}).out;
        };
        const QByteArray masked = emailIn(u"original"_s);
        QVERIFY2(masked.contains('@') && !masked.contains("person"), masked.constData());
        VERIFY_SAYS(u"cluster snapshot original one"_s, 0, "one");
        VERIFY_SAYS(u"cluster fork original@one child"_s, 0, "child");
        VERIFY_SAYS(u"cluster snapshot child two"_s, 0, "two");
        VERIFY_SAYS(u"cluster fork child@two grandchild"_s, 0, "grandchild");
        VERIFY_SAYS(u"cluster down child --delete"_s, 0, "child");
        VERIFY_SAYS(u"mask remove people value.email -c original --yes"_s, 0, "people");
        QVERIFY(emailIn(u"original"_s).contains("person@"));
        QCOMPARE(emailIn(u"grandchild"_s), masked);
        VERIFY_SAYS(u"cluster down original --delete"_s, 0, "original");
        VERIFY_SAYS(u"cluster down grandchild --delete"_s, 0, "grandchild");
    }

    void aRepairShowsItsValuesButDoesNotLogThem() {
        VERIFY_SAYS(u"topic create totals --partitions 1 --yes -c staging"_s, 0, "totals");
        VERIFY_SAYS(uR"(send -c staging -t totals --yes {"total":3})"_s, 0, "totals");
        VERIFY_SAYS(u"replay -c staging -t totals --to-topic totals --yes --set value.total=12,5"_s, 0,
                    "changes its type");
        const QByteArray log = samsa(describeNewestEntry()).out;
        QVERIFY2(log.contains("value.total=…") && !log.contains("12,5"), log.constData());
    }

    void aReplayReadsNothingOfARecreatedSource() {
        const auto create = [] {
            VERIFY_SAYS(u"topic create reborn --partitions 1 --yes -c staging"_s, 0, "reborn");
            VERIFY_SAYS(u"send -c staging -t reborn --yes x"_s, 0, "reborn");
        };
        create();
        replay::Order order;
        order.source.bootstrapServers = m_servers[u"two"_s];
        order.sourceTopic = u"reborn"_s;
        order.ranges = {{0, 0, 1}};
        order.decided.sourceTopicId =
            wire::openReader(order.source, order.sourceTopic).value()->topicState({}).value().topicId;
        const auto source = replay::TopicSource::open(order).value();
        const auto read = [&source]() -> Result<qsizetype> {
            TRY(source->assign({{0, 0}}));
            qsizetype count = 0;
            for (const QDeadlineTimer deadline(kWaitMs); count == 0 && !deadline.hasExpired();)
                count = TRY(source->poll(10, 1 << 20, std::chrono::milliseconds(100))).records.size();
            return count;
        };
        QCOMPARE(read().value(), 1);
        VERIFY_SAYS(u"topic delete reborn --yes -c staging"_s, 0, "reborn");
        create();
        const auto again = read();
        QVERIFY(!again && again.error().code == ErrorCode::ChangedMeanwhile);
    }

    void aReplayOfOneKeyFollowsTheSourcesPartitioner() {
        VERIFY_SAYS(u"topic create keyed --partitions 6 --yes -c staging"_s, 0, "keyed");
        VERIFY_SAYS(u"topic create keyed.copy --partitions 6 --yes -c staging"_s, 0, "keyed.copy");
        for (int i = 0; i < 10; ++i)
            VERIFY_SAYS(u"send -c staging -t keyed --partitioner crc32 --yes --key k%1 x"_s.arg(i), 0, "keyed");
        VERIFY_SAYS(uR"(replay -c staging -t keyed --to-topic keyed.copy --plan --details --where key=="k1")"_s, 0,
                    "with the CRC32 partitioner");
    }

    void aPreviewHidesTheRepeatsOfAFieldThatItRemoves() {
        VERIFY_SAYS(u"topic create people --partitions 1 --yes -c staging"_s, 0, "people");
        VERIFY_SAYS(uR"(send -c staging -t people --key a@b.test --yes {"email":"a@b.test"})"_s, 0, "people");
        VERIFY_SAYS(u"mask add people value.email --yes -c staging"_s, 0, "people");
        const auto plan =
            samsa(u"replay -c staging -t people --to-topic people --plan --details --remove value.email"_s);
        const QByteArray said = plan.out + plan.err;
        QVERIFY2(said.contains("offset 0: value.email") && !said.contains("a@b.test"), said.constData());
    }

    void aShortPlanOfAStateShowsItsUpdates() {
        VERIFY_SAYS(u"topic create wide.z --partitions 1 --yes -c staging"_s, 0, "wide.z");
        QByteArray state = "topics:\n";
        for (int i = 0; i < 12; ++i)
            state += "  wide.a" + QByteArray::number(i) + ": {partitions: 1}\n";
        state += "  wide.z: {partitions: 2}\n";
        write(u"wide.yaml"_s, state);
        VERIFY_SAYS(u"state apply wide.yaml --prefix wide. --plan -c staging"_s, 0, "Topic wide.z, partitions");
    }

    void aSavedPlanIsAppliedExactlyOrNotAtAll() {
        VERIFY_SAYS(u"topic create shop.old --partitions 1 --yes -c staging"_s, 0, "shop.old");
        VERIFY_SAYS(u"send -c staging -t shop.old --yes x"_s, 0, "shop.old");
        VERIFY_SAYS(u"group reset audit --topic shop.old --to-earliest --yes -c staging"_s, 0, "audit");
        write(u"shop.yaml"_s, "topics:\n  shop.new: {partitions: 2}\n");
        const QString plan = u"state plan shop.yaml --prefix shop. --prune -c staging --output plan.json"_s;
        for (const char* loss :
             {"1 message will be permanently deleted", "1 group reads it: audit", "may still be writing"})
            VERIFY_SAYS(plan + u" --json"_s, 3, loss);

        const QString apply = u"state apply --saved plan.json --yes -c "_s;
        VERIFY_SAYS(apply + u"prod --unlock prod"_s, 3, "another cluster");
        VERIFY_SAYS(apply + u"staging --prune"_s, 2, "its own options");
        VERIFY_SAYS(u"state apply --saved shop.yaml --yes -c staging"_s, 2, "not a file that");
        VERIFY_SAYS(u"topic create shop.later --yes -c staging"_s, 0, "shop.later");
        VERIFY_SAYS(apply + u"staging"_s, 3, "lacks the step “Topic shop.later");
        VERIFY_SAYS(u"topic delete shop.later shop.old --yes -c staging"_s, 0, "Deleted");
        VERIFY_SAYS(u"topic create shop.old --partitions 1 --yes -c staging"_s, 0, "shop.old");
        VERIFY_SAYS(apply + u"staging"_s, 3, "deleted and created again");

        VERIFY_SAYS(plan, 3, "shop.new");
        write(u"shop.yaml"_s, "topics: {}\n");
        VERIFY_SAYS(apply + u"staging"_s, 0, "1 created, 1 deleted");
        VERIFY_SAYS(apply + u"staging"_s, 3, "no longer applies");
    }

    void aRefusedBatchSaysThatNothingWasChanged() {
        write(u"many.yaml"_s, "topics:\n  many.a: {partitions: 1}\n  many.b: {partitions: 1}\n");
        const auto refused = samsa(u"state apply many.yaml -c prod --yes --json"_s);
        QVERIFY(refused.code == 3 && !refused.json().contains(u"maybeApplied"));
        tests::WindowDoor window(idOf(u"staging"_s));
        const auto plan =
            window
                .plan(u"state apply"_s,
                      given({{u"file"_s, u"topics:\n  many.a: {partitions: 1}\n  many.b: {partitions: 1}\n"_s}}))
                .value();
        VERIFY_SAYS(u"topic create many.b --yes -c staging"_s, 0, "many.b");
        const Error moved = window.apply(plan).error();
        QVERIFY(moved.changedNothing && !changes::mayHaveApplied(plan, moved));
    }

    void aConnectorsSecretsStayOutOfFilesAndAnUndoNamesThem() {
        m_worker.addSink(u"archive"_s, u"orders"_s,
                         {{u"connection.url"_s, u"jdbc:h2:old"_s},
                          {u"connection.password"_s, u"marker-1"_s},
                          {u"db.pw"_s, u"marker-2"_s},
                          {u"db.login"_s, u"marker-3"_s},
                          {u"sas"_s, u"marker-4"_s},
                          {u"source"_s, u"scott/marker-5@db:1521/x"_s},
                          {u"notify"_s, u"https://hooks.example.org/services/T0/marker-6"_s}});
        auto exported = samsa(u"state export --kind connectors -c staging"_s);
        QVERIFY2(exported.out.contains("archive") && !exported.out.contains("marker"), exported.out.constData());
        QVERIFY2(exported.err.contains("in clear: connection.url"), exported.err.constData());

        exported.out.replace("h2:old", "h2:new")
            .append("topics:\n  orders: {partitions: 1, config: {retention.ms: 30d}}\n");
        write(u"kept.yaml"_s, exported.out);
        VERIFY_SAYS(u"state plan kept.yaml -c staging --output kept.json"_s, 3, "h2:new");
        write(u"new.yaml"_s,
              QString::fromUtf8(exported.out)
                  .replace(QRegularExpression(u"connection.password: .*"_s), u"connection.password: marker-7"_s)
                  .toUtf8());
        VERIFY_SAYS(u"state plan new.yaml -c staging --output new.json"_s, 3, "a saved plan holds none");
        QVERIFY(!QFile::exists(u"new.json"_s));
        VERIFY_SAYS(u"state apply new.yaml -c staging --yes"_s, 0, "except connection.password");
        VERIFY_SAYS(u"undo -c staging --yes"_s, 0, "The new secret in connection.password stays");
    }
};

SAMSA_TEST(GuardsTest)
#include "guards_test.moc"
