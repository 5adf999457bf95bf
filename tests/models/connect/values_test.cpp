#include "models/connect/config_text.h"
#include "models/connect/failure_trace.h"
#include "models/connect/responses.h"
#include "models/connect/secret_masking.h"
#include "models/masking/masker.h"
#include "tests/models/connect/connect_rig.h"
#include "tests/support/test_registry.h"

using namespace models;
using namespace models::connect;
using namespace Qt::StringLiterals;
using tests::codeOf;

class ConnectValuesTest : public QObject {
    Q_OBJECT
private slots:
    void theStateComesFromTheTasks() {
        const auto derived = [](State own, const QList<State>& states) {
            QList<Task> tasks;
            for (const State state : states)
                tasks.append({0, state});
            return idOf(deriveState(own, tasks));
        };
        QCOMPARE(derived(State::Running, {State::Failed}), u"failed");
        QCOMPARE(derived(State::Running, {State::Running, State::Failed}), u"degraded");
        QCOMPARE(derived(State::Paused, {State::Failed}), u"failed");
        QCOMPARE(derived(State::Failed, {State::Running}), u"failed");
        QCOMPARE(derived(State::Running, {}), u"no-tasks");
        QCOMPARE(derived(State::Running, {State::Running, State::Unassigned}), u"unassigned");
        QCOMPARE(derived(State::Running, {State::Unknown}), u"unknown");
        QCOMPARE(derived(State::Stopped, {}), u"stopped");
        QCOMPARE(derived(State::Running, {State::Running}), u"running");
        QVERIFY(causeOf(tests::FakeConnect::jsonTrace()).startsWith(u"JsonParseException: Unrecognized token 'oops'"));
    }

    void secretsAreMaskedAndRestored_data() {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("shown");
        const auto row = [](const char* name, const char* value, const char* shown = nullptr) {
            QTest::newRow(name) << QString::fromUtf8(name) << QString::fromUtf8(value)
                                << QString::fromUtf8(shown != nullptr ? shown : value).replace(u'#', kMask);
        };
        row("database.password", "s3", "#");
        row("aws.secret.access.key", "s3", "#");
        row("snowflake.private.key", "s3", "#");
        row("kafka.api.key", "s3", "#");
        row("splunk.hec.token", "s3", "#");
        row("consumer.override.sasl.jaas.config", "Module required password=\"s3\";", "#");
        row("value.converter.basic.auth.user.info", "user:s3", "#");
        row("connection.uri", "mongodb://app:s3@x@db:27017/shop", "mongodb://app:#@db:27017/shop");
        row("connection.url", "jdbc:mysql://db/shop?user=app&password=s3&ssl=1",
            "jdbc:mysql://db/shop?user=app&password=#&ssl=1");
        row("mssql.url", "jdbc:sqlserver://db;password={s;3};x=1", "jdbc:sqlserver://db;password={#};x=1");
        row("oracle.url", "jdbc:oracle:thin:app/s3@db:1521", "jdbc:oracle:thin:app/#@db:1521");
        row("azure.connection", "AccountName=a;AccountKey=s3==;Suffix=b", "AccountName=a;AccountKey=#;Suffix=b");
        row("headers", "Accept: a|Authorization: Bearer s3", "Accept: a|Authorization: Bearer #");
        row("http.headers", "X-Auth-Token: s3", "X-Auth-Token: #");
        row("body", "{\"client_secret\": \"s 3\"}", "{\"client_secret\": \"#\"}");
        row("slash", "mongodb://app:s/3 x@db/shop?appName=a@b", "mongodb://app:#@db/shop?appName=a@b");
        row("slash.and.at", "postgres://app:s@3/x@db/shop", "postgres://app:#@db/shop");
        row("two.urls", "http://a:s3@one/,http://b:s4@two/", "http://a:#@one/,http://b:#@two/");
        row("port.and.at", "jdbc:sqlserver://db:1433;user=a;password=s@3;x=1",
            "jdbc:sqlserver://db:1433;user=a;password=#;x=1");
        row("space", "Server=db;Password=s 3&'x;Encrypt=true", "Server=db;Password=#;Encrypt=true");
        row("first", "Pwd=s 3;Server=db", "Pwd=#;Server=db");
        row("brace", "jdbc:sqlserver://db;password={s}}3};x=1", "jdbc:sqlserver://db;password={#};x=1");
        row("query", "jdbc:postgresql://db/shop?sslpassword=s 3;x&ssl=1",
            "jdbc:postgresql://db/shop?sslpassword=#&ssl=1");
        row("api.url", "https://example.org/v1?key=s3&q=1&code=s4", "https://example.org/v1?key=#&q=1&code=#");
        row("dsn", "https://s3@example.org/1", "https://#@example.org/1");
        row("oracle.quoted", "jdbc:oracle:thin:app/\"s@ 3\"@db", "jdbc:oracle:thin:app/\"#\"@db");
        row("login", "Module required username=\"a\" password  =  \"s 3\";",
            "Module required username=\"a\" password  =  \"#\";");
        row("login.escaped", "Module required password=\\\"s 3\\\";", "Module required password=\\\"#\\\";");
        row("login.quote", "Module required password='s\\'3';", "Module required password='#';");
        row("yaml", "user: a\npassword: s 3\nport: 1", "user: a\npassword: #\nport: 1");
        row("tls.identity", "-----BEGIN PRIVATE KEY-----\ns3\n-----END PRIVATE KEY-----",
            "-----BEGIN PRIVATE KEY-----#-----END PRIVATE KEY-----");
        row("plain.url", "https://example.org:8443/users/a@b");
        row("plain.hosts", "mongodb://one:27017,two:27017/shop?appName=a@b");
        row("plain.storage", "abfss://files@account.example.org/a");
        row("plain.references", "https://${env:HOST}/a@b");
        row("reference.first", "jdbc:x://db?password=${env:P}&user=a");
        row("connection.password", "${file:/run/secrets.properties:db}");
        row("other.url", "jdbc:mysql://db/shop?password=${env:PASSWORD}");
        row("basic.auth.credentials.source", "USER_INFO");
        row("oauth.token.endpoint.url", "https://login.example.org:8443/token");
        row("key.converter", "org.apache.kafka.connect.json.JsonConverter");
        row("transforms.hide.replacement", "********");
    }
    void secretsAreMaskedAndRestored() {
        QFETCH(QString, name);
        QFETCH(QString, value);
        QFETCH(QString, shown);
        QCOMPARE(maskedValue(name, value), shown);
        QCOMPARE(withSecretsRestored({{name, shown}}, {{name, value}}).value().value(name), value);
    }

    void aMaskIsNeverSentBack() {
        const Config current{{u"url"_s, u"jdbc:x://old/db?password=s3"_s}};
        QCOMPARE(
            withSecretsRestored({{u"url"_s, u"jdbc:x://new/db?password=********"_s}}, current).value().value(u"url"_s),
            u"jdbc:x://new/db?password=s3");
        QCOMPARE(codeOf(withSecretsRestored({{u"url"_s, u"jdbc:x://old/db?user=********"_s}}, current)), u"Invalid");
        QCOMPARE(codeOf(withSecretsRestored({{u"password"_s, kMask}}, current)), u"Invalid");
        QCOMPARE(codeOf(withSecretsRestored({{u"password"_s, u"********x"_s}}, {{u"password"_s, u"s3"_s}})),
                 u"Invalid");
        QCOMPARE(maskedText(u"postgresql rejects postgres"_s, {u"postgres"_s}), u"postgresql rejects ********");
        const auto secrets = secretsOf({{u"url"_s, u"jdbc:x://db;password=s 3"_s}});
        QCOMPARE(maskedText(u"jdbc:x://db;password=s 3 is refused"_s, secrets),
                 u"jdbc:x://db;password=******** is refused");
    }

    void filesMayBeJsonOrProperties() {
        const Config wanted{{u"name"_s, u"a"_s}, {u"tasks.max"_s, u"2"_s}, {u"on"_s, u"true"_s}};
        for (const auto& text :
             {u"{\"name\": \"a\", \"tasks.max\": 2, \"on\": true, \"gone\": null}"_s,
              u"\ufeff{\"name\": \"a\", \"config\": {\"tasks.max\": \"2\", \"on\": true}}"_s,
              u"# comment\r\nname=a\r\ntasks.max = 2 \r\non: tr\\\r\n  ue\r\n"_s, configJson(wanted)})
            QCOMPARE(parseConfig(text).value(), wanted);
        for (const auto& text :
             {u"{\n\"password\": \"hunter\",,}"_s, u"a=1\nhunter\n"_s, u"{\"topics\": [\"hunter\"]}"_s, u"[]"_s}) {
            const auto parsed = parseConfig(text);
            QVERIFY(!parsed && !parsed.error().toString().contains(u"hunter"));
        }
        const QList<Offset> offsets{Offset::ofSink(u"t"_s, 0, (qint64(1) << 60) + 1),
                                    Offset::ofSink(u"t"_s, 1, std::nullopt)};
        QVERIFY(parseOffsets(QString::fromUtf8(QJsonDocument(offsetsJson(offsets)).toJson())).value() == offsets);
        QCOMPARE(codeOf(parseOffsets(u"[{\"partition\": {}}]"_s)),
                 u"Invalid"); // A missing offset must not mean a reset.
    }

    void eachClusterKeepsItsOwnSecrets() {
        client::ClientConfig config;
        config.bootstrapServers = u"localhost:9092"_s;
        config.set(u"connect.secrets-team.url"_s, u"https://app:hunter@a.example.org:443/,https://b.example.org"_s);
        config.set(u"connect.secrets-team.ssl.key.pem"_s, u"key"_s);
        config.set(u"connect.cloud.url"_s, cloudUrl(u"env-1"_s, u"lkc-1"_s));
        config.set(u"connect.cloud.bearer.auth.issuer.endpoint.url"_s, u"https://login.example.org"_s);
        QCOMPARE(config.secrets.keys(),
                 QStringList({u"connect.secrets-team.basic.auth.user.info"_s, u"connect.secrets-team.ssl.key.pem"_s}));
        QVERIFY(!config.properties.values().join(u' ').contains(u"hunter"));
        const auto clusters = connectClustersOf(config);
        QCOMPARE(clusters.size(), 2);
        QVERIFY(clusters[0].isCloud && !clusters[1].isCloud);
        QCOMPARE(clusters[1].urls, QStringList({u"https://a.example.org"_s, u"https://b.example.org"_s}));
        const auto checked = config.check(); // librdkafka refuses settings that it does not know.
        VERIFY_RESULT(checked);
        QVERIFY(isAtLeast(u"7.6.1-ccs"_s, 3, 6) && !isAtLeast(u"7.5.0-ce"_s, 3, 6) && !isAtLeast(u"3.5.2"_s, 3, 6));
    }

    void messagesAreTestedAsTheConverterWould() {
        for (const char* good : {"{\"a\":1}", " [1]\n", "17", "\"a b\"", "null", "{\"a\":1} trailing"})
            QVERIFY2(!hasFault(MessageFault::NotJson, QByteArray(good)), good);
        for (const char* bad : {"oops", "{\"a\":", "{a:1}", "{\"a\":\"line\nbreak\"}"})
            QVERIFY2(hasFault(MessageFault::NotJson, QByteArray(bad)), bad);
        QVERIFY(!hasFault(MessageFault::NotJson, std::nullopt));
        QVERIFY(hasFault(MessageFault::NoEnvelope, QByteArray("{\"a\":1}")));
        QVERIFY(!hasFault(MessageFault::NoEnvelope, QByteArray("{\"schema\":null,\"payload\":1}")));
        QVERIFY(hasFault(MessageFault::NoSchemaId, QByteArray("plain text")));
        QVERIFY(!hasFault(MessageFault::NoSchemaId, QByteArray("\0\0\0\0\1x", 6)));

        const auto json = readFailureTrace(tests::FakeConnect::jsonTrace());
        QVERIFY(json.fault == MessageFault::NotJson && json.quoted == "oops" && json.offset < 0);
        for (const auto& trace : {u"Bad record at (topic='a-1',partition=2,offset=30,timestamp=4)"_s,
                                  u"Error deserializing VALUE for partition a-1-2 at offset 30."_s}) {
            const auto named = readFailureTrace(trace);
            QCOMPARE(u"%1 %2 %3"_s.arg(named.topic).arg(named.partition).arg(named.offset), u"a-1 2 30");
        }
    }

    void theConfigTopicIsMaskedUnlessItIsCopied() {
        const auto shown = [](const masking::Masks& masks, const char* key, const QByteArray& value) {
            client::Record record;
            record.key = key;
            record.value = value;
            return *masking::Masker(masks, u"connect-configs"_s, {}, {}).maskOrWithhold(record).value;
        };
        const masking::Masks ofCluster{.hidesConnectSecrets = true};
        const QByteArray settings = "{\"properties\":{\"db.password\":\"hunter\",\"topics\":\"a\"}}";
        for (const char* key : {"connector-shop", "task-shop-0"})
            QCOMPARE(shown(ofCluster, key, settings), QByteArray(settings).replace("hunter", "********"));
        QCOMPARE(shown(ofCluster, "session-key", "{\"key\":\"hunter\"}"), "{\"key\":\"********\"}");
        QCOMPARE(shown(ofCluster, "task-7", "not json"), "not json");
        QCOMPARE(shown({}, "connector-shop", settings), settings);
        QVERIFY(ofCluster.appliesTo(u"mm2-configs.A.internal"_s) && !ofCluster.appliesTo(u"orders"_s));
    }
};

SAMSA_TEST(ConnectValuesTest)
#include "values_test.moc"
