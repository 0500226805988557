package io.upm.acceptance.node.elasticsearch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.acceptance.node.support.Calls;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.ElasticsearchLedger;
import io.upm.acceptance.node.support.ElasticsearchSession;
import io.upm.acceptance.node.support.ElasticsearchSet;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.Stories;
import io.upm.plugin.elasticsearch.engine.MaxMapCount;
import io.upm.plugin.elasticsearch.metric.ElasticsearchMetrics;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks on one node of each version what the plugin assumes about the server. None of it restarts
 * the server.
 */
@Tag("side-by-side")
@Tag("elasticsearch")
@Tag("elasticsearch-7")
@Tag("elasticsearch-8")
@Tag("opensearch-2")
@Tag("opensearch-3")
class ElasticsearchVersionsIT {
  private static final String ODD_PASSWORD = "a\"b\\c: ${x} ü";
  private static final String WATERMARK = "cluster.routing.allocation.disk.watermark.";

  static Stream<String> versions() {
    return Stream.of(
        System.getProperty("upm.elasticsearch.versions", "9.5.3,8.19.21,7.17.29,3.4.0,2.19.4")
            .split(",", -1));
  }

  @ParameterizedTest
  @MethodSource("versions")
  void runningNodeFollowsItsSpecAndSecrets(String version) {
    try (Cluster cluster = Cluster.inNamespace("acceptance-search-" + version.replace('.', '-'))) {
      var set = new ElasticsearchSet(cluster, "search");
      set.applySecret("secure", Map.of());
      set.apply(
              version,
              "cluster",
              1,
              "extraVolume: [{volume: {name: secure-settings, secret: {secretName: secure}}, volumeMountPath: /secure}]")
          .awaitSettled(1);
      Map<String, Long> started = set.startTimes();
      set.send("PUT /shop-1/_doc/1 {}");
      if (version.equals(ElasticsearchSet.NEWEST)) {
        set.createInternalDataStreams(version);
      }
      cluster.await(
          "the server's version is reported",
          () ->
              version.equals(
                  Cluster.condition(
                      cluster.find("Unit", "search-0").orElseThrow(),
                      "RunningVersion",
                      "message")));
      sniffedAddressMatchesTheCertificate(set);
      boolean openSearch = ElasticsearchSet.isOpenSearch(version);
      Stories.atOnce(
          () -> parametersAreClassifiedByTheServer(set),
          () ->
              secureSettingsAreChecked(
                  set,
                  openSearch
                      ? "plugins.security.ssl.http.keystore_password_secure"
                      : "bootstrap.password"),
          () -> declaredUserHasItsGrantsAndRotates(set, openSearch),
          () -> renewedCertificateIsLoaded(set));
      if (!version.startsWith("7.")) {
        securityIndexExpandsToAllNodes(set, openSearch ? ".opendistro_security" : ".security-7");
      }
      administratorRotates(set, openSearch);
      fullDiskIsReportedAndHeals(set);
      if (!openSearch) {
        kibanaGetsATokenThatWorks(set, version);
      }
      set.awaitSettled(1);
      assertThat(set.startTimes()).isEqualTo(started);
    }
  }

  private static void sniffedAddressMatchesTheCertificate(ElasticsearchSet set) {
    String published = set.send("GET /_nodes/http").findValue("publish_address").asText();
    assertThat(published).startsWith("search-0.");
    var login = set.login();
    new ElasticsearchSession.Login(
            published.replaceFirst("/.*", ""),
            set.cluster().podAddress("search-0"),
            login.authority(),
            login.authorization())
        .send("GET /shop-1");
  }

  private static void parametersAreClassifiedByTheServer(ElasticsearchSet set) {
    set.editParameters(all ->
        all.putAll(
            Map.of(
                "search.default_keep_alive",
                "7m",
                "search.low_level_cancellation",
                false,
                "indices.recovery.max_bytes_per_sec",
                "8 MiB",
                "indices.queries.cache.size",
                "7%")));
    set.awaitStatus("indices.queries.cache.size");
    assertThat(set.status()).doesNotContain("keep_alive", "cancellation");
    assertThat(set.settings())
        .contains("keep_alive\":\"7m", "cancellation\":\"false", "per_sec\":\"8388608b");

    set.send("PUT /_cluster/settings {'persistent': {'search.default_keep_alive': '9m'}}");
    set.editParameters(all -> all.put("search.no_such_setting", "1"));
    set.awaitStatus("not recognized");
    set.editParameters(all ->
        all.keySet().removeIf(name -> name.matches("(search|indices)\\..*|node.store.allow_mmap")));
    set.awaitPassing(
        "removed parameters are reset",
        () -> assertThat(set.settings()).doesNotContain("keep_alive", "cancellation", "indices."));
    if (!MaxMapCount.ofThisNode().isSufficient()) {
      set.awaitStatus(
          "on node %s, and mmap needs 262144".formatted(set.cluster().nodeOf("search-0")));
    }
    set.editParameters(all -> all.put("node.store.allow_mmap", false));
  }

  private static void fullDiskIsReportedAndHeals(ElasticsearchSet set) {
    set.editParameters(all ->
        all.putAll(
            Map.of(
                WATERMARK + "low",
                "900tb",
                WATERMARK + "high",
                "800tb",
                WATERMARK + "flood_stage",
                "700tb",
                "cluster.info.update.interval",
                "10s")));
    set.awaitStatus("index.blocks.read_only_allow_delete");
    set.awaitStatus("above the flood_stage disk watermark");
    set.awaitPassing("every metric of the dashboard is served", () -> assertMetrics(set));
    set.editParameters(all ->
        all.putAll(
            Map.of(
                WATERMARK + "low",
                "300mb",
                WATERMARK + "high",
                "200mb",
                WATERMARK + "flood_stage",
                "100mb")));
    set.awaitPassing("the block is lifted", () -> set.send("PUT /shop-1/_doc/2 {}"));
    set.awaitPassing("indices can be created", () -> set.send("PUT /shop-2/_doc/1 {}"));
  }

  private static void assertMetrics(ElasticsearchSet set) {
    int port =
        set
            .cluster()
            .pod("search-0")
            .orElseThrow()
            .getSpec()
            .getContainers()
            .getFirst()
            .getPorts()
            .stream()
            .filter(one -> one.getName().equals("upm-http"))
            .findFirst()
            .orElseThrow()
            .getContainerPort();
    try (InputStream page =
        URI.create("http://%s:%d/metrics".formatted(set.cluster().podAddress("search-0"), port))
            .toURL()
            .openStream()) {
      assertThat(new String(page.readAllBytes(), UTF_8))
          .containsPattern("elasticsearch_disk_watermark_exceeded.*flood_stage.* 1")
          .containsPattern("(?m)^elasticsearch_read_only_indices\\S* [1-9]")
          .contains(
              new ElasticsearchMetrics()
                  .families().stream().map(family -> "\n" + family.name()).toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void secureSettingsAreChecked(ElasticsearchSet set, String known) {
    for (String wrong : List.of("s3.client.default.acess_key", "search.max_buckets")) {
      set.applySecret("secure", Map.of(wrong, "hidden-value"));
      set.awaitStatus(wrong + " is not a secure setting");
    }
    set.applySecret("secure", Map.of(known, "hidden-value\n"));
    set.awaitStatus(known + " takes effect after a restart");
    assertThat(set.status() + set.settings()).doesNotContain("hidden-value", "max_buckets");
    set.applySecret("secure", Map.of());
  }

  private static void declaredUserHasItsGrantsAndRotates(ElasticsearchSet set, boolean openSearch) {
    Cluster cluster = set.cluster();
    set.applySecret("shop", Map.of("first", "x", "second", ODD_PASSWORD));
    String user =
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: DatabaseUser
        metadata: {name: shop}
        spec: {unitSet: search, deletionPolicy: Delete, secretRef: {name: shop, key: %s}, grants: [{database: "shop-*", privileges: [READ, write]}]}
        """;
    cluster.apply(user.formatted("first"));
    var first = set.login().as("shop", "x");
    set.awaitPassing("the user can read", () -> first.send("GET /shop-1/_doc/1"));
    assertThatThrownBy(() -> first.send("DELETE /shop-1")).hasMessageContaining("403");

    first.send("PUT /shop-1/_doc/own {}");
    assertThatThrownBy(() -> first.send("PUT /foreign/_doc/1 {}")).hasMessageContaining("403");
    String internalUser = "/_plugins/_security/api/internalusers/shop";
    if (openSearch) {
      set.send(
          "PATCH "
              + internalUser
              + " [{'op': 'add', 'path': '/backend_roles', 'value': ['kept']}]");
    }

    cluster.apply(user.formatted("second"));
    var second = first.as("shop", ODD_PASSWORD);
    set.awaitPassing("the new password works", () -> second.send("GET /shop-1/_doc/1"));
    if (openSearch) {
      assertThat(set.send("GET " + internalUser).toString()).contains("kept");
    } else {
      first.send("GET /shop-1/_doc/1");
    }
    var discard =
        new Calls(cluster, ElasticsearchSet.ENGINE)
            .run(
                "discard",
                "search-0",
                "apply-user",
                "shop",
                "name: shop, passwordKey: second, discardFormer: true, grants: [{database: 'shop-*', privileges: [read]}]");
    assertThat(Cluster.at(discard, "status", "phase"))
        .as("%s", Cluster.at(discard, "status", "message"))
        .isEqualTo("Succeeded");
    second.send("GET /shop-1/_doc/1");
    awaitRefused(set, first);
    onlyTheAdministratorGrantsControl(set, second, openSearch);
    var logins = openSearch ? List.of(second) : List.of(second, createApiKey(set, second));
    cluster.delete("DatabaseUser", "shop");
    logins.forEach(login -> awaitRefused(set, login));
  }

  private static ElasticsearchSession.Login createApiKey(
      ElasticsearchSet set, ElasticsearchSession.Login user) {
    String grants =
        "grants: [{database: 'cluster:', privileges: [manage_own_api_key]}, {database: 'shop-*', privileges: [read]}]";
    assertThat(applyUser(set, "keys", grants)).contains("is as declared");
    String key = user.send("POST /_security/api_key {'name': 'job'}").path("encoded").asText();
    var login =
        new ElasticsearchSession.Login(
            user.host(), user.address(), user.authority(), "ApiKey " + key);
    login.send("GET /shop-1/_doc/1");
    return login;
  }

  private static void onlyTheAdministratorGrantsControl(
      ElasticsearchSet set, ElasticsearchSession.Login user, boolean openSearch) {
    String role = "options: {roles: %s}".formatted(openSearch ? "all_access" : "superuser");
    String grant =
        "grants: [{database: 'cluster:', privileges: [%s]}]"
            .formatted(openSearch ? "cluster_all" : "manage");
    assertThat(List.of(applyUser(set, "role", role), applyUser(set, "grant", grant)))
        .allMatch(message -> message.contains("as the administrator first"));
    assertThatThrownBy(() -> user.send("POST /_cluster/reroute {}")).hasMessageContaining("403");

    set.send(
        openSearch
            ? "PATCH /_plugins/_security/api/internalusers/shop [{'op': 'add', 'path': '/opendistro_security_roles', 'value': ['all_access']}]"
            : "PUT /_security/user/shop {'roles': ['superuser']}");
    assertThat(applyUser(set, "allowed", grant)).contains("is as declared");
    user.send("POST /_cluster/reroute {}");
  }

  private static String applyUser(ElasticsearchSet set, String call, String parameters) {
    var ended =
        new Calls(set.cluster(), ElasticsearchSet.ENGINE)
            .run(
                call,
                "search-0",
                "apply-user",
                "shop",
                "name: shop, passwordKey: second, " + parameters);
    return String.valueOf(Cluster.at(ended, "status", "message"));
  }

  private static void securityIndexExpandsToAllNodes(ElasticsearchSet set, String index) {
    set.awaitPassing(
        "every node gets a copy of " + index,
        () ->
            assertThat(
                    set.send("GET /_cluster/state/metadata/" + index)
                        .findValue("auto_expand_replicas")
                        .asText())
                .isEqualTo("0-all"));
  }

  /** The runtime replaces a deleted Secret as it replaces one that is due for renewal. */
  private static void renewedCertificateIsLoaded(ElasticsearchSet set) {
    String old = set.secret("search-cluster-tls", "tls.crt");
    set.cluster()
        .client
        .secrets()
        .inNamespace(set.cluster().namespace)
        .withName("search-cluster-tls")
        .delete();
    set.awaitPassing(
        "a new certificate is issued",
        () -> assertThat(set.secret("search-cluster-tls", "tls.crt")).isNotEqualTo(old));
    set.refreshSecrets();
    var sockets =
        ElasticsearchSession.trusting(set.secret("search-cluster-tls", "tls.crt"))
            .getSocketFactory();
    set.awaitPassing(
        "the server presents it",
        () ->
            assertThatCode(
                    () -> {
                      try (var socket =
                          (SSLSocket)
                              sockets.createSocket(
                                  set.cluster().podAddress("search-0"),
                                  ElasticsearchSession.PORT)) {
                        socket.startHandshake();
                      }
                    })
                .doesNotThrowAnyException());
  }

  private static void administratorRotates(ElasticsearchSet set, boolean openSearch) {
    var old = set.login();
    awaitRefused(set, old.as("admin", "admin"));
    try (var writer = NumberedWriter.start(new ElasticsearchLedger(old), 30_000)) {
      set.applySecret("search-secret", Map.of("elastic", ODD_PASSWORD));
      set.awaitPassing("the new password works", () -> set.send("GET /shop-1"));
      if (!openSearch) {
        set.awaitMoreWrites(writer);
        assertThat(writer.errors()).isEmpty();
      }
    }
    if (openSearch) {
      awaitRefused(set, old);
    }
  }

  /**
   * There is no image of Kibana, so this makes its first request with the settings that the plugin
   * writes for it.
   */
  private static void kibanaGetsATokenThatWorks(ElasticsearchSet set, String version) {
    set.applySecret("kibana", Map.of("encryptionKey", "for-saved-objects"));
    set.cluster()
        .apply(
            """
            apiVersion: upm.syntropycloud.io/v1alpha2
            kind: UnitSet
            metadata: {name: kibana}
            spec: {type: kibana, version: "%s", units: 1, emptyDir: [{name: data, mountPath: /DATA_MOUNT}], secret: {name: kibana, mountPath: /SECRET_MOUNT},
              resources: {requests: {cpu: 10m, memory: 64Mi}, limits: {memory: 1Gi}}, pause: true, %s}
            """
                .formatted(version, set.joined()));
    set.awaitPassing("Kibana has its Secret", () -> set.secret("kibana-cluster-tls", "ca.crt"));
    assertThatCode(
            () -> {
              JsonNode settings = KibanaStart.settings(set, version);
              String host = URI.create(settings.at("/elasticsearch.hosts/0").asText()).getHost();
              var login =
                  new ElasticsearchSession.Login(
                      host,
                      set.cluster().podAddress("search-0"),
                      set.secret("kibana-cluster-tls", "ca.crt"),
                      "Bearer " + settings.path("elasticsearch.serviceAccountToken").asText());
              assertThat(login.send("GET /_security/_authenticate").path("username").asText())
                  .isEqualTo("elastic/kibana");
            })
        .doesNotThrowAnyException();
  }

  private static void awaitRefused(ElasticsearchSet set, ElasticsearchSession.Login login) {
    set.awaitPassing(
        "the login is refused",
        () ->
            assertThatThrownBy(() -> login.send("GET /shop-1/_doc/1")).hasMessageContaining("401"));
  }
}
