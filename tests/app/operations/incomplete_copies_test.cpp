// A copy that lacks a message which it was asked for never reports success, and one that would repeat a message is
// refused.
#include "tests/app/operations/judge.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QProcess>
#include <QTest>

using namespace Qt::StringLiterals;
using models::client::Record;
using tests::Judge;

#define VERIFY_EXITS(call, wantedCode, words)                                                                          \
    do {                                                                                                               \
        const auto& ended = (call);                                                                                    \
        const QByteArray said = (ended.out + ' ' + ended.err).simplified();                                            \
        QVERIFY2(ended.code == (wantedCode) && said.contains(words), QByteArray::number(ended.code) + ' ' + said);     \
        QVERIFY2(ended.code == 0 || !(said.contains("exactly once") || said.contains("is done")), said);               \
    } while (false)

class IncompleteCopiesTest : public QObject {
    Q_OBJECT
    static constexpr qint64 kDayMs = 24 * 3'600'000;
    std::optional<tests::ClusterHome> m_home;
    std::optional<Judge> m_judge;
    QString m_firstDirectory = QDir::currentPath();
    QString m_source, m_target; ///< Each row has its own.
    int m_rowCount = 0;

    static tests::Outcome run(const QString& line) { return tests::samsa((line + u" -c dev"_s).split(u' ')); }
    [[nodiscard]] QString copyLine(const QString& options) const {
        return u"replay %1 --to-topic %2 %3"_s.arg(m_source, m_target, options).trimmed();
    }
    [[nodiscard]] tests::Outcome copy(const QString& options = {}) const { return run(copyLine(options)); }

    /// The values are {"n":first} and so on, up to but without `until`.
    static Judge::Records numbered(int first, int until, qint64 ageMs = 0) {
        Judge::Records records;
        for (int number = first; number < until; ++number)
            records.append({.partition = 0,
                            .timestampMs = QDateTime::currentMSecsSinceEpoch() - ageMs,
                            .key = {},
                            .value = R"({"n":)" + QByteArray::number(number) + '}',
                            .headers = {}});
        return records;
    }
    static QByteArrayList valuesOf(const Judge::Records& records) {
        QByteArrayList values;
        for (const auto& record : records)
            values.append(record.value.value_or(""));
        return values;
    }
    [[nodiscard]] QByteArrayList arrived() const { return valuesOf(m_judge->read(m_target).value()); }

    /// Of 101 messages, the second is in a transaction that stays open.
    [[nodiscard]] bool fillBehindTransaction() const {
        return m_judge->write(m_source, numbered(0, 1)) &&
               m_judge->write(m_source, numbered(1, 2), Judge::Ending::Open) &&
               m_judge->write(m_source, numbered(2, 101));
    }

private slots:
    void initTestCase() {
        m_home.emplace();
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        QVERIFY(QDir::setCurrent(m_home->path()));
        const auto port = tests::ClusterHome::freePorts();
        const QString up = u"cluster up dev --brokers 1 --port %1 --set offsets.topic.num.partitions=1 "
                           "--set transaction.state.log.num.partitions=1"_s;
        QCOMPARE(tests::samsa(up.arg(port).split(u' ')).code, 0);
        m_judge.emplace(u"127.0.0.1:%1"_s.arg(port));
    }
    void init() {
        m_source = u"source-%1"_s.arg(++m_rowCount);
        m_target = u"target-%1"_s.arg(m_rowCount);
        QVERIFY(m_judge->createTopic(m_source, 1, {{"retention.ms", "-1"}}) && m_judge->createTopic(m_target, 1));
    }
    void cleanupTestCase() {
        QDir::setCurrent(m_firstDirectory);
        m_judge.reset();
        m_home.reset();
    }

    void theSameCommandSendsWhatATransactionHeldBack_data() {
        QTest::addColumn<QString>("options");
        QTest::addColumn<int>("sentAtFirst");
        QTest::newRow("named") << u"--id move"_s << 1;
        QTest::newRow("unnamed") << QString() << 1;
        QTest::newRow("chosen and changed") << u"--offsets 0:0-100 --set headers.again=1 --without-transactions"_s << 1;
        QTest::newRow("filtered") << u"--where n>=0"_s << 0;
    }
    void theSameCommandSendsWhatATransactionHeldBack() {
        QFETCH(QString, options);
        QFETCH(int, sentAtFirst);
        QVERIFY(fillBehindTransaction());
        const auto first = copy(options);
        QVERIFY(m_judge->commit());
        VERIFY_EXITS(first, 3, "A transaction is open");
        QCOMPARE(arrived(), valuesOf(numbered(0, sentAtFirst)));
        if (sentAtFirst > 0)
            VERIFY_EXITS(run(u"audit list"_s), 0, "ncomplete");
        VERIFY_EXITS(copy(options), 0, "101 messages arrived");
        QCOMPARE(arrived(), valuesOf(numbered(0, 101)));
    }

    void aTransactionThatEndsDuringTheRunLeavesNothingOut() {
        QVERIFY(fillBehindTransaction());
        QProcess replay;
        replay.start(QStringLiteral(SAMSA_TEST_PROGRAM), copyLine(u"-c dev --yes"_s).split(u' '));
        const bool hasBegun = QTest::qWaitFor([this] { return !arrived().isEmpty(); }, 60'000);
        QVERIFY(m_judge->commit() && hasBegun && replay.waitForFinished(60'000));
        QVERIFY2(replay.exitCode() == 0, replay.readAllStandardError());
        QCOMPARE(arrived(), valuesOf(numbered(0, 101)));
    }

    void messagesThatExpireBeforeTheirTurnAreReported() {
        QVERIFY(fillBehindTransaction());
        const auto first = copy(u"--id late"_s);
        QVERIFY(m_judge->commit());
        QCOMPARE(first.code, 3);
        VERIFY_EXITS(run(u"topic purge %1 --offset 0:51 --yes"_s.arg(m_source)), 0, "");
        for (int attempt = 0; attempt < 2; ++attempt) {
            VERIFY_EXITS(copy(u"--id late"_s), 3, "before they could be sent (up to 50)");
            QCOMPARE(arrived(), valuesOf(numbered(0, 1) + numbered(51, 101)));
        }
    }

    void aMessageThatTheFilterCannotDecodeIsReported() {
        auto records = numbered(0, 3);
        records[1].value = QByteArray("\0\0\0\0\x63\x02\x04\x06\x08\x0a", 10);
        QVERIFY(m_judge->write(m_source, records));
        VERIFY_EXITS(copy(u"--where n>=0"_s), 3, "could not decode were not sent (1)");
        QCOMPARE(arrived().size(), 2);
    }

    void oldMessagesDoNotGoWhereRetentionDeletesThem() {
        QVERIFY(m_judge->write(m_source, numbered(0, 5, 10 * kDayMs)));
        VERIFY_EXITS(copy(u"--yes"_s), 3, "--allow expiry");
        QFile exported(u"old.jsonl"_s);
        QVERIFY(exported.open(QIODevice::WriteOnly));
        exported.write(run(u"consume --json "_s + m_source).out);
        exported.close();
        VERIFY_EXITS(run(u"import old.jsonl --yes -t "_s + m_target), 3, "--allow expiry");
        VERIFY_EXITS(run(u"topic send %1 old --timestamp 2020-01-01T00:00 --yes"_s.arg(m_target)), 3, "--allow expiry");
        QCOMPARE(arrived().size(), 0);
        VERIFY_EXITS(run(u"import old.jsonl --details --create-topics -t new-"_s + m_target), 0, "unlimited retention");
        VERIFY_EXITS(copy(u"--drop-timestamps"_s), 0, "5 messages arrived");
        // Retention deletes from the start of a partition, so the recent messages now protect those after them.
        VERIFY_EXITS(run(u"import old.jsonl -t "_s + m_target), 0, "5 messages arrived");
    }

    void anOldMessageOutsideTheSampleStopsTheRun() {
        constexpr int kHalf = 5000;
        QVERIFY(m_judge->write(m_source, numbered(0, kHalf) + numbered(kHalf, kHalf + 1, 10 * kDayMs) +
                                             numbered(kHalf + 1, 2 * kHalf)));
        VERIFY_EXITS(copy(), 3, "offset 5000 was not sent");
        // The window can allow only what a plan lists.
        VERIFY_EXITS(copy(u"--plan"_s), 0, "HARM (--allow expiry)");
        VERIFY_EXITS(copy(u"--allow expiry"_s), 0, "10,000 messages arrived");
        QCOMPARE(arrived().size(), 2 * kHalf);
    }

    void aRepeatedCopyIsRefusedWhileItsMessagesAreThere() {
        QVERIFY(m_judge->write(m_source, numbered(0, 3)));
        VERIFY_EXITS(copy(), 0, "exactly once");
        VERIFY_EXITS(copy(u"--yes"_s), 3, "--allow duplicates");
        QCOMPARE(arrived().size(), 3);
        VERIFY_EXITS(copy(u"--allow duplicates --details"_s), 0, "Samsa sends in transactions");
        QCOMPARE(arrived().size(), 6);
        VERIFY_EXITS(run(u"topic delete --yes "_s + m_target), 0, "");
        VERIFY_EXITS(run(u"topic create --yes "_s + m_target), 0, "");
        VERIFY_EXITS(run(u"topic send %1 other --yes"_s.arg(m_target)), 0, "");
        VERIFY_EXITS(copy(), 0, "exactly once");
        VERIFY_EXITS(run(u"topic purge --yes "_s + m_target), 0, "");
        VERIFY_EXITS(copy(), 0, "exactly once");
    }
};

SAMSA_TEST(IncompleteCopiesTest)
#include "incomplete_copies_test.moc"
