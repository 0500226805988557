package io.upm.plugin.postgresql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.PostgresLayout;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.archive.SavedSlots;
import io.upm.plugin.postgresql.archive.SummarizerWatch;
import io.upm.plugin.postgresql.client.Passfile;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.plugin.postgresql.config.SettingsFile;
import io.upm.plugin.postgresql.live.DerivedSettings;
import io.upm.plugin.postgresql.live.PostgresLiveSettings;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/** Prepares the files that the server needs before it starts. */
public final class ServerStart {
  private static final Duration ORPHAN_EXIT_TIMEOUT = Duration.ofSeconds(5);

  private ServerStart() {}

  /** Writes the files that the configuration includes, and returns the server's command. */
  public static ProcessSpec prepare(Instance instance, Accounts accounts) {
    PostgresLayout layout = PostgresLayout.of(instance);
    Passfile.write(instance, accounts);
    FileWork.run(
        "the server's files can't be prepared",
        () -> {
          Files.createDirectories(layout.settings());
          SettingsFile.write(
              layout.liveSettings(),
              SavedSlots.readFrom(layout.data())
                  .requiredOverrides(SettingsFile.read(layout.configuration())));
          SettingsFile.write(layout.synchronizedStandbySlots(), Map.of());
          DerivedSettings.writeForStart(instance);
          PostgresLiveSettings.writeHostRules(instance, accounts);
          // Kubernetes makes a volume's files accessible to its fsGroup, and the server refuses
          // such permissions.
          if (Files.exists(layout.data())) {
            Files.setPosixFilePermissions(
                layout.data(), PosixFilePermissions.fromString("rwx------"));
          }
          removeStaleLocks(instance);
          SummarizerWatch.renamePartialSegments(instance);
        });
    var arguments =
        new ArrayList<>(
            List.of("-D", layout.data().toString(), "--config_file=" + layout.configuration()));
    arguments.addAll(pinnedSettings(instance));
    return PostgresPrograms.of(instance).spec("postgres", arguments);
  }

  /** Returns the settings for the command line, which ALTER SYSTEM can't override. */
  private static List<String> pinnedSettings(Instance instance) {
    var options = new ArrayList<String>();
    if (ArchiveSettings.of(instance).isEnabled()) {
      // The server's own archiver would release WAL files before the agent has stored them.
      options.addAll(List.of("--archive_mode=always", "--archive_command=", "--archive_library="));
    }
    if (PostgresEngine.isReplicated(instance.mode())) {
      // Every server starts as a standby, and is promoted through a session.
      options.add("--hot_standby=on");
    }
    return options;
  }

  /**
   * After a crash, the lock files name a process id that may have been reused, for example by a
   * thread of the agent. Only that id is replaced. So the server still checks whether backends of
   * the previous run hold its shared memory, and refuses to start if they do.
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
      killOrphans(layout.data());
      // This is above the highest process id on Linux.
      lines.set(0, "4194305");
      Files.write(lock, lines, StandardCharsets.ISO_8859_1);
    }
    Directories.deleteAll(layout.sockets(), ".s.PGSQL.");
  }

  /**
   * A backend notices that its postmaster has died only when it next waits, and until then it
   * blocks the start. All processes of a server have its data directory as their working directory.
   */
  private static void killOrphans(Path data) {
    List<ProcessHandle> orphans =
        ProcessHandle.allProcesses().filter(process -> isBackend(process, data)).toList();
    orphans.forEach(ProcessHandle::destroyForcibly);
    long deadline = System.nanoTime() + ORPHAN_EXIT_TIMEOUT.toNanos();
    // If one survives the timeout, the server refuses to start, and is started again.
    while (orphans.stream().anyMatch(process -> isServer(Long.toString(process.pid()), data))
        && System.nanoTime() - deadline < 0) {
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }

  private static boolean isBackend(ProcessHandle process, Path data) {
    return isServer(Long.toString(process.pid()), data)
        && process.info().command().filter(program -> program.endsWith("/postgres")).isPresent();
  }

  private static boolean isServer(String pid, Path data) {
    try {
      return Files.isSameFile(Path.of("/proc", pid, "cwd"), data);
    } catch (IOException e) {
      return false;
    }
  }
}
