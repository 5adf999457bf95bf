// Every page in every state, both themes, two sizes, three languages (the scale is the process's: see CMakeLists.txt). README.md says how
// a page or a dialog joins.
#include "models/base/format.h"
#include "models/base/language.h"
#include "models/maintenance/throttle_notes.h"
#include "tests/support/test_registry.h"
#include "tests/ui/lab/fake_lab.h"
#include "tests/ui/walk/clicks.h"
#include "tests/ui/walk/dialogs.h"
#include "tests/ui/walk/faults.h"
#include "tests/ui/walk/long_english.h"
#include "tests/ui/walk/page_rules.h"
#include "ui/changes/settings_editor.h"
#include "ui/compose/compose_fields.h"
#include "ui/lab/page_specs.h"
#include "ui/query/query_bar.h"
#include "ui/shell/other_page_commands.h"
#include "ui/shell/window_language.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/notice_bar.h"
#include "ui/widgets/table_view.h"

#include <QApplication>
#include <QComboBox>
#include <QDir>
#include <QElapsedTimer>
#include <QFileDialog>
#include <QLineEdit>
#include <QRegularExpression>
#include <QTest>
#include <QTimer>
#include <QTranslator>
#include <cstdio>

using namespace tests;
using namespace Qt::StringLiterals;

const QStringList kStateNames{u"empty"_s, u"loading"_s, u"failed"_s, u"full"_s};

const QStringList kLabKinds =
    u"experiments checkup fault-scripts traffic client-connections client-checkup segments metadata-log"_s.split(u' ');

class WalkTest : public QObject {
    Q_OBJECT
    struct Place {
        QString kind;
        QString name = {};
        QString label = {}; ///< It tells the views of one kind apart.
        QMap<QString, QString> view = {};
    };
    QTranslator m_english;
    /// With SAMSA_TEST_LANGUAGE=de, `everywhere` and `theLab` run in that language alone.
    const QString m_realLanguage = qEnvironmentVariable("SAMSA_TEST_LANGUAGE");
    std::optional<models::language::Translation> m_translation;
    QMap<QString, bool> m_kinds; ///< The pages of a cluster, and whether each is about a topic.
    QString m_how;               ///< The language, theme, size and state.
    bool m_checksFocus = false;
    QSet<QString> m_faults;
    int m_views = 0;

    /// SAMSA_TEST_TEXT_SCALE=1.5 enlarges the text as the setting does, in a window of the same size.
    static void applyTheme(bool dark) {
        auto theme = ui::theme::make(dark ? ui::theme::Scheme::Dark : ui::theme::Scheme::Light);
        theme.textScale = qEnvironmentVariable("SAMSA_TEST_TEXT_SCALE", u"1"_s).toDouble();
        ui::theme::apply(theme);
    }

    /// A fault that many views have is printed once, with the first of them.
    void report(const QString& where, const QString& fault) {
        static const QRegularExpression number(u"\\d+"_s);
        if (const QString kind = QString(fault).remove(number); !m_faults.contains(kind)) {
            m_faults.insert(kind);
            std::fprintf(stderr, "%s: %s\n", qPrintable(where), qPrintable(fault));
        }
    }

    void look(Stage& stage, const QString& what, QWidget* part = nullptr) {
        Stage::settle();
        QWidget* root = part != nullptr ? part : &stage.main();
        const QString where = m_how + u' ' + what;
        ++m_views;
        QStringList faults = layoutFaults(root, stage.data()) + nameFaults(root) + cutTextFaults(root);
        if (part == nullptr)
            faults += headerFaults(stage.main());
        if (m_checksFocus)
            faults += focusFaults(root);
        for (const auto& fault : faults)
            report(where, fault);
        if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty())
            root->window()->grab().save(folder + u'/' + QString(where).replace(u' ', u'-').replace(u'/', u'_') +
                                        u".png"_s);
    }

    [[nodiscard]] QList<Place> placesIn(State state) const {
        QList<Place> places{{u"messages"_s, u"orders"_s},
                            {u"topic-settings"_s, u"orders"_s, u"compaction"_s, {{u"compaction"_s, u"1"_s}}},
                            {u"state"_s, {}, u"compare"_s, {{u"show"_s, u"compare"_s}}},
                            {u"groups"_s, Stage::hostileGroup(), u"one"_s},
                            {u"access"_s,
                             u"User:"_s + Stage::hostileGroup(),
                             u"one"_s,
                             {{u"resource"_s, u"Topic"_s}, {u"of"_s, Stage::longTopic()}}}};
        for (const auto& [kind, aboutTopic] : m_kinds.asKeyValueRange())
            // The lab's pages all say the same about a remote cluster, and lookAtLab() shows them on a local one.
            if (kind != u"messages" && !kLabKinds.sliced(1).contains(kind))
                places.append({kind, aboutTopic ? Stage::longTopic() : QString()});
        places.append({ui::shell::kAllClusters});
        if (state == State::Full)
            places.append({u"brokers"_s, {}, u"moves"_s, {{u"show"_s, u"moves"_s}}});
        if (state == State::Empty)
            places << Place{u"welcome"_s} << Place{u"gallery"_s} << Place{u"manual"_s, u"first-steps"_s};
        return places;
    }

    /// Each scale sees both sizes in each language. The themes, which change no size, take turns.
    void walk(State state, const QString& language, const QString& stateName) {
        Stage stage(state);
        bool dark = (language == u"long") != (qEnvironmentVariable("QT_SCALE_FACTOR") == u"1.25");
        for (const QSize size : {QSize(1440, 900), QSize(1024, 640)}) {
            applyTheme(dark);
            stage.resize(size);
            m_how = u"%1 %2 %3x%4 %5"_s.arg(language, dark ? u"dark"_s : u"light"_s)
                        .arg(size.width())
                        .arg(size.height())
                        .arg(stateName);
            m_checksFocus = language == u"English" && size.width() == 1440; // It looks the same in every language.
            dark = !dark;
            for (const auto& place : placesIn(state)) {
                stage.go(place.kind, place.name, place.view);
                look(stage, (place.kind + u' ' + place.label).trimmed());
            }
            if (state != State::Full)
                continue;
            stage.goLocal(u"overview"_s);
            look(stage, u"overview local"_s);
            lookAtMessages(stage);
            lookAtForms(stage);
            lookAtDialogs(stage);
            for (const bool unlocked : {false, true}) {
                stage.goProduction(unlocked);
                look(stage, unlocked ? u"production unlocked"_s : u"production locked"_s);
            }
        }
        if (state == State::Full)
            lookAtCrowdedWindow(stage);
        for (const auto& problem : stage.actions().problems())
            report(m_how, problem);
    }

    void lookAtLab(Stage& stage) {
        auto* lab = ui::lab::labOf(stage.services(), stage.services().session(u"local:local"_s));
        const auto visit = [&](const QString& kind, const QString& name = {}) {
            stage.main().go({u"local:local"_s, kind, name, {}});
            qobject_cast<ui::lab::LabPage*>(stage.main().page())->poll();
            for (int round = 0; round < 2; ++round) { // An answer may lead to another call.
                QVERIFY(QTest::qWaitFor([lab] { return !lab->isBusy(); }, 60'000));
                Stage::settle();
            }
        };
        for (const auto& [state, fake] : {std::pair(u"failed"_s, FakeLab::failing()),
                                          {u"empty"_s, FakeLab::untouched()},
                                          {u"full"_s, FakeLab::busy(50, Stage::longTopic())}}) {
            lab->setCaller(FakeLab::callerOf(fake));
            for (const auto& kind : state == u"failed" ? kLabKinds.first(1) : kLabKinds) {
                visit(kind, kind == u"segments" ? u"orders"_s : QString());
                look(stage, u"lab %1 %2"_s.arg(state, kind));
            }
        }
        visit(u"traffic"_s, Stage::longTopic());
        stage.main().page()->findChild<ui::widgets::TableView*>()->selectKey(u"3"_s);
        visit(u"traffic"_s, Stage::longTopic());
        look(stage, u"lab duplicate"_s);
        visit(u"experiments"_s);
        for (const char* action :
             {"experiments.fault", "experiments.chaos", "experiments.snapshot", "experiments.advance"}) {
            press(action)(stage);
            QVERIFY(QTest::qWaitFor([lab] { return !lab->isBusy(); }, 60'000));
            auto* dialog = qobject_cast<ui::widgets::Dialog*>(overIn(stage.main()));
            QVERIFY2(dialog, action);
            look(stage, QLatin1String(action), dialog);
            dialog->dismiss();
            Stage::settle();
        }
        lab->setCaller(FakeLab::callerOf(FakeLab::untouched()));
    }

    void lookAtDialogs(Stage& stage) {
        for (const auto& over : overs()) {
            if (over.local)
                stage.goLocal(QLatin1String(over.kind));
            else
                stage.go(QLatin1String(over.kind), over.onTopic ? Stage::longTopic() : QString());
            over.open(stage);
            Stage::settle();
            if (auto* shown = overIn(stage.main()))
                look(stage, QLatin1String(over.name), shown);
            else
                report(m_how, QLatin1String(over.name) + u" did not open"_s);
            while (auto* any = overIn(stage.main())) {
                if (auto* dialog = qobject_cast<ui::widgets::Dialog*>(any))
                    dialog->dismiss();
                else if (any->isWindow())
                    any->close();
                else
                    stage.main().palette().dismiss();
                Stage::settle();
            }
        }
    }

    void lookAtMessages(Stage& stage) {
        stage.go(u"messages"_s, u"orders"_s);
        for (auto* choice : stage.main().page()->findChildren<ui::widgets::SegmentedChoice*>()) {
            for (const int index : {1, 2, 0}) {
                choice->setCurrent(index);
                emit choice->chosen(index);
                look(stage, u"messages inspector %1"_s.arg(index));
            }
        }
        auto* bar = stage.main().page()->findChild<ui::query::QueryBar*>();
        const auto before = bar->query();
        bar->setQuery({.topics = {u"orders"_s, Stage::longTopic()},
                       .text = u"customer-7"_s,
                       .since = u"2 h ago"_s,
                       .partitions = {0, 1, 4},
                       .uncommitted = true,
                       .bytesMax = 1'000'000'000});
        look(stage, u"messages with every chip"_s);
        bar->setQuery(before);
    }

    /// Pages that look different once something was chosen on them.
    void lookAtForms(Stage& stage) {
        stage.go(u"send"_s, u"orders"_s);
        const auto folds = stage.main().page()->findChildren<ui::compose::Fold*>();
        for (qsizetype i = 0; i < folds.size(); ++i) {
            if (!folds[i]->isVisible())
                continue;
            folds[i]->setOpen(true);
            look(stage, u"send with fold %1"_s.arg(i));
            folds[i]->setOpen(false);
        }
        stage.go(u"copy"_s, u"orders-again"_s,
                 {{u"source"_s, stage.cluster()},
                  {u"topic"_s, u"orders"_s},
                  {u"since"_s, u"2 h ago"_s},
                  {u"mask"_s, u"value.customer.iban=last4"_s}});
        for (auto* button : stage.main().page()->findChildren<ui::widgets::Button*>())
            if (button->text() == QCoreApplication::translate("ui::sending::EditsPanel", "Add a change"))
                button->click();
        look(stage, u"copy with a mask and a change"_s);
        // A replay whose target begins no transaction.
        for (const auto* id : {u"copy.plain", u"copy.pause", u"copy.stop"})
            stage.actions().find(QString::fromUtf16(id))->setVisible(true);
        look(stage, u"copy without transactions"_s);

        stage.go(u"topic-settings"_s, u"orders"_s, {{u"compaction"_s, u"1"_s}});
        auto* editor = stage.main().page()->findChild<ui::changes::SettingsEditor*>();
        editor->model()->stageEdit(u"min.cleanable.dirty.ratio"_s, u"0.3"_s);
        look(stage, u"compaction with an edit"_s);
        editor->discard();
    }

    void lookAtCrowdedWindow(Stage& stage) {
        for (int i = 0; i < 20; ++i)
            stage.main().goInNewTab(
                {stage.cluster(), u"partitions"_s, u"topic-%1"_s.arg(i + 2, 5, 10, QLatin1Char('0')), {}});
        for (int i = 0; i < 3; ++i)
            stage.main().addTask({stage.cluster(), u"Replaying to "_s + Stage::longTopic(),
                                  [] { return ui::shell::TaskProgress{0.28, u"2,800 of 10,000"_s}; }, [] {}});
        look(stage, u"many tabs and tasks"_s);
        stage.resize({1440, 900});
        look(stage, u"many tabs and tasks, wide"_s);
    }

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        Q_INIT_RESOURCE(samsa_translations);
        QVERIFY(m_english.load(u":/samsa/translations/samsa_en.qm"_s));
        QCoreApplication::installTranslator(&m_english);
        if (!m_realLanguage.isEmpty()) {
            QCOMPARE(ui::shell::prepareLanguage(m_realLanguage).code, m_realLanguage);
            m_translation.emplace(m_realLanguage);
        }
        Stage stage(State::Loading);
        ui::shell::PageRegistry pages;
        QTemporaryDir home;
        models::workbench::Services services;
        app::desktop::registerPages(pages, services);
        for (const auto& entry : pages.entries())
            if (!entry.title.isEmpty() || !entry.subTab.title.isEmpty())
                m_kinds.insert(entry.kind, entry.about == ui::shell::kAboutTopic);
        QVERIFY(m_kinds.size() >= 20);
    }

    void everyDeclaredCommandIsAnActionOfItsPage() {
        Stage stage(State::Empty);
        ui::shell::PageRegistry pages;
        app::desktop::registerPages(pages, stage.services());
        QStringList declared;
        for (const auto& page : pages.entries()) {
            for (const auto& command : page.commands) {
                stage.go(page.kind);
                const auto actions = stage.actions().actionsIn(page.kind);
                const auto action = std::ranges::find(actions, command.id, &ui::shell::Action::id);
                QVERIFY2(action != actions.end(), qPrintable(command.id));
                QCOMPARE((*action)->text(), command.text);
                declared.append(command.id);
            }
        }
        for (const auto* id : {u"schemas.new", u"brokers.assign", u"brokers.reassign", u"brokers.balance"})
            QVERIFY(declared.contains(QStringView(id)));

        stage.go(u"overview"_s);
        QCOMPARE(ui::shell::commandsOfOtherPages(stage.main(), pages).size(), declared.size());
    }

    void oneClickOpensARow() {
        Stage stage(State::Full);
        stage.resize({1440, 900});
        QStringList faults;
        for (const auto& place : placesIn(State::Full))
            for (const auto& fault : rowFaults(stage, [&] { stage.go(place.kind, place.name, place.view); }))
                faults.append(place.kind + u": "_s + fault);
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }

    void aTopicHasTheSameCommandsOnEachSubTab() {
        Stage stage(State::Full);
        ui::shell::PageRegistry pages;
        app::desktop::registerPages(pages, stage.services());
        for (const QSize size : {QSize(1440, 900), QSize(1024, 700)}) {
            stage.resize(size);
            const QStringList faults = topicCommandFaults(stage, pages, u"orders"_s);
            QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
        }
        stage.go(u"messages"_s, u"orders"_s);
        QVERIFY(stage.actions().find(u"messages.delete"_s)->shortcut().isEmpty());
    }

    void aNoticeGoesWhenItIsNoLongerTrue() {
        Stage stage(State::Empty);
        stage.go(u"overview"_s);
        auto& services = stage.services();
        const auto* notice = stage.main().findChild<ui::widgets::NoticeBar*>();
        using Kind = models::problems::Problem::Kind;
        const auto report = [&](Kind kind, models::alerts::Status status) {
            emit services.alertReported(
                stage.cluster(),
                models::alerts::makeEvent({}, models::alerts::defaultRule(kind), status, u"text"_s, 1));
        };
        report(Kind::Disk, models::alerts::Status::Firing);
        stage.go(u"alerts"_s); // This page shows the resolution itself, so no second notice replaces the first.
        report(Kind::Certificate, models::alerts::Status::Resolved);
        QVERIFY(notice->isVisible());
        report(Kind::Disk, models::alerts::Status::Resolved);
        QVERIFY(!notice->isVisible());

        stage.go(u"overview"_s);
        emit services.alertsBlocked(stage.cluster(), u"Unlock the vault."_s);
        emit services.alertsUnblocked(stage.cluster(), u"Another problem."_s);
        QVERIFY(notice->isVisible());
        emit services.alertsUnblocked(stage.cluster(), u"Unlock the vault."_s);
        QVERIFY(!notice->isVisible());
    }

    void aThrottleThatIsStillSetIsShownAndHoldsUpQuitting() {
        Stage stage(State::Empty);
        const models::client::ConfigResource broker{models::client::ResourceKind::Broker, u"1"_s};
        models::maintenance::holdThrottleNotes(*stage.services().database, stage.cluster(),
                                               {{broker, u"leader.replication.throttled.rate"_s, u"100000"_s, {}}})
            .waitForFinished();
        stage.go(u"overview"_s);
        const auto shown = [&stage] {
            return std::ranges::count(stage.main().page()->header().pills, u"throttle still set"_s,
                                      &ui::shell::Pill::text);
        };
        QTRY_COMPARE_WITH_TIMEOUT(shown(), 1, 30'000);
        QVERIFY(!stage.main().close());
        auto* question = overIn(stage.main());
        QVERIFY(question && question->accessibleName() == u"Quit while a throttle is set?");
        Stage::settle();
        if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty())
            stage.main().grab().save(folder + u"/quit with a throttle.png"_s);
        QVERIFY(!stage.main().close());
        QCOMPARE(overIn(stage.main()), question);
    }

    void anExportLeavesAnAuditEntry() {
        Stage stage(State::Full);
        stage.go(u"messages"_s, u"orders"_s);
        QTRY_VERIFY_WITH_TIMEOUT(stage.actions().find(u"messages.export"_s)->isEnabled(), 30'000);
        const QTemporaryDir folder;
        const QString path = folder.filePath(u"orders.ndjson"_s);
        QTimer::singleShot(0, this, [&] {
            auto* dialog = stage.main().findChild<QFileDialog*>();
            dialog->findChild<QLineEdit*>(u"fileNameEdit"_s)->setText(path);
            static_cast<QDialog*>(dialog)->accept();
        });
        press("messages.export")(stage);
        for (auto* format : overIn(stage.main())->findChildren<QComboBox*>())
            format->setCurrentIndex(std::max(0, format->findText(u"JSON lines, as printed"_s, Qt::MatchStartsWith)));
        QTest::keyClick(overIn(stage.main()), Qt::Key_Return);
        const auto newest = [&stage] { return stage.services().audit->newest(stage.cluster(), 1).result()->value(0); };
        QTRY_COMPARE_WITH_TIMEOUT(newest().kind, u"ExportMessages"_s, 30'000);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(newest().target, u"orders"_s);
        QCOMPARE(newest().detail,
                 u"Saved %1 messages to %2"_s.arg(models::format::count(file.readAll().count('\n')), path));
    }

    void theLab_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<QSize>("size");
        if (m_translation) {
            QTest::newRow(qPrintable(m_realLanguage)) << m_realLanguage << QSize(1024, 640);
            return;
        }
        QTest::newRow("English") << u"English"_s << QSize(1440, 900);
        QTest::newRow("long") << u"long"_s << QSize(1024, 640);
        QTest::newRow("mirrored") << u"mirrored"_s << QSize(1024, 640);
    }

    /// The lab's pages have states of their own, and need a local cluster.
    void theLab() {
        QFETCH(QString, language);
        QFETCH(QSize, size);
        LongEnglish longer(&m_english);
        if (language == u"long")
            QCoreApplication::installTranslator(&longer);
        QGuiApplication::setLayoutDirection(language == u"mirrored" ? Qt::RightToLeft : Qt::LeftToRight);
        m_faults.clear();
        m_how = language;
        m_checksFocus = language == u"English";
        Stage stage(State::Full);
        applyTheme(language == u"long");
        stage.resize(size);
        lookAtLab(stage);
        for (const auto& problem : stage.actions().problems())
            report(m_how, problem);
        QCoreApplication::removeTranslator(&longer);
        QGuiApplication::setLayoutDirection(Qt::LeftToRight);
        QVERIFY2(m_faults.isEmpty(), qPrintable(u"%1 different faults are listed above"_s.arg(m_faults.size())));
    }

    void everywhere_data() {
        QTest::addColumn<QString>("language");
        QTest::addColumn<int>("state");
        for (const QString& language :
             m_translation ? QStringList{m_realLanguage} : u"English long mirrored"_s.split(u' '))
            for (int state = 0; state < kStateNames.size(); ++state)
                QTest::addRow("%s-%s", qPrintable(language), qPrintable(kStateNames[state])) << language << state;
    }

    void everywhere() {
        QFETCH(QString, language);
        QFETCH(int, state);
        LongEnglish longer(&m_english);
        if (language == u"long")
            QCoreApplication::installTranslator(&longer);
        QGuiApplication::setLayoutDirection(language == u"mirrored" ? Qt::RightToLeft : Qt::LeftToRight);
        QElapsedTimer timer;
        timer.start();
        m_views = 0;
        m_faults.clear();
        walk(static_cast<State>(state), language, kStateNames[state]);
        QCoreApplication::removeTranslator(&longer);
        QGuiApplication::setLayoutDirection(Qt::LeftToRight);
        qInfo("%d views in %lld ms", m_views, static_cast<long long>(timer.elapsed()));
        QVERIFY2(m_faults.isEmpty(), qPrintable(u"%1 different faults are listed above"_s.arg(m_faults.size())));
    }
};

SAMSA_TEST(WalkTest)
#include "walk_test.moc"
