package io.upm.plugin.redis;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.PackageContract;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** That part of the contract which takes the plugin's zip. */
@Tag("quick")
class RedisPackageIT implements PackageContract {
  @Override
  public EnginePlugin plugin() {
    return new RedisPlugin();
  }

  @Override
  public List<String> documentedManifests() {
    return List.of(RedisDocumented.replication(), RedisDocumented.cluster());
  }
}
