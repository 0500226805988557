package io.upm.testkit.capability;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.PluginException;
import io.upm.spi.action.UpgradeActions;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Health;
import io.upm.testkit.engine.TestUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The contract of the upgrade check: whatever it answers, it only reads. */
final class UpgradeCheckContract {
  private static final String UNSUPPORTED = "9999.0.0";

  private UpgradeCheckContract() {}

  static List<CapabilityCheck> checks() {
    return List.of(
        new CapabilityCheck(
            "it changes nothing, and refuses an unsupported version",
            UpgradeCheckContract::changesNothing));
  }

  private static void changesNothing(ContractBench bench) throws Exception {
    TestUnit unit = bench.runningUnit("source");
    List<Integer> records = bench.write(unit);
    Optional<EngineVersion> dataVersion = unit.lifecycle().dataVersion(unit.instance());

    assertThat(refusal(bench, unit, unit.instance().version().toString()))
        .as("the refusal of the running version")
        .isEmpty();
    // Another series may be refused, such as an older one.
    for (EngineSeries series : unit.plugin().descriptor().series()) {
      var _ = refusal(bench, unit, series.since().toString());
    }
    assertThat(refusal(bench, unit, UNSUPPORTED))
        .as("the refusal of the unsupported version %s", UNSUPPORTED)
        .isPresent();

    bench.assertRecords("The checked server", unit, records);
    List<Integer> all = ContractBench.both(records, bench.write(unit));
    assertThat(unit.probe().facts()).as("the health facts").doesNotContainKey(Health.PREPARED_FOR);
    assertThat(unit.lifecycle().dataVersion(unit.instance()))
        .as("the version of the data")
        .isEqualTo(dataVersion);
    unit.stop();
    unit.start();
    bench.assertRecords("The checked server, after a restart,", unit, all);
  }

  private static Optional<String> refusal(ContractBench bench, TestUnit unit, String version) {
    try {
      bench.call(unit, UpgradeActions.CHECK, Map.of(UpgradeActions.VERSION, version));
      return Optional.empty();
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER) {
        throw e;
      }
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
