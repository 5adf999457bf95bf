package upstream;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.server.IntegrationTestUtils;

/** One broker or controller, which a test may stop and start again. */
final class Node {
    final Cluster cluster;
    final int id;
    private final Properties settings = new Properties();
    private volatile KafkaConfig config;
    private volatile Engine.Running running;

    Node(Cluster cluster, int id, Map<String, String> settings) {
        this.cluster = cluster;
        this.id = id;
        change(settings);
    }

    /** The changes take effect at the next start. */
    void change(Map<String, ?> changes) {
        changes.forEach((name, value) -> settings.setProperty(name, String.valueOf(value)));
        config = new KafkaConfig(settings, false);
    }

    KafkaConfig config() {
        return config;
    }

    boolean isController() {
        return settings.getProperty("process.roles").contains("controller");
    }

    boolean isBroker() {
        return settings.getProperty("process.roles").contains("broker");
    }

    boolean isRunning() {
        return running != null && !running.ended().isDone();
    }

    int port(String listener) {
        return cluster.port(id, listener);
    }

    /** Sends a request without a login, to the listener that other nodes use. */
    <T extends AbstractResponse> T ask(AbstractRequest request) {
        String listener = isBroker() ? config.interBrokerListenerName().value() : config.controllerListenerNames().get(0);
        try {
            return IntegrationTestUtils.connectAndReceive(request, port(listener));
        } catch (IOException error) {
            throw new UncheckedIOException(error);
        }
    }

    Node start() throws Exception {
        if (isRunning())
            return this;
        cluster.format(this);
        Path file = cluster.directory.resolve(id + ".properties");
        try (var writer = Files.newBufferedWriter(file)) {
            settings.store(writer, null);
        }
        running = Judge.engine.start(file, cluster.directory.resolve(id + ".log"));
        return this;
    }

    Node awaitReady() throws InterruptedException, TimeoutException {
        try {
            running.ready().get(60, TimeUnit.SECONDS);
        } catch (ExecutionException error) {
            throw new IllegalStateException("Node " + id + " did not start: " + error.getCause().getMessage());
        }
        return this;
    }

    Node stop() {
        if (isRunning())
            running.stop().run();
        return this;
    }

    void discard() {
        if (isRunning())
            running.discard().run();
    }

    Node awaitEnd() throws Exception {
        if (running != null)
            running.ended().get(60, TimeUnit.SECONDS);
        return this;
    }
}
