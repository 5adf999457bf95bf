package samsa.junit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/**
 * Implements {@link Samsa}. JUnit closes the clusters together with the contexts whose stores hold them. Those of Spring
 * tests belong to Spring, and are only borrowed.
 */
final class SamsaExtension
        implements ParameterResolver, BeforeTestExecutionCallback, AfterTestExecutionCallback, AfterEachCallback {
    private static final String SPRING_EXTENSION = "org.springframework.test.context.junit.jupiter.SpringExtension";
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(SamsaExtension.class);

    private static final class Held implements ExtensionContext.Store.CloseableResource, AutoCloseable {
        final SamsaCluster cluster;
        private String snapshot;

        Held(SamsaCluster cluster) {
            this.cluster = cluster;
        }

        /** The first test that needs the template takes its snapshot. */
        synchronized String snapshot() {
            if (snapshot == null) snapshot = cluster.snapshot("template");
            return snapshot;
        }

        @Override
        public void close() {
            cluster.close();
        }
    }

    /** JUnit would close a cluster that was stored without this wrapper. */
    private record Borrowed(SamsaCluster cluster) {}

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == SamsaCluster.class
                && !(belongsToSpring(context) && SpringClusters.isAutowired(parameter));
    }

    @Override
    public SamsaCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (belongsToSpring(context)) return borrow(context);
        if (parameter.getDeclaringExecutable() instanceof java.lang.reflect.Constructor)
            throw new ParameterResolutionException("Take the SamsaCluster in a @BeforeEach method, not in a constructor.");
        return context.getStore(NAMESPACE)
                .getOrComputeIfAbsent(context.getUniqueId(), id -> new Held(start(context)), Held.class).cluster;
    }

    @Override
    public void beforeTestExecution(ExtensionContext context) {
        if (!belongsToSpring(context)) return;
        if (annotationOf(context).filter(own -> own.value().length + own.topics().length > 0).isPresent())
            throw new ExtensionConfigurationException(
                    "The tests of a Spring class share one cluster, so put its arguments and topics on the class.");
        borrow(context);
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        Throwable failure = context.getExecutionException().orElse(null);
        if (failure instanceof TestAbortedException) return;
        Optional<Samsa> annotation = closestAnnotation(context);
        List<String> waive = waiversOf(context);
        boolean strict = annotation.map(Samsa::strict).orElse(false);
        boolean checkup = failure == null && (annotation.map(Samsa::checkup).orElse(false) || strict || !waive.isEmpty());
        Object stored = context.getStore(NAMESPACE).get(context.getUniqueId());
        if (stored == null) {
            if (checkup && !waive.contains("no-client"))
                throw new AssertionError("Samsa's check-up saw no client, because this test has no cluster [no-client]. "
                        + "Give the test or its @BeforeEach method a SamsaCluster parameter, or waive \"no-client\".");
            return;
        }
        SamsaCluster cluster = stored instanceof Held held ? held.cluster : ((Borrowed) stored).cluster();
        try {
            if (checkup) cluster.assertCheckupPasses(waive, strict);
        } catch (AssertionError error) {
            explain(cluster, error, waive, strict);
            throw error;
        }
        if (failure != null) {
            explain(cluster, failure, waive, strict);
        } else if (finish(cluster, Map.of()).get("serviceFailure") instanceof TextNode text) {
            SamsaException error = new SamsaException(text.asText(), null);
            explain(cluster, error, waive, strict);
            throw error;
        }
    }

    /** The next test of a cached context must meet neither the faults nor the findings of this one. */
    @Override
    public void afterEach(ExtensionContext context) {
        if (context.getStore(NAMESPACE).get(context.getUniqueId()) instanceof Borrowed borrowed
                && borrowed.cluster().isOpen()) { // @DirtiesContext closes it.
            borrowed.cluster().heal();
            borrowed.cluster().call("begin", Map.of());
        }
    }

    /** It compares names, because Spring's classes may be missing. */
    private static boolean belongsToSpring(ExtensionContext context) {
        return upwards(context)
                .flatMap(at -> AnnotationSupport.findRepeatableAnnotations(at.getElement(), ExtendWith.class).stream())
                .flatMap(extensions -> Stream.of(extensions.value()))
                .anyMatch(extension -> extension.getName().equals(SPRING_EXTENSION))
                && SpringClusters.hasCluster(context.getRequiredTestClass());
    }

    private static SamsaCluster borrow(ExtensionContext context) {
        SamsaCluster cluster = SpringClusters.clusterOf(context);
        cluster.waivers = waiversOf(context);
        context.getStore(NAMESPACE).put(context.getUniqueId(), new Borrowed(cluster));
        return cluster;
    }

    /** Adds the seed, the faults and the findings to a failure. */
    private static void explain(SamsaCluster cluster, Throwable failure, List<String> waive, boolean strict) {
        JsonNode answer = finish(cluster, Map.of("failed", true, "waive", waive, "strict", strict));
        if (!answer.has("report")) return;
        SamsaException report = new SamsaException("\n" + answer.get("report").asText(), null);
        report.setStackTrace(new StackTraceElement[0]);
        failure.addSuppressed(report);
    }

    /** Warns of faults that never fired. */
    private static JsonNode finish(SamsaCluster cluster, Map<String, ?> arguments) {
        System.Logger log = System.getLogger("samsa");
        try {
            JsonNode answer = cluster.call("finish", arguments);
            for (JsonNode line : answer.path("neverFired"))
                log.log(System.Logger.Level.WARNING, "never fired: " + line.asText());
            return answer;
        } catch (SamsaException error) { // The test may have closed its cluster, and its own result matters more.
            log.log(System.Logger.Level.DEBUG, error.getMessage());
            return MissingNode.getInstance();
        }
    }

    /** The context of a test, then those of its classes. */
    private static Stream<ExtensionContext> upwards(ExtensionContext context) {
        return Stream.iterate(context, at -> at != null, at -> at.getParent().orElse(null));
    }

    private static Optional<Samsa> closestAnnotation(ExtensionContext context) {
        return upwards(context).flatMap(at -> annotationOf(at).stream()).findFirst();
    }

    private static List<String> waiversOf(ExtensionContext context) {
        return closestAnnotation(context).map(found -> List.of(found.waive())).orElse(List.of());
    }

    private static Optional<Samsa> annotationOf(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), Samsa.class);
    }

    private static SamsaCluster start(ExtensionContext context) {
        String[] arguments = {};
        for (ExtensionContext at = context; at != null && arguments.length == 0; at = at.getParent().orElse(null)) {
            Held template = at == context ? null : at.getStore(NAMESPACE).get(at.getUniqueId(), Held.class);
            arguments = template != null ? new String[] {"--from", template.snapshot()}
                    : annotationOf(at).map(Samsa::value).orElse(arguments);
        }
        List<String> topics = upwards(context).flatMap(at -> annotationOf(at).stream())
                .map(found -> List.of(found.topics())).filter(named -> !named.isEmpty()).findFirst().orElse(List.of());
        SamsaCluster cluster = SamsaCluster.observed(List.of(arguments), topics);
        cluster.waivers = waiversOf(context);
        return cluster;
    }
}
