package io.upm.agent.inspect;

import static java.util.stream.Collectors.joining;

import io.upm.agent.plugin.ActivePlugin;
import io.upm.spi.PluginException;
import io.upm.spi.instance.ImageRequirement;
import io.upm.spi.instance.Instance;
import java.io.File;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the programs and files that a plugin needs and the engine's image lacks.
 *
 * @param searchPath the value of {@code PATH} for the programs that the agent starts
 */
public record ImageContents(String searchPath) {
  /** Returns the contents of the container in which this agent runs. */
  public static ImageContents ofThisContainer() {
    return new ImageContents(System.getenv().getOrDefault("PATH", "/bin:/usr/bin"));
  }

  /** Returns the plugin's requirements that the image doesn't meet. */
  List<ImageRequirement> findMissing(ActivePlugin plugin, Instance instance) {
    return plugin
        .lifecycle()
        .call("imageRequirements", lifecycle -> List.copyOf(lifecycle.imageRequirements(instance)))
        .stream()
        .filter(requirement -> !meets(requirement))
        .toList();
  }

  /**
   * Checks that an action has all that it needs.
   *
   * @throws PluginException of kind USER, which names what is missing
   */
  public void requireFor(String action, ActivePlugin plugin, Instance instance) {
    List<ImageRequirement> missing =
        findMissing(plugin, instance).stream()
            .filter(requirement -> requirement.actions().contains(action))
            .toList();
    if (!missing.isEmpty()) {
      throw PluginException.user(
          "The image lacks %s, which the action %s needs. Nothing was changed. %s"
              .formatted(
                  missing.stream().map(ImageContents::describe).collect(joining(" and ")),
                  action,
                  missing.stream().map(ImageContents::advice).distinct().collect(joining(" "))));
    }
  }

  boolean meets(ImageRequirement requirement) {
    return requirement.alternatives().stream()
        .anyMatch(name ->
            switch (requirement.kind()) {
              case PROGRAM -> hasProgram(name);
              case FILE -> new File(name).canRead();
            });
  }

  /** Whether this path, or this name in the search path, is an executable file. */
  public boolean hasProgram(String name) {
    Stream<File> candidates =
        name.contains("/")
            ? Stream.of(new File(name))
            : Stream.of(searchPath.split(":", -1)).map(folder -> new File(folder, name));
    return candidates.anyMatch(file -> file.isFile() && file.canExecute());
  }

  static String describe(ImageRequirement requirement) {
    String names = String.join(" or ", requirement.alternatives());
    return requirement.kind() == ImageRequirement.Kind.PROGRAM ? "the program " + names : names;
  }

  static String advice(ImageRequirement requirement) {
    return requirement.advice().isEmpty()
        ? "Set spec.image to an image that has it."
        : requirement.advice();
  }
}
