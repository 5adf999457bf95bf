package upstream;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.Exit;

/**
 * Runs many nodes of Apache Kafka in one other JVM. A JVM for each node would be far too slow, and in the tests' own JVM the
 * nodes would share metrics and static fields with the tests, which our engine cannot do.
 *
 * <p>That JVM reads the lines "start N FILE" and "stop N", and answers "ready N", "failed N REASON" and "ended N".
 */
final class ApacheEngine implements Engine {
    /** Stopped nodes leave memory behind, which fills a JVM after some hundreds of them. */
    private static final int NODES_PER_HOST = 150;

    private final Map<String, Running> nodes = new ConcurrentHashMap<>();
    private final List<CompletableFuture<?>> hosted = new ArrayList<>();
    private final Path directory;
    private PrintWriter commands;

    ApacheEngine(Path directory) {
        this.directory = directory;
    }

    /** The previous JVM ends with its last node. */
    private void startHost() throws IOException {
        if (commands != null)
            CompletableFuture.allOf(hosted.toArray(CompletableFuture[]::new)).thenRun(commands::close);
        hosted.clear();
        var command = new ArrayList<>(List.of(ProcessHandle.current().info().command().orElse("java")));
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), ApacheEngine.class.getName()));
        var log = ProcessBuilder.Redirect.appendTo(directory.resolve("apache.log").toFile());
        Process host = new ProcessBuilder(command).redirectError(log).start();
        commands = new PrintWriter(host.outputWriter(), true);
        new Thread(() -> host.inputReader().lines().forEach(this::onAnswer)).start();
    }

    @Override
    public synchronized Running start(Path properties, Path log) throws IOException {
        if (nodes.size() % NODES_PER_HOST == 0)
            startHost();
        String number = String.valueOf(nodes.size() + 1);
        PrintWriter host = commands;
        Runnable stop = () -> host.println("stop " + number);
        var node = new Running(new CompletableFuture<>(), new CompletableFuture<>(), stop, stop);
        nodes.put(number, node);
        hosted.add(node.ended());
        host.println("start " + number + " " + properties);
        return node;
    }

    private void onAnswer(String line) {
        String[] words = line.split(" ", 3);
        Running node = nodes.get(words[1]);
        switch (words[0]) {
            case "ready" -> node.ready().complete(null);
            case "failed" -> node.ready().completeExceptionally(new IllegalStateException(words[2]));
            default -> node.ended().complete(null);
        }
    }

    public static void main(String[] arguments) {
        var answers = System.out;
        System.setOut(System.err);
        Exit.Procedure spareTheOthers = (status, message) -> {
            throw new IllegalStateException("A node tried to end the JVM: " + message);
        };
        Exit.setExitProcedure(spareTheOthers);
        Exit.setHaltProcedure(spareTheOthers);
        Map<String, CompletableFuture<Void>> stops = new ConcurrentHashMap<>();
        new BufferedReader(new InputStreamReader(System.in)).lines().map(line -> line.split(" ", 3)).forEach(words -> {
            var stop = stops.computeIfAbsent(words[1], number -> new CompletableFuture<>());
            if (words[0].equals("stop")) {
                stop.complete(null);
                return;
            }
            new Thread(() -> {
                try {
                    var server = new KafkaRaftServer(new KafkaConfig(Utils.loadProps(words[2]), false), Time.SYSTEM);
                    try {
                        server.startup();
                        answers.println("ready " + words[1]);
                        stop.join();
                    } finally {
                        server.shutdown();
                    }
                } catch (Throwable error) {
                    answers.println("failed " + words[1] + " " + error.toString().replace('\n', ' '));
                }
                answers.println("ended " + words[1]);
            }).start();
        });
        Runtime.getRuntime().halt(0);
    }
}
