package io.upm.acceptance.node.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A UnitSet that is made from the example. All sets of a namespace share the example's Secret. */
public record ElasticsearchSet(Cluster cluster, String name) {
  public static final String ENGINE = "elasticsearch";
  public static final String KIND = "ElasticsearchCluster";
  public static final String NEWEST = "9.5.3";

  /**
   * Lifts the watermarks, because the nodes' volumes are folders on a disk that may be nearly full.
   */
  public static String example() {
    try {
      return SmokeScenario.example("elasticsearch.yaml")
          + """
              cluster.routing.allocation.disk.watermark.low: 300mb
              cluster.routing.allocation.disk.watermark.high: 200mb
              cluster.routing.allocation.disk.watermark.flood_stage: 100mb
          """;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Applies the set. Each of the further fields of the spec is one line of YAML. */
  public ElasticsearchSet apply(String version, String mode, int units, String... fields) {
    cluster.apply(
        example()
                .replace("name: search\n", "name: " + name + "\n")
                .replace(NEWEST, version)
                .replace("mode: cluster", "mode: " + mode)
                .replace("units: 3", "units: " + units)
                .replace("cpu: 100m, memory: 1280Mi", "cpu: 100m, memory: 256Mi")
            + (isOpenSearch(version) ? "  edition: opensearch\n" : "")
            + Stream.of(fields).map(field -> "  " + field + "\n").collect(Collectors.joining()));
    return this;
  }

  public static boolean isOpenSearch(String version) {
    return version.matches("[23]\\..*");
  }

  /** The field that makes another set join this one's cluster. */
  public String joined() {
    return "env: [{name: ES_CLUSTER, value: %s}]".formatted(name);
  }

  public ElasticsearchSession.Login login() {
    return new ElasticsearchSession.Login(
            name,
            DatabaseClient.addressOf(cluster, name + "-readwrite", ElasticsearchSession.PORT),
            secret(name + "-ca-cert", "ca.crt"))
        .as("elastic", secret("search-secret", "elastic"));
  }

  public JsonNode send(String request) {
    return login().send(request);
  }

  public String secret(String secret, String key) {
    return findSecret(secret, key).orElseThrow();
  }

  /** Returns empty if the Secret lacks that key. */
  public Optional<String> findSecret(String secret, String key) {
    return Optional.ofNullable(
            cluster
                .client
                .secrets()
                .inNamespace(cluster.namespace)
                .withName(secret)
                .require()
                .getData()
                .get(key))
        .map(value -> new String(Base64.getDecoder().decode(value), UTF_8));
  }

  /** A changed annotation makes the kubelet update a Pod's Secrets without its usual delay. */
  public void applySecret(String secret, Map<String, String> values) {
    var data = new HashMap<>(values);
    data.replaceAll((_, value) -> Base64.getEncoder().encodeToString(value.getBytes(UTF_8)));
    cluster.apply(
        "apiVersion: v1\nkind: Secret\nmetadata: {name: %s}\ndata: %s"
            .formatted(secret, new ObjectMapper().valueToTree(data).toString()));
    refreshSecrets();
  }

  public void refreshSecrets() {
    cluster
        .client
        .pods()
        .inNamespace(cluster.namespace)
        .resources()
        .forEach(pod ->
            pod.patch(
                PatchContext.of(PatchType.JSON_MERGE),
                "{\"metadata\":{\"annotations\":{\"refreshed\":\"%d\"}}}"
                    .formatted(System.nanoTime())));
  }

  public void set(String field, Object value) {
    cluster.edit("UnitSet", name, spec -> spec.put(field, value));
  }

  @SuppressWarnings("unchecked")
  public void editParameters(Consumer<Map<String, Object>> change) {
    cluster.edit(
        "UnitSet", name, spec -> change.accept((Map<String, Object>) spec.get("parameters")));
  }

  /**
   * Creates the data streams that the full distribution creates by itself, and the stand-ins don't.
   * OpenSearch can't hide a stream, and refuses a name that starts with a dot.
   */
  public void createInternalDataStreams(String version) {
    List<String> streams =
        isOpenSearch(version)
            ? List.of("ilm-history-7")
            : List.of("ilm-history-7", ".logs-elasticsearch.deprecation-default");
    for (String stream : streams) {
      send(
          "PUT /_index_template/%s {'index_patterns': ['%s'], 'priority': 1000, 'data_stream': {%s}, 'template': {'settings': {'auto_expand_replicas': '0-1'}}}"
              .formatted(stream, stream, isOpenSearch(version) ? "" : "'hidden': true"));
      send("POST /%s/_doc {'@timestamp': 1}".formatted(stream));
    }
  }

  /** Takes a Backup with the keys in the Secret {@code store}, and returns its location. */
  public String backUp(String backup, HostStore store) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Backup
        metadata: {name: %s}
        spec: {unitSet: %s, type: elasticsearch, action: snapshot, secretRef: {name: store}, parameters: {destination: 's3://backups/', endpoint: '%s'}}
        """
            .formatted(backup, name, store.endpoint()));
    cluster.await("the backup", () -> cluster.is("Backup", backup, "Complete"));
    return String.valueOf(
        Cluster.at(cluster.find("Backup", backup).orElseThrow(), "status", "location"));
  }

  public String settings() {
    return send("GET /_cluster/settings?flat_settings=true").toString();
  }

  public String master() {
    return send("GET /_cat/master?format=json").at("/0/node").asText();
  }

  public String status() {
    return new Tool(cluster.namespace).status(name).out().replaceAll("\\s+", " ");
  }

  public void awaitStatus(String words) {
    cluster.await(
        "status of %s says \"%s\"".formatted(name, words),
        Duration.ofSeconds(2),
        () -> status().contains(words));
  }

  /** Waits until no change is under way, and status reports no problem. */
  public void awaitSettled(int units) {
    cluster.await(
        "%s has settled with %d units".formatted(name, units),
        Duration.ofSeconds(1),
        () ->
            cluster.isReady(name, units)
                && !cluster.is("UnitSet", name, "Progressing")
                && new Tool(cluster.namespace).status(name).code() == 0);
  }

  public void awaitPassing(String what, Runnable assertion) {
    await(what)
        .atMost(Cluster.PATIENCE)
        .pollInterval(Duration.ofSeconds(1))
        .ignoreExceptions()
        .untilAsserted(assertion::run);
  }

  public void awaitLogin(String user, String password) {
    awaitPassing(
        user + " can log in",
        () -> login().as(user, password).send("GET /_security/_authenticate"));
  }

  /** When each server of the cluster was started, by its name. */
  public Map<String, Long> startTimes() {
    return send("GET /_nodes/jvm")
        .path("nodes")
        .valueStream()
        .collect(
            Collectors.toMap(
                node -> node.path("name").asText(),
                node -> node.at("/jvm/start_time_in_millis").asLong()));
  }

  public void awaitMoreWrites(NumberedWriter writer) {
    int before = writer.acknowledgedSoFar();
    cluster.await("more writes are acknowledged", () -> writer.acknowledgedSoFar() > before + 10);
  }

  /** Returns the numbers that were acknowledged. */
  public Set<Long> writeSome() {
    try (var writer = NumberedWriter.start(new ElasticsearchLedger(login()), 30_000)) {
      awaitMoreWrites(writer);
      return writer.stop();
    }
  }
}
