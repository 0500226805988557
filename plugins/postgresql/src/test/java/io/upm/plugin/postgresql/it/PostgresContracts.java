package io.upm.plugin.postgresql.it;

import io.upm.spi.capability.Capability.Kind;
import io.upm.testkit.PluginUnderTest;
import io.upm.testkit.capability.CapabilityContracts;
import io.upm.testkit.capability.Workload;
import io.upm.testkit.engine.UnitPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The capabilities' contracts with their workload, for the real plugin and for broken ones. */
abstract class PostgresContracts extends CapabilityContracts {
  PostgresContracts(PluginUnderTest plugin) {
    super(plugin);
  }

  @Override
  protected Optional<Workload> workload() {
    return Optional.of(new PostgresWorkload());
  }

  @Override
  protected List<String> images(Kind kind) {
    return PostgresUnit.IMAGES.newestUnlessLong();
  }

  @Override
  protected UnitPlan adjust(UnitPlan plan, Kind kind) {
    return kind == Kind.IMPORT ? plan.withParameters(Map.of("wal_level", "logical")) : plan;
  }
}
