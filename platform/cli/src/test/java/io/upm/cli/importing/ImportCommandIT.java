package io.upm.cli.importing;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.cli.UpmCli;
import io.upm.runtime.testing.TestCluster;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the command against a real API server. The test answers its calls; the plugins test the
 * actions.
 */
@Timeout(180)
@Tag("side-by-side")
@SuppressWarnings("NullAway.Init") // set before each test
class ImportCommandIT {
  private final StringWriter output = new StringWriter();
  private final Queue<String> answers = new ConcurrentLinkedQueue<>();
  private final List<GrpcCall> calls = new CopyOnWriteArrayList<>();
  private TestCluster cluster;
  private Watch watch;

  @BeforeEach
  void createSet() throws IOException {
    cluster = TestCluster.open();
    cluster.apply("db");
    cluster.applyUnit("db-0");
    cluster
        .client()
        .resource(cluster.get(Unit.class, "db-0"))
        .edit(unit -> {
          unit.getMetadata().setLabels(Map.of(Names.LABEL_SET, "db", Names.LABEL_ORDINAL, "0"));
          return unit;
        });
    watch =
        cluster
            .client()
            .resources(GrpcCall.class)
            .inNamespace(cluster.namespace())
            .watch(
                new Watcher<>() {
                  @Override
                  public void eventReceived(Action action, GrpcCall call) {
                    if (action == Action.ADDED) {
                      calls.add(call);
                      cluster
                          .client()
                          .resource(call)
                          .subresource("status")
                          .patch(
                              PatchContext.of(PatchType.JSON_MERGE),
                              "{\"status\":" + answers.remove() + "}");
                    }
                  }

                  @Override
                  public void onClose(WatcherException cause) {}
                });
  }

  @AfterEach
  void close() {
    if (cluster != null) {
      watch.close();
      cluster.close();
    }
  }

  @Test
  void checksStartsFollowsAndCutsOver() {
    succeed("Checked.", "omissions", "Large objects are not copied.");
    succeed("Started.", "state", "copying");
    succeed("1 of 2 tables are copied.", "state", "copying");
    succeed("The lag is 3 ms.", "state", "following");
    assertThat(start("--yes", "--omit", "large-objects")).isZero();
    assertThat(output.toString())
        .containsSubsequence("Not imported:", "Large objects", "1 of 2", "3 ms", "--cutover");
    assertThat(ImportSecret.value(cluster.get(Secret.class, "db-import"), "password"))
        .isEqualTo("hunter2");
    assertThat(start("--yes")).isEqualTo(1);
    assertThat(output.toString()).contains("already has an import");

    succeed("Writes paused for 90 ms.", "unfence", "UNDO;");
    assertThat(run("--cutover", "--max-pause", "9s", "--omit", "unlogged-rows")).isZero();

    assertThat(output.toString()).contains("90 ms", "UNDO;");
    assertThat(calls)
        .extracting(call -> call.getSpec().action())
        .containsExactly(
            "import-check", "import-start", "import-status", "import-status", "import-cutover");
    assertThat(calls.getLast().getSpec().parameterTree().toString())
        .contains(
            "\"port\":5433", "\"maxPauseSeconds\":9", "\"omit\":\"large-objects,unlogged-rows\"");
    assertThat(calls.toString()).contains("old.example").doesNotContain("hunter2");
    assertThat(importSecrets()).isEmpty();
    assertThat(run()).isEqualTo(3);
  }

  @Test
  void finishesACutoverThatSucceededAfterItsCommandHadEnded() {
    succeed("Checked.", "blockers", "");
    succeed("Started.", "state", "copying");
    succeed("The lag is 3 ms.", "state", "following");
    assertThat(start("--yes")).isZero();
    String refusal = "{\"phase\":\"Failed\",\"result\":\"Failed\",\"message\":\"Not following.\"}";
    answers.add(refusal);
    assertThat(run("--cutover")).isEqualTo(1);
    cluster
        .client()
        .resource(calls.getLast())
        .subresource("status")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"status\":{\"phase\":\"Succeeded\",\"result\":\"Success\",\"values\":{\"unfence\":\"UNDO;\"}}}");

    succeed("The UnitSet has no unfinished import.", "state", "absent");
    assertThat(run()).isZero();
    assertThat(output.toString()).contains("--cutover").doesNotContain("--abort");

    answers.add(refusal);
    assertThat(run("--cutover")).isZero();
    assertThat(output.toString()).contains("Point your applications", "UNDO;");
    assertThat(importSecrets()).isEmpty();
  }

  @Test
  void startsNothingAfterABlockerOrWithoutConfirmation() {
    succeed("The import can't start.", "blockers", "Add a primary key.");
    assertThat(start("--yes")).isEqualTo(1);
    assertThat(output.toString()).containsSubsequence("Fix first:", "Add a primary key.");

    succeed("Checked.", "blockers", "");
    assertThat(start()).isEqualTo(1);
    assertThat(output.toString()).contains("add --yes");

    assertThat(calls).hasSize(2);
    assertThat(importSecrets()).isEmpty();
  }

  @Test
  void keepsAFailedImportUntilItIsAborted() {
    succeed("Checked.", "blockers", "");
    answers.add("{\"phase\":\"Failed\",\"result\":\"Failed\",\"message\":\"The copy failed.\"}");
    assertThat(start("--yes")).isEqualTo(1);
    assertThat(output.toString()).contains("The copy failed.", "--abort");
    assertThat(importSecrets()).containsExactly("db-import");

    succeed("Aborted.", "cleanup", "CLEAN;");
    assertThat(run("--abort", "--target-only")).isZero();

    assertThat(output.toString()).contains("CLEAN;");
    assertThat(calls.getLast().getSpec().parameterTree().path("targetOnly").asBoolean()).isTrue();
    assertThat(importSecrets()).isEmpty();
  }

  @Test
  void checksASourceWithoutUserAndPassword() {
    succeed("Checked.", "blockers", "");

    assertThat(run("--from", "redis://old.example", "--no-password", "--check")).isZero();

    assertThat(calls.getLast().getSpec().parameterTree().toString()).contains("\"user\":\"\"");
  }

  @Test
  void uploadsNoFileAfterABlocker(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("dump.rdb");
    assertThat(run("--file", file.toString())).isEqualTo(2);
    Files.writeString(file, "data");
    succeed("The import can't start.", "blockers", "The UnitSet has keys.");

    assertThat(run("--file", file.toString(), "--yes")).isEqualTo(1);

    assertThat(output.toString()).containsSubsequence("Fix first:", "has keys");
    assertThat(calls.getLast().getSpec().parameterTree().toString())
        .contains("\"step\":\"prepare\"", "\"bytes\":4");
  }

  private void succeed(String message, String key, String value) {
    answers.add(
        "{\"phase\":\"Succeeded\",\"result\":\"Success\",\"message\":\"%s\",\"values\":{\"%s\":\"%s\"}}"
            .formatted(message, key, value));
  }

  private List<String> importSecrets() {
    return cluster.all(Secret.class).stream()
        .map(secret -> secret.getMetadata().getName())
        .filter(name -> name.contains("import"))
        .toList();
  }

  private int start(String... options) {
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream("hunter2\n".getBytes(StandardCharsets.UTF_8)));
    try {
      return run(
          Stream.concat(
                  Stream.of("--from", "admin@old.example:5433/shop", "--password-stdin"),
                  Stream.of(options))
              .toArray(String[]::new));
    } finally {
      System.setIn(before);
    }
  }

  private int run(String... options) {
    output.getBuffer().setLength(0);
    Stream<String> command =
        Stream.of(
            "import",
            "db",
            "-n",
            cluster.namespace(),
            "--kubeconfig",
            TestCluster.kubeconfig(),
            "--timeout",
            "1m");
    return UpmCli.commandLine()
        .setOut(new PrintWriter(output))
        .setErr(new PrintWriter(output))
        .execute(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }
}
