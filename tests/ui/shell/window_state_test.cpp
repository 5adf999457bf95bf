#include "tests/support/test_registry.h"
#include "ui/shell/single_instance.h"
#include "ui/shell/window_state.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <thread>

using namespace ui::shell;

class WindowStateTest : public QObject {
    Q_OBJECT
private slots:
    void remembers() {
        const QTemporaryDir dir;
        const QString path = dir.filePath(QStringLiteral("window.json"));
        {
            WindowState state(path);
            state.setValue(QStringLiteral("view/local:a"), QStringLiteral("topics/filter"), QStringLiteral("orders"));
            QVERIFY(!QFile::exists(path)); // gathered: not at each key
            QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(path), 5000);
        }
        const WindowState again(path);
        QCOMPARE(again.value(QStringLiteral("view/local:a"), QStringLiteral("topics/filter")).toString(), QStringLiteral("orders"));
        QVERIFY(!again.value(QStringLiteral("view/local:b"), QStringLiteral("topics/filter")).isValid());
    }

    void setsAsideWhatItDoesNotKnow_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::newRow("newer") << QByteArray(R"({"version": 99, "window": {"place": "samsa:a/b"}})");
        QTest::newRow("damaged") << QByteArray("{\"version\": 1, \"win");
        QTest::newRow("empty") << QByteArray();
    }
    void setsAsideWhatItDoesNotKnow() {
        QFETCH(QByteArray, bytes);
        const QTemporaryDir dir;
        const QString path = dir.filePath(QStringLiteral("window.json"));
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(bytes);
        file.close();
        const WindowState state(path);
        QVERIFY(!state.value(QStringLiteral("window"), QStringLiteral("place")).isValid());
        QVERIFY(QFile::exists(path + QStringLiteral(".aside")));
    }

    void contentIsSavedAsItsClusterAllows() {
        using Content = WindowState::Content;
        const QTemporaryDir dir;
        const QString path = dir.filePath(u"window.json"_qs);
        QFile file(path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(R"({"version":1,"view/dev":{"messages/search.recent.text":["old"],"messages/columns":7}})");
        file.close();
        const QString group = u"view/dev"_qs, searches = u"messages/search.recent.text"_qs, sql = u"sql/history"_qs;
        WindowState state(path);
        Content content = Content::Undecided;
        state.setContentRule([&content](const QString&) { return content; });
        state.setValue(group, sql, u"new"_qs);
        const auto saved = [&](const QString& key) {
            state.saveNow();
            return WindowState(path).value(group, key).isValid();
        };
        QVERIFY(saved(searches) && !saved(sql));
        content = Content::Saved;
        QVERIFY(saved(searches) && saved(sql));
        content = Content::LeftOut;
        QVERIFY(!saved(searches) && !saved(sql) && saved(u"messages/columns"_qs));
        QVERIFY(state.value(group, searches).isValid());

        state.forget(u"search.recent."_qs);
        QVERIFY(!state.value(group, searches).isValid() && state.value(group, sql).isValid());
        state.setContentRule({});
        QVERIFY(!saved(sql));
    }

    void aProfileHasOneWindowAndItsSocketIsPrivate() {
        const QTemporaryDir dir;
        const QString profile = dir.filePath(QString(150, u'p')); // longer than a socket's path may be
        QVERIFY(QDir().mkpath(profile));
        SingleInstance first(profile);
        QVERIFY(!first.handOver({}));
        first.listen();
        QVERIFY(QFileInfo::exists(profile + QStringLiteral("/window.sock")));
        // One that does not answer keeps its name, and the second goes on by itself.
        bool taken = true;
        std::thread second([&] {
            SingleInstance other(profile);
            taken = other.handOver({});
            other.listen();
        });
        second.join(); // our event loop does not run meanwhile
        QVERIFY(!taken);
        QVERIFY(QFileInfo::exists(profile + QStringLiteral("/window.sock")));
        first.close();
        SingleInstance third(profile);
        QVERIFY(!third.handOver({}));
        third.listen();
        QVERIFY(QFileInfo::exists(profile + QStringLiteral("/window.sock")));
    }

    void handsOverToTheFirst() {
        const QTemporaryDir dir;
        SingleInstance first(dir.path());
        QVERIFY(!first.handOver(QStringLiteral("samsa:a/b")));
        first.listen();
        QSignalSpy received(&first, &SingleInstance::received);
        bool taken = false;
        // The second is another process: here another thread, since it waits.
        std::thread second(
            [&] { taken = SingleInstance(dir.path()).handOver(QStringLiteral("samsa:a/b"), "token-1"); });
        QTRY_COMPARE(received.size(), 1);
        second.join();
        QVERIFY(taken);
        QCOMPARE(received[0][0].toString(), QStringLiteral("samsa:a/b"));
        QCOMPARE(qgetenv("XDG_ACTIVATION_TOKEN"), QByteArray("token-1"));
        qunsetenv("XDG_ACTIVATION_TOKEN");
    }
};

SAMSA_TEST(WindowStateTest)
#include "window_state_test.moc"
