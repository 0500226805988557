package io.upm.plugin.redis.it;

import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.RedisPlugin;
import io.upm.spi.capability.Capability.Kind;
import io.upm.testkit.capability.CapabilityContracts;
import io.upm.testkit.capability.Workload;
import io.upm.testkit.engine.UnitPlan;
import java.util.List;
import java.util.Optional;

/** Runs the capabilities' contracts with Redis and with Valkey. */
class RedisCapabilitiesIT extends CapabilityContracts {
  RedisCapabilitiesIT() {
    super(RedisPlugin::new);
  }

  @Override
  protected Optional<Workload> workload() {
    return Optional.of(new RedisWorkload());
  }

  @Override
  protected List<String> images(Kind kind) {
    return RedisImages.newestUnlessLong();
  }

  @Override
  protected UnitPlan adjust(UnitPlan plan, Kind kind) {
    return plan.withVersion(RedisImages.version(plan.image()));
  }
}
