#include "ui/shell/error_text.h"

#include "models/base/reason.h"
#include "tests/support/test_registry.h"
#include "tests/support/wide_reasons.h"

#include <QSet>
#include <QTest>

using namespace Qt::StringLiterals;

class ErrorTextTest : public QObject {
    Q_OBJECT
private slots:
    void theAdviceForAnErrorIsTheSameInAnotherLanguage() {
        using models::Reason;
        const auto errors = [] {
            const QString proxy = Reason::tr("the SOCKS5 proxy %1:%2").arg(u"p"_s).arg(1080);
            const QString closed = Reason::tr("the broker closed the connection");
            const auto code = models::ErrorCode::Unreachable;
            return QList<models::Error>{{code, {}, Reason::tr("no bootstrap servers")},
                                        {code, {}, closed},
                                        {code, {}, u"无法读取（%1）"_s.arg(closed)},
                                        {code, {}, Reason::tr("the host name lookup timed out")},
                                        {code, proxy, Reason::tr("this is not a SOCKS5 proxy")},
                                        {code, {}, proxy + u": "_s + closed},
                                        {code, {}, Reason::tr("ssh is not installed: install the OpenSSH client")}};
        };
        const auto english = errors();
        const tests::WideReasons language;
        const auto foreign = errors();
        QSet<QString> advice;
        for (qsizetype i = 0; i < english.size(); ++i) {
            QVERIFY(foreign[i].why != english[i].why);
            QCOMPARE(ui::shell::errorText(foreign[i]).title, ui::shell::errorText(english[i]).title);
            QCOMPARE(ui::shell::nextStep(foreign[i]), ui::shell::nextStep(english[i]));
            advice.insert(ui::shell::nextStep(foreign[i]));
        }
        QCOMPARE(advice.size(), 4);
    }
};

SAMSA_TEST(ErrorTextTest)
#include "error_text_test.moc"
