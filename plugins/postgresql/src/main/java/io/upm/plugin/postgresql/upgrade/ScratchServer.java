package io.upm.plugin.postgresql.upgrade;

import io.upm.plugin.kit.OwnerOnly;
import io.upm.plugin.kit.volume.StagingFolder;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An empty server of the image, in the mode that pg_upgrade uses. It loads the unit's libraries,
 * and listens only on a private socket. Closing it deletes its files.
 */
final class ScratchServer implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String PORT = "5432";

  /** Selects the unit's settings that decide which extensions work, and the extensions' own. */
  private static final String EXTENSION_SETTINGS =
      "shared_preload_libraries|dynamic_library_path|extension_control_path|.*\\..*";

  private final Instance instance;
  private final StagingFolder folder;
  private final Path data;
  private final Path sockets;
  private final String superuser;
  private final ImageTools tools;

  ScratchServer(Instance instance, ProcessRunner processes, String superuser) throws IOException {
    this.instance = instance;
    this.superuser = superuser;
    this.folder = StagingFolder.make(instance.layout().data(), "rehearsal-");
    this.data = folder.path().resolve("data");
    this.sockets = instance.layout().run().resolve("rehearsal");
    this.tools =
        new ImageTools(
            instance,
            processes,
            Map.of("PGHOST", sockets.toString(), "PGPORT", PORT, "PGUSER", superuser));
  }

  void start() throws IOException {
    OwnerOnly.directory(sockets);
    requireStarted(
        run(
            "initdb",
            List.of(
                "--pgdata=" + data,
                "--username=" + superuser,
                "--auth=trust",
                "--no-sync",
                "--encoding=UTF8",
                "--locale=C")));
    SettingsFile.write(data.resolve(PostgresLayout.MAIN), settings());
    requireStarted(
        run(
            "pg_ctl",
            List.of("start", "--pgdata=" + data, "--log=" + file("log"), "--options=-b", "-t300")));
  }

  private Map<String, String> settings() {
    var settings = new HashMap<>(SettingsFile.read(PostgresLayout.of(instance).configuration()));
    settings.keySet().removeIf(name -> !name.matches(EXTENSION_SETTINGS));
    settings.putAll(
        Map.of(
            "listen_addresses", "",
            "port", PORT,
            "unix_socket_directories", sockets.toString(),
            "shared_buffers", "32MB",
            "huge_pages", "off",
            "fsync", "off",
            "max_wal_size", "64MB",
            "max_locks_per_transaction", "256",
            "log_min_error_statement", "panic"));
    if (PostgresEngine.majorVersion(instance) >= 17) {
      settings.put("event_triggers", "off");
    }
    return settings;
  }

  private void requireStarted(ProcessRunner.Result result) throws IOException {
    if (!result.succeeded()) {
      Path log = file("log");
      String output =
          Files.exists(log)
              ? new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
              : result.output();
      throw PluginException.user(
          "An empty server of the image doesn't start: %s. Change spec.image or spec.parameters."
              .formatted(PostgresPrograms.lastLines(output)));
    }
  }

  /** Returns the path of a temporary file. */
  Path file(String name) {
    return folder.path().resolve(name);
  }

  /** Runs one of PostgreSQL's programs. A client connects to this server. */
  ProcessRunner.Result run(String program, List<String> arguments) {
    return tools.run(PostgresPrograms.of(instance).spec(program, arguments), new byte[0], TIMEOUT);
  }

  /** Runs statements until the first error. The output has only values and that error. */
  ProcessRunner.Result runSql(String statements) throws IOException {
    return runScript(Files.writeString(file("statements.sql"), statements));
  }

  ProcessRunner.Result runScript(Path script) {
    var arguments = new ArrayList<>(List.of("--no-psqlrc", "--quiet", "--no-align", "-t"));
    arguments.addAll(List.of("--set=ON_ERROR_STOP=1", "--set=VERBOSITY=terse"));
    arguments.addAll(List.of("--dbname=template1", "--file=" + script));
    return run("psql", arguments);
  }

  @Override
  public void close() throws IOException {
    try (folder) {
      run("pg_ctl", List.of("stop", "--pgdata=" + data, "--mode=immediate"));
    }
  }
}
