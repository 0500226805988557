package io.upm.acceptance.node.support;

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

/** Acts as a user who reads {@code upm status} and runs the commands that it advises. */
public final class Advised {
  private static final Duration LIMIT = Duration.ofMinutes(6);
  private static final Duration NOW_AND_THEN = Duration.ofSeconds(3);

  /** Matches a command up to the end of its clause. Punctuation in quotes doesn't end it. */
  private static final Pattern COMMAND =
      Pattern.compile("\\b(?:kubectl|upm) (?:'[^']*'|[^;.:']|[.:](?!\\s|$))+");

  private final Cluster cluster;
  private final Tool tool;

  public Advised(Cluster cluster) {
    this.cluster = cluster;
    this.tool = new Tool(cluster.namespace);
  }

  /**
   * A hint that the status is expected to show.
   *
   * @param remedy the name of the constant in {@code Hint}
   * @param cause text in the status that names the problem; empty if the hint itself names it
   */
  public record Told(String remedy, String cause) {
    public Optional<Line> in(String status) {
      return status.contains(cause)
          ? status.lines().filter(Remedies.wording(remedy).asPredicate()).findFirst().map(Line::new)
          : Optional.empty();
    }
  }

  /** A test that goes on to follow the hint also names it in {@link FollowsHints}. */
  public static Told remedy(String name, String cause) {
    return new Told(name, cause);
  }

  /** A line of the status that contains commands. */
  public record Line(String text) {
    /** Runs all commands of the line, and returns their output. */
    public String type() {
      return type("", "");
    }

    /** Runs the commands that contain these words, and returns their output. */
    public String type(String words) {
      return type(words, "");
    }

    /**
     * Runs the commands that contain these words, and returns their output.
     *
     * @param edit the sed script that stands in for the editor of {@code kubectl edit}
     */
    public String type(String words, String edit) {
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

    /** Runs all commands of the line, with this sed script as their editor. */
    public void edit(String edit) {
      type("", edit);
    }
  }

  /** Waits until the status shows the hint, and returns its line. */
  public Line await(String set, Told told) {
    return await(set, List.of(told.cause()), told::in);
  }

  /**
   * Waits for a line with these words. Use it for a command that the runtime or a plugin advises in
   * its own message.
   */
  public Line awaitWords(String set, String words) {
    return await(
        set,
        List.of(words),
        status -> status.lines().filter(line -> line.contains(words)).findFirst().map(Line::new));
  }

  /** Polls the status until {@code find} returns a value. */
  public <T> T await(String set, List<String> causes, Function<String, Optional<T>> find) {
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

  /** Waits until the set is healthy, and returns its status. */
  public String awaitWell(String set) {
    return tool.status(set, "--wait", "4m").expect(0).out();
  }

  /** Runs a command verbatim in a shell, and returns its output. */
  public static String shell(String command, String edit) {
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
