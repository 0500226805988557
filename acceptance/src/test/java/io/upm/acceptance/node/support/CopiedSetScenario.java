package io.upm.acceptance.node.support;

import static io.upm.acceptance.node.support.StandbySite.SET;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A set's manifests, with their namespace and BackupStore, are applied in a second cluster too. */
public abstract class CopiedSetScenario {
  private static final String UNIT = SET + "-0";

  private final String engine;

  protected CopiedSetScenario(String engine) {
    this.engine = engine;
  }

  @Test
  public void theCopyStaysOutUntilItHasItsOwnPrefix(@TempDir Path bucket) throws IOException {
    String second = System.getenv().getOrDefault("UPM_SECOND_KUBECONFIG", "");
    Assumptions.assumeFalse(second.isEmpty(), "UPM_SECOND_KUBECONFIG names no second cluster");
    String namespace = "acceptance-copied-" + engine;
    var original = new StandbySite(System.getenv("UPM_KUBECONFIG"), namespace, engine, 1);
    try (var store = HostStore.start(original.cluster.client.getMasterUrl().getHost(), bucket);
        var _ = original;
        var copy = new StandbySite(second, namespace, engine, 1)) {
      original.createSource(store);
      store.declareIn(copy.cluster);
      copy.create(SET, 1);
      copy.awaitReady();

      awaitStatus(original, "This set owns the backup folder");
      awaitStatus(copy, "belongs to a set in another cluster");
      awaitStatus(copy, "this set doesn't own the backup folder");
      assertThat(isShared(original)).isTrue();
      copy.tool.runInProcess("backup", SET).expect(1);
      original.tool.runInProcess("run", UNIT, "flush-log-archive", "--yes").expect(0);

      copy.cluster.edit("BackupStore", "s3", spec -> spec.put("prefix", "staging"));
      original.cluster.await("the original's warning ends", () -> !isShared(original));
      copy.cluster.await(
          "the copy is backed up",
          () ->
              !isShared(copy)
                  && copy.cluster.is("BackupSchedule", SET + "-backup", "LastBackupSucceeded"));
    }
  }

  private static void awaitStatus(StandbySite site, String text) {
    site.cluster.await(
        "the status says: " + text, Duration.ofSeconds(2), () -> site.status(SET).contains(text));
  }

  private static boolean isShared(StandbySite site) {
    return "BackupFolderShared"
        .equals(
            Cluster.condition(site.cluster.find("Unit", UNIT).orElseThrow(), "Healthy", "reason"));
  }
}
