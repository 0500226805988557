package io.upm.plugin.mysql.engine;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.mysql.MysqlDataLayout;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.client.ServerRun;
import io.upm.plugin.mysql.client.UnsafeCrash;
import io.upm.plugin.mysql.engine.RelayLogRetention.Kept;
import io.upm.spi.action.RecoveryActions;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Checks how a server's last run ended, and turns that into options for its next start. */
final class ReplicaStart {
  private static final String LAST_RUN = "upm-last-run";

  private ReplicaStart() {}

  static List<String> prepare(Instance instance) throws IOException {
    MysqlDataLayout layout = MysqlDataLayout.of(instance);
    // A standalone server has no other copy that its data could differ from.
    boolean crashedUnsafely =
        MysqlEngine.sharesData(instance.mode()) && CrashMarker.recordLastRun(layout);
    var relayLog = new RelayLogRetention(layout);
    boolean mayKeep =
        MysqlEngine.replicates(instance.mode())
            && !crashedUnsafely
            && !RecoveryActions.isTemporary(instance);
    Kept kept = mayKeep ? relayLog.prepareStart() : relayLog.discard();
    RelaxedDurability.clear(layout);

    var options = new ArrayList<String>();
    if (kept != Kept.NOTHING) {
      options.add("--relay-log-recovery=OFF");
    }
    Optional<UnsafeCrash> crash = CrashMarker.read(layout);
    if (crash.isPresent()) {
      options.add("--report-user=" + crash.get().label());
    } else if (instance.mode().equals(MysqlEngine.SEMI_SYNC)) {
      options.add("--report-user=" + recordRun(layout).label());
      if (kept == Kept.IN_SYNC_RELAY_LOG) {
        options.add("--loose-rpl-semi-sync-replica-enabled=ON");
      }
    }
    return options;
  }

  private static ServerRun recordRun(MysqlDataLayout layout) throws IOException {
    Path file = layout.relayLogs().resolve(LAST_RUN);
    Optional<ServerRun> previous =
        Files.exists(file)
            ? ServerRun.parse(Files.readString(file, StandardCharsets.ISO_8859_1))
            : Optional.empty();
    ServerRun run = ServerRun.after(previous, ThreadLocalRandom.current().nextInt());
    try {
      Directories.write(file, run.label());
    } catch (IOException e) {
      // A full volume must not prevent the start. The next run then looks like a rollback.
    }
    return run;
  }
}
