package io.upm.acceptance.node.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.upm.acceptance.node.support.Advised;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.FollowsHints;
import io.upm.acceptance.node.support.Lengthy;
import io.upm.acceptance.node.support.Manifests;
import io.upm.acceptance.node.support.NodeFaults;
import io.upm.acceptance.node.support.NumberedWriter;
import io.upm.acceptance.node.support.ReplicatedSet;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Upgrades the agents in running database Pods, without affecting servers or clients. */
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@FollowsHints("AGENT_IMAGE")
class AgentUpgradeIT {
  private static final String SET = "agents";
  private static final String ENGINE = "mysql";
  private static final int UNITS = 2;
  private static final String AGAIN = "upm.local/upm-agent:again";

  /**
   * The tag of a missing image. It differs in each run, because the nodes keep a tag once it is
   * set.
   */
  private static final String NOWHERE = "upm.local/upm-agent:nowhere-" + UUID.randomUUID();

  private Cluster cluster;
  private ReplicatedSet set;
  private String usual;

  @BeforeAll
  void createSet() {
    cluster = Cluster.inNamespace("acceptance-agents");
    set = new ReplicatedSet(cluster, SET);
    cluster.apply(Manifests.secret(SET + "-secret"));
    set.apply(UNITS);
    usual = agentImage();
    try (var nodes = NodeFaults.ofClusterUnderTest()) {
      nodes.tagImage(usual, AGAIN);
    }
    cluster.awaitReady(SET, UNITS);
  }

  @AfterAll
  void remove() {
    if (usual != null) {
      useAgent(usual);
    }
    cluster.delete("UnitSet", SET);
    cluster.await("no unit is left", () -> cluster.list("Unit").isEmpty());
    cluster.close();
  }

  @Test
  @Order(1)
  void anotherAgentTakesOverUnderWritesAndNoServerNotices() throws Exception {
    Map<String, String> pods = pods();
    Map<String, String> servers = servers();
    try (var writer = NumberedWriter.start(set.readwrite())) {
      awaitRows(writer);
      int rows = writer.acknowledgedSoFar();
      useAgent(AGAIN);
      long began = System.nanoTime();
      awaitAgents(AGAIN);
      System.out.printf(
          "agents of %d units changed %d ms after the runtime, %d rows since that began%n",
          UNITS,
          Duration.ofNanos(System.nanoTime() - began).toMillis(),
          writer.acknowledgedSoFar() - rows);
      awaitRows(writer);
      assertThat(writer.errors()).as("errors of the client").isEmpty();
      set.awaitRowsOnAll(UNITS, writer.stop());
    }
    assertThat(pods()).as("Pods and their restarts").isEqualTo(pods);
    assertThat(servers()).as("processes of the servers").isEqualTo(servers);
    assertThat(cluster.exec(set.unitName(0), ENGINE, "/bin/sh", "-c", "cat /proc/*/cmdline"))
        .as("the agent's command line")
        .contains("/opt/upm/trees/");
  }

  @Test
  @Order(2)
  @Lengthy
  void oneThatCanNotBeHadOrUsedIsSaidOfOneUnitAndChangesNothing() {
    Map<String, String> pods = pods();
    Map<String, String> servers = servers();
    wantAgent(NOWHERE);
    cluster.await(
        "one unit says so",
        () -> units().values().stream().anyMatch(said -> said.contains("Changing: ")));

    assertThat(units().values())
        .as("conditions of the units")
        .filteredOn(said -> said.contains("Changing: "))
        .singleElement()
        .asString()
        .contains("upgrading the agent to " + NOWHERE);
    Advised.Line advice = awaitRefusal();
    assertThat(advice.type()).isNotBlank();
    cluster.awaitReady(SET, UNITS);
    assertThat(pods()).as("Pods and their restarts").isEqualTo(pods);
    assertThat(servers()).as("processes of the servers").isEqualTo(servers);
    assertThat(images().values()).containsOnly(AGAIN);

    useAgent(usual);
    awaitAgents(usual);
    cluster.await(
        "nothing is left to be said", () -> units().values().stream().allMatch(String::isEmpty));
    new Advised(cluster).awaitWell(SET);
  }

  /** Tags an image without an agent as the missing image, and waits for the resulting hint. */
  private Advised.Line awaitRefusal() {
    Pod pod = cluster.pod(set.unitName(0)).orElseThrow();
    try (var nodes = NodeFaults.ofClusterUnderTest()) {
      nodes.tagImage(pod.getSpec().getContainers().getFirst().getImage(), NOWHERE);
    }
    // A change to the Pod makes the kubelet retry the image at once.
    Advised.shell("kubectl -n %s annotate pods --all image=there".formatted(cluster.namespace), "");
    return new Advised(cluster)
        .await(SET, Advised.remedy("AGENT_IMAGE", "the installation failed"));
  }

  /** Waits until more rows have been acknowledged. */
  private void awaitRows(NumberedWriter writer) {
    int now = writer.acknowledgedSoFar();
    cluster.await("rows of the client", () -> writer.acknowledgedSoFar() > now + 50);
  }

  private void awaitAgents(String image) {
    cluster.await(
        "all agents are those of " + image,
        () -> images().values().stream().allMatch(image::equals) && cluster.isReady(SET, UNITS));
  }

  private Map<String, String> images() {
    return byName(unit -> String.valueOf(Cluster.at(unit, "status", "agent", "image")));
  }

  /** Returns the reason and message of the AgentCurrent condition, by unit. */
  private Map<String, String> units() {
    return byName(unit -> {
      String reason = Cluster.condition(unit, "AgentCurrent", "reason");
      return reason.isEmpty()
          ? ""
          : reason + ": " + Cluster.condition(unit, "AgentCurrent", "message");
    });
  }

  private Map<String, String> byName(Function<GenericKubernetesResource, String> value) {
    return cluster.list("Unit").stream()
        .collect(
            Collectors.toMap(
                unit -> unit.getMetadata().getName(), value, (a, b) -> a, TreeMap::new));
  }

  private Map<String, String> pods() {
    return ofPods(pod -> pod.getMetadata().getUid() + " " + cluster.restarts(name(pod)));
  }

  private Map<String, String> servers() {
    return ofPods(pod -> cluster.pidOf(name(pod), ENGINE, "mysqld"));
  }

  private Map<String, String> ofPods(Function<Pod, String> value) {
    return cluster.client.pods().inNamespace(cluster.namespace).list().getItems().stream()
        .collect(Collectors.toMap(AgentUpgradeIT::name, value, (a, b) -> a, TreeMap::new));
  }

  private static String name(Pod pod) {
    return pod.getMetadata().getName();
  }

  private String agentImage() {
    return runtime().getSpec().getTemplate().getSpec().getContainers().stream()
        .flatMap(container -> container.getEnv().stream())
        .filter(variable -> variable.getName().equals("UPM_AGENT_IMAGE"))
        .map(EnvVar::getValue)
        .findFirst()
        .orElseThrow();
  }

  /** Sets the agent image as an upgrade of UPM does, and waits for the runtime's rollout. */
  private void useAgent(String image) {
    wantAgent(image);
    cluster.await(
        "the runtime is rolled",
        () -> {
          Deployment now = runtime();
          int wanted = now.getSpec().getReplicas();
          var status = now.getStatus();
          return now.getMetadata().getGeneration().equals(status.getObservedGeneration())
              && Integer.valueOf(wanted).equals(status.getUpdatedReplicas())
              && Integer.valueOf(wanted).equals(status.getReadyReplicas())
              && Integer.valueOf(wanted).equals(status.getReplicas());
        });
  }

  private void wantAgent(String image) {
    cluster
        .client
        .apps()
        .deployments()
        .resource(runtime())
        .edit(deployment -> {
          for (Container container : deployment.getSpec().getTemplate().getSpec().getContainers()) {
            container.getEnv().stream()
                .filter(variable -> variable.getName().equals("UPM_AGENT_IMAGE"))
                .forEach(variable -> variable.setValue(image));
          }
          return deployment;
        });
  }

  private Deployment runtime() {
    return cluster
        .client
        .apps()
        .deployments()
        .inNamespace("upm-system")
        .withName("upm-runtime")
        .require();
  }
}
