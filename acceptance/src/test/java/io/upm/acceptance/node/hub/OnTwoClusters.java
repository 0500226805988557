package io.upm.acceptance.node.hub;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.HostStore;
import io.upm.acceptance.node.support.Ledger;
import io.upm.acceptance.node.support.NumberedWriter;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A database in the hub's cluster, a linked second cluster, and a protected project in both. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OnTwoClusters {
  static final String SET = "orders";
  private static final List<String> PODS = List.of(SET + "-0", SET + "-1");

  final String project;
  Cluster local;
  Cluster second;
  private final String engine;
  private final String account;
  private String password;
  private HostStore store;
  private HubSession requester;
  private HubSession approver;

  /**
   * @param account the key of the application's password in the set's Secret
   */
  OnTwoClusters(String engine, String account) {
    this.engine = engine;
    this.account = account;
    project = "acceptance-" + getClass().getSimpleName().toLowerCase(Locale.ROOT);
  }

  abstract Ledger ledgerAt(String host, String password);

  @BeforeAll
  void createTheDatabase(@TempDir Path folder) throws IOException {
    String kubeconfig = System.getenv().getOrDefault("UPM_SECOND_KUBECONFIG", "");
    Assumptions.assumeFalse(kubeconfig.isEmpty(), "UPM_SECOND_KUBECONFIG names no linked cluster");
    local = Cluster.inNamespace(project);
    second = Cluster.inNamespace(kubeconfig, project);
    store = HostStore.start(URI.create(local.client.getMasterUrl().toString()).getHost(), folder);
    createProtectedProject(local, "first");
    createProtectedProject(second, "second");
    local.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: UnitSet
        metadata: {name: orders}
        spec:
          type: %s
          units: 2
          storageSize: 2Gi
          backup: {store: s3}
        ---
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: Database
        metadata: {name: shop}
        spec: {unitSet: orders, owner: shop}
        """
            .formatted(engine));
    requester = signInAsNewAdministrator();
    approver = signInAsNewAdministrator();
    local.awaitReady(SET, 2);
    local.await("the declared database", () -> local.is("Database", "shop", "Ready"));
    Map<String, String> data =
        local.client.secrets().inNamespace(project).withName(SET + "-secret").require().getData();
    password = new String(Base64.getDecoder().decode(data.get(account)), StandardCharsets.UTF_8);
  }

  private void createProtectedProject(Cluster cluster, String prefix) {
    cluster.apply(
        """
        apiVersion: upm.syntropycloud.io/v1alpha2
        kind: Project
        metadata:
          name: %s
          labels: {upm.syntropycloud.io/protected: "true"}
        spec: {}
        ---
        apiVersion: upm.syntropycloud.io/v1alpha1
        kind: BackupStore
        metadata: {name: s3}
        spec:
          bucket: %s
          prefix: %s
          endpoint: %s
          encryption: AES256
          secretRef: {name: s3-keys}
        """
            .formatted(project, HostStore.BUCKET, prefix, store.endpoint()));
    cluster.apply(store.secret("s3-keys", Base64.getEncoder().encodeToString(new byte[32])));
  }

  private HubSession signInAsNewAdministrator() {
    String name = "dba-" + UUID.randomUUID().toString().substring(0, 8);
    String secret = UUID.randomUUID().toString();
    var session = new HubSession(local);
    session.signInAsAdmin(secret);
    session.send(
        "POST",
        "/users",
        Map.of("name", name, "password", secret, "groups", List.of("administrators")));
    session.send("POST", "/session", Map.of("name", name, "password", secret));
    return session;
  }

  @AfterAll
  void remove() {
    Stream.of(requester, approver).filter(Objects::nonNull).forEach(HubSession::close);
    for (Cluster cluster : new Cluster[] {local, second}) {
      if (cluster != null) {
        cluster
            .client
            .genericKubernetesResources("upm.syntropycloud.io/v1alpha2", "Project")
            .withName(project)
            .delete();
        cluster.close();
      }
    }
    if (store != null) {
      store.close();
    }
  }

  WritersOnBothSides startWriters() throws IOException {
    String primary =
        Cluster.at(local.find("UnitSet", SET).orElseThrow(), "status", "primary").toString();
    ledgerAt(local.podAddress(primary), password).prepare();
    return new WritersOnBothSides(List.of(local, second), PODS, host -> ledgerAt(host, password));
  }

  /** Requests a workflow for the database, has it approved, and returns the ticket's path. */
  String requestApproved(String workflow, Map<String, String> parameters) {
    var all = new HashMap<>(parameters);
    all.putAll(Map.of("project", project, "name", SET));
    JsonNode ticket =
        requester.send(
            "POST", "/tickets?confirm=" + SET, Map.of("workflow", workflow, "parameters", all));
    String path = "/tickets/" + ticket.path("number").asLong();
    approver.send(
        "POST",
        path + "/decisions",
        Map.of("decision", "approve", "digest", ticket.at("/plan/digest").asText()));
    return path;
  }

  /** Waits for each step in turn, so that a timeout names the step. */
  void awaitDone(String ticket) {
    local.await(
        "the hub answers",
        Duration.ofSeconds(1),
        () -> requester.attempt("GET", ticket, Map.of()) == 200);
    JsonNode steps = requester.send("GET", ticket, Map.of()).at("/run/steps");
    for (int index = 0; index < steps.size(); index++) {
      String state = "/run/steps/%d/state".formatted(index);
      local.await(
          "the step " + steps.get(index).path("name").asText(),
          Duration.ofSeconds(1),
          () -> {
            JsonNode current = requester.send("GET", ticket, Map.of());
            assertThat(current.path("state").asText())
                .as(current.path("message").asText())
                .isNotEqualTo("failed");
            return Set.of("done", "skipped").contains(current.at(state).asText());
          });
    }
  }

  /** Kills the hub as soon as a ticket has patched the source of a switchover. */
  void killHubDuringSwitchoverFrom(Cluster source) {
    source.await(
        "the source is asked to hand over",
        Duration.ofMillis(50),
        () -> Cluster.at(source.find("UnitSet", SET).orElseThrow(), "spec", "standbyOf") != null);
    Map<String, String> selector = HubSession.serviceIn(local).getSelector();
    Pod hub =
        local
            .client
            .pods()
            .inNamespace("upm-system")
            .withLabels(selector)
            .list()
            .getItems()
            .getFirst();
    local.client.resource(hub).withGracePeriod(1).delete();
    local.await("the hub is gone", () -> local.client.resource(hub).get() == null);
  }

  void assertSourceHibernates() {
    assertThat(PODS).allMatch(pod -> local.pod(pod).isEmpty());
    assertThat(local.client.persistentVolumeClaims().inNamespace(project).list().getItems())
        .as("The source keeps its volumes")
        .hasSizeGreaterThanOrEqualTo(2);
  }

  boolean hasMovedByRestore() {
    return Cluster.at(second.find("UnitSet", SET).orElseThrow(), "spec", "restoreFrom") != null;
  }

  /** Starts the source of the move as a standby, and switches back to it while the hub dies. */
  void switchBack() {
    awaitDone(requestApproved("start-database", Map.of("cluster", "local")));
    String ticket =
        requestApproved(
            "switch-over-to-standby", Map.of("cluster", "second", "targetCluster", "local"));
    killHubDuringSwitchoverFrom(second);
    awaitDone(ticket);
    String topology = "/clusters/second/projects/%s/unitsets/%s/standbys".formatted(project, SET);
    local.await(
        "the topology has the source and then the standby",
        Duration.ofSeconds(1),
        () -> {
          JsonNode members = requester.send("GET", topology, Map.of()).path("members");
          return members.findValuesAsText("cluster").equals(List.of("local", "second"))
              && members.get(1).has("lagSeconds");
        });
  }

  void awaitRowsOnAllUnits(List<Cluster> clusters, Set<Long> acknowledged) {
    for (Cluster cluster : clusters) {
      PODS.forEach(pod ->
          NumberedWriter.awaitRows(
              cluster, ledgerAt(cluster.podAddress(pod), password), acknowledged));
    }
    System.out.printf("All units have the %d acknowledged rows.%n", acknowledged.size());
  }
}
