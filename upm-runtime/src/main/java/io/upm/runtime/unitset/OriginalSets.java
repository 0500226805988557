package io.upm.runtime.unitset;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Backup;
import io.upm.api.BackupStatus;
import io.upm.api.DefaultsStatus;
import io.upm.api.GrpcCall;
import io.upm.api.Names;
import io.upm.api.NetworkPolicySpec;
import io.upm.api.RestoreFromSpec;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.operations.NamespaceReader;
import io.upm.operations.backup.SetDefinition;
import io.upm.spi.action.BackupDescriptor;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds the set whose data a new one continues: on retained volumes, in the annotation that a
 * restore or a move writes, or through a Backup of the namespace. It reads no bucket.
 */
public final class OriginalSets {
  private final KubernetesClient client;

  public OriginalSets(KubernetesClient client) {
    this.client = client;
  }

  public Optional<OriginalSet> of(UnitSet set) {
    var cluster = new NamespaceReader(client, set.getMetadata().getNamespace());
    return ofRetainedVolumes(cluster, set)
        .or(() ->
            backupOf(cluster, set.getSpec())
                .flatMap(backup -> describe(cluster, backup, set))
                .map(found -> OriginalSet.namedBy(set).map(found::withSafetyOf).orElse(found)))
        .or(() -> OriginalSet.namedBy(set));
  }

  private static Optional<OriginalSet> ofRetainedVolumes(NamespaceReader cluster, UnitSet set) {
    return cluster
        .list(PersistentVolumeClaim.class, Map.of(Names.LABEL_SET, set.getMetadata().getName()))
        .stream()
        .filter(pvc -> !pvc.isMarkedForDeletion())
        .map(pvc -> SetDefaulting.recordedOn(pvc).orElse(DefaultsStatus.NONE))
        // The PVC of a unit that was scaled in misses later adoptions.
        .max(Comparator.comparingInt(recorded -> recorded.safety().size()))
        .map(recorded ->
            new OriginalSet(
                recorded.safety(),
                recorded.accessParameters().entrySet().stream()
                    .collect(
                        Collectors.toMap(
                            Map.Entry::getKey, one -> TextNode.valueOf(one.getValue()))),
                Optional.ofNullable(recorded.networkPolicy()),
                /* isCopied= */ true));
  }

  private static Optional<Backup> backupOf(NamespaceReader cluster, UnitSetSpec spec) {
    RestoreFromSpec restore = spec.restoreFrom();
    if (spec.standbyOf() != null) {
      return newestBelow(cluster, spec.standbyOf().sourceFolder());
    }
    if (restore == null) {
      return Optional.empty();
    }
    return restore.backup() != null
        ? cluster.find(Backup.class, restore.backup())
        : Optional.of(restore.parameterTree().path(BackupDescriptor.SOURCE).asText().strip())
            .filter(source -> !source.isEmpty())
            .flatMap(source -> newestBelow(cluster, asFolder(source)));
  }

  private static Optional<Backup> newestBelow(NamespaceReader cluster, String folder) {
    return cluster.list(Backup.class, Map.of()).stream()
        .filter(backup ->
            Optional.ofNullable(backup.getStatus())
                .map(BackupStatus::location)
                .filter(location -> asFolder(location).startsWith(folder))
                .isPresent())
        .max(Comparator.comparing(backup -> backup.getMetadata().getCreationTimestamp()));
  }

  private static String asFolder(String location) {
    return location.endsWith("/") ? location : location + "/";
  }

  /** The running original has the newest choices, unless it is a later set of the same name. */
  private Optional<OriginalSet> describe(NamespaceReader cluster, Backup backup, UnitSet copy) {
    return Optional.ofNullable(backup.getSpec().unitSet())
        .flatMap(name -> cluster.find(UnitSet.class, name))
        .filter(live -> createdAt(live).compareTo(createdAt(backup)) <= 0)
        // The stored form has no password, which must not get into a status.
        .flatMap(live -> SetDefinition.parse(SetDefinition.of(live, List.of()).storedForm()))
        .or(() -> SetDefinition.recordedOn(backup, call -> cluster.find(GrpcCall.class, call)))
        .map(definition -> describe(definition, copy.getMetadata().getName()));
  }

  /** The manifest of a replacement is the user's newer statement of who may connect. */
  private OriginalSet describe(SetDefinition definition, String name) {
    JsonNode spec = definition.specFor(name);
    return new OriginalSet(
        definition.safetyDefaults(),
        spec.path("parameters")
            .propertyStream()
            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
        Optional.ofNullable(spec.get("networkPolicy"))
            .map(policy ->
                client.getKubernetesSerialization().convertValue(policy, NetworkPolicySpec.class)),
        !definition.isReplacedBy(name));
  }

  private static String createdAt(HasMetadata object) {
    return object.getMetadata().getCreationTimestamp();
  }
}
