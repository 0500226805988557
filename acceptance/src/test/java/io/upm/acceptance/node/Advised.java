package io.upm.acceptance.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A user who reads {@code upm status} and types what it advises. */
final class Advised {
  private static final Duration LIMIT = Duration.ofMinutes(6);
  private static final Duration NOW_AND_THEN = Duration.ofSeconds(3);

  /** Up to the end of the clause, whatever stands between quotes. */
  private static final Pattern COMMAND =
      Pattern.compile("\\b(?:kubectl|upm) (?:'[^']*'|[^;.:']|[.:](?!\\s|$))+");

  private final Cluster cluster;
  private final Tool tool;

  Advised(Cluster cluster) {
    this.cluster = cluster;
    this.tool = new Tool(cluster.namespace);
  }

  /**
   * What a status has to tell.
   *
   * @param remedy name of the advice in the tool's {@code Hint}
   * @param cause words of the status that say what is wrong; empty where the advice itself does
   */
  record Told(String remedy, String cause) {
    Optional<Line> in(String status) {
      return status.contains(cause)
          ? status.lines().filter(Remedies.wording(remedy).asPredicate()).findFirst().map(Line::new)
          : Optional.empty();
    }
  }

  /** A test that goes on to follow the hint also names it in {@link FollowsHints}. */
  static Told remedy(String name, String cause) {
    return new Told(name, cause);
  }

  /** A line of a status, with commands in it. */
  record Line(String text) {
    /** Types all of its commands; gives what they wrote. */
    String type() {
      return type("", "");
    }

    /** The same with those that have these words in them. */
    String type(String words) {
      return type(words, "");
    }

    /**
     * The same, and changes something in the editor that they open.
     *
     * @param edit as sed takes it
     */
    String type(String words, String edit) {
      List<String> commands =
          COMMAND
              .matcher(text)
              .results()
              .map(found -> found.group().strip())
              .filter(command -> command.contains(words))
              .toList();
      assertThat(commands).as("commands with \"%s\" in: %s", words, text).isNotEmpty();
      return commands.stream().map(command -> shell(command, edit)).collect(Collectors.joining());
    }

    /** Types all of them, with this change in their editor. */
    void edit(String edit) {
      type("", edit);
    }
  }

  /** Awaits that it is told; gives the line of the advice. */
  Line await(String set, Told told) {
    return await(set, List.of(told.cause()), told::in);
  }

  /** Awaits a line with these words: a command that the runtime or a plugin names itself. */
  Line awaitWords(String set, String words) {
    return await(
        set,
        List.of(words),
        status -> status.lines().filter(line -> line.contains(words)).findFirst().map(Line::new));
  }

  /** Reads the status until something is found in it. */
  <T> T await(String set, List<String> causes, Function<String, Optional<T>> find) {
    var last = new AtomicReference<>("");
    try {
      cluster.await(
          "the status of %s with one of %s".formatted(set, causes),
          NOW_AND_THEN,
          () -> {
            last.set(tool.status(set, "--output", "wide").out());
            return find.apply(last.get()).isPresent();
          });
    } catch (AssertionError e) {
      throw new AssertionError("no advice about %s in:%n%s".formatted(causes, last.get()), e);
    }
    return find.apply(last.get()).orElseThrow();
  }

  /** Gives the status that says so. */
  String awaitWell(String set) {
    return tool.status(set, "--wait", "4m").expect(0).out();
  }

  /** Types a command into a shell, as it stands. */
  static String shell(String command, String edit) {
    Path kubectl = Path.of(Tool.kubectl()).toAbsolutePath().getParent();
    Path checkout = Path.of("..").toAbsolutePath().normalize();
    var shell =
        List.of(
            "env",
            "PATH=%s:%s:%s".formatted(checkout, kubectl, System.getenv("PATH")),
            "KUBECONFIG=" + Objects.requireNonNull(System.getenv("UPM_KUBECONFIG")),
            "KUBE_EDITOR=sed -i '%s'".formatted(edit),
            "bash",
            "-c",
            command);
    return Programs.run(Path.of("."), LIMIT, shell).orFail(shell).output();
  }
}
