package io.upm.acceptance.standby;

import io.upm.api.StandbyReasons;
import io.upm.records.standby.FolderCodec;
import io.upm.records.standby.FollowerStatus;
import io.upm.records.standby.StandbyReply.Promotion;
import io.upm.records.standby.StandbySettings;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.StandbyProtocol;
import io.upm.spi.topology.TopologyCondition;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks that the sets settle once the faults have ended. Whatever has begun must end by itself, or
 * report a problem. A user then follows the manual and the messages, until one set is the primary
 * and all others follow it.
 */
record SettlingCheck(ModelWorld world) {
  private static final Duration STEP = Duration.ofSeconds(15);
  private static final Duration MAX_LAG = Duration.ofSeconds(25);
  private static final int MAX_STEPS = 28;

  void run() {
    world.time.runFor(
        Collections.max(
            List.of(Duration.ZERO, Duration.between(world.time.now(), world.faultsEnd))));
    world.time.note("the faults have ended");
    world.time.runFor(STEP.multipliedBy(3));
    await(
        "Changes end", () -> world.sets().stream().filter(this::isChanging).findFirst(), () -> {});
    world.time.note("the user repairs what is left");
    await("Sets settle", this::unsettled, this::repair);
  }

  private void await(String invariant, Supplier<Optional<ModelSet>> pending, Runnable help) {
    for (int step = 0;
        step < MAX_STEPS && pending.get().isPresent() && world.time.violation().isEmpty();
        step++) {
      help.run();
      world.time.runFor(STEP);
    }
    pending
        .get()
        .ifPresent(set ->
            world.time.fail(
                "%s: %s stays at %s. %s", invariant, set, set.runtime.reason(), adviceOf(set)));
  }

  private boolean isChanging(ModelSet set) {
    boolean isAgreed =
        set.reports(StandbyReasons.PROMOTION_PENDING)
            && set.runtime.report.ready()
            && world.sets().stream().noneMatch(set::sharesFolderWith)
            && set.runtime.polled.stream()
                .allMatch(unit ->
                    unit.reply().promotion() == Promotion.AGREED
                        && unit.reply().follower().source() == FollowerStatus.Liveness.ALIVE);
    boolean awaitsTime = set.spec().flatMap(StandbySettings::targetTime).isPresent();
    return (isAgreed
            || set.reports(StandbyReasons.DEMOTING)
            || set.reports(StandbyReasons.PROMOTING)
            || (set.reports(StandbyReasons.DETACHING) && !awaitsTime))
        && !set.runtime.polled.isEmpty()
        && set.runtime.polled.stream().allMatch(unit -> unit.reply().problem().isEmpty());
  }

  private Optional<ModelSet> primary() {
    return world.sets().stream()
        .filter(ModelSet::isWritable)
        .min(Comparator.comparing(set -> set.lastTakeover == Promotion.DETACHING));
  }

  /** If the events have destroyed every copy of the data, only a restore helps. */
  private Optional<ModelSet> unsettled() {
    Optional<ModelSet> primary = primary();
    return primary.isEmpty()
        ? survivor()
        : world.sets().stream()
            .filter(set -> !set.equals(primary.get()) && !follows(set, primary.get()))
            .findFirst();
  }

  private boolean follows(ModelSet set, ModelSet primary) {
    ModelCommit head = primary.lastCommit.orElseThrow();
    ModelCommit due = head.newest(commit -> !world.time.isWithin(MAX_LAG, commit.time));
    return set.reports(StandbyReasons.FOLLOWING)
        && set.runtime.report.ready()
        && set.names(primary)
        && set.units.stream()
            .allMatch(unit -> unit.has(due) && head.contains(unit.data.orElseThrow()));
  }

  private Optional<ModelSet> survivor() {
    return world.sets().stream()
        .filter(set ->
            set.runtime.polled.stream()
                .anyMatch(unit ->
                    unit.isSuperseded() ? unit.reply().detachedFrom().isEmpty() : !set.isStandby()))
        .min(
            Comparator.comparing(ModelSet::isStandby)
                .thenComparing(set -> !set.reports(StandbyReasons.PROMOTING)));
  }

  private void repair() {
    primary().ifPresentOrElse(this::attachAllTo, () -> survivor().ifPresent(this::promote));
  }

  private void promote(ModelSet set) {
    Optional<ModelSet> advised =
        Stream.concat(world.sets().stream(), world.deletedSets().stream())
            .filter(one -> adviceOf(set).contains("Set spec.standbyOf.source to " + one.folder()))
            .findFirst();
    if (!set.isStandby()) {
      set.apply(Optional.empty());
    } else if (adviceOf(set).contains("a prefix of its own")) {
      set.apply(set.asSource());
      set.prefix = set.id + "-own";
      set.units.forEach(unit -> unit.crash(Duration.ZERO));
    } else if (advised.isPresent()) {
      set.apply(advised.get().asSource());
    } else if (adviceOf(set).contains("spec.standbyOf.until")) {
      set.apply(
          Optional.of(StandbySettings.throughBucket(set.runtime.polled.getFirst().reply().peer())));
    } else {
      world.noteChange("the user promotes", set.id);
      set.force();
    }
  }

  private void attachAllTo(ModelSet primary) {
    primary.apply(Optional.empty());
    primary.needsBackup = true;
    takeOverFolderIfAdvised(primary.writer().orElseThrow());
    var folders = new HashSet<>(Set.of(primary.prefix));
    for (ModelSet set : world.sets()) {
      if (set.equals(primary)) {
        continue;
      }
      boolean isDetached =
          set.runtime.polled.stream().anyMatch(unit -> unit.reply().detachedFrom().isPresent());
      if (!folders.add(set.prefix) || (set.isWritable() && !isDetached)) {
        world.time.note("the user deletes %s, which is a copy or another database", set);
        set.delete();
      } else {
        takeOverFolderIfAdvised(set.units.getFirst());
        set.setDetach(primary.folder(), /* detach= */ false);
        set.units.stream()
            .filter(this::isAdvisedToReseed)
            .forEach(unit -> unit.pod.ifPresent(pod -> pod.call(StandbyProtocol.RESEED_ACTION)));
      }
    }
  }

  private static void takeOverFolderIfAdvised(ModelUnit unit) {
    if (unit.health().filter(FolderCodec::hasConflict).isPresent()) {
      unit.pod.orElseThrow().takeOverFolder();
    }
  }

  private boolean isAdvisedToReseed(ModelUnit unit) {
    return unit.health().isPresent()
        && Stream.of(unit.name(), "UNIT")
            .anyMatch(
                name -> adviceOf(unit.set).contains(name + " " + StandbyProtocol.RESEED_ACTION));
  }

  private static String adviceOf(ModelSet set) {
    return set.runtime.report.message()
        + " "
        + set.runtime.condition.map(TopologyCondition::message).orElse("")
        + (set.runtime.decision instanceof Decision.WaitFor wait ? " " + wait.unblock() : "");
  }
}
