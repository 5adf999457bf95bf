// The whole window on a real local broker: selections, the audit page, disk notices and closing.
#include "models/changes/change_service.h"
#include "models/compose/draft_source.h"
#include "models/localcluster/broker_action.h"
#include "models/localcluster/delete_cluster.h"
#include "models/topics/create_topic.h"
#include "tests/support/cluster_home.h"
#include "tests/support/test_registry.h"
#include "tests/ui/connections/desk.h"
#include "ui/localcluster/close_dialog.h"
#include "ui/shell/sidebar.h"
#include "ui/widgets/plan_dialog.h"
#include "ui/widgets/table_view.h"

#include <QMenu>
#include <QMimeData>
#include <QProcess>
#include <QSpinBox>

using namespace models;
using namespace Qt::StringLiterals;

class LiveWindowTest : public QObject {
    Q_OBJECT
    static constexpr int kWaitMs = 60'000;
    const QString m_key = u"local:live"_s;
    std::unique_ptr<tests::ClusterHome> m_home;
    std::unique_ptr<tests::Desk> m_desk;

    session::ClusterSession* cluster() { return m_desk->services->session(m_key); }
    QStringList kcat(const QString& words) {
        return (u"-b %1 %2"_s.arg(cluster()->config().client.bootstrapServers, words)).split(u' ');
    }
    Result<models::operations::Plan> plan(const models::operations::Change& change) {
        std::optional<Result<models::operations::Plan>> planned;
        QObject receiver;
        m_desk->services->changes(m_key)->plan(change, &receiver, [&](const auto& result) { planned = result; });
        return QTest::qWaitFor([&] { return planned.has_value(); }, kWaitMs) ? *planned
                                                                             : fail(ErrorCode::TimedOut, {}, {});
    }
    bool apply(const models::operations::Change& change) {
        const auto planned = plan(change);
        std::optional<bool> done;
        QObject receiver;
        if (planned)
            m_desk->services->changes(m_key)->apply(*planned, &receiver,
                                                    [&](const auto& result) { done = result.has_value(); });
        return planned && QTest::qWaitFor([&] { return done.has_value(); }, kWaitMs) && *done;
    }
    ui::widgets::TableView* table() {
        for (auto* each : m_desk->main().findChildren<ui::widgets::TableView*>())
            if (each->isVisible())
                return each;
        return nullptr;
    }
    void approve(const char* action) {
        QTRY_VERIFY_WITH_TIMEOUT(m_desk->action(action)->isEnabled(), kWaitMs);
        m_desk->action(action)->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(qobject_cast<ui::widgets::PlanDialog*>(m_desk->dialog()), kWaitMs);
        emit qobject_cast<ui::widgets::PlanDialog*>(m_desk->dialog())->approved();
        QTRY_VERIFY_WITH_TIMEOUT(!m_desk->dialog(), kWaitMs);
    }

private slots:
    void initTestCase() {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        m_home = std::make_unique<tests::ClusterHome>();
        qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH);
        m_desk = std::make_unique<tests::Desk>(m_home->path());
        m_desk->action("file.startCluster")->trigger();
        auto* form = m_desk->dialog();
        tests::Desk::field(form, u"Name"_s)->setText(u"live"_s);
        for (auto* box : form->findChildren<QSpinBox*>())
            if (box->accessibleName() == u"First port")
                box->setValue(tests::ClusterHome::freePorts());
        form->findChild<QSpinBox*>()->setValue(1);
        tests::Desk::button(form, u"Start cluster"_s)->click();
        QTRY_VERIFY_WITH_TIMEOUT(cluster() && cluster()->state() == session::SessionState::Connected, kWaitMs);
        QVERIFY(apply(models::topics::CreateTopic{{u"prices"_s, 1, 1, {{u"cleanup.policy"_s, u"compact"_s}}}}));
        QVERIFY(apply(sendDraft(models::compose::verbatimMessage(u"prices"_s, 0, "tea", "3"))));
    }
    void cleanupTestCase() {
        m_desk.reset();
        m_home.reset();
    }

    void aCompactedTopicNeedsAKey() {
        const auto refused = plan(sendDraft(models::compose::verbatimMessage(u"prices"_s, 0, std::nullopt, "3")));
        QVERIFY(!refused && refused.error().why.contains(u"needs a key"));
    }

    void selectedGroupsAreDeletedAndTheAuditPageBringsThemBack() {
        for (const char* group : {"billing", "shipping"})
            QCOMPARE(QProcess::execute(u"kcat"_s, kcat(u"-qe -X auto.offset.reset=earliest -G %1 prices"_s.arg(
                                                      QLatin1String(group)))),
                     0);
        m_desk->main().go({m_key, u"groups"_s, {}, {}});
        QTRY_VERIFY_WITH_TIMEOUT(table() && table()->model()->rowCount() == 2 && table()->selectKey(u"billing"_s),
                                 kWaitMs);
        table()->selectAll();
        approve("groups.delete");
        QTRY_COMPARE_WITH_TIMEOUT(cluster()->groups()->groups.size(), 0, kWaitMs);
        m_desk->main().go({m_key, u"audit"_s, {}, {}});
        approve("audit.undo");
        QTRY_COMPARE_WITH_TIMEOUT(cluster()->groups()->groups.size(), 2, kWaitMs);
    }

    void theSidebarCountsProblemsWhileAnotherPageIsShown() {
        m_desk->main().go({m_key, u"topics"_s, {}, {}});
        QVERIFY(apply(models::topics::CreateTopic{{u"prices.DLT"_s, 1, 1, {}}}));
        QVERIFY(apply(sendDraft(models::compose::verbatimMessage(
            u"prices.DLT"_s, 0, "tea", "3",
            {{"__connect.errors.topic", "prices"}, {"__connect.errors.exception.class.name", "Error"}}))));
        const auto row = [this] { return *m_desk->main().findChild<ui::shell::Sidebar*>()->cluster(m_key); };
        QTRY_COMPARE_WITH_TIMEOUT(std::ranges::count(row().problems, u"1 failed"_s, &ui::shell::Problem::badge), 1,
                                  kWaitMs);
        QVERIFY(row().tone != ui::theme::Tone::Good);
    }

    void aTopicIsFoundBeforeAPageOfTheSameName() {
        m_desk->main().go({m_key, u"topics"_s, {}, {}});
        QVERIFY(apply(models::topics::CreateTopic{{u"users"_s, 1, 1, {}}}));
        const auto best = [this] { return m_desk->main().palette().itemsFor(u"users"_s, u"topics"_s).value(0); };
        QTRY_COMPARE_WITH_TIMEOUT(best().location.kind, u"messages"_s, kWaitMs);
    }

    void thePaletteFindsTheCommandsOfOtherPages() {
        const auto fromOverview = [this](const QString& words) {
            m_desk->main().go({m_key, u"overview"_s, {}, {}});
            auto items = m_desk->main().palette().itemsFor(words, u"overview"_s);
            items.removeIf([](const auto& item) { return !item.run; });
            return items;
        };
        fromOverview(u">add quota"_s).value(0).run();
        QTRY_VERIFY_WITH_TIMEOUT(m_desk->dialog() && m_desk->dialog()->accessibleName() == u"Add quota", kWaitMs);
        m_desk->dialog()->dismiss();
        fromOverview(u"delete topic"_s).value(0).run();
        QCOMPARE(m_desk->main().place().kind, u"topics"_s);
        QVERIFY(!m_desk->dialog());
    }

    void aKilledImportIsOffered_data() {
        QTest::addColumn<QString>("choice");
        QTest::newRow("continued") << u"Continue…"_s;
        QTest::newRow("restarted") << u"Start over…"_s;
        QTest::newRow("forgotten") << u"Forget"_s;
    }
    void aKilledImportIsOffered() {
        QFETCH(QString, choice);
        constexpr int kLines = 3000;
        const QString topic = QLatin1String(QTest::currentDataTag());
        const auto arrived = [&] {
            QProcess reader;
            reader.start(u"kcat"_s, kcat(u"-C -qe -X fetch.wait.max.ms=10 -t "_s + topic));
            return reader.waitForFinished(kWaitMs) ? reader.readAll().count('\n') : -1;
        };
        QVERIFY(apply(models::topics::CreateTopic{{topic, 1, 1, {}}}));
        QFile file(m_home->path() + u"/lines.json"_s);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(QByteArray("{\"n\": 1}\n").repeated(kLines)) > 0 &&
                file.flush());
        QProcess importing;
        importing.start(QStringLiteral(SAMSA_TEST_PROGRAM),
                        QStringList{u"import"_s, file.fileName()} + kcat(u"-y --rate 20 -t "_s + topic));
        // A reader may never reach the end while the import writes, so this one waits for a single message.
        QCOMPARE(QProcess::execute(u"kcat"_s, kcat(u"-C -q -c 1 -t "_s + topic)), 0);
        importing.kill();
        importing.waitForFinished();
        // A continued import keeps its rate limit, at which the rest would take minutes.
        const auto liftRateLimit = [](store::Connection& connection) -> Result<void*> {
            TRY(connection.execute("UPDATE replay SET rate = 100000"));
            return nullptr;
        };
        QVERIFY(m_desk->services->database->run<void*>(liftRateLimit).result());
        emit m_desk->services->audit->changed(); // as any change would: the window looks again
        const auto offered = [&] {
            if (auto* old = m_desk->dialog())
                old->dismiss();
            m_desk->action("view.jobs")->trigger();
            return tests::Desk::button(m_desk->dialog(), choice);
        };
        QTRY_VERIFY_WITH_TIMEOUT(offered(), kWaitMs);
        offered()->click();
        if (choice != u"Forget") {
            QTRY_VERIFY_WITH_TIMEOUT(qobject_cast<ui::widgets::PlanDialog*>(m_desk->dialog()), kWaitMs);
            emit qobject_cast<ui::widgets::PlanDialog*>(m_desk->dialog())->approved();
            QTRY_VERIFY_WITH_TIMEOUT(topic == u"continued" ? arrived() == kLines : arrived() > kLines, kWaitMs);
        }
        QTRY_VERIFY_WITH_TIMEOUT(!offered(), kWaitMs);
        m_desk->dialog()->dismiss();
        QTRY_VERIFY_WITH_TIMEOUT(!m_desk->main().findChild<ui::widgets::Dialog*>(), kWaitMs);
    }

    void aDroppedSchemaIsOfferedForTheTopic() {
        m_desk->main().go({m_key, u"partitions"_s, u"prices"_s, {}});
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(m_home->path() + u"/price.avsc"_s)});
        QDragEnterEvent enter({9, 9}, Qt::CopyAction, &data, Qt::LeftButton, {});
        QDropEvent drop({9, 9}, Qt::CopyAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(&m_desk->main(), &enter);
        QApplication::sendEvent(&m_desk->main(), &drop);
        QCOMPARE(m_desk->main().place().kind, u"messages"_s);
        QVERIFY(m_desk->dialog());
        m_desk->dialog()->dismiss();
    }

    void aClusterHasAMenu() {
        QStringList entries;
        auto* switcher = m_desk->main().findChild<ui::shell::Sidebar*>()->findChild<QAbstractButton*>();
        QContextMenuEvent rightClick(QContextMenuEvent::Mouse, {9, 9}, switcher->mapToGlobal(QPoint(9, 9)));
        QApplication::sendEvent(switcher, &rightClick);
        auto* menu = QApplication::activePopupWidget();
        QVERIFY(menu);
        for (const auto* action : menu->actions())
            entries.append(action->text());
        menu->close();
        for (const auto& word : {u"stop"_s, u"settings"_s, u"delete"_s})
            QVERIFY2(!entries.filter(word, Qt::CaseInsensitive).isEmpty(), qPrintable(entries.join(u'|')));
    }

    void damageOnDiskBecomesAnEvent() {
        using Kind = models::localcluster::BrokerAction::Kind;
        QVERIFY(apply(models::localcluster::BrokerAction{Kind::Kill, u"live"_s, 1}));
        QFile checkpoint(m_home->path() + u"/clusters/live/node-1/data/recovery-point-offset-checkpoint"_s);
        QVERIFY(checkpoint.open(QIODevice::WriteOnly) && checkpoint.write("damaged") > 0 && checkpoint.flush());
        QVERIFY(apply(models::localcluster::BrokerAction{Kind::Start, u"live"_s, 1}));
        QTRY_VERIFY_WITH_TIMEOUT(
            std::ranges::any_of(
                cluster()->events()->events(),
                [](const auto& event) { return event.detail.contains(u"recovery-point-offset-checkpoint"); }),
            kWaitMs);
    }

    void deletingTheDataNamesAllThatIsLost() {
        QTRY_VERIFY_WITH_TIMEOUT(m_desk->services->local.cluster(u"live"_s)->serving() &&
                                     cluster()->state() == session::SessionState::Connected,
                                 kWaitMs);
        const auto reset = plan(models::localcluster::DeleteCluster{u"live"_s, true});
        QVERIFY(reset && reset->losses.isEmpty() && reset->undoText.contains(u"before-reset"));
        const auto planned = plan(models::localcluster::DeleteCluster{u"live"_s, false});
        QVERIFY(planned);
        QCOMPARE(planned->typeToConfirm, u"live"_s);
        for (const auto& word : {u"messages: up to"_s, u"users"_s, u"ACLs"_s, u"schemas"_s})
            QVERIFY2(planned->losses.join(u' ').contains(word), qPrintable(word));
    }

    void closingAsksWhileAProgramIsConnected() {
        QProcess consumer;
        consumer.start(u"kcat"_s, kcat(u"-C -u -t prices"_s));
        QVERIFY(consumer.waitForReadyRead(kWaitMs));
        QVERIFY(!m_desk->main().close());
        QVERIFY(qobject_cast<ui::localcluster::CloseDialog*>(m_desk->dialog()));
        QCOMPARE(m_desk->dialog()->accessibleName(), u"Keep live running?"_s);

        // With a rule, the same question also asks about watching.
        m_desk->dialog()->dismiss();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        m_desk->services->alerts(u"local:live"_s)
            ->set(models::alerts::defaultRule(models::problems::Problem::Kind::Offline));
        QVERIFY(!m_desk->main().close());
        QCOMPARE(m_desk->dialog()->accessibleName(), u"Keep live running, and keep watching live?"_s);
        consumer.kill();
        consumer.waitForFinished();
    }
};

SAMSA_TEST(LiveWindowTest)
#include "live_window_test.moc"
