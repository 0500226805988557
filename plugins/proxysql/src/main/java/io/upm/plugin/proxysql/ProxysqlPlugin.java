package io.upm.plugin.proxysql;

import io.upm.plugin.proxysql.engine.ProxysqlConfig;
import io.upm.plugin.proxysql.engine.ProxysqlLifecycle;
import io.upm.plugin.proxysql.engine.ProxysqlSetVariable;
import io.upm.plugin.proxysql.sync.ProxysqlSync;
import io.upm.spi.EnginePlugin;
import io.upm.spi.RuntimeContext;
import io.upm.spi.action.AgentAction;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.ProxyDescriptor;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.ShellRequest;
import io.upm.spi.topology.TopologyManager;
import java.util.List;
import java.util.Optional;

/** ProxySQL 2 and 3.0. */
public final class ProxysqlPlugin implements EnginePlugin {
  @Override
  public EngineDescriptor descriptor() {
    return ProxysqlEngine.DESCRIPTOR;
  }

  @Override
  public Optional<ProxyDescriptor> proxy() {
    return Optional.of(
        new ProxyDescriptor("mysql", "3.0.2", ProxysqlEngine.PROXY_MODE, /* persistent= */ true));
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
  public ConfigRenderer config() {
    return new ProxysqlConfig();
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    return new ProxysqlLifecycle(context);
  }

  @Override
  public List<AgentAction<?>> actions(AgentContext context) {
    return List.of(new ProxysqlSetVariable());
  }

  @Override
  public List<TopologyManager<?, ?>> topologies(RuntimeContext context) {
    return List.of(new ProxysqlSync());
  }
}
