package io.upm.plugin.postgresql.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.config.PostgresRevisedDefaults;
import io.upm.plugin.postgresql.it.PostgresAwkwardDatabase;
import io.upm.plugin.postgresql.it.PostgresUnit;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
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
      PostgresUnit target = bench.unit();
      target
          .parameters()
          .putAll(
              Map.of(
                  "array_nulls",
                  "off",
                  "xmloption",
                  "document",
                  "temp_file_limit",
                  "0",
                  "maintenance_work_mem",
                  "1MB"));
      target.start();
      PostgresAwkwardDatabase.run("create", source);
      try (PostgresSession session = source.session("awkward")) {
        session.run(
            "CREATE TABLE public.sorted AS SELECT n, ARRAY[NULL, 'NULL'] AS a, 'text'::xml AS x FROM generate_series(1, 60000) n; CREATE INDEX ON public.sorted (n)");
      }
      source.sql(
          "ALTER ROLE awkward_lead IN DATABASE awkward SET search_path = 'Odd schema', public",
          "GRANT SET ON PARAMETER log_statement TO awkward_lead",
          "ALTER DATABASE awkward CONNECTION LIMIT 50",
          "COMMENT ON DATABASE awkward IS 'It''s ours.'");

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

      target
          .parameters()
          .keySet()
          .removeAll(List.of("array_nulls", "xmloption", "temp_file_limit"));
      target.applyParameters();
      assertThat(PostgresAwkwardDatabase.run("fingerprint", target))
          .containsExactlyElementsOf(PostgresAwkwardDatabase.run("fingerprint", source));
      String properties =
          """
          SELECT concat(datconnlimit, shobj_description(oid, 'pg_database'), has_parameter_privilege('awkward_lead', 'log_statement', 'SET'),
            (SELECT setconfig FROM pg_db_role_setting WHERE setdatabase = oid AND setrole = 'awkward_lead'::regrole)) FROM pg_database WHERE datname = 'awkward'
          """;
      assertThat(target.value(properties)).isEqualTo(source.value(properties));
      bench.on("discard-backup", source, dump);
      assertThat(bench.files(dump.getOrDefault("backup", ""), ".*")).isEmpty();
    }
  }

  @Test
  void restoresWhateverRulesTheTargetHasForNewObjects(@TempDir Path directory) throws Exception {
    try (var bench = new ObjectStoreFixture(PostgresUnit.IMAGES.all().getLast(), directory)) {
      PostgresUnit unit = bench.unit().start();
      unit.sql("CREATE DATABASE odd TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'zz'");
      try (PostgresSession session = unit.session("odd")) {
        session.run("CREATE TABLE public.whole (n int) PARTITION BY LIST (n)");
      }
      var all =
          new DatabaseDump.Parameters(
              ObjectStoreFixture.DESTINATION, bench.endpoint(unit), null, null, null, "");
      String dump =
          unit.run("logical-backup", all, bench.context(unit)).values().getOrDefault("backup", "");
      var rules =
          Map.of(
              "quote_all_identifiers", "on",
              "default_tablespace", "pg_default",
              "icu_validation_level", "error");

      var softly = new SoftAssertions();
      rules.forEach((name, value) -> {
        unit.sql("ALTER ROLE ALL RESET ALL", "ALTER ROLE ALL SET %s = %s".formatted(name, value));
        var copy = new DumpRestore.Parameters(dump, bench.endpoint(unit), null, name, "odd");
        softly
            .assertThatCode(() -> unit.run("restore-database", copy, bench.context(unit)))
            .as(name)
            .doesNotThrowAnyException();
      });
      softly.assertAll();
    }
  }

  @Test
  void revisedDefaultsAreDumpedAndALockedTableFailsTheDump(@TempDir Path directory)
      throws Exception {
    try (var bench = new ObjectStoreFixture(PostgresUnit.IMAGES.all().getLast(), directory)) {
      PostgresUnit unit = bench.unit();
      PostgresRevisedDefaults.ALL.forEach(one -> unit.parameters().putAll(one.parameters()));
      unit.start().sql("CREATE TABLE public.busy (id int)");
      var all =
          new DatabaseDump.Parameters(
              ObjectStoreFixture.DESTINATION, bench.endpoint(unit), null, null, null, "");
      String dump =
          unit.run("logical-backup", all, bench.context(unit)).values().getOrDefault("backup", "");
      unit.run(
          "restore-database",
          new DumpRestore.Parameters(dump, bench.endpoint(unit), null, "copy", "postgres"),
          bench.context(unit));

      try (PostgresSession holder = unit.session("postgres")) {
        // Without this limit, a dump that waits for ever would hang the test.
        holder.run(
            "SET idle_in_transaction_session_timeout = '4min'; BEGIN; LOCK TABLE public.busy");
        assertThatThrownBy(() -> unit.run("logical-backup", all, bench.context(unit)))
            .hasMessageContainingAll("LOCK TABLE", "busy");
      }
    }
  }
}
