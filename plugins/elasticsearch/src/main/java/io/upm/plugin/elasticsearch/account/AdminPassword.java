package io.upm.plugin.elasticsearch.account;

import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.client.PasswordHashes;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.RestResponse;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.plugin.elasticsearch.provision.NativeUsers;
import io.upm.plugin.elasticsearch.provision.OpenSearchUsers;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Changes the administrator's password.
 *
 * <p>Elasticsearch tries the file realm and then the native realm. The new password goes into the
 * native realm, where all nodes see it at once. The file realm keeps the old one until the
 * rotation's overlap period ends. OpenSearch has only one password for a user, so it has no
 * overlap.
 */
public record AdminPassword(Accounts currentAccounts) implements LiveAccounts {
  /** Writes the current password to this node's file realm. */
  public void initialize(Instance instance) {
    new FileRealm(new NodeFiles(instance)).setAdminPassword(password(instance, currentAccounts));
  }

  /**
   * Sets up the administrator of a new cluster, and replaces one that came from a restored
   * snapshot.
   */
  public void setUpCluster(Instance instance, RestApi api) {
    if (Distribution.isOpenSearch(instance)) {
      storeInSecurityIndex(instance, password(instance, currentAccounts));
    } else {
      api.deleteIfExists(NativeUsers.path(instance.user(ElasticsearchEngine.ADMIN)));
    }
  }

  /**
   * Writes the current password to the file realm if the server rejects it. That ends an overlap
   * period early if a client has replaced the new password in the native realm.
   */
  public void resetIfLoginFails(Instance instance, RestApi api) {
    RestApi login =
        api.withBasicAuth(
            instance.user(ElasticsearchEngine.ADMIN), password(instance, currentAccounts));
    if (!Distribution.isOpenSearch(instance)
        && login.send("GET", NativeUsers.AUTHENTICATE).status()
            == HttpURLConnection.HTTP_UNAUTHORIZED) {
      // The native realm also rejects every login while the security index is unavailable, so that
      // is ruled out first.
      RestResponse user =
          api.send("GET", NativeUsers.path(instance.user(ElasticsearchEngine.ADMIN)));
      if ((user.succeeded() || user.isNotFound())
          && !login.send("GET", NativeUsers.AUTHENTICATE).succeeded()) {
        initialize(instance);
      }
    }
  }

  @Override
  public Optional<String> change(Instance instance, Accounts desired, Accounts previous) {
    Password next = password(instance, desired);
    Password current = password(instance, currentAccounts);
    var realm = new FileRealm(new NodeFiles(instance));
    if (next.equals(current)
        && realm.hasAdminPassword(next)
        && !Distribution.isOpenSearch(instance)) {
      return Optional.empty();
    }
    storeInSecurityIndex(instance, next);
    realm.setAdminPassword(current);
    return Optional.empty();
  }

  @Override
  public Optional<String> settle(Instance instance, Accounts previous) {
    initialize(instance);
    return Optional.empty();
  }

  @Override
  public boolean acceptsPrevious(Instance instance, String user) {
    return !Distribution.isOpenSearch(instance);
  }

  private static void storeInSecurityIndex(Instance instance, Password password) {
    RestApi api = LocalServer.of(instance).connect().withTimeout(Duration.ofSeconds(10));
    LocalClusterState.requireClusterUuid(api);
    String user = instance.user(ElasticsearchEngine.ADMIN);
    if (Distribution.isOpenSearch(instance)) {
      new OpenSearchUsers(api).putAdministrator(user, password);
    } else {
      api.put(
          NativeUsers.path(user),
          Map.of(
              "password_hash", PasswordHashes.of(password), "roles", List.of(FileRealm.SUPERUSER)));
    }
  }

  private static Password password(Instance instance, Accounts accounts) {
    String user = instance.user(ElasticsearchEngine.ADMIN);
    return accounts
        .password(user)
        .filter(password -> !password.isEmpty())
        .orElseThrow(() ->
            PluginException.user(
                "The Secret has no password under the key \"%s\".".formatted(user)));
  }
}
