package io.upm.operations.operation;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.ClaimRetentionSpec;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.api.UnitSetSpec;
import io.upm.operations.Fields;
import io.upm.operations.Snapshot;
import io.upm.operations.ViewException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Guards the deletion of a UnitSet that has joined another set's cluster, and still has some of its
 * data. The topology object of such a set names the other in {@code spec.joins}, has {@code
 * spec.drain}, and reports each node's {@code shards}.
 */
public final class UndrainedSet {
  private UndrainedSet() {}

  /**
   * Returns the harm of the deletion, and what to do. It is empty if the cluster is deleted too, or
   * the user has accepted the loss.
   */
  private static Optional<String> findRisk(KubernetesClient client, Snapshot snapshot) {
    ObjectMeta set = snapshot.set().orElseThrow().getMetadata();
    if ("true".equals(set.getAnnotations().get(Names.ANNOTATION_ALLOW_DATA_LOSS))) {
      return Optional.empty();
    }
    for (GenericKubernetesResource topology : snapshot.topologies()) {
      String joins = Fields.text(Fields.at(topology, "spec", "joins"));
      List<JsonNode> shards =
          topology.getAdditionalPropertiesNode().path("status").findValues("shards");
      boolean isEmpty = !shards.isEmpty() && shards.stream().allMatch(count -> count.asLong() == 0);
      if (!joins.isEmpty()
          && !isEmpty
          && stays(
              client
                  .resources(UnitSet.class)
                  .inNamespace(set.getNamespace())
                  .withName(joins)
                  .get())) {
        return Optional.of(
            ("UnitSet %1$s may have the only copies of data of the cluster %3$s. To move them first, run: kubectl patch %4$s %5$s -n %2$s --type merge -p '{\"spec\":{\"drain\":true}}'"
                    + " To accept their loss, run: kubectl annotate unitset %1$s -n %2$s %6$s=true")
                .formatted(
                    set.getName(),
                    set.getNamespace(),
                    joins,
                    topology.getKind().toLowerCase(Locale.ROOT),
                    topology.getMetadata().getName(),
                    Names.ANNOTATION_ALLOW_DATA_LOSS));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the risk as a warning if the volumes are kept.
   *
   * @throws ViewException if they are not
   */
  public static Optional<String> check(
      KubernetesClient client, Snapshot snapshot, boolean deleteVolumes) {
    Optional<String> risk = findRisk(client, snapshot);
    UnitSetSpec spec = snapshot.set().orElseThrow().effectiveSpec();
    if (risk.isPresent()
        && (deleteVolumes
            || spec.storages().isEmpty()
            || ClaimRetentionSpec.orDefault(spec.persistentVolumeClaimRetentionPolicy())
                .deletesWithSet())) {
      throw new ViewException(ViewException.Kind.REFUSED, risk.get());
    }
    return risk;
  }

  private static boolean stays(@Nullable UnitSet set) {
    return set != null && !set.isMarkedForDeletion();
  }
}
