package io.upm.plugin.elasticsearch.security;

import io.upm.plugin.elasticsearch.client.JsonValue;
import io.upm.plugin.elasticsearch.client.Polling;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.RestResponse;
import io.upm.plugin.elasticsearch.client.Sha256;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps declared users in Elasticsearch's native realm. During a rotation the new password is in
 * the file realm of every node, so both work until the old one is discarded.
 */
public record NativeUsers(RestApi api, SharedSecrets shared) {
  private static final String ROLES = "/_security/role/";
  static final String AUTHENTICATE = "/_security/_authenticate";

  public NativeUsers(LocalServer server) {
    this(server.connect(), SharedSecrets.of(server));
  }

  static String path(String user) {
    return "/_security/user/" + RestApi.segment(user);
  }

  /** Returns whether the user has a second password afterwards. */
  public boolean apply(ElasticsearchUser user, Password password) {
    user.requireRoles(api, ROLES);
    api.put(
        ROLES + RestApi.segment(ElasticsearchUser.ownRole(user.name())),
        Map.of(
            "cluster",
            user.clusterPrivileges(),
            "indices",
            user.indexPrivileges("names", "privileges")));
    if (Boolean.TRUE.equals(user.discardFormer())
        || api.send("GET", path(user.name())).isMissing()) {
      putHash(user, PasswordHashes.of(password));
      shared.remove(SharedSecrets.USER, key(user.name()));
      return false;
    }
    put(user, Map.of());
    String second =
        shared
            .read(SharedSecrets.USER)
            .getOrDefault(key(user.name()), Map.of())
            .getOrDefault("hash", "");
    if (!PasswordHashes.matches(password, second) && !isNativePassword(user.name(), password)) {
      if (!second.isEmpty()) {
        putHash(user, second);
      }
      second = PasswordHashes.of(password);
    }
    if (second.isEmpty()) {
      return false;
    }
    shared.publish(
        SharedSecrets.USER,
        key(user.name()),
        Map.of("name", user.name(), "hash", second, "roles", String.join(",", user.allRoles())));
    awaitAllNodes(user.name(), password);
    return true;
  }

  public void drop(String user) {
    shared.remove(SharedSecrets.USER, key(user));
    api.deleteIfExists(path(user));
    api.deleteIfExists(ROLES + RestApi.segment(ElasticsearchUser.ownRole(user)));
  }

  private void putHash(ElasticsearchUser user, String hash) {
    put(user, Map.of("password_hash", hash));
  }

  /** The API replaces the whole user, so the fields that no DatabaseUser declares are sent back. */
  private void put(ElasticsearchUser user, Map<String, String> password) {
    var body = new HashMap<String, Object>(password);
    RestResponse existing = api.send("GET", path(user.name()));
    if (!existing.isMissing()) {
      existing
          .require()
          .fields(user.name())
          .forEach((field, value) -> body.put(field, value.element()));
    }
    body.putAll(Map.of("roles", user.allRoles(), "enabled", true));
    api.put(path(user.name()), body);
  }

  private boolean isNativePassword(String user, Password password) {
    RestResponse response = api.as(user, password).send("GET", AUTHENTICATE);
    return response.succeeded()
        && response.require().text("authentication_realm", "type").equals("native");
  }

  private void awaitAllNodes(String user, Password password) {
    for (JsonValue node :
        api.get("/_nodes/http?filter_path=nodes.*.name,nodes.*.http.publish_address")
            .fields("nodes")
            .values()) {
      RestApi login =
          new RestApi(node.text("http", "publish_address").replaceFirst(".*/", ""), api.tls())
              .as(user, password);
      Polling.until(
          Duration.ofMinutes(1),
          () ->
              refuses(login)
                  ? Optional.of(
                      "Node %s has not loaded the new password yet.".formatted(node.text("name")))
                  : Optional.empty());
    }
  }

  private static boolean refuses(RestApi login) {
    try {
      return !login.send("GET", AUTHENTICATE).succeeded();
    } catch (PluginException e) {
      // The node is down, or has a certificate that only its own agent knows.
      return false;
    }
  }

  private static String key(String user) {
    return "u" + Sha256.hex(user);
  }
}
