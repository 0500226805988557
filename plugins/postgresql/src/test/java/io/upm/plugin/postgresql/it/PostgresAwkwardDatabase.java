package io.upm.plugin.postgresql.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.postgresql.client.Passfile;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.testkit.engine.BenchContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Runs the scripts of the awkward database with psql. */
public final class PostgresAwkwardDatabase {
  private PostgresAwkwardDatabase() {}

  /** The log also shows the calls whose failure UPM has ignored. */
  public static void assertNoCodeRanAsSuperuser(PostgresUnit unit) {
    assertThat(unit.box().log().lines())
        .noneMatch(line -> line.contains("ran as superuser postgres"));
  }

  /** Returns the lines that the script prints. */
  public static List<String> run(String script, PostgresUnit unit) throws IOException {
    PostgresLogin login =
        PostgresLogin.administrator(
            unit.instance(),
            new BenchContext(unit.instance(), unit.passwords(), unit.box()).accounts());
    Path passfile =
        Passfile.write(
            unit.box().root().resolve("awkward-pgpass"), Map.of(login.user(), login.password()));
    return PostgresPrograms.of(unit.instance())
        .run(
            unit.box(),
            "psql",
            List.of("--no-psqlrc", "--dbname=" + login.conninfo(passfile)),
            Files.readString(Path.of("src/test/resources/awkward", script + ".sql")),
            Duration.ofMinutes(3))
        .lines()
        .toList();
  }
}
