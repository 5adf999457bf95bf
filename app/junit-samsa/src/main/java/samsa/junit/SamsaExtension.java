package samsa.junit;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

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
        if (held == null || context.getExecutionException().isPresent()) return;
        for (ExtensionContext at = context; at != null; at = at.getParent().orElse(null)) {
            Optional<Samsa> annotation = annotationOf(at);
            if (annotation.isEmpty()) continue;
            if (annotation.get().checkup()) held.cluster.assertCheckupPasses();
            return;
        }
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
