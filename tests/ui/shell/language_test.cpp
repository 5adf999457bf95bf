#include "models/base/format.h"
#include "models/base/language.h"
#include "models/base/moment.h"
#include "models/base/plain_table.h"
#include "models/base/typed_words.h"
#include "tests/support/test_registry.h"
#include "tests/ui/shell/shell_rig.h"
#include "ui/shell/palette.h"
#include "ui/shell/window_language.h"
#include "ui/widgets/table_view.h"

#include <QDialogButtonBox>
#include <QPushButton>
#include <QRawFont>
#include <QTest>
#include <QTextLayout>

using namespace Qt::StringLiterals;

class LanguageTest : public QObject {
    Q_OBJECT
    using Translation = models::language::Translation;
    QLocale m_locale;

private slots:
    void initTestCase() { Q_INIT_RESOURCE(samsa_translations); }
    void cleanup() {
        ui::shell::prepareLanguage(u"en"_s);
        QLocale::setDefault(m_locale);
    }

    void theSystemsLanguagesChooseOne_data() {
        QTest::addColumn<QString>("wanted");
        QTest::addColumn<QString>("code");
        for (const char* tags : {"de", "de_AT", "de-CH", "fr-FR de-DE en"})
            QTest::newRow(tags) << QString::fromLatin1(tags) << u"de"_s;
        for (const char* tags : {"zh", "zh_CN", "zh_SG", "zh-Hans", "zh-Hans-HK", "zh-TW zh-CN"})
            QTest::newRow(tags) << QString::fromLatin1(tags) << u"zh_CN"_s;
        for (const char* tags : {"C", "fr", "en-GB de", "zh_TW", "zh-HK zh", "nonsense"})
            QTest::newRow(tags) << QString::fromLatin1(tags) << u"en"_s;
    }
    void theSystemsLanguagesChooseOne() {
        QFETCH(QString, wanted);
        QTEST(models::language::closestTo(wanted.split(u' ')), "code");
    }

    void textsAreTranslatedInAnyContextOrStayEnglish() {
        const Translation german(u"de"_s);
        QCOMPARE(QCoreApplication::translate("ui::shell::PreferencesDialog", "Time zone"), u"Zeitzone"_s);
        QCOMPARE(QCoreApplication::translate("Unknown", "Time zone"), u"Zeitzone"_s);
        QCOMPARE(QCoreApplication::translate("QWidget", "Time zone"), u"Zeitzone"_s); // a class without Q_OBJECT
        QCOMPARE(QCoreApplication::translate("QShortcut", "Time zone"), u"Time zone"_s);
        QCOMPARE(QCoreApplication::translate("Unknown", "Nobody wrote this."), u"Nobody wrote this."_s);
        QCOMPARE(QDialogButtonBox(QDialogButtonBox::Cancel).button(QDialogButtonBox::Cancel)->text().remove(u'&'),
                 u"Abbrechen"_s);
    }

    void aLabelIsFoundByItsEnglishName() {
        const Translation chinese(u"zh_CN"_s);
        const QString shown = QCoreApplication::translate("Unknown", "Dead letters");
        QVERIFY(shown != u"Dead letters");
        ui::shell::ActionRegistry actions;
        QWidget window;
        actions.add({.id = u"letters"_s, .text = shown}, &window);
        actions.add({.id = u"other"_s, .text = u"undead"_s}, &window);
        QCOMPARE(ui::shell::Palette(actions, &window).itemsFor(u"dead"_s, {}).value(0).text, shown);
    }

    void shortcutsAreTheSameInEveryLanguage() {
        for (const QString& code : {u"de"_s, u"zh_CN"_s}) {
            const Translation translation(code);
            for (const QString& keys :
                 u"Del Shift+Del Ctrl+Return Ctrl+End Ctrl+Backspace Alt+Insert Ctrl++ F5 /"_s.split(u' '))
                QCOMPARE(QKeySequence(QCoreApplication::translate("Unknown", qPrintable(keys))),
                         QKeySequence(keys, QKeySequence::PortableText));
        }
    }

    void storedTextIsEnglishInAGermanWindow() {
        namespace format = models::format;
        QCOMPARE(ui::shell::prepareLanguage(u"de"_s).code, u"de"_s);
        const Translation german(u"de"_s);
        const auto sample = [] {
            return QStringList{format::count(1234), format::bytes(1'500'000), format::countShort(48'800'000),
                               format::duration(7 * 86'400'000LL),
                               QCoreApplication::translate("Unknown", "%Ln topic(s)", nullptr, 2000).toLower()}
                .join(u'|');
        };
        QCOMPARE(sample(), u"1.234|1,5 MB|48,8 Mio.|7 Tage|2.000 topics"_s);
        QVERIFY(models::language::differsFromEnglish());
        const models::language::InEnglish english;
        QCOMPARE(sample(), u"1,234|1.5 MB|48.8 M|7 days|2,000 topics"_s);
    }

    void anExportedTableHasEnglishNumbers() {
        QLocale::setDefault(QLocale(QLocale::German));
        const Translation german(u"de"_s);
        models::PlainTableModel model({{u"count"_s, u"Anzahl"_s, true}, {u"size"_s, u"Größe"_s, true}}, nullptr);
        model.setRows({{u"a"_s, {models::countCell(1234), models::bytesCell(1'500'000)}}});
        ui::widgets::TableView view;
        view.setSource(&model);
        QCOMPARE(view.textOf(ui::widgets::TableView::Format::Csv, false), u"count,size\n\"1,234\",1.5 MB\n"_s);
        QVERIFY(view.textOf(ui::widgets::TableView::Format::Markdown, false).contains(u"| 1.234 | 1,5 MB |"));
    }

    void chineseHasAFontAndCountsInTenThousands() {
        QCOMPARE(ui::shell::prepareLanguage(u"zh_CN"_s).code, u"zh_CN"_s);
        QTextLayout layout(u"主题"_s, QFont(u"Samsa Sans"_s));
        layout.beginLayout();
        layout.createLine();
        layout.endLayout();
        QVERIFY(layout.glyphRuns().first().rawFont().supportsCharacter(u'题'));
        QCOMPARE(models::format::countShort(9999), u"9999"_s);
        QCOMPARE(models::format::countShort(12'400), u"1.2万"_s);
        QCOMPARE(models::format::countShort(48'812'975), u"4881万"_s);
        QCOMPARE(models::format::countShort(3e8), u"3亿"_s);
    }

    void timesCanBeTypedInEveryLanguage_data() {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<QString>("english");
        const QString pairs =
            u"vor 2 Std.=2 h ago|vor einer Stunde=1 h ago|vor 1,5 Tagen=36 h ago|vor 2 Std. 14 Min.=134 min ago|"
            "gestern um 14 Uhr=yesterday 14:00|Heute 9.30 Uhr=today 9:30|Montag 9:00=monday 9:00|jetzt=now|"
            "3. März 2026 14:00:05 Uhr=2026-03-03 14:00:05|24. Dez. 14:03=24 Dec 14:03|"
            "2小时前=2 h ago|1 小时 30 分钟前=90 min ago|3天前=3 d ago|2周前=14 d ago|昨天14：00=yesterday 14:00|"
            "昨天下午2点30分=yesterday 14:30|星期天 9:00=sunday 9:00|2026年3月3日 14:00=2026-03-03 14:00|"
            "11月21日 14:03=21 Nov 14:03|现在=now|２ h ago=2 h ago"_s;
        for (const QString& pair : pairs.split(u'|'))
            QTest::newRow(qUtf8Printable(pair)) << pair.section(u'=', 0, 0) << pair.section(u'=', 1);
    }
    void timesCanBeTypedInEveryLanguage() {
        QFETCH(QString, typed);
        QFETCH(QString, english);
        constexpr qint64 kNow = 1'798'000'000'000;
        QCOMPARE(models::parseMoment(typed, kNow).value_or(-1), models::parseMoment(english, kNow).value_or(-2));
    }

    void aTimeIsStoredInEnglishAndShownTranslated_data() {
        QTest::addColumn<QStringList>("row"); // The language, what was typed, what is stored, and what is shown.
        for (const auto* row :
             {u"de|vor 1.500 Std.|1500 h ago|vor 1500 Std.", u"de|1.500 h|1500 h ago|vor 1500 Std.",
              u"de|vor 1,500 Std.|90 min ago|vor 90 Min.", u"de|vor 1.500 Tagen|1500 days ago|vor 1.500 Tagen",
              u"de|15 min ago|15 min ago|vor 15 Min.", u"de|gestern um 14 Uhr|yesterday at 14:00|gestern 14:00",
              u"de|Montag 9:00|mon 9:00|Montag 09:00", u"de|03.04.2026|03.04.2026|03.04.2026", u"de|jetzt|now|jetzt",
              u"de|3. März 2026|3. mar 2026|2026-03-03 00:00:00.000", u"zh_CN|1,500小时前|1500 h ago|1500 小时前",
              u"zh_CN|1 h ago|1 h ago|1 小时前", u"zh_CN|今天|today|今天", u"en|1.500 h ago|90 min ago|90 min ago",
              u"en|1.5 h ago|1.5 h ago|1.5 h ago"})
            QTest::newRow(qUtf8Printable(QString::fromUtf16(row))) << QString::fromUtf16(row).split(u'|');
    }
    void aTimeIsStoredInEnglishAndShownTranslated() {
        QFETCH(QStringList, row);
        constexpr qint64 kNow = 1'798'000'000'000;
        QLocale::setDefault(QLocale(row[0]));
        const Translation translation(row[0]);
        const qint64 meant = models::parseMoment(row[1], kNow).value_or(-1);
        QCOMPARE(models::portableTime(row[1]), row[2]);
        QCOMPARE(models::localTime(row[2]), row[3]);
        for (const QString& reader : {u"en"_s, u"de"_s, u"zh_CN"_s}) {
            QLocale::setDefault(QLocale(reader));
            QCOMPARE(models::parseMoment(row[2], kNow).value_or(-2), meant);
        }
    }

    void theWordsOfATimeDecideHowItsNumberIsRead() {
        constexpr qint64 kHour = 3'600'000;
        for (const QString& reader : {u"en"_s, u"de"_s, u"zh_CN"_s}) {
            QLocale::setDefault(QLocale(reader));
            QCOMPARE(models::parseDuration(u"1.500 Std."_s).value_or(-1), 1500 * kHour);
            QCOMPARE(models::parseDuration(u"1,500 Std."_s).value_or(-1), 3 * kHour / 2);
            QCOMPARE(models::parseDuration(u"1,500 小时"_s).value_or(-1), 1500 * kHour);
            QCOMPARE(models::parseDuration(u"1.500 小时"_s).value_or(-1), 3 * kHour / 2);
            const qint64 inCondition = models::parsePortableMoment(u"1.500 h ago"_s).value_or(-1);
            QCOMPARE((QDateTime::currentMSecsSinceEpoch() - inCondition) / kHour, 1);
        }
        const Translation chinese(u"zh_CN"_s);
        QCOMPARE(models::localDuration(u"5 min"_s), u"5 分钟"_s);
        QCOMPARE(models::localDuration(u"3601 s"_s), u"3601 s"_s);
        QCOMPARE(models::localDuration(u"5000"_s), u"5000"_s);
    }

    void restoredTabsFollowTheLanguage() {
        tests::ShellRig rig;
        rig.window->go(tests::ShellRig::at("dev", "send", "orders", "Send to orders"));
        rig.page()->type(u"mine"_s);
        rig.window->goInNewTab(tests::ShellRig::at("dev", "overview"));
        rig.quit();
        QFile file(rig.path()); // Older files name no language.
        QVERIFY(file.open(QIODevice::ReadWrite));
        const QByteArray saved = file.readAll();
        const QByteArray older = QByteArray(saved).replace("\"language\":\"en\",", "");
        QVERIFY(older != saved && file.resize(0) && file.write(older) == older.size() && file.flush());
        rig.restart();
        QCOMPARE(rig.titles().first(), u"Send to orders"_s);

        ui::shell::prepareLanguage(u"de"_s);
        const Translation german(u"de"_s);
        rig.quit();
        QVERIFY(QFile::remove(rig.path()));
        file.close();
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(saved) == saved.size() && file.flush());
        rig.restart();
        QCOMPARE(rig.titles().first(), u"orders"_s);
        QCOMPARE(rig.window->tabs().first()->label().note, u"Entwurf"_s);
        rig.window->showTab(rig.window->tabs().first());
        QCOMPARE(rig.page()->draft(), u"mine"_s);
    }

    void shownDurationsCanBeTypedAgain() {
        for (const QString& code : {u"de"_s, u"zh_CN"_s}) {
            QLocale::setDefault(QLocale(code));
            const Translation translation(code);
            for (const qint64 ms : {23LL, 1500LL, 90'000LL, 8'040'000LL, 86'400'000LL, 97'200'000LL, 86'400'000'000LL})
                QCOMPARE(models::parseDuration(models::format::duration(ms)).value_or(-1), ms);
            for (const qint64 ms : {14'000LL, 180'000LL, 7'200'000LL, 86'400'000LL, 432'000'000LL})
                QCOMPARE(models::parseMoment(models::format::age(ms), 1'000'000'000).value_or(-1), 1'000'000'000 - ms);
        }
        QLocale::setDefault(QLocale(QLocale::German));
        QCOMPARE(models::parseDuration(u"1.500 ms"_s).value_or(-1), 1500);
        QCOMPARE(models::parseDuration(u"1,500 s"_s).value_or(-1), 1500);
        {
            const models::language::InEnglish english;
            QCOMPARE(models::parseDuration(u"1.500 s"_s).value_or(-1), 1500);
        }
        QLocale::setDefault(QLocale(QLocale::English));
        QCOMPARE(models::parseDuration(u"1.500 s"_s).value_or(-1), 1500);
    }
};

SAMSA_TEST(LanguageTest)
#include "language_test.moc"
