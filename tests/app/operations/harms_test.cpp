// Meets harms and incomplete results as a script would: with default settings and --yes. hazards_test.cpp does the same
// for every door that sends messages.
#include "app/commands/inputs.h"
#include "models/operations/harm.h"
#include "models/workbench/all_operations.h"
#include "tests/app/operations/doors.h"
#include "tests/app/operations/judge.h"
#include "tests/support/cluster_home.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"
#include "tests/ui/maintenance/raw_clients.h"

#include <QDateTime>
#include <QDir>
#include <QJsonArray>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;

/// The command must end with this exit code.
#define VERIFY_ENDS(line, exitCode)                                                                                    \
    if (const tests::Outcome ended = samsa(line); true)                                                                \
    QVERIFY2(ended.code == (exitCode), (ended.out + ended.err).constData())

class HarmsTest : public QObject {
    Q_OBJECT
    static constexpr int kWaitMs = 60'000;
    std::unique_ptr<tests::ClusterHome> m_home;
    QString m_firstDirectory = QDir::currentPath();
    client::ClientConfig m_config;

    static tests::Outcome samsa(const QString& line) {
        return tests::samsa((line + u" -c dev --yes --json"_s).split(u' '));
    }
    static QString newestOutcome() { return samsa(u"audit list"_s).json().value(u"entries")[0][u"outcome"].toString(); }
    static operations::Arguments argumentsOf(const operations::Operation& operation, const QStringList& words) {
        QByteArrayList bytes;
        for (const auto& word : words)
            bytes.append(word.toUtf8());
        const auto syntax = app::commands::syntaxOf(operation);
        return check(operation, app::commands::withInputs(syntax, parse(syntax, bytes)).value()).value();
    }
    /// What another client reads of the topics, and their settings.
    [[nodiscard]] QStringList observed() const {
        const auto seen = tests::observe(m_config);
        return seen.layout + seen.ends + QString::fromUtf8(samsa(u"state export"_s).out).split(u'\n');
    }
    static bool eventually(const std::function<bool()>& step) {
        bool done = false;
        return QTest::qWaitFor([&] { return done = done || step(); }, kWaitMs);
    }

private slots:
    void initTestCase() {
        m_home = std::make_unique<tests::ClusterHome>();
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        QVERIFY(QDir::setCurrent(m_home->path()));
        const auto started =
            tests::samsa(u"cluster up dev --brokers 1 --port %1"_s.arg(tests::ClusterHome::freePorts()).split(u' '));
        QVERIFY2(started.code == 0, started.err.constData());
        m_config = workbench::Workbench({u"test"_s}).open({u"dev"_s}).value()->info().config;

        const tests::Judge judge(m_config.bootstrapServers);
        client::Record keyless;
        keyless.value = "1";
        keyless.timestampMs = QDateTime::currentMSecsSinceEpoch();
        client::Record keyed = keyless;
        keyed.key = "tea";
        QVERIFY(judge.createTopic(u"clicks"_s, 1) && judge.write(u"clicks"_s, {keyless, keyed}));
        for (const auto& topic : {u"prices"_s, u"rates"_s, u"_schemas"_s})
            QVERIFY(judge.createTopic(topic, 1, {{"cleanup.policy", "compact"}}) && judge.write(topic, {keyed}));
        QFile state(u"rates.yaml"_s);
        QVERIFY(state.open(QIODevice::WriteOnly));
        state.write("topics:\n  rates:\n    partitions: 2\n    config:\n      cleanup.policy: compact\n");
    }
    void cleanupTestCase() {
        QDir::setCurrent(m_firstDirectory);
        m_home.reset();
    }

    void aHarmNeedsItsName_data() {
        QTest::addColumn<QString>("line");
        QTest::addColumn<QString>("harm");
        QTest::newRow("compaction without keys") << u"topic set clicks cleanup.policy=compact"_s << u"data-loss"_s;
        QTest::newRow("more partitions") << u"topic add-partitions prices --total 2"_s << u"wrong-partition"_s;
        QTest::newRow("a step of a state file") << u"state apply rates.yaml"_s << u"wrong-partition"_s;
        QTest::newRow("the registry's topic") << u"topic delete _schemas"_s << u"unreadable"_s;
    }
    void aHarmNeedsItsName() {
        QFETCH(const QString, line);
        QFETCH(const QString, harm);
        const QStringList before = observed();
        for (const auto& options : {QString(), u" --allow lockout"_s}) {
            const auto refused = samsa(line + options);
            QVERIFY2(refused.code == 3 && refused.err.contains("--allow " + harm.toUtf8()), refused.err.constData());
            QCOMPARE(refused.json().value(u"plan")[u"harms"][0][u"name"].toString(), harm);
            QVERIFY(refused.json().value(u"plan")[u"samsaCommand"].toString().contains(u"--allow "_s + harm));
            QCOMPARE(newestOutcome(), u"refused"_s);
        }
        const QStringList words = line.split(u' ');
        const auto& operation = *workbench::allOperations().find(words.first(2).join(u' '));
        const auto arguments = argumentsOf(operation, words.sliced(2));
        const auto offered = tests::askAssistant(u"dev"_s, operation, arguments);
        QVERIFY(offered.contains(u"cannotApply") && !offered.contains(u"planId"));
        {
            tests::WindowDoor window(workbench::Services::localKey(u"dev"_s));
            const auto applied = window.apply(window.plan(operation.id, arguments).value());
            QVERIFY(!applied && applied.error().code == ErrorCode::Refused);
        }
        QCOMPARE(observed(), before);

        VERIFY_ENDS(line + u" --allow "_s + harm, 0);
        QTRY_VERIFY_WITH_TIMEOUT(observed() != before, kWaitMs);
    }

    void aCopyDoesNotReplaceNewerValues() {
        const tests::Judge judge(m_config.bootstrapServers);
        const auto valueOf = [](const QByteArray& key, qint64 ageMs) {
            client::Record record;
            record.key = key;
            record.value = QByteArray::number(ageMs);
            record.timestampMs = QDateTime::currentMSecsSinceEpoch() - ageMs;
            return record;
        };
        QVERIFY(judge.createTopic(u"stock"_s, 1, {{"cleanup.policy", "compact"}}));
        QVERIFY(judge.write(u"stock"_s, {valueOf("tea", 60'000)}));
        QVERIFY(judge.createTopic(u"older"_s, 1) && judge.write(u"older"_s, {valueOf("tea", 90'000)}));
        QVERIFY(judge.createTopic(u"others"_s, 1));
        QVERIFY(judge.write(u"others"_s, {valueOf("coffee", 90'000), valueOf("tea", 30'000)}));
        const auto refused = samsa(u"replay -t older --to-topic stock"_s);
        QVERIFY2(refused.code == 3 && refused.err.contains("--allow overwriting"), refused.err.constData());
        QCOMPARE(judge.read(u"stock"_s).value_or(tests::Judge::Records()).size(), 1);
        VERIFY_ENDS(u"replay -t others --to-topic stock"_s, 0);
        VERIFY_ENDS(u"replay -t older --to-topic stock --allow overwriting"_s, 0);
    }

    void anImportMustFitTheRetainedSize() {
        const tests::Judge judge(m_config.bootstrapServers);
        QVERIFY(judge.createTopic(u"small"_s, 1, {{"retention.bytes", "1000"}, {"segment.bytes", "1048576"}}));
        QFile file(u"large.jsonl"_s);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray("{\"value\":\"" + QByteArray(1000, 'x') + "\"}\n").repeated(3000));
        file.close();
        const auto refused = samsa(u"import large.jsonl -t small"_s);
        QVERIFY2(refused.code == 3 && refused.err.contains("--allow expiry"), refused.err.constData());
    }

    void anUnknownHarmIsWrongUsage() {
        const auto refused = samsa(u"topic delete clicks --allow everything"_s);
        QVERIFY2(refused.code == 2 && refused.err.contains("data-loss"), refused.err.constData());
    }

    void aRunBehindAnOpenTransactionIsIncomplete() {
        VERIFY_ENDS(u"topic create held --partitions 1"_s, 0);
        tests::RawClients clients(m_config);
        const auto produce = [&clients](bool inTransaction) {
            return eventually(
                [&] { return clients.produce(u"held"_s, QDateTime::currentMSecsSinceEpoch(), 10, inTransaction); });
        };
        QVERIFY(produce(false));
        QVERIFY(eventually([&] { return clients.initTransactions(u"checkout"_s); }));
        QVERIFY(eventually([&] { return clients.addToTransaction(u"held"_s); }));
        QVERIFY(produce(true) && produce(false) && produce(false));

        const QStringList runs{u"backup create nightly -t held"_s,
                               u"replay -t held --to-topic copied --create-topics"_s};
        for (const auto& line : runs) {
            VERIFY_ENDS(line, 3);
            QCOMPARE(newestOutcome(), u"incomplete"_s);
        }
        VERIFY_ENDS(u"transaction abort checkout"_s, 0);
        for (const auto& line : runs)
            VERIFY_ENDS(line, 0);
        VERIFY_ENDS(u"backup restore nightly -t held --rename held=restored"_s, 0);
        const tests::Judge judge(m_config.bootstrapServers);
        QCOMPARE(judge.read(u"copied"_s).value_or(tests::Judge::Records()).size(), 3);
        QCOMPARE(judge.read(u"restored"_s).value_or(tests::Judge::Records()).size(), 3);
    }
};

SAMSA_TEST(HarmsTest)
#include "harms_test.moc"
