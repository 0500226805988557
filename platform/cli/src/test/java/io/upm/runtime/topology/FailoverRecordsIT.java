package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.upm.api.FailoverRecord;
import io.upm.api.FailoverRecordSpec;
import io.upm.api.FailoverRecordSpec.Phase;
import io.upm.api.FailoverRecordSpec.RecordedStep;
import io.upm.api.FailoverRecordSpec.Result;
import io.upm.api.Owners;
import io.upm.cli.UpmCli;
import io.upm.runtime.topology.history.FailoverRecordBuilder;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the record of a switchover and the related commands on a real API server. */
@Timeout(180)
final class FailoverRecordsIT extends TopologyScene {
  /** Runs a command, and returns its output followed by its exit code. */
  private String upm(String... arguments) {
    var said = new StringWriter();
    var writer = new PrintWriter(said, true);
    int code =
        UpmCli.commandLine()
            .setOut(writer)
            .setErr(writer)
            .execute(
                Stream.concat(
                        Stream.of(arguments),
                        Stream.of(
                            "--namespace", api.namespace(), "--kubeconfig", ApiServer.kubeconfig()))
                    .toArray(String[]::new));
    return said + "exit " + code;
  }

  private List<FailoverRecord> records() {
    return api.client()
        .resources(FailoverRecord.class)
        .inNamespace(api.namespace())
        .list()
        .getItems();
  }

  @Test
  void aSwitchoverIsKeptThoughTheRuntimeIsKilledInTheMiddle() {
    units("demo-0", "demo-1");
    create("demo", "no", "demo-0", "demo-1");
    awaitReady("demo");
    assertThat(records()).as("the first source took over from nobody").isEmpty();
    toys.refuse("WRITABLE");

    assertThat(upm("switchover", "demo", "--to", "demo-1", "--wait=false")).endsWith("exit 0");
    await()
        .untilAsserted(() ->
            assertThat(records())
                .singleElement()
                .satisfies(one ->
                    assertThat(one.getSpec().steps()).anyMatch(step -> step.failure() != null)));
    FailoverRecordSpec begun = records().getFirst().getSpec();
    assertThat(begun.result()).isEqualTo(Result.UNDER_WAY);
    assertThat(begun.before()).containsOnlyKeys("demo-0", "demo-1");
    assertThat(upm("topology", "demo")).contains("In progress: promote to demo-1 at epoch 2");
    loops.close();
    toys.allow("WRITABLE");
    loops = newLoops();
    loops.start();

    await()
        .untilAsserted(() ->
            assertThat(records())
                .singleElement()
                .satisfies(one -> assertThat(one.getSpec().result()).isEqualTo(Result.DONE)));
    FailoverRecord record = records().getFirst();
    FailoverRecordSpec done = record.getSpec();
    assertThat(Owners.controls(object("demo").require(), record)).isTrue();
    assertThat(List.of(done.from(), done.to(), done.intent(), done.began()))
        .containsExactly("demo-0", "demo-1", "promote", begun.began());
    assertThat(done.steps())
        .extracting(RecordedStep::kind)
        .contains("promote", FailoverRecordBuilder.REMEMBER);
    assertThat(done.phases().stream().mapToLong(Phase::millis).sum()).isEqualTo(done.millis());
    awaitReady("demo");
    assertThat(upm("topology", "demo"))
        .contains("ToyReplication demo  Ready, epoch 2")
        .contains("demo-1 is the primary")
        .endsWith("exit 0");
  }

  @Test
  void commandsSayWhatATopologyCanNotDo() {
    units("demo-0", "demo-1");
    create("demo", "no", "demo-0", "demo-1");
    awaitReady("demo");

    assertThat(upm("promote", "demo", "--to", "demo-1", "--yes"))
        .contains("ToyReplication doesn't support promotion")
        .endsWith("exit 1");
    assertThat(upm("fence", "demo-1")).contains("doesn't support fencing").endsWith("exit 1");
    assertThat(upm("fence", "demo-0")).contains("demo-0 is the primary").endsWith("exit 1");
    assertThat(upm("switchover", "demo", "--to", "demo-7")).endsWith("exit 3");
    assertThat(upm("switchover", "demo", "--to", "demo-1"))
        .contains("demo-1 is the primary")
        .endsWith("exit 0");
    annotate("demo", "compose-operator/skip-reconcile", "true");
    await()
        .untilAsserted(
            () -> assertThat(condition("demo", "Paused")).isEqualTo("True SkipReconcile"));
    assertThat(upm("switchover", "demo", "--to", "demo-0"))
        .contains("is paused, so the request would have no effect")
        .endsWith("exit 1");
  }
}
