package io.upm.plugin.postgresql.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.it.PostgresUnit;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.ImageRequirement;
import io.upm.testkit.DataSafety;
import io.upm.testkit.engine.BenchContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks what depends on the image within one major version: its C library and its programs. */
@Tag("side-by-side")
class PostgresImageIT {
  private static final String CHECK = "SELECT bt_index_check('names_pkey', true)";
  private static final String FILE_NODE = "SELECT pg_relation_filenode('names_pkey')";

  private final PostgresUnit unit = new PostgresUnit(PostgresUnit.IMAGES.all().getLast());

  @AfterEach
  void close() {
    unit.close();
  }

  @Test
  void rebuildsIndexesInTheDefaultLocaleOnlyForAnOldGlibc() throws IOException {
    startWithMissortedIndex();
    String before = unit.value(FILE_NODE);
    restartAsIfFrom("glibc 2.35");
    assertThat(unit.value(FILE_NODE)).isEqualTo(before);

    restartAsIfFrom("glibc 2.31");

    DataSafety.verify("the index has every row", () -> assertThat(unit.value(CHECK)).isEmpty());
    assertThat(unit.probe().facts()).doesNotContainKey(RebuildIndexes.FACT);
  }

  @Test
  void aRebuildLetsWritersPassWhileItWaitsForAReport() throws Exception {
    startWithMissortedIndex();
    var message = new AtomicReference<>("");
    var context =
        new BenchContext(unit.instance(), unit.passwords(), unit.box()) {
          @Override
          public void progress(Progress progress) {
            message.set(progress.message());
          }
        };
    var rebuild =
        new FutureTask<>(
            () -> unit.run(RebuildIndexes.NAME, new RebuildIndexes.Parameters(), context));
    try (PostgresSession report = unit.session("postgres")) {
      report.run("BEGIN; SELECT count(*) FROM public.names");
      String pid = report.value("SELECT pg_backend_pid()");
      Thread.startVirtualThread(rebuild);
      await()
          .atMost(PostgresUnit.PATIENCE)
          .until(() -> {
            unit.sql("SET lock_timeout = '8s'", "INSERT INTO names VALUES (gen_random_uuid())");
            return String.valueOf(message.get()).contains("session " + pid);
          });
    }
    rebuild.get();
    assertThat(unit.value(CHECK)).isEmpty();
  }

  @Test
  void startsWithDuplicateKeysSoThatTheyCanBeRemoved() throws IOException {
    startWithMissortedIndex();
    unit.sql("INSERT INTO names TABLE names ON CONFLICT DO NOTHING");

    restartAsIfFrom("glibc 2.31");

    assertThat(unit.probe().facts().get(RebuildIndexes.FACT))
        .contains("public.names_pkey in postgres", "Remove the duplicates");
    assertThatThrownBy(this::rebuildIndexes).hasMessageContaining("names_pkey");
    unit.sql(
        "SET enable_indexscan = off",
        "SET enable_bitmapscan = off",
        "DELETE FROM names a USING names b WHERE a.name = b.name AND a.ctid > b.ctid");
    rebuildIndexes();
    assertThat(unit.value(CHECK)).isEmpty();
    assertThat(unit.value("SELECT count(*) FROM names")).isEqualTo("2000");
    assertThat(unit.probe().facts()).doesNotContainKey(RebuildIndexes.FACT);
  }

  @Test
  void doesNotStartIfARebuildFailsForAnotherReason() {
    String function = "CREATE OR REPLACE FUNCTION fold(t text) RETURNS text IMMUTABLE RETURN ";
    unit.start()
        .sql(
            "CREATE TABLE names AS SELECT 'a' AS name",
            function + "lower(t)",
            "CREATE INDEX ON names (fold(name))",
            function + "t::int::text");

    assertThatThrownBy(() -> restartAsIfFrom("glibc 2.31"))
        .hasMessageContaining("invalid input syntax");
  }

  @Test
  void aPreparationForTheRunningVersionLastsUntilTheNextStart() {
    String version = unit.start().instance().version().toString();

    assertThat(
            unit.run(PrepareUpgrade.NAME, new PrepareUpgrade.Parameters(version, null, null))
                .message())
        .contains("spec.image");

    assertThat(unit.probe().facts()).containsEntry(Health.PREPARED_FOR, version);
    unit.stop();
    assertThat(unit.start().probe().facts()).doesNotContainKey(Health.PREPARED_FOR);
  }

  @Test
  void suggestsIcuForAServerLocaleThatTheImageLacks() {
    unit.parameters().put("locale", "sv_SE.UTF-8");
    assertThatThrownBy(unit::launch)
        .hasMessageContainingAll("spec.parameters.locale", "set locale_provider to icu", "sv-SE");

    unit.parameters().put("locale_provider", "icu");
    unit.parameters().put("locale", "sv-SE");
    assertThat(unit.start().value("SELECT 'a' < 'B' AND 'z' < 'ä'")).isEqualTo("t");
  }

  @Test
  void reportsTheVersionThatRunsInsteadOfTheDeclaredOne() {
    EngineVersion real = unit.instance().version();
    unit.become(EngineVersion.parse(real.at(0) + ".0"), Map.of(), List.of()).start();
    assertThat(unit.probe().facts()).containsEntry(Health.RUNNING_VERSION, real.toString());
  }

  @Test
  void theImageHasEveryRequiredProgram() {
    unit.changeMode(PostgresEngine.SYNC);
    unit.become(
        unit.instance().version(),
        Map.of(ArchiveSettings.DESTINATION, "s3://backups/pg"),
        List.of());
    List<ImageRequirement> required = unit.lifecycle().imageRequirements(unit.instance());
    assertThat(required)
        .extracting(ImageRequirement::feature)
        .contains("replication", "WAL archiving");

    var command =
        new ArrayList<>(
            List.of("sh", "-c", "for p; do command -v $p >/dev/null || echo $p; done", "sh"));
    required.forEach(requirement -> command.addAll(requirement.alternatives()));
    command.add("absent");
    assertThat(unit.box().exec("999:999", command).getStdout().lines()).containsExactly("absent");
  }

  /** Leaves an index in a C.UTF-8 database that is not in code point order, as Debian 11 does. */
  private void startWithMissortedIndex() {
    unit.parameters().put("locale", "en_US.utf8");
    unit.start()
        .sql(
            "CREATE EXTENSION amcheck",
            "CREATE TABLE names (name text PRIMARY KEY)",
            "INSERT INTO names SELECT c || n FROM generate_series(1, 500) n, unnest('{a,B,c,D}'::text[]) c",
            "UPDATE pg_database SET datcollate = 'C.UTF-8', datctype = 'C.UTF-8', datcollversion = NULL");
    assertThatThrownBy(() -> unit.value(CHECK)).hasMessageContaining("invariant violated");
  }

  /** Writes the record as UPM 0.2.0 did. */
  private void restartAsIfFrom(String libc) throws IOException {
    unit.stop();
    Path record = unit.layout().data().resolve("upm_sort_rules");
    Files.writeString(record, libc + "\n67\n");
    unit.start();
  }

  private void rebuildIndexes() {
    unit.run(RebuildIndexes.NAME, new RebuildIndexes.Parameters());
  }
}
