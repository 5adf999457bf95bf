// A pipeline is built, broken by a bad message, diagnosed and repaired, all from the window.
//
// Without an environment, the story runs on a local cluster and the stand-in. tests/compatibility/ecosystem/connect
// sets:
//
//   SAMSA_STORY_BOOTSTRAP, SAMSA_STORY_CONNECT_URL   a cluster and a real worker on it
//   SAMSA_STORY_DIR                                  a folder that the worker may write to
//   SAMSA_STORY_PG_PORT, SAMSA_STORY_PG_PASSWORD,    optionally a PostgreSQL server with three rows in public.orders
//   SAMSA_STORY_PSQL
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/fake_connect.h"
#include "tests/support/test_registry.h"
#include "tests/ui/connect/connect_window.h"
#include "ui/widgets/pill.h"

using namespace Qt::StringLiterals;
using tests::ConnectWindow;
using tests::FakeConnect;

class ConnectStoryTest : public QObject {
    Q_OBJECT
    QString m_servers;

    static void must(const QStringList& words) {
        tests::Outcome outcome;
        const bool done =
            QTest::qWaitFor([&] { return outcome.code == 0 || (outcome = tests::samsa(words)).code == 0; }, 60'000);
        QVERIFY2(done, (words.join(u' ').toUtf8() + ": " + outcome.err).constData());
    }
    void createTopic(const QString& topic) {
        must({u"topic"_s, u"create"_s, topic, u"--partitions"_s, u"1"_s, u"-b"_s, m_servers, u"--yes"_s});
    }
    void send(const QString& topic, const QString& value) {
        must({u"topic"_s, u"send"_s, topic, value, u"-b"_s, m_servers, u"--yes"_s});
    }
    static QString order(int id) { return u"{\"id\":%1}"_s.arg(id); }
    static qsizetype linesIn(const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll().count('\n') : 0;
    }

    /// Types `fields` into the form, and `more` into the JSON.
    static void create(ConnectWindow& window, const char* plugin, const QList<std::pair<QString, QString>>& fields,
                       const QJsonObject& more) {
        STEP(window.run("connectors.new"));
        STEP(window.choosePlugin(QLatin1String(plugin)));
        EVENTUALLY(window.pill() == u"Not checked");
        for (const auto& [name, value] : fields) {
            STEP(window.type(u"Find a setting"_s, name));
            STEP(window.type(name, value));
        }
        STEP(window.type(u"Find a setting"_s, {}));
        auto json = QJsonDocument::fromJson(window.json()->text().toUtf8()).object();
        for (auto it = more.begin(); it != more.end(); ++it)
            json.insert(it.key(), it.value());
        window.json()->setText(QString::fromUtf8(QJsonDocument(json).toJson()));
        STEP(window.run("connectors.review"));
        EVENTUALLY(window.plan() || window.pill().contains(u"error("));
        window.picture(u"story-plan-"_s + fields.first().second);
        if (window.plan() == nullptr)
            QFAIL(qPrintable(window.json()->text()));
        STEP(window.approve());
        EVENTUALLY(window.table() && window.table()->currentKey().endsWith(fields.first().second));
    }

    static void createSink(ConnectWindow& window, const QString& topic, const QString& path) {
        const QString converter = u"org.apache.kafka.connect.json.JsonConverter"_s;
        create(window, FakeConnect::kSinkClass, {{u"name"_s, u"story-sink"_s}, {u"topics"_s, topic}, {u"file"_s, path}},
               {{u"value.converter"_s, converter},
                {u"value.converter.schemas.enable"_s, u"false"_s},
                {u"key.converter"_s, u"org.apache.kafka.connect.storage.StringConverter"_s}});
    }

    /// The bad message is the fourth of `topic`.
    static void diagnoseAndSkip(ConnectWindow& window, const QString& topic) {
        EVENTUALLY(window.table()->currentKey().endsWith(u"story-sink") &&
                   window.cell(window.table()->currentIndex().row(), 1) == u"Failed");
        EVENTUALLY(window.readyButton(u"Show the message"_s));
        QVERIFY(window.shows(u"oops"_s));
        window.picture(u"story-failed"_s);
        STEP(window.click(u"Show the message"_s));
        QCOMPARE(window.main().place().kind + u' ' + window.main().place().name, u"messages "_s + topic);
        EVENTUALLY(window.main().page()->link().view.value(u"offset"_s) == u"3");
        window.picture(u"story-message"_s);
        window.go(u"story-sink"_s);
        STEP(window.click(u"Skip it…"_s));
        EVENTUALLY(window.plan());
        window.picture(u"story-skip"_s);
        STEP(window.approve());
        EVENTUALLY(window.shows(u"All of its tasks are running"_s));
        window.picture(u"story-repaired"_s);
    }

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void onALocalClusterAndTheStandIn() {
        if (qEnvironmentVariableIsSet("SAMSA_STORY_CONNECT_URL"))
            QSKIP("A real worker is given.");
        const tests::ClusterHome home;
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        const QString port = QString::number(tests::ClusterHome::freePorts());
        STEP(must({u"cluster"_s, u"up"_s, u"dev"_s, u"--brokers"_s, u"1"_s, u"--port"_s, port}));
        m_servers = u"localhost:"_s + port;
        const QString topic = u"story.orders"_s;
        STEP(createTopic(topic));
        for (const auto& value : {order(1), order(2), order(3), u"oops"_s, order(4)})
            STEP(send(topic, value));

        FakeConnect worker;
        ConnectWindow window(home.path());
        window.main().resize(1440, 900);
        window.key = u"local:dev"_s;
        EVENTUALLY(window.services->session(window.key));
        worker.setKafkaClusterId(window.services->local.cluster(u"dev"_s)->clusterId);
        window.go();
        STEP(window.click(u"Set up Kafka Connect…"_s));
        STEP(window.type(u"Kafka Connect"_s, u"localhost"_s));
        STEP(window.click(u"Show the plan"_s));
        QVERIFY(window.shows(u"must start with"_s));
        STEP(window.type(u"Kafka Connect"_s, worker.url()));
        STEP(window.click(u"Show the plan"_s));
        STEP(window.approve());

        STEP(createSink(window, topic, u"out.txt"_s));
        QVERIFY(tests::samsa({u"connector"_s, u"list"_s, u"-c"_s, u"dev"_s}).out.contains("story-sink"));
        worker.setSinkOffset(u"story-sink"_s, topic, 0, 3);
        worker.failTask(u"story-sink"_s, 0, FakeConnect::jsonTrace());
        window.main().go({window.key, u"overview"_s, {}, {}});
        EVENTUALLY(window.shows(u"Connector story-sink has failed."_s));
        window.go(u"story-sink"_s);
        STEP(diagnoseAndSkip(window, topic));
        QCOMPARE(worker.sinkOffset(u"story-sink"_s, topic, 0), 4);

        // While Kafka is down, the states may be old, but a connector can still be restarted.
        STEP(must({u"cluster"_s, u"kill"_s, u"dev"_s, u"1"_s}));
        EVENTUALLY(window.shows(u"The states may be old"_s));
        EVENTUALLY(std::ranges::none_of(window.main().findChildren<ui::widgets::PillLabel*>(), [](const auto* pill) {
            return pill->isVisible() && pill->tone() == ui::theme::Tone::Good;
        }));
        const auto listed = tests::samsa({u"connector"_s, u"list"_s, u"-c"_s, u"dev"_s});
        QVERIFY2((listed.out + listed.err).contains("Kafka does not answer"), (listed.out + listed.err).constData());
        STEP(must({u"connector"_s, u"restart"_s, u"story-sink"_s, u"-c"_s, u"dev"_s, u"--yes"_s}));

        // The window follows what a command does to the addresses.
        STEP(must({u"connection"_s, u"set-services"_s, u"--clear"_s, u"-c"_s, u"dev"_s, u"--yes"_s}));
        EVENTUALLY(window.shows(u"No Kafka Connect cluster"_s));
    }

    void onARealWorker() {
        const QString url = qEnvironmentVariable("SAMSA_STORY_CONNECT_URL");
        if (url.isEmpty())
            QSKIP("tests/compatibility/ecosystem/connect provides the worker.");
        m_servers = qEnvironmentVariable("SAMSA_STORY_BOOTSTRAP");
        const QString databasePort = qEnvironmentVariable("SAMSA_STORY_PG_PORT");
        const QString topic = databasePort.isEmpty() ? u"story.orders"_s : u"story.public.orders"_s;
        const QString path = qEnvironmentVariable("SAMSA_STORY_DIR") + u"/story-sink.txt"_s;
        const QTemporaryDir home;
        ConnectWindow window(home.path());
        window.main().resize(1440, 900);
        STEP(createTopic(topic));
        window.connectTo(m_servers, {{u"main"_s, url}});
        if (databasePort.isEmpty()) {
            for (const int id : {1, 2, 3})
                STEP(send(topic, order(id)));
        } else {
            STEP(create(window, FakeConnect::kDatabaseClass,
                        {{u"name"_s, u"story-source"_s},
                         {u"topic.prefix"_s, u"story"_s},
                         {u"database.hostname"_s, u"127.0.0.1"_s},
                         {u"database.port"_s, databasePort},
                         {u"database.user"_s, u"postgres"_s},
                         {u"database.password"_s, qEnvironmentVariable("SAMSA_STORY_PG_PASSWORD")},
                         {u"database.dbname"_s, u"postgres"_s}},
                        {{u"plugin.name"_s, u"pgoutput"_s},
                         {u"slot.name"_s, u"story"_s},
                         {u"table.include.list"_s, u"public.orders"_s}}));
        }
        STEP(createSink(window, topic, path));
        QTRY_COMPARE_WITH_TIMEOUT(linesIn(path), 3, 120'000);
        EVENTUALLY(window.cell(0, 2, u"Tasks"_s) == u"0"); // It has committed them.

        STEP(send(topic, u"oops"_s));
        if (databasePort.isEmpty())
            STEP(send(topic, order(4)));
        else
            QCOMPARE(tests::run(qEnvironmentVariable("SAMSA_STORY_PSQL"),
                                {u"-h"_s, u"127.0.0.1"_s, u"-p"_s, databasePort, u"-U"_s, u"postgres"_s, u"-c"_s,
                                 u"insert into public.orders values (4004, 'after the bad message')"_s})
                         .code,
                     0);
        STEP(diagnoseAndSkip(window, topic));
        QTRY_COMPARE_WITH_TIMEOUT(linesIn(path), 4, 120'000);
    }
};

SAMSA_TEST(ConnectStoryTest)
#include "connect_story_test.moc"
