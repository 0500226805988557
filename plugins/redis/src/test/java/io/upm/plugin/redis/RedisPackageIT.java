package io.upm.plugin.redis;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.PackageContract;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Runs the contract tests that need the plugin's zip. */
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
