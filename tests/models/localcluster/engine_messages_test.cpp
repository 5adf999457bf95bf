#include "models/localcluster/engine_messages.h"

#include "models/base/reason.h"
#include "models/localcluster/engine_message_templates.h"
#include "tests/support/test_registry.h"
#include "tests/support/wide_reasons.h"

#include <QDir>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

class EngineMessagesTest : public QObject {
    Q_OBJECT

    static QList<models::MessageTemplate> allTemplates() {
        QList<models::MessageTemplate> all;
        for (const auto& templates :
             {models::libraryMessageTemplates(), models::localcluster::clusterMessageTemplates(),
              models::localcluster::settingMessageTemplates()})
            for (const auto& each : templates)
                all.append(each);
        return all;
    }
    static QString wide(const char* source) { return tests::WideReasons::wide(QString::fromUtf8(source)); }

private slots:
    void everyTemplateIsTranslatedAndStoredInEnglish() {
        const tests::WideReasons language;
        const QStringList names{u"N1"_s, u"%1N2"_s, u"N3"_s, u"N4"_s};
        for (const auto& each : allTemplates()) {
            const QString english = models::filledTemplate(QString::fromUtf8(each.source), names);
            const QString shown = models::localcluster::translatedMessage(english);
            QCOMPARE(shown, models::filledTemplate(wide(each.source), names));
            QCOMPARE(models::Reason::inEnglish(shown), english);
        }
    }

    /// It fails when a sentence of the engine was reworded without its template.
    void theEngineStillHasTheWordsOfEveryTemplate() {
        QString code;
        for (const char* folder :
             {"base", "cluster", "node", "protocol", "settings", "tools", "../models/localcluster"})
            for (const auto& entry : QDir(QStringLiteral(SAMSA_SOURCE_DIR "/embedded-broker/") + QLatin1String(folder))
                                         .entryInfoList({u"*.cpp"_s, u"*.h"_s})) {
                QFile file(entry.filePath());
                QVERIFY(file.open(QIODevice::ReadOnly));
                if (!entry.fileName().startsWith(u"engine_message_templates"))
                    code += QString::fromUtf8(file.readAll());
            }
        code.remove(QRegularExpression(u"\"\\s+\""_s)).remove(u'\\');
        // The engine joins some sentences from pieces, and forWindow() replaces their beginnings.
        const QRegularExpression joint(
            u"%\\d|[.,:;] |^a line takes|^the address must be followed by|"
            "^specify after the address how|^the schema registry|^did not st\\w+|^a (?:whole )?number| of type "_s);
        for (const auto& each : allTemplates())
            for (const QString& piece : QString::fromUtf8(each.source).split(joint))
                QVERIFY2(code.contains(piece.trimmed()), qPrintable(piece + u" in: "_s + QLatin1String(each.source)));
    }

    void nestedReasonsAreTranslatedButNotNamesOrLogs() {
        const QString full = u"the schema registry cannot start: write /a: b/running: No space left on device"_s;
        const QString died = u"node 2 ended with exit code 1 before it was ready. The end of its log:\nstopped"_s;
        QCOMPARE(models::localcluster::translatedMessage(full), full);

        const tests::WideReasons language;
        using models::localcluster::translatedMessage;
        const QString shown = translatedMessage(full);
        QVERIFY2(shown.startsWith(wide("the schema registry cannot start: write ") + u"/a"_s), qPrintable(shown));
        QVERIFY2(shown.endsWith(u"b/running: No space left on device"), qPrintable(shown));
        QCOMPARE(translatedMessage(died),
                 wide("node %1 ended with exit code %2 before it was ready. The end of its log:").arg(2).arg(1) +
                     u"\nstopped"_s);
        QCOMPARE(translatedMessage(u"the cluster 'running' is not secure"_s),
                 wide("the cluster '%1' is not secure").arg(u"running"_s));
        QCOMPARE(translatedMessage(u"nobody has worded this: yet"_s), u"nobody has worded this: yet"_s);
    }

    void aTextThatRepeatsATemplateEnds() {
        const tests::WideReasons language;
        const QString endless = u"cannot start: "_s.repeated(20'000) + u"end"_s;
        const QString shown = models::localcluster::translatedMessage(endless);
        QVERIFY(shown.startsWith(wide("cannot start: ")));
        QCOMPARE(shown.size(), endless.size());
    }
};

SAMSA_TEST(EngineMessagesTest)
#include "engine_messages_test.moc"
