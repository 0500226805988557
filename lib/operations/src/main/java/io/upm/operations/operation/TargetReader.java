package io.upm.operations.operation;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.Upgrade;
import io.upm.operations.CloneLookup;
import io.upm.operations.NamespaceReader;
import io.upm.operations.ViewException;
import io.upm.operations.status.ClusterReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Resolves a command's argument to a {@link Target}. */
public final class TargetReader {
  private static final Set<String> SETS = Set.of("unitset", "unitsets", "us");
  private static final Set<String> UNITS = Set.of("unit", "units", "un");

  private final KubernetesClient client;
  private final String namespace;
  private final NamespaceReader cluster;

  public TargetReader(KubernetesClient client, String namespace) {
    this.client = client;
    this.namespace = namespace;
    this.cluster = new NamespaceReader(client, namespace);
  }

  /**
   * Finds a UnitSet or a Unit.
   *
   * @param reference its name, or kind and name as in {@code unit/demo-0}; a bare name that both
   *     have selects the UnitSet
   * @throws ViewException if it doesn't exist
   */
  public Target find(String reference) {
    int slash = reference.indexOf('/');
    String kind = slash < 0 ? "" : reference.substring(0, slash);
    String name = reference.substring(slash + 1);
    if (!kind.isEmpty() && !SETS.contains(kind) && !UNITS.contains(kind)) {
      throw new ViewException(
          ViewException.Kind.INVALID,
          "\"%s\" is neither unitset/NAME nor unit/NAME".formatted(reference));
    }
    if (!UNITS.contains(kind)) {
      UnitSet set = client.resources(UnitSet.class).inNamespace(namespace).withName(name).get();
      if (set != null) {
        return ofSet(name, name, true);
      }
    }
    Unit unit =
        SETS.contains(kind)
            ? null
            : client.resources(Unit.class).inNamespace(namespace).withName(name).get();
    if (unit == null) {
      throw new CloneLookup(cluster)
          .missingSet(
              SETS.contains(kind) ? "UnitSet" : UNITS.contains(kind) ? "Unit" : "UnitSet or Unit",
              name);
    }
    return ofUnit(unit);
  }

  /** Returns the target, or the copy that takes a whole set's writes during an online upgrade. */
  public Target writerOf(Target target) {
    return Optional.of(target)
        .filter(Target::whole)
        // A user who may connect needn't be allowed to read Upgrades.
        .flatMap(_ -> cluster.findIfReadable(Upgrade.class, target.name()))
        .filter(upgrade -> !upgrade.ended() && upgrade.getStatus() != null)
        .filter(upgrade -> upgrade.getStatus().writer().equals(upgrade.copyName()))
        .map(upgrade -> find("unitset/" + upgrade.copyName()))
        .orElse(target);
  }

  /** Reads the target's current state. */
  public Target refresh(Target target) {
    return find((target.whole() ? "unitset/" : "unit/") + target.name());
  }

  private Target ofUnit(Unit unit) {
    String name = unit.getMetadata().getName();
    Map<String, String> labels = unit.getMetadata().getLabels();
    @Nullable String set = labels == null ? null : labels.get(Names.LABEL_SET);
    Target target = set == null ? standaloneUnit(unit) : ofSet(set, name, false);
    return target.replicasFirst().isEmpty() ? standaloneUnit(unit) : target;
  }

  private Target standaloneUnit(Unit unit) {
    String name = unit.getMetadata().getName();
    Pod pod = client.pods().inNamespace(namespace).withName(name).get();
    return new Target(
        namespace,
        name,
        Optional.empty(),
        false,
        List.of(unit),
        pod == null ? List.of() : List.of(pod),
        "");
  }

  private Target ofSet(String set, String name, boolean whole) {
    return Target.of(new ClusterReader(client).read(namespace, set), namespace, name, whole);
  }
}
