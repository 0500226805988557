package io.upm.acceptance.standby;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Lets one event choose its sets and values. */
record EventScope(ModelWorld world, SplittableRandom random) {
  /** Marks the events in a trace. */
  static final String MARK = ">>> ";

  /** Runs an action on one of the matching sets, if there is any. */
  void onSet(Predicate<ModelSet> matches, Consumer<ModelSet> action) {
    List<ModelSet> sets = world.sets().stream().filter(matches).toList();
    if (!sets.isEmpty()) {
      action.accept(pick(sets));
    }
  }

  <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  Duration upToSeconds(int maximum) {
    return Duration.ofSeconds(random.nextInt(1, maximum + 1));
  }

  /** Returns how long a fault lasts, and postpones the end of the history until then. */
  Duration faultDuration() {
    Duration duration = upToSeconds(random.nextBoolean() ? 20 : 120);
    world.faultsEnd = Collections.max(List.of(world.faultsEnd, world.time.now().plus(duration)));
    world.time.note("the fault lasts %d s", duration.toSeconds());
    return duration;
  }

  Instant faultEnd() {
    return world.time.now().plus(faultDuration());
  }
}
