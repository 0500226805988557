package io.upm.plugin.proxysql;

import io.upm.plugin.proxysql.engine.ProxysqlConfig;
import io.upm.plugin.proxysql.engine.ProxysqlLifecycle;
import io.upm.plugin.proxysql.engine.ProxysqlRevisedDefaults;
import io.upm.plugin.proxysql.engine.ProxysqlSetVariable;
import io.upm.plugin.proxysql.sync.ProxysqlSync;
import io.upm.spi.EnginePlugin;
import io.upm.spi.RuntimeContext;
import io.upm.spi.action.AgentAction;
import io.upm.spi.capability.Capability;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.ProxyDescriptor;
import io.upm.spi.engine.RevisedDefault;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.ShellRequest;
import io.upm.spi.topology.TopologyManager;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** ProxySQL 2 and 3.0. */
public final class ProxysqlPlugin implements EnginePlugin {
  private static final String DEFAULT_VERSION = "3.0.11";

  @Override
  public EngineDescriptor descriptor() {
    return ProxysqlEngine.DESCRIPTOR;
  }

  @Override
  public Optional<ProxyDescriptor> proxy() {
    return Optional.of(
        new ProxyDescriptor(
            "mysql", DEFAULT_VERSION, ProxysqlEngine.PROXY_MODE, /* persistent= */ true));
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return ProxysqlConfig.catalog(version);
  }

  @Override
  public Optional<String> insteadOfParameter(String name, EngineVersion version) {
    return ProxysqlConfig.insteadOf(name, version);
  }

  @Override
  public Optional<ClientShell> shell(ShellRequest request) {
    return Optional.of(ProxysqlShell.of(request));
  }

  @Override
  public Optional<SetDefaults> unitSetDefaults() {
    return Optional.of(
        new SetDefaults(DEFAULT_VERSION, "", "", new Limits(512L << 20, 100), /* tls= */ true));
  }

  @Override
  public List<RevisedDefault> revisedDefaults() {
    return ProxysqlRevisedDefaults.all();
  }

  @Override
  public Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    Port port = ProxysqlEngine.CLIENT_PORT;
    String uri =
        "mysql://%s/%s"
            .formatted(request.address(port), ConnectionRequest.encode(request.database()));
    return Optional.of(
        new ConnectionProfile(
            "mysql",
            request.port(port),
            Map.of(
                ConnectionProfile.DATABASE,
                request.database(),
                ConnectionProfile.URI,
                uri,
                ConnectionProfile.JDBC_URL,
                "jdbc:" + uri + "?sslMode=REQUIRED"),
            /* requiresLogin= */ true,
            request.isEnabled("require_tls")));
  }

  @Override
  public ConfigRenderer config() {
    return new ProxysqlConfig();
  }

  @Override
  public List<Capability> capabilities(AgentContext context) {
    return List.of();
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    return new ProxysqlLifecycle(context);
  }

  @Override
  public List<AgentAction<?>> actions(AgentContext context) {
    return List.of(new ProxysqlSetVariable(), ProxysqlRevisedDefaults.affectedClients());
  }

  @Override
  public List<TopologyManager<?, ?>> topologies(RuntimeContext context) {
    return List.of(new ProxysqlSync());
  }
}
