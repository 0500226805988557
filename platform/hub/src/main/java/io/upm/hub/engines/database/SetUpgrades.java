package io.upm.hub.engines.database;

import io.upm.api.Upgrade;
import io.upm.hub.engines.set.RequestedSet;
import io.upm.operations.NamespaceReader;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A set's online upgrade and its rehearsal. Either may have ended. */
record SetUpgrades(Optional<Upgrade> online, Optional<Upgrade> rehearsal) {
  /** A manifest can give a rehearsal any name, so a set may have several. */
  private static final Comparator<Upgrade> RUNNING_OR_NEWEST =
      Comparator.comparing((Upgrade one) -> !one.ended())
          .thenComparing(one -> one.getMetadata().getCreationTimestamp());

  /** Finds none in a cluster whose chart or link is older than the kind. */
  static SetUpgrades of(RequestedSet set) {
    List<Upgrade> all =
        NamespaceReader.ifReadable(
                () -> set.cluster().reader(set.project()).list(Upgrade.class, Map.of()))
            .orElse(List.of())
            .stream()
            .filter(one -> one.getSpec().unitSet().equals(set.name()))
            .toList();
    return new SetUpgrades(
        all.stream().filter(one -> !one.rehearses()).findFirst(),
        all.stream().filter(Upgrade::rehearses).max(RUNNING_OR_NEWEST));
  }
}
