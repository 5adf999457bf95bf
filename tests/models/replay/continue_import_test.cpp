// An import that was interrupted goes on as it was begun, and only a file that has changed is said to have changed.
#include "models/replay/facts.h"
#include "models/replay/replay_history.h"
#include "models/replay/request_text.h"
#include "tests/support/test_registry.h"
#include "tests/support/wire_broker.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace models::formats;
using namespace models::replay;
using namespace Qt::StringLiterals;

class ContinueImportTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    tests::WireBroker m_broker;
    std::unique_ptr<ReplayStore> m_store;
    ReplayControl m_control;

    QString write(const QByteArray& text) {
        QFile file(m_folder.filePath(u"stock.ndjson"_s));
        if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size())
            qFatal("the file was not written");
        return file.fileName();
    }
    Order order(const ImportOptions& reading = {}) {
        Order wanted;
        wanted.file = m_folder.filePath(u"stock.ndjson"_s);
        wanted.target.bootstrapServers = QString::fromStdString(m_broker.address());
        wanted.targetTopic = u"orders"_s;
        wanted.reading = reading;
        return wanted;
    }
    /// Interrupted after the first line.
    Order begun(const ImportOptions& reading, bool old = false) {
        const auto prepared = prepareReplay(order(reading), *m_store, m_control);
        if (!prepared)
            qFatal("%s", qPrintable(prepared.error().toString()));
        const QString request = old ? digestOf(prepared->order.request) : prepared->order.request;
        if (!m_store->begin(prepared->order, request, false) ||
            !m_store->checkpoint(prepared->order.id, {{0, 2}}, {1, 10, 0}))
            qFatal("it was not kept");
        return prepared->order;
    }

private slots:
    void initTestCase() {
        m_broker.logs[0];
        m_broker.start();
    }
    void init() {
        m_store = std::make_unique<ReplayStore>(
            store::Database::open(
                m_folder.filePath(u"%1.db"_s.arg(
                    QLatin1String(QTest::currentDataTag() ? QTest::currentDataTag() : QTest::currentTestFunction()))))
                .value());
        write("{\"sku\":\"A1\",\"value\":7}\n{\"sku\":\"B2\",\"value\":8}\n{\"sku\":\"C3\",\"value\":9}\n");
    }

    void plainLinesStayPlainLines() {
        const ImportOptions reading{{}, false, true};
        Order again = order();
        again.id = begun(reading).id;
        const auto resumed = prepareReplay(again, *m_store, m_control);
        QVERIFY2(resumed.has_value(), resumed ? "" : qPrintable(resumed.error().toString()));
        QCOMPARE(resumed->order.reading, reading);
    }

    void itIsReadAsItWasBegun_data() {
        QTest::addColumn<QString>("key");
        QTest::addColumn<bool>("values");
        QTest::newRow("keys from a field") << u"sku"_s << true;
        QTest::newRow("a field with odd characters") << u"a key=b values"_s << true;
        QTest::newRow("values only") << QString() << true;
        QTest::newRow("messages") << QString() << false;
    }
    void itIsReadAsItWasBegun() {
        QFETCH(QString, key);
        QFETCH(bool, values);
        if (!values)
            write("{\"key\":\"a\",\"value\":\"7\"}\n{\"key\":\"b\",\"value\":\"8\"}\n");
        const ImportOptions reading{key, values};
        const Order first = begun(reading);
        // By the running tasks, which know the replay alone.
        Order again = order();
        again.id = first.id;
        const auto resumed = prepareReplay(again, *m_store, m_control);
        QVERIFY2(resumed.has_value(), resumed ? "" : qPrintable(resumed.error().toString()));
        QCOMPARE(resumed->order.reading, reading);
        QCOMPARE(resumed->positions, (QMap<int, qint64>{{0, 2}}));
        QCOMPARE(readingOf(*resumed->earlier), std::optional(reading));
        // And by the same command.
        const auto repeated = prepareReplay(order(reading), *m_store, m_control);
        QVERIFY(repeated.has_value() && repeated->earlier);
        QCOMPARE(repeated->order.id, first.id);
    }

    void whatHasChangedIsSaid() {
        const Order first = begun({u"sku"_s, true});
        Order again = order();
        again.id = first.id;
        again.targetTopic = u"others"_s;
        auto refused = prepareReplay(again, *m_store, m_control);
        QVERIFY(!refused && refused.error().code == ErrorCode::ChangedMeanwhile);
        QVERIFY2(!refused.error().why.contains(u"file has changed"_s), qPrintable(refused.error().why));
        write("{\"sku\":\"A1\",\"value\":7}\n");
        again.targetTopic = first.targetTopic;
        refused = prepareReplay(again, *m_store, m_control);
        QVERIFY2(!refused && refused.error().why.contains(u"file has changed"_s),
                 refused ? "" : qPrintable(refused.error().why));
    }

    /// Requests were a digest alone.
    void anOlderOneGoesOnByTheSameCommand() {
        const Order first = begun({u"sku"_s, true}, true);
        const auto repeated = prepareReplay(order({u"sku"_s, true}), *m_store, m_control);
        QVERIFY2(repeated.has_value(), repeated ? "" : qPrintable(repeated.error().toString()));
        QVERIFY(repeated->earlier);
        QCOMPARE(repeated->order.id, first.id);
        QVERIFY(!readingOf(*repeated->earlier));
    }
};

SAMSA_TEST(ContinueImportTest)
#include "continue_import_test.moc"
