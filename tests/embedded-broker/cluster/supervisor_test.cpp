// The supervisor with real processes: only the broker is a fake one.
#include "embedded-broker/cluster/cluster_file.h"
#include "embedded-broker/cluster/home.h"
#include "embedded-broker/cluster/port_move.h"
#include "embedded-broker/platform/process.h"
#include "embedded-broker/platform/socket.h"
#include "tests/support/cluster_home.h"
#include "tests/support/test_registry.h"

#include <QDir>
#include <QElapsedTimer>
#include <QFile>
#include <QTest>
#include <algorithm>
#include <thread>

using namespace broker;
using namespace broker::cluster;
using tests::ClusterHome;

namespace {

constexpr auto kLimit = seconds(30);

ClusterSpec specOf(const std::string& name, int brokers = 3, bool lease = false) {
    ClusterSpec spec;
    spec.name = name;
    spec.brokers = brokers;
    spec.firstPort = ClusterHome::freePorts();
    spec.lease = lease;
    return spec;
}

/// Gone, or a zombie that nobody in this container reaps: it runs no more.
bool ended(platform::Pid pid) {
    return std::ranges::count(platform::livingProcesses(), pid, &platform::ProcessEntry::pid) == 0;
}

std::vector<platform::Pid> pidsOf(const ClusterStatus& status) {
    std::vector<platform::Pid> pids;
    for (const auto& node : status.nodes)
        pids.push_back(node.pid);
    return pids;
}

/// The next event of this kind, or nothing within the limit.
std::optional<Event> waitForEvent(ClusterClient& client, EventKind kind) {
    QElapsedTimer timer;
    timer.start();
    while (timer.elapsed() < toMs(kLimit)) {
        auto messages = client.receive();
        if (!messages)
            return {};
        for (auto& message : *messages)
            if (auto* event = std::get_if<Event>(&message); event && event->kind == kind)
                return std::move(*event);
        platform::waitFor(client.fd(), platform::kReadable, 100);
    }
    return {};
}

} // namespace

class SupervisorTest : public QObject {
    Q_OBJECT
private slots:
    void upServesAndDownLeavesNothing() {
        ClusterHome home;
        auto client = ClusterClient::start(specOf("c"));
        QVERIFY2(client.has_value(), client ? "" : client.error().message.c_str());
        const auto up = client->call({.action = Action::Start}, kLimit);
        QVERIFY2(up.has_value(), up ? "" : up.error().message.c_str());
        QVERIFY(up->serving() && up->up() && !up->leased);
        for (const auto& node : up->nodes) {
            QVERIFY(!ended(node.pid));
            QVERIFY(checkPortFree(node.port).error().code == ErrorCode::Busy);
        }
        QCOMPARE(clusterStatus("c")->supervisorPid, up->supervisorPid);

        const auto down = client->call({.action = Action::Stop}, kLimit);
        QVERIFY(down.has_value());
        QVERIFY(client->waitForEnd(kLimit).has_value());
        for (const auto pid : pidsOf(*up))
            QVERIFY(ended(pid));
        const auto recorded = clusterStatus("c");
        QVERIFY(recorded && !recorded->up());
        QVERIFY(std::ranges::all_of(recorded->nodes, [](const NodeStatus& node) { return node.state == NodeState::Stopped; }));
    }

    void portsAreKeptAndTheSettingsToo() {
        ClusterHome home;
        auto spec = specOf("c", 2);
        spec.settings = {{"log.retention.ms", "5"}};
        std::string before;
        {
            auto client = ClusterClient::start(spec);
            QVERIFY(client.has_value());
            before = client->call({.action = Action::Start}, kLimit)->bootstrapServers;
            QVERIFY(client->call({.action = Action::Stop}, kLimit).has_value());
            QVERIFY(client->waitForEnd(kLimit).has_value());
        }
        ClusterSpec again;
        again.name = "c";
        auto client = ClusterClient::start(again);
        QVERIFY(client.has_value());
        const auto up = client->call({.action = Action::Start}, kLimit);
        QVERIFY(up.has_value());
        QCOMPARE(up->bootstrapServers, before);
        QFile properties(QString::fromStdString(up->nodes[0].propertiesFile));
        QVERIFY(properties.open(QIODevice::ReadOnly));
        QVERIFY(properties.readAll().contains("\nlog.retention.ms=5\n"));
        // Another shape of the same name is refused, with a word on what to do.
        again.brokers = 5;
        const auto refused = ClusterClient::start(again);
        QVERIFY(!refused && refused.error().code == ErrorCode::AlreadyExists);
    }

    void clustersStandSideBySide() {
        ClusterHome home;
        auto one = ClusterClient::start(specOf("one", 1));
        auto two = ClusterClient::start(specOf("two", 1));
        QVERIFY(one && two);
        for (auto* client : {&*one, &*two}) {
            const auto up = client->call({.action = Action::Start}, kLimit);
            QVERIFY2(up.has_value(), up ? "" : up.error().message.c_str());
        }
        const auto all = listClusters();
        QVERIFY(all && all->size() == 2);
        QVERIFY((*all)[0].serving() && (*all)[1].serving());
        QVERIFY((*all)[0].bootstrapServers != (*all)[1].bootstrapServers);
    }

    void killPauseResumeRestartAdd() {
        ClusterHome home;
        auto client = ClusterClient::start(specOf("c"));
        QVERIFY(client.has_value());
        const auto up = client->call({.action = Action::Start}, kLimit);
        QVERIFY(up.has_value());

        auto now = client->call({.action = Action::KillNode, .node = 2}, kLimit);
        QVERIFY(now && now->nodes[1].state == NodeState::Killed && now->nodes[1].pid == 0);
        QVERIFY(ended(up->nodes[1].pid));
        QVERIFY(!client->call({.action = Action::KillNode, .node = 2}, kLimit));
        QVERIFY(client->call({.action = Action::KillNode, .node = 7}, kLimit).error().code == ErrorCode::NotFound);

        now = client->call({.action = Action::RestartNode, .node = 2}, kLimit);
        QVERIFY(now && now->nodes[1].state == NodeState::Running && now->nodes[1].pid != up->nodes[1].pid);
        now = client->call({.action = Action::RestartNode, .node = 1}, kLimit);
        QVERIFY(now && now->nodes[0].state == NodeState::Running && now->nodes[0].pid != up->nodes[0].pid);

        now = client->call({.action = Action::PauseNode, .node = 3}, kLimit);
        QVERIFY(now && now->nodes[2].state == NodeState::Paused);
        now = client->call({.action = Action::ResumeNode, .node = 3}, kLimit);
        QVERIFY(now && now->nodes[2].state == NodeState::Running);

        now = client->call({.action = Action::AddNode}, kLimit);
        QVERIFY2(now.has_value(), now ? "" : now.error().message.c_str());
        QCOMPARE(now->nodes.size(), std::size_t(4));
        QVERIFY(now->nodes[3].state == NodeState::Running && !now->nodes[3].controller);
        // A paused broker is no obstacle to an orderly end.
        QVERIFY(client->call({.action = Action::PauseNode, .node = 4}, kLimit).has_value());
        QVERIFY(client->call({.action = Action::Stop}, kLimit).has_value());
    }

    /// A node that has served does not begin anew on an empty disk by itself; the others go on, and can fill it when
    /// somebody says so.
    void aLostDiskIsReplacedOnlyWhenAsked() {
        ClusterHome home;
        const auto startAgain = [](Result<ClusterStatus>& up) {
            ClusterSpec again;
            again.name = "c";
            auto client = ClusterClient::start(again);
            if (client)
                up = client->call({.action = Action::Start}, kLimit);
            return client;
        };
        auto client = ClusterClient::start(specOf("c"));
        QVERIFY(client.has_value());
        auto up = client->call({.action = Action::Start}, kLimit);
        QVERIFY2(up.has_value(), up ? "" : up.error().message.c_str());
        QVERIFY(!client->call({.action = Action::ReplaceDisk, .node = 2}, kLimit)); // it runs
        QVERIFY(client->call({.action = Action::KillNode, .node = 2}, kLimit).has_value());
        QVERIFY(client->call({.action = Action::ReplaceDisk, .node = 2}, kLimit)
                    .error()
                    .message.contains("is not missing")); // and has its disk
        const auto emptyDisk = [&](std::size_t index) {
            QVERIFY(QDir(QString::fromStdString(up->nodes[index].logDirectory)).removeRecursively());
        };
        emptyDisk(1);
        auto refused = client->call({.action = Action::RestartNode, .node = 2}, kLimit);
        QVERIFY(!refused && refused.error().message.contains("samsa cluster replace-disk c 2"));
        QVERIFY(!QDir(QString::fromStdString(up->nodes[1].logDirectory)).exists());
        auto status = client->call({.action = Action::Status}, kLimit);
        QVERIFY(status && status->nodes[1].state == NodeState::Crashed &&
                status->nodes[1].lastExit.starts_with("its disk is missing"));

        // The whole cluster starts without it, and says so; the status says it also while all are down.
        QVERIFY(client->call({.action = Action::Stop}, kLimit).has_value());
        QVERIFY(client->waitForEnd(kLimit).has_value());
        status = clusterStatus("c");
        QVERIFY(status && status->nodes[1].lastExit.starts_with("its disk is missing") &&
                status->nodes[0].lastExit.empty());
        Result<ClusterStatus> second = ClusterStatus{};
        client = startAgain(second);
        QVERIFY(client && !second && second.error().message.contains("node 2 was not started"));
        status = client->call({.action = Action::Status}, kLimit);
        QVERIFY(status && status->nodes[0].state == NodeState::Running && status->nodes[1].state == NodeState::Crashed);

        auto replaced = client->call({.action = Action::ReplaceDisk, .node = 2}, kLimit);
        QVERIFY2(replaced.has_value(), replaced ? "" : replaced.error().message.c_str());
        QVERIFY(replaced->serving());
        QVERIFY(logTail(replaced->nodes[1].logFile, 2).contains("--replace-disk"));
        QVERIFY(client->call({.action = Action::RestartNode, .node = 2}, kLimit).has_value());
        QVERIFY(logTail(replaced->nodes[1].logFile, 2).contains("--formatted"));

        // Two of three disks: nobody is left who could say what was committed.
        QVERIFY(client->call({.action = Action::Stop}, kLimit).has_value());
        QVERIFY(client->waitForEnd(kLimit).has_value());
        emptyDisk(0);
        emptyDisk(2);
        QVERIFY(replaceDisk("c", 1).error().code == ErrorCode::Unavailable);
        client = startAgain(second);
        QVERIFY(!second);
        QVERIFY(client->waitForEnd(kLimit).has_value());
        // A reset cluster is a new one.
        QVERIFY(resetCluster("c").has_value());
        client = startAgain(second);
        QVERIFY2(second.has_value() && second->serving(), second ? "" : second.error().message.c_str());
    }

    void aCrashIsReportedWithTheTailOfItsLog() {
        ClusterHome home;
        auto client = ClusterClient::start(specOf("c"));
        QVERIFY(client.has_value());
        QVERIFY(client->call({.action = Action::Subscribe}, kLimit).has_value());
        const auto up = client->call({.action = Action::Start}, kLimit);
        QVERIFY(up.has_value());
        platform::signalProcess(up->nodes[1].pid, platform::Signal::HangUp);
        const auto died = waitForEvent(*client, EventKind::NodeDied);
        QVERIFY(died.has_value());
        QCOMPARE(died->node, 2);
        QVERIFY(!died->expected && died->exitCode == 42 && !died->signal);
        QVERIFY(died->logTail.find("something went badly wrong") != std::string::npos);
        QVERIFY(died->status.nodes[1].state == NodeState::Crashed);
        QCOMPARE(died->status.nodes[1].lastExit, std::string("ended with exit code 42"));

        // A kill by somebody else is a crash, ours is not.
        platform::signalProcess(up->nodes[2].pid, platform::Signal::Kill);
        const auto killed = waitForEvent(*client, EventKind::NodeDied);
        QVERIFY(killed && killed->node == 3 && !killed->expected && killed->signal == 9);
        QVERIFY(client->call({.action = Action::KillNode, .node = 1}, kLimit).has_value());
        const auto ours = waitForEvent(*client, EventKind::NodeDied);
        QVERIFY(ours && ours->node == 1 && ours->expected);
    }

    void whatIsWrongWithADiskIsPassedOn() {
        ClusterHome home;
        auto spec = specOf("c");
        spec.settings.emplace_back("fake.node", "2");
        spec.settings.emplace_back("fake.notice", "its disk is full");
        auto client = ClusterClient::start(spec);
        QVERIFY(client.has_value());
        QVERIFY(client->call({.action = Action::Subscribe}, kLimit).has_value());
        const auto up = client->call({.action = Action::Start}, kLimit);
        QVERIFY2(up.has_value(), up ? "" : up.error().message.c_str());
        const auto notice = waitForEvent(*client, EventKind::NodeNotice);
        QVERIFY(notice && notice->node == 2);
        QCOMPARE(notice->logTail, std::string("its disk is full"));
        QCOMPARE(notice->status.nodes[1].lastNotice, std::string("its disk is full"));
        QVERIFY(notice->status.nodes[0].lastNotice.empty());
    }

    void aBrokenLeaseStopsEverything() {
        ClusterHome home;
        ClusterStatus up;
        std::optional<ClusterClient> watcher;
        {
            auto window = ClusterClient::start(specOf("c", 3, true));
            QVERIFY(window.has_value());
            const auto started = window->call({.action = Action::Start}, kLimit);
            QVERIFY(started && started->leased);
            up = *started;
            auto other = ClusterClient::connect("c");
            QVERIFY(other.has_value());
            QVERIFY(other->call({.action = Action::Status}, kLimit).has_value());
            watcher.emplace(std::move(*other));
        }
        QVERIFY(watcher->waitForEnd(kLimit).has_value());
        for (const auto pid : pidsOf(up))
            QVERIFY(ended(pid));
    }

    void keepRunningEndsTheLease() {
        ClusterHome home;
        {
            auto window = ClusterClient::start(specOf("c", 1, true));
            QVERIFY(window.has_value());
            QVERIFY(window->call({.action = Action::Start}, kLimit).has_value());
            const auto kept = window->call({.action = Action::KeepRunning}, kLimit);
            QVERIFY(kept && !kept->leased);
        }
        const auto status = clusterStatus("c");
        QVERIFY(status && status->serving());
    }

    void whoeverEndsBeforeItServesLeavesNothing() {
        ClusterHome home;
        std::optional<ClusterClient> watcher;
        ClusterStatus starting;
        {
            auto spec = specOf("c", 2);
            spec.settings = {{"fake.ready", "never"}};
            auto up = ClusterClient::start(spec);
            QVERIFY(up.has_value());
            QVERIFY(up->send({.action = Action::Start}).has_value());
            starting = *up->call({.action = Action::Status}, kLimit);
            auto other = ClusterClient::connect("c");
            QVERIFY(other.has_value());
            QVERIFY(other->call({.action = Action::Status}, kLimit).has_value());
            watcher.emplace(std::move(*other));
        }
        QVERIFY(watcher->waitForEnd(kLimit).has_value());
        for (const auto pid : pidsOf(starting))
            QVERIFY(pid > 0 && ended(pid));
    }

    void brokersDieWithTheirSupervisor() {
        ClusterHome home;
        auto client = ClusterClient::start(specOf("c"));
        QVERIFY(client.has_value());
        const auto up = client->call({.action = Action::Start}, kLimit);
        QVERIFY(up.has_value());
        QVERIFY(client->call({.action = Action::PauseNode, .node = 1}, kLimit).has_value());
        platform::signalProcess(up->supervisorPid, platform::Signal::Kill);
        QVERIFY(client->waitForEnd(kLimit).has_value());
        for (const auto pid : pidsOf(*up))
            QTRY_VERIFY(ended(pid)); // the kernel's signal is on its way
        QVERIFY(!clusterStatus("c")->up());
        // And what it left behind does not stop the next one.
        ClusterSpec again;
        again.name = "c";
        client = ClusterClient::start(again);
        QVERIFY(client.has_value());
        const auto next = client->call({.action = Action::Start}, kLimit);
        QVERIFY2(next.has_value(), next ? "" : next.error().message.c_str());
    }

    void aFirstStartThatFailsIsToldAndUndone() {
        ClusterHome home;
        auto spec = specOf("c");
        spec.settings = {{"fake.exit", "3"}, {"fake.node", "2"}};
        auto client = ClusterClient::start(spec);
        QVERIFY(client.has_value());
        const auto up = client->call({.action = Action::Start}, kLimit);
        QVERIFY(!up.has_value());
        QVERIFY(up.error().message.find("node 2 ended with exit code 3") != std::string::npos);
        QVERIFY(up.error().message.find("the setting fake.exit says so") != std::string::npos);
        QVERIFY(client->waitForEnd(kLimit).has_value());
        QVERIFY(!clusterStatus("c")->up());
    }

    void aPortInUseIsNamed() {
        ClusterHome home;
        auto spec = specOf("c");
        const Descriptor taken =
            platform::listenOn({platform::IpAddress::loopback(), static_cast<std::uint16_t>(*spec.firstPort + 1)}, 1);
        QVERIFY(taken);
        const auto client = ClusterClient::start(spec);
        QVERIFY(!client.has_value());
        QVERIFY(client.error().code == ErrorCode::Busy);
        QVERIFY(client.error().message.find(std::to_string(*spec.firstPort + 1)) != std::string::npos);
        QVERIFY(clusterNames().empty());
    }

    void anyPortMovesOnlyWhatIsTaken() {
        ClusterHome home;
        auto spec = specOf("c", 1);
        spec.listen.emplace().push_back({"SECOND://localhost:" + std::to_string(ClusterHome::freePorts()), {}});
        auto client = ClusterClient::start(spec);
        QVERIFY(client && client->call({.action = Action::Stop}, kLimit) && client->waitForEnd(kLimit));
        const auto portOf = [](int listener) { return recordedStatus("c")->listeners.at(listener).port; };
        const auto take = [](int port) {
            return platform::listenOn({platform::IpAddress::loopback(), static_cast<std::uint16_t>(port)}, 16);
        };
        const auto first = portOf(0);
        const auto second = portOf(1);
        spec.listen.reset();
        spec.firstPort = kAnyPort;

        const Descriptor ofSecond = take(second);
        QVERIFY(changeCluster(spec));
        QVERIFY(portOf(0) == first && portOf(1) != second);

        const Descriptor ofController = take(first + kControllerPortOffset);
        QFile quorum(
            QString::fromStdString(recordedStatus("c")->nodes[0].logDirectory + "/__cluster_metadata-0/quorum-state"));
        QVERIFY(QDir().mkpath(QFileInfo(quorum).path()) && quorum.open(QFile::WriteOnly));
        quorum.write(R"({"leaderId":1,"leaderEpoch":1,"data_version":1})");
        quorum.close();
        const auto dynamic = changeCluster(spec);
        QVERIFY(!dynamic && dynamic.error().message.contains("dynamic quorum") && portOf(0) == first);
        QVERIFY(quorum.remove() && changeCluster(spec));
        QVERIFY(portOf(0) != first && portOf(0) != portOf(1));
    }

    void removingWaitsForAClusterThatIsStopping_data() {
        QTest::addColumn<bool>("hasSocketFile");
        QTest::newRow("the socket is closed") << true;
        QTest::newRow("the socket is removed") << false;
    }
    void removingWaitsForAClusterThatIsStopping() {
        QFETCH(const bool, hasSocketFile);
        ClusterHome home;
        auto client = ClusterClient::start(specOf("c", 1));
        QVERIFY(client.has_value() && client->call({.action = Action::Start}, kLimit).has_value());
        QVERIFY(client->call({.action = Action::Stop}, kLimit).has_value() && client->waitForEnd(kLimit).has_value());
        // A supervisor that is stopping holds the lock, and takes no connections.
        auto lock = lockFile(pathsOf("c").lock(), true);
        QVERIFY(lock.has_value());
        if (hasSocketFile)
            QVERIFY(static_cast<bool>(platform::listenLocally(pathsOf("c").directory + '/' + kSocketName)));
        const std::jthread supervisor([&lock] {
            std::this_thread::sleep_for(milliseconds(200));
            lock->reset();
        });
        QVERIFY(removeCluster("c").has_value());
    }

    void resetKeepsNameAndPortsAndRemoveNothing() {
        ClusterHome home;
        auto client = ClusterClient::start(specOf("c", 1));
        QVERIFY(client.has_value());
        const auto up = client->call({.action = Action::Start}, kLimit);
        QVERIFY(up.has_value());
        QVERIFY(resetCluster("c").error().code == ErrorCode::Busy);
        QVERIFY(removeCluster("c").error().code == ErrorCode::Busy);
        QVERIFY(client->call({.action = Action::Stop}, kLimit).has_value());
        QVERIFY(client->waitForEnd(kLimit).has_value());
        QVERIFY(resetCluster("c").has_value());
        QVERIFY(!QFile::exists(QString::fromStdString(up->nodes[0].logFile)));
        QCOMPARE(recordedStatus("c")->bootstrapServers, up->bootstrapServers);
        QVERIFY(recordedStatus("c")->clusterId != up->clusterId);
        QVERIFY(removeCluster("c").has_value());
        QVERIFY(clusterStatus("c").error().code == ErrorCode::NoSuchCluster);
    }

    void twoHomesChooseDifferentPortsBeforeAnyBrokerListens() {
        auto spec = specOf("c", 1, true);
        spec.firstPort.reset();
        const ClusterHome firstHome;
        auto first = ClusterClient::start(spec);
        const ClusterHome secondHome;
        auto second = ClusterClient::start(spec);
        QVERIFY(first && second);
        for (auto* client : {&*first, &*second}) {
            const auto up = client->call({.action = Action::Start}, kLimit);
            QVERIFY2(up.has_value(), up ? "" : up.error().message.c_str());
        }
        QVERIFY(first->call({.action = Action::Stop}, kLimit) && first->waitForEnd(kLimit));
    }

    void anEphemeralClusterLeavesNoDirectory() {
        ClusterHome home;
        auto spec = specOf("run-1", 2, true);
        spec.firstPort.reset();
        spec.ephemeral = true;
        auto client = ClusterClient::start(spec);
        QVERIFY(client.has_value());
        const auto up = client->call({.action = Action::Start}, kLimit);
        QVERIFY(up && up->ephemeral);
        QVERIFY(client->call({.action = Action::Stop}, kLimit).has_value());
        QVERIFY(client->waitForEnd(kLimit).has_value());
        QVERIFY(clusterNames().empty());
        QVERIFY(!QFile::exists(QString::fromStdString(up->dataDirectory)));
    }

    void garbageOnTheSocketHarmsNobody() {
        ClusterHome home;
        auto client = ClusterClient::start(specOf("c", 1));
        QVERIFY(client.has_value());
        QVERIFY(client->call({.action = Action::Start}, kLimit).has_value());
        auto rude = ClusterClient::connect("c");
        QVERIFY(rude.has_value());
        const std::string noLineEnd(200'000, 'x');
        for (const std::string& bytes : {std::string("nonsense\n{\"id\":1}\n\n"), noLineEnd}) {
            for (std::size_t sent = 0; sent < bytes.size();) {
                const auto n = platform::send(rude->fd(), bytes.data() + sent, bytes.size() - sent);
                if (n < 0)
                    break; // it hung up on us, as it should
                sent += static_cast<std::size_t>(n);
            }
        }
        QVERIFY(client->call({.action = Action::Status}, kLimit).has_value());
    }

    void aLongPathIsNoProblem() {
        ClusterHome home;
        // sun_path holds 108 bytes.
        const QByteArray deep = home.path().toLocal8Bit() + '/' + QByteArray(80, 'd') + '/' + QByteArray(80, 'e');
        qputenv("SAMSA_HOME", deep);
        auto client = ClusterClient::start(specOf("c", 1));
        QVERIFY2(client.has_value(), client ? "" : client.error().message.c_str());
        QVERIFY(client->call({.action = Action::Start}, kLimit).has_value());
        QVERIFY(ClusterClient::connect("c").has_value());
        QVERIFY(client->call({.action = Action::Stop}, kLimit).has_value());
    }

    void theDirectoryIsPrivate() {
#ifdef Q_OS_WIN
        QSKIP("Qt's permissions do not show the access lists of Windows");
#endif
        ClusterHome home;
        auto client = ClusterClient::start(specOf("c", 1));
        QVERIFY(client.has_value());
        QVERIFY(client->call({.action = Action::Start}, kLimit).has_value());
        const QString directory = QString::fromStdString(clusterDirectory("c"));
        constexpr auto others = QFile::ReadGroup | QFile::WriteGroup | QFile::ExeGroup | QFile::ReadOther | QFile::WriteOther | QFile::ExeOther;
        for (const char* path : {"", "/supervisor.sock", "/cluster.json", "/node-1", "/node-1/broker.log"})
            QVERIFY2(!(QFile::permissions(directory + QLatin1String(path)) & others), path);
    }
};

SAMSA_TEST(SupervisorTest)
#include "supervisor_test.moc"
