// The first screen and the sample, on real brokers. What the sample leaves behind is checked with kcat.
#include "app/demo/group_records.h"
#include "app/demo/stories.h"
#include "embedded-broker/storage/log_manager.h"
#include "models/diagnosis/group_status.h"
#include "models/localcluster/logins.h"
#include "models/timeline/timeline.h"
#include "tests/support/cluster_home.h"
#include "tests/support/process_cluster.h"
#include "tests/support/test_registry.h"
#include "tests/ui/connections/desk.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/plan_dialog.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QMenu>

using namespace models;
using namespace Qt::StringLiterals;
using tests::Desk;

namespace {

constexpr int kWaitMs = 120'000;

struct RealHome : tests::ClusterHome {
    RealHome() { qputenv("SAMSA_BROKER", SAMSA_BROKER_PATH); }
};

tests::ProcessCluster::Output runLine(const QString& program, const QString& line, const std::string& input = {}) {
    std::vector<std::string> command{program.toStdString()};
    for (const auto& word : line.split(u' '))
        command.push_back(word.toStdString());
    return tests::ProcessCluster::run(command, input, std::chrono::milliseconds(kWaitMs));
}

/// What it printed, or nothing if it failed.
QString samsa(const QString& line, const std::string& input = {}) {
    const auto output = runLine(QStringLiteral(SAMSA_TEST_PROGRAM), line, input);
    if (output.exitCode != 0)
        qWarning() << line << output.err.c_str();
    return output.exitCode == 0 ? QString::fromStdString(output.out + output.err) : QString();
}

/// The keys of a topic, read without a login.
QStringList keysOf(Desk& desk, const QString& topic) {
    const QString servers = desk.services->local.cluster(u"demo"_s)->bootstrapServers;
    return QString::fromStdString(runLine(u"kcat"_s, u"-C -e -q -f %k, -b "_s + servers + u" -t "_s + topic).out)
        .split(u',', Qt::SkipEmptyParts);
}

/// The first message from this offset on, of a topic with one partition.
QString messageAt(Desk& desk, const QString& topic, qint64 offset) {
    const QString servers = desk.services->local.cluster(u"demo"_s)->bootstrapServers;
    return QString::fromStdString(
        runLine(u"kcat"_s, u"-C -e -q -c 1 -p 0 -t %1 -o %2 -b %3"_s.arg(topic).arg(offset).arg(servers)).out);
}

/// What a command says about the last six hours.
QJsonObject pastOf(const QString& command) {
    const QString from = QDateTime::currentDateTimeUtc().addSecs(-6 * 3600).toString(Qt::ISODate);
    const auto output = runLine(QStringLiteral(SAMSA_TEST_PROGRAM), command + u" -c demo --json --from "_s + from);
    return QJsonDocument::fromJson(QByteArray::fromStdString(output.out)).object();
}

/// The times of a group's events, by kind.
QMap<QString, QList<QDateTime>> eventsOf(const QString& group) {
    QMap<QString, QList<QDateTime>> times;
    for (const auto& event : pastOf(u"group timeline "_s + group).value(u"events").toArray())
        times[event[u"kind"].toString()].append(QDateTime::fromString(event[u"time"].toString(), Qt::ISODate));
    return times;
}

void checkThePast() {
    const QJsonArray points = pastOf(u"topic activity orders --step 10m"_s).value(u"points").toArray();
    QVERIFY(points.size() >= 36);
    constexpr double kUsualOrders = app::desktop::Sample::kRate / 3 * 600;
    for (qsizetype i = 1; i + 1 < points.size(); ++i) { // The first and the last step may be partial.
        const double orders = points[i][u"messages"].toDouble();
        QVERIFY2(orders > kUsualOrders / 2 && orders < 2.5 * kUsualOrders, qPrintable(QString::number(orders)));
    }

    // The live members are the recorded ones, so the deployment is the only change.
    const auto accounting = eventsOf(u"accounting"_s);
    QCOMPARE(accounting.keys(), (QStringList{u"members-changed"_s, u"stalled"_s}));
    QCOMPARE(accounting[u"members-changed"_s].size(), 1);
    QCOMPARE(accounting[u"stalled"_s].size(), 1);
    const QDateTime stalled = accounting[u"stalled"_s].first();
    QCOMPARE(qRound(static_cast<double>(accounting[u"members-changed"_s].first().secsTo(stalled)) / 60), 2);
    QVERIFY(stalled.secsTo(QDateTime::currentDateTime()) > 89 * 60);

    QCOMPARE(eventsOf(u"warehouse"_s).value(u"stopped"_s).size(), 1);
    QVERIFY(eventsOf(u"billing"_s).isEmpty());
}

void checkWhatTheReviewFinds() {
    const QString users = samsa(u"user list -c demo"_s);
    QVERIFY(users.contains(u"billing") && users.contains(u"warehouse") && users.contains(u"dashboards"));
    QVERIFY(samsa(u"search -t stock -c demo --where value.available=79"_s).contains(u"CHR-4410"));

    const auto output = runLine(QStringLiteral(SAMSA_TEST_PROGRAM), u"review -c demo --json"_s);
    QStringList subjects;
    for (const auto& finding : QJsonDocument::fromJson(output.out.c_str()).object().value(u"findings").toArray())
        subjects += finding[u"subjects"].toVariant().toStringList();
    for (const auto& planted : {u"stock"_s, u"User:dashboards"_s, u"User:old-importer"_s})
        QVERIFY2(subjects.contains(planted), output.out.c_str());
    QVERIFY2(!subjects.contains(u"User:billing"_s), output.out.c_str());
    for (const int broker : {1, 2, 3}) // The first steps promise that any broker can be killed.
        QTRY_VERIFY_WITH_TIMEOUT(!samsa(u"broker check-stop %1 -c demo"_s.arg(broker)).isEmpty(), kWaitMs);
}

QAbstractButton* shownButton(QWidget& in, const QString& name) {
    for (auto* button : in.findChildren<QAbstractButton*>())
        if (button->isVisible() && button->accessibleName() == name)
            return button;
    return nullptr;
}

} // namespace

class SampleTest : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }

    /// Every partition at its fullest, on each of three brokers, at ten times the usual rate.
    void itFitsInto500Megabytes() {
        using namespace app::demo;
        const auto stored = [](const Message& message) {
            std::size_t bytes = 80 + message.key.size() + message.value.size(); // It is alone in its batch.
            for (const auto& [name, value] : message.headers)
                bytes += 3 + std::strlen(name) + value.size();
            return static_cast<double>(bytes);
        };
        Shop shop(1);
        double largest = 0;
        for (int i = 0; i < 10'000; ++i)
            largest = std::max(largest, stored(shop.next(i * 10)));
        const auto given = localcluster::asSample({}).settings;
        const QMap<QString, QString> settings(std::map<QString, QString>(given.begin(), given.end()));
        QCOMPARE(settings.value(u"share.coordinator.state.topic.segment.bytes"_s).toLongLong(), kSmallSegmentBytes);
        const double checkSeconds = settings.value(u"log.retention.check.interval.ms"_s, u"300000"_s).toDouble() / 1000;

        // The engine deletes a segment at once, and reserves no space ahead of what it writes.
        double logs = checkSeconds * 10 * app::desktop::Sample::kRate * 1.2 * largest;
        for (const auto& topic : kShopTopics) {
            const auto* limit = std::ranges::find(kSizeLimits, std::string_view(topic.name), &SizeLimit::topic);
            QVERIFY(limit != std::end(kSizeLimits) && limit->retentionBytes > 0);
            logs += topic.partitions * static_cast<double>(limit->retentionBytes + kSmallSegmentBytes);
        }
        // Four groups and three share partitions each fill one partition, with an active and a closed segment.
        logs += (4 + 3) * 2.0 * kSmallSegmentBytes;
        const auto* offsets = std::ranges::find(kSizeLimits, std::string_view(kOffsetsTopic), &SizeLimit::topic);
        for (const ShopGroup* group : kSampleGroups) { // Compaction spares the commits of the last hours.
            const auto record = commitRecord(*group, {{kShipments, 0}, broker::reservedUuid(1)}, 0);
            double bytes = 61.0 * group->members;
            for (const auto& topic : kShopTopics)
                if (std::ranges::count(group->topics, std::string_view(topic.name)) > 0)
                    bytes += topic.partitions * static_cast<double>(7 + record.key.size() + record.value.size());
            logs += bytes * static_cast<double>(offsets->uncompactedMs) / group->sampleCommitIntervalMs;
        }
        logs +=
            kRefundsMax * stored(refund(shop, kRefundsMax, 1)) + 12 * stored(deadLetter(shop.unpaidOrder(0), {}, 0));
        for (const auto& update : customerHistory(shop, 0))
            logs += stored(update);
        const double indexes = logs / 100;
        const double smallFiles = 200 * 6 * 4096; // of all partitions, the metadata log among them
        const double journals = 2.0 * static_cast<double>(broker::storage::LogManagerOptions().journalBytes);
        const double all = 3 * (logs + indexes + smallFiles + journals);
        QVERIFY2(all < 500e6, qPrintable(QString::number(all)));
    }

    void itTellsFiveStoriesAndPauses() {
        const RealHome home;
        Desk desk(home.path());
        desk.main().resize(1440, 900);
        auto& load = desk.services->demo;
        Desk::button(desk.main().page(), u"Start the sample"_s)->click();
        QTRY_VERIFY_WITH_TIMEOUT(!load.progress().order.isEmpty(), kWaitMs);
        const auto cluster = *desk.services->local.cluster(u"demo"_s);
        QCOMPARE(desk.main().place().view.value(u"period"_s), u"6h"_s);
        checkThePast();
        checkWhatTheReviewFinds();

        QVERIFY(shownButton(desk.main(), u"Sample stories"_s));
        const auto* menu = QMenu::menuInAction(desk.window->sample().footActions(u"local:demo"_s).first());
        const auto stories = app::desktop::sampleStories();
        QCOMPARE(menu->actions().size(), 5);
        for (qsizetype i = 0; i < stories.size(); ++i) {
            menu->actions().at(i)->trigger();
            QCOMPARE(desk.main().place().kind, stories[i].place.kind);
            if (desk.dialog() != nullptr)
                desk.dialog()->dismiss();
        }
        QCOMPARE(menu->menuAction()->data().toString(), u"2 of 5"_s); // The other three have changed nothing yet.
        QVERIFY(keysOf(desk, u"payments"_s).contains(QString(load.progress().order)));
        QVERIFY(samsa(u"schema list -c demo"_s).contains(u"refunds-value"));

        const auto groupOf = [&desk](const QString& id) {
            if (const auto& groups = desk.services->session(u"local:demo"_s)->groups())
                for (const auto& group : groups->groups)
                    if (group.id == id)
                        return group;
            return session::Group();
        };
        // The next message for accounting is the one that is not JSON.
        const auto committed = [&] { return groupOf(u"accounting"_s).partitions.value(0).committed; };
        QTRY_VERIFY_WITH_TIMEOUT(committed() > 0, kWaitMs);
        const qint64 stuckAt = committed();
        QVERIFY(messageAt(desk, u"refunds"_s, stuckAt).endsWith(u";damaged\n"));

        // The window has not watched the past being written.
        const auto firstEnd = [&desk]() -> qint64 {
            const auto timeline = desk.services->session(u"local:demo"_s)->timeline();
            const auto* log = timeline ? timeline->logOf({u"refunds"_s, 0}) : nullptr;
            return log == nullptr || log->ends.points.isEmpty() ? -1 : log->ends.points.first().offset;
        };
        QTRY_VERIFY_WITH_TIMEOUT(firstEnd() >= 0, kWaitMs);
        QVERIFY(firstEnd() > stuckAt);

        // During a pause, nothing is written. Only accounting leaves, so that its message can be skipped.
        shownButton(desk.main(), u"Pause sample data"_s)->click();
        QSignalSpy reports(&load, &localcluster::DemoLoad::progressed);
        const auto nextReports = [&reports] { return reports.wait(kWaitMs) && reports.wait(kWaitMs); };
        QVERIFY(nextReports() && nextReports());
        const qint64 produced = load.progress().produced;
        QVERIFY(nextReports());
        QCOMPARE(load.progress().produced, produced);
        QTRY_COMPARE_WITH_TIMEOUT(groupOf(u"billing"_s).members.size(), 2, kWaitMs);
        QTRY_COMPARE_WITH_TIMEOUT(groupOf(u"accounting"_s).members.size(), 0, kWaitMs);

        // A dead letter is paid only after it has been sent again.
        const QString failed = QRegularExpression(uR"(O-\d+)"_s).match(messageAt(desk, u"orders.DLT"_s, 0)).captured();
        QVERIFY(!keysOf(desk, u"payments"_s).contains(failed));
        QVERIFY(!samsa(u"replay -c demo -t orders.DLT --to-original --yes"_s).isEmpty());
        QTRY_COMPARE_WITH_TIMEOUT(keysOf(desk, u"payments"_s).count(failed), 1, kWaitMs);

        QCOMPARE(keysOf(desk, u"customers"_s).size(), 3'000);
        QVERIFY(!samsa(u"topic set customers cleanup.policy=compact -c demo --yes"_s).isEmpty());
        QTRY_COMPARE_WITH_TIMEOUT(keysOf(desk, u"customers"_s).size(), 300, kWaitMs);

        // A login needs an ACL, and the usual address needs no login even then.
        QVERIFY(!samsa(u"user set ana --password-file /dev/stdin -c demo --yes"_s, "a-long-password\n").isEmpty());
        const auto readAsAna = [&cluster] {
            return runLine(u"kcat"_s, u"-C -e -c 1 -t customers -X security.protocol=SASL_PLAINTEXT "
                                      "-X sasl.mechanism=SCRAM-SHA-512 -X sasl.username=ana "
                                      "-X sasl.password=a-long-password -b "_s +
                                          cluster.elsewhere.value(0).bootstrapServers);
        };
        QTRY_VERIFY_WITH_TIMEOUT(readAsAna().err.contains("authorization failed"), kWaitMs);
        QVERIFY(!samsa(u"acl add ana --topic customers --operation Read -c demo --yes"_s).isEmpty());
        QTRY_VERIFY_WITH_TIMEOUT(readAsAna().out.contains("tier"), kWaitMs);
        QCOMPARE(keysOf(desk, u"customers"_s).size(), 300);

        QVERIFY(nextReports());
        const qint64 beforeResuming = load.progress().produced;
        shownButton(desk.main(), u"Resume sample data"_s)->click();
        QTRY_VERIFY_WITH_TIMEOUT(load.progress().produced > beforeResuming + 20, kWaitMs);
        QTRY_COMPARE_WITH_TIMEOUT(groupOf(u"accounting"_s).members.size(), 1, kWaitMs);

        // A second run doubles neither the past, the stories nor the orders' IDs.
        load.stop();
        QTRY_VERIFY_WITH_TIMEOUT(shownButton(desk.main(), u"Start sample data"_s), kWaitMs);
        const QStringList shipped = keysOf(desk, u"shipments"_s);
        shownButton(desk.main(), u"Start sample data"_s)->click();
        QTRY_VERIFY_WITH_TIMEOUT(!load.progress().order.isEmpty(), kWaitMs);
        QVERIFY(load.progress().order > *std::ranges::max_element(shipped));
        QCOMPARE(keysOf(desk, u"orders.DLT"_s).size(), 12);
        QCOMPARE(keysOf(desk, u"customers"_s).size(), 300);
        QCOMPARE(keysOf(desk, u"stock"_s).size(), 12);
        auto* const session = desk.services->session(u"local:demo"_s);
        QTRY_COMPARE_WITH_TIMEOUT(models::diagnosis::statusOf(*session, groupOf(u"accounting"_s)).name, u"stalled"_s,
                                  kWaitMs);
        QCOMPARE(committed(), stuckAt);
    }

    void aSampleOfAnEarlierVersionKeepsItsDataAndGetsTheRest() {
        const RealHome home;
        QVERIFY(!samsa(u"cluster up demo --brokers 1 --port %1"_s.arg(tests::ClusterHome::freePorts())).isEmpty());
        QVERIFY(!samsa(u"demo demo --duration 2"_s).isEmpty());
        QVERIFY(!samsa(u"topic list -c demo"_s).contains(u"refunds"));
        Desk desk(home.path());
        const QStringList before = keysOf(desk, u"orders"_s);
        QVERIFY(!before.isEmpty());
        desk.services->local.stop(u"demo"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!desk.services->local.cluster(u"demo"_s)->up, kWaitMs);

        desk.action("file.startDemo")->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(!desk.services->demo.progress().order.isEmpty(), kWaitMs);
        const QStringList after = keysOf(desk, u"orders"_s);
        for (const auto& key : before)
            QVERIFY(after.contains(key));
        QCOMPARE(keysOf(desk, u"orders.DLT"_s).size(), 12);
        QCOMPARE(desk.services->local.cluster(u"demo"_s)->elsewhere.value(0).protocol, u"SASL_PLAINTEXT"_s);
        for (const auto& limit : app::demo::kSizeLimits)
            QVERIFY2(
                samsa(u"topic describe %1 -c demo --json"_s.arg(QLatin1String(limit.topic))).contains(u"\"1048576\""),
                limit.topic);

        // Without its topics, the load ends.
        desk.action("local.reset")->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(qobject_cast<ui::widgets::PlanDialog*>(desk.dialog()), kWaitMs);
        emit qobject_cast<ui::widgets::PlanDialog*>(desk.dialog())->approved();
        QTRY_COMPARE_WITH_TIMEOUT(desk.action("sample.pause")->text(), u"Start sample data"_s, kWaitMs);
        QTRY_VERIFY_WITH_TIMEOUT(desk.dialog() == nullptr && desk.services->local.cluster(u"demo"_s)->serving(),
                                 kWaitMs);
    }

    void somebodysOwnClusterGetsNoStories() {
        const RealHome home;
        QVERIFY(!samsa(u"cluster up mine --brokers 1 --port %1"_s.arg(tests::ClusterHome::freePorts())).isEmpty());
        Desk desk(home.path());
        QTRY_VERIFY_WITH_TIMEOUT(desk.services->local.cluster(u"mine"_s), kWaitMs);
        desk.window->sample().startInAnyCluster(10);
        QTRY_VERIFY_WITH_TIMEOUT(desk.services->demo.progress().acknowledged > 0, kWaitMs);
        const QString topics = samsa(u"topic list -c mine"_s);
        QVERIFY(topics.contains(u"orders") && !topics.contains(u"refunds"));
        QCOMPARE(desk.window->sample().footActions(u"local:mine"_s).size(), 1);
    }

    void aSampleKeepsItsStoriesUnderAnyName() {
        const RealHome home;
        for (int run = 0; run < 2; ++run) {
            Desk desk(home.path());
            QTRY_COMPARE_WITH_TIMEOUT(desk.services->local.clusters().size(), run, kWaitMs);
            desk.window->sample().startInAnyCluster(app::desktop::Sample::kRate);
            QTRY_VERIFY_WITH_TIMEOUT(!desk.services->demo.progress().order.isEmpty(), kWaitMs);
            QCOMPARE(desk.window->sample().footActions(u"local:local"_s).size(), 2);
        }
    }

    void anEmptyClusterStartsFromTheFirstScreenAndCanGetAcls() {
        const RealHome home;
        Desk desk(home.path());
        QWidget* page = desk.main().page();
        auto* start = Desk::button(page, u"Start the cluster"_s);
        Desk::field(page, u"Name"_s)->setText(u"no spaces"_s);
        QVERIFY(!start->isEnabled());
        Desk::field(page, u"Name"_s)->setText(u"mine"_s);
        page->findChild<ui::widgets::SegmentedChoice*>()->setCurrent(0);
        start->click();
        QTRY_COMPARE_WITH_TIMEOUT(desk.main().place().cluster, u"local:mine"_s, kWaitMs);
        QCOMPARE(desk.services->local.cluster(u"mine"_s)->nodes.size(), 1);
        QVERIFY(desk.window->sample().footActions(u"local:mine"_s).isEmpty());

        desk.action("local.enableAcls")->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(qobject_cast<ui::widgets::PlanDialog*>(desk.dialog()), kWaitMs);
        emit qobject_cast<ui::widgets::PlanDialog*>(desk.dialog())->approved();
        QTRY_VERIFY_WITH_TIMEOUT(desk.dialog() == nullptr && !desk.action("local.enableAcls")->isEnabled() &&
                                     desk.services->local.cluster(u"mine"_s)->serving(),
                                 kWaitMs);
        QVERIFY(!samsa(u"acl add ana --topic letters --operation Read -c mine --yes"_s).isEmpty());
    }
};

SAMSA_TEST(SampleTest)
#include "sample_test.moc"
