package io.upm.host.codec;

import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The result of converting JSON to a record.
 *
 * @param value the record; empty if there are problems
 * @param problems the validation errors; empty if there is a record
 */
public record Conversion<T extends Record>(Optional<T> value, List<Problem> problems) {
  public Conversion {
    problems = List.copyOf(problems);
  }

  static <T extends Record> Conversion<T> of(T value) {
    return new Conversion<>(Optional.of(value), List.of());
  }

  static <T extends Record> Conversion<T> refused(List<Problem> problems) {
    return new Conversion<>(Optional.empty(), problems);
  }

  /**
   * Returns the record.
   *
   * @throws PluginException of kind USER with the messages of all problems, if there are any
   */
  public T orThrow() {
    return value.orElseThrow(() ->
        PluginException.user(
            problems.stream().map(Problem::sentence).collect(Collectors.joining("; "))));
  }
}
