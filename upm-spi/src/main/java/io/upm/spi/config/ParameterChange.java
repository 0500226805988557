package io.upm.spi.config;

import java.util.Objects;

/**
 * A parameter that has different values in two configurations of an instance.
 *
 * @param name as in the configuration file
 * @param before its value in the first; empty if the engine's default applies there
 * @param after its value in the second; empty if the engine's default applies there
 * @param impact what is needed for the second value to take effect
 */
public record ParameterChange(String name, String before, String after, Impact impact) {
  public ParameterChange {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(before, "before");
    Objects.requireNonNull(after, "after");
    Objects.requireNonNull(impact, "impact");
  }
}
