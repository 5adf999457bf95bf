package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import samsa.junit.Samsa;
import samsa.junit.SamsaCluster;
import samsa.junit.SamsaException;

@Samsa(value = {"--brokers", "1"}, topics = {"orders", "payments"}, strict = true)
@SpringBootTest(properties = "spring.kafka.producer.acks=1")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WeakAcksTest {
    static SamsaCluster first;
    @Autowired Shop shop;

    @Test
    @Order(1)
    void theFirstTestFails(SamsaCluster kafka) throws Exception {
        first = kafka;
        assertEquals("paid book", shop.order("book"));
    }

    @Test
    @Order(2)
    void theSecondTestFails(SamsaCluster kafka) throws Exception {
        assertSame(first, kafka);
        assertEquals("paid pen", shop.order("pen"));
    }

    @Test
    @Order(3)
    @DirtiesContext
    @Samsa(strict = true, waive = "no-client")
    void earlierMistakesDoNotCount() {}

    @Test
    @Order(4)
    @Samsa
    void theClusterEndsWithItsContext() {
        assertThrows(SamsaException.class, first::faults, "the cluster has outlived its context");
    }
}
