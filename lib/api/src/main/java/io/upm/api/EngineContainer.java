package io.upm.api;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The container in a Unit's template that runs the engine.
 *
 * @param type the engine, which is also the container's name
 * @param version the engine version as written; empty if it isn't specified
 * @param container the container in the template
 */
public record EngineContainer(String type, String version, Container container) {
  /** Returns the container that the annotation names, or else the first. Empty if there is none. */
  public static Optional<EngineContainer> of(Unit unit) {
    List<Container> containers = unit.getSpec().template().spec().getContainers();
    Optional<String> named =
        annotation(unit, Names.ANNOTATION_ENGINE)
            .or(() ->
                Optional.ofNullable(
                    unit.getSpec().template().annotations().get(Names.ANNOTATION_ENGINE)));
    return containers.stream()
        .filter(container -> named.isEmpty() || named.get().equals(container.getName()))
        .findFirst()
        .map(container ->
            new EngineContainer(
                container.getName() == null ? "" : container.getName(),
                annotation(unit, Names.ANNOTATION_ENGINE_VERSION)
                    .orElseGet(() -> tag(container.getImage())),
                container));
  }

  /** Returns the mount paths by volume name, without the Secrets that hold passwords. */
  public SortedMap<String, String> mounts() {
    var mounts = new TreeMap<String, String>();
    for (VolumeMount mount : container.getVolumeMounts()) {
      if (!VolumeNames.isPassword(mount.getName())) {
        mounts.put(mount.getName(), mount.getMountPath());
      }
    }
    return mounts;
  }

  public Optional<String> mount(String volume) {
    return container.getVolumeMounts().stream()
        .filter(mount -> volume.equals(mount.getName()))
        .map(VolumeMount::getMountPath)
        .findFirst();
  }

  /** Returns the environment variables that have literal values. */
  public SortedMap<String, String> settings() {
    var settings = new TreeMap<String, String>();
    for (EnvVar variable : container.getEnv()) {
      if (variable.getValueFrom() == null) {
        settings.put(variable.getName(), variable.getValue() == null ? "" : variable.getValue());
      }
    }
    return settings;
  }

  private static Optional<String> annotation(Unit unit, String key) {
    Map<String, String> annotations = unit.getMetadata().getAnnotations();
    return annotations == null ? Optional.empty() : Optional.ofNullable(annotations.get(key));
  }

  /** Returns an image's tag, which follows the last colon after the last slash. */
  private static String tag(String image) {
    if (image == null) {
      return "";
    }
    String name = image.contains("@") ? image.substring(0, image.indexOf('@')) : image;
    int colon = name.lastIndexOf(':');
    return colon > name.lastIndexOf('/') ? name.substring(colon + 1) : "";
  }

  /** Returns the mode of this container's Unit; empty for the engine's first one. */
  public String modeIn(Unit unit) {
    String mode = unit.getSpec().mode();
    return mode == null || mode.isEmpty() ? settings().getOrDefault(Names.MODE_VARIABLE, "") : mode;
  }
}
