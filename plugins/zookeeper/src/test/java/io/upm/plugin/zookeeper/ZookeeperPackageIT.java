package io.upm.plugin.zookeeper;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.PackageContract;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Runs the contract tests that need the plugin's zip. */
@Tag("quick")
class ZookeeperPackageIT implements PackageContract {
  @Override
  public EnginePlugin plugin() {
    return new ZookeeperPlugin();
  }

  @Override
  public List<String> documentedManifests() {
    return List.of(ZookeeperContractTest.MANIFEST);
  }
}
