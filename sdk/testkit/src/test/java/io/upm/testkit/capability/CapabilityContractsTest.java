package io.upm.testkit.capability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.spi.capability.ActivityCapability;
import io.upm.spi.capability.Capability;
import io.upm.spi.capability.Capability.Kind;
import io.upm.spi.capability.UpgradeCheckCapability;
import io.upm.spi.instance.AgentContext;
import io.upm.testkit.engine.TestUnit;
import io.upm.testkit.paper.Paper;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.opentest4j.TestAbortedException;

/** Tests which contracts run. Real plugins, also broken ones, test the contracts themselves. */
class CapabilityContractsTest {
  private static final class PaperWithActivity extends Paper {
    @Override
    public List<Capability> capabilities(AgentContext context) {
      return List.of(ActivityCapability.readOnly(), UpgradeCheckCapability.of((_, _) -> "Fine."));
    }
  }

  private static final class NoRecords implements Workload {
    @Override
    public void write(TestUnit unit, int number) {}

    @Override
    public List<Integer> read(TestUnit unit) {
      return List.of();
    }
  }

  private abstract static class WithPlainWorkload extends CapabilityContracts {
    WithPlainWorkload() {
      super(PaperWithActivity::new);
    }

    @Override
    protected Optional<Workload> workload() {
      return Optional.of(new NoRecords());
    }
  }

  @Test
  void aCapabilityWithoutAWorkloadFailsEvenWithoutAnImage() {
    var contracts = new CapabilityContracts(PaperWithActivity::new) {};

    assertThatThrownBy(contracts::upgradeCheck)
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("capability upgradeCheck", "supplies no workload", "of Workload");
  }

  @Test
  void theFailureNamesTheInterfaceThatTheWorkloadLacks() {
    var contracts = new WithPlainWorkload() {};

    assertThatThrownBy(contracts::activity)
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("capability activity", "of ActivityWorkload");
  }

  @Test
  void withoutAnImageAContractIsSkippedAndSaysHowToRunIt() {
    var contracts = new WithPlainWorkload() {};

    assertThatThrownBy(contracts::upgradeCheck)
        .isInstanceOf(TestAbortedException.class)
        .hasMessageContaining("upm.engine.image");
  }

  @Test
  void onlyThePluginsCapabilitiesHaveChecksAndEachImageGetsThem() {
    var contracts =
        new WithPlainWorkload() {
          @Override
          protected List<String> images(Kind kind) {
            return List.of("paper:one", "paper:two");
          }
        };

    assertThat(contracts.backups()).isEmpty();
    assertThat(contracts.upgradeCheck().map(DynamicTest::getDisplayName))
        .satisfiesExactly(
            name -> assertThat(name).startsWith("upgradeCheck: ").endsWith("(paper:one)"),
            name -> assertThat(name).endsWith("(paper:two)"));
  }
}
