// Messages of megabytes and of hundreds of thousands of fields: what the window lays out at once stays small, and all
// of it can be reached. Nothing here depends on time.
#include "models/serdes/value_text.h"
#include "tests/support/test_registry.h"
#include "ui/messages/field_tree.h"
#include "ui/messages/find_bar.h"
#include "ui/messages/inspector.h"
#include "ui/messages/message_view.h"
#include "ui/messages/value_pane.h"
#include "ui/theme/style.h"
#include "ui/widgets/fields.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QTest>
#include <QTreeWidget>
#include <QTreeWidgetItemIterator>

using namespace Qt::StringLiterals;
using ui::messages::FieldTree;
using ui::messages::Inspector;
using ui::messages::ValuePane;

namespace {

constexpr int kWaitMs = 60'000;
constexpr int kFields = 200'000;

QByteArray numbers(int count) {
    QByteArray all = "[";
    for (int i = 0; i < count; ++i)
        all += (i > 0 ? "," : "") + QByteArray::number(i);
    return all + ']';
}

int itemsIn(QTreeWidget* tree) {
    int count = 0;
    for (QTreeWidgetItemIterator at(tree); *at != nullptr; ++at)
        ++count;
    return count;
}

} // namespace

class LargeMessagesTest : public QObject {
    Q_OBJECT
    std::unique_ptr<Inspector> m_inspector;

    [[nodiscard]] QTreeWidget* tree() const { return m_inspector->findChild<QTreeWidget*>(); }
    /// Below the value.
    [[nodiscard]] QTreeWidgetItem* value() const { return tree()->topLevelItem(Inspector::ValueSection); }
    void show(const QByteArray& value, const QByteArray& key = "k") {
        models::client::Record record;
        record.partition = 0;
        record.offset = 7;
        record.key = key;
        record.value = value;
        m_inspector->show(&record);
    }
    void showText() {
        auto* choice = m_inspector->findChild<ui::widgets::SegmentedChoice*>();
        choice->setCurrent(1);
        emit choice->chosen(1);
    }

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }
    void init() {
        m_inspector = std::make_unique<Inspector>();
        m_inspector->resize(900, 500);
        static_cast<QWidget&>(*m_inspector).show();
    }
    void cleanup() { m_inspector.reset(); }

    void fieldsAreMadeWhenTheyAreOpened() {
        show(numbers(kFields));
        QTRY_VERIFY_WITH_TIMEOUT(tree()->topLevelItemCount() == Inspector::SectionCount, kWaitMs);
        QCOMPARE(value()->childCount(), kFields / FieldTree::kGroupMax);
        QVERIFY(itemsIn(tree()) < 2 * FieldTree::kOpenMax);
        // The last one of all is two steps away.
        auto* last = value()->child(value()->childCount() - 1);
        QCOMPARE(last->text(0), u"199000 … 199999"_s);
        QCOMPARE(last->childCount(), 0);
        last->setExpanded(true);
        QCOMPARE(last->childCount(), FieldTree::kGroupMax);
        QCOMPARE(last->child(999)->text(1), u"199999"_s);
        QVERIFY(itemsIn(tree()) < 3 * FieldTree::kGroupMax);
    }

    /// The key that opens everything opens as much as anybody looks through.
    void everythingIsNotOpenedAtOnce() {
        show(numbers(kFields));
        QTRY_VERIFY_WITH_TIMEOUT(tree()->topLevelItemCount() == Inspector::SectionCount, kWaitMs);
        tree()->setCurrentItem(value());
        QTest::keyClick(tree(), Qt::Key_Asterisk);
        QVERIFY(value()->child(0)->isExpanded());
        QVERIFY(itemsIn(tree()) < 4 * FieldTree::kGroupMax);
    }

    /// Neither a large key nor a large value is read while the window waits.
    void whatIsLargeIsDecodedElsewhere() {
        for (const bool ofKey : {true, false}) {
            ofKey ? show("{\"a\":1}", numbers(kFields)) : show(numbers(kFields));
            QCOMPARE(tree()->topLevelItemCount(), 1); // says that it is being read
            QTRY_VERIFY_WITH_TIMEOUT(tree()->topLevelItemCount() == Inspector::SectionCount, kWaitMs);
        }
    }

    void aFieldIsFoundByItsText() {
        QByteArray members = "{\"by\":1,\"orders\":{";
        for (int i = 0; i < 30'000; ++i)
            members += (i > 0 ? ",\"field" : "\"field") + QByteArray::number(i) +
                       "\":{\"total\":" + QByteArray::number(i * 3) + '}';
        show(members + "}}");
        QTRY_VERIFY_WITH_TIMEOUT(tree()->topLevelItemCount() == Inspector::SectionCount, kWaitMs);
        auto* bar = m_inspector->findChild<ui::messages::FindBar*>();
        m_inspector->find();
        QVERIFY(bar->isVisible());
        auto* words = bar->findChild<QLineEdit*>();
        words->setText(u"FIELD29999\""_s);
        QTest::keyClick(words, Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(tree()->currentItem() != nullptr && tree()->currentItem()->text(0) == u"field29999"_s,
                                 kWaitMs);
        QVERIFY(tree()->viewport()->rect().intersects(tree()->visualItemRect(tree()->currentItem())));
        words->setText(u"nowhere"_s);
        QTest::keyClick(words, Qt::Key_Return);
        const auto says = [bar] {
            for (const auto* label : bar->findChildren<QLabel*>())
                if (label->text() == u"Not found"_s)
                    return true;
            return false;
        };
        QTRY_VERIFY_WITH_TIMEOUT(says(), kWaitMs);
        QTest::keyClick(words, Qt::Key_Escape);
        QVERIFY(!bar->isVisible());
    }

    /// Many short lines cost as much as a few long ones.
    void aPartOfTheTextHasFewLines() {
        showText();
        show(numbers(kFields));
        auto* text = m_inspector->findChild<QPlainTextEdit*>();
        QTRY_VERIFY_WITH_TIMEOUT(text->document()->blockCount() > 1000, kWaitMs);
        QVERIFY(text->document()->blockCount() < 5000);
    }

    void textIsFoundBeyondWhatIsShown() {
        showText();
        QByteArray log;
        for (int i = 0; i < 60'000; ++i)
            log += "order " + QByteArray::number(i) + " shipped to customer " + QByteArray::number(i % 977) + '\n';
        show(log);
        auto* text = m_inspector->findChild<QPlainTextEdit*>();
        QTRY_VERIFY_WITH_TIMEOUT(text->toPlainText().startsWith(u"order 0 "_s), kWaitMs);
        auto* pane = m_inspector->findChild<ValuePane*>();
        std::optional<bool> found;
        pane->find(u"Order 59000 "_s, false, [&found](bool there) { found = there; });
        QTRY_VERIFY_WITH_TIMEOUT(found.has_value(), kWaitMs);
        QVERIFY(*found);
        QCOMPARE(text->textCursor().selectedText(), u"order 59000 "_s);
        QVERIFY(text->document()->blockCount() < 10'000);
        // And back to the first one.
        found.reset();
        pane->find(u"order 0 "_s, false, [&found](bool there) { found = there; });
        QTRY_VERIFY_WITH_TIMEOUT(found.has_value(), kWaitMs);
        QVERIFY(text->toPlainText().startsWith(u"order 0 "_s));
    }

    /// Copied whole, without the breaks that its long lines got to be shown.
    void aLongLineIsCopiedWhole() {
        showText();
        const QByteArray line(300'000, 'x');
        show(line);
        auto* text = m_inspector->findChild<QPlainTextEdit*>();
        QTRY_VERIFY_WITH_TIMEOUT(text->document()->characterCount() > 100'000, kWaitMs);
        QGuiApplication::clipboard()->clear();
        for (auto* action : m_inspector->findChild<ValuePane*>()->findChildren<QAction*>())
            if (action->text() == u"Copy all"_s)
                action->trigger();
        QTRY_COMPARE_WITH_TIMEOUT(QGuiApplication::clipboard()->text().size(), line.size(), kWaitMs);
        QVERIFY(QGuiApplication::clipboard()->text().toLatin1() == line);
    }
};

SAMSA_TEST(LargeMessagesTest)
#include "large_messages_test.moc"
