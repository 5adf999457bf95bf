// What the whole window promises about tabs and room: hidden tabs send no requests, and the data gets the height.
#include "tests/app/workspace_rig.h"
#include "tests/support/socks_server.h"
#include "tests/support/test_registry.h"
#include "tests/ui/walk/faults.h"
#include "tests/ui/walk/in_german.h"
#include "tests/ui/walk/long_english.h"
#include "ui/widgets/notice_bar.h"

#include <QTreeWidget>
#include <QtEndian>

using namespace Qt::StringLiterals;

namespace {

/// A proxy that counts the Kafka requests that pass it, by their API key.
class RequestCounter {
public:
    static constexpr int kFetch = 1, kMetadata = 3, kDescribeLogDirs = 35;
    RequestCounter() {
        m_proxy.names = {{"localhost", 0}, {"127.0.0.1", 0}};
        m_proxy.onClientBytes = [this](std::string_view bytes) {
            thread_local QByteArray unread; // Each connection has its own thread.
            unread.append(bytes.data(), static_cast<qsizetype>(bytes.size()));
            while (unread.size() >= 6 && unread.size() - 4 >= qFromBigEndian<qint32>(unread.constData())) {
                const std::lock_guard lock(m_mutex);
                ++m_counts[qFromBigEndian<qint16>(unread.constData() + 4)];
                unread.remove(0, 4 + qFromBigEndian<qint32>(unread.constData()));
            }
        };
    }
    [[nodiscard]] QString url() const { return u"socks5://127.0.0.1:%1"_s.arg(m_proxy.port()); }
    /// The requests during so many polls of the session, which serve as the clock on a machine of any speed.
    QMap<int, int> during(int polls, const models::session::ClusterSession* session) {
        take();
        for (int i = 0; i < polls; ++i) {
            const qint64 last = session->topics().takenMs;
            UNTIL(session->topics().takenMs >= last + 900);
        }
        return take();
    }

    QMap<int, int> take() {
        const std::lock_guard lock(m_mutex);
        return std::exchange(m_counts, {});
    }

private:
    std::mutex m_mutex;
    QMap<int, int> m_counts;
    tests::SocksServer m_proxy;
};

QByteArray sampleOrders(int count) {
    QByteArray lines;
    for (int i = 0; i < count; ++i)
        lines += QStringLiteral("A-%1\t{\"orderId\":\"A-%1\",\"status\":\"PAID\",\"total\":%1,\"currency\":\"EUR\","
                                "\"channel\":\"web\",\"customer\":{\"id\":\"C-%1\",\"country\":\"DE\"}}\n")
                     .arg(i)
                     .toUtf8();
    return lines;
}

QString saveConnection(tests::WorkspaceRig& rig, const QString& local, bool production, const QString& proxy = {}) {
    models::connections::ConnectionProfile profile;
    profile.name = u"shop"_s;
    profile.production = production;
    profile.config.bootstrapServers = rig.servers(local);
    if (!proxy.isEmpty())
        profile.config.set(u"samsa.proxy"_s, proxy);
    return rig.services().connections->save(profile);
}

void layOut() {
    QCoreApplication::processEvents();
    for (int depth = 0; depth < 32; ++depth) // Each pass reaches one more parent.
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
}

} // namespace

class WorkspaceTest : public QObject {
    Q_OBJECT
private slots:
    void hiddenTabsSendNoRequests() {
        constexpr int kTabs = 20, kPolls = 6; // No page waits longer between its own requests.
        RequestCounter counter;
        QMap<int, int> alone, beside;
        tests::WorkspaceRig::attempt([&](tests::WorkspaceRig& rig) {
            const QString local = rig.startCluster(u"busy"_s);
            rig.openWindow();
            rig.createTopic(local, u"orders"_s, 2, sampleOrders(50));
            rig.createTopic(local, u"payments"_s, 1, "1\t1\n"); // The session itself fetches for a group that lags.
            rig.kcat(local, u"-qe -X auto.offset.reset=earliest -G billing payments"_s.split(u' '));
            const QString key = saveConnection(rig, local, false, counter.url());
            auto& main = rig.main();
            main.go({key, u"topics"_s, {}, {}});
            rig.connectTo(key);
            const auto* session = rig.services().session(key);
            UNTIL(session->groups() && session->groups()->find(u"billing"_s));
            counter.during(1, session);
            alone = counter.during(kPolls, session);

            const auto open = [&main](const ui::shell::Location& place) {
                main.goInNewTab(place);
                QCoreApplication::processEvents();
            };
            for (const auto& kind :
                 u"overview groups transactions brokers settings access users quotas alerts audit schemas"_s.split(
                     u' '))
                open({key, kind, {}, {}});
            for (const auto& kind : u"deadletters partitions activity topic-settings send import"_s.split(u' '))
                open({key, kind, u"orders"_s, {}});
            main.goInNewTab({key, u"copy"_s, u"orders"_s, {{u"source"_s, key}, {u"topic"_s, u"orders"_s}}});
            UNTIL(rig.action(u"copy.apply"_s)->isEnabled());
            for (const auto& view : {QMap<QString, QString>(), {{u"text"_s, u"PAID"_s}}}) {
                main.goInNewTab({key, u"messages"_s, u"orders"_s, view});
                UNTIL(rig.list()->window()->rowCount() == 50 && main.page()->workInProgress().isEmpty());
                rig.trigger(u"messages.live"_s);
            }
            REQUIRE(main.tabs().size() == kTabs + 1);
            main.showTab(main.tabs().first());
            counter.during(2, session); // Requests that were under way may end.
            rig.kcat(local, u"-P -t orders"_s.split(u' '), "PAID\n");
            beside = counter.during(kPolls, session);

            // The counter does see what a tab causes: both live tabs catch up once they are shown.
            for (auto* tab : main.tabs().last(2)) {
                main.showTab(tab);
                UNTIL(rig.list()->window()->rowCount() == 51);
            }
            REQUIRE(counter.take().value(RequestCounter::kFetch) >= 2);
        });
        if (QTest::currentTestFailed())
            return;
        qInfo() << "requests by API key, with one tab:" << alone << "and with 20 more:" << beside;
        QVERIFY(alone.value(RequestCounter::kMetadata) > 0);
        alone[RequestCounter::kDescribeLogDirs] += 0; // The session may send it less than once in a period.
        // The session's own requests may fall on either side of the period's ends.
        for (const auto& [api, count] : beside.asKeyValueRange())
            QVERIFY2(count <= (alone.contains(api) ? alone[api] * 4 / 3 + 2 : 0), qPrintable(u"API key %1"_s.arg(api)));
    }

    void aClusterMayAnswerAfterItsTabOrWindowHasClosed() {
        tests::WorkspaceRig::attempt([](tests::WorkspaceRig& rig) {
            const QString key = rig.startCluster(u"dev"_s);
            rig.openWindow();
            rig.connectTo(key);
            const auto cluster = [&rig] { return rig.services().local.cluster(u"dev"_s).value(); };
            rig.main().goInNewTab({key, u"topics"_s, {}, {}});
            rig.main().goInNewTab({key, u"overview"_s, {}, {}});
            const QPointer page(rig.main().page());
            rig.trigger(u"overview.stopCluster"_s);
            rig.main().closeTab(rig.main().currentTab());
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            REQUIRE(page == nullptr);
            UNTIL(!cluster().up);
            REQUIRE(!rig.main().findChild<ui::widgets::NoticeBar*>()->accessibleName().startsWith(u"Stopped"));

            // When Samsa keeps watching, only the window goes.
            auto& desk = rig.desk();
            rig.trigger(u"local.start"_s);
            desk.window.reset();
            desk.window = std::make_unique<app::desktop::Window>(rig.services(), *desk.state, *desk.appearance);
            UNTIL(cluster().up && cluster().serving());
            rig.connectTo(key);
            REQUIRE(rig.main().findChild<ui::widgets::NoticeBar*>()->accessibleName().isEmpty());
        });
    }

    void messagesGetTheRoom() {
        tests::WorkspaceRig::attempt([](tests::WorkspaceRig& rig) {
            const QString local = rig.startCluster(u"roomy"_s);
            rig.openWindow();
            rig.createTopic(local, u"orders"_s, 3, sampleOrders(100));
            const QString key = saveConnection(rig, local, true);
            const QMap<QString, QString> search{
                {u"where"_s, u"value.currency == \"EUR\""_s}, {u"since"_s, u"2 h ago"_s}, {u"partitions"_s, u"0-2"_s}};
            for (const auto& view : {QMap<QString, QString>(), search}) {
                rig.main().goInNewTab({key, u"messages"_s, u"orders"_s, view});
                UNTIL(rig.list()->window()->rowCount() == 100 && rig.main().page()->workInProgress().isEmpty());
                rig.list()->chooseRow(50);
                for (const auto& [size, rows] : {std::pair(QSize(1440, 900), 24), std::pair(QSize(1100, 700), 15)}) {
                    rig.main().resize(size);
                    const auto* fields = rig.find<QTreeWidget>(u"Fields"_s);
                    UNTIL(!fields->findItems(u"customer"_s, Qt::MatchRecursive).isEmpty());
                    layOut();
                    REQUIRE(rig.main().size() == size);
                    REQUIRE(std::ranges::any_of(rig.main().findChildren<ui::shell::Band*>(), [](const auto* band) {
                        return band->isVisible() && band->accessibleName().startsWith(u"Production");
                    }));
                    const auto* list = rig.list();
                    const QRect visible = list->viewport()->visibleRegion().boundingRect();
                    int shown = 0;
                    for (int row = 0; row < 100; ++row)
                        shown += visible.contains(list->cellRect(row, ui::messages::MessageView::TimeColumn)) ? 1 : 0;
                    qInfo() << size << (view.isEmpty() ? "browsing:" : "searching:") << shown << "rows";
                    if (shown < rows)
                        throw tests::Stuck{u"%1 rows are shown instead of %2"_s.arg(shown).arg(rows)};
                    for (const auto& name : u"orderId status total currency channel customer"_s.split(u' ')) {
                        const QRect line = fields->visualItemRect(fields->findItems(name, Qt::MatchRecursive).value(0));
                        REQUIRE(!line.isEmpty() && line.top() >= 0 && line.bottom() < fields->viewport()->height());
                    }
                }
            }
        });
    }

    /// The walk in tests/ui cannot show what needs a real cluster: search results, previews and plans.
    void resultsAndPlansFitASmallWindow_data() {
        QTest::addColumn<bool>("isGerman");
        QTest::newRow("long English") << false;
        QTest::newRow("German") << true;
    }
    void resultsAndPlansFitASmallWindow() {
        QFETCH(bool, isGerman);
        tests::WorkspaceRig::attempt([isGerman](tests::WorkspaceRig& rig) {
            const QString key = rig.startCluster(u"small"_s);
            tests::LongEnglish longer(&rig.english());
            std::optional<tests::InGerman> german;
            if (isGerman)
                german.emplace();
            else
                QCoreApplication::installTranslator(&longer);
            rig.openWindow();
            rig.main().resize(1024, 640);
            rig.createTopic(key, u"orders"_s, 3, sampleOrders(100));
            QStringList faults;
            const auto look = [&](const QString& name) {
                layOut();
                if (const QString folder = qEnvironmentVariable("SAMSA_TEST_PICTURES"); !folder.isEmpty())
                    rig.main().grab().save(u"%1/small-%2.png"_s.arg(folder, name));
                for (const auto& fault : tests::layoutFaults(&rig.main(), {}) + tests::nameFaults(&rig.main()))
                    faults.append(name + u": "_s + fault);
            };
            const auto lookAtDialog = [&](const QString& action) {
                UNTIL(rig.trigger(action), rig.desk().dialog() != nullptr);
                layOut();
                faults += tests::layoutFaults(rig.desk().dialog(), {});
                rig.desk().dialog()->dismiss();
                rig.main().findChild<ui::widgets::NoticeBar*>()->hide(); // An early try may have been refused.
            };
            rig.main().go({key, u"messages"_s, u"orders"_s, {{u"text"_s, u"PAID"_s}, {u"since"_s, u"2 h ago"_s}}});
            UNTIL(rig.list()->window()->rowCount() == 100 && rig.main().page()->workInProgress().isEmpty());
            look(u"results"_s);
            rig.main().go({key, u"send"_s, u"orders"_s, {{u"partition"_s, u"0"_s}, {u"offset"_s, u"0"_s}}});
            UNTIL(rig.action(u"send.message"_s)->isEnabled());
            look(u"draft"_s);
            lookAtDialog(u"send.command"_s);
            rig.main().goInNewTab(
                {key,
                 u"copy"_s,
                 u"new"_s,
                 {{u"source"_s, key}, {u"topic"_s, u"orders"_s}, {u"mask"_s, u"value.customer.id"_s}}});
            UNTIL(rig.action(u"copy.apply"_s)->isEnabled());
            look(u"plan"_s);
            lookAtDialog(u"copy.command"_s);
            rig.createTopic(key, u"orders.DLT"_s, 1);
            rig.kcat(
                key,
                u"-P -t orders.DLT -H __connect.errors.topic=orders -H __connect.errors.exception.class.name=org.example.InvalidTotalException"_s
                    .split(u' '),
                sampleOrders(9));
            for (const auto& place : QList<ui::shell::Location>{
                     {key, u"profile"_s, u"orders"_s, {}},
                     {key, u"deadletters"_s, u"orders"_s, {}},
                     {key, u"trace"_s, {}, {{u"text"_s, u"A-7"_s}, {u"do"_s, u"run"_s}}},
                     {key, u"sql"_s, {}, {{u"sql"_s, u"SELECT partition, offset, total FROM orders"_s}}}}) {
                rig.main().goInNewTab(place);
                if (place.kind == u"sql")
                    rig.trigger(u"sql.run"_s);
                UNTIL(tests::filledTables(rig.main().page()) > 0 && rig.main().page()->workInProgress().isEmpty());
                look(place.kind);
            }
            if (!faults.isEmpty())
                throw tests::Stuck{faults.join(u'\n')};
        });
    }
};

SAMSA_TEST(WorkspaceTest)
#include "workspace_test.moc"
