// The audit log with several writers, and with the rows of earlier versions.
#include "models/audit/audit_export.h"
#include "models/audit/entry_text.h"
#include "models/audit/record_read.h"
#include "tests/support/test_registry.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace models::audit;
using namespace Qt::StringLiterals;

class AuditLogTest : public QObject {
    Q_OBJECT
private slots:
    void init() { m_directory = std::make_unique<QTemporaryDir>(); }

    void onlyRowsOfEndedWritersBecomeUnknown() {
        auto command = open();
        const auto window = open();
        const qint64 id = command->intend(newEntry(u"c"_s, u"dev"_s, u"DeleteTopic"_s, u"a"_s)).result().value();
        QCOMPARE(window->closeForgotten().result().value(), 0);
        QCOMPARE(command->closeForgotten().result().value(), 0);
        command.reset();
        QCOMPARE(window->closeForgotten().result().value(), 1);
        QVERIFY(window->entry(id).result()->outcome == Outcome::Unknown);
    }

    void twoWritersCannotUndoTheSameEntry() {
        const auto first = open();
        const auto second = open();
        auto entry = newEntry(u"c"_s, u"dev"_s, u"AlterConfig"_s, u"a"_s);
        entry.outcome = Outcome::Done;
        entry.undoes = first->record({entry}).result().value();
        const qint64 failed = first->intend(entry).result().value();
        QVERIFY(second->intend(entry).result().error().code == ErrorCode::ChangedMeanwhile);
        first->close(failed, Outcome::Failed, {}, {}).waitForFinished();
        const qint64 done = second->intend(entry).result().value();
        second->close(done, Outcome::Done, {}, {}).waitForFinished();
        QCOMPARE(first->entry(entry.undoes).result()->undoneBy, done);
        QVERIFY(first->intend(entry).result().error().code == ErrorCode::ChangedMeanwhile);
    }

    void entriesOfAnotherWriterAreNoticed() {
        const auto window = open();
        QSignalSpy changed(window.get(), &AuditLog::changed);
        window->checkForChanges();
        QTRY_COMPARE_WITH_TIMEOUT(changed.size(), 1, 20'000);
        window->checkForChanges();
        window->choices().waitForFinished();
        QCoreApplication::processEvents();
        QCOMPARE(changed.size(), 1);
        recordRead(*open(), u"c"_s, u"dev"_s, kExportKind, u"orders"_s, u"5 messages"_s, u"window"_s, u"alice"_s)
            .waitForFinished();
        window->checkForChanges();
        QTRY_COMPARE_WITH_TIMEOUT(changed.size(), 2, 20'000);
        const QByteArray csv = toCsv(window->newest({}, 1).result().value());
        QVERIFY2(csv.contains("detail,principal,via") && csv.contains("5 messages,alice,window"), csv.constData());
    }

    void rowsOfSchema9AreMigrated() {
        auto old = store::migrations();
        old.removeIf([](const store::Migration& step) { return step.version > 9; });
        const auto insert = [](store::Connection& connection) {
            return connection.insert(
                "INSERT INTO audit(id, started_ms, cluster_key, cluster_name, kind, target, before, after, command,"
                " outcome, detail, actor, undone_by) VALUES"
                " (1, 5, 'c', 'dev', 'AlterConfig', 'a', '', '', '', 'Done', '', 'ann', 2),"
                " (2, 6, 'c', 'dev', 'AlterConfig', 'a', '', '', '', 'Done', '', 'ann', NULL),"
                " (3, 7, 'c', 'dev', 'MovePartitions', 'a', '', '', '', 'Done', '3 moving, 0 done', 'ann', NULL)");
        };
        QVERIFY(store::Database::open(path(), old).value()->run<qint64>(insert).result().has_value());
        const auto entries = open()->newest({}, 9).result().value();
        QCOMPARE(entries.size(), 3);
        QCOMPARE(entries[1].undoes, 1);
        QCOMPARE(entries[2].undoneBy, 2);
        QCOMPARE(entries[2].principal, QString());
        QCOMPARE(entries[0].detail, u"3 moving, 0 done"_s);
        QCOMPARE(outcomeText(entries[0]), u"started"_s);
        QVERIFY(!detailText(entries[0]).contains(u"moving"));
    }

    void linksAreKeptApartFromTheDetails() {
        AuditEntry entry;
        entry.detail = u"partition 1, offset 42\nsamsa:c/messages/a?offset=42"_s;
        entry.after = u"based on: samsa:c/messages/b?offset=7"_s;
        QCOMPARE(detailText(entry), u"partition 1, offset 42"_s);
        QCOMPARE(linksOf(entry), (QStringList{u"samsa:c/messages/a?offset=42"_s, u"samsa:c/messages/b?offset=7"_s}));
    }

private:
    [[nodiscard]] QString path() const { return m_directory->filePath(u"samsa.db"_s); }
    /// Each log has a connection and locks of its own, as another process would.
    [[nodiscard]] std::unique_ptr<AuditLog> open() const {
        return std::make_unique<AuditLog>(store::Database::open(path()).value());
    }

    std::unique_ptr<QTemporaryDir> m_directory;
};

SAMSA_TEST(AuditLogTest)
#include "audit_log_test.moc"
