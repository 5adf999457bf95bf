// The content of a production or masked cluster never reaches the profile unasked. Each way of using Samsa carries a
// mark of its own, and every file of the profile is searched for the marks.
#include "models/compose/draft_source.h"
#include "tests/app/workspace_rig.h"
#include "tests/support/test_registry.h"
#include "ui/compose/part_editor.h"

#include <QDirIterator>
#include <QStringEncoder>

using namespace Qt::StringLiterals;

class StoredContentTest : public QObject {
    Q_OBJECT
    using Rig = tests::WorkspaceRig;
    static constexpr int kMessages = 2000;

    /// The brokers have a folder of their own, so that the profile has no reason to hold a message.
    std::optional<tests::ClusterHome> m_brokerHome;
    QString m_shop, m_sandbox;
    int m_round = 0;

    static QStringList allWays() {
        return u"condition copy draft edit header key ksql message pipe search sent sql trace tombstone value"_s.split(
            u' ');
    }
    /// The ways whose marks an ordinary cluster leaves in the profile.
    static QStringList storedWays() {
        return u"condition copy draft edit ksql pipe search sent sql trace"_s.split(u' ');
    }
    static QString mark(const QString& way) { return u"planted"_s + way + u"mark"_s; }

    static QByteArrayList encodingsOf(const QString& text) {
        const QByteArray utf8 = text.toUtf8();
        QByteArrayList all{utf8,
                           QStringEncoder(QStringEncoder::Utf16LE)(text),
                           QStringEncoder(QStringEncoder::Utf16BE)(text),
                           utf8.toHex(),
                           utf8.toHex().toUpper(),
                           utf8.toPercentEncoding({}, utf8)};
        // Base64 depends on where the text begins within a group of three bytes.
        for (qsizetype skipped = 0; skipped < 3; ++skipped)
            all.append(utf8.sliced(skipped, (utf8.size() - skipped) / 3 * 3).toBase64());
        return all;
    }

    /// The ways whose marks are in the folder, each with the name of a file that has it.
    static QMap<QString, QString> marksIn(const QString& folder) {
        QMap<QString, QString> found;
        for (QDirIterator files(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); files.hasNext();) {
            // Closing a database in this process would release its locks, so another one reads the file.
            const QByteArray bytes = tests::run(u"cat"_s, {files.next()}).out;
            for (const auto& way : allWays())
                if (std::ranges::any_of(encodingsOf(mark(way)), [&](const auto& each) { return bytes.contains(each); }))
                    found.insert(way, files.fileName());
        }
        return found;
    }
    static void requireMarks(Rig& rig, const QStringList& ways) {
        if (const auto found = marksIn(rig.path({})); found.keys() != ways)
            throw tests::Stuck{
                u"the profile has the marks of %1, in %2"_s.arg(found.keys().join(u' '), found.values().join(u' '))};
    }

    /// In a line, "<way>" stands for the mark of that way, and "~" for a space within a word.
    [[nodiscard]] QStringList wordsOf(QString line) const {
        for (const auto& way : allWays())
            line.replace(u'<' + way + u'>', mark(way));
        return line.replace(u'#', QString::number(m_round)).split(u' ').replaceInStrings(u"~"_s, u" "_s);
    }
    [[nodiscard]] tests::Outcome attempt(const QString& line, const QByteArray& input = {}) const {
        return tests::run(QStringLiteral(SAMSA_TEST_PROGRAM), wordsOf(line), input);
    }
    void command(const QString& line, const QByteArray& input = {}) const {
        if (const auto outcome = attempt(line, input); outcome.code != 0)
            throw tests::Stuck{line + u": "_s + QString::fromUtf8(outcome.err)};
    }
    [[nodiscard]] QByteArrayList valuesIn(const QString& servers, const QString& topic) const {
        const auto read =
            tests::run(u"kcat"_s, wordsOf(u"-Cqe -X fetch.wait.max.ms=10 -b %1 -t %2"_s.arg(servers, topic)));
        return read.out.split('\n').first(read.out.count('\n'));
    }
    static QByteArray linesOf(const QString& way, int count = kMessages) {
        QByteArray lines;
        for (int number = 0; number < count; ++number)
            lines += uR"({"n":%1,"email":"%2"})"_s.arg(number).arg(mark(way)).toUtf8() + '\n';
        return lines;
    }

    void startSlowly(QProcess& process, const QString& line, const QByteArray& input = {}) const {
        process.start(QStringLiteral(SAMSA_TEST_PROGRAM), wordsOf(line + u" --rate 20"_s));
        process.write(input);
        process.closeWriteChannel();
    }
    /// Kills the command as soon as its first messages have arrived.
    void interrupt(QProcess& process, const QString& servers, const QString& topic) const {
        UNTIL(process.state() == QProcess::NotRunning || !valuesIn(servers, topic).isEmpty());
        if (process.state() == QProcess::NotRunning)
            throw tests::Stuck{QString::fromUtf8(process.readAllStandardError())};
        process.kill();
        process.waitForFinished();
    }

    static QString copyLine() {
        return u"replay orders# -c shop --to-cluster sandbox --to-topic copy# -y --where value.email~!=~'<condition>' "
               "--set value.note=<edit>"_s;
    }
    static QString importLine() { return u"import - --values -t piped# -c shop --unlock shop -y"_s; }

    void prepare(const QString& kind) {
        ++m_round;
        command(u"connection add sandbox -y --servers "_s + m_sandbox);
        command(u"connection add shop -y --servers "_s + m_shop);
        command(u"topic create orders# --partitions 1 -c shop -y"_s);
        command(u"topic create notes# --partitions 1 -c shop -y"_s);
        command(u"topic create piped# --partitions 1 -c shop -y"_s);
        command(u"topic create copy# --partitions 1 -c sandbox -y"_s);
        REQUIRE(tests::run(u"kcat"_s, wordsOf(u"-P -t orders# -b "_s + m_shop), linesOf(u"message"_s)).code == 0);
        protect(kind);
    }
    void protect(const QString& kind) const {
        if (kind == u"production")
            command(u"connection set-access shop production -y"_s);
        else if (kind == u"masked")
            command(u"mask add orders# value.email -c shop -y"_s);
        else if (kind == u"removed")
            command(u"connection remove shop -y"_s);
    }

    void useCommands() const {
        command(u"search orders# -c shop --text <message> --show-originals"_s);
        command(u"topic send notes# {\"a\":\"<value>\"} --key <key> --header h=<header> -c shop --unlock shop -y"_s);
        command(u"send --topic notes# {\"a\":\"<value>\"} --key <key> --header h=<header> -c shop --unlock shop -y"_s);
        QProcess copying, importing;
        startSlowly(copying, copyLine());
        startSlowly(importing, importLine(), linesOf(u"pipe"_s));
        interrupt(copying, m_sandbox, u"copy#"_s);
        interrupt(importing, m_shop, u"piped#"_s);
    }

    static QString keyOf(Rig& rig, const QString& name) {
        const auto profiles = rig.services().connections->profiles();
        return std::ranges::find(profiles, name, &models::connections::ConnectionProfile::name)->id;
    }

    void useWindow(Rig& rig) const {
        rig.openWindow();
        const QString shop = keyOf(rig, u"shop"_s), sandbox = keyOf(rig, u"sandbox"_s);
        const QString orders = wordsOf(u"orders#"_s).first(), notes = wordsOf(u"notes#"_s).first();
        for (const auto& key : {shop, sandbox}) {
            rig.connectTo(key);
            UNTIL(rig.services().masks(key)->isLoaded() && rig.services().masks(key)->current().problem.isEmpty());
        }
        auto& main = rig.main();
        main.go({shop, u"messages"_s, orders, {{u"text"_s, mark(u"search"_s)}}});
        UNTIL(!main.state(main.place(), u"search.recent.text"_s).toStringList().isEmpty());
        main.goInNewTab({shop, u"sql"_s, {}, {{u"sql"_s, u"SELECT '%1'"_s.arg(mark(u"sql"_s))}}});
        rig.trigger(u"sql.run"_s);
        UNTIL(!main.state(main.place(), u"history"_s).toStringList().isEmpty());
        main.goInNewTab({shop, u"trace"_s, {}, {{u"text"_s, mark(u"trace"_s)}, {u"do"_s, u"run"_s}}});
        UNTIL(main.currentTab()->label().title.contains(mark(u"trace"_s)));
        main.currentTab()->setTabState(u"ksql.draft"_s,
                                       mark(u"ksql"_s)); // That page needs a server to show its editor.

        main.goInNewTab(
            {sandbox, u"copy"_s, orders, {{u"source"_s, shop}, {u"topic"_s, orders}, {u"text"_s, mark(u"copy"_s)}}});
        tests::waitUntil(u"a change can be added"_s, [&] {
            return tests::Desk::button(main.page(), u"Add a change"_s);
        })->click();
        rig.type(u"Path"_s, u"value.note"_s);
        rig.type(u"New value"_s, mark(u"edit"_s));
        UNTIL(QJsonDocument(main.currentTab()->toJson()).toJson().contains(mark(u"edit"_s).toUtf8()));

        using models::compose::PartFormat;
        rig.services().session(shop)->setReadOnly(false);
        for (const auto& value : {models::compose::DraftPart{PartFormat::Text, mark(u"sent"_s)},
                                  models::compose::DraftPart{PartFormat::Null, mark(u"tombstone"_s)}})
            rig.apply(shop,
                      models::compose::sendDraft({.draft = {.topic = notes, .key = {.text = u"k"_s}, .value = value},
                                                  .historyName = QString()}));
        main.goInNewTab({shop, u"send"_s, orders, {}});
        rig.find<ui::compose::PartEditor>(u"Value"_s)->replaceText(mark(u"draft"_s));
        UNTIL(QJsonDocument(main.currentTab()->toJson()).toJson().contains(mark(u"draft"_s).toUtf8()));
    }

    static void closeWindow(Rig& rig) {
        rig.desk().window.reset();
        rig.desk().state.reset();
    }

    static void copyDatabase(Rig& rig, const QString& name) {
        const auto copy = [path = rig.path(name)](models::store::Connection& connection) {
            return connection.query("VACUUM INTO ?", {path});
        };
        REQUIRE(rig.services().database->run<QList<models::store::Row>>(copy).result().has_value());
    }

    void requireBothContinue() const {
        const auto shifted = attempt(importLine(), linesOf(u"other"_s, 1) + linesOf(u"pipe"_s));
        REQUIRE(shifted.code != 0 && shifted.err.contains("repeats messages that have already arrived"));
        command(importLine(), linesOf(u"pipe"_s));
        REQUIRE(valuesIn(m_shop, u"piped#"_s).join('\n') + '\n' == linesOf(u"pipe"_s));
        command(copyLine());
        const auto copied = valuesIn(m_sandbox, u"copy#"_s);
        REQUIRE(copied.size() == kMessages && copied.last().contains(mark(u"edit"_s).toUtf8()));
    }

    static QString startBroker(const QString& name) {
        const QString line = u"cluster up %1 --brokers 1 --json --port %2 --set offsets.topic.num.partitions=1 "
                             "--set transaction.state.log.num.partitions=1"_s;
        return tests::samsa(line.arg(name).arg(tests::ClusterHome::freePorts()).split(u' '))
            .json()[u"bootstrapServers"_s]
            .toString();
    }

private slots:
    void initTestCase() {
        m_brokerHome.emplace();
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        m_shop = startBroker(u"shop"_s);
        m_sandbox = startBroker(u"sandbox"_s);
        QVERIFY(!m_shop.isEmpty() && !m_sandbox.isEmpty());
    }
    void cleanupTestCase() {
        qputenv("SAMSA_HOME", m_brokerHome->path().toLocal8Bit());
        m_brokerHome.reset();
    }

    void theSearchFindsEncodedMarks() {
        const QByteArray text = mark(u"key"_s).toUtf8();
        for (const QByteArray& bytes : {text.toBase64(), QByteArray("a" + text + "b").toBase64(),
                                        QByteArray("ab" + text).toBase64(), text.toHex()}) {
            const QTemporaryDir folder;
            QFile file(folder.filePath(u".hidden"_s));
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(bytes) > 0 && file.flush());
            QCOMPARE(marksIn(folder.path()).keys(), QStringList{u"key"_s});
        }
    }

    void nothingReachesTheProfile_data() {
        QTest::addColumn<QString>("kind");
        QTest::newRow("production") << u"production"_s;
        QTest::newRow("masked") << u"masked"_s;
    }
    void nothingReachesTheProfile() {
        QFETCH(QString, kind);
        Rig::attempt([&](Rig& rig) {
            prepare(kind);
            useCommands();
            useWindow(rig);
            REQUIRE(!rig.main().close() && rig.text().contains(u"has an unsent draft"));
            closeWindow(rig);
            requireMarks(rig, {});
            requireBothContinue();
            requireMarks(rig, {});
        });
    }

    void anOrdinaryClusterIsRememberedUntilItIsProtected_data() {
        nothingReachesTheProfile_data();
        QTest::newRow("removed") << u"removed"_s;
    }
    void anOrdinaryClusterIsRememberedUntilItIsProtected() {
        QFETCH(QString, kind);
        Rig::attempt([&](Rig& rig) {
            prepare(u"ordinary"_s);
            useCommands();
            useWindow(rig);
            closeWindow(rig);
            requireMarks(rig, storedWays());
            copyDatabase(rig, u"samsa.db.before-1"_s);
            copyDatabase(rig, u"samsa.db.damaged-20270101T000000Z"_s);
            protect(kind);
            requireMarks(rig, {u"condition"_s}); // The audit log stays as it is.
            if (kind == u"production")
                requireBothContinue();
        });
    }

    void theFirstCommandAfterAnUpgradeSweeps() {
        namespace store = models::store;
        const tests::ClusterHome home;
        const QString path = home.path() + u"/samsa.db"_s;
        const auto fill = [](store::Connection& connection) -> models::Result<void> {
            TRY(connection.execute(
                "INSERT INTO connection (id, position, name, servers, properties, colour, "
                "production, read_only) VALUES ('c-abcdefgh', 0, 'shop', 'localhost:1', '{}', '', 1, 1)"));
            return connection.execute("INSERT INTO send_history VALUES (1, 'c-abcdefgh', '', 'orders', ?, 0, 1, 1, '')",
                                      {mark(u"sent"_s)});
        };
        auto earlierSchema = store::migrations();
        earlierSchema.removeLast();
        const auto filled = store::Database::open(path, earlierSchema).value()->run<void>(fill).result();
        QVERIFY(filled.has_value());
        QCOMPARE(marksIn(home.path()).keys(), QStringList{u"sent"_s});
        QVERIFY(attempt(u"connection list"_s).out.contains("shop"));
        QVERIFY(QFile::exists(u"%1.before-%2"_s.arg(path).arg(store::migrations().last().version)));
        QCOMPARE(marksIn(home.path()).values(), QStringList());
    }
};

SAMSA_TEST(StoredContentTest)
#include "stored_content_test.moc"
