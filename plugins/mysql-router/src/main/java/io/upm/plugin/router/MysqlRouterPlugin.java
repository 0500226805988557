package io.upm.plugin.router;

import io.upm.spi.EnginePlugin;
import io.upm.spi.capability.Capability;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.ParameterCatalog;
import io.upm.spi.engine.ConnectionProfile;
import io.upm.spi.engine.ConnectionRequest;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Mode;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.RequiredSetting;
import io.upm.spi.engine.SetDefaults;
import io.upm.spi.engine.Volume;
import io.upm.spi.instance.AgentContext;
import io.upm.spi.instance.EngineLifecycle;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The plugin for MySQL Router 8.0, 8.4 and 9. The router never logs in, so it has no accounts. */
public final class MysqlRouterPlugin implements EnginePlugin {
  /** The minimum for a router and its agent. */
  static final Limits MINIMUM = new Limits(256L << 20, 100);

  /** The user and group id of Oracle's image. */
  private static final int USER_ID = 999;

  private static final String IMAGE =
      "container-registry.oracle.com/mysql/community-router:{version}";

  private static final EngineDescriptor DESCRIPTOR =
      EngineDescriptor.of("mysql-router", "MySQL Router")
          // Earlier versions don't support all options in the rendered file.
          .series(EngineSeries.of("8.0", "8.0.32", "8.1", IMAGE))
          .series(EngineSeries.of("8.4", "8.4", "8.5", IMAGE))
          .series(EngineSeries.of("9.x", "9.0", "10.0", IMAGE))
          .port(RouterRoute.READ_WRITE.port())
          .port(RouterRoute.X_READ_WRITE.port())
          .port(RouterRoute.READ_ONLY.port())
          .volume(new Volume("data", Volume.Purpose.DATA, true))
          .mode(new Mode("standalone", 1, "", "Independent routers."))
          .userId(USER_ID)
          .minimum(MINIMUM)
          .build();

  @Override
  public EngineDescriptor descriptor() {
    return DESCRIPTOR;
  }

  @Override
  public ParameterCatalog parameters(EngineVersion version) {
    return RouterConfig.PARAMETERS;
  }

  /** The router follows the server's releases, of which 9.0 to 9.6 lasted a quarter each. */
  @Override
  public Optional<LocalDate> endOfLife(EngineVersion version) {
    YearMonth last =
        switch (version.at(0) + "." + version.at(1)) {
          case "8.0" -> YearMonth.of(2026, 4);
          case "8.4" -> YearMonth.of(2032, 4);
          case "9.7" -> YearMonth.of(2034, 4);
          default -> YearMonth.of(2024, 10).plusMonths(3L * version.at(1));
        };
    return Optional.of(last.atEndOfMonth());
  }

  /** The router passes TLS through to MySQL, so it needs no certificate. */
  @Override
  public Optional<SetDefaults> unitSetDefaults() {
    return Optional.of(new SetDefaults("8.4.10", "", "", MINIMUM, /* tls= */ false));
  }

  @Override
  public Optional<ConnectionProfile> connectionProfile(ConnectionRequest request) {
    Port port = RouterRoute.READ_WRITE.port();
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
            /* requiresTls= */ false));
  }

  @Override
  public List<RequiredSetting> requiredSettings(String mode) {
    return List.of(
        RequiredSetting.relatedSet(
            RoutedSet.NAME_VARIABLE,
            "The replicated database that these routers lead to.",
            "mysql",
            List.of("rpl_async", "rpl_semi_sync", "group_replication")));
  }

  @Override
  public ConfigRenderer config() {
    return new RouterConfig();
  }

  @Override
  public List<Capability> capabilities(AgentContext context) {
    return List.of();
  }

  @Override
  public EngineLifecycle lifecycle(AgentContext context) {
    return new RouterLifecycle(RouterLifecycle::lookUp, new RouterVersion(context.processes()));
  }
}
