package io.upm.runtime.backup;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.upm.api.Backup;
import io.upm.api.BackupSpec;
import io.upm.api.BackupStatus;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.TestManifests;
import io.upm.runtime.backup.BackupView.Candidate;
import io.upm.runtime.engine.BackupRemoval;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Backups for tests. */
final class BackupsForTest {
  static final Instant NOW = Instant.parse("2026-11-22T02:00:00Z");
  static final BackupRemoval REMOVAL = new BackupRemoval("shred", Set.of("source", "shelf"));
  static final Candidate SOURCE = new Candidate("orders-0", "orders", 0, true, true, "1.2.3");
  static final Candidate REPLICA = new Candidate("orders-1", "orders", 1, true, false, "1.2.3");

  private BackupsForTest() {}

  /** Returns a Backup of UnitSet orders. {@code more} adds spec fields in YAML flow style. */
  static Backup backup(String more) {
    var backup = new Backup();
    backup.setMetadata(
        new ObjectMetaBuilder()
            .withName("nightly")
            .withNamespace("shop")
            .withUid("0123456789abcdef")
            .withGeneration(1L)
            .withCreationTimestamp(NOW.toString())
            .build());
    backup.setSpec(
        TestManifests.SERIALIZATION.convertValue(
            TestManifests.tree(
                "{type: acme, action: copy, secretRef: {name: keys}, parameters: {shelf: top, how: slow}%s}"
                    .formatted(
                        (more.contains("unit:") ? "" : ", unitSet: orders")
                            + (more.isEmpty() ? "" : ", " + more))),
            BackupSpec.class));
    return backup;
  }

  static Backup with(Backup backup, @Nullable BackupStatus status) {
    backup.setStatus(status);
    return backup;
  }

  static BackupView view(Backup backup, Optional<GrpcCall> call, Candidate... units) {
    return view(backup, call, NOW, units);
  }

  static BackupView view(Backup backup, Optional<GrpcCall> call, Instant now, Candidate... units) {
    boolean over = backup.getStatus() != null && backup.getStatus().finished();
    return new BackupView(
        backup,
        List.of(),
        true,
        Optional.of(REMOVAL),
        List.of(units),
        over ? Optional.empty() : call,
        over ? call : Optional.empty(),
        now);
  }

  /** Returns the backup's GrpcCall in the given phase. */
  static GrpcCall call(Backup backup, GrpcCallStatus.Phase phase, Map<String, String> values) {
    GrpcCall call = BackupCalls.backupCall(backup, "orders-1", NOW);
    call.setStatus(
        new GrpcCallStatus(
            1L,
            phase,
            null,
            "it is said",
            NOW.toString(),
            phase.isTerminal() ? NOW.plusSeconds(60).toString() : null,
            1,
            "operation",
            "1.0.0",
            null,
            values,
            List.of(),
            null,
            List.of()));
    return call;
  }
}
