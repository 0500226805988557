package io.upm.operations.fleet;

import io.upm.api.Names;
import io.upm.api.UnitSet;
import io.upm.api.Upgrade;
import io.upm.operations.operation.SetEdit;
import io.upm.operations.status.UnitSetRole;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sets that a selector means, and those among them that no command of a fleet changes. It does
 * no I/O.
 *
 * @param sets in the order of their namespaces and names
 * @param upgradingOnline the sets that have a running online upgrade
 */
public record FleetSelection(List<UnitSet> sets, Set<FleetMember> upgradingOnline) {
  private static final String COPY_SUFFIX = "-next";

  /**
   * Applies the engine's type. A set that {@code spec.proxy} created is selected only by its type,
   * and by the labels of its database. It has none of its own, so {@code tier!=prod} would
   * otherwise select the proxies of production.
   *
   * @param labelled the sets that match the label selector
   * @param candidates the sets among which their proxies are
   * @param type a value of {@code spec.type} or {@code spec.edition}
   */
  public static List<UnitSet> select(
      List<UnitSet> labelled, List<UnitSet> candidates, Optional<String> type) {
    Set<FleetMember> matching = labelled.stream().map(FleetMember::of).collect(Collectors.toSet());
    return Stream.concat(
            labelled.stream().filter(set -> databaseOf(set).isEmpty()),
            candidates.stream()
                .filter(set ->
                    type.isPresent() && databaseOf(set).filter(matching::contains).isPresent()))
        .filter(set -> set.getSpec() != null)
        .filter(set -> type.isEmpty() || hasType(set, type.get()))
        .sorted(Comparator.comparing(FleetMember::of))
        .toList();
  }

  /**
   * Finds the sets with a running online upgrade.
   *
   * @param copies the sets that Upgrades have created, for a user who may not read those
   */
  public static Set<FleetMember> upgradingOnline(List<Upgrade> upgrades, List<UnitSet> copies) {
    return Stream.concat(
            upgrades.stream()
                .filter(upgrade -> !upgrade.rehearses() && !upgrade.ended())
                .map(upgrade ->
                    new FleetMember(
                        upgrade.getMetadata().getNamespace(), upgrade.getSpec().unitSet())),
            copies.stream()
                .map(FleetMember::of)
                .filter(copy -> copy.name().endsWith(COPY_SUFFIX))
                .map(copy ->
                    new FleetMember(
                        copy.namespace(), copy.name().replaceFirst(COPY_SUFFIX + "$", ""))))
        .collect(Collectors.toSet());
  }

  /** Whether a test restore, a Recovery or a move has created the set, and will delete it. */
  public static boolean isTemporary(UnitSet set) {
    Map<String, String> labels = set.getMetadata().getLabels();
    return labels.containsKey(Names.LABEL_TRIAL) || labels.containsKey(Names.LABEL_MOVE_TEST);
  }

  /** Returns why a fleet leaves this set alone, whatever the command. */
  public Optional<String> exclusion(UnitSet set) {
    if (set.isUpgradeCopy()) {
      return Optional.of("It is the copy of an online upgrade or a rehearsal.");
    }
    if (isTemporary(set)) {
      return Optional.of("It is a temporary set.");
    }
    if (set.isMarkedForDeletion()) {
      return Optional.of("It is being deleted.");
    }
    return Optional.of("An online upgrade is running. Finish or cancel that first.")
        .filter(_ -> upgradingOnline.contains(databaseOf(set).orElse(FleetMember.of(set))));
  }

  /** Returns why a fleet's backup is complete without this set. */
  public Optional<String> exclusionFromBackup(UnitSet set) {
    if (set.getSpec().hasBackend() || databaseOf(set).isPresent()) {
      return Optional.of("It is a proxy, and has no data.");
    }
    if (new UnitSetRole(set).isOrBecomesStandby()) {
      return Optional.of("It is a standby, whose source takes the backups.");
    }
    if (Boolean.TRUE.equals(set.getSpec().disposable()) && set.getSpec().backup() == null) {
      return Optional.of("It is disposable, and has no spec.backup.");
    }
    return exclusion(set);
  }

  private static boolean hasType(UnitSet set, String type) {
    return type.equals(set.getSpec().type()) || type.equals(set.effectiveSpec().edition());
  }

  private static Optional<FleetMember> databaseOf(UnitSet set) {
    return SetEdit.databaseOf(set)
        .map(name -> new FleetMember(set.getMetadata().getNamespace(), name));
  }
}
