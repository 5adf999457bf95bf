package upstream;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.storage.Formatter;
import org.apache.kafka.server.common.MetadataVersion;

/** The nodes of one test, with their ports and their directory. */
final class Cluster implements AutoCloseable {
    private static final int PORT_COUNT = 1000;
    private static final Set<Integer> takenPorts = new HashSet<>();
    private static int portsTried;

    final String id = Uuid.randomUuid().toString();
    final Path directory;
    final List<Node> nodes = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> ports = new HashMap<>();
    private List<Integer> voters = List.of();
    private Consumer<Formatter> formatting;

    Cluster(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    /** Tests ask for unreleased metadata versions by default. They get the newest released one. */
    void plan(List<Integer> controllers, MetadataVersion version, Consumer<Formatter> more) {
        voters = controllers;
        formatting = formatter -> more.accept(
            formatter.setReleaseVersion(version.isProduction() ? version : MetadataVersion.latestProduction()));
    }

    /** Adds a node with the settings that a test chose, except for its ports and for unreleased versions. */
    Node add(Map<?, ?> chosen) {
        Map<String, String> settings = new TreeMap<>();
        chosen.forEach((name, value) -> settings.put(name.toString(), String.valueOf(value)));
        settings.keySet().removeIf(name -> name.startsWith("unstable."));
        // Our engine keeps its metadata in one of log.dirs.
        settings.remove("metadata.log.dir");
        // Our engine stores share state even if a test turns that off, so its topic must fit on one broker.
        if ("".equals(settings.get("group.share.persister.class.name")))
            for (String name : List.of("replication.factor", "min.isr", "num.partitions"))
                settings.putIfAbsent("share.coordinator.state.topic." + name, "1");
        int node = Integer.parseInt(settings.get("node.id"));
        for (String name : List.of("listeners", "advertised.listeners"))
            settings.computeIfPresent(name, (unused, listeners) -> withPorts(node, listeners));
        String controllerListener = settings.get("controller.listener.names").split(",")[0];
        settings.put("controller.quorum.voters", voters.stream()
            .map(voter -> voter + "@localhost:" + port(voter, controllerListener)).collect(Collectors.joining(",")));
        var added = new Node(this, node, settings);
        nodes.add(added);
        return added;
    }

    private String withPorts(int node, String listeners) {
        var result = new ArrayList<String>();
        for (String listener : listeners.split(",")) {
            String name = listener.substring(0, listener.indexOf(':')).strip();
            result.add(name + "://localhost:" + port(node, name));
        }
        return String.join(",", result);
    }

    synchronized int port(int node, String listener) {
        return ports.computeIfAbsent(node + " " + listener, unused -> takePort());
    }

    private static int takePort() {
        synchronized (takenPorts) {
            for (int i = 0; i < PORT_COUNT; i++) {
                int port = Judge.firstPort + portsTried++ % PORT_COUNT;
                if (!takenPorts.contains(port) && isFree(port)) {
                    takenPorts.add(port);
                    return port;
                }
            }
        }
        throw new IllegalStateException("No port is free. Choose another range with --port.");
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException inUse) {
            return false;
        }
    }

    /** Kafka's own formatter prepares the directories for both engines. */
    void format(Node node) throws Exception {
        var formatter = new Formatter().setPrintStream(new PrintStream(OutputStream.nullOutputStream()))
            .setClusterId(id).setNodeId(node.id).setIgnoreFormatted(true)
            .setControllerListenerName(node.config().controllerListenerNames().get(0))
            .setDirectories(node.config().logDirs()).addDirectory(node.config().metadataLogDir())
            .setMetadataLogDirectory(node.config().metadataLogDir()).setWriteBootstrapSnapshot(node.isController());
        formatting.accept(formatter);
        formatter.run();
    }

    @Override
    public void close() throws Exception {
        // Brokers go first, because Apache Kafka's wait for a controller while they stop.
        for (boolean controllers : new boolean[] {false, true}) {
            var group = nodes.stream().filter(node -> node.isController() == controllers).toList();
            group.forEach(Node::discard);
            try {
                for (Node node : group)
                    node.awaitEnd();
            } catch (TimeoutException stillWaiting) {
                // The test has stopped the quorum, for which Apache Kafka waits for minutes. The nodes keep their files.
                nodes.forEach(Node::discard);
                return;
            }
        }
        for (Node node : nodes)
            for (String logs : node.config().logDirs())
                Utils.delete(Path.of(logs).toFile());
        synchronized (takenPorts) {
            takenPorts.removeAll(ports.values());
        }
    }
}
