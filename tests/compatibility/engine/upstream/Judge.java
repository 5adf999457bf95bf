package upstream;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.utils.Utils;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the tests of classes.txt and compares each outcome with known.txt. */
public final class Judge implements TestExecutionListener {
    private static final String USAGE = "usage: run [--engine samsa|apache] [--only CLASS[.METHOD]]... [--jobs N] [--port FIRST]";
    private static final Path SOURCE = Path.of(System.getProperty("upstream.source"));
    private static final PrintStream OUT = System.out;
    private static final AtomicInteger directories = new AtomicInteger();
    private static Path output;
    static Engine engine;
    static int firstPort = 21000;

    private final boolean control;
    /** The heading under which known.txt lists each test: "differs", "unrunnable", "racy" or "skipped". */
    private final Map<String, String> known = new TreeMap<>();
    private final Set<String> knownAndRun = new HashSet<>();
    private final Map<String, String> nodeDirectories = new HashMap<>();
    private final Map<String, Long> startTimes = new HashMap<>();
    private final Map<String, Integer> counts = new HashMap<>();
    private final PrintStream results = new PrintStream(output.resolve("results.tsv").toFile());

    private Judge(boolean control) throws IOException {
        this.control = control;
        String heading = null;
        for (String line : lines("known.txt")) {
            if (line.matches("(differs|unrunnable|racy|skipped): .+"))
                heading = line.substring(0, line.indexOf(':'));
            else if (heading == null || !line.matches(" +[\\w$]+\\.\\S.*") || known.put(line.strip(), heading) != null)
                refuse("known.txt has a line that is repeated, or is neither a heading nor a test under one: " + line);
        }
    }

    public static void main(String[] arguments) throws IOException {
        String engineName = "samsa";
        String jobs = "4";
        List<String> only = new ArrayList<>();
        for (int i = 0; i < arguments.length; i += 2) {
            String value = i + 1 < arguments.length ? arguments[i + 1] : "";
            if (arguments[i].equals("--engine") && value.matches("samsa|apache"))
                engineName = value;
            else if (arguments[i].equals("--only") && !value.isEmpty())
                only.add(value);
            else if (arguments[i].equals("--jobs") && value.matches("[1-9]\\d?"))
                jobs = value;
            else if (arguments[i].equals("--port") && value.matches("[1-5]?\\d{4}"))
                firstPort = Integer.parseInt(value);
            else
                refuse(USAGE);
        }
        List<String> classes = lines("classes.txt");
        for (String wanted : only)
            if (classes.stream().noneMatch(name -> wanted.split("\\.")[0].equals(simple(name))))
                refuse("classes.txt has no class for " + wanted + ". Give the name without its package.");
        String broker = System.getProperty("upstream.broker");
        boolean control = engineName.equals("apache");
        if (!control && !Files.isExecutable(Path.of(broker)))
            refuse(broker + " is missing. Build it first, or set SAMSA_BROKER.");

        output = Path.of(System.getProperty("upstream.work"), engineName);
        Utils.delete(output.toFile());
        Files.createDirectories(output);
        System.setErr(new PrintStream(output.resolve("clients.log").toFile()));
        System.setOut(System.err);
        engine = control ? new ApacheEngine(output) : new SamsaEngine(broker, output);
        var judge = new Judge(control);
        judge.run(classes, only, jobs);
        System.exit(judge.summarize(only) ? 0 : 1);
    }

    private void run(List<String> classes, List<String> only, String jobs) {
        PostDiscoveryFilter wanted = test -> FilterResult.includedIf(isWanted(method(test.getSource().orElse(null)), only));
        var request = LauncherDiscoveryRequestBuilder.request()
            .selectors(classes.stream().map(DiscoverySelectors::selectClass).toList())
            .filters(wanted)
            .configurationParameters(Map.of(
                "junit.jupiter.extensions.autodetection.enabled", "true",
                "junit.jupiter.extensions.autodetection.include", Adapter.class.getName(),
                "junit.jupiter.execution.timeout.default", "3m",
                "junit.jupiter.execution.parallel.enabled", "true",
                "junit.jupiter.execution.parallel.mode.default", "concurrent",
                "junit.jupiter.execution.parallel.config.strategy", "fixed",
                "junit.jupiter.execution.parallel.config.fixed.parallelism", jobs,
                "junit.jupiter.execution.parallel.config.fixed.max-pool-size", jobs));
        LauncherFactory.create().execute(request.build(), this);
    }

    private boolean isWanted(String test, List<String> only) {
        if ("skipped".equals(known.get(test)))
            return false;
        return only.isEmpty() || only.stream().anyMatch(name -> test.equals(name) || test.startsWith(name + ".") || test.startsWith(name + "["));
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        startTimes.put(test.getUniqueId(), System.nanoTime());
    }

    @Override
    public synchronized void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
        nodeDirectories.put(test.getUniqueId(), entry.getKeyValuePairs().get("nodes"));
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        boolean failed = result.getStatus() == TestExecutionResult.Status.FAILED;
        if (!failed && (!test.isTest() || result.getStatus() == TestExecutionResult.Status.ABORTED))
            return;
        String method = method(test.getSource().orElse(null));
        String last = test.getUniqueIdObject().getLastSegment().getValue();
        String name = method.isEmpty() ? test.getDisplayName() : last.startsWith("#") ? method + "[" + last.substring(1) + "]" : method;
        String entry = known.containsKey(name) ? name : method;
        knownAndRun.add(entry);
        String listed = control && "differs".equals(known.get(entry)) ? null : known.get(entry);
        String verdict = listed == null ? (failed ? "failed" : "passed") : failed ? listed : listed.equals("racy") ? "passed" : "stale";
        counts.merge(verdict, 1, Integer::sum);

        String message = result.getThrowable().map(error -> error.toString().replaceAll("\\s+", " ")).orElse("");
        message = message.substring(0, Math.min(message.length(), 300));
        long seconds = (System.nanoTime() - startTimes.get(test.getUniqueId())) / 1_000_000_000;
        results.println(String.join("\t", name, verdict, seconds + " s", message));
        if (verdict.equals("failed"))
            OUT.println("FAIL " + name + ": " + message);
        if (verdict.equals("stale"))
            OUT.println("FAIL " + name + " passes now. Remove it from known.txt.");
        result.getThrowable().ifPresent(error -> {
            try (var trace = new PrintStream(output.resolve(name + ".txt").toFile())) {
                trace.println(test.getDisplayName() + "\nThe nodes' settings and logs: " + nodeDirectories.get(test.getUniqueId()));
                error.printStackTrace(trace);
            } catch (IOException unwritten) {
                OUT.println("The failure's details could not be stored: " + unwritten);
            }
        });
    }

    private boolean summarize(List<String> only) {
        for (String entry : known.keySet()) {
            if (isWanted(entry, only) && !knownAndRun.contains(entry)) {
                OUT.println("FAIL " + entry + " did not run. Remove it from known.txt.");
                counts.merge("stale", 1, Integer::sum);
            }
        }
        if (counts.isEmpty())
            refuse("No test has that name.");
        int wrong = count("failed") + count("stale");
        OUT.printf("%d passed, %d known differences, %d that the adapter cannot run, %d that lost a race, %d failed. The details are in %s%n",
            count("passed"), count("differs"), count("unrunnable"), count("racy"), wrong, output);
        return wrong == 0;
    }

    private int count(String verdict) {
        return counts.getOrDefault(verdict, 0);
    }

    static Path newDirectory() {
        return output.resolve("nodes").resolve(String.valueOf(directories.incrementAndGet()));
    }

    private static String method(TestSource source) {
        return source instanceof MethodSource method ? simple(method.getClassName()) + "." + method.getMethodName() : "";
    }

    private static String simple(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    private static List<String> lines(String file) throws IOException {
        return Files.readAllLines(SOURCE.resolve(file)).stream().filter(line -> !line.isBlank() && !line.startsWith("#")).toList();
    }

    private static void refuse(String message) {
        OUT.println(message);
        System.exit(2);
    }
}
