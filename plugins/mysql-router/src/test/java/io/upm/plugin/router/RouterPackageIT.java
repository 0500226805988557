package io.upm.plugin.router;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.PackageContract;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/** That part of the contract which takes the plugin's zip. */
@Tag("quick")
class RouterPackageIT implements PackageContract {
  @Override
  public EnginePlugin plugin() {
    return new MysqlRouterPlugin();
  }

  @Override
  public Map<String, String> settings() {
    return RouterInstances.USUAL;
  }
}
