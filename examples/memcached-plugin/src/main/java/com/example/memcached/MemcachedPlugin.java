package com.example.memcached;

import io.upm.plugin.kit.ParameterTable;
import io.upm.spi.EnginePlugin;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.SelfTestProfile;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.engine.Volume;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.ShellRequest;
import java.util.Map;
import java.util.Optional;

/** Memcached has independent units without accounts, replication or persistent data. */
public final class MemcachedPlugin implements EnginePlugin {
  static final Port PORT = new Port("memcache", 11211, true);
  static final Limits MINIMUM = new Limits(192L << 20, 50);
  static final ParameterCatalog PARAMETERS =
      ParameterCatalog.of(ParameterTable.read(MemcachedPlugin.class));

  @Override
  public EngineDescriptor descriptor() {
    return EngineDescriptor.of("memcached", "Memcached")
        .series(EngineSeries.of("1.6", "1.6", "1.7", "registry.example.com/memcached:{version}"))
        .port(PORT)
        .volume(new Volume("data", Volume.Purpose.DATA, true))
        .userId(11211)
        .minimum(MINIMUM)
        .build();
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return PARAMETERS;
  }

  @Override
  public ConfigRenderer config() {
    return new MemcachedConfig();
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    return new MemcachedLifecycle();
  }

  @Override
  public Optional<SetDefaults> unitSetDefaults() {
    String noMode = "";
    return Optional.of(
        new SetDefaults("1.6.18", noMode, noMode, new Limits(256L << 20, 100), /* tls= */ false));
  }

  @Override
  public Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    return Optional.of(
        new ConnectionProfile(
            "memcached",
            request.port(PORT),
            Map.of(ConnectionProfile.URI, "memcached://" + request.address(PORT)),
            /* requiresLogin= */ false,
            /* requiresTls= */ false));
  }

  @Override
  public Optional<ClientShell> shell(ShellRequest request) {
    String script =
        "{ cat; echo quit; } | sed -u 's/$/\\r/' | nc 127.0.0.1 "
            + MemcachedLifecycle.port(request.instance());
    return Optional.of(ClientShell.of(script, Map.of(), Map.of()));
  }

  @Override
  public Optional<SelfTestProfile> selfTest() {
    return Optional.of(
        SelfTestProfile.of(
            "set rows 0 0 1\n-",
            new SelfTestProfile.Write("{rows}", "append rows 0 0 10\n {row}", "STORED"),
            "get rows"));
  }
}
