package io.upm.spi.instance;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A program or file that a feature needs in the engine's image. Start with {@link #program} or
 * {@link #file}, and add {@link #forActions}, {@link #forFeature} or both. With neither, the engine
 * itself needs it.
 *
 * @param kind how the agent searches for it
 * @param alternatives the names or paths, of which one must exist
 * @param actions the actions that can't succeed without it. The agent refuses to start them
 * @param feature a feature that needs it and is turned on in this instance, such as {@code log
 *     archiving}; empty for none
 * @param advice a sentence that says where to get it; empty for none
 * @see EngineLifecycle#imageRequirements
 */
public record ImageRequirement(
    Kind kind, List<String> alternatives, List<String> actions, String feature, String advice) {
  /** How the agent searches for a requirement. */
  public enum Kind {
    /** An executable file, given as an absolute path or as a name in the container's PATH. */
    PROGRAM,
    /** A readable file or directory, given as an absolute path. */
    FILE
  }

  public ImageRequirement {
    Objects.requireNonNull(kind, "kind");
    alternatives = List.copyOf(alternatives);
    if (alternatives.isEmpty() || alternatives.stream().anyMatch(String::isBlank)) {
      throw new IllegalArgumentException("an image requirement needs a name or a path");
    }
    actions = List.copyOf(actions);
    Objects.requireNonNull(feature, "feature");
    Objects.requireNonNull(advice, "advice");
  }

  /** Requires one of these programs, each written as in {@link ProcessSpec#command()}. */
  public static ImageRequirement program(String... alternatives) {
    return new ImageRequirement(Kind.PROGRAM, List.of(alternatives), List.of(), "", "");
  }

  /** Requires one of these files or directories. */
  public static ImageRequirement file(Path... alternatives) {
    List<String> paths = Stream.of(alternatives).map(Path::toString).toList();
    return new ImageRequirement(Kind.FILE, paths, List.of(), "", "");
  }

  /** Returns a copy that the actions with these names need. */
  public ImageRequirement forActions(String... names) {
    return new ImageRequirement(kind, alternatives, List.of(names), feature, advice);
  }

  /** Returns a copy that a feature needs. Declare it only while that feature is turned on. */
  public ImageRequirement forFeature(String name) {
    return new ImageRequirement(kind, alternatives, actions, name, advice);
  }

  /** Returns a copy with a sentence that says where to get the program or file. */
  public ImageRequirement withAdvice(String sentence) {
    return new ImageRequirement(kind, alternatives, actions, feature, sentence);
  }
}
