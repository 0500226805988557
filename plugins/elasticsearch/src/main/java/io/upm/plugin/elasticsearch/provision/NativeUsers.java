package io.upm.plugin.elasticsearch.provision;

import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.client.PasswordHashes;
import io.upm.plugin.elasticsearch.client.Polling;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.RestResponse;
import io.upm.plugin.elasticsearch.client.Sha256;
import io.upm.plugin.elasticsearch.client.SharedSecrets;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps declared users in Elasticsearch's native realm. During a rotation the new password is in
 * the file realm of every node, so both work until the old one is discarded.
 */
public record NativeUsers(RestApi api, SharedSecrets shared) {
  private static final String USERS = "/_security/user/";
  private static final String ROLES = "/_security/role/";
  public static final String AUTHENTICATE = "/_security/_authenticate";

  public NativeUsers(LocalServer server) {
    this(server.connect(), SharedSecrets.of(server));
  }

  public static String path(String user) {
    return USERS + RestApi.encodeSegment(user);
  }

  /**
   * Creates or updates the user and its role. Returns whether both the old and the new password
   * work afterwards.
   */
  public boolean apply(ElasticsearchUser user, Password password) {
    user.requireRolesExist(api, ROLES);
    ClusterControl.ofElasticsearch(role -> ClusterControl.read(api, ROLES, role))
        .refuseGain(user, ClusterControl.read(api, USERS, user.name()).texts("roles"));
    api.put(
        ROLES + RestApi.encodeSegment(ElasticsearchUser.ownRole(user.name())),
        Map.of(
            "cluster",
            ImpliedPrivileges.ELASTICSEARCH.onCluster(user),
            "indices",
            user.indexPrivileges(ImpliedPrivileges.ELASTICSEARCH, "names", "privileges")));
    if (Boolean.TRUE.equals(user.discardFormer())
        || api.send("GET", path(user.name())).isNotFound()) {
      putHash(user, PasswordHashes.of(password));
      shared.remove(SharedSecrets.USER, key(user.name()));
      return false;
    }
    putUser(user, Map.of());
    String fileRealmHash =
        shared
            .read(SharedSecrets.USER)
            .getOrDefault(key(user.name()), Map.of())
            .getOrDefault("hash", "");
    if (!PasswordHashes.matches(password, fileRealmHash)
        && !isNativePassword(user.name(), password)) {
      if (!fileRealmHash.isEmpty()) {
        putHash(user, fileRealmHash);
      }
      fileRealmHash = PasswordHashes.of(password);
    }
    if (fileRealmHash.isEmpty()) {
      return false;
    }
    shared.publish(
        SharedSecrets.USER,
        key(user.name()),
        Map.of(
            "name",
            user.name(),
            "hash",
            fileRealmHash,
            "roles",
            String.join(",", user.allRoles())));
    awaitPasswordOnAllNodes(user.name(), password);
    return true;
  }

  public void drop(String user) {
    shared.remove(SharedSecrets.USER, key(user));
    api.deleteIfExists(path(user));
    api.deleteIfExists(ROLES + RestApi.encodeSegment(ElasticsearchUser.ownRole(user)));
    invalidateApiKeys(user);
  }

  /** A key keeps a copy of its owner's privileges. A namesake in another realm keeps its keys. */
  private void invalidateApiKeys(String user) {
    for (String realm : List.of("default_native", "default_file")) {
      RestResponse response =
          api.send("DELETE", "/_security/api_key", Map.of("username", user, "realm_name", realm));
      // Version 7 answers "not found" if there is no key, and a disabled service accepts none.
      if (!response.isNotFound()
          && !response.body().contains("feature_not_enabled_exception")
          && response.requireSuccess().number("error_count") > 0) {
        throw PluginException.retryable(
            "Some API keys of user %s are still valid.".formatted(user), null);
      }
    }
  }

  private void putHash(ElasticsearchUser user, String hash) {
    putUser(user, Map.of("password_hash", hash));
  }

  /** The API replaces the whole user, so the fields that no DatabaseUser declares are sent back. */
  private void putUser(ElasticsearchUser user, Map<String, String> password) {
    var body = new HashMap<String, Object>(password);
    RestResponse existing = api.send("GET", path(user.name()));
    if (!existing.isNotFound()) {
      existing
          .requireSuccess()
          .fields(user.name())
          .forEach((field, value) -> body.put(field, value.element()));
    }
    body.putAll(Map.of("roles", user.allRoles(), "enabled", true));
    api.put(path(user.name()), body);
  }

  private boolean isNativePassword(String user, Password password) {
    RestResponse response = api.withBasicAuth(user, password).send("GET", AUTHENTICATE);
    return response.succeeded()
        && response.requireSuccess().text("authentication_realm", "type").equals("native");
  }

  private void awaitPasswordOnAllNodes(String user, Password password) {
    for (JsonValue node :
        api.get("/_nodes/http?filter_path=nodes.*.name,nodes.*.http.publish_address")
            .fields("nodes")
            .values()) {
      RestApi login =
          new RestApi(node.text("http", "publish_address").replaceFirst(".*/", ""), api.tls())
              .withBasicAuth(user, password);
      Polling.until(
          Duration.ofMinutes(1),
          () ->
              rejectsLogin(login)
                  ? Optional.of(
                      "Node %s has not loaded the new password yet.".formatted(node.text("name")))
                  : Optional.empty());
    }
  }

  private static boolean rejectsLogin(RestApi login) {
    try {
      return !login.send("GET", AUTHENTICATE).succeeded();
    } catch (PluginException e) {
      // The node is down, or has a certificate that only its own agent trusts. It is not waited
      // for.
      return false;
    }
  }

  private static String key(String user) {
    return "u" + Sha256.hex(user);
  }
}
