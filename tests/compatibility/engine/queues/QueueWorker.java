// Works a queue with Kafka's share consumer: QueueWorker SERVERS TOPIC GROUP DELIVERIES. clients.py says how.

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

public class QueueWorker {
    public static void main(String[] arguments) {
        Map<String, Object> settings = Map.of("bootstrap.servers", arguments[0], "group.id", arguments[2],
                "share.acknowledgement.mode", "explicit", "share.acquire.mode", "record_limit", "max.poll.records", 7);
        try (var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(arguments[1]));
            var renewed = new HashSet<String>();
            for (int left = Integer.parseInt(arguments[3]); left > 0;) {
                for (var record : consumer.poll(Duration.ofMillis(200))) {
                    String value = record.value();
                    int count = record.deliveryCount().orElseThrow();
                    if (value.startsWith("slow") && renewed.add(value)) {
                        consumer.acknowledge(record, AcknowledgeType.RENEW); // The next poll returns it again.
                        continue;
                    }
                    System.out.println("got " + value + " " + count);
                    left--;
                    boolean fails = value.startsWith("poison") || (value.startsWith("flaky") && count == 1);
                    consumer.acknowledge(record, fails ? AcknowledgeType.RELEASE
                            : value.startsWith("bad") ? AcknowledgeType.REJECT : AcknowledgeType.ACCEPT);
                }
                consumer.commitSync().values().forEach(error -> error.ifPresent(each -> { throw each; }));
            }
        }
    }
}
