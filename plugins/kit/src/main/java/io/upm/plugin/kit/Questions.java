package io.upm.plugin.kit;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the first present value among several lazily computed {@link Optional}s. */
public final class Questions {
  private Questions() {}

  /** Calls the suppliers in order and returns the first result that is present. */
  @SafeVarargs
  public static <T> Optional<T> first(Supplier<Optional<T>>... questions) {
    for (var question : questions) {
      Optional<T> answer = Objects.requireNonNull(question.get());
      if (answer.isPresent()) {
        return answer;
      }
    }
    return Optional.empty();
  }
}
