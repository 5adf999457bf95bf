#include "tests/support/test_registry.h"
#include "ui/widgets/doubt.h"

#include <QAccessible>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace ui::widgets;

class DoubtTest : public QObject {
    Q_OBJECT

private slots:
    void aLabelMarksOnlyThePartInDoubt() {
        DoubtedLabel label(nullptr, ui::theme::Face::Text);
        label.resize(400, 24);
        label.set(u"orders-1, offset 72, 08:13"_s, u"It may be a later one."_s, u"offset 72"_s);
        label.show();
        auto* doubt = label.findChild<Doubt*>();
        QVERIFY(doubt->isVisible() && (doubt->focusPolicy() & Qt::TabFocus) != 0);
        QVERIFY(doubt->x() > 20 && doubt->width() < label.sizeHint().width() / 2);
        const auto* spoken = QAccessible::queryAccessibleInterface(doubt);
        QCOMPARE(spoken->text(QAccessible::Name), u"offset 72");
        QCOMPARE(spoken->text(QAccessible::Description), u"It may be a later one.");
        label.set(u"orders-1"_s);
        QVERIFY(doubt->isHidden());
    }

    void aReasonIsNeverMarkup() {
        QWidget parent;
        Doubt doubt(&parent);
        doubt.mark({10, 10, 40, 16}, u"12"_s, u"The topic <b> is hidden."_s);
        QVERIFY(doubt.toolTip().contains(u"&lt;b&gt;"));
    }
};

SAMSA_TEST(DoubtTest)
#include "doubt_test.moc"
