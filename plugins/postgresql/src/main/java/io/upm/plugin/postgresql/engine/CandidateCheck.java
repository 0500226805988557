package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.SavedSlots;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.config.PreloadedLibrary;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.plugin.postgresql.live.TlsCheck;
import io.upm.spi.PluginException;
import io.upm.spi.Problem;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks a configuration before it is applied. The server checks the values. It loads no library,
 * reads no replication slot and doesn't initialize TLS for that, so those are checked here.
 */
record CandidateCheck(Instance instance, ProcessRunner processes) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /**
   * Returns the command for the server's own check. To print one setting, the server parses all of
   * them, without touching data or locks.
   *
   * @throws PluginException if logins or the next start would fail with this configuration
   */
  ProcessSpec prepare(Path candidate) {
    Path file = candidate.resolve(PostgresLayout.MAIN);
    Map<String, String> settings = SettingsFile.read(file);
    refuseMissingLibraries(settings);
    refuseStrandedSlots(settings);
    new TlsCheck(instance, processes).refuseUnusable(settings);
    PostgresLayout layout = PostgresLayout.of(instance);
    Path empty = instance.layout().run().resolve("check");
    FileWork.run(
        "the configuration check can't be prepared",
        () -> {
          Files.createDirectories(layout.settings());
          Files.createDirectories(empty);
          // The server would report each missing file before the actual error.
          for (Path optional :
              List.of(
                  empty.resolve("postgresql.auto.conf"),
                  layout.derivedSettings(),
                  layout.liveSettings(),
                  layout.synchronizedStandbySlots())) {
            Files.write(optional, new byte[0], StandardOpenOption.CREATE);
          }
        });
    return PostgresPrograms.of(instance)
        .spec("postgres", List.of("-C", "port", "-D", empty.toString(), "--config_file=" + file));
  }

  private void refuseMissingLibraries(Map<String, String> settings) {
    List<PreloadedLibrary> libraries = PreloadedLibrary.in(settings);
    Optional<String> libdir = libraries.isEmpty() ? Optional.empty() : libraryDirectory();
    if (libdir.isEmpty()) {
      return;
    }
    String searchPath = settings.getOrDefault("dynamic_library_path", "$libdir");
    for (PreloadedLibrary library : libraries) {
      if (library.files(libdir.get(), searchPath).stream().noneMatch(this::exists)) {
        throw PluginException.user(
            new Problem(
                    "spec.parameters." + library.setting(),
                    library.name(),
                    library.allowed(libdir.get(), searchPath))
                .sentence());
      }
    }
  }

  /** Returns empty for an image without pg_config. */
  private Optional<String> libraryDirectory() {
    try {
      return Optional.of(
          PostgresPrograms.of(instance)
              .run(processes, "pg_config", List.of("--pkglibdir"), "", TIMEOUT)
              .strip());
    } catch (PluginException e) {
      return Optional.empty();
    }
  }

  /** Whether the server's user can see the file. A relative name starts at the data directory. */
  private boolean exists(String file) {
    String path = PostgresLayout.of(instance).data().resolve(file).toString();
    var test = new ProcessSpec(List.of("test", "-f", path), Map.of(), instance.layout().run());
    return processes.run(test, new byte[0], TIMEOUT).exitCode() != 1;
  }

  /**
   * Refuses to lower wal_level while logical slots exist. The change also stops standbys from
   * synchronizing slots, so their copies could never be dropped. The failure is retryable, because
   * dropping the slots resolves it.
   */
  private void refuseStrandedSlots(Map<String, String> settings) {
    PostgresLayout layout = PostgresLayout.of(instance);
    if (SavedSlots.allowsLogical(settings)
        || !SavedSlots.allowsLogical(SettingsFile.read(layout.configuration()))) {
      return;
    }
    List<String> logical = SavedSlots.readFrom(layout.data()).logical();
    if (!logical.isEmpty()) {
      throw PluginException.retryable(
          ("spec.parameters.wal_level must stay logical while this server has logical"
                  + " replication slots (%s). Run SELECT pg_drop_replication_slot('%s') for"
                  + " each slot, on the server where it was created. The change is applied"
                  + " after that")
              .formatted(String.join(", ", logical), logical.getFirst()),
          null);
    }
  }
}
