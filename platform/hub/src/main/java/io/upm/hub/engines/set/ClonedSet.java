package io.upm.hub.engines.set;

import io.upm.api.Clone;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.hub.fleet.UserCluster;
import java.util.Optional;

/**
 * A UnitSet that a Clone has created: the one that clients use, or the staging set of a copy.
 *
 * @param owner empty for a staging set, whose Clone may be in another project
 */
public record ClonedSet(String name, Optional<Clone> owner) {
  /**
   * The action that deletes a clone. Each approval rule for {@link #DELETE_SET_ACTION} covers it.
   */
  public static final String DELETE_ACTION = "clone.delete";

  public static final String DELETE_SET_ACTION = "unitset.delete";

  public static boolean deletes(String action) {
    return action.equals(DELETE_ACTION) || action.equals(DELETE_SET_ACTION);
  }

  /** Sends a request only for a set that has the label of a clone. */
  public static Optional<ClonedSet> of(UserCluster cluster, UnitSet set) {
    String name = set.getMetadata().getName();
    if (!set.isClone()) {
      return Optional.empty();
    }
    if (set.getMetadata().getLabels().containsKey(Names.LABEL_TRIAL)) {
      return Optional.of(new ClonedSet(name, Optional.empty()));
    }
    String uid = set.getMetadata().getLabels().get(Names.LABEL_CLONE);
    return cluster
        .find(Clone.class, set.getMetadata().getNamespace(), name)
        .filter(clone -> clone.getMetadata().getUid().equals(uid))
        .map(clone -> new ClonedSet(name, Optional.of(clone)));
  }

  public boolean isStaging() {
    return owner.isEmpty();
  }

  /**
   * While data are copied into a set, a change could remove its script, or back up what is not
   * masked yet.
   *
   * @param action as the audit log has it
   */
  public Optional<String> refusalOf(String action) {
    if (deletes(action)) {
      return Optional.empty();
    }
    if (owner.isEmpty()) {
      return Optional.of(
          "%s prepares the data of a clone. UPM manages it, and deletes it afterwards."
              .formatted(name));
    }
    return owner
        .map(Clone::getStatus)
        .filter(status -> !status.phase().isIdle())
        .map(_ ->
            "Data are being copied into the clone %s. Wait until it is ready.".formatted(name));
  }
}
