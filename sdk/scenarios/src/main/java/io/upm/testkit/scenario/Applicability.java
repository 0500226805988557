package io.upm.testkit.scenario;

import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Either what a scenario needs from an engine, or the reason why the scenario doesn't apply. */
public final class Applicability<T> {
  private final @Nullable T value;
  private final @Nullable String reason;

  private Applicability(@Nullable T value, @Nullable String reason) {
    this.value = value;
    this.reason = reason;
  }

  /** The scenario applies. An empty collection is refused, because it would check nothing. */
  public static <T> Applicability<T> of(T value) {
    if ((value instanceof Collection<?> items && items.isEmpty())
        || (value instanceof Map<?, ?> map && map.isEmpty())) {
      throw new IllegalArgumentException(
          "There are no cases. Add one, or use notApplicable(reason).");
    }
    return new Applicability<>(Objects.requireNonNull(value), null);
  }

  /** The scenario is skipped. The reason is a sentence, and appears in the scenario matrix. */
  public static <T> Applicability<T> notApplicable(String reason) {
    if (reason.isBlank()) {
      throw new IllegalArgumentException("Give the reason why the scenario doesn't apply.");
    }
    return new Applicability<>(null, reason);
  }

  Optional<T> value() {
    return Optional.ofNullable(value);
  }

  T require() {
    return value().orElseThrow(() -> new IllegalStateException(reason));
  }

  Optional<String> skipReason() {
    return Optional.ofNullable(reason);
  }
}
