// The form for a new schema does not lose what was typed.
#include "models/registry/subject_catalog.h"
#include "tests/support/test_registry.h"
#include "ui/schemas/schema_dialog.h"
#include "ui/widgets/code_editor.h"

#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QPushButton>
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
