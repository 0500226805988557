package io.upm.plugin.elasticsearch.security;

import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.client.LocalClusterState;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.RestResponse;
import io.upm.plugin.elasticsearch.config.NodeFiles;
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
 * native realm, where all nodes see it at once, and the files keep the old one until the overlap
 * ends. OpenSearch has only one password for a user.
 */
public record AdminPassword(Accounts inForce) implements LiveAccounts {
  /** Gives a new volume its first password. */
  public void initialize(Instance instance) {
    new FileRealm(new NodeFiles(instance)).setAdminPassword(password(instance, inForce));
  }

  /** Gives a new cluster its administrator, in place of any that a restore has brought. */
  public void setUpCluster(Instance instance, RestApi api) {
    if (Distribution.isOpenSearch(instance)) {
      store(instance, password(instance, inForce));
    } else {
      api.deleteIfExists(NativeUsers.path(instance.user(ElasticsearchEngine.ADMIN)));
    }
  }

  /** Ends an overlap early if a client has replaced the new password in the native realm. */
  public void restoreIfRefused(Instance instance, RestApi api) {
    RestApi login = api.as(instance.user(ElasticsearchEngine.ADMIN), password(instance, inForce));
    if (!Distribution.isOpenSearch(instance)
        && login.send("GET", NativeUsers.AUTHENTICATE).status()
            == HttpURLConnection.HTTP_UNAUTHORIZED) {
      // The native realm also refuses everybody while the security index is unavailable.
      RestResponse user =
          api.send("GET", NativeUsers.path(instance.user(ElasticsearchEngine.ADMIN)));
      if ((user.succeeded() || user.isMissing())
          && !login.send("GET", NativeUsers.AUTHENTICATE).succeeded()) {
        initialize(instance);
      }
    }
  }

  @Override
  public Optional<String> change(Instance instance, Accounts wanted, Accounts former) {
    Password next = password(instance, wanted);
    Password current = password(instance, inForce);
    var realm = new FileRealm(new NodeFiles(instance));
    if (next.equals(current)
        && realm.hasAdminPassword(next)
        && !Distribution.isOpenSearch(instance)) {
      return Optional.empty();
    }
    store(instance, next);
    realm.setAdminPassword(current);
    return Optional.empty();
  }

  @Override
  public Optional<String> settle(Instance instance, Accounts former) {
    initialize(instance);
    return Optional.empty();
  }

  private static void store(Instance instance, Password password) {
    RestApi api = LocalServer.of(instance).connect().within(Duration.ofSeconds(10));
    LocalClusterState.requireCluster(api);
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
