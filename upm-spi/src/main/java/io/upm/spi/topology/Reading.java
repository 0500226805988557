package io.upm.spi.topology;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * The result of reading one node. A node that can't be reached is unknown, with a reason. That
 * doesn't mean that it is down.
 *
 * @param value what was read; empty if the node is unknown
 * @param at when it was read
 * @param why the reason why it is unknown; otherwise empty
 */
public record Reading<T>(Optional<T> value, Instant at, String why) {
  public Reading {
    Objects.requireNonNull(value, "value");
    Objects.requireNonNull(at, "at");
    Objects.requireNonNull(why, "why");
  }

  public static <T> Reading<T> of(T value, Instant at) {
    return new Reading<>(Optional.of(value), at, "");
  }

  public static <T> Reading<T> unknown(Instant at, String why) {
    return new Reading<>(Optional.empty(), at, why);
  }

  public boolean known() {
    return value.isPresent();
  }
}
