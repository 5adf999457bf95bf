// Four share consumers empty a topic: QueueBench SERVERS TOPIC RECORDS SECONDS GROUP... The script `queues` runs it.
// It fills the topic, and prints for each group how many records a second were acknowledged.

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

public class QueueBench {
    static final int CONSUMERS = 4;

    public static void main(String[] arguments) throws Exception {
        String servers = arguments[0], topic = arguments[1];
        long records = Long.parseLong(arguments[2]), nanos = Long.parseLong(arguments[3]) * 1_000_000_000;
        Map<String, Object> settings = Map.of("bootstrap.servers", servers, "linger.ms", 20);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            int partitions = producer.partitionsFor(topic).size();
            byte[] value = new byte[100];
            for (long i = 0; i < records; i++)
                producer.send(new ProducerRecord<>(topic, (int) (i % partitions), null, value));
        }
        for (int i = 4; i < arguments.length; i++)
            System.out.println("rate " + consume(servers, topic, arguments[i], records, nanos));
    }

    /** Measures from the first record until the time is over or nine tenths are done, so that no consumer idles. */
    static long consume(String servers, String topic, String group, long records, long nanos) throws Exception {
        AtomicLong acknowledged = new AtomicLong(), began = new AtomicLong(), rate = new AtomicLong(-1);
        var pool = Executors.newFixedThreadPool(CONSUMERS);
        var consumers = new ArrayList<Future<?>>();
        for (int i = 0; i < CONSUMERS; i++) {
            consumers.add(pool.submit(() -> {
                Map<String, Object> settings = Map.of("bootstrap.servers", servers, "group.id", group);
                try (var consumer = new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(),
                        new ByteArrayDeserializer())) {
                    consumer.setAcknowledgementCommitCallback((offsets, error) -> {
                        if (error == null)
                            offsets.values().forEach(each -> acknowledged.addAndGet(each.size()));
                    });
                    consumer.subscribe(List.of(topic));
                    while (rate.get() < 0) {
                        if (!consumer.poll(Duration.ofMillis(100)).isEmpty())
                            began.compareAndSet(0, System.nanoTime());
                        long elapsed = began.get() == 0 ? 0 : System.nanoTime() - began.get();
                        if (elapsed > nanos || acknowledged.get() > records * 9 / 10)
                            rate.compareAndSet(-1, (long) (acknowledged.get() * 1e9 / elapsed));
                    }
                }
            }));
        }
        pool.shutdown();
        for (var consumer : consumers)
            consumer.get();
        return rate.get();
    }
}
