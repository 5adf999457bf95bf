package upstream;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import kafka.server.KRaftQuorumImplementation;
import kafka.server.KafkaConfig;
import kafka.server.QuorumTestHarness;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.implementation.InvocationHandlerAdapter;
import net.bytebuddy.matcher.ElementMatchers;
import org.apache.kafka.common.test.ClusterInstance;
import org.apache.kafka.common.test.api.ClusterConfig;
import org.apache.kafka.common.test.api.ClusterTemplate;
import org.apache.kafka.common.test.api.ClusterTest;
import org.apache.kafka.common.test.api.ClusterTests;
import org.apache.kafka.common.test.junit.ClusterTestExtensions;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.Extension;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContext;
import org.junit.jupiter.api.extension.TestTemplateInvocationContextProvider;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * The JUnit extension that gives each test a new cluster of the chosen engine. Kafka's tests get their cluster in two ways: some
 * declare it with the annotation ClusterTest, and the others inherit from QuorumTestHarness.
 */
public final class Adapter implements TestTemplateInvocationContextProvider, InvocationInterceptor, BeforeEachCallback, AfterEachCallback {
    private static final Map<Class<?>, Class<?>> subclasses = new ConcurrentHashMap<>();
    private static final Map<Object, Cluster> harnessClusters = new ConcurrentHashMap<>();

    @Override
    public boolean supportsTestTemplate(ExtensionContext context) {
        return Stream.of(ClusterTest.class, ClusterTests.class, ClusterTemplate.class)
            .anyMatch(context.getRequiredTestMethod()::isAnnotationPresent);
    }

    /** Kafka's extension reads the annotations. Only the clusters that it would start are replaced. */
    @Override
    public Stream<TestTemplateInvocationContext> provideTestTemplateInvocationContexts(ExtensionContext context) {
        return new ClusterTestExtensions().provideTestTemplateInvocationContexts(context).map(Declared::new);
    }

    private static final class Declared implements TestTemplateInvocationContext, ParameterResolver, BeforeEachCallback, AfterEachCallback {
        private final TestTemplateInvocationContext original;
        private Cluster cluster;
        private DeclaredCluster instance;

        Declared(TestTemplateInvocationContext original) {
            this.original = original;
        }

        private DeclaredCluster instance() throws Exception {
            if (instance == null) {
                cluster = new Cluster(Judge.newDirectory());
                instance = new DeclaredCluster(cluster, (ClusterConfig) field("clusterConfig"), (Boolean) field("isCombined"));
            }
            return instance;
        }

        private Object field(String name) throws Exception {
            return ReflectionSupport.tryToReadFieldValue(original.getClass().getDeclaredField(name), original).get();
        }

        @Override
        public String getDisplayName(int index) {
            return original.getDisplayName(index);
        }

        @Override
        public List<Extension> getAdditionalExtensions() {
            return List.of(this);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == ClusterInstance.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            try {
                return instance();
            } catch (Exception error) {
                throw new IllegalStateException(error);
            }
        }

        @Override
        public void beforeEach(ExtensionContext context) throws Exception {
            DeclaredCluster declared = instance();
            context.publishReportEntry("nodes", cluster.directory.toString());
            if (declared.config().isAutoStart())
                declared.start();
        }

        @Override
        public void afterEach(ExtensionContext context) throws Exception {
            if (cluster != null)
                cluster.close();
        }
    }

    /** A test that inherits from the harness is replaced by a subclass whose controller and brokers are ours to start. */
    @Override
    @SuppressWarnings("unchecked")
    public <T> T interceptTestClassConstructor(Invocation<T> invocation, ReflectiveInvocationContext<java.lang.reflect.Constructor<T>> call,
                                               ExtensionContext context) throws Throwable {
        Class<?> type = call.getTargetClass();
        if (!QuorumTestHarness.class.isAssignableFrom(type))
            return invocation.proceed();
        invocation.skip();
        InvocationHandler handler = (test, method, arguments) ->
            startQuorum((QuorumTestHarness) test, (TestInfo) arguments[0], (Properties) arguments[1]);
        return (T) subclasses.computeIfAbsent(type, unused -> new ByteBuddy().subclass(type)
            .method(ElementMatchers.named("newKRaftQuorum")).intercept(InvocationHandlerAdapter.of(handler))
            .make().load(type.getClassLoader()).getLoaded()).getConstructor().newInstance();
    }

    private static KRaftQuorumImplementation startQuorum(QuorumTestHarness test, TestInfo info, Properties overrides) throws Exception {
        Cluster cluster = harnessClusters.get(test);
        var settings = new Properties();
        settings.put("node.id", "1000");
        settings.put("log.segment.delete.delay.ms", "1000");
        settings.putAll(test.kraftControllerConfigs(info).head());
        settings.putAll(overrides);
        settings.put("process.roles", "controller");
        settings.put("listeners", "CONTROLLER:");
        settings.put("controller.listener.names", "CONTROLLER");
        settings.put("listener.security.protocol.map", "CONTROLLER:" + test.controllerListenerSecurityProtocol());
        settings.put("log.dirs", cluster.directory.resolve("controller-data").toString());
        cluster.plan(List.of(Integer.valueOf(settings.getProperty("node.id"))), test.metadataVersion(), test::addFormatterSettings);
        Node controller = cluster.add(settings).start().awaitReady();
        var standIn = StandIns.controller(controller);
        return StandIns.of(KRaftQuorumImplementation.class, Map.of(
            "controllerServer", call -> standIn,
            "clusterId", call -> cluster.id,
            "shutdown", call -> null,
            "createBroker", call -> {
                Node broker = cluster.add(call.<KafkaConfig>getArgument(0).originals());
                return StandIns.broker(call.<Boolean>getArgument(2) ? broker.start().awaitReady() : broker);
            }));
    }

    @Override
    public void beforeEach(ExtensionContext context) throws Exception {
        if (context.getRequiredTestInstance() instanceof QuorumTestHarness test) {
            var cluster = new Cluster(Judge.newDirectory());
            context.publishReportEntry("nodes", cluster.directory.toString());
            harnessClusters.put(test, cluster);
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        Cluster cluster = harnessClusters.remove(context.getRequiredTestInstance());
        if (cluster != null)
            cluster.close();
    }

    @Override
    public void interceptBeforeAllMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
        throws Throwable {
        interceptAfterAllMethod(invocation, call, context);
    }

    /** Around each class, the harness looks for threads of clients. It would find those of the tests that run beside it. */
    @Override
    public void interceptAfterAllMethod(Invocation<Void> invocation, ReflectiveInvocationContext<Method> call, ExtensionContext context)
        throws Throwable {
        if (QuorumTestHarness.class.isAssignableFrom(call.getTargetClass()))
            invocation.skip();
        else
            invocation.proceed();
    }
}
