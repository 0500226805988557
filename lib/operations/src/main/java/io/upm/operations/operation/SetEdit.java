package io.upm.operations.operation;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.upm.api.Owners;
import io.upm.api.ResourceSpec;
import io.upm.api.StorageSpec;
import io.upm.api.UnitSet;
import io.upm.operations.ViewException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Builds a merge patch for a UnitSet's spec. A set that {@code spec.proxy} created would be
 * reverted, so its changes go to that field of its database. It does no I/O.
 */
public final class SetEdit {
  private static final JsonMapper JSON = new JsonMapper();

  private final UnitSet set;
  private final Optional<String> database;
  private final ObjectNode patch = JsonNodeFactory.instance.objectNode();
  private final ObjectNode spec;

  public SetEdit(UnitSet set) {
    this.set = set;
    this.database = databaseOf(set);
    ObjectNode root = patch.putObject("spec");
    this.spec = database.isPresent() ? root.putObject("proxy") : root;
  }

  /** Returns the UnitSet whose {@code spec.proxy} created this one. */
  public static Optional<String> databaseOf(UnitSet set) {
    return Owners.controllerOf(set)
        .filter(owner -> owner.getKind().equals(set.getKind()))
        .map(OwnerReference::getName);
  }

  /** Returns the name of the UnitSet to patch. */
  public String editedSet() {
    return database.orElse(set.getMetadata().getName());
  }

  public ObjectNode patch() {
    return patch;
  }

  public void units(int units) {
    spec.put("units", units);
  }

  /**
   * @throws ViewException if the set's own image would keep the previous version
   */
  public void version(String version) {
    String image = spec.has("image") ? null : set.getSpec().image();
    if (image != null
        && !image.contains("{version}")
        && !version.equals(set.effectiveSpec().version())) {
      String cause = "%s has its own image, %s.".formatted(editedSet(), image);
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "%s Add --image with an image that contains version %s".formatted(cause, version),
          "%s Name an image that contains version %s.".formatted(cause, version));
    }
    spec.put("version", version);
  }

  /**
   * @param image empty to return to the installation's image
   */
  public void image(String image) {
    requireNoProxy("image");
    spec.put("image", image.isEmpty() ? null : image);
  }

  /** Declares whether the set needs no backups. */
  public void disposable(boolean isDisposable) {
    requireNoProxy("field disposable");
    spec.put("disposable", isDisposable ? Boolean.TRUE : null);
  }

  /** Sets the memory request and limit. */
  public void memory(String quantity) {
    resources().withObjectProperty("limits").put("memory", quantity);
    resources().withObjectProperty("requests").put("memory", quantity);
  }

  /** Sets the CPU request, and the limit if there is one. */
  public void cpu(String quantity) {
    resources().withObjectProperty("requests").put("cpu", quantity);
    if (resources().path("limits").has("cpu")) {
      resources().withObjectProperty("limits").put("cpu", quantity);
    }
  }

  /** Starts from the effective values, because the field replaces all defaults. */
  private ObjectNode resources() {
    ResourceSpec current = set.effectiveSpec().resources();
    if (!spec.has("resources") && current != null) {
      spec.set("resources", JSON.valueToTree(current));
    }
    return spec.withObjectProperty("resources");
  }

  /**
   * Sets the size of a volume.
   *
   * @param volume empty for the first one
   */
  public void storageSize(Optional<String> volume, String size) {
    requireNoProxy("storage size");
    List<String> names = set.effectiveSpec().storages().stream().map(StorageSpec::name).toList();
    String chosen =
        volume
            .or(() -> names.stream().min(Comparator.comparing(name -> !name.equals("data"))))
            .filter(names::contains)
            .orElseThrow(() ->
                refused(
                    "%s has no such persistent volume. Its volumes are: %s"
                        .formatted(
                            editedSet(), names.isEmpty() ? "none" : String.join(", ", names))));
    List<StorageSpec> listed = set.getSpec().storages();
    if (listed.stream().noneMatch(storage -> storage.name().equals(chosen))) {
      spec.put("storageSize", size);
      return;
    }
    // A merge patch replaces the whole list, so it must not overwrite a concurrent change.
    patch.putObject("metadata").put("resourceVersion", set.getMetadata().getResourceVersion());
    spec.putNull("storage");
    spec.set(
        "storages",
        JSON.valueToTree(
            listed.stream()
                .map(one ->
                    one.name().equals(chosen)
                        ? new StorageSpec(chosen, one.mountPath(), size, one.storageClassName())
                        : one)
                .toList()));
    spec.set("storages", set.unknownSpec().addTo(spec.deepCopy()).get("storages"));
  }

  /** Sets a parameter, and removes its other spellings. */
  public void parameter(String name, String value) {
    ObjectNode parameters = spec.withObjectProperty("parameters");
    spellings(name).forEach(parameters::putNull);
    parameters.put(name, value);
  }

  /**
   * @throws ViewException if the spec doesn't have the parameter
   */
  public void removeParameter(String name) {
    List<String> spellings = spellings(name);
    if (spellings.isEmpty()) {
      Set<String> present = new TreeSet<>(set.getSpec().parameters().keySet());
      throw refused(
          "%s has no parameter \"%s\". Its parameters are: %s"
              .formatted(
                  set.getMetadata().getName(),
                  name,
                  present.isEmpty() ? "none" : String.join(", ", present)));
    }
    spellings.forEach(spec.withObjectProperty("parameters")::putNull);
  }

  /** Whether the spec has the parameter, in any spelling. */
  public boolean hasParameter(String name) {
    return !spellings(name).isEmpty();
  }

  private List<String> spellings(String name) {
    return set.getSpec().parameters().keySet().stream()
        .filter(other -> parameterKey(other).equals(parameterKey(name)))
        .toList();
  }

  /** Engines ignore case in names, and the difference between dashes and underscores. */
  public static String parameterKey(String name) {
    return name.replace('-', '_').toLowerCase(Locale.ROOT);
  }

  /** Sets {@code spec.proxy}. */
  public void proxy(ObjectNode proxy) {
    requireNoProxy("proxy");
    spec.set("proxy", proxy);
  }

  /** Removes the field that created this proxy. */
  public void removeProxy() {
    patch.putObject("spec").putNull("proxy");
  }

  private void requireNoProxy(String what) {
    if (database.isPresent()) {
      throw refused(
          "%s is the proxy of %s, and spec.proxy has no %s"
              .formatted(set.getMetadata().getName(), database.get(), what));
    }
  }

  private static ViewException refused(String message) {
    return new ViewException(ViewException.Kind.REFUSED, message);
  }
}
