package io.upm.plugin.proxysql;

import io.upm.plugin.proxysql.sync.ProxysqlSync;
import io.upm.spi.EnginePlugin;
import io.upm.testkit.EnginePage;
import io.upm.testkit.EnginePluginContract;
import io.upm.testkit.crd.TopologyCrd;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProxysqlContractTest extends EnginePluginContract {
  static final String MANIFEST =
"""
apiVersion: upm.syntropycloud.io/v1alpha1
kind: ProxysqlSync
metadata:
  name: orders-proxy
spec:
  proxysql:
    - {name: orders-proxy-0, host: orders-proxy-0.orders-proxy-headless-svc.default.svc, port: 6032}
  secret: {name: orders-secret}
  mysqlReplication: orders
  rule: {filter: [root], pattern: "%"}
""";

  @Override
  public EnginePlugin plugin() {
    return new ProxysqlPlugin();
  }

  @Override
  public List<String> documentedManifests() {
    return List.of(MANIFEST);
  }

  @Test
  void referenceAndCrdAreUpToDate() {
    TopologyCrd.assertUpToDate(Path.of("crds"), new ProxysqlSync().descriptor());
    EnginePage.assertUpToDate(Path.of("..", "..", "docs", "reference", "proxysql.md"), plugin());
  }
}
