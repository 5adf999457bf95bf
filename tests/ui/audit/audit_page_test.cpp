// The audit log as a page: what it lists, what it says of a change, what can be undone and why not.
#include "models/audit/audit_table_model.h"
#include "models/audit/entry_text.h"
#include "models/changes/change_service.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/test_registry.h"
#include "ui/audit/audit_page.h"
#include "ui/audit/entry_view.h"
#include "ui/audit/wording.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_view.h"

#include <QComboBox>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using audit::AuditEntry;
using audit::Outcome;

class AuditPageTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void valuesStandSideBySide() {
        AuditEntry entry;
        entry.before = u"retention.ms: 604800000 (default)\npartition 3: 5"_s;
        entry.after = u"retention.ms: 1000\nUser:alice on topic a: Allow Read"_s;
        const auto values = audit::valuesOf(entry);
        QCOMPARE(values.size(), 3);
        QCOMPARE(values[0], (audit::ValueLine{u"retention.ms"_s, u"604800000 (default)"_s, u"1000"_s}));
        QCOMPARE(values[1], (audit::ValueLine{u"partition 3"_s, u"5"_s, {}}));
        QCOMPARE(values[2], (audit::ValueLine{u"User:alice on topic a"_s, {}, u"Allow Read"_s}));
    }

    void whatCannotBeUndoneSaysWhy() {
        AuditEntry entry;
        entry.outcome = Outcome::Done;
        entry.undo = u"{}"_s;
        entry.leftBehind = u"{}"_s;
        QVERIFY(audit::undoRefusal(entry).isEmpty());
        auto other = entry;
        other.undoneBy = 7;
        QVERIFY(audit::undoRefusal(other).contains(u"already"_s));
        other = entry;
        other.outcome = Outcome::Failed;
        QVERIFY(audit::undoRefusal(other).contains(u"failed"_s));
        other = entry;
        other.undo.clear();
        QVERIFY(audit::undoRefusal(other).contains(u"earlier version"_s));
        other.undoText = u"Cannot be undone: a message cannot be taken back."_s;
        QCOMPARE(audit::undoRefusal(other), other.undoText);
    }

    void onlyAnAppliedChangeIsInThePastTense() {
        using ui::audit::Wording;
        AuditEntry entry;
        entry.kind = u"AlterConfig"_s;
        entry.kindTitle = u"Change settings"_s;
        entry.target = u"orders"_s;
        entry.before = u"max.compaction.lag.ms: 9223372036854775807 (default)"_s;
        entry.after = u"max.compaction.lag.ms: 1000"_s;
        entry.outcome = Outcome::Done;
        QCOMPARE(Wording::sentenceOf(entry), u"Set max.compaction.lag.ms of orders to 1 s"_s);
        QCOMPARE(Wording::valuesOf(entry).first().before, u"no limit (default)"_s);
        QCOMPARE(Wording::resultOf(entry), QString());
        for (const auto outcome : {Outcome::Failed, Outcome::Refused, Outcome::Unknown, Outcome::Intended}) {
            entry.outcome = outcome;
            QCOMPARE(Wording::sentenceOf(entry), u"Change settings: orders"_s);
            QVERIFY(!Wording::resultOf(entry).isEmpty());
        }
    }

    void aReplaySaysWhatItSent() {
        using ui::audit::Wording;
        AuditEntry entry;
        entry.kind = u"ReplayMessages"_s;
        entry.target = u"orders"_s;
        entry.outcome = Outcome::Done;
        entry.detail = u"30 messages arrived, 4 kB"_s;
        QCOMPARE(Wording::sentenceOf(entry), u"Sent 30 message(s) to orders"_s);
        entry.samsaCommand = u"samsa replay -t orders.DLT --to-original -c dev"_s;
        QCOMPARE(Wording::sentenceOf(entry), u"Resent 30 dead letter(s) to orders"_s);
        entry.detail = u"stopped after 12 messages; it can be continued"_s;
        QCOMPARE(Wording::sentenceOf(entry), u"Sent messages to orders"_s);
    }

    void listsFiltersAndGoesOn() {
        const QTemporaryDir home;
        audit::AuditLog log(store::Database::open(home.filePath(u"samsa.db"_s)).value());
        const auto add = [&log](const QString& cluster, const QString& kind, const QString& target) {
            AuditEntry entry;
            entry.startedMs = QDateTime::currentMSecsSinceEpoch();
            entry.clusterKey = entry.clusterName = cluster;
            entry.kind = kind;
            entry.target = target;
            entry.command = u"kafka-topics.sh --topic "_s + target;
            const auto row = log.intend(entry).result().value();
            log.close(row, Outcome::Done, {}, {}).waitForFinished();
        };
        add(u"dev"_s, u"CreateTopic"_s, u"orders"_s);
        add(u"dev"_s, u"AlterConfig"_s, u"<b>payments</b>"_s);
        add(u"eu"_s, u"CreateTopic"_s, u"orders-eu"_s);
        tests::FakePageContext context;
        ui::audit::AuditPage page(context, {&log, [](const QString&) { return nullptr; }, [](const QString&) {},
                                            [](const QString&) { return QStringList(); }});
        auto* model = page.findChild<audit::AuditTableModel*>();
        auto* table = page.findChild<ui::widgets::TableView*>();
        page.resize(1200, 800);
        page.show();
        page.open({u"dev"_s, u"audit"_s, {}, {}});
        QTRY_COMPARE_WITH_TIMEOUT(model->rowCount(), 2, 20'000);
        QTRY_VERIFY_WITH_TIMEOUT(!table->currentKey().isEmpty(), 20'000); // the newest is shown
        const auto said = [&page] {
            QStringList texts;
            for (const auto* label : page.findChildren<ui::widgets::PlainLabel*>())
                if (label->isVisible())
                    texts << label->text();
            return texts.join(u'|');
        };
        QVERIFY2(said().contains(u"<b>payments</b>"_s), qPrintable(said()));
        QVERIFY(table->isColumnHidden(audit::AuditTableModel::OutcomeColumn));
        QVERIFY(table->isColumnHidden(audit::AuditTableModel::ClusterColumn));
        QVERIFY(!said().contains(u"kind: AlterConfig"_s));
        for (auto* button : page.findChildren<ui::widgets::Button*>())
            if (button->text() == u"Stored record")
                button->click();
        QVERIFY2(said().contains(u"kind: AlterConfig"_s), qPrintable(said()));
        auto* undo = context.registry.find(u"audit.undo"_s);
        QVERIFY(!undo->isEnabled());
        QVERIFY2(undo->refusal().contains(u"earlier version"_s), qPrintable(undo->refusal()));
        context.registry.find(u"audit.copy"_s)->trigger();
        QCOMPARE(context.copied, u"kafka-topics.sh --topic <b>payments</b>"_s);

        // Another change is seen at once.
        table->setColumnHidden(audit::AuditTableModel::OutcomeColumn, false);
        add(u"dev"_s, u"DeleteTopic"_s, u"orders"_s);
        QTRY_COMPARE_WITH_TIMEOUT(model->rowCount(), 3, 20'000);
        QVERIFY(!table->isColumnHidden(audit::AuditTableModel::OutcomeColumn));

        // All clusters, one kind; and the place says so.
        auto* clusters = page.findChildren<QComboBox*>().value(0);
        clusters->setCurrentIndex(0);
        emit clusters->activated(0);
        QTRY_COMPARE_WITH_TIMEOUT(model->rowCount(), 4, 20'000);
        QVERIFY(page.location().view.contains(u"of"_s));
        QVERIFY(!table->isColumnHidden(audit::AuditTableModel::ClusterColumn));
        page.open({u"dev"_s, u"audit"_s, {}, {{u"of"_s, {}}, {u"kind"_s, u"CreateTopic"_s}}});
        QTRY_COMPARE_WITH_TIMEOUT(model->rowCount(), 2, 20'000);

        // An entry that a command writes appears by itself.
        audit::AuditLog command(store::Database::open(home.filePath(u"samsa.db"_s)).value());
        command.record({audit::newEntry(u"eu"_s, u"eu"_s, u"CreateTopic"_s, u"refunds"_s)}).waitForFinished();
        QTRY_COMPARE_WITH_TIMEOUT(model->rowCount(), 3, 20'000);
        // The filter finds the words that the list shows, although the log does not store them.
        page.open({u"dev"_s, u"audit"_s, {}, {{u"filter"_s, u"deleted orders"_s}}});
        QTRY_COMPARE_WITH_TIMEOUT(model->rowCount(), 1, 20'000);
        QCOMPARE(model->rowAt(0).sentence, u"Deleted topic orders"_s);
        // The page looks up its entry while the selected row is being removed. That must not leave a stale index.
        page.open({u"dev"_s, u"audit"_s, {}, {}});
        QTRY_COMPARE_WITH_TIMEOUT(model->rowCount(), 3, 20'000);
        table->selectRow(0);
        page.open({u"dev"_s, u"audit"_s, {}, {{u"kind"_s, u"CreateTopic"_s}}});
        QTRY_COMPARE_WITH_TIMEOUT(model->rowCount(), 1, 20'000);
        QCOMPARE(model->rowOfKey(model->keyAt(0)), 0);
        page.open({u"dev"_s, u"audit"_s, {}, {{u"filter"_s, u"nothing like it"_s}}});
        QTRY_VERIFY_WITH_TIMEOUT(said().contains(u"No results"_s), 20'000);
    }
};

SAMSA_TEST(AuditPageTest)
#include "audit_page_test.moc"
