package io.upm.testkit.scenario;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Two operations that overlap. Its text, such as {@code backup+switchover+2}, can be parsed again.
 *
 * @param delaySeconds when the second starts, unless the first returns earlier
 */
record WalkStep(WalkOperation first, WalkOperation second, int delaySeconds) {
  /** The longest delay lets a set stop completely before the second operation. */
  static final int LONGEST_DELAY = 90;

  private static final int MIN_DELAY_WITH_STOPPED_CONSUMERS = 5;
  private static final List<Integer> DELAYS = List.of(0, 1, 2, 5, 10);

  /**
   * Returns an endless sequence that depends only on the arguments. Each round shuffles the
   * operations and pairs them up, so that a short walk has most of them.
   */
  static Stream<WalkStep> random(long seed, Set<WalkOperation> operations) {
    var random = new Random(seed);
    return Stream.generate(() -> round(random, operations)).flatMap(List::stream);
  }

  private static List<WalkStep> round(Random random, Set<WalkOperation> operations) {
    var shuffled = new ArrayList<>(EnumSet.copyOf(operations));
    Collections.shuffle(shuffled, random);
    var steps = new ArrayList<WalkStep>();
    for (int index = 1; index < shuffled.size(); index += 2) {
      WalkOperation first = shuffled.get(index - 1);
      int delay =
          first.lastsUntilStarted() && random.nextBoolean()
              ? LONGEST_DELAY
              : DELAYS.get(random.nextInt(DELAYS.size()));
      steps.add(new WalkStep(first, shuffled.get(index), delay));
    }
    return steps;
  }

  static WalkStep parse(String text) {
    String[] parts = text.split("\\+", -1);
    if (parts.length != 3 || !parts[2].strip().matches("\\d{1,3}")) {
      throw new IllegalArgumentException(
          "\"%s\" is not a step. Write two operations and the seconds between them, such as backup+switchover+2."
              .formatted(text.strip()));
    }
    return new WalkStep(
        WalkOperation.parse(parts[0]),
        WalkOperation.parse(parts[1]),
        Integer.parseInt(parts[2].strip()));
  }

  List<WalkOperation> operations() {
    return List.of(first, second);
  }

  /** Replacement needs three units, and a dump needs the unit that it names. */
  boolean isContradictory() {
    return operations().contains(WalkOperation.SCALE_IN)
        && (operations().contains(WalkOperation.VOLUME_REPLACEMENT)
            || operations().contains(WalkOperation.DUMP));
  }

  /** The delay also decides whether consumers stop, so that a replay stops them too. */
  Bystander.Step forBystanders() {
    var traits = EnumSet.noneOf(Bystander.Trait.class);
    if (delaySeconds >= MIN_DELAY_WITH_STOPPED_CONSUMERS) {
      traits.add(Bystander.Trait.STOPPED_CONSUMERS);
    }
    for (WalkOperation operation : operations()) {
      switch (operation) {
        case PRIMARY_POD_LOSS, REPLICA_POD_LOSS -> traits.add(Bystander.Trait.CRASH);
        case BACKUP, DUMP, LOG_ARCHIVING -> traits.add(Bystander.Trait.BACKUP);
        case VOLUME_REPLACEMENT -> traits.add(Bystander.Trait.NEW_VOLUMES);
        case HIBERNATION, REPLICA_STOP -> traits.add(Bystander.Trait.STOPPED_UNITS);
        default -> {}
      }
    }
    return new Bystander.Step(traits);
  }

  @Override
  public String toString() {
    return "%s+%s+%d".formatted(first, second, delaySeconds);
  }
}
