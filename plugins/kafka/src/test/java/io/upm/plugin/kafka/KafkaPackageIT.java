package io.upm.plugin.kafka;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.PackageContract;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Runs the contract tests that need the plugin's zip. */
@Tag("quick")
class KafkaPackageIT implements PackageContract {
  @Override
  public EnginePlugin plugin() {
    return new KafkaPlugin();
  }

  @Override
  public List<String> documentedManifests() {
    return List.of(KafkaContractTest.MANIFEST);
  }
}
