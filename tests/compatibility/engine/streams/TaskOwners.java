import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.*;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Members of a streams group that share a table of who runs which task: TaskOwners SERVERS SEED. The process fails as
 * soon as a task has two active owners, or the group forgets a member. It answers these lines on standard input:
 *
 * <pre>
 * shuffle       lets some members join or leave, and answers at once with the coordinator's broker ID
 * settle        answers with the number of handovers so far, once all tasks are evenly spread over the members
 * </pre>
 */
public final class TaskOwners {
    private static final String GROUP = "owners";
    private static final int TASKS = 12; // The topic "in" has six partitions, and there are two subtopologies.
    private static final Map<String, Member> OWNERS = new HashMap<>();
    private static String[] servers;
    private static volatile int coordinator;
    private static int handovers;

    private static void fail(String why) {
        System.out.println("failed: " + why);
        Runtime.getRuntime().halt(1);
    }

    private static final class Member extends Thread {
        final Random random;
        final String process;
        volatile boolean wanted = true;
        volatile boolean present; // The coordinator may know it.
        volatile Set<String> active = Set.of();
        Set<String> assigned = Set.of();
        Set<String> standby = Set.of();
        String id = UUID.randomUUID().toString();
        int epoch;
        boolean leaving;
        Wire wire;

        Member(long seed, String process) {
            random = new Random(seed);
            this.process = process;
            setDaemon(true);
        }

        /** A member takes new tasks at once, but takes its time to give up the others. */
        void own(Set<String> tasks) {
            synchronized (OWNERS) {
                active.forEach(OWNERS::remove);
                for (String task : tasks) {
                    Member other = OWNERS.put(task, this);
                    if (other != null)
                        fail(task + " has two active owners: " + other.id + " and " + id);
                    handovers += active.contains(task) ? 0 : 1;
                }
                active = tasks;
            }
        }

        StreamsGroupHeartbeatRequestData request() {
            var request = new StreamsGroupHeartbeatRequestData().setGroupId(GROUP).setMemberId(id).setMemberEpoch(leaving ? -1 : epoch)
                .setActiveTasks(Wire.entries(active)).setStandbyTasks(Wire.entries(standby)).setWarmupTasks(List.of());
            if (request.memberEpoch() != 0)
                return request;
            return request.setProcessId(process).setRebalanceTimeoutMs(300_000).setTopology(new Topology().setSubtopologies(List.of(
                new Subtopology().setSubtopologyId("0").setSourceTopics(List.of("in")).setRepartitionSinkTopics(List.of("owners-repartition")),
                new Subtopology().setSubtopologyId("1").setRepartitionSourceTopics(List.of(new TopicInfo().setName("owners-repartition")))
                    .setStateChangelogTopics(List.of(new TopicInfo().setName("owners-changelog"))))));
        }

        void beat() throws IOException {
            if (wire == null) {
                try (Wire any = new Wire(servers[random.nextInt(servers.length)], 500)) {
                    var found = any.coordinatorOf(GROUP);
                    if (found.errorCode() != 0)
                        return;
                    wire = new Wire(found.host() + ":" + found.port(), 1500);
                    coordinator = found.nodeId();
                }
            }
            StreamsGroupHeartbeatResponseData answer = wire.ask(request(), 0);
            Errors error = Errors.forCode(answer.errorCode());
            if (leaving && (error == Errors.NONE || error == Errors.UNKNOWN_MEMBER_ID || error == Errors.GROUP_ID_NOT_FOUND)) {
                id = UUID.randomUUID().toString();
                epoch = 0;
                leaving = present = false;
            } else if (error == Errors.NOT_COORDINATOR || error == Errors.COORDINATOR_NOT_AVAILABLE || error == Errors.COORDINATOR_LOAD_IN_PROGRESS) {
                throw new IOException(error.name());
            } else if (error == Errors.FENCED_MEMBER_EPOCH) {
                // Two responses in a row were lost. The member starts over, as a real one does.
                assigned = standby = Set.of();
                own(assigned);
                epoch = 0;
            } else if (error != Errors.NONE) {
                fail(id + " was told " + error);
            } else {
                epoch = answer.memberEpoch();
                if (answer.activeTasks() != null) {
                    assigned = Wire.tasks(answer.activeTasks());
                    standby = Wire.tasks(answer.standbyTasks());
                    Set<String> all = new TreeSet<>(active);
                    all.addAll(assigned);
                    own(all);
                }
            }
        }

        @Override
        public void run() {
            try {
                for (;; Thread.sleep(10 + random.nextInt(40))) {
                    present |= wanted;
                    if (!present)
                        continue;
                    leaving |= !wanted;
                    if (leaving)
                        assigned = standby = Set.of();
                    if (leaving || random.nextInt(3) == 0)
                        own(assigned);
                    try {
                        beat();
                    } catch (IOException error) {
                        if (wire != null)
                            wire.close();
                        wire = null;
                    }
                }
            } catch (Exception error) {
                fail(error.toString());
            }
        }
    }

    private static boolean isSettled(List<Member> members) {
        long wanted = members.stream().filter(member -> member.wanted).count();
        synchronized (OWNERS) {
            return OWNERS.size() == TASKS && members.stream().allMatch(member -> !member.wanted ? !member.present
                : member.active.size() >= TASKS / wanted && member.active.size() <= (TASKS + wanted - 1) / wanted);
        }
    }

    public static void main(String[] arguments) throws Exception {
        servers = arguments[0].split(",");
        Random random = new Random(Long.parseLong(arguments[1]));
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < 6; ++i)
            members.add(new Member(random.nextLong(), "process-" + i / 2));
        members.forEach(Thread::start);
        var input = new BufferedReader(new InputStreamReader(System.in));
        for (String line; (line = input.readLine()) != null;) {
            if (line.equals("shuffle")) {
                members.get(1 + random.nextInt(2)).wanted ^= true;
                members.get(3 + random.nextInt(3)).wanted ^= true;
                System.out.println(coordinator);
                continue;
            }
            for (long end = System.nanoTime() + 120_000_000_000L; !isSettled(members); Thread.sleep(20))
                if (System.nanoTime() > end)
                    fail("the group did not settle: " + members.stream().map(each -> each.wanted + " " + each.epoch + " " + each.active).toList());
            System.out.println(handovers);
        }
    }
}
