package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.client.Passfile;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.plugin.postgresql.live.FoundSettings;
import io.upm.plugin.postgresql.live.PostgresLiveSettings;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** What has to be in place before the server starts. */
public final class ServerStart {
  private ServerStart() {}

  /** Writes the files that the configuration names, and gives the server's process. */
  public static ProcessSpec prepare(Instance instance, Accounts accounts) {
    PostgresLayout layout = PostgresLayout.of(instance);
    Passfile.write(instance, accounts);
    FileWork.run(
        "the server's files can't be prepared",
        () -> {
          Files.createDirectories(layout.settings());
          SettingsFile.write(layout.liveSettings(), Map.of());
          SettingsFile.write(layout.awaitedSlots(), Map.of());
          FoundSettings.write(instance);
          PostgresLiveSettings.writeHostRules(instance);
          // Kubernetes opens a volume's files to its fsGroup, which the server doesn't stand for.
          if (Files.exists(layout.data())) {
            Files.setPosixFilePermissions(
                layout.data(), PosixFilePermissions.fromString("rwx------"));
          }
          removeStaleLocks(instance);
        });
    return PostgresPrograms.of(instance)
        .spec(
            "postgres",
            List.of("-D", layout.data().toString(), "--config_file=" + layout.configuration()));
  }

  /**
   * After a crash the lock files name a process id that may be another's by now, such as a thread
   * of the agent. That id alone is struck: the server still looks whether backends of the former
   * one hold its shared memory, and doesn't start beside them.
   */
  public static void removeStaleLocks(Instance instance) throws IOException {
    PostgresLayout layout = PostgresLayout.of(instance);
    Path lock = layout.data().resolve("postmaster.pid");
    List<String> lines =
        new ArrayList<>(
            Files.exists(lock) ? Files.readAllLines(lock, StandardCharsets.ISO_8859_1) : List.of());
    if (lines.isEmpty() || !lines.getFirst().matches("-?\\d+")) {
      Files.deleteIfExists(lock);
    } else if (isServer(lines.getFirst().replace("-", ""), layout.data())) {
      return;
    } else {
      // Above the highest that Linux gives.
      lines.set(0, "4194305");
      Files.write(lock, lines, StandardCharsets.ISO_8859_1);
    }
    Directories.deleteAll(layout.sockets(), ".s.PGSQL.");
  }

  private static boolean isServer(String pid, Path data) {
    try {
      return Files.isSameFile(Path.of("/proc", pid, "cwd"), data);
    } catch (IOException e) {
      return false;
    }
  }
}
