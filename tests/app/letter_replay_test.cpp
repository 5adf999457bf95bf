// `samsa replay --to-original` on a real cluster sends each original once. kcat reads what has arrived.
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QTest>

using namespace Qt::StringLiterals;

class LetterReplayTest : public QObject {
    Q_OBJECT
    std::optional<tests::ClusterHome> m_home;
    QString m_servers;
    QString m_topic; ///< Each test has its own, and a dead-letter topic for it.

    static tests::Outcome command(const QString& line, const QByteArray& input = {}) {
        return tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), line.split(u' ') << u"-c"_s << u"dev"_s << u"-y"_s,
                          input);
    }
    /// A dead letter of Kafka Connect. With a negative offset, it names none.
    [[nodiscard]] QByteArray letter(const char* value, int offset, const char* cause = "Timeout") const {
        QJsonObject headers{{u"__connect.errors.topic"_s, m_topic},
                            {u"__connect.errors.partition"_s, u"0"_s},
                            {u"__connect.errors.exception.class.name"_s, u"shop.%1"_s.arg(QLatin1String(cause))}};
        if (offset >= 0)
            headers.insert(u"__connect.errors.offset"_s, QString::number(offset));
        const QJsonObject message{{u"value"_s, QLatin1String(value)}, {u"headers"_s, headers}};
        return QJsonDocument(message).toJson(QJsonDocument::Compact) + '\n';
    }
    [[nodiscard]] bool add(const QByteArray& letters) const {
        return command(u"import - -t %1.DLT --without-transactions"_s.arg(m_topic), letters).code == 0;
    }
    [[nodiscard]] tests::Outcome sendBack(const QString& options = {}) const {
        return command(u"replay %1.DLT --to-original %2"_s.arg(m_topic, options).trimmed());
    }
    [[nodiscard]] QByteArray arrived() const {
        return tests::run(u"kcat"_s, u"-Cqe -X fetch.wait.max.ms=10 -b %1 -t %2"_s.arg(m_servers, m_topic).split(u' '))
            .out.simplified();
    }

private slots:
    void initTestCase() {
        m_home.emplace();
        qunsetenv("SAMSA_BROKER");
        const auto port = tests::ClusterHome::freePorts();
        m_servers = u"127.0.0.1:%1"_s.arg(port);
        const auto up = tests::samsa(u"cluster up dev --brokers 1 --port %1"_s.arg(port).split(u' '));
        QVERIFY2(up.code == 0, up.err);
    }
    void init() {
        m_topic = QString::fromUtf8(QTest::currentTestFunction());
        for (const auto& suffix : {u""_s, u".DLT"_s})
            QCOMPARE(command(u"topic create %1%2 --partitions 1"_s.arg(m_topic, suffix)).code, 0);
    }
    void cleanupTestCase() { m_home.reset(); }

    void allCountsOfOpenLettersAgree() {
        QVERIFY(add(letter("a", 0)));
        QCOMPARE(sendBack().code, 0);
        // The first repeats an original that was sent back, and the second has only its offset.
        QVERIFY(add(letter("a", 0) + letter("b", 0)));
        const auto answer = [](const QString& line) {
            return QJsonDocument::fromJson(tests::samsa(line.split(u' ')).out);
        };
        QCOMPARE(answer(u"topic dead-letters %1 --json -c dev"_s.arg(m_topic))[u"causes"][0][u"open"].toInt(), 1);
        const QJsonValue listed = answer(u"topic dead-letters --json -c dev"_s)[u"topics"][0];
        QCOMPARE(listed[u"topic"].toString(), m_topic + u".DLT"_s);
        QCOMPARE(listed[u"open"][u"value"].toInt(), 1);
        QCOMPARE(sendBack(u"--open"_s).code, 0);
        QCOMPARE(arrived(), "a b");
    }

    void onlyProvenRepeatsAreLeftOut() {
        // "c" has the offset of "b" in a topic that was created again, and the origin of "d" is unknown.
        QVERIFY(add(letter("a", 0) + letter("b", 1) + letter("a", 0, "Other") + letter("c", 1) + letter("d", -1) +
                    letter("d", -1)));
        const auto sent = sendBack();
        QCOMPARE(arrived(), "a b c d d");
        for (const char* text : {"repeat the original of another are left out (1)",
                                 "Warning: 2 dead letters name the same partition and offset", "(2) do not name"})
            QVERIFY2(sent.code == 0 && sent.err.contains(text), sent.err);
        const auto repeat = sendBack(u"--offsets 0:2 --plan"_s);
        QVERIFY2(repeat.err.contains("had already been sent again"), repeat.err);
    }

    void openOnesAreThoseWhoseOriginalWasNotSentBack() {
        QVERIFY(add(letter("a", 0) + letter("b", 1) + letter("b", 1) + letter("c", 2) + letter("d", 3)));
        QCOMPARE(sendBack(u"--offsets 0:0"_s).code, 0);
        QVERIFY(add(letter("a", 0, "Late")));
        const auto late = sendBack(u"--offsets 0:5 --plan"_s);
        QVERIFY2(late.err.contains("already sent again through other dead letters"), late.err);

        const auto first = sendBack(u"--open --limit 2"_s);
        QVERIFY2(first.code == 0 && first.err.contains("from this computer"), first.err);
        QCOMPARE(arrived(), "a b c");
        QVERIFY(add(letter("a", 4))); // What was sent back has failed again.
        QCOMPARE(sendBack(u"--open"_s).code, 0);
        const auto none = sendBack(u"--open"_s);
        QVERIFY2(none.code == 0 && none.err.contains("no open dead letter"), none.err);
        QCOMPARE(arrived(), "a b c d a");
    }

    void aLetterAheadOfTheClockIsSentOnce() {
        const auto ahead = [](const QByteArray& line, int minutes) {
            QJsonObject message = QJsonDocument::fromJson(line).object();
            message.insert(u"timestamp"_s, QDateTime::currentMSecsSinceEpoch() + minutes * 60'000);
            return QByteArray(QJsonDocument(message).toJson(QJsonDocument::Compact) + '\n');
        };
        // The second repeats the original of the first, and the origin of the third is unknown.
        QVERIFY(add(ahead(letter("a", 0), 20) + ahead(letter("a", 0, "Other"), 40) + ahead(letter("b", -1), 30)));
        QCOMPARE(sendBack(u"--open"_s).code, 0);
        const auto none = sendBack(u"--open"_s);
        QVERIFY2(none.code == 0 && none.err.contains("no open dead letter"), none.err);
        QCOMPARE(arrived(), "a b");
    }

    void aCauseIsChosenByItsNameOrAPart() {
        QVERIFY(add(letter("a", 0) + letter("b", 1, "SocketTimeout") + letter("c", 2, "BadAmount") +
                    letter("a", 0, "BadAmount")));
        QVERIFY(sendBack(u"--cause time --plan"_s).err.contains("matches 2 causes"));
        QCOMPARE(sendBack(u"--cause nothing"_s).code, 1);
        QCOMPARE(sendBack(u"--cause Timeout --id ticket"_s).code, 0);
        QCOMPARE(arrived(), "a");
        QVERIFY(sendBack(u"--cause amount --id ticket"_s).err.contains("back to their original topics"));
        QCOMPARE(sendBack(u"--cause amount --open"_s).code, 0);
        QCOMPARE(arrived(), "a c");
        QCOMPARE(command(u"replay %1.DLT --to-topic %1 --open"_s.arg(m_topic)).code, 2);
    }
};

SAMSA_TEST(LetterReplayTest)
#include "letter_replay_test.moc"
