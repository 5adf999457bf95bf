// Four applications that pay orders with Java's client. ../mistakes.py runs them.
// The arguments are the name of a mistake, and "planted" or "corrected".
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

public class Billing {
    static boolean planted;
    static volatile boolean stopping;
    static boolean hasFailedOnce;
    static KafkaConsumer<String, String> consumer;
    static KafkaProducer<String, String> producer;

    public static void main(String[] arguments) {
        String mistake = arguments[0];
        planted = arguments[1].equals("planted");
        var settings = new HashMap<String, Object>(Map.of("bootstrap.servers", System.getenv("BOOTSTRAP_SERVERS"),
                "client.id", "billing", "metric.reporters", "", "group.id", "billing", "auto.offset.reset", "earliest",
                "enable.auto.commit", false, "isolation.level", "read_committed"));
        consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        boolean transactional = mistake.equals("commit-outside-transaction") || mistake.equals("no-seek-after-abort");
        if (transactional) settings.put("transactional.id", "billing");
        producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        if (transactional) producer.initTransactions();
        stopOnSigterm(Thread.currentThread());
        consumer.subscribe(List.of("orders"));
        while (!stopping) {
            var orders = consumer.poll(Duration.ofMillis(200));
            if (orders.isEmpty()) continue;
            switch (mistake) {
                case "early-commit" -> earlyCommit(orders);
                case "retry-forever" -> retryForever(orders);
                case "commit-outside-transaction" -> inTransaction(orders, planted, false, true);
                case "no-seek-after-abort" -> inTransaction(orders, false, true, !planted);
                default -> throw new IllegalArgumentException(mistake);
            }
        }
        consumer.close();
        producer.close();
    }

    static void stopOnSigterm(Thread main) {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            stopping = true;
            try {
                main.join();
            } catch (InterruptedException error) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    static void pay(String topic, ConsumerRecord<String, String> order) {
        producer.send(new ProducerRecord<>(topic, order.key(), order.value().replace("id", "order")));
    }

    /** A commit fails during a rebalance. Its orders are then delivered again, or the next commit covers them. */
    static void commit() {
        try {
            consumer.commitSync();
        } catch (CommitFailedException | org.apache.kafka.common.errors.RebalanceInProgressException error) {
            System.err.println("billing: " + error.getClass().getSimpleName());
        }
    }

    static void earlyCommit(ConsumerRecords<String, String> orders) {
        if (planted) commit();
        orders.forEach(order -> pay("payments", order));
        producer.flush();
        if (!planted) commit();
    }

    /** One order can never be paid. It belongs in a dead-letter topic. */
    static void retryForever(ConsumerRecords<String, String> orders) {
        for (TopicPartition partition : orders.partitions()) {
            for (var order : orders.records(partition)) {
                boolean isInvalid = order.key().equals("order-10");
                if (isInvalid && planted) {
                    consumer.seek(partition, order.offset());
                    java.util.concurrent.locks.LockSupport.parkNanos(200_000_000);
                    break;
                }
                pay(isInvalid ? "orders.DLT" : "payments", order);
            }
        }
        producer.flush();
        commit();
    }

    static void inTransaction(ConsumerRecords<String, String> orders, boolean commitsOutside, boolean failsOnce,
            boolean seeksBack) {
        producer.beginTransaction();
        try {
            orders.forEach(order -> pay("payments", order));
            if (failsOnce && !hasFailedOnce) {
                hasFailedOnce = true;
                throw new KafkaException("The bank is not available.");
            }
            if (!commitsOutside) producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
            producer.commitTransaction();
        } catch (KafkaException error) {
            producer.abortTransaction();
            if (seeksBack)
                orders.partitions().forEach(each -> consumer.seek(each, orders.records(each).get(0).offset()));
            return;
        }
        if (commitsOutside) commit();
    }
}
