package io.upm.operations;

import io.upm.api.Clone;
import io.upm.api.CloneStatus;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the Clones of a namespace, and relates them to their UnitSets and sources. */
public record CloneLookup(NamespaceReader cluster) {
  /** Returns empty also if the user may not read Clones. */
  public Optional<Clone> find(String name) {
    return cluster.findIfReadable(Clone.class, name);
  }

  /** Returns the refusal for a UnitSet that doesn't exist. A Clone says why it has none. */
  public ViewException missingSet(String what, String name) {
    return find(name)
        .map(Clone::getStatus)
        .map(status ->
            new ViewException(
                ViewException.Kind.NOT_FOUND,
                "Clone %s has no server. %s"
                    .formatted(
                        name,
                        status.phase().isIdle() ? status.message() : "Its data are being copied.")))
        .orElseGet(() -> ViewException.notFound(what, name, cluster.namespace()));
  }

  /**
   * Returns the Clone of this name.
   *
   * @throws ViewException if there is none. For a source's name, the message lists its clones
   */
  public Clone require(String name) {
    return cluster
        .find(Clone.class, name)
        .orElseThrow(() -> {
          List<String> clones = clonesOf(name);
          return new ViewException(
              ViewException.Kind.NOT_FOUND,
              clones.isEmpty()
                  ? "Namespace %s has no Clone %s. To list its clones, run: upm clone -n %1$s"
                      .formatted(cluster.namespace(), name)
                  : "%s is a source, and not a clone. Name one of its clones: %s"
                      .formatted(name, String.join(", ", clones)));
        });
  }

  /** Whether a script masks a clone's data, in the clone itself or in its source. */
  public static boolean isMasked(Clone clone) {
    return clone.getSpec().mask() != null
        || clone.crossesNamespaces()
        || Optional.ofNullable(clone.getStatus())
            .map(CloneStatus::data)
            .filter(CloneStatus.CopiedData::masked)
            .isPresent();
  }

  /**
   * Returns the masked clone that a source's name stands for. A failed or expired Clone may have
   * the name of another UnitSet, which it doesn't mask.
   */
  public Optional<Clone> findMasked(String name) {
    return cluster
        .find(Clone.class, name)
        .filter(CloneLookup::isMasked)
        .filter(clone ->
            cluster
                .find(UnitSet.class, name)
                .map(set -> owns(clone, set))
                .orElse(!hasNoData(clone)));
  }

  /** Returns the UnitSet of a clone. It has none for a moment of each refresh. */
  public Optional<UnitSet> findSet(Clone clone) {
    return cluster
        .find(UnitSet.class, clone.getMetadata().getName())
        .filter(set -> owns(clone, set));
  }

  private static boolean owns(Clone clone, UnitSet set) {
    return clone
        .getMetadata()
        .getUid()
        .equals(set.getMetadata().getLabels().get(Names.LABEL_CLONE));
  }

  /** Whether its first copy has failed, or it has expired. */
  public static boolean hasNoData(Clone clone) {
    return clone.settled() && clone.getStatus().data() == null;
  }

  /** Returns the names of a source's clones in its own namespace. */
  public List<String> clonesOf(String source) {
    return cluster.list(Clone.class, Map.of()).stream()
        .filter(one -> !one.crossesNamespaces() && one.getSpec().unitSet().equals(source))
        .map(one -> one.getMetadata().getName())
        .toList();
  }
}
