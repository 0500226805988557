package io.upm.operations;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Backup;
import io.upm.api.BackupStore;
import io.upm.api.DatabaseUser;
import io.upm.api.GrpcCall;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Snapshots from files. */
public final class Snapshots {
  private Snapshots() {}

  public static Snapshot healthy() {
    return of("set.yaml", List.of("unit-1.yaml", "unit-0.yaml"), List.of("topology.yaml"));
  }

  /** Returns a ready set in which one unit's engine warns about a setting. */
  public static Snapshot withEngineWarning() {
    return of("set.yaml", List.of("unit-1.yaml", "unit-0-warns.yaml"), List.of("topology.yaml"));
  }

  /**
   * Returns a ready set whose first unit runs another patch release, and once ran out of memory.
   */
  public static Snapshot afterOomKill() {
    return of(
        "set.yaml", List.of("unit-1.yaml", "unit-0-oom-killed.yaml"), List.of("topology.yaml"));
  }

  public static Snapshot crashed() {
    Snapshot crashed =
        of(
            "set-unready.yaml",
            List.of("unit-0.yaml", "unit-1-crashed.yaml"),
            List.of("topology-waiting.yaml"));
    return new Snapshot(
        crashed.set(),
        crashed.units(),
        crashed.pods(),
        crashed.topologies(),
        crashed.services(),
        // The crashed unit was the only replica.
        crashed.slices().stream()
            .filter(slice -> !slice.getMetadata().getName().startsWith("orders-readonly"))
            .toList(),
        crashed.warnings(),
        crashed.related());
  }

  /** A MySQL set in trouble, from one file with all of its objects. */
  public static Snapshot incident(String name) {
    String file = "incidents/" + name + ".yaml";
    return new Snapshot(
        Optional.of(readKind(file, "UnitSet", UnitSet.class).getFirst()),
        readKind(file, "Unit", Unit.class),
        List.of(),
        readKind(file, "MysqlReplication", GenericKubernetesResource.class),
        readKind(file, "Service", Service.class),
        readKind(file, "EndpointSlice", EndpointSlice.class),
        Map.of(),
        RelatedObjects.NONE);
  }

  /** Returns the healthy set, with a waiting DatabaseUser and calls in all phases. */
  public static Snapshot attached() {
    return attachedWith(List.of());
  }

  public static Snapshot attachedWith(List<BackupStore> stores) {
    Snapshot healthy = healthy();
    return new Snapshot(
        healthy.set(),
        healthy.units(),
        healthy.pods(),
        healthy.topologies(),
        healthy.services(),
        healthy.slices(),
        healthy.warnings(),
        new RelatedObjects(
            List.of(),
            List.of(),
            List.of(),
            List.of(read("database-user.yaml", DatabaseUser.class)),
            readAll("calls.yaml", GrpcCall.class),
            stores,
            Optional.empty()));
  }

  public static Snapshot withBackup(Snapshot snapshot, Backup backup) {
    return new Snapshot(
        snapshot.set(),
        snapshot.units(),
        snapshot.pods(),
        snapshot.topologies(),
        snapshot.services(),
        snapshot.slices(),
        snapshot.warnings(),
        new RelatedObjects(
            List.of(backup),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            Optional.empty()));
  }

  public static Snapshot external() {
    return new Snapshot(
        Optional.empty(),
        List.of(),
        List.of(),
        List.of(read("external.yaml", GenericKubernetesResource.class)),
        List.of(),
        List.of(),
        Map.of(),
        RelatedObjects.NONE);
  }

  /** Returns the snapshot with warnings about Pods that haven't started. */
  public static Snapshot warned(Snapshot snapshot, Map<String, String> warnings) {
    return new Snapshot(
        snapshot.set(),
        snapshot.units(),
        snapshot.pods(),
        snapshot.topologies(),
        snapshot.services(),
        snapshot.slices(),
        warnings,
        snapshot.related());
  }

  public static GenericKubernetesResource generic(String file) {
    return read(file, GenericKubernetesResource.class);
  }

  public static UnitSet set(String file) {
    return read(file, UnitSet.class);
  }

  public static Snapshot of(UnitSet set) {
    return new Snapshot(
        Optional.of(set),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Map.of(),
        RelatedObjects.NONE);
  }

  private static Snapshot of(String set, List<String> units, List<String> topologies) {
    return new Snapshot(
        Optional.of(set(set)),
        units.stream().map(file -> read(file, Unit.class)).toList(),
        List.of(read("pod-1.yaml", Pod.class)),
        topologies.stream().map(file -> read(file, GenericKubernetesResource.class)).toList(),
        readAll("services.yaml", Service.class),
        readAll("slices.yaml", EndpointSlice.class),
        Map.of(),
        RelatedObjects.NONE);
  }

  private static <T> T read(String file, Class<T> type) {
    return Serialization.unmarshal(text(file), type);
  }

  private static <T> List<T> readAll(String file, Class<T> type) {
    return Stream.of(text(file).split("---\n"))
        .map(document -> Serialization.unmarshal(document, type))
        .toList();
  }

  private static <T> List<T> readKind(String file, String kind, Class<T> type) {
    return Stream.of(text(file).split("---\n"))
        .filter(document -> document.contains("\nkind: " + kind + "\n"))
        .map(document -> Serialization.unmarshal(document, type))
        .toList();
  }

  private static String text(String file) {
    try (var stream = Snapshots.class.getResourceAsStream("/cli/snapshots/" + file)) {
      return new String(
          Objects.requireNonNull(stream, file).readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
