package io.upm.plugin.mysql.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kit.Directories;
import io.upm.plugin.mysql.MysqlEngine;
import io.upm.plugin.mysql.backup.MysqlSnapshots;
import io.upm.spi.action.ActionResult;
import io.upm.spi.action.ClonedServer;
import io.upm.spi.capability.SnapshotCapability;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Does what the storage driver and the agent do for a volume snapshot. */
final class SnapshotVolumes {
  static final Map<String, String> NEW_PASSWORDS =
      Map.of("root", "new admin", "replication", "new repl", "monitor", "new mon");

  private static final SnapshotCapability SNAPSHOTS = new MysqlSnapshots(InstantSource.system());

  private SnapshotVolumes() {}

  static Map<String, String> prepare(MysqlUnit source) {
    return SNAPSHOTS.prepare(new MysqlUnitContext(source));
  }

  /** Creates a standalone unit without data, which has its own passwords. */
  static MysqlUnit emptyUnit(String image, Map<String, String> settings) {
    return MysqlUnit.make(
        MysqlUnit.Plan.of(image, MysqlEngine.STANDALONE, 0).withAccounts(settings, NEW_PASSWORDS));
  }

  static MysqlUnit emptyClone(String image) {
    return emptyUnit(image, Map.of(ClonedServer.SETTING, "true"));
  }

  /** Copies the volume of a running server as it is at one moment. */
  static void snapshot(MysqlUnit source, Path snapshot) throws IOException {
    source.box().signal("STOP");
    try {
      copy(source.data(), snapshot);
    } finally {
      source.box().signal("CONT");
    }
  }

  /** Replaces a stopped unit's volume with one that was created from the snapshot. */
  static void provision(Path snapshot, MysqlUnit target) throws IOException {
    Directories.deleteAll(target.data(), "");
    copy(snapshot, copyOf(target));
    target.configure();
  }

  static Path copyOf(MysqlUnit unit) {
    return unit.data().resolve(SnapshotCapability.COPY);
  }

  static ActionResult restore(MysqlUnit target, @Nullable String omit, @Nullable String mask) {
    return SNAPSHOTS.restore(
        new SnapshotCapability.RestoreParameters(omit, mask), new MysqlUnitContext(target));
  }

  static void copy(Path from, Path to) throws IOException {
    Process copy =
        new ProcessBuilder("cp", "-aT", "--sparse=always", from.toString(), to.toString())
            .inheritIO()
            .start();
    assertThat(copy.onExit().join().exitValue()).isZero();
  }
}
