#include "models/state/state_file.h"
#include "tests/support/test_registry.h"

#include <QStringEncoder>
#include <QTest>

using namespace Qt::StringLiterals;

class StateFileTest : public QObject {
    Q_OBJECT

    static QString everything() {
        return u"version: 1\n"
               u"settings:\n  cluster:\n    log.retention.ms: 3600000\n  brokers:\n    \"2\":\n      num.io.threads: "
               u"9\n"
               u"topics:\n"
               u"  \"no\":\n    partitions: 1\n"
               u"  orders:\n    partitions: 6\n    replicas: 3\n    config:\n      cleanup.policy: compact,delete\n"
               u"acls:\n"
               u"  - principal: User:zo\u00eb\n    resource: transactional-id\n    name: shop.\n    pattern: prefixed\n"
               u"    operations: [Write, Describe]\n    permission: deny\n    host: \"10.0.0.1\"\n"
               u"quotas:\n  - user: alice\n    default-client-id: true\n    limits:\n      request_percentage: 12.5\n"
               u"schemas:\n  compatibility: FULL\n  subjects:\n    a:\n      versions:\n"
               u"        - type: AVRO\n          schema: |\n            {\"type\": \"fixed\", \"name\": \"A\", "
               u"\"size\": 1}\n"
               u"    b:\n      compatibility: NONE\n      versions:\n        - type: AVRO\n          references:\n"
               u"            - name: A\n              subject: a\n              version: 1\n"
               u"          schema: |\n            [\"null\", \"A\"]\n"
               u"connectors:\n  main:\n    archive:\n      state: paused\n      config:\n"
               u"        connector.class: FileStreamSink\n        db.password: \"********\"\n"_s;
    }
    static QString rewritten(const QByteArray& bytes) {
        const auto state = models::state::fromFileContent(bytes);
        return state ? models::state::toYaml(*state).section(u'\n', 2) : state.error().why;
    }

private slots:
    void aFileIsWrittenAsItWasRead() { QCOMPARE(rewritten(everything().toUtf8()), everything()); }

    void aFileFromWindowsMeansTheSame() {
        const QString crlf = everything().replace(u'\n', u"\r\n"_s);
        for (const auto encoding : {QStringConverter::Utf8, QStringConverter::Utf16LE, QStringConverter::Utf16BE})
            QCOMPARE(rewritten(QStringEncoder(encoding, QStringConverter::Flag::WriteBom).encode(crlf)), everything());
        QCOMPARE(rewritten(crlf.toUtf8()), everything());
        QVERIFY(rewritten(crlf.toLatin1()).endsWith(u"is not UTF-8 text; save the file as UTF-8"));
    }

    void whatIsOmittedIsNotManaged() {
        const auto state =
            models::state::fromYaml(u"topics:\n  a: {}\n  b: {config: {retention.ms: 7d}}\nacls: []\n"_s).value();
        QVERIFY(!state.quotas && !state.schemas && !state.settings && !state.connectors);
        QVERIFY(state.acls && state.acls->isEmpty());
        QVERIFY(!state.topics->value(u"a"_s).config);
        QCOMPARE(state.topics->value(u"b"_s).config->value(u"retention.ms"_s), u"604800000");
    }

    void aSecretIsNeverWritten() {
        QVERIFY(!rewritten(everything().replace(u"********"_s, u"horse"_s).toUtf8()).contains(u"horse"));
        const QString error = rewritten("settings:\n  cluster:\n    ssl.key.password: horse\n");
        QVERIFY2(error.startsWith(u"line 3: ") && !error.contains(u"horse"), qPrintable(error));
    }

    void aMistakeHasItsLine_data() {
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("line");
        QTest::addColumn<QString>("words");
        const auto row = [](const char* text, int line, const char* words) {
            QTest::newRow(words) << text << line << words;
        };
        row("", 1, "declares nothing");
        row("version: 2\nnews: 1\n", 1, "version: 1");
        row("version: 1\ntopic: {}\n", 2, "Did you mean topics?");
        row("topics:\nacls: []\n", 1, "Write {}");
        row("topics:\n  - name: a\n", 2, "must be a map");
        row("topics:\n  a:\n    partitons: 3\n", 3, "Did you mean partitions?");
        row("topics:\n  a:\n    partitions: many\n", 3, "whole number");
        row("topics:\n  a:\n    replicas: 0\n", 3, "from 1 to 32767");
        row("topics:\n  a b: {}\n", 2, "not a valid topic name");
        row("topics:\n  a: {}\n  a: {}\n", 3, "twice");
        row("topics:\n  __consumer_offsets: {}\n", 2, "Kafka manages");
        row("topics:\n  a:\n    config:\n      retention.ms: soon\n", 4, "retention.ms");
        row("topics:\n  a:\n    config:\n      cleanup.policy: [compact]\n", 4, "single value");
        row("prefixes: [shop.]\ntopics:\n  other: {}\n", 3, "outside");
        row("acls:\n  - principal: alice\n    resource: cluster\n    operations: [All]\n", 2, "User:alice");
        row("acls:\n  - principal: User:a\n    resource: cluster\n    operations: [Raed]\n", 4, "Did you mean Read?");
        row("acls:\n  - &a {principal: 'User:a', resource: cluster, operations: [All]}\n  - *a\n", 2,
            "already has this ACL");
        row("acls:\n  - {principal: 'User:a', resource: topic, operations: [All]}\n", 2, "key name");
        row("quotas:\n  - user: a\n    limits: {producer_byte_rate: -1}\n", 3, "producer_byte_rate");
        row("quotas:\n  - limits: {}\n", 2, "needs a user");
        row("schemas:\n  subjects:\n    a:\n      versions:\n        - schema: '{'\n", 5, "not valid JSON");
        row("schemas:\n  subjects:\n    a:\n      versions:\n        - schema: '{}'\n"
            "          references: [{name: x, subject: a, version: 2}]\n",
            6, "counts them from 1");
        row("connectors:\n  archive:\n    config: {connector.class: X}\n", 2, "Connect cluster");
    }
    void aMistakeHasItsLine() {
        QFETCH(QString, text);
        QFETCH(int, line);
        QFETCH(QString, words);
        const QString error = rewritten(text.toUtf8());
        QVERIFY2(error.startsWith(u"line %1: "_s.arg(line)) && error.contains(words) && !error.contains(u'\n'),
                 qPrintable(error));
    }

    void allMistakesAreReportedAtOnce() {
        const QStringList lines = rewritten("topics:\n  a: {partitions: x}\n  b: {replica: 1}\nacl: []\n").split(u'\n');
        QCOMPARE(lines.size(), 3);
        QVERIFY(lines[0].startsWith(u"line 2") && lines[2].startsWith(u"line 4"));
    }
};

SAMSA_TEST(StateFileTest)
#include "state_file_test.moc"
