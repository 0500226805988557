package io.upm.plugin.pgbouncer;

import io.upm.spi.EnginePlugin;
import io.upm.spi.Problem;
import io.upm.spi.RuntimeContext;
import io.upm.spi.action.AgentAction;
import io.upm.spi.capability.Capability;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.Account;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Mode;
import io.upm.spi.engine.ProxyDescriptor;
import io.upm.spi.engine.RevisedDefault;
import io.upm.spi.engine.Volume;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.ShellRequest;
import io.upm.spi.topology.TopologyManager;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** PgBouncer 1.24 to 1.26. */
public final class PgbouncerPlugin implements EnginePlugin {
  static final String PROXY_MODE = "proxy";
  static final Limits MINIMUM = new Limits(256L << 20, 100);
  static final Account ADMIN =
      new Account(
          "admin",
          "ADM_USER",
          "pgbouncer_admin",
          true,
          "Logs in to the admin console, which is the database pgbouncer.");

  /** PgBouncer's makers publish no image. */
  private static final String IMAGE = "ghcr.io/cloudnative-pg/pgbouncer:{version}";

  static final EngineDescriptor DESCRIPTOR =
      EngineDescriptor.of("pgbouncer", "PgBouncer")
          // Older versions lack KILL_CLIENT, which closes connections to a failed primary.
          .series(EngineSeries.of("1.24", "1.24", "1.25", IMAGE))
          .series(EngineSeries.of("1.25", "1.25", "1.26", IMAGE))
          .series(EngineSeries.of("1.26", "1.26", "1.27", IMAGE))
          .port(Pooler.READ_WRITE.port())
          .port(Pooler.READ_ONLY.port())
          .volume(new Volume("data", Volume.Purpose.DATA, true))
          .volume(new Volume("log", Volume.Purpose.LOG, false))
          .account(ADMIN)
          .mode(
              new Mode(
                  "standalone",
                  1,
                  "",
                  "Poolers that a PgbouncerSync of yours or POSTGRESQL_SERVICE_NAME configures."))
          .mode(
              new Mode(
                  PROXY_MODE,
                  1,
                  PgbouncerSync.KIND,
                  "Poolers that follow the database in spec.topology.backend."))
          .minimum(MINIMUM)
          .build();

  @Override
  public EngineDescriptor descriptor() {
    return DESCRIPTOR;
  }

  @Override
  public Optional<ProxyDescriptor> proxy() {
    return Optional.of(
        new ProxyDescriptor("postgresql", "1.26.1", PROXY_MODE, /* persistent= */ false));
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return PgbouncerConfig.catalog(version);
  }

  @Override
  public Optional<String> insteadOfParameter(String name, EngineVersion version) {
    return PgbouncerConfig.insteadOf(name, version);
  }

  @Override
  public List<Problem> misreadParameters(Map<String, String> values, EngineVersion version) {
    return PgbouncerConfig.misread(values, version);
  }

  @Override
  public List<RevisedDefault> revisedDefaults() {
    return PgbouncerRevisedDefaults.all();
  }

  @Override
  public List<AgentAction<?>> actions(AgentContext context) {
    return List.of(PgbouncerRevisedDefaults.affectedClients());
  }

  @Override
  public Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    return Optional.of(PgbouncerConnection.profile(request));
  }

  @Override
  public Optional<ClientShell> shell(ShellRequest request) {
    return Optional.of(PgbouncerShell.of(request));
  }

  @Override
  public ConfigRenderer config() {
    return new PgbouncerConfig();
  }

  @Override
  public List<Capability> capabilities(AgentContext context) {
    return List.of();
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    return new PgbouncerLifecycle(context);
  }

  @Override
  public List<TopologyManager<?, ?>> topologies(RuntimeContext context) {
    return List.of(new PgbouncerSync());
  }
}
