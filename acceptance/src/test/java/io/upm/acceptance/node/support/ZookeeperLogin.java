package io.upm.acceptance.node.support;

import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;

/** A SASL login for ZooKeeper's own client, which reads it from the JVM's JAAS configuration. */
public record ZookeeperLogin(String user, String password) {
  public static final ZookeeperLogin OF_EXAMPLE = new ZookeeperLogin("client", "change-me-3");

  /** The name of each login's JAAS section. */
  private static final Map<ZookeeperLogin, String> SECTIONS = new ConcurrentHashMap<>();

  static {
    Configuration.setConfiguration(
        new Configuration() {
          @Override
          public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
            AppConfigurationEntry[] entries =
                SECTIONS.entrySet().stream()
                    .filter(section -> section.getValue().equals(name))
                    .map(section -> section.getKey().entry())
                    .toArray(AppConfigurationEntry[]::new);
            return entries.length == 0 ? null : entries;
          }
        });
  }

  public ZKClientConfig clientConfig() {
    var config = new ZKClientConfig();
    config.setProperty(
        ZKClientConfig.LOGIN_CONTEXT_NAME_KEY,
        SECTIONS.computeIfAbsent(this, _ -> "Client-" + UUID.randomUUID()));
    config.setProperty("zookeeper.fips-mode", "false");
    // Without a principal, the client looks up the name of the server's address.
    config.setProperty(ZKClientConfig.ZOOKEEPER_SERVER_PRINCIPAL, "zookeeper/localhost");
    return config;
  }

  /** Returns false if the server accepts the login, or doesn't answer. */
  public boolean isRefusedAt(String address) {
    try (var session = new ZooKeeper(address + ":2181", 10_000, _ -> {}, clientConfig())) {
      session.exists("/", false);
      return false;
    } catch (KeeperException e) {
      return e.code() == KeeperException.Code.AUTHFAILED
          || e.code() == KeeperException.Code.SESSIONCLOSEDREQUIRESASLAUTH;
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private AppConfigurationEntry entry() {
    return new AppConfigurationEntry(
        "org.apache.zookeeper.server.auth.DigestLoginModule",
        AppConfigurationEntry.LoginModuleControlFlag.REQUIRED,
        Map.of("username", user, "password", password));
  }
}
