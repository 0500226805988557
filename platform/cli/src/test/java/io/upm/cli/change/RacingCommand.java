package io.upm.cli.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.cli.UpmCli;
import io.upm.runtime.testing.TestCluster;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.stream.Stream;

/** Runs a command that must succeed although the cluster changes after it has been read. */
final class RacingCommand {
  private RacingCommand() {}

  /** A command prints its plan between its read and its first write, so the change runs there. */
  static void run(TestCluster cluster, Runnable change, String... arguments) {
    var err = new StringWriter();
    var out =
        new StringWriter() {
          boolean changed;

          @Override
          public void flush() {
            if (!changed) {
              changed = true;
              change.run();
            }
          }
        };
    var connection = Stream.of("-n", cluster.namespace(), "--kubeconfig", TestCluster.kubeconfig());
    int code =
        UpmCli.commandLine()
            .setOut(new PrintWriter(out))
            .setErr(new PrintWriter(err))
            .execute(Stream.concat(Stream.of(arguments), connection).toArray(String[]::new));

    assertThat(code).as(err.toString()).isZero();
    assertThat(out.changed).isTrue();
  }
}
