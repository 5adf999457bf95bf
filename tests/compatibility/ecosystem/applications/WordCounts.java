import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.Stores;

/**
 * WordCounts SERVERS STATE-FOLDER ID...: one application for each ID counts the topic "words" into "ID.counted", until
 * standard input is closed. Each has a repartition topic, and changelogs with and without a hyphen in the store's name.
 */
public class WordCounts {
    public static void main(String[] arguments) throws Exception {
        List<KafkaStreams> applications = new ArrayList<>();
        for (String id : List.of(arguments).subList(2, arguments.length)) {
            Properties settings = new Properties();
            settings.put("application.id", id);
            settings.put("bootstrap.servers", arguments[0]);
            settings.put("state.dir", arguments[1]);
            settings.put("default.key.serde", Serdes.StringSerde.class);
            settings.put("default.value.serde", Serdes.StringSerde.class);
            settings.put("processing.guarantee", id.contains("-") ? "at_least_once" : "exactly_once_v2");
            settings.put("commit.interval.ms", "200");
            settings.put("transaction.timeout.ms", "60000");
            settings.put("consumer.session.timeout.ms", "10000");
            StreamsBuilder builder = new StreamsBuilder();
            KStream<String, String> words = builder.stream("words");
            words.groupBy((key, word) -> word).count(Materialized.as(Stores.inMemoryKeyValueStore("counts")))
                .toStream().mapValues(count -> count.toString()).to(id + ".counted");
            words.groupByKey().count(Materialized.as(Stores.inMemoryKeyValueStore("by-key")));
            applications.add(new KafkaStreams(builder.build(), settings));
        }
        applications.forEach(KafkaStreams::start);
        System.in.readAllBytes();
        applications.forEach(each -> each.close(Duration.ofSeconds(60)));
    }
}
