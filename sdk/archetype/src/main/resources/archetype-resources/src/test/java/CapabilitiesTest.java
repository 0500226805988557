package ${package};

import io.upm.testkit.capability.CapabilityContracts;

/**
 * Runs the contract of each capability that the plugin declares, in the image of RunningEngineTest.
 * When you declare one, override {@code workload()} to write and read records.
 */
class CapabilitiesTest extends CapabilityContracts {
  CapabilitiesTest() {
    super(new TckTest());
  }
}
