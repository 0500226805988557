package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs the scripts of the awkward database with MySQL's own client. */
final class MysqlAwkwardDatabase {
  private MysqlAwkwardDatabase() {}

  /** Returns the lines that the script prints. */
  static List<String> run(String script, MysqlUnit unit) throws IOException {
    return runText(
        Files.readAllBytes(Path.of("src/test/resources/awkward", script + ".sql")), unit);
  }

  /** Runs any statements, as if they were pasted. */
  static List<String> runText(byte[] statements, MysqlUnit unit) throws IOException {
    Path options = unit.box().root().resolve("awkward.cnf");
    Files.writeString(
        options,
        "[client]\nuser=root\nprotocol=tcp\nhost=%s\nport=%d\npassword=\"%s\"\n"
            .formatted(
                unit.box().address(),
                unit.box().port(),
                Objects.requireNonNull(unit.passwords().get("root"))
                    .replace("\\", "\\\\")
                    .replace("\"", "\\\"")));
    ProcessRunner.Result result =
        unit.box()
            .run(
                new ProcessSpec(
                    List.of(
                        "mysql",
                        "--defaults-file=" + options,
                        "--comments",
                        "--default-character-set=utf8mb4",
                        "--skip-column-names"),
                    Map.of(),
                    unit.box().root()),
                statements,
                Duration.ofMinutes(3));
    assertThat(result.succeeded()).as(result.output()).isTrue();
    return result.output().lines().toList();
  }

  /** Returns how often the owner's function has run as another account since the server started. */
  static int foreignCalls(MysqlUnit unit) {
    return Integer.parseInt(
        unit.rows("SHOW GLOBAL STATUS LIKE 'Com_signal'").getFirst().get("value"));
  }

  /** Returns the fingerprint without the server's accounts. */
  static List<String> fingerprintOfDatabase(MysqlUnit unit) throws IOException {
    return run("fingerprint", unit).stream().filter(line -> !line.startsWith("account")).toList();
  }
}
