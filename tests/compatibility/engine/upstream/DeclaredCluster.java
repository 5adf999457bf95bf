package upstream;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kafka.server.ControllerServer;
import kafka.server.KafkaBroker;
import org.apache.kafka.clients.consumer.GroupProtocol;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.api.TestKitDefaults;
import org.apache.kafka.common.test.api.Type;
import org.apache.kafka.server.fault.FaultHandlerException;
import org.apache.kafka.test.TestUtils;

/** The cluster that a test declares with the annotation ClusterTest. */
final class DeclaredCluster implements ClusterInstance {
    private final Cluster cluster;
    private final ClusterConfig config;
    private final boolean combined;
    private final Map<Integer, Node> nodes = new TreeMap<>();
    private final Map<Integer, KafkaBroker> brokers = new TreeMap<>();
    private final Map<Integer, ControllerServer> controllers = new TreeMap<>();
    private boolean started;
    private boolean stopped;

    DeclaredCluster(Cluster cluster, ClusterConfig config, boolean combined) {
        this.cluster = cluster;
        this.config = config;
        this.combined = combined;
        int firstController = combined ? 0 : TestKitDefaults.CONTROLLER_ID_OFFSET;
        List<Integer> voters = IntStream.range(firstController, firstController + config.numControllers()).boxed().toList();
        cluster.plan(voters, config.metadataVersion(),
            formatter -> config.features().forEach((feature, level) -> formatter.setFeatureLevel(feature.featureName(), level)));
        for (int id = 0; id < config.numBrokers(); id++)
            add(id, true, voters.contains(id));
        for (int id : voters)
            if (!nodes.containsKey(id))
                add(id, false, true);
    }

    private void add(int id, boolean broker, boolean controller) {
        String clients = clientListener().value();
        String quorum = controllerListenerName().value();
        Map<String, String> settings = new HashMap<>();
        settings.put("node.id", String.valueOf(id));
        settings.put("process.roles", broker && controller ? "broker,controller" : broker ? "broker" : "controller");
        settings.put("listeners", broker && controller ? clients + ":," + quorum + ":" : (broker ? clients : quorum) + ":");
        settings.put("controller.listener.names", quorum);
        settings.put("inter.broker.listener.name", clients);
        settings.put("listener.security.protocol.map", clients + ":PLAINTEXT," + quorum + ":PLAINTEXT");
        settings.put("log.dirs", IntStream.range(0, broker ? config.numDisksPerBroker() : 1)
            .mapToObj(disk -> cluster.directory.resolve(id + "-data" + disk).toString()).collect(Collectors.joining(",")));
        settings.put("log.cleaner.dedupe.buffer.size", "2097152");
        settings.putAll(config.serverProperties());
        settings.putAll(config.perServerOverrideProperties().getOrDefault(id, Map.of()));
        Node node = cluster.add(settings);
        nodes.put(id, node);
        if (broker)
            brokers.put(id, StandIns.broker(node));
        if (controller)
            controllers.put(id, StandIns.controller(node));
    }

    @Override
    public void start() {
        if (config.brokerSecurityProtocol() != SecurityProtocol.PLAINTEXT || config.controllerSecurityProtocol() != SecurityProtocol.PLAINTEXT)
            throw StandIns.missing("listeners with TLS or SASL");
        started = true;
        unchecked(() -> {
            for (Node node : nodes.values())
                node.start();
            for (Node node : nodes.values())
                node.awaitReady();
            waitForReadyBrokers();
            return null;
        });
    }

    @Override
    public void waitForReadyBrokers() throws InterruptedException {
        for (int id : brokers.keySet())
            TestUtils.waitForCondition(() -> StandIns.metadata(nodes.get(id)).brokers().size() == brokers.size(),
                "Broker " + id + " does not know all brokers.");
    }

    @Override
    public void stop() {
        stopped = true;
        unchecked(() -> {
            cluster.close();
            return null;
        });
    }

    @Override
    public void shutdownBroker(int id) {
        if (nodes.get(id).isController())
            throw StandIns.missing("stopping only the broker of a combined node");
        brokers.get(id).shutdown();
    }

    @Override
    public void startBroker(int id) {
        brokers.get(id).startup();
    }

    @Override
    public void restartBroker(int id, Map<String, Object> changes) {
        shutdownBroker(id);
        nodes.get(id).change(changes);
        startBroker(id);
    }

    @Override
    public void restartBrokersWithSwappedClientListenerPorts(int first, int second) {
        throw StandIns.missing("swapping ports");
    }

    @Override public Type type() { return combined ? Type.CO_KRAFT : Type.KRAFT; }
    @Override public ClusterConfig config() { return config; }
    @Override public String clusterId() { return cluster.id; }
    @Override public boolean started() { return started; }
    @Override public boolean stopped() { return stopped; }
    @Override public Map<Integer, KafkaBroker> brokers() { return brokers; }
    @Override public Map<Integer, ControllerServer> controllers() { return controllers; }
    @Override public Set<Integer> controllerIds() { return controllers.keySet(); }
    @Override public ListenerName clientListener() { return config.brokerListenerName(); }
    @Override public ListenerName controllerListenerName() { return config.controllerListenerName(); }
    @Override public String bootstrapServers() { return addresses(brokers.keySet(), clientListener()); }
    @Override public String bootstrapControllers() { return addresses(controllers.keySet(), controllerListenerName()); }
    @Override public Set<GroupProtocol> supportedGroupProtocols() { return Set.of(GroupProtocol.values()); }
    @Override public Map<String, Object> setClientSslConfig(Map<String, Object> settings) { return settings; }
    @Override public Optional<FaultHandlerException> firstFatalException() { throw StandIns.missing("a node's exceptions"); }
    @Override public Optional<FaultHandlerException> firstNonFatalException() { throw StandIns.missing("a node's exceptions"); }

    private String addresses(Set<Integer> ids, ListenerName listener) {
        return ids.stream().map(id -> "localhost:" + nodes.get(id).port(listener.value())).collect(Collectors.joining(","));
    }

    private static void unchecked(Callable<?> work) {
        try {
            work.call();
        } catch (RuntimeException error) {
            throw error;
        } catch (Exception error) {
            throw new IllegalStateException(error);
        }
    }
}
