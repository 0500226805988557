package io.upm.runtime.unit;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.api.StoragePolicySpec;
import io.upm.runtime.agent.ContainerFindings;
import org.junit.jupiter.api.Test;

class VolumePolicyTest {
  @Test
  void aVolumeGrowsByOneStepOfItsFileSystem() {
    var policy = new StoragePolicySpec("1Ti", null, null, null);
    assertThat(
            VolumePolicy.neededSize(policy, new ContainerFindings.DiskSpace(100L << 30, 21L << 30)))
        .isEmpty();
    assertThat(
            VolumePolicy.neededSize(policy, new ContainerFindings.DiskSpace(100L << 30, 19L << 30)))
        .contains("125Gi");
    assertThat(VolumePolicy.neededSize(policy, new ContainerFindings.DiskSpace(100L << 30, 0)))
        .contains("125Gi");
  }
}
