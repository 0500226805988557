package io.upm.plugin.redis.engine;

import io.upm.plugin.redis.RedisDataLayout;
import io.upm.plugin.redis.client.RedisFailure;
import io.upm.plugin.redis.client.RedisInfo;
import io.upm.plugin.redis.client.RedisLogin;
import io.upm.plugin.redis.client.RedisSession;
import io.upm.plugin.redis.config.ConfFile;
import io.upm.plugin.redis.config.RedisParameters;
import io.upm.spi.PluginException;
import io.upm.spi.config.Parameter;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Prevents lowering {@code databases} below a database that has keys. At its next start, Redis
 * would load those keys into another database, overwriting keys of the same name, or fail to start.
 */
final class DatabaseCountGuard {
  private static final String SETTING = "databases";
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Pattern USED = Pattern.compile("db(\\d+)");

  private final Accounts accounts;

  DatabaseCountGuard(Accounts accounts) {
    this.accounts = accounts;
  }

  /**
   * Checks a new configuration.
   *
   * @param candidate the directory of the configuration to apply
   * @throws PluginException a retryable one, while the configuration can't be applied
   */
  void check(Instance instance, Path candidate) {
    int desired = countIn(instance, candidate);
    if (desired >= configured(instance)) {
      return;
    }
    int required =
        required(instance)
            .orElseThrow(() ->
                PluginException.retryable(
                    ("spec.parameters.databases: \"%d\" can't be applied until the server"
                            + " reports that the other databases are empty")
                        .formatted(desired),
                    null));
    if (required > desired) {
      throw PluginException.retryable(
          "spec.parameters.databases: \"%d\" is not allowed: database %d has keys; MOVE them to one below %d, or FLUSHDB it"
              .formatted(desired, required - 1, desired),
          null);
    }
  }

  private OptionalInt required(Instance instance) {
    try (RedisSession session =
        RedisSession.open(RedisLogin.administrator(instance, accounts), TIMEOUT)) {
      RedisInfo info = session.info();
      return info.is("loading", "0") ? OptionalInt.of(required(info)) : recorded(instance);
    } catch (RedisFailure e) {
      return recorded(instance);
    }
  }

  /** Records how many databases the data requires, for when the server can't be queried. */
  void recordRequired(Instance instance, RedisInfo info) throws IOException {
    Path file = RedisDataLayout.of(instance).databases();
    String required = String.valueOf(required(info));
    if (!Files.exists(file) || !Files.readString(file).equals(required)) {
      Files.writeString(file, required);
    }
  }

  /**
   * The lines for the start file. Keys may have been written since the configuration was checked.
   */
  List<String> lines(Instance instance) {
    OptionalInt required = recorded(instance);
    return required.isPresent() && required.getAsInt() > configured(instance)
        ? List.of(SETTING + " " + required.getAsInt())
        : List.of();
  }

  private static OptionalInt recorded(Instance instance) {
    try {
      String required = Files.readString(RedisDataLayout.of(instance).databases());
      return required.matches("\\d{1,9}")
          ? OptionalInt.of(Integer.parseInt(required))
          : OptionalInt.empty();
    } catch (IOException e) {
      // Nothing has been recorded yet.
      return OptionalInt.empty();
    }
  }

  private static int required(RedisInfo info) {
    return 1
        + info.values().keySet().stream()
            .map(USED::matcher)
            .filter(Matcher::matches)
            .mapToInt(name -> Integer.parseInt(name.group(1)))
            .max()
            .orElse(0);
  }

  /**
   * The number in the current configuration, or 0 if there is none yet, so that any number is
   * accepted.
   */
  private static int configured(Instance instance) {
    try {
      return countIn(instance, instance.layout().config());
    } catch (UncheckedIOException e) {
      return 0;
    }
  }

  private static int countIn(Instance instance, Path configuration) {
    String defaultValue =
        RedisParameters.of(instance.version())
            .find(SETTING)
            .map(Parameter::defaultValue)
            .orElse("16");
    return Integer.parseInt(ConfFile.readFrom(configuration).find(SETTING).orElse(defaultValue));
  }
}
