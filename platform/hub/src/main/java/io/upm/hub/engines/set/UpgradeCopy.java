package io.upm.hub.engines.set;

import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.api.Upgrade;
import io.upm.hub.fleet.UserCluster;
import io.upm.spi.activity.EngineActivity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A UnitSet that a running Upgrade has created. The runtime writes its spec and deletes it, so the
 * hub does neither. A copy that has outlived its Upgrade is an ordinary set.
 *
 * @param original the set that is upgraded
 */
public record UpgradeCopy(String name, String original) {
  /** The copy may take the writes, so it must remain possible to keep its servers available. */
  private static final List<String> ALLOWED_ACTIONS =
      Stream.concat(
              Stream.of("backup.create"),
              Stream.concat(
                      Stream.of("switchover", "promote", "fence", "unfence", "rebuild", "cancel"),
                      EngineActivity.SESSION_ACTIONS.stream())
                  .map("operation."::concat))
          .toList();

  /** Sends a request only for a set that has the label of a copy. */
  public static Optional<UpgradeCopy> of(UserCluster cluster, UnitSet set) {
    return ownerUid(set).stream()
        .flatMap(uid ->
            cluster.list(Upgrade.class, set.getMetadata().getNamespace()).stream()
                .filter(upgrade -> uid.equals(upgrade.getMetadata().getUid()) && !upgrade.ended()))
        .findFirst()
        .map(upgrade -> new UpgradeCopy(set.getMetadata().getName(), upgrade.getSpec().unitSet()));
  }

  /** Returns the UID of the Upgrade that has created a set. */
  public static Optional<String> ownerUid(UnitSet set) {
    return Optional.ofNullable(set.getMetadata().getLabels().get(Names.LABEL_UPGRADE));
  }

  /**
   * @param action as the audit log has it
   */
  public Optional<String> refusalOf(String action) {
    return Optional.of(
            "%s is the copy in an upgrade of %2$s, and UPM manages it. Change %2$s instead, or cancel that upgrade to delete the copy."
                .formatted(name, original))
        .filter(_ -> !ALLOWED_ACTIONS.contains(action));
  }
}
