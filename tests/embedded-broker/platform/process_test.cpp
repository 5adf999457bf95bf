#include "embedded-broker/platform/process.h"
#include "embedded-broker/platform/thread.h"
#include "tests/support/test_registry.h"

#include <QTest>
#include <algorithm>
#include <atomic>
#include <thread>

using namespace platform;

namespace {

constexpr int kPatienceMs = 20'000;

Launch childLaunch(std::vector<std::string> arguments) {
    const std::string program = SAMSA_CHILD;
    arguments.insert(arguments.begin(), program);
    return {program, std::move(arguments)};
}

/// Starts the child with a pipe as this descriptor, and returns it with the first line from there.
std::pair<Pid, std::string> startAndHear(Launch launch, std::size_t descriptor) {
    auto [reader, writer] = makePipe();
    launch.descriptors.resize(std::max(launch.descriptors.size(), descriptor + 1));
    launch.descriptors[descriptor] = writer.get();
    const Pid pid = spawn(launch);
    writer.reset();
    std::string line;
    for (char letter = 0; waitFor(reader.get(), kReadable, kPatienceMs) &&
                          platform::read(reader.get(), &letter, 1) == 1 && letter != '\n';)
        line += letter;
    return {pid, line};
}

bool isLiving(Pid pid) {
    return std::ranges::count(livingProcesses(), pid, &ProcessEntry::pid) > 0;
}

} // namespace

class ProcessTest : public QObject {
    Q_OBJECT
private slots:
    void argumentsAndStreamsArriveUnchanged() {
        const std::vector<std::string> words{"two words", "",       "say \"hi\"", "back\\",
                                             "a b\\\\",   "x\\\"y", "Grüße 中文", "a&b|c"};
        Launch launch = childLaunch({"echo"});
        std::string expected;
        for (const auto& word : words)
            expected += launch.arguments.emplace_back(word) + '\n';
        qputenv("SAMSA_TEST_VALUE", "old");
        launch.environment = {"SAMSA_TEST_VALUE=new"};
        const auto output = outputOf(launch, "line\r\n\x1a\n").value();
        QCOMPARE(output.out, expected);
        QCOMPARE(output.err, "line\r\n\x1a\nnew");
        QCOMPARE(output.ending.shellCode(), 7);
    }

    void aMissingProgramIsNotFound() {
        for (const auto withParent : {std::optional<Signal>(), std::optional(Signal::Kill)}) {
            const Pid pid = spawn({.program = "/no/such/program", .arguments = {"none"}, .withParent = withParent});
            const int error = errno;
            // Under qemu, a child cannot tell its parent why it did not start.
            const bool mayEndLater = withParent || qEnvironmentVariableIsSet("QEMU_LD_PREFIX");
            QVERIFY(pid < 0 ? error == ENOENT : mayEndLater && reap(pid).code == 127);
        }
    }

    void theShellGetsItsLine() { QCOMPARE(outputOf(shellLaunch("echo one&& exit 3")).value().ending.code, 3); }

    void aBrokerHearsWhetherTheWholeClusterStops() {
        for (const auto& [signal, code] : {std::pair{Signal::Terminate, 1}, {Signal::TerminateAll, 2}}) {
            const auto [pid, line] = startAndHear(childLaunch({"watch"}), 3);
            QCOMPARE(line, "watching");
            const Descriptor ended = endOf(pid);
            QVERIFY(!waitFor(ended.get(), kReadable, 0));
            QVERIFY(signalProcess(pid, signal));
            QVERIFY(waitFor(ended.get(), kReadable, kPatienceMs));
            QCOMPARE(reap(pid).shellCode(), code);
        }
    }

    void stopsAndEndsAreNews() {
        const auto [pid, line] = startAndHear(childLaunch({"watch"}), 3);
        const SignalWatch watch({Signal::Child});
        using enum ChildNews::Kind;
        for (const auto& [signal, kind] :
             {std::pair{Signal::Stop, Stopped}, {Signal::Continue, Continued}, {Signal::Kill, Ended}}) {
            QVERIFY(signalProcess(pid, signal));
            std::optional<ChildNews> news;
            while (!news && waitFor(watch.descriptor(), kReadable, kPatienceMs) && watch.take())
                news = nextChildNews();
            QVERIFY(news && news->pid == pid && news->kind == kind);
            QCOMPARE(news->ending.signal, kind == Ended ? 9 : 0);
        }
    }

    void aChildIsStoppedWhileItStartsThreads() {
        Launch launch = childLaunch({"threads"});
        launch.withParent = Signal::Kill;
        const auto [pid, line] = startAndHear(launch, kStandardOutput);
        QCOMPARE(line, "started");
        for (int round = 0; round < 300; ++round) {
            std::this_thread::sleep_for(std::chrono::milliseconds(1));
            QVERIFY(signalProcess(pid, Signal::Stop));
            QVERIFY(signalProcess(pid, Signal::Continue));
        }
        QVERIFY(signalProcess(pid, Signal::Kill));
        QCOMPARE(reap(pid).signal, 9);
    }

    void aKilledParentTakesItsChildAlong() {
        const auto [parent, line] = startAndHear(childLaunch({"leash"}), kStandardOutput);
        const Pid child = std::stoi(line);
        QVERIFY(isLiving(child));
        QCOMPARE(programOf(child), "platform-child");
        signalProcess(parent, Signal::Kill);
        reap(parent);
        QTRY_VERIFY_WITH_TIMEOUT(!isLiving(child), kPatienceMs);
    }

    void aSessionOutlivesItsLeader() {
        Launch launch = childLaunch({"parent"});
        launch.grouping = Launch::Grouping::Session;
        const auto [leader, line] = startAndHear(launch, kStandardOutput);
        const Pid child = std::stoi(line);
        QVERIFY(isInSession(child, leader) && !isInSession(processId(), leader));
        signalProcess(leader, Signal::Kill);
        QCOMPARE(awaitEnd(leader).signal, 9);
        QCOMPARE(processesOfSession(leader), std::vector{child});
        signalSession(leader, Signal::Kill);
        QTRY_VERIFY_WITH_TIMEOUT(processesOfSession(leader).empty(), kPatienceMs);
        reap(leader);
    }

    void aThreadsVariablesAreWholeWhenTheyAreDestroyed() {
        struct Watched {
            std::array<bool*, 4> whole{};
            ~Watched() { *whole.back() = std::ranges::count(whole, whole.back()) == std::ssize(whole); }
        };
        bool isWhole = false;
        std::thread([&isWhole] {
            thread_local Watched watched;
            watched.whole.fill(&isWhole);
        }).join();
        QVERIFY(isWhole);
    }

    void threadsThatEndAtOnceEachRunOnce() {
        constexpr int kStarters = 4, kEach = 1500;
        static std::array<std::array<std::atomic<int>, kEach>, kStarters> runs;
        std::vector<std::jthread> starters;
        starters.reserve(kStarters);
        for (auto& counts : runs)
            starters.emplace_back([&counts] {
                for (auto& count : counts)
                    startThread("brief", [&count] { ++count; });
            });
        starters.clear();
        for (const auto& counts : runs)
            QTRY_COMPARE_WITH_TIMEOUT(std::count(counts.begin(), counts.end(), 1), kEach, kPatienceMs);
    }

    void aTreeIsSignalledWhole() {
        const auto [parent, line] = startAndHear(childLaunch({"parent"}), kStandardOutput);
        const Pid child = std::stoi(line);
        signalTree(parent, Signal::Terminate);
        QCOMPARE(reap(parent).signal, 15);
        QTRY_VERIFY_WITH_TIMEOUT(!isLiving(child), kPatienceMs);
    }
};

SAMSA_TEST(ProcessTest)
#include "process_test.moc"
