package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recovery into a set whose volume is nearly full is refused, and works once there is space. */
public abstract class RecoverySpaceScenario {
  private final String engine;
  private final String backup;

  /**
   * @param backup the value of {@code spec.backup}
   */
  protected RecoverySpaceScenario(String engine, String backup) {
    this.engine = engine;
    this.backup = backup;
  }

  @Test
  public void aFullVolumeGetsOneMessageWhoseAdviceWorks(@TempDir Path directory)
      throws IOException {
    try (var set = new RecoverableSet("acceptance-recover-space", engine, 1, directory);
        var volumes = new SmallVolumes(set.cluster, NodeFaults.ofClusterUnderTest(), 2)) {
      set.create(
          "storageSize: 4Gi, storageClassName: %s, backup: %s"
              .formatted(SmallVolumes.STORAGE_CLASS, backup));
      set.createTable("items", 100);
      set.sql("shop", "DROP TABLE items");
      volumes.fillExcept("orders-0", 350L << 20);

      assertThat(set.recoverTable("items").expect(1).err())
          .contains(
              "The data volume of orders-0 has", "free some disk space", "No data were changed")
          .doesNotContain("Step 3");
      assertThat(set.tablesLike("items")).isEmpty();

      volumes.free();
      set.recoverTable("items").expect(0);
      assertThat(set.count("items")).isEqualTo(100);
      set.assertNothingIsLeft();
    }
  }
}
