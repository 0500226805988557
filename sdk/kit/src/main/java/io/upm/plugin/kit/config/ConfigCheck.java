package io.upm.plugin.kit.config;

import io.upm.plugin.kit.LeastMemory;
import io.upm.spi.Problem;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.Limits;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Collects the problems for {@link ConfigRenderer#check}, starting with the unit's memory limit.
 * Checks that depend on an earlier one are skipped if it fails.
 *
 * {@snippet :
 * return new ConfigCheck(input, MINIMUM)
 *     .parameters(catalog, TextRules::check)
 *     .then(() -> new Sizing(input).problems())
 *     .socket(layout.socket())
 *     .require(ordinal < 255, "spec.units", ordinal + 1, "at most 255")
 *     .problems();
 * }
 */
public final class ConfigCheck {
  /** The maximum length of a Unix socket's path. */
  private static final int MAX_SOCKET_PATH_BYTES = 107;

  private final ConfigInput input;
  private final List<Problem> problems = new ArrayList<>();

  /**
   * @param minimum the minimum memory that the engine and its agent need
   */
  public ConfigCheck(ConfigInput input, Limits minimum) {
    this.input = input;
    LeastMemory.check(input.instance().limits(), minimum).ifPresent(problems::add);
  }

  /**
   * Checks the user's parameters, if no problem was found so far.
   *
   * @param rules checks that a catalog can't express; they also run if the catalog rejects values
   */
  public ConfigCheck parameters(
      ParameterCatalog catalog, Function<Map<String, String>, List<Problem>> rules) {
    if (problems.isEmpty()) {
      problems.addAll(catalog.check(input.parameters()));
      problems.addAll(rules.apply(input.parameters()));
    }
    return this;
  }

  /**
   * Runs a check that relies on the earlier ones, such as sizing, if no problem was found so far.
   */
  public ConfigCheck then(Supplier<List<Problem>> check) {
    if (problems.isEmpty()) {
      problems.addAll(check.get());
    }
    return this;
  }

  /** Adds a problem unless the condition holds, regardless of earlier problems. */
  public ConfigCheck require(boolean holds, String field, Object value, String allowed) {
    if (!holds) {
      problems.add(new Problem(field, value.toString(), allowed));
    }
    return this;
  }

  /** Requires that the path is short enough for a Unix socket. */
  public ConfigCheck socket(Path path) {
    return require(
        path.toString().getBytes(StandardCharsets.UTF_8).length <= MAX_SOCKET_PATH_BYTES,
        "socket",
        path,
        "a path of at most %d bytes".formatted(MAX_SOCKET_PATH_BYTES));
  }

  /** Returns the problems in the order in which they were found. */
  public List<Problem> problems() {
    return List.copyOf(problems);
  }
}
