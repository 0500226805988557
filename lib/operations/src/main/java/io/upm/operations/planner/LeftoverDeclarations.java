package io.upm.operations.planner;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ViewException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Databases and DatabaseUsers that name a set which doesn't exist. They outlive their set, so
 * that its applications keep their passwords after a restore. The runtime applies them to the next
 * set of that name, because it can't know in which order manifests arrive.
 */
public record LeftoverDeclarations(String namespace, String set, List<HasMetadata> objects) {
  private static final int MAX_NAMED_OBJECTS = 10;

  public static LeftoverDeclarations find(NamespaceReader cluster, String set) {
    return new LeftoverDeclarations(
        cluster.namespace(),
        set,
        Stream.<HasMetadata>concat(
                NamespaceReader.ifReadable(() -> cluster.declaredFor(set, Database.class))
                    .orElseGet(Stream::empty),
                NamespaceReader.ifReadable(() -> cluster.declaredFor(set, DatabaseUser.class))
                    .orElseGet(Stream::empty))
            .filter(one -> !one.isMarkedForDeletion())
            .sorted(Comparator.comparing(LeftoverDeclarations::displayName))
            .toList());
  }

  String warning() {
    return "It gets the databases and users that are already declared for the name %s: %s. Those users can sign in with their existing passwords."
        .formatted(set, names());
  }

  ViewException refusal() {
    String cause =
        "Databases and users are already declared for the name %s: %s. Their existing passwords would give access to the new database. Choose another name, or first delete them."
            .formatted(set, names());
    return new ViewException(
        new ViewException.Remedy(cause, "create", Map.of(CreatePlanner.REUSE_FIELD, "true")),
        "To do that, run: kubectl -n %s delete %s\nIf they are meant for the new database, add --reuse-declarations."
            .formatted(namespace, join(LeftoverDeclarations::reference, " ")));
  }

  private String names() {
    int unnamed = objects.size() - MAX_NAMED_OBJECTS;
    return join(LeftoverDeclarations::displayName, ", ")
        + (unnamed > 0 ? " and %d more".formatted(unnamed) : "");
  }

  private String join(Function<HasMetadata, String> name, String separator) {
    return objects.stream()
        .limit(MAX_NAMED_OBJECTS)
        .map(name)
        .collect(Collectors.joining(separator));
  }

  private static String displayName(HasMetadata object) {
    return object.getKind() + " " + object.getMetadata().getName();
  }

  /** Returns an argument of kubectl. Other operators have the kind Database too. */
  public static String reference(HasMetadata object) {
    String resource =
        object instanceof Database
            ? HasMetadata.getFullResourceName(Database.class)
            : object.getKind().toLowerCase(Locale.ROOT);
    return resource + "/" + object.getMetadata().getName();
  }
}
