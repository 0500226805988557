package io.upm.hub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.recorded.DirectApiServer;
import io.upm.hub.recorded.RecordedCluster;
import io.upm.hub.recorded.RecordedHub;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.awaitility.core.ThrowingRunnable;

/** What the groups of tests in {@link HubApiIT} share. */
abstract class OnRecordedHub {
  private static final Set<String> CORE_KINDS =
      Set.of("nodes", "pods", "secrets", "persistentvolumeclaims");

  final RecordedCluster cluster;
  final RecordedHub hub;
  final DirectApiServer server;
  final HubTestClient admin;
  final HubTestClient owner;
  final HubTestClient operator;
  final HubTestClient developer;
  final HubTestClient viewer;

  OnRecordedHub(RecordedHub hub) {
    this.hub = hub;
    cluster = hub.cluster();
    server = cluster.server();
    admin = hub.as("admin");
    owner = hub.as("olivia");
    operator = hub.as("oscar");
    developer = hub.as("dev");
    viewer = hub.as("vera");
  }

  /** Turns single quotes into double quotes, so that JSON in a test needs no escapes. */
  static String json(String text) {
    return text.replace('\'', '"');
  }

  static JsonNode tree(String text) {
    return ContractCheck.parse(json(text));
  }

  /**
   * Returns a path of the API server.
   *
   * @param reference {@code [PROJECT/]PLURAL[/NAME]}
   */
  static String pathOf(String reference) {
    String[] parts = reference.split("/", 2);
    boolean inProject = RecordedCluster.PROJECTS.contains(parts[0]);
    String rest = inProject ? parts[1] : reference;
    String plural = rest.split("/", 2)[0];
    String api =
        switch (plural) {
          case "unitsets", "units", "projects" -> "/apis/upm.syntropycloud.io/v1alpha2";
          case "rolebindings", "clusterrolebindings" -> "/apis/rbac.authorization.k8s.io/v1";
          case "recoveries", "upgrades", "clones" -> "/apis/platform.upm.syntropycloud.io/v1alpha1";
          case "storageclasses" -> "/apis/storage.k8s.io/v1";
          default ->
              CORE_KINDS.contains(plural) ? "/api/v1" : "/apis/upm.syntropycloud.io/v1alpha1";
        };
    return api + (inProject ? "/namespaces/" + parts[0] : "") + "/" + rest;
  }

  /** Adds the store {@code unused}, which may be deleted because no set has backups in it. */
  static void addUnusedStore(DirectApiServer server) {
    server.apply(
        pathOf("shop/backupstores/unused"),
        "{apiVersion: upm.syntropycloud.io/v1alpha1, kind: BackupStore, metadata: {name: unused}, spec: {bucket: unused, encryption: none}}");
  }

  /** Reads an object from the API server. */
  JsonNode stored(String reference) {
    return server.get(pathOf(reference)).orThrow();
  }

  /** Reads the object that a change has created in shop. */
  JsonNode created(String plural, HubTestClient.Answer change) {
    assertThat(change.status()).as(change.text()).isEqualTo(202);
    return stored("shop/%s/%s".formatted(plural, change.json().at("/created/name").asText()));
  }

  boolean exists(String reference) {
    DirectApiServer.Answer answer = server.get(pathOf(reference));
    return answer.status() != 404 && !answer.orThrow().path("metadata").has("deletionTimestamp");
  }

  /** Does what the runtime or a user with kubectl would. */
  void patch(String reference, String patch) {
    server.patch(pathOf(reference), json(patch)).orThrow();
  }

  void addSecret(String project, String name, String values) {
    server.apply(
        pathOf(project + "/secrets/" + name),
        "{apiVersion: v1, kind: Secret, metadata: {name: %s}, stringData: {%s}}"
            .formatted(name, values));
  }

  void assertUnchanged(Runnable requests) {
    Map<String, String> before = cluster.versions();
    requests.run();
    assertThat(cluster.versions()).isEqualTo(before);
  }

  static void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(Duration.ofSeconds(30))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(50))
        .untilAsserted(assertion);
  }

  /** The hub caches permissions for 30 s. */
  static void soonerThanTheCacheExpires(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(15)).pollDelay(Duration.ZERO).untilAsserted(assertion);
  }

  /** Asserts the given fields of an object. It may have further ones, also in nested objects. */
  static void assertHas(JsonNode actual, String expected) {
    assertThat(restrict(actual, tree(expected))).as("%s", actual).isEqualTo(tree(expected));
  }

  private static JsonNode restrict(JsonNode actual, JsonNode shape) {
    if (!(shape.deepCopy() instanceof ObjectNode result)) {
      return actual;
    }
    shape.forEachEntry((name, value) ->
        result.set(
            name, actual.has(name) ? restrict(actual.path(name), value) : result.nullNode()));
    return result;
  }

  /** Returns the only element of a list whose field has this value. */
  static JsonNode one(JsonNode list, String field, String value) {
    List<JsonNode> found =
        list.valueStream().filter(item -> item.path(field).asText().equals(value)).toList();
    assertThat(found).as("%s %s in %s", field, value, list).hasSize(1);
    return found.getFirst();
  }

  static JsonNode named(HubTestClient.Answer list, String name) {
    return one(list.ok().path("items"), "name", name);
  }

  static List<String> each(JsonNode list, String field) {
    return list.valueStream().map(item -> item.path(field).asText()).toList();
  }

  static void assertProblem(HubTestClient.Answer answer, Reason reason, String detail) {
    assertThat(answer.problem(reason)).contains(detail);
  }
}
