// The histories that tests/compatibility/workbench/diagnosis recorded with real clients.
#include "models/diagnosis/diagnose.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace models::diagnosis;

class RecordedTest : public QObject {
    Q_OBJECT

private slots:
    void getThePlantedCause() {
        const auto files = QDir(QStringLiteral(SAMSA_HISTORIES)).entryInfoList(QDir::Files);
        QVERIFY(files.size() >= 17);
        for (const auto& file : files)
            replay(file.filePath());
    }

private:
    static void replay(const QString& path) {
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QJsonObject recorded = QJsonDocument::fromJson(file.readAll()).object();
        const History history = historyFromJson(recorded[u"history"].toObject());
        QVERIFY(!history.partitions.isEmpty());
        QVERIFY(historyFromJson(toJson(history)) == history);

        const Diagnosis found = diagnose(history);
        const QByteArray said =
            (recorded[u"planted"].toString() + u' ' + found.headline() + u' ' + found.first().evidence).toUtf8();
        QVERIFY2(recorded[u"causes"].toArray().contains(nameOf(found.cause())), said.constData());
        for (const auto& other : found.findings.mid(1))
            QVERIFY2(recorded[u"also"].toArray().contains(nameOf(other.cause)), said.constData());
    }
};

SAMSA_TEST(RecordedTest)
#include "recorded_test.moc"
