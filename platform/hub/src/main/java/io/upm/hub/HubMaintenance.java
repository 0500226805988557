package io.upm.hub;

import io.upm.hub.api.AuditTrail.Intent;
import io.upm.hub.audit.AuditMaintenance;
import io.upm.hub.identity.CurrentCredentials;
import io.upm.hub.identity.RestoredSessions;
import io.upm.hub.store.MaintenanceFailure;
import io.upm.hub.store.StoreArchive;
import io.upm.hub.store.StoreMigration;
import io.upm.hub.store.StoreRestore;
import io.upm.hub.store.StoreSettings;
import io.upm.hub.tickets.RestoredTickets;
import io.upm.hub.workflows.run.RestoredRuns;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;

/**
 * Backs up, restores and migrates the hub's data. {@code upm hub} runs it in a Pod of its own, so
 * it works whether or not the hub is running.
 */
final class HubMaintenance {
  private static final Duration IDLE_LIMIT = Duration.ofMinutes(1);

  private final StoreSettings store;
  private final Consumer<String> report;

  HubMaintenance(StoreSettings store, Consumer<String> report) {
    this.store = store;
    this.report = report;
  }

  /** Runs a command, and returns the exit code. A backup is written to and read from a stream. */
  int run(List<String> arguments, InputStream input, OutputStream output)
      throws InterruptedException {
    try {
      switch (String.join(" ", arguments)) {
        case "idle" -> idle();
        case "backup" -> backUp(output);
        case "restore" -> restore(input);
        case String line when line.matches("migrate \\d{1,9}") ->
            migrate(Duration.ofSeconds(Long.parseLong(arguments.getLast())));
        default -> {
          report.accept(
              "Use no argument to run the hub, or backup, restore, migrate SECONDS or idle.");
          return 2;
        }
      }
      return 0;
    } catch (IOException | RuntimeException e) {
      report.accept(MaintenanceFailure.describe(e));
      return 1;
    }
  }

  /** Keeps the Pod alive while commands run in it, and ends it if the CLI doesn't. */
  private static void idle() throws InterruptedException {
    for (long seconds = 0; seconds < IDLE_LIMIT.toSeconds(); ) {
      Thread.sleep(Duration.ofSeconds(1));
      seconds = ProcessHandle.allProcesses().count() > 1 ? 0 : seconds + 1;
    }
  }

  void backUp(OutputStream backup) throws IOException {
    try (StoreArchive archive =
        StoreArchive.of(store, Instant.now().truncatedTo(ChronoUnit.SECONDS))) {
      report.accept(AuditMaintenance.describe(archive));
      archive.writeTo(backup);
    }
  }

  void restore(InputStream backup) {
    try (StoreArchive archive = StoreArchive.read(backup)) {
      Instant time = archive.time();
      report.accept(AuditMaintenance.describe(archive));
      var replaced = new ArrayList<CurrentCredentials>();
      long rows =
          StoreRestore.replace(
              store,
              archive,
              current -> {
                if (AuditMaintenance.continues(current, archive)) {
                  replaced.add(new CurrentCredentials(current));
                }
              },
              restored -> {
                String summary = "Restore the hub's data from the backup of %s.".formatted(time);
                AuditMaintenance.continueChain(
                    archive, restored, Intent.inHub("hub.restore", "hub", summary, ""));
                RestoredSessions.endAll(restored);
                replaced.forEach(credentials -> credentials.applyTo(restored));
                RestoredTickets.skipNumbers(restored);
                int runs = RestoredRuns.suspend(restored, time, Instant.now());
                if (runs > 0) {
                  report.accept(
                      "Runs that were open in the backup are cancelled: %d. They may have made further changes, so check their databases."
                          .formatted(runs));
                }
              });
      report.accept("%d rows were restored from the backup of %s.".formatted(rows, time));
    }
  }

  void migrate(Duration timeout) {
    new StoreMigration(store, new MigrationSteps(), report)
        .run(timeout)
        .ifPresentOrElse(
            rows -> report.accept("%d rows were moved to MySQL, and verified.".formatted(rows)),
            () -> report.accept("The data have already been moved to MySQL."));
  }

  private final class MigrationSteps implements StoreMigration.Steps {
    @Override
    public void drain(Handle sqlite) {
      AuditMaintenance.drain(sqlite);
    }

    @Override
    public void verify(StoreArchive source, Handle copy) {
      report.accept(AuditMaintenance.describe(source));
      AuditMaintenance.continueChain(
          source,
          copy,
          Intent.inHub("hub.migrate", "hub", "Move the hub's data from SQLite to MySQL.", ""));
    }
  }
}
