package io.upm.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.cli.support.UserTerminal;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs the tool in this process, as a user with a home folder, variables and perhaps a terminal.
 */
public final class ScriptedUser implements UserTerminal {
  /** What a command has printed. Prompts are part of standard error. */
  public record Result(int exitCode, String out, String err) {
    /** Returns standard output of a command that must have succeeded. */
    public String ok() {
      assertThat(exitCode).as(err).isZero();
      return out;
    }

    /** Returns the one message of a command that must have failed. */
    public String failure(int expectedCode) {
      assertThat(exitCode).as(out + err).isEqualTo(expectedCode);
      assertThat(err).doesNotContain("\tat ");
      List<String> messages = err.lines().filter(line -> line.startsWith("upm: ")).toList();
      assertThat(messages).as(err).hasSize(1);
      return messages.getFirst();
    }
  }

  private final Map<String, String> variables = new HashMap<>();
  private final Deque<String> answers = new ArrayDeque<>();
  private StringWriter err = new StringWriter();
  private String input = "";
  private boolean interactive;

  public ScriptedUser(Path home) {
    variables.put("HOME", home.toString());
  }

  public ScriptedUser set(String variable, Object value) {
    variables.put(variable, value.toString());
    return this;
  }

  /** Gives the next command a terminal, at which the user types these lines. */
  public ScriptedUser types(String... lines) {
    interactive = true;
    answers.addAll(List.of(lines));
    return this;
  }

  /** Sets the next command's standard input. */
  public ScriptedUser pipes(String text) {
    input = text;
    return this;
  }

  /**
   * Runs a command.
   *
   * @param words arguments without blanks, separated by blanks
   * @param more further arguments
   */
  public Result run(String words, Object... more) {
    var out = new StringWriter();
    err = new StringWriter();
    int exitCode =
        UpmCli.commandLine(this, CommandCatalog.neededFor(List.of(words.split(" ", -1))))
            .setOut(new PrintWriter(out, true))
            .setErr(new PrintWriter(err, true))
            .execute(
                Stream.concat(
                        Stream.of(words.split(" ", -1)), Stream.of(more).map(Object::toString))
                    .toArray(String[]::new));
    assertThat(answers).as("answers that were not asked for; %s", err).isEmpty();
    interactive = false;
    input = "";
    return new Result(exitCode, out.toString(), err.toString());
  }

  @Override
  public boolean isInteractive() {
    return interactive;
  }

  @Override
  public String ask(String prompt) {
    String answer = answers.remove();
    err.write(prompt + answer + "\n");
    return answer;
  }

  @Override
  public String askSecret(String prompt) {
    err.write(prompt + "\n");
    return answers.remove();
  }

  @Override
  public InputStream standardInput() {
    return new ByteArrayInputStream(input.getBytes(UTF_8));
  }

  @Override
  public Optional<String> variable(String name) {
    return Optional.ofNullable(variables.get(name));
  }
}
