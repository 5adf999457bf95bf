#include "models/base/file_writer.h"

#include "tests/support/full_disk.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>
#include <fcntl.h>
#include <sys/stat.h>

using namespace Qt::StringLiterals;

class FileWriterTest : public QObject {
    Q_OBJECT

    std::optional<QTemporaryDir> m_folder;

    [[nodiscard]] QString at(const char* name) const { return m_folder->filePath(QString::fromUtf8(name)); }
    [[nodiscard]] QStringList names() const {
        return QDir(m_folder->path()).entryList(QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot);
    }
    static QByteArray contentOf(const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : "missing";
    }
    static mode_t modeOf(const QString& path) {
        struct stat facts{};
        return ::stat(qPrintable(path), &facts) == 0 ? facts.st_mode & 0777 : 0;
    }

private slots:
    void init() { m_folder.emplace(); }

    void aFullDiskKeepsTheOldContent_data() {
        QTest::addColumn<int>("size");
        QTest::addColumn<int>("room");
        QTest::newRow("small") << 10 << 0;
        QTest::newRow("small and cut") << 10 << 5;
        QTest::newRow("large and cut") << 1'000'000 << 100'000;
    }

    void aFullDiskKeepsTheOldContent() {
        QFETCH(int, size);
        QFETCH(int, room);
        QVERIFY(models::writeFile(at("export"), "old"));
        const auto written = tests::onFullDisk([&] { return models::writeFile(at("export"), QByteArray(size, 'x')); },
                                               static_cast<rlim_t>(room));
        QVERIFY(!written);
        QCOMPARE(written.error().toString(), u"write %1: File too large"_s.arg(at("export")));
        QCOMPARE(contentOf(at("export")), "old");
        QCOMPARE(names(), QStringList{u"export"_s});
    }

    void aStreamWithAGapIsNeverCommitted() {
        models::FileWriter file(at("export"));
        QVERIFY(!tests::onFullDisk([&] { return file.write(QByteArray(1'000'000, 'x')); }));
        QVERIFY(!file.write("more"));
        QVERIFY(!file.commit());
        QVERIFY(!QFile::exists(at("export")));
    }

    void piecesArriveInOrderAndOnlyWithTheCommit() {
        const QByteArray large(1'000'000, 'x');
        models::FileWriter file(at("export"));
        QVERIFY(file.write("a") && file.write(large) && file.write("b"));
        QVERIFY(!QFile::exists(at("export")));
        QVERIFY(file.commit());
        QCOMPARE(contentOf(at("export")), QByteArray("a" + large + "b"));
    }

    void filesAndFoldersArePrivate() {
        QVERIFY(models::makeFolder(at("outer/inner")));
        QVERIFY(models::writeFile(at("export"), "old"));
        QCOMPARE(::chmod(qPrintable(at("export")), 0644), 0);
        QVERIFY(models::writeFile(at("export"), "new"));
        QCOMPARE(modeOf(at("export")), 0600U);
        QCOMPARE(modeOf(at("outer")), 0700U);
        QCOMPARE(modeOf(at("outer/inner")), 0700U);
    }

    void linksAreFollowed() {
        QVERIFY(QFile::link(u"target"_s, at("link")));
        for (const auto* content : {"created", "replaced"}) {
            QVERIFY(models::writeFile(at("link"), content));
            QVERIFY(QFileInfo(at("link")).isSymLink());
            QCOMPARE(contentOf(at("target")), content);
        }
        QVERIFY(QFile::link(u"loop"_s, at("loop")));
        QVERIFY(!models::writeFile(at("loop"), "x"));
    }

    void anExistingFileCanBeKept() {
        for (const auto* content : {"first", "second"})
            QVERIFY(models::writeFile(at("claim"), content, models::FileWriter::Existing::Keep));
        QCOMPARE(contentOf(at("claim")), "first");
        QCOMPARE(names(), QStringList{u"claim"_s});
    }

    void pipesAndDescriptorsAreWrittenDirectly() {
        QCOMPARE(::mkfifo(qPrintable(at("pipe")), 0600), 0);
        const platform::Descriptor reader(::open(qPrintable(at("pipe")), O_RDONLY | O_NONBLOCK));
        QVERIFY(models::writeFile(at("pipe"), "through"));
        std::string received;
        QVERIFY(platform::readAll(reader.get(), received, 100));
        QCOMPARE(received, "through");

        QVERIFY(models::writeFile(at("log"), "earlier "));
        const platform::Descriptor log(::open(qPrintable(at("log")), O_WRONLY | O_APPEND));
        QVERIFY(models::writeFile(u"/dev/fd/%1"_s.arg(log.get()), "later"));
        QCOMPARE(contentOf(at("log")), "earlier later");
        QVERIFY(!models::writeFile(m_folder->path(), "x"));
    }
};

SAMSA_TEST(FileWriterTest)
#include "file_writer_test.moc"
