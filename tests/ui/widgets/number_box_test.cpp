#include "tests/support/test_registry.h"
#include "ui/widgets/number_box.h"

#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;

class NumberBoxTest : public QObject {
    Q_OBJECT
private slots:
    void aSeparatorNeverJoinsDigits_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("typed");
        QTest::addColumn<int>("value"); // -1 means that the text is refused.
        const auto row = [](const QString& language, const QString& typed, int value) {
            QTest::newRow(qPrintable(language + u' ' + typed)) << language << typed << value;
        };
        for (const QString& language : {u"en"_s, u"de"_s, u"zh_CN"_s}) {
            for (const QString& typed : {u"1,5"_s, u"1.5"_s, u"1e3"_s})
                row(language, typed, -1);
            row(language, u"15"_s, 15);
            row(language, u"1.500"_s, language == u"de" ? 1500 : -1);
            row(language, u"1,500"_s, language == u"de" ? -1 : 1500);
        }
    }
    void aSeparatorNeverJoinsDigits() {
        QFETCH(QString, language);
        QFETCH(QString, typed);
        QFETCH(int, value);
        ui::widgets::NumberBox box(nullptr);
        box.setLocale(QLocale(language));
        box.setRange(0, 100'000);
        box.setSuffix(u"/s"_s);
        box.setSpecialValueText(u"No limit"_s);
        const QSignalSpy finished(&box, &QSpinBox::editingFinished);
        box.selectAll();
        QTest::keyClicks(&box, typed);
        QTest::keyClick(&box, Qt::Key_Return);
        QCOMPARE(finished.isEmpty(), value < 0);
        QCOMPARE(box.property("samsaInvalid").toBool(), value < 0);
        box.interpretText();
        QCOMPARE(box.value(), value < 0 ? 1 : value);
    }
};

SAMSA_TEST(NumberBoxTest)
#include "number_box_test.moc"
