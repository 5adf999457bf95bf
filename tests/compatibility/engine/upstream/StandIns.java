package upstream;

import static java.util.Map.entry;

import java.io.File;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import kafka.cluster.Partition;
import kafka.server.BrokerServer;
import kafka.server.ControllerServer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponsePartition;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.controller.ResultOrError;
import org.apache.kafka.metadata.BrokerState;
import org.apache.kafka.metadata.LeaderAndIsr;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.raft.LogOffsetMetadata;
import org.apache.kafka.storage.internals.log.UnifiedLog;
import org.mockito.Mockito;
import org.mockito.invocation.InvocationOnMock;
import org.mockito.stubbing.Answer;
import scala.Option;

/**
 * Kafka's tests hold their brokers as objects, and ask them for their ports and whether a change has arrived. These stand-ins
 * answer such questions by requests to the node. Any other call fails the test, on both engines alike.
 */
final class StandIns {
    private StandIns() {}

    /** Returns an object of that type which has only the given methods. */
    static <T> T of(Class<T> type, Map<String, Answer<?>> methods) {
        return Mockito.mock(type, Mockito.withSettings().stubOnly().defaultAnswer(call -> {
            String name = call.getMethod().getName();
            if (methods.containsKey(name)) {
                Object answer = methods.get(name).answer(call);
                return call.getMethod().getReturnType() == void.class ? null : answer;
            }
            if (name.equals("toString"))
                return type.getSimpleName();
            if (name.contains("$default$"))
                return call.callRealMethod();
            throw missing(type.getSimpleName() + "." + name);
        }));
    }

    static UnsupportedOperationException missing(String what) {
        return new UnsupportedOperationException("The adapter does not offer " + what);
    }

    /** Answers with another stand-in, of the type that the method returns. */
    private static Answer<?> part(Map<String, Answer<?>> methods) {
        return call -> of(call.getMethod().getReturnType(), methods);
    }

    static ControllerServer controller(Node node) {
        Answer<?> log = part(Map.of("endOffset", call -> new LogOffsetMetadata(quorum(node).highWatermark())));
        Answer<?> topicIds = call -> CompletableFuture.completedFuture(topicIds(node.cluster));
        Answer<?> namedTopicIds = call -> {
            var ids = topicIds(node.cluster);
            return CompletableFuture.completedFuture(call.<Collection<String>>getArgument(1).stream().filter(ids::containsKey)
                .collect(Collectors.toMap(name -> name, name -> ResultOrError.of(ids.get(name)))));
        };
        return of(ControllerServer.class, Map.of(
            "config", call -> node.config(),
            "clusterId", call -> node.cluster.id,
            "socketServer", socketServer(node),
            "controller", part(Map.of("findAllTopicIds", topicIds, "findTopicIds", namedTopicIds)),
            "raftManager", part(Map.of("raftLog", log))));
    }

    /** A controller answers no Metadata request. Tests ask for the ids of topics that they have already seen on the brokers. */
    private static Map<String, Uuid> topicIds(Cluster cluster) {
        return cluster.nodes.stream().filter(node -> node.isBroker() && node.isRunning())
            .flatMap(node -> metadata(node).data().topics().stream())
            .collect(Collectors.toMap(MetadataResponseTopic::name, MetadataResponseTopic::topicId, (first, second) -> first));
    }

    static BrokerServer broker(Node node) {
        // No request tells what a broker has applied. Tests poll this value, so the broker gets one more interval to apply
        // what it has fetched.
        var fetchedBefore = new AtomicLong(-1);
        Answer<?> loader = part(Map.of("lastAppliedOffset", call -> fetchedBefore.getAndSet(fetchedMetadata(node))));
        Answer<?> compacted = call -> Map.of("cleanup.policy", "compact");
        return of(BrokerServer.class, Map.<String, Answer<?>>ofEntries(
            entry("config", call -> node.config()),
            entry("clusterId", call -> node.cluster.id),
            entry("startup", call -> node.start().awaitReady()),
            entry("shutdown", call -> node.stop().awaitEnd()),
            entry("awaitShutdown", call -> node.awaitEnd()),
            entry("isShutdown", call -> !node.isRunning()),
            entry("brokerState", call -> node.isRunning() ? BrokerState.RUNNING : BrokerState.NOT_RUNNING),
            entry("boundPort", boundPort(node)),
            entry("socketServer", socketServer(node)),
            entry("metadataCache", metadataCache(node)),
            entry("dataPlaneRequestProcessor", part(Map.of("metadataCache", metadataCache(node), "brokerId", call -> node.id))),
            entry("replicaManager", replicaManager(node)),
            entry("logManager", logManager(node)),
            entry("groupCoordinator", part(Map.of("groupMetadataTopicConfigs", compacted))),
            entry("transactionCoordinator", part(Map.of("transactionStateTopicConfigs", compacted))),
            entry("sharedServer", part(Map.of("loader", loader)))));
    }

    private static Answer<?> boundPort(Node node) {
        return call -> node.port(call.<ListenerName>getArgument(0).value());
    }

    private static Answer<?> socketServer(Node node) {
        return part(Map.of("boundPort", boundPort(node), "config", call -> node.config()));
    }

    private static Answer<?> metadataCache(Node node) {
        return part(Map.of(
            "contains", call -> call.getArgument(0) instanceof TopicPartition partition
                ? partition(node, partition).isPresent() : topic(node, call.getArgument(0)).isPresent(),
            "numPartitions", call -> topic(node, call.getArgument(0)).map(topic -> topic.partitions().size()),
            "getTopicId", call -> topic(node, call.getArgument(0)).map(MetadataResponseTopic::topicId).orElse(Uuid.ZERO_UUID),
            "getAllTopics", call -> metadata(node).data().topics().stream().map(MetadataResponseTopic::name).collect(Collectors.toSet()),
            "getLeaderAndIsr", call -> partition(node, named(call)).map(partition -> new LeaderAndIsr(
                partition.leaderId(), partition.leaderEpoch(), partition.isrNodes(), LeaderRecoveryState.RECOVERED, 0)),
            "getPartitionLeaderEndpoint", call -> partition(node, named(call)).map(partition ->
                metadata(node).brokersById().getOrDefault(partition.leaderId(), org.apache.kafka.common.Node.noNode())),
            "getPartitionReplicaEndpoints", call -> {
                var brokers = new HashMap<>(metadata(node).brokersById());
                brokers.keySet().retainAll(partition(node, call.getArgument(0)).map(MetadataResponsePartition::replicaNodes).orElse(List.of()));
                return brokers;
            },
            "hasAliveBroker", call -> metadata(node).brokersById().containsKey(call.<Integer>getArgument(0)),
            "getAliveBrokerNodes", call -> List.copyOf(metadata(node).brokers())));
    }

    private static Answer<?> replicaManager(Node node) {
        return part(Map.of(
            "onlinePartition", call -> Option.apply(replica(node, call.getArgument(0)).orElse(null)),
            "localLog", call -> Option.apply(log(node, call.getArgument(0)).orElse(null)),
            "logManager", logManager(node)));
    }

    private static Optional<Partition> replica(Node node, TopicPartition name) {
        return partition(node, name).filter(partition -> node.isRunning() && partition.replicaNodes().contains(node.id))
            .map(partition -> of(Partition.class, Map.of(
                "isLeader", call -> partition.leaderId() == node.id,
                "getLeaderEpoch", call -> partition.leaderEpoch(),
                "leaderReplicaIdOpt", call -> Option.apply(partition.leaderId() < 0 ? null : partition.leaderId()),
                "leaderLogIfLocal", call -> Option.apply(partition.leaderId() == node.id ? log(node, name).orElse(null) : null))));
    }

    private static Answer<?> logManager(Node node) {
        return part(Map.of(
            "liveLogDirs", call -> node.config().logDirs().stream().map(File::new).toList(),
            "getLog", call -> log(node, call.getArgument(0))));
    }

    private static Optional<UnifiedLog> log(Node node, TopicPartition name) {
        return node.config().logDirs().stream().map(logs -> new File(logs, name.toString()).getAbsoluteFile()).filter(File::exists).findAny()
            .map(directory -> of(UnifiedLog.class, Map.of(
                "dir", call -> directory,
                "logStartOffset", call -> offset(node, name, ListOffsetsRequest.EARLIEST_TIMESTAMP),
                "logEndOffset", call -> offset(node, name, ListOffsetsRequest.LATEST_TIMESTAMP))));
    }

    /** The replica id for debugging makes followers answer too, and reveals the end of the log. */
    private static long offset(Node node, TopicPartition name, long timestamp) {
        var partition = new ListOffsetsPartition().setPartitionIndex(name.partition()).setTimestamp(timestamp);
        ListOffsetsResponse response = node.ask(ListOffsetsRequest.Builder
            .forReplica(ApiKeys.LIST_OFFSETS.latestVersion(false), ListOffsetsRequest.DEBUGGING_REPLICA_ID)
            .setTargetTimes(List.of(new ListOffsetsTopic().setName(name.topic()).setPartitions(List.of(partition)))).build());
        return response.topics().get(0).partitions().get(0).offset();
    }

    private static TopicPartition named(InvocationOnMock call) {
        return new TopicPartition(call.getArgument(0), call.getArgument(1));
    }

    private static Node anyRunningBroker(Node otherwise) {
        return otherwise.cluster.nodes.stream().filter(each -> each.isBroker() && each.isRunning()).findFirst().orElse(otherwise);
    }

    /** Some tests read the metadata of a broker that they have stopped. A running one answers for it. */
    static MetadataResponse metadata(Node node) {
        return (node.isRunning() ? node : anyRunningBroker(node)).ask(MetadataRequest.Builder.allTopics().build());
    }

    private static Optional<MetadataResponseTopic> topic(Node node, String name) {
        return Optional.ofNullable(metadata(node).data().topics().find(name));
    }

    private static Optional<MetadataResponsePartition> partition(Node node, TopicPartition wanted) {
        return topic(node, wanted.topic()).flatMap(topic -> topic.partitions().stream()
            .filter(partition -> partition.partitionIndex() == wanted.partition()).findAny());
    }

    private static DescribeQuorumResponseData.PartitionData quorum(Node node) {
        var request = DescribeQuorumRequest.singletonRequest(new TopicPartition("__cluster_metadata", 0));
        DescribeQuorumResponse response = anyRunningBroker(node).ask(new DescribeQuorumRequest.Builder(request).build());
        return response.data().topics().get(0).partitions().get(0);
    }

    private static long fetchedMetadata(Node node) {
        var quorum = quorum(node);
        return (node.isController() ? quorum.currentVoters() : quorum.observers()).stream()
            .filter(replica -> replica.replicaId() == node.id).mapToLong(replica -> replica.logEndOffset() - 1).max().orElse(-1);
    }
}
