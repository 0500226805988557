package io.upm.plugin.redis;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.ConfigContract;
import io.upm.testkit.DescriptorContract;
import io.upm.testkit.LifecycleContract;
import io.upm.testkit.LiveContract;
import io.upm.testkit.MetricsContract;
import io.upm.testkit.StateContract;
import java.util.Map;

/** Runs the contracts one by one, because the module's only report belongs to the Redis plugin. */
class SentinelContractTest
    implements DescriptorContract,
        ConfigContract,
        LifecycleContract,
        MetricsContract,
        LiveContract,
        StateContract {
  @Override
  public EnginePlugin plugin() {
    return new SentinelPlugin();
  }

  @Override
  public Map<String, String> settings() {
    return Map.of("REDIS_REPLICATION_NAME", "db");
  }
}
