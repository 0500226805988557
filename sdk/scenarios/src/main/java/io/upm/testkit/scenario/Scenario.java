package io.upm.testkit.scenario;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Test;

/** Marks a test as a row of the scenario matrix. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Test
@interface Scenario {
  /** The number of the scenario, followed by a letter if it has several cases. */
  String id();

  /** What a user does. */
  String action();

  /** What must follow. */
  String result();

  Prerequisite[] needs() default {};
}
