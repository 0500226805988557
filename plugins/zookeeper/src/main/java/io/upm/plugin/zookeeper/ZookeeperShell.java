package io.upm.plugin.zookeeper;

import io.upm.plugin.kit.client.LoginFiles;
import io.upm.spi.instance.ClientShell;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ShellRequest;
import java.nio.file.Path;
import java.util.Map;

/** Describes {@code zkCli}, which logs in with SASL, over TLS if the member has a certificate. */
final class ZookeeperShell {
  /**
   * The heap is small, because the client shares the server's memory limit. Its connection stays in
   * the Pod, so the certificate needn't have the name localhost.
   */
  private static final String SCRIPT =
      """
      if [ -z "${ZOOKEEPER_HOME:-}" ]; then
        for ZOOKEEPER_HOME in /apache-zookeeper-*-bin; do :; done
      fi
      tls=
      if [ -n "$CERTIFICATES" ]; then
        for file in ca.crt tls.crt; do cat "$CERTIFICATES/$file" 2>/dev/null; echo; done >trusted.pem
        tls="-Dzookeeper.client.secure=true -Dzookeeper.ssl.trustStore.location=trusted.pem
          -Dzookeeper.ssl.hostnameVerification=false
          -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty"
      fi
      java -Xmx64m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8 $tls \\
        -Dlogback.configurationFile=logback.xml -Djava.security.properties=java.security \\
        -Djava.security.auth.login.config=jaas.conf -Dzookeeper.fips-mode=false \\
        -cp "$ZOOKEEPER_HOME/lib/*" org.apache.zookeeper.ZooKeeperMain \\
        -server "localhost:$CLIENT_PORT" -waitforconnection "$@"
      """;

  private static final String LOGIN =
      """
      Client {
        org.apache.zookeeper.server.auth.DigestLoginModule required username=%s password=%s;
      };
      """;

  private ZookeeperShell() {}

  static ClientShell of(ShellRequest request) {
    Instance instance = request.instance();
    Path certificates = instance.layout().volumes().get("certificate");
    int port =
        ZookeeperEngine.port(
            instance, certificates == null ? ZookeeperEngine.CLIENT : ZookeeperEngine.CLIENT_TLS);
    return ClientShell.of(
        SCRIPT,
        Map.of(
            "CLIENT_PORT",
            Integer.toString(port),
            "CERTIFICATES",
            certificates == null ? "" : certificates.toString(),
            "LC_ALL",
            "C.UTF-8"),
        Map.of(
            "jaas.conf",
            LOGIN.formatted(
                LoginFiles.quote(request.login().user()),
                LoginFiles.quote(request.login().password().reveal())),
            // Java would otherwise replace ${…} in a password.
            "java.security",
            "policy.expandProperties=false\n",
            "logback.xml",
            "<configuration><root level=\"OFF\"/></configuration>\n"));
  }
}
