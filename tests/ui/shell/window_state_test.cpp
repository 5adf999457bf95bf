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

    void recentSearchesStayOutOfTheFile() {
        const QTemporaryDir dir;
        const QString path = dir.filePath(QStringLiteral("window.json"));
        WindowState state(path);
        state.setValue(QStringLiteral("view/dev"), QStringLiteral("messages/search.recent.text"),
                       QStringList{QStringLiteral("planted-customer")});
        state.setValue(QStringLiteral("view/dev"), QStringLiteral("messages/columns"), 7);
        state.saveNow();
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(!file.readAll().contains("planted-customer"));
        const auto recent = [&] {
            return state.value(u"view/dev"_qs, u"messages/search.recent.text"_qs).toStringList();
        };
        QCOMPARE(recent().size(), 1);
        state.forget(WindowState::kRecentSearches);
        QVERIFY(recent().isEmpty());
        QCOMPARE(state.value(QStringLiteral("view/dev"), QStringLiteral("messages/columns")).toInt(), 7);
    }

    void theFirstReleasesSearchesStayUntilTheyAreCleared() {
        const QTemporaryDir dir;
        QFile file(dir.filePath(u"window.json"_qs));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(R"({"version":1,"view/dev":{"messages/search.recent.text":["old"]}})");
        file.close();
        const QString group = u"view/dev"_qs, key = u"messages/search.recent.text"_qs;
        WindowState state(file.fileName());
        state.setValue(group, key, QStringList{u"new"_qs, u"old"_qs});
        state.saveNow();
        QCOMPARE(WindowState(file.fileName()).value(group, key).toStringList(), QStringList{u"old"_qs});
        state.forget(WindowState::kRecentSearches);
        QVERIFY(WindowState(file.fileName()).value(group, key).toStringList().isEmpty());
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
        std::thread second([&] { taken = SingleInstance(dir.path()).handOver(QStringLiteral("samsa:a/b")); });
        QTRY_COMPARE(received.size(), 1);
        second.join();
        QVERIFY(taken);
        QCOMPARE(received[0][0].toString(), QStringLiteral("samsa:a/b"));
    }
};

SAMSA_TEST(WindowStateTest)
#include "window_state_test.moc"
