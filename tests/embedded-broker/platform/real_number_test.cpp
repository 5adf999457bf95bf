#include "embedded-broker/platform/real_number.h"
#include "tests/support/test_registry.h"

#include <QRandomGenerator>
#include <QTest>

class RealNumberTest : public QObject {
    Q_OBJECT
private slots:
    void theSubstituteAgreesWithTheStandardFunction() {
        constexpr std::array kPieces{"-",   "+",     ".",   "e", "E", "0", "00", "1", "17", "308", "9007199254740993",
                                     "Inf", "inity", "nan", ",", " ", "x"};
        QRandomGenerator random(1);
        for (int round = 0; round < 20'000; ++round) {
            std::string text;
            for (int pieces = random.bounded(7); pieces > 0; --pieces)
                text += kPieces.at(random.bounded(static_cast<int>(kPieces.size())));
            double expected = 7, actual = 7;
            const auto standard = platform::realFromChars(text.data(), text.data() + text.size(), expected);
            const auto ours = platform::realByCLibrary(text.data(), text.data() + text.size(), actual);
            QVERIFY2(standard.ptr == ours.ptr && standard.ec == ours.ec, text.c_str());
            QVERIFY2(expected == actual || (std::isnan(expected) && std::isnan(actual)), text.c_str());
        }
    }
};

SAMSA_TEST(RealNumberTest)
#include "real_number_test.moc"
