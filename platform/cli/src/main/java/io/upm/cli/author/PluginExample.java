package io.upm.cli.author;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.Fields;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The example manifest of a plugin project, which {@code upm plugin try} applies.
 *
 * @param file the manifest file
 * @param objects its objects, in order
 */
record PluginExample(Path file, List<GenericKubernetesResource> objects) {
  private static final String FOLDER = "examples";
  private static final String DEFAULT_FILE = "unitset.yaml";

  PluginExample {
    objects = List.copyOf(objects);
  }

  /**
   * Reads the example.
   *
   * @param namespace the namespace for objects that specify none
   * @param given null for {@code examples/unitset.yaml}, or for the only manifest in {@code
   *     examples}
   * @throws CliException if there is no example, or it contains no UnitSet
   */
  static PluginExample read(
      KubernetesClient client, String namespace, Path project, @Nullable Path given)
      throws IOException {
    Path file = given == null ? find(project.resolve(FOLDER)) : given;
    if (!Files.isReadable(file)) {
      throw new CliException(
          ExitCodes.USAGE, "--example: file %s doesn't exist or is not readable".formatted(file));
    }
    var example = new PluginExample(file, objects(client, namespace, file));
    if (example.sets().isEmpty()) {
      throw new CliException(
          ExitCodes.FAILURE, "%s contains no UnitSet, so there is nothing to try".formatted(file));
    }
    return example;
  }

  List<GenericKubernetesResource> sets() {
    return objects.stream().filter(one -> one.getKind().equals("UnitSet")).toList();
  }

  boolean contains(HasMetadata object) {
    return objects.stream()
        .anyMatch(one ->
            one.getKind().equals(object.getKind())
                && one.getMetadata().getName().equals(object.getMetadata().getName())
                && one.getMetadata().getNamespace().equals(object.getMetadata().getNamespace()));
  }

  boolean usesEngine(String engine) {
    return sets().stream().anyMatch(set -> engine.equals(Fields.at(set, "spec", "type")));
  }

  private static Path find(Path folder) throws IOException {
    if (Files.isReadable(folder.resolve(DEFAULT_FILE))) {
      return folder.resolve(DEFAULT_FILE);
    }
    List<Path> manifests = List.of();
    if (Files.isDirectory(folder)) {
      try (var files = Files.list(folder)) {
        manifests = files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
      }
    }
    if (manifests.size() == 1) {
      return manifests.getFirst();
    }
    throw new CliException(
        ExitCodes.FAILURE,
        manifests.isEmpty()
            ? ("no example manifest was found. Write a UnitSet to %s, or specify a file"
                    + " with --example.")
                .formatted(folder.resolve(DEFAULT_FILE))
            : "there are several examples. Select one with --example FILE: %s"
                .formatted(
                    manifests.stream().map(Path::toString).collect(Collectors.joining(", "))));
  }

  private static List<GenericKubernetesResource> objects(
      KubernetesClient client, String namespace, Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return client.load(in).items().stream().map(one -> generic(one, namespace)).toList();
    } catch (IllegalArgumentException e) {
      throw new CliException(
          ExitCodes.FAILURE, "%s contains no valid manifests: %s".formatted(file, e.getMessage()));
    }
  }

  private static GenericKubernetesResource generic(Object object, String namespace) {
    GenericKubernetesResource generic =
        Serialization.unmarshal(Serialization.asJson(object), GenericKubernetesResource.class);
    if (generic.getMetadata().getNamespace() == null) {
      generic.getMetadata().setNamespace(namespace);
    }
    return generic;
  }
}
