package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.core.env.Environment;
import org.springframework.kafka.core.KafkaAdmin;
import samsa.junit.Samsa;
import samsa.junit.SamsaCluster;

@SpringBootTest
@Samsa(topics = {"orders:2", "${shop.payments}:1"})
class OneAnnotationTest {
    @Test
    void anOrderIsPaid(@Autowired Shop shop) throws Exception {
        assertEquals("paid book", shop.order("book"));
    }

    @Test
    void theContextKnowsItsCluster(SamsaCluster kafka, @Autowired Environment environment, @Autowired KafkaAdmin admin) {
        assertEquals(kafka.bootstrapServers(), environment.getProperty("spring.embedded.kafka.brokers"));
        assertEquals(kafka.name(), environment.getProperty("SAMSA_CLUSTER"));
        assertEquals(2, admin.describeTopics("orders").get("orders").partitions().size());
        assertEquals(1, admin.describeTopics("payments").get("payments").partitions().size());
    }
}
