package io.upm.plugin.redis.it;

import static java.util.Objects.requireNonNull;

import io.upm.plugin.redis.RedisImages;
import io.upm.plugin.redis.RedisPlugin;
import io.upm.plugin.redis.importing.ImportRelay;
import io.upm.spi.EnginePlugin;
import io.upm.spi.capability.Capability.Kind;
import io.upm.testkit.capability.CapabilityContracts;
import io.upm.testkit.capability.Workload;
import io.upm.testkit.engine.TestUnit;
import io.upm.testkit.engine.UnitPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.junit.jupiter.api.AfterEach;

/** Runs the capabilities' contracts with Redis and with Valkey. */
class RedisCapabilitiesIT extends CapabilityContracts {
  private static final Map<EnginePlugin, Integer> RELAY_PORTS = new WeakHashMap<>();

  private final List<Process> forwarders = new ArrayList<>();

  RedisCapabilitiesIT() {
    super(RedisCapabilitiesIT::newPlugin);
  }

  /** All plugins run in this JVM, so the import's relay of each needs a port of its own. */
  private static EnginePlugin newPlugin() {
    try (var free = new ServerSocket(0)) {
      var plugin = new RedisPlugin(new ImportRelay(new InetSocketAddress(free.getLocalPort())));
      RELAY_PORTS.put(plugin, free.getLocalPort());
      return plugin;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  protected void equip(TestUnit unit) throws IOException {
    int port = requireNonNull(RELAY_PORTS.get(unit.plugin()));
    forwarders.add(ImportingSet.forwardRelayPort(unit.box(), port));
  }

  @AfterEach
  void stopForwarders() {
    forwarders.forEach(ImportingSet::stopForwarder);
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
