package io.upm.acceptance.node.hub;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.upm.acceptance.author.LocalPrograms;
import io.upm.acceptance.node.support.Cluster;
import io.upm.acceptance.node.support.Programs;
import io.upm.acceptance.node.support.Tool;
import io.upm.cli.UpmCli;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows docs/hub/high-availability.md with the installed hub: from SQLite to two replicas on
 * MySQL, through a failover, and back by a backup. It runs alone, because it upgrades the release.
 */
@Tag("hub")
@Tag("mysql")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class HubHighAvailabilityIT {
  private static final String SYSTEM = "upm-system";
  private static final String KUBECONFIG = "--kubeconfig=" + System.getenv("UPM_KUBECONFIG");
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final String password = UUID.randomUUID().toString();
  private final String user = "ha-" + UUID.randomUUID().toString().substring(0, 8);
  private final List<String> tokens = new ArrayList<>();
  private Cluster cluster;
  private Path folder;
  private HubSession hub;

  @BeforeAll
  void signIn(@TempDir Path directory) {
    folder = directory;
    cluster = Cluster.inNamespace("acceptance-hub-store");
    hub = new HubSession(cluster);
    hub.signInAsAdmin(password);
    hub.send(
        "POST",
        "/users",
        Map.of("name", user, "password", password, "groups", List.of("administrators")));
    hub.send("POST", "/session", Map.of("name", user, "password", password));
    createTokens(3);
  }

  @AfterAll
  void removeMysql() {
    upgrade("hub.replicas=1,hub.store=sqlite");
    kubectl(
        "delete",
        "--ignore-not-found",
        "databaseuser/upm-hub-store",
        "database/upm-hub-store",
        "unitset/upm-hub-store",
        "secret/upm-hub-key");
    kubectl("delete", "pvc", "-l", "unit-operator/unitset.name=upm-hub-store");
    upgrade("hub.store=");
    cluster.close();
    hub.close();
  }

  @Test
  @Order(1)
  void keepsServingFromSqliteUntilTheDataAreMoved() {
    assertThat(upmHub(1, "migrate")).contains("hub.replicas=2");

    upgrade("hub.replicas=2");
    kubectl("wait", "--for=condition=Ready", "--timeout=290s", "databaseuser/upm-hub-store");
    cluster.await(
        "a new Pod that waits for the migration", Duration.ofSeconds(2), this::waitsForMigration);
    createTokens(3);

    assertThat(upmHub(0, "migrate")).contains("The hub runs on MySQL");

    assertThat(hubPods())
        .filteredOn(pod -> !pod.isMarkedForDeletion())
        .hasSizeGreaterThanOrEqualTo(2);
    createTokens(3);
    assertAllChangesAreThereOnce();
  }

  @Test
  @Order(2)
  void losesNoChangeWhenTheSourceIsKilled() {
    Pod source = sources().getFirst();
    String name = source.getMetadata().getName();
    Thread killer =
        Thread.startVirtualThread(
            () -> cluster.client.resource(source).withGracePeriod(0).delete());

    while (tokens.size() < 90 && (killer.isAlive() || tokens.size() < 40)) {
      createTokens(1);
    }
    cluster.await(
        "another source",
        () -> sources().stream().anyMatch(pod -> !pod.getMetadata().getName().equals(name)));
    createTokens(3);

    assertAllChangesAreThereOnce();
  }

  @Test
  @Order(3)
  void goesBackToSqliteByABackup() throws IOException {
    Path backup = folder.resolve("hub.db.gz");
    upmHub(0, "backup", backup.toString());
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)))
        .isEqualTo("rw-------");
    assertThat(helm("hub.replicas=1").output()).contains("the hub's data are in MySQL");

    upgrade("hub.replicas=1,hub.store=sqlite");
    upmHub(0, "restore", backup.toString(), "--yes", "--skip-backup");

    cluster.await(
        "a new session",
        Duration.ofSeconds(1),
        () -> hub.attempt("POST", "/session", Map.of("name", user, "password", password)) == 200);
    assertAllChangesAreThereOnce();
    upmHub(0, "backup", folder.toString());
  }

  private boolean waitsForMigration() {
    return hubPods().stream()
        .filter(pod -> "Running".equals(pod.getStatus().getPhase()))
        .map(pod -> cluster.client.pods().inNamespace(SYSTEM).resource(pod).getLog())
        .anyMatch(log -> log.contains("upm hub migrate"));
  }

  private List<Pod> hubPods() {
    return podsBehind("upm-hub");
  }

  private List<Pod> sources() {
    return podsBehind("upm-hub-store-readwrite");
  }

  private List<Pod> podsBehind(String service) {
    Map<String, String> selector =
        cluster
            .client
            .services()
            .inNamespace(SYSTEM)
            .withName(service)
            .get()
            .getSpec()
            .getSelector();
    return cluster.client.pods().inNamespace(SYSTEM).withLabels(selector).list().getItems();
  }

  /** Repeats each request until it is acknowledged. A refused one must have changed nothing. */
  private void createTokens(int count) {
    for (int created = 0; created < count; created++) {
      String name = "token-" + tokens.size();
      cluster.await(name, () -> hub.attempt("POST", "/me/tokens", Map.of("name", name)) / 100 == 2);
      tokens.add(name);
    }
  }

  private void assertAllChangesAreThereOnce() {
    assertThat(hub.send("GET", "/me/tokens", Map.of()).path("items").findValuesAsText("name"))
        .containsExactlyInAnyOrderElementsOf(tokens);
    String created = "/audit?limit=500&filter=action:token.create+outcome:succeeded+user:" + user;
    cluster.awaitData(
        "an audit entry for each token",
        () -> hub.send("GET", created, Map.of()).path("items").size() == tokens.size());
    assertThat(hub.send("GET", "/audit/verify", Map.of()).path("intact").asBoolean()).isTrue();
  }

  /** Returns the output of a command that has succeeded, and otherwise its messages. */
  private static String upmHub(int exitCode, String... arguments) {
    var out = new StringWriter();
    var err = new StringWriter();
    int code =
        UpmCli.commandLine()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(
                Stream.of(Stream.of("hub"), Stream.of(arguments), Stream.of(KUBECONFIG))
                    .flatMap(words -> words)
                    .toArray(String[]::new));
    System.out.print(err);
    new Tool.Result(code, out.toString(), err.toString()).expect(exitCode);
    return (code == 0 ? out : err).toString();
  }

  private static void upgrade(String values) {
    helm(values).orFail(List.of("helm upgrade", values));
  }

  private static Programs.Result helm(String values) {
    return Programs.run(
        Path.of(".."),
        LIMIT,
        List.of(
            LocalPrograms.find("helm", "helm"),
            KUBECONFIG,
            "--namespace=" + SYSTEM,
            "upgrade",
            "upm",
            "charts/upm",
            "--reset-then-reuse-values",
            "--set",
            values));
  }

  private static void kubectl(String... arguments) {
    List<String> command =
        Stream.concat(
                Stream.of(Tool.kubectl(), KUBECONFIG, "--namespace=" + SYSTEM),
                Stream.of(arguments))
            .toList();
    Programs.run(Path.of("."), LIMIT, command).orFail(command);
  }
}
