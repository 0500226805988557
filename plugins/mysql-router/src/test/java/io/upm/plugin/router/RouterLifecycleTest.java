package io.upm.plugin.router;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner.Result;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RouterLifecycleTest {
  private static final String OWN = "orders-readwrite.shop.svc";
  private static final String BY_CONVENTION = "orders-replication-readwrite.shop.svc";
  private static final Instance ROUTER = RouterInstances.with(RouterInstances.USUAL);
  private static final RouterVersion VERSION =
      new RouterVersion(
          (_, _, _) -> new Result(0, "MySQL Router  Ver 9.7.4-1 for Linux on x86_64"));

  @Test
  void reportsTheVersionOnlyWhileTheRouterRuns() {
    assertThat(VERSION.addTo(Health.notReady("no route"), ROUTER).facts())
        .containsEntry(Health.RUNNING_VERSION, "9.7.4");
    assertThat(VERSION.addTo(Health.down("stopped"), ROUTER).facts()).isEmpty();
  }

  @Test
  void waitsForAServiceAndNamesThoseThatWouldDo() {
    assertThat(knowing(Map.of()).awaits(ROUTER).map(Health::reason))
        .contains(
            "MYSQL_SERVICE_NAME is \"orders\", but namespace shop has no Service orders-readwrite"
                + " or orders-replication-readwrite: name a UnitSet of MySQL with spec.topology, or"
                + " apply its replication object");
  }

  @Test
  void leadsToTheObjectThatIsNamedByConvention() {
    Instance router =
        RouterInstances.with(Map.of("MYSQL_SERVICE_NAME", "orders", "MYSQL_PORT", "3307"));

    assertThat(command(router, Map.of(BY_CONVENTION, "10.0.0.1")))
        .contains(
            "--routing:read_write.destinations=" + BY_CONVENTION + ":3307",
            "--routing:x_read_write.destinations=" + BY_CONVENTION + ":33060",
            "--routing:read_only.destinations=orders-replication-readonly.shop.svc:3307",
            "--routing:read_write.bind_address=0.0.0.0");
  }

  @Test
  void neverLeadsToAnotherDatabaseBesideTheSetsOwn() {
    assertThat(command(ROUTER, Map.of(OWN, "10.0.0.1", BY_CONVENTION, "10.0.0.2")))
        .contains("--routing:read_write.destinations=" + OWN + ":3306")
        .noneMatch(word -> word.contains("orders-replication"));
  }

  @Test
  void listensAtIpv6WhereServicesHaveIt() {
    assertThat(command(ROUTER, Map.of(OWN, "fd00::1")))
        .contains("--routing:read_write.bind_address=::");
  }

  private static List<String> command(Instance router, Map<String, String> addresses) {
    RouterLifecycle lifecycle = knowing(addresses);
    assertThat(lifecycle.awaits(router)).isEmpty();
    return lifecycle.start(router).command();
  }

  private static RouterLifecycle knowing(Map<String, String> addresses) {
    return new RouterLifecycle(
        host -> Optional.ofNullable(addresses.get(host)).map(InetAddress::ofLiteral), VERSION);
  }
}
