// The code editor as a keyboard user meets it.
#include "tests/support/test_registry.h"
#include "ui/theme/style.h"
#include "ui/widgets/code_editor.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>
#include <QTest>
#include <QTextBlock>
#include <QVBoxLayout>

using namespace Qt::StringLiterals;

namespace {

struct EditorStage {
    EditorStage() {
        auto* column = new QVBoxLayout(&window);
        column->addWidget(editor);
        column->addWidget(next);
        window.resize(700, 400);
        window.show();
        window.activateWindow();
        editor->setFocus();
    }
    [[nodiscard]] QTextBlock line(int number) const { return editor->document()->findBlockByNumber(number); }
    [[nodiscard]] int topOf(int number) const { return editor->cursorRect(QTextCursor(line(number))).top(); }

    QWidget window;
    ui::widgets::CodeEditor* editor = new ui::widgets::CodeEditor(ui::widgets::Syntax::Json, &window);
    QLineEdit* next = new QLineEdit(&window);
};

} // namespace

class CodeEditorTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    void itIndentsAndTabLeaves() {
        EditorStage stage;
        QTest::keyClicks(stage.editor, u"{"_s);
        QTest::keyClick(stage.editor, Qt::Key_Return);
        QTest::keyClicks(stage.editor, u"a"_s);
        QTest::keyClick(stage.editor, Qt::Key_Return);
        QTest::keyClicks(stage.editor, u"}"_s);
        QCOMPARE(stage.editor->text(), u"{\n  a\n}"_s);
        stage.editor->selectAll();
        QTest::keyClick(stage.editor, Qt::Key_Tab);
        QCOMPARE(stage.editor->text(), u"  {\n    a\n  }"_s);
        QTest::keyClick(stage.editor, Qt::Key_Right);
        QTest::keyClick(stage.editor, Qt::Key_Tab);
        QCOMPARE(stage.window.focusWidget(), stage.next);
    }

    void aProblemIsExplainedUnderItsLineAndFixed() {
        EditorStage stage;
        stage.editor->setText(u"one\nPAYED\nthree"_s);
        const int before = stage.topOf(2);
        const ui::widgets::TextProblem problem{
            4, 5, u"Wrong."_s, u"Use PAID."_s, ui::theme::Tone::Bad, u"Change"_s, {4, 5, u"PAID"_s}};
        stage.editor->setProblems({problem});
        auto* bar = stage.editor->findChild<QWidget*>(u"problem"_s);
        QVERIFY(bar->isVisible());
        QCOMPARE(bar->accessibleName(), u"Wrong. Use PAID."_s);
        QVERIFY(bar->y() > stage.topOf(1) && bar->geometry().bottom() < stage.topOf(2));

        QTest::keyClicks(stage.editor, u"x"_s); // The fix's position is out of date now.
        QTest::keyClick(stage.editor, Qt::Key_Return, Qt::AltModifier);
        QCOMPARE(stage.editor->text(), u"xone\nPAYED\nthree"_s);
        stage.editor->undo();
        stage.editor->setProblems({problem});
        bar->findChild<QPushButton*>()->click();
        QCOMPARE(stage.editor->text(), u"one\nPAID\nthree"_s);
        stage.editor->setProblems({});
        QCOMPARE(stage.topOf(2), before);
    }

    void aClickBetweenLinesKeepsItsColumn() {
        EditorStage stage;
        stage.editor->setText(u"0123456789\n0123456789"_s);
        QTextCursor third(stage.line(0));
        third.setPosition(3);
        const QRect place = stage.editor->cursorRect(third);
        for (int y = place.top(); y <= stage.topOf(1); ++y) {
            QTest::mouseClick(stage.editor->viewport(), Qt::LeftButton, {}, {place.left(), y});
            QCOMPARE(stage.editor->textCursor().positionInBlock(), 3);
        }
    }

    void completionsAreChosenByKeys() {
        EditorStage stage;
        stage.editor->setCompleter([](const QString&, int position) {
            return QList<ui::widgets::Completion>{{u"state"_s, {}, {0, position, u"state"_s}},
                                                  {u"status"_s, {}, {0, position, u"status"_s}}};
        });
        for (const auto& typed : {u"{"_s, u"\"a\""_s}) {
            QTest::keyClicks(stage.editor, typed);
            QTest::keyClick(stage.editor, Qt::Key_Return);
        }
        QCOMPARE(stage.editor->text(), u"{\n  \"a\"\n  "_s);
        QTest::keyClicks(stage.editor, u"s"_s);
        auto* list = stage.window.findChild<QListWidget*>();
        QVERIFY(list != nullptr && list->isVisible());
        QTest::keyClick(stage.editor, Qt::Key_Escape);
        QVERIFY(!list->isVisible());
        QTest::keyClick(stage.editor, Qt::Key_Space, Qt::ControlModifier);
        QTest::keyClick(stage.editor, Qt::Key_Down);
        QTest::keyClick(stage.editor, Qt::Key_Tab);
        QCOMPARE(stage.editor->text(), u"status"_s);
        QVERIFY(!list->isVisible());
    }

    void onlyVisibleLinesAreColored() {
        EditorStage stage;
        const QString text = u"{\"a\": \"\u00a0\", \"b\": 1},\n"_s.repeated(50'000);
        stage.editor->setText(text);
        stage.editor->grab();
        QCOMPARE(stage.line(0).layout()->formats().first().format.foreground().color(),
                 ui::theme::of(stage.editor).info);
        QVERIFY(stage.line(1000).layout()->formats().isEmpty());
        QVERIFY(stage.editor->text() == text);
        QVERIFY(!stage.editor->document()->isUndoAvailable());
    }

    void sqlColorsEveryWordOfAClause() {
        EditorStage stage;
        stage.editor->setSyntax(ui::widgets::Syntax::Sql);
        stage.editor->setText(u"SELECT DISTINCT total FROM orders ORDER BY total DESC"_s);
        stage.editor->grab();
        QStringList colored;
        for (const auto& range : stage.line(0).layout()->formats())
            colored.append(stage.editor->text().mid(range.start, range.length));
        QCOMPARE(colored.join(u' '), u"SELECT DISTINCT FROM ORDER BY DESC"_s);
    }

    void whatIsTooLongIsKeptWhole() {
        EditorStage stage;
        const QString pasted(5'000'000, u'x');
        QGuiApplication::clipboard()->setText(pasted);
        QTest::keyClicks(stage.editor, u"ab"_s);
        stage.editor->paste();
        QTest::keyClicks(stage.editor, u"c"_s);
        QVERIFY(stage.editor->text() == u"ab"_s + pasted);
        QVERIFY(stage.editor->toPlainText().isEmpty());
        stage.editor->findChild<QPushButton*>()->click();
        QCOMPARE(stage.editor->text(), QString());
    }
};

SAMSA_TEST(CodeEditorTest)
#include "code_editor_test.moc"
