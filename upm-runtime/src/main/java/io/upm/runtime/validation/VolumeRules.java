package io.upm.runtime.validation;

import io.fabric8.kubernetes.api.model.Volume;
import io.upm.api.EmptyDirSpec;
import io.upm.api.ExtraVolumeSpec;
import io.upm.api.SetTopologySpec;
import io.upm.api.StoragePolicySpec;
import io.upm.api.StorageSpec;
import io.upm.records.size.TypedSize;
import io.upm.runtime.kube.CanonicalJson;
import io.upm.runtime.validation.SetSubject.ExistingVolume;
import io.upm.spi.Problem;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Validates volumes and their mount paths. */
final class VolumeRules {
  private static final int MIN_UNITS_FOR_REPLACEMENT = 3;
  private static final String REPLACEMENT_HINT =
      "With spec.storagePolicy.allowReplacement, UPM refills the units of a replicated set on new volumes";
  private static final Pattern NAME = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");
  private static final Pattern PATH = Pattern.compile("(/[A-Za-z0-9._@+-]+)+");
  private static final String PATH_ALLOWED =
      "use an absolute path of letters, digits, \"_\", \"-\", \".\", \"@\" and"
          + " \"+\", without \"..\" and without a trailing \"/\"";

  /** The names of the runtime's own volumes. */
  private static final Set<String> RESERVED_NAMES =
      Set.of(
          "secret",
          "certificate",
          "cipher",
          "upm-agent",
          "upm-run",
          "upm-tmp",
          "upm-tls",
          "upm-instance");

  /** The runtime's own mount paths, and paths that every container needs. */
  private static final List<String> RESERVED_PATHS =
      List.of("/opt/upm", "/etc/upm", "/run/upm", "/tmp", "/proc", "/sys", "/dev", "/CERT_MOUNT");

  private static final Set<String> SYSTEM_DIRECTORIES =
      Set.of("/bin", "/etc", "/lib", "/lib64", "/sbin", "/usr");

  private final List<Problem> problems = new ArrayList<>();
  private final Set<String> names = new HashSet<>();
  private final List<Mount> mounts = new ArrayList<>();

  private record Mount(String field, String path) {}

  private VolumeRules() {}

  static List<Problem> check(SetSubject subject) {
    var rules = new VolumeRules();
    var spec = subject.spec();
    boolean replaces =
        spec.storagePolicy() != null && rules.checkPolicy(spec.storagePolicy(), subject);
    for (StorageSpec storage : spec.storages()) {
      rules.checkStorage(
          storage, replaces ? null : subject.surroundings().volumes().get(storage.name()));
    }
    for (EmptyDirSpec directory : spec.emptyDir()) {
      rules.checkEmptyDir(directory);
    }
    for (ExtraVolumeSpec extra : spec.extraVolume()) {
      rules.checkExtraVolume(extra);
    }
    if (spec.secret() != null) {
      rules.checkMount("spec.secret.mountPath", spec.secret().mountPath());
    }
    if (spec.storageClassName() != null && spec.storageSize() == null) {
      rules.problems.add(
          new Problem(
              "spec.storageClassName",
              spec.storageClassName(),
              "it requires spec.storageSize; with spec.storages, set the class there"));
    }
    rules.checkRequiredVolumes(subject);
    rules.checkOverlaps();
    return rules.problems;
  }

  /** Returns whether existing volumes may be replaced. */
  private boolean checkPolicy(StoragePolicySpec policy, SetSubject subject) {
    if (policy.growUpTo() != null) {
      checkSize("spec.storagePolicy.growUpTo", policy.growUpTo());
    }
    SetTopologySpec topology = subject.spec().topology();
    boolean refills =
        topology != null
            && subject
                .engine()
                .map(engine -> engine.refillsEmptyUnits(topology.mode()))
                .orElse(true);
    if (policy.replaces() && (!refills || subject.spec().units() < MIN_UNITS_FOR_REPLACEMENT)) {
      problems.add(
          new Problem(
              "spec.storagePolicy.allowReplacement",
              "true",
              refills
                  ? "scale the set to at least three units first, so that two keep the data"
                  : "remove it, because the other units can't refill a new volume in this mode; "
                      + (hasBackups(subject)
                          ? "restore a backup into a new set instead"
                          : "copy the data to a new set instead")));
    }
    return policy.replaces();
  }

  private static boolean hasBackups(SetSubject subject) {
    SetTopologySpec topology = subject.spec().topology();
    String mode = topology == null ? "" : topology.mode();
    return subject.engine().flatMap(engine -> engine.backupProfile(mode)).isPresent();
  }

  private void checkStorage(StorageSpec storage, @Nullable ExistingVolume existing) {
    String field = "spec.storages." + storage.name();
    checkName("spec.storages.name", storage.name());
    checkMount(field + ".mountPath", storage.mountPath());
    Optional<BigDecimal> size = checkSize(field + ".size", storage.size());
    if (existing == null) {
      return;
    }
    String storageClass = Objects.requireNonNullElse(storage.storageClassName(), "");
    if (!storageClass.equals(existing.storageClass())) {
      problems.add(
          new Problem(
              field + ".storageClassName",
              storageClass,
              "keep %s, because Kubernetes can't move a volume. %s"
                  .formatted(
                      existing.storageClass().isEmpty()
                          ? "the default class"
                          : "the class \"" + existing.storageClass() + '"',
                      REPLACEMENT_HINT)));
    }
    if (size.isPresent()) {
      Sizes.bytes(existing.size())
          .filter(current -> size.get().compareTo(current) < 0)
          .ifPresent(current ->
              problems.add(
                  new Problem(
                      field + ".size",
                      storage.size(),
                      "use at least the current size, %s, because a volume can't shrink. %s"
                          .formatted(existing.size(), REPLACEMENT_HINT))));
    }
  }

  private void checkEmptyDir(EmptyDirSpec directory) {
    String field = "spec.emptyDir." + directory.name();
    checkName("spec.emptyDir.name", directory.name());
    checkMount(field + ".mountPath", directory.mountPath());
    if (directory.size() != null) {
      checkSize(field + ".size", directory.size());
    }
  }

  private void checkExtraVolume(ExtraVolumeSpec extra) {
    Volume volume = extra.volume();
    String name = volume == null || volume.getName() == null ? "" : volume.getName();
    String field = "spec.extraVolume." + name;
    checkName("spec.extraVolume.volume.name", name);
    checkMount(field + ".volumeMountPath", extra.volumeMountPath());
    int sources = volume == null ? 0 : CanonicalJson.tree(volume).size() - (name.isEmpty() ? 0 : 1);
    if (sources != 1) {
      problems.add(
          new Problem(
              field + ".volume",
              sources + " sources",
              "set exactly one source, such as secret, configMap or hostPath"));
    }
  }

  private void checkName(String field, String name) {
    if (!NAME.matcher(name).matches()) {
      problems.add(
          new Problem(field, name, "use at most 63 lower-case letters, digits and dashes"));
    } else if (RESERVED_NAMES.contains(name)) {
      problems.add(new Problem(field, name, "this name is reserved for a volume of the runtime"));
    } else if (!names.add(name)) {
      problems.add(
          new Problem(
              field,
              name,
              "each name must be unique across spec.storages, spec.emptyDir and"
                  + " spec.extraVolume"));
    }
  }

  private Optional<BigDecimal> checkSize(String field, String size) {
    Optional<BigDecimal> bytes = Sizes.bytes(size);
    if (bytes.isEmpty()) {
      problems.add(new Problem(field, size, TypedSize.advice(size)));
    }
    return bytes;
  }

  private void checkMount(String field, @Nullable String path) {
    String given = path == null ? "" : path;
    if (!PATH.matcher(given).matches() || given.contains("/..") || given.contains("/./")) {
      problems.add(new Problem(field, given, PATH_ALLOWED));
      return;
    }
    Optional<String> reserved =
        RESERVED_PATHS.stream()
            .filter(own -> isInside(given, own) || isInside(own, given))
            .findFirst();
    if (reserved.isPresent() || SYSTEM_DIRECTORIES.contains(given)) {
      problems.add(
          new Problem(
              field,
              given,
              "this path conflicts with %s, which the container needs"
                  .formatted(reserved.orElse(given))));
      return;
    }
    mounts.add(new Mount(field, given));
  }

  private void checkOverlaps() {
    for (int i = 0; i < mounts.size(); i++) {
      for (int j = i + 1; j < mounts.size(); j++) {
        Mount one = mounts.get(i);
        Mount other = mounts.get(j);
        if (isInside(one.path(), other.path()) || isInside(other.path(), one.path())) {
          problems.add(
              new Problem(
                  other.field(),
                  other.path(),
                  "this path overlaps with %s, \"%s\"".formatted(one.field(), one.path())));
        }
      }
    }
  }

  private void checkRequiredVolumes(SetSubject subject) {
    if (subject.engine().isEmpty()) {
      return;
    }
    var descriptor = subject.engine().get().descriptor();
    for (var volume : descriptor.volumes()) {
      if (volume.required() && !names.contains(volume.name())) {
        problems.add(
            new Problem(
                "spec.storages",
                "",
                "%s needs a storage (or an emptyDir) named \"%s\"%s"
                    .formatted(
                        descriptor.displayName(),
                        volume.name(),
                        names.isEmpty()
                            ? "; spec.storageSize, such as 10Gi, is enough"
                            : "; the spec has "
                                + names.stream().sorted().collect(Collectors.joining(", ")))));
      }
    }
  }

  private static boolean isInside(String path, String directory) {
    return path.equals(directory) || path.startsWith(directory + "/");
  }
}
