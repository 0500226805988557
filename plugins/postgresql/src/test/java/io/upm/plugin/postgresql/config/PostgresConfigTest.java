package io.upm.plugin.postgresql.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresPlugin;
import io.upm.spi.Problem;
import io.upm.spi.action.BackupProfile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.Peer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PostgresConfigTest {
  private static Instance instance(String version, long memoryMiB) {
    return instance(version, memoryMiB, 0);
  }

  private static Instance instance(String version, long memoryMiB, int units) {
    return new Instance(
        new Instance.Identity("shop", "pg", "pg-0", 0, "pg-0.svc"),
        EngineVersion.parse(version),
        PostgresEngine.SYNC,
        new Limits(memoryMiB << 20, 2000),
        new Layout(Path.of("/d"), Path.of("/d/conf"), Path.of("/run"), Map.of()),
        Map.of("ADM_USER", "my-admin"),
        Map.of(),
        IntStream.range(0, units).mapToObj(one -> new Peer("pg-" + one, one, "host")).toList());
  }

  private static Map<String, String> rendered(long memoryMiB, Map<String, String> parameters) {
    var input = new ConfigInput(instance("17.10", memoryMiB), parameters);
    assertThat(new PostgresConfig().check(input)).isEmpty();
    return SettingsFile.parse(new PostgresConfig().render(input).getFirst().content());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          shared_buffers | 256Mi | 256MB
          shared_buffers | 1 g | 1GB
          shared_buffers | 16384 | 16384
          work_mem | 512KB | 512kB
          statement_timeout | 5m | 5min
          log_min_duration_statement | -1 | -1
          huge_pages | false | OFF
          jit | Yes | on
          TimeZone | Europe/Berlin | Europe/Berlin
          log_line_prefix | it's \\n $1 # | it's \\n $1 #
          """)
  void writesValuesAsTheServerReadsThem(String name, String typed, String written) {
    assertThat(rendered(4096, Map.of(name.toLowerCase(Locale.ROOT), typed)))
        .containsEntry(name, written);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shared_buffers | 4GB | at most 624MB
          shared_buffers | 25% | kB, MB, GB or TB
          work_mem | 1kB | from 64 to
          statement_timeout | 5MB | ms, s, min, h or d
          max_connections | 3 | at least 10
          wal_level | minimal | replica or logical
          synchronous_commit | local | on or remote_apply
          locale_provider | builtin | libc or icu
          require_tls | on | no certificate
          client_networks | 10.0.0.0/33 | comma-separated networks
          client_networks | 010.0.0.0/8 | comma-separated networks
          client_networks | all trust | comma-separated networks
          """)
  void refusesWithTheFieldAndWhatIsAllowed(String name, String value, String allowed) {
    var input = new ConfigInput(instance("16.14", 1024), Map.of(name, value));

    assertThat(new PostgresConfig().check(input))
        .singleElement()
        .extracting(Problem::sentence)
        .asString()
        .contains(name, value, allowed);
  }

  @Test
  void sizesFromMemoryCpuAndConnections() {
    assertThat(rendered(4288, Map.of("max_connections", "256")))
        .containsEntry("shared_buffers", "1024MB")
        .containsEntry("work_mem", "4096kB")
        .containsEntry("max_parallel_workers", "2");
  }

  @Test
  void hasStandbysKeepLogicalSlotsWhereTheServerCan() {
    assertThat(rendered(1024, Map.of("wal_level", "Logical")))
        .containsEntry("sync_replication_slots", "on")
        .containsEntry("hot_standby_feedback", "on");
    assertThat(rendered(1024, Map.of()))
        .doesNotContainKeys("sync_replication_slots", "hot_standby_feedback");

    var deaf = Map.of("wal_level", "logical", "hot_standby_feedback", "false");
    assertThat(new PostgresConfig().check(new ConfigInput(instance("16.14", 1024), deaf)))
        .isEmpty();
    assertThat(new PostgresConfig().check(new ConfigInput(instance("17.10", 1024), deaf)))
        .singleElement()
        .extracting(Problem::sentence)
        .asString()
        .contains("hot_standby_feedback", "on with wal_level logical");
  }

  @Test
  void knowsEachSeriesOwnSettings() {
    EngineVersion older = EngineVersion.parse("17.10");
    assertThat(PostgresParameters.of(EngineVersion.parse("18.6")).lists("io_method")).isTrue();
    assertThat(PostgresParameters.insteadOf("io_method", older).orElseThrow())
        .contains("needs version 18");
    assertThat(PostgresParameters.of(older).lists("fsync")).isFalse();
    assertThat(PostgresParameters.insteadOf("fsync", older)).isPresent();
  }

  @Test
  void letsClientsInFromTheirNetworksOnly() {
    var settings = Map.of("client_networks", "10.0.0.0/8, fd00::1", "require_tls", "on");

    assertThat(HostRules.lines(instance("17.10", 1024), settings, List.of(), _ -> Optional.empty()))
        .allMatch(line -> line.endsWith(" scram-sha-256"))
        .endsWith(
            "hostssl all,replication \"my-admin\",\"replication\" all scram-sha-256",
            "hostssl all,replication all 10.0.0.0/8 scram-sha-256",
            "hostssl all,replication all fd00::1/128 scram-sha-256");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          max_wal_size | 4GB | data volume of 1024MB
          min_wal_size | 1GB | data volume of 1024MB
          maintenance_work_mem | 2GB | the 240MB that the memory limit of 512MB leaves
          work_mem | 1GB | the 240MB
          max_connections | 1000 | the 240MB
          huge_pages | ON | has huge pages
          max_wal_senders | 2 | 3 units need at least 3
          """)
  void warnsAboutWhatCannotFit(String name, String value, String limit) {
    var input = new ConfigInput(instance("17.10", 512, 3), Map.of(name, value));

    assertThat(new PostgresConfig().check(input)).isEmpty();
    assertThat(new PostgresConfig().warnings(input, 1L << 30))
        .singleElement()
        .asString()
        .contains(name, value, limit);
  }

  @Test
  void warnsAboutNothingThatFits() {
    var fitting = Map.of("max_wal_size", "256MB", "work_mem", "16MB", "max_connections", "200");

    for (Map<String, String> given : List.of(Map.<String, String>of(), fitting)) {
      var input = new ConfigInput(instance("15.18", 512, 3), given);
      assertThat(new PostgresConfig().warnings(input, 1L << 30)).isEmpty();
    }
  }

  @Test
  void refusesFewerSlotsThanStandbys() {
    var input = new ConfigInput(instance("17.10", 512, 3), Map.of("max_replication_slots", "1"));

    assertThat(new PostgresConfig().check(input))
        .singleElement()
        .extracting(Problem::sentence)
        .asString()
        .contains("max_replication_slots", "at least 2");
  }

  @Test
  void reportsReservedSettingsOfAlterSystemButNotThoseOfTheTopology() {
    var altered =
        Map.of(
            "fsync", "off",
            "full_page_writes", "true",
            "hot_standby", "0",
            "archive_command", "upload --key=hidden",
            "archive_library", "",
            "primary_conninfo", "host=pg-1",
            "upm.epoch", "3");

    assertThat(new SettingsDrift(instance("17.10", 512), Map.of()).messages(Map.of(), altered))
        .satisfiesExactly(
            one -> assertThat(one).contains("RESET archive_command").doesNotContain("hidden"),
            one -> assertThat(one).contains("fsync is turned off", "corrupt", "RESET fsync"),
            one -> assertThat(one).contains("hot_standby is turned off"));
  }

  @Test
  void looksForLibrariesWhereTheServerDoes() {
    var settings =
        Map.of(
            "shared_preload_libraries", " a , \"b, c\",$libdir/d",
            "local_preload_libraries", "e, /lib/f");

    assertThat(PreloadedLibrary.in(settings))
        .flatMap(library -> library.files("/lib", "$libdir:/more"))
        .filteredOn(file -> file.endsWith(".so"))
        .containsExactly(
            "/lib/a.so",
            "/more/a.so",
            "/lib/b, c.so",
            "/more/b, c.so",
            "/lib/d.so",
            "/lib/plugins/e.so");
  }

  @Test
  void quotesTheSettingsOfExtensionsAndWarnsOnlyAboutOtherUnlistedNames() {
    var given = Map.of("Cron.Database_Name", "it's \\ # x", "backtrace_functions", "f");
    assertThat(rendered(1024, given))
        .containsEntry("cron.database_name", "it's \\ # x")
        .containsEntry("backtrace_functions", "f");
    assertThat(new PostgresConfig().warnings(new ConfigInput(instance("15.18", 1024), given), 0))
        .singleElement()
        .asString()
        .contains("backtrace_functions");
  }

  @ParameterizedTest
  @CsvSource({
    "FSYNC, UPM sets it", "include_dir, UPM sets it", "upm.epoch, UPM sets it",
        "primary-conninfo, UPM sets it",
    "hba_file, pg_hba", "my-app.tenant, single dot", "a.b.c, single dot",
        "shared_bufers, write shared_buffers"
  })
  void refusesReservedAndMalformedNames(String name, String advice) {
    assertThat(
            new PostgresConfig().check(new ConfigInput(instance("17.10", 1024), Map.of(name, "1"))))
        .singleElement()
        .extracting(Problem::sentence)
        .asString()
        .contains(name, advice);
  }

  @Test
  void reportsDriftOfDeclaredExtensionSettingsWithoutTheirValues() {
    var drift = new SettingsDrift(instance("17.10", 512), Map.of("app.key", "declared"));
    assertThat(drift.messages(Map.of("app.key", "declared"), Map.of("app.other", "1"))).isEmpty();
    assertThat(drift.messages(Map.of(), Map.of("app.key", "hidden")))
        .singleElement()
        .asString()
        .contains("ALTER SYSTEM RESET app.key")
        .doesNotContain("hidden");
  }

  @Test
  void writesScriptsAndRulesAsCommentsThatNoClientCanRead() {
    var given =
        Map.of("init_sql", "SELECT '\\n';\r\nfsync = 'off'\n", "pg_hba", "host all all all md5");
    String file =
        new PostgresConfig()
            .render(new ConfigInput(instance("17.10", 1024), given))
            .getFirst()
            .content();
    assertThat(file.lines().filter(line -> line.contains("fsync") || line.contains("md5")))
        .hasSize(2)
        .allMatch(line -> line.startsWith("#"));
    assertThat(rendered(1024, given)).containsEntry("init_sql", "SELECT '\\n';\nfsync = 'off'");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ldapbindpassword=hunter2",
        "ldapbindpasswd=hunter2 ldapbinddn=${secret:dn}",
        "ldapbindpasswd=hunter2${secret:a}",
        "ldapbindpasswd=${Secret:a}"
      })
  void refusesAMistypedSecretOptionWithoutQuotingIt(String options) {
    assertThat(
            HostRule.check(instance("17.10", 1024), "host a b all ldap ldapbasedn=dc=a " + options)
                .orElseThrow()
                .sentence())
        .doesNotContain("hunter2");
  }

  @Test
  void refusesAMistypedReferenceInTheScript() {
    var script = Map.of("init_sql", "CREATE USER app PASSWORD '${secret: app}'");

    assertThat(new PostgresConfig().check(new ConfigInput(instance("17.10", 1024), script)))
        .singleElement()
        .asString()
        .contains("init_sql", "write ${secret:KEY}");
  }

  @Test
  void putsTheUsersRulesAfterUpmsOwnAndBeforeTheNetworks() {
    var settings =
        Map.of(
            "require_tls", "on",
            "superuser_networks", "10.1.0.0/16",
            "pg_hba",
                "# reports\n\n  HOST \"a #b\", c  +staff 10.0.0.7 MD5 # why\nhost all all 10.0.0.0 255.0.0.0 reject");
    assertThat(HostRule.check(instance("17.10", 1024), settings.getOrDefault("pg_hba", "")))
        .isEmpty();
    assertThat(
            HostRules.lines(
                instance("17.10", 1024), settings, List.of("10.9.9.9"), _ -> Optional.empty()))
        .endsWith(
            "hostssl all,replication \"replication\" all scram-sha-256",
            "hostssl all,replication \"my-admin\" 10.9.9.9/32 scram-sha-256",
            "hostssl all,replication \"my-admin\" 10.1.0.0/16 scram-sha-256",
            "host all,replication \"my-admin\" all reject",
            "hostnossl all,replication all all reject",
            "host \"a #b\", c +staff 10.0.0.7/32 md5",
            "host all all 10.0.0.0 255.0.0.0 reject",
            "hostssl all,replication all all scram-sha-256");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          host all all md5 | TYPE DATABASE USER ADDRESS METHOD
          host "all all all md5 | TYPE DATABASE USER ADDRESS METHOD
          host all all all md5 \\ | TYPE DATABASE USER ADDRESS METHOD
          include /etc/rules | TYPE DATABASE USER ADDRESS METHOD
          local all all peer | always use SCRAM
          host all app,"my-admin" all reject | superuser_networks
          host all replication all reject | the rule for standbys
          host @names all all md5 | can't refer to a file
          host all all 10.0.0.0/33 md5 | as the address
          host all all 10.0.0 md5 | as the address
          host all all all scram | one of the methods
          host all all all cert | the type hostssl
          host all all all md5 ldapport=1 | not a supported option
          host all all all ldap ldapserver=a | add the option ldapbasedn or
          """)
  void refusesRulesThatTheServerCouldNotLoadOrWouldIgnore(String rule, String advice) {
    var input =
        new ConfigInput(instance("17.10", 1024), Map.of("pg_hba", "host a b all md5\n" + rule));
    assertThat(new PostgresConfig().check(input))
        .singleElement()
        .extracting(Problem::sentence)
        .asString()
        .contains("pg_hba", advice)
        .doesNotContain("host a b");
  }

  @Test
  void warnsAboutRulesWithoutAPasswordOrACertificate() {
    var input =
        new ConfigInput(
            instance("17.10", 1024),
            Map.of("pg_hba", "host a b all trust\nhostssl app app 10.0.0.0/8 cert"));
    assertThat(new PostgresConfig().check(input)).isEmpty();
    assertThat(new PostgresConfig().warnings(input, 0))
        .satisfiesExactly(
            one -> assertThat(one).contains("without a password"),
            one -> assertThat(one).contains("no certificate"));
  }

  @Test
  void onlyNewSetsGetTheShorterArchiveTimeout() {
    var plugin = new PostgresPlugin();

    assertThat(renderedWith(plugin.backupProfile("").orElseThrow()))
        .containsEntry("archive_timeout", "60s");
    assertThat(renderedWith(plugin.backupProfileOfNewSets("").orElseThrow()))
        .containsEntry("archive_timeout", "50s");
  }

  private static Map<String, String> renderedWith(BackupProfile profile) {
    var ofRuntime = Map.of("destination", "s3://backups/", "defaultsVersion", "2");
    var settings = new HashMap<String, String>();
    profile
        .archiveSettings()
        .forEach((key, variable) -> settings.put(variable, ofRuntime.getOrDefault(key, "")));
    Instance plain = instance("17.10", 1024);
    var archiving =
        new Instance(
            plain.identity(),
            plain.version(),
            plain.mode(),
            plain.limits(),
            plain.layout(),
            settings,
            plain.ports(),
            plain.peers());
    return SettingsFile.parse(
        new PostgresConfig().render(new ConfigInput(archiving, Map.of())).getFirst().content());
  }
}
