import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/**
 * An ordinary Kafka Streams application: WordCount INPUT OUTPUT KEY=VALUE... It writes each word's count whenever that
 * changes. It answers each line on standard input with its state, its numbers of active and standby tasks, and the
 * number of instances that it could query. It closes when the input ends.
 */
public final class WordCount {
    public static void main(String[] arguments) throws Exception {
        Properties settings = new Properties();
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Serdes.StringSerde.class);
        for (int i = 2; i < arguments.length; ++i)
            settings.put(arguments[i].split("=", 2)[0], arguments[i].split("=", 2)[1]);
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream(arguments[0])
            .groupBy((key, word) -> word)
            .count(Materialized.<String, Long>as(Stores.inMemoryKeyValueStore("counts")).withCachingDisabled())
            .toStream().mapValues(count -> count.toString()).to(arguments[1]);
        try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
            streams.setUncaughtExceptionHandler(error -> {
                error.printStackTrace();
                return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
            });
            streams.start();
            for (int c; (c = System.in.read()) >= 0;) {
                if (c != '\n')
                    continue;
                int active = 0;
                int standby = 0;
                int instances = 0;
                if (streams.state() == KafkaStreams.State.RUNNING) {
                    for (var thread : streams.metadataForLocalThreads()) {
                        active += thread.activeTasks().size();
                        standby += thread.standbyTasks().size();
                    }
                    instances = streams.metadataForAllStreamsClients().size();
                }
                System.out.println(streams.state() + " " + active + " " + standby + " " + instances);
            }
        }
    }
}
