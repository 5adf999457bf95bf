// `samsa replay --to-original` on a real cluster sends each original once. kcat reads what has arrived.
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <csignal>

using namespace Qt::StringLiterals;

class LetterReplayTest : public QObject {
    Q_OBJECT
    std::optional<tests::ClusterHome> m_home;
    QString m_servers;
    QString m_topic; ///< Each test has its own, and a dead-letter topic for it.
    const qint64 m_startMs = QDateTime::currentMSecsSinceEpoch() - 3'600'000;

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
    [[nodiscard]] QByteArray arrived(const QString& options = {}) const {
        const QString line = u"-Cqe -X fetch.wait.max.ms=10 -b %1 -t %2 %3"_s.arg(m_servers, m_topic, options);
        return tests::run(u"kcat"_s, line.split(u' ', Qt::SkipEmptyParts)).out.simplified();
    }

    /// One line of an import. Its timestamp is `second` seconds after a moment an hour ago.
    [[nodiscard]] QByteArray message(const QJsonValue& key, const QJsonValue& value, int second,
                                     const QJsonObject& headers = {}) const {
        const QJsonObject json{
            {u"key"_s, key}, {u"value"_s, value}, {u"timestamp"_s, timeOf(second)}, {u"headers"_s, headers}};
        return QJsonDocument(json).toJson(QJsonDocument::Compact) + '\n';
    }
    [[nodiscard]] qint64 timeOf(int second) const { return m_startMs + qint64{second} * 1000; }
    [[nodiscard]] bool addOriginals(const QByteArray& lines) const {
        return command(u"import - -t %1 --without-transactions"_s.arg(m_topic), lines).code == 0;
    }
    [[nodiscard]] QJsonObject originOf(const QString& prefix, int offset) const {
        return {{prefix + u"topic"_s, m_topic},
                {prefix + u"partition"_s, u"0"_s},
                {prefix + u"offset"_s, QString::number(offset)}};
    }
    [[nodiscard]] QByteArray springLetter(const QJsonValue& key, const QJsonValue& value, int offset,
                                          int second) const {
        auto headers = originOf(u"kafka_dlt-original-"_s, offset);
        headers.insert(u"kafka_dlt-original-timestamp"_s, QString::number(timeOf(second)));
        return message(key, value, 100, headers);
    }
    [[nodiscard]] bool compact() const {
        return command(u"topic set %1 cleanup.policy=compact"_s.arg(m_topic)).code == 0;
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
        QVERIFY(add(letter("a", 50)));
        QCOMPARE(sendBack().code, 0);
        // The second repeats an original that was sent back, and the first has only its offset.
        QVERIFY(add(letter("b", 50) + letter("a", 50)));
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
        for (const char* text : {"1 dead letter is left out because another has the same original",
                                 "Warning: 2 dead letters name the same partition and offset", "(2) do not name"})
            QVERIFY2(sent.code == 0 && sent.err.contains(text), sent.err);
        const auto repeat = sendBack(u"--offsets 0:2 --plan"_s);
        QVERIFY2(repeat.err.contains("already sent it"), repeat.err);
    }

    void openOnesAreThoseWhoseOriginalWasNotSentBack() {
        QVERIFY(add(letter("a", 50) + letter("b", 51) + letter("b", 51) + letter("c", 52) + letter("d", 53)));
        QCOMPARE(sendBack(u"--offsets 0:0"_s).code, 0);
        QVERIFY(add(letter("a", 50, "Late")));
        const auto late = sendBack(u"--offsets 0:5 --plan"_s);
        QVERIFY2(late.err.contains("already sent it"), late.err);

        const auto first = sendBack(u"--limit 2"_s);
        QVERIFY2(first.code == 0, first.err);
        QCOMPARE(arrived(), "a b c");
        QVERIFY(add(letter("a", 0))); // What was sent back has failed again.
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

    void theOriginalIsRepairedAndSent() {
        QVERIFY(addOriginals(message(u"k-1"_s, u"{\"id\":1,\"note\":\"kept\"}"_s, 1, {{u"trace"_s, u"t"_s}}) +
                             message(u"k-2"_s, u"{\"id\":2}"_s, 2)));
        // Spring has lost a field of the first. The second failed before the topic was created again.
        QVERIFY(add(springLetter(u"k-1"_s, u"{\"id\":1}"_s, 0, 1) +
                    springLetter(u"k-2"_s, u"{\"old\":1,\"id\":9}"_s, 1, 0)));
        const auto sent = sendBack(u"--set value.id=7 --details"_s);
        for (const char* text : {"k-1, k-2", "k-2: value.id", "Warning: 1 dead letter is sent in place of its original",
                                 "may lack some of its fields"})
            QVERIFY2(sent.code == 0 && sent.err.contains(text), sent.err);
        QCOMPARE(arrived(u"-o 2 -f %k/%h/%s\\n"_s),
                 "k-1/trace=t/{\"id\":7,\"note\":\"kept\"} k-2//{\"old\":1,\"id\":7}");
        const auto log = tests::samsa(u"audit list --json -c dev"_s.split(u' '));
        QVERIFY2(log.code == 0 && log.out.contains(m_topic.toUtf8()) && !log.out.contains("k-1"), log.err);
    }

    void bytesThatSpringHasWrappedGoBackUnwrapped() {
        auto headers = originOf(u"kafka_dlt-original-"_s, 7);
        headers.insert(u"__TypeId__"_s, u"[B"_s);
        QVERIFY(add(message(u"k"_s, u"\"bm90IGpzb24=\""_s, 1, headers)));
        const auto sent = sendBack();
        QVERIFY2(sent.code == 0 && !sent.err.contains("may lack"), sent.err);
        QCOMPARE(arrived(u"-f %k/%h/%s"_s), "k//not json");
    }

    void aCauseIsAlsoFoundInTheErrorText() {
        const auto failed = [this](const QString& key, int offset, const QString& error, const QString& trace = {}) {
            auto headers = originOf(u"kafka_dlt-original-"_s, offset);
            headers.insert(u"kafka_dlt-exception-cause-fqcn"_s, u"shop.Failure"_s);
            headers.insert(u"kafka_dlt-exception-message"_s, error);
            headers.insert(u"kafka_dlt-exception-stacktrace"_s, trace);
            return message(key, key, 1, headers);
        };
        QVERIFY(add(failed(u"a"_s, 7, u"Listener failed; late"_s, u"at shop.Currency\nCaused by: net.Timeout: x"_s) +
                    failed(u"b"_s, 8, u"Listener method 'void on()' threw exception; Unknown currency EURO"_s)));
        const auto listed = tests::samsa(u"topic dead-letters %1 --json -c dev"_s.arg(m_topic).split(u' '));
        QCOMPARE(listed.json()[u"examples"][0][u"error"].toString(), u"Unknown currency EURO"_s);
        QCOMPARE(sendBack(u"--cause listener"_s).code, 1);
        QCOMPARE(sendBack(u"--cause currency"_s).code, 0);
        QCOMPARE(arrived(), "b");
        QCOMPARE(sendBack(u"--cause timeout"_s).code, 0);
        QCOMPARE(arrived(), "b a");
    }

    void aRefusedRepairNamesTheKeys() {
        QVERIFY(add(springLetter(u"good"_s, u"{\"id\":1}"_s, 7, 1) + springLetter(u"bad"_s, u"text"_s, 8, 1)));
        const auto refused = sendBack(u"--set value.id=7"_s);
        for (const char* text : {"Key bad (partition 0, offset 1)", "(--cause)"})
            QVERIFY2(refused.code == 3 && refused.err.contains(text), refused.err);
    }

    void aTopicWithoutLettersPointsToThem() {
        QVERIFY(addOriginals(message(u"k"_s, u"whole"_s, 1)));
        const auto refused = command(u"replay %1 --to-original"_s.arg(m_topic));
        QVERIFY2(refused.code == 3 && refused.err.contains("be in " + m_topic.toUtf8() + ".DLT"), refused.err);
    }

    void anEmptyLetterIsNeverSent() {
        QVERIFY(addOriginals(message(u"k"_s, u"whole"_s, 1)));
        const auto empty = [this](int offset) { return message({}, {}, 5, originOf(u"__streams.errors."_s, offset)); };
        QVERIFY(add(empty(0) + empty(40)));
        for (int run = 0; run < 2; ++run) {
            const auto sent = sendBack(u"--open"_s);
            QVERIFY2(sent.code == 3 && sent.err.contains("it is empty and its original is gone"), sent.err);
            QCOMPARE(arrived(u"-f %k=%s\\n"_s), "k=whole k=whole");
        }
    }

    void anotherMessageAtTheOffsetIsNotSent() {
        QVERIFY(addOriginals(message({}, u"{\"n\":6}"_s, 1) + message({}, u"{\"n\":7}"_s, 1)));
        QVERIFY(add(springLetter({}, u"{\"n\":4}"_s, 0, 1) +
                    message({}, u"{\"n\":5}"_s, 9, originOf(u"dead-letter-"_s, 1))));
        QCOMPARE(sendBack().code, 0);
        QCOMPARE(arrived(u"-o 2"_s), "{\"n\":4} {\"n\":5}");
    }

    void theClassesOfTwoGroupsHaveOneOriginal() {
        const QString whole = u"{\"id\":1,\"total\":2,\"city\":3}"_s;
        QVERIFY(addOriginals(message(u"k"_s, whole, 1)));
        QVERIFY(add(springLetter(u"k"_s, u"{\"id\":1,\"total\":2}"_s, 0, 1) +
                    springLetter(u"k"_s, u"{\"id\":1,\"city\":3}"_s, 0, 1)));
        for (int run = 0; run < 2; ++run) {
            QCOMPARE(sendBack().code, 0);
            QCOMPARE(arrived(u"-o 1"_s), whole.toUtf8());
        }
    }

    void onlyAnOriginalTombstoneIsSentAsOne() {
        QVERIFY(addOriginals(message(u"a"_s, u"1"_s, 1) + message(u"b"_s, {}, 1)));
        QVERIFY(add(message(u"a"_s, {}, 5, originOf(u"__connect.errors."_s, 0)) + springLetter(u"b"_s, {}, 1, 1) +
                    springLetter(u"c"_s, {}, 40, 1)));
        QCOMPARE(sendBack().code, 3);
        QCOMPARE(arrived(u"-o 2 -Z -f %k=%s\\n"_s), "a=1 b=NULL");
    }

    void karafkasPartitionNumberIsNoKey() {
        const auto failed = [this](const QString& value, int offset, const QString& name, const QString& content) {
            auto headers = originOf(u"original_"_s, offset);
            headers.insert(u"original_consumer_group"_s, u"app"_s);
            headers.insert(u"original_"_s + name, content);
            return message(u"0"_s, value, 5, headers);
        };
        QVERIFY(addOriginals(message(u"tea"_s, u"a"_s, 1)));
        // The originals of the last two are gone, and only the first of them has kept its key.
        QVERIFY(add(failed(u"a"_s, 0, u"attempts"_s, u"3"_s) + failed(u"b"_s, 40, u"key"_s, u"jam"_s) +
                    failed(u"c"_s, 41, u"attempts"_s, u"3"_s)));
        QCOMPARE(sendBack().code, 3);
        QCOMPARE(arrived(u"-o 1 -f %k/%h/%s\\n"_s), "tea//a jam//b");
    }

    void scatteredOriginalsAreAllFound() {
        constexpr int kOriginals = 12'000;
        QByteArray originals, letters;
        QByteArrayList expected;
        for (int i = 0; i < kOriginals; ++i)
            originals += message(QString::number(i), u"v%1"_s.arg(i), 1);
        for (int i = kOriginals - 1; i >= 0; i -= i > 9'000 ? 1 : 4'000) {
            letters += springLetter(QString::number(i), u"\"v%1\""_s.arg(i), i, 1);
            expected << "v" + QByteArray::number(i);
        }
        QVERIFY(addOriginals(originals) && add(letters));
        QCOMPARE(sendBack().code, 0);
        QCOMPARE(arrived(u"-o %1"_s.arg(kOriginals)), expected.join(' '));
    }

    void newerValuesAreLeftOutUnlessTheyAreToBeReplaced() {
        QVERIFY(compact());
        // The update of "tea" has an older timestamp than the value that it replaces.
        QVERIFY(addOriginals(message(u"tea"_s, u"old"_s, 5) + message(u"jam"_s, u"old"_s, 5) +
                             message(u"oil"_s, u"last"_s, 5) + message(u"tea"_s, u"new"_s, 4) +
                             message(u"jam"_s, {}, 6)));
        QVERIFY(add(springLetter(u"tea"_s, u"old"_s, 0, 5) + springLetter(u"jam"_s, u"old"_s, 1, 5) +
                    springLetter(u"oil"_s, u"last"_s, 2, 5)));
        for (int run = 0; run < 2; ++run) {
            const auto sent = sendBack(u"--open"_s);
            for (const char* text : {"2 dead letters are left out because their keys have newer values", "tea, jam"})
                QVERIFY2(sent.code == 0 && sent.err.contains(text), sent.err);
            QCOMPARE(arrived(u"-o 5 -f %k=%s\\n"_s), "oil=last");
        }
        QCOMPARE(sendBack(u"--open --overwrite-newer"_s).code, 0);
        QCOMPARE(arrived(u"-o 5 -f %k=%s\\n"_s), "oil=last tea=old jam=old");
    }

    void onlyTheNewestLetterOfAKeyGoesToACompactedTopic() {
        QVERIFY(compact());
        QVERIFY(add(springLetter(u"tea"_s, u"second"_s, 8, 2) + springLetter(u"tea"_s, u"first"_s, 7, 1)));
        QCOMPARE(sendBack().code, 0);
        QCOMPARE(arrived(), "second");
    }

    void aContinuedRunLooksForNewerValuesAgain() {
        constexpr int kKeys = 300;
        QByteArray letters;
        for (int i = 1; i <= kKeys; ++i)
            letters += springLetter(u"k%1"_s.arg(i), u"old"_s, 1000 + i, 1);
        QVERIFY(compact() && add(letters));
        QProcess slow;
        slow.start(QStringLiteral(SAMSA_TEST_PROGRAM),
                   u"replay %1.DLT --to-original --id late --rate 2 -c dev -y"_s.arg(m_topic).split(u' '));
        QTRY_VERIFY_WITH_TIMEOUT(!arrived().isEmpty(), 60'000);
        slow.kill();
        QVERIFY(slow.waitForFinished());
        QVERIFY(addOriginals(message(u"k%1"_s.arg(kKeys), u"new"_s, 2)));
        const auto rest = sendBack(u"--id late --rate 100000"_s);
        QVERIFY2(rest.code == 0 && rest.err.contains("1 dead letter is left out because its key has"), rest.err);
        QCOMPARE(arrived().count("old"), kKeys - 1);
    }

#ifndef Q_OS_WIN
    void aRunSeesValuesThatAreWrittenMeanwhile() {
        constexpr int kKeys = 100;
        QByteArray letters;
        for (int i = 1; i <= kKeys; ++i)
            letters += springLetter(u"k%1"_s.arg(i), u"old"_s, 1000 + i, 1);
        QVERIFY(compact() && add(letters));
        QProcess slow;
        slow.start(QStringLiteral(SAMSA_TEST_PROGRAM),
                   u"replay %1.DLT --to-original --rate 20 -c dev -y"_s.arg(m_topic).split(u' '));
        QTRY_VERIFY_WITH_TIMEOUT(!arrived(u"-X isolation.level=read_uncommitted -c 1"_s).isEmpty(), 60'000);
        const auto pid = static_cast<pid_t>(slow.processId());
        QCOMPARE(::kill(pid, SIGSTOP), 0);
        const auto written =
            tests::run(u"kcat"_s, u"-P -Z -K = -b %1 -t %2"_s.arg(m_servers, m_topic).split(u' '), "k99=\nk100=new\n");
        QCOMPARE(::kill(pid, SIGCONT), 0);
        QVERIFY(written.code == 0 && slow.waitForFinished(60'000));
        QCOMPARE(slow.exitCode(), 0);
        const QByteArray all = arrived(u"-Z -f %k=%s\\n"_s);
        QVERIFY2(all.contains("k98=old") && all.lastIndexOf("k99=old") < all.indexOf("k99=NULL") &&
                     all.lastIndexOf("k100=old") < all.indexOf("k100=new"),
                 all);
    }
#endif

    void theKeyThatIsSentIsChecked() {
        QVERIFY(compact() && addOriginals(message(u"tae"_s, u"old"_s, 1) + message(u"tea"_s, u"new"_s, 2) +
                                          message(u"tae"_s, u"other"_s, 3)));
        QVERIFY(add(springLetter(u"tae"_s, u"old"_s, 0, 1)));
        const auto outdated = sendBack(u"--set key=tea"_s);
        QVERIFY2(outdated.err.contains("its key has a newer value"), outdated.err);
        QCOMPARE(sendBack(u"--set key=jam"_s).code, 0);
        QCOMPARE(arrived(u"-o 3 -f %k=%s\\n"_s), "jam=old");
    }

    void aKeyThatIsSentIsNotListedAsLeftOut() {
        QVERIFY(add(springLetter(u"tea"_s, u"x"_s, 50, 1)));
        QCOMPARE(sendBack().code, 0);
        QVERIFY(add(springLetter(u"tea"_s, u"x"_s, 0, 1)));
        const auto again = sendBack();
        QVERIFY2(again.code == 0 && again.err.contains("already sent it") && !again.err.contains("keys left out"),
                 again.err);
    }

    void ownHeadersMakeDeadLetters() {
        QVERIFY(addOriginals(message(u"ann@example.com"_s, u"whole"_s, 1)));
        auto headers = originOf(u"failed-"_s, 0);
        headers.insert(u"why"_s, u"BadAmount"_s);
        QVERIFY(add(message(u"ann@example.com"_s, u"\"whole\""_s, 2, headers)));
        const auto list = [this] { return tests::samsa(u"topic dead-letters %1 -c dev"_s.arg(m_topic).split(u' ')); };
        const auto unknown = list();
        QVERIFY2((unknown.out + unknown.err).contains("samsa topic failure-headers"), unknown.out);
        const QString name = u"topic failure-headers --topic-header failed-topic"_s;
        QCOMPARE(command(name + u" --partition-header failed-partition --offset-header failed-offset "
                                "--exception-header why"_s)
                     .code,
                 0);
        QVERIFY(list().out.contains("BadAmount"));
        QCOMPARE(command(u"mask add %1 key=hide"_s.arg(m_topic)).code, 0);
        const auto sent = sendBack(u"--details"_s);
        QVERIFY2(sent.code == 0 && !sent.err.contains("ann@"), sent.err);
        QCOMPARE(arrived(u"-o 1 -f %k/%h/%s"_s), "ann@example.com//whole");
        QCOMPARE(command(name + u" --forget"_s).code, 0);
        QVERIFY(!list().out.contains("BadAmount"));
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
