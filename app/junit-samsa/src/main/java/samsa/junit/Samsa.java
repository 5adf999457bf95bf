package samsa.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives each test its own {@link SamsaCluster}, as a parameter of the test and of its {@code @BeforeEach} and
 * {@code @AfterEach} methods. An annotation on a method replaces the one on its class.
 *
 * <p>A {@code @BeforeAll} method that takes a cluster prepares a template. Each test of that class then gets a fork of
 * the template, unless it has arguments of its own.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(SamsaExtension.class)
public @interface Samsa {
    /** The arguments of {@code samsa cluster serve}, such as {@code {"--brokers", "1"}}. */
    String[] value() default {};

    /** Whether an error in the check-up fails the test. */
    boolean checkup() default false;

    /** Rules that do not fail the test, such as {@code "skipped"} or {@code "skipped:billing"}. Implies checkup. */
    String[] waive() default {};

    /** Whether the check-up's warnings count as errors. Implies checkup. */
    boolean strict() default false;
}
