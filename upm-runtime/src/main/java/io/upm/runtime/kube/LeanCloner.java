package io.upm.runtime.kube;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.javaoperatorsdk.operator.api.config.Cloner;
import io.upm.api.Database;
import io.upm.api.DatabaseUser;
import io.upm.api.Plugin;
import io.upm.api.Project;
import io.upm.api.Unit;
import io.upm.api.UnitSet;
import io.upm.api.UpmResource;
import java.util.function.Supplier;

/**
 * Clones cached objects for reconcilers. The spec and status of UPM's own kinds are immutable
 * records, so only the metadata is copied. JOSDK's default cloner does a JSON round trip for every
 * reconciliation.
 */
public final class LeanCloner implements Cloner {
  private final KubernetesSerialization fallback;

  /**
   * Creates a cloner.
   *
   * @param fallback clones objects of all other kinds
   */
  public LeanCloner(KubernetesSerialization fallback) {
    this.fallback = fallback;
  }

  @Override
  @SuppressWarnings("unchecked") // a copy is of the original's class
  public <R extends HasMetadata> R clone(R original) {
    return switch (original) {
      case Unit unit -> (R) copy(unit, Unit::new);
      case UnitSet set -> (R) copy(set, UnitSet::new);
      case Project project -> (R) copy(project, Project::new);
      case Plugin plugin -> (R) copy(plugin, Plugin::new);
      case Database database -> (R) copy(database, Database::new);
      case DatabaseUser user -> (R) copy(user, DatabaseUser::new);
      default -> fallback.clone(original);
    };
  }

  private static <S, T, R extends UpmResource<S, T>> R copy(R original, Supplier<R> factory) {
    R copy = factory.get();
    copy.setMetadata(new ObjectMetaBuilder(original.getMetadata()).build());
    copy.setSpec(original.getSpec());
    copy.setStatus(original.getStatus());
    copy.preserveAllOf(original);
    return copy;
  }
}
