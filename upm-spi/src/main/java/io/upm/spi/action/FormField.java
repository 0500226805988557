package io.upm.spi.action;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Hints for the form field that is generated from a component of an action's parameters. They never
 * change which values are accepted. An agent that is older than this annotation ignores it.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface FormField {
  /** Whether the field is rarely needed, so that a form shows it only on request. */
  boolean advanced() default false;

  /**
   * Whether forms omit the field, such as an alias or a field that UPM sets. It must be optional.
   */
  boolean hidden() default false;

  /**
   * The values to choose from, for a string or a list of strings. An enum, or a pattern such as
   * {@code zstd|gzip|none}, needs none.
   */
  String[] choices() default {};

  /**
   * Whether values of a type that forms don't have, such as {@code Object}, are entered as text.
   */
  boolean text() default false;
}
