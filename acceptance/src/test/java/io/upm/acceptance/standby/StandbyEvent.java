package io.upm.acceptance.standby;

import io.upm.api.StandbyReasons;
import io.upm.records.standby.StandbySettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What users do to a set, rightly or by mistake, and what fails. */
enum StandbyEvent {
  SWITCH_OVER_TO,
  REVERT_MANIFEST,
  FORCE_PROMOTION,
  STOP_CLIENTS_AND_FORCE,
  RESUME,
  FOLLOW_PRIMARY,
  DETACH,
  REATTACH,
  REMOVE_STANDBY_OF,
  HOLD,
  ADVANCE_TO_TIME,
  DELAY,
  COPY_MANIFEST,
  RESTORE_COPY,
  RESTORE_NAMESPACE,
  RECREATE,
  DELETE,
  CRASH_UNIT,
  CRASH_CLUSTER,
  STOP_RUNTIME,
  LOSE_VOLUME,
  SKEW_CLOCK,
  SLOW_BUCKET,
  CUT_OFF_BUCKET,
  EXPIRE_OBJECTS;

  static final List<StandbyEvent> FAULTS =
      Stream.concat(
              EnumSet.range(CRASH_UNIT, EXPIRE_OBJECTS).stream(),
              Stream.of(CRASH_UNIT, SLOW_BUCKET, CUT_OFF_BUCKET))
          .toList();

  /** A history keeps to one theme, because its events then meet each other more often. */
  static final List<List<StandbyEvent>> THEMES =
      List.of(
          List.of(SWITCH_OVER_TO, SWITCH_OVER_TO, REVERT_MANIFEST, FOLLOW_PRIMARY, DELAY),
          List.of(
              FORCE_PROMOTION,
              STOP_CLIENTS_AND_FORCE,
              RESUME,
              RESUME,
              FOLLOW_PRIMARY,
              SWITCH_OVER_TO),
          List.of(
              DETACH, DETACH, REATTACH, HOLD, ADVANCE_TO_TIME, REVERT_MANIFEST, REMOVE_STANDBY_OF),
          List.of(
              COPY_MANIFEST,
              SWITCH_OVER_TO,
              SWITCH_OVER_TO,
              RESTORE_COPY,
              RESTORE_NAMESPACE,
              RECREATE,
              DELETE),
          List.copyOf(EnumSet.range(SWITCH_OVER_TO, DELETE)));

  private static final int MAX_SETS = 5;
  private static final int MAX_SKEW_SECONDS = 4;

  /** It stands for the days of a lifecycle rule, so not even a renewed claim outlasts it. */
  private static final Duration EXPIRY_AGE = Duration.ofSeconds(90);

  /** Runs a random one of the events that are possible now. */
  static void runOneOf(List<StandbyEvent> kinds, EventScope scope) {
    var shuffled = new ArrayList<>(kinds);
    Collections.shuffle(shuffled, scope.random());
    shuffled.stream()
        .filter(kind -> scope.world().sets().stream().anyMatch(kind::appliesTo))
        .findFirst()
        .ifPresent(kind -> kind.happen(scope));
  }

  private void happen(EventScope scope) {
    scope.onSet(
        this::appliesTo,
        set -> {
          set.world.time.note("%s%s %s", EventScope.MARK, this, set);
          set.world.time.count(name());
          happenTo(set, scope);
        });
  }

  private boolean appliesTo(ModelSet set) {
    return switch (this) {
      case SWITCH_OVER_TO ->
          set.isStandby()
              && set.world.sets().stream().anyMatch(one -> one.isWritable() && set.names(one));
      case REVERT_MANIFEST -> set.revisions.size() > 1;
      case FORCE_PROMOTION, STOP_CLIENTS_AND_FORCE ->
          set.isStandby() && !set.reports(StandbyReasons.FENCED);
      case RESUME -> set.reports(StandbyReasons.FENCED);
      case FOLLOW_PRIMARY -> set.isStandby() && !set.runtime.report.ready();
      case DETACH, HOLD, ADVANCE_TO_TIME, DELAY -> set.isStandby() && set.spec().isPresent();
      case REATTACH -> set.spec().filter(StandbySettings::detaches).isPresent();
      case REMOVE_STANDBY_OF -> set.spec().isPresent();
      case COPY_MANIFEST, RESTORE_COPY -> set.world.sets().size() < MAX_SETS;
      case DELETE -> set.world.sets().size() > 2;
      case LOSE_VOLUME -> set.units.stream().anyMatch(StandbyEvent::isReplaceable);
      default -> true;
    };
  }

  private void happenTo(ModelSet set, EventScope scope) {
    switch (this) {
      case SWITCH_OVER_TO ->
          scope.onSet(
              one -> one.isWritable() && set.names(one), source -> switchOver(source, set, scope));
      case REVERT_MANIFEST -> set.apply(set.revisions.get(set.revisions.size() - 2).spec());
      case FORCE_PROMOTION, RESUME -> set.force();
      case STOP_CLIENTS_AND_FORCE -> {
        scope.onSet(set::names, source -> source.clientsStopped = set.world.time.now());
        set.world.time.after(Duration.ofSeconds(10), set::force);
      }
      case FOLLOW_PRIMARY ->
          scope.onSet(
              one -> one.isWritable() && !one.prefix.equals(set.prefix),
              one -> set.apply(one.asSource()));
      case DETACH, REATTACH -> set.setDetach(set.spec().orElseThrow().source(), this == DETACH);
      case REMOVE_STANDBY_OF -> set.apply(Optional.empty());
      case HOLD -> stopAt(set, StandbySettings.HOLD);
      case ADVANCE_TO_TIME ->
          stopAt(set, set.world.time.now().plusSeconds(scope.random().nextInt(-40, 30)));
      case DELAY ->
          set.apply(
              set.spec()
                  .map(spec ->
                      new StandbySettings(
                          spec.source(),
                          spec.address(),
                          scope.upToSeconds(90),
                          spec.until(),
                          spec.detach())));
      case COPY_MANIFEST, RESTORE_COPY, RESTORE_NAMESPACE, RECREATE -> copy(set);
      case DELETE -> set.delete();
      case CRASH_UNIT -> crash(List.of(scope.pick(set.units)), scope.faultDuration());
      case CRASH_CLUSTER -> crash(set.units, scope.faultDuration());
      case STOP_RUNTIME -> set.cluster.runtimeDownUntil = scope.faultEnd();
      case LOSE_VOLUME ->
          scope
              .pick(set.units.stream().filter(StandbyEvent::isReplaceable).toList())
              .loseVolume(scope.faultDuration());
      case SKEW_CLOCK ->
          set.cluster.skew =
              Duration.ofSeconds(scope.random().nextInt(-MAX_SKEW_SECONDS, MAX_SKEW_SECONDS + 1));
      case SLOW_BUCKET -> set.cluster.slowUntil = scope.faultEnd();
      case CUT_OFF_BUCKET -> set.cluster.cutOffUntil = scope.faultEnd();
      case EXPIRE_OBJECTS -> set.world.checks.onExpiry(set.world.bucket.expire(EXPIRY_AGE));
    }
  }

  /** With GitOps, the two changes arrive in any order. */
  private static void switchOver(ModelSet source, ModelSet standby, EventScope scope) {
    source.world.time.after(scope.upToSeconds(5), () -> source.apply(standby.asSource()));
    source.world.time.after(scope.upToSeconds(5), () -> standby.apply(Optional.empty()));
  }

  private static void stopAt(ModelSet set, Instant time) {
    set.apply(set.spec().map(spec -> spec.withUntil(Optional.of(time))));
  }

  private static void crash(List<ModelUnit> units, Duration downtime) {
    units.forEach(unit -> unit.crash(downtime));
  }

  /** The new set has a new id and no status. A restore also brings the volumes. */
  private void copy(ModelSet original) {
    ModelSet copy = original.world.create(original.prefix, original.units.size(), original.spec());
    if (this == RESTORE_COPY || this == RESTORE_NAMESPACE) {
      copy.units.forEach(unit -> unit.copyVolumeOf(original.unit(unit.name())));
      copy.revisions.addAll(0, original.revisions);
      copy.roleSince = original.roleSince;
      copy.lastTakeover = original.lastTakeover;
      copy.wasForced = original.wasForced && this == RESTORE_NAMESPACE;
    }
    if (this == RECREATE || this == RESTORE_NAMESPACE) {
      copy.database = original.database;
      original.delete();
    }
  }

  /** The loss of a primary's only data is a {@link #RECREATE}. */
  private static boolean isReplaceable(ModelUnit unit) {
    ModelSet set = unit.set;
    return set.isStandby()
        || set.units.stream()
            .anyMatch(other ->
                other.ordinal != unit.ordinal && set.lastCommit.filter(other::has).isPresent());
  }
}
