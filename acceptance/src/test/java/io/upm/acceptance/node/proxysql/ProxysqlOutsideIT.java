package io.upm.acceptance.node.proxysql;

import static io.upm.acceptance.node.support.ProxiedSet.ask;

import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Manifests;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** ProxySQL in front of MySQL servers that have no Unit, and that UPM knows only by host name. */
@Tag("proxysql")
@Tag("mysql")
@Tag("side-by-side")
@NeedsProxysql
class ProxysqlOutsideIT {
  private static final String HOSTS = "acceptance-proxysql-hosts";
  private static final String HOSTNAME = "SELECT substring_index(@@hostname, '.', 1)";

  @Test
  void followsASwitchoverOfExternalServers() {
    try (var databases = Cluster.inNamespace(HOSTS);
        var cluster = Cluster.inNamespace("acceptance-proxysql-outside")) {
      databases.apply(Manifests.secret("host-secret"));
      databases.apply(
          Manifests.file(
                  "unitset.yaml", "name", "host", "version", "8.4.2", "units", "2", "mode", "none")
              .replace("  topology:\n    mode: none\n", "")
              .replace("  env:\n", "  env:\n    - {name: ARCH_MODE, value: rpl_async}\n"));
      cluster.apply(Manifests.secret("outside-secret"));
      cluster.apply(
          """
          apiVersion: v1
          kind: Secret
          metadata: {name: gate-secret}
          stringData: {proxysql: change-me-1}
          ---
          apiVersion: upm.syntropycloud.io/v1alpha2
          kind: UnitSet
          metadata: {name: gate}
          spec:
            type: proxysql
            version: "2.7.1"
            units: 1
            resources:
              requests: {cpu: 100m, memory: 256Mi}
              limits: {memory: 512Mi}
            storages:
              - {name: data, mountPath: /DATA_MOUNT, size: 1Gi}
            secret: {name: gate-secret, mountPath: /SECRET_MOUNT}
            topology:
              mode: proxy
              backend: {name: outside, secret: outside-secret, user: root}
          """);
      databases.awaitReady("host", 2);
      cluster.apply(
          """
          apiVersion: upm.syntropycloud.io/v1alpha1
          kind: MysqlReplication
          metadata: {name: outside}
          spec:
            mode: rpl_async
            secret: {name: outside-secret, mysql: root, replication: repl}
            source: {name: left, host: host-0.host-headless-svc.%1$s, port: 3306}
            replica:
              - {name: right, host: host-1.host-headless-svc.%1$s, port: 3306}
            service: {type: ClusterIP}
          """
              .formatted(HOSTS));
      cluster.awaitReady("gate", 1);
      cluster.await("the proxy leads to host-0", () -> serverBehindProxy(cluster).equals("host-0"));

      cluster.edit(
          "MysqlReplication",
          "outside",
          spec -> {
            Object source = spec.get("source");
            spec.put("source", ((List<?>) spec.get("replica")).getFirst());
            spec.put("replica", List.of(source));
          });
      cluster.await("the proxy leads to host-1", () -> serverBehindProxy(cluster).equals("host-1"));
    }
  }

  private static String serverBehindProxy(Cluster cluster) {
    return ask(() -> connect(cluster.podAddress("gate-0")), HOSTNAME);
  }

  private static Connection connect(String host) throws SQLException {
    var login = new Properties();
    login.putAll(Map.of("user", "root", "password", Manifests.PASSWORD));
    return new com.mysql.cj.jdbc.NonRegisteringDriver()
        .connect(
            "jdbc:mysql://%s:6033/?sslMode=REQUIRED&connectTimeout=3000".formatted(host), login);
  }
}
