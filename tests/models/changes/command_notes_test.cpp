// What `samsa cluster` did in a shell stands in the audit log like the window's own changes.
#include "models/changes/command_notes.h"
#include "models/changes/state_check.h"
#include "models/changes/undo_record.h"
#include "models/localcluster/broker_action.h"
#include "tests/support/test_registry.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace models::changes;
using namespace Qt::StringLiterals;

namespace {

const QByteArray kKilled =
    R"({"id":"7-1","startedMs":1000,"kind":"KillBroker","cluster":"dev","broker":2,"before":"running","after":"","command":"samsa cluster kill dev 2","actor":"ann"})"
    "\n"
    R"({"id":"7-1","endedMs":1200,"done":true,"detail":""})"
    "\n";
const QByteArray kReset =
    R"({"id":"8-1","startedMs":2000,"kind":"ResetCluster","cluster":"dev","broker":-1,"before":"data","after":"","command":"samsa cluster reset dev","actor":"ann"})"
    "\n";

} // namespace

class CommandNotesTest : public QObject {
    Q_OBJECT
private slots:
    void aBrokersChangeIsWhatTheWindowWouldHaveWritten() {
        const auto notes = readCommandNotes(kKilled, 0);
        QCOMPARE(notes.entries.size(), 1);
        const auto& entry = notes.entries.first();
        const localcluster::BrokerAction kill{localcluster::BrokerAction::Kind::Kill, u"dev"_s, 2};
        const auto plan = localcluster::planBrokerAction(kill, u"running"_s);
        QCOMPARE(entry.kind, u"KillBroker"_s);
        QCOMPARE(entry.clusterKey, u"local:dev"_s);
        QCOMPARE(entry.target, plan.target);
        QCOMPARE(entry.before, u"broker 2: running"_s);
        QCOMPARE(entry.after, u"broker 2: killed"_s);
        QCOMPARE(entry.samsaCommand, u"samsa "_s + kill.commands().first().join(u' '));
        QVERIFY(entry.outcome == audit::Outcome::Done);
        QCOMPARE(entry.endedMs, 1200);
    }

    void aBrokersChangeHasTheUndoOfItsPlan() {
        using localcluster::BrokerAction;
        using Kind = BrokerAction::Kind;
        for (const auto kind : {Kind::Kill, Kind::Pause, Kind::Resume, Kind::Restart, Kind::Start}) {
            const BrokerAction action{kind, u"dev"_s, 2};
            const auto plan = localcluster::planBrokerAction(action, u"running"_s);
            const auto entry =
                readCommandNotes(QByteArray(kKilled).replace("KillBroker", action.auditKind().toUtf8()), 0)
                    .entries.first();
            QCOMPARE(entry.undo, toText(plan.undo));
            QCOMPARE(entry.undoText, plan.undoText);
            if (!plan.undo)
                continue;
            // It can be undone as long as the broker is as it was left.
            const auto& undo = *plan.undo.as<BrokerAction>();
            QCOMPARE(changedSince(entry.leftBehind, localcluster::planBrokerAction(undo, plan.lines.first().after)),
                     QString());
            QVERIFY(!changedSince(entry.leftBehind, localcluster::planBrokerAction(undo, u"crashed"_s)).isEmpty());
        }
    }

    void whatHasNotEndedWaits() {
        auto notes = readCommandNotes(kReset + "nonsense\n" + kKilled, 1500);
        QCOMPARE(notes.entries.size(), 1);
        QCOMPARE(notes.open, kReset);
        notes = readCommandNotes(kReset, 5000); // it never will
        QCOMPARE(notes.entries.size(), 1);
        QVERIFY(notes.entries.first().outcome == audit::Outcome::Unknown);
        QVERIFY(notes.open.isEmpty());
    }

    void eachComesOnce() {
        QTemporaryDir folder;
        const auto database = store::Database::open(folder.filePath(u"samsa.db"_s)).value();
        const QString path = folder.filePath(u"audit.notes"_s);
        QCOMPARE(takeCommandNotes(*database, path).value(), 0);
        QFile file(path);
        QVERIFY(file.open(QIODevice::Append));
        file.write(kKilled +
                   QByteArray(kKilled)
                       .replace("7-1", "7-2")
                       .replace("\"done\":true,\"detail\":\"\"", "\"done\":false,\"detail\":\"no such broker\""));
        file.close();
        QCOMPARE(takeCommandNotes(*database, path).value(), 2);
        QCOMPARE(takeCommandNotes(*database, path).value(), 0);
        audit::AuditLog log(database);
        const auto entries = log.newest({}, 10).result().value();
        QCOMPARE(entries.size(), 2);
        QVERIFY(entries.first().outcome == audit::Outcome::Failed);
        QCOMPARE(entries.first().detail, u"no such broker"_s);
        QVERIFY(entries.first().undo.isEmpty());
    }
};

SAMSA_TEST(CommandNotesTest)
#include "command_notes_test.moc"
