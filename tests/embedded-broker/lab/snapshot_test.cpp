// Snapshots, rewinds and forks, on real brokers.

#include "embedded-broker/base/file_copy.h"
#include "embedded-broker/cluster/home.h"
#include "embedded-broker/cluster/rewind_commit.h"
#include "embedded-broker/cluster/secrets.h"
#include "embedded-broker/cluster/snapshot_copy.h"
#include "embedded-broker/cluster/snapshot_store.h"
#include "embedded-broker/protocol/messages/alter_share_group_offsets_request.h"
#include "embedded-broker/protocol/messages/alter_share_group_offsets_response.h"
#include "embedded-broker/protocol/messages/api_versions_request.h"
#include "embedded-broker/protocol/messages/offset_for_leader_epoch_request.h"
#include "embedded-broker/protocol/messages/offset_for_leader_epoch_response.h"
#include "embedded-broker/protocol/messages/share_fetch_request.h"
#include "embedded-broker/protocol/messages/share_fetch_response.h"
#include "embedded-broker/protocol/messages/share_group_heartbeat_request.h"
#include "embedded-broker/protocol/messages/share_group_heartbeat_response.h"
#include "tests/embedded-broker/lab/snapshot_rig.h"
#include "tests/support/cluster_home.h"
#include "tests/support/test_registry.h"

#include <QTemporaryDir>
#include <QTest>
#include <atomic>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <set>
#ifndef _WIN32
#include <sys/wait.h>
#else
#include <share.h>
#endif
#include <thread>

class SnapshotTest : public QObject, tests::SnapshotRig {
    Q_OBJECT

    static std::map<std::string, std::size_t> hashesBelow(const std::string& directory) {
        std::map<std::string, std::size_t> hashes;
        for (const auto& entry : std::filesystem::recursive_directory_iterator(directory))
            hashes[entry.path().generic_string()] = std::hash<std::string>()(
                broker::cluster::readFile(entry.path().generic_string(), 1U << 30).value_or(""));
        return hashes;
    }

    /// What a consumer that has read records of `epoch` learns about where they end.
    broker::Result<broker::Offset> endOfEpoch(broker::LeaderEpoch epoch) {
        broker::protocol::OffsetForLeaderEpochRequest request;
        auto& topic = request.topics.emplace_back();
        topic.topic = m_tp.topic;
        topic.partitions.emplace_back().leaderEpoch = epoch;
        auto connection = TRY(m_rig->client().connectToLeader(m_tp));
        const auto response = TRY(connection.ask<broker::protocol::OffsetForLeaderEpochResponse>(request, 4));
        return response.topics.at(0).partitions.at(0).endOffset;
    }

    /// Repeats a request to the group's coordinator while that is not ready.
    template <class Response, class Request>
    broker::Result<Response> askCoordinator(const Request& request) {
        broker::Result<Response> response;
        const auto ask = [&]() -> broker::Result<Response> {
            auto client = m_rig->client();
            const auto node = TRY(client.groupCoordinator(request.groupId));
            tests::RawConnection connection = TRY(client.connect(node));
            return connection.ask<Response>(request, Request::kMaxVersion);
        };
        tests::labWaitFor([&] {
            response = ask();
            const auto error = static_cast<KafkaError>(response ? response->errorCode : 0);
            return response && error != KafkaError::CoordinatorLoadInProgress && error != KafkaError::NotCoordinator;
        });
        return response;
    }
    broker::Result<broker::protocol::ShareGroupHeartbeatResponse> shareHeartbeat(const std::string& group,
                                                                                 std::int32_t epoch) {
        broker::protocol::ShareGroupHeartbeatRequest request;
        request.groupId = group;
        request.memberId = "worker";
        request.memberEpoch = epoch;
        request.subscribedTopicNames = {m_tp.topic};
        return askCoordinator<broker::protocol::ShareGroupHeartbeatResponse>(request);
    }
    /// Lets the group "jobs" start at offset 0, and returns the topic's ID. The group's coordinator may learn of a new
    /// topic later than its leader, and refuses the partition until then.
    broker::Result<broker::Uuid> startSharingAtZero() {
        broker::protocol::AlterShareGroupOffsetsRequest alter;
        alter.groupId = "jobs";
        alter.topics.push_back({m_tp.topic, {{0, 0, {}}}, {}});
        broker::Result<broker::protocol::AlterShareGroupOffsetsResponse> response;
        const bool isSet = tests::labWaitFor([&] {
            response = askCoordinator<broker::protocol::AlterShareGroupOffsetsResponse>(alter);
            return response && response->errorCode == 0 && response->responses.at(0).partitions.at(0).errorCode == 0;
        });
        if (!isSet)
            return broker::fail(ErrorCode::Unavailable, response ? response->print(0) : response.error().message);
        return response->responses.at(0).topicId;
    }
    /// The group "jobs" acquires the next records and accepts them. Returns their offsets as "FIRST-LAST". It asks
    /// again while it gets none, because a broker that has just started may name a leader that does not lead yet.
    broker::Result<std::string> acceptNext(const broker::Uuid& topicId) {
        broker::Result<std::string> accepted;
        tests::labWaitFor([&] {
            accepted = acceptInOneSession(topicId);
            return !accepted || !accepted->empty();
        });
        return accepted;
    }
    /// Returns an empty text if the leader handed out no records.
    broker::Result<std::string> acceptInOneSession(const broker::Uuid& topicId) {
        auto connection = TRY(m_rig->client().connectToLeader(m_tp));
        broker::protocol::ShareFetchRequest request;
        request.groupId = "jobs";
        request.memberId = "worker";
        request.maxRecords = request.batchSize = request.maxWaitMs = 100;
        request.topics.emplace_back().topicId = topicId;
        auto& batches = request.topics[0].partitions.emplace_back().acknowledgementBatches;
        const auto response = TRY(connection.ask<broker::protocol::ShareFetchResponse>(request, 1));
        for (const auto& topic : response.responses)
            for (const auto& range : topic.partitions.at(0).acquiredRecords)
                batches.push_back({range.firstOffset, range.lastOffset, {1}, {}});
        request.shareSessionEpoch = -1;
        const auto closed = TRY(connection.ask<broker::protocol::ShareFetchResponse>(request, 1));
        if (batches.empty())
            return std::string();
        if (closed.errorCode != 0 || closed.responses.at(0).partitions.at(0).acknowledgeErrorCode != 0)
            return broker::fail(ErrorCode::Unavailable, closed.print(1));
        return std::to_string(batches.front().firstOffset) + '-' + std::to_string(batches.back().lastOffset);
    }

    /// Runs `work` in a process that gets SIGKILL as soon as `reached` holds, or once the work is done.
    static void killDuring([[maybe_unused]] const std::function<void()>& work,
                           [[maybe_unused]] const std::function<bool()>& reached) {
#ifndef _WIN32
        const pid_t child = ::fork();
        if (child == 0) {
            work();
            ::raise(SIGKILL);
        }
        while (::waitpid(child, nullptr, WNOHANG) == 0) {
            if (reached())
                ::kill(child, SIGKILL);
            std::this_thread::yield();
        }
#endif
    }

private slots:
    void initTestCase() { startCluster(); }
    void cleanupTestCase() { m_rig.reset(); }
    void init() { createTopic(); }

    void dataGoesBackAndCountersGoForward() {
        auto client = m_rig->client("app");
        const auto producer = LAB_VALUE(client.initProducer());
        std::int32_t sequence = 0;
        LAB_OK(client.produce(m_tp, {.values = {"a"}, .producer = producer, .sequence = sequence++}));
        auto member = LAB_VALUE(client.joinGroup({.group = "readers", .topics = {m_tp.topic}}));
        LAB_OK(client.commit(member, m_tp, 1));
        const auto before = LAB_VALUE(m_rig->status());
        LAB_OK(snapshot("one"));
        for (int round = 0; round < 2; ++round) {
            // The abandoned history gets elections, generations and producer IDs that the snapshot lacks.
            LAB_OK(m_rig->act(Action::RestartNode, LAB_VALUE(client.leaderOf(m_tp))));
            LAB_OK(client.produce(m_tp, {.values = {"lost"}, .producer = producer, .sequence = sequence++}));
            member = LAB_VALUE(client.joinGroup(member));
            LAB_OK(client.commit(member, m_tp, 2));
            const auto latest = LAB_VALUE(client.initProducer());
            const auto epoch = LAB_VALUE(client.describe(m_tp)).leaderEpoch;

            QCOMPARE(LAB_VALUE(rewind("one")).value("kept", ""), "before-rewind");
            QCOMPARE(values(), "a");
            QCOMPARE(LAB_VALUE(client.committed("readers", m_tp)), 1);
            const auto partition = LAB_VALUE(client.describe(m_tp));
            QVERIFY(partition.leaderEpoch > epoch);
            QCOMPARE(partition.isr.size(), 3U);
            QVERIFY(LAB_VALUE(client.initProducer()).id > latest.id);
            QCOMPARE(LAB_VALUE(client.produce(m_tp, {.values = {"b"}, .producer = producer, .sequence = sequence++})),
                     1);
            QCOMPARE(LAB_VALUE(endOfEpoch(epoch)), 1);
            QCOMPARE(LAB_VALUE(client.heartbeat(member)), KafkaError::UnknownMemberId);
            const auto generation = member.generation;
            member = LAB_VALUE(client.joinGroup({.group = "readers", .topics = {m_tp.topic}}));
            QVERIFY(member.generation > generation);
        }
        const auto after = LAB_VALUE(m_rig->status());
        QCOMPARE(after.clusterId, before.clusterId);
        QCOMPARE(after.supervisorPid, before.supervisorPid);
        const auto entries = LAB_VALUE(m_rig->call("timeline")).at("entries");
        QCOMPARE(std::ranges::count_if(entries, [](const auto& entry) { return entry.value("rewound", false); }), 2);
    }

    void aShareGroupGoesBackWithItsTopic() {
        const auto topicId = LAB_VALUE(startSharingAtZero());
        LAB_OK(shareHeartbeat("jobs", 0));
        LAB_OK(write("done"));
        QCOMPARE(LAB_VALUE(acceptNext(topicId)), "0-0");
        LAB_OK(write("waiting"));
        LAB_OK(snapshot("queue"));

        LAB_OK(write("lost"));
        LAB_OK(m_rig->act(Action::RestartNode, LAB_VALUE(m_rig->client().leaderOf(m_tp))));
        QCOMPARE(LAB_VALUE(acceptNext(topicId)), "1-2");
        LAB_OK(shareHeartbeat("jobs", -1));
        const auto epoch = LAB_VALUE(shareHeartbeat("jobs", 0)).memberEpoch;
        const auto laterEpoch = LAB_VALUE(shareHeartbeat("later-jobs", 0)).memberEpoch;

        LAB_OK(rewind("queue"));
        QCOMPARE(LAB_VALUE(shareHeartbeat("jobs", epoch)).errorCode, code(KafkaError::UnknownMemberId));
        QCOMPARE(LAB_VALUE(shareHeartbeat("later-jobs", laterEpoch)).errorCode, code(KafkaError::UnknownMemberId));
        const auto joined = LAB_VALUE(shareHeartbeat("jobs", 0));
        QVERIFY(joined.memberEpoch > epoch);
        QCOMPARE(joined.assignment.value().topicPartitions.size(), 1U);
        QCOMPARE(LAB_VALUE(acceptNext(topicId)), "1-1");
        LAB_OK(write("new"));
        QCOMPARE(LAB_VALUE(acceptNext(topicId)), "2-2");
    }

    void aRewindCanBeUndoneAndCanGoToALaterSnapshot() {
        LAB_OK(snapshot("early"));
        LAB_OK(write("a"));
        LAB_OK(m_rig->call("advance", {{"ms", 1000}}));
        LAB_OK(snapshot("late"));
        LAB_OK(write("b"));
        LAB_OK(rewind("early"));
        QCOMPARE(values(), "");
        QCOMPARE(LAB_VALUE(m_rig->call("clock")).value("aheadMs", -1), 0);
        LAB_OK(rewind("before-rewind"));
        QCOMPARE(values(), "a,b");
        const auto epoch = LAB_VALUE(m_rig->client().describe(m_tp)).leaderEpoch;
        LAB_OK(rewind("late"));
        QCOMPARE(values(), "a");
        QVERIFY(LAB_VALUE(m_rig->client().describe(m_tp)).leaderEpoch > epoch);
        QCOMPARE(LAB_VALUE(m_rig->call("clock")).value("aheadMs", -1), 1000);
    }

    void openTransactionsAreAbortedAndTheirProducersNamed() {
        LAB_OK(snapshot("before"));
        auto client = m_rig->client("payer");
        auto producer = LAB_VALUE(client.initProducer("payments"));
        const auto unobserved = LAB_VALUE(m_rig->call("rewind", {{"tag", "before"}, {"dryRun", true}}));
        QCOMPARE(unobserved.at("restart").size(), 1U);
        QVERIFY(unobserved.at("restart").at(0).value("client", "").ends_with("transactional ID payments"));
        LAB_OK(m_rig->call("observe", {{"on", true}}));
        LAB_OK(client.runTransaction(producer, m_tp, {"committed"}));
        LAB_OK(client.produceInTransaction(producer, m_tp, {"open"}));
        LAB_OK(snapshot("open"));
        QVERIFY(tests::labWaitFor([this] { // Brokers report what they observe in portions.
            const auto planned = m_rig->call("rewind", {{"tag", "open"}, {"dryRun", true}});
            return planned && planned->at("restart").size() == 1 &&
                   planned->at("restart").at(0).at("client") == "payer";
        }));
        LAB_OK(client.produceInTransaction(producer, m_tp, {"later"}));
        LAB_OK(rewind("open"));
        QVERIFY(!client.endTransaction(producer, true));
        auto restarted = LAB_VALUE(client.initProducer("payments"));
        QVERIFY(restarted.id > producer.id);
        LAB_OK(client.runTransaction(restarted, m_tp, {"new"}));
        QCOMPARE(LAB_VALUE(client.readValues(m_tp, true)), "committed,new");
        LAB_OK(m_rig->call("observe", {{"on", false}}));
    }

    void aSnapshotOutlastsAFileThatIsHeld() {
#ifdef _WIN32
        std::FILE* held = ::_fsopen((paths().logDirectory(1) + "/meta.properties").c_str(), "r", _SH_DENYRW);
        QVERIFY(held != nullptr);
        const std::jthread holder([held] {
            std::this_thread::sleep_for(std::chrono::seconds(3)); // Opening a file waits for two seconds.
            std::fclose(held);
        });
        LAB_OK(snapshot("held"));
        LAB_OK(m_rig->call("delete-snapshot", {{"tag", "held"}}));
#else
        QSKIP("only Windows lets a program keep readers from a file");
#endif
    }

    void snapshotsUnderLoadHoldEveryAcknowledgedRecord() {
        const broker::TopicPartition compacted{"compacted", 0};
        LAB_OK(m_rig->client().createTopic(
            compacted.topic,
            {.settings = {{"cleanup.policy", "compact"}, {"segment.ms", "5"}, {"min.cleanable.dirty.ratio", "0.01"}}}));
        std::atomic<int> acknowledged = 0;
        std::jthread load([&](const std::stop_token& stop) {
            auto client = m_rig->client("load");
            for (int i = 0; !stop.stop_requested(); acknowledged = ++i)
                if (!client.produce(m_tp, {.values = {std::to_string(i)}}) ||
                    !client.produce(compacted, {.values = {std::to_string(i)}, .key = "key"}))
                    return;
        });
        std::map<std::string, int> expected;
        for (const std::string tag : {"load1", "load2"}) {
            const int target = acknowledged + 20;
            QVERIFY(tests::labWaitFor([&] { return acknowledged >= target; }));
            expected[tag] = acknowledged;
            LAB_OK(snapshot(tag));
        }
        load.request_stop();
        load.join();
        const auto original = LAB_VALUE(m_rig->status());
        for (const auto& [tag, count] : expected) {
            const auto directory = broker::cluster::snapshotPaths(paths(), tag).directory;
            const auto hashes = hashesBelow(directory);
            LAB_OK(m_rig->call("fork", {{"tag", tag}, {"name", tag}}));
            const auto fork = tests::LabRig::attach(tag);
            auto client = fork->client();
            std::set<std::string> found;
            for (const auto& record : LAB_VALUE(client.readAll(m_tp)))
                found.insert(record.value.value_or(""));
            for (int i = 0; i < count; ++i)
                QVERIFY(found.contains(std::to_string(i)));
            QVERIFY(std::stoi(LAB_VALUE(client.readAll(compacted)).back().value.value_or("-1")) >= count - 1);
            LAB_OK(client.produce(m_tp, {.values = {"only in the fork"}}));
            const auto status = LAB_VALUE(fork->status());
            QVERIFY(status.clusterId != original.clusterId && status.bootstrapServers != original.bootstrapServers);
            const auto secretOf = [](const std::string& cluster) {
                return broker::cluster::readFile(broker::cluster::SecretPaths{cluster}.linkSecret(), 100).value_or("");
            };
            QVERIFY(secretOf(status.dataDirectory) != secretOf(original.dataDirectory));
            LAB_OK(fork->stop());
            QVERIFY(hashesBelow(directory) == hashes);
        }
        QVERIFY(!values().contains("fork"));
    }

    void aLongFreezeCausesNoElectionAndEndsWithItsCaller() {
        auto client = m_rig->client();
        const auto member =
            LAB_VALUE(client.joinGroup({.group = "frozen", .topics = {m_tp.topic}, .sessionTimeoutMs = 2000}));
        const auto epoch = LAB_VALUE(client.describe(m_tp)).leaderEpoch;
        auto connection = LAB_VALUE(client.connect(1));
        {
            broker::cluster::LabClient caller(m_rig->name());
            LAB_OK(caller.askSupervisor("hold-brokers", nlohmann::json::object(), tests::kLabTimeout));
            connection.send(broker::protocol::ApiVersionsRequest{}, 0);
            QVERIFY(connection.isSilentFor(broker::milliseconds(2500))); // Longer than any session.
            QVERIFY(LAB_VALUE(m_rig->status()).serving());
        }
        QCOMPARE(LAB_VALUE(client.heartbeat(member)), KafkaError::None);
        LAB_OK(write("a"));
        QCOMPARE(LAB_VALUE(client.describe(m_tp)).leaderEpoch, epoch);
    }

    void deadAndPausedBrokersLoseNothing() {
        LAB_OK(write("a"));
        LAB_OK(m_rig->act(Action::KillNode, 1));
        LAB_OK(write("b"));
        LAB_OK(m_rig->act(Action::PauseNode, 2));
        LAB_OK(snapshot("broken"));
        QVERIFY(LAB_VALUE(m_rig->status()).nodes.at(1).state == broker::cluster::NodeState::Paused);
        LAB_OK(rewind("broken"));
        QVERIFY(LAB_VALUE(m_rig->status()).serving());
        QCOMPARE(LAB_VALUE(m_rig->client().describe(m_tp)).isr.size(), 3U);
        QCOMPARE(values(), "a,b");
    }

    void aKilledCallerLeavesOldOrNew() {
        if (platform::kHasWindowsFileRules)
            QSKIP("Windows has no fork");
        LAB_OK(write("a"));
        LAB_OK(snapshot("killed"));
        LAB_OK(write("b"));
        const auto rewindElsewhere = [this] {
            static_cast<void>(broker::cluster::LabClient(m_rig->name()).call("rewind", {{"tag", "killed"}}));
        };
        const auto marker = paths().logDirectory(1) + "/.kafka_cleanshutdown";
        killDuring(rewindElsewhere, [&marker] { return broker::pathExists(marker); });
        QVERIFY(waitUntilServing());
        const auto found = values();
        QVERIFY2(found == "a,b" || found == "a", found.c_str());
        LAB_OK(rewind("killed")); // It also removes what the killed one left.
        QCOMPARE(values(), "a");
        for (const auto& entry : std::filesystem::directory_iterator(broker::cluster::snapshotsDirectory(paths())))
            QVERIFY(!entry.path().filename().string().starts_with('.'));
    }

    void aRewindThatWasCutShortIsCompletedByTheNextStart() {
        namespace cluster = broker::cluster;
        LAB_OK(write("a"));
        LAB_OK(m_rig->stop());
        LAB_OK(snapshot("stopped"));
        LAB_OK(m_rig->start());
        LAB_OK(write("b"));
        LAB_OK(m_rig->stop());
        {
            const auto live = paths();
            const auto file = LAB_VALUE(cluster::loadCluster(live, m_rig->name()));
            const auto source = LAB_VALUE(cluster::findSnapshot(live, file.name, "stopped"));
            const auto work = LAB_VALUE(cluster::SnapshotWork::create(live));
            LAB_OK(cluster::stageSnapshot(source.paths.directory, file, work.directory(), &live));
            LAB_OK(broker::copyFile(source.paths.file(), work.directory() + "/new/cluster.json"));
            for (const auto& node : file.nodes)
                LAB_OK(
                    cluster::makePrivateDirectory(cluster::ClusterPaths{work.directory() + "/new/old"}.node(node.id)));
            LAB_OK(cluster::commitRewind(live, work.name()));
            // Node 1 has the new data, node 2 has none, and node 3 has the old.
            const cluster::ClusterPaths old{live.directory + "/rewind/old"};
            LAB_OK(broker::movePath(live.logDirectory(1), old.logDirectory(1)));
            LAB_OK(broker::movePath(live.directory + "/rewind/node-1/data", live.logDirectory(1)));
            LAB_OK(broker::movePath(live.logDirectory(2), old.logDirectory(2)));
        }
        LAB_OK(m_rig->start());
        QCOMPARE(values(), "a");
        QCOMPARE(LAB_VALUE(m_rig->client().describe(m_tp)).isr.size(), 3U);
    }

    void aKilledOwnerLeavesNoTemporaryFork() {
        if (platform::kHasWindowsFileRules)
            QSKIP("Windows has no fork");
        LAB_OK(snapshot("temporary"));
        const auto directory = broker::cluster::clusterDirectory("temporary");
        for (const char* step : {"/cluster.json", "/forking", "/node-3/broker.log"}) {
            const auto own = [this] {
                broker::cluster::ClusterSpec spec;
                spec.name = "temporary";
                spec.lease = spec.ephemeral = true;
                spec.from = m_rig->name() + "@temporary";
                if (auto client = broker::cluster::ClusterClient::start(spec))
                    static_cast<void>(client->call({.action = Action::Start}, tests::kLabTimeout));
            };
            bool reached = false;
            killDuring(own, [&] { return reached = reached || broker::pathExists(directory + step); });
            QVERIFY2(tests::labWaitFor([&] { return !broker::pathExists(directory); }), step);
        }
    }

    void badTagsAndNamesChangeNothing() {
        LAB_OK(snapshot("taken"));
        const auto before = LAB_VALUE(m_rig->call("snapshots"));
        QCOMPARE(before.at("snapshots").at(0).value("tag", ""), "taken");
        const auto names = broker::cluster::clusterNames();
        QVERIFY(refusal(snapshot("taken")).contains("already has"));
        for (const char* tag : {"", "..", "a/b", ".hidden"})
            QVERIFY(refusal(snapshot(tag)).contains("not a valid tag"));
        QVERIFY(refusal(snapshot("before-rewind")).contains("choose another"));
        QVERIFY(refusal(m_rig->call("snapshot")).contains("needs 'tag'"));
        QVERIFY(refusal(m_rig->call("snapshot", {{"tag", "a/b"}, {"dryRun", true}})).contains("not a valid tag"));
        LAB_OK(m_rig->call("snapshot", {{"tag", "planned"}, {"dryRun", true}}));
        for (const char* call : {"rewind", "delete-snapshot", "fork"})
            QVERIFY(refusal(m_rig->call(call, {{"tag", ".."}, {"name", "new"}})).contains("it has: taken"));
        QVERIFY(refusal(m_rig->call("fork", {{"tag", "taken"}, {"name", m_rig->name()}})).contains("is taken"));
        LAB_OK(m_rig->call("fork", {{"tag", "taken"}, {"name", "new"}, {"dryRun", true}}));
        QVERIFY(LAB_VALUE(m_rig->call("snapshots")) == before);

        // A snapshot that has lost a partition is not restored as if that were empty.
        LAB_OK(write("a"));
        LAB_OK(snapshot("damaged"));
        const auto damaged = broker::cluster::snapshotPaths(paths(), "damaged").directory;
        LAB_OK(broker::cluster::removeTree(damaged + "/logs/" + m_tp.topic + "-0"));
        QVERIFY(refusal(m_rig->call("fork", {{"tag", "damaged"}, {"name", "new"}})).contains("is damaged"));
        QVERIFY(refusal(rewind("damaged")).contains("keeps its data"));
        QCOMPARE(values(), "a");
        QVERIFY(broker::cluster::clusterNames() == names);
        LAB_OK(broker::cluster::replaceFile(damaged + "/cluster.json", "{"));
        QVERIFY(LAB_VALUE(m_rig->call("snapshots")).at("snapshots").at(0).value("damaged", false));
        LAB_OK(m_rig->call("delete-snapshot", {{"tag", "damaged"}}));
        QVERIFY(LAB_VALUE(m_rig->call("snapshots")) == before);
    }

    void countersGoForwardAcrossAReset() {
        namespace cluster = broker::cluster;
        cluster::ClusterSpec spec;
        spec.name = "emptied";
        spec.brokers = 1;
        spec.lease = true;
        spec.firstPort = tests::ClusterHome::freePorts();
        const broker::TopicPartition orders{"orders", 0};
        broker::ProducerId highestId = -1;
        broker::LeaderEpoch firstEpoch = -1;
        // The third life begins with a rewind to the first, whose logs the resets have removed.
        for (int life = 0; life < 3; ++life) {
            auto lease = LAB_VALUE(cluster::ClusterClient::start(spec));
            LAB_OK(lease.call({.action = Action::Start}, tests::kLabTimeout));
            const auto rig = tests::LabRig::attach(spec.name);
            if (life < 2)
                LAB_OK(rig->client().createTopic(orders.topic, {.partitions = 1}));
            LAB_OK(rig->client().produce(orders, {.values = {"a"}}));
            if (life == 0) {
                LAB_OK(rig->call("snapshot", {{"tag", "first"}}));
                LAB_OK(rig->call("rewind", {{"tag", "first"}}));
                LAB_OK(rig->act(Action::RestartNode, 1));
                LAB_OK(rig->client().produce(orders, {.values = {"b"}}));
                firstEpoch = LAB_VALUE(rig->client().describe(orders)).leaderEpoch;
            }
            const auto id = LAB_VALUE(rig->client().initProducer()).id;
            QVERIFY(id > std::exchange(highestId, id));
            QVERIFY(life < 2 || LAB_VALUE(rig->client().describe(orders)).leaderEpoch > firstEpoch);
            LAB_OK(rig->stop());
            LAB_OK(cluster::resetCluster(spec.name));
            if (life == 1)
                LAB_OK(rig->call("rewind", {{"tag", "first"}}));
        }
    }

    void aRewindKeepsWhatIdentifiesARetry() {
        auto client = m_rig->client("app");
        const auto producer = LAB_VALUE(client.initProducer());
        const auto send = [&](const char* value, std::int32_t sequence) {
            return client.produce(m_tp, {.values = {value}, .producer = producer, .sequence = sequence});
        };
        LAB_OK(send("a", 0));
        LAB_OK(snapshot("retried"));
        LAB_OK(rewind("retried"));
        QCOMPARE(LAB_VALUE(send("a", 0)), 0);
        QCOMPARE(LAB_VALUE(send("b", 5)), 1);
        QVERIFY(!send("c", 7)); // Only the first new batch may skip sequences.
        QCOMPARE(LAB_VALUE(send("c", 6)), 2);
        LAB_OK(m_rig->call("delete-snapshot", {{"tag", "retried"}}));
    }

    void secureClustersWithSeveralDirectoriesSurviveAResetAndGrowth() {
        broker::cluster::ClusterSpec spec;
        spec.name = "shaped";
        spec.brokers = 1;
        spec.secure = spec.lease = true;
        spec.logDirectories = 2;
        spec.firstPort = tests::ClusterHome::freePorts();
        auto lease = LAB_VALUE(broker::cluster::ClusterClient::start(spec));
        LAB_OK(lease.call({.action = Action::Start}, tests::kLabTimeout));
        const auto rig = tests::LabRig::attach(spec.name);
        LAB_OK(rig->client().createTopic("spread", {.partitions = 4}));
        for (int partition = 0; partition < 4; ++partition)
            LAB_OK(rig->client().produce({"spread", partition}, {.values = {"a"}}));
        const auto secondDirectory = [](const std::string& name) {
            std::set<std::string> partitions;
            for (const auto& entry :
                 std::filesystem::directory_iterator(broker::cluster::pathsOf(name).node(1) + "/data-2"))
                if (entry.is_directory())
                    partitions.insert(entry.path().filename().string());
            return partitions;
        };
        LAB_OK(rig->call("advance", {{"ms", 1000}}));
        LAB_OK(rig->call("snapshot", {{"tag", "one"}}));
        const auto placed = secondDirectory(spec.name);
        QVERIFY(!placed.empty());
        LAB_OK(lease.call({.action = Action::AddNode}, tests::kLabTimeout));
        LAB_OK(rig->stop());
        LAB_OK(broker::cluster::resetCluster(spec.name));
        const auto paths = broker::cluster::pathsOf(spec.name);
        QVERIFY(LAB_VALUE(broker::cluster::loadCluster(paths, spec.name)).clock.jumps.empty());
        QVERIFY(!LAB_VALUE(rig->call("rewind", {{"tag", "one"}})).contains("kept"));
        spec.brokers.reset();
        lease = LAB_VALUE(broker::cluster::ClusterClient::start(spec));
        QCOMPARE(LAB_VALUE(lease.call({.action = Action::Start}, tests::kLabTimeout)).nodes.size(), 2U);
        LAB_OK(rig->call("fork", {{"tag", "one"}, {"name", "shaped-fork"}}));
        for (const std::string name : {"shaped", "shaped-fork"}) {
            const auto each = tests::LabRig::attach(name);
            for (int partition = 0; partition < 4; ++partition)
                QCOMPARE(LAB_VALUE(each->client().readValues({"spread", partition})), "a");
            QVERIFY(secondDirectory(name) == placed);
            QCOMPARE(LAB_VALUE(each->call("clock")).value("aheadMs", -1), 1000);
            const auto access = LAB_VALUE(broker::cluster::clusterAccess(name));
            QVERIFY(
                LAB_VALUE(broker::cluster::readFile(access.librdkafkaSettings.front(), 4096)).contains(access.caFile));
            LAB_OK(each->stop());
        }
    }

    void segmentsThatWereCopiedAheadAreKeptOnlyIfTheyJustGrew() {
        namespace cluster = broker::cluster;
        const QTemporaryDir directory;
        const cluster::ClusterPaths from{directory.filePath("from").toStdString()};
        const cluster::ClusterPaths to{directory.filePath("to").toStdString()};
        cluster::ClusterFile file;
        file.nodes.push_back({.id = 1});
        const std::string large(5U << 20, 'a');
        const auto segment = [](const cluster::ClusterPaths& paths, const std::string& topic) {
            return paths.logDirectory(1) + '/' + topic + "-0/0.log";
        };
        const auto topics = {"grown", "compacted", "truncated"};
        for (const std::string topic : topics) {
            LAB_OK(cluster::makePrivateDirectory(from.logDirectory(1) + '/' + topic + "-0"));
            std::ofstream(segment(from, topic)) << large;
        }
        std::ofstream(from.logDirectory(1) + "/meta.properties") << "version=1";
        LAB_OK(cluster::makePrivateDirectory(to.directory));
        cluster::NodeCopy copy(from, to);
        copy.copyAhead(file);
        // Nothing is copied ahead on Windows, where an open file would be in a broker's way.
        QCOMPARE(cluster::bytesBelow(to.directory), platform::kHasWindowsFileRules ? 0 : 3 * large.size());
        std::ofstream(segment(from, "grown"), std::ios::app) << "more";
        std::filesystem::remove(segment(from, "compacted"));
        std::ofstream(segment(from, "compacted")) << 'b' << large;
        std::ofstream(segment(from, "truncated")) << 'c' << large;
        std::ofstream(from.logDirectory(1) + "/truncated-0/leader-epoch-checkpoint") << "0";
        LAB_OK(copy.finish(file));
        for (const char* topic : topics)
            QVERIFY2(LAB_VALUE(cluster::readFile(segment(to, topic), 8U << 20)) ==
                         LAB_VALUE(cluster::readFile(segment(from, topic), 8U << 20)),
                     topic);
    }
};

SAMSA_TEST(SnapshotTest)
#include "snapshot_test.moc"
