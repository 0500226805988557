package io.upm.acceptance.node.support;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a test that follows hints of {@code upm status} with {@link Advised}. {@link
 * FollowedAdviceTest} requires such a test for each hint.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
public @interface FollowsHints {
  /** The names of the constants of {@code Hint}. */
  String[] value();
}
