package io.upm.plugin.pgbouncer;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.EnginePage;
import io.upm.testkit.EnginePluginContract;
import io.upm.testkit.crd.TopologyCrd;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class PgbouncerContractTest extends EnginePluginContract {
  static final String MANIFEST =
"""
apiVersion: upm.syntropycloud.io/v1alpha1
kind: PgbouncerSync
metadata:
  name: orders-proxy
spec:
  pgbouncer:
    - {name: orders-proxy-0, host: orders-proxy-0.orders-proxy-headless-svc.default.svc, port: 6432}
  postgresReplication: orders
  secret: {name: orders-proxy-secret, user: pgbouncer_admin}
  postgresSecret: {name: orders-secret, user: postgres}
  authRole: upm_pooler_orders
""";

  @Override
  public EnginePlugin plugin() {
    return new PgbouncerPlugin();
  }

  @Override
  public List<String> documentedManifests() {
    return List.of(MANIFEST);
  }

  @Test
  void referenceAndCrdAreUpToDate() {
    TopologyCrd.assertUpToDate(Path.of("crds"), new PgbouncerSync().descriptor());
    EnginePage.assertUpToDate(Path.of("..", "..", "docs", "reference", "pgbouncer.md"), plugin());
  }
}
