package io.upm.acceptance.node.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Marks a test that takes minutes and runs only with {@code ./upm test --long}. A test with neither
 * this annotation nor the tag {@code quick} runs with {@code ./upm test --all}.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@EnabledIfSystemProperty(named = "upm.long", matches = "true", disabledReason = "only with --long")
public @interface Lengthy {}
