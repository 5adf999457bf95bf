import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.message.*;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.*;
import org.apache.kafka.common.protocol.Errors;

/**
 * Sends seeded random requests to one broker and prints the answers: RandomRequests ADDRESS SEEDS STEPS.
 *
 * <p>Assignors may pick different tasks. So a group has at most two members and an even number of tasks in each
 * subtopology, and the transcript has the numbers of tasks instead of their names.
 */
public final class RandomRequests {
    private static final class Member {
        final String name;
        String id;
        String instance;
        int epoch;
        int endpointEpoch;
        Set<String> active = Set.of();
        Set<String> standby = Set.of();
        Set<String> reportedActive = Set.of();
        Set<String> reportedStandby = Set.of();

        Member(String name) {
            this.name = id = name;
        }
    }

    private static Wire wire;
    private static Admin admin;
    private final Random random;
    private final int seed;
    private final String group;
    private final String late;
    private final List<Member> members = List.of(new Member("a"), new Member("b"), new Member("c"));
    private boolean lateExists;
    private int restarts;

    private RandomRequests(int seed) {
        this.seed = seed;
        random = new Random(seed * 7919L);
        group = "random-" + seed;
        late = "late-" + seed;
        if (seed % 2 == 0)
            members.forEach(member -> member.instance = member.name.equals("c") ? null : "instance-" + member.name);
    }

    public static void main(String[] arguments) throws Exception {
        try (Admin client = Admin.create(Map.of("bootstrap.servers", arguments[0])); Wire link = new Wire(arguments[0], 60_000)) {
            admin = client;
            wire = link;
            for (String topic : List.of("in", "side", "moved", "store"))
                create(topic, 2);
            create("wide", 4);
            for (int seed = 1; seed <= Integer.parseInt(arguments[1]); ++seed) {
                var run = new RandomRequests(seed);
                for (int step = 0; step < Integer.parseInt(arguments[2]); ++step)
                    System.out.println(seed + "." + step + " " + run.step());
            }
        }
    }

    /** Returns when the group coordinator knows the topic. */
    private static void create(String topic, int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1))).all().get();
        var probe = joining("probe-" + topic, "probe").setTopology(new Topology().setSubtopologies(List.of(reading("0", topic))));
        for (;; Thread.sleep(20)) {
            wire.coordinatorOf(probe.groupId());
            StreamsGroupHeartbeatResponseData answer = wire.ask(probe, 1);
            if (answer.errorCode() == 0 && answer.status().isEmpty())
                return;
        }
    }

    private static StreamsGroupHeartbeatRequestData joining(String group, String member) {
        return new StreamsGroupHeartbeatRequestData().setGroupId(group).setMemberId(member).setRebalanceTimeoutMs(300_000)
            .setActiveTasks(List.of()).setStandbyTasks(List.of()).setWarmupTasks(List.of());
    }

    private static Subtopology reading(String id, String... topics) {
        return new Subtopology().setSubtopologyId(id).setSourceTopics(List.of(topics));
    }

    private static List<TopicInfo> internal(String name, int partitions, int replicas) {
        return List.of(new TopicInfo().setName(name).setPartitions(partitions).setReplicationFactor((short) replicas));
    }

    private static List<CopartitionGroup> joined(List<Short> sources, List<Short> repartitions) {
        return List.of(new CopartitionGroup().setSourceTopics(sources).setRepartitionSourceTopics(repartitions));
    }

    private Topology topology(int shape) {
        List<Short> first = List.of((short) 0);
        List<Short> both = List.of((short) 0, (short) 1);
        List<Subtopology> parts = switch (shape % 9) {
            case 0 -> List.of(reading("0", "in"));
            case 1 -> List.of(reading("0", "in").setStateChangelogTopics(internal("store", 0, 0)));
            case 2 -> List.of(reading("0", "wide").setRepartitionSinkTopics(List.of("moved")),
                reading("1", "in").setRepartitionSourceTopics(internal("moved", 0, 0)).setCopartitionGroups(joined(first, first))
                    .setStateChangelogTopics(internal("store", 0, 0)));
            case 3, 4 -> List.of(reading("0", "in", late).setStateChangelogTopics(internal("store", 0, 1)));
            case 5 -> List.of(reading("0", "in", "side").setCopartitionGroups(joined(both, List.of())));
            case 6 -> List.of(reading("0", "in", "wide").setCopartitionGroups(joined(both, List.of())));
            case 7 -> List.of(reading("0", "in").setStateChangelogTopics(internal("too-many-replicas", 0, 9)));
            default -> List.of(reading("0", "wide").setStateChangelogTopics(internal("store", 0, 0)));
        };
        return new Topology().setEpoch(1).setSubtopologies(parts);
    }

    private boolean oneIn(int chances) {
        return random.nextInt(chances) == 0;
    }

    private String step() throws Exception {
        Member member = members.get(oneIn(8) ? 2 : random.nextInt(2));
        int kind = random.nextInt(100);
        if (kind < 55)
            return member.epoch <= 0 && !oneIn(8) || kind < 3 ? join(member) : beat(member);
        if (kind < 62)
            return leave(member);
        if (kind < 69)
            return invalid(member);
        if (kind < 79)
            return commit(member);
        if (kind < 83)
            return fetch(member);
        if (kind < 95)
            return describe();
        if (kind < 97 && !lateExists) {
            create(late, 2);
            lateExists = true;
            return "create";
        }
        return delete();
    }

    private StreamsGroupHeartbeatRequestData joinOf(Member member) {
        return joining(group, member.id).setInstanceId(member.instance).setProcessId("process-" + member.name)
            .setTopology(topology(seed));
    }

    private String join(Member member) throws IOException {
        if (member.epoch < 0 && oneIn(2))
            member.id = member.name + ++restarts;
        var request = joinOf(member);
        if (oneIn(6))
            request.topology().setEpoch(random.nextInt(3));
        if (oneIn(2) && seed % 9 < 3)
            request.setUserEndpoint(new Endpoint().setHost(member.name).setPort(80 + random.nextInt(2)));
        if (oneIn(4))
            request.setClientTags(List.of(new KeyValue().setKey("zone").setValue("z" + random.nextInt(2))));
        return "join " + send(member, request);
    }

    private StreamsGroupHeartbeatRequestData beatOf(Member member, int epoch) {
        return new StreamsGroupHeartbeatRequestData().setGroupId(group).setMemberId(member.id).setInstanceId(member.instance)
            .setMemberEpoch(epoch).setEndpointInformationEpoch(member.endpointEpoch);
    }

    private String beat(Member member) throws IOException {
        var request = beatOf(member, Math.max(1, member.epoch + (oneIn(10) ? random.nextInt(4) - 2 : 0)));
        int report = random.nextInt(5);
        if (report > 1) {
            member.reportedActive = member.active;
            member.reportedStandby = member.standby;
        }
        if (report > 0)
            request.setActiveTasks(Wire.entries(member.reportedActive)).setStandbyTasks(Wire.entries(member.reportedStandby))
                .setWarmupTasks(List.of());
        if (oneIn(25))
            request.setActiveTasks(List.of()).setStandbyTasks(List.of()).setWarmupTasks(List.of());
        if (oneIn(25))
            request.setRackId("rack-" + random.nextInt(2));
        if (oneIn(25))
            request.setRebalanceTimeoutMs(200_000 + random.nextInt(2));
        request.setShutdownApplication(oneIn(80));
        return "beat epoch=" + request.memberEpoch() + " report=" + report + " " + send(member, request);
    }

    private String leave(Member member) throws IOException {
        return "leave " + send(member, beatOf(member, oneIn(2) ? -1 : -2));
    }

    private String invalid(Member member) throws IOException {
        int kind = random.nextInt(14);
        var beat = beatOf(member, Math.max(1, member.epoch));
        var join = joinOf(member);
        var request = switch (kind) {
            case 0 -> beat.setMemberId(" ");
            case 1 -> beat.setMemberEpoch(-3);
            case 2 -> beat.setTopology(topology(seed));
            case 3 -> beat.setActiveTasks(List.of());
            case 4 -> beat.setMemberId("stranger");
            case 5 -> beat.setInstanceId("nobody's");
            case 6 -> join.setRebalanceTimeoutMs(-1);
            case 7 -> join.setTopology(null);
            case 8 -> join.setWarmupTasks(null);
            case 9 -> join.setTopology(new Topology().setSubtopologies(List.of(reading("0", oneIn(2) ? "a b" : "__consumer_offsets"))));
            case 10 -> join.setTopology(new Topology().setSubtopologies(List.of(reading("0").setSourceTopicRegex(List.of("i.*")))));
            case 11 -> join.setTopology(new Topology().setSubtopologies(List.of(reading("0", "in").setStateChangelogTopics(internal("store", 2, 0)))));
            case 12 -> join.setGroupId(group + "-loop").setTopology(new Topology().setSubtopologies(List.of(
                reading("0").setRepartitionSinkTopics(List.of("loop")).setRepartitionSourceTopics(internal("loop", 0, 0)))));
            default -> beat.setActiveTasks(Wire.entries(Set.of(oneIn(2) ? "0_77" : "9_0"))).setStandbyTasks(List.of()).setWarmupTasks(List.of());
        };
        return "invalid-" + kind + " " + send(member, request);
    }

    /** A slow member reports all tasks that it was given. Reporting only some would depend on which it was given. */
    private static Set<String> union(Set<String> some, Set<String> others) {
        Set<String> all = new TreeSet<>(some);
        all.addAll(others);
        return all;
    }

    private String send(Member member, StreamsGroupHeartbeatRequestData request) throws IOException {
        StreamsGroupHeartbeatResponseData answer = wire.ask(request, random.nextInt(2));
        String text = member.id + ": " + Errors.forCode(answer.errorCode());
        if (answer.errorCode() != 0)
            return text;
        member.epoch = answer.memberEpoch();
        member.endpointEpoch = answer.endpointInformationEpoch();
        if (request.memberEpoch() <= 0)
            member.active = member.standby = member.reportedActive = member.reportedStandby = Set.of();
        text += " epoch=" + member.epoch + " intervals=" + answer.heartbeatIntervalMs() + "," + answer.taskOffsetIntervalMs()
            + " lag=" + answer.acceptableRecoveryLag() + " status=" + answer.status().stream().map(each -> each.statusCode()).toList()
            + " endpoint-epoch=" + member.endpointEpoch;
        if (answer.activeTasks() != null) {
            member.active = Wire.tasks(answer.activeTasks());
            member.standby = Wire.tasks(answer.standbyTasks());
            member.reportedActive = union(member.reportedActive, member.active);
            member.reportedStandby = union(member.reportedStandby, member.standby);
            text += " active=" + member.active.size() + " standby=" + member.standby.size() + " warmup=" + answer.warmupTasks().size();
        }
        if (answer.partitionsByUserEndpoint() != null)
            text += " endpoints=" + answer.partitionsByUserEndpoint().stream()
                .map(each -> each.userEndpoint().host() + ":" + each.userEndpoint().port() + (each.activePartitions().isEmpty() ? "" : "+active")
                    + (each.standbyPartitions().isEmpty() ? "" : "+standby")).sorted().toList();
        return text;
    }

    /** An older epoch goes with a topic that no task reads, because the answer would depend on who has which task. */
    private String commit(Member member) throws IOException {
        int kind = random.nextInt(5);
        int epoch = kind == 0 ? -1 : kind == 1 ? member.epoch + 1 : kind == 2 ? member.epoch - 1 : member.epoch;
        var partition = new OffsetCommitRequestData.OffsetCommitRequestPartition().setCommittedOffset(random.nextInt(100));
        var topic = new OffsetCommitRequestData.OffsetCommitRequestTopic().setName(epoch < member.epoch ? "store" : "in")
            .setPartitions(List.of(partition));
        int version = oneIn(6) ? 8 : 9;
        OffsetCommitResponseData answer = wire.ask(new OffsetCommitRequestData().setGroupId(group).setMemberId(kind == 0 ? "" : member.id)
            .setGenerationIdOrMemberEpoch(epoch).setTopics(List.of(topic)), version);
        return "commit v" + version + " " + member.id + " epoch=" + epoch + ": "
            + Errors.forCode(answer.topics().get(0).partitions().get(0).errorCode());
    }

    private String fetch(Member member) throws IOException {
        var asked = new OffsetFetchRequestData.OffsetFetchRequestGroup().setGroupId(group)
            .setTopics(List.of(new OffsetFetchRequestData.OffsetFetchRequestTopics().setName("in").setPartitionIndexes(List.of(0))));
        if (!oneIn(3))
            asked.setMemberId(member.id).setMemberEpoch(member.epoch - random.nextInt(2));
        OffsetFetchResponseData answer = wire.ask(new OffsetFetchRequestData().setGroups(List.of(asked)), 9);
        var found = answer.groups().get(0);
        return "fetch " + asked.memberId() + " epoch=" + asked.memberEpoch() + ": " + Errors.forCode(found.errorCode())
            + (found.errorCode() == 0 ? " " + found.topics().get(0).partitions().get(0).committedOffset() : "");
    }

    private String delete() throws IOException {
        if (oneIn(2)) {
            DeleteGroupsResponseData answer = wire.ask(new DeleteGroupsRequestData().setGroupsNames(List.of(group)), 2);
            return "delete: " + Errors.forCode(answer.results().iterator().next().errorCode());
        }
        var topics = new OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection();
        topics.add(new OffsetDeleteRequestData.OffsetDeleteRequestTopic().setName("in")
            .setPartitions(List.of(new OffsetDeleteRequestData.OffsetDeleteRequestPartition())));
        OffsetDeleteResponseData answer = wire.ask(new OffsetDeleteRequestData().setGroupId(group).setTopics(topics), 0);
        return "forget: " + Errors.forCode(answer.errorCode() != 0 ? answer.errorCode()
            : answer.topics().iterator().next().partitions().iterator().next().errorCode());
    }

    private static String count(StreamsGroupDescribeResponseData.Assignment tasks) {
        return tasks.activeTasks().stream().mapToInt(each -> each.partitions().size()).sum() + "+"
            + tasks.standbyTasks().stream().mapToInt(each -> each.partitions().size()).sum();
    }

    /** Leaves out the partition counts of internal topics, which Kafka reports only after some heartbeats. */
    private String describe() throws IOException {
        StreamsGroupDescribeResponseData answer = wire.ask(new StreamsGroupDescribeRequestData().setGroupIds(List.of(group))
            .setIncludeTopologyDescription(oneIn(2)).setIncludeAuthorizedOperations(oneIn(2)), 1);
        var found = answer.groups().get(0);
        List<Object> words = new ArrayList<>(List.of(Errors.forCode(found.errorCode()), found.groupState(), found.groupEpoch(),
            found.assignmentEpoch(), String.valueOf(found.assignorName()), found.topologyDescriptionStatus(), found.authorizedOperations()));
        if (found.topology() != null) {
            for (var part : found.topology().subtopologies()) {
                part.stateChangelogTopics().forEach(topic -> topic.setPartitions(0));
                part.repartitionSourceTopics().forEach(topic -> topic.setPartitions(0));
            }
            words.add(found.topology());
        }
        Set<String> described = new TreeSet<>();
        for (var each : found.members()) {
            String tasks = " tasks=" + count(each.assignment()) + " target=" + count(each.targetAssignment());
            var none = new StreamsGroupDescribeResponseData.Assignment();
            described.add(each.setAssignment(none).setTargetAssignment(none) + tasks);
        }
        return "describe: " + words + described;
    }
}
