package io.upm.plugin.mysql.live;

import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.config.DefaultTimeZone;
import io.upm.plugin.mysql.config.OptionValue;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Sets a named time zone safely at startup. A server exits if its tables lack the configured zone
 * ({@code my_tz_init} in sql/tztime.cc), and older data directories have empty tables. So it starts
 * with the container's zone, and an init file switches to the named one if it exists.
 */
public final class StartupTimeZone {
  private static final String FILE = "time-zone.sql";

  /** This statement never fails, because CONVERT_TZ returns NULL for an unknown zone. */
  private static final String STATEMENT =
      """
      SET GLOBAL time_zone = \
      IF(CONVERT_TZ('2000-01-01', '+00:00', '%1$s') IS NULL, 'SYSTEM', '%1$s');
      """;

  private StartupTimeZone() {}

  /** Returns the additional command-line options, or none if the configured zone is not a name. */
  public static List<String> options(Instance instance) {
    if (!Files.isRegularFile(MysqlDataLayout.of(instance).options())) {
      return List.of();
    }
    Optional<String> name =
        OptionFile.in(instance.layout().config())
            .find(DefaultTimeZone.PARAMETER)
            .map(OptionValue::read)
            .filter(DefaultTimeZone::isName);
    if (name.isEmpty()) {
      return List.of();
    }
    Path file = instance.layout().run().resolve(FILE);
    try {
      Files.writeString(file, STATEMENT.formatted(name.get().replace("'", "")));
    } catch (IOException e) {
      throw new UncheckedIOException("the time zone's init file can't be written: " + file, e);
    }
    return List.of("--default-time-zone=" + DefaultTimeZone.SYSTEM, "--init-file=" + file);
  }
}
