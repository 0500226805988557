package io.upm.plugin.postgresql.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.postgresql.it.PostgresAwkwardDatabase;
import io.upm.plugin.postgresql.it.PostgresUnit;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores the awkward database from a dump into a server that has none of its roles. */
@Tag("side-by-side")
class ExactDumpRestoreIT {
  @Test
  void restoresTheSameContentSchemaAndPrivileges(@TempDir Path directory) throws Exception {
    try (var bench = new ObjectStoreFixture(PostgresUnit.IMAGES.all().getLast(), directory)) {
      PostgresUnit source = bench.unit().start();
      PostgresUnit target = bench.unit().start();
      PostgresAwkwardDatabase.run("create", source);

      Map<String, String> dump =
          source
              .run(
                  "logical-backup",
                  new DatabaseDump.Parameters(
                      ObjectStoreFixture.DESTINATION, bench.endpoint(source), null, null, null, ""),
                  bench.context(source))
              .values();
      target.run(
          "restore-database",
          new DumpRestore.Parameters(
              dump.getOrDefault("backup", ""), bench.endpoint(target), null, null, "awkward"),
          bench.context(target));

      assertThat(PostgresAwkwardDatabase.run("fingerprint", target))
          .containsExactlyElementsOf(PostgresAwkwardDatabase.run("fingerprint", source));
      bench.on("discard-backup", source, dump);
      assertThat(bench.files(dump.getOrDefault("backup", ""), ".*")).isEmpty();
    }
  }
}
