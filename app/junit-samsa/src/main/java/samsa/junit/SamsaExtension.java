package samsa.junit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.opentest4j.TestAbortedException;

/** Implements {@link Samsa}. JUnit closes the clusters together with the contexts whose stores hold them. */
final class SamsaExtension implements ParameterResolver, AfterTestExecutionCallback {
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

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == SamsaCluster.class;
    }

    @Override
    public SamsaCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
        if (parameter.getDeclaringExecutable() instanceof java.lang.reflect.Constructor)
            throw new ParameterResolutionException("Take the SamsaCluster in a @BeforeEach method, not in a constructor.");
        return context.getStore(NAMESPACE)
                .getOrComputeIfAbsent(context.getUniqueId(), id -> new Held(start(context)), Held.class).cluster;
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        Held held = context.getStore(NAMESPACE).get(context.getUniqueId(), Held.class);
        if (held == null) return;
        Optional<Samsa> annotation = closestAnnotation(context);
        List<String> waive = held.cluster.waivers;
        boolean strict = annotation.map(Samsa::strict).orElse(false);
        Throwable failure = context.getExecutionException().orElse(null);
        if (failure instanceof TestAbortedException) return;
        try {
            if (failure == null && (annotation.map(Samsa::checkup).orElse(false) || strict || !waive.isEmpty()))
                held.cluster.assertCheckupPasses(waive, strict);
        } catch (AssertionError error) {
            explain(held.cluster, error, waive, strict);
            throw error;
        }
        if (failure != null) {
            explain(held.cluster, failure, waive, strict);
        } else if (finish(held.cluster, Map.of()).get("serviceFailure") instanceof TextNode text) {
            SamsaException error = new SamsaException(text.asText(), null);
            explain(held.cluster, error, waive, strict);
            throw error;
        }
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

    private static Optional<Samsa> closestAnnotation(ExtensionContext context) {
        return annotationOf(context).or(() -> context.getParent().flatMap(SamsaExtension::closestAnnotation));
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
        SamsaCluster cluster = new SamsaCluster(arguments);
        cluster.waivers = closestAnnotation(context).map(found -> List.of(found.waive())).orElse(List.of());
        try {
            // Apache Kafka has no check-up.
            if (cluster.call("status", Map.of()).path("engine").asText().equals("samsa")) cluster.observe();
        } catch (SamsaException error) {
            cluster.close();
            throw error;
        }
        return cluster;
    }
}
