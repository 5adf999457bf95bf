// The scriptable client for Java's kafka-clients. ../README.md describes its options and commands.
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.zip.CRC32;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

public class LabClient {
    static final Map<String, String> options = new HashMap<>();
    static final BufferedReader input = new BufferedReader(new InputStreamReader(System.in));

    public static void main(String[] arguments) throws Exception {
        for (int i = 1; i < arguments.length; i++) options.put(arguments[i].split("=")[0], arguments[i].split("=", 2)[1]);
        if (arguments[0].equals("produce")) produce();
        else consume();
    }

    static void say(String line) {
        System.out.println(line.replace('\n', ' '));
    }

    /** Takes pairs of a setting and the option that holds its value. */
    static Properties settings(String... pairs) {
        Properties all = new Properties();
        all.put("bootstrap.servers", options.get("servers"));
        all.put("client.id", options.get("id"));
        all.put("metric.reporters", ""); // JMX is slow to start.
        for (int i = 0; i < pairs.length; i += 2)
            if (options.containsKey(pairs[i + 1])) all.put(pairs[i], options.get(pairs[i + 1]));
        if (options.containsKey("user"))
            all.putAll(Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", "PLAIN", "ssl.truststore.type", "PEM",
                    "ssl.truststore.location", options.get("ca"), "sasl.jaas.config",
                    "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"%s\" password=\"%s\";"
                            .formatted(options.get("user"), options.get("password"))));
        return all;
    }

    static KafkaProducer<String, String> newProducer() {
        Properties all = settings("acks", "acks", "enable.idempotence", "idempotence", "transactional.id", "transactional_id",
                "request.timeout.ms", "request_timeout_ms", "delivery.timeout.ms", "delivery_timeout_ms");
        all.put("linger.ms", "0");
        var producer = new KafkaProducer<>(all, new StringSerializer(), new StringSerializer());
        if (options.containsKey("transactional_id")) producer.initTransactions();
        return producer;
    }

    static void produce() throws Exception {
        String topic = options.get("topic");
        var producer = newProducer();
        say("ok");
        for (String line; (line = input.readLine()) != null; ) {
            String[] words = line.split(" ");
            String result = "";
            try {
                switch (words[0]) {
                    case "send" -> {
                        Integer partition = null;
                        if (options.containsKey("foreign_partitioner")) {
                            CRC32 hash = new CRC32();
                            hash.update(words[1].getBytes());
                            partition = (int) (hash.getValue() % producer.partitionsFor(topic).size());
                        }
                        var stored = producer.send(new ProducerRecord<>(topic, partition, words[1], words[2])).get();
                        result = " " + stored.partition() + " " + stored.offset();
                    }
                    case "begin" -> producer.beginTransaction();
                    case "commit" -> producer.commitTransaction();
                    case "abort" -> producer.abortTransaction();
                    case "reopen" -> {
                        producer.close();
                        producer = newProducer();
                    }
                    default -> throw new IllegalArgumentException(line);
                }
                say("ok" + result);
            } catch (Exception error) {
                say("failed " + error);
            }
        }
        producer.close();
    }

    static KafkaConsumer<String, String> newConsumer() {
        Properties all = settings("group.id", "group", "session.timeout.ms", "session_ms", "max.poll.interval.ms", "max_poll_ms");
        boolean grouped = options.containsKey("group");
        all.putAll(Map.of("auto.offset.reset", "earliest", "isolation.level", options.getOrDefault("isolation", "read_committed"),
                "enable.auto.commit", grouped && !options.containsKey("commit"), "auto.commit.interval.ms", 500,
                "heartbeat.interval.ms", 500));
        var consumer = new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
        if (!grouped) consumer.assign(List.of(new TopicPartition(options.get("topic"), 0)));
        else consumer.subscribe(List.of(options.get("topic")), new ConsumerRebalanceListener() {
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                say("assigned");
            }
        });
        return consumer;
    }

    static void commit(KafkaConsumer<String, String> consumer, int partition, long offset) {
        try {
            consumer.commitSync(Map.of(new TopicPartition(options.get("topic"), partition), new OffsetAndMetadata(offset)));
            say("committed " + offset);
        } catch (KafkaException error) {
            say("commit-failed " + error);
        }
    }

    static void consume() throws Exception {
        var commands = new ConcurrentLinkedQueue<String>();
        Thread reader = new Thread(() -> {
            input.lines().forEach(commands::add);
            commands.add("close");
        });
        reader.setDaemon(true);
        reader.start();
        var consumer = newConsumer();
        say("ok");
        for (;;) {
            String line = commands.poll();
            if (line != null) {
                String[] words = line.split(" ");
                switch (words[0]) {
                    case "close" -> {
                        consumer.close();
                        return;
                    }
                    case "reopen" -> {
                        consumer.close();
                        consumer = newConsumer();
                    }
                    case "pause" -> consumer.pause(consumer.assignment());
                    case "commit" -> commit(consumer, 0, Long.parseLong(words[1]));
                    default -> throw new IllegalArgumentException(line);
                }
                say("ok");
            }
            for (var record : consumer.poll(Duration.ofMillis(100))) {
                say("got " + record.partition() + " " + record.offset() + " " + record.value());
                Thread.sleep(Long.parseLong(options.getOrDefault("work_ms", "0")));
                if ("each".equals(options.get("commit"))) commit(consumer, record.partition(), record.offset() + 1);
            }
        }
    }
}
