package io.upm.cli.author;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.view.Fields;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The manifest of a plugin's project that a trial makes a database of.
 *
 * @param file where it is
 * @param objects what it holds, in its order
 */
record PluginExample(Path file, List<GenericKubernetesResource> objects) {
  private static final String FOLDER = "examples";
  private static final String USUAL = "unitset.yaml";

  PluginExample {
    objects = List.copyOf(objects);
  }

  /**
   * Reads it.
   *
   * @param namespace of objects that name none
   * @param given null for {@code examples/unitset.yaml}, or the only one in {@code examples}
   * @throws CliException when there is none, or it makes no database
   */
  static PluginExample read(
      KubernetesClient client, String namespace, Path project, @Nullable Path given)
      throws IOException {
    Path file = given == null ? find(project.resolve(FOLDER)) : given;
    if (!Files.isReadable(file)) {
      throw new CliException(
          ExitCodes.USAGE, "--example: there is no file %s to read".formatted(file));
    }
    var example = new PluginExample(file, objects(client, namespace, file));
    if (example.sets().isEmpty()) {
      throw new CliException(
          ExitCodes.TROUBLE, "%s holds no UnitSet, so there is nothing to try".formatted(file));
    }
    return example;
  }

  List<GenericKubernetesResource> sets() {
    return objects.stream().filter(one -> one.getKind().equals("UnitSet")).toList();
  }

  /** Whether it names that object. */
  boolean makes(HasMetadata object) {
    return objects.stream()
        .anyMatch(one ->
            one.getKind().equals(object.getKind())
                && one.getMetadata().getName().equals(object.getMetadata().getName())
                && one.getMetadata().getNamespace().equals(object.getMetadata().getNamespace()));
  }

  /** Whether it asks for that engine. */
  boolean wants(String engine) {
    return sets().stream().anyMatch(set -> engine.equals(Fields.at(set, "spec", "type")));
  }

  private static Path find(Path folder) throws IOException {
    if (Files.isReadable(folder.resolve(USUAL))) {
      return folder.resolve(USUAL);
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
        ExitCodes.TROUBLE,
        manifests.isEmpty()
            ? "there is no manifest to try it with: write a UnitSet into %s, or name a file with --example"
                .formatted(folder.resolve(USUAL))
            : "which one is to be tried? --example FILE, one of %s"
                .formatted(
                    manifests.stream().map(Path::toString).collect(Collectors.joining(", "))));
  }

  private static List<GenericKubernetesResource> objects(
      KubernetesClient client, String namespace, Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return client.load(in).items().stream().map(one -> generic(one, namespace)).toList();
    } catch (IllegalArgumentException e) {
      throw new CliException(
          ExitCodes.TROUBLE, "%s holds no manifests: %s".formatted(file, e.getMessage()));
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
