package io.upm.plugin.kafka.cluster;

import io.upm.plugin.kit.topology.NamesFact;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Memory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Records when units recover and partitions go offline, so that guards don't trust a single
 * observation. Each change also becomes an Event. Has no side effects.
 *
 * <p>Only a recovery starts the wait for stability. A unit that stays down never prolongs it, so it
 * can't block the restart that would fix it.
 */
record HealthHistory(KafkaSituation situation) {
  static final Duration MIN_STABLE = Duration.ofSeconds(5);

  private static final NamesFact IMPAIRED = new NamesFact("impaired");
  private static final String RECOVERED_AT = "recoveredAt";
  private static final String OFFLINE = "offline";
  private static final String OFFLINE_SINCE = "offlineSince";

  /** Returns empty if the persisted state matches the observation. */
  Optional<Decision> update() {
    return situation.clusterId().isEmpty()
        ? Optional.empty()
        : recordOfflinePartitions()
            .or(() -> new ShortTimeouts(situation).recordFencing())
            .or(this::recordImpairedUnits);
  }

  private Optional<Decision> recordOfflinePartitions() {
    Memory memory = situation.memory();
    String before = memory.fact(OFFLINE).orElse("");
    String offline = offlineNames();
    if (situation.brokers().isEmpty() || offline.equals(before)) {
      return Optional.empty();
    }
    return Optional.of(
        offline.isEmpty()
            ? new Decision.Remember(
                memory.without(OFFLINE, OFFLINE_SINCE), before + " is no longer offline")
            : new Decision.Remember(
                memory.with(OFFLINE, offline).with(OFFLINE_SINCE, now().toString()),
                offline + " is offline: it has no leader, so clients can't read or write it"));
  }

  private Optional<Decision> recordImpairedUnits() {
    Set<String> impaired = impairedUnits();
    if (impaired.equals(IMPAIRED.in(situation.memory()))) {
      return Optional.empty();
    }
    Memory next = IMPAIRED.into(situation.memory(), impaired);
    return Optional.of(
        new Decision.Remember(
            hasUnrecordedRecovery() ? next.with(RECOVERED_AT, now().toString()) : next,
            impaired.isEmpty()
                ? "all units are healthy"
                : KafkaSituation.abbreviate(impaired.stream().sorted().toList())
                    + " is not known to be online and in sync"));
  }

  /** Whether no unit has recovered within {@link #MIN_STABLE}. */
  boolean isStable() {
    return !now().isBefore(stableAt());
  }

  /** The deadline makes the runtime update the restart blockers on time. */
  Optional<Decision> awaitStability() {
    return isStable() || !impairedUnits().isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Decision.WaitFor(
                "all units have been healthy for %s s".formatted(MIN_STABLE.toSeconds()),
                stableAt(),
                "no action is needed"));
  }

  /** When the offline partitions last changed; now, if that isn't recorded yet. */
  Instant offlineSince() {
    return situation
        .memory()
        .fact(OFFLINE_SINCE)
        .filter(_ -> situation.memory().fact(OFFLINE).equals(Optional.of(offlineNames())))
        .map(Instant::parse)
        .orElse(now());
  }

  boolean hasBeenOfflineFor(Duration duration) {
    return !now().isBefore(offlineSince().plus(duration));
  }

  private Instant stableAt() {
    return hasUnrecordedRecovery()
        ? now().plus(MIN_STABLE)
        : situation
            .memory()
            .fact(RECOVERED_AT)
            .map(time -> Instant.parse(time).plus(MIN_STABLE))
            .orElse(Instant.MIN);
  }

  private boolean hasUnrecordedRecovery() {
    Set<String> recorded = IMPAIRED.in(situation.memory());
    return situation.spec().members().stream()
        .anyMatch(member -> recorded.contains(member.name()) && situation.isHealthy(member));
  }

  /** A single unit has no guard that would use this. */
  private Set<String> impairedUnits() {
    List<KafkaMember> guarded =
        situation.spec().all().size() == 1 ? List.of() : situation.spec().members();
    return guarded.stream()
        .filter(member -> !situation.isHealthy(member))
        .map(KafkaMember::name)
        .collect(Collectors.toSet());
  }

  private String offlineNames() {
    return KafkaSituation.abbreviatePartitions(situation.offlinePartitions());
  }

  private Instant now() {
    return situation.observation().now();
  }
}
