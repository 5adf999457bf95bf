package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import samsa.junit.Samsa;
import samsa.junit.SamsaCluster;

@SpringBootTest
@Samsa(topics = {"orders:2", "${shop.payments}:1"}, strict = true)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StrictTest {
    static SamsaCluster beforeAll;
    @Autowired Shop shop;

    @BeforeAll
    static void prepare(SamsaCluster kafka) {
        beforeAll = kafka;
    }

    @Test
    @Order(1)
    void aFailureHasItsReport(SamsaCluster kafka) throws Exception {
        kafka.fault("lose-response Produce --nth 1");
        kafka.fault("delay 1ms");
        assertEquals("paid pen", shop.order("pen"));
        fail("on purpose");
    }

    @Test
    @Order(2)
    void theNextTestHasNoFaults(@Autowired SamsaCluster kafka) throws Exception {
        assertSame(beforeAll, kafka);
        kafka.faults().forEach(fault -> assertTrue(fault.get("ended").asBoolean(), fault.toString()));
        assertEquals("paid ink", shop.order("ink"));
    }

    @Test
    @Order(3)
    @Samsa(topics = "refunds")
    void aMethodCannotChangeTheCluster() {}

    @Nested
    class Inner {
        @Test
        void aNestedTestSharesTheCluster(SamsaCluster kafka) throws Exception {
            assertSame(beforeAll, kafka);
            assertEquals("paid map", shop.order("map"));
        }
    }
}
