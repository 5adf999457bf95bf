package shop;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

@SpringBootApplication
public class Shop {
    private final KafkaTemplate<String, String> template;
    private final BlockingQueue<String> payments = new LinkedBlockingQueue<>();

    Shop(KafkaTemplate<String, String> template) {
        this.template = template;
    }

    /** Places an order, and returns its payment. */
    String order(String item) throws InterruptedException {
        template.send("orders", item, item).join();
        return payments.poll(60, TimeUnit.SECONDS);
    }

    @KafkaListener(topics = "orders", groupId = "billing")
    void bill(String item) {
        template.send("payments", item, "paid " + item).join();
    }

    @KafkaListener(topics = "payments", groupId = "shipping")
    void ship(String payment) {
        payments.add(payment);
    }
}
