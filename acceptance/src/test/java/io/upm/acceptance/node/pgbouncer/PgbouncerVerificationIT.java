package io.upm.acceptance.node.pgbouncer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.acceptance.node.support.GrowthScenario;
import io.upm.acceptance.node.support.ProxiedSet;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests TLS from a client through PgBouncer to a new set. */
@Tag("side-by-side")
@Tag("pgbouncer")
@Tag("postgresql")
class PgbouncerVerificationIT {
  @Test
  void theProxyVerifiesTheDatabaseAndFollowsItsCa() throws Exception {
    try (ProxiedSet set =
        ProxiedSet.create(ProxiedSet.Kind.PGBOUNCER, "verification", manifest -> manifest)) {
      String primary = set.cluster.podAddress(set.primary());
      assertThatThrownBy(() ->
              set.connect(primary, 5432, ProxiedSet.USER, ProxiedSet.PASSWORD, "&sslmode=disable"))
          .hasMessageContaining("no encryption");

      String serverSecret = set.name + "-server-tls";
      String oldCa = GrowthScenario.secret(set.cluster, serverSecret, "ca.crt");
      // The paused proxies keep the old CA, so the new certificate is foreign to them.
      set.cluster.annotate("PgbouncerSync", set.proxy, "compose-operator/skip-reconcile", "true");
      set.cluster
          .client
          .secrets()
          .inNamespace(set.cluster.namespace)
          .withName(set.name + "-cluster-ca")
          .delete();
      set.cluster.await(
          "a new CA",
          () -> !oldCa.equals(GrowthScenario.secret(set.cluster, serverSecret, "ca.crt")));
      assertThat(GrowthScenario.secret(set.cluster, serverSecret, "verify-peers"))
          .isEqualTo("true");
      set.cluster.await(
          "the proxy refuses the server",
          Duration.ofSeconds(2),
          () -> refusesNewServerConnections(set));

      set.cluster.annotate("PgbouncerSync", set.proxy, "compose-operator/skip-reconcile", "false");
      set.cluster.await("the proxy accepts the new CA", () -> ProxiedSet.answers(set::connect));
      set.awaitHealthy();
      set.switchOver();
      set.cluster.await(
          "the proxy reaches the new primary", () -> ProxiedSet.answers(set::connect));
    }
  }

  private static boolean refusesNewServerConnections(ProxiedSet set) {
    ProxiedSet.ask(
        () ->
            set.connect(
                set.address(),
                6432,
                ProxiedSet.USER,
                ProxiedSet.PASSWORD,
                "&loginTimeout=5&socketTimeout=5"),
        "SELECT pg_terminate_backend(pg_backend_pid())");
    return set.proxyPods().stream()
        .map(pod ->
            set.cluster
                .client
                .pods()
                .inNamespace(set.cluster.namespace)
                .withName(pod)
                .inContainer("pgbouncer")
                .getLog())
        .anyMatch(log -> log.contains("certificate verify failed"));
  }
}
