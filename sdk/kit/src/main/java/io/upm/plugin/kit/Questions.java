package io.upm.plugin.kit;

import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the first present value among several lazily computed {@link Optional}s. */
public final class Questions {
  private Questions() {}

  /** Calls the suppliers in order and returns the first result that is present. */
  @SafeVarargs
  public static <T> Optional<T> first(Supplier<Optional<T>>... suppliers) {
    for (var supplier : suppliers) {
      Optional<T> result = Objects.requireNonNull(supplier.get());
      if (result.isPresent()) {
        return result;
      }
    }
    return Optional.empty();
  }
}
