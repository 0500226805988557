package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.volume.DataExchange;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.FastChecksums;
import io.upm.plugin.postgresql.client.PostgresLogin;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.client.PostgresSession;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionResult;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Upgrades the data of an older major version into a new data directory next to it. The new
 * directory replaces the old one once every database has worked with the unit's own settings.
 * pg_upgrade's link mode is not used, because the new server's first start would corrupt the old
 * data.
 */
final class MajorUpgrade {
  private static final Logger LOG = LoggerFactory.getLogger(MajorUpgrade.class);

  /**
   * A file in the new data directory, with the digests of the new and the old control file at the
   * time of the upgrade.
   */
  private static final String NEVER_STARTED_MARKER = "upm_unserved";

  /**
   * Overrides all configuration files. The old generation's WAL is kept for its archive, and
   * nothing is sent.
   */
  private static final String ISOLATED_OPTIONS =
      "-c config_file='%s' -c hba_file='%s' -c ssl=off -c synchronous_standby_names="
          + " -c archive_command= -c archive_library= -c default_transaction_read_only=off"
          + " -c statement_timeout=0 -c lock_timeout=0 -c idle_session_timeout=0";

  private static final String EXTENSIONS =
      "SELECT format('ALTER EXTENSION %I UPDATE', name) FROM pg_available_extensions"
          + " WHERE installed_version <> default_version";

  private final Instance instance;
  private final ImageTools tools;
  private final InstantSource clock;
  private final PostgresLayout layout;
  private final UpgradePreparation preparation;
  private final Path programs;
  private final Path sockets;

  MajorUpgrade(ImageTools tools, InstantSource clock) {
    this.instance = tools.instance();
    this.tools = tools;
    this.clock = clock;
    this.layout = PostgresLayout.of(instance);
    this.preparation = new UpgradePreparation(instance);
    this.programs = PostgresPrograms.of(instance).folder();
    this.sockets = instance.layout().run().resolve("upgrade");
  }

  /** Whether the file system can copy files without using more space. */
  static boolean supportsReflinks(ImageTools tools) throws IOException {
    Path probe =
        tools.instance().layout().data().resolve(UpgradePreparation.FOLDER_PREFIX + "trial");
    Path file = PostgresLayout.of(tools.instance()).data().resolve("PG_VERSION");
    try {
      return tools
          .attempt(List.of("cp", "--reflink=always", file.toString(), probe.toString()))
          .succeeded();
    } finally {
      Files.deleteIfExists(probe);
    }
  }

  void run() throws IOException {
    stopLeftoverServer();
    LOG.info("upgrading the data to PostgreSQL {}", instance.version());
    ActionResult result =
        layout
            .exchange()
            .replace(
                DataExchange.REPLACED,
                0,
                clock,
                (newData, staging) -> {
                  convert(newData, staging);
                  verifyAndAnalyze(newData);
                  Directories.write(
                      newData.resolve(NEVER_STARTED_MARKER),
                      digest(newData) + "\n" + digest(layout.data()) + "\n");
                  return new ActionResult("the data was upgraded", Map.of());
                });
    LOG.info("{}", result.message());
  }

  private void convert(Path newData, Path staging) throws IOException {
    ImageTools bothVersions = preparation.tools(staging, tools.processes());
    Path old = settings(staging.resolve("former.conf"), preparation.settings(), true);
    Path newSettings =
        settings(staging.resolve("later.conf"), SettingsFile.read(layout.configuration()), false);
    Path hba = Files.writeString(staging.resolve("hba.conf"), "local all all trust\n");
    var oldServer = new ImageTools.Server(preparation.programs(), layout.data(), old);
    // This runs crash recovery if the server was killed. pg_upgrade accepts only data that was shut
    // down cleanly.
    bothVersions.runSingleUser(
        oldServer, PostgresLogin.MAINTENANCE.getBytes(StandardCharsets.UTF_8), List.of());
    if (preparation.infoValue(EvaluatedDefinitions.CONSENT).isEmpty()) {
      EvaluatedDefinitions.requireNone(bothVersions, oldServer);
    }
    initdb(
        newData,
        new PostgresPrograms(instance, preparation.programs())
            .controlData(bothVersions, layout.data()));
    Files.createDirectories(
        sockets,
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    // pg_upgrade leaves scripts in its working directory, and one of them would delete what is by
    // then the upgraded data.
    var command =
        new ArrayList<>(List.of("env", "-C", staging.toString(), programs + "/pg_upgrade"));
    command.addAll(List.of("-b", preparation.programs().toString(), "-B", programs.toString()));
    command.addAll(List.of("-d", layout.data().toString(), "-D", newData.toString(), "--no-sync"));
    command.addAll(
        List.of(
            "-o",
            ISOLATED_OPTIONS.formatted(old, hba),
            "-O",
            ISOLATED_OPTIONS.formatted(newSettings, hba)));
    command.addAll(List.of("-U", preparation.infoValue("superuser"), "-s", sockets.toString()));
    command.addAll(supportsReflinks(tools) ? List.of("--clone") : List.of());
    ProcessRunner.Result result = bothVersions.attempt(command);
    stopLeftoverServer();
    if (!result.succeeded()) {
      LOG.warn("output of pg_upgrade:\n{}", result.output());
      throw PluginException.user("pg_upgrade failed: " + failureReasons(result.output(), newData));
    }
    Path autoConf = layout.data().resolve("postgresql.auto.conf");
    if (Files.exists(autoConf)) {
      Files.copy(
          autoConf, newData.resolve(autoConf.getFileName()), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private static Path settings(Path file, Map<String, String> rendered, boolean keepsWal) {
    var settings = new HashMap<>(rendered);
    // The old programs may look for time zones in a folder that only their image had.
    settings.keySet().removeAll(Set.of("TimeZone", "log_timezone"));
    settings.put(
        "archive_mode", keepsWal && !"minimal".equals(rendered.get("wal_level")) ? "on" : "off");
    SettingsFile.write(file, settings);
    return file;
  }

  /**
   * Encoding and locale come with the databases. The superuser, the WAL segment size and checksums
   * must match beforehand.
   */
  private void initdb(Path newData, Map<String, String> control) {
    var command =
        new ArrayList<>(List.of(programs.resolve("initdb").toString(), "-D", newData.toString()));
    command.addAll(List.of("-U", preparation.infoValue("superuser"), "--auth=reject", "--no-sync"));
    long segment = Long.parseLong(control.getOrDefault("Bytes per WAL segment", "0"));
    command.addAll(List.of("--encoding=UTF8", "--locale=C", "--wal-segsize=" + (segment >> 20)));
    if (!"0".equals(control.get("Data page checksum version"))) {
      command.add("--data-checksums");
    } else if (PostgresEngine.majorVersion(instance) >= 18) {
      command.add("--no-data-checksums");
    }
    tools.run(command);
    FastChecksums.choose(newData);
  }

  /**
   * pg_upgrade's output names the failed check, and files with the details. Those files are deleted
   * with the new data, so they are quoted.
   */
  private static String failureReasons(String output, Path newData) throws IOException {
    var reasons = new LinkedHashSet<String>();
    output.lines().filter(line -> line.endsWith(" fatal")).forEach(reasons::add);
    try (Stream<Path> all = Files.walk(newData)) {
      for (Path file :
          all.filter(path -> path.toString().matches(".*pg_upgrade_output.*\\.(txt|log)"))
              .sorted()
              .toList()) {
        new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
            .lines()
            .filter(line -> file.toString().endsWith(".txt") || line.matches(".*(ERROR|FATAL): .*"))
            .limit(4)
            .forEach(reasons::add);
      }
    }
    return reasons.isEmpty()
        ? PostgresPrograms.lastLines(output)
        : reasons.stream().limit(6).collect(Collectors.joining("; ")).replaceAll("\\s+", " ");
  }

  /**
   * A failure of ANALYZE doesn't fail the upgrade, but without statistics the first queries are
   * slow.
   */
  private void verifyAndAnalyze(Path newData) throws IOException {
    var server = new ImageTools.Server(programs, newData, layout.configuration());
    CollationVersions present = CollationVersions.ofImage(tools);
    present.rebuild(
        CollationVersions.of(layout.data()).orElse(CollationVersions.UNKNOWN), tools, server);
    for (byte[] database : CollationVersions.databases(tools, server)) {
      tools.runSingleUser(
          server,
          database,
          List.of(PostgresSession.executeEach(EXTENSIONS), "SET exit_on_error = off", "ANALYZE"));
    }
  }

  /**
   * pg_upgrade's servers keep running when it is killed. In a new container the socket folder is
   * empty.
   */
  private void stopLeftoverServer() throws IOException {
    Path lock = sockets.resolve(".s.PGSQL.50432.lock");
    if (Files.exists(lock)) {
      String data = Files.readAllLines(lock).get(1);
      tools.attempt(
          List.of(programs.resolve("pg_ctl").toString(), "stop", "-D", data, "-m", "fast"));
      Files.deleteIfExists(lock);
    }
  }

  /**
   * Restores the old data, if {@link #restorableData} finds them. The old files are hard-linked, so
   * that a crash leaves them intact.
   */
  boolean undo() throws IOException {
    Optional<Path> old = restorableData(layout);
    if (old.isEmpty()) {
      return false;
    }
    layout
        .exchange()
        .replace(
            DataExchange.REPLACED,
            0,
            clock,
            (newData, _) -> {
              tools.run(List.of("cp", "-al", old.get().toString(), newData.toString()));
              return new ActionResult("the old data was restored", Map.of());
            });
    Directories.delete(old.get().resolveSibling(""));
    return true;
  }

  /**
   * Returns the old data directory if no server has started with the upgraded data, which shows in
   * the control file: a server writes it before it accepts connections.
   */
  static Optional<Path> restorableData(PostgresLayout layout) throws IOException {
    Path marker = layout.data().resolve(NEVER_STARTED_MARKER);
    List<String> digests = Files.exists(marker) ? Files.readAllLines(marker) : List.of();
    if (digests.size() != 2 || !digests.getFirst().equals(digest(layout.data()))) {
      return Optional.empty();
    }
    try (DirectoryStream<Path> all =
        Files.newDirectoryStream(layout.layout().data(), DataExchange.REPLACED + "*")) {
      for (Path aside : all) {
        Path old = aside.resolve(layout.data().getFileName());
        if (digest(old).equals(digests.getLast())) {
          return Optional.of(old);
        }
      }
    }
    return Optional.empty();
  }

  private static String digest(Path data) throws IOException {
    Path control = data.resolve("global/pg_control");
    return Files.exists(control)
        ? UUID.nameUUIDFromBytes(Files.readAllBytes(control)).toString()
        : "";
  }
}
