// `samsa consume` on a real cluster: what people and scripts see.
#include "tests/app/terminal_run.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QJsonArray>
#include <librdkafka/rdkafka.h>

using namespace Qt::StringLiterals;

namespace {

constexpr int kConsumeWaitMs = 60'000;

/// Writes messages with chosen partitions and timestamps, in transactions if it has an ID.
class StampedWriter {
public:
    explicit StampedWriter(const QByteArray& servers, const char* transactionalId = nullptr) {
        auto* settings = rd_kafka_conf_new();
        rd_kafka_conf_set(settings, "bootstrap.servers", servers.constData(), nullptr, 0);
        rd_kafka_conf_set(settings, "log_level", "0", nullptr, 0);
        if (transactionalId != nullptr)
            rd_kafka_conf_set(settings, "transactional.id", transactionalId, nullptr, 0);
        m_handle.reset(rd_kafka_new(RD_KAFKA_PRODUCER, settings, nullptr, 0));
        if (transactionalId != nullptr)
            check(rd_kafka_init_transactions(m_handle.get(), kConsumeWaitMs));
    }
    /// A null key or value is sent as null, and a timestamp of 0 means now.
    void send(const char* topic, int partition, const QByteArray& key, QByteArray value, qint64 ms = 0, int times = 1) {
        for (int i = 0; i < times; ++i)
            QCOMPARE(
                rd_kafka_producev(m_handle.get(), RD_KAFKA_V_TOPIC(topic), RD_KAFKA_V_PARTITION(partition),
                                  RD_KAFKA_V_KEY(key.isNull() ? nullptr : key.constData(), std::size_t(key.size())),
                                  RD_KAFKA_V_VALUE(value.isNull() ? nullptr : value.data(), std::size_t(value.size())),
                                  RD_KAFKA_V_HEADER("source", "web", 3), RD_KAFKA_V_TIMESTAMP(ms),
                                  RD_KAFKA_V_MSGFLAGS(RD_KAFKA_MSG_F_COPY), RD_KAFKA_V_END),
                RD_KAFKA_RESP_ERR_NO_ERROR);
        QCOMPARE(rd_kafka_flush(m_handle.get(), kConsumeWaitMs), RD_KAFKA_RESP_ERR_NO_ERROR);
    }
    void begin() { check(rd_kafka_begin_transaction(m_handle.get())); }
    void commit() { check(rd_kafka_commit_transaction(m_handle.get(), kConsumeWaitMs)); }
    void abort() { check(rd_kafka_abort_transaction(m_handle.get(), kConsumeWaitMs)); }

private:
    static void check(rd_kafka_error_t* error) { QVERIFY2(error == nullptr, rd_kafka_error_string(error)); }
    std::unique_ptr<rd_kafka_t, decltype(&rd_kafka_destroy)> m_handle{nullptr, rd_kafka_destroy};
};

QStringList wordsOnDev(const char* line) {
    return QProcess::splitCommand(QString::fromUtf8(line) + u" -c dev"_s);
}

tests::Outcome onDev(const char* line) {
    return tests::samsa(wordsOnDev(line));
}

/// The output, followed by the exit code and the errors unless it is 0.
QByteArray printedBy(const char* line) {
    const auto done = onDev(line);
    return done.code == 0 ? done.out : done.out + "exit " + QByteArray::number(done.code) + ": " + done.err;
}

} // namespace

class ConsumeCommandTest : public QObject {
    Q_OBJECT

    std::optional<tests::ClusterHome> m_home;
    QByteArray m_servers;

private slots:
    void initTestCase() {
        m_home.emplace();
        qunsetenv("SAMSA_BROKER");
        const auto port = tests::ClusterHome::freePorts();
        const auto up =
            tests::samsa(u"cluster up dev --brokers 3 --set log.cleaner.backoff.ms=100 --port %1 --topic "
                         "orders:2,payments:2,binary:1,copy:1,live:1,people:1,latin:1,staff:1,held:1"_s.arg(port)
                             .split(u' '));
        QVERIFY2(up.code == 0, up.err);
        m_servers = u"127.0.0.1:%1,127.0.0.1:%2"_s.arg(port).arg(port + 1).toUtf8();
        StampedWriter writer(m_servers);
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        writer.send("orders", 0, "a", R"({"n":1})", nowMs - 4000);
        writer.send("orders", 1, "b", R"({"n":2})", nowMs - 3000);
        writer.send("orders", 0, {}, "red\x1b[31m", nowMs - 2000);
        writer.send("orders", 1, "b", {}, nowMs - 1000);
    }
    void cleanupTestCase() { m_home.reset(); }

    void printsForPipesAndTerminals() {
        const auto values = onDev("consume orders -p 0");
        QCOMPARE(values.out, "{\"n\":1}\nred\x1b[31m\n");
        QVERIFY2(values.code == 0 && values.err.isEmpty(), values.err);
        QCOMPARE(printedBy(R"(consume orders -p 1 --format "%t %p %o %k\t%s %V %h 100%%\n")"),
                 "orders 1 0 b\t{\"n\":2} 7 source=web 100%\norders 1 1 b\t -1 source=web 100%\n");
        QCOMPARE(printedBy("consume ord* --where n==2 -K :"), "b:{\"n\":2}\n");
        QCOMPARE(onDev("consume orders -p 0 -n 1 --json").json().value(u"value"), uR"({"n":1})"_s);
        tests::TerminalRun terminal(wordsOnDev("consume orders"));
        QCOMPARE(terminal.exitCode(), 0);
        for (const char* shown : {"orders  partition 1  offset 0  key b  headers source=web", "(tombstone)", "[31m"})
            QVERIFY2(terminal.screen().contains(shown), terminal.screen());
        QVERIFY(!terminal.screen().contains('\x1b'));
    }

    void servesHabits() {
        QCOMPARE(printedBy("consume --topic orders --partition 0 --from-beginning --max-messages 1"), "{\"n\":1}\n");
        QCOMPARE(printedBy("consume -C -t orders -o -1 -e -f %p:%o,"), "0:1,1:1,");
        QCOMPARE(printedBy("consume orders -p 1 --offset 1 --num 5 -f %o"), "1");
        QCOMPARE(printedBy("consume orders -o end -e"), "");
        QCOMPARE(printedBy("consume orders -p 0 -c 1"), "{\"n\":1}\n");
        QCOMPARE(onDev("consume orders -o beginning -J").out.count("{\"topic\":\"orders\""), 4);
        for (const auto& [line, advice] : {std::pair("consume orders --group billing", "samsa group describe"),
                                           {"consume orders -o s@1700000000000", "--from"},
                                           {"consume orders -f %z", "%k (key)"},
                                           {"consume orders --follow --until 2020-01-01", "--follow"}}) {
            const auto refused = onDev(line);
            QVERIFY2(refused.code == 2 && refused.out.isEmpty() && refused.err.contains(advice), refused.err);
        }
        QCOMPARE(onDev("consume missing").code, 1);
    }

    void aTimeIsNeverTakenForAnOffset() {
        const QByteArray third = printedBy("consume orders -p 0 -o 1 -f %T");
        const QByteArray replay = "replay orders --to-topic early --create-topics --yes --until " + third;
        QVERIFY2(onDev(replay).code == 0, printedBy(replay));
        QCOMPARE(printedBy("search early --regex . --count"), "2\n");
        for (const auto& [line, advice] : {std::pair("consume orders -o ", "--from"),
                                           {"group reset timed --topic orders --yes --to-offset ", "--to-time"},
                                           {"group reset timed --yes --set orders:0=", "--to-time"},
                                           {"topic purge orders --yes --offset 0:", "--before"}})
            for (const QByteArray& time : {third, third.chopped(3)}) {
                const auto refused = onDev(QByteArray(line + time));
                QVERIFY2(refused.code == 2 && refused.err.contains(advice), refused.err);
            }
    }

    void aNameIsNotLookedUpAsAHost() {
        for (const auto& [line, advice] : {std::pair("replay orders -c dev --to copy", "--to-topic copy"),
                                           {"replay orders -c dev --to dev", "--to-cluster dev"},
                                           {"topic list -b dev", "-c dev"}}) {
            const auto refused = tests::samsa(QString::fromUtf8(line).split(u' '));
            QVERIFY2(refused.code == 2 && refused.err.contains(advice), refused.err);
        }
    }

    void decodesOrSaysWhyNot() {
        const QByteArray avro("\0\0\0\0\7\6A-1", 9);
        StampedWriter(m_servers).send("binary", 0, "k", avro);
        const auto unknown = onDev("consume binary");
        QVERIFY2(unknown.code == 3 && unknown.err.contains("schema 7"), unknown.err);
        QCOMPARE(printedBy("consume binary --raw"), avro + '\n');
        QFile schema(m_home->path() + u"/order.avsc"_s);
        QVERIFY(schema.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
        schema.write(R"({"type":"record","name":"Order","fields":[{"name":"id","type":"string"}]})");
        const QStringList decoding = wordsOnDev("consume binary") << u"--schema"_s << schema.fileName();
        QCOMPARE(tests::samsa(decoding).out, "{\"id\":\"A-1\"}\n");
        const auto json = tests::samsa(decoding + QStringList{u"--json"_s});
        QCOMPARE(json.json().value(u"decodedValue")[u"id"], u"A-1"_s);
        const auto imported = tests::run(QStringLiteral(SAMSA_TEST_PROGRAM),
                                         wordsOnDev("import - -t copy --keep-schema-ids --yes"), json.out);
        QVERIFY2(imported.code == 0, imported.err);
        QCOMPARE(printedBy("consume copy --raw -K ="), "k=" + avro + '\n');
    }

    void tailIsOfTheTopicAndInTimeOrder() {
        QCOMPARE(printedBy("consume orders --tail 3 -f %p:%o,"), "1:0,0:1,1:1,");
        QCOMPARE(printedBy("consume orders --tail 99 -f %p:%o,"), "0:0,1:0,0:1,1:1,");
        QCOMPARE(onDev("search orders --tail 1").json().value(u"partition"), 1);
    }

    void tailLooksBehindTransactions() {
        StampedWriter writer(m_servers, "payer");
        for (const char* value : {"pay-1", "pay-2", "pay-3"}) {
            writer.begin();
            writer.send("payments", 0, "k", value);
            writer.commit();
        }
        writer.begin();
        writer.send("payments", 0, "k", "aborted", 0, 500);
        writer.send("payments", 1, "k", "aborted");
        writer.abort();
        QTRY_COMPARE_WITH_TIMEOUT(printedBy("consume payments --tail 2"), "pay-2\npay-3\n", kConsumeWaitMs);
        QCOMPARE(printedBy("consume payments --tail 1 --uncommitted"), "aborted\n");
        QVERIFY(onDev("consume payments --tail 1 --uncommitted").err.contains("from aborted transactions"));
        QCOMPARE(printedBy("search payments --text aborted --count"), "0\n");
        QCOMPARE(onDev("search payments --tail 1 --uncommitted").json().value(u"transaction"), u"aborted"_s);
        QCOMPARE(
            onDev("topic search payments --tail 1 --uncommitted --json").json().value(u"messages")[0][u"transaction"],
            u"aborted"_s);
        const auto newest = onDev("topic search payments --tail 1 --json");
        QCOMPARE(newest.code, 0);
        QCOMPARE(newest.json().value(u"messages").toArray().size(), 1);
        QCOMPARE(newest.json().value(u"messages")[0][u"value"], u"pay-3"_s);

        writer.begin();
        writer.send("payments", 0, "k", "open");
        const auto heldBack = onDev("consume payments --tail 1");
        QVERIFY2(heldBack.code == 3 && heldBack.out == "pay-3\n" && heldBack.err.contains("open transaction"),
                 heldBack.out + heldBack.err);
        QCOMPARE(onDev("topic search payments").code, 3);
        QCOMPARE(onDev("search payments --text pay").code, 3);
    }

    void aFollowerReportsATransactionThatOpensLater() {
        tests::TerminalRun terminal(wordsOnDev("consume held --follow"));
        QVERIFY2(terminal.answer("Ctrl+C", ""), terminal.screen());
        StampedWriter writer(m_servers, "holder");
        writer.begin();
        writer.send("held", 0, "k", "late");
        QVERIFY2(terminal.answer("waiting for partition 0 of held: an open transaction", ""), terminal.screen());
        QVERIFY(onDev("search held --text late --uncommitted --bytes-max 1MB").err.contains("may have ended"));
        writer.commit();
        QVERIFY2(terminal.answer("late", "\x03"), terminal.screen());
    }

    void latestNotesAKeyThatIsDeletedInOnlyOnePartition() {
        QCOMPARE(onDev("topic create customers --partitions 2 --replicas 1 --yes").code, 0);
        StampedWriter writer(m_servers);
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        const QByteArray longKey = QByteArray::fromHex("0000000005f5e100"); // It begins like the ID of schema 5.
        writer.send("customers", 0, "gone", "old", nowMs - 2000);
        writer.send("customers", 0, longKey, "active", nowMs - 2000);
        writer.send("customers", 1, "gone", {}, nowMs - 1000);
        const auto consumed = onDev("consume customers --latest");
        QVERIFY2(consumed.code == 0 && consumed.out == "active\n" && consumed.err.contains("older value in another"),
                 consumed.out + consumed.err);
        const auto queried = onDev("sql --format csv \"SELECT key FROM latest('customers')\"");
        QVERIFY2(queried.code == 0 && queried.out.contains("100000000") && queried.err.contains("older value in"),
                 queried.out + queried.err);
    }

    void tailLooksBehindCompaction() {
        QCOMPARE(
            onDev("topic create prices --partitions 1 --replicas 1 --set cleanup.policy=compact --set segment.ms=1 "
                  "--set min.cleanable.dirty.ratio=0 --yes")
                .code,
            0);
        StampedWriter writer(m_servers);
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        writer.send("prices", 0, "tea", "1", nowMs - 9000);
        writer.send("prices", 0, "milk", "2", nowMs - 6000, 300);
        writer.send("prices", 0, "rice", "3", nowMs - 3000);
        QTRY_COMPARE_WITH_TIMEOUT(printedBy("consume prices --tail 3"), "1\n2\n3\n", kConsumeWaitMs);
    }

    void masksInEveryForm() {
        StampedWriter writer(m_servers);
        writer.send("people", 0, "k", R"({"email":"ada@mail.test"})");
        writer.send("people", 0, "k", R"({"email":"bob@mail.test",)");
        QCOMPARE(onDev("mask add people value.email --yes").code, 0);
        for (const char* line : {"consume people", "consume people --raw --tail 2", "consume people --json"}) {
            const auto masked = onDev(line);
            QVERIFY2(masked.code == 3 && masked.out.contains("@example.com") && masked.err.contains("withheld") &&
                         !(masked.out + masked.err).contains("mail.test"),
                     masked.out + masked.err);
        }
        QCOMPARE(onDev("consume people").out.count('\n'), 1); // An empty line would look like a tombstone.
        QVERIFY(printedBy("consume people --show-originals").contains("ada@mail.test"));
    }

    void aFollowerTakesANewMask() {
        StampedWriter writer(m_servers);
        tests::TerminalRun terminal(wordsOnDev("consume staff --follow"));
        QVERIFY2(terminal.answer("Ctrl+C", ""), terminal.screen());
        QCOMPARE(onDev("mask add staff value.email --yes").code, 0);
        QVERIFY2(terminal.answer("has masking rules", ""), terminal.screen());
        writer.send("staff", 0, "k", R"({"email":"eve@mail.test"})");
        QVERIFY2(terminal.answer("@example.com", ""), terminal.screen());
        const auto setMethod = [](const QString& method) {
            const QString script =
                u"import sqlite3, sys; sqlite3.connect(sys.argv[1], timeout=60).executescript(sys.argv[2])"_s;
            return tests::run(u"python3"_s, {u"-c"_s, script, qEnvironmentVariable("SAMSA_HOME") + u"/samsa.db"_s,
                                             u"UPDATE mask_rule SET method = '%1' WHERE topic = 'staff'"_s.arg(method)})
                .code;
        };
        QCOMPARE(setMethod(u"unheard-of"_s), 0);
        const bool hasNoticed = terminal.answer("rules cannot be read", "\x03");
        QCOMPARE(setMethod(u"hide"_s), 0);
        QVERIFY2(hasNoticed && !terminal.screen().contains("mail.test"), terminal.screen());
    }

    void aPipeGetsNoGuess() {
        StampedWriter(m_servers).send("latin", 0, "k", "caf\xe9", 0, 3); // Four bytes may be a number.
        QCOMPARE(printedBy("consume latin -n 1"), "caf\xe9\n");
        QVERIFY(onDev("consume latin -n 1 --json").json().value(u"valueDoubt").toString().contains(u"guessed"));
    }

    void saysWhatItLeftOut() {
        const auto tail = onDev("consume orders --tail 1 --text nothing");
        QVERIFY2(tail.out.isEmpty() && tail.err.contains("only the newest 1 message"), tail.err);
        QCOMPARE(onDev("topic purge latin --offset 0:2 --yes").code, 0);
        const auto deleted = onDev("consume latin -o 1 -f %o");
        QVERIFY2(deleted.code == 3 && deleted.out == "2" && deleted.err.contains("deleted"), deleted.err);
    }

    void testsAConnectionThatIsNotSaved() { QVERIFY(printedBy("connection test").contains("3 brokers")); }

    void closedPipeEndsItQuietly() {
        // Nothing is written after the first line, so only a look at the pipe can end it.
        const QStringList script{u"-c"_s, uR"(set -o pipefail; "$0" "$@" | head -n 1)"_s,
                                 QStringLiteral(SAMSA_TEST_PROGRAM)};
        const auto piped = tests::run(u"bash"_s, script + wordsOnDev("consume orders -p 0 --follow"));
        QVERIFY2(piped.code == 0 && piped.out == "{\"n\":1}\n" && piped.err.isEmpty(), piped.out + piped.err);
    }

    void followsNewPartitionsAndLeaders() {
        StampedWriter(m_servers).send("live", 0, "k", "old", 0, 2);
        tests::TerminalRun terminal(wordsOnDev("consume live --tail 1 --follow -f <%p:%o>"));
        QVERIFY2(terminal.answer("Ctrl+C", ""), terminal.screen());
        QCOMPARE(onDev("topic add-partitions live --total 2 --yes").code, 0);
        StampedWriter(m_servers).send("live", 1, "k", "new");
        QVERIFY2(terminal.answer("<1:0>", ""), terminal.screen());
        const int leader = onDev("topic describe live --json").json().value(u"partitions")[0][u"leader"].toInt();
        QCOMPARE(tests::samsa({u"cluster"_s, u"kill"_s, u"dev"_s, QString::number(leader)}).code, 0);
        StampedWriter(m_servers).send("live", 0, "k", "later");
        QVERIFY2(terminal.answer("<0:2>", "\x03"), terminal.screen());
        QCOMPARE(terminal.exitCode(), 130);
        QVERIFY2(terminal.screen().contains("<0:1>") && terminal.screen().count('<') == 3, terminal.screen());
    }
};

SAMSA_TEST(ConsumeCommandTest)
#include "consume_command_test.moc"
