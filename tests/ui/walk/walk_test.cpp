// Every page in every state, both themes, two sizes, three languages (the scale is the process's: see CMakeLists.txt). README.md says how
// a page or a dialog joins.
#include "models/base/format.h"
#include "models/maintenance/throttle_notes.h"
#include "tests/support/test_registry.h"
#include "tests/ui/walk/connection_states.h"
#include "tests/ui/walk/faults.h"
#include "tests/ui/walk/stage.h"
#include "ui/changes/settings_editor.h"
#include "ui/charts/time_chart.h"
#include "ui/groups/protocol_dialog.h"
#include "ui/localcluster/close_dialog.h"
#include "ui/localcluster/start_cluster_dialog.h"
#include "ui/localcluster/users_dialog.h"
#include "ui/maintenance/brokers_page.h"
#include "ui/messages/message_view.h"
#include "ui/messages/messages_page.h"
#include "ui/shell/other_page_commands.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"
#include "ui/widgets/dialog.h"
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

namespace {

/// English 40 % longer, as German or Finnish would be. Keys stay keys.
class LongEnglish : public QTranslator {
public:
    explicit LongEnglish(const QTranslator* english) : m_english(english) {}
    bool isEmpty() const override { return false; }
    QString translate(const char* context, const char* source, const char* note, int n) const override {
        QString text = m_english->translate(context, source, note, n);
        if (text.isEmpty())
            text = QString::fromUtf8(source);
        static const QRegularExpression key(u"^((Ctrl|Shift|Alt|Meta)[+ ].*|F\\d+|Esc|Enter|Tab|Menu|Del|[\\d,]+|.{0,1})$"_s);
        if (key.match(text).hasMatch())
            return text;
        static const QString more = u" Wörter Żółć more text and yet more of it"_s.repeated(20);
        return text + more.left(std::max<qsizetype>(2, text.size() * 2 / 5));
    }

private:
    const QTranslator* m_english;
};

/// Something that stands over a page: how it is opened once its page is shown.
struct Over {
    const char* name;
    const char* kind;
    bool onTopic; ///< on the page of one topic
    std::function<void(Stage&)> open;
    bool local = false; ///< on the local cluster
};

std::function<void(Stage&)> press(const char* action) {
    return [action](Stage& stage) {
        ui::shell::Action* found = nullptr; // pages of several clusters bring their own: the shown one's
        for (auto* one : stage.actions().actionsIn(stage.main().place().kind))
            if (one->id() == QLatin1String(action))
                found = one;
        QVERIFY2(found, action);
        QVERIFY2(found->isEnabled(), action);
        found->trigger();
    };
}

QWidget* overIn(QWidget& main) {
    QWidget* top = nullptr; // a dialog may have opened another
    for (auto* dialog : main.findChildren<ui::widgets::Dialog*>(Qt::FindDirectChildrenOnly))
        if (dialog->isVisible())
            top = dialog;
    if (top)
        return top;
    auto& palette = static_cast<ui::shell::MainWindow&>(main).palette();
    return palette.isVisible() ? &palette : nullptr;
}

const QList<Over>& overs() {
    static const QList<Over> all{
        {"create topic", "topics", false, press("topics.create")},
        {"add partitions", "topics", true, press("topics.partitions")},
        {"purge", "topics", true, press("topics.purge")},
        {"one setting of many topics", "topics", true, press("topics.setting")},
        {"move partitions", "topics", true, press("topics.move")},
        {"move partitions of a broker", "brokers", false, press("brokers.move")},
        {"place replicas by hand", "brokers", false, press("brokers.assign")},
        {"reassign from a file", "brokers", false, press("brokers.reassign")},
        {"balance by size", "brokers", false, press("brokers.balance")},
        {"set a throttle", "brokers", false, press("brokers.throttle")},
        {"move replicas", "brokers", false,
         [](Stage& stage) {
             for (auto* table : stage.main().page()->findChildren<ui::widgets::TableView*>())
                 if (table->accessibleName() == ui::maintenance::BrokersPage::tr("Log directories"))
                     table->selectKey(u"1:/data/a"_s);
             press("brokers.moveReplicas")(stage);
         }},
        {"topology of a streams group", "groups", false,
         [](Stage& stage) {
             stage.go(u"groups"_s, u"group-00001"_s);
             press("groups.details")(stage);
         }},
        {"deliveries of a share group", "groups", false,
         [](Stage& stage) {
             auto* idle = new models::session::ClusterSession({}, &stage.main()); // a connected one would be asked
             models::session::Group group;
             group.id = Stage::hostileGroup();
             group.type = u"share"_s;
             (new ui::groups::ProtocolDialog(idle, stage.services().changes(stage.cluster()), group, &stage.main()))
                 ->open();
         }},
        {"add a quota", "quotas", false, press("quotas.add")},
        {"edit a setting", "topics", true,
         [](Stage& stage) {
             for (auto* table : stage.main().page()->findChildren<ui::widgets::TableView*>())
                 if (table->isVisible() && table->selectKey(Stage::longTopic() + u"/retention.ms"_s))
                     QTest::keyClick(table, Qt::Key_Return);
             auto* dialog = stage.main().findChild<ui::widgets::Dialog*>(QString(), Qt::FindDirectChildrenOnly);
             QVERIFY(dialog);
             QCOMPARE(dialog->accessibleName(),
                      u"retention.ms"_s); // the setting's name goes to the cluster, not the row's key
         }},
        {"compare messages", "messages", false,
         [](Stage& stage) {
             ui::messages::MessageView* view = nullptr; // the list, not what a search found
             for (auto* one : stage.main().page()->findChildren<ui::messages::MessageView*>())
                 view = one->isVisible() ? one : view;
             QVERIFY(view);
             QTest::keyClick(view, Qt::Key_Up);
             QTest::keyClick(view, Qt::Key_Up, Qt::ShiftModifier);
             QCOMPARE(view->selectedCount(), 2);
             press("messages.compare")(stage);
             QTRY_VERIFY(stage.main().findChild<ui::widgets::Dialog*>(QString(), Qt::FindDirectChildrenOnly));
         }},
        {"search more topics", "messages", false, press("messages.searchTopics")},
        {"a dropped schema file", "messages", false,
         [](Stage& stage) {
             qobject_cast<ui::messages::MessagesPage*>(stage.main().page())->offerSchemaFile(u"order.avsc"_s);
         }},
        {"reset offsets", "groups", false,
         [](Stage& stage) {
             for (auto* table : stage.main().page()->findChildren<ui::widgets::TableView*>())
                 if (table->isVisible())
                     table->selectKey(Stage::hostileGroup());
             press("groups.reset")(stage);
         }},
        {"lag alert", "groups", false,
         [](Stage& stage) {
             for (auto* table : stage.main().page()->findChildren<ui::widgets::TableView*>())
                 if (table->isVisible())
                     table->selectKey(Stage::hostileGroup());
             press("groups.alert")(stage);
         }},
        {"add an alert rule", "alerts", false, press("alerts.add")},
        {"silence alerts", "alerts", false, press("alerts.silence")},
        {"set up a webhook", "alerts", false, press("alerts.webhook")},
        {"edit a wish", "settings", false,
         [](Stage& stage) {
             auto* table = stage.main().page()->findChild<ui::widgets::TableView*>();
             QVERIFY(table->selectKey(u"log.cleaner.min.cleanable.ratio"_s));
             QTest::keyClick(table, Qt::Key_Return);
         }},
        {"edit a secret", "settings", false,
         [](Stage& stage) {
             auto* table = stage.main().page()->findChild<ui::widgets::TableView*>();
             QVERIFY(table->selectKey(u"ssl.keystore.password"_s));
             QTest::keyClick(table, Qt::Key_Return);
         }},
        {"a setting that is read-only", "settings", false,
         [](Stage& stage) {
             auto* table = stage.main().page()->findChild<ui::widgets::TableView*>();
             QVERIFY(table->selectKey(u"a.broker.setting.with.a.rather.long.name.2"_s));
             QTest::keyClick(table, Qt::Key_Return);
         }},
        {"add a rule", "access", false, press("access.add")},
        {"add a user", "access", false, press("access.addUser")},
        {"register a schema", "schemas", false, press("schemas.new")},
        {"a new version", "schemas", false, press("schemas.add")},
        {"compatibility", "schemas", false, press("schemas.level")},
        {"add a connection", "welcome", false, press("file.addConnection")},
        {"connection with everything", "welcome", false, showConnection},
        {"connection test running", "welcome", false, showTestRunning},
        {"connection test failed", "welcome", false, showTestFailed},
        {"connection test warned", "welcome", false, showTestWarned},
        {"connection test good", "welcome", false, showTestGood},
        {"certificate", "welcome", false, showCertificate},
        {"remove a connection", "welcome", false, showRemove},
        {"make a vault", "welcome", false, showNewVault},
        {"change the master password", "welcome", false, showChangeVault},
        {"unlock the vault", "welcome", false, showLockedVault},
        {"unlock production", "welcome", false, showUnlock},
        {"start a cluster", "welcome", false, press("file.startCluster")},
        {"start a cluster with more", "welcome", false,
         [](Stage& stage) {
             press("file.startCluster")(stage);
             for (auto* button : overIn(stage.main())->findChildren<ui::widgets::Button*>())
                 if (button->isVisible() &&
                     button->action()->text() == ui::localcluster::StartClusterDialog::tr("More settings"))
                     return button->action()->trigger();
             QFAIL("no more settings");
         }},
        {"settings of a cluster", "overview", false,
         [](Stage& stage) {
             models::localcluster::StartOptions now;
             now.name = u"local"_s;
             now.settings = {{u"num.partitions"_s, u"12"_s}};
             now.listen = {{u"EXTERNAL://172.17.0.1:19112"_s, u"host.docker.internal:19112"_s}};
             (new ui::localcluster::StartClusterDialog(now, true, &stage.main()))->open();
         },
         true},
        {"users of a cluster", "overview", false,
         [](Stage& stage) {
             const QString folder = u"/home/anna/.local/share/samsa/clusters/local/security/"_s;
             (new ui::localcluster::UsersDialog(
                  u"local"_s,
                  {folder + u"users.json"_s,
                   {{u"admin"_s, u"a"_s, folder + u"admin.properties"_s, folder + u"admin.conf"_s},
                    {u"alice"_s, u"b"_s, folder + u"alice.properties"_s, folder + u"alice.conf"_s}}},
                  &stage.main()))
                 ->open();
         },
         true},
        {"close while it is used", "overview", false,
         [](Stage& stage) {
             (new ui::localcluster::CloseDialog({u"local"_s, u"demo"_s},
                                                {u"172.17.0.2"_s, u"java"_s, u"kcat"_s, u"python3"_s}, &stage.main()))
                 ->open();
         },
         true},
        {"delete a cluster", "overview", false,
         [](Stage& stage) {
             press("local.delete")(stage);
             QTRY_VERIFY_WITH_TIMEOUT(overIn(stage.main()), 30'000);
         },
         true},
        {"an interrupted replay", "topics", false,
         [](Stage& stage) {
             ui::shell::Task task{u"Replay orders to orders-again"_s,
                                  u"interrupted"_s,
                                  ui::theme::Tone::Warn,
                                  [] { return u"12,000 messages arrived as of 2026-11-26 14:00:00."_s; },
                                  {}};
             for (const auto* choice : {"Continue…", "Start over…", "Forget"})
                 task.choices.append({QString::fromUtf8(choice), [] {}});
             (new ui::shell::JobsDialog(nullptr, {task}, &stage.main()))->open();
         }},
        {"every key", "topics", false, press("help.keys")},
        {"what runs", "topics", false, press("view.jobs")},
        {"log of a broker", "overview", false, press("overview.log"), true},
        {"palette", "topics", false, press("go.palette")},
        {"plan", "gallery", false, press("gallery.plan")},
        {"chart as a table", "overview", false,
         [](Stage& stage) {
             for (auto* chart : stage.main().page()->findChildren<ui::charts::TimeChart*>())
                 return chart->showAsTable();
         }},
    };
    return all;
}

} // namespace

class WalkTest : public QObject {
    Q_OBJECT
    QTranslator m_english;
    QStringList m_faults;
    int m_views = 0;

    void look(Stage& stage, QWidget* root, const QString& where, bool focusToo) {
        ++m_views;
        QStringList faults = layoutFaults(root, stage.data()) + nameFaults(root);
        if (focusToo)
            faults += focusFaults(root);
        for (const auto& fault : faults)
            m_faults.append(where + u": "_s + fault);
        if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty())
            stage.main().grab().save(folder + u'/' + QString(where).replace(u' ', u'-').replace(u'/', u'_') + u".png"_s);
    }

    void walk(State state, const QString& language, const QString& stateName) {
        Stage stage(state);
        struct Place {
            QString kind, name;
            bool local = false;
        };
        QList<Place> places{{u"overview"_s, {}}, {u"topics"_s, {}}, {u"messages"_s, u"orders"_s}, {u"groups"_s, {}}, {u"topics"_s, Stage::longTopic()}, {u"compaction"_s, u"orders"_s}, {u"compaction"_s, Stage::longTopic()}, {u"groups"_s, Stage::hostileGroup()},
            {u"access"_s, {}}, {u"access"_s, u"User:"_s + Stage::hostileGroup()}, {u"access"_s, u"users"_s}};
        // Every listed page joins by being registered; these two are not of a cluster.
        for (const auto& kind : kinds)
            if (std::none_of(places.begin(), places.end(), [&](const Place& place) { return place.kind == kind; }))
                places.append({kind, {}});
        if (state == State::Full)
            places += {{u"overview"_s, {}, true}, {u"brokers"_s, u"moves"_s}};
        if (state == State::Empty)
            places += {{u"welcome"_s, {}}, {u"gallery"_s, {}}};
        for (const bool dark : {false, true}) {
            ui::theme::apply(ui::theme::make(dark ? ui::theme::Scheme::Dark : ui::theme::Scheme::Light));
            for (const QSize size : {QSize(1024, 640), QSize(1440, 900)}) {
                stage.resize(size);
                const QString how = u"%1 %2 %3x%4 %5"_s.arg(language, dark ? u"dark"_s : u"light"_s).arg(size.width()).arg(size.height()).arg(stateName);
                for (const auto& place : places) {
                    if (place.local)
                        stage.goLocal(place.kind);
                    else
                        stage.go(place.kind, place.name);
                    // Focus looks the same in every language; it is looked at once a theme.
                    const QString which = place.local ? u" local"_s : place.name.isEmpty() ? QString() : place.name == u"users" ? u" users"_s : u" one"_s;
                    look(stage, &stage.main(), u"%1 %2%3"_s.arg(how, place.kind, which), language == u"English" && size.width() == 1440);
                }
                if (state != State::Full)
                    continue;
                lookAtForms(stage, how, language == u"English" && size.width() == 1440);
                for (const auto& over : overs()) {
                    if (over.local)
                        stage.goLocal(QLatin1String(over.kind));
                    else
                        stage.go(QLatin1String(over.kind), over.onTopic ? Stage::longTopic() : QString());
                    over.open(stage);
                    Stage::settle();
                    auto* shown = overIn(stage.main());
                    if (!shown) {
                        m_faults.append(u"%1 %2 did not open"_s.arg(how, QLatin1String(over.name)));
                        continue;
                    }
                    look(stage, shown, u"%1 %2"_s.arg(how, QLatin1String(over.name)), language == u"English" && size.width() == 1440);
                    for (auto* any = shown; any; any = overIn(stage.main())) {
                        if (auto* dialog = qobject_cast<ui::widgets::Dialog*>(any))
                            dialog->dismiss();
                        else
                            stage.main().palette().dismiss();
                        Stage::settle();
                    }
                }
                for (const bool unlocked : {false, true}) {
                    stage.goProduction(unlocked);
                    look(stage, &stage.main(), u"%1 production %2"_s.arg(how, unlocked ? u"unlocked"_s : u"locked"_s), language == u"English" && size.width() == 1440);
                }
            }
        }
        const auto problems = stage.actions().problems();
        m_faults += problems;
    }

    /// Pages that look otherwise once something was chosen on them.
    void lookAtForms(Stage& stage, const QString& how, bool focusToo) {
        stage.go(u"send"_s, u"orders"_s);
        for (auto* choice : stage.main().page()->findChildren<QComboBox*>()) {
            if (choice->findData(2) < 0 || choice->count() > 3 || !choice->itemData(0).isValid() || choice->itemData(0).typeId() != QMetaType::Int)
                continue; // what is sent: a range, a file
            choice->setCurrentIndex(choice->findData(2));
            emit choice->activated(choice->currentIndex());
            Stage::settle();
            look(stage, &stage.main(), how + u" send a file"_s, focusToo);
            choice->setCurrentIndex(0);
            emit choice->activated(0);
        }
        // A replay whose target begins no transaction.
        for (auto* action : stage.actions().actionsIn(u"send"_s))
            if (action->id() == u"send.plain" || action->id() == u"send.pause" || action->id() == u"send.stop") {
                action->setRefusal({});
                action->setVisible(true);
            }
        Stage::settle();
        look(stage, &stage.main(), how + u" send without transactions"_s, focusToo);
        stage.go(u"compaction"_s, u"orders"_s);
        if (auto* editor = stage.main().page()->findChild<ui::changes::SettingsEditor*>()) {
            editor->model()->stageEdit(u"min.cleanable.dirty.ratio"_s, u"0.3"_s);
            Stage::settle();
            look(stage, &stage.main(), how + u" compaction with a wish"_s, focusToo);
            editor->discard();
            Stage::settle();
        }
    }

    QStringList kinds;

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        Q_INIT_RESOURCE(samsa_translations);
        QVERIFY(m_english.load(u":/samsa/translations/samsa_en.qm"_s));
        QCoreApplication::installTranslator(&m_english);
        Stage stage(State::Loading);
        ui::shell::PageRegistry pages;
        QTemporaryDir home;
        models::workbench::Services services;
        app::desktop::registerPages(pages, services);
        for (const auto& entry : pages.entries())
            if (!entry.title.isEmpty())
                kinds.append(entry.kind);
        QVERIFY(kinds.size() >= 4);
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

    void aNoticeGoesWhenItIsNoLongerTrue() {
        Stage stage(State::Empty);
        stage.go(u"overview"_s);
        auto& services = stage.services();
        const auto* notice = stage.main().findChild<ui::widgets::NoticeBar*>();
        const auto report = [&](models::alerts::Kind kind, models::alerts::Status status) {
            emit services.alertReported(
                stage.cluster(),
                models::alerts::makeEvent({}, models::alerts::defaultRule(kind), status, 1, u"text"_s, 1));
        };
        report(models::alerts::Kind::Disk, models::alerts::Status::Firing);
        stage.go(u"alerts"_s); // This page shows the resolution itself, so no second notice replaces the first.
        report(models::alerts::Kind::Certificate, models::alerts::Status::Resolved);
        QVERIFY(notice->isVisible());
        report(models::alerts::Kind::Disk, models::alerts::Status::Resolved);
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
        const auto newest = [&stage] { return stage.services().audit->newest(stage.cluster(), 1).result()->value(0); };
        QTRY_COMPARE_WITH_TIMEOUT(newest().kind, u"ExportMessages"_s, 30'000);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(newest().target, u"orders"_s);
        QCOMPARE(newest().detail,
                 u"Saved %1 messages to %2"_s.arg(models::format::count(file.readAll().count('\n')), path));
    }

    void everywhere_data() {
        QTest::addColumn<QString>("language");
        for (const char* language : {"English", "long", "mirrored"})
            QTest::newRow(language) << QString::fromLatin1(language);
    }

    void everywhere() {
        QFETCH(QString, language);
        LongEnglish longer(&m_english);
        if (language == u"long")
            QCoreApplication::installTranslator(&longer);
        QGuiApplication::setLayoutDirection(language == u"mirrored" ? Qt::RightToLeft : Qt::LeftToRight);
        QElapsedTimer timer;
        timer.start();
        m_views = 0;
        m_faults.clear();
        walk(State::Empty, language, u"empty"_s);
        walk(State::Loading, language, u"loading"_s);
        walk(State::Failed, language, u"failed"_s);
        walk(State::Full, language, u"full"_s);
        QCoreApplication::removeTranslator(&longer);
        QGuiApplication::setLayoutDirection(Qt::LeftToRight);
        qInfo("%d views in %lld ms", m_views, static_cast<long long>(timer.elapsed()));
        // The same fault in many views is told once, with the first view.
        static const QRegularExpression number(u"\\d+"_s);
        QMap<QString, std::pair<QString, int>> told;
        for (const auto& fault : m_faults) {
            auto& one = told[fault.section(u": "_s, 1).remove(number)];
            if (one.second++ == 0)
                one.first = fault;
        }
        for (const auto& [first, count] : told)
            std::fprintf(stderr, "%4d x  %s\n", count, qPrintable(first));
        QVERIFY2(m_faults.isEmpty(), qPrintable(QString::number(m_faults.size()) + u" faults, "_s + QString::number(told.size()) + u" different ones: they stand above"_s));
    }
};

SAMSA_TEST(WalkTest)
#include "walk_test.moc"
