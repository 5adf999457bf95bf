#include "models/localcluster/local_cluster_service.h"

#include "embedded-broker/cluster/lab_client.h"
#include "embedded-broker/platform/socket.h"
#include "models/changes/change_service.h"
#include "models/localcluster/configure_cluster.h"
#include "models/localcluster/delete_cluster.h"
#include "models/localcluster/local_control.h"
#include "models/localcluster/reset_rule.h"
#include "models/localcluster/taken_port.h"
#include "tests/support/cluster_home.h"
#include "tests/support/loopback.h"
#include "tests/support/other_user.h"
#include "tests/support/test_registry.h"
#include "tests/support/wide_reasons.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QFileSystemWatcher>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTest>
#include <csignal>
#include <memory>
#include <unistd.h>

using namespace models::localcluster;
using namespace Qt::StringLiterals;
using tests::ClusterHome;

namespace {

/// Collects one answer.
struct Answer {
    bool came = false;
    Outcome outcome;
    Done done() {
        return [this](const Outcome& one) {
            came = true;
            outcome = one;
        };
    }
};

/// Applies changes to the cluster "c" as the window does.
class WindowChanges : public QObject {
public:
    WindowChanges(LocalClusterService& service, const ClusterHome& home)
        : audit(models::store::Database::open(home.path() + u"/samsa.db"_s).value()) {
        auto backends = std::make_shared<models::operations::Backends>();
        backends->provide<LocalControl>([control = controlThrough(&service)] { return control; });
        backends->provide<ResetRule>([] { return std::make_shared<ResetRule>([](const auto&) { return true; }); });
        m_changes.emplace(
            models::changes::Target{
                .info =
                    [] { return models::operations::ClusterInfo{.key = u"local:c"_s, .name = u"c"_s, .local = true}; },
                .locked = [] { return std::optional<models::Error>(); },
                .connected = [] { return false; },
                .backends = [backends] { return backends; },
                .applied = {},
                .registry = &m_registry},
            &audit);
    }

    void apply(const models::operations::Change& change, const Done& done) {
        m_changes->plan(change, this, [this, done](const models::Result<models::operations::Plan>& plan) {
            if (!plan)
                return done(plan.error().why);
            m_changes->apply(*plan, this, [done](const models::Result<models::changes::Applied>& applied) {
                done(!applied ? Outcome(applied.error().why) : applied->seen ? Outcome() : Outcome(applied->verified));
            });
        });
    }

    models::audit::AuditLog audit;

private:
    models::operations::Registry m_registry;
    std::optional<models::changes::ChangeService> m_changes;
};

StartOptions options(const QString& name, int brokers) {
    StartOptions options;
    options.name = name;
    options.brokers = brokers;
    return options;
}

} // namespace

#define VERIFY_DONE(answer) \
    QTRY_VERIFY_WITH_TIMEOUT((answer).came, 30'000); \
    QVERIFY2(!(answer).outcome, qPrintable((answer).outcome.value_or(QString())))

class LocalClusterServiceTest : public QObject {
    Q_OBJECT
private slots:
    void refusalsAreShownInTheUsersLanguageAndRecordedInEnglish() {
        ClusterHome home;
        LocalClusterService service;
        const tests::WideReasons language;
        const auto wide = [](const char* source) { return tests::WideReasons::wide(QString::fromUtf8(source)); };
        const auto other = tests::listenOnLoopback();
        const auto closeIt = qScopeGuard([&other] { ::close(other.fd); });
        auto wanted = options(u"c"_s, 1);
        wanted.firstPort = static_cast<quint16>(other.port);
        Answer busy;
        service.start(wanted, busy.done());
        QTRY_VERIFY_WITH_TIMEOUT(busy.came, 30'000);
        QCOMPARE(busy.outcome.value_or(QString()),
                 wide("Port %1 is in use by another program; choose another port, or leave it empty to use a free one")
                     .arg(other.port));

        wanted.firstPort = ClusterHome::freePorts();
        Answer started;
        service.start(wanted, started.done());
        VERIFY_DONE(started);
        Answer notPaused;
        service.resume(u"c"_s, 1, notPaused.done());
        QTRY_VERIFY_WITH_TIMEOUT(notPaused.came, 30'000);
        QCOMPARE(notPaused.outcome.value_or(QString()), wide("node %1 is not paused: it is running").arg(1));

        Answer refused;
        WindowChanges changes(service, home);
        changes.apply(ConfigureCluster{u"c"_s, {}, {{u"CONTROLLER://127.0.0.2:1"_s, {}}}}, refused.done());
        QTRY_VERIFY_WITH_TIMEOUT(refused.came, 30'000);
        QCOMPARE(refused.outcome.value_or(QString()),
                 wide("The listener %1 already exists; choose a different name").arg(u"CONTROLLER"_s));
        QCOMPARE(changes.audit.newest({}, 1).result().value().value(0).detail,
                 u"The listener CONTROLLER already exists; choose a different name"_s);
    }

    void aSnapshotOfAnotherProgramIsKnownAsAPause() {
        ClusterHome home;
        LocalClusterService service;
        Answer started;
        service.start(options(u"c"_s, 1), started.done());
        VERIFY_DONE(started);
        const auto pause = [&service] { return service.cluster(u"c"_s).value_or(LocalCluster()).pause; };
        QCOMPARE(pause(), Pause::None);
        {
            broker::cluster::LabClient caller("c");
            QVERIFY(caller.callWithText("hold-brokers", "{}"));
            QTRY_COMPARE_WITH_TIMEOUT(pause(), Pause::Snapshot, 30'000);
        }
        QTRY_COMPARE_WITH_TIMEOUT(pause(), Pause::None, 30'000);
    }

    void aSecureOneHasUsersAndIsLoggedInToByItsFiles() {
        ClusterHome home;
        LocalClusterService service;
        auto secure = options(u"s"_s, 1);
        secure.secure = true;
        Answer started;
        service.start(secure, started.done());
        VERIFY_DONE(started);
        QVERIFY(service.cluster(u"s"_s)->secure);
        QVERIFY(QFileInfo::exists(superUserSettings(u"s"_s)));
        Answer stopped;
        service.stop(u"s"_s, stopped.done());
        VERIFY_DONE(stopped);
    }

    void startKillRestartStop() {
        ClusterHome home;
        LocalClusterService service;
        QVERIFY(service.clusters().isEmpty());
        QList<LocalClusterEvent> events;
        connect(&service, &LocalClusterService::eventHappened, this, [&](const LocalClusterEvent& event) { events.append(event); });

        Answer started;
        service.start(options(u"c"_s, 3), started.done());
        VERIFY_DONE(started);
        auto cluster = service.cluster(u"c"_s);
        QVERIFY(cluster && cluster->up && cluster->serving() && cluster->leased);
        QCOMPARE(cluster->nodes.size(), 3);

        Answer killed;
        service.kill(u"c"_s, 2, killed.done());
        VERIFY_DONE(killed);
        QVERIFY(service.cluster(u"c"_s)->nodes[1].state == NodeState::Killed);
        QTRY_VERIFY(!events.isEmpty() && events.last().kind == LocalClusterEvent::NodeDied);
        QVERIFY(events.last().expected && events.last().node == 2);

        Answer restarted;
        service.restart(u"c"_s, 2, restarted.done());
        VERIFY_DONE(restarted);
        QVERIFY(service.cluster(u"c"_s)->serving());

        Answer paused;
        service.pause(u"c"_s, 1, paused.done());
        VERIFY_DONE(paused);
        QVERIFY(service.cluster(u"c"_s)->nodes[0].state == NodeState::Paused);
        Answer refused;
        service.resume(u"c"_s, 3, refused.done());
        QTRY_VERIFY(refused.came);
        QVERIFY(refused.outcome && refused.outcome->contains(u"not paused"_s));
        Answer resumed;
        service.resume(u"c"_s, 1, resumed.done());
        VERIFY_DONE(resumed);

        Answer added;
        service.addNode(u"c"_s, added.done());
        VERIFY_DONE(added);
        QCOMPARE(service.cluster(u"c"_s)->nodes.size(), 4);
        QVERIFY(service.logTail(u"c"_s, 4).contains(u"fake broker: node 4"_s));

        Answer stopped;
        service.stop(u"c"_s, stopped.done());
        VERIFY_DONE(stopped);
        QTRY_VERIFY(!service.cluster(u"c"_s)->up);
        Answer tooLate;
        service.stop(u"c"_s, tooLate.done());
        QTRY_VERIFY(tooLate.came);
        QVERIFY(tooLate.outcome.has_value());
    }

    void aCrashIsAnEventWithItsLog() {
        ClusterHome home;
        LocalClusterService service;
        Answer started;
        service.start(options(u"c"_s, 1), started.done());
        VERIFY_DONE(started);
        std::unique_ptr<LocalClusterEvent> died;
        connect(&service, &LocalClusterService::eventHappened, this, [&](const LocalClusterEvent& event) {
            if (event.kind == LocalClusterEvent::NodeDied)
                died = std::make_unique<LocalClusterEvent>(event);
        });
        ::kill(static_cast<pid_t>(service.cluster(u"c"_s)->nodes[0].pid), SIGHUP);
        QTRY_VERIFY(died);
        QVERIFY(!died->expected);
        QCOMPARE(died->reason, u"ended with exit code 42"_s);
        QVERIFY(died->logTail.contains(u"something went badly wrong"_s));
    }

    void aFailedStartAnswersWithTheReason() {
        ClusterHome home;
        LocalClusterService service;
        auto bad = options(u"c"_s, 1);
        bad.settings = {{u"fake.exit"_s, u"3"_s}};
        Answer started;
        service.start(bad, started.done());
        QTRY_VERIFY_WITH_TIMEOUT(started.came, 30'000);
        QVERIFY(started.outcome && started.outcome->contains(u"the setting fake.exit says so"_s));
        QTRY_VERIFY(service.cluster(u"c"_s) && !service.cluster(u"c"_s)->up);
    }

    void whatOthersDoIsSeen() {
        ClusterHome home;
        LocalClusterService window;
        {
            LocalClusterService other;
            Answer started;
            other.start(options(u"c"_s, 1), started.done());
            VERIFY_DONE(started);
            QTRY_VERIFY(window.cluster(u"c"_s) && window.cluster(u"c"_s)->serving());
        }
        // The other window is gone and with it its lease.
        QTRY_VERIFY(!window.cluster(u"c"_s)->up);
    }

    void aFolderThatBecomesAClusterLaterIsSeen() {
        // Who makes a secure cluster makes its keys first: the folder is there for a while before it says anything.
        ClusterHome home;
        {
            LocalClusterService other;
            Answer started;
            other.start(options(u"model"_s, 1), started.done());
            VERIFY_DONE(started);
        }
        LocalClusterService window;
        QTRY_VERIFY(window.cluster(u"model"_s) && !window.cluster(u"model"_s)->up);
        const QString clusters = QFileInfo(window.cluster(u"model"_s)->dataDirectory).absolutePath();
        QFileSystemWatcher same;
        QSignalSpy told(&same, &QFileSystemWatcher::directoryChanged);
        QVERIFY(same.addPath(clusters));
        QVERIFY(QDir(clusters).mkdir(u"late"_s));
        QTRY_VERIFY(!told.isEmpty()); // the window was told as well, and looked
        QCoreApplication::processEvents();
        QCoreApplication::processEvents();
        QFile model(clusters + u"/model/cluster.json"_s);
        QVERIFY(model.open(QIODevice::ReadOnly));
        QByteArray said = model.readAll();
        said.replace("\"model\"", "\"late\"");
        QFile late(clusters + u"/late/cluster.json"_s);
        QVERIFY(late.open(QIODevice::WriteOnly) && late.write(said) == said.size());
        late.close();
        QTRY_VERIFY(window.cluster(u"late"_s));
    }

    void keepRunningOutlivesTheWindow() {
        ClusterHome home;
        {
            LocalClusterService window;
            Answer started;
            window.start(options(u"c"_s, 1), started.done());
            VERIFY_DONE(started);
            Answer kept;
            window.keepRunning(u"c"_s, kept.done());
            VERIFY_DONE(kept);
            QVERIFY(!window.cluster(u"c"_s)->leased);
        }
        QVERIFY(broker::cluster::clusterStatus("c")->serving());
        LocalClusterService next;
        QTRY_VERIFY(next.cluster(u"c"_s) && next.cluster(u"c"_s)->serving());
    }

    void otherPortsAreOfferedWhenOneIsTaken() {
        ClusterHome home;
        LocalClusterService service;
        const tests::WideReasons language;
        auto wanted = options(u"c"_s, 1);
        const quint16 port = ClusterHome::freePorts();
        wanted.firstPort = port;
        Answer started;
        service.start(wanted, started.done());
        VERIFY_DONE(started);
        service.stop(u"c"_s);
        QTRY_VERIFY_WITH_TIMEOUT(!service.cluster(u"c"_s)->up, 30'000);

        const auto other = platform::listenOn({platform::IpAddress::loopback(), port}, 16);
        Answer busy;
        service.start(wanted, busy.done());
        QTRY_VERIFY_WITH_TIMEOUT(busy.came, 30'000);
        const auto offer = offerOtherPorts(wanted, busy.outcome.value_or(QString()));
        QVERIFY(offer && offer->text.contains(QString::number(port)));
        Answer moved;
        service.start(offer->options, moved.done());
        VERIFY_DONE(moved);
        QVERIFY(service.cluster(u"c"_s)->nodes[0].port != port);
    }

    void settingsAreChangedWhileItRunsAndRefusedWhereTheyCannotBe() {
        ClusterHome home;
        LocalClusterService service;
        auto made = options(u"c"_s, 1);
        made.firstPort = ClusterHome::freePorts();
        made.settings = {{u"num.partitions"_s, u"3"_s}, {u"log.retention.hours"_s, u"1"_s}};
        Answer started;
        service.start(made, started.done());
        VERIFY_DONE(started);
        QCOMPARE(service.cluster(u"c"_s)->nodes[0].port, *made.firstPort);
        QCOMPARE(service.stopWithUs(), QStringList{u"c"_s});
        const auto optionsNow = [&service] {
            std::optional<StartOptions> now;
            service.optionsOf(u"c"_s, [&now](const StartOptions& options, const Outcome& problem) {
                now = problem ? StartOptions{} : options;
            });
            return QTest::qWaitFor([&now] { return now.has_value(); }, 30'000) ? *now : StartOptions{};
        };
        auto wanted = optionsNow();
        QCOMPARE(wanted.settings, made.settings);
        QCOMPARE(wanted.firstPort, made.firstPort);
        QVERIFY(wanted.listen && wanted.listen->isEmpty());

        // What cannot be is refused, and the broker goes on.
        const auto pid = service.cluster(u"c"_s)->nodes[0].pid;
        auto bad = wanted;
        bad.listen = {{u"no address"_s, {}}};
        Answer refused;
        WindowChanges changes(service, home);
        changes.apply(ConfigureCluster{bad.name, bad.settings, *bad.listen}, refused.done());
        QTRY_VERIFY_WITH_TIMEOUT(refused.came, 30'000);
        QVERIFY(refused.outcome);
        QVERIFY2(!refused.outcome->contains(u"--"_s), qPrintable(*refused.outcome)); // there are no options in a window
        QCOMPARE(service.cluster(u"c"_s)->nodes[0].pid, pid);

        wanted.settings = {{u"num.partitions"_s, u"5"_s}, {u"ssl.keystore.password"_s, u"planted"_s}};
        wanted.listen = {{u"127.0.0.2"_s, u"host.docker.internal"_s}};
        Answer changed;
        changes.apply(ConfigureCluster{wanted.name, wanted.settings, *wanted.listen}, changed.done());
        VERIFY_DONE(changed);
        const auto entry = changes.audit.newest({}, 1).result().value().value(0);
        QCOMPARE(entry.kind, u"ConfigureCluster"_s);
        QVERIFY2(entry.after.contains(u"num.partitions: 5"_s), qPrintable(entry.after));
        QVERIFY(!(entry.after + entry.command).contains(u"planted"_s));
        QTRY_VERIFY(service.cluster(u"c"_s)->serving());
        QVERIFY(service.cluster(u"c"_s)->nodes[0].pid != pid);
        QVERIFY(service.cluster(u"c"_s)->leased); // as before
        const auto now = optionsNow();
        QCOMPARE(now.settings, wanted.settings);
        QCOMPARE(now.listen->size(), 1);
        QVERIFY(now.listen->first().address.startsWith(u"EXTERNAL://127.0.0.2:"_s));
        QVERIFY(now.listen->first().advertise.startsWith(u"host.docker.internal:"_s));
    }

    void aRefusedClientIsToldAlsoToAWindowThatOpensLater() {
        if (!tests::canActAsOtherUser())
            QSKIP(tests::kNeedsOtherUser);
        ClusterHome home;
        qunsetenv("SAMSA_BROKER");
        const auto follow = [](LocalClusterService& service, QStringList& users) {
            connect(&service, &LocalClusterService::eventHappened, &service, [&users](const LocalClusterEvent& event) {
                if (event.kind == LocalClusterEvent::NodeNotice && event.node < 0)
                    users.append(event.reason);
            });
        };
        QStringList told, toldLater;
        LocalClusterService service;
        follow(service, told);
        Answer started;
        service.start(options(u"c"_s, 1), started.done());
        VERIFY_DONE(started);
        const auto client = tests::connectAs(tests::kOtherUser,
                                             {platform::IpAddress::loopback(), service.cluster(u"c"_s)->nodes[0].port});
        QTRY_COMPARE(told, QStringList{QString::number(tests::kOtherUser)});
        LocalClusterService later;
        follow(later, toldLater);
        QTRY_COMPARE(toldLater, told);
    }

    void resetRestartAndRemove() {
        ClusterHome home;
        LocalClusterService service;
        Answer started;
        service.start(options(u"c"_s, 2), started.done());
        VERIFY_DONE(started);
        const QString id = QString::fromStdString(broker::cluster::clusterStatus("c")->clusterId);
        const auto pids = [&service] {
            return QList<qint64>{service.cluster(u"c"_s)->nodes[0].pid, service.cluster(u"c"_s)->nodes[1].pid};
        };
        const auto before = pids();
        Answer restarted;
        service.restartAll(u"c"_s, restarted.done());
        VERIFY_DONE(restarted);
        QTRY_VERIFY(service.cluster(u"c"_s)->serving() && pids()[0] != before[0] && pids()[1] != before[1]);
        Answer reset;
        WindowChanges changes(service, home);
        changes.apply(DeleteCluster{u"c"_s, true}, reset.done());
        VERIFY_DONE(reset);
        QTRY_VERIFY(service.cluster(u"c"_s)->serving());
        QVERIFY(QString::fromStdString(broker::cluster::clusterStatus("c")->clusterId) != id);
        QVERIFY(QFileInfo::exists(home.path() + u"/clusters/c/snapshots/before-reset/node-2/data"_s));
        Answer removed;
        changes.apply(DeleteCluster{u"c"_s}, removed.done());
        VERIFY_DONE(removed);
        QTRY_VERIFY(!service.cluster(u"c"_s));
        QVERIFY(!QFileInfo::exists(home.path() + u"/clusters/c"_s));
    }

    void anAnswerNeverComesToADeadService() {
        ClusterHome home;
        Answer started;
        {
            LocalClusterService service;
            service.start(options(u"c"_s, 1), started.done());
        }
        QTest::qWait(0);
        QVERIFY(!started.came);
    }
};

SAMSA_TEST(LocalClusterServiceTest)
#include "local_cluster_service_test.moc"
