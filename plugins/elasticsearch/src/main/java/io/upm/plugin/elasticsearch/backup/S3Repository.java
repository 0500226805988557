package io.upm.plugin.elasticsearch.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.client.Polling;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.client.RestResponse;
import io.upm.plugin.elasticsearch.client.Sha256;
import io.upm.plugin.elasticsearch.client.SharedSecrets;
import io.upm.plugin.kit.backup.Place;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.store.StoreLocation;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A snapshot repository in a bucket. Each cluster writes to its own, because two writers corrupt a
 * repository. Other clusters register it read-only.
 *
 * @param credentials the S3 client's secure settings, without their prefix; empty if the Pod's IAM
 *     role is used
 */
record S3Repository(Map<String, String> settings, Map<String, String> credentials) {
  /** Registration is slow, because each node's agent has to rebuild its keystore first. */
  private static final Duration REGISTRATION_TIMEOUT = Duration.ofMinutes(2);

  /**
   * Returns where a cluster's repository is. It is next to the folder with the UnitSet's manifests,
   * not inside it, so that listing the manifests stays cheap.
   */
  static Place placeFor(Place backup, String clusterUuid) {
    return new Place(
            backup.bucket(), backup.parent().prefix().replaceFirst("/$", "") + ".snapshots/")
        .below(clusterUuid);
  }

  static S3Repository at(Place place, StoreLocation store) {
    var settings =
        new TreeMap<>(
            Map.of(
                "bucket",
                place.bucket(),
                "base_path",
                place.prefix().replaceFirst("/$", ""),
                "region",
                store.region()));
    if (!store.endpoint().isEmpty()) {
      // Alibaba Cloud and Tencent Cloud refuse path-style requests.
      boolean byHost =
          store.endpoint().matches("(?i).*(\\{bucket}.*|\\.(aliyuncs|myqcloud)\\.com/?)");
      String endpoint = store.endpoint().replace("{bucket}.", "");
      settings.put(
          "endpoint", byHost ? endpoint.replace("://" + place.bucket() + ".", "://") : endpoint);
      settings.put("path_style_access", String.valueOf(!byHost));
    } else if (!store.region().equals("us-east-1")) {
      // OpenSearch would use the global endpoint, which refuses other regions.
      settings.put(
          "endpoint",
          "https://s3.%s.amazonaws.com%s"
              .formatted(store.region(), store.region().startsWith("cn-") ? ".cn" : ""));
    }
    return new S3Repository(settings, Map.of());
  }

  S3Repository withCredentialsOf(ActionContext context) {
    var found = new TreeMap<String, String>();
    Map.of(
            Place.ACCESS_KEY,
            "access_key",
            Place.SECRET_KEY,
            "secret_key",
            Place.SESSION_TOKEN,
            "session_token")
        .forEach((key, setting) ->
            context
                .secret(key)
                .filter(value -> !value.isEmpty())
                .ifPresent(value -> found.put(setting, value.reveal().strip())));
    return new S3Repository(settings, found);
  }

  S3Repository readOnly() {
    var changed = new TreeMap<>(settings);
    changed.put("readonly", "true");
    return new S3Repository(changed, credentials);
  }

  /**
   * Returns the repository's API path. The name doesn't depend on the endpoint, which can be
   * spelled in several ways: two names for one location would be two writers.
   */
  String path() {
    return "/_snapshot/upm-"
        + Sha256.shortHex(settings.get("bucket") + "/" + settings.get("base_path"));
  }

  void register(LocalServer server, ActionContext context) {
    context.progress(new ActionContext.Progress(0, 0, "registering the repository on all nodes"));
    Polling.until(
        REGISTRATION_TIMEOUT,
        () -> {
          Optional<String> failure = tryToRegister(server);
          failure.ifPresent(reason ->
              context.progress(
                  new ActionContext.Progress(
                      0, 0, "waiting for all nodes to reach the repository. " + reason)));
          return failure;
        });
  }

  /**
   * Registers and verifies the repository. Returns why some node can't use it yet, or empty on
   * success.
   */
  Optional<String> tryToRegister(LocalServer server) {
    RestApi api = server.connect().withTimeout(Duration.ofMinutes(1));
    SharedSecrets shared = SharedSecrets.of(server);
    var all = new TreeMap<>(settings);
    all.put("client", credentials.isEmpty() ? "default" : shareCredentials(shared));
    // OpenSearch 3 would put the shards' files under hashed folders at the bucket's root, where a
    // copy of the store's prefix lacks them. A snapshot records its own layout.
    if (Distribution.isOpenSearch(server.files().instance()) && !settings.containsKey("readonly")) {
      all.put("shard_path_type", "FIXED");
    }
    RestResponse response =
        api.send("PUT", path() + "?verify=false", Map.of("type", "s3", "settings", all));
    if (response.succeeded()) {
      response = api.send("POST", path() + "/_verify");
    }
    if (response.succeeded()) {
      removeUnusedCredentials(api, shared);
      return Optional.empty();
    }
    if (response.error().contains("type [s3] does not exist")) {
      removeUnusedCredentials(api, shared);
      throw PluginException.user(
          "The server has no S3 repository type. Use an image that has the plugin repository-s3.");
    }
    if (response.body().contains("Unknown s3 client")) {
      return Optional.of("The nodes are loading the bucket's keys");
    }
    return Optional.of("The repository can't be used: " + response.error());
  }

  /**
   * Publishes the credentials to all nodes, and returns the name of their S3 client. The name
   * changes with the credentials, so a node never verifies the repository with old ones.
   */
  private String shareCredentials(SharedSecrets shared) {
    String client = "upm-" + Sha256.shortHex(shared.token().reveal() + new TreeMap<>(credentials));
    var entry = new TreeMap<String, String>();
    credentials.forEach((name, value) ->
        entry.put(
            "s3.client.%s.%s".formatted(client, name),
            Base64.getEncoder().encodeToString(value.getBytes(UTF_8))));
    shared.publish(SharedSecrets.KEYSTORE, client, entry);
    return client;
  }

  private static void removeUnusedCredentials(RestApi api, SharedSecrets shared) {
    Set<String> unused = shared.read(SharedSecrets.KEYSTORE).keySet();
    api.get("/_snapshot")
        .fields()
        .values()
        .forEach(repository -> unused.remove(repository.text("settings", "client")));
    unused.forEach(client -> shared.remove(SharedSecrets.KEYSTORE, client));
  }

  @Override
  public String toString() {
    return settings.toString();
  }
}
