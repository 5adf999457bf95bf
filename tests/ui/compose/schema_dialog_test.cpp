// The form for a new schema does not lose what was typed.
#include "models/registry/subject_catalog.h"
#include "tests/support/test_registry.h"
#include "ui/schemas/cell_table.h"
#include "ui/schemas/schema_dialog.h"
#include "ui/widgets/code_editor.h"

#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QPushButton>
#include <QSignalSpy>
#include <QTcpServer>
#include <QTest>

using namespace Qt::StringLiterals;

class SchemaDialogTest : public QObject {
    Q_OBJECT
private slots:
    void typesAreRecognized() {
        using ui::schemas::recognizeSchemaType;
        QCOMPARE(recognizeSchemaType(u"option x = 1;\nmessage Order {}"_s), u"PROTOBUF"_s);
        QCOMPARE(recognizeSchemaType(u"{\"type\": \"record\", \"fields\": []}"_s), u"AVRO"_s);
        QCOMPARE(recognizeSchemaType(u"{\"type\": \"object\"}"_s), u"JSON"_s);
        QCOMPARE(recognizeSchemaType(u"{\"type\": \"string\"}"_s), QString());
    }

    void aCardsTableKeepsItsWidthsAndOpensOnlyOnAPlainClick() {
        QWidget window;
        auto* table =
            new ui::schemas::CellTable(u"Used by"_s, {{u"name"_s, u"N"_s}, {u"use"_s, u"U"_s}}, 1, 8, &window);
        table->makeRowsClickable();
        table->resize(400, 100);
        window.show();
        const ui::schemas::Cell name{.text = u"accounting"_s, .icon = u"group"_s};
        table->setRows({{u"a"_s, {name, {u"Reads orders"_s}}}});
        table->resize(420, table->height());
        QCoreApplication::processEvents();
        table->resizeRowsToContents();
        QCOMPARE(table->rowHeight(0), ui::theme::of(table).rowHeight());

        const QSignalSpy chosen(table, &ui::schemas::CellTable::chosen);
        QTest::mouseClick(table->viewport(), Qt::LeftButton, Qt::ControlModifier, {300, 10});
        QCOMPARE(chosen.size(), 0);
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, {300, 10});
        QCOMPARE(chosen, QList<QVariantList>({{u"a"_s, 1}}));
    }

    void theDifferenceDoesNotWaitForTheRegistry() {
        QTcpServer silent;
        QVERIFY(silent.listen(QHostAddress::LocalHost));
        models::client::ClientConfig connection;
        connection.set(u"schema.registry.url"_s, u"http://127.0.0.1:%1"_s.arg(silent.serverPort()));
        models::registry::SubjectCatalog catalog;
        catalog.open(connection);
        QWidget window;
        window.show();
        const models::registry::SchemaDraft schema{u"AVRO"_s, "\"int\"", {}};
        const auto latest = models::registry::parseVersion({u"a"_s, 1, 1, schema}, {});
        auto* dialog = new ui::schemas::SchemaDialog(&catalog, {u"a"_s, schema, latest, 2}, &window);
        dialog->open();
        dialog->findChild<ui::widgets::CodeEditor*>()->replaceText(u"\"long\""_s);
        QTRY_COMPARE(dialog->findChild<ui::schemas::CellTable*>()->shownCount(), 1);
    }

    void pastedProtobufSurvivesEscape() {
        QWidget window;
        window.resize(1000, 800);
        window.show();
        models::registry::SubjectCatalog catalog;
        const QPointer dialog = new ui::schemas::SchemaDialog(&catalog, {}, &window);
        dialog->open();
        auto* editor = dialog->findChild<ui::widgets::CodeEditor*>();
        QGuiApplication::clipboard()->setText(u"syntax = \"proto3\";\nmessage Order {}"_s);
        editor->paste();
        QCOMPARE(dialog->findChild<QComboBox*>()->currentText(), u"Protobuf"_s);

        const auto answer = [&window](const QString& text) {
            for (auto* button : window.findChildren<QPushButton*>())
                if (button->isVisible() && button->text() == text)
                    return button->click();
            QFAIL("no question is shown");
        };
        QTest::keyClick(editor, Qt::Key_Escape);
        answer(u"Keep editing"_s);
        QVERIFY(dialog->isVisible() && editor->text().contains(u"Order"));
        QTest::keyClick(editor, Qt::Key_Escape);
        answer(u"Discard"_s);
        QVERIFY(!dialog || !dialog->isVisible());
    }
};

SAMSA_TEST(SchemaDialogTest)
#include "schema_dialog_test.moc"
