#include "models/masking/pseudonyms.h"
#include "tests/support/test_registry.h"

#include <QRegularExpression>
#include <QTest>
#include <set>

using namespace Qt::StringLiterals;

class PseudonymsTest : public QObject {
    Q_OBJECT

    static QString pseudonymOf(const QString& text, const QByteArray& secret = "one") {
        std::string made;
        models::masking::Pseudonyms(secret).text(text.toStdString(), made);
        return QString::fromStdString(made);
    }

private slots:
    void theHashIsSipHash() {
        const std::string bytes("\0\1\2\3\4\5\6\7\10\11\12\13\14\15\16", 15);
        QCOMPARE(models::masking::sipHash({0x0706050403020100, 0x0f0e0d0c0b0a0908}, bytes), 0xa129ca6149be45e5U);
    }

    /// Users join new copies with old ones.
    void pseudonymsNeverChange() {
        QCOMPARE(pseudonymOf(u"ada@mail.test"_s), u"usertjug3odadhao76bm@example.com"_s);
        QCOMPARE(pseudonymOf(u"C-14291"_s), u"C-24952"_s);
        QCOMPARE(pseudonymOf(u"14291"_s), u"22238"_s);
        QCOMPARE(pseudonymOf(u"1985-04-12"_s), u"1989-02-17"_s);
        QCOMPARE(pseudonymOf(u"6fd8a0c2-41b7-4e0a-9c55-0d2f7b1e8a33"_s), u"12893af5-12e0-4ed4-9708-0b0c3f511d20"_s);
        QCOMPARE(pseudonymOf(u"Long Street 12"_s), u"Wcxk Hksmyh 25"_s);
    }

    void keepsTheShape_data() {
        QTest::addColumn<QString>("original");
        QTest::addColumn<QString>("shape");
        QTest::newRow("email") << u"ada@mail.test"_s << u"user[a-z2-7]{16}@example\\.com"_s;
        QTest::newRow("UUID") << u"6fd8a0c2-41b7-4e0a-9c55-0d2f7b1e8a33"_s
                              << u"[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-9[0-9a-f]{3}-[0-9a-f]{12}"_s;
        QTest::newRow("ID") << u"C-14291"_s << u"C-\\d{5}"_s;
        QTest::newRow("digits") << u"14291"_s << u"[1-9]\\d{4}"_s;
        QTest::newRow("postal code") << u"01067"_s << u"0\\d{4}"_s;
        QTest::newRow("phone") << u"+49 30 1234567"_s << u"\\+\\d\\d \\d\\d \\d{7}"_s;
        QTest::newRow("date") << u"1985-04-12"_s << u"19[78]\\d-[01]\\d-[0-3]\\d"_s;
        QTest::newRow("last date") << u"9999-12-31"_s << u"999\\d-[01]\\d-[0-3]\\d"_s;
        QTest::newRow("time") << u"2026-11-26T14:05:00.120Z"_s
                              << u"20[12]\\d-\\d\\d-\\d\\dT[012]\\d:[0-5]\\d:[0-5]\\d\\.120Z"_s;
        QTest::newRow("IP address") << u"192.0.2.17"_s << u"(\\d{1,3}\\.){3}\\d{1,3}"_s;
        QTest::newRow("words") << u"Long Street 12"_s << u"[A-Z][a-z]{3} [A-Z][a-z]{5} \\d\\d"_s;
        QTest::newRow("another script") << u"東京"_s << u"[a-z]{16}"_s;
        QTest::newRow("punctuation") << u"--"_s << u"--[a-z]{16}"_s;
    }
    void keepsTheShape() {
        QFETCH(QString, original);
        QFETCH(QString, shape);
        const QString made = pseudonymOf(original);
        QVERIFY2(made.contains(QRegularExpression(QRegularExpression::anchoredPattern(shape))), qPrintable(made));
        QVERIFY(made != original);
        QCOMPARE(pseudonymOf(original), made);
        QVERIFY(pseudonymOf(original, "two") != made);
    }

    void idsNeverCollideAndNeverStay() {
        models::masking::Pseudonyms pseudonyms("one");
        std::set<std::string> seen;
        for (int i = 1; i <= 12'000; ++i) {
            const std::string number = std::to_string(i);
            for (const std::string& original : {number, "C-" + number, "0" + number}) {
                std::string made;
                pseudonyms.text(original, made);
                QVERIFY2(made != original && seen.insert(made).second, original.c_str());
                if (original == number)
                    QCOMPARE(made, std::to_string(pseudonyms.integer(i)));
            }
        }
    }

    void integersStayInTheirType() {
        const models::masking::Pseudonyms pseudonyms("one");
        for (const qint64 limit : {qint64(INT8_MAX), qint64(INT16_MAX), qint64(INT32_MAX), qint64(INT64_MAX)})
            for (int below = 0; below < 20; ++below) {
                const qint64 high = pseudonyms.integer(limit - below);
                const qint64 low = pseudonyms.integer(-limit - 1 + below);
                QVERIFY(high > 0 && high <= limit && high != limit - below);
                QVERIFY(low < 0 && low >= -limit - 1 && low != -limit - 1 + below);
            }
    }
};

SAMSA_TEST(PseudonymsTest)
#include "pseudonyms_test.moc"
