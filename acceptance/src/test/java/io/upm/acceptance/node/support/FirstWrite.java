package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A new user's first two commands: {@code upm create} and {@code upm connect} lead to a write, with
 * no file written by hand. A subclass names the engine and its statements, and declares its tags.
 */
public abstract class FirstWrite {
  public static final String SET = "first";

  /** What the statements write, and then read. It isn't ASCII, to check the encoding. */
  public static final String VALUE = "grüezi";

  /**
   * What a user types into an engine's shell.
   *
   * @param write stores {@link #VALUE}
   * @param read prints it
   * @param mistake fails
   * @param prompt appears when the interactive shell is ready for a line
   */
  public record Statements(String write, String read, String mistake, String prompt) {}

  private final String engine;
  private final Statements statements;

  public FirstWrite(String engine, Statements statements) {
    this.engine = engine;
    this.statements = statements;
  }

  /** Returns further options of {@code upm create}. */
  public List<String> createOptions() {
    return List.of();
  }

  /** Runs further checks on the set that has the write. */
  public void afterFirstWrite(Cluster cluster, Tool upm) throws Exception {}

  @Test
  public void createAndConnectLeadToAFirstWrite() throws Exception {
    try (Cluster cluster = Cluster.inNamespace("acceptance-cli-first-" + engine)) {
      var upm = new Tool(cluster.namespace);
      var create = new ArrayList<>(List.of("create", engine, SET, "--storage-size", "2Gi"));
      create.addAll(createOptions());

      Tool.Result created = upm.run(create.toArray(String[]::new)).expect(0);
      // The last of the suggested commands leads through the proxy, if there is one.
      String connect =
          created
              .out()
              .lines()
              .filter(line -> line.contains("upm connect "))
              .toList()
              .getLast()
              .replaceFirst(".*upm connect ", "")
              .replaceFirst(" -n \\S+", "");
      String[] arguments = connect.split(" ");

      upm.connect(statements.write() + "\n", arguments).expect(0);
      assertThat(upm.connect(statements.read() + "\n", arguments).expect(0).out()).contains(VALUE);
      assertThat(upm.connect(statements.mistake() + "\n", arguments).code()).isNotZero();
      readInTerminal(cluster, upm.startInTerminal("connect " + connect));

      String pod = arguments[0] + "-0";
      assertThat(cluster.listDirectory(pod, engine, "/run/upm")).doesNotContain("connect-");
      afterFirstWrite(cluster, upm);
    }
  }

  private void readInTerminal(Cluster cluster, Process terminal) throws Exception {
    var screen = new ByteArrayOutputStream();
    Thread.startVirtualThread(() -> {
      try {
        terminal.getInputStream().transferTo(screen);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
    // destroy() closes this stream. Closing it here would fail to flush the last Ctrl-D.
    OutputStream keys = terminal.getOutputStream();
    try {
      awaitOnScreen(cluster, terminal, screen, statements.prompt());
      keys.write((statements.read() + "\r").getBytes(StandardCharsets.UTF_8));
      keys.flush();
      awaitOnScreen(cluster, terminal, screen, VALUE);
      // Ctrl-D is repeated, because a client discards the keys that come before its prompt.
      cluster.await("the end of the shell", () -> pressControlD(terminal));
      assertThat(terminal.exitValue()).as(screen.toString(StandardCharsets.UTF_8)).isZero();
    } finally {
      terminal.destroy();
    }
  }

  private static void awaitOnScreen(
      Cluster cluster, Process terminal, ByteArrayOutputStream screen, String text) {
    cluster.await(
        text + " on the screen",
        () -> screen.toString(StandardCharsets.UTF_8).contains(text) || !terminal.isAlive());
    assertThat(screen.toString(StandardCharsets.UTF_8)).contains(text);
  }

  /** Returns whether the process has ended. */
  private static boolean pressControlD(Process terminal) {
    try {
      terminal.getOutputStream().write(4);
      terminal.getOutputStream().flush();
    } catch (IOException ignored) {
      // The process has just exited.
    }
    return !terminal.isAlive();
  }

  public static Statements sql(String prompt) {
    return new Statements(
        "CREATE TABLE notes (id int PRIMARY KEY, note varchar(20));\nINSERT INTO notes VALUES (1, '%s');"
            .formatted(VALUE),
        "SELECT note FROM notes;",
        "SELECT * FROM missing;\nSELECT 1;",
        prompt);
  }
}
